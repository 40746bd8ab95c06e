//! Follows a path through the rewrites and locations of a paste, to a service or a file.
//!
//! nginx first runs the server's `rewrite` and `return` directives, then chooses a `location` block
//! (a `Route`), and runs that block's directives. A rewrite there *restarts* the choice with the
//! new path, unless it has the flag `break`. At last `proxy_pass` sends the request to a service,
//! or `root` or `alias` maps it to a file. `directive.word(0)` is a directive's name.

use super::pattern::{compile, expand};
use super::site::{Route, Site, shown};
use parsers::proxy::Directive;

const MOST_REWRITES: usize = 16;
const MOST_RESTARTS: usize = 3;
const MAX_PATH_LENGTH: usize = 400;

/// What `rewrite` and `return` make of a path.
#[derive(PartialEq)]
pub enum Rewritten {
    Same,
    /// With `break`, the new path stays in its location.
    Stays(String),
    /// nginx chooses a location again, for the new path.
    Restarts(String),
    Redirect(String),
    Status(String),
    /// The rewrite cannot be run here.
    Unknown,
}

fn is_url(target: &str) -> bool {
    ["http://", "https://", "$scheme"].iter().any(|start| target.starts_with(start))
}

pub fn rewritten(directives: &[Directive], path: &str) -> Rewritten {
    let mut changed: Option<String> = None;
    let rewrites = directives
        .iter()
        .filter(|directive| matches!(directive.word(0), "rewrite" | "return" | "break"));
    for (index, directive) in rewrites.enumerate() {
        let [name, first, second, flag] = [0, 1, 2, 3].map(|index| directive.word(index));
        match name {
            "break" => return changed.map_or(Rewritten::Same, Rewritten::Stays),
            "return" if is_url(first) => return Rewritten::Redirect(first.into()),
            "return" if first.starts_with("30") => return Rewritten::Redirect(second.into()),
            "return" => return Rewritten::Status(first.into()),
            _ => {}
        }

        // What remains is `rewrite PATTERN REPLACEMENT FLAG`.
        if index >= MOST_REWRITES {
            return Rewritten::Unknown;
        }
        let ignores_case = false;
        let Some(regex) = compile(first, ignores_case) else { return Rewritten::Unknown };
        let Some(new) = expand(&regex, changed.as_deref().unwrap_or(path), second) else {
            continue;
        };
        let new = new.split('?').next().unwrap_or_default().to_string();
        if is_url(second) || flag == "permanent" || flag == "redirect" {
            return Rewritten::Redirect(new);
        }
        if new.len() > MAX_PATH_LENGTH || new.contains('$') {
            return Rewritten::Unknown;
        }
        match flag {
            "break" => return Rewritten::Stays(new),
            "last" => return Rewritten::Restarts(new),
            _ => changed = Some(new),
        }
    }
    changed.map_or(Rewritten::Same, Rewritten::Restarts)
}

/// A path below a prefix that no rewrite of its location touches.
pub fn untouched_path(route: &Route) -> Option<String> {
    let folder = route.folder()?;
    let mut paths = ["7", "app.js", "7/"].into_iter().map(|end| format!("{folder}/{end}"));
    paths.find(|path| rewritten(&route.directives, path) == Rewritten::Same)
}

/// Replaces `$uri` and what the location's expression has captured, for a request without a query.
fn fill_template(route: &Route, path: &str, template: &str) -> String {
    let captured = route.regex.as_ref().and_then(|regex| expand(regex, path, template));
    captured.unwrap_or(template.into()).replace("$uri", path).replace("$is_args$args", "")
}

/// Whether nginx evaluates the address for each request. A name in capitals is a template's.
pub fn has_variable(route: &Route) -> bool {
    if route.has_template {
        return false;
    }
    let Some(address) = &route.location.proxy_pass else { return false };
    let mut names = address.split('$').skip(1);
    names.any(|name| {
        name.trim_start_matches('{')
            .starts_with(|first: char| first.is_ascii_lowercase() || first.is_ascii_digit())
    })
}

/// The host of `proxy_pass`, and the path that it receives. `new` is the result of a rewrite with
/// `break`.
pub fn passed<'a>(route: &'a Route, path: &str, new: Option<&str>) -> Option<(&'a str, String)> {
    let (host, start) = route.location.target()?;
    let current = new.unwrap_or(path);
    if has_variable(route) {
        // In `http://backend$uri`, the path begins with a variable, and not with a slash.
        let path_variables = ["$request_uri", "$uri", "$1", "$2"];
        let positions = path_variables.iter().filter_map(|variable| host.find(variable));
        let end_of_host = positions.filter(|at| *at > 0).min().unwrap_or(host.len());
        let (host, tail) = host.split_at(end_of_host);
        let sent =
            fill_template(route, current, &format!("{tail}{start}")).replace("$request_uri", path);
        return Some((host, if sent.is_empty() { current.into() } else { sent }));
    }
    if start.is_empty() || new.is_some() {
        return Some((host, current.into()));
    }
    // The path of `proxy_pass` replaces the location's prefix.
    let rest = path.strip_prefix(&route.location.pattern)?;
    Some((host, format!("{start}{rest}")))
}

