//! The rules that judge a pasted request trace right after it is read, before the slow replay with
//! every eviction policy. Each returns a *finding* for the user if it applies.

use super::Trace;
use super::format::Format;
use super::requests::{Calls, Requests};
use crate::model::trace::{Op, decoded};
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{count, listed, percent, shortened};
use std::collections::BTreeSet;

/// Fewer requests or keys show no pattern.
const FEW: u64 = 4;

const CLOUDFRONT_QUERY_STRINGS: &str =
    "https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/QueryStringParameters.html";

pub struct Facts {
    pub requests: Requests,
    pub trace: Trace,
    pub format: Format,
}

pub const RULES: &[Rule<Facts>] = &[
    keys_command,
    flush,
    varying_queries,
    logged_outcomes,
    writes_other_keys,
    hit_ratio,
    assumed_fills,
    busiest_command,
    left_out,
    shortfall,
    only_writes,
    other_requests,
];

/// The calls of the first of these Redis commands to occur in the trace.
fn calls<'a>(facts: &'a Facts, names: &[&str]) -> Option<&'a Calls> {
    facts.requests.commands.iter().find(|calls| names.contains(&&*calls.name))
}

fn keys_command(facts: &Facts) -> Option<Finding> {
    let tally = &calls(facts, &["KEYS"])?.tally;
    let reason = format!(
        "It goes through the whole database, and is called {} here.",
        count(tally.count, "time")
    );
    let finding = Finding::risk("KEYS makes every other client wait.").because(reason);
    let check = "`redis-cli INFO commandstats` shows how long a call takes: usec_per_call of \
                 cmdstat_keys. SCAN does the same work in short steps, but may return a key twice.";
    Some(finding.check(check).on(tally.first.clone()))
}

fn flush(facts: &Facts) -> Option<Finding> {
    let Calls { name, tally, .. } = calls(facts, &["FLUSHALL", "FLUSHDB"])?;
    let finding =
        Finding::risk(format!("{name} empties the cache.")).because("After it, every key misses.");
    let check = "`redis-cli CLIENT LIST` shows the name and user at the sender’s address, if it \
                 is still connected.";
    Some(finding.check(check).on(tally.first.clone()))
}

fn varying_queries(Facts { trace, .. }: &Facts) -> Option<Finding> {
    let names = (0..trace.keys).map_while(|key| trace.name(key));
    let paths: Vec<_> =
        names.filter_map(|name| Some(name.split_once('?')?.0.to_string())).collect();
    let keys = paths.len() as u64;
    let distinct_paths: BTreeSet<_> = paths.into_iter().collect();
    let paths = distinct_paths.len() as u64;
    if keys < FEW * paths || keys * 2 <= trace.reads {
        return None;
    }

    let finding = Finding::risk("Query strings split the requests over many keys.")
        .because(format!("{} have only {}.", count(keys, "key"), count(paths, "path")))
        .check(
            "Look up in the application which parameters change the response, or control access \
             to it.",
        );
    let finding = finding.decision(
        "Whether to leave a parameter out of the cache key.",
        "If it selects content, names a user or signs the URL, people get wrong or private \
         responses.",
        CLOUDFRONT_QUERY_STRINGS,
    );
    Some(finding.on_field("key"))
}

/// Compares the misses that the log reports with those that no cache could avoid.
fn logged_outcomes(Facts { requests, trace, .. }: &Facts) -> Option<Finding> {
    let hits = requests.logged_hits.count;
    let misses = requests.logged_misses.count;
    let logged =
        format!("The log reports {} among {}", count(hits, "hit"), count(hits + misses, "read"));

    // Each key misses at first and after a deletion. A tenth of the hits is allowed on top.
    let expected_misses = u64::from(trace.keys) + requests.builder.deleted + hits / 10;
    if misses <= expected_misses {
        return (hits + misses > 0).then(|| Finding::note(logged + ".").on_field("cache status"));
    }
    let finding = Finding::risk("Your cache misses keys that it has seen before.")
        .because(format!(
            "{logged}, for only {}. The responses may be private or too large, they expire or are \
             evicted early, or clients force a refresh.",
            count(trace.keys, "key")
        ))
        .check(
            "For an HTTP cache, `curl -sI URL` shows Cache-Control, Set-Cookie and Vary. They \
             often prevent hits on purpose, so that nobody gets another user’s response.",
        );
    Some(finding.on(requests.logged_misses.first.clone()))
}

