//! The findings that are shown after a log of requests was pasted: about bursts, clients, and what
//! the run leaves out. Each rule is a function that returns one finding or none.

use super::requests::{MOST_READ, Requests};
use crate::arrivals::ImportedArrivals;
use explainer::own_data::{Finding, Rule, Span};
use explainer::words::count;

/// The address from which Istio's sidecar passes requests to its application.
pub const SIDECAR: &str = "127.0.0.6";

pub struct Log {
    pub requests: Requests,
    pub arrivals: ImportedArrivals,
    /// `None` unless there are several users.
    pub busiest_user: Option<String>,
    /// The number of rows that are not requests.
    pub others: usize,
    /// Where the log first has `SIDECAR` as its client.
    pub sidecar: Option<Span>,
    /// Whether the log goes on after `MOST_READ` requests.
    pub has_more: bool,
}

pub const RULES: &[Rule<Log>] =
    &[sidecar, past_limit, peak, busiest_user, other_rows, spread, partly_played];

fn sidecar(log: &Log) -> Option<Finding> {
    let finding =
        Finding::risk(format!("{SIDECAR} is Istio’s sidecar, which hides the real clients."));
    Some(finding.remedy("Log X-Forwarded-For, or paste the log of istio-proxy.").on([log.sidecar?]))
}

fn past_limit(log: &Log) -> Option<Finding> {
    let head = format!(
        "Only the first {} are read, and the rest is left out.",
        count(MOST_READ, "request")
    );
    log.has_more.then(|| Finding::risk(head).on_field("time"))
}

fn peak(Log { requests, .. }: &Log) -> Option<Finding> {
    let finding = Finding::note(format!(
        "The busiest second has {}.",
        count(requests.busiest_second(), "request")
    ));
    let (first_ms, _) = requests.all.first()?;
    let (last_ms, _) = requests.all.last()?;
    let seconds = (last_ms - first_ms) / 1_000 + 1;
    let average = match requests.all.len() as f64 / seconds as f64 {
        ..0.1 => "below 0.1".into(),
        rate => format!("{rate:.1}"),
    };
    Some(finding.because(format!("The average is {average} a second.")).on_field("time"))
}

fn busiest_user(log: &Log) -> Option<Finding> {
    let finding =
        Finding::note(format!("User 1 is the busiest one: {}.", log.busiest_user.as_ref()?));
    let sent = count(log.arrivals.iter().filter(|(_, rank)| *rank == 0).count(), "request");
    Some(finding.because(format!("It sends {sent} in the run.")).on_field("client"))
}

fn other_rows(log: &Log) -> Option<Finding> {
    let is = if log.others == 1 { "is not a request" } else { "are not requests" };
    (log.others > 0).then(|| Finding::note(format!("{} {is}.", count(log.others, "other row"))))
}

fn spread(log: &Log) -> Option<Finding> {
    (!log.requests.note.is_empty()).then(|| Finding::limit(log.requests.note))
}

fn partly_played(log: &Log) -> Option<Finding> {
    let head = format!(
        "The run plays only the busiest part, with {}.",
        count(log.arrivals.len(), "request")
    );
    (log.arrivals.len() < log.requests.all.len()).then(|| Finding::limit(head))
}
