//! The rules that judge a parsed Redis Cluster: why it is down, or would not survive a failure.
//!
//! Each rule returns a finding if it sees its problem. A finding has a headline, in which WHO is
//! replaced by the names of the nodes concerned, and may add a reason (`because`), a harmless way
//! to learn more (`check`), and a `decision` with its risk. Keys are divided into 16,384 *slots*,
//! and a master is *serving* if it has any.

use super::cluster::{Cluster, Node};
use crate::import::{NamedServers, UNEVEN_RATIO, whole_percent};
use crate::model::SLOTS;
use explainer::own_data::Finding;
use explainer::own_data::Rank::{Fault, Note, Risk};
use explainer::words::{count, number};
use link::shorten;
use std::collections::BTreeMap;

const FULL_COVERAGE: &str =
    "With cluster-require-full-coverage, the default, the whole cluster then refuses requests.";
const CHECK_BUS: &str = "`nc -zv HOST BUS_PORT` from each node to the others shows whether the \
                         cluster bus is open. Its port follows the @, and is by default the port \
                         plus 10,000.";
const CHECK_PROCESS: &str = "`pgrep -a 'redis|valkey'` on the missing node's machine or in its \
                             pod shows whether it runs. No reply at its listed address does not \
                             prove that it is dead.";
const CHECK_VIEWS: &str = "`CLUSTER NODES` and `DBSIZE` on each node show which slots it claims \
                           now, and whether it holds keys.";
const SCALING: &str = "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/";
/// The node flags and states that the rules understand.
const FLAGS: &str = "myself master slave replica fail? fail failed handshake noaddr nofailover \
                     noflags connected disconnected online loading";

pub const RULES: &[fn(&Cluster) -> Option<Finding>] = &[
    separate_clusters,
    contested_slots,
    same_id,
    lost_address,
    no_majority,
    failed_masters,
    free_slots,
    never_joined,
    alone,
    loading,
    views_differ,
    unreachable,
    loopback,
    moving_slots,
    leftovers,
    few_masters,
    empty_masters,
    uneven_slots,
    no_failover,
    same_host,
    chained_replicas,
    all_assigned,
    unknown_flags,
];

fn nodes_with(cluster: &Cluster, test: impl Fn(&Node) -> bool) -> Option<NamedServers> {
    NamedServers::of(
        cluster.nodes.iter().filter(|node| test(node)).map(|node| (&*node.name, node.at)),
    )
}

pub fn checked(cluster: &Cluster) -> impl Iterator<Item = &'static str> {
    let has_hosts = cluster.nodes.iter().any(|node| node.is_replica() && node.has_known_host());
    // Each check, and whether the paste has the data for it.
    let checks = [
        ("unreachable nodes", !cluster.is_report),
        ("slots without a master", !cluster.is_partial()),
        ("masters without slots", !cluster.is_report),
        ("uneven slots", !cluster.has_outage()),
        ("masters without a replica", shows_replicas(cluster)),
        ("replicas on one host", has_hosts && !cluster.has_outage()),
    ];
    checks.into_iter().filter(|(_, is_checked)| *is_checked).map(|(name, _)| name)
}

fn shows_replicas(cluster: &Cluster) -> bool {
    !cluster.is_partial() || cluster.nodes.iter().any(Node::is_replica)
}

/// Adds advice to promote a replica with `CLUSTER FAILOVER option`, and then to restart the master.
/// The order matters: a master that returns empty before its replica is promoted empties that
/// replica, too.
fn with_failover(finding: Finding, cluster: &Cluster, option: &str) -> Finding {
    let mut replicas = cluster
        .serving()
        .filter(|node| node.is_troubled())
        .flat_map(|node| cluster.replicas_of(node));
    if replicas.all(Node::is_troubled) {
        return with_restart(
            finding.check(format!("No working replica is listed. {CHECK_PROCESS}")),
        );
    }

    let check = format!(
        "{CHECK_PROCESS} On its replicas, `DBSIZE` shows whether they hold the keys, and `INFO \
         replication` which has the highest offset."
    );
    with_restart(finding.check(check).decision(
        format!(
            "Whether to run `CLUSTER FAILOVER {option}` on the most up-to-date replica of each \
             dead master, before that master starts again."
        ),
        "Whatever the replica lacks is lost: every key, if it is empty. If the master still runs \
         behind a partition, both can take writes, and those of one side are lost.",
        "https://redis.io/commands/cluster-failover",
    ))
}

