//! The rules that judge a pasted list of servers: which of them get keys, and how many.
//!
//! Each rule returns a finding if it applies. In a headline, WHO is replaced by the names of the
//! servers. A “limit” says how the simulation differs from the paste.

use super::{Server, Servers};
use crate::import::{NamedServers, whole_percent};
use explainer::own_data::{Finding, Rank, Rule};
use link::shorten;
use sim::decimal;

pub const RULES: &[Rule<Servers>] =
    &[down, modulo, shares, idle, other_groups, cut_off, scaled, clamped, unweighted];

fn servers_with(servers: &Servers, test: impl Fn(&Server) -> bool) -> Option<NamedServers> {
    NamedServers::of(
        servers.all.iter().filter(|server| test(server)).map(|server| (&*server.name, server.at)),
    )
}

fn down(servers: &Servers) -> Option<Finding> {
    let finding = servers_with(servers, |server| server.is_down)?
        .finding(Rank::Risk, "WHO is down or not ready.");
    let reason =
        "Such a server keeps its place on the ring, so its requests fail or go to other servers.";
    let check = "Its log, or the history of the configuration, shows whether it has failed or was \
                 taken out.";
    Some(finding.because(reason).check(check).lesson("hash-ring/join-leave.4"))
}

fn modulo(servers: &Servers) -> Option<Finding> {
    let finding =
        Finding::risk("This is hash mod N, so most keys move when you add or remove a server.");
    let check = "Look up whether the servers hold only a cache, or sessions or data that exist \
                 nowhere else.";
    Some(finding.on([servers.modulo?]).check(check).decision(
        "Whether to switch to `hash KEY consistent` in nginx, `hash-type consistent` in HAProxy, \
         or ketama in twemproxy.",
        "The switch itself sends most keys to another server, and moves no data. Caches go cold, \
         and stored keys and sessions are no longer found.",
        "https://nginx.org/en/docs/http/ngx_http_upstream_module.html#hash",
    ))
}

fn shares(servers: &Servers) -> Option<Finding> {
    let heaviest = servers.all.iter().rev().max_by(|a, b| a.weight.total_cmp(&b.weight))?;
    if servers.weights().count() == 1 {
        return Some(Finding::note("One server gets all keys.").on([heaviest.at]));
    }
    let is_even = servers.weights().all(|weight| weight == heaviest.weight);
    let who = if is_even { "each server".into() } else { shorten(&heaviest.name) };
    let share = whole_percent(heaviest.weight / servers.weights().sum::<f64>());
    Some(
        Finding::note(format!("By weight, {who} should get {share} of the keys."))
            .on_field("Weight")
            .on_field("Number")
            .because(
                "On a ring, only those keys move when it leaves; with hash mod N, others move too.",
            ),
    )
}

fn idle(servers: &Servers) -> Option<Finding> {
    let finding = servers_with(servers, |server| server.weight == 0.0)?
        .finding(Rank::Note, "WHO is left out.");
    Some(finding.because("Backups, disabled servers and servers with a weight of 0 get no keys."))
}

fn other_groups(servers: &Servers) -> Option<Finding> {
    servers.has_other_groups.then(|| {
        Finding::note("Only the first group of servers is read, since each group has its own ring.")
    })
}

fn cut_off(servers: &Servers) -> Option<Finding> {
    servers.list.is_full.then(|| Finding::note("The text after 1,000 servers was not read."))
}

fn scaled(servers: &Servers) -> Option<Finding> {
    let normal = Some(servers.normal_weight()).filter(|normal| *normal != 1.0)?;
    Some(Finding::limit(format!(
        "A weight of {} in the paste is the normal weight here.",
        decimal::fixed(normal, 0)
    )))
}

fn clamped(servers: &Servers) -> Option<Finding> {
    let normal = servers.normal_weight();
    if servers.weights().all(|weight| super::WEIGHT_RANGE.contains(&(weight / normal))) {
        return None;
    }
    Some(Finding::limit("The simulation limits weights to the range from 0.1 to 10."))
}

fn unweighted(servers: &Servers) -> Option<Finding> {
    let first = servers.weights().next()?;
    if servers.modulo.is_none() || servers.weights().all(|weight| weight == first) {
        return None;
    }
    Some(Finding::limit("The simulation of hash mod N ignores weights."))
}
