//! Rules that judge what an `INFO` report says about primaries, replicas and Sentinels.
//!
//! A primary lists each replica in a field of the kind `slaveN`, such as
//! `slave0:ip=10.0.0.2,state=online,offset=4711,lag=1`. A Sentinel lists each primary in a field of
//! the kind `masterN`.

use super::report::{Field, Report, bytes};
use explainer::own_data::Finding;
use explainer::words::{count, number};

const LONG_SILENCE_SECONDS: u64 = 10;
const FAR_BEHIND_BYTES: u64 = 1_000_000;
/// A few full copies for each replica come from ordinary restarts.
const USUAL_FULL_SYNCS: u64 = 3;
const ENDLESS_SYNC: &str = "If sync_full in `INFO stats` keeps rising, the primary’s log says \
                            why: a full output buffer, a timeout or too small a backlog.";

/// A replica waits for its first copy of the data, or else how many replicas there are.
pub fn replicas(report: &Report) -> Option<Finding> {
    let is_waiting = |replica: &&Field| {
        replica.value.contains("wait_bgsave") || replica.value.contains("send_bulk")
    };
    if let Some(waiting) = report.all("slaveN").find(is_waiting) {
        let finding = Finding::risk("A replica is still waiting for its full copy.");
        return Some(finding.check(ENDLESS_SYNC).on([waiting.at]));
    }
    if report.is_replica() {
        return None;
    }

    let replicas = report.number("connected_slaves")?;
    // Having no replica is worth a note only if the reader pasted just the section on replication.
    if replicas.value == 0 && report.get("used_memory").is_some() {
        return None;
    }
    let finding = Finding::note(format!(
        "This is a primary with {}.",
        count(replicas.value, "connected replica")
    ));
    Some(finding.because("A replica without a link is not listed.").quoting(replicas.at))
}

/// How far the slowest online replica is behind the primary.
pub fn lag(report: &Report) -> Option<Finding> {
    let written = report.number("master_repl_offset").unwrap_or_default();
    let behind = |replica: &Field| {
        written.value.saturating_sub(replica.subfield("offset").unwrap_or(written.value))
    };
    let silence = |replica: &Field| replica.subfield("lag").unwrap_or(0);
    let is_late = |replica: &&Field| {
        behind(replica) > FAR_BEHIND_BYTES || silence(replica) > LONG_SILENCE_SECONDS
    };

    let online = report.all("slaveN").filter(|replica| replica.value.contains("online"));
    let worst = online.max_by_key(|replica| (is_late(replica), behind(replica)))?;
    let knows_both_offsets =
        worst.subfield("offset").is_some() && report.get("master_repl_offset").is_some();
    let gap = knows_both_offsets.then(|| bytes(behind(worst)));
    let finding = if is_late(&worst) {
        Finding::risk("A replica lags, so a failover to it can lose writes.")
            .because(format!(
                "It last answered {} s ago, and has not confirmed {}.",
                number(silence(worst)),
                gap.unwrap_or("later writes".into())
            ))
            .check(
                "A second `INFO replication` shows whether the gap grows; one second of writes is \
                 usual. `SLOWLOG GET` on the replica tells slow commands from a slow network.",
            )
    } else {
        Finding::note(format!("No online replica is more than {} behind.", gap?))
    };
    Some(finding.on([worst.at, written.at]))
}

/// Replicas have needed more full copies than restarts explain.
pub fn full_syncs(report: &Report) -> Option<Finding> {
    let replicas = report.number("connected_slaves").unwrap_or_default().value.max(1);
    let syncs = report.above("sync_full", replicas.saturating_mul(USUAL_FULL_SYNCS))?;
    let finding =
        Finding::risk(format!("Replicas have needed a full copy {}.", count(syncs.value, "time")));
    Some(
        finding
            .because("A full copy forks the primary, and sends all data.")
            .check(ENDLESS_SYNC)
            .quoting(syncs.at),
    )
}

/// A Sentinel considers a primary dead, or else whether it knows enough servers for a failover.
pub fn sentinel(report: &Report) -> Option<Finding> {
    // "Subjectively down" is this Sentinel's opinion, and "objectively down" the opinion of a
    // quorum.
    let is_down =
        |primary: &&Field| primary.value.contains("sdown") || primary.value.contains("odown");
    if let Some(down) = report.all("masterN").find(is_down) {
        let finding = Finding::fault("This Sentinel considers a primary dead.").check(
            "`PING` to the primary from this host tells a crash from a wrong address or password. \
             `SENTINEL CKQUORUM NAME` shows whether enough Sentinels are there for a failover.",
        );
        return Some(decide_on_primary(finding).on([down.at]));
    }

    // The primary with the fewest replicas is the least protected.
    let primaries = report.all("masterN").filter_map(|primary| {
        Some((primary.subfield("slaves")?, primary.subfield("sentinels")?, primary.at))
    });
    let (replicas, sentinels, at) = primaries.min()?;
    let head = format!(
        "This Sentinel knows {} and {}.",
        count(replicas, "replica"),
        count(sentinels, "Sentinel")
    );
    let finding =
        if replicas == 0 || sentinels < 3 { Finding::risk(head) } else { Finding::note(head) };
    Some(
        finding
            .because(
                "A failover needs a replica, and a majority of all Sentinels that it has ever \
                 seen.",
            )
            .on([at]),
    )
}

/// Adds the choice that an operator faces when a primary is unreachable.
pub fn decide_on_primary(finding: Finding) -> Finding {
    finding.decision(
        "Whether to promote a replica, or to restart or reconnect the primary.",
        "Replicas copy whatever the primary has. A crashed primary can return with old data or \
         none, also if you turn appendonly on now. Its replicas then lose their keys, too. A \
         promotion loses the writes that the replica has missed, and leaves two primaries if the \
         old one still runs.",
        "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/",
    )
}
