//! Findings about pasted nginx limits: why one may refuse too much, or nothing at all.
//!
//! Each rule is a function that returns one `Finding` or none. A finding has a headline, a reason
//! (`because`), a way to verify it (`check`), and the spans of the paste that it highlights (`on`).

use explainer::grouped;
use explainer::own_data::{Finding, Rule, Text};
use explainer::words::count;
use parsers::proxy::{Limit, LimitKind, listed, nginx_blocks};
use std::collections::BTreeMap;

/// The variables of nginx that are the same for all users of a site.
const SITE_KEYS: [&str; 5] =
    ["$server_name", "$host", "$http_host", "$server_addr", "$server_port"];
const MOST_DESCRIBED: usize = 4;

const MANUAL: &str = "https://nginx.org/en/docs/http/ngx_http_limit_req_module.html";

pub const CHECKED: [&str; 4] = [
    "limits that never apply",
    "dry runs",
    "rates without a burst",
    "keys that clients choose or share",
];
pub const RULES: &[Rule<[Limit]>] = &[
    returns_first,
    dry_run,
    unused_zone,
    no_burst,
    key_from_client,
    allowance,
    shared_limit,
    by_address,
];

pub fn is_for_site(limit: &Limit) -> bool {
    !limit.key.contains('$') || SITE_KEYS.contains(&limit.key.as_str())
}

/// Adds the names and spans of the limits for which a finding holds, if there are any.
fn about(limits: &[Limit], holds: fn(&Limit) -> bool, finding: Finding) -> Option<Finding> {
    let found: Vec<_> = limits.iter().filter(|limit| holds(limit)).collect();
    if found.is_empty() {
        return None;
    }
    let zones = listed(found.iter().map(|limit| limit.zone.as_str()));
    let reason = format!("Zone {zones}: {}", finding.reason);
    Some(finding.because(reason).on(found.iter().flat_map(|limit| [limit.zone_at, limit.at])))
}

/// The limits know only the last definition of a zone, so this reads the text.
pub fn conflicting_zones(text: &Text) -> Option<Finding> {
    let (blocks, _) = nginx_blocks(text.as_str());
    let directives = blocks.iter().flat_map(|block| &block.directives);
    let mut zones = directives
        .filter(|directive| matches!(directive.word(0), "limit_req_zone" | "limit_conn_zone"));
    let mut by_name = BTreeMap::new();
    let cells = zones.find_map(|zone| {
        let name =
            zone.words.iter().find_map(|word| word.strip_prefix("zone=")?.split(':').next())?;
        let earlier = by_name.insert(name, zone)?;
        (earlier.words != zone.words).then_some([earlier.at, zone.at])
    })?;

    let finding = Finding::risk("Two different zones have the same name.")
        .because("Only one of them is judged here.");
    Some(
        finding
            .check("`nginx -T | grep _zone` shows which the real files have, or an error for both.")
            .on(cells),
    )
}

fn returns_first(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::fault("A limit in a block with return never applies.")
        .because("nginx runs return before it counts the request.")
        .check(
            "Only a location that serves a file or has a proxy_pass can show whether the limit \
             works.",
        )
        .on(limits.iter().filter_map(|limit| limit.returns_at));
    about(limits, |limit| limit.is_applied && limit.returns_at.is_some(), finding)
}

fn dry_run(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::risk("This is a dry run.")
        .because("nginx only logs what it would delay or refuse.")
        .check("The error log’s lines with “dry run” show whom the limit would hit.")
        .lesson("rate-limiting/bucket.3");
    about(limits, |limit| limit.is_dry_run, finding.on_field("limit_req_dry_run"))
}

fn unused_zone(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::risk("A zone alone limits nothing.")
        .because("no limit_req in this text uses it.")
        .check("`nginx -T | grep limit_req` shows whether another file does.")
        .decision(
            "Whether to apply it with limit_req.",
            "A low rate or a shared key refuses ordinary users.",
            MANUAL,
        );
    about(limits, |limit| !limit.is_applied, finding)
}

