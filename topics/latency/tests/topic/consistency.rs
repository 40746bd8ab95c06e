//! Checks that the picture, the description for screen readers and the readouts give the same
//! numbers.

use super::{open, value, world};
use draw::legible::first_overlap;
use draw::scene::{Scene, Shape};
use explainer::player::*;
use explainer::{Session, View};
use latency::subjects::SubjectKind;
use sim::random::{Stream, stream};

fn pick<T: Copy>(random: &mut Stream, all: &[T]) -> T {
    all[random.below(all.len() as u32) as usize]
}

/// A run with random settings and up to two random actions. Half of the runs are of calls and a
/// fan-out.
fn random_run(random: &mut Stream) -> Session<latency::World> {
    let other = pick(random, &["page", "fan-out", "cache", "ocean", "trips", "connection"]);
    let mut query = format!("request={}", pick(random, &["calls", other]));
    for (key, values) in [
        ("show", &["path", "path", "journey"][..]),
        ("user", &["amsterdam", "new-york"]),
        ("calls", &["0", "1", "3", "10", "30"]),
        ("fan-out", &["0", "1", "2", "20", "100", "500"]),
        ("p50", &["1", "10", "45"]),
        ("p99", &["20", "60", "900"]),
        ("budget", &["0", "0", "50", "400"]),
        ("replicas", &["1", "1", "2", "3"]),
        ("servers", &["1", "30", "500"]),
        ("hit", &["0", "50", "99"]),
    ] {
        query += &format!("&{key}={}", pick(random, values));
    }
    let mut session = open(&query);
    for _ in 0..random.below(3) {
        let buttons: Vec<_> = session
            .action_buttons()
            .into_iter()
            .filter(|button| {
                button.subject.is_some_and(|button| SubjectKind::Step.includes(button))
            })
            .collect();
        if let Some(button) = buttons.get(random.below(buttons.len().max(1) as u32) as usize) {
            let _ = session.act(&button.act);
        }
    }
    session.seek(session.now() + pick(random, &[400_000, 3_000_000]));
    session
}

#[test]
fn picture_and_words_have_the_numbers_of_the_readouts() {
    let mut random = stream(81, "runs");
    for _ in 0..30 {
        let mut session = random_run(&mut random);
        let link = link::write(&session.link());
        let readouts = session.readouts();
        println!("{link}");
        let readout_of = |key: &str| {
            readouts.iter().find(|readout| readout.key == key && readout.value.is_some())
        };
        for (width, height) in [(838.0, 460.0), (358.0, 480.0)] {
            let scene = session.scene(&View::sized(width, height));
            assert_eq!(first_overlap(&scene), None, "{link} at {width}");
            assert_eq!(
                scene.left_out().find(|readout| !readout.is_optional),
                None,
                "{link} at {width}"
            );
            let picture = texts(&scene).map(|(text, _)| text).collect::<Vec<_>>().join(" ");
            for time in ["median", "p99"].into_iter().filter_map(readout_of) {
                let time = format!("{} {}", time.text, time.unit);
                assert!(picture.contains(&time), "{link} at {width}: {time} is not in {picture}");
                assert!(
                    session.describe().contains(&time),
                    "{link}: {time} is not in {}",
                    session.describe()
                );
            }
            if readout_of("series-p99").is_some() && link.contains("show=path") {
                assert!(picture.contains("independently"), "{link} at {width}");
                for part in ["series-p99", "parallel-p99"].into_iter().filter_map(readout_of) {
                    assert!(
                        picture.contains(&format!("{} {}", part.text, part.unit)),
                        "{link}: {part:?}, {picture}"
                    );
                }
                let cause = readout_of("share").map_or("No single step".into(), |readout| {
                    format!("spend about {}%", readout.text)
                });
                assert!(picture.contains(&cause), "{link} at {width}: {cause} is not in {picture}");
            }
        }
    }
}

/// The waterfall draws single requests, and the words give averages.
#[test]
fn the_drawn_requests_spend_their_time_as_the_words_say() {
    for text in [
        "a: 3 × 10 ms p99 60 ms\nb: all of 20 × 10 ms p99 60 ms",
        "a 10 ms p99 60 ms\nb 10 ms p99 70 ms",
    ] {
        let outcome = world(text).setup.outcome();
        for row in &outcome.rows {
            assert!(
                (row.usual.counts - row.middle.counts).abs() < 0.05 * outcome.median,
                "{text}: {row:?}"
            );
            assert!(
                (row.tail.counts - row.slow.counts).abs() < 0.2 * outcome.p99,
                "{text}: {row:?}"
            );
        }
        let total: f64 = outcome.rows.iter().map(|row| row.tail.counts).sum();
        assert!((total / outcome.p99 - 1.0).abs() < 0.04, "{text}: {total}");
    }
}

