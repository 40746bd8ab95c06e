//! Rules about which block takes a request. Each looks at one `location` block (a `Route`) of a
//! pasted configuration of nginx, and returns a finding if it has that mistake.
//!
//! nginx finds the longest matching prefix, but a matching regular expression wins over it, unless
//! the prefix has `^~`. Most rules route a sample path that the block is meant for, and see whether
//! the *winner* is another block. `directive.word(0)` is a directive's name.

use super::decisions::rerouting;
use crate::import::journey::{Rewritten, rewritten};
use crate::import::site::{Route, Site, shown};
use crate::model::routing::{Location, Modifier};
use explainer::own_data::{Finding, Rank};

/// A last segment without an extension, as in `/orders/7`.
const ANY_ID: &str = "7";
const USUAL_FILES: [&str; 6] = [ANY_ID, "app.js", "a.css", "a.png", "a.jpg", "index.php"];
/// The directives that restrict access.
const GUARDS: [&str; 3] = ["auth_basic", "auth_request", "deny"];

pub fn never_matches(_: &Site, route: &Route) -> Option<Finding> {
    let Location { modifier, pattern, .. } = &route.location;
    let has_query = if modifier.is_regex() {
        pattern.contains(r"\?") && !pattern.contains(['(', '['])
    } else {
        pattern.contains('?')
    };
    let has_stray_symbols =
        !modifier.is_regex() && pattern.contains(['*', '|', '^', '\\', '$', '(', '[']);
    let prefix_lacks_slash = !modifier.is_regex() && !pattern.starts_with(['/', '@', '<']);
    let regex_lacks_slash = pattern
        .strip_prefix('^')
        .is_some_and(|rest| rest.starts_with(char::is_alphanumeric) && !rest.contains('|'));

    let (reason, change) = if has_stray_symbols {
        (
            "A location is a regular expression only after ~ or ~*, and has no variables.",
            "use ~ or a plain prefix",
        )
    } else if pattern.ends_with(r"\$") {
        (
            "A backslash, perhaps left from a shell script, makes $ a plain letter.",
            "remove the backslash",
        )
    } else if has_query {
        (
            "A location sees only the path, without the query.",
            "match the path alone, and test $arg_NAME",
        )
    } else if prefix_lacks_slash || regex_lacks_slash {
        ("Every path begins with a slash, and has no host name.", "begin the path with a slash")
    } else {
        return None;
    };
    let finding =
        Finding::fault(format!("{} misses the paths that it is meant for.", route.name()));
    Some(finding.because(reason).advising(rerouting(change)))
}

pub fn outside_server(site: &Site, route: &Route) -> Option<Finding> {
    let mut earlier = site.blocks[..route.block].iter();
    let server =
        earlier.rfind(|block| block.parent == route.parent && block.opening.word(0) == "server")?;
    if site.is_a(site.server_of(route.parent), "server") {
        return None;
    }
    let finding = Finding::risk(format!("{} stands outside the server block.", route.name()))
        .because("If this is one file, nginx refuses to load it.")
        .check(
            "`nginx -t` says “not allowed here” if the location belongs inside the server’s \
             braces.",
        );
    Some(finding.on([server.opening.at]))
}

/// A `return` in the server block answers every request.
pub fn server_returns(site: &Site, route: &Route) -> Option<Finding> {
    if !site.is_a(route.parent, "server") || route.sample.is_none() {
        return None;
    }
    // After a rewrite with `last` or `break`, a `return` may not be reached.
    let answer = site.blocks[route.parent]
        .directives
        .iter()
        .take_while(|directive| !matches!(directive.word(3), "last" | "break"))
        .find(|directive| directive.word(0) == "return")?;
    let finding = Finding::fault(format!("No request reaches {}.", route.name()))
        .because("A return in the server block answers before nginx chooses a location.")
        .advising(rerouting("move the return into “location /”"));
    Some(finding.on([answer.at]))
}

