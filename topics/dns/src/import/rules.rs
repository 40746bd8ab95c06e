//! What a lookup has found, what is doubtful about it, and how several lookups relate.
//!
//! Each of the `RULES` looks at one lookup in the pasted output of `dig`, and returns a finding if
//! it has something to say. A *denial* is a reply that the name or the record does not exist. The
//! flags of a reply are `aa` (the server has the zone itself), `rd` and `ra` (recursion desired and
//! available), and `cd` (DNSSEC checking disabled).

use super::chain::{Chain, End};
use super::diagnosis;
use super::dig::{Content, Entry, shorten_for_quote};
use super::lookups::Lookup;
use crate::model::{Record, is_within};
use crate::words::{span, value, zone_name};
use explainer::own_data::{Finding, Rank, argument};
use explainer::words::{count, listed, number};
use std::net::IpAddr;

const SLOW_MS: u32 = 1_000;
const OWN_DATA: &str =
    "This server answered from its own zone or list (aa), so others may answer differently.";
const ASK_ANOTHER: &str =
    "`dig NAME TYPE @OTHER_RESOLVER` shows whether only this server answers that way.";

pub const RULES: &[fn(&Lookup) -> Option<Finding>] = &[
    failure,
    reported_error,
    alias_conflict,
    mistyped_target,
    several_mail_policies,
    denial,
    unanswered_lookup,
    no_chain,
    special_address,
    doubtful_success,
    slow_reply,
    records,
    aliases,
    cut_paste,
    assumptions,
];

/// An exact TTL, with a rounded one where that is easier to read.
fn exact(ttl: u32) -> String {
    if ttl < 1_000 { span(ttl) } else { format!("{} s ({})", number(ttl), span(ttl)) }
}

/// Adds the advice for a wrong record: how to see what the zone has now, and what a change risks.
fn with_record_change(finding: Finding, record: &Entry, choice: &str) -> Finding {
    let command =
        format!("dig +trace {} {}", argument(&record.name, "NAME"), argument(&record.kind, "TYPE"));
    let finding = finding.check(format!("`{command}` shows what the zone has now."));
    finding.lesson("dns/move.1").decision(
        choice,
        "Traffic or mail may depend on the present records, and resolvers keep a mistake until its \
         TTL ends.",
        "https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/resource-record-sets-editing.html",
    )
}

fn failure(lookup: &Lookup) -> Option<Finding> {
    diagnosis::failure(lookup.output)
}

/// An error that the reply reports although the lookup has succeeded.
fn reported_error(Lookup { output, has_failed, .. }: &Lookup) -> Option<Finding> {
    if *has_failed {
        return None;
    }
    diagnosis::damaged_reply(output).or_else(|| diagnosis::extended_cause(output))
}

/// A name with an alias may have no other data (RFC 1034, section 3.6.2).
fn alias_conflict(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    output.records.iter().filter(|record| record.kind == "CNAME").find_map(|alias| {
        let other = output.records.iter().find(|other| {
            let is_for_dnssec = matches!(&*other.kind, "RRSIG" | "NSEC");
            other.name == alias.name && other.data != alias.data && !is_for_dnssec
        })?;
        let finding =
            Finding::fault(format!("An alias stands beside a record of type {}.", other.kind));
        let finding = finding
            .because("DNS forbids that, so resolvers may use either.")
            .on([alias.data_at, other.data_at]);
        Some(
            with_record_change(finding, other, "Whether to keep the alias or the other record.")
                .lesson("dns/lookup.6"),
        )
    })
}

/// A record that should point to a name has an address, or a name with the zone appended.
fn mistyped_target(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    let points_to_name =
        |record: &&Entry| matches!(&*record.kind, "CNAME" | "MX" | "NS" | "SRV" | "PTR");
    output.records.iter().filter(points_to_name).find_map(|record| {
        let target = record.data.rsplit(' ').next()?;
        if target.parse::<IpAddr>().is_err() {
            return appended_zone(record, target);
        }
        let head = format!("The {} record has an address where a name belongs.", record.kind);
        let choice = "Whether to use an A record for the address.";
        Some(with_record_change(Finding::fault(head), record, choice).on([record.data_at]))
    })
}

