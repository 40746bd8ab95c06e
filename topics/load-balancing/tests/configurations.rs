//! Checks the run that a pasted configuration sets up, and how limits, backups and health checks
//! work in it.
//!
//! Servers are written as in a link: `3f2.1c4.1b.1d` are four servers with their weights, of which
//! the first has max_fails 2, the second at most 4 connections, the third is a backup, and the last
//! is disabled.

use super::runs::{run, value_of};
use explainer::{OwnData, SettingsSchema, Simulation};
use flow::{Own, World};
use load_balancing::REGISTRATION;
use load_balancing::fleet::Fleet;
use load_balancing::pool::Pool;
use load_balancing::settings::Settings;
use parsers::paste::Paste;
use sim::SECOND;

/// The parts of the link to the run that a paste sets up.
fn pasted(text: &str) -> Vec<String> {
    let mut paste = Paste::new(REGISTRATION.imports, 0);
    paste.push(text.as_bytes());
    let mut player = run("load-balancing");
    assert_eq!(player.use_imported_data(paste.finish().result.unwrap()), []);
    player.link().parts.iter().map(|(key, value)| format!("{key}={value}")).collect()
}

/// How many requests each server has received in ten seconds, of ten short ones a second.
fn received(servers: &str, chosen: &[(&str, &str)]) -> Vec<usize> {
    let mut own = Own::<Pool>::default();
    let mut settings = Settings::new();
    assert_eq!(own.read_link("own-servers", servers), Some(Ok(())));
    for (key, value) in [("arrivals", "steady"), ("rate", "10"), ("work", "1")].iter().chain(chosen)
    {
        let index = Settings::SCHEMA.iter().position(|spec| spec.key == *key).expect(key);
        settings.set(index, Settings::SCHEMA[index].read(value).expect(value));
    }
    let mut world = World::new(&settings, 1, &own);
    world.advance(10 * SECOND);
    world.first().system.stations.iter().map(|station| station.received).collect()
}

#[test]
fn a_paste_sets_up_its_run() {
    for (text, wanted) in [
        (
            include_str!("pastes/times/nginx-upstream.txt"),
            "policy=least-connections health=passive own-servers=3f2.1.1b",
        ),
        (
            include_str!("pastes/times/haproxy-backend.txt"),
            "policy=haproxy-leastconn health=connect interval=2 fall=3 \
             own-servers=80c100.40c100.40c100",
        ),
        (
            include_str!("pastes/upstream/nginx-whole.txt"),
            "policy=consistent health=passive-errors own-servers=2f3t90.1c4.1d",
        ),
        (
            include_str!("pastes/upstream/nginx-stream-on-one-line.txt"),
            "policy=two layer=4 own-servers=5.1",
        ),
        (
            include_str!("pastes/upstream/haproxy-whole.txt"),
            "policy=haproxy-leastconn health=probes sessions=sticky all-backups=on wait=3 \
             own-servers=20c2.20c2.1dc2.10buc2.10bc2",
        ),
    ] {
        let parts = pasted(text);
        assert!(wanted.split(' ').all(|part| parts.iter().any(|found| found == part)), "{parts:?}");
    }
}

#[test]
fn no_part_of_a_configuration_causes_a_panic() {
    for text in [
        include_str!("pastes/upstream/nginx-whole.txt"),
        include_str!("pastes/upstream/haproxy-whole.txt"),
    ] {
        for (at, _) in testkit::tier::sample(text.char_indices()) {
            for part in [
                text[..at].to_string(),
                text[at..].to_string(),
                format!("{}é\\{}", &text[..at], &text[at..]),
            ] {
                let mut paste = Paste::of(&load_balancing::import::CONFIGURATION);
                paste.push(part.as_bytes());
                let Ok(imported) = paste.finish().result else { continue };
                let fleet = imported.data.expect(&part).downcast::<Fleet>().expect(&part);
                let (key, value) = fleet.to_link().0.remove(0);
                let mut read = Fleet::default();
                assert_eq!(read.read_link(key, &value), Some(Ok(())));
                assert_eq!(read.0, fleet.0);
            }
        }
    }
}

#[test]
fn backups_get_requests_only_without_other_servers() {
    for policy in [
        "round-robin",
        "least-connections",
        "least-time",
        "two",
        "haproxy-roundrobin",
        "haproxy-random",
    ] {
        assert_eq!(received("1.1b.1d", &[("policy", policy)]), [100, 0, 0], "{policy}");
        assert_eq!(received("1d.1b", &[("policy", policy)]), [0, 100], "{policy}");
    }
    assert_eq!(received("1d.1b.3b", &[]), [0, 25, 75]);
    assert_eq!(received("1d.1b.3b", &[("policy", "haproxy-roundrobin")]), [0, 100, 0]);
    assert_eq!(
        received("1d.1b.3b", &[("policy", "haproxy-roundrobin"), ("all-backups", "on")]),
        [0, 25, 75]
    );
}

#[test]
fn with_the_policy_first_requests_wait_in_the_balancer() {
    let link = "load-balancing?policy=haproxy-first&servers=2&arrivals=none&service=constant&\
                work=900&do=1s:burst(20)";
    let figures = |rest: &str| {
        ["in-balancer", "queued", "good", "refused"]
            .map(|key| value_of(&format!("{link}{rest}"), key))
    };
    assert_eq!(figures("&t=1.5"), [18.0, 0.0, 0.0, 0.0]);
    // Each server begins six requests before the others have waited for 5 s.
    assert_eq!(figures(""), [0.0, 0.0, 12.0, 8.0]);
    assert_eq!(figures("&wait=60"), [0.0, 0.0, 20.0, 0.0]);
    assert_eq!(figures(";1.2s:add&t=1.5"), [17.0, 0.0, 0.0, 0.0]);
    assert_eq!(figures(";1.2s:crash-balancer&t=1.5"), [0.0, 0.0, 0.0, 18.0]);
}

#[test]
fn nginx_refuses_what_exceeds_all_limits() {
    assert_eq!(
        value_of("load-balancing?own-servers=1c2.1c3&arrivals=none&do=1s:burst(9)", "refused"),
        4.0
    );
}

#[test]
fn only_some_checks_see_error_responses() {
    for (health, sees_errors) in
        [("passive", false), ("connect", false), ("passive-errors", true), ("probes", true)]
    {
        let in_use = |fault| {
            value_of(&format!("load-balancing?health={health}&work=10&do=1s:{fault}(1)"), "fewest")
        };
        assert_eq!(
            [in_use("crash"), in_use("fail")],
            [3.0, if sees_errors { 3.0 } else { 4.0 }],
            "{health}"
        );
    }
}

#[test]
fn probes_follow_their_interval_and_fall() {
    // The probes at 2, 4 and 6 s fail.
    let link = "load-balancing?health=connect&interval=2&fall=3&do=1s:crash(1)";
    assert_eq!(
        ["5.9", "6"].map(|time| value_of(&format!("{link}&t={time}"), "fewest")),
        [4.0, 3.0]
    );
}
