//! Checks what the picture shows at decisive moments. A run is given as a link:
//! `do=1s:crash(2)&t=4` crashes server 2 (called B) after a second, and stops at 4 s.

use super::runs::{run, value_of};
use draw::scene::{Scene, Shape};
use explainer::{Parts, SettingsSchema, Simulation, View};
use load_balancing::pool::Pool;
use load_balancing::settings::{Policy, Settings};

fn scene(query: &str, parts: &[&str]) -> Scene {
    let mut player = run(&format!("load-balancing?{query}"));
    let parts = Parts::named(player.parts(), parts);
    player.scene(&View { parts, ..View::sized(802.0, 586.0) })
}

/// All texts of a picture, in the order in which they are drawn.
fn words(query: &str, parts: &[&str]) -> String {
    let scene = scene(query, parts);
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_note_names_what_is_decisive() {
    for (query, note) in [
        (
            "arrivals=steady&service=bimodal&t=15.9",
            "9 requests wait at server B behind a large one, while 2 servers",
        ),
        ("beside=least-time&do=1s:fail(1)&t=8", "server A looks fastest"),
        ("health=probes&service=constant&do=2s:burst(50)&t=5.6", "These 4 servers are only busy"),
        ("health=passive&do=1s:crash(2)&t=4", "Server B failed a request, so it is taken out"),
        ("servers=1&rate=1&t=1", "There is only one server"),
        ("do=3s:crash-balancer&t=4", "The standby hears no heartbeat."),
        ("do=3s:crash-balancer&t=7", "the standby has taken over the address"),
        (
            "sessions=sticky&users=8&work=200&do=4s:deploy&t=12",
            "had a session on server D, which forgot it",
        ),
        (
            "layer=4&connections=long&servers=3&users=6&do=5s:add&t=12",
            "No connection leads to server D",
        ),
        (
            "servers=16&rate=32&balancers=3&reports=5&policy=least-connections&t=16.8",
            "reported 2 open requests 2 s ago",
        ),
    ] {
        let words = words(query, &[]);
        assert!(words.contains(note), "{query}: {words}");
    }
}

#[test]
fn the_layer_is_named_and_explained_on_request() {
    for (query, name, note) in [
        ("layer=7", "layer 7", "reads each request"),
        ("paths=on", "layer 7", "/reports go to server A"),
        ("layer=4", "layer 4", "opens a new connection"),
        ("layer=4&connections=long", "layer 4", "which stays open"),
    ] {
        let words = words(&format!("{query}&rate=1&t=3"), &["layer"]);
        assert!(words.contains(name) && words.contains(note), "{query}: {words}");
    }
    assert!(!words("t=3", &[]).contains("layer 7"));
}

#[test]
fn the_latency_chart_agrees_with_the_readouts() {
    let query = "work=100&t=10";
    let words = words(query, &["latency"]);
    for (label, key) in [("p50", "median"), ("p99", "p99"), ("mean latency", "mean")] {
        let value = value_of(&format!("load-balancing?{query}"), key).round();
        assert!(words.contains(&format!("{label} {value} ms")), "{label}: {words}");
    }
}

#[test]
fn a_long_queue_has_a_dot_for_each_request() {
    for burst in [31, 301] {
        let scene =
            scene(&format!("servers=1&queue=1000&arrivals=none&do=1s:burst({burst})&t=1"), &[]);
        assert!(
            scene
                .shapes()
                .any(|shape| matches!(shape, Shape::Dots { at, .. } if at.len() == burst - 1))
        );
    }
}

#[test]
fn the_dice_on_the_scales_are_those_that_decided() {
    for policy in [Policy::BestOfTwo, Policy::HaproxyRandom] {
        let settings = Settings { policy, servers: 6, rate: 10, ..Settings::new() };
        let mut world = flow::World::<Pool>::new(&settings, 1, &Default::default());
        for second in 2..60 {
            world.advance(second * sim::SECOND);
            let decision = world.first().topic.trail.decisions[0].as_ref().expect("a decision");
            let pair = <[usize; 2]>::from(decision.pair.expect("two dice"));
            assert!(pair.contains(&decision.server));
            assert!(
                pair.iter().all(|other| decision.loads[decision.server] <= decision.loads[*other])
            );
        }
    }
}

#[test]
fn a_frame_stays_cheap_at_the_largest_settings() {
    let query = "servers=24&beside=two&balancers=4&rate=5000&work=5&slots=9&queue=1000&\
                 sessions=sticky&users=1000&t=2";
    let shapes =
        scene(query, &["speed", "counts", "latency", "errors", "standby"]).shapes().count();
    assert!(shapes < 1_500, "{shapes}");
}

#[test]
fn comparisons_name_what_they_compare() {
    assert!(words("beside=haproxy-roundrobin&t=1", &[]).contains("nginx round robin"));
    assert!(!words("beside=random&t=1", &[]).contains("nginx"));
    let tails = words("arrivals=steady&service=constant&rate=6&do=1s:slow(2,3)&t=15.07", &["tail"]);
    assert!(tails.contains("p50 400 ms p99 6,533 ms"), "{tails}");
}

#[test]
fn a_third_random_choice_gains_less_than_the_second() {
    let all = words("t=1", &["choices"]);
    let fullest =
        all.split("fullest server: ").skip(1).map(|rest| rest[..2].parse::<u32>().unwrap());
    let fullest: Vec<_> = fullest.collect();
    let [one, two, three] = fullest[..] else { panic!("{all}") };
    assert!(one - two > 2 * (two - three), "{all}");
}

#[test]
fn the_note_on_an_action_takes_the_servers_present_state_into_account() {
    for (actions, note) in [
        ("1s:slow(1,5);2s:crash(1);3s:slow(1,1)", "will be fast after a restart"),
        ("1s:slow(1,5);2s:crash(1);3s:restart(1)", "It is still slow"),
        ("1s:crash(1);3s:add", "Server E is added"),
    ] {
        let said = words(&format!("do={actions}&t=4"), &[]);
        assert!(said.contains(note), "{said}");
    }
}

#[test]
fn a_deploy_does_not_claim_to_restart_a_crashed_server() {
    let run = run("load-balancing?do=1s:crash(1);2s:deploy");
    let has_restarted = |name: &str| {
        run.events().iter().any(|event| event.head.starts_with(&format!("{name} restarts")))
    };
    assert!(has_restarted("Server B") && !has_restarted("Server A"));
}
