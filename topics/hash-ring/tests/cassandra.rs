//! Tests Cassandra's placement of replicas in racks, its token allocator, and the data that nodes
//! stream when they join or leave.
//!
//! A run is opened from the query of its link. `runs::vectors` loads answers recorded from a real
//! Cassandra, and `runs::agrees` registers a passed comparison for the documentation.

use super::ring::open;
use super::runs;
use explainer::{Player, SettingsSchema, Simulation};
use hash_ring::cassandra::allocator::{Member, Newcomer, allocate};
use hash_ring::{Settings, World};
use testkit::Json;

const DATA_GB: f64 = 1_000_000.0;
pub const SIX_IN_THREE_RACKS: &str =
    "placement=cassandra&allocation=allocated&servers=6&racks=3&copies=3&data=2000";

pub fn at_end(query: &str) -> Box<dyn Player> {
    let mut player = open(query);
    player.seek(player.end());
    player
}

/// The current value of the readout `key`.
pub fn value(player: &dyn Player, key: &str) -> f64 {
    player
        .readouts()
        .into_iter()
        .find(|readout| readout.key == key)
        .and_then(|disk| disk.value)
        .expect(key)
}

fn hours_to_stream(gb: f64, mib_per_second: f64) -> f64 {
    gb * 1e9 / (mib_per_second * 1024.0 * 1024.0) / 3_600.0
}

/// The GB on each server that is up.
pub fn stored(player: &dyn Player) -> Vec<f64> {
    let draw::chart::Plot::Bars { bars, .. } = player.charts().remove(0).plot else {
        panic!("the first chart has bars")
    };
    bars.iter().map(|bar| bar.value).collect()
}

#[test]
fn replicas_by_rack_are_as_recorded() {
    let rings = runs::vectors("cassandra_racks");
    for ring in &rings {
        let nodes = ring.list("nodes");
        let keys = ring.list("keys");
        let column =
            |name: &str| nodes.iter().map(|node| node.text(name)).collect::<Vec<_>>().join(",");
        let tokens = nodes
            .iter()
            .map(|node| node.list_of::<&str>("tokens").join(","))
            .collect::<Vec<_>>()
            .join("/");
        let query = format!(
            "placement=cassandra&data={DATA_GB}&copies={}&own-keys={}&own-servers={}&\
             own-tokens={tokens}&own-racks={}",
            ring.u32("replicas"),
            keys.iter().map(|key| key.text(0)).collect::<Vec<_>>().join(","),
            column("name"),
            column("rack"),
        );

        let player = open(&query);
        for (id, key) in keys.iter().enumerate() {
            let state =
                player.subject_state(player.parse_subject(&format!("key-{id}")).unwrap()).unwrap();
            assert_eq!(
                state,
                format!("on {}", key.list_of::<&str>(1).join(", ")),
                "{} in {query}",
                key.text(0)
            );
        }
        for (node, stored) in nodes.iter().zip(stored(&*player)) {
            assert!(
                (stored / DATA_GB - node.f64("owns")).abs() < 1e-9,
                "{} in {query}",
                node.text("name")
            );
        }

        let streamed =
            value(&*at_end(&format!("{query}&do=1s:leave({})", nodes.len())), "streamed");
        assert!((streamed / DATA_GB - ring.f64("copied_if_last_leaves")).abs() < 1e-9, "{query}");
    }
    runs::agrees(
        "rings with racks: NetworkTopologyStrategy of Cassandra 5.0.9, on the replicas of 12 keys \
         each, every node’s share, and the share that is copied when a node leaves; several data \
         centres are left out",
        rings.len(),
    );
}

/// Whether our allocator gives node `index` of a recorded cluster the tokens that Cassandra gave
/// it. Each token of the earlier nodes is first moved by `shift()`.
fn gets_same_tokens(
    cluster: &testkit::Value,
    index: usize,
    mut shift: impl FnMut() -> i64,
) -> bool {
    /// A billionth of the ring.
    const TOLERANCE: u64 = u64::MAX / 1_000_000_000;
    let nodes = cluster.list("nodes");
    let mut earlier: Vec<_> =
        nodes[..index].iter().map(|node| node.list_of::<i64>("tokens")).collect();
    earlier.iter_mut().flatten().for_each(|token| *token = token.wrapping_add(shift()));
    let members: Vec<_> = nodes
        .iter()
        .zip(&earlier)
        .map(|(it, tokens)| Member { rack: it.u16("rack"), tokens })
        .collect();

    let real = nodes[index].list_of::<i64>("tokens");
    let random_token = if index == 0 { real[0] } else { 0 };
    let newcomer = Newcomer {
        rack: nodes[index].u16("rack"),
        token_count: cluster.usize("tokens_each"),
        random_token,
    };
    let ours = allocate(&members, &newcomer, cluster.usize("replicas")).unwrap_or_default();
    let is_chosen =
        |token: &i64| ours.iter().any(|our| our.wrapping_sub(*token).unsigned_abs() <= TOLERANCE);
    ours.len() == real.len() && real.iter().all(is_chosen)
}

