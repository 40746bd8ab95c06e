//! Rules about what a service receives through `proxy_pass`. Each looks at one `location` block (a
//! `Route`) of a pasted configuration of nginx, and returns a finding if it has that mistake.
//!
//! If the address of `proxy_pass` has a path, that replaces the location's prefix. If it has a
//! variable, its path replaces the whole path. `directive.word(1)` is the first argument.

use super::decisions::{passing_paths, rerouting};
use crate::import::journey::{Rewritten, has_variable, passed, rewritten, untouched_path};
use crate::import::site::{Route, Site, shown};
use crate::model::routing::Modifier;
use explainer::own_data::Finding;
use parsers::proxy::listed;

/// People add a location for one of these, and expect the wider location to do the rest.
const ONLY_SETTINGS: [&str; 7] = [
    "allow",
    "auth_basic",
    "auth_request",
    "limit_req",
    "add_header",
    "client_max_body_size",
    "proxy_read_timeout",
];

/// A path that a location passes on, and what the service receives.
fn example(route: &Route) -> Option<(String, String)> {
    if route.directives.iter().any(|directive| directive.word(0).starts_with("rewrite_by_lua")) {
        return None;
    }
    let sample = route.sample.as_ref()?;
    let (path, new) = match rewritten(&route.directives, sample) {
        Rewritten::Same => (sample.clone(), None),
        Rewritten::Stays(new) => (sample.clone(), Some(new)),
        _ => (untouched_path(route)?, None),
    };
    let (_, sent) = passed(route, &path, new.as_deref())?;
    Some((shown(&path), shown(&sent)))
}

pub fn variable_drops_path(_: &Site, route: &Route) -> Option<Finding> {
    if !has_variable(route) {
        return None;
    }
    let (host, start) = route.location.target()?;
    let is_fixed = start.starts_with('/')
        && !shown(start).replace("$is_args$args", "").contains('$')
        && !host.ends_with("uri");
    // A fixed path is right for a location that stands for one endpoint.
    let is_for_one = route.location.modifier == Modifier::Exact
        || route.get("internal").is_some()
        || start.contains("=$");
    if !is_fixed || is_for_one {
        return None;
    }
    let finding = Finding::fault(format!(
        "Every request for {} arrives as {}.",
        route.name(),
        link::shorten(&shown(start))
    ))
    .because(
        "With a variable in proxy_pass, its path replaces the whole path, so the rest is lost.",
    )
    .advising(passing_paths(
        "end proxy_pass after the host, and change any prefix by a rewrite with break",
    ));
    Some(finding)
}

pub fn wrong_slashes(_: &Site, route: &Route) -> Option<Finding> {
    let (path, sent) = example(route)?;
    let (_, start) = route.location.target()?;
    let is_prefix_replaced = !has_variable(route)
        && !start.is_empty()
        && untouched_path(route).is_some_and(|untouched| untouched == path);
    let slashes_differ = start.ends_with('/') != route.location.pattern.ends_with('/');

    let (what, change) = if is_prefix_replaced && slashes_differ {
        let what = if start.ends_with('/') { "doubles" } else { "loses" };
        (what, "end both location and proxy_pass with a slash")
    } else if sent.contains("//") {
        ("doubles", "remove the slash before the variable, whose value already begins with one")
    } else {
        return None;
    };
    let finding = Finding::fault(format!("{} {what} a slash.", route.name()));
    Some(finding.because(format!("{path} arrives as {sent}.")).advising(passing_paths(change)))
}

pub fn tries_files_first(_: &Site, route: &Route) -> Option<Finding> {
    route.get("proxy_pass")?;
    let tries = route.get("try_files")?;
    let fallback = tries.words.last()?;
    // A named location such as `@backend` may pass the request on.
    if fallback.starts_with('@') {
        return None;
    }
    let finding =
        Finding::fault(format!("try_files keeps requests for {} from the service.", route.name()))
            .because(format!(
                "A path that is no file on nginx’s own disk falls back to {}.",
                shown(fallback)
            ))
            .advising(passing_paths("remove try_files"));
    Some(finding.on([tries.at]))
}

