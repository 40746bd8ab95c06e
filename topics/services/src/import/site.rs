//! The facts of a pasted configuration: the locations of all servers, with their directives.
//!
//! The rules ask their questions about a `Site`, the whole configuration of nginx, and about a
//! `Route`, one of its `location` blocks. Blocks are named by their index, and block 0 is the top
//! level. `directive.word(0)` is a directive's name, and `word(1)` its first argument.

use super::pattern;
use super::servers::{split_heading, unescape};
use crate::model::routing::{Location, Modifier, OTHER_PASSES};
use crate::world::locations::{check_path, sample_path};
use explainer::own_data::{Finding, Located, Span, Text};
use explainer::words::shortened;
use parsers::proxy::{self, Directive, NginxBlock};
use regex_lite::Regex;
use std::collections::BTreeSet;

/// Rules compare each route with the others, so these bound their work.
const MOST_ROUTES: usize = 200;
const MOST_DIRECTIVES: usize = 200;
const MAX_WORD_LENGTH: usize = 1_000;
const MOST_ASKED: usize = 3;

pub struct Site {
    pub blocks: Vec<NginxBlock>,
    pub routes: Vec<Route>,
    /// How many locations came after the limit.
    pub unread: usize,
    /// Whether a block had more directives than are read.
    pub is_shortened: bool,
    /// The first thing that keeps the routes from being run, with its line.
    pub mistake: Option<(u64, String)>,
    pub logged_error: Option<Finding>,
    /// The paths of the requests in the prose and logs around the configuration.
    pub asked: Vec<Located<String>>,
}

pub struct Route {
    pub location: Location,
    pub at: Span,
    /// Indexes into `Site::blocks`.
    pub block: usize,
    pub parent: usize,
    /// Its directives, and the headings of the blocks within it.
    pub directives: Vec<Directive>,
    /// Whether `proxy_pass` has a tag such as `{{ host }}`.
    pub has_template: bool,
    pub regex: Option<Regex>,
    /// A path that it is meant for.
    pub sample: Option<String>,
}

/// A path or an address for a finding, without the password or the query that it may have.
pub fn shown(address: &str) -> String {
    let address = address.split('?').next().unwrap_or_default();
    let host =
        address.rsplit_once('@').filter(|(user, _)| user.contains(':')).map(|(_, host)| host);
    shortened(host.unwrap_or(address), 80)
}

/// Whether a path ends like a file's name: `/robots.txt`, but neither `/.git` nor `/v1.2`.
fn is_file(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(name, ending)| {
        !name.ends_with('/') && ending.chars().all(char::is_alphabetic)
    })
}

impl Route {
    fn new(text: &Text, blocks: &[NginxBlock], block: usize) -> Option<Route> {
        let NginxBlock { opening, parent, directives, .. } = &blocks[block];
        let (modifier, pattern) = split_heading(opening.after(&["location"])?).ok()?;
        let pass = directives.iter().find(|directive| directive.word(0) == "proxy_pass");
        let has_template = pass.is_some_and(|pass| {
            proxy::TEMPLATE_TAGS.iter().any(|(opening, _)| text.at(pass.at).contains(opening))
        });
        let location = Location::new(modifier, pattern, pass.map(|pass| pass.word(1)));

        let ignores_case = modifier == Modifier::CaselessRegex;
        let regex =
            if modifier.is_regex() { pattern::compile(pattern, ignores_case) } else { None };
        let sample = match &regex {
            Some(regex) => pattern::example(regex),
            None if modifier.is_prefix() && is_file(pattern) => Some(pattern.into()),
            None => sample_path(&location),
        };
        let sample = sample.filter(|path| check_path(path).is_ok() && !path.contains(['*', '(']));

        let later_blocks = blocks[block + 1..].iter().take(MOST_DIRECTIVES);
        let inner_headings =
            later_blocks.filter(|inner| inner.parent == block).map(|inner| &inner.opening);
        let directives = directives.iter().chain(inner_headings).cloned().collect();
        Some(Route {
            location,
            at: opening.at,
            block,
            parent: *parent,
            directives,
            has_template,
            regex,
            sample,
        })
    }

    pub fn name(&self) -> String {
        format!("“{}”", shortened(&self.location.heading(), 40))
    }

    pub fn get(&self, name: &str) -> Option<&Directive> {
        self.any_of(&[name])
    }

    pub fn any_of(&self, names: &[&str]) -> Option<&Directive> {
        self.directives.iter().find(|directive| names.contains(&directive.word(0)))
    }

    /// The directive that hands requests to another program, such as `proxy_pass`.
    pub fn pass(&self) -> Option<&Directive> {
        self.get("proxy_pass").or_else(|| self.any_of(&OTHER_PASSES))
    }

    /// Whether it refuses every request.
    pub fn is_closed(&self) -> bool {
        let first_access_rule = self.any_of(&["allow", "deny"]);
        let denies_all = first_access_rule.is_some_and(|rule| rule.words == ["deny", "all"]);
        let returns_4xx = self.get("return").is_some_and(|answer| answer.word(1).starts_with('4'));
        denies_all || returns_4xx
    }

