//! People paste this status because writes fail, a member is out of step, or the databases differ
//! in size.

use super::member::Member;
use super::status::Status;
use cluster::MOST_LETTERED;
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{bytes, count, entries, number};
use parsers::named_rows::{Cell, some_of};
use std::collections::BTreeSet;

pub const RULES: &[Rule<Status>] = &[
    separate_clusters,
    |status| alarm(status, "CORRUPT", "reads and writes").map(decide_on_damage),
    |status| alarm(status, "NOSPACE", "writes, except deletions").map(decide_on_space),
    no_leader,
    data_differs,
    silent,
    cut_off,
    ahead_of_leader,
    lag,
    failed_check,
    other_errors,
    nearly_full,
    sizes_differ,
    not_all_asked,
    between_runs,
    majority,
    free_space,
    learners,
    aliases,
    versions,
    no_revisions,
    about_run,
];

const DEFAULT_QUOTA_BYTES: u64 = 2 << 30;
const NEARLY_FULL: f64 = 0.9;
/// Sizes that differ by less than this count as alike.
const NOTABLE_BYTES: u64 = 10_000_000;
/// A member reads its revision and its index at slightly different moments, so writes can explain a
/// gap up to this.
const SMALL_GAP: u64 = 10;
const COMPARE_LISTS: &str = "`etcdctl member list` at each endpoint shows whether they know each \
                             other. From 3.5, it fails on a member that is cut off, whose log \
                             says why.";
const CHECK_HEALTH: &str = "`etcdctl endpoint status` on each member’s own host, and its log, \
                            tell a stopped process from a network or certificate problem.";
const CHECK_USE: &str = "`etcdctl endpoint status --cluster -w json` shows dbSizeInUse (from etcd \
                         3.4). The rest of dbSize is free space.";

fn decide_on_damage(finding: Finding) -> Finding {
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

fn decide_on_space(finding: Finding) -> Finding {
    finding.check(CHECK_USE).decision(
        "Whether to compact and defragment after a snapshot, or to raise the quota. An alarm \
         stays until it is disarmed.",
        "Compaction deletes old revisions for good. Defragmenting needs disk space for a copy. \
         Like a restart, it stops the member, so the others must form a majority.",
        "https://etcd.io/docs/v3.5/op-guide/maintenance/",
    )
}

fn names<'a>(members: impl Iterator<Item = &'a Member>) -> Option<String> {
    some_of(members.map(|member| member.name.clone()))
}