fn with_restart(finding: Finding) -> Finding {
    finding.lesson("redis/crash.1").decision(
        "When to let a dead master start again, by hand or through systemd or Kubernetes.",
        "It can return with old data or none, and its replicas copy that and lose their keys. \
         Turning appendonly on now makes it start empty. The danger ends once `CLUSTER NODES` \
         shows its slots on a promoted replica. If no replica holds the keys, the data files are \
         all that is left, so copy them first.",
        "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/",
    )
}

fn with_resharding(finding: Finding) -> Finding {
    finding.check("`INFO memory` and `DBSIZE` on each master show how full it is.").decision(
        "Whether to move slots to the emptier masters.",
        "A large key blocks both nodes while it moves, and a target without enough memory evicts \
         keys or refuses writes.",
        SCALING,
    )
}

/// Reports several nodes that each printed a listing (“myself”), but do not know each other.
fn separate_clusters(cluster: &Cluster) -> Option<Finding> {
    let authors =
        nodes_with(cluster, |node| node.has(&["myself"])).filter(|nodes| nodes.is_plural)?;
    let reason = "They are separate clusters, or have not met, or one has lost its nodes.conf.";
    Some(
        authors
            .finding(Fault, "WHO do not all list each other.")
            .because(reason)
            .check(CHECK_VIEWS)
            .decision(
                "Whether to join them, if no slot is claimed twice.",
                "If two masters that claim the same slot meet, one of them deletes its keys of \
                 that slot.",
                SCALING,
            ),
    )
}

fn contested_slots(cluster: &Cluster) -> Option<Finding> {
    let first = &cluster.nodes[cluster.contested?];
    let finding = Finding::risk(format!(
        "Slots of {} are also listed for another node.",
        shorten(&first.name)
    ));
    let reason = "The lines are of different times, or of separate clusters. Joining two such \
                  clusters deletes keys.";
    Some(finding.because(reason).check(CHECK_VIEWS).on([first.at]))
}

/// Reports a node ID that appears with two addresses.
fn same_id(cluster: &Cluster) -> Option<Finding> {
    let mut first_names = BTreeMap::new();
    let all = cluster.nodes.iter().chain(cluster.other_views.iter().map(|(_, node)| node));
    let twin = all.filter(|node| node.has_known_host()).find(|node| {
        let first_name = first_names.entry(&node.id).or_insert(&node.name);
        // The parser may have added a suffix to the first name.
        !first_name.starts_with(&node.name)
    })?;
    let finding = Finding::risk(format!(
        "The ID of {} is also listed with another address.",
        shorten(&twin.name)
    ));
    let reason =
        "The IDs are masked, a node has a new or second address, or its nodes.conf was copied.";
    Some(
        finding
            .because(reason)
            .check("`CLUSTER MYID` at each address shows who is there now.")
            .on([twin.at]),
    )
}

/// Reports that half or more of the serving masters are unreachable, which prevents a failover.
fn no_majority(cluster: &Cluster) -> Option<Finding> {
    let lost = nodes_with(cluster, |node| node.is_troubled() && !node.slots.is_empty())?;
    let gone = lost.cells.len();
    let all = cluster.serving().count();
    if cluster.free_slots() != 0 || 2 * gone < all {
        return None;
    }
    let reason = format!(
        "This node misses {gone} of {all}: {}. They are down, or it is cut off.",
        lost.names
    );
    let finding = lost
        .finding(Fault, "No majority of the masters can be reached, so no replica is promoted.");
    Some(with_failover(finding.because(reason), cluster, "TAKEOVER"))
}

fn failed_masters(cluster: &Cluster) -> Option<Finding> {
    let nodes = nodes_with(cluster, |node| node.is_failed() && !node.slots.is_empty())?;
    let slots: u32 = cluster.serving().filter(|node| node.is_failed()).map(Node::slot_count).sum();
    let head = format!("WHO has failed, and nobody serves {}.", count(slots, "slot"));
    let finding = nodes.finding(Fault, &head).because(FULL_COVERAGE);
    if no_majority(cluster).is_some() {
        return Some(finding.check(CHECK_VIEWS));
    }
    Some(with_failover(finding, cluster, "FORCE"))
}

