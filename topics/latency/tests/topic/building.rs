//! Building a request with buttons, without typing. In an action, `add(n)` adds the latency number
//! n (9: memory read, 11: SSD read, 17: datacenter round trip, 20: ocean). The other actions take
//! the number of a line.

use super::{open, value};
use draw::legible::first_overlap;
use draw::scene::Shape;
use explainer::player::*;
use explainer::{Drawn, Gesture, SettingsSchema, Simulation, View};
use latency::import::Data;
use latency::picture::{Frame, gestures};
use latency::settings::{self, Setting, User};
use latency::subjects::step;
use latency::{Settings, World};

/// The request's text after an action, or why the action was refused.
fn after(text: &str, act: &str) -> Result<String, String> {
    let mut session = open("show=journey");
    session.set_text(text);
    session.act(act).map(|_| session.annotated_text().text)
}

#[test]
fn pressing_the_picture_builds_a_request() {
    for view in [View::sized(880.0, 600.0), View::sized(390.0, 340.0)] {
        let mut session = open("request=trips&show=journey");
        for act in [
            "clear",
            "add(20)",
            "add(17)",
            "add(17)",
            "more(2)",
            "add(11)",
            "parallel(2)",
            "remove(3)",
        ] {
            // The reader presses a step's bar only if the step is not the one that they changed
            // last.
            let follow = match act {
                "parallel(2)" => Some(step(1)),
                "remove(3)" => Some(step(2)),
                _ => None,
            };
            let scene = session.scene(&View { follow, ..view.clone() });
            let (shape, _) =
                scene.hits().find(|(_, hit)| hit.act.as_deref() == Some(act)).expect(act);
            let (left, top, right, bottom) = shape.bounds();
            let pressed = scene.hit((left + right) / 2.0, (top + bottom) / 2.0, 0.0).unwrap();
            session.act(pressed.act.as_ref().unwrap()).unwrap();
        }
        assert_eq!(session.annotated_text().text, "ocean\nall of 3 × datacenter round trip");
        assert_eq!(value(&session, "median"), 150.5);
    }
}

#[test]
fn a_button_changes_only_the_count_of_a_typed_line() {
    for (text, act, wanted) in [
        ("# mine\n- db: 5 ms", "more(2)", "# mine\n- db: 2 × 5 ms"),
        ("calls 40 x 10 ms", "fewer(1)", "calls 20 × 10 ms"),
        ("2 × query", "fewer(1)", "query"),
        ("a: 2 of 3 × 1 ms", "more(1)", "a: 2 of 5 × 1 ms"),
        ("all of 1,000 × query", "parallel(1)", "1,000 × query"),
        ("a:\n  first of 2 × 1 ms", "more(2)", "a:\n  first of 3 × 1 ms"),
        ("a:\n  b 1 ms\n  c 1 ms\nd 1 ms", "remove(1)", "d 1 ms"),
        ("a 1 ms\nbudget 5 ms", "clear", "budget 5 ms"),
        ("- db: 3 × 5 ms", "vary(1)", "- db: 3 × 5 ms p99 25 ms"),
        (
            "all of 20 × query",
            "vary(1)",
            "lookups on another server: all of 20 × 500 µs p99 2.5 ms",
        ),
        ("a:\n  b: ssd read", "vary(2)", "a:\n  b: 150 µs p99 750 µs"),
        ("nonsense", "add(9)", "nonsense\nmemory read"),
    ] {
        assert_eq!(after(text, act).as_deref(), Ok(wanted), "{text}");
    }
}

