//! Follows a path through the rewrites and locations of a paste, to a service or a file.

use super::pattern::{compile, expand};
use super::site::{Route, Site, shown};
use parsers::proxy::Directive;

const MOST_REWRITES: usize = 16;
const MOST_RESTARTS: usize = 3;
const LONGEST_PATH: usize = 400;

/// What `rewrite` and `return` make of a path.
#[derive(PartialEq)]
pub enum Rewritten {
    Same,
    /// With `break`, the new path stays in its location.
    Stays(String),
    Restarts(String),
    Redirect(String),
    Status(String),
    Unknown,
}

fn is_url(target: &str) -> bool {
    ["http://", "https://", "$scheme"].iter().any(|start| target.starts_with(start))
}

pub fn rewritten(directives: &[Directive], path: &str) -> Rewritten {
    let mut changed: Option<String> = None;
    for (index, directive) in directives
        .iter()
        .filter(|it| matches!(it.word(0), "rewrite" | "return" | "break"))
        .enumerate()
    {
        let [name, first, second, flag] = [0, 1, 2, 3].map(|index| directive.word(index));
        match name {
            "break" => return changed.map_or(Rewritten::Same, Rewritten::Stays),
            "return" if is_url(first) => return Rewritten::Redirect(first.into()),
            "return" if first.starts_with("30") => return Rewritten::Redirect(second.into()),
            "return" => return Rewritten::Status(first.into()),
            _ => {}
        }
        let Some(regex) = compile(first, false).filter(|_| index < MOST_REWRITES) else {
            return Rewritten::Unknown;
        };
        let Some(new) = expand(&regex, changed.as_deref().unwrap_or(path), second) else {
            continue;
        };
        let new = new.split('?').next().unwrap_or_default().to_string();
        match flag {
            _ if is_url(second) || flag == "permanent" || flag == "redirect" => {
                return Rewritten::Redirect(new);
            }
            _ if new.len() > LONGEST_PATH || new.contains('$') => return Rewritten::Unknown,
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

fn filled(route: &Route, path: &str, template: &str) -> String {
    let captured = route.regex.as_ref().and_then(|regex| expand(regex, path, template));
    captured.unwrap_or(template.into()).replace("$uri", path).replace("$is_args$args", "")
}

/// Whether nginx evaluates the address for each request. A name in capitals is a template's.
pub fn has_variable(route: &Route) -> bool {
    let mut names = route
        .location
        .proxy_pass
        .iter()
        .filter(|_| !route.has_template)
        .flat_map(|address| address.split('$').skip(1));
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
        let end = ["$request_uri", "$uri", "$1", "$2"]
            .iter()
            .filter_map(|it| host.find(it))
            .filter(|at| *at > 0)
            .min();
        let (host, tail) = host.split_at(end.unwrap_or(host.len()));
        let sent = filled(route, current, &[tail, start].concat()).replace("$request_uri", path);
        return Some((host, if sent.is_empty() { current.into() } else { sent }));
    }
    if start.is_empty() || new.is_some() {
        return Some((host, current.into()));
    }
    Some((host, [start, path.strip_prefix(&route.location.pattern)?].concat()))
}

pub fn file(site: &Site, route: &Route, path: &str) -> Option<String> {
    match route.get("alias") {
        Some(alias) if route.location.modifier.is_regex() => {
            Some(filled(route, path, alias.word(1)))
        }
        Some(alias) => Some([alias.word(1), path.strip_prefix(&route.location.pattern)?].concat()),
        None if route.get("root").is_none() && !site.in_force(route.parent, "alias").is_empty() => {
            file(site, site.routes.iter().find(|outer| outer.block == route.parent)?, path)
        }
        None => Some(
            [site.in_force(route.block, "root").first()?.word(1).trim_end_matches('/'), path]
                .concat(),
        ),
    }
}

/// A sentence about what becomes of a path among the locations of a server.
pub fn told(site: &Site, server: usize, path: &str) -> String {
    let fate = match rewritten(&site.blocks[server].directives, path) {
        Rewritten::Same => fate(site, server, path, MOST_RESTARTS),
        other => diverted(site, server, other, MOST_RESTARTS),
    };
    format!("The path {} {fate}.", shown(path))
}

fn diverted(site: &Site, server: usize, how: Rewritten, restarts: usize) -> String {
    match how {
        Rewritten::Redirect(target) => format!("is redirected to {}", shown(&target)),
        Rewritten::Status(status) => format!("gets status {}", shown(&status)),
        Rewritten::Stays(new) | Rewritten::Restarts(new) if restarts > 0 => {
            format!("becomes {}, which {}", shown(&new), fate(site, server, &new, restarts - 1))
        }
        Rewritten::Restarts(_) => {
            "is rewritten again, probably in a loop that break would end".into()
        }
        _ => "meets a rewrite that is not run here".into(),
    }
}

fn fate(site: &Site, server: usize, path: &str, restarts: usize) -> String {
    if site.within(server).any(|it| it.location.redirects(path))
        && site.within(server).all(|it| it.location.pattern != path)
    {
        return format!("is redirected to {}/", shown(path));
    }
    let Some(route) = site.taker(server, path) else { return "matches no location".into() };
    if route.matches(path).is_none() {
        return format!(
            "gets as far as {}, whose regular expression is not run here",
            route.name()
        );
    }
    let is_unknown =
        |name: &&str| matches!(*name, "deny" | "internal" | "if") || name.contains("_by_lua");
    if let Some(name) = route.directives.iter().map(|it| it.word(0)).find(is_unknown) {
        return format!("gets as far as {}, where “{}” decides", route.name(), shown(name));
    }
    match rewritten(&route.directives, path) {
        Rewritten::Same => served(site, route, path, None),
        Rewritten::Stays(new) => served(site, route, path, Some(&new)),
        other => diverted(site, server, other, restarts),
    }
}

fn served(site: &Site, route: &Route, path: &str, new: Option<&str>) -> String {
    let tries = route.get("try_files");
    let looked_up = filled(route, new.unwrap_or(path), tries.map_or("$uri", |it| it.word(1)));
    let end = match (passed(route, path, new), route.pass(), file(site, route, &looked_up)) {
        (Some((host, sent)), ..) => format!("reaches “{}” as {}", shown(host), shown(&sent)),
        (_, Some(pass), _) => format!("is handed to “{}”", shown(pass.word(1))),
        (.., Some(file)) => format!("is looked up as the file {}", shown(&file)),
        _ => format!("goes to {}, which has no proxy_pass and looks for a file", route.name()),
    };
    match tries.and_then(|it| it.words.last()) {
        Some(last) => {
            let others =
                tries.and_then(|it| it.words.get(2..it.words.len() - 1)).unwrap_or_default();
            let fixed = others.iter().find(|it| !it.contains('$') && it.starts_with('/'));
            let first = fixed.map_or(String::new(), |it| {
                format!("the file {}, and without that to ", shown(it))
            });
            format!(
                "{end}; if no file has that path, it falls back to {first}{}",
                shown(last.trim_start_matches('='))
            )
        }
        None if route.pass().is_none()
            && !path.contains('.')
            && site.asked.iter().any(|it| it.value == path) =>
        {
            format!(
                "{end}; a route of a single-page application needs “try_files $uri /index.html”"
            )
        }
        None => end,
    }
}
