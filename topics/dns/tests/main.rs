//! The test suite that every topic must pass, and this topic's own tests. A run is given as its
//! link: settings, then actions as `do=time:action;…`, and the second `t` at which it is read.
#![cfg(test)]

mod recorded;

use dns::REGISTRATION;
use explainer::{Actions, Simulation};
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 300,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let has = |action: &str| facts.did(&[action]);
    match check {
        "current" => !has("ttl") && facts.is("stale", &["never"]) && facts.n("stubborn") == 0,
        "resolves" => !has("outage") && !has("create"),
        "alive" => !has("crash"),
        _ => false,
    }
}

#[test]
fn a_move_takes_the_ttl_that_the_resolvers_have_cached() {
    let took = |actions: &str| {
        runs::value_of(&format!("dns?ttl=200&resolvers=300&do={actions}&t=600"), "took")
    };
    assert_eq!(took("250s:move"), 200.0);
    assert_eq!(took("250s:ttl(20);250s:move"), 200.0);
    assert_eq!(took("10s:ttl(20);250s:move"), 20.0);
}

#[test]
fn a_failover_takes_the_time_to_notice_and_one_ttl() {
    for (interval, threshold, ttl) in [(30, 3, 60), (10, 1, 20), (5, 10, 100)] {
        let settings = format!(
            "routing=failover&resolvers=200&interval={interval}&threshold={threshold}&ttl={ttl}"
        );
        let value_of = |key| runs::value_of(&format!("dns?{settings}&do=60s:crash(1)&t=400"), key);
        assert_eq!(value_of("noticed"), f64::from(interval * threshold));
        assert_eq!(value_of("took"), f64::from(interval * threshold + ttl - 1));
    }
}

#[test]
fn the_primary_is_given_if_both_servers_are_unhealthy() {
    assert_eq!(runs::value_of("dns?routing=failover&do=0:crash(1);200s:crash(2)&t=400", "a"), 60.0);
}

#[test]
fn the_load_agrees_with_the_theory() {
    for (ttl, gap) in [(10, 1), (30, 20), (5, 60)] {
        let load = runs::value_of(&format!("dns?resolvers=1000&ttl={ttl}&gap={gap}&t=240"), "load");
        // Each resolver asks once in a TTL plus the wait for its next client.
        let share_of_theory = load * f64::from(ttl + gap) / 1_000.0;
        assert!((share_of_theory - 1.0).abs() < 0.1, "{load} for {ttl} and {gap}");
    }
}

#[test]
fn an_expired_referral_is_fetched_again() {
    let questions = |expired: &str| {
        runs::value_of(&format!("dns?do=0:ask(1);20s:{expired};21s:ask(2)&t=50"), "questions")
    };
    // The first lookup has cached the referral to org (1), that to example.org (2), and www (3).
    assert_eq!(
        [questions("expire(3)"), questions("expire(2)"), questions("expire(1)")],
        [1.0, 2.0, 3.0]
    );
}

#[test]
fn the_readers_zones_and_aliases_travel_in_a_link() {
    let records =
        "b.example.com 900 NS ns,example.com 900 NS ns,a.b.example.com 60 CNAME c.example.net";
    let link = format!("dns?dig={}&do=0:ask(1)&t=60", records.replace(' ', "%20"));
    // Four zones lead to the alias, and three to its target.
    assert_eq!(runs::value_of(&link, "questions"), 4.0 + 3.0);
}

#[test]
fn a_lookup_plays_until_the_client_has_its_answer() {
    use dns::settings::{Action, Settings};
    use explainer::SettingsSchema;
    let mut world = dns::world::World::new(&Settings::new(), 7, &Default::default());
    assert_eq!(world.act(0, &Action::Move), Ok(()));
    assert_eq!(world.act(0, &Action::Ask(3)), Ok(()));
    let end = world.played_until;
    let mut is_delivered_at = |at| {
        world.advance(at);
        world.walk.as_ref().is_some_and(|walk| walk.is_delivered)
    };
    assert!(!is_delivered_at(end - dns::world::HOP));
    assert!(is_delivered_at(end));
}

#[test]
fn a_flattened_alias_has_its_targets_ttl_and_needs_no_second_search() {
    let lookup = |name: u32| {
        let link = format!("dns?flatten=on&do=0:ask(1);30s:ask({name})&t=55");
        ["questions", "left"].map(|key| runs::value_of(&link, key))
    };
    let alias = 3;
    let flattened_alias = 4;
    assert_eq!(lookup(alias), [4.0, 20.0]);
    assert_eq!(lookup(flattened_alias), [1.0, 20.0]);
}

#[test]
fn the_advice_for_a_dnssec_failure_does_not_suggest_a_trace() {
    // The extended errors 5 to 12 are about DNSSEC. Older versions of dig print them in
    // hexadecimal.
    for line in
        (5..=12).flat_map(|code| [format!("; EDE: {code}"), format!("; OPT=15: 00 {code:02x}")])
    {
        let text = format!(";; ->>HEADER<<- opcode: QUERY, status: SERVFAIL, id: 1\n{line}");
        let answer = parsers::paste::read(&dns::REGISTRATION.imports[0], text.as_bytes()).words();
        assert!(
            answer.contains("DNSSEC validation failed") && !answer.contains("+trace"),
            "{answer}"
        );
    }
}

#[test]
fn the_note_follows_expiry_and_the_latest_action() {
    let says =
        |query: &str, words: &str| runs::texts(&format!("dns?{query}")).join(" ").contains(words);
    let cached = "do=0:ask(1);20s:move;25s:ask(1)";
    assert!(says(&format!("{cached}&t=30"), "still gives the old answer"));
    assert!(says(&format!("{cached}&t=100"), "must ask again"));
    assert!(says("do=0:outage;1s:ask(1);30s:outage&t=31", "work again"));
}

#[test]
fn the_time_with_wrong_answers_adds_up_over_moves() {
    let run = runs::run("dns?do=0:move;100s:move");
    let each =
        ["dns?do=0:move", "dns?do=0:move;100s:move"].map(|link| runs::value_of(link, "took"));
    assert_eq!(run.final_results()[0].value, Some(each.iter().sum()));
}