#[test]
fn a_change_beyond_a_limit_is_refused_with_its_cause() {
    for (text, act, cause) in [
        ("query", "parallel(1)", "add more first"),
        ("ocean", "vary(1)", "the distance sets"),
        ("1..2 ms", "vary(1)", "no single fixed time"),
        ("2,000 × query", "vary(1)", "at most 1,000"),
        ("query", "more(0)", "no step on line 0"),
        ("query", "add(0)", "no operation 0"),
        ("100,000 × query", "more(1)", "100,000 times at most"),
        ("2,000 × query", "parallel(1)", "at most 1,000"),
        ("2,000 × 1..2 ms", "more(1)", "at most 2,000 waits"),
        (&"#\n".repeat(2_000), "add(9)", "2,000 lines at most"),
    ] {
        let why = after(text, act).unwrap_err();
        assert!(why.contains(cause), "{act}: {why}");
    }
}

#[test]
fn every_number_can_be_added_and_has_room_for_its_sources() {
    for (number, id) in latency::model::table::NUMBERS.iter().zip(1..) {
        let mut session =
            open(&format!("request=trips&show=journey&do=1s:clear;2s:add({id});3s:add({id})&t=3"));
        assert_eq!(value(&session, "median"), 2.0 * number.ns / 1e6, "{}", number.key);
        for (width, height) in [(880.0, 600.0), (390.0, 340.0)] {
            let scene = session.scene(&View::sized(width, height));
            assert_eq!(first_overlap(&scene), None);
            assert_eq!(
                scene.left_out().find(|label| !label.is_optional),
                None,
                "{} at {width}",
                number.key
            );
        }
        session.act("table").unwrap();
        let scene = session.scene(&View::sized(880.0, 600.0));
        for source in number.values().into_iter().flat_map(|(_, _, names)| names) {
            assert!(
                scene.shapes().any(
                    |shape| matches!(shape, Shape::Text { text, .. } if text.contains(source))
                ),
                "{source}"
            );
        }
    }
}

#[test]
fn the_user_is_dragged_to_another_city() {
    let session = open("request=trips&show=journey");
    let view = View::sized(880.0, 600.0);
    let settings = Settings {
        pictures: settings::Pictures::Journey,
        preset: latency::presets::Preset::Trips,
        ..Settings::new()
    };
    let world = World::new(&settings, 7, &Data::default());
    let globe = gestures::globe(Frame { world: &world, view: &view, at: 0 }).unwrap();
    let [home, target] = ["Amsterdam", "New York"].map(|city| globe.city(city).into());
    assert_eq!(
        [home, target].map(|point| session.gesture(&view, point)),
        [Some(Gesture::Drag), None]
    );
    assert_eq!(
        session.stroke(&view, home, target),
        Ok(Drawn::Set(vec![Setting::User.to(User::NewYork)]))
    );
    assert_eq!(value(&open("request=trips&user=new-york"), "median"), 77.0);
}

fn has_text(query: &str, wanted: &str) -> bool {
    open(query)
        .scene(&View::sized(835.0, 590.0))
        .shapes()
        .any(|shape| matches!(shape, Shape::Text { text, .. } if text == wanted))
}

#[test]
fn the_table_that_the_reader_opens_hides_no_number() {
    assert!(has_text("show=table&hide=others", "?"));
    assert!(!has_text("show=numbers&hide=others&do=1s:table&t=2", "?"));
}

#[test]
fn a_step_has_buttons_only_after_it_is_pressed_or_changed() {
    assert!(!has_text("request=trips&show=journey", "parallel"));
    assert!(has_text("request=trips&show=journey&do=1s:add(17)&t=1", "parallel"));
    assert!(!has_text("request=trips&show=journey&do=1s:remove(2)&t=1", "parallel"));
}

#[test]
fn parallel_trips_that_vary_take_longer_than_one() {
    let median = |acts: &str| {
        value(&open(&format!("show=journey&path=20%20×%20query&do={acts}&t=3")), "median")
    };
    assert_eq!(median("1s:parallel(1)"), 0.5);
    // The median of the slowest of 20 is the 0.5^(1/20) quantile of one: 1.8242 standard deviations
    // above its median.
    let expected = 0.5 * libm::pow(5.0, 1.8242 / 2.3263);
    assert!((median("1s:parallel(1);2s:vary(1)") / expected - 1.0).abs() < 1e-3);
}
