//! The test suite that all topics share, and this topic's own tests.
//!
//! A link such as `crawler?trap=on&do=15s:submit(1)&t=23` describes a run: its settings, the
//! actions with their times, and the second at which it is examined. Without the endless calendar
//! (`trap`), the web has 23 pages on three hosts.
#![cfg(test)]

mod recorded;

use crawler::REGISTRATION;
use crawler::model::web::Host;
use crawler::picture::plan::ESTIMATE;
use crawler::settings::{Revisit, Settings, Split};
use crawler::world::crawl::Crawl;
use crawler::world::revisits::{CHANGES, Revisits};
use crawler::world::workers::Workers;
use explainer::{Fit, OwnData, SettingsSchema};
use sim::SECOND;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "once" => !facts.is("seen", &["none"]) && facts.is("normalise", &["on"]),
        "polite" => facts.is("frontier", &["hosts"]) || facts.n("fetchers") == 1,
        "complete" => {
            !facts.is("seen", &["bloom"]) && facts.n("budget") == 0 && !facts.did(&["limit"])
        }
        _ => facts.is("rules", &["obeyed"]),
    }
}

#[test]
fn the_estimate_is_up_to_date() {
    testkit::files::assert_approved(
        &crawler::REGISTRATION,
        "src/estimate.results",
        &ESTIMATE.compute().unwrap(),
        "estimate",
    );
}

#[test]
fn a_host_is_fetched_one_page_at_a_time_with_a_pause_in_between() {
    for pause in 1..=4 {
        // The first tick, then ten fetches of a second each, with nine pauses between them.
        let last_answer_of_news = 0.5 + 10.0 + 9.0 * f64::from(pause);
        assert_eq!(
            runs::value_of(
                &format!("crawler?pause={pause}&do=0s:limit(blog);0s:limit(shop)&t=60"),
                "took"
            ),
            last_answer_of_news
        );
    }
}

/// The answer to a fetch that was on its way starts the usual pause, after the host has asked for a
/// longer one.
#[test]
fn a_short_pause_does_not_end_a_longer_one() {
    let mut crawl = Crawl::new(&Settings::new(), SECOND);
    crawl.pause(Host::News, 6 * SECOND);
    crawl.pause(Host::News, SECOND);
    assert_eq!(crawl.hosts[Host::News as usize].ready_at, 7 * SECOND);
}

#[test]
fn a_budget_ends_the_calendar() {
    assert_eq!(runs::value_of("crawler?trap=on&budget=12&t=60", "fetches"), 23.0 + 12.0);
}

#[test]
fn without_normalising_each_of_the_three_home_pages_is_fetched_twice() {
    assert_eq!(runs::value_of("crawler?normalise=off&t=60", "fetches"), 23.0 + 3.0);
}

/// With r random changes between two visits on average, a copy is fresh for (1 − e^−r) / r of the
/// time.
#[test]
fn freshness_is_what_theory_expects() {
    const MONTHS: u64 = 1_000;
    for (revisit, visits) in [(Revisit::Equal, [5.0; 3]), (Revisit::Changes, [12.0, 2.0, 1.0])] {
        let settings = Settings { revisit, ..Settings::new() };
        let mean = (0..MONTHS).map(|seed| Revisits::new(&settings, seed).freshness()).sum::<f64>()
            / MONTHS as f64;
        let ratios = CHANGES.iter().zip(visits).map(|(changes, visits)| *changes as f64 / visits);
        let expected = ratios.map(|ratio| (1.0 - libm::exp(-ratio)) / ratio).sum::<f64>() / 3.0;
        assert!((mean - expected).abs() < 0.01, "{mean} against {expected}");
    }
}

#[test]
fn hosts_move_whole_and_only_to_the_new_worker() {
    for seed in 0..50 {
        let mut workers = Workers::new(3, Split::Host, seed);
        workers.resize(4, Split::Host, seed);
        assert!(workers.pages.iter().all(|page| page.has_moved() == (page.worker == 3)));
        assert_eq!(workers.workers_with_news(), 1);
    }
}

#[test]
fn http_headers_are_no_robots_txt() {
    let fit = crawler::import::Pasted::IMPORTS[0].fit;
    assert_eq!(fit("User-Agent: curl/8\nAllow: GET, HEAD\n"), Fit::No);
    assert_eq!(fit("User-Agent: *\nAllow: /\n"), Fit::Certain);
}

#[test]
fn a_paste_past_a_limit_is_refused() {
    for (text, limit) in
        [("/a\n".repeat(101), "100 URLs"), ("User-agent: *\n".repeat(40_000), "512 kB")]
    {
        let (said, is_understood) =
            parsers::paste::import_report(&crawler::REGISTRATION, "robots", text.as_bytes());
        assert!(!is_understood && said.contains(limit), "{said}");
    }
}

#[test]
fn only_opposite_rules_of_the_greatest_length_tie() {
    let robots = crawler::model::robots::Robots::parse(
        "User-agent: *\nAllow: /a\nDisallow: /a\nDisallow: /ab",
    );
    assert_eq!(
        ["/a", "/ab", "/b"].map(|path| robots.judge(&[1], path).is_tie()),
        [true, false, false]
    );
}

/// Whether any text in the picture of this run contains the words.
fn shows(query: &str, words: &str) -> bool {
    let (mut player, _) = testkit::steps::open(&crawler::REGISTRATION, query);
    let scene = player.scene(&explainer::View::sized(900.0, 440.0));
    scene
        .shapes()
        .any(|shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text.contains(words)))
}

#[test]
fn the_note_follows_a_submitted_link() {
    assert!(shows("trap=on&do=15s:submit(1)&t=15.1", "being examined"));
    assert!(shows("trap=on&do=15s:submit(1)&t=23", "already known"));
    assert!(shows("do=0s:submit(12)&t=1", "was accepted"));
    assert!(!shows("trap=on&do=15s:submit(1);16s:limit(calendar)&t=17", "Your link"));
}

#[test]
fn the_note_answers_an_action_on_a_host() {
    assert!(shows("trap=on&do=15s:slow(news)&t=16", "asked for a delay"));
    assert!(!shows("trap=on&do=15s:slow(news)&t=22", "asked for a delay"));
    assert!(shows("trap=on&do=15s:limit(calendar)&t=16", "given up on calendar"));
}

#[test]
fn a_dropped_link_changes_no_ranked_result() {
    let with = runs::run("crawler?trap=on&do=15s:submit(1)");
    assert_eq!(with.final_results(), runs::run("crawler?trap=on").final_results());
}
