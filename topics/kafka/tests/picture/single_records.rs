//! Tests of the pictures that follow single records.

use crate::picture::{SIZES, assert_tidy, open};
use draw::scene::{Scene, Shape};
use explainer::{Parts, View};
use kafka::picture::Extra;

// Short runs, as the queries of links. Their seeds are chosen so that the fault meets a record.
/// The leader crashes while its followers lag behind.
const REPLICAS: &str = "partitions=1&consumers=1&producers=1&rate=2&net=500&lag=1100&detect=2&\
                        seed=58781&do=4s:rate(0);4s:fail(1)";
/// The first of two consumers crashes in the middle of a batch.
const COMMITS: &str = "partitions=1&consumers=2&producers=1&rate=8&process=1000&spread=0&batch=5&\
                       session=3&heartbeat=1&seed=38557&do=0.9s:rate(0);5.7s:crash(1)";
/// The topic gets a third partition while a key's records are being sent.
const ORDER: &str = "partitions=2&producers=1&rate=4&process=3000&spread=0&assignor=uniform&\
                     metadata=1&seed=76825&do=1.9s:grow(orders,1);2.75s:rate(0)";
/// One of eight records cannot be processed.
const POISON: &str = "partitions=1&consumers=1&producers=1&rate=8&process=1000&spread=0&bad=15&\
                      seed=51763&do=1s:rate(0)";

/// The picture of a run with only the layer `part` switched on.
fn scene(query: &str, part: &str, (width, height): (f32, f32)) -> Scene {
    let view = View { parts: Parts::named(Extra::PARTS, &[part]), ..View::sized(width, height) };
    open(query).scene(&view)
}

#[test]
fn each_picture_names_the_outcome_of_its_run() {
    for (run, part, change, expected) in [
        (REPLICAS, "replicas", "acks=0", "The crash has cost 3 records."),
        (REPLICAS, "replicas", "acks=1", "The crash has cost 2 records."),
        (REPLICAS, "replicas", "acks=all", "No acknowledged record is lost."),
        (COMMITS, "results", "commit=after", "That makes 3 labels too many."),
        (COMMITS, "results", "commit=before", "2 orders will never get a label."),
        (COMMITS, "results", "commit=transaction", "each counts once"),
        (ORDER, "key-order", "even=off", "Cancelled before it was placed."),
        (ORDER, "key-order", "even=on", "Processed in the order of sending."),
        (POISON, "attempts", "fail=block", "4 waiting"),
        (POISON, "attempts", "fail=skip", "The red mug is skipped."),
        (POISON, "attempts", "fail=topics", "Now it is a dead letter."),
    ] {
        for size in [(360.0, 282.0), (802.0, 586.0)] {
            let scene = scene(&format!("{run}&{change}&t=15"), part, size);
            let is_written = scene
                .shapes()
                .any(|shape| matches!(shape, Shape::Text { text, .. } if text == expected));
            assert!(is_written, "{change} at {size:?}: {expected}");
        }
    }
}

#[test]
fn each_picture_fits_its_frame_with_any_run() {
    for run in [REPLICAS, COMMITS, ORDER, &format!("{POISON}&fail=topics"), "hot=80"] {
        for part in ["replicas", "results", "key-order", "attempts", "wrapped"] {
            for (size, seconds) in SIZES.into_iter().zip([12, 9, 0, 7, 3, 5, 2]) {
                let query = format!("{run}&t={seconds}");
                assert_tidy(&scene(&query, part, size), &format!("{part} of {query}"));
            }
        }
    }
}

fn has_text(scene: &Scene, start: &str) -> bool {
    scene.shapes().any(|shape| matches!(shape, Shape::Text { text, .. } if text.starts_with(start)))
}

#[test]
fn a_pause_is_drawn_only_between_two_sent_records() {
    let paused = ORDER.replace("2.75s:rate(0)", "1.9s:rate(0);6s:rate(4);6.9s:rate(0)");
    let has_pause =
        |run| has_text(&scene(&format!("{run}&t=9"), "key-order", (802.0, 586.0)), "pause");
    assert!(!has_pause(ORDER));
    assert!(has_pause(&paused));
}

#[test]
fn a_hot_key_s_lag_is_named_before_idle_consumers() {
    for (hot, expected) in [(90, "Ben is behind, with a lag of"), (0, "2 of 6 consumers are idle.")]
    {
        let query = format!("partitions=4&consumers=6&hot={hot}&span=30&t=30");
        assert!(has_text(&scene(&query, "lag", (802.0, 586.0)), expected), "{expected}");
    }
}
