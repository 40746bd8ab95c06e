//! What a lookup has found, what is doubtful about it, and how several lookups relate.

use super::chain::{Chain, End};
use super::diagnosis;
use super::dig::{Content, Entry, shortened};
use super::lookups::Lookup;
use crate::model::is_within;
use crate::words::{span, value, zone_name};
use explainer::own_data::{Finding, Rank, argument};
use explainer::words::{count, listed, number};
use std::net::IpAddr;

const SLOW_MS: u32 = 1_000;
const OWN_DATA: &str =
    "This server answered from its own zone or list (aa), so others may answer differently.";
const ASK_ANOTHER: &str =
    "`dig NAME TYPE @OTHER_RESOLVER` shows whether only this server answers that way.";

#[rustfmt::skip]
pub const RULES: &[fn(&Lookup) -> Option<Finding>] = &[
    failure, complaint, alias_conflict, mistyped_target, several_mail_policies, denial, unanswered, no_chain,
    special_address, doubtful_way, slow_reply, records, aliases, cut_paste, assumptions,
];

/// An exact TTL, with a rounded one where that is easier to read.
fn exact(ttl: u32) -> String {
    if ttl < 1_000 { span(ttl) } else { format!("{} s ({})", number(ttl), span(ttl)) }
}

/// Asks the zone's own servers for a record, and names the decision to change it.
fn changing(finding: Finding, record: &Entry, choice: &str) -> Finding {
    let command =
        format!("dig +trace {} {}", argument(&record.name, "NAME"), argument(&record.kind, "TYPE"));
    finding.check(format!("`{command}` shows what the zone has now.")).lesson("dns/move.1").decision(
        choice,
        "Traffic or mail may depend on the present records, and resolvers keep a mistake until its TTL ends.",
        "https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/resource-record-sets-editing.html",
    )
}

fn failure(lookup: &Lookup) -> Option<Finding> {
    diagnosis::failure(lookup.output)
}

fn complaint(Lookup { output, has_failed, .. }: &Lookup) -> Option<Finding> {
    diagnosis::damaged_reply(output)
        .or_else(|| diagnosis::extended_cause(output))
        .filter(|_| !has_failed)
}

/// A name with an alias may have no other data (RFC 1034, section 3.6.2).
fn alias_conflict(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    output.records.iter().filter(|record| record.kind == "CNAME").find_map(|alias| {
        let mut others =
            output.records.iter().filter(|it| it.name == alias.name && it.data != alias.data);
        let other = others.find(|it| !matches!(&*it.kind, "RRSIG" | "NSEC"))?;
        let finding =
            Finding::fault(format!("An alias stands beside a record of type {}.", other.kind));
        let finding = finding
            .because("DNS forbids that, so resolvers may use either.")
            .on([alias.data_at, other.data_at]);
        Some(
            changing(finding, other, "Whether to keep the alias or the other record.")
                .lesson("dns/lookup.6"),
        )
    })
}

fn mistyped_target(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    output
        .records
        .iter()
        .filter(|it| matches!(&*it.kind, "CNAME" | "MX" | "NS" | "SRV" | "PTR"))
        .find_map(|record| {
            let target = record.data.rsplit(' ').next()?;
            if target.parse::<IpAddr>().is_ok() {
                let finding = Finding::fault(format!(
                    "The {} record has an address where a name belongs.",
                    record.kind
                ));
                return Some(
                    changing(finding, record, "Whether to use an A record for the address.")
                        .on([record.data_at]),
                );
            }
            let zones = [&*record.name, record.name.split_once('.')?.1];
            let written = zones
                .iter()
                .filter(|zone| zone.contains('.'))
                .find_map(|zone| target.strip_suffix(zone))?;
            let finding =
                Finding::risk("The zone’s name seems to have been appended to a full name.")
                    .on([record.data_at]);
            let is_full =
                [".com.", ".net.", ".org.", ".io."].iter().any(|ending| written.ends_with(ending));
            is_full.then(|| {
                changing(
                    finding,
                    record,
                    &format!("Whether to write “{}”, with its last dot.", shortened(written)),
                )
            })
        })
}