/// The path on the same server to which this route redirects `path`, if it takes and redirects it.
fn local_redirect(site: &Site, route: &Route, path: &str) -> Option<String> {
    if site.route_for(route.parent, path)?.block != route.block {
        return None;
    }
    let Rewritten::Redirect(target) = rewritten(&route.directives, path) else { return None };

    // A redirect to HTTPS comes back to this server only if it listens for TLS.
    let listens = site.in_force(route.parent, "listen");
    let has_tls =
        listens.iter().any(|listen| listen.word(2) == "ssl" || listen.word(1).ends_with("443"));
    let own_scheme =
        if has_tls && target.starts_with("https://") { "https://" } else { "$scheme://" };
    let without_host = target
        .strip_prefix(own_scheme)
        .and_then(|rest| rest.strip_prefix("$host").or(rest.strip_prefix("$server_name")));

    let next = shown(&without_host.unwrap_or(&target).replace("$request_uri", path));
    (next.starts_with('/') && !next.contains('$')).then_some(next)
}

/// Three redirects in a row by the same block count as a loop.
pub fn redirect_loop(site: &Site, route: &Route) -> Option<Finding> {
    let target = local_redirect(site, route, route.sample.as_ref()?)?;
    let second = local_redirect(site, route, &target)?;
    local_redirect(site, route, &second)?;
    let finding = Finding::fault(format!("{} redirects to itself.", route.name())).because(
        format!("It also takes its own target, {target}, so the browser goes round in circles."),
    );
    Some(finding.advising(rerouting("give the target a block of its own")))
}

/// The directive of `route` that a request misses if `winner` gets it.
fn missed<'a>(route: &'a Route, winner: &Route) -> Option<&'a str> {
    if let Some(guard) = route.any_of(&GUARDS)
        && guard.word(1) != "off"
        && winner.any_of(&GUARDS).is_none()
    {
        return Some(guard.word(0));
    }

    // A winner that refuses requests is meant to, except in this folder, which should be public.
    if winner.is_closed() && !route.location.pattern.starts_with("/.well-known") {
        return None;
    }
    // It is also meant that a block with content of its own takes requests from `location /`.
    let is_catch_all = route.folder() == Some("");
    let has_content =
        winner.pass().is_some() || winner.any_of(&["root", "alias", "try_files"]).is_some();
    if is_catch_all && has_content {
        return None;
    }

    let folder_on_disk = if is_catch_all { None } else { route.any_of(&["alias", "root"]) };
    let source = route.pass().or(folder_on_disk)?;
    let winner_has_it = winner.get(source.word(0)).is_some_and(|same| same.words == source.words);
    if winner_has_it { None } else { Some(source.word(0)) }
}

/// The regular expression beside `route` that takes this path, if one does.
fn winning_expression<'a>(site: &'a Site, route: &Route, path: &str) -> Option<&'a Route> {
    let winner = site.route_for(route.parent, path)?;
    (winner.regex.is_some() && winner.parent == route.parent).then_some(winner)
}

/// A regular expression takes usual files away from a folder's location.
pub fn taken_by_expression(site: &Site, route: &Route) -> Option<Finding> {
    let folder = route.folder()?;
    let is_catch_all = folder.is_empty();
    USUAL_FILES.iter().find_map(|name| {
        let path = format!("{folder}/{name}");
        let winner = winning_expression(site, route, &path)?;
        // An expression that names the folder is meant to take some of its files, but not all
        // paths.
        let is_meant = !is_catch_all && winner.location.pattern.contains(folder) && *name != ANY_ID;
        if is_meant {
            return None;
        }
        let missed = missed(route, winner)?;

        let may_be_meant = is_catch_all || name.ends_with(".php") || winner.pass().is_some();
        let rank = if may_be_meant { Rank::Risk } else { Rank::Fault };
        let change = if is_catch_all {
            "nest the expression in this block, with its own copy of any proxy_pass".into()
        } else {
            let pattern = shown(&route.location.pattern);
            format!("write “location ^~ {pattern}”, and nest the expressions that it needs")
        };
        let head = format!("A regular expression takes requests away from {}.", route.name());
        let reason = format!(
            "{} goes to {} and misses this {missed}, because an expression wins over a prefix.",
            shown(&path),
            winner.name()
        );
        Some(Finding::new(rank, head).because(reason).advising(rerouting(&change)).on([winner.at]))
    })
}

