//! Rules about what a service receives.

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
    let has_script = route.directives.iter().any(|it| it.word(0).starts_with("rewrite_by_lua"));
    let sample = route.sample.as_ref().filter(|_| !has_script)?;
    let (path, new) = match rewritten(&route.directives, sample) {
        Rewritten::Same => (sample.clone(), None),
        Rewritten::Stays(new) => (sample.clone(), Some(new)),
        _ => (untouched_path(route)?, None),
    };
    Some((shown(&path), shown(&passed(route, &path, new.as_deref())?.1)))
}

pub fn variable_drops_path(_: &Site, route: &Route) -> Option<Finding> {
    let (host, start) = route.location.target().filter(|_| has_variable(route))?;
    let is_fixed = start.starts_with('/')
        && !shown(start).replace("$is_args$args", "").contains('$')
        && !host.ends_with("uri");
    let is_for_one = route.location.modifier == Modifier::Exact
        || route.get("internal").is_some()
        || start.contains("=$");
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
    (is_fixed && !is_for_one).then_some(finding)
}

pub fn wrong_slashes(_: &Site, route: &Route) -> Option<Finding> {
    let (path, sent) = example(route)?;
    let (_, start) = route.location.target()?;
    let is_replaced = !has_variable(route)
        && !start.is_empty()
        && untouched_path(route).is_some_and(|it| it == path);
    let (what, change) =
        if is_replaced && start.ends_with('/') != route.location.pattern.ends_with('/') {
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
    let tries = route.get("proxy_pass").and(route.get("try_files"))?;
    let finding =
        Finding::fault(format!("try_files keeps requests for {} from the service.", route.name()))
            .because(format!(
                "A path that is no file on nginx’s own disk falls back to {}.",
                shown(tries.words.last()?)
            ))
            .advising(passing_paths("remove try_files"));
    (!tries.words.last()?.starts_with('@')).then(|| finding.on([tries.at]))
}

pub fn rewrite_leaves(site: &Site, route: &Route) -> Option<Finding> {
    let rewrite = route.pass().and(route.get("rewrite"))?;
    let path = route.sample.as_ref()?;
    let Rewritten::Restarts(new) = rewritten(&route.directives, path) else { return None };
    let finding = Finding::risk(format!("A rewrite takes requests out of {}.", route.name()))
        .because(format!(
            "{} becomes {}, for which nginx chooses another location.",
            shown(path),
            shown(&new)
        ))
        .advising(rerouting("end the rewrite with break"));
    site.taker(route.parent, &new)
        .is_none_or(|it| it.block != route.block)
        .then(|| finding.on([rewrite.at]))
}

pub fn pass_not_inherited(site: &Site, route: &Route) -> Option<Finding> {
    let is_wider = |other: &&Route| {
        let is_beside = other.parent == route.parent
            && other.folder().is_some()
            && route.any_of(&ONLY_SETTINGS).is_some();
        other.block == route.parent
            || (is_beside
                && route.sample.as_ref().is_some_and(|it| other.matches(it) == Some(true)))
    };
    let pass = site.routes.iter().filter(is_wider).find_map(|other| other.get("proxy_pass"))?;
    let has_answer = route
        .pass()
        .or(route.any_of(&[
            "root",
            "alias",
            "return",
            "rewrite",
            "try_files",
            "include",
            "stub_status",
        ]))
        .is_some();
    let finding = Finding::risk(format!("{} does not pass requests on.", route.name()))
        .because("A location never inherits proxy_pass from another one, so it looks for files.");
    (!has_answer && !route.is_closed()).then(|| {
        finding
            .advising(passing_paths("repeat proxy_pass here, with the other block’s access rules"))
            .on([pass.at])
    })
}

pub fn query_dropped(_: &Site, route: &Route) -> Option<Finding> {
    let address = route.location.proxy_pass.as_ref().filter(|_| has_variable(route))?;
    let builds_path = route.location.target()?.1.contains('$')
        || address.ends_with("$uri")
        || address.ends_with("$1");
    let has_query =
        ["args", "request_uri", "query_string", "?"].iter().any(|name| address.contains(name));
    let finding = Finding::risk(format!("{} drops the query string.", route.name()))
        .because("With a variable in proxy_pass, nginx sends only what is written there.");
    (builds_path && !has_query).then(|| finding.remedy("Add $is_args$args at its end."))
}

pub fn no_resolver(site: &Site, route: &Route) -> Option<Finding> {
    let (host, _) = passed(route, "/", None).filter(|_| has_variable(route))?;
    let set = site
        .in_force(route.block, "set")
        .into_iter()
        .find(|it| Some(it.word(1)) == host.split(':').next());
    let host = set.map_or(host, |it| it.word(2));
    let is_known = host.starts_with(|first: char| first.is_ascii_digit() || "/[".contains(first))
        || site.blocks.iter().any(|it| {
            it.opening.words == ["upstream", host]
                || it.directives.iter().any(|it| it.word(0) == "resolver")
        });
    let finding =
        Finding::risk("A variable in proxy_pass needs a resolver, and this text has none.")
            .because(format!(
                "Without one, {} answers 502, unless its host is an IP address or an upstream.",
                route.name()
            ));
    (!is_known)
        .then(|| finding.check("`nginx -T | grep resolver` shows whether another file has one."))
}

pub fn half_a_websocket(site: &Site, route: &Route) -> Option<Finding> {
    route.get("proxy_pass").filter(|_| route.get("include").is_none())?;
    let headers = site.in_force(route.block, "proxy_set_header");
    let value = |name: &str| {
        headers.iter().find(|it| it.word(1).eq_ignore_ascii_case(name)).map(|it| it.word(2))
    };
    let is_named =
        route.location.pattern.split('/').any(|part| part == "ws" || part.contains("socket"));
    let missing = match (value("Upgrade"), value("Connection")) {
        (None, _) if !is_named => return None,
        (None, _) => "the headers Upgrade and Connection",
        (_, None | Some("" | "keep-alive" | "close")) => "the header “Connection: upgrade”",
        _ if site
            .in_force(route.block, "proxy_http_version")
            .iter()
            .all(|it| it.word(1) == "1.0") =>
        {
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
    ["proxy_set_header", "add_header"].into_iter().find_map(|name| {
        let own = route.get(name).filter(|_| route.get("include").is_none())?;
        let mut lost = site.in_force(route.parent, name);
        lost.retain(|outer| {
            !route.directives.iter().any(|it| it.word(1).eq_ignore_ascii_case(outer.word(1)))
        });
        let finding =
            Finding::risk(format!("{} loses the headers that are set around it.", route.name()))
                .because(format!(
                    "A block with its own {name} inherits none: {}.",
                    listed(lost.iter().map(|it| it.word(1)))
                ))
                .check(
                    "See whether each is left out on purpose, as credentials or a public \
                     Cache-Control may be.",
                );
        (!lost.is_empty()).then(|| finding.on(lost.iter().map(|it| it.at)).on([own.at]))
    })
}

fn reached_folder<'a>(site: &Site, route: &'a Route) -> Option<&'a str> {
    let taker = site.taker(route.parent, route.sample.as_ref()?)?;
    route.subfolder().filter(|_| site.mistake.is_none() && taker.block == route.block)
}

pub fn prefix_kept(site: &Site, route: &Route) -> Option<Finding> {
    let folder = reached_folder(site, route)?;
    let (path, sent) = example(route)?;
    let means = if has_variable(route) {
        "a rewrite with break"
    } else {
        "a slash after both location and host"
    };
    let finding = Finding::note(format!("The service receives the prefix {}, too.", shown(folder)))
        .because("If it has no such routes, it answers 404.");
    (path == sent)
        .then(|| finding.advising(passing_paths(&format!("take the prefix off, by {means}"))))
}

pub fn no_server_name(site: &Site, route: &Route) -> Option<Finding> {
    let host = route.location.proxy_pass.as_ref()?.strip_prefix("https://")?;
    let is_remote_name = host.starts_with(char::is_alphabetic) && host.contains('.');
    let finding =
        Finding::note(format!("{} does not name its host in the TLS handshake.", route.name()))
            .because(
                "A service that shares its address with others may refuse that, and nginx then \
                 answers 502.",
            )
            .remedy("If the error log shows failed handshakes, set proxy_ssl_server_name on.");
    (is_remote_name && site.in_force(route.block, "proxy_ssl_server_name").is_empty())
        .then_some(finding)
}
