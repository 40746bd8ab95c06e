//! Rules about which file nginx looks for. Each looks at one `location` block (a `Route`) of a
//! pasted configuration, and returns a finding if it has that mistake.
//!
//! `root` goes before the whole path, `alias` replaces the location's prefix, and `try_files` tries
//! several files before it falls back to its last argument. `directive.word(1)` is the first
//! argument.

use super::decisions::{rerouting, serving_files};
use crate::import::journey::{file, untouched_path};
use crate::import::site::{Route, Site, shown};
use explainer::own_data::Finding;

/// A sentence about the file that a sample path in this location leads to.
fn lookup(site: &Site, route: &Route) -> Option<String> {
    let path = format!("{}/a.css", route.folder()?);
    Some(format!("{} is looked up as {}.", shown(&path), shown(&file(site, route, &path)?)))
}

/// `root` in a subfolder's location, where the author may have expected the effect of `alias`.
pub fn root_for_alias(site: &Site, route: &Route) -> Option<Finding> {
    let root = route.get("root")?;
    if route.get("proxy_pass").is_some() || untouched_path(route).is_none() {
        return None;
    }
    let last_of_root = root.word(1).trim_end_matches('/').rsplit('/').next();
    let is_doubled = last_of_root == route.subfolder()?.rsplit('/').next();
    // For this folder, `root` is the usual choice.
    if !is_doubled && route.location.pattern.starts_with("/.well-known") {
        return None;
    }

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
    Some(finding.because(lookup(site, route)?).on([root.at]))
}

/// Only one of the location and its `alias` ends with a slash.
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
    let alias = route.get("alias")?;
    if !route.location.modifier.is_regex() || route.get("try_files").is_some() {
        return None;
    }
    let target = alias.word(1);
    let names_a_file = target.contains('$') || target.rsplit('/').next()?.contains('.');
    if names_a_file {
        return None;
    }
    let finding = Finding::fault(format!(
        "Every request for {} gets the folder, not its file.",
        route.name()
    ))
    .because("Under a regular expression, alias replaces the whole path.")
    .advising(serving_files("capture the file’s name, and add $1 to the alias"));
    Some(finding.on([alias.at]))
}

pub fn script_under_alias(site: &Site, route: &Route) -> Option<Finding> {
    let alias = *site.in_force(route.block, "alias").first()?;
    let script = route
        .directives
        .iter()
        .find(|param| param.word(2) == "$document_root$fastcgi_script_name")?;
    let finding = Finding::fault("PHP is given the wrong file under an alias.")
        .because("$fastcgi_script_name still has the prefix that the alias should replace.");
    let change = serving_files(
        "set SCRIPT_FILENAME to $request_filename, so that the folder’s scripts can be run",
    );
    Some(finding.advising(change).on([alias.at, script.at]))
}

/// `root` is set only in `location /`, but another location needs it too.
pub fn no_root(site: &Site, route: &Route) -> Option<Finding> {
    let catch_all = site.within(route.parent).find(|sibling| sibling.folder() == Some(""))?;
    let root = catch_all.get("root")?;

    let is_answered =
        route.any_of(&["alias", "return", "rewrite", "deny", "stub_status"]).is_some();
    let names_script = route
        .directives
        .iter()
        .any(|param| param.word(1) == "SCRIPT_FILENAME" && param.word(2).starts_with('/'));
    let uses_files = route.pass().is_none_or(|pass| pass.word(0) == "fastcgi_pass");
    let needs_root = uses_files && !is_answered && !names_script;
    if !needs_root || !site.in_force(route.block, "root").is_empty() {
        return None;
    }
    let finding = Finding::risk(format!("{} has no root in this text.", route.name()))
        .because(
            "It does not inherit the one in “location /”, so it looks in nginx’s default folder.",
        )
        .advising(serving_files("repeat that root in this block"));
    Some(finding.on([root.at]))
}

/// An argument in the middle of `try_files` looks like a fallback, but is tried as a file.
pub fn two_fallbacks(_: &Site, route: &Route) -> Option<Finding> {
    let tries = route.get("try_files")?;
    let [_, files @ .., last] = &tries.words[..] else { return None };
    let head = "Only the last argument of try_files is a fallback.";
    let finding = if let Some(early) = files.iter().find(|file| file.starts_with(['@', '='])) {
        Finding::fault(head).because(format!("{} is looked up as a file.", shown(early)))
    } else {
        // A last argument such as `=404` is only a safety net.
        if last.starts_with('=') {
            return None;
        }
        let index = files.iter().find(|file| file.contains("/index.") && !file.contains('$'))?;
        Finding::risk(head).because(format!(
            "As long as the file {} exists, no request reaches {}.",
            shown(index),
            shown(last)
        ))
    };
    Some(finding.advising(rerouting("keep only one fallback, as the last argument")).on([tries.at]))
}

/// An application in a subfolder falls back to the index page of the whole site.
pub fn fallback_leaves(_: &Site, route: &Route) -> Option<Finding> {
    let folder = route.subfolder()?;
    let tries = route.get("try_files")?;
    let fallback = tries
        .words
        .last()
        .filter(|last| last.starts_with("/index") && !last.starts_with(folder))?;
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

/// `try_files` falls back to a PHP script, which is not run or does not get the query.
pub fn php_fallback(site: &Site, route: &Route) -> Option<Finding> {
    if route.pass().is_some() {
        return None;
    }
    let tries = route.get("try_files")?;
    let fallback = tries.words.last()?;
    let script = fallback.split(['?', '$']).next().filter(|path| path.ends_with(".php"))?;
    let winner = site.route_for(site.server_of(route.block), script)?;

    let runs_php = site.routes.iter().any(|other| other.get("fastcgi_pass").is_some());
    let finding = if winner.block == route.block && runs_php {
        Finding::fault(format!("{} takes its own fallback, which never reaches PHP.", route.name()))
            .because(format!("{} loops, or is sent as a download.", shown(script)))
            .check(
                "`ls -lA FOLDER` shows which scripts are there, and whether the application can \
                 store uploads there.",
            )
            .decision(
                "Whether to let a PHP location take this one script.",
                "A wider pattern also runs uploaded files. The new block needs this one’s \
                 passwords and deny rules.",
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
