//! Recognises and reads a configuration of nginx. It has directives that end with a semicolon, in
//! nested blocks, each of which inherits the directives of the blocks around it:
//!
//! ```text
//! http {
//!     upstream app { server 192.0.2.1:80 weight=2; }
//!     server { location / { proxy_pass http://app; } }
//! }
//! ```

mod limits;
mod upstreams;

use super::scanner::{self, Block, ROOT};
use super::{Configuration, Directive, MOST_LINES_PER_TYPICAL_LINE, Product};
use std::collections::BTreeMap;

/// Whether lines without comments are a configuration of nginx. Enough of them must look like code,
/// and one must be unmistakable.
pub fn is_configuration(lines: &[&str]) -> bool {
    let code_lines =
        lines.iter().filter(|line| line.ends_with([';', '{', '}']) || is_unmistakable(line));
    if code_lines.count() * MOST_LINES_PER_TYPICAL_LINE < lines.len() {
        return false;
    }

    let is_heading_above_brace =
        |[line, next]: &[&str; 2]| next.starts_with('{') && is_unmistakable(&format!("{line}{{"));
    lines.iter().any(|line| is_unmistakable(line))
        || lines.array_windows().any(is_heading_above_brace)
}

/// Whether a line is found only in a configuration of nginx.
fn is_unmistakable(line: &str) -> bool {
    let statement = line.split(['{', ';']).next().unwrap_or_default();
    let opens_block = line[statement.len()..].starts_with('{');
    let has_semicolon = line[statement.len()..].starts_with(';');
    let is_usual_option = |word: &str| {
        ["zone=", "burst=", "weight=", "max_fails="].iter().any(|name| word.starts_with(name))
    };

    let words: Vec<&str> = statement.split_whitespace().take(6).collect();
    match words[..] {
        ["http" | "stream" | "events" | "server"] | ["upstream", _] | ["location", _, ..] => {
            opens_block
        }
        ["worker_processes" | "proxy_pass" | "limit_conn", _, ..] => has_semicolon,
        ["server", address, ..] if has_semicolon && address.contains(['.', ':']) => true,
        ["limit_req_zone" | "limit_conn_zone", key, ..] => {
            key.contains('$') || statement.contains("zone=")
        }
        ["limit_req", option, ..] | ["server", _, option, ..] => is_usual_option(option),
        _ => false,
    }
}

pub fn read(text: &str) -> Configuration {
    let (blocks, line_of_open_quote) = scanner::blocks(text);
    let tree = Tree::new(blocks);

    let mut mistakes = Vec::new();
    if let Some(line) = line_of_open_quote {
        mistakes.push((line, "this quote is never closed".into()));
    }
    let groups = upstreams::read(&tree, &mut mistakes);
    let limits = limits::read(&tree, &mut mistakes);
    Configuration { product: Product::Nginx, groups, limits, mistakes }
}

/// The blocks of a text, with an index for looking up directives. A block is named by its position
/// in `blocks`.
struct Tree {
    blocks: Vec<Block>,
    /// For each block and keyword, the position of the last such directive in that block.
    last_positions: BTreeMap<(usize, String), usize>,
}

impl Tree {
    fn new(blocks: Vec<Block>) -> Tree {
        let mut last_positions = BTreeMap::new();
        for (block, Block { directives, .. }) in blocks.iter().enumerate() {
            for (position, directive) in directives.iter().enumerate() {
                last_positions.insert((block, directive.word(0).to_string()), position);
            }
        }
        Tree { blocks, last_positions }
    }

    /// A block and those around it, from the inside out.
    fn with_ancestors(&self, block: usize) -> impl Iterator<Item = usize> {
        let parent_of =
            |inner: &usize| if *inner == ROOT { None } else { Some(self.blocks[*inner].parent) };
        std::iter::successors(Some(block), parent_of)
    }

    /// The last directive with this keyword in the block itself.
    fn last_in(&self, block: usize, keyword: &str) -> Option<&Directive> {
        let position = self.last_positions.get(&(block, keyword.into()))?;
        Some(&self.blocks[block].directives[*position])
    }

    /// The directive with this keyword that applies in a block, which may be inherited.
    fn in_force(&self, block: usize, keyword: &str) -> Option<&Directive> {
        self.with_ancestors(block).find_map(|ancestor| self.last_in(ancestor, keyword))
    }

    /// All directives, each with its block.
    fn directives(&self) -> impl Iterator<Item = (usize, &Directive)> {
        self.blocks.iter().enumerate().flat_map(|(index, block)| {
            block.directives.iter().map(move |directive| (index, directive))
        })
    }
}