/// In a zone file, a name without its last dot gets the zone's name appended, which gives targets
/// such as `lb.example.net.example.org`.
fn appended_zone(record: &Entry, target: &str) -> Option<Finding> {
    let (_, parent) = record.name.split_once('.')?;
    let mut zones = [&*record.name, parent].into_iter().filter(|zone| zone.contains('.'));
    let written = zones.find_map(|zone| target.strip_suffix(zone))?;
    if ![".com.", ".net.", ".org.", ".io."].iter().any(|ending| written.ends_with(ending)) {
        return None;
    }

    let finding = Finding::risk("The zone’s name seems to have been appended to a full name.");
    let choice = format!("Whether to write “{}”, with its last dot.", shorten_for_quote(written));
    Some(with_record_change(finding.on([record.data_at]), record, &choice))
}

/// RFC 7208, section 4.5, and RFC 7489, section 6.6.3.
fn several_mail_policies(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer()?;
    let version = if chain.name.starts_with("_dmarc.") { "\"v=DMARC1" } else { "\"v=spf1" };
    let policies: Vec<_> =
        chain.answers.iter().filter(|record| record.data.starts_with(version)).collect();
    let second = policies.get(1)?;
    let finding = Finding::fault("With more than one SPF or DMARC record, receivers can use none.");
    let choice = "Whether to merge them into one policy, which can then reject the mail of any \
                  sender that you forgot.";
    Some(
        with_record_change(finding, second, choice)
            .on(policies.iter().map(|record| record.data_at)),
    )
}

fn denial(lookup: &Lookup) -> Option<Finding> {
    let output = lookup.output;
    let chain @ Chain { target, kind, .. } = lookup.answer()?;
    let finding = match chain.end() {
        End::Records if output.is_nxdomain() => {
            let finding = Finding::fault("The server is faulty: it sends NXDOMAIN with an answer.")
                .check(ASK_ANOTHER);
            return Some(
                finding
                    .because("Clients may take the name to be missing.")
                    .on(output.places_of("Status")),
            );
        }
        End::Missing => Finding::fault(format!("The name {target} does not exist.")),
        End::Empty if output.status.is_some() => {
            Finding::risk(format!("The name {target} exists, but has no {kind} record."))
        }
        End::Empty => {
            Finding::risk(format!("The name {target} does not exist, or has no {kind} record."))
        }
        _ => return None,
    };

    let mut reason = cause_of_denial(lookup, chain).to_string();
    if let Some((ttl, _)) = chain.ttl() {
        reason += &format!(" This may be cached for {}, even if the record is added.", exact(ttl));
    }
    let command = format!("dig +trace {} {}", argument(target, "NAME"), argument(kind, "TYPE"));
    let check = if output.is_trace() {
        "The SOA record names the zone that denies it, and its primary server. Is that the zone \
         that you edit?"
            .into()
    } else {
        format!("For a public name, `{command}` shows what its zone says, without caches.")
    };
    let finding = finding.because(reason).check(check);
    let authority = output.records.iter().filter(|record| record.kind == "SOA");
    Some(
        finding
            .on(output.places_of("Status"))
            .on(authority.flat_map(|soa| [soa.ttl_at, soa.data_at])),
    )
}

