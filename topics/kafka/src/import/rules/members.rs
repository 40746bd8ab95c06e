//! The rules about a group's members: who reads which partitions, and who reads none. Each public
//! function returns a finding, or `None` if it does not apply. A member's *load* is its number of
//! partitions.

use super::advice::{
    BUSY_OR_WAITING, adding_partitions, describe_group, describe_topic, second_run,
};
use super::{LARGE_LAG, MARKER_LAG, cells, named, runs, topics, with_lag};
use crate::import::columns::Column;
use crate::import::facts::{Group, Partition, by_topic, lag, readers, written};
use explainer::own_data::{Finding, Rank};
use explainer::words::{count, number, percent};
use link::shorten;
use std::collections::BTreeSet;

fn is_unread(row: &Partition) -> bool {
    row.has_reader_column && row.reader.is_none()
}

/// A finding about rows that nobody reads. It is a fault if records wait there.
fn waiting(head: String, causes: &str, rows: &[&Partition]) -> Finding {
    let rank =
        if rows.iter().any(|row| row.lag > Some(MARKER_LAG)) { Rank::Fault } else { Rank::Risk };
    let finding = Finding::new(rank, head)
        .lesson("kafka/crash.9")
        .on(cells(rows, &[Column::Partition, Column::Member, Column::Owner]));
    if rows.iter().all(|row| row.lag.is_none()) {
        return finding.because(causes);
    }
    let reason = format!("The lag there is {}. {causes}", number(lag(rows)));
    with_lag(finding.because(reason), rows)
}

pub fn shared_ids(group: &Group) -> Option<Finding> {
    let finding =
        Finding::risk("Rows with the same consumer id have different hosts or client ids.")
            .because(
                "The ids may be masked or cut off. These rows count as different consumers, and \
                 there may be more.",
            );
    Some(finding.on([group.now.shared_id?]))
}

pub fn is_rebalancing(group: &Group) -> Option<Finding> {
    let finding =
        Finding::fault("The group is rebalancing.").on([group.now.rebalance()?]).check(format!(
            "{} should say Stable within seconds: print it again when it is stable. If not, the \
             consumers’ logs show whether one keeps restarting or exceeds max.poll.interval.ms.",
            describe_group(group, " --state")
        ));
    let Some(rows) = group.rows_where(is_unread) else { return Some(finding) };

    let members = count(group.now.consumers(), "member");
    let unread = count(rows.len(), "partition");
    let has_lag = lag(&rows) > 0;
    let lag_clause =
        if has_lag { format!(", with a lag of {}", number(lag(&rows))) } else { String::new() };
    let finding =
        finding.because(format!("It lists {members}, and no consumer for {unread}{lag_clause}."));
    Some(if has_lag { with_lag(finding, &rows) } else { finding })
}

/// The group has no members, and its offsets do not move either.
pub fn has_none(group: &Group) -> Option<Finding> {
    if !group.now.has_no_members() || runs::commits_without_reader(group).is_some() {
        return None;
    }
    let rows = group.rows();
    let what = if rows.is_empty() { "anything".into() } else { topics(&rows) };
    let causes = "The consumers have stopped or were removed, or they use assign(), as Flink \
                  does, and are never listed.";
    let meaning =
        "If the offsets move, a client is reading. If not, the consumers’ logs show why they left.";
    let finding = waiting(format!("The group has no members to read {what}."), causes, &rows);
    Some(
        finding
            .on(group.now.state.or(group.now.message).map(|state| state.at))
            .check(second_run(group, meaning)),
    )
}

pub fn partitions_without_reader(group: &Group) -> Option<Finding> {
    if group.now.consumers() == 0 || group.now.rebalance().is_some() {
        return None;
    }
    let rows = group.rows_where(is_unread)?;

    let is_partly_read =
        |rows: &[&Partition]| rows.iter().any(|row| is_unread(row)) && !readers(rows).is_empty();
    let causes = if by_topic(&group.rows()).any(is_partly_read) {
        "Other partitions of the topic are assigned, so a handover may be under way, or the \
         members have old metadata."
    } else {
        "Its consumers are down, or the group no longer subscribes to it and only the old offsets \
         remain."
    };
    let check = format!(
        "{} shows which consumers are there now, and what each reads.",
        describe_group(group, " --members --verbose")
    );
    Some(waiting(format!("No member reads {}.", named(&rows)), causes, &rows).check(check))
}

/// Adds the causes of a `difference` between two members' numbers of partitions that the paste
/// leaves possible.
fn explain_assignment(finding: Finding, group: &Group, difference: u64) -> Finding {
    let names = group.history.keys().chain(group.now.assigned.keys()).map(|(topic, _)| topic);
    let topics = names.filter(|name| !name.is_empty()).collect::<BTreeSet<_>>().len() as u64;
    let finding = finding.lesson("kafka/group.3").check(format!(
        "{} shows the assignor, and whether the group is stable.",
        describe_group(group, " --state")
    ));
    if topics == 1 {
        return finding.because(
            "Kafka’s assignors divide a single topic evenly among its subscribers. So the \
             assignor may be a custom one, a rebalance unfinished, or the paste incomplete.",
        );
    }

    // Range gives a member at most one extra partition of each topic. With 0 topics, none is named.
    let is_too_large_for_range = topics > 0 && topics < difference;
    let has_other_assignor = group.now.strategy.as_ref().is_some_and(|name| name != "range");
    if is_too_large_for_range || has_other_assignor {
        return finding
            .because("The members may have different subscriptions, or a custom assignor.");
    }
    let reason =
        "The range assignor does that with several topics, and so do different subscriptions.";
    finding.because(reason).decision(
        "Whether to replace range by CooperativeStickyAssignor, or under KIP-848 by \
         group.remote.assignor=uniform.",
        "Joins that need co-partitioned topics break. In a classic group, a member with no \
         assignor in common with the others is refused: Java’s default list has this one from \
         3.0, but librdkafka clients must all stop first.",
        "https://kafka.apache.org/44/javadoc/org/apache/kafka/clients/consumer/CooperativeStickyAssignor.html",
    )
}

