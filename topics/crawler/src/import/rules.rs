//! The findings that are reported about a pasted `robots.txt` or list of URLs: what crawlers may
//! fetch, which lines look wrong, and which URLs are the same. Each function in `RULES` makes at
//! most one finding.

use super::{LineErrors, mistakes};
use crate::model::address::Address;
use crate::model::robots::{Field, Robots, Ruling};
use crate::notes::verdict;
use crate::settings::Agent;
use crate::world::trials::full_and_normal_form;
use explainer::own_data::{Finding, Rank, Rule, Span};
use explainer::words::{count, shortened};
use parsers::proxy::listed;
use std::collections::BTreeSet;

pub const RULES: &[Rule<Site>] =
    &[misleading_lines, closed_site, several_hosts, unnamed_crawlers, named_crawlers, pace];

/// How many addresses or faulty lines a finding names.
const MOST_NAMED: usize = 8;
const MOST_SAMPLES: usize = 4;
const MAX_QUOTE_LENGTH: usize = 70;
const TRY: &str = "Paste URLs below the rules to try them, also before you publish a change.";
/// The real crawlers that the picture can show.
const WELL_KNOWN: [Agent; 3] = [Agent::Google, Agent::Bing, Agent::Gpt];

/// A pasted `robots.txt`, prepared for the rules.
pub struct Site {
    robots: Robots,
    mistakes: LineErrors,
    /// The groups for crawlers that are not named.
    general: Vec<u32>,
    /// The reader's addresses, or else the home page and the first paths that rules name.
    tried: Vec<String>,
}

impl Site {
    pub fn new(robots: &Robots, addresses: &[String]) -> Site {
        let (robots, mistakes) = mistakes::regroup_by_rfc(robots.clone());
        let tried = if addresses.is_empty() { sample_paths(&robots) } else { addresses.to_vec() };
        Site { general: robots.groups_for(Agent::Ours.product_name()), robots, mistakes, tried }
    }
}

/// The home page and the first plain paths that rules name, sorted and without repeats.
fn sample_paths(robots: &Robots) -> Vec<String> {
    let paths = robots.lines.iter().filter(|line| line.field.is_rule()).map(|line| &*line.value);
    let plain = paths.filter(|path| path.starts_with('/') && !path.contains(['*', '$', ' ']));
    let samples: BTreeSet<_> = plain.take(MOST_SAMPLES).chain(["/"]).collect();
    samples.into_iter().map(String::from).collect()
}

fn short_quote(text: &str) -> String {
    format!("“{}”", shortened(text, MAX_QUOTE_LENGTH))
}

/// Whether an address may be fetched, and by which rule.
struct Outcome {
    is_allowed: bool,
    sentence: String,
    rule: Option<Span>,
}

impl Outcome {
    fn of(robots: &Robots, groups: &[u32], address: &str) -> Outcome {
        let ruling = robots.judge(groups, address);
        let reason = ruling.winner().map_or(", because no rule matches".into(), |rule| {
            let line = &robots.lines[rule.line];
            format!(" by line {}, {}", line.number, short_quote(&line.text()))
        });
        let is_allowed = ruling.allows();
        let doubt = doubt(robots, &ruling).unwrap_or_default();
        let rule = ruling.winner().map(|rule| Span::whole_line(robots.lines[rule.line].number));
        Outcome {
            is_allowed,
            rule,
            sentence: format!(
                "{} is {}{reason}{doubt}.",
                short_quote(address),
                verdict(is_allowed)
            ),
        }
    }
}

/// A remark if the result depends on how the length of a rule is counted.
fn doubt(robots: &Robots, ruling: &Ruling) -> Option<String> {
    let matches = ruling.matches.iter();
    let longest =
        matches.max_by_key(|rule| (robots.lines[rule.line].written_length(), rule.allows))?;
    if longest.allows == ruling.allows() {
        return None;
    }
    let number = robots.lines[longest.line].number;
    Some(format!(", but crawlers that count a rule’s length as it is written follow line {number}"))
}

/// Reports on crawlers that have a group of their own. It is a risk if a well-known one gets
/// another answer than unnamed crawlers do.
fn named_crawlers(Site { robots, general, tried, .. }: &Site) -> Option<Finding> {
    let mut sentences = Vec::new();
    let mut examined = Vec::new();
    let mut rank = Rank::Note;
    for name in WELL_KNOWN.map(Agent::product_name) {
        if !robots.agents().any(|line| line.value.eq_ignore_ascii_case(name)) {
            continue;
        }
        let groups = robots.groups_for(name);
        let differing = tried.iter().find(|address| {
            robots.judge(&groups, address).allows() != robots.judge(general, address).allows()
        });
        if differing.is_some() {
            rank = Rank::Risk;
        }

        let example = differing.or(tried.first())?;
        let sentence = Outcome::of(robots, &groups, example).sentence;
        sentences.push(format!("{name}: {sentence}"));
        examined.push(name);
    }

    let named = robots.agents().filter(|line| general.binary_search(&line.group).is_err());
    let is_unexamined = |name: &&str| !examined.iter().any(|done| done.eq_ignore_ascii_case(name));
    let others = listed(named.map(|line| line.value.as_str()).filter(is_unexamined));
    if !others.is_empty() {
        sentences.push(format!("Not examined: {others}."));
    }
    if sentences.is_empty() {
        return None;
    }

    let finding = Finding::new(rank, "A named crawler obeys only the groups that name it.");
    Some(finding.on_field("User-agent").because(sentences.join(" ")))
}

