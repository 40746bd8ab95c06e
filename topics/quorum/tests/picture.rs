//! Tests of the picture: nothing leaves its frame or overlaps, it says the right things, and it
//! reacts to gestures.
//!
//! Runs are given as the query of a link. In `w=3&do=1ms:write(1,x)&t=5ms`, the write quorum is 3,
//! client 1 (Ann) writes the key x (the mug) at 1 ms, and the run is shown at 5 ms. Client 2 is
//! Ben, the nodes 1, 2, 3 are A, B, C, and the first two writes set the prices $8 and $9.

use draw::scene::{Scene, Shape, Stroke, Subject, Token};
use explainer::*;
use proptest::prelude::*;
use quorum::World;
use quorum::import::Data;
use quorum::settings::Setting;
use quorum::subjects::SubjectKind;
use quorum::*;
use sim::{MS, SECOND};
use std::collections::BTreeSet;

/// Widths and heights, from a small phone to a large desktop.
const SIZES: [(f32, f32); 7] = [
    (320.0, 640.0),
    (390.0, 282.0),
    (360.0, 640.0),
    (500.0, 384.0),
    (838.0, 384.0),
    (802.0, 586.0),
    (1_200.0, 760.0),
];
const SMALLEST_FONT: f32 = 13.0;

/// Five replicas with worst-case delays. Ben has read while Ann's second write was on its way.
const WORST_CASE: &str = "n=5&delay=worst&do=0:write(1,x);100ms:write(1,x);135ms:read(2,x)&t=162ms";

pub fn open(query: &str) -> Box<dyn Player> {
    let (link, complaints) = link::parse(&format!("#/quorum?{query}"));
    assert!(complaints.is_empty(), "{query}: {complaints:?}");
    let (player, complaints) = (quorum::ENTRY.open)(&link);
    assert!(complaints.is_empty(), "{query}: {complaints:?}");
    player
}

/// All texts of a scene, joined by spaces.
pub fn words(scene: &Scene) -> String {
    let mut texts: Vec<&str> = Vec::new();
    for shape in scene.shapes() {
        if let Shape::Text { text, .. } = shape {
            texts.push(text);
        }
    }
    texts.join(" ")
}

/// All texts of a run's picture at this size.
fn words_of_run(query: &str, width: f32, height: f32) -> String {
    words(&open(query).scene(&View::sized(width, height)))
}

fn desktop_view(player: &dyn Player) -> View {
    View { parts: player.first_parts(), ..View::sized(860.0, 560.0) }
}

