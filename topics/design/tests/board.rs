//! Tests of the drawing board: moving and joining parts, dropping new ones, sticky notes and the
//! camera.

use super::building::press;
use super::runs::run;
use design::examples::EXAMPLES;
use draw::scene::Shape;
use explainer::form::Command;
use explainer::{Camera, Drawn, Player, View};
use sim::SECOND;
use testkit::walks::{assert_link_opens_same_run, assert_shapes_inside};

type Point = (f32, f32);

/// A design of three parts.
const THREE: &str = "users: clients -> app\napp: service -> db\ndb: database\n";

fn view() -> View {
    View { camera: Some(Camera::WHOLE), ..View::sized(900.0, 600.0) }
}

fn with_text(text: &str) -> Box<dyn Player> {
    let mut player = run("design");
    player.set_text(text);
    player
}

/// The centre of the object with this name in the picture.
fn middle(player: &mut dyn Player, view: &View, name: &str) -> Point {
    let scene = player.scene(view);
    let (left, top, right, bottom) =
        scene.hits().find(|(_, hit)| hit.label == name).expect(name).0.bounds();
    (left.midpoint(right), top.midpoint(bottom))
}

fn drag(player: &mut dyn Player, view: &View, from: Point, to: Point) {
    let Ok(Drawn::Command(command)) = player.stroke(view, from, to) else { panic!("no command") };
    player.command(&command).unwrap();
}

fn drop_at(player: &mut dyn Player, tool: &str, point: Point) {
    player.command(&player.command_for_drop(&view(), tool, point).unwrap()).unwrap();
}

#[track_caller]
fn assert_near(found: Point, expected: Point) {
    assert!(
        (found.0 - expected.0).hypot(found.1 - expected.1) < 12.0,
        "{found:?} is not at {expected:?}"
    );
}

#[test]
fn a_moved_part_lands_under_the_pointer_and_changes_nothing_else() {
    let zoomed = View { camera: Some(Camera::WHOLE.zoomed(1.3, (450.0, 300.0))), ..view() };
    // In the narrow view, requests flow downwards.
    for view in [view(), zoomed, View { width: 250.0, ..view() }] {
        let player = &mut *with_text(THREE);
        player.seek(3 * SECOND);
        let readouts = player.readouts();
        let app = middle(player, &view, "app");
        let db = middle(player, &view, "db");
        let to = (app.0 + 30.0, app.1 - 50.0);
        drag(player, &view, app, to);
        assert_near(middle(player, &view, "app"), to);
        assert_near(middle(player, &view, "db"), db);
        assert_eq!((player.now(), player.readouts()), (3 * SECOND, readouts));
        assert_link_opens_same_run(&design::ENTRY, player);
        press(player, &["design/board/tidy"]);
        assert_eq!(player.annotated_text().text, THREE);
    }
}

#[test]
fn dragging_onto_a_part_adds_a_wire_and_dragging_again_removes_it() {
    let player = &mut *with_text("users: clients\napp: service");
    for is_joined in [true, false] {
        let [from, to] = ["users", "app"].map(|name| middle(player, &view(), name));
        drag(player, &view(), from, to);
        assert_eq!(player.annotated_text().text.contains("-> app"), is_joined);
    }
}

#[test]
fn a_new_part_goes_into_the_wire_or_onto_the_spot_where_it_is_dropped() {
    let player = &mut *with_text(THREE);
    let [users, app] = ["users", "app"].map(|name| middle(player, &view(), name));
    drop_at(player, "design/add/balancer", (users.0.midpoint(app.0), app.1));
    assert!(
        player
            .annotated_text()
            .text
            .starts_with("users: clients -> balancer\nbalancer: balancer -> app")
    );
    drop_at(player, "design/add/cache", (760.0, 140.0));
    assert_near(middle(player, &view(), "cache"), (760.0, 140.0));
    press(player, &["design/name/cache=hot"]);
    assert_near(middle(player, &view(), "hot"), (760.0, 140.0));
    press(player, &["design/remove/hot"]);
    assert!(!player.annotated_text().text.contains("hot"));
}

#[test]
fn a_note_keeps_its_words_and_cannot_add_lines() {
    let player = &mut *with_text(THREE);
    drop_at(player, "design/board/new-note", (300.0, 120.0));
    press(player, &["design/board/write-note/0=#1 <b>\nx: cache"]);
    let reading = design::model::read(&player.annotated_text().text);
    assert_eq!(
        (reading.design.parts.len(), &*reading.arrangement.notes[0].words),
        (3, "#1 <b> x: cache")
    );
    drag(player, &view(), (300.0, 120.0), (500.0, 500.0));
    assert_near(middle(player, &view(), "Note"), (500.0, 500.0));
    press(player, &[&format!("design/board/write-note/0={}", "Q".repeat(120))]);
    let letters = |shape: &Shape| {
        if let Shape::Text { text, .. } = shape { text.matches('Q').count() } else { 0 }
    };
    assert_eq!(player.scene(&view()).shapes().map(letters).sum::<usize>(), 120);
    assert!(
        player
            .command(&Command::new("design/board/write-note/0", &"Q".repeat(121)))
            .unwrap_err()
            .contains("120")
    );
    press(player, &["design/board/remove-note/0"]);
    assert_eq!(player.annotated_text().text, THREE);
}

#[test]
fn parts_may_still_be_called_place_and_note() {
    let reading = design::model::read(
        "place clients -> note\nnote: service -> at\nat database\nplace at at 5% 5%",
    );
    assert_eq!(
        (reading.problems, reading.design.parts.len(), reading.arrangement.spots.len()),
        (Vec::new(), 3, 1)
    );
}

#[test]
fn any_arrangement_stays_in_the_picture() {
    for (example, seed) in testkit::tier::sample(EXAMPLES.iter().zip(1..)) {
        let player = &mut *with_text(example.text);
        let mut random = sim::random::stream(seed, "spots");
        let spots: String = (0..=seed)
            .map(|_| format!("{},{} ", 25 * random.below(5), 25 * random.below(5)))
            .collect();
        player.command(&Command::new("design/board/place", &spots)).unwrap();
        for (width, height) in [(900.0, 600.0), (320.0, 240.0)] {
            assert_shapes_inside(
                &player.scene(&View { width, height, ..view() }),
                &player.annotated_text().text,
            );
        }
    }
}

#[test]
fn a_crash_keeps_its_time_when_a_part_is_moved() {
    let player = &mut *run("design?example=database&do=9.25s:crash(db)&t=12");
    let before = player.readouts();
    press(player, &["design/board/place=10,20"]);
    player.seek(12 * SECOND);
    assert_eq!(player.readouts(), before);
}

#[test]
fn parts_that_are_dropped_from_left_to_right_form_a_chain() {
    let player = &mut *with_text(design::workbench::NOTHING);
    for (kind, x) in [("balancer", 320.0), ("service", 540.0), ("database", 760.0)] {
        drop_at(player, &format!("design/add/{kind}"), (x, 300.0));
    }
    assert!(
        player
            .annotated_text()
            .text
            .contains("clients -> balancer\nbalancer: balancer -> app\napp: service -> db")
    );
    assert!(middle(player, &view(), "users").0 < 160.0);
}
