//! The rules about Raft in an etcd cluster: whether it has one leader, which members do not keep up
//! with it, and how many more may fail. Each returns a finding if it applies.

use super::names;
use crate::import::member::Member;
use crate::import::status::Status;
use explainer::own_data::{Finding, Rank};
use explainer::words::{count, entries};
use parsers::named_rows::{Cell, some_of};

const COMPARE_LISTS: &str = "`etcdctl member list` at each endpoint shows whether they know each \
                             other. From 3.5, it fails on a member that is cut off, whose log \
                             says why.";
const CHECK_HEALTH: &str = "`etcdctl endpoint status` on each member’s own host, and its log, \
                            tell a stopped process from a network or certificate problem.";

pub fn separate_clusters(status: &Status) -> Option<Finding> {
    let (first, second) = status.members_of_different_clusters()?;
    // Without cluster ids, two leaders in different terms are only strong evidence.
    let is_only_likely = first.term.value != second.term.value && !first.row.has("cluster_id");
    let (verdict, reason) = if first.shares_id_with(second) {
        (
            "have the same id, but different states",
            "They may be separate clusters with the same settings, or one member at different \
             times.",
        )
    } else if is_only_likely {
        (
            "seem to lead separate clusters",
            "Each has followers, and their indexes are far apart, as after a restore of only some \
             members. Separate clusters never heal. With “-w json”, the status shows each \
             cluster_id.",
        )
    } else {
        (
            "belong to different clusters",
            "One cluster has one id, and at most one leader in a term. Clusters cannot be merged: \
             a server that joins the other one loses its data.",
        )
    };
    let head = format!("{} and {} {verdict}.", first.name, second.name);
    let finding = Finding::fault(head).because(reason).check(COMPARE_LISTS);
    Some(finding.on_field("IS LEADER").on_field("cluster_id"))
}

pub fn no_leader(status: &Status) -> Option<Finding> {
    if status.leader().is_some() {
        return None;
    }
    let leaderless = names(status.members.iter().filter(|member| member.knows_no_leader))?;
    let finding = Finding::fault("Without a leader, these servers accept no writes.")
        .because(format!("No leader is known to {leaderless}."))
        .check(CHECK_HEALTH)
        .decision(
            "Whether to restore from a snapshot, if a majority is lost for good.",
            "Later writes are lost, so copy the survivors’ data first. Revisions go back, which \
             misleads watchers such as Kubernetes. A majority that returns needs no restore.",
            "https://etcd.io/docs/v3.5/op-guide/recovery/",
        );
    Some(finding.on_field("ERRORS").on_field("RAFT TERM"))
}

pub fn silent_members(status: &Status) -> Option<Finding> {
    let endpoints = some_of(status.silent.iter().map(Cell::brief))?;
    let finding = Finding::fault(format!("{endpoints} did not answer."))
        .because("A silent member is counted as a voter.")
        .check(CHECK_HEALTH)
        .lesson("raft/failures.1");
    Some(finding.on(status.silent.iter().map(|endpoint| endpoint.at)))
}

pub fn cut_off_members(status: &Status) -> Option<Finding> {
    if !status.is_one_cluster() {
        return None;
    }
    let leader = status.leader()?;
    let cut_off = status.members.iter().filter(|member| status.is_cut_off(member));
    let states = some_of(cut_off.clone().map(describe_cut_off))?;
    let finding = Finding::fault("Not every member follows the leader.")
        .because(format!("{} leads in term {}, but {states}.", leader.name, leader.term.value))
        .check(COMPARE_LISTS);
    Some(finding.quoting(leader.term.at).on(cut_off.map(|member| member.term.at)))
}

fn describe_cut_off(member: &Member) -> String {
    let name = &member.name;
    let term = member.term.value;
    if member.is_leader {
        format!("{name} still acts as the leader of term {term}")
    } else if member.knows_no_leader {
        format!("{name} knows no leader")
    } else {
        format!("{name} is in term {term}")
    }
}

pub fn members_ahead_of_leader(status: &Status) -> Option<Finding> {
    if !status.is_one_cluster() {
        return None;
    }
    let leader_index = status.leader()?.committed.value;
    let ahead = names(status.members.iter().filter(|member| member.is_far_ahead_of(leader_index)))?;
    let head = format!("The leader’s index is far below that of {ahead}.");
    let reason = "They were asked at different times, are separate clusters, or the leader has \
                  been replaced.";
    Some(Finding::fault(head).because(reason).check(COMPARE_LISTS).on_field("RAFT INDEX"))
}

pub fn lagging_members(status: &Status) -> Option<Finding> {
    if !status.is_one_cluster() {
        return None;
    }
    let front = status.most_advanced()?;
    let index = front.committed.value;
    let mut behind: Vec<&Member> =
        status.members.iter().filter(|member| member.applied.value < index).collect();
    behind.sort_by_key(|member| member.applied.value);
    let slowest = behind.first()?;

    let has_several_runs = !status.previous_run.is_empty();
    let finding = if front.is_far_ahead_of(slowest.applied.value) {
        behind.retain(|member| front.is_far_ahead_of(member.applied.value));
        Finding::fault("A member is far behind, so its data is stale.")
    } else if has_several_runs || behind.iter().all(|member| status.is_cut_off(member)) {
        // `changes_between_runs` or `cut_off_members` has better evidence on these members.
        return None;
    } else {
        Finding::note("The indexes differ a little, which writes in progress can explain.")
    };

    let lags = some_of(behind.iter().map(|member| describe_lag(member, index)))?;
    let check = "A second `etcdctl endpoint status --cluster` shows whether the gap closes. If \
                 not, the member’s log tells a slow disk from a network problem.";
    let applied_cells = behind.iter().map(|member| member.applied.at);
    Some(finding.because(lags + ".").check(check).on(applied_cells))
}

