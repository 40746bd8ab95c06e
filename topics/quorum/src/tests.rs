//! Tests of the pictures: everything is inside the frame and nothing overlaps, in any world and at
//! any size.

use crate::import::Data;
use crate::settings::Setting;
use crate::subjects::SubjectKind;
use crate::world::World;
use crate::*;
use draw::scene::{Scene, Shape, Stroke, Subject, Token};
use proptest::prelude::*;

pub fn open(query: &str) -> Box<dyn Player> {
    let (link, bad) = link::parse(&format!("#/quorum?{query}"));
    assert!(bad.is_empty(), "{query}: {bad:?}");
    let (player, bad) = (crate::ENTRY.open)(&link);
    assert!(bad.is_empty(), "{query}: {bad:?}");
    player
}

/// The left, top, right and bottom edge of something that is drawn.
type Bounds = (f32, f32, f32, f32);

fn inside(scene: &Scene) -> Result<(), TestCaseError> {
    let mut texts: Vec<(&str, Bounds)> = Vec::new();
    for shape in scene.shapes() {
        let (x0, y0, x1, y1) = shape.bounds();
        let fits = x0 >= -0.5 && y0 >= -0.5 && x1 <= scene.width + 0.5 && y1 <= scene.height + 0.5;
        prop_assert!(fits, "{:?} leaves the {} × {} frame", shape, scene.width, scene.height);
        let Shape::Text { text, size, .. } = shape else { continue };
        prop_assert!(*size >= 13.0, "“{}” is too small", text);
        for (other, b) in &texts {
            let across = x1.min(b.2) - x0.max(b.0);
            let down = y1.min(b.3) - y0.max(b.1);
            prop_assert!(
                across < 1.0 || down < 2.0,
                "“{}” lies on “{}”, {} × {}",
                text,
                other,
                scene.width,
                scene.height
            );
        }
        texts.push((text, shape.bounds()));
    }
    Ok(())
}

const SIZES: [(f32, f32); 7] = [
    (320.0, 640.0),
    (390.0, 282.0),
    (360.0, 640.0),
    (500.0, 384.0),
    (838.0, 384.0),
    (802.0, 586.0),
    (1_200.0, 760.0),
];

/// A simulation with random settings and a random sequence of available actions, a few ms apart.
fn random_run(knobs: &[(u8, u16)], acts: &[(u8, u16)]) -> Box<dyn Player> {
    let mut player = open("");
    for (which, value) in knobs {
        let schema = player.schema();
        let which = usize::from(*which) % schema.len();
        let (min, max) = schema[which].range();
        let max = max.min(min + 60);
        player.set_setting(which, min + i64::from(*value) % (max - min + 1));
    }
    for (wait, pick) in acts {
        let offers = player.action_buttons();
        let act = offers[usize::from(*pick) % offers.len()].act.clone();
        player.seek(player.now() + u64::from(*wait) * 200);
        let _ = player.act(&act);
    }
    player
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, ..ProptestConfig::default() })]

    #[test]
    fn pictures_keep_their_frame_and_their_words_apart(
        knobs in prop::collection::vec((any::<u8>(), any::<u16>()), 0..8),
        acts in prop::collection::vec((any::<u8>(), any::<u16>()), 0..14),
        then in 0u64..60_000,
        pick in any::<u16>(),
    ) {
        let mut player = random_run(&knobs, &acts);
        player.seek(player.now() + then);
        let all = player.followable();
        for (width, height) in SIZES {
            for (focus, parts) in [(None, Parts::ALL.with_buttons(player.parts())), (all.get(usize::from(pick) % all.len()).copied(), Parts::NONE)] {
                let view = View { focus, parts, ..View::sized(width, height) };
                let scene = player.scene(&view);
                prop_assert!(scene.width <= width.max(300.0) && scene.height <= height);
                inside(&scene)?;
                if let Some(diagram) = player.diagram(&view) {
                    prop_assert!(diagram.height <= height);
                    inside(&diagram)?;
                }
            }
        }
    }
}

