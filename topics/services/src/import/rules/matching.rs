//! Rules about which block takes a request.

use super::decisions::rerouting;
use crate::import::journey::{Rewritten, rewritten};
use crate::import::site::{Route, Site, shown};
use crate::model::routing::{Location, Modifier};
use explainer::own_data::{Finding, Rank};
use parsers::proxy::Directive;

const USUAL_FILES: [&str; 6] = ["7", "app.js", "a.css", "a.png", "a.jpg", "index.php"];
const GUARDS: [&str; 3] = ["auth_basic", "auth_request", "deny"];

pub fn never_matches(_: &Site, route: &Route) -> Option<Finding> {
    let Location { modifier, pattern, .. } = &route.location;
    let has_query = if modifier.is_regex() {
        pattern.contains(r"\?") && !pattern.contains(['(', '['])
    } else {
        pattern.contains('?')
    };
    let (reason, change) =
        if !modifier.is_regex() && pattern.contains(['*', '|', '^', '\\', '$', '(', '[']) {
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
        } else if (!modifier.is_regex() && !pattern.starts_with(['/', '@', '<']))
            || pattern
                .strip_prefix('^')
                .is_some_and(|rest| rest.starts_with(char::is_alphanumeric) && !rest.contains('|'))
        {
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
    let server = earlier.rfind(|it| it.parent == route.parent && it.opening.word(0) == "server")?;
    let finding = Finding::risk(format!("{} stands outside the server block.", route.name()))
        .because("If this is one file, nginx refuses to load it.")
        .check(
            "`nginx -t` says “not allowed here” if the location belongs inside the server’s \
             braces.",
        );
    (!site.is_a(site.server_of(route.parent), "server")).then(|| finding.on([server.opening.at]))
}

pub fn server_returns(site: &Site, route: &Route) -> Option<Finding> {
    let ends_rewriting = |it: &Directive| matches!(it.word(3), "last" | "break");
    let mut certain =
        site.blocks[route.parent].directives.iter().take_while(|it| !ends_rewriting(it));
    let answer = certain.find(|it| it.word(0) == "return")?;
    let finding = Finding::fault(format!("No request reaches {}.", route.name()))
        .because("A return in the server block answers before nginx chooses a location.")
        .advising(rerouting("move the return into “location /”"));
    (site.is_a(route.parent, "server") && route.sample.is_some()).then(|| finding.on([answer.at]))
}

pub fn redirect_loop(site: &Site, route: &Route) -> Option<Finding> {
    let has_tls = site
        .in_force(route.parent, "listen")
        .iter()
        .any(|it| it.word(2) == "ssl" || it.word(1).ends_with("443"));
    let next = |path: String| {
        site.taker(route.parent, &path).filter(|taker| taker.block == route.block)?;
        let Rewritten::Redirect(target) = rewritten(&route.directives, &path) else { return None };
        let own = target
            .strip_prefix("$scheme://")
            .or(target.strip_prefix("https://").filter(|_| has_tls));
        let local =
            own.and_then(|rest| rest.strip_prefix("$host").or(rest.strip_prefix("$server_name")));
        Some(shown(&local.unwrap_or(&target).replace("$request_uri", &path)))
            .filter(|it| it.starts_with('/') && !it.contains('$'))
    };
    let target = next(route.sample.clone()?)?;
    next(next(target.clone())?)?;
    let finding = Finding::fault(format!("{} redirects to itself.", route.name())).because(
        format!("It also takes its own target, {target}, so the browser goes round in circles."),
    );
    Some(finding.advising(rerouting("give the target a block of its own")))
}

/// The directive of `route` that a request misses if `taker` gets it.
fn missed<'a>(route: &'a Route, taker: &Route) -> Option<&'a str> {
    let guard =
        route.any_of(&GUARDS).filter(|it| it.word(1) != "off" && taker.any_of(&GUARDS).is_none());
    // A rule against hidden files also refuses this folder, which is meant to be public.
    let is_protected = taker.is_closed() && !route.location.pattern.starts_with("/.well-known");
    let is_deliberate = is_protected
        || (route.folder() == Some("")
            && (taker.pass().is_some() || taker.any_of(&["root", "alias", "try_files"]).is_some()));
    let source =
        route.pass().or(route.any_of(&["alias", "root"]).filter(|_| route.folder() != Some("")));
    let source = source.filter(|own| {
        !is_deliberate && taker.get(own.word(0)).is_none_or(|it| it.words != own.words)
    });
    Some(guard.or(source)?.word(0))
}

