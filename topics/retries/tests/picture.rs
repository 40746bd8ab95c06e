//! Checks what the picture shows at the decisive moments of the lessons, and in the opening
//! scenario. A run is given as a link: `do=2s:stall(2000)&t=14` stalls the server for 2,000 ms
//! after 2 s, and stops at 14 s.

use draw::scene::{Scene, Shape, Token};
use explainer::{Parts, Player, View};
use retries::{ENTRY, REGISTRATION};
use sim::SECOND;
use teaching::handout;
use testkit::steps::open;

const DESK: (f32, f32) = (802.0, 586.0);
const PHONE: (f32, f32) = (390.0, 354.0);

fn scene(player: &mut dyn Player, parts: &[&str], (width, height): (f32, f32)) -> Scene {
    let parts = Parts::named(player.parts(), parts);
    player.scene(&View { parts, ..View::sized(width, height) })
}

/// All texts of a picture, in the order in which they are drawn.
fn words(scene: &Scene) -> String {
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.to_string()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_last_frame_of_a_step_proves_its_text() {
    // The lesson, its step, and phrases that its last frame must show.
    let proofs: [(&str, usize, &[&str]); 15] = [
        ("storm", 1, &["14 attempts", "successes"]),
        ("storm", 2, &["326 abandoned", "Wasted work"]),
        ("storm", 3, &["Backoff", "No defence"]),
        ("storm", 4, &["43 denied", "43 retries were denied"]),
        ("storm", 5, &["refused", "never grows past 8"]),
        ("storm", 6, &["21% failed so far", "82% failed so far"]),
        ("jitter", 1, &["275 refusals"]),
        ("jitter", 2, &["25 succeeded", "retry together"]),
        ("breaker", 1, &["the breaker is closed again"]),
        (
            "breaker",
            2,
            &["refuses 3 during the trial", "then lets all through", "runs one at a time"],
        ),
        ("breaker", 3, &["cuts off 3 healthy shards"]),
        ("layers", 2, &["4 × 4 × 4 = 64 calls"]),
        ("layers", 3, &["Kim has paid again"]),
        ("layers", 4, &["Ledger", "skipped 16 repeated payments"]),
        ("layers", 5, &["has sent this copy", "Kim’s copy"]),
    ];
    for (slug, number, phrases) in proofs {
        let step = teaching::lesson::archive::step_named(&ENTRY, slug, number).expect(slug);
        for room in [DESK, PHONE] {
            let shown = words(&scene(&mut *handout::run(&ENTRY, step), step.parts, room));
            for phrase in phrases {
                assert!(
                    shown.contains(phrase),
                    "{slug}.{number} in {room:?} lacks “{phrase}”: {shown}"
                );
            }
        }
    }
}

#[test]
fn the_chart_of_a_storm_compares_load_and_capacity() {
    for room in [DESK, PHONE] {
        let mut player = open(&REGISTRATION, "arrivals=steady&do=2s:stall(2000)&t=14.5").0;
        let shown = words(&scene(&mut *player, &["load"], room));
        assert!(
            ["56 attempts", "no success", "capacity 20"]
                .iter()
                .all(|phrase| shown.contains(phrase)),
            "{shown}"
        );
    }
}

#[test]
fn each_abandoned_attempt_in_a_storm_has_a_grey_dot() {
    let grey_dots = |seconds: u32| {
        let mut player =
            open(&REGISTRATION, &format!("arrivals=steady&do=2s:stall(2000)&t={seconds}")).0;
        let scene = scene(&mut *player, &[], DESK);
        let pieces = scene.shapes().map(|shape| match shape {
            Shape::Dots { at, fill, .. } if fill.token == Token::Soft => at.len(),
            _ => 0,
        });
        let circles: usize = pieces.sum();
        // The server's four slots hold abandoned tries, too.
        assert!(
            words(&scene).contains(&format!("{} abandoned", circles - 4)),
            "{circles}: {}",
            words(&scene)
        );
        circles
    };
    assert!(grey_dots(14) > 2 * grey_dots(8));
}

#[test]
fn the_first_view_opens_on_the_cause_of_its_storm() {
    let query = ENTRY.meta.first.replace("&play=1", "");
    let mut player = open(&REGISTRATION, &query).0;
    assert_eq!(player.events().last().expect("a caption").head, "The server stalls for 3 s.");
    assert!(words(&scene(&mut *player, &[], DESK)).contains("The server is stalled"));
    let has_recovered = |player: &dyn Player| {
        player.all_events().iter().any(|event| event.head == "The system has recovered.")
    };
    assert!(!has_recovered(&*player));
    assert!(has_recovered(&*open(&REGISTRATION, &format!("breaker=opossum&{query}")).0));
}

#[test]
fn the_first_breaker_step_would_not_recover_without_its_breaker() {
    let step = teaching::lesson::archive::step_named(&ENTRY, "breaker", 1).expect("a step");
    let player = open(&REGISTRATION, &step.state.replace("cockatiel", "none")).0;
    assert_eq!(
        player.all_events().last().expect("a caption").head,
        "The system has not recovered."
    );
}

#[test]
fn a_collapse_without_a_fault_has_a_note() {
    let mut player = open(&REGISTRATION, "t=20").0;
    assert!(words(&scene(&mut *player, &[], DESK)).contains("There was no fault"));
}

#[test]
fn a_breaker_that_is_opened_by_hand_closes_after_a_trial() {
    for library in ["opossum", "cockatiel", "pybreaker"] {
        let mut player = open(
            &REGISTRATION,
            &format!("rate=1&service=constant&breaker={library}&do=2s:trip&t=2"),
        )
        .0;
        let heads: Vec<_> =
            player.all_events().iter().skip(1).map(|event| event.head.clone()).collect();
        assert_eq!(
            heads,
            ["The breaker opens.", "The breaker is half-open.", "The breaker closes."]
        );
        player.seek(3 * SECOND);
        assert!(words(&scene(&mut *player, &[], DESK)).contains("The open breaker refuses"));
    }
}

#[test]
fn every_combination_of_parts_is_legible_at_every_size() {
    let runs = [
        "t=0",
        "rate=1&breaker=opossum&do=2s:stall(3000);3s:burst(100)&t=6",
        "rate=2000&servers=6&slots=100&layers=3&budget=20&beside=breakers&do=1s:stall(500)&t=2",
        "arrivals=none&batch=10&errors=90&retries=7&layers=3&keys=on&do=0s:burst(1)&t=9",
        "shed=3&memory=2&deadlines=on&hedge=100&servers=2&backoff=full&beside=bare&do=1s:\
         stall(2000)&t=4",
    ];

    // Width, height and text size.
    let rooms =
        [(320.0, 240.0, 14.0), (390.0, 282.0, 14.0), (838.0, 293.0, 14.0), (830.0, 540.0, 20.0)];
    for query in runs {
        let mut player = open(&REGISTRATION, query).0;
        for (width, height, text) in rooms {
            for bits in testkit::tier::sample(0..1 << player.parts().len()) {
                let view = View { parts: Parts::of_bits(bits), text, ..View::sized(width, height) };
                testkit::steps::assert_legible(
                    &player.scene(&view),
                    &format!("{query}, parts {bits:b}"),
                );
            }
        }
    }
}

#[test]
fn a_fault_during_a_stall_is_shown() {
    let (mut player, _) = open(&REGISTRATION, "rate=1&do=7s:stall(3000)&t=7.5");
    let stall =
        player.action_buttons().into_iter().find(|button| button.label == "Stall longer").unwrap();
    assert_eq!(stall.act, "stall(4500)");
    player.act("slow(1,5)").unwrap();
    assert!(words(&scene(&mut *player, &[], DESK)).contains("5× slower"));
}

#[test]
fn a_crash_during_a_stall_is_shown_and_a_restart_does_not_end_the_stall() {
    let (mut crashed, _) = open(&REGISTRATION, "rate=1&do=1s:stall(8000);2s:crash(1)&t=6");
    assert!(words(&scene(&mut *crashed, &[], DESK)).contains("The server is down"));
    let (restarted, _) =
        open(&REGISTRATION, "rate=1&do=1s:stall(8000);2s:crash(1);3s:restart(1)&t=12");
    let end = restarted.events().iter().find(|event| event.head == "The fault is over.");
    assert_eq!(end.map(|event| event.at), Some(9 * SECOND));
}
