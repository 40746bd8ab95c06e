//! Tests that the readouts agree on both sides of each size at which the simulator changes its
//! method, and that each limit is refused or named.

use super::cassandra::{at_end, value};
use super::ring::open;
use explainer::{Actions, SettingsSchema, Simulation};
use hash_ring::settings::{Action, KeyPlacement};
use hash_ring::{Settings, World};
use sim::random::stream;

const CASSANDRA_WITH_DATA: &str = "placement=cassandra&vnodes=1000&data=9000&keys=50000";

/// Both runs must have the same readouts, and none may differ by more than a share of itself.
#[track_caller]
fn assert_agree(below: &str, above: &str, tolerance: f64) {
    // A single key can change a percentage near 0 by much of itself.
    const SMALL_PERCENTAGE: f64 = 10.0;

    let below_readouts = at_end(below).readouts();
    let above_readouts = at_end(above).readouts();
    assert_eq!(below_readouts.len(), above_readouts.len(), "{above}");
    for (one, other) in below_readouts.iter().zip(&above_readouts) {
        assert_eq!((one.key, one.value.is_some()), (other.key, other.value.is_some()), "{above}");
        let Some((expected, found)) = one.value.zip(other.value) else { continue };
        let scale = if one.unit == "%" { expected.max(SMALL_PERCENTAGE) } else { expected };
        let is_near = (found - expected).abs() <= tolerance * scale;
        assert!(is_near, "{above}: {} is {found}, not {expected}", one.key);
    }
}

fn last_text(query: &str) -> String {
    at_end(query).events().last().unwrap().text.clone()
}

#[test]
fn sampling_the_lookups_changes_no_readout() {
    for placement in ["ring", "jump", "guava", "rendezvous", "maglev", "redis"] {
        let run = |keys| format!("placement={placement}&keys={keys}&copies=2&do=1s:leave(2)");
        assert_agree(&run(500), &run(501), 0.05);
    }
}

#[test]
fn rendezvous_hashing_says_that_it_leaves_out_keys() {
    // The shop's first keys are the same, however many there are.
    let run = |keys| format!("placement=rendezvous&names=shop&servers=1000&keys={keys}");
    assert_agree(&(run(4_000) + "&do=1s:crash(9)"), &(run(4_001) + "&do=1s:crash(9)"), 0.0);

    assert_eq!(open(&run(4_000)).simulator_limits(), [""; 0]);
    let beyond = open(&run(4_001));
    let caveats = beyond.simulator_limits();
    assert!(caveats[0].contains("the simulator uses only the first 4,000 keys"), "{caveats:?}");
    assert!(beyond.events()[0].text.ends_with(&caveats[0]));
}

#[test]
fn rendezvous_hashing_after_a_change_agrees_with_scoring_all_servers() {
    let mut random = stream(155, "changes");
    for copies in 1..=5 {
        let settings = Settings {
            placement: KeyPlacement::Rendezvous,
            servers: 3,
            keys: 100,
            replication_factor: copies,
            ..Settings::new()
        };
        let mut world = World::new(&settings, 1, &Default::default());
        for second in 1..60 {
            let server = 1 + random.below(world.servers.len() as u32);
            let action = match random.below(10) {
                0 => Action::AddMany(1 + random.below(3)),
                1 => Action::Hot(20),
                2..4 => Action::Restart(server),
                4..7 => Action::Leave(server),
                _ => Action::Crash(server),
            };
            world.advance(second * sim::SECOND);
            if world.act(second * sim::SECOND, &action).is_err() {
                continue;
            }

            for rank in 0..100 {
                let key = world.setup.keys.get(world.setup.key_id(rank));
                let mut indices = Vec::new();
                world.placement.replicas(key, copies, &mut indices);
                let mut ids: Vec<u16> = indices.iter().map(|index| world.id_of(*index)).collect();
                ids.resize(copies, u16::MAX);
                assert_eq!(world.holders_of(rank as u32), ids, "{action:?} at {second} s");
                assert_eq!(world.owner_by_rank(rank), ids[0]);
            }
        }
    }
}

#[test]
fn a_ring_that_grows_beyond_100_000_tokens_goes_on_counting_bytes() {
    let run = |servers| format!("{CASSANDRA_WITH_DATA}&servers={servers}&do=1s:add");
    // The newcomers have other random tokens, and a few hundred keys.
    assert_agree(&run(99), &run(100), 0.2);
}

#[test]
fn above_100_000_tokens_bytes_are_estimated_and_marked() {
    let exact = at_end(&format!("{CASSANDRA_WITH_DATA}&servers=100&do=1s:leave(1)"));
    let estimated = at_end(&format!("{CASSANDRA_WITH_DATA}&servers=101&do=1s:leave(1)"));
    for key in ["moved", "net", "net-data", "all-data", "now-fullest", "peak"] {
        let ratio = value(&*estimated, key) / value(&*exact, key);
        assert!((0.85..1.15).contains(&ratio), "{key}: {ratio}");
    }

    assert_eq!(exact.simulator_limits(), [""; 0]);
    let caveats = estimated.simulator_limits();
    assert!(caveats[0].contains("the simulator estimates bytes"), "{caveats:?}");
    assert!(estimated.events()[0].text.ends_with(&caveats[0]));
}

#[test]
fn random_tokens_in_place_of_allocated_ones_are_named() {
    let run = |rest| format!("placement=cassandra&allocation=allocated&vnodes=200&{rest}");
    let has_caveat = |rest| {
        open(&run(rest))
            .simulator_limits()
            .iter()
            .any(|text| text.contains("allocates only 3,200 tokens"))
    };
    assert!(!has_caveat("servers=15") && has_caveat("servers=16"));
    assert!(has_caveat("servers=4&target=17"));

    assert!(!last_text(&run("servers=16")).contains("simulator"));
    assert!(last_text(&run("servers=17")).contains("allocates only 3,200 tokens"));

    let joins = at_end(&run("servers=15&do=1s:add;1.1s:add"));
    assert!(!joins.events()[1].text.contains("random"));
    assert!(joins.events()[2].text.ends_with("because the simulator allocates only 3,200."));
}

#[test]
fn a_weight_is_refused_if_its_points_would_be_cut() {
    // Each of 420 servers may have 9,986 points.
    let mut player = open("servers=420&vnodes=1000&keys=10");
    let reason = player.act("weight(1,999)").unwrap_err();
    assert!(reason.contains("at most 9,986 points"), "{reason}");

    player.act("weight(1,998)").unwrap();
    assert_eq!(value(&*player, "entries"), 419_000.0 + 9_980.0);
    assert!(player.act("add").unwrap_err().contains("among 421 servers"));
}
