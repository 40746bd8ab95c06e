//! The rules about the databases of an etcd cluster: alarms, data that differs between members, and
//! the sizes of the files. Each returns a finding if it applies.
//!
//! "DB SIZE" is the size of a member's file, and "IN USE" the part of it that is not free space.
//! When a file reaches the *quota*, etcd raises the alarm NOSPACE.

use super::names;
use crate::import::status::{RevisionGap, Status};
use explainer::own_data::Finding;
use explainer::words::{bytes, number};
use std::collections::BTreeSet;

const DEFAULT_QUOTA_BYTES: u64 = 2 * 1024 * 1024 * 1024;
/// The share of the quota from which there is a warning.
const NEARLY_FULL: f64 = 0.9;
/// Sizes and differences below this are not worth a finding.
const NOTABLE_BYTES: u64 = 10_000_000;
/// A member reads its revision and its index at slightly different moments, so writes can explain a
/// gap between revisions up to this.
const SMALL_REVISION_GAP: u64 = 10;
const CHECK_SPACE_IN_USE: &str = "`etcdctl endpoint status --cluster -w json` shows dbSizeInUse \
                                  (from etcd 3.4). The rest of dbSize is free space.";

pub fn corruption_alarm(status: &Status) -> Option<Finding> {
    alarm(status, "CORRUPT", "reads and writes").map(with_advice_on_corruption)
}

pub fn no_space_alarm(status: &Status) -> Option<Finding> {
    alarm(status, "NOSPACE", "writes, except deletions").map(with_advice_on_space)
}

/// Reports the alarm `name`, during which the cluster rejects the `refused` operations.
fn alarm(status: &Status, name: &str, refused: &str) -> Option<Finding> {
    let raised = status.errors.iter().find(|error| error.text.contains(name))?;

    // An alarm looks like `memberID:11114102254 alarm:NOSPACE`.
    let words = status.errors.iter().flat_map(|error| error.text.split([' ', ',']));
    let ids: BTreeSet<u64> =
        words.filter_map(|word| word.strip_prefix("memberID:")?.parse().ok()).collect();
    let named =
        status.members.iter().filter(|member| member.id.is_some_and(|id| ids.contains(&id)));
    let reason = names(named).map(|names| format!("The alarm names {names}.")).unwrap_or_default();

    let head = format!("The alarm {name} makes the whole cluster refuse {refused}.");
    Some(Finding::fault(head).because(reason).on([raised.at]))
}

/// Adds a check, and the decision that the user faces, with its risk and a link to the manual.
fn with_advice_on_corruption(finding: Finding) -> Finding {
    finding
        .check(
            "`etcdctl endpoint hashkv --cluster --rev REVISION` reads all keys up to a revision \
             that every member has. If they have compacted equally far, another hash means other \
             data.",
        )
        .decision(
            "Whether to replace a member, after a backup of every member’s data directory.",
            "The member loses its data and copies the leader’s, which may be the damaged one. The \
             others must form a majority meanwhile.",
            "https://etcd.io/docs/v3.5/op-guide/data_corruption/",
        )
}

fn with_advice_on_space(finding: Finding) -> Finding {
    finding.check(CHECK_SPACE_IN_USE).decision(
        "Whether to compact and defragment after a snapshot, or to raise the quota. An alarm \
         stays until it is disarmed.",
        "Compaction deletes old revisions for good. Defragmenting needs disk space for a copy. \
         Like a restart, it stops the member, so the others must form a majority.",
        "https://etcd.io/docs/v3.5/op-guide/maintenance/",
    )
}

/// Members that have applied the same entries must have the same revision.
pub fn data_differs(status: &Status) -> Option<Finding> {
    let RevisionGap { size, lower, higher } = status.revision_gap()?;
    let low = lower.revision()?;
    let high = higher.revision()?;

    let is_certain = size > SMALL_REVISION_GAP && lower.row.has("RAFT APPLIED INDEX");
    let finding = if is_certain {
        Finding::fault("The members’ data differs.")
    } else {
        Finding::risk("The members’ data may differ.")
    };
    let first = format!("{} has revision {}", lower.name, number(low.value));
    let second = format!("{} has revision {}", higher.name, number(high.value));
    let reason = format!(
        "{first} and {second}, which the log does not explain. Reads depend on who answers."
    );
    Some(with_advice_on_corruption(finding.because(reason)).quoting(low.at).quoting(high.at))
}

pub fn nearly_full(status: &Status) -> Option<Finding> {
    let members = status.members.iter();
    let largest = members.max_by_key(|member| member.bytes("DB SIZE").map(|size| size.value))?;
    let size = largest.bytes("DB SIZE")?;
    let shown_quota = largest.bytes("QUOTA").map(|quota| quota.value).filter(|quota| *quota > 0);
    let quota = shown_quota.unwrap_or(DEFAULT_QUOTA_BYTES);
    if (size.value as f64) < NEARLY_FULL * quota as f64 {
        return None;
    }

    let head = format!("The database of {} has {}.", largest.name, bytes(size.value));
    let the_quota =
        if shown_quota.is_some() { "Its quota" } else { "Unless you have raised it, the quota" };
    let reason = format!("{the_quota} is {}, at which the cluster refuses writes.", bytes(quota));
    let mut finding = Finding::risk(head).because(reason);

    // If the alarm is raised already, its own finding gives the advice.
    let has_alarm = status.errors.iter().any(|error| error.text.contains("NOSPACE"));
    if !has_alarm {
        finding = with_advice_on_space(finding);
    }
    Some(finding.quoting(size.at))
}

/// Applies if one file is larger than another by more than a quarter.
pub fn sizes_differ(status: &Status) -> Option<Finding> {
    let sizes = status.members.iter().filter_map(|member| member.bytes("DB SIZE"));
    let smallest = sizes.clone().min_by_key(|size| size.value)?;
    let largest = sizes.max_by_key(|size| size.value)?;
    let tolerance = NOTABLE_BYTES.max(smallest.value / 4);
    if largest.value - smallest.value <= tolerance {
        return None;
    }

    let head =
        format!("The databases have from {} to {}.", bytes(smallest.value), bytes(largest.value));
    let finding = Finding::risk(head)
        .because("Each file shrinks only when its own member is defragmented.")
        .check(CHECK_SPACE_IN_USE);
    Some(finding.quoting(smallest.at).quoting(largest.at))
}

/// Names the largest file of which less than half is in use.
pub fn mostly_free_space(status: &Status) -> Option<Finding> {
    let (size, used) = status
        .members
        .iter()
        .filter_map(|member| Some((member.bytes("DB SIZE")?.value, member.bytes("IN USE")?)))
        .filter(|(size, used)| *size > NOTABLE_BYTES && used.value < size / 2)
        .max_by_key(|(size, _)| *size)?;

    let head = format!("A database uses only {} of its {}.", bytes(used.value), bytes(size));
    let reason = "etcd reuses the free space, but the quota applies to the whole file.";
    Some(Finding::note(head).because(reason).quoting(used.at))
}
