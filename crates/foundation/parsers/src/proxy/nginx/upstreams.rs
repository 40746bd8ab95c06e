//! Reads nginx's groups of servers, such as `upstream app { server 192.0.2.1:80 weight=2; }`.
//!
//! What counts as the failure of a server is not set in the upstream itself. A *retry rule* such as
//! `proxy_next_upstream error timeout` does that, where `proxy_pass` sends requests to the
//! upstream.

use super::Tree;
use crate::proxy::scanner::ROOT;
use crate::proxy::{Check, Directive, Group, Mistake, Server, duration_ms, number};
use quantity::Unit;
use std::collections::BTreeMap;

const HTTP_RETRY_RULE: &str = "proxy_next_upstream";
/// For each protocol: the directive that passes requests on, and its retry rule.
const PROTOCOLS: [(&str, &str); 5] = [
    ("proxy_pass", HTTP_RETRY_RULE),
    ("grpc_pass", "grpc_next_upstream"),
    ("fastcgi_pass", "fastcgi_next_upstream"),
    ("uwsgi_pass", "uwsgi_next_upstream"),
    ("scgi_pass", "scgi_next_upstream"),
];
const MOST_RETRY_CONDITIONS: usize = 20;

/// The upstreams that have servers. `server` lines outside of all blocks make one without a name.
pub fn read(tree: &Tree, mistakes: &mut Vec<Mistake>) -> Vec<Group> {
    let retry_rules = retry_rules_by_target(tree);
    // A target that is a variable has an empty name, and may be any upstream.
    let are_targets_known = !retry_rules.is_empty() && !retry_rules.contains_key("");

    let mut groups = Vec::new();
    for (index, block) in tree.blocks.iter().enumerate() {
        let name = if let [.., keyword, name] = block.opening.words.as_slice()
            && keyword == "upstream"
        {
            name.as_str()
        } else if index == ROOT {
            ""
        } else {
            continue;
        };

        let is_tcp =
            tree.with_ancestors(index).any(|outer| tree.blocks[outer].opening.words == ["stream"]);
        let is_bypassed = are_targets_known && !name.is_empty() && !retry_rules.contains_key(name);
        let at = block.opening.at;
        let mut group = Group { name: name.into(), at, is_bypassed, is_tcp, ..Group::default() };

        let retry_rule = match retry_rules.get(name) {
            Some(rule) => *rule,
            None => tree.in_force(index, HTTP_RETRY_RULE),
        };
        group.directives.extend(retry_rule.map(as_http_retry_rule));
        for directive in &block.directives {
            add_directive(&mut group, directive, mistakes);
        }

        if !group.servers.is_empty() {
            groups.push(group);
        }
    }
    groups
}

/// Each host or upstream to which requests are passed, with the retry rule at the first such place.
fn retry_rules_by_target(tree: &Tree) -> BTreeMap<&str, Option<&Directive>> {
    let mut rules = BTreeMap::new();
    for (block, directive) in tree.directives() {
        if let [keyword, url] = directive.words.as_slice()
            && let Some((_, rule_keyword)) = PROTOCOLS.iter().find(|(pass, _)| pass == keyword)
        {
            let without_scheme = url.split_once("://").map_or(url.as_str(), |(_, rest)| rest);
            let target = without_scheme.split(['/', '$']).next().unwrap_or_default();
            rules.entry(target).or_insert(tree.in_force(block, rule_keyword));
        }
    }
    rules
}

/// Gives the retry rule of any protocol the same keyword, so that callers need to know only one.
fn as_http_retry_rule(rule: &Directive) -> Directive {
    let mut words = vec![HTTP_RETRY_RULE.to_string()];
    words.extend(rule.words.iter().skip(1).take(MOST_RETRY_CONDITIONS).cloned());
    Directive { line: rule.line, words, at: rule.at, ..Directive::default() }
}

fn add_directive(group: &mut Group, directive: &Directive, mistakes: &mut Vec<Mistake>) {
    let Some(arguments) = directive.after(&["server"]) else {
        group.directives.push(directive.clone());
        return;
    };
    match parse_server(arguments) {
        Ok(server) => group.servers.push(Server { at: directive.at, ..server }),
        Err(why) => mistakes.push((directive.line, format!("{why}; this server is left out"))),
    }
}

/// Reads the words after `server`.
fn parse_server(arguments: &[String]) -> Result<Server, String> {
    let (address, options) = arguments.split_first().ok_or("a server needs an address")?;

    // These are nginx's defaults.
    let mut server =
        Server { name: address.clone(), address: address.clone(), weight: 1, ..Server::default() };
    let mut max_fails = 1;
    let mut fail_timeout_ms = 10_000;

    for option in options {
        let (name, value) = option.split_once('=').unwrap_or((option, ""));
        match name {
            "weight" => server.weight = number(name, value)?,
            "max_conns" => server.max_connections = number(name, value)?,
            "max_fails" => max_fails = number(name, value)?,
            "fail_timeout" => fail_timeout_ms = duration_ms(name, value, Unit::SECOND)?,
            "slow_start" => server.slow_start_ms = duration_ms(name, value, Unit::SECOND)?,
            "backup" if value.is_empty() => server.is_backup = true,
            "down" if value.is_empty() => server.is_down = true,
            _ => server.other_options.push(name.into()),
        }
    }
    server.check = Check::Passive { max_fails, fail_timeout_ms };
    Ok(server)
}