pub fn rewrite_leaves(site: &Site, route: &Route) -> Option<Finding> {
    let rewrite = route.pass().and(route.get("rewrite"))?;
    let path = route.sample.as_ref()?;
    let Rewritten::Restarts(new) = rewritten(&route.directives, path) else { return None };
    if site.route_for(route.parent, &new).is_some_and(|winner| winner.block == route.block) {
        return None;
    }

    let finding = Finding::risk(format!("A rewrite takes requests out of {}.", route.name()))
        .because(format!(
            "{} becomes {}, for which nginx chooses another location.",
            shown(path),
            shown(&new)
        ))
        .advising(rerouting("end the rewrite with break"));
    Some(finding.on([rewrite.at]))
}

/// A location has only settings, and relies on the `proxy_pass` of a wider one.
pub fn pass_not_inherited(site: &Site, route: &Route) -> Option<Finding> {
    const ANSWERS: [&str; 7] =
        ["root", "alias", "return", "rewrite", "try_files", "include", "stub_status"];
    if route.pass().is_some() || route.any_of(&ANSWERS).is_some() || route.is_closed() {
        return None;
    }

    let has_settings = route.any_of(&ONLY_SETTINGS).is_some();
    let is_wider = |other: &&Route| {
        let encloses = other.block == route.parent;
        let is_folder_beside = other.parent == route.parent && other.folder().is_some();
        let matches_sample =
            || route.sample.as_ref().is_some_and(|path| other.matches(path) == Some(true));
        encloses || (has_settings && is_folder_beside && matches_sample())
    };
    let pass = site.routes.iter().filter(is_wider).find_map(|other| other.get("proxy_pass"))?;

    let finding = Finding::risk(format!("{} does not pass requests on.", route.name()))
        .because("A location never inherits proxy_pass from another one, so it looks for files.");
    let advice = passing_paths("repeat proxy_pass here, with the other block’s access rules");
    Some(finding.advising(advice).on([pass.at]))
}

pub fn query_dropped(_: &Site, route: &Route) -> Option<Finding> {
    if !has_variable(route) {
        return None;
    }
    let address = route.location.proxy_pass.as_ref()?;
    let (_, path) = route.location.target()?;
    let builds_path = path.contains('$') || address.ends_with("$uri") || address.ends_with("$1");
    let has_query =
        ["args", "request_uri", "query_string", "?"].iter().any(|name| address.contains(name));
    if !builds_path || has_query {
        return None;
    }
    let finding = Finding::risk(format!("{} drops the query string.", route.name()))
        .because("With a variable in proxy_pass, nginx sends only what is written there.");
    Some(finding.remedy("Add $is_args$args at its end."))
}

pub fn no_resolver(site: &Site, route: &Route) -> Option<Finding> {
    if !has_variable(route) {
        return None;
    }
    // If the host is a variable, `set $name value` may give its value.
    let (host, _) = passed(route, "/", None)?;
    let assignments = site.in_force(route.block, "set");
    let assignment = assignments.iter().find(|set| Some(set.word(1)) == host.split(':').next());
    let host = assignment.map_or(host, |set| set.word(2));

    let is_address = host.starts_with(|first: char| first.is_ascii_digit() || "/[".contains(first));
    let is_upstream = site.blocks.iter().any(|block| block.opening.words == ["upstream", host]);
    let mut directives = site.blocks.iter().flat_map(|block| &block.directives);
    let has_resolver = directives.any(|directive| directive.word(0) == "resolver");
    if is_address || is_upstream || has_resolver {
        return None;
    }
    let finding =
        Finding::risk("A variable in proxy_pass needs a resolver, and this text has none.")
            .because(format!(
                "Without one, {} answers 502, unless its host is an IP address or an upstream.",
                route.name()
            ));
    Some(finding.check("`nginx -T | grep resolver` shows whether another file has one."))
}

