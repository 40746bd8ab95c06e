//! What crawlers may fetch, and which addresses are the same.

use super::{LineErrors, slips};
use crate::model::address::Address;
use crate::model::robots::{Field, Robots, Ruling};
use crate::notes::verdict;
use crate::settings::Agent;
use crate::world::trials::spellings;
use explainer::own_data::{Finding, Rank, Rule, Span};
use explainer::words::{count, shortened};
use parsers::proxy::listed;
use std::collections::BTreeSet;

pub const RULES: &[Rule<Site>] =
    &[misleading_lines, closed_site, several_hosts, unnamed_crawlers, named_crawlers, pace];

/// How many addresses or faulty lines a finding names.
const MOST_NAMED: usize = 8;
const MOST_SAMPLES: usize = 4;
const LONGEST_QUOTE: usize = 70;
const TRY: &str = "Paste URLs below the rules to try them, also before you publish a change.";
/// The real crawlers that the picture can show.
const WELL_KNOWN: [Agent; 3] = [Agent::Google, Agent::Bing, Agent::Gpt];

pub struct Site {
    robots: Robots,
    slips: LineErrors,
    /// The groups for crawlers that are not named.
    general: Vec<u32>,
    /// The reader's addresses, or else the home page and the first paths that rules name.
    tried: Vec<String>,
}

impl Site {
    pub fn new(robots: &Robots, addresses: &[String]) -> Site {
        let (robots, slips) = slips::standardised(robots.clone());
        let mut tried = addresses.to_vec();
        if tried.is_empty() {
            let paths =
                robots.lines.iter().filter(|line| line.field.is_rule()).map(|line| &*line.value);
            let plain =
                paths.filter(|path| path.starts_with('/') && !path.contains(['*', '$', ' ']));
            tried.extend(
                plain
                    .take(MOST_SAMPLES)
                    .chain(["/"])
                    .collect::<BTreeSet<_>>()
                    .into_iter()
                    .map(String::from),
            );
        }
        Site { general: robots.groups_for(Agent::Ours.product_name()), robots, slips, tried }
    }
}

fn quoted(text: &str) -> String {
    format!("“{}”", shortened(text, LONGEST_QUOTE))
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
            format!(" by line {}, {}", line.number, quoted(&line.text()))
        });
        let is_allowed = ruling.allows();
        let doubt = doubt(robots, &ruling).unwrap_or_default();
        let rule = ruling.winner().map(|rule| Span::whole_line(robots.lines[rule.line].number));
        Outcome {
            is_allowed,
            rule,
            sentence: format!("{} is {}{reason}{doubt}.", quoted(address), verdict(is_allowed)),
        }
    }
}

/// A remark if the result depends on how the length of a rule is counted.
fn doubt(robots: &Robots, ruling: &Ruling) -> Option<String> {
    let longest = ruling
        .0
        .iter()
        .max_by_key(|rule| (robots.lines[rule.line].written_length(), rule.allows))?;
    let number = robots.lines[longest.line].number;
    (longest.allows != ruling.allows()).then(|| {
        format!(", but crawlers that count a rule’s length as it is written follow line {number}")
    })
}

fn named_crawlers(Site { robots, general, tried, .. }: &Site) -> Option<Finding> {
    let mut sentences = Vec::new();
    let mut examined = Vec::new();
    let mut rank = Rank::Note;
    for name in WELL_KNOWN.map(Agent::product_name) {
        if !robots.agents().any(|line| line.value.eq_ignore_ascii_case(name)) {
            continue;
        }
        let groups = robots.groups_for(name);
        let differing = tried
            .iter()
            .find(|it| robots.judge(&groups, it).allows() != robots.judge(general, it).allows());
        if differing.is_some() {
            rank = Rank::Risk;
        }

        sentences.push(format!(
            "{name}: {}",
            Outcome::of(robots, &groups, differing.or(tried.first())?).sentence
        ));
        examined.push(name);
    }

    let named = robots.agents().filter(|line| general.binary_search(&line.group).is_err());
    let is_left = |name: &&str| !examined.iter().any(|known| known.eq_ignore_ascii_case(name));
    let others = listed(named.map(|line| line.value.as_str()).filter(is_left));
    if !others.is_empty() {
        sentences.push(format!("Not examined: {others}."));
    }
    let finding = Finding::new(rank, "A named crawler obeys only the groups that name it.")
        .on_field("User-agent");
    (!sentences.is_empty()).then(|| finding.because(sentences.join(" ")))
}