fn separate_clusters(status: &Status) -> Option<Finding> {
    let (one, other) = status.strangers()?;
    let (verdict, reason) = if one.id.is_some() && one.id == other.id {
        (
            "have the same id, but different states",
            "They may be separate clusters with the same settings, or one member at different \
             times.",
        )
    } else if one.term.value != other.term.value && !one.row.has("cluster_id") {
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
    let finding =
        Finding::fault(format!("{} and {} {verdict}.", one.name, other.name)).because(reason);
    Some(finding.check(COMPARE_LISTS).on_field("IS LEADER").on_field("cluster_id"))
}

fn alarm(status: &Status, name: &str, effect: &str) -> Option<Finding> {
    let raised = status.errors.iter().find(|error| error.text.contains(name))?;
    let words = status.errors.iter().flat_map(|error| error.text.split([' ', ',']));
    let ids: BTreeSet<_> =
        words.filter_map(|word| word.strip_prefix("memberID:")?.parse::<u64>().ok()).collect();
    let named =
        names(status.members.iter().filter(|member| member.id.is_some_and(|id| ids.contains(&id))));
    let finding =
        Finding::fault(format!("The alarm {name} makes the whole cluster refuse {effect}."))
            .because(named.map(|named| format!("The alarm names {named}.")).unwrap_or_default());
    Some(finding.on([raised.at]))
}

fn no_leader(status: &Status) -> Option<Finding> {
    let lost = names(
        status.members.iter().filter(|member| member.knows_no_leader && status.leader().is_none()),
    )?;
    let finding = Finding::fault("Without a leader, these servers accept no writes.")
        .because(format!("No leader is known to {lost}."))
        .check(CHECK_HEALTH)
        .decision(
            "Whether to restore from a snapshot, if a majority is lost for good.",
            "Later writes are lost, so copy the survivors’ data first. Revisions go back, which \
             misleads watchers such as Kubernetes. A majority that returns needs no restore.",
            "https://etcd.io/docs/v3.5/op-guide/recovery/",
        );
    Some(finding.on_field("ERRORS").on_field("RAFT TERM"))
}

fn data_differs(status: &Status) -> Option<Finding> {
    let (gap, lower, higher) = status.revision_gap()?;
    let low = lower.revision()?;
    let high = higher.revision()?;
    let is_sure = gap > SMALL_GAP && lower.row.has("RAFT APPLIED INDEX");
    let (rank, verb) = if is_sure { (Rank::Fault, "differs") } else { (Rank::Risk, "may differ") };
    let [one, other] = [(lower, low), (higher, high)]
        .map(|(it, at)| format!("{} has revision {}", it.name, number(at.value)));
    let finding = Finding::new(rank, format!("The members’ data {verb}.")).because(format!(
        "{one} and {other}, which the log does not explain. Reads depend on who answers."
    ));
    Some(decide_on_damage(finding).quoting(low.at).quoting(high.at))
}

fn silent(status: &Status) -> Option<Finding> {
    let finding = Finding::fault(format!(
        "{} did not answer.",
        some_of(status.silent.iter().map(Cell::brief))?
    ))
    .because("A silent member is counted as a voter.")
    .check(CHECK_HEALTH)
    .lesson("raft/failures.1");
    Some(finding.on(status.silent.iter().map(|endpoint| endpoint.at)))
}

fn cut_off(status: &Status) -> Option<Finding> {
    let leader = status.leader().filter(|_| status.strangers().is_none())?;
    let members = status.members.iter().filter(|member| status.is_cut_off(member));
    let states = some_of(members.clone().map(
        |Member { name, term, is_leader, knows_no_leader, .. }| match (is_leader, knows_no_leader) {
            (true, _) => format!("{name} still acts as the leader of term {}", term.value),
            (_, true) => format!("{name} knows no leader"),
            _ => format!("{name} is in term {}", term.value),
        },
    ))?;
    let finding = Finding::fault("Not every member follows the leader.")
        .because(format!("{} leads in term {}, but {states}.", leader.name, leader.term.value))
        .check(COMPARE_LISTS);
    Some(finding.quoting(leader.term.at).on(members.map(|member| member.term.at)))
}

fn ahead_of_leader(status: &Status) -> Option<Finding> {
    let leader = status.leader().filter(|_| status.strangers().is_none())?;
    let ahead = names(
        status.members.iter().filter(|member| member.is_far_ahead_of(leader.committed.value)),
    )?;
    let finding = Finding::fault(format!("The leader’s index is far below that of {ahead}."))
        .because(
            "They were asked at different times, are separate clusters, or the leader has been \
             replaced.",
        );
    Some(finding.check(COMPARE_LISTS).on_field("RAFT INDEX"))
}

fn lag(status: &Status) -> Option<Finding> {
    let newest = status.newest().filter(|_| status.strangers().is_none())?;
    let index = newest.committed.value;
    let mut behind: Vec<_> =
        status.members.iter().filter(|member| member.applied.value < index).collect();
    behind.sort_by_key(|member| member.applied.value);
    let finding = if newest.is_far_ahead_of(behind.first()?.applied.value) {
        behind.retain(|member| newest.is_far_ahead_of(member.applied.value));
        Finding::fault("A member is far behind, so its data is stale.")
    } else if !status.earlier.is_empty() || behind.iter().all(|member| status.is_cut_off(member)) {
        // Another rule has better evidence on these members.
        return None;
    } else {
        Finding::note("The indexes differ a little, which writes in progress can explain.")
    };
    let lags = some_of(behind.iter().map(|member| {
        let lag = index - member.applied.value;
        let has_most = index.saturating_sub(member.committed.value) <= lag / 2;
        format!(
            "{} {} {}",
            member.name,
            if has_most { "has not yet applied" } else { "lags by" },
            entries(lag)
        )
    }))?;
    let check = "A second `etcdctl endpoint status --cluster` shows whether the gap closes. If \
                 not, the member’s log tells a slow disk from a network problem.";
    Some(finding.because(lags + ".").check(check).on(behind.iter().map(|it| it.applied.at)))
}

fn failed_check(status: &Status) -> Option<Finding> {
    let finding = Finding::fault("The health check has failed, so do not count on every member.")
        .because("A member can tell its status alone, but needs a majority to pass that check.");
    (!status.failed_checks.is_empty())
        .then(|| finding.check(CHECK_HEALTH).on(status.failed_checks.clone()))
}

fn other_errors(status: &Status) -> Option<Finding> {
    let is_judged = |error: &Cell| {
        ["NOSPACE", "CORRUPT", "no leader", "memberID:"].iter().any(|it| error.text.contains(it))
    };
    let error = status.errors.iter().find(|error| !is_judged(error))?;
    Some(Finding::risk(format!("A member reports “{}”.", error.brief())).on([error.at]))
}

fn nearly_full(status: &Status) -> Option<Finding> {
    let member = status
        .members
        .iter()
        .max_by_key(|member| member.bytes("DB SIZE").map(|size| size.value))?;
    let own = member.bytes("QUOTA").map(|quota| quota.value).filter(|quota| *quota > 0);
    let quota = own.unwrap_or(DEFAULT_QUOTA_BYTES);
    let size =
        member.bytes("DB SIZE").filter(|size| size.value as f64 >= NEARLY_FULL * quota as f64)?;
    let whose = if own.is_some() { "Its quota" } else { "Unless you have raised it, the quota" };
    let finding =
        Finding::risk(format!("The database of {} has {}.", member.name, bytes(size.value)))
            .because(format!("{whose} is {}, at which the cluster refuses writes.", bytes(quota)));
    let has_alarm = status.errors.iter().any(|error| error.text.contains("NOSPACE"));
    let finding = if has_alarm { finding } else { decide_on_space(finding) };
    Some(finding.quoting(size.at))
}

fn sizes_differ(status: &Status) -> Option<Finding> {
    let sizes = status.members.iter().filter_map(|member| member.bytes("DB SIZE"));
    let least = sizes.clone().min_by_key(|size| size.value)?;
    let most = sizes.max_by_key(|size| size.value)?;
    let finding = Finding::risk(format!(
        "The databases have from {} to {}.",
        bytes(least.value),
        bytes(most.value)
    ))
    .because("Each file shrinks only when its own member is defragmented.")
    .check(CHECK_USE);
    (most.value - least.value > NOTABLE_BYTES.max(least.value / 4))
        .then(|| finding.quoting(least.at).quoting(most.at))
}

fn free_space(status: &Status) -> Option<Finding> {
    let sizes = status
        .members
        .iter()
        .filter_map(|it| Some((it.bytes("DB SIZE")?.value, it.bytes("IN USE")?)));
    let (size, used) = sizes
        .filter(|(size, used)| *size > NOTABLE_BYTES && used.value < size / 2)
        .max_by_key(|it| it.0)?;
    let finding = Finding::note(format!(
        "A database uses only {} of its {}.",
        bytes(used.value),
        bytes(size)
    ));
    Some(
        finding
            .because("etcd reuses the free space, but the quota applies to the whole file.")
            .quoting(used.at),
    )
}

fn not_all_asked(status: &Status) -> Option<Finding> {
    let listed = status.listed.len();
    let asked = status.members.len() + status.silent.len();
    let finding = if listed > asked {
        Finding::risk(format!(
            "The cluster lists {listed} members, but the status covers only {asked}."
        ))
        .because(
            "The others may be down or not started, and count towards the majority unless they \
             are learners.",
        )
    } else if status.lacks_members() {
        Finding::risk("None of these endpoints leads, so members may be missing.")
    } else {
        (asked == 1)
            .then(|| Finding::note("Only one member was asked, and the cluster may have more."))?
    };
    Some(
        finding
            .check(
                "`etcdctl endpoint status --endpoints=A,B,C` with all members works even without \
                 a leader.",
            )
            .on_field("ENDPOINT"),
    )
}

fn between_runs(status: &Status) -> Option<Finding> {
    let pairs = status
        .members
        .iter()
        .filter_map(|now| Some((status.earlier.iter().find(|it| it.is_same_endpoint(now))?, now)));
    let (before, now) =
        pairs.clone().max_by_key(|(_, now)| (now.is_leader, now.committed.value))?;
    let is_stuck = |old: &Member, new: &Member| {
        old.applied.value == new.applied.value && new.applied.value < before.committed.value
    };
    let finding = if let Some(stuck) =
        names(pairs.filter(|(old, new)| is_stuck(old, new)).map(|(_, new)| new))
    {
        Finding::risk("A member is not catching up.")
            .because(format!("Between the runs, {stuck} applied nothing."))
    } else if now.term.value > before.term.value {
        Finding::risk(format!(
            "Between the runs, the term rose from {} to {}.",
            before.term.value, now.term.value
        ))
        .because(
            "Each term is an election. The usual causes are restarts, a slow disk and a slow \
             network.",
        )
    } else {
        Finding::note("The paste has several runs, and the last one is judged.")
    };
    let finding = if finding.rank == Rank::Risk {
        finding.check("The members’ logs name slow disk writes and peers that they cannot reach.")
    } else {
        finding
    };
    Some(finding.on([before.term.at, now.term.at]).on_field("RAFT APPLIED INDEX"))
}

fn majority(status: &Status) -> Option<Finding> {
    let voters = status.voters();
    let newest = status.newest().filter(|_| status.strangers().is_none())?;
    let working = status
        .members
        .iter()
        .filter(|member| !member.is_learner && !status.is_cut_off(member))
        .count();
    let role = match status.leader() {
        Some(leader) => format!("{} leads in term {}.", leader.name, leader.term.value),
        None => format!("None that answered leads, and the highest term is {}.", newest.term.value),
    };
    let majority = voters / 2 + 1;
    let (rank, outlook) = match working.checked_sub(majority) {
        _ if working == voters && status.is_in_doubt() => {
            return Some(Finding::note(role).quoting(newest.term.at));
        }
        None if status.leader().is_some() => (
            Rank::Risk,
            format!("and only {working} can be seen, but a leader that lasts has a majority"),
        ),
        None => (
            Rank::Fault,
            format!("but only {working} can be counted on: too few to commit anything"),
        ),
        Some(0) if working == voters => (Rank::Note, "so no server may fail".into()),
        Some(0) => (
            Rank::Risk,
            format!("and only {working} can be counted on, so no further server may fail"),
        ),
        Some(_) if status.is_in_doubt() => {
            return Some(Finding::note(role).quoting(newest.term.at));
        }
        Some(spare) if working == voters => {
            (Rank::Note, format!("so {} may fail if these are all members", count(spare, "server")))
        }
        Some(spare) => (
            Rank::Note,
            format!(
                "and {working} can be counted on, so {spare} more may fail if these are all \
                 members"
            ),
        ),
    };
    let is_level = voters > 1
        && working == voters
        && status.members.iter().all(|it| it.applied.value == newest.committed.value);
    let finding = Finding::new(rank, format!("A majority is {majority} of {voters}, {outlook}."));
    let finding = if working < majority { finding.check(CHECK_HEALTH) } else { finding };
    Some(
        finding
            .because(role + if is_level { " No server lags." } else { "" })
            .quoting(newest.term.at),
    )
}

fn learners(status: &Status) -> Option<Finding> {
    let learners = some_of(
        status
            .members
            .iter()
            .filter(|it| it.is_learner)
            .map(|it| format!("{} is a learner", it.name)),
    )?;
    Some(
        Finding::note("A learner has no vote until it is promoted.")
            .because(learners + ".")
            .on_field("IS LEARNER"),
    )
}

fn aliases(status: &Status) -> Option<Finding> {
    let alias = status.aliases.first()?;
    let member = status.members.iter().find(|member| member.id == alias.id)?;
    Some(
        Finding::note(format!("{} is the same member as {}.", alias.name, member.name))
            .on_field("ID"),
    )
}

fn versions(status: &Status) -> Option<Finding> {
    let all: BTreeSet<_> =
        status.members.iter().filter_map(|it| it.row.get("VERSION")).map(Cell::brief).collect();
    let versions = some_of(Some(all).filter(|all| all.len() > 1)?)?;
    Some(
        Finding::note(format!("The members run different versions: {versions}."))
            .on_field("VERSION"),
    )
}

fn no_revisions(status: &Status) -> Option<Finding> {
    let is_unknown =
        status.members.len() > 1 && status.members.iter().any(|member| member.revision().is_none());
    is_unknown.then(|| {
        Finding::limit(
            "Whether the members’ data agrees is not judged: “-w json” adds the revisions.",
        )
    })
}

fn about_run(status: &Status) -> Option<Finding> {
    let servers = count(status.voters().min(MOST_LETTERED), "server");
    (!status.lacks_members()).then(|| {
        Finding::limit(format!(
            "The run starts anew with {servers} and with check quorum, as in etcd."
        ))
    })
}