/// Every pair of a write quorum and a read quorum for five replicas.
fn all_quorums() -> impl Iterator<Item = (u32, u32)> {
    (1..=5).flat_map(|w| (1..=5).map(move |r| (w, r)))
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Bounds {
    left: f32,
    top: f32,
    right: f32,
    bottom: f32,
}

impl Bounds {
    fn of(shape: &Shape) -> Bounds {
        let (left, top, right, bottom) = shape.bounds();
        Bounds { left, top, right, bottom }
    }

    /// Of the clickable shape with this label.
    fn of_label(scene: &Scene, label: &str) -> Bounds {
        let found = scene.hits().find(|(_, hit)| hit.label == label);
        let (shape, _) = found.unwrap_or_else(|| panic!("no {label}"));
        Bounds::of(shape)
    }

    fn centre_x(self) -> f32 {
        self.left.midpoint(self.right)
    }

    fn contains_centre_of(self, other: Bounds) -> bool {
        let centre_y = other.top.midpoint(other.bottom);
        (self.left..self.right).contains(&other.centre_x())
            && (self.top..self.bottom).contains(&centre_y)
    }

    /// Allows half a pixel for rounding.
    fn is_inside(self, scene: &Scene) -> bool {
        self.left >= -0.5
            && self.top >= -0.5
            && self.right <= scene.width + 0.5
            && self.bottom <= scene.height + 0.5
    }

    /// Allows an overlap that is less than 1 px wide or 2 px high.
    fn is_clear_of(self, other: Bounds) -> bool {
        let overlap_width = self.right.min(other.right) - self.left.max(other.left);
        let overlap_height = self.bottom.min(other.bottom) - self.top.max(other.top);
        overlap_width < 1.0 || overlap_height < 2.0
    }
}

/// Checks that every shape is inside the frame, and every text large enough and clear of others.
fn check_legible(scene: &Scene) -> Result<(), TestCaseError> {
    let frame = format!("{} × {}", scene.width, scene.height);
    let mut earlier_texts: Vec<(&str, Bounds)> = Vec::new();
    for shape in scene.shapes() {
        let bounds = Bounds::of(shape);
        prop_assert!(bounds.is_inside(scene), "{:?} leaves the {} frame", shape, frame);

        let Shape::Text { text, size, .. } = shape else { continue };
        prop_assert!(*size >= SMALLEST_FONT, "“{}” is too small", text);
        for (other, other_bounds) in &earlier_texts {
            let is_clear = bounds.is_clear_of(*other_bounds);
            prop_assert!(is_clear, "“{}” lies on “{}”, {}", text, other, frame);
        }
        earlier_texts.push((text, bounds));
    }
    Ok(())
}

/// Turns random numbers into a run. Each pair of `settings` picks a setting and one of its lowest
/// 61 values. Each pair of `actions` picks a pause of up to 51 ms and one of the action buttons.
fn random_run(settings: &[(u8, u16)], actions: &[(u8, u16)]) -> Box<dyn Player> {
    let mut player = open("");
    for (setting, value) in settings {
        let schema = player.schema();
        let index = usize::from(*setting) % schema.len();
        let (min, max) = schema[index].range();
        let max = max.min(min + 60);
        player.set_setting(index, min + i64::from(*value) % (max - min + 1));
    }

    for (pause, button) in actions {
        let buttons = player.action_buttons();
        let action = buttons[usize::from(*button) % buttons.len()].act.clone();
        player.seek(player.now() + u64::from(*pause) * 200);
        // After the pause, the action may no longer be possible.
        let _ = player.act(&action);
    }
    player
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, ..ProptestConfig::default() })]

    #[test]
    fn random_runs_are_legible_at_every_size(
        settings in prop::collection::vec((any::<u8>(), any::<u16>()), 0..8),
        actions in prop::collection::vec((any::<u8>(), any::<u16>()), 0..14),
        time_after_actions in 0u64..60_000,
        focus_index in any::<u16>(),
    ) {
        let mut player = random_run(&settings, &actions);
        player.seek(player.now() + time_after_actions);
        let subjects = player.followable();
        let focus = subjects.get(usize::from(focus_index) % subjects.len()).copied();

        for (width, height) in SIZES {
            let all_parts = Parts::ALL.with_buttons(player.parts());
            let full = View { focus: None, parts: all_parts, ..View::sized(width, height) };
            let focused = View { focus, parts: Parts::NONE, ..View::sized(width, height) };
            for view in [full, focused] {
                let scene = player.scene(&view);
                prop_assert!(scene.width <= width.max(300.0) && scene.height <= height);
                check_legible(&scene)?;

                if let Some(diagram) = player.diagram(&view) {
                    prop_assert!(diagram.height <= height);
                    check_legible(&diagram)?;
                }
            }
        }
    }
}

#[test]
fn labels_avoid_the_result_in_a_crowded_picture() {
    let query = "nodes=6&n=6&delay=wan&loss=24&load=47&span=256&seed=10426396652461423417\
                 &do=0.0025s:read(1,x)";
    let mut player = open(query);
    let end = player.end();

    for at in [end / 3, 144_094, end] {
        player.seek(at);
        check_legible(&player.scene(&View::sized(360.0, 640.0))).expect("no label on another");
    }
}