fn cause_of_denial(Lookup { output, .. }: &Lookup, chain: &Chain) -> &'static str {
    let denying_zone = output.start_of_authority().map(|(zone, _)| &**zone);
    let is_authoritative = output.has_flag("aa");

    let is_dangling_alias = output.is_nxdomain() && !chain.aliases.is_empty();
    if is_dangling_alias {
        let covers_target = denying_zone.is_some_and(|zone| is_within(&chain.target, zone));
        return if is_authoritative && !covers_target {
            "This server may know only its own zones, and not the alias’s target."
        } else {
            "The alias leads nowhere. If a stranger can register its target, they get your traffic."
        };
    }
    if denying_zone.is_some() && is_authoritative && output.has_flag("ra") {
        return OWN_DATA;
    }
    if !output.is_nxdomain() && !output.is_trace() {
        return "In some signed zones, a missing name looks the same.";
    }
    if chain.target.ends_with(".arpa") {
        return "Only the owner of the address, usually your provider, can set its name.";
    }

    match denying_zone {
        // The root zone.
        Some("") => {
            "Public DNS has no such top-level domain. Only an internal resolver can know the name."
        }
        Some(zone) if !zone.contains('.') && !is_authoritative => {
            "The whole domain is not delegated: it is misspelt, internal, expired or suspended."
        }
        Some(_) => {
            "The name may be misspelt, or the record was added on other servers than the SOA \
             record names."
        }
        None if output.is_complete => "Without an SOA record, it may be a filter or a local zone.",
        None => "The name may be misspelt, or the record new.",
    }
}

/// The reply has neither the record nor a denial.
fn unanswered_lookup(Lookup { output, chain, has_failed }: &Lookup) -> Option<Finding> {
    let chain = chain.as_ref().ok()?;
    if *has_failed || chain.end() != End::Unanswered {
        return None;
    }

    let finding = Finding::risk(format!("This has no {} record for {}.", chain.kind, chain.name))
        .check(ASK_ANOTHER);
    let referral = output.records.iter().find(|record| record.kind == "NS");
    let did_not_recurse =
        !output.has_flag("aa") && (output.lacks_flag("ra") || output.lacks_flag("rd"));
    let finding = match (output.answer_count, referral) {
        (Some(1..), _) if output.first_answer().is_some() => {
            finding.because("The records are of another name or type, so clients discard them.")
        }
        (Some(1..), _) => finding.because("The paste seems to be cut off."),
        (_, Some(Entry { name, data_at, .. })) => {
            let zone = zone_name(name);
            finding
                .on([*data_at])
                .because(format!("The server only refers to the name servers of {zone}."))
        }
        (Some(0), None) if did_not_recurse => finding.because(
            "The server did not look the name up, or filters it, so the record may still exist.",
        ),
        (Some(0), None) => finding.because(
            "The name has only other types, or a filter such as rebinding protection removed \
             the record.",
        ),
        (None, None) => {
            finding.because("The name may have only other records, or the paste is cut off.")
        }
    };
    Some(finding.on(output.places_of("Flags")).on(output.places_of("Question")))
}

/// The name cannot be followed through its aliases, for a reason that no other rule reports.
fn no_chain(Lookup { output, chain, has_failed }: &Lookup) -> Option<Finding> {
    if *has_failed {
        return None;
    }
    let reason = chain.as_ref().err()?;
    let finding = if output.is_nxdomain() {
        Finding::fault("The name does not exist (NXDOMAIN).").check(ASK_ANOTHER)
    } else if output.answer_count == Some(0) {
        Finding::risk("The answer is empty.")
    } else {
        Finding::risk("This lookup cannot be followed to its end.")
    };
    Some(
        finding
            .because(format!("{reason}."))
            .on(output.places_of("Status"))
            .on(output.records.iter().map(|record| record.data_at)),
    )
}

fn special_address(lookup: &Lookup) -> Option<Finding> {
    lookup.answer()?.answers.iter().find_map(|record| {
        let finding = match record.data.parse::<IpAddr>().ok()? {
            address if address.is_unspecified() => {
                Finding::fault("The address leads nowhere, which is how filters block a name.")
            }
            address if address.is_loopback() => {
                Finding::risk("The address leads back to the client’s own machine.")
            }
            IpAddr::V4(address) if address.is_private() => {
                Finding::note("The address is private: it works only inside its network.")
            }
            _ => return None,
        };
        Some(finding.check(ASK_ANOTHER).on([record.data_at]))
    })
}

