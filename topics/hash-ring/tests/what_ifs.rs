//! Tests the readout of a typical ring (against single random samples), checks that are still
//! pending, the settings that a paste brings, and making a named key hot.

use super::cassandra::{at_end, value};
use super::imports::read;
use super::ring::open;

const GROUPCACHE: &str = "servers=3&keys=2000&placement=groupcache&names=shop";

#[test]
fn the_typical_ring_gets_more_even_with_more_points() {
    let typical = |points: u32| value(&*open(&format!("{GROUPCACHE}&vnodes={points}")), "typical");
    assert!(typical(33) + 0.1 < typical(3));
}

#[test]
fn other_samples_lie_on_both_sides_of_the_typical_one() {
    let cassandra = "placement=cassandra&servers=7&racks=3&copies=3&data=100&keys=10";
    for (run, key) in [(GROUPCACHE, "sample"), (cassandra, "seed")] {
        let first = open(run);
        assert!(first.is_one_sample());
        let typical = value(&*first, "typical");
        let is_above =
            |number: &u32| value(&*open(&format!("{run}&{key}={number}")), "peak") > typical;
        let above = (900..920).filter(is_above).count();
        assert!((4..=16).contains(&above), "{run}: {above} of 20");
    }
}

#[test]
fn allocated_tokens_have_no_typical_range() {
    let player = open("placement=cassandra&allocation=allocated");
    assert!(player.readouts().iter().all(|readout| readout.key != "typical"));
}

#[test]
fn no_key_counts_as_safe_while_its_server_is_about_to_fail() {
    let mut player = open("vnodes=100&capacity=170&do=1s:hot(25)");
    for (at, is_pending) in [(0, false), (2 * sim::SECOND, true)] {
        player.seek(at);
        let check =
            player.checks().into_iter().find(|check| check.key == "kept").expect("the check");
        assert_eq!(player.pending_reason(&check).is_some(), is_pending);
    }
}

#[test]
fn only_a_stored_key_can_become_hot() {
    let mut player = at_end("names=shop&keys=12");
    assert!(player.act("hot-key(mug:1,50)").expect_err("no such key").contains("no key “mug:1”"));
    player.act("hot-key(mug:9151,50)").expect("a stored key");
    assert!(value(&*player, "peak") >= 2.5);
}

#[test]
fn a_paste_replaces_the_settings_of_the_first_view() {
    let status = "Datacenter: dc1\n\
                  --  Address   Load     Tokens  Owns (effective)  Host ID                               Rack\n\
                  UN  10.0.0.1  100 GiB  256     100.0%            11111111-1111-1111-1111-111111111111  r1\n\
                  UN  10.0.0.2  100 GiB  256     100.0%            22222222-2222-2222-2222-222222222222  r1\n";
    for (kind, text, key, expected) in [
        ("servers", include_str!("pastes/servers/nginx-mod-n.txt"), "placement", "mod-n"),
        ("servers", include_str!("pastes/servers/nginx.txt"), "placement", "ketama-weighted"),
        ("nodetool", status, "data", "107"),
        ("nodetool", status, "allocation", "random"),
    ] {
        let player = teaching::snapshots::first_view(&hash_ring::ENTRY);
        let imported =
            read(kind, text).result.unwrap_or_default().with_real_defaults(&*player, &[]);
        assert!(imported.set.contains(&(key, expected.into())), "{key}: {:?}", imported.set);
    }
}