#[test]
fn labels_avoid_the_result_in_a_crowded_picture() {
    let query = "nodes=6&n=6&delay=wan&loss=24&load=47&span=256&seed=10426396652461423417&do=0.\
                 0025s:read(1,x)";
    let mut player = open(query);
    let end = player.end();
    for at in [end / 3, 144_094, end] {
        player.seek(at);
        inside(&player.scene(&View::sized(360.0, 640.0))).expect("no label on another");
    }
}

const OVERLAP: &str = "n=5&delay=worst&do=0:write(1,x);100ms:write(1,x);135ms:read(2,x)&t=162ms";

fn desk(player: &dyn Player) -> View {
    View { parts: player.first_parts(), ..View::sized(860.0, 560.0) }
}

pub fn words(scene: &Scene) -> String {
    let texts = scene
        .shapes()
        .filter_map(|it| if let Shape::Text { text, .. } = it { Some(&**text) } else { None });
    texts.into_iter().collect::<Vec<_>>().join(" ")
}

fn bounds_of(scene: &Scene, label: &str) -> Bounds {
    scene
        .hits()
        .find(|(_, hit)| hit.label == label)
        .unwrap_or_else(|| panic!("no {label}"))
        .0
        .bounds()
}

fn middle_of(scene: &Scene, label: &str) -> f32 {
    let (left, _, right, _) = bounds_of(scene, label);
    left.midpoint(right)
}

#[test]
fn a_long_wait_has_an_axis_and_its_result() {
    let player = open("timeout=2000&w=3&do=1ms:crash(2);3ms:write(1,x)&t=2.01");
    for (width, height) in SIZES {
        let diagram = player.diagram(&View::sized(width, height)).expect("a write");
        inside(&diagram).expect("legible");
        assert!(
            words(&diagram).contains("2 s") && words(&diagram).contains("timeout"),
            "{}",
            words(&diagram)
        );
    }
}

#[test]
fn a_line_across_cuts_off_what_is_behind_it() {
    let mut player = open("");
    let view = desk(&*player);
    let scene = player.scene(&view);
    for (left, right, cut) in [("node A", "node B", "cut(1)"), ("node B", "node C", "cut(3)")] {
        let x = middle_of(&scene, left).midpoint(middle_of(&scene, right));
        assert_eq!(player.stroke(&view, (x, 10.0), (x, 500.0)), Ok(Drawn::Act(cut.into())));
    }
    assert!(player.stroke(&view, (0.0, 2.0), (800.0, 2.0)).is_err());
    assert!(player.stroke(&view, (5.0, 5.0), (5.0, 5.0)).is_err());
}

#[test]
fn a_partition_runs_between_its_sides() {
    for side in ["A", "AC", "ADE", "ABCE"] {
        let scene = open(&format!("n=5&do=0:cut({side})")).scene(&View::sized(838.0, 384.0));
        for node in "ABCDE".chars() {
            let is_left =
                middle_of(&scene, &format!("node {node}")) < middle_of(&scene, "Heal the network");
            assert_eq!(is_left, side.contains(node), "{node} with {side} cut off");
        }
    }
}

#[test]
fn in_the_worst_case_a_read_is_stale_unless_the_sets_must_overlap() {
    for (w, r) in (1..=5).flat_map(|w| (1..=5).map(move |r| (w, r))) {
        let said =
            words(&open(&format!("w={w}&r={r}&{OVERLAP}")).scene(&View::sized(760.0, 460.0)));
        assert_eq!(said.contains("stale"), w + r <= 5, "{said}");
        assert_eq!(said.contains("No replica is in both quorums"), w + r <= 5, "{said}");
        assert_eq!(said.contains("the read meets $9"), w + r > 5, "{said}");
    }
}

#[test]
fn an_overlap_above_the_least_one_is_told_apart_from_it() {
    let query = "nodes=6&wl=quorum&rl=quorum&dcs=2&rf=3&far=20&delay=worst&timeout=200&ask=some&\
                 suspect=20&do=0s:write(1,x);0.15s:write(1,x);0.22s:read(2,x)&t=0.447";
    let said = words(&open(query).scene(&View::sized(838.0, 460.0)));
    assert!(
        said.contains("This time, 3 are in both quorums") && said.contains("at worst 2"),
        "{said}"
    );
}