/// The lookup has an answer, but something went wrong on the way, or may for other clients.
fn doubtful_success(lookup: &Lookup) -> Option<Finding> {
    lookup.answer()?;
    let output = lookup.output;
    let only_passes_on =
        output.has_flag("rd") && output.lacks_flag("ra") && output.lacks_flag("aa");
    let finding = if output.has_bad_referral {
        Finding::risk("A referral led no closer to the name.").check(diagnosis::CHECK_DELEGATION)
    } else if let Some(server) = &output.unresolved_server {
        Finding::risk(format!("No address was found for the name server {server}."))
    } else if let Some(error) = &output.network_error {
        Finding::risk("An attempt failed before the answer came.")
            .because(format!("Your dig says “{error}”."))
    } else if only_passes_on && !output.is_trace() {
        Finding::risk("The server neither offers recursion (ra) nor owns the zone (aa).")
            .because("Some clients skip such a server, although dig shows its answer.")
            .check(ASK_ANOTHER)
            .on(output.places_of("Flags"))
    } else if output.has_flag("cd") {
        Finding::risk("DNSSEC validation was off, so a normal lookup may still fail.")
            .check("`dig +nocd NAME` shows what clients get.")
            .on_field("cd")
    } else {
        return None;
    };
    Some(finding.on(output.places_of("Error")))
}

fn slow_reply(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    let time = output.query_ms.filter(|time| *time >= SLOW_MS)?;
    let finding = Finding::risk(format!("The reply took {} ms.", number(time)))
        .quoting(output.places_of("Query time").last()?);
    let finding = finding.because("Probably a packet was lost, or a name server did not answer.");
    Some(finding.check("`dig +trace NAME` shows how long each name server takes."))
}

fn records(lookup: &Lookup) -> Option<Finding> {
    let output = lookup.output;
    let Chain { target, answers, .. } = lookup.answer()?;
    let first = answers.first()?;
    let values: Vec<_> = answers.iter().map(|record| &record.data).collect();
    let values = shorten_for_quote(&listed(&values));

    let is_from_zone = output.has_flag("aa") || !output.replies.is_empty();
    let source = if first.ttl == 0 {
        "A cache must not keep this answer."
    } else if !is_from_zone {
        "At a resolver, that is the time until a change can show."
    } else if output.has_flag("ra") {
        OWN_DATA
    } else {
        "It comes from the zone’s own name server, so a change can take that long to reach \
         every resolver."
    };

    let records = count(answers.len(), &format!("{} record", first.kind));
    let finding = Finding::note(format!("The name {target} has {records}."));
    let finding = finding
        .because(format!("The answer is {values}, with a TTL of {}. {source}", exact(first.ttl)));
    Some(finding.on([first.ttl_at]).on(answers.iter().map(|record| record.data_at)))
}

fn aliases(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer().filter(|chain| !chain.aliases.is_empty())?;
    let step =
        |alias: &Record| format!("to {} with a TTL of {}", value(&alias.data), exact(alias.ttl));
    let steps: Vec<_> = chain.aliases.iter().map(step).collect();
    let mut finding = Finding::note(format!("The name {} is an alias.", chain.name));
    let mut reason = format!("It leads {}.", steps.join(", then "));
    if chain.is_unfollowed() {
        let rank = if chain.kind == "A" { Rank::Fault } else { Rank::Risk };
        finding = Finding::new(
            rank,
            format!("The resolver returned an alias, but no {} record.", chain.kind),
        );
        reason += " Most clients do not follow it themselves, and fail. The target has no such \
                   record, or this resolver did not look it up, or filtered it.";
    }
    if chain.end() == End::Alias && chain.kind != "CNAME" {
        let command =
            format!("dig {} {}", argument(&chain.target, "TARGET"), argument(chain.kind, "TYPE"));
        finding = finding.check(format!(
            "`{command}`, here and at another resolver, shows what the target has."
        ));
    }
    Some(finding.because(reason).on_field("CNAME"))
}

