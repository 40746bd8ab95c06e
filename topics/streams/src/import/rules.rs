//! The findings about a pasted log: which watermark lag it needs, and what else its delays show.
//!
//! The lag is how long a stream job waits for events that are out of order. Each rule returns a
//! finding if it applies; `on` and `on_field` say which parts of the paste to highlight.

use super::analysis::{Log, lag_for_any_tie_order, percentile};
use super::{HOUR_MS, length};
use crate::model::SECOND_MS;
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, number};

pub const RULES: &[Rule<Log>] =
    &[clock_ahead, time_zone, growing_delay, needed_lag, tied_arrivals, left_out, usual_delay];

fn clock_ahead(log: &Log) -> Option<Finding> {
    let least = log.delays.iter().min().filter(|delay| **delay < 0)?;
    let early: Vec<_> = (log.delays.iter().zip(&log.cells))
        .filter(|(delay, _)| **delay < 0)
        .map(|(_, cell)| *cell)
        .collect();
    let head = format!(
        "For {}, the clock was ahead, by up to {}.",
        count(early.len(), "event"),
        length(-least)
    );
    let finding = Finding::risk(head)
        .because("That lifts the watermark too early, so other events seem late.");
    Some(
        finding.check("A paste without these events shows the lag that the others need.").on(early),
    )
}

/// If every event takes half an hour or more, the two fields may be in different time zones.
fn time_zone(log: &Log) -> Option<Finding> {
    let least = log.delays.iter().min().filter(|delay| **delay >= HOUR_MS / 2)?;
    let finding = Finding::risk(format!("Even the quickest event takes {}.", length(*least)));
    Some(
        finding
            .check("Compare the time zones of both fields.")
            .on_field("happened")
            .on_field("arrived"),
    )
}

/// Compares the delays in the first third of the log with those in the last third.
fn growing_delay(log: &Log) -> Option<Finding> {
    let third = log.delays.len() / 3;
    if third == 0 {
        return None;
    }

    let last_third = log.delays.len() - third;
    let usual_at_first = percentile(&log.delays[..third], 50).max(0);
    let short_at_last = percentile(&log.delays[last_third..], 10);
    let has_grown = short_at_last > 2 * usual_at_first + 5 * SECOND_MS;
    let exceeds_disorder = short_at_last - usual_at_first > 2 * log.behind[log.worst()];
    if !has_grown || !exceeds_disorder {
        return None;
    }

    let from = length(usual_at_first);
    let to = length(short_at_last);
    let finding = Finding::risk("The pipeline is falling behind.")
        .because(format!("The delay grows from about {from} to {to} or more."))
        .check("A watermark lag does not cure that: look for the stage that cannot keep up.");
    Some(finding.on(log.cells[last_third..].iter().copied()))
}

fn needed_lag(log: &Log) -> Option<Finding> {
    let all = number(log.behind.len());
    let overtaken = log.behind.iter().filter(|behind| **behind > 0).count();
    if overtaken == 0 {
        let head = format!("These {all} events arrived in order, so they need no watermark lag.");
        let check = "If a window does not close, look for a silent partition: only newer events \
                     move the watermark.";
        return Some(
            Finding::note(head)
                .because("Other hours may differ.")
                .check(check)
                .on_field("happened"),
        );
    }

    let [nearly_all, most] = [99, 100].map(|percent| percentile(&log.behind, percent));
    let shorter = if nearly_all < most {
        format!(" A lag of {} keeps at least 99%.", length(nearly_all))
    } else {
        String::new()
    };
    let finding =
        Finding::risk(format!("Of your {all} events, {} arrived out of order.", number(overtaken)))
            .because(format!(
                "Read as one partition, a watermark lag of {} keeps them all.{shorter}",
                length(most)
            ))
            .label(log.cells[log.worst()], format!("{} behind", length(most)));
    let out_of_order = log.behind.iter().zip(&log.cells).filter(|(behind, _)| **behind > 0);
    Some(finding.on(out_of_order.map(|(_, cell)| *cell)))
}

/// Warns if events with the same arrival time would need a longer lag in another order.
fn tied_arrivals(log: &Log) -> Option<Finding> {
    let lag = lag_for_any_tie_order(&log.events);
    if lag <= log.behind[log.worst()] {
        return None;
    }
    let reason = format!(
        "They were taken in the log’s order. In another, they need a lag of up to {}.",
        length(lag)
    );
    Some(Finding::risk("Some events share an arrival time.").because(reason).on_field("arrived"))
}

fn left_out(log: &Log) -> Option<Finding> {
    if log.left_out.is_empty() {
        return None;
    }
    let head = format!(
        "This leaves out {} whose times are more than a year apart.",
        count(log.left_out.len(), "event")
    );
    let finding = Finding::risk(head).check("Look for a time that is not set, or a wrong clock.");
    Some(finding.on(log.left_out.clone()))
}

fn usual_delay(log: &Log) -> Option<Finding> {
    let [median, most] = [50, 100].map(|percent| length(percentile(&log.delays, percent)));
    Some(Finding::note(format!(
        "Half of the events arrive within {median}, and the slowest takes {most}."
    )))
}