/// The file that a path means. `alias` replaces the location's prefix, and `root` goes before the
/// whole path.
pub fn file(site: &Site, route: &Route, path: &str) -> Option<String> {
    if let Some(alias) = route.get("alias") {
        if route.location.modifier.is_regex() {
            return Some(fill_template(route, path, alias.word(1)));
        }
        let rest = path.strip_prefix(&route.location.pattern)?;
        return Some(format!("{}{rest}", alias.word(1)));
    }

    let inherits_alias =
        route.get("root").is_none() && !site.in_force(route.parent, "alias").is_empty();
    if inherits_alias {
        let outer = site.routes.iter().find(|outer| outer.block == route.parent)?;
        return file(site, outer, path);
    }
    let root = site.in_force(route.block, "root").first()?.word(1).trim_end_matches('/');
    Some(format!("{root}{path}"))
}

/// A sentence about what becomes of a path among the locations of a server.
pub fn describe(site: &Site, server: usize, path: &str) -> String {
    let fate = match rewritten(&site.blocks[server].directives, path) {
        Rewritten::Same => describe_routing(site, server, path, MOST_RESTARTS),
        other => describe_diversion(site, server, other, MOST_RESTARTS),
    };
    format!("The path {} {fate}.", shown(path))
}

fn describe_diversion(site: &Site, server: usize, how: Rewritten, restarts: usize) -> String {
    match how {
        Rewritten::Redirect(target) => format!("is redirected to {}", shown(&target)),
        Rewritten::Status(status) => format!("gets status {}", shown(&status)),
        Rewritten::Stays(new) | Rewritten::Restarts(new) if restarts > 0 => {
            format!(
                "becomes {}, which {}",
                shown(&new),
                describe_routing(site, server, &new, restarts - 1)
            )
        }
        Rewritten::Restarts(_) => {
            "is rewritten again, probably in a loop that break would end".into()
        }
        _ => "meets a rewrite that is not run here".into(),
    }
}

fn describe_routing(site: &Site, server: usize, path: &str, restarts: usize) -> String {
    // nginx adds the missing slash to a proxied prefix, unless the path has a location of its own.
    let lacks_slash = site.within(server).any(|route| route.location.redirects(path));
    if lacks_slash && site.within(server).all(|route| route.location.pattern != path) {
        return format!("is redirected to {}/", shown(path));
    }
    let Some(route) = site.route_for(server, path) else { return "matches no location".into() };
    if route.matches(path).is_none() {
        return format!(
            "gets as far as {}, whose regular expression is not run here",
            route.name()
        );
    }
    let is_unknown =
        |name: &&str| matches!(*name, "deny" | "internal" | "if") || name.contains("_by_lua");
    if let Some(name) = route.directives.iter().map(|directive| directive.word(0)).find(is_unknown)
    {
        return format!("gets as far as {}, where “{}” decides", route.name(), shown(name));
    }
    match rewritten(&route.directives, path) {
        Rewritten::Same => describe_serving(site, route, path, None),
        Rewritten::Stays(new) => describe_serving(site, route, path, Some(&new)),
        other => describe_diversion(site, server, other, restarts),
    }
}

fn describe_serving(site: &Site, route: &Route, path: &str, new: Option<&str>) -> String {
    let try_files = route.get("try_files");
    let first_try = try_files.map_or("$uri", |directive| directive.word(1));
    let looked_up = fill_template(route, new.unwrap_or(path), first_try);
    let end = if let Some((host, sent)) = passed(route, path, new) {
        format!("reaches “{}” as {}", shown(host), shown(&sent))
    } else if let Some(pass) = route.pass() {
        format!("is handed to “{}”", shown(pass.word(1)))
    } else if let Some(file) = file(site, route, &looked_up) {
        format!("is looked up as the file {}", shown(&file))
    } else {
        format!("goes to {}, which has no proxy_pass and looks for a file", route.name())
    };

    if let Some(fallback) = try_files.and_then(describe_fallback) {
        return format!("{end}; if no file has that path, it falls back to {fallback}");
    }
    let is_readers_path = site.asked.iter().any(|asked| asked.value == path);
    if is_readers_path && route.pass().is_none() && !path.contains('.') {
        return format!(
            "{end}; a route of a single-page application needs “try_files $uri /index.html”"
        );
    }
    end
}

/// What `try_files` tries after its first argument: any fixed file, and its last argument.
fn describe_fallback(try_files: &Directive) -> Option<String> {
    let (last, earlier) = try_files.words.split_last()?;
    let last = shown(last.trim_start_matches('='));
    let fixed = earlier.iter().skip(2).find(|file| file.starts_with('/') && !file.contains('$'));
    Some(match fixed {
        Some(file) => format!("the file {}, and without that to {last}", shown(file)),
        None => last,
    })
}