fn no_burst(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::risk("Without a burst, nginx refuses requests well below the rate.")
        .because(
            "the rate is a gap between requests, so of several that come together only one passes.",
        )
        .check(
            "The error log’s lines with “limiting requests” show whether ordinary users are \
             refused.",
        )
        .decision(
            "Whether to add nodelay and a burst as large as the requests of one page.",
            "That many requests, or guesses at a password, then pass at once.",
            MANUAL,
        );
    about(
        limits,
        |limit| limit.is_applied && matches!(limit.kind, LimitKind::Rate { burst: 0, .. }),
        finding,
    )
}

fn key_from_client(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::risk("A client may avoid the limit by changing its key.")
        .because("the key comes from the request, and an empty key is not counted.")
        .check(
            "See whether a proxy of yours overwrites this value, or the service refuses unknown \
             ones.",
        );
    let is_sent = |limit: &Limit| {
        !is_for_site(limit)
            && ["$http_", "$arg_", "$cookie_"].iter().any(|start| limit.key.starts_with(start))
    };
    about(limits, is_sent, finding)
}

/// What a limit allows, and what it makes of a burst.
fn describe_limit(limit: &Limit) -> [String; 2] {
    let allows = |requests: u32, when| {
        format!("The zone {} allows {} {when}.", limit.zone, count(requests as usize, "request"))
    };
    match limit.kind {
        LimitKind::Connections(most) => [
            allows(most, "at a time"),
            format!("It counts those in progress for each {}.", limit.key),
        ],
        LimitKind::Rate { requests, per_seconds, burst, undelayed } => {
            let gap_ms = f64::from(per_seconds) * 1e3 / f64::from(requests);
            let gap =
                if gap_ms < 10.0 { format!("{gap_ms:.2}") } else { grouped(gap_ms.round() as i64) };
            let key = &limit.key;
            let at_once = grouped(i64::from(undelayed) + 1);
            let rest = match burst - undelayed {
                0 => "and the rest is refused (a token bucket)".into(),
                waiting => {
                    format!("and {} more with a delay (a leaky bucket)", grouped(waiting.into()))
                }
            };
            let effect = format!(
                "That is one every {gap} ms for each {key}: a burst gets {at_once} through at \
                 once, {rest}."
            );
            [allows(requests, if per_seconds == 1 { "a second" } else { "a minute" }), effect]
        }
    }
}

fn allowance(limits: &[Limit]) -> Option<Finding> {
    let shown = &limits[..limits.len().min(MOST_DESCRIBED)];
    let sentences: Vec<_> = shown.iter().flat_map(describe_limit).collect();
    let (head, rest) = sentences.split_first()?;
    let finding =
        Finding::note(head).because(rest.join(" ")).on(shown.iter().map(|limit| limit.at));
    let rates = shown.iter().filter(|limit| matches!(limit.kind, LimitKind::Rate { .. }));
    Some(rates.map(|limit| limit.rate_at).fold(finding, Finding::quoting))
}

fn shared_limit(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::note("All users share a limit.")
        .because("the key is the same for the whole site.");
    about(limits, is_for_site, finding)
}

fn by_address(limits: &[Limit]) -> Option<Finding> {
    let finding = Finding::note("Clients behind one address share a limit.")
        .because("behind a balancer or a CDN, that may be all of them.")
        .check("The access log shows whether nginx sees the clients’ addresses, or a proxy’s.")
        .decision(
            "Whether to take the address from a header, with real_ip_header.",
            "Unless set_real_ip_from names only your proxies, clients can fake it and get past \
             limits and allow rules.",
            "https://nginx.org/en/docs/http/ngx_http_realip_module.html",
        );
    about(limits, |limit| limit.key.ends_with("remote_addr"), finding)
}