/// A regular expression takes the one file that a prefix such as `/robots.txt` is meant for.
pub fn file_taken_by_expression(site: &Site, route: &Route) -> Option<Finding> {
    if !route.location.modifier.is_prefix() || route.folder().is_some() {
        return None;
    }
    let path = route.sample.as_ref()?;
    let winner = winning_expression(site, route, path)?;
    let missed = missed(route, winner).unwrap_or("block");
    let finding = Finding::fault(format!(
        "{} goes to {} and misses its own {missed}.",
        shown(path),
        winner.name()
    ))
    .because("A regular expression wins over a prefix, in any order.");
    let change =
        format!("write “location ^~ {}”, with fastcgi_pass in it if this is a script", shown(path));
    Some(finding.advising(rerouting(&change)).on([winner.at]))
}

/// A regular expression loses requests to an earlier one, or to a prefix with `^~`.
pub fn earlier_expression(site: &Site, route: &Route) -> Option<Finding> {
    let regex = route.regex.as_ref()?;
    let sample = route.sample.as_ref()?;
    let is_for_folder = !sample.contains('.') && sample.len() > "/a".len();
    let endings: &[&str] =
        if is_for_folder { &["", "/app.js", "/a.png", "/index.php"] } else { &[""] };

    endings
        .iter()
        .map(|end| format!("{sample}{end}").replace("//", "/"))
        .filter(|path| regex.is_match(path))
        .find_map(|path| lost_path(site, route, &path))
}

/// The finding, if another block takes a path that this route's expression matches.
fn lost_path(site: &Site, route: &Route, path: &str) -> Option<Finding> {
    let winner = site.route_for(route.parent, path)?;
    if winner.block == route.block || winner.parent != route.parent {
        return None;
    }
    let (why, change) = if winner.location.modifier == Modifier::FinalPrefix {
        ("^~ keeps expressions from being tried", "nest this block in that one")
    } else if winner.regex.is_some() {
        ("the first expression that matches wins", "move this block above that one")
    } else {
        return None;
    };

    let finding = Finding::risk(format!("{} loses requests to {}.", route.name(), winner.name()))
        .because(format!("{} matches both, and {why}.", shown(path)));
    Some(finding.advising(rerouting(change)).on([winner.at]))
}

/// The location's server has the same port and name as an earlier one.
pub fn second_server(site: &Site, route: &Route) -> Option<Finding> {
    let first_value =
        |server, name| site.in_force(server, name).first().map(|directive| directive.word(1));
    let port_and_name =
        |server| (first_value(server, "listen"), first_value(server, "server_name"));
    let (port, name) = port_and_name(route.parent);
    if port.is_none() || !site.is_a(route.parent, "server") {
        return None;
    }
    let first = site
        .routes
        .iter()
        .map(|other| other.parent)
        .filter(|block| *block < route.parent && site.is_a(*block, "server"))
        .find(|server| port_and_name(*server) == (port, name))?;
    let finding = Finding::risk("Two server blocks have the same name and port.").because(format!(
        "nginx uses only the first, so requests for that name miss {}.",
        route.name()
    ));
    Some(
        finding
            .advising(rerouting("merge the two server blocks"))
            .on([site.blocks[first].opening.at]),
    )
}

pub fn allow_after_deny(_: &Site, route: &Route) -> Option<Finding> {
    let allow = route
        .directives
        .iter()
        .skip_while(|directive| directive.words != ["deny", "all"])
        .find(|directive| directive.word(0) == "allow")?;
    let finding = Finding::fault("An allow after “deny all” has no effect.")
        .because("The first rule that matches wins.");
    Some(
        finding
            .check(
                "The access log shows whether nginx sees the clients’ addresses, or that of a \
                 proxy before it.",
            )
            .decision(
                "Whether to put “deny all” last.",
                "If an allowed address is a proxy’s, everybody who comes through it gets in.",
                "https://nginx.org/en/docs/http/ngx_http_access_module.html",
            )
            .on([allow.at]),
    )
}