#[test]
fn the_bars_of_w_and_r_can_be_dragged() {
    let mut player = open(OVERLAP);
    let view = desk(&*player);
    let write = (75.0, 507.0);
    let read = (112.0, 547.0);
    let far_right = (700.0, 0.0);
    assert_eq!(player.gesture(&view, write), Some(Gesture::Drag));
    assert_eq!(
        player.stroke(&view, write, (145.0, 500.0)),
        Ok(Drawn::Set(vec![Setting::WriteQuorum.to(4)]))
    );
    assert_eq!(
        player.stroke(&view, read, far_right),
        Ok(Drawn::Set(vec![Setting::ReadQuorum.to(1)]))
    );
    let dragging = View { drag: Some(Drag { from: write, to: far_right }), ..view.clone() };
    assert!(words(&player.scene(&dragging)).contains("5 W + 2 R > 5 N"));
    assert_eq!(open("n=5&wl=quorum").gesture(&view, write), Some(Gesture::Line));
}

#[test]
fn a_write_that_is_held_up_stands_still_and_arrives_late() {
    let mut player = open("w=3&timeout=500&delay=worst&do=0:write(1,x)&t=5ms");
    let view = desk(&*player);
    let before = bounds_of(&player.scene(&view), "Hold up the write to C");
    player.act("hold(3)").expect("on its way");
    assert!(player.act("hold(3)").is_err());
    player.seek(200_000);
    assert_eq!(bounds_of(&player.scene(&view), "write $8, A to C"), before);
    assert!(player.describe().contains("C holds nothing"));
    player.seek(230_000);
    assert!(words(&player.scene(&view)).contains("Ann’s write took 220"));
}

#[test]
fn the_first_view_breaks_no_check() {
    let mut player = open(ENTRY.meta.first);
    assert!(player.end() - player.now() > 30 * ENTRY.meta.pace);
    player.seek(player.end());
    assert!(player.checks().iter().all(|check| check.verdict == Verdict::Holds));
}

#[test]
fn the_log_and_the_checks_use_the_words_of_the_shop() {
    let player = open("n=1&w=1&r=1&do=1ms:write(1,x);40ms:wipe(1);50ms:read(2,x)&t=90ms");
    let said = format!("{:?} {:?}", player.events(), player.checks());
    for told in [
        "Ann writes $8 for the mug.",
        "$8 for the mug is lost.",
        "For the mug, Ben’s read",
        "write of $8",
    ] {
        assert!(said.contains(told), "{told}: {said}");
    }
}

#[test]
fn a_phone_names_both_sets() {
    for (w, r) in (1..=5).flat_map(|w| (1..=5).map(move |r| (w, r))) {
        let said =
            words(&open(&format!("w={w}&r={r}&{OVERLAP}")).scene(&View::sized(390.0, 340.0)));
        assert!(said.contains("write quorum") && said.contains("read quorum"), "{said}");
    }
}

#[test]
fn an_overlap_that_nothing_promises_is_called_luck() {
    for quorum in [1, 2] {
        let mut player =
            open(&format!("w={quorum}&r={quorum}&do=1ms:write(1,x);40ms:read(2,x)&t=85ms"));
        assert_eq!(
            words(&player.scene(&View::sized(760.0, 460.0))).contains("by luck"),
            quorum == 1
        );
    }
}

#[test]
fn a_late_checkpoint_costs_no_more_than_an_early_one() {
    let settings = Settings { load: 500, load_duration: Millis(20_000), ..SettingsSchema::new() };
    let mut world = World::new(&settings, 1, &Data::default());
    let [early, late] = [1_000_000, 15_000_000].map(|at| {
        world.advance(at);
        let earlier = world.clone();
        world.advance(at + 50_000);
        world.bytes(&earlier)
    });
    assert!(late < 2 * early, "{early} and {late} bytes");
}