pub fn taken_by_expression(site: &Site, route: &Route) -> Option<Finding> {
    let folder = route.folder()?;
    USUAL_FILES.iter().find_map(|name| {
        let path = format!("{folder}/{name}");
        let taker = site
            .taker(route.parent, &path)
            .filter(|it| it.regex.is_some() && it.parent == route.parent)?;
        let is_meant =
            !folder.is_empty() && taker.location.pattern.contains(folder) && *name != "7";
        let missed = missed(route, taker).filter(|_| !is_meant)?;
        let rank = if folder.is_empty() || name.ends_with(".php") || taker.pass().is_some() {
            Rank::Risk
        } else {
            Rank::Fault
        };
        let change = if folder.is_empty() {
            "nest the expression in this block, with its own copy of any proxy_pass".into()
        } else {
            format!(
                "write “location ^~ {}”, and nest the expressions that it needs",
                shown(&route.location.pattern)
            )
        };
        let reason = format!(
            "{} goes to {} and misses this {missed}, because an expression wins over a prefix.",
            shown(&path),
            taker.name()
        );
        let finding = Finding::new(
            rank,
            format!("A regular expression takes requests away from {}.", route.name()),
        );
        Some(finding.because(reason).advising(rerouting(&change)).on([taker.at]))
    })
}

pub fn file_taken_by_expression(site: &Site, route: &Route) -> Option<Finding> {
    let path = route
        .sample
        .as_ref()
        .filter(|_| route.location.modifier.is_prefix() && route.folder().is_none())?;
    let taker = site
        .taker(route.parent, path)
        .filter(|it| it.regex.is_some() && it.parent == route.parent)?;
    let missed = missed(route, taker).unwrap_or("block");
    let finding = Finding::fault(format!(
        "{} goes to {} and misses its own {missed}.",
        shown(path),
        taker.name()
    ))
    .because("A regular expression wins over a prefix, in any order.");
    let change =
        format!("write “location ^~ {}”, with fastcgi_pass in it if this is a script", shown(path));
    Some(finding.advising(rerouting(&change)).on([taker.at]))
}

pub fn earlier_expression(site: &Site, route: &Route) -> Option<Finding> {
    let regex = route.regex.as_ref()?;
    let sample = route.sample.as_ref()?;
    let is_for_folder = !sample.contains('.') && sample.len() > "/a".len();
    let endings = ["", "/app.js", "/a.png", "/index.php"]
        .into_iter()
        .filter(|end| end.is_empty() || is_for_folder);
    endings
        .map(|end| format!("{sample}{end}").replace("//", "/"))
        .filter(|path| regex.is_match(path))
        .find_map(|path| {
            let taker = site
                .taker(route.parent, &path)
                .filter(|it| it.block != route.block && it.parent == route.parent)?;
            let (why, change) = match taker.location.modifier {
                Modifier::FinalPrefix => {
                    ("^~ keeps expressions from being tried", "nest this block in that one")
                }
                _ => taker.regex.as_ref().and(Some((
                    "the first expression that matches wins",
                    "move this block above that one",
                )))?,
            };
            let finding =
                Finding::risk(format!("{} loses requests to {}.", route.name(), taker.name()));
            Some(
                finding
                    .because(format!("{} matches both, and {why}.", shown(&path)))
                    .advising(rerouting(change))
                    .on([taker.at]),
            )
        })
}

pub fn second_server(site: &Site, route: &Route) -> Option<Finding> {
    let identity = |server| {
        ["listen", "server_name"]
            .map(|name| site.in_force(server, name).first().map(|it| it.word(1)))
    };
    let own = Some(identity(route.parent))
        .filter(|own| own[0].is_some() && site.is_a(route.parent, "server"))?;
    let mut earlier = site
        .routes
        .iter()
        .map(|it| it.parent)
        .filter(|it| *it < route.parent && site.is_a(*it, "server"));
    let first = earlier.find(|server| identity(*server) == own)?;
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
        .skip_while(|it| it.words != ["deny", "all"])
        .find(|it| it.word(0) == "allow")?;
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