pub fn idle(group: &Group) -> Option<Finding> {
    let loads = group.loads();
    let consumers = group.now.consumers();
    let busy = loads.values().filter(|load| **load > 0).count() as u64;
    if loads.is_empty() || busy >= consumers || group.now.rebalance().is_some() {
        return None;
    }

    let head = format!(
        "The paste shows no partition for {} of {}.",
        number(consumers - busy),
        count(consumers, "consumer")
    );
    let finding = Finding::new(if busy == 0 { Rank::Fault } else { Rank::Note }, head)
        .lesson("kafka/group.6");
    let topic = describe_topic(group.rows().first().map_or("", |row| &row.topic));
    let finding = match *loads.values().max()? {
        0 => finding.check(format!(
            "With the consumers’ credentials, {topic} shows whether they can see their topic."
        )),
        1 => finding
            .because("Consumers beyond the number of partitions stand by, which does no harm.")
            .check(format!("{topic} shows how many partitions there are.")),
        most => explain_assignment(finding, group, most),
    };
    let idle_members =
        group.now.members.iter().filter(|(id, _)| loads.get(id.as_str()) == Some(&0));
    let finding = finding.on(idle_members.map(|(_, member)| member.at));
    Some(finding.on(group.now.member_count.map(|count| count.at)))
}

/// Every topic has only one reader, although the busiest consumer's topics could be shared.
pub fn whole_topics(group: &Group) -> Option<Finding> {
    let all = group.rows_where(|row| row.reader.is_some() && row.has_offsets)?;
    let (id, rows) = group.by_reader().into_iter().max_by_key(|(_, rows)| written(rows))?;
    let is_divisible =
        by_topic(&rows).any(|rows| rows.len() > 1) && readers(&all).len() > 1 && written(&all) > 0;
    let is_any_topic_shared = by_topic(&all).any(|rows| readers(rows).len() > 1);
    if !is_divisible || is_any_topic_shared || group.now.has_cut_ids {
        return None;
    }

    let share = percent(written(&rows) as f64 / written(&all) as f64);
    let finding = Finding::note("Each topic is wholly on one consumer.")
        .because(format!(
            "The partitions of “{}” got {share} of all records. The subscriptions may differ, or \
             a sticky assignor balances only the number of partitions.",
            shorten(id)
        ))
        .check(format!(
            "{} shows the assignor. With range or roundrobin, the subscriptions differ.",
            describe_group(group, " --state")
        ));
    Some(
        finding
            .lesson("kafka/group.3")
            .on(cells(&rows, &[Column::Member, Column::Owner, Column::End])),
    )
}

pub fn uneven_load(group: &Group) -> Option<Finding> {
    let loads = group.loads();
    let least = *loads.values().filter(|load| **load > 0).min()?;
    let most = *loads.values().max()?;
    if most - least <= 1 || group.now.has_cut_ids || group.now.rebalance().is_some() {
        return None;
    }
    let head = format!(
        "The partitions are divided unevenly: one consumer has {}, another {}.",
        number(most),
        number(least)
    );
    Some(explain_assignment(Finding::note(head).on_field("CONSUMER-ID"), group, most - least))
}

/// Says whether more consumers could help with a large lag, unless an offset is stuck.
pub fn room_for_more(group: &Group) -> Option<Finding> {
    if runs::standstill(group).is_some() {
        return None;
    }
    let rows = group.rows_where(|row| row.lag >= Some(LARGE_LAG) && row.reader.is_some())?;
    let loads = group.loads();
    let most = *readers(&rows).iter().filter_map(|id| loads.get(id)).max()?;

    let finding = if most == 1 {
        let finding = Finding::note("More consumers alone will not help.");
        adding_partitions(
            finding
                .because("Each partition that lags already has one to itself.")
                .check(BUSY_OR_WAITING),
        )
    } else if rows.len() > readers(&rows).len() && !group.now.has_cut_ids {
        Finding::note("More consumers could share the work.")
            .because(format!(
                "A consumer that lags reads {}. Sharing helps only if it is busy, and each join \
                 causes a rebalance.",
                count(most, "partition")
            ))
            .check(BUSY_OR_WAITING)
    } else {
        return None;
    };
    Some(finding.on(cells(&rows, &[Column::Member, Column::Owner])))
}

pub fn without_offsets(group: &Group) -> Option<Finding> {
    if !group.history.is_empty() {
        return None;
    }
    let finding = Finding::note("The paste has no offsets, so the lag is unknown.");
    Some(finding.check(format!("{} prints them.", describe_group(group, ""))))
}