/// Between equally good tokens, rounding errors decide. Then tiny shifts of the ring bring out
/// Cassandra's choice.
fn is_tie(cluster: &testkit::Value, index: usize) -> bool {
    const ATTEMPTS: usize = 100;
    /// Less than a trillionth of the ring.
    const LARGEST_SHIFT: u32 = 1 << 24;
    let mut random = sim::random::stream(1, "shifts");
    (0..ATTEMPTS).any(|_| gets_same_tokens(cluster, index, || random.below(LARGEST_SHIFT).into()))
}

/// Describes the first node for which our allocator chooses other tokens than Cassandra did.
fn first_mismatch(cluster: &testkit::Value) -> Option<String> {
    let mut allocated = cluster.usize("random_nodes")..cluster.list("nodes").len();
    let index = allocated
        .find(|index| !gets_same_tokens(cluster, *index, || 0) && !is_tie(cluster, *index))?;
    Some(format!("node {} in {cluster}\n", index + 1))
}

#[test]
fn allocated_tokens_are_as_recorded() {
    let clusters = runs::vectors("cassandra_allocation");
    let differences: Vec<_> = clusters.iter().filter_map(first_mismatch).collect();
    assert!(
        differences.is_empty(),
        "{} of {} differ:\n{}",
        differences.len(),
        clusters.len(),
        differences.concat()
    );
    runs::agrees(
        "growing clusters: the token allocator of Cassandra 5.0.9, on every token to a billionth \
         of the ring, and on which node is refused; the choice between equally good tokens is \
         left out",
        clusters.len(),
    );
}

/// The per cent of the data on each node of a cluster whose tokens were allocated for three
/// replicas.
fn owns(servers: usize, racks: u32, tokens: u32, keyspace_replicas: usize, seed: u64) -> Vec<f64> {
    let placement = hash_ring::settings::KeyPlacement::Cassandra;
    let allocation = hash_ring::settings::Allocation::Allocated;
    let settings = Settings {
        servers,
        racks,
        vnodes: tokens,
        replication_factor: 3,
        placement,
        allocation,
        ..Settings::new()
    };
    let world = World::new(&settings, seed, &Default::default());
    let points = world.placement.points();
    let mut owns = vec![0.0; servers];
    for (start, end) in points.iter().cycle().skip(points.len() - 1).zip(points) {
        let mut holders = Vec::new();
        world.replicas_at(end.position, keyspace_replicas, &mut holders);
        for holder in holders {
            owns[holder as usize] +=
                100.0 * end.position.wrapping_sub(start.position) as f64 / u64::MAX as f64;
        }
    }
    owns
}

/// Clusters of the same shape have the same shares, so “nodetool status” shows these in many
/// tutorials. The ratios of a rack's fullest to its emptiest node were measured on Cassandra 5.0.6.
#[test]
fn allocated_tokens_give_the_shares_of_real_clusters() {
    // Racks, replicas, and the per cent that each node owns.
    let statuses: [(u32, usize, &[&str]); 5] = [
        (1, 2, &["64.7", "59.3", "76.0"]),
        (1, 2, &["48.5", "48.8", "50.7", "52.0"]),
        (1, 3, &["74.7", "74.7", "77.4", "73.2"]),
        (3, 2, &["64.7", "59.3", "76.0"]),
        (4, 3, &["74.7", "74.7", "77.4", "73.2"]),
    ];

    // Nodes, tokens for each node, and the ratio.
    let ratios = [
        (6, 4, "1.25"),
        (9, 4, "1.25"),
        (12, 4, "1.25"),
        (18, 4, "1.20"),
        (6, 3, "1.33"),
        (18, 3, "1.31"),
    ];
    for seed in 1..=3 {
        for (racks, replicas, expected) in statuses {
            let owns = owns(expected.len(), racks, 16, replicas, seed);
            assert_eq!(
                owns.iter().map(|share| format!("{share:.1}")).collect::<Vec<_>>(),
                expected
            );
        }
        for (servers, tokens, expected) in ratios {
            let owns = owns(servers, 3, tokens, 3, seed);
            let ratio = owns.iter().copied().fold(0.0, f64::max)
                / owns.iter().copied().fold(100.0, f64::min);
            assert_eq!(format!("{ratio:.2}"), expected, "{servers} nodes with {tokens} tokens");
        }
    }
    runs::agrees(
        "clusters with allocated tokens: figures that users of Cassandra have published, on the \
         nodes’ shares with up to four nodes, and on how uneven three racks of up to 18 nodes are",
        statuses.len() + ratios.len(),
    );
}

