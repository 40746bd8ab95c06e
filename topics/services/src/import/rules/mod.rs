//! Why a request gets a 404, reaches the wrong block, or arrives with the wrong path.
//!
//! These rules judge a pasted configuration of nginx (a `Site`). Most look at one `location` block
//! (a `Route`) at a time, and are in the modules. Those about the whole text are here.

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

/// Runs a rule for every location. Returns the most severe finding, which also names the others.
fn each(site: &Site, rule: fn(&Site, &Route) -> Option<Finding>) -> Option<Finding> {
    let mut found = Vec::new();
    for route in &site.routes {
        if let Some(finding) = rule(site, route) {
            let finding = finding.on(route.pass().map(|pass| pass.at)).on([route.at]);
            found.push((route.name(), finding));
        }
    }

    let (most_severe, _) = found.iter().enumerate().min_by_key(|(_, (_, finding))| finding.rank)?;
    let (_, mut finding) = found.remove(most_severe);
    if !found.is_empty() {
        let others = listed(found.iter().map(|(name, _)| name.as_str()));
        finding.reason += &format!(" See also {others}.");
    }
    finding.evidence.extend(found.into_iter().flat_map(|(_, other)| other.evidence));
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

/// Whether a directive seems to lack its semicolon: it ends at its block's brace, or one of its
/// arguments is on a later line and looks like the name of the next directive.
fn runs_on(directive: &Directive) -> bool {
    let is_name = |word: &str| {
        ["root", "alias", "index", "return", "listen"].contains(&word) || word.starts_with("proxy_")
    };
    let name = directive.word(0);
    let is_directive = is_name(name) || name.trim_matches('_').contains('_');
    if directive.lacks_semicolon && is_directive {
        return true;
    }
    let mut words = directive.words.iter().zip(&directive.spans);
    words.any(|(word, at)| at.line > directive.at.line && is_name(word))
}

fn missing_semicolon(site: &Site) -> Option<Finding> {
    let blocks = site
        .blocks
        .iter()
        .filter(|block| block.is_closed && matches!(block.opening.word(0), "server" | "location"));
    let places: Vec<_> = blocks
        .flat_map(|block| &block.directives)
        .filter(|directive| runs_on(directive))
        .map(|directive| directive.at)
        .collect();

    // The rule `mistake` already reports its own line.
    let reported_line = site.mistake.as_ref().map(|(line, _)| *line);
    let line =
        places.iter().map(|at| at.line).find(|line| reported_line != Some(u64::from(*line)))?;
    let finding = Finding::fault(format!("A semicolon is missing in line {line}."));
    Some(
        finding
            .because("nginx reads what follows as a part of this directive.")
            .check(TEST_SYNTAX)
            .lesson("services/locations.1")
            .on(places),
    )
}

fn unread(site: &Site) -> Option<Finding> {
    let head = "Only the first 200 locations, and 200 directives of a block, are judged.";
    (site.unread > 0 || site.is_shortened).then(|| Finding::risk(head).on_field("location"))
}

/// Says where a few paths go: first those that the reader has asked about, then a sample for each
/// location, beginning with those that pass requests on.
fn journeys(site: &Site) -> Option<Finding> {
    if site.mistake.is_some() {
        return None;
    }
    let outer = || site.routes.iter().filter(|route| !site.is_a(route.parent, "location"));
    let passing = outer().filter(|route| route.pass().is_some());
    let routes = passing.chain(outer().filter(|route| route.pass().is_none()));
    let main_server =
        outer().map(|route| route.parent).max_by_key(|server| site.within(*server).count())?;

    let asked = site.asked.iter().map(|path| (main_server, &path.value, path.at));
    let samples = routes.filter_map(|route| Some((route.parent, route.sample.as_ref()?, route.at)));
    let mut sentences = Vec::new();
    let mut places = Vec::new();
    for (server, path, at) in asked.chain(samples).take(SHOWN_PATHS) {
        sentences.push(journey::describe(site, server, path));
        places.push(at);
    }
    if places.is_empty() {
        return None;
    }

    sentences.dedup();
    Some(Finding::note("This is where requests go.").because(sentences.join(" ")).on(places))
}

fn not_run(site: &Site) -> Option<Finding> {
    let all = site.blocks.iter().flat_map(|block| block.directives.iter().chain([&block.opening]));
    let names = listed(
        all.map(|directive| directive.word(0))
            .filter(|name| NOT_RUN.contains(name) || name.contains("_by_lua")),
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
