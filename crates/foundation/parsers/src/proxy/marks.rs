//! Marks the directives of a pasted configuration of nginx or HAProxy, so that the page explains
//! each of them, and finds the cause of an error message that was pasted with it.

use super::{Directive, Product, haproxy, scanner};
use explainer::own_data::{Finding, Text};

/// The explanations of the directives and options of both products, for `Import::fields`.
pub const FIELDS: &str = include_str!("fields.tsv");
/// Each line has a part of a logged message, its cause, and advice. The more specific ones come
/// first.
const ERRORS: &str = include_str!("errors.tsv");
/// The directives whose options have explanations of their own.
const WITH_EXPLAINED_OPTIONS: [&str; 7] = [
    "server",
    "default-server",
    "server-template",
    "limit_req",
    "limit_req_zone",
    "location",
    "rewrite",
];

pub fn mark(text: &Text, product: Product) {
    // A directive of nginx may span several lines, so the whole text has to be parsed.
    if product == Product::Nginx {
        let (blocks, _) = scanner::blocks(text.as_str());
        let mut directives: Vec<&Directive> = Vec::new();
        for block in &blocks {
            directives.extend(&block.directives);
            directives.push(&block.opening);
        }
        directives.sort_by_key(|directive| directive.at);
        for directive in directives {
            mark_directive(text, directive);
        }
    }

    for line in text.lines() {
        if is_comment(line.text) {
            line.skip("a comment");
        } else if product == Product::Haproxy {
            mark_directive(text, &haproxy::directive(line.text, line.number));
        }
    }
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

fn mark_directive(text: &Text, directive: &Directive) {
    let name = directive.word(0);
    let takes_no_more_marks = text.end_of_marks().is_some();
    if takes_no_more_marks || !name.starts_with(char::is_lowercase) {
        return;
    }

    // A field may be named by two words, such as `timeout connect`. For a name without arguments,
    // as in `server {`, the second word is “block”.
    let second_word = directive.words.get(1).map_or("block", String::as_str);
    let field = text.field(&format!("{name} {second_word}")).or_else(|| text.field(name));
    let Some(field) = field else { return };
    text.mark_at(directive.at, field.name());

    // The word after `server` is a name that the user has chosen.
    let first_option = if name.starts_with("server") { 2 } else { 1 };
    for (word, at) in directive.words.iter().zip(&directive.spans).skip(first_option) {
        let is_in_later_line = at.line != directive.at.line;
        if is_in_later_line {
            text.mark_at(*at, field.name());
        } else if WITH_EXPLAINED_OPTIONS.contains(&name) {
            let option_name = word.split('=').find(|part| !part.is_empty()).unwrap_or(word);
            text.mark_at(*at, option_name);
        }
    }
}

/// Marks the first of the known error messages that the paste has, and returns its cause.
pub fn logged_error(text: &Text) -> Option<Finding> {
    for row in ERRORS.lines() {
        let cells: Vec<&str> = row.splitn(3, '\t').collect();
        let [message, cause, advice] = cells[..] else { continue };
        let line = text.lines().find(|line| line.text.contains(message) && !is_comment(line.text));
        if let Some(line) = line {
            let at = line.mark(line.text, "error message");
            return Some(Finding::fault(cause).advice_in(advice).on([at]));
        }
    }
    None
}