fn cut_paste(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    let answers = output.answer_count.filter(|answers| *answers > output.records.len())?;
    Some(Finding::note(format!(
        "The header counts {}, but the paste has fewer.",
        count(answers, "answer")
    )))
}

/// Whether a record has an address that the reader has hidden, as in `10.x.x.x`.
fn has_masked_address(record: &Entry) -> bool {
    matches!(&record.content, Content::Address(used) if **used != record.data)
}

/// Where the simulated run departs from the paste.
fn assumptions(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer()?;
    let needs_address = |record: &&Entry| {
        !matches!(record.content, Content::Address(_)) || has_masked_address(record)
    };

    let mut departures = Vec::new();
    if chain.end() == End::Alias {
        departures.push("makes up an address".into());
    }
    if chain.answers.iter().any(needs_address) {
        departures.push("makes up an address for content that is not judged".into());
    }
    if chain.end() == End::Empty {
        departures.push("shows a missing name for the missing record".into());
    }
    if let Some((ttl, used)) = chain.ttl()
        && ttl != used
    {
        departures.push(format!("uses a TTL of {}", exact(used)));
    }
    if !chain.guessed.is_empty() {
        departures.push(format!("assumes a zone at {}", listed(&chain.guessed)));
    }
    (!departures.is_empty()).then(|| Finding::limit(format!("The run {}.", listed(&departures))))
}

/// Whether several lookups agree.
pub fn comparison(lookups: &[Lookup]) -> Option<Finding> {
    const ASK_EACH: &str = "`dig +norecurse NAME TYPE @SERVER`, at each of the zone’s servers, \
                            shows whether they agree.";
    let outputs = || lookups.iter().map(|lookup| lookup.output);

    // If all questions or all results are equal, only one remains. `None` is a failed lookup.
    let mut questions: Vec<_> = outputs().filter_map(|output| output.asked()).collect();
    questions.dedup();
    let mut results: Vec<_> =
        lookups.iter().map(|lookup| lookup.answer().map(Chain::result)).collect();
    results.dedup();

    let is_found = |name| {
        results.iter().flatten().any(|(other, _, values)| other == name && !values.is_empty())
    };
    let denies_found_name =
        results.iter().flatten().any(|(name, is_missing, _)| *is_missing && is_found(name));
    let fails_exactly_if_validated = outputs().all(|output| {
        let is_validated = !output.has_flag("cd");
        is_validated == (output.status.as_deref() == Some("SERVFAIL"))
    });
    let has_masks = outputs().filter_map(|output| output.first_answer()).any(has_masked_address);

    let finding = if questions.len() > 1 && denies_found_name {
        Finding::fault("One lookup denies a name that another finds.")
            .because(
                "NXDOMAIN denies every type, so a resolver that caches it can hide the records \
                 that exist.",
            )
            .check(ASK_EACH)
    } else if questions.len() > 1 {
        Finding::limit("The lookups are of different names or types.")
    } else if let [common] = &results[..] {
        match common {
            None => Finding::limit("There are no answers to compare."),
            Some(_) if has_masks => {
                Finding::note("The addresses are masked, so equal ones may really differ.")
            }
            Some(_) => Finding::note("The lookups agree."),
        }
    } else if results.contains(&None) && fails_exactly_if_validated {
        diagnosis::meaning(diagnosis::BOGUS)?.because("The lookup works only with +cd.")
    } else if results.contains(&None) {
        Finding::fault("The lookups disagree: only some get an answer.").check(ASK_EACH)
    } else {
        let rank = if denies_found_name { Rank::Fault } else { Rank::Risk };
        Finding::new(rank, "The lookups disagree.")
            .because(
                "A resolver may still have an old answer. Answers can also differ on purpose, as \
                 with GeoDNS.",
            )
            .check(ASK_EACH)
            .lesson("dns/move.2")
    };
    let answers = outputs().filter_map(|output| output.first_answer().or(output.records.first()));
    Some(finding.on_field("Status").on(answers.map(|record| record.data_at)))
}
