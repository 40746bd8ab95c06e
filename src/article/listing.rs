//! The Rust beside an algorithm's rules, as coloured HTML. An article has it in its page. Slides and
//! figures fetch it from a file for each topic, so no browser needs a highlighter.

use crate::markup::algorithm::{status, value};
use crate::markup::{Html, fragment, handle, tag};
use explainer::Entry;
use teaching::algorithm::listing::{self, SourceLine};
use teaching::algorithm::{Cursor, Walkthrough};
use teaching::lesson::library;

const KEYWORDS: [&str; 31] = [
    "Self", "as", "break", "const", "continue", "crate", "dyn", "else", "enum", "false", "fn",
    "for", "if", "impl", "in", "let", "loop", "match", "move", "mut", "pub", "ref", "return",
    "self", "struct", "super", "trait", "true", "type", "where", "while",
];

/// Pieces of source, each named `PATH:ANCHOR`, under the paths of their files.
pub fn of(includes: &[impl AsRef<str>], cursor: Cursor) -> Result<Html, String> {
    let mut html = fragment();
    for include in includes.iter().map(AsRef::as_ref) {
        let lines = listing::read(include)?;
        let (path, _anchor) = include.rsplit_once(':').unwrap_or_default();
        html = html.children([
            tag("p").class("source-path").text(path),
            tag("ol").class("bare").children(lines.iter().map(|each| line(each, cursor))),
        ]);
    }
    Ok(html)
}

/// All that a topic's steps may include, in the format of a bundle of lessons. Empty if there is
/// nothing.
pub fn bundle(entry: &Entry) -> Result<String, String> {
    let no_event = Cursor { walkthrough: &Walkthrough::default(), progress: Default::default() };
    let mut bundle = String::new();
    for (include, pieces) in listing::offered(entry) {
        let advice = |why| format!("{why}; mend the include, or {}", listing::RELEASED_INCLUDES);
        bundle += &library::bundled(&include, &of(&pieces, no_event).map_err(advice)?.written());
    }
    Ok(bundle)
}

fn line(SourceLine { text, labels }: &SourceLine, cursor: Cursor) -> Html {
    // With the indentation in an element of its own, a long line wraps below its first letter.
    let code = text.trim_start();
    let indentation = tag("span").text(&text[..text.len() - code.len()]);
    let item = tag("li").child(indentation).child(tag("code").child(coloured(code)));
    if labels.is_empty() {
        return item;
    }
    let labels = labels.join(" ");
    item.data(handle::LINE_LABELS, &labels)
        .data(handle::LINE_STATUS, status(cursor, &labels))
        .child(handle::LINE_VALUE.html().text(&value(cursor, &labels)))
}

fn coloured(mut code: &str) -> Html {
    let mut html = fragment();
    while !code.is_empty() {
        let (class, length) = next_token(code);
        let (token, rest) = code.split_at(length);
        html = match class {
            Some(class) => html.child(tag("span").class(class).text(token)),
            None => html.text(token),
        };
        code = rest;
    }
    html
}

/// The class and the length in bytes of the first token of a line that is not empty.
fn next_token(code: &str) -> (Option<&'static str>, usize) {
    if code.starts_with("//") {
        return (Some("comment"), code.len());
    }
    if let Some(quoted) = code.strip_prefix('"') {
        let mut is_escaped = false;
        let end = quoted.find(|letter| {
            let is_end = letter == '"' && !is_escaped;
            is_escaped = letter == '\\' && !is_escaped;
            is_end
        });
        return (Some("literal"), end.map_or(code.len(), |end| end + 2));
    }

    let in_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let word = code.split(|letter| !in_word(letter)).next().unwrap_or_default();
    match word.chars().next() {
        None => (None, code.chars().next().map_or(0, char::len_utf8)),
        Some(_) if KEYWORDS.contains(&word) => (Some("keyword"), word.len()),
        Some('0'..='9') => (Some("literal"), word.len()),
        Some('A'..='Z') => (Some("type"), word.len()),
        Some(_) => (None, word.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_are_coloured_and_escaped() {
        assert_eq!(
            coloured(r#"if a<2 { Err("\" // é") } // if"#).written(),
            "<span class=\"keyword\">if</span> a&lt;<span class=\"literal\">2</span> { \
             <span class=\"type\">Err</span>(<span class=\"literal\">&quot;\\&quot; // é&quot;\
             </span>) } <span class=\"comment\">// if</span>"
        );
    }
}
