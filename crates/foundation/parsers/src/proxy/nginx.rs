//! The configuration of nginx: statements that end with a semicolon, in nested blocks.

use super::scanner::{Block, blocks};
use super::{
    Check, Configuration, Directive, Group, Limit, LimitKind, MOST_LINES_PER_SIGN, Product, Server,
    duration_ms, number,
};
use link::shorten;
use quantity::Unit;
use std::collections::{BTreeMap, BTreeSet};

const NEXT_UPSTREAM: [(&str, &str); 5] = [
    ("proxy_pass", "proxy_next_upstream"),
    ("grpc_pass", "grpc_next_upstream"),
    ("fastcgi_pass", "fastcgi_next_upstream"),
    ("uwsgi_pass", "uwsgi_next_upstream"),
    ("scgi_pass", "scgi_next_upstream"),
];

/// The lines have no comments.
pub fn is_configuration(lines: &[&str]) -> bool {
    let signs =
        lines.iter().filter(|line| line.ends_with([';', '{', '}']) || is_typical(line)).count();
    let is_heading =
        |pair: &[&str]| pair[1].starts_with('{') && is_typical(&format!("{}{{", pair[0]));
    signs * MOST_LINES_PER_SIGN >= lines.len()
        && (lines.iter().any(|line| is_typical(line)) || lines.windows(2).any(is_heading))
}

/// Whether a line is found only in a configuration of nginx.
fn is_typical(line: &str) -> bool {
    let head = line.split(['{', ';']).next().unwrap_or_default();
    let end = line[head.len()..].chars().next();
    match (head.split_whitespace().take(6).collect::<Vec<_>>().as_slice(), end) {
        (
            ["http" | "stream" | "events" | "server"] | ["upstream", _] | ["location", _, ..],
            Some('{'),
        ) => true,
        (["worker_processes" | "proxy_pass" | "limit_conn", _, ..], Some(';')) => true,
        (["server", address, ..], Some(';')) if address.contains(['.', ':']) => true,
        (["limit_req_zone" | "limit_conn_zone", key, ..], _) => {
            key.contains('$') || head.contains("zone=")
        }
        (["limit_req", option, ..] | ["server", _, option, ..], _) => {
            ["zone=", "burst=", "weight=", "max_fails="].iter().any(|name| option.starts_with(name))
        }
        _ => false,
    }
}

/// The blocks of a text, with what a block inherits from those around it.
struct Tree {
    blocks: Vec<Block>,
    /// For each block and keyword, the index of the last such directive.
    last: BTreeMap<(usize, String), usize>,
}

impl Tree {
    fn new(blocks: Vec<Block>) -> Tree {
        let mut last = BTreeMap::new();
        for (block, Block { directives, .. }) in blocks.iter().enumerate() {
            for (index, directive) in directives.iter().enumerate() {
                last.insert((block, directive.words[0].clone()), index);
            }
        }
        Tree { blocks, last }
    }

    /// A block and those around it, from the inside out.
    fn outwards(&self, block: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(block), |block| (*block > 0).then(|| self.blocks[*block].parent))
    }

    fn in_force(&self, block: usize, keyword: &str) -> Option<&Directive> {
        self.outwards(block).find_map(|it| {
            Some(&self.blocks[it].directives[*self.last.get(&(it, keyword.into()))?])
        })
    }

    /// All directives, each with its block.
    fn directives(&self) -> impl Iterator<Item = (usize, &Directive)> {
        self.blocks
            .iter()
            .enumerate()
            .flat_map(|(index, block)| block.directives.iter().map(move |it| (index, it)))
    }
}

pub fn read(text: &str) -> Configuration {
    let (blocks, open_quote) = blocks(text);
    let tree = Tree::new(blocks);
    let mut mistakes: Vec<_> =
        open_quote.map(|line| (line, "this quote is never closed".into())).into_iter().collect();
    let groups = groups(&tree, &mut mistakes);
    let limits = limits(&tree, &mut mistakes);
    Configuration { product: Product::Nginx, groups, limits, mistakes }
}

