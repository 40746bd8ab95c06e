//! Sends single requests through nginx's `location` blocks: the reader's own, or those of a shop.

use crate::import::Pasted;
use crate::model::routing::{Location, Modifier, Outcome, route, without_query};
use explainer::words::shortened;
use sim::Micros;
use std::rc::Rc;

const MAX_PATH_LENGTH: usize = 200;
const MAX_QUOTE_LENGTH: usize = 48;

#[derive(Clone, Hash)]
pub struct Locations {
    pub blocks: Rc<Vec<Location>>,
    pub lookup: Option<Lookup>,
}

#[derive(Clone, Hash)]
pub struct Lookup {
    pub at: Micros,
    pub request: String,
    /// For each block, whether its pattern matches.
    pub matches: Vec<bool>,
    /// The index of the block that takes the request, and what it does with it.
    pub routed: Option<(usize, Outcome)>,
}

impl Locations {
    pub fn new(pasted: &Pasted) -> Locations {
        if !pasted.0.is_empty() {
            let first = sample_paths(&pasted.0).next().map(|path| Lookup::new(&pasted.0, &path, 0));
            return Locations { blocks: pasted.0.clone(), lookup: first };
        }
        let shop = [
            (Modifier::Prefix, "/", "http://monolith"),
            (Modifier::Prefix, "/orders/", "http://orders"),
            (Modifier::Prefix, "/search/", "http://search/"),
            (Modifier::FinalPrefix, "/accounts/", "http://accounts"),
            (Modifier::Regex, r"\.png$", "http://photos"),
        ];
        let blocks = shop
            .map(|(modifier, pattern, address)| Location::new(modifier, pattern, Some(address)));
        Locations { blocks: Rc::new(blocks.into()), lookup: None }
    }

    pub fn chosen(&self) -> Option<usize> {
        let (index, _) = self.lookup.as_ref()?.routed.as_ref()?;
        Some(*index)
    }
}

impl Lookup {
    pub fn new(blocks: &[Location], request: &str, at: Micros) -> Lookup {
        let matches = blocks
            .iter()
            .map(|block| block.matches(without_query(request)) == Some(true))
            .collect();
        Lookup { at, request: request.into(), matches, routed: route(blocks, request) }
    }

    /// What becomes of the request, without a full stop.
    pub fn sentence(&self, blocks: &[Location]) -> String {
        let quote = |text: &str| shortened(text, MAX_QUOTE_LENGTH);
        let request = quote(&self.request);
        let Some((index, outcome)) = &self.routed else {
            return format!("{request} matches no location");
        };
        let heading = quote(&blocks[*index].heading());
        let (host, _) = blocks[*index].target().unwrap_or_default();
        match outcome {
            Outcome::Passed(path) => {
                format!("{request} reaches “{}” as {}", quote(host), quote(path))
            }
            Outcome::Redirected => {
                format!("{request} is redirected (301) to {}", quote(&blocks[*index].pattern))
            }
            Outcome::Kept => format!("{request} goes to “{heading}”, which has no proxy_pass"),
            Outcome::Unknown(what) => {
                format!("{request} gets as far as “{heading}”, whose {what} is not run here")
            }
        }
    }
}

/// Refuses what nginx would decode or tidy before it compares.
pub fn check_path(request: &str) -> Result<(), String> {
    let path = without_query(request);
    if !path.starts_with('/') || request.len() > MAX_PATH_LENGTH {
        return Err(format!(
            "write a path such as /orders/7, with at most {MAX_PATH_LENGTH} characters"
        ));
    }
    let is_plain = request.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'#')
        && !request.ends_with('?');
    let has_dot_segment = path.split('/').any(|segment| segment == "." || segment == "..");
    if !is_plain || has_dot_segment || path.contains('%') || path.contains("//") {
        return Err("paths are not normalised here; use ASCII without spaces, %, #, //, /./, \
                    /../ or a final ?"
            .into());
    }
    Ok(())
}

/// A path that a block is meant for, unless it has a regular expression.
pub fn sample_path(block: &Location) -> Option<String> {
    let path = match block.modifier {
        Modifier::Exact => block.pattern.clone(),
        Modifier::Prefix | Modifier::FinalPrefix => {
            format!("{}/7", block.pattern.trim_end_matches('/'))
        }
        Modifier::Regex | Modifier::CaselessRegex => return None,
    };
    check_path(&path).is_ok().then_some(path)
}

/// The paths of blocks with a `proxy_pass` come first.
pub fn sample_paths(blocks: &[Location]) -> impl Iterator<Item = String> {
    let passing = blocks.iter().filter(|block| block.proxy_pass.is_some());
    let others = blocks.iter().filter(|block| block.proxy_pass.is_none());
    passing.chain(others).filter_map(sample_path)
}
