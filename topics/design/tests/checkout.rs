//! Tests of the editor on one scenario: a checkout that stores an order and calls a payment
//! partner, either directly or through a queue.

use super::building::{controls, press, says, verdict};
use super::runs::run;
use explainer::form::{Cell, Command, Control, TextStyle};
use explainer::{Camera, Player, View};
use testkit::walks::assert_link_opens_same_run;

const DIRECT: &str = "design 2\n\
                      users: clients rate=100/s writes=20% -> app\n\
                      app: service -> db, partner\n\
                      db: database\npartner: outside\n";

fn direct() -> Box<dyn Player> {
    let mut player = run("design?shop=stock");
    player.set_text(DIRECT);
    player
}

fn queued() -> Box<dyn Player> {
    let mut player = direct();
    press(&mut *player, &["design/add/queue/app/partner", "design/add/workers"]);
    player
}

/// What “Break each part” says about a part.
fn after_crash(player: &mut dyn Player, part: &str) -> (TextStyle, String) {
    press(player, &["page/Test", "break"]);
    let tables = controls(player).into_iter().filter_map(|control| {
        if let Control::Table { rows, .. } = control { Some(rows) } else { None }
    });
    let result = tables.flatten().find_map(|row| match &row[..] {
        [Cell::Words(name), Cell::Words(result), _] if name.text == part => {
            Some((result.text_style, result.text.clone()))
        }
        _ => None,
    });
    result.expect("a row for the part")
}

#[test]
fn a_good_verdict_names_calls_that_time_out_behind_a_queue() {
    let player = &mut *queued();
    press(player, &["design/set/workers/timeout=400ms", "design/set/workers/machines=4"]);
    let (_, words) = verdict(player);
    assert!(
        words.contains("to “partner” that failed or timed out")
            && words.contains("duplicate write"),
        "{words}"
    );
}

#[test]
fn a_passed_challenge_names_its_lost_writes() {
    let player = &mut *run("design?challenge=crash");
    player.set_text(
        "users: clients -> lb\n\
         lb: balancer machines=2 -> app\n\
         app: service machines=2 -> db\n\
         db: database replicas=1",
    );
    let (text_style, row) = after_crash(player, "db");
    assert!(text_style == TextStyle::Doubtful && row.contains("Lost writes"), "{row}");
    let (_, words) = verdict(player);
    assert!(words.starts_with("Passed") && words.contains("lost write"), "{words}");
}

#[test]
fn a_queue_is_advised_only_where_there_is_none() {
    for (mut player, advice) in [(direct(), "through a queue"), (queued(), "The queue keeps")] {
        player.set_text(&(player.annotated_text().text + "fault at 2s: crash partner\n"));
        press(&mut *player, &[]);
        assert!(says(&*player, advice), "{}", verdict(&*player).1);
    }
}

#[test]
fn breaking_each_part_breaks_the_partner() {
    for mut player in [direct(), queued()] {
        let (text_style, row) = after_crash(&mut *player, "partner");
        assert!(
            text_style == TextStyle::Bad && says(&*player, "cannot add one to “partner”"),
            "{row}"
        );
    }
}

#[test]
fn a_queue_comes_alone_and_the_readers_workers_take_over_its_wire() {
    let player = &mut *direct();
    press(player, &["design/add/queue/app/partner"]);
    assert!(
        !player.annotated_text().text.contains("workers") && says(player, "Join it to workers")
    );
    press(player, &["design/add/workers"]);
    let text = player.annotated_text().text;
    assert!(text.contains("workers: workers -> partner") && !text.contains("workers-2"), "{text}");
}

#[test]
fn a_pool_that_bypasses_the_payment_is_named() {
    let player = &mut *queued();
    press(
        player,
        &[
            "design/add/workers",
            "design/join/workers/db",
            "design/join/workers-2/db",
            "design/unjoin/workers-2/partner",
        ],
    );
    assert!(says(player, "“workers-2” does not call “partner”"), "{}", verdict(player).1);
}

#[test]
fn a_wire_is_selected_and_removed() {
    let player = &mut *direct();
    let scene = player.scene(&View { camera: Some(Camera::WHOLE), ..View::sized(900.0, 600.0) });
    let (piece, _) = scene
        .hits()
        .filter(|(_, hit)| hit.label == "Wire from app to partner")
        .nth(4)
        .expect("a wire");
    let (left, top, right, bottom) = piece.bounds();
    player.set_follow(
        scene.hit(left.midpoint(right), top.midpoint(bottom), 4.0).and_then(|hit| hit.subject),
    );
    assert_link_opens_same_run(&design::ENTRY, player);
    let removal = player.form().and_then(|form| form.board?.removal).expect("a way to remove it");
    press(player, &[&removal]);
    assert!(
        player.annotated_text().text.contains("app: service -> db\n")
            && player.followed().is_none()
    );
}

#[test]
fn undo_and_redo_take_a_crash_and_a_part_one_at_a_time() {
    let player = &mut *direct();
    let first = player.version();
    press(player, &["design/add/cache"]);
    let with_cache = player.version();
    player.act("crash(partner)").unwrap();
    let with_crash = player.version();
    assert!(!first.is_same(&with_cache) && !with_cache.is_same(&with_crash));
    // Undo twice and redo twice. Each state says whether the text has the cache and the crash.
    let states = [&with_cache, &first, &with_cache, &with_crash].map(|version| {
        player.begin_restore(version, player.now());
        while player.work() {}
        ["cache", "crash"].map(|word| player.annotated_text().text.contains(word))
    });
    assert_eq!(states, [[true, false], [false, false], [true, false], [true, true]]);
}

#[test]
fn a_change_to_thirty_parts_is_computed_in_slices() {
    let [mut sliced, mut whole] = ["design?example=marketplace"; 2].map(run);
    let add = Command::new("design/add/cache", "");
    whole.command(&add).unwrap();
    sliced.begin_command(&add).unwrap();
    let slices = std::iter::repeat_with(|| sliced.work()).take_while(|has_more| *has_more).count();
    assert!(slices >= 8);
    assert_eq!((sliced.digest(), sliced.followed()), (whole.digest(), whole.followed()));
}