/// RFC 7208, section 4.5, and RFC 7489, section 6.6.3.
fn several_mail_policies(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer()?;
    let version = if chain.name.starts_with("_dmarc.") { "\"v=DMARC1" } else { "\"v=spf1" };
    let policies: Vec<_> = chain.answers.iter().filter(|it| it.data.starts_with(version)).collect();
    let finding = Finding::fault("With more than one SPF or DMARC record, receivers can use none.");
    let choice = "Whether to merge them into one policy, which can then reject the mail of any \
                  sender that you forgot.";
    Some(changing(finding, policies.get(1)?, choice).on(policies.iter().map(|it| it.data_at)))
}

fn denial(lookup: &Lookup) -> Option<Finding> {
    let output = lookup.output;
    let chain @ Chain { target, kind, .. } = lookup.answer()?;
    let finding = match chain.end() {
        End::Records if output.is_missing() => {
            let finding = Finding::fault("The server is faulty: it sends NXDOMAIN with an answer.")
                .check(ASK_ANOTHER);
            return Some(
                finding
                    .because("Clients may take the name to be missing.")
                    .on(output.cells("Status")),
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
    let cached = chain.ttl().map(|(ttl, _)| {
        format!(" This may be cached for {}, even if the record is added.", exact(ttl))
    });
    let command = format!("dig +trace {} {}", argument(target, "NAME"), argument(kind, "TYPE"));
    let check = if output.is_trace() {
        "The SOA record names the zone that denies it, and its primary server. Is that the zone \
         that you edit?"
            .into()
    } else {
        format!("For a public name, `{command}` shows what its zone says, without caches.")
    };
    let finding = finding
        .because([cause_of_denial(lookup, chain), &cached.unwrap_or_default()].concat())
        .check(check);
    let authority = output.records.iter().filter(|record| record.kind == "SOA");
    Some(finding.on(output.cells("Status")).on(authority.flat_map(|it| [it.ttl_at, it.data_at])))
}

fn cause_of_denial(Lookup { output, .. }: &Lookup, chain: &Chain) -> &'static str {
    let is_alias = output.is_missing() && !chain.aliases.is_empty();
    let is_own = output.has_flag("aa");
    match output.start_of_authority().map(|(zone, _)| &**zone) {
        zone if is_alias && is_own && !zone.is_some_and(|zone| is_within(&chain.target, zone)) => {
            "This server may know only its own zones, and not the alias’s target."
        }
        _ if is_alias => {
            "The alias leads nowhere. If a stranger can register its target, they get your traffic."
        }
        Some(_) if is_own && output.has_flag("ra") => OWN_DATA,
        _ if !output.is_missing() && !output.is_trace() => {
            "In some signed zones, a missing name looks the same."
        }
        _ if chain.target.ends_with(".arpa") => {
            "Only the owner of the address, usually your provider, can set its name."
        }
        Some("") => {
            "Public DNS has no such top-level domain. Only an internal resolver can know the name."
        }
        Some(zone) if !zone.contains('.') && !is_own => {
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

fn unanswered(Lookup { output, chain, has_failed }: &Lookup) -> Option<Finding> {
    let chain =
        chain.as_ref().ok().filter(|chain| !has_failed && chain.end() == End::Unanswered)?;
    let finding = Finding::risk(format!("This has no {} record for {}.", chain.kind, chain.name))
        .check(ASK_ANOTHER);
    let finding =
        match (output.answer_count, output.records.iter().find(|record| record.kind == "NS")) {
            (Some(1..), _) if output.first_answer().is_some() => {
                finding.because("The records are of another name or type, so clients discard them.")
            }
            (Some(1..), _) => finding.because("The paste seems to be cut off."),
            (_, Some(Entry { name, data_at, .. })) => finding.on([*data_at]).because(format!(
                "The server only refers to the name servers of {}.",
                zone_name(name)
            )),
            (Some(0), _)
                if !output.has_flag("aa")
                    && (output.lacks_flag("ra") || output.lacks_flag("rd")) =>
            {
                finding.because(
                    "The server did not look the name up, or filters it, so the record may still \
                     exist.",
                )
            }
            (Some(0), _) => finding.because(
                "The name has only other types, or a filter such as rebinding protection removed \
                 the record.",
            ),
            (None, _) => {
                finding.because("The name may have only other records, or the paste is cut off.")
            }
        };
    Some(finding.on(output.cells("Flags")).on(output.cells("Question")))
}

fn no_chain(Lookup { output, chain, has_failed }: &Lookup) -> Option<Finding> {
    let reason = chain.as_ref().err().filter(|_| !has_failed)?;
    let finding = match output.answer_count {
        _ if output.is_missing() => {
            Finding::fault("The name does not exist (NXDOMAIN).").check(ASK_ANOTHER)
        }
        Some(0) => Finding::risk("The answer is empty."),
        _ => Finding::risk("This lookup cannot be followed to its end."),
    };
    Some(
        finding
            .because(format!("{reason}."))
            .on(output.cells("Status"))
            .on(output.records.iter().map(|it| it.data_at)),
    )
}

fn special_address(lookup: &Lookup) -> Option<Finding> {
    lookup.answer()?.answers.iter().find_map(|record| {
        let finding = match record.data.parse::<IpAddr>().ok()? {
            it if it.is_unspecified() => {
                Finding::fault("The address leads nowhere, which is how filters block a name.")
            }
            it if it.is_loopback() => {
                Finding::risk("The address leads back to the client’s own machine.")
            }
            IpAddr::V4(it) if it.is_private() => {
                Finding::note("The address is private: it works only inside its network.")
            }
            _ => return None,
        };
        Some(finding.check(ASK_ANOTHER).on([record.data_at]))
    })
}

fn doubtful_way(lookup: &Lookup) -> Option<Finding> {
    let output = lookup.answer().map(|_| lookup.output)?;
    let finding = if output.has_bad_referral {
        Finding::risk("A referral led no closer to the name.").check(diagnosis::CHECK_DELEGATION)
    } else if let Some(server) = &output.unresolved_server {
        Finding::risk(format!("No address was found for the name server {server}."))
    } else if let Some(error) = &output.network_error {
        Finding::risk("An attempt failed before the answer came.")
            .because(format!("Your dig says “{error}”."))
    } else if output.has_flag("rd")
        && output.lacks_flag("ra")
        && output.lacks_flag("aa")
        && !output.is_trace()
    {
        Finding::risk("The server neither offers recursion (ra) nor owns the zone (aa).")
            .because("Some clients skip such a server, although dig shows its answer.")
            .check(ASK_ANOTHER)
            .on(output.cells("Flags"))
    } else {
        let finding =
            Finding::risk("DNSSEC validation was off, so a normal lookup may still fail.");
        output
            .has_flag("cd")
            .then(|| finding.check("`dig +nocd NAME` shows what clients get.").on_field("cd"))?
    };
    Some(finding.on(output.cells("Error")))
}

fn slow_reply(Lookup { output, .. }: &Lookup) -> Option<Finding> {
    let time = output.query_ms.filter(|time| *time >= SLOW_MS)?;
    let finding = Finding::risk(format!("The reply took {} ms.", number(time)))
        .quoting(output.cells("Query time").last()?);
    let finding = finding.because("Probably a packet was lost, or a name server did not answer.");
    Some(finding.check("`dig +trace NAME` shows how long each name server takes."))
}

fn records(lookup: &Lookup) -> Option<Finding> {
    let output = lookup.output;
    let Chain { target, answers, .. } = lookup.answer()?;
    let first = answers.first()?;
    let values = shortened(&listed(&answers.iter().map(|record| &record.data).collect::<Vec<_>>()));
    let source = match output.has_flag("aa") || !output.replies.is_empty() {
        _ if first.ttl == 0 => "A cache must not keep this answer.",
        true if output.has_flag("ra") => OWN_DATA,
        true => {
            "It comes from the zone’s own name server, so a change can take that long to reach \
             every resolver."
        }
        false => "At a resolver, that is the time until a change can show.",
    };
    let finding = Finding::note(format!(
        "The name {target} has {}.",
        count(answers.len(), &format!("{} record", first.kind))
    ));
    let finding = finding
        .because(format!("The answer is {values}, with a TTL of {}. {source}", exact(first.ttl)));
    Some(finding.on([first.ttl_at]).on(answers.iter().map(|record| record.data_at)))
}

fn aliases(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer().filter(|chain| !chain.aliases.is_empty())?;
    let steps = chain
        .aliases
        .iter()
        .map(|it| format!("to {} with a TTL of {}", value(&it.data), exact(it.ttl)));
    let mut finding = Finding::note(format!("The name {} is an alias.", chain.name));
    let mut reason = format!("It leads {}.", steps.into_iter().collect::<Vec<_>>().join(", then "));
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

fn assumptions(lookup: &Lookup) -> Option<Finding> {
    let chain = lookup.answer()?;
    let is_made_up =
        |record: &&Entry| !matches!(&record.content, Content::Address(it) if **it == record.data);
    let all = [
        (chain.end() == End::Alias).then(|| "makes up an address".into()),
        chain
            .answers
            .iter()
            .any(is_made_up)
            .then(|| "makes up an address for content that is not judged".into()),
        (chain.end() == End::Empty).then(|| "shows a missing name for the missing record".into()),
        chain
            .ttl()
            .filter(|(ttl, used)| ttl != used)
            .map(|(_, used)| format!("uses a TTL of {}", exact(used))),
        (!chain.guessed.is_empty())
            .then(|| format!("assumes a zone at {}", listed(&chain.guessed))),
    ];
    let all: Vec<_> = all.into_iter().flatten().collect();
    (!all.is_empty()).then(|| Finding::limit(format!("The run {}.", listed(&all))))
}

pub fn comparison(lookups: &[Lookup]) -> Option<Finding> {
    let outputs = || lookups.iter().map(|lookup| lookup.output);
    let mut asked: Vec<_> = outputs().filter_map(|output| output.asked()).collect();
    asked.dedup();
    let mut results: Vec<_> =
        lookups.iter().map(|lookup| lookup.answer().map(Chain::result)).collect();
    results.dedup();
    let exists = |name| {
        results.iter().flatten().any(|(other, _, values)| other == name && !values.is_empty())
    };
    let is_denied =
        results.iter().flatten().any(|(name, is_missing, _)| *is_missing && exists(name));
    let needs_cd =
        outputs().all(|it| it.has_flag("cd") != (it.status.as_deref() == Some("SERVFAIL")));
    let has_masks = outputs()
        .filter_map(|it| it.first_answer())
        .any(|it| matches!(&it.content, Content::Address(shown) if **shown != it.data));
    let ask_each = "`dig +norecurse NAME TYPE @SERVER`, at each of the zone’s servers, shows \
                    whether they agree.";
    let finding = match results[..] {
        _ if asked.len() > 1 && is_denied => {
            Finding::fault("One lookup denies a name that another finds.")
                .because(
                    "NXDOMAIN denies every type, so a resolver that caches it can hide the \
                     records that exist.",
                )
                .check(ask_each)
        }
        _ if asked.len() > 1 => Finding::limit("The lookups are of different names or types."),
        [None] => Finding::limit("There are no answers to compare."),
        [_] if has_masks => {
            Finding::note("The addresses are masked, so equal ones may really differ.")
        }
        [_] => Finding::note("The lookups agree."),
        _ if results.contains(&None) && needs_cd => {
            diagnosis::meaning(diagnosis::BOGUS)?.because("The lookup works only with +cd.")
        }
        _ if results.contains(&None) => {
            Finding::fault("The lookups disagree: only some get an answer.").check(ask_each)
        }
        _ => {
            Finding::new(if is_denied { Rank::Fault } else { Rank::Risk }, "The lookups disagree.")
                .because(
                    "A resolver may still have an old answer. Answers can also differ on purpose, \
                     as with GeoDNS.",
                )
                .check(ask_each)
                .lesson("dns/move.2")
        }
    };
    let answers = outputs().filter_map(|it| it.first_answer().or(it.records.first()));
    Some(finding.on_field("Status").on(answers.map(|it| it.data_at)))
}
