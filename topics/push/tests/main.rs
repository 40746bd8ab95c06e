//! The laws, and this topic's own tests.
#![cfg(test)]

mod recorded;

use push::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 1_500, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_below_timeout = |key| (1..facts.n("timeout")).contains(&facts.n(key));
    match check {
        "complete" => facts.is("resume", &["on"]) || facts.is("ways", &["poll", "hook"]),
        "once" => !facts.did(&["offline"]),
        "open" => is_below_timeout("heartbeat") && is_below_timeout("hold"),
        "loads" => !facts.is("transport", &["http1"]),
        "unstalled" => {
            facts.is("await", &["on"]) || facts.is("design", &["threads"]) || !facts.did(&["slow"])
        }
        "relayed" => {
            facts.is("relay", &["stream"])
                || (facts.is("relay", &["pubsub"]) && !facts.did(&["cut"]))
        }
        _ => false,
    }
}

#[test]
fn each_check_has_a_run_that_breaks_it_and_a_setting_that_mends_it() {
    for (run, check, fault, remedy) in [
        ("do=2s:offline(9000)", "complete", "resume=off", "resume=on"),
        ("gap=0&do=2s:event;2.3s:offline(1)", "once", "latency=200", "latency=100"),
        ("ways=streams&gap=0&timeout=10", "open", "heartbeat=11", "heartbeat=9"),
        ("show=tabs&tabs=7", "loads", "transport=http1", "transport=ws"),
        ("show=deploy", "accepted", "drain=0", "drain=10"),
        ("show=server&do=2s:slow(1)", "unstalled", "await=off", "await=on"),
        ("show=relay", "relayed", "relay=none", "relay=pubsub"),
        ("show=relay&do=1s:cut(3000)", "relayed", "relay=pubsub", "relay=stream"),
    ] {
        assert_eq!(runs::broken(&format!("push?{fault}&{run}&t=30")), [check], "{run}");
        assert!(runs::broken(&format!("push?{remedy}&{run}&t=30")).is_empty(), "{run}");
    }
}

#[test]
fn short_polling_adds_half_its_interval_to_the_delay() {
    let delay = runs::value_of("push?ways=poll&gap=1&interval=10&latency=500&t=300", "poll-delay");
    assert!((delay - 5.5).abs() < 0.3, "{delay}");
}

#[test]
fn a_fixed_wait_brings_the_clients_back_in_waves() {
    let link = "push?show=deploy&clients=900&capacity=300&retry=2000&t=30";
    assert_eq!(runs::value_of(link, "recovery"), 6.0);
    assert_eq!(runs::value_of(link, "refused"), 600.0 + 300.0);
}

#[test]
fn another_tab_takes_over_the_shared_stream() {
    let link = "push?show=tabs&transport=shared&tabs=8&do=9s:close(1)&t=10";
    assert_eq!((runs::value_of(link, "sockets"), runs::value_of(link, "live")), (1.0, 7.0));
}

#[test]
fn a_blocked_thread_holds_up_only_its_own_connection() {
    use push::model::server::{Message, threads};
    let message = |at, connection, call| Message { at, connection, work: 10, call };
    let schedule = threads(&[message(0, 0, 100), message(1, 0, 0), message(2, 1, 0)]);
    assert_eq!(
        schedule.handled.iter().map(|handled| handled.began).collect::<Vec<_>>(),
        [0, 110, 10]
    );
}

#[test]
fn only_a_stream_delivers_what_was_published_during_an_outage() {
    let reached = |relay: &str, second: u32| {
        runs::value_of(
            &format!("push?show=relay&relay={relay}&do=4s:cut(5000);5s:say;12s:say&t={second}"),
            "reached",
        )
    };
    assert_eq!([9, 11, 16].map(|second| reached("pubsub", second)), [1.0, 1.0, 2.0]);
    assert_eq!([9, 11, 16].map(|second| reached("stream", second)), [1.0, 2.0, 3.0]);
}

#[test]
fn a_browser_accepts_only_status_200() {
    for status in 200..600 {
        let text =
            format!("HTTP/2 {status}\nContent-Type: Text/Event-Stream; a=b\n\nid: 1\ndata: 1\n\n");
        let said = parsers::paste::read(&push::REGISTRATION.imports[0], text.as_bytes()).words();
        assert_eq!(said.contains("can resume"), status == 200, "{said}");
    }
}