#[test]
fn the_allocator_is_more_even_than_chance() {
    for (racks, copies) in [(1, 1), (1, 3), (3, 3), (4, 3), (4, 2)] {
        let query = format!(
            "placement=cassandra&servers=24&racks={racks}&copies={copies}&data=1000&keys=1"
        );
        let allocated = value(&*open(&format!("{query}&allocation=allocated")), "spread");
        assert!(
            allocated < 5.0 && 2.0 * allocated < value(&*open(&query), "spread"),
            "{query}: {allocated}"
        );
    }
}

#[test]
fn a_new_node_relieves_only_its_own_rack() {
    let before = stored(&*open(SIX_IN_THREE_RACKS));
    let player = at_end(&format!("{SIX_IN_THREE_RACKS}&do=1s:add"));
    let after = stored(&*player);

    // Of the six old nodes, the first and fourth are in rack 1.
    let given: Vec<_> = before.iter().zip(&after).map(|(before, after)| before - after).collect();
    assert_eq!(
        given.iter().map(|gb| *gb > 1e-6).collect::<Vec<_>>(),
        [true, false, false, true, false, false]
    );
    assert!((value(&*player, "streamed") - after[6]).abs() < 1e-6);
    // Both send at once, at the default limit of 24 MiB/s.
    let hours = hours_to_stream(given[0].max(given[3]), 24.0);
    assert!((value(&*player, "hours") - hours).abs() < 1e-6);
    assert!(player.events().iter().any(|event| event.text.ends_with("Only rack 1 is relieved.")));
}

#[test]
fn nodes_that_are_added_in_quick_succession_stream_one_after_the_other() {
    let [quick, slow] = ["1s:add;1.1s:add;1.2s:add", "1s:add;5s:add;9s:add"]
        .map(|actions| at_end(&format!("{SIX_IN_THREE_RACKS}&do={actions}")));
    assert_eq!(value(&*quick, "hours"), value(&*slow, "hours"));
    assert!(value(&*quick, "peak") < value(&*quick, "peak-before"));
}

#[test]
fn a_leaving_node_sends_all_of_its_data_alone() {
    let before = stored(&*open(SIX_IN_THREE_RACKS));
    let player = at_end(&format!("{SIX_IN_THREE_RACKS}&stream=100&do=1s:leave(2)"));
    assert!((value(&*player, "hours") - hours_to_stream(before[1], 100.0)).abs() < 1e-6);
    assert!(
        (value(&*player, "fullest") - 2_000.0).abs() < 1e-6,
        "the other node of its rack has everything"
    );
}

/// Keys are a sample of the ring, so ranges and keys must move and be lost in the same shares.
#[test]
fn stored_and_lost_data_are_in_proportion_to_the_keys() {
    for actions in [
        "1s:add",
        "1s:crash(1);1.5s:crash(2)",
        "1s:crash(1);1.2s:restart(1);1.5s:crash(2)",
        "1s:leave(3)",
    ] {
        let query = format!("placement=cassandra&racks=2&copies=2&keys=20000&do={actions}");
        let keys = at_end(&query);
        let bytes = at_end(&format!("{query}&data=20000"));
        for (gb, replicas) in stored(&*bytes).into_iter().zip(stored(&*keys)) {
            assert!((gb - replicas).abs() < 300.0, "{query}: {gb} GB, {replicas} replicas");
        }
        if actions.contains("crash") {
            let lost = value(&*keys, "lost");
            assert!(
                lost > 1_000.0 && (value(&*bytes, "lost-data") - lost).abs() < 300.0,
                "{query}"
            );
        }
    }
}

#[test]
fn a_node_that_comes_back_does_not_share_tokens_with_its_successor() {
    let player = at_end(&format!("{SIX_IN_THREE_RACKS}&do=1s:leave(4);4s:add;7s:restart(4)"));
    assert!(stored(&*player).iter().all(|gb| *gb > 500.0), "{:?}", stored(&*player));
}

#[test]
fn leaving_below_the_replication_factor_has_a_warning() {
    let warns = |servers: u32| {
        let player =
            at_end(&format!("placement=cassandra&copies=3&servers={servers}&do=1s:leave(1)"));
        player
            .events()
            .iter()
            .any(|event| event.text.contains("only 2 replicas instead of 3. Cassandra refuses"))
    };
    assert!(warns(3) && !warns(4));
}