#[test]
fn the_diagram_of_a_long_timeout_shows_its_duration_and_result() {
    let player = open("timeout=2000&w=3&do=1ms:crash(2);3ms:write(1,x)&t=2.01");

    for (width, height) in SIZES {
        let diagram = player.diagram(&View::sized(width, height)).expect("a write");
        check_legible(&diagram).expect("legible");
        let text = words(&diagram);
        assert!(text.contains("2 s") && text.contains("timeout"), "{text}");
    }
}

#[test]
fn a_line_drawn_between_two_nodes_cuts_the_network() {
    let mut player = open("");
    let view = desktop_view(&*player);
    let scene = player.scene(&view);
    let x_of = |label| Bounds::of_label(&scene, label).centre_x();

    for (left, right, cut) in [("node A", "node B", "cut(1)"), ("node B", "node C", "cut(3)")] {
        let x = x_of(left).midpoint(x_of(right));
        assert_eq!(player.stroke(&view, (x, 10.0), (x, 500.0)), Ok(Drawn::Act(cut.into())));
    }

    // Neither a line above all nodes nor a single point separates any.
    assert!(player.stroke(&view, (0.0, 2.0), (800.0, 2.0)).is_err());
    assert!(player.stroke(&view, (5.0, 5.0), (5.0, 5.0)).is_err());
}

#[test]
fn the_nodes_that_are_cut_off_are_drawn_left_of_the_partition() {
    for side in ["A", "AC", "ADE", "ABCE"] {
        let scene = open(&format!("n=5&do=0:cut({side})")).scene(&View::sized(838.0, 384.0));
        // The partition is drawn as a button that heals it.
        let partition_x = Bounds::of_label(&scene, "Heal the network").centre_x();

        for node in "ABCDE".chars() {
            let node_x = Bounds::of_label(&scene, &format!("node {node}")).centre_x();
            assert_eq!(node_x < partition_x, side.contains(node), "{node} with {side} cut off");
        }
    }
}

#[test]
fn in_the_worst_case_a_read_is_stale_unless_the_quorums_must_overlap() {
    for (w, r) in all_quorums() {
        let text = words_of_run(&format!("w={w}&r={r}&{WORST_CASE}"), 760.0, 460.0);

        let must_overlap = w + r > 5;
        assert_eq!(text.contains("stale"), !must_overlap, "{text}");
        assert_eq!(text.contains("No replica is in both quorums"), !must_overlap, "{text}");
        assert_eq!(text.contains("the read meets $9"), must_overlap, "{text}");
    }
}

#[test]
fn the_picture_names_both_the_actual_and_the_guaranteed_overlap() {
    // QUORUM is four of six replicas here, so at least two are in both quorums.
    let query = "nodes=6&wl=quorum&rl=quorum&dcs=2&rf=3&far=20&delay=worst&timeout=200&ask=some&\
                 suspect=20&do=0s:write(1,x);0.15s:write(1,x);0.22s:read(2,x)&t=0.447";

    let text = words_of_run(query, 838.0, 460.0);

    assert!(text.contains("This time, 3 are in both quorums"), "{text}");
    assert!(text.contains("at worst 2"), "{text}");
}

#[test]
fn the_bars_of_w_and_r_can_be_dragged() {
    let mut player = open(WORST_CASE);
    let view = desktop_view(&*player);
    let on_write_bar = (75.0, 507.0);
    let on_read_bar = (112.0, 547.0);
    let far_right = (700.0, 0.0);

    assert_eq!(player.gesture(&view, on_write_bar), Some(Gesture::Drag));
    assert_eq!(
        player.stroke(&view, on_write_bar, (145.0, 500.0)),
        Ok(Drawn::Set(vec![Setting::WriteQuorum.to(4)]))
    );
    // The read bar grows from the right, so dragging it that way shrinks it.
    assert_eq!(
        player.stroke(&view, on_read_bar, far_right),
        Ok(Drawn::Set(vec![Setting::ReadQuorum.to(1)]))
    );

    // During the drag, the picture shows the new value already.
    let dragging = View { drag: Some(Drag { from: on_write_bar, to: far_right }), ..view.clone() };
    assert!(words(&player.scene(&dragging)).contains("5 W + 2 R > 5 N"));

    // A named level has no W to drag.
    assert_eq!(open("n=5&wl=quorum").gesture(&view, on_write_bar), Some(Gesture::Line));
}