fn groups(tree: &Tree, mistakes: &mut Vec<(u64, String)>) -> Vec<Group> {
    // What counts as a failure is set where requests are passed to an upstream. The first such
    // place decides.
    let mut failure_rules = BTreeMap::new();
    for (block, directive) in tree.directives() {
        if let [keyword, target] = directive.words.as_slice()
            && let Some((_, rule)) = NEXT_UPSTREAM.iter().find(|(pass, _)| pass == keyword)
        {
            let host = target.split_once("://").map_or(target.as_str(), |(_, rest)| rest);
            failure_rules
                .entry(host.split(['/', '$']).next())
                .or_insert(tree.in_force(block, rule));
        }
    }
    let has_fixed_targets = !failure_rules.is_empty() && !failure_rules.contains_key(&Some(""));
    let mut groups = Vec::new();
    for (index, block) in tree.blocks.iter().enumerate() {
        let name = match block.opening.words.as_slice() {
            [.., keyword, name] if keyword == "upstream" => name.as_str(),
            _ if index == 0 => "",
            _ => continue,
        };
        let is_tcp =
            tree.outwards(index).any(|outer| tree.blocks[outer].opening.words == ["stream"]);
        let is_bypassed =
            !name.is_empty() && has_fixed_targets && !failure_rules.contains_key(&Some(name));
        let mut group = Group {
            name: name.into(),
            at: block.opening.at,
            is_bypassed,
            is_tcp,
            ..Group::default()
        };
        let rule = failure_rules
            .get(&Some(name))
            .copied()
            .unwrap_or_else(|| tree.in_force(index, NEXT_UPSTREAM[0].1));
        if let Some(rule) = rule {
            let words = rule.words.iter().skip(1).take(20).cloned();
            let words = std::iter::once(NEXT_UPSTREAM[0].1.into()).chain(words).collect();
            group.directives.push(Directive {
                line: rule.line,
                words,
                at: rule.at,
                ..Directive::default()
            });
        }
        for directive in &block.directives {
            match directive.after(&["server"]).map(server) {
                Some(Ok(server)) => group.servers.push(Server { at: directive.at, ..server }),
                Some(Err(why)) => {
                    mistakes.push((directive.line, format!("{why}; this server is left out")))
                }
                None => group.directives.push(directive.clone()),
            }
        }
        groups.extend((!group.servers.is_empty()).then_some(group));
    }
    groups
}

fn server(words: &[String]) -> Result<Server, String> {
    let (address, options) = words.split_first().ok_or("a server needs an address")?;
    let mut server =
        Server { name: address.clone(), address: address.clone(), weight: 1, ..Server::default() };
    let mut max_fails = 1;
    let mut fail_timeout_ms = 10_000;
    for option in options {
        match option.split_once('=').unwrap_or((option, "")) {
            (name @ "weight", value) => server.weight = number(name, value)?,
            (name @ "max_conns", value) => server.max_connections = number(name, value)?,
            (name @ "max_fails", value) => max_fails = number(name, value)?,
            (name @ "fail_timeout", value) => {
                fail_timeout_ms = duration_ms(name, value, Unit::SECOND)?
            }
            (name @ "slow_start", value) => {
                server.slow_start_ms = duration_ms(name, value, Unit::SECOND)?
            }
            ("backup", "") => server.is_backup = true,
            ("down", "") => server.is_down = true,
            (name, _) => server.other_options.push(name.into()),
        }
    }
    server.check = Check::Passive { max_fails, fail_timeout_ms };
    Ok(server)
}

/// The value of an option such as `burst=20`.
fn option<'a>(words: &'a [String], name: &str) -> Option<&'a str> {
    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
}

/// The name in `zone=api:10m`.
fn zone_name(words: &[String]) -> Option<&str> {
    option(words, "zone")?.split(':').next()
}