#[test]
fn the_chart_is_about_the_request_after_the_actions() {
    let session = open(
        "show=path&path=budget%2060%20ms%0A10%20ms%20p99%2060%20ms&do=1s:more(2);2s:more(2)&t=3",
    );
    let mut study = session.studies().pop().expect("a chart");
    study.step();
    let late = explainer::words::percent_number(1.0 - value(&session, "within") / 100.0);
    assert!(
        study.chart().note.contains(&format!("; {late}% take longer")),
        "{}",
        study.chart().note
    );
}

#[test]
fn the_words_follow_the_user_to_another_city() {
    let session = open("request=trips&show=journey&user=new-york");
    let caption = &session.events()[0].head;
    for words in [caption, &session.describe()] {
        assert!(words.contains("New York to California and back: 60 ms"), "{words}");
    }
}

/// Each text in the picture, with its shape.
fn texts(scene: &Scene) -> impl Iterator<Item = (String, &Shape)> {
    scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some((text.to_string(), shape)),
        _ => None,
    })
}

#[test]
fn a_step_dominates_if_its_shown_share_is_at_least_sixty_per_cent() {
    let mut is_sixty_seen = false;
    for fan_out in [40, 60, 80, 100, 150] {
        let scene =
            open(&format!("calls=5&fan-out={fan_out}&p99=25&p50=4&request=calls&show=path&t=1"))
                .scene(&View::sized(838.0, 460.0));
        let most = texts(&scene)
            .filter_map(|(text, _)| text.strip_suffix('%')?.parse::<u32>().ok())
            .max()
            .unwrap();
        assert_eq!(
            texts(&scene).any(|(text, _)| text.contains("No single step")),
            most < 60,
            "{fan_out}: {most}%"
        );
        is_sixty_seen |= most == 60;
    }
    assert!(is_sixty_seen);
}

#[test]
fn replicas_are_named_in_the_picture_and_are_no_step_of_their_own() {
    let mut session = open("request=calls&show=path&replicas=2");
    assert_eq!(session.events()[0].head, "A request with 2 steps.");
    for (width, height) in [(838.0, 460.0), (358.0, 480.0)] {
        let scene = session.scene(&View::sized(width, height));
        assert!(texts(&scene).any(|(text, _)| text.contains("2 replicas")), "at {width}");
    }
}

#[test]
fn on_a_phone_the_names_keep_clear_of_the_budget() {
    for budget in [30, 60, 100, 150, 180, 300] {
        let scene = open(&format!("request=calls&show=path&budget={budget}&t=1"))
            .scene(&View::sized(358.0, 480.0));

        // The budget's line is the first thin and tall shape.
        let is_upright = |(left, top, right, bottom): &(f32, f32, f32, f32)| {
            right - left < 4.0 && bottom - top > 30.0
        };
        let (x, top, _, bottom) =
            scene.shapes().map(Shape::bounds).find(is_upright).expect("the budget's line");
        let is_beside =
            |bounds: &(f32, f32, f32, f32)| (top..bottom).contains(&bounds.1.midpoint(bounds.3));
        let names: Vec<_> =
            texts(&scene).map(|(_, shape)| shape.bounds()).filter(is_beside).collect();
        assert_eq!(names.len(), 2, "{budget}");
        assert!(
            names.iter().all(|name| x < name.0 - 2.0 || x > name.2 + 2.0),
            "{budget}: {x} in {names:?}"
        );
    }
}

#[test]
fn a_trip_that_the_own_request_does_not_make_is_only_a_comparison() {
    let session = open("request=trips&show=journey&path=ssd%20read&t=9");
    let heads: Vec<_> = session.events().iter().map(|event| event.head.clone()).collect();
    assert!(
        heads[0].starts_with("A request") && heads[1].starts_with("For comparison"),
        "{heads:?}"
    );
    assert!(heads[2].starts_with("SSD"), "{heads:?}");
}