/// A location seems meant for WebSockets, but lacks something that their handshake needs.
pub fn half_a_websocket(site: &Site, route: &Route) -> Option<Finding> {
    // An included file may set what is missing.
    if route.get("proxy_pass").is_none() || route.get("include").is_some() {
        return None;
    }
    let headers = site.in_force(route.block, "proxy_set_header");
    let value = |name: &str| {
        let header = headers.iter().find(|header| header.word(1).eq_ignore_ascii_case(name))?;
        Some(header.word(2))
    };
    let has_telling_path =
        route.location.pattern.split('/').any(|part| part == "ws" || part.contains("socket"));
    let versions = site.in_force(route.block, "proxy_http_version");
    let lacks_http_1_1 = versions.iter().all(|version| version.word(1) == "1.0");

    let missing = match (value("Upgrade"), value("Connection")) {
        (None, _) if has_telling_path => "the headers Upgrade and Connection",
        (Some(_), None | Some("" | "keep-alive" | "close")) => "the header “Connection: upgrade”",
        (Some(_), Some(_)) if lacks_http_1_1 => {
            "proxy_http_version 1.1, which nginx needs before version 1.29.7"
        }
        _ => return None,
    };
    let finding = Finding::risk(format!("A WebSocket through {} may fail.", route.name()));
    Some(
        finding
            .because(format!("The block does not set {missing}."))
            .check("The browser’s network tab shows status 101 if the handshake succeeds.")
            .lesson("push/idle.1"),
    )
}

pub fn headers_not_inherited(site: &Site, route: &Route) -> Option<Finding> {
    if route.get("include").is_some() {
        return None;
    }
    ["proxy_set_header", "add_header"].into_iter().find_map(|name| {
        let own = route.get(name)?;
        let is_repeated = |header: &str| {
            route.directives.iter().any(|directive| directive.word(1).eq_ignore_ascii_case(header))
        };
        let mut lost = site.in_force(route.parent, name);
        lost.retain(|outer| !is_repeated(outer.word(1)));
        if lost.is_empty() {
            return None;
        }
        let finding =
            Finding::risk(format!("{} loses the headers that are set around it.", route.name()))
                .because(format!(
                    "A block with its own {name} inherits none: {}.",
                    listed(lost.iter().map(|outer| outer.word(1)))
                ))
                .check(
                    "See whether each is left out on purpose, as credentials or a public \
                     Cache-Control may be.",
                );
        Some(finding.on(lost.iter().map(|outer| outer.at)).on([own.at]))
    })
}

/// The service gets the path with the location's prefix, which it may not expect.
pub fn prefix_kept(site: &Site, route: &Route) -> Option<Finding> {
    let folder = route.subfolder()?;
    let winner = site.route_for(route.parent, route.sample.as_ref()?)?;
    let (path, sent) = example(route)?;
    if site.mistake.is_some() || winner.block != route.block || path != sent {
        return None;
    }

    let means = if has_variable(route) {
        "a rewrite with break"
    } else {
        "a slash after both location and host"
    };
    let finding = Finding::note(format!("The service receives the prefix {}, too.", shown(folder)))
        .because("If it has no such routes, it answers 404.");
    Some(finding.advising(passing_paths(&format!("take the prefix off, by {means}"))))
}

pub fn no_server_name(site: &Site, route: &Route) -> Option<Finding> {
    let host = route.location.proxy_pass.as_ref()?.strip_prefix("https://")?;
    let is_remote_name = host.starts_with(char::is_alphabetic) && host.contains('.');
    if !is_remote_name || !site.in_force(route.block, "proxy_ssl_server_name").is_empty() {
        return None;
    }
    let finding =
        Finding::note(format!("{} does not name its host in the TLS handshake.", route.name()))
            .because(
                "A service that shares its address with others may refuse that, and nginx then \
                 answers 502.",
            )
            .remedy("If the error log shows failed handshakes, set proxy_ssl_server_name on.");
    Some(finding)
}