    /// The prefix without its last slash, if it names a folder. It is empty for `location /`.
    pub fn folder(&self) -> Option<&str> {
        let Location { modifier, pattern, .. } = &self.location;
        (modifier.is_prefix() && self.sample.is_some() && !is_file(pattern))
            .then(|| pattern.trim_end_matches('/'))
    }

    pub fn subfolder(&self) -> Option<&str> {
        self.folder().filter(|folder| !folder.is_empty())
    }

    /// `None` for a regular expression that cannot be run here.
    pub fn matches(&self, path: &str) -> Option<bool> {
        match &self.regex {
            Some(regex) => Some(regex.is_match(path)),
            None => self.location.matches(path),
        }
    }
}

impl Site {
    pub fn new(text: &Text, mut blocks: Vec<NginxBlock>, mistake: Option<(u64, String)>) -> Site {
        let mut code_lines = BTreeSet::new();
        let mut is_shortened = false;
        for block in &mut blocks {
            for directive in block.directives.iter_mut().chain([&mut block.opening]) {
                code_lines.extend(directive.spans.iter().map(|at| at.line));
                for word in &mut directive.words {
                    *word = unescape(&word[..word.floor_char_boundary(MAX_WORD_LENGTH)]);
                }
            }
            is_shortened |= block.directives.len() > MOST_DIRECTIVES;
            block.directives.truncate(MOST_DIRECTIVES);
        }

        let mut locations =
            (0..blocks.len()).filter(|index| blocks[*index].opening.word(0) == "location");
        let routes = locations
            .by_ref()
            .take(MOST_ROUTES)
            .filter_map(|index| Route::new(text, &blocks, index))
            .collect();
        let unread = locations.count();
        let asked = asked_paths(text, &code_lines);
        Site {
            blocks,
            routes,
            unread,
            is_shortened,
            mistake,
            logged_error: proxy::logged_error(text),
            asked,
        }
    }

    /// The directives with this name in the nearest block that has any.
    pub fn in_force(&self, block: usize, name: &str) -> Vec<&Directive> {
        let NginxBlock { directives, parent, .. } = &self.blocks[block];
        let own: Vec<_> = directives.iter().filter(|directive| directive.word(0) == name).collect();
        if own.is_empty() && block > 0 { self.in_force(*parent, name) } else { own }
    }

    /// The locations directly inside a block.
    pub fn within(&self, block: usize) -> impl Iterator<Item = &Route> {
        self.routes.iter().filter(move |route| route.parent == block)
    }

    pub fn server_of(&self, block: usize) -> usize {
        if self.is_a(block, "location") { self.server_of(self.blocks[block].parent) } else { block }
    }

    pub fn is_a(&self, block: usize, kind: &str) -> bool {
        self.blocks[block].opening.word(0) == kind
    }

    /// The location within a block that takes a path, or an expression on the way that cannot be
    /// run.
    pub fn route_for(&self, block: usize, path: &str) -> Option<&Route> {
        // An exact match wins, and otherwise the longest prefix, or a location within that.
        let longest = self
            .within(block)
            .filter(|route| {
                !route.location.modifier.is_regex() && route.matches(path) == Some(true)
            })
            .max_by_key(|Route { location, .. }| {
                (location.modifier == Modifier::Exact, location.pattern.len())
            });
        let inner = longest.and_then(|route| self.route_for(route.block, path));
        let is_final = longest.is_some_and(|route| route.location.modifier != Modifier::Prefix)
            || inner.is_some_and(|route| !route.location.modifier.is_prefix());
        if is_final {
            return inner.or(longest);
        }

        // A plain prefix loses to the first regular expression that matches.
        let mut expressions = self.within(block).filter(|route| route.location.modifier.is_regex());
        match expressions.find(|route| route.matches(path) != Some(false)) {
            Some(route) => self.route_for(route.block, path).or(Some(route)),
            None => inner.or(longest),
        }
    }
}

/// The paths in lines that are no configuration, such as `GET /orders/7` or a URL.
fn asked_paths(text: &Text, code_lines: &BTreeSet<u32>) -> Vec<Located<String>> {
    let prose = text.lines().filter(|line| {
        !code_lines.contains(&line.number) && !line.text.trim_start().starts_with('#')
    });
    let paths = prose.filter_map(|line| {
        let request = ["GET ", "POST "].iter().find_map(|method| line.text.split_once(method));
        let (_, rest) = request
            .filter(|(_, target)| target.starts_with('/'))
            .or_else(|| line.text.split_once("://"))?;
        let address =
            rest.split([' ', '"', '\'', '`', '?', ',', ')']).next()?.trim_end_matches(['.', ':']);
        let path = &address[address.find('/')?..];
        check_path(path).is_ok().then(|| Located { value: path.into(), at: line.span(path) })
    });
    paths.take(MOST_ASKED).collect()
}
