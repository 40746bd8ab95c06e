//! Rules about which file nginx looks for.

use super::decisions::{rerouting, serving_files};
use crate::import::journey::{file, untouched_path};
use crate::import::site::{Route, Site, shown};
use explainer::own_data::Finding;

fn lookup(site: &Site, route: &Route) -> Option<String> {
    let path = format!("{}/a.css", route.folder()?);
    Some(format!("{} is looked up as {}.", shown(&path), shown(&file(site, route, &path)?)))
}

pub fn root_for_alias(site: &Site, route: &Route) -> Option<Finding> {
    let root = route
        .get("root")
        .filter(|_| route.get("proxy_pass").is_none() && untouched_path(route).is_some())?;
    let is_doubled = root.word(1).trim_end_matches('/').rsplit('/').next()
        == route.subfolder()?.rsplit('/').next();
    let finding = if is_doubled {
        Finding::fault("root adds the whole path, so the folder’s name comes twice.").advising(
            serving_files(
                "write alias in place of root, and end both it and the location with a slash",
            ),
        )
    } else {
        Finding::note("root adds the whole path, including the prefix.").check(
            "`ls FILE` shows whether a real file is there. Unlike root, alias replaces the prefix.",
        )
    };
    let is_meant = !is_doubled && route.location.pattern.starts_with("/.well-known");
    (!is_meant).then_some(finding.because(lookup(site, route)?).on([root.at]))
}

pub fn alias_slashes(site: &Site, route: &Route) -> Option<Finding> {
    let alias = route.get("alias")?;
    let folder = route.folder()?;
    let finding = match (route.location.pattern.ends_with('/'), alias.word(1).ends_with('/')) {
        (true, false) => Finding::fault("The alias lacks its last slash.")
            .because(lookup(site, route)?)
            .advising(serving_files("end the alias with a slash")),
        (false, true) => Finding::risk("The alias also exposes the folder above it.")
            .because(format!(
                "Only the alias ends with a slash, so {}../ leads out of it.",
                shown(folder)
            ))
            .advising(rerouting("end the location with a slash, too")),
        _ => return None,
    };
    Some(finding.on([alias.at]))
}

pub fn alias_without_capture(_: &Site, route: &Route) -> Option<Finding> {
    let alias = route
        .get("alias")
        .filter(|_| route.location.modifier.is_regex() && route.get("try_files").is_none())?;
    let is_folder =
        !alias.word(1).contains('$') && !alias.word(1).rsplit('/').next()?.contains('.');
    let finding = Finding::fault(format!(
        "Every request for {} gets the folder, not its file.",
        route.name()
    ))
    .because("Under a regular expression, alias replaces the whole path.")
    .advising(serving_files("capture the file’s name, and add $1 to the alias"));
    is_folder.then(|| finding.on([alias.at]))
}

pub fn script_under_alias(site: &Site, route: &Route) -> Option<Finding> {
    let alias = *site.in_force(route.block, "alias").first()?;
    let script =
        route.directives.iter().find(|it| it.word(2) == "$document_root$fastcgi_script_name")?;
    let finding = Finding::fault("PHP is given the wrong file under an alias.")
        .because("$fastcgi_script_name still has the prefix that the alias should replace.");
    let change = serving_files(
        "set SCRIPT_FILENAME to $request_filename, so that the folder’s scripts can be run",
    );
    Some(finding.advising(change).on([alias.at, script.at]))
}

pub fn no_root(site: &Site, route: &Route) -> Option<Finding> {
    let root = site.within(route.parent).find(|it| it.folder() == Some(""))?.get("root")?;
    let is_answered =
        route.any_of(&["alias", "return", "rewrite", "deny", "stub_status"]).is_some();
    let names_script = route
        .directives
        .iter()
        .any(|it| it.word(1) == "SCRIPT_FILENAME" && it.word(2).starts_with('/'));
    let needs_root =
        !is_answered && !names_script && route.pass().is_none_or(|it| it.word(0) == "fastcgi_pass");
    let finding = Finding::risk(format!("{} has no root in this text.", route.name()))
        .because(
            "It does not inherit the one in “location /”, so it looks in nginx’s default folder.",
        )
        .advising(serving_files("repeat that root in this block"));
    (needs_root && site.in_force(route.block, "root").is_empty()).then(|| finding.on([root.at]))
}

pub fn two_fallbacks(_: &Site, route: &Route) -> Option<Finding> {
    let tries = route.get("try_files")?;
    let [_, files @ .., last] = &tries.words[..] else { return None };
    let head = "Only the last argument of try_files is a fallback.";
    let finding = if let Some(early) = files.iter().find(|it| it.starts_with(['@', '='])) {
        Finding::fault(head).because(format!("{} is looked up as a file.", shown(early)))
    } else {
        let index = files
            .iter()
            .find(|it| it.contains("/index.") && !it.contains('$') && !last.starts_with('='))?;
        Finding::risk(head).because(format!(
            "As long as the file {} exists, no request reaches {}.",
            shown(index),
            shown(last)
        ))
    };
    Some(finding.advising(rerouting("keep only one fallback, as the last argument")).on([tries.at]))
}

pub fn fallback_leaves(_: &Site, route: &Route) -> Option<Finding> {
    let folder = route.subfolder()?;
    let tries = route.get("try_files")?;
    let fallback =
        tries.words.last().filter(|it| it.starts_with("/index") && !it.starts_with(folder))?;
    let folder = shown(folder);
    let fallback = shown(fallback);
    let finding = Finding::risk(format!("The fallback of try_files leaves {}.", route.name()))
        .because(format!(
            "nginx chooses a location again for {fallback}, so deep links get another page or a \
             404."
        ));
    Some(
        finding
            .advising(rerouting(&format!("put {folder} before the fallback, keeping its query")))
            .on([tries.at]),
    )
}

pub fn php_fallback(site: &Site, route: &Route) -> Option<Finding> {
    let tries = route.get("try_files").filter(|_| route.pass().is_none())?;
    let fallback = tries.words.last()?;
    let script = fallback.split(['?', '$']).next().filter(|path| path.ends_with(".php"))?;
    let taker = site.taker(site.server_of(route.block), script)?;
    let finding = if taker.block == route.block
        && site.routes.iter().any(|it| it.get("fastcgi_pass").is_some())
    {
        Finding::fault(format!("{} takes its own fallback, which never reaches PHP.", route.name()))
            .because(format!("{} loops, or is sent as a download.", shown(script)))
            .check(
                "`ls -lA FOLDER` shows which scripts are there, and whether the application can store uploads there.",
            )
            .decision(
                "Whether to let a PHP location take this one script.",
                "A wider pattern also runs uploaded files. The new block needs this one’s passwords and deny rules.",
                "https://nginx.org/en/docs/http/request_processing.html#simple_php_site_configuration",
            )
    } else if script == fallback {
        Finding::risk("The fallback of try_files drops the query string.")
            .remedy("Add $is_args$args at its end.")
    } else {
        return None;
    };
    Some(finding.on([tries.at]))
}
