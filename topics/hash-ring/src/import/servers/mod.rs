//! Reads lists of servers: plain ones (`cache-a 2`), tables, YAML, JSON, TOML, and the
//! configuration of twemproxy, nginx and HAProxy.
//!
//! `parser` (or `parsers::proxy`) finds the servers, `rules` judges them, and this file scales
//! their weights and hands them to the simulation.

mod counts;
mod entry;
mod notation;
mod parser;
mod rules;

use super::{ImportedData, OwnServer, ServerList, is_mostly, refusal};
use crate::settings::Setting;
use explainer::own_data::{Fit, Imported, Reading, Span, Text, judge};
use explainer::words::count;
use link::shorten;
use notation::without_bullet;
use parsers::proxy::{self, Configuration, Product};
use parsers::records::names;
use sim::decimal;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The weights that the simulation allows, relative to the normal weight.
const WEIGHT_RANGE: RangeInclusive<f64> = 0.1..=10.0;

struct Server {
    name: String,
    at: Span,
    /// As in the paste. A server with 0 is not on the ring.
    weight: f64,
    is_down: bool,
}

#[derive(Default)]
struct Servers {
    all: Vec<Server>,
    /// The servers that are on the ring, which are those with a weight above 0.
    list: ServerList,
    /// Whether further groups of servers follow the first, which is the only one that is read.
    has_other_groups: bool,
    numbers: counts::Numbers,
    /// A line that chooses hash mod N.
    modulo: Option<Span>,
}

/// How sure it is that the text is a list of servers.
pub fn fit(text: &str) -> Fit {
    if Product::of(text).is_some() {
        return Fit::Certain;
    }

    // The options of libmemcached, or a pool of twemproxy.
    let is_pool =
        text.contains("--SERVER=") || (text.contains("distribution:") && text.contains("servers:"));
    let header = text.trim_start().lines().next().unwrap_or_default();
    let has_header = names::words(header).len() == 2
        && names::has_word(header, "server host node")
        && names::has_word(header, "weight keys");
    if is_pool || has_header || is_mostly(text, is_key_count) || is_mostly(text, is_host_and_port) {
        return Fit::Likely;
    }

    let is_name = |line: &str| {
        is_short(line) && line.starts_with(char::is_alphabetic) && !line.contains([':', ',', '/'])
    };
    Fit::Possible.only_if(is_mostly(text, is_name))
}

/// Whether a line has room for no more than a name and a weight.
fn is_short(line: &str) -> bool {
    let (entry, _) = without_bullet(line);
    entry.split_whitespace().count() <= 2
}

/// Whether a line is like “cache-a 512 keys”.
fn is_key_count(line: &str) -> bool {
    line.split_whitespace().count() <= 4
        && line.strip_suffix(" keys").is_some_and(|start| start.ends_with(char::is_numeric))
}

/// Whether a line is like “10.0.0.1:11211”, perhaps after a count from `uniq -c`.
fn is_host_and_port(line: &str) -> bool {
    let line = match line.split_once(' ') {
        Some((count, rest)) if count.parse::<u64>().is_ok() => rest.trim(),
        _ => line,
    };
    let (entry, _) = without_bullet(line);
    let address = entry.split([' ', '\t']).next().unwrap_or_default();
    let mut parts = address.split(':');
    let has_host =
        parts.next().is_some_and(|host| host.contains('.') && !host.contains(['/', ',']));
    let has_port = parts.next().is_some_and(|port| port.parse::<u16>().is_ok());
    is_short(line) && has_host && has_port
}

pub fn read(text: &Text) -> Result<Reading, String> {
    if let Some(why) = refusal(text.as_str(), include_str!("refusals.tsv")) {
        return Err(why.into());
    }
    let mut servers = match proxy::read(text.as_str()) {
        Some(configuration) => Servers::of_proxy(text, &configuration)?,
        None => parser::parse(text),
    };
    servers.modulo = modulo_line(text);
    let balance = if counts::are_counts(&servers, text) {
        counts::replace_by_equal_weights(&mut servers, text)
    } else {
        None
    };

    let normal = servers.normal_weight();
    let mut ring = servers.list.servers.clone();
    for (server, weight) in ring.iter_mut().zip(servers.weights()) {
        let relative = (weight / normal).clamp(*WEIGHT_RANGE.start(), *WEIGHT_RANGE.end());
        server.weight = (relative * 100.0 + 0.5) as u32;
    }

    let summary = summary(&ring).ok_or("No servers were found.")?;
    let findings = balance.into_iter().chain(judge(&servers, rules::RULES)).collect();
    let imported = Imported::new("Your servers", summary, findings).checked_for([
        "repeated names",
        "servers marked as down",
        "a setting that chooses hash mod N",
    ]);
    Ok(Reading::Done(
        imported.playing(ImportedData::Servers(Rc::new(ring)), stated_placement(text, &servers)),
    ))
}

