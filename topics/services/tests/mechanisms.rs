//! Compares each mechanism with what can be worked out by hand. A run is given as the query of its
//! link: settings, then actions as `do=time:action;…`, and the second `t` at which it is read.

use super::runs;
use explainer::{Drawn, OwnData, SettingsSchema, Simulation, Strokes, View};
use parsers::paste::import_report;
use services::import::Pasted;
use services::model::routing::{Location, Modifier};
use services::picture::RouteSliders;
use services::settings::{Setting, Settings, Show};
use services::world::World;

/// The readout with this key in a run.
fn value(query: &str, key: &str) -> f64 {
    runs::value_of(&format!("services?{query}"), key)
}

#[test]
fn unlucky_pages_follow_the_binomial_distribution() {
    let mut count = 0;
    for services in [1, 3, 10, 30] {
        for percent in [1, 5, 10] {
            count += 1;
            let query =
                format!("show=pages&services={services}&unlucky={percent}&seed={count}&t=5");
            let expected = value(&query, "expected");
            let deviation = (expected * (1.0 - expected / 1_000.0)).sqrt();
            assert!((value(&query, "hit") - expected).abs() < 3.0 * deviation, "{query}");
        }
    }
    runs::agrees(
        "runs: theory, 1 − (1 − p)ⁿ of 1,000 pages, within three standard deviations",
        count,
    );
}

#[test]
fn times_add_up_unless_calls_overlap() {
    // Ten calls of 10 ms, one after the other or all at once.
    assert_eq!(value("show=pages&trouble=delay&t=5", "median"), 100.0);
    assert_eq!(value("show=pages&trouble=delay&shape=fan-out&t=5", "median"), 10.0);
    // Seven lookups of 1 ms, in three round trips of 5 ms.
    assert_eq!(value("show=calls&lookups=7&batch=3&network=5&t=4", "remote"), 7.0 + 3.0 * 5.0);
    // The phone's round trip, and four lookups of 1 ms with a round trip of 2 ms each.
    assert_eq!(value("show=join&lookups=4&t=4", "joined"), 100.0 + 4.0 * 3.0);
}

#[test]
fn each_kind_of_list_is_stale_for_its_own_time() {
    for (list, seconds) in [("list=deployed", 15.0), ("list=polled&poll=4", 6.0), ("lease=9", 9.0)]
    {
        let query = format!("{list}&do=2s:crash(3)&t=20");
        assert_eq!(value(&query, "stale"), seconds);
        // Meanwhile, a third of the ten requests a second go to the dead instance.
        assert!((value(&query, "failed") - seconds * 10.0 / 3.0).abs() <= 1.0);
        assert_eq!(value(&format!("retry=on&{query}"), "failed"), 0.0);
    }
    assert_eq!(value("retry=on&do=2s:crash(1);2s:crash(2);2s:crash(3)&t=12", "failed"), 100.0);
}

#[test]
fn draining_must_outlast_the_update_of_the_list_and_one_request() {
    // Each of the two takes 1 s, and the default draining time is 2 s.
    for (strategy, peak) in [("rolling", 4.0), ("canary", 4.0), ("blue-green", 6.0)] {
        let query = format!("show=release&strategy={strategy}&do=1s:release&t=30");
        assert_eq!((value(&query, "failed"), value(&query, "peak")), (0.0, peak), "{strategy}");
    }
    assert!(value("show=release&drain=1&do=1s:release&t=30", "failed") > 0.0);
}

#[test]
fn every_release_ends_with_three_good_instances() {
    for strategy in ["recreate", "rolling", "blue-green", "canary"] {
        for (bug, good) in [("off", 4..=6), ("on", 1..=3)] {
            let run = runs::run(&format!(
                "services?show=release&strategy={strategy}&bug={bug}&do=0:release&t=30"
            ));
            let serving = (1..=6)
                .filter(|number| run.describe().contains(&format!("Instance {number}: serving")));
            assert!(serving.eq(good), "{strategy}: {}", run.describe());
        }
    }
}

#[test]
fn each_side_of_a_bulkhead_needs_its_rate_times_its_time() {
    // Five requests a second that take 0.5 s each need three of the twelve threads.
    for limit in 1..=12 {
        let query = format!("show=bulkhead&limit={limit}&do=3s:hang&t=10");
        assert_eq!(value(&query, "needless") > 0.0, limit < 3, "{limit}");
        assert_eq!(value(&query, "orders-refused") > 0.0, 12 - limit < 3, "{limit}");
    }
}

#[test]
fn dragging_a_slider_moves_its_route() {
    let world =
        World::new(&Settings { show: Show::Gateway, ..Settings::new() }, 1, &Default::default());
    let drag =
        |from| RouteSliders.stroke(&world, 0, &View::sized(760.0, 460.0), from, (700.0, 0.0));
    assert_eq!(drag((200.0, 175.0)), Ok(Drawn::Set(vec![Setting::Orders.to(100)])));
    assert!(drag((500.0, 175.0)).is_err());
}

#[test]
fn pasted_routes_survive_their_link() {
    let text = concat!(
        "location / { proxy_pass http://a; } ",
        r#"location ~* "^/a+&'\d{2}$" { proxy_pass http://b; }"#
    );
    // The link asks for the path `/Aa&'42`, which the second block takes.
    let mut wanted = link::parse("#/services?show=locations&do=0:get(%2FAa%26%2742)&t=1").0;
    let mut pasted = Pasted::default();
    assert_eq!(pasted.read_link("locations", text), Some(Ok(())));
    wanted.parts.extend(pasted.to_link().0.into_iter().map(|(key, value)| (key.into(), value)));
    assert_eq!(runs::value_of(link::write(&wanted).trim_start_matches("#/"), "block"), 2.0);
}

#[test]
fn an_expression_that_pcre_reads_differently_gets_no_answer() {
    for pattern in [
        "a*+a",
        r"\<a",
        "[--9]",
        "[A-f]",
        "[]-b]",
        "[[:^lower:]]",
        "a{1, 2}",
        "aé?",
        r"\b{start}a",
        "/(?!b)",
    ] {
        assert_eq!(
            Location::new(Modifier::CaselessRegex, pattern, None).matches("/a"),
            None,
            "{pattern}"
        );
    }
}

#[test]
fn a_paste_past_a_limit_is_refused() {
    for (blocks, says) in [(101, "at most 100 locations"), (70_000, "at most 1 MB")] {
        let text: String =
            (0..blocks).map(|number| format!("location /{number} {{ }}\n")).collect();
        let (answer, is_understood) =
            import_report(&services::REGISTRATION, "locations", text.as_bytes());
        assert!(!is_understood && answer.contains(says), "{answer}");
    }
}

#[test]
fn a_damaged_paste_causes_no_panic() {
    for text in [
        include_str!("pastes/locations/captures.txt"),
        include_str!("pastes/locations/question-with-log.txt"),
    ] {
        for (at, _) in testkit::tier::sample(text.char_indices()) {
            let (start, end) = text.split_at(at);
            for damaged in [start.into(), end.into(), format!("{start}é{end}")] {
                let (answer, _) =
                    import_report(&services::REGISTRATION, "locations", damaged.as_bytes());
                assert!(!answer.is_empty());
            }
        }
    }
}
