//! Explains the directives of a pasted configuration, and the errors that were pasted with it.

use super::{Directive, Product, haproxy, scanner};
use explainer::own_data::{Finding, Text};

/// The meanings of the directives and options of both products.
pub const FIELDS: &str = include_str!("fields.tsv");
/// Each line has a part of a logged message, its cause, and advice. The more specific ones come
/// first.
const ERRORS: &str = include_str!("errors.tsv");
const WITH_OPTIONS: [&str; 7] = [
    "server",
    "default-server",
    "server-template",
    "limit_req",
    "limit_req_zone",
    "location",
    "rewrite",
];

pub fn mark(text: &Text, product: Product) {
    if product == Product::Nginx {
        let (blocks, _) = scanner::blocks(text.as_str());
        let mut all: Vec<_> =
            blocks.iter().flat_map(|it| it.directives.iter().chain([&it.opening])).collect();
        all.sort_by_key(|directive| directive.at);
        all.into_iter().for_each(|directive| mark_directive(text, directive));
    }
    for line in text.lines() {
        if line.text.trim_start().starts_with('#') {
            line.skip("a comment");
        } else if product == Product::Haproxy {
            mark_directive(text, &haproxy::directive(line.text, line.number));
        }
    }
}

fn mark_directive(text: &Text, directive: &Directive) {
    let name = directive.word(0);
    if text.end_of_marks().is_some() || !name.starts_with(char::is_lowercase) {
        return;
    }
    let long_name = format!("{name} {}", directive.words.get(1).map_or("block", String::as_str));
    let Some(field) = text.field(&long_name).or_else(|| text.field(name)) else { return };
    text.mark_at(directive.at, field.name());
    // The word after `server` is a name that the user has chosen.
    let first_option = if name.starts_with("server") { 2 } else { 1 };
    for (word, at) in directive.words.iter().zip(&directive.spans).skip(first_option) {
        if at.line != directive.at.line {
            text.mark_at(*at, field.name());
        } else if WITH_OPTIONS.contains(&name) {
            text.mark_at(*at, word.split('=').find(|part| !part.is_empty()).unwrap_or(word));
        }
    }
}

/// The cause of an error message in the paste.
pub fn logged_error(text: &Text) -> Option<Finding> {
    ERRORS.lines().find_map(|row| {
        let [message, cause, advice] = row.splitn(3, '\t').collect::<Vec<_>>()[..] else {
            return None;
        };
        let line = text
            .lines()
            .find(|line| line.text.contains(message) && !line.text.trim_start().starts_with('#'))?;
        Some(Finding::fault(cause).advice_in(advice).on([line.mark(line.text, "error message")]))
    })
}