#[test]
fn a_write_that_is_held_up_stops_moving_and_arrives_late() {
    let mut player = open("w=3&timeout=500&delay=worst&do=0:write(1,x)&t=5ms");
    let view = desktop_view(&*player);
    // While it can be held up, the message is labelled with that action.
    let position = Bounds::of_label(&player.scene(&view), "Hold up the write to C");

    player.act("hold(3)").expect("on its way");
    assert!(player.act("hold(3)").is_err());

    player.seek(200 * MS);
    assert_eq!(Bounds::of_label(&player.scene(&view), "write $8, A to C"), position);
    assert!(player.describe().contains("C holds nothing"));

    player.seek(230 * MS);
    assert!(words(&player.scene(&view)).contains("Ann’s write took 220"));
}

#[test]
fn the_first_view_breaks_no_check() {
    let mut player = open(ENTRY.meta.first);
    // `pace` is the simulated time per second of playing.
    assert!(player.end() - player.now() > 30 * ENTRY.meta.pace);

    player.seek(player.end());

    assert!(player.checks().iter().all(|check| check.verdict == Verdict::Holds));
}

#[test]
fn the_log_and_the_checks_use_the_names_of_the_shop() {
    // The only replica loses its disk between a write and a read.
    let player = open("n=1&w=1&r=1&do=1ms:write(1,x);40ms:wipe(1);50ms:read(2,x)&t=90ms");

    let text = format!("{:?} {:?}", player.events(), player.checks());

    for expected in [
        "Ann writes $8 for the mug.",
        "$8 for the mug is lost.",
        "For the mug, Ben’s read",
        "write of $8",
    ] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[test]
fn both_quorums_are_labelled_on_a_phone() {
    for (w, r) in all_quorums() {
        let text = words_of_run(&format!("w={w}&r={r}&{WORST_CASE}"), 390.0, 340.0);
        assert!(text.contains("write quorum") && text.contains("read quorum"), "{text}");
    }
}

#[test]
fn an_overlap_that_is_not_guaranteed_is_called_luck() {
    // Of three replicas, two quorums of 2 must overlap, and two of 1 need not.
    for quorum in [1, 2] {
        let query = format!("w={quorum}&r={quorum}&do=1ms:write(1,x);40ms:read(2,x)&t=85ms");
        assert_eq!(words_of_run(&query, 760.0, 460.0).contains("by luck"), quorum == 1);
    }
}

#[test]
fn a_late_checkpoint_costs_no_more_than_an_early_one() {
    let settings = Settings { load: 500, load_duration: Millis(20_000), ..SettingsSchema::new() };
    let mut world = World::new(&settings, 1, &Data::default());
    let mut bytes_of_checkpoint_after = |at| {
        world.advance(at);
        let earlier = world.clone();
        world.advance(at + 50 * MS);
        world.bytes(&earlier)
    };

    let early = bytes_of_checkpoint_after(SECOND);
    let late = bytes_of_checkpoint_after(15 * SECOND);

    assert!(late < 2 * early, "{early} and {late} bytes");
}

fn messages_in(scene: &Scene) -> Vec<Subject> {
    let subjects = scene.hits().filter_map(|(_, hit)| hit.subject);
    subjects.filter(|subject| SubjectKind::Message.includes(*subject)).collect()
}

#[test]
fn a_message_is_the_same_subject_in_the_picture_and_in_the_diagram() {
    let mut player = open("do=1ms:write(1,x)");
    player.seek(5 * MS);
    let view = View::sized(860.0, 560.0);

    let in_picture = messages_in(&player.scene(&view));
    let diagram = player.diagram(&view).expect("there is an operation");
    let in_diagram = messages_in(&diagram);

    assert_eq!(in_picture.len(), 3, "a write to each of three replicas");
    for message in &in_picture {
        assert!(in_diagram.contains(message));
        assert!(player.subject_name(*message).is_some());
    }

    // Pointing at a message in the picture highlights it in the diagram.
    let pointing = View { focus: Some(in_picture[0]), ..view.clone() };
    assert_ne!(player.diagram(&pointing).expect("there is an operation").live, diagram.live);
}

/// The wall-clock time, for measuring how long drawing takes.
#[allow(clippy::disallowed_types, clippy::disallowed_methods)]
fn wall_clock() -> std::time::Instant {
    std::time::Instant::now()
}

#[test]
fn a_busy_frame_is_drawn_within_20_ms() {
    const FRAMES: u128 = 50;
    let mut player = open("nodes=9&n=7&clients=8&load=500&span=400");
    player.seek(200 * MS);
    let view = View::sized(1_200.0, 760.0);
    // The first frame warms up, and is not timed.
    player.scene(&view);

    let start = wall_clock();
    for _ in 0..FRAMES {
        player.scene(&view);
    }
    let micros_per_frame = start.elapsed().as_micros() / FRAMES;

    assert!(micros_per_frame < 20_000, "{micros_per_frame} µs for a frame");
    println!("{micros_per_frame} µs for a frame");
}

/// The numbers of the clients that get a thick frame when the user points at a subject, such as
/// `op-3`.
fn highlighted_clients(player: &mut dyn Player, subject: &str) -> BTreeSet<u32> {
    let focus = player.parse_subject(subject);
    assert!(focus.is_some(), "{subject}");
    let scene = player.scene(&View { focus, ..View::sized(860.0, 560.0) });

    let thick = Some(Stroke::new(Token::Ink, sketch::sizes::THICK));
    let is_frame = |shape: &&Shape| matches!(shape, Shape::Rect { stroke, .. } if *stroke == thick);
    let frames: Vec<Bounds> = scene.shapes().filter(is_frame).map(Bounds::of).collect();

    let mut clients = BTreeSet::new();
    for (shape, hit) in scene.hits() {
        if let Some(subject) = hit.subject
            && SubjectKind::Client.includes(subject)
            && frames.iter().any(|frame| frame.contains_centre_of(Bounds::of(shape)))
        {
            clients.insert(subject.id);
        }
    }
    clients
}

/// The operations that a counterexample links to: `op-7` in `[operation 7](op-7)`.
fn linked_operations(counterexample: &str) -> impl Iterator<Item = &str> {
    let targets = counterexample.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    targets.filter(|target| target.starts_with("op-"))
}

#[test]
fn pointing_at_a_check_highlights_the_clients_of_its_counterexample() {
    let mut checks_with_clients = 0;
    let mut checks_with_several_clients = 0;

    for lesson in teaching::lessons_of(&ENTRY) {
        for step in lesson.steps {
            let mut player = open(step.state);
            player.seek(step.end());

            for (check, number) in player.checks().into_iter().zip(1..) {
                let highlighted = highlighted_clients(&mut *player, &format!("check-{number}"));
                let Verdict::Broken(_, why) = check.verdict else {
                    assert_eq!(highlighted, BTreeSet::new(), "{}: nothing is broken", check.key);
                    continue;
                };

                let mut expected = BTreeSet::new();
                for operation in linked_operations(&why) {
                    expected.extend(highlighted_clients(&mut *player, operation));
                }
                assert_eq!(highlighted, expected, "{} {}: {why}", lesson.slug, check.key);

                if !expected.is_empty() {
                    checks_with_clients += 1;
                }
                if expected.len() > 1 {
                    checks_with_several_clients += 1;
                }
            }
        }
    }

    // The lessons have enough counterexamples for this test to mean something.
    assert!(checks_with_clients > 5, "{checks_with_clients} broken checks");
    assert!(checks_with_several_clients > 2, "{checks_with_several_clients} of several clients");
}
