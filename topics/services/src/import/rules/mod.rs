//! Why a request gets a 404, reaches the wrong block, or arrives with the wrong path.

mod decisions;
mod files;
mod matching;
mod passing;

use super::journey;
use super::servers::UNCLOSED;
use super::site::{Route, Site};
use explainer::own_data::{Finding, Rule, Span};
use parsers::proxy::{Directive, listed};

const SHOWN_PATHS: usize = 4;
/// These may stop a request or send it elsewhere.
const NOT_RUN: [&str; 6] = ["if", "include", "deny", "auth_basic", "auth_request", "limit_except"];

const TEST_SYNTAX: &str =
    "`nginx -t` tests the real files. While it fails, nginx would not come back from a restart.";

pub const CHECKED: [&str; 4] = [
    "syntax mistakes",
    "locations that lose their requests",
    "wrong paths to services or files",
    "redirect loops",
];
pub const RULES: &[Rule<Site>] = &[
    journeys,
    mistake,
    missing_semicolon,
    |site| each(site, matching::outside_server),
    |site| each(site, matching::never_matches),
    |site| each(site, matching::server_returns),
    |site| each(site, matching::redirect_loop),
    |site| each(site, passing::variable_drops_path),
    |site| each(site, passing::wrong_slashes),
    |site| each(site, passing::tries_files_first),
    |site| each(site, files::two_fallbacks),
    |site| each(site, files::root_for_alias),
    |site| each(site, files::alias_slashes),
    |site| each(site, files::alias_without_capture),
    |site| each(site, files::script_under_alias),
    |site| each(site, matching::taken_by_expression),
    |site| each(site, matching::file_taken_by_expression),
    |site| each(site, matching::allow_after_deny),
    |site| each(site, files::php_fallback),
    |site| site.logged_error.clone(),
    |site| each(site, matching::earlier_expression),
    |site| each(site, matching::second_server),
    |site| each(site, passing::rewrite_leaves),
    |site| each(site, passing::pass_not_inherited),
    |site| each(site, files::no_root),
    |site| each(site, files::fallback_leaves),
    |site| each(site, passing::no_resolver),
    |site| each(site, passing::query_dropped),
    |site| each(site, passing::half_a_websocket),
    |site| each(site, passing::headers_not_inherited),
    unread,
    |site| each(site, passing::prefix_kept),
    |site| each(site, passing::no_server_name),
    not_run,
];

/// Runs a rule for every location. The gravest finding speaks, and names the other locations.
fn each(site: &Site, rule: fn(&Site, &Route) -> Option<Finding>) -> Option<Finding> {
    let judged = |route: &Route| {
        Some((route.name(), rule(site, route)?.on(route.pass().map(|it| it.at)).on([route.at])))
    };
    let mut all: Vec<_> = site.routes.iter().filter_map(judged).collect();
    let gravest = (0..all.len()).min_by_key(|index| all[*index].1.rank)?;
    let (_, mut finding) = all.remove(gravest);
    if !all.is_empty() {
        finding.reason +=
            &format!(" See also {}.", listed(all.iter().map(|(name, _)| name.as_str())));
    }
    finding.evidence.extend(all.into_iter().flat_map(|(_, other)| other.evidence));
    Some(finding)
}

fn mistake(site: &Site) -> Option<Finding> {
    let (line, why) = site.mistake.as_ref()?;
    let finding = if why == UNCLOSED {
        Finding::risk("The text is cut off, or a brace is missing.")
    } else {
        Finding::fault("The configuration has a mistake.")
    };
    Some(
        finding
            .because(format!("In line {line}, {why}."))
            .check(TEST_SYNTAX)
            .lesson("services/locations.1")
            .on([Span::whole_line(*line as u32)]),
    )
}

fn missing_semicolon(site: &Site) -> Option<Finding> {
    let runs_on = |it: &&Directive| {
        let is_name = |word: &str| {
            ["root", "alias", "index", "return", "listen"].contains(&word)
                || word.starts_with("proxy_")
        };
        let is_unended = it.lacks_semicolon
            && (is_name(it.word(0)) || it.word(0).trim_matches('_').contains('_'));
        is_unended
            || it
                .words
                .iter()
                .zip(&it.spans)
                .any(|(word, at)| at.line > it.at.line && is_name(word))
    };
    let blocks = site
        .blocks
        .iter()
        .filter(|block| block.is_closed && matches!(block.opening.word(0), "server" | "location"));
    let cells: Vec<_> =
        blocks.flat_map(|block| &block.directives).filter(runs_on).map(|it| it.at).collect();
    let line = cells
        .iter()
        .map(|at| at.line)
        .find(|line| site.mistake.as_ref().is_none_or(|it| it.0 != u64::from(*line)))?;
    let finding = Finding::fault(format!("A semicolon is missing in line {line}."));
    Some(
        finding
            .because("nginx reads what follows as a part of this directive.")
            .check(TEST_SYNTAX)
            .lesson("services/locations.1")
            .on(cells),
    )
}

fn unread(site: &Site) -> Option<Finding> {
    let head = "Only the first 200 locations, and 200 directives of a block, are judged.";
    (site.unread > 0 || site.is_shortened).then(|| Finding::risk(head).on_field("location"))
}

fn journeys(site: &Site) -> Option<Finding> {
    let outer = || site.routes.iter().filter(|route| !site.is_a(route.parent, "location"));
    let routes =
        outer().filter(|it| it.pass().is_some()).chain(outer().filter(|it| it.pass().is_none()));
    let server =
        outer().map(|route| route.parent).max_by_key(|server| site.within(*server).count())?;
    let asked = site.asked.iter().map(|path| (server, &path.value, path.at));
    let samples = routes.filter_map(|route| Some((route.parent, route.sample.as_ref()?, route.at)));
    let told = asked
        .chain(samples)
        .take(SHOWN_PATHS)
        .map(|(server, path, at)| (journey::told(site, server, path), at));
    let (mut sentences, cells): (Vec<_>, Vec<_>) = told.unzip();
    sentences.dedup();
    let finding = Finding::note("This is where requests go.").because(sentences.join(" "));
    (site.mistake.is_none() && !cells.is_empty()).then(|| finding.on(cells))
}

fn not_run(site: &Site) -> Option<Finding> {
    let all = site.blocks.iter().flat_map(|block| block.directives.iter().chain([&block.opening]));
    let names = listed(
        all.map(|it| it.word(0)).filter(|name| NOT_RUN.contains(name) || name.contains("_by_lua")),
    );
    let finding =
        Finding::limit("This does not replace nginx -t, and cannot see your files or services.");
    if names.is_empty() {
        return Some(finding);
    }
    Some(
        finding
            .because(format!("These directives are not run, and may change the result: {names}.")),
    )
}