fn free_slots(cluster: &Cluster) -> Option<Finding> {
    let first = cluster.owners.iter().position(Option::is_none)?;
    let free = number(cluster.free_slots());
    if cluster.is_partial() {
        return Some(Finding::note(format!(
            "The paste does not say who serves {free} of the 16,384 slots."
        )));
    }
    let finding = if cluster.serving().next().is_none() {
        Finding::fault("No master has slots.")
            .because("The cluster was never created, or nodes.conf was lost.")
    } else {
        Finding::fault(format!(
            "Nobody serves {free} of the 16,384 slots; the first is slot {first}."
        ))
        .because(format!(
            "{FULL_COVERAGE} Their master is not listed, or they were never assigned."
        ))
    };
    Some(finding.on_field("Flags").check(CHECK_VIEWS).decision(
        "If no node, running or stopped, has their keys: whether to assign the slots, with \
         `redis-cli --cluster create` for a new cluster, or else `--cluster fix`.",
        "The slots start empty. A former master that returns can then delete its keys of them.",
        SCALING,
    ))
}

fn never_joined(cluster: &Cluster) -> Option<Finding> {
    let cells = match nodes_with(cluster, |node| node.has(&["handshake"])) {
        Some(nodes) => nodes.cells,
        None => vec![cluster.waiting?],
    };
    Some(Finding::risk("Some nodes have not completed their handshake.").check(CHECK_BUS).on(cells))
}

fn alone(cluster: &Cluster) -> Option<Finding> {
    if cluster.nodes.len() != 1 || cluster.is_partial() {
        return None;
    }
    let node = nodes_with(cluster, |node| node.has(&["myself"]))?;
    let finding = node.finding(Risk, "WHO lists no other node.");
    Some(
        finding
            .because("CLUSTER MEET answers OK even if the handshake then fails.")
            .check(CHECK_BUS),
    )
}

fn loading(cluster: &Cluster) -> Option<Finding> {
    let finding = nodes_with(cluster, |node| node.has(&["loading"]))?
        .finding(Risk, "WHO may still be loading data.");
    let reason = "Any replica whose offset is 0 is shown as “loading”, as in a new cluster.";
    Some(
        finding
            .because(reason)
            .check("When ready, `INFO` shows loading:0, and on a replica master_link_status:up."),
    )
}

fn views_differ(cluster: &Cluster) -> Option<Finding> {
    let differ = |one: &Node, other: &Node| {
        one.slots != other.slots || one.is_troubled() != other.is_troubled()
    };
    let changed =
        cluster.other_views.iter().filter(|(first, later)| differ(&cluster.nodes[*first], later));
    let nodes = NamedServers::of(changed.map(|(_, node)| (&*node.name, node.at)))?;
    let finding = nodes.finding(Risk, "The listings disagree on the slots or the health of WHO.");
    let reason = "A failure or resharding in between explains that. If they are of one moment, \
                  the nodes disagree, and writes can be lost. The other findings are about one \
                  listing.";
    Some(finding.because(reason).check(CHECK_VIEWS).lesson("replication/split-brain.1"))
}

fn lost_address(cluster: &Cluster) -> Option<Finding> {
    let is_lost =
        |node: &Node| node.has(&["noaddr"]) && !node.is_failed() && !node.slots.is_empty();
    let nodes = nodes_with(cluster, is_lost)?;
    let (from, to) = cluster.serving().find(|node| is_lost(node))?.slots.first()?;
    let head = format!(
        "The node that printed this has lost the address of the master of slots {from}-{to}."
    );
    let reason = format!(
        "It lists {} as “noaddr”, as happens when pods swap addresses. Such a master may still \
         run, and then needs neither a failover nor CLUSTER FORGET.",
        nodes.names
    );
    let check = "`CLUSTER NODES` on the other nodes shows its address, and `CLUSTER MYID` there \
                 whether it still has this ID.";
    Some(with_restart(nodes.finding(Fault, &head).because(reason).check(check).decision(
        "If it runs with this ID: whether to run `CLUSTER MEET IP PORT` on the node that printed \
         this.",
        "An address from another cluster joins the two, and masters that claim the same slot then \
         delete keys.",
        "https://redis.io/docs/latest/commands/cluster-meet/",
    )))
}

/// Reports unreachable replicas, and unreachable masters that no other rule explains.
fn unreachable(cluster: &Cluster) -> Option<Finding> {
    let has_majority = no_majority(cluster).is_none();
    let is_suspect = |node: &Node| {
        has_majority
            && node.is_master()
            && node.is_troubled()
            && !node.is_failed()
            && !node.has(&["noaddr"])
    };
    let nodes =
        nodes_with(cluster, |node| is_suspect(node) || (node.is_replica() && node.is_troubled()))?;
    let finding =
        nodes.finding(Risk, "The node that printed this cannot reach WHO.").check(CHECK_PROCESS);
    Some(if cluster.serving().any(is_suspect) { with_restart(finding) } else { finding })
}