/// Reports what a crawler without a group of its own may fetch.
fn unnamed_crawlers(Site { robots, general, tried, .. }: &Site) -> Option<Finding> {
    let outcomes = tried.iter().map(|address| Outcome::of(robots, general, address));
    let (allowed, refused): (Vec<_>, Vec<_>) = outcomes.partition(|outcome| outcome.is_allowed);
    let what = match &tried[..] {
        [address] if refused.is_empty() => format!("may fetch {}", short_quote(address)),
        [address] => format!("must not fetch {}", short_quote(address)),
        _ => format!("may fetch {} of {} URLs", allowed.len(), tried.len()),
    };

    let quoted_outcomes = || refused.iter().chain(&allowed).take(MOST_NAMED);
    let sentences: Vec<_> = quoted_outcomes().map(|outcome| &*outcome.sentence).collect();
    let finding =
        Finding::note(format!("Crawlers that are not named {what}.")).because(sentences.join(" "));
    Some(finding.check(TRY).on(quoted_outcomes().filter_map(|outcome| outcome.rule)))
}

/// Warns of a rule such as `Disallow: /`, which closes the whole site to unnamed crawlers.
fn closed_site(Site { robots, general, .. }: &Site) -> Option<Finding> {
    let ruling = robots.judge(general, "/any-page");
    let winner = ruling.winner()?;
    let rule = &robots.lines[winner.line];
    let matches_everything = ["/", "/*", "*"].contains(&rule.value.as_str());
    if winner.allows || !matches_everything {
        return None;
    }

    let finding = Finding::risk("Crawlers that are not named may fetch only what an Allow opens.")
        .because(format!(
            "{} matches every URL. That stops fetching, but not indexing.",
            short_quote(&rule.text())
        ))
        .check(
            "`curl -i https://HOST/robots.txt` shows what each host serves. On a test site, this \
             may be intended.",
        );
    Some(finding.on([Span::whole_line(rule.number)]))
}

fn misleading_lines(Site { mistakes, .. }: &Site) -> Option<Finding> {
    if mistakes.is_empty() {
        return None;
    }

    let named = || mistakes.iter().take(MOST_NAMED);
    let sentences: Vec<_> = named().map(|(line, why)| format!("Line {line}: {why}.")).collect();
    let lines = count(mistakes.len(), "line");
    let finding = Finding::risk(format!("{lines} may not do what you meant."))
        .because(sentences.join(" "))
        .check(TRY)
        .lesson("crawler/robots.2");
    Some(finding.on(named().map(|(line, _)| Span::whole_line(*line))))
}

fn pace(site: &Site) -> Option<Finding> {
    let wish = site.robots.lines.iter().find(|line| line.field == Field::Pace)?;
    Some(
        Finding::note("Googlebot ignores wishes such as Crawl-delay.")
            .on([Span::whole_line(wish.number)]),
    )
}

fn several_hosts(site: &Site) -> Option<Finding> {
    let hosts: Vec<_> =
        site.tried.iter().filter_map(|address| Some(Address::parse(address)?.host)).collect();
    if hosts.windows(2).all(|pair| pair[0].eq_ignore_ascii_case(pair[1])) {
        return None;
    }
    let finding =
        Finding::risk("Your URLs have several hosts, but a robots.txt holds only for its own.");
    Some(finding.on_field("address"))
}

/// The findings for URLs without a `robots.txt`: which of them have the same normal form.
pub fn about_spellings(addresses: &[String]) -> Vec<Finding> {
    let keys: Vec<_> = addresses
        .iter()
        .map(|address| full_and_normal_form(address).map(|(_, normal)| normal))
        .collect();
    let mut repeats = Vec::new();
    for (index, key) in keys.iter().enumerate() {
        if let Some(first) = keys[..index].iter().position(|earlier| earlier == key) {
            let repeat = short_quote(&addresses[index]);
            let original = short_quote(&addresses[first]);
            repeats.push(format!("{repeat} is the same as {original}."));
        }
    }

    let requests = count(keys.len() - repeats.len(), "request");
    repeats.truncate(MOST_NAMED);
    let summary = Finding::note(format!("A crawler that normalises them sends {requests}."));
    let mut findings = vec![summary.because(repeats.join(" ")).on_field("address")];

    let whole: Vec<_> = addresses.iter().filter_map(|address| Address::parse(address)).collect();
    if whole.iter().any(Address::has_default_port) {
        findings.push(Finding::limit(
            "Like Scrapy, it keeps a default port such as :443, although the page is the same.",
        ));
    }

    if whole.len() < addresses.len() {
        findings.push(Finding::limit("A path without a host counts as a page of shop.test."));
    }
    findings.push(Finding::limit(
        "Nothing was fetched. To check them against a robots.txt, paste its text above them.",
    ));
    findings
}