#[test]
fn a_message_is_found_by_its_subject() {
    let mut player = open("do=1ms:write(1,x)");
    player.seek(5_000);
    let view = View::sized(860.0, 560.0);
    let on = |scene: &Scene| -> Vec<Subject> {
        scene
            .hits()
            .filter_map(|(_, hit)| hit.subject)
            .filter(|subject| SubjectKind::Message.includes(*subject))
            .collect()
    };
    let flying = on(&player.scene(&view));
    let drawn = on(&player.diagram(&view).expect("there is an operation"));
    assert_eq!(flying.len(), 3, "W to three replicas");
    assert!(
        flying
            .iter()
            .all(|subject| drawn.contains(subject) && player.subject_name(*subject).is_some())
    );
    let lit = View { focus: Some(flying[0]), ..view.clone() };
    assert_ne!(player.diagram(&lit).expect("one").live, player.diagram(&view).expect("one").live);
}

/// The wall-clock time, for measuring how long drawing takes.
#[allow(clippy::disallowed_types, clippy::disallowed_methods)]
fn clock() -> std::time::Instant {
    std::time::Instant::now()
}

#[test]
fn a_full_frame_is_quick() {
    let mut player = open("nodes=9&n=7&clients=8&load=500&span=400");
    player.seek(200_000);
    let view = View::sized(1_200.0, 760.0);
    player.scene(&view);
    let before = clock();
    for _ in 0..50 {
        player.scene(&view);
    }
    let took = before.elapsed().as_micros() / 50;
    assert!(took < 20_000, "{took} µs for a frame");
    println!("{took} µs for a frame");
}

/// The clients that are highlighted when the reader points at something, such as a node.
fn lit_clients(player: &mut Box<dyn Player>, word: &str) -> Vec<u32> {
    let focus = player.parse_subject(word);
    assert!(focus.is_some(), "{word}");
    let scene = player.scene(&View { focus, ..View::sized(860.0, 560.0) });
    let strong = Some(Stroke::new(Token::Ink, sketch::sizes::THICK));
    let frames: Vec<_> = scene
        .shapes()
        .filter(|it| matches!(it, Shape::Rect { stroke, .. } if *stroke == strong))
        .collect();
    let is_framed = |(left, top, right, bottom): Bounds| {
        let x = left.midpoint(right);
        let y = top.midpoint(bottom);
        frames
            .iter()
            .map(|it| it.bounds())
            .any(|it| (it.0..it.2).contains(&x) && (it.1..it.3).contains(&y))
    };
    let lit = scene
        .hits()
        .filter(|(shape, _)| is_framed(shape.bounds()))
        .filter_map(|(_, hit)| hit.subject);
    let mut ids: Vec<_> = lit
        .filter(|subject| SubjectKind::Client.includes(*subject))
        .map(|subject| subject.id)
        .collect();
    ids.sort_unstable();
    ids.dedup();
    ids
}

#[test]
fn what_a_counterexample_names_is_lit_with_its_check() {
    let mut broken = 0;
    let mut several = 0;
    for lesson in (ENTRY.lessons)() {
        for step in lesson.steps {
            let mut player = open(step.state);
            player.seek(step.end());
            for (i, check) in player.checks().into_iter().enumerate() {
                let check_word = format!("check-{}", i + 1);
                let Verdict::Broken(_, why) = check.verdict else {
                    assert_eq!(
                        lit_clients(&mut player, &check_word),
                        Vec::<u32>::new(),
                        "{}: nothing is broken",
                        check.key
                    );
                    continue;
                };
                let named = why.split("](").skip(1).filter_map(|rest| rest.split(')').next());
                let words: Vec<&str> = named.filter(|word| word.starts_with("op-")).collect();
                let mut each: Vec<u32> =
                    words.iter().flat_map(|word| lit_clients(&mut player, word)).collect();
                each.sort_unstable();
                each.dedup();
                assert_eq!(
                    lit_clients(&mut player, &check_word),
                    each,
                    "{} {}: {why}",
                    lesson.slug,
                    check.key
                );
                broken += usize::from(!each.is_empty());
                several += usize::from(each.len() > 1);
            }
        }
    }
    assert!(broken > 5 && several > 2, "{broken} broken checks, {several} of several clients");
}
