//! The test suite that every topic must pass, and this topic's own tests. A run is given as its
//! link: settings, then actions as `do=time:action;…`, and the second `t` at which it is read.
#![cfg(test)]

mod recorded;

use cdn::REGISTRATION;
use cdn::model::{
    Cache, Decision, Reason, Request, Response, Rules, SECOND, Sharing, http_date, judge,
};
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
        "own" => facts.is("restrict", &["private", "no-store"]) || facts.is("cdn", &["none"]),
        "current" => !facts.did(&["deploy"]) || facts.is("restrict", &["no-store"]),
        _ => false,
    }
}

fn response(control: &str) -> Response {
    let mut response = Response::new(200, 0);
    response.headers.add("Cache-Control", control);
    response
}

#[test]
fn a_request_takes_the_sum_of_its_round_trips() {
    // From Sydney, a round trip takes 10 ms to the edge and 280 ms to the origin, which works for
    // 50 ms. A user needs three round trips: for TCP, for TLS and for the request.
    assert_eq!(runs::value_of("cdn?cdn=none&do=0s:get(1)", "time"), 3.0 * 280.0 + 50.0);
    assert_eq!(runs::value_of("cdn?do=0s:get(1)", "time"), 3.0 * 10.0 + 280.0 + 50.0);
    assert_eq!(runs::value_of("cdn?shield=on&do=0s:get(3);1s:get(1)", "time"), 3.0 * 10.0 + 280.0);
}

/// A copy that lives for T and is asked for at the rate r has rT hits for each miss.
#[test]
fn the_hit_ratio_of_one_file_follows_from_rate_and_lifetime() {
    let rate_at_an_edge = 2.0;
    let lifetime = 2.0;
    let expected = 100.0 * rate_at_an_edge * lifetime / (1.0 + rate_at_an_edge * lifetime);
    let measured = runs::value_of("cdn?rate=8&max-age=2&collapse=on&work=1&t=299", "hits");
    assert!((measured - expected).abs() < 3.0, "{measured} against {expected}");
}

#[test]
fn the_bill_without_a_cdn_is_the_origins_price() {
    // A million files of 100 kB are 0.1 TB, at 90 dollars for each TB.
    assert!((runs::value_of("cdn?cdn=none&do=0s:get(1)", "bill") - 9.0).abs() < 1e-9);
}

#[test]
fn versioned_names_are_never_out_of_date() {
    let run = "rate=50&files=9&max-age=600&shield=on&collapse=on&do=2s:deploy;2.1s:deploy&t=6";
    assert_eq!(runs::value_of(&format!("cdn?versioned=on&{run}"), "old"), 0.0);
    assert!(runs::value_of(&format!("cdn?{run}"), "old") > 100.0);
}

#[test]
fn the_rfc_keeps_a_page_with_authorization_from_others() {
    assert_eq!(
        runs::value_of("cdn?content=account&login=authorization&do=0s:get(1);1s:get(2)", "wrong"),
        0.0
    );
}

#[test]
fn the_least_recently_used_entry_is_evicted() {
    let mut cache = Cache::new(Rules::Rfc(Sharing::Shared), 2);
    for url in ["/a", "/b", "/a", "/c"] {
        if let Decision::Forward(_) = cache.request((), Request::get(url), 0) {
            cache.complete(&(), Some(response("max-age=9")), 0);
        }
    }
    assert_eq!(cache.entries().map(|entry| &entry.request.url).collect::<Vec<_>>(), ["/a", "/c"]);
}

#[test]
fn the_rfc_is_followed_where_the_library_departs_from_it() {
    let terms =
        |control| judge(Rules::Rfc(Sharing::Shared), &Request::get("/"), &response(control), 0);
    assert_eq!(terms("Max-Age=5, proxy-revalidate").lifetime, 5 * SECOND);
    assert_eq!(terms("max-age=5, max-age=9").lifetime, 5 * SECOND);
    assert_eq!(terms("max-age=10.5").lifetime, 0);
    assert_eq!(terms("immutable").reason, Reason::NoLifetime);
    assert_eq!(terms("s-maxage=5, stale-while-revalidate=9").stale_while_revalidate, 0);
}

/// The expected number is what `date -u -d '1994-11-06 08:49:37' +%s` prints.
#[test]
fn dates_are_read_in_all_three_forms() {
    for text in [
        "Sun, 06 Nov 1994 08:49:37 GMT",
        "Sunday, 06-Nov-94 08:49:37 GMT",
        "Sun Nov  6 08:49:37 1994",
    ] {
        assert_eq!(http_date(text), Some(784_111_777 * SECOND), "{text}");
    }
    assert_eq!(http_date("Sun, 06 Nov 1994 08:49:37 CET"), None);
}

#[test]
fn stale_if_error_bridges_an_outage_until_it_runs_out() {
    let status = |settings: &str, then: &str| {
        runs::value_of(
            &format!("cdn?max-age=5&{settings}&do=0s:get(1);1s:fail;{then}:get(2)"),
            "status",
        )
    };
    for shield in ["shield=off", "shield=on"] {
        assert_eq!(status(shield, "2s"), 200.0);
        assert_eq!(status(shield, "6s"), 502.0);
        assert_eq!(status(shield, "2s:recover;6s"), 200.0);
        assert_eq!(status(&format!("sie=10&{shield}"), "6s"), 200.0);
        assert_eq!(status(&format!("sie=10&{shield}"), "16s"), 502.0);
    }
}

#[test]
fn max_age_zero_and_no_cache_both_ask_before_each_use() {
    for header in ["max-age=0", "restrict=no-cache"] {
        assert_eq!(
            runs::value_of(&format!("cdn?{header}&etag=on&do=0s:get(1);1s:get(1)"), "origin"),
            2.0
        );
    }
}

#[test]
fn no_cache_forbids_the_stale_answer_that_max_age_zero_allows() {
    let grace = |control| {
        judge(Rules::Rfc(Sharing::Shared), &Request::get("/"), &response(control), 0).stale_if_error
    };
    assert_eq!(grace("max-age=0, stale-if-error=60"), 60 * SECOND);
    assert_eq!(grace("no-cache, stale-if-error=60"), 0);
    assert_eq!(grace("max-age=0, must-revalidate, stale-if-error=60"), 0);
}

#[test]
fn a_request_among_visitors_is_named_and_answered_even_after_their_end() {
    assert!(runs::texts("cdn?rate=5&t=1").contains(&"A".into()));
    for link in ["cdn?rate=5&do=1s:get(1)&t=3", "cdn?rate=5&do=310s:get(1)"] {
        assert!(runs::texts(link).join(" ").contains("A gets"), "{link}");
    }
}
