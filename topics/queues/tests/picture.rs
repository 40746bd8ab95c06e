//! Checks what the picture shows at the moments that the lessons are about. A run is given as a
//! link: `do=0s:burst(1);2s:crash(1)&t=5` sends one message, crashes consumer 1 (called A) after 2
//! s, and stops at 5 s.

use draw::scene::{Scene, Shape};
use explainer::{Drawing, Parts, View};

const ONE_MESSAGE: &str = "arrivals=none&service=constant&users=1&work=3000";

fn picture(query: &str, parts: &[&str], (width, height): (f32, f32)) -> Scene {
    let mut player = testkit::runs::run(&queues::REGISTRATION, &format!("queues?{query}"));
    let parts = Parts::named(player.parts(), parts);
    player.scene(&View { parts, ..View::sized(width, height) })
}

/// All texts of the picture on a large screen, joined by spaces.
fn words(query: &str, parts: &[&str]) -> String {
    let scene = picture(query, parts, (802.0, 586.0));
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn a_message_comes_again_only_after_its_timeout() {
    let at = |time| {
        words(
            &format!("{ONE_MESSAGE}&broker=sqs&visibility=2&do=1s:burst(1)&t={time}"),
            &["acks", "ledger"],
        )
    };
    let before = at("2.9");
    let after = at("3.1");
    let end = at("6.5");
    assert!(
        before.contains("visible again in 0.1 s") && before.contains("Consumer B idle"),
        "{before}"
    );
    assert!(!before.contains("second delivery"), "{before}");
    assert!(after.contains("the timeout ran out") && after.contains("second delivery"), "{after}");
    assert!(end.contains("Ann has paid twice.") && end.matches("charge Ann").count() == 2, "{end}");
    assert!(end.find("charge Ann") < end.find("charge Ann again"), "{end}");
}

#[test]
fn a_crash_before_the_ack_shows_the_ack_that_was_never_sent() {
    let shown =
        words(&format!("{ONE_MESSAGE}&gap=1000&do=0s:burst(1);3.5s:crash(1)&t=4"), &["acks"]);
    assert!(
        shown.contains("ack 1")
            && shown.contains("never sent")
            && shown.contains("done, then crashed"),
        "{shown}"
    );
}

#[test]
fn a_longer_queue_is_longer_in_the_picture() {
    let dots_and_end = |waiting: usize| {
        let query = format!("{ONE_MESSAGE}&workers=1&do=0s:burst({})&t=1", waiting + 1);
        let scene = picture(&query, &[], (802.0, 586.0));
        let line = scene.shapes().find_map(|shape| match shape {
            Shape::Dots { at, .. } => Some((at.len(), shape.bounds().2)),
            _ => None,
        });
        line.expect("a line of dots")
    };
    let (short_dots, short_end) = dots_and_end(306);
    let (long_dots, long_end) = dots_and_end(349);
    assert_eq!(long_dots - short_dots, 43);
    assert!(long_end - short_end > 30.0, "the lines end at {short_end} and {long_end}");
}

#[test]
fn no_envelope_is_in_the_pipe_while_no_message_waits() {
    const PIPE_BOTTOM: f32 = 115.0;
    for ms in (1_000..1_250).step_by(10) {
        let query = format!("workers=1&rate=9&work=100&arrivals=steady&service=constant&t={ms}ms");
        let scene = picture(&query, &["wait", "timeline"], (802.0, 586.0));
        let is_envelope = |shape: &&Shape| matches!(shape, Shape::Rect { stroke: Some(_), .. });
        assert!(
            scene.shapes().filter(is_envelope).all(|shape| shape.bounds().1 > PIPE_BOTTOM),
            "at {ms} ms"
        );
    }
}

#[test]
fn theory_and_measurement_are_labelled() {
    let pool = words("workers=8&rate=9&work=800&t=20", &["knee"]);
    assert!(pool.contains("8 consumers, by theory") && pool.contains("measured: "), "{pool}");
    let drained = words("rate=3&arrivals=steady&service=constant&do=0s:burst(22)&t=12", &["drain"]);
    assert!(
        drained.contains("by theory 21 ÷ 2 spare") && drained.contains("measured"),
        "{drained}"
    );
}

#[test]
fn extreme_settings_stay_legible_with_all_parts() {
    let all: Vec<_> = queues::World::PARTS.iter().map(|part| part.key).collect();
    for query in [
        "subscribers=2&workers=8&rate=60&deliveries=2&poison=20&t=9",
        "workers=8&rate=10000&prefetch=0&t=1",
        "limit=200&overflow=block&rate=500&batch=10&t=3",
        "limit=1&overflow=reject-publish&workers=1&work=5000&t=9",
        "broker=sqs-fifo&users=1000&work=1&deliveries=1&do=1s:crash(1);1s:fail(2);2s:add&t=2.1",
    ] {
        for room in testkit::tier::sample([
            (390.0, 282.0),
            (320.0, 640.0),
            (600.0, 420.0),
            (802.0, 293.0),
            (838.0, 384.0),
            (1_400.0, 800.0),
        ]) {
            for parts in [&all[..], &["acks", "ledger", "backlog"], &["rates", "timeline"]] {
                testkit::steps::assert_legible(
                    &picture(query, parts, room),
                    &format!("{query}, {room:?}, {parts:?}"),
                );
            }
        }
    }
}

#[test]
fn a_note_tells_what_has_become_of_a_failed_delivery() {
    for (query, note) in [
        ("broker=sqs&gap=1000&do=0s:burst(1);2s:crash(1)&t=5", "No charge yet"),
        ("broker=sqs&gap=1000&do=0s:burst(1);3.5s:crash(1)&t=5", "Charged, but no ack"),
        ("ack=before&do=0s:burst(1);2s:crash(1)&t=3", "consumer A crashed with"),
        ("ack=before&do=0s:burst(3);4s:crash(1)&t=5", "Message 3 is lost"),
        ("broker=sqs&visibility=4&do=0s:slow(1,3);0s:burst(1)&t=9.5", "has paid twice"),
        ("ack=before&do=0s:fail(1);1s:burst(1)&t=2", "consumer A failed with"),
    ] {
        let said = words(&format!("{ONE_MESSAGE}&{query}"), &["acks"]);
        assert!(said.contains(note), "{query}: {said}");
    }
}
