//! The rules that judge the status of an etcd cluster. People paste it because writes fail or a
//! member is out of step (`consensus`), or because of an alarm or the databases' sizes (`storage`).
//! The rules in this file say what the paste covers, and what it leaves open.
//!
//! Each rule returns a `Finding` if it applies: a headline, with a reason (`because`), a harmless
//! command that shows more (`check`), and the places in the paste on which it rests (`on`,
//! `on_field` and `quoting`).

mod consensus;
mod storage;

use super::member::Member;
use super::status::Status;
use cluster::MOST_LETTERED;
use explainer::own_data::{Finding, Rule};
use explainer::words::count;
use parsers::named_rows::{Cell, some_of};
use std::collections::BTreeSet;

/// The most serious first.
pub const RULES: &[Rule<Status>] = &[
    consensus::separate_clusters,
    storage::corruption_alarm,
    storage::no_space_alarm,
    consensus::no_leader,
    storage::data_differs,
    consensus::silent_members,
    consensus::cut_off_members,
    consensus::members_ahead_of_leader,
    consensus::lagging_members,
    consensus::failed_health_check,
    other_errors,
    storage::nearly_full,
    storage::sizes_differ,
    not_all_asked,
    consensus::changes_between_runs,
    consensus::fault_tolerance,
    storage::mostly_free_space,
    learners,
    aliases,
    mixed_versions,
    no_revisions,
    simulated_cluster,
];

/// “a and b”, or “a, b, c and 4 more”. `None` if there are no members.
fn names<'a>(members: impl Iterator<Item = &'a Member>) -> Option<String> {
    some_of(members.map(|member| member.name.clone()))
}

/// Quotes the first error that no other rule explains.
fn other_errors(status: &Status) -> Option<Finding> {
    const EXPLAINED: [&str; 4] = ["NOSPACE", "CORRUPT", "no leader", "memberID:"];
    let is_explained = |error: &Cell| EXPLAINED.iter().any(|phrase| error.text.contains(phrase));
    let error = status.errors.iter().find(|error| !is_explained(error))?;
    Some(Finding::risk(format!("A member reports “{}”.", error.brief())).on([error.at]))
}

fn not_all_asked(status: &Status) -> Option<Finding> {
    let listed = status.listed.len();
    let asked = status.asked();
    let finding = if listed > asked {
        let head =
            format!("The cluster lists {listed} members, but the status covers only {asked}.");
        Finding::risk(head).because(
            "The others may be down or not started, and count towards the majority unless they \
             are learners.",
        )
    } else if status.lacks_members() {
        Finding::risk("None of these endpoints leads, so members may be missing.")
    } else if asked == 1 {
        Finding::note("Only one member was asked, and the cluster may have more.")
    } else {
        return None;
    };
    let check =
        "`etcdctl endpoint status --endpoints=A,B,C` with all members works even without a leader.";
    Some(finding.check(check).on_field("ENDPOINT"))
}

fn learners(status: &Status) -> Option<Finding> {
    let learners = status.members.iter().filter(|member| member.is_learner);
    let list = some_of(learners.map(|learner| format!("{} is a learner", learner.name)))?;
    let finding = Finding::note("A learner has no vote until it is promoted.");
    Some(finding.because(list + ".").on_field("IS LEARNER"))
}

fn aliases(status: &Status) -> Option<Finding> {
    let alias = status.aliases.first()?;
    let member = status.members.iter().find(|member| member.id == alias.id)?;
    let head = format!("{} is the same member as {}.", alias.name, member.name);
    Some(Finding::note(head).on_field("ID"))
}

fn mixed_versions(status: &Status) -> Option<Finding> {
    let cells = status.members.iter().filter_map(|member| member.row.get("VERSION"));
    let versions: BTreeSet<String> = cells.map(Cell::brief).collect();
    if versions.len() < 2 {
        return None;
    }
    let head = format!("The members run different versions: {}.", some_of(versions)?);
    Some(Finding::note(head).on_field("VERSION"))
}

fn no_revisions(status: &Status) -> Option<Finding> {
    let has_all_revisions = status.members.iter().all(|member| member.revision().is_some());
    if has_all_revisions || status.members.len() < 2 {
        return None;
    }
    let head = "Whether the members’ data agrees is not judged: “-w json” adds the revisions.";
    Some(Finding::limit(head))
}

/// Says what the simulation takes over from the paste.
fn simulated_cluster(status: &Status) -> Option<Finding> {
    if status.lacks_members() {
        return None;
    }
    let servers = count(status.voters().min(MOST_LETTERED), "server");
    let head = format!("The run starts anew with {servers} and with check quorum, as in etcd.");
    Some(Finding::limit(head))
}
