//! Reads nginx's limits on rates and connections. Each takes two directives: one defines a *zone*,
//! which holds the counters, and the other, its *usage*, applies the zone in a block.
//!
//! ```text
//! limit_req_zone $binary_remote_addr zone=api:10m rate=10r/s;
//! limit_req zone=api burst=20 nodelay;
//!
//! limit_conn_zone $binary_remote_addr zone=clients:10m;
//! limit_conn clients 5;
//! ```

use super::Tree;
use crate::proxy::{Directive, Limit, LimitKind, Mistake, number};
use link::shorten;
use std::collections::{BTreeMap, BTreeSet};

/// The status with which nginx refuses a request, unless another one is configured.
const DEFAULT_STATUS: u32 = 503;
const MOST_WORDS_OF_A_ZONE: usize = 8;

/// The limits in the order of the text. Rates come before limits of connections, and unused zones
/// last.
pub fn read(tree: &Tree, mistakes: &mut Vec<Mistake>) -> Vec<Limit> {
    let mut zones_by_name = BTreeMap::new();
    let mut sorted_usages = BTreeMap::new();
    for (block, directive) in tree.directives() {
        match directive.word(0) {
            "limit_req_zone" | "limit_conn_zone" => {
                zones_by_name.insert(zone_name(&directive.words[1..]), (block, directive));
            }
            keyword @ ("limit_req" | "limit_conn") => {
                // The count keeps two usages in one line apart.
                let sort_key = (keyword == "limit_conn", directive.line, sorted_usages.len());
                sorted_usages.insert(sort_key, (block, directive));
            }
            _ => {}
        }
    }

    let mut limits = Vec::new();
    let mut record = |result| match result {
        Ok(limit) => limits.push(limit),
        Err(mistake) => mistakes.push(mistake),
    };

    let mut used_names = BTreeSet::new();
    for (block, usage) in sorted_usages.into_values() {
        let name = name_of_used_zone(usage);
        used_names.insert(name);
        record(match zones_by_name.get(&name) {
            Some((_, zone)) => parse_limit(tree, block, zone, Some(usage)),
            None => Err(undefined_zone(usage, name.unwrap_or_default())),
        });
    }

    // A rate can be simulated from its zone alone.
    for (name, (block, zone)) in &zones_by_name {
        if !used_names.contains(name) && zone.word(0) == "limit_req_zone" {
            record(parse_limit(tree, *block, zone, None));
        }
    }
    limits
}

/// The value of an option such as `burst=20`.
fn option<'a>(words: &'a [String], name: &str) -> Option<&'a str> {
    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
}

/// The name in `zone=api:10m`.
fn zone_name(words: &[String]) -> Option<&str> {
    option(words, "zone")?.split(':').next()
}

fn name_of_used_zone(usage: &Directive) -> Option<&str> {
    let arguments = &usage.words[1..];
    if usage.word(0) == "limit_req" {
        zone_name(arguments)
    } else {
        arguments.first().map(String::as_str)
    }
}

fn undefined_zone(usage: &Directive, name: &str) -> Mistake {
    let name = shorten(name);
    let keyword = usage.word(0);
    let why = format!("the zone “{name}” is not defined here; paste its {keyword}_zone line, too");
    (usage.line, why)
}

/// `block` is the block that contains the usage, or the zone's block if the zone is unused.
fn parse_limit(
    tree: &Tree,
    block: usize,
    zone: &Directive,
    usage: Option<&Directive>,
) -> Result<Limit, Mistake> {
    let zone_arguments = &zone.words[1..zone.words.len().min(MOST_WORDS_OF_A_ZONE)];
    let usage_arguments = usage.map_or(&[][..], |usage| &usage.words[1..]);
    let usage_or_zone = usage.unwrap_or(zone);
    let in_usage = |why| (usage_or_zone.line, why);

    let keyword = zone.word(0).trim_end_matches("_zone");
    let kind = if keyword == "limit_conn" {
        connection_limit(usage_arguments).map_err(in_usage)?
    } else {
        let rate = Rate::parse(option(zone_arguments, "rate")).map_err(|why| (zone.line, why))?;
        rate_limit(rate, usage_arguments).map_err(in_usage)?
    };

    let key = zone_arguments.iter().find(|word| !word.contains('='));
    let rate_position = zone_arguments.iter().position(|word| word.starts_with("rate="));
    // The value of a directive such as `limit_req_status`.
    let setting = |suffix: &str| tree.in_force(block, &format!("{keyword}_{suffix}"))?.words.get(1);
    Ok(Limit {
        zone: shorten(zone_name(zone_arguments).unwrap_or_default()),
        key: key.map(|key| shorten(key)).unwrap_or_default(),
        kind,
        at: usage_or_zone.at,
        zone_at: zone.at,
        rate_at: rate_position.map_or(zone.at, |position| zone.spans[position + 1]),
        returns_at: tree.last_in(block, "return").map(|directive| directive.at),
        is_applied: usage.is_some(),
        is_dry_run: setting("dry_run").is_some_and(|value| value == "on"),
        status: setting("status").and_then(|value| value.parse().ok()).unwrap_or(DEFAULT_STATUS),
    })
}

/// Reads the words after `limit_conn`: a zone and a number.
fn connection_limit(arguments: &[String]) -> Result<LimitKind, String> {
    let most = number_or_zero("the limit", arguments.get(1).map(String::as_str))?;
    if most == 0 {
        return Err("limit_conn needs a number above 0".into());
    }
    Ok(LimitKind::Connections(most))
}

/// Reads the words after `limit_req`.
fn rate_limit(rate: Rate, options: &[String]) -> Result<LimitKind, String> {
    let is_known = |word: &str| {
        word == "nodelay" || ["zone=", "burst=", "delay="].iter().any(|name| word.starts_with(name))
    };
    if let Some(unknown) = options.iter().find(|word| !is_known(word)) {
        let unknown = shorten(unknown);
        return Err(format!("limit_req has no option “{unknown}”; is a semicolon missing?"));
    }

    let burst = number_or_zero("burst", option(options, "burst"))?;
    let delay = number_or_zero("delay", option(options, "delay"))?;
    let has_nodelay = options.iter().any(|word| word == "nodelay");
    let undelayed = if has_nodelay { burst } else { delay.min(burst) };
    Ok(LimitKind::Rate { requests: rate.requests, per_seconds: rate.per_seconds, burst, undelayed })
}

fn number_or_zero(name: &str, text: Option<&str>) -> Result<u32, String> {
    text.map_or(Ok(0), |text| number(name, text))
}

struct Rate {
    requests: u32,
    per_seconds: u32,
}

impl Rate {
    /// Reads `10r/s` or `30r/m`.
    fn parse(text: Option<&str>) -> Result<Rate, String> {
        let text = text.ok_or("the zone needs a rate, such as rate=10r/s")?;
        let (digits, per_seconds) = match text.strip_suffix("r/m") {
            Some(digits) => (digits, 60),
            None => (text.trim_end_matches("r/s"), 1),
        };
        match digits.parse() {
            Ok(requests @ 1..) => Ok(Rate { requests, per_seconds }),
            _ => Err(format!("a rate is written as 10r/s or 30r/m, not “{}”", shorten(text))),
        }
    }
}