/// The limits in the order of the text. Rates come before limits of connections, and unused zones
/// last.
fn limits(tree: &Tree, mistakes: &mut Vec<(u64, String)>) -> Vec<Limit> {
    let mut zones = BTreeMap::new();
    let mut uses = BTreeMap::new();
    for (block, directive) in tree.directives() {
        let keyword = directive.words[0].as_str();
        let words = &directive.words[1..];
        match keyword {
            "limit_req_zone" | "limit_conn_zone" => {
                _ = zones.insert(zone_name(words), (block, directive))
            }
            "limit_req" | "limit_conn" => {
                uses.insert(
                    (keyword == "limit_conn", directive.line, uses.len()),
                    (block, directive),
                );
            }
            _ => {}
        }
    }
    let mut limits = Vec::new();
    let mut used = BTreeSet::new();
    for (block, directive) in uses.into_values() {
        let keyword = directive.words[0].as_str();
        let words = &directive.words[1..];
        let name = if keyword == "limit_req" {
            zone_name(words)
        } else {
            words.first().map(String::as_str)
        };
        used.insert(name);
        let zone = zones.get(&name).map(|(_, zone)| *zone).ok_or_else(|| {
            let name = shorten(name.unwrap_or_default());
            (
                directive.line,
                format!(
                    "the zone “{name}” is not defined here; paste its {keyword}_zone line, too"
                ),
            )
        });
        match zone.and_then(|zone| limit(tree, block, zone, Some(directive))) {
            Ok(limit) => limits.push(limit),
            Err(mistake) => mistakes.push(mistake),
        }
    }
    for (name, (block, zone)) in &zones {
        if !used.contains(name) && zone.words[0] == "limit_req_zone" {
            match limit(tree, *block, zone, None) {
                Ok(limit) => limits.push(limit),
                Err(mistake) => mistakes.push(mistake),
            }
        }
    }
    limits
}

fn limit(
    tree: &Tree,
    block: usize,
    zone: &Directive,
    usage: Option<&Directive>,
) -> Result<Limit, (u64, String)> {
    let (line, words) = usage.map_or((zone.line, &[][..]), |usage| (usage.line, &usage.words[..]));
    let zone_words = &zone.words[1..zone.words.len().min(8)];
    let keyword = zone.words[0].trim_end_matches("_zone");
    let count = |name: &str, text: Option<&str>| {
        text.map_or(Ok(0), |it| number(name, it).map_err(|why| (line, why)))
    };
    let kind = if keyword == "limit_conn" {
        let most = count("the limit", words.get(2).map(String::as_str))?;
        (most > 0)
            .then_some(LimitKind::Connections(most))
            .ok_or((line, "limit_conn needs a number above 0".into()))?
    } else {
        let (requests, per_seconds) =
            rate(option(zone_words, "rate")).map_err(|why| (zone.line, why))?;
        let is_known = |word: &&String| {
            *word == "nodelay"
                || ["zone=", "burst=", "delay="].iter().any(|name| word.starts_with(name))
        };
        if let Some(unknown) = words.iter().skip(1).find(|word| !is_known(word)) {
            return Err((
                line,
                format!("limit_req has no option “{}”; is a semicolon missing?", shorten(unknown)),
            ));
        }
        let burst = count("burst", option(words, "burst"))?;
        let delay = count("delay", option(words, "delay"))?;
        let undelayed =
            if words.iter().any(|word| word == "nodelay") { burst } else { delay.min(burst) };
        LimitKind::Rate { requests, per_seconds, burst, undelayed }
    };
    let setting = |suffix: &str| tree.in_force(block, &format!("{keyword}_{suffix}"))?.words.get(1);
    Ok(Limit {
        zone: shorten(zone_name(zone_words).unwrap_or_default()),
        key: zone_words
            .iter()
            .find(|word| !word.contains('='))
            .map(|key| shorten(key))
            .unwrap_or_default(),
        kind,
        at: usage.unwrap_or(zone).at,
        zone_at: zone.at,
        rate_at: zone_words
            .iter()
            .position(|it| it.starts_with("rate="))
            .map_or(zone.at, |index| zone.spans[index + 1]),
        returns_at: tree
            .last
            .get(&(block, "return".into()))
            .map(|index| tree.blocks[block].directives[*index].at),
        is_applied: usage.is_some(),
        is_dry_run: setting("dry_run").is_some_and(|value| value == "on"),
        status: setting("status").and_then(|value| value.parse().ok()).unwrap_or(503),
    })
}

/// Reads `10r/s` or `30r/m` as requests and seconds.
fn rate(text: Option<&str>) -> Result<(u32, u32), String> {
    let text = text.ok_or("the zone needs a rate, such as rate=10r/s")?;
    let (requests, seconds) =
        text.strip_suffix("r/m").map_or((text.trim_end_matches("r/s"), 1), |it| (it, 60));
    let requests = requests.parse().ok().filter(|requests| *requests > 0);
    Ok((
        requests.ok_or_else(|| {
            format!("a rate is written as 10r/s or 30r/m, not “{}”", shorten(text))
        })?,
        seconds,
    ))
}