fn loopback(cluster: &Cluster) -> Option<Finding> {
    // A report lists the node that was asked under the address that was typed.
    let nodes = nodes_with(cluster, |node| !cluster.is_report && node.name.starts_with("127."))?;
    let is_mixed =
        cluster.nodes.iter().any(|node| node.name.contains('.') && !node.name.starts_with("127."));
    let rank = if is_mixed { Risk } else { Note };
    let finding = nodes.finding(rank, "WHO has an address that other machines cannot reach.");
    let check = "`CONFIG GET cluster-announce-ip` shows whether it was set. If not, the nodes met \
                 at that address.";
    Some(finding.because("Clients are redirected to it.").check(check))
}

fn moving_slots(cluster: &Cluster) -> Option<Finding> {
    if cluster.moving_slots.is_empty() {
        return None;
    }
    let finding = Finding::risk(format!(
        "The move of {} is not finished.",
        count(cluster.moving_slots.len(), "slot")
    ));
    let check = "`CLUSTER COUNTKEYSINSLOT SLOT` on both nodes, repeated, shows whether keys are \
                 still moving.";
    Some(finding.on(cluster.moving_slots.clone()).check(check).decision(
        "If no resharding runs and every master is up: whether to finish the move with `redis-cli \
         --cluster fix`.",
        "It moves keys, and also assigns any slot that has no master. Closing a slot by hand can \
         strand its keys.",
        "https://redis.io/docs/latest/commands/cluster-setslot/",
    ))
}

fn leftovers(cluster: &Cluster) -> Option<Finding> {
    let nodes = nodes_with(cluster, |node| node.is_leftover())?;
    let head = format!(
        "The list has {} without slots that failed or never joined.",
        count(nodes.cells.len(), "node")
    );
    let reason =
        "A master stays listed like this after a failover, or after it came back with a new ID.";
    Some(nodes.finding(Risk, &head).because(reason).check(CHECK_VIEWS).decision(
        "If other masters have all its slots and keys: whether to start it again, or to remove it \
         with `CLUSTER FORGET`.",
        "It returns as a replica, and the new master's data replaces its own. Keys that only its \
         files had are then lost.",
        SCALING,
    ))
}

fn empty_masters(cluster: &Cluster) -> Option<Finding> {
    // If no master has slots, `free_slots` reports that.
    cluster.serving().next()?;
    let nodes = nodes_with(cluster, |node| node.is_master() && node.slots.is_empty())?;
    let finding = nodes.finding(Risk, "WHO has no slots in this listing.");
    if cluster.has_outage() {
        let reason = "Such a master may be the promoted replica of the missing one, and this view \
                      may be stale. It would then hold the only copy of those keys, which a \
                      reset, a rebalance or the return of the old master can destroy.";
        return Some(finding.because(reason).check(CHECK_VIEWS));
    }
    Some(with_resharding(
        finding
            .because("A new node stays an empty master until it gets slots or becomes a replica."),
    ))
}

fn uneven_slots(cluster: &Cluster) -> Option<Finding> {
    let busiest = cluster.serving().max_by_key(|node| node.slot_count())?;
    let share = f64::from(busiest.slot_count()) / f64::from(SLOTS);
    let fair = 1.0 / cluster.serving().count() as f64;
    if share < fair * UNEVEN_RATIO || cluster.has_outage() {
        return None;
    }
    let finding = Finding::risk(format!(
        "{} has {} of the slots.",
        shorten(&busiest.name),
        whole_percent(share)
    ));
    Some(with_resharding(
        finding.because(format!("An even share is {}.", whole_percent(fair))).on([busiest.at]),
    ))
}

fn no_failover(cluster: &Cluster) -> Option<Finding> {
    if !shows_replicas(cluster) {
        return None;
    }
    let can_take_over = |replica: &Node| !replica.is_troubled() && !replica.has(&["nofailover"]);
    let is_unprotected = |master: &Node| {
        !master.slots.is_empty()
            && !master.is_troubled()
            && !cluster.replicas_of(master).any(can_take_over)
    };
    let nodes = nodes_with(cluster, is_unprotected)?;
    let finding = nodes
        .finding(Risk, "No listed replica can take over from WHO.")
        .lesson("replication/failover.1");
    let reason =
        "Only a reachable replica without “nofailover” takes over slots. Other masters never do.";
    Some(
        finding
            .because(reason)
            .check("`INFO replication` on the master lists the replicas that are connected."),
    )
}

