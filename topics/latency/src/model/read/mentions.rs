//! Finds where a line uses other lines. A name is an operand in `3 × db`, but only a word in
//! `db retry 5 ms`.

use super::problem::{Problem, Span};
use super::token::{Kind, Token, at, before, has, tokens_with};
use super::value::Value;
use super::vocabulary::FUNCTIONS;
use estimate::notepad::Reference;

#[derive(Clone, Debug)]
pub struct Mention {
    pub span: Span,
    pub reference: Reference,
    /// The lines that it stands for.
    pub lines: Vec<usize>,
    /// `None` if they have no value.
    pub value: Option<Value>,
    /// Whether the name stands before a `=`, or is a word of the language. Labels of steps often
    /// recur by chance.
    pub is_variable: bool,
}

/// Where the value begins in `name = value` or `label: value`.
pub fn after_label(text: &str) -> usize {
    let ends = [text.find('=').filter(|at| !text[at + 1..].starts_with('>')), text.find(": ")];
    let is_label = |end: &usize| {
        let tokens = tokens_with(&text[..*end], &[]).unwrap_or_default();
        !tokens.iter().any(|it| {
            it.is_time()
                || (it.kind == Kind::Times && tokens.len() > 1)
                || (it.kind == Kind::Plus && text[*end..].starts_with('='))
        })
    };
    ends.into_iter().flatten().min().filter(is_label).map_or(0, |end| end + 1)
}

/// `lookup` gives the mention that begins at a byte of the text.
pub fn find(text: &str, lookup: &dyn Fn(usize) -> Option<Mention>) -> Vec<Mention> {
    let start = after_label(text);
    let mut found: Vec<Mention> = Vec::new();
    for (index, _) in text.match_indices(char::is_alphabetic) {
        let end = found.last().map_or(start, |last| last.span.end);
        let earlier = text[..index].trim_end_matches(char::is_numeric);
        let is_inside_word = earlier.ends_with(|it: char| it.is_alphabetic() || it == '_');
        let Some(mention) = (index >= end && !is_inside_word).then(|| lookup(index)).flatten()
        else {
            continue;
        };
        let is_unit =
            quantity::Unit::named(&text[mention.span.clone()]).is_some() || mention.span.len() == 1;
        let follows_number = text[..index].trim_end().ends_with(char::is_numeric)
            || (text[..index].ends_with('/') && &text[mention.span.clone()] == "s");
        let is_rate = text[mention.span.end..].starts_with('/') && follows_number;
        let is_hyphenated =
            text[..index].ends_with(['-', '/']) || text[mention.span.end..].starts_with('-');
        if !((is_unit && follows_number) || is_rate || (is_hyphenated && !mention.is_variable)) {
            found.push(mention);
        }
    }
    if found.is_empty() {
        return found;
    }
    let tokens = tokens_with(text, &found).unwrap_or_default();
    let tokens = &tokens[tokens.iter().take_while(|it| it.span.start < start).count()..];
    found.retain(|mention| {
        tokens
            .iter()
            .position(|it| it.span == mention.span)
            .is_some_and(|index| is_operand(tokens, index, mention))
    });
    found
}

fn is_operand(tokens: &[Token], index: usize, mention: &Mention) -> bool {
    let previous = before(tokens, index);
    let next = at(tokens, index + 1);
    let is_typed = |it: &Token| it.value().is_some_and(|value| !value.is_reference);
    if !tokens[index].is_time() && mention.value.is_some() {
        let is_per = previous.kind == Kind::Over
            && previous.span.end == mention.span.start
            && is_typed(before(tokens, index - 1))
            && tokens.iter().any(|it| it.is_count() && is_typed(it));
        let is_joined = |it: &Token| {
            it.is_operator()
                || it.is("at @ over of times ,")
                || matches!(it.kind, Kind::Open | Kind::Close)
        };
        let counts = mention.is_variable && next.is_word() && at(tokens, index + 2).is_operator();
        return !is_per
            && !previous.is_operand()
            && !previous.is("per")
            && !next.is_operand()
            && (is_joined(previous) || is_joined(next) || counts || tokens.len() == 1);
    }
    // In “New York – London 80 ms”, the dash is punctuation.
    let subtracts = |sign: &Token| {
        tokens.windows(2).any(|pair| {
            pair[1].span == sign.span && (pair[0].is_operand() || pair[0].kind == Kind::Close)
        })
    };
    let ends_term = |it: &Token| {
        matches!(it.kind, Kind::Plus | Kind::Over)
            || it.is("; || = plus minus then")
            || (it.kind == Kind::Minus
                && subtracts(it)
                && (mention.is_variable || index > 0 || !is_typed(at(tokens, 2))))
            || (it.is(",") && (has(tokens, FUNCTIONS) || has(tokens, "timeout")))
    };
    let first = tokens[..index].iter().rposition(ends_term).map_or(0, |it| it + 1);
    let term =
        &tokens[first..index + tokens[index..].iter().take_while(|it| !ends_term(it)).count()];
    let has_time = term.iter().any(|it| {
        is_typed(it)
            && (it.is_time() || (it.is_size() && !previous.is_operator() && !next.is_operator()))
    });
    // In “TCP + TLS 30 ms” and “tls 2 RTT”, the first word is a label.
    let is_label = next.is_operand()
        || next.is("→ ->")
        || previous.is("→ ->")
        || (next.is_word()
            && !next.is("in each times plus minus then")
            && !previous.is_count()
            && !previous.is_operator())
        || (!mention.is_variable
            && index == 0
            && next.is_operator()
            && !is_typed(at(tokens, 2))
            && at(tokens, 3).is_time());
    let is_in_phrase = previous.is_word()
        && !previous.is("of at times plus minus then one two three four")
        && !next.is_operator()
        && !mention.is_variable;
    let is_joined_to_word = (next.is_operator() && at(tokens, index + 2).is_word() && index == 0)
        || (previous.kind == Kind::Minus && before(tokens, index - 1).is_word());
    let is_description = !mention.is_variable
        && (is_joined_to_word
            || (next.is_word() && !next.is("in for each times plus minus"))
            || has(tokens, "fibre fiber"));
    !has_time && !is_label && !is_in_phrase && !is_description
}

/// Why a line cannot be calculated from these.
pub fn check(text: &str, mentions: &[Mention]) -> Result<(), Problem> {
    match mentions.iter().find(|it| it.value.is_none()) {
        Some(it) => {
            let name = if it.span.is_empty() { "the line above" } else { &text[it.span.clone()] };
            Err(Problem::quoting(
                &it.span,
                name,
                "has no value: its lines are missing, not understood, or a group whose time varies",
            ))
        }
        None => Ok(()),
    }
}