/// Says how far a member is behind `index`, and whether it mainly lacks the entries or has only not
/// applied them.
fn describe_lag(member: &Member, index: u64) -> String {
    let not_applied = index - member.applied.value;
    let not_committed = index.saturating_sub(member.committed.value);
    let has_most_entries = not_committed <= not_applied / 2;
    let verb = if has_most_entries { "has not yet applied" } else { "lags by" };
    format!("{} {verb} {}", member.name, entries(not_applied))
}

pub fn failed_health_check(status: &Status) -> Option<Finding> {
    if status.failed_checks.is_empty() {
        return None;
    }
    let finding = Finding::fault("The health check has failed, so do not count on every member.")
        .because("A member can tell its status alone, but needs a majority to pass that check.");
    Some(finding.check(CHECK_HEALTH).on(status.failed_checks.clone()))
}

/// Compares the last two runs of the command, if the paste has several.
pub fn changes_between_runs(status: &Status) -> Option<Finding> {
    // Each member that has answered in both runs, as it was before and as it is now.
    let in_both_runs = status.members.iter().filter_map(|now| {
        let before = status.previous_run.iter().find(|before| before.is_same_endpoint(now))?;
        Some((before, now))
    });
    let (front_before, front_now) =
        in_both_runs.clone().max_by_key(|(_, now)| (now.is_leader, now.committed.value))?;

    let stuck = in_both_runs.filter(|(before, now)| {
        let had_work = before.applied.value < front_before.committed.value;
        had_work && now.applied.value == before.applied.value
    });
    let old_term = front_before.term.value;
    let new_term = front_now.term.value;
    let check_logs = "The members’ logs name slow disk writes and peers that they cannot reach.";
    let finding = if let Some(stuck) = names(stuck.map(|(_, now)| now)) {
        Finding::risk("A member is not catching up.")
            .because(format!("Between the runs, {stuck} applied nothing."))
            .check(check_logs)
    } else if new_term > old_term {
        let head = format!("Between the runs, the term rose from {old_term} to {new_term}.");
        let reason = "Each term is an election. The usual causes are restarts, a slow disk and a \
                      slow network.";
        Finding::risk(head).because(reason).check(check_logs)
    } else {
        Finding::note("The paste has several runs, and the last one is judged.")
    };
    Some(finding.on([front_before.term.at, front_now.term.at]).on_field("RAFT APPLIED INDEX"))
}

/// Says who leads, and how many servers may fail before the majority is lost.
pub fn fault_tolerance(status: &Status) -> Option<Finding> {
    if !status.is_one_cluster() {
        return None;
    }
    let front = status.most_advanced()?;
    let who_leads = match status.leader() {
        Some(leader) => format!("{} leads in term {}.", leader.name, leader.term.value),
        None => format!("None that answered leads, and the highest term is {}.", front.term.value),
    };

    let voters = status.voters();
    let majority = voters / 2 + 1;
    let is_working = |member: &&Member| !member.is_learner && !status.is_cut_off(member);
    let working = status.members.iter().filter(is_working).count();

    // Good news about the majority would mislead if something else is wrong.
    let is_good_news = working == voters || working > majority;
    if is_good_news && status.is_in_doubt() {
        return Some(Finding::note(who_leads).quoting(front.term.at));
    }

    let (rank, outlook) = outlook(status, working, majority);
    let mut finding =
        Finding::new(rank, format!("A majority is {majority} of {voters}, {outlook}."));
    if working < majority {
        finding = finding.check(CHECK_HEALTH);
    }

    let all_have_applied =
        status.members.iter().all(|member| member.applied.value == front.committed.value);
    let mut reason = who_leads;
    if voters > 1 && working == voters && all_have_applied {
        reason += " No server lags.";
    }
    Some(finding.because(reason).quoting(front.term.at))
}

/// How serious it is that `working` voters follow the leader, and the end of the sentence “A
/// majority is 2 of 3, …”.
fn outlook(status: &Status, working: usize, majority: usize) -> (Rank, String) {
    let all_work = working == status.voters();
    match working.checked_sub(majority) {
        None if status.leader().is_some() => (
            Rank::Risk,
            format!("and only {working} can be seen, but a leader that lasts has a majority"),
        ),
        None => (
            Rank::Fault,
            format!("but only {working} can be counted on: too few to commit anything"),
        ),
        Some(0) if all_work => (Rank::Note, "so no server may fail".into()),
        Some(0) => (
            Rank::Risk,
            format!("and only {working} can be counted on, so no further server may fail"),
        ),
        Some(spare) if all_work => {
            (Rank::Note, format!("so {} may fail if these are all members", count(spare, "server")))
        }
        Some(spare) => (
            Rank::Note,
            format!(
                "and {working} can be counted on, so {spare} more may fail if these are all \
                 members"
            ),
        ),
    }
}
