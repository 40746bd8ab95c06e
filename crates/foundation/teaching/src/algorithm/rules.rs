//! Parses a `rule` block whose lines have labels:
//!
//! ```text
//! # State
//! tokens @ tokens
//! # When a request arrives
//! if tokens ≥ 1: @ has-token
//!     take one, and pass @ take
//! {{#include crates/models/traffic-control/src/limiting/token_bucket.rs:token-bucket}}
//! ```

use crate::prose::blocks::{Block, CodeLine, blocks};

/// An algorithm as pseudocode.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rules<'a> {
    pub sections: Vec<Section<'a>>,
    /// The pieces of source code that implement the rules, each as `PATH:ANCHOR`.
    pub includes: Vec<&'a str>,
}

/// A list of variables or messages, or the handler of one event.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Section<'a> {
    /// Empty for lines that come before the first heading.
    pub title: &'a str,
    pub lines: Vec<Rule<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rule<'a> {
    /// The pseudocode, with its indentation.
    pub text: &'a str,
    /// What the model reports when this line runs. A line without a label is never highlighted.
    pub label: Option<&'a str>,
}

/// A condition on a run's results has an operator or a space, which a label cannot have.
fn is_label(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'))
}

impl<'a> Rules<'a> {
    /// `None` if no line has a label, or if one has a condition instead.
    pub(crate) fn read(code: &[CodeLine<'a>]) -> Option<Rules<'a>> {
        let marks: Vec<&str> = code.iter().filter_map(|line| line.lit_when).collect();
        if marks.is_empty() || !marks.into_iter().all(is_label) {
            return None;
        }

        let mut rules = Rules::default();
        let mut section = Section::default();
        for &CodeLine { text, lit_when } in code {
            let include = text.strip_prefix("{{#include ").and_then(|rest| rest.strip_suffix("}}"));
            if let Some(include) = include {
                rules.includes.push(include.trim());
            } else if let Some(title) = text.strip_prefix("# ") {
                rules.sections.push(section);
                section = Section { title, lines: Vec::new() };
            } else if !text.is_empty() {
                section.lines.push(Rule { text, label: lit_when });
            }
        }
        rules.sections.push(section);
        rules.sections.retain(|section| *section != Section::default());
        Some(rules)
    }

    /// The first block of rules in a lesson's text.
    pub fn in_text(text: &'a str) -> Option<Rules<'a>> {
        blocks(text).into_iter().find_map(|block| match block {
            Block::Rules(rules) => Some(rules),
            _ => None,
        })
    }

    pub fn lines(&self) -> impl Iterator<Item = &Rule<'a>> {
        self.sections.iter().flat_map(|section| &section.lines)
    }

    pub fn has_label(&self, label: &str) -> bool {
        self.lines().any(|line| line.label == Some(label))
    }

    /// The number of lines on the screen, including headings.
    pub fn height(&self) -> usize {
        self.sections.len() + self.lines().count()
    }

    /// The number of characters in the longest line.
    pub fn width(&self) -> usize {
        self.lines().map(|line| line.text.chars().count()).max().unwrap_or(0)
    }

    /// The rules as plain text, with each section indented below its heading.
    pub fn plain_lines(&self) -> Vec<String> {
        self.sections.iter().flat_map(Section::plain_lines).collect()
    }
}

impl Section<'_> {
    pub fn plain_lines(&self) -> Vec<String> {
        let title = (!self.title.is_empty()).then(|| self.title.to_string());
        title.into_iter().chain(self.lines.iter().map(|line| format!("  {}", line.text))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_labels_and_includes_are_read() {
        let text = "```rule\n# State\nn @ n\n\n# On a tick\nelse:\n  n = 0 @ reset\n\
                    {{#include a.rs:b}}\n```";
        let rules = Rules::in_text(text).unwrap();
        assert_eq!(rules.plain_lines(), ["State", "  n", "On a tick", "  else:", "    n = 0"]);
        let labels: Vec<_> = rules.lines().map(|line| line.label).collect();
        assert_eq!(labels, [Some("n"), None, Some("reset")]);
        assert_eq!(rules.includes, ["a.rs:b"]);
    }

    #[test]
    fn a_block_with_a_condition_stays_plain_code() {
        assert_eq!(Rules::in_text("```rule\nb @ refused > 0\nc @ passed\n```"), None);
        assert_eq!(Rules::in_text("```rule\n# a\nb @ refused>0\nc @ limit fails\n```"), None);
    }
}