/// Warns if the application fills other keys than it reads, so that it can never hit.
fn writes_other_keys(facts: &Facts) -> Option<Finding> {
    let fills = calls(facts, &["SET", "SETEX"])?.tally.count;
    let mut first_op = vec![None; facts.trace.keys as usize];
    let mut requests = facts
        .trace
        .requests
        .iter()
        .map(|request| decoded(*request))
        .filter(|(op, _)| *op != Op::Delete);
    let are_apart = requests.all(|(op, key)| *first_op[key as usize].get_or_insert(op) == op);
    if !are_apart || fills <= 1 || facts.requests.has_only_writes {
        return None;
    }

    let check = "`redis-cli INFO stats` shows whether keyspace_misses rises. If so, compare \
                 the keys’ prefixes, their encoding and the database’s number.";
    Some(Finding::risk("No key is both written and read here.").check(check).on_field("key"))
}

fn hit_ratio(Facts { trace, .. }: &Facts) -> Option<Finding> {
    (trace.reads > 0 && trace.is_quickly_replayed()).then(|| trace.headline(trace.lru_hit_ratio()))
}

fn assumed_fills(Facts { requests, trace, .. }: &Facts) -> Option<Finding> {
    if requests.commands.is_empty() || requests.has_only_writes || trace.reads == 0 {
        return None;
    }
    let rank = if requests.builder.writes == 0 { Rank::Note } else { Rank::Limit };
    let reason = "Commands do not show their replies. A missing key that nobody writes never has \
                  a real hit.";
    Some(Finding::new(rank, "The replay assumes that each miss fills the cache.").because(reason))
}

fn busiest_command(Facts { requests, trace, .. }: &Facts) -> Option<Finding> {
    let Calls { name, tally, .. } =
        requests.commands.iter().max_by_key(|calls| calls.tally.count)?;
    let all: u64 = requests.commands.iter().map(|calls| calls.tally.count).sum();
    let head = format!("{} is the most frequent command.", shortened(name, 30));
    let reason = format!(
        "It makes up {} of {}.",
        percent(tally.count as f64 / all as f64),
        count(all, "call")
    );
    let is_notable = (tally.count >= FEW && name != "GET") || trace.reads == 0;
    is_notable.then(|| Finding::note(head).because(reason).on(tally.first.clone()))
}

fn left_out(Facts { requests, .. }: &Facts) -> Option<Finding> {
    let head = format!(
        "Only the first {} are kept, and the rest was not read.",
        count(requests.most, "request")
    );
    requests.has_more.then(|| Finding::note(head))
}

/// Reports what the reader of a table or log had to leave out.
fn shortfall(facts: &Facts) -> Option<Finding> {
    if let Format::Tabular(tabular) = &facts.format { tabular.records.shortfall() } else { None }
}

fn only_writes(facts: &Facts) -> Option<Finding> {
    facts
        .requests
        .has_only_writes
        .then(|| Finding::note("There are no reads, so writes count as requests."))
}

fn other_requests(facts: &Facts) -> Option<Finding> {
    let Requests { builder, keyless_commands, declined_commands, .. } = &facts.requests;
    let all = [
        (builder.writes, "write"),
        (builder.deleted, "deletion"),
        (builder.expired, "expired key"),
        (*keyless_commands, "keyless command"),
        (*declined_commands, "failed conditional write"),
    ];
    let others: Vec<_> =
        all.into_iter().filter(|(n, _)| *n > 0).map(|(n, noun)| count(n, noun)).collect();
    if others.is_empty() {
        return None;
    }
    let finding = Finding::limit(format!("Not counted as hits or misses: {}.", listed(&others)));
    Some(finding.because("A write puts its key in the cache; deletion and expiry take it out."))
}
