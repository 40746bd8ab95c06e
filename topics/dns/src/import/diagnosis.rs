//! Names the cause of a failed lookup in the pasted output of `dig`.
//!
//! `failure` tries the possible causes in order. Most functions only choose a key, and `cause`
//! looks its wording up in `causes.tsv`. The flags of a reply are `rd` (recursion desired), `ra`
//! (recursion available), `cd` (checking disabled) and `tc` (truncated).

use super::dig::{Content, Output};
use crate::words::zone_name;
use explainer::own_data::Finding;
use explainer::words::listed;
use std::net::IpAddr;

pub const CHECK_DELEGATION: &str = "`dig +norecurse ZONE SOA @SERVER`, for each NS record, shows \
                                    which servers have the zone: they set the flag aa.";

/// Codes of extended errors.
const UNREACHABLE: u16 = 22;
const CACHED_FAILURE: u16 = 13;
pub const BOGUS: u16 = 6;
const KEY_ERRORS: [u16; 6] = [5, BOGUS, 9, 10, 11, 12];
const BLOCKS: [u16; 3] = [15, 16, 17];
const REFUSALS: [u16; 3] = [18, 20, 21];

/// The row of `causes.tsv` for a status, a code of RFC 8914, or the name of another cause.
fn cause(key: &str) -> Option<Finding> {
    let mut rows = include_str!("causes.tsv").lines().filter_map(|row| row.split_once('\t'));
    let (_, cells) = rows.find(|(keys, _)| keys.split(' ').any(|listed| listed == key))?;
    let (head, advice) = cells.split_once('\t')?;
    Some(Finding::fault(head).advice_in(advice))
}

/// The finding for the code of an extended error.
pub fn meaning(code: u16) -> Option<Finding> {
    let finding = cause(&code.to_string())?;
    if !KEY_ERRORS.contains(&code) {
        return Some(finding);
    }
    Some(finding.decision(
        "Whether to change the zone’s keys or its DS record.",
        "A mismatch takes the whole domain down until caches expire. Without a DS record, forged \
         answers pass.",
        "https://bind9.readthedocs.io/en/stable/dnssec-guide.html#recipes",
    ))
}

/// Explains the most telling of a reply's extended errors (RFC 8914).
pub fn extended_cause(output: &Output) -> Option<Finding> {
    // Unreachable name servers also make keys seem missing, and a cached failure hides its cause.
    let codes = output.extended_errors.iter().map(|error| error.code);
    let code = codes.min_by_key(|code| {
        let says_little = *code == CACHED_FAILURE || meaning(*code).is_none();
        (*code != UNREACHABLE, says_little)
    })?;
    let quotes: Vec<_> =
        output.extended_errors.iter().map(|error| format!("“{}”", error.line)).collect();
    let lines = listed(&quotes);
    let is_answered =
        output.status.as_deref() == Some("NOERROR") && output.first_answer().is_some();
    let finding = match meaning(code) {
        Some(_) if is_answered && REFUSALS.contains(&code) => {
            Finding::risk("The server answered, but a server that it asked may have refused.")
        }
        Some(finding) => finding,
        None => Finding::risk("The server reports an error that is not judged here."),
    };
    Some(finding.because(format!("The server says {lines}.")).on(output.places_of("EDE")))
}

/// Where and why a trace has ended without an answer.
fn broken_trace(output: &Output) -> Option<Finding> {
    if output.first_answer().is_some() || output.start_of_authority().is_some() {
        return None;
    }
    let last_reply = output.replies.last()?;
    let referrals =
        output.records.iter().filter(|record| matches!(record.content, Content::NameServer));
    let mut zones: Vec<_> = referrals.map(|record| zone_name(&record.name)).collect();
    zones.dedup();
    let Some((zone, passed)) = zones.split_last() else {
        return Some(cause("no-roots")?.on(output.places_of("Received")));
    };

    let is_empty_reply = output
        .replies
        .iter()
        .nth_back(1)
        .is_some_and(|before| before.records == last_reply.records);
    let reason = if output.has_bad_referral {
        "A referral leads no closer to the name: the NS records are wrong, or a firewall redirects \
         DNS."
            .into()
    } else if is_empty_reply {
        format!(
            "{} replied without records: it does not serve the zone, or a firewall redirects DNS.",
            last_reply.server
        )
    } else if !output.has_no_server
        && let Some(server) = &output.unresolved_server
    {
        format!(
            "No address was found for its name server {server}: that name may be wrong, or lack a \
             glue record."
        )
    } else if output.has_no_server || output.network_error.is_some() {
        "Its name servers are down or unreachable from here.".into()
    } else if output.command.kind.as_deref() == Some("NS") {
        return None;
    } else {
        "The output ends without an answer, so the paste may be cut off.".into()
    };

    let elsewhere =
        "The same trace from another network shows whether yours blocks or redirects port 53.";
    let check = if passed.is_empty() { elsewhere } else { CHECK_DELEGATION };
    let finding =
        Finding::fault(format!("The trace stopped at {zone}.")).because(reason).check(check);
    Some(finding.on(output.places_of("Received").last()).on(output.places_of("Error")))
}