fn unnamed_crawlers(Site { robots, general, tried, .. }: &Site) -> Option<Finding> {
    let outcomes = tried.iter().map(|address| Outcome::of(robots, general, address));
    let (allowed, refused): (Vec<_>, Vec<_>) = outcomes.partition(|outcome| outcome.is_allowed);
    let what = match &tried[..] {
        [address] if refused.is_empty() => format!("may fetch {}", quoted(address)),
        [address] => format!("must not fetch {}", quoted(address)),
        _ => format!("may fetch {} of {} URLs", allowed.len(), tried.len()),
    };
    let named = || refused.iter().chain(&allowed).take(MOST_NAMED);
    let finding = Finding::note(format!("Crawlers that are not named {what}."))
        .because(named().map(|it| &*it.sentence).collect::<Vec<_>>().join(" "));
    Some(finding.check(TRY).on(named().filter_map(|it| it.rule)))
}

fn closed_site(Site { robots, general, .. }: &Site) -> Option<Finding> {
    let ruling = robots.judge(general, "/any-page");
    let rule = &robots.lines[ruling.winner().filter(|rule| !rule.allows)?.line];
    let finding = Finding::risk("Crawlers that are not named may fetch only what an Allow opens.")
        .because(format!(
            "{} matches every URL. That stops fetching, but not indexing.",
            quoted(&rule.text())
        ))
        .check(
            "`curl -i https://HOST/robots.txt` shows what each host serves. On a test site, this \
             may be intended.",
        );
    ["/", "/*", "*"].contains(&&*rule.value).then(|| finding.on([Span::whole_line(rule.number)]))
}

fn misleading_lines(Site { slips, .. }: &Site) -> Option<Finding> {
    let named = || slips.iter().take(MOST_NAMED);
    let finding =
        Finding::risk(format!("{} may not do what you meant.", count(slips.len(), "line")))
            .because(
                named()
                    .map(|(line, why)| format!("Line {line}: {why}."))
                    .collect::<Vec<_>>()
                    .join(" "),
            );
    (!slips.is_empty()).then(|| {
        finding
            .check(TRY)
            .lesson("crawler/robots.2")
            .on(named().map(|(line, _)| Span::whole_line(*line)))
    })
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
    let finding =
        Finding::risk("Your URLs have several hosts, but a robots.txt holds only for its own.");
    hosts
        .windows(2)
        .any(|pair| !pair[0].eq_ignore_ascii_case(pair[1]))
        .then(|| finding.on_field("address"))
}

pub fn about_spellings(addresses: &[String]) -> Vec<Finding> {
    let keys: Vec<_> =
        addresses.iter().map(|address| spellings(address).map(|(_, normal)| normal)).collect();
    let repeats: Vec<_> = keys
        .iter()
        .enumerate()
        .filter_map(|(index, key)| {
            let first = keys[..index].iter().position(|earlier| earlier == key)?;
            Some(format!(
                "{} is the same as {}.",
                quoted(&addresses[index]),
                quoted(&addresses[first])
            ))
        })
        .collect();

    let head = format!(
        "A crawler that normalises them sends {}.",
        count(keys.len() - repeats.len(), "request")
    );
    let mut findings = vec![
        Finding::note(head)
            .because(repeats[..repeats.len().min(MOST_NAMED)].join(" "))
            .on_field("address"),
    ];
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
