//! Tells the user the limits of an analysis: what the paste cannot show, and what the simulation
//! leaves out or assumes.

use super::assemble::{Played, assignor};
use super::described::GroupState;
use super::facts::{Group, by_topic};
use super::rules::topics;
use crate::Settings;
use explainer::own_data::Finding;
use explainer::words::{count, listed};
use link::shorten;
use parsers::configuration::Configuration;

/// The texts whose conditions are true.
pub fn those_that_hold<'a>(texts: &[(bool, &'a str)]) -> Vec<&'a str> {
    texts.iter().filter(|(holds, _)| *holds).map(|(_, text)| *text).collect()
}

pub fn of_paste(group: &Group) -> Vec<Finding> {
    let rows = group.rows();
    let now = &group.now;
    // Partitions are numbered from 0, so a number beyond the count of rows shows a gap.
    let with_gaps =
        by_topic(&rows).filter(|rows| rows.iter().any(|row| row.number as usize >= rows.len()));
    let with_gaps: Vec<_> = with_gaps.flatten().copied().collect();
    let gaps = format!("The other partitions of {} are not in the paste.", topics(&with_gaps));
    let hides_readers = now.members.is_empty() && rows.iter().any(|row| !row.has_reader_column);
    let lacks_topics = rows.is_empty() && now.assigned.keys().any(|(topic, _)| topic.is_empty());

    let limits = those_that_hold(&[
        (
            group.runs() > 1,
            "The tables carry no times, so we cannot say how fast the lag changes. A repeated \
             partition counts as a later run, which is wrong if two names were masked alike.",
        ),
        (!with_gaps.is_empty(), &gaps),
        (hides_readers, "The paste does not say who reads."),
        (now.has_cut_ids, "Member ids are cut off, so there may be more members than it seems."),
        (lacks_topics, "The listing of members has no topics: Kafka 3.7 to 3.9 do not print them."),
        (
            now.omits_members,
            "The listing of members is left out: it lacks a consumer, so it is incomplete or of \
             another moment.",
        ),
    ]);
    limits.into_iter().map(Finding::limit).collect()
}

pub fn of_simulation(
    group: &Group,
    played: &Played,
    configuration: &Configuration<Settings>,
) -> Vec<Finding> {
    let left_out = played.left_out.iter().filter(|(number, _)| *number > 0);
    let left_out: Vec<_> = left_out.map(|(number, what)| count(*number, what)).collect();
    let omitted = format!("The simulation leaves out {}.", listed(&left_out));

    let first = &group.first;
    let differing = first.partitions.iter().filter(|(key, row)| {
        row.has_reader_column
            && first.assigned.get(key).is_some_and(|id| Some(&id.value) != row.reader.as_ref())
    });
    let differing = differing.count();
    let differs = format!(
        "The listing of members has another consumer for {}: the one beside the offsets counts.",
        count(differing, "partition")
    );

    let unless =
        if configuration.taken_count() == 0 { "" } else { ", unless your settings state them" };
    let assumes =
        format!("The simulation uses its own values for {}{unless}.", assumed(group, played));

    let limits = those_that_hold(&[
        (group.runs() > 1 || first.omits_table, "The simulation starts from the first listing."),
        (differing > 0, &differs),
        (!left_out.is_empty(), &omitted),
        (true, &assumes),
        (
            true,
            "A link to it has the names of the group, its topics and its clients, but no host \
             names.",
        ),
    ]);
    vec![Finding::limit(limits.join(" "))]
}

/// Lists what the simulation has to make up.
fn assumed(group: &Group, played: &Played) -> String {
    let described = &played.group;
    let closest = assignor(described);
    let substitute = match described.strategy.as_ref().zip(closest) {
        Some((pasted, (simulated, _))) => {
            format!("the assignor ({simulated} for “{}”)", shorten(pasted))
        }
        None => "the assignor".into(),
    };
    let partitions = || described.topics.iter().flat_map(|topic| &topic.partitions);
    let has_members = !described.members.is_empty();
    listed(&those_that_hold(&[
        (closest.is_none_or(|(_, is_exact)| !is_exact), &substitute),
        (group.history.is_empty(), "offsets"),
        (!has_members && described.state != Some(GroupState::Empty), "consumers"),
        (
            has_members && partitions().all(|partition| partition.owner.is_none()),
            "who reads which partition",
        ),
        (has_members && described.topics.len() > 1, "subscriptions"),
        (partitions().any(|partition| partition.replicas.is_empty()), "brokers"),
        (true, "record rates, processing times"),
        (true, "timeouts"),
    ]))
}