/// Reports masters whose replicas would all be lost with one host.
fn same_host(cluster: &Cluster) -> Option<Finding> {
    if cluster.has_outage() {
        return None;
    }
    let all_replicas_share_host = |master: &Node, with: &Node| {
        with.has_known_host()
            && cluster.replicas_of(master).all(|replica| replica.host() == with.host())
    };

    let beside_master = nodes_with(cluster, |master| {
        cluster.replicas_of(master).next().is_some() && all_replicas_share_host(master, master)
    });
    let Some(nodes) = beside_master else {
        let nodes = nodes_with(cluster, |master| {
            let second_replica = cluster.replicas_of(master).nth(1);
            second_replica.is_some_and(|replica| all_replicas_share_host(master, replica))
        })?;
        let reason = "If that host fails, the master keeps running, but has no replica left.";
        return Some(
            nodes.finding(Note, "WHO has several replicas, which share one host.").because(reason),
        );
    };
    let finding = nodes
        .finding(Risk, "WHO has replicas only on the same host.")
        .lesson("hash-ring/copies.10");
    Some(
        finding
            .check("Look up whether that address is one machine, or a proxy in front of several.")
            .decision(
                "Whether to add empty nodes on other hosts as replicas.",
                "A node that becomes a replica discards its data, and the full sync costs the \
                 master memory and bandwidth.",
                SCALING,
            ),
    )
}

fn chained_replicas(cluster: &Cluster) -> Option<Finding> {
    let is_followed = |node: &Node| {
        node.is_replica() && node.id != node.master_id && cluster.replicas_of(node).next().is_some()
    };
    Some(
        nodes_with(cluster, is_followed)?
            .finding(Risk, "The replicas of WHO follow a replica.")
            .check(CHECK_VIEWS),
    )
}

/// The good news that every slot has a master, unless anything in the paste puts that in doubt.
fn all_assigned(cluster: &Cluster) -> Option<Finding> {
    let is_doubtful = cluster.has_outage() || cluster.serving().any(|node| node.has(&["loading"]));
    let has_errors =
        cluster.has_rejected_lines || !cluster.messages.is_empty() || cluster.waiting.is_some();
    let is_agreed =
        views_differ(cluster).or(separate_clusters(cluster)).or(alone(cluster)).is_none();
    if is_doubtful || has_errors || !is_agreed {
        return None;
    }

    let finding = Finding::note("All 16,384 slots have a master.").on_field("Slots");
    Some(if cluster.is_report {
        finding.check(
            "`CLUSTER NODES` shows whether they answer. SLOTS and SHARDS can list a dead master \
             as healthy.",
        )
    } else {
        finding.because(
            "The list does not show replication lag, hot keys, or whether clients can reach the \
             nodes.",
        )
    })
}

/// Reports that one failure could leave no majority of masters to promote a replica.
fn few_masters(cluster: &Cluster) -> Option<Finding> {
    let masters = cluster.serving().count();
    let masters_on_host =
        |node: &Node| cluster.serving().filter(|other| other.host() == node.host()).count();
    let is_vital = |node: &Node| {
        masters < 3 || (node.has_known_host() && 2 * masters_on_host(node) >= masters)
    };
    let nodes = nodes_with(cluster, |node| !node.slots.is_empty() && is_vital(node))?;
    if !cluster.nodes.iter().any(Node::is_replica) || cluster.has_outage() {
        return None;
    }
    let finding =
        nodes.finding(Risk, "Automatic failover needs at least three masters, on separate hosts.");
    let reason = if masters < 3 {
        format!(
            "Only masters with slots vote, and this cluster has {masters}. If one fails, no \
             majority is left to promote a replica."
        )
    } else {
        "A majority of them must be left to promote a replica, but one host has half or more."
            .into()
    };
    Some(finding.because(reason).lesson("replication/split-brain.4"))
}

fn unknown_flags(cluster: &Cluster) -> Option<Finding> {
    let nodes = nodes_with(cluster, |node| {
        node.flags.iter().any(|flag| FLAGS.split(' ').all(|known| known != *flag))
    })?;
    Some(nodes.finding(Note, "WHO has a flag that is not judged here."))
}