/// The reader has asked for something that is no domain name, or for ANY, which servers decline.
fn wrong_question(output: &Output) -> Option<Finding> {
    let (name, _) = output.asked()?;
    let reversed_address = name.strip_suffix(".in-addr.arpa");
    let finding = if name.parse::<IpAddr>().is_ok() {
        cause("address-as-name")?
    } else if reversed_address
        .is_some_and(|address| !address.contains(|c: char| c.is_ascii_digit()))
    {
        cause("name-as-address")?
    } else if name.contains([':', '/']) && !name.ends_with(".arpa") {
        cause("url")?
    } else if !name.contains('.') && output.is_nxdomain() {
        cause("short-name")?
    } else {
        let record = output.first_answer()?;
        if record.kind != "HINFO" || !record.data.contains("RFC8482") {
            return None;
        }
        cause("any")?.on([record.data_at])
    };
    Some(finding.on(output.places_of("Question")))
}

pub fn damaged_reply(output: &Output) -> Option<Finding> {
    if output.is_malformed {
        return Some(cause("malformed")?.on(output.places_of("Error")));
    }
    if !output.has_flag("tc") {
        return None;
    }
    Some(cause("truncated")?.on_field("tc").lesson("dns/lookup.2"))
}

fn failed_status(output: &Output) -> Option<Finding> {
    let status = output
        .status
        .as_ref()
        .filter(|status| !matches!(status.as_str(), "NOERROR" | "NXDOMAIN"))?;
    let is_short = output.asked().is_some_and(|(name, kind)| {
        kind.starts_with('A') && !name.is_empty() && !name.contains('.')
    });
    let key = match status.as_str() {
        "SERVFAIL" | "REFUSED" if is_short => "short-name",
        "SERVFAIL" | "REFUSED" if output.has_flag("ra") && output.lacks_flag("rd") => {
            "no-recursion"
        }
        "SERVFAIL" | "REFUSED"
            if output.first_answer().is_some_and(|first| first.kind == "CNAME") =>
        {
            "at-target"
        }
        "SERVFAIL" if output.lacks_flag("ra") => "not-loaded",
        "SERVFAIL" if output.has_flag("cd") => "not-validated",
        // The table has a row for each usual status.
        word if word.starts_with(char::is_uppercase) && cause(word).is_some() => word,
        _ => "other-status",
    };
    let finding = extended_cause(output).or_else(|| cause(key))?.lesson("dns/outage.1");
    Some(
        Finding { head: format!("{status}: {}", finding.head), ..finding }
            .on(output.places_of("Status")),
    )
}

fn no_reply(output: &Output) -> Option<Finding> {
    if output.status.is_some() || !output.records.is_empty() {
        return None;
    }
    let error = output.network_error.as_deref().unwrap_or_default();
    let key = if output.unresolved_server.is_some() {
        "unknown-server"
    } else if !output.has_no_server && error.is_empty() {
        return extended_cause(output);
    } else if output.has_retried_over_tcp {
        "no-tcp"
    } else if error.contains("unexpected source") {
        "other-source"
    } else if error.contains("refused") {
        "closed-port"
    } else {
        "silence"
    };
    Some(cause(key)?.on(output.places_of("Error")))
}

/// The earliest cause why the lookup has no answer. The later ones would only be its symptoms.
pub fn failure(output: &Output) -> Option<Finding> {
    let is_blocked = output.extended_errors.iter().any(|error| BLOCKS.contains(&error.code));
    wrong_question(output)
        .or_else(|| if output.records.is_empty() { damaged_reply(output) } else { None })
        .or_else(|| failed_status(output))
        .or_else(|| if is_blocked { extended_cause(output) } else { None })
        .or_else(|| broken_trace(output))
        .or_else(|| no_reply(output))
}