/// The setting for the placement method that the paste names: hash mod N, or ketama as twemproxy
/// and nginx have it.
fn stated_placement(text: &Text, servers: &Servers) -> Vec<(&'static str, String)> {
    let is_ketama = |line: &str| {
        (line.starts_with("distribution") && line.contains("ketama"))
            || (line.starts_with("hash ") && line.contains("consistent"))
    };
    let placement = match servers.modulo {
        Some(_) => "mod-n",
        None if text.lines().any(|line| is_ketama(line.text.trim())) => "ketama-weighted",
        None => return Vec::new(),
    };
    vec![(Setting::Placement.key(), placement.into())]
}

/// Marks the lines that tell nginx, HAProxy and twemproxy how to hash, up to the first one that
/// chooses hash mod N. Returns the place of that one.
fn modulo_line(text: &Text) -> Option<Span> {
    for line in text.lines() {
        let option = line.text.trim().split([' ', ';']).next().unwrap_or_default();
        if text.field(option).is_none_or(|field| field.name() != "Placement") {
            continue;
        }
        let at = line.mark(line.text, option);
        let other_methods = ["consistent", "ketama", "random"];
        if !other_methods.iter().any(|method| line.text.contains(method)) {
            return Some(at);
        }
    }
    None
}

fn summary(ring: &[OwnServer]) -> Option<String> {
    let servers = count(ring.len(), "server");
    let first = ring.first()?;
    let last = ring.last()?;
    if ring.len() > 8 {
        return Some(format!(
            "{servers}, from {} to {}",
            shorten(&first.name),
            shorten(&last.name)
        ));
    }

    let has_weights = ring.iter().any(|server| server.weight != 100);
    let described = ring.iter().map(|server| {
        let name = shorten(&server.name);
        let weight = decimal::fixed(f64::from(server.weight) / 100.0, 2);
        let weight = weight.trim_end_matches('0').trim_end_matches('.');
        if has_weights { format!("{name} with weight {weight}") } else { name }
    });
    let described: Vec<_> = described.collect();
    Some(format!("{servers}: {}", described.join(", ")))
}

impl Servers {
    /// Takes the first group of a configuration of nginx or HAProxy.
    fn of_proxy(text: &Text, configuration: &Configuration) -> Result<Servers, String> {
        let group = configuration
            .groups
            .first()
            .ok_or_else(|| configuration.refusal(", but it names no servers"))?;
        let mut servers =
            Servers { has_other_groups: configuration.groups.len() > 1, ..Servers::default() };
        configuration.reject_mistakes(text);
        for server in &group.servers {
            // HAProxy leaves a disabled server off its ring. nginx keeps the points of one that is
            // down.
            let is_idle =
                server.is_backup || (server.is_down && configuration.product == Product::Haproxy);
            let weight = if is_idle { 0.0 } else { server.weight.into() };
            let at = text.mark_at(server.at, "Server");
            let added = servers.add(Server {
                name: server.name.clone(),
                at,
                weight,
                is_down: server.is_down && !is_idle,
            });
            added.unwrap_or_else(|why| text.reject(at.line, why));
        }

        for (placed, server) in servers
            .list
            .servers
            .iter_mut()
            .zip(servers.all.iter().filter(|server| server.weight > 0.0))
        {
            placed.down = server.is_down;
        }
        Ok(servers)
    }

    fn add(&mut self, server: Server) -> Result<(), String> {
        if server.weight > 0.0 {
            self.list.add(&server.name, 100)?;
        }
        self.all.push(server);
        Ok(())
    }

    fn weights(&self) -> impl Iterator<Item = f64> {
        self.all.iter().map(|server| server.weight).filter(|weight| *weight > 0.0)
    }

    /// Only the ratio of weights matters. If some are out of range, the median is taken as normal.
    fn normal_weight(&self) -> f64 {
        let mut weights: Vec<_> = self.weights().collect();
        if weights.iter().all(|weight| WEIGHT_RANGE.contains(weight)) {
            return 1.0;
        }
        weights.sort_by(f64::total_cmp);
        weights[weights.len() / 2]
    }
}
