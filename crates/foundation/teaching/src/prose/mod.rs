//! Parses the markup within a line of a lesson:
//!
//! - `[text](server-6)` points at an object in the picture.
//! - `[text](term:quorum)` is a term of the glossary.
//! - `[text](#/raft)` and `[text](https://…)` are links.
//! - `{moved}` is replaced by the value of a readout, a metric of the step's run.
//! - Emphasis, code and backslashes are as in Markdown.
//!
//! Parsing never fails: what is not valid markup is plain text.

pub mod blocks;
pub mod list;
pub mod sentences;

use crate::lesson::alternatives::CellName;
use explainer::Readout;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum InlineStyle {
    Emphasis,
    Strong,
}

/// How a readout is written into a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ValueFormat {
    /// `{lost}`
    WithUnit,
    /// `{lost:number}`, for authors who write the unit in their own language.
    Number,
}

impl ValueFormat {
    pub fn write(self, readout: &Readout) -> String {
        match self {
            ValueFormat::WithUnit => with_unit(readout),
            ValueFormat::Number => readout.text.clone(),
        }
    }
}

/// A piece of a line, as [`pieces`] finds it.
#[derive(Debug, PartialEq)]
pub enum Piece<'a> {
    Plain(&'a str),
    /// A link: its text, and the id of the picture element that it points to.
    About(&'a str, &'a str),
    /// A link's text, and its address: the URL fragment of a run, or an http(s) address. Other
    /// schemes, such as `javascript:`, never make a link.
    Link(&'a str, &'a str),
    /// A `{key}` placeholder for the value of a readout.
    Readout(&'a str, ValueFormat),
    /// Words, and the name of their term in the glossary.
    Term(&'a str, &'a str),
    Code(&'a str),
    Begin(InlineStyle),
    End(InlineStyle),
}

/// Splits a line into plain text and markup. A `Piece::Plain` may be empty.
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    let mut rest = text;
    // The start of `rest` is known to be plain text up to this offset.
    let mut searched = 0;
    while let Some(distance) = rest[searched..].find(['[', '{', '\\', '`', '*']) {
        let offset = searched + distance;
        let (before, here) = rest.split_at(offset);
        if let Some((markup, after)) = markup_at(before, here) {
            pieces.push(Piece::Plain(before));
            pieces.extend(markup);
            rest = after;
            searched = 0;
        } else {
            searched = offset + 1;
        }
    }
    pieces.push(Piece::Plain(rest));
    pieces
}

/// Reads the markup with which `here` begins, and returns the text after it. `before` is the plain
/// text before it.
fn markup_at<'a>(before: &str, here: &'a str) -> Option<(Vec<Piece<'a>>, &'a str)> {
    let parsers = [bracketed, placeholder, escaped, code];
    if let Some((piece, after)) = parsers.iter().find_map(|parse| parse(here)) {
        return Some((vec![piece], after));
    }
    if may_begin_emphasis(before, here) { emphasised(here) } else { None }
}

/// Stars within a word, as in `2*3*4` or `x**2`, are arithmetic. But Chinese, Japanese and Thai
/// have no spaces between words, so two stars count beside any letter outside ASCII.
fn may_begin_emphasis(before: &str, here: &str) -> bool {
    let is_inside_word = before.ends_with(char::is_alphanumeric);
    if !is_inside_word {
        return true;
    }
    let Some(inside) = here.strip_prefix("**") else { return false };
    let is_beyond_ascii = |letter: char| !letter.is_ascii();
    before.ends_with(is_beyond_ascii) || inside.starts_with(is_beyond_ascii)
}

/// Reads a backslash and the punctuation mark after it.
fn escaped(text: &str) -> Option<(Piece<'_>, &str)> {
    let rest = text.strip_prefix('\\')?;
    if !rest.starts_with(|first: char| first.is_ascii_punctuation()) {
        return None;
    }
    let (mark, after) = rest.split_at(1);
    Some((Piece::Plain(mark), after))
}

/// Reads a text between backticks.
fn code(text: &str) -> Option<(Piece<'_>, &str)> {
    let (code, after) =
        text.strip_prefix('`')?.split_once('`').filter(|(code, _)| !code.is_empty())?;
    Some((Piece::Code(code), after))
}

/// Reads `*text*` or `**text**`, with any markup inside.
fn emphasised(text: &str) -> Option<(Vec<Piece<'_>>, &str)> {
    let (stars, style) = if text.starts_with("**") {
        ("**", InlineStyle::Strong)
    } else {
        ("*", InlineStyle::Emphasis)
    };
    let (inside, after) = text.strip_prefix(stars)?.split_once(stars)?;
    let has_space_at_edge = inside.trim() != inside;
    let is_end_escaped = inside.ends_with('\\');
    if inside.is_empty() || has_space_at_edge || is_end_escaped {
        return None;
    }

    let mut styled = vec![Piece::Begin(style)];
    styled.extend(pieces(inside));
    styled.push(Piece::End(style));
    Some((styled, after))
}

/// Escapes all markup but links and readouts. That is for texts that know no other markup, such
/// as those that a simulation writes.
pub fn with_links_only(text: &str) -> String {
    let mut escaped = String::new();
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if matches!(letter, '\\' | '`' | '*' | '|') {
            escaped.push('\\');
        }
        // A link is copied whole, and anything else letter by letter.
        let length = match bracketed(rest) {
            Some((_, after)) => rest.len() - after.len(),
            None => letter.len_utf8(),
        };
        let (copied, after) = rest.split_at(length);
        escaped.push_str(copied);
        rest = after;
    }
    escaped
}

/// Reads `[words](target)` at the start of a text, and returns the text after it.
pub fn bracketed(text: &str) -> Option<(Piece<'_>, &str)> {
    let inside = text.strip_prefix('[')?;
    let (words, after) = inside.split_at(inside.find(['[', ']'])?);
    let (target, after) = split_at_closing_parenthesis(after.strip_prefix("](")?)?;

    let is_address = ["#/", "https://", "http://"].iter().any(|start| target.starts_with(start));
    let piece = match target.strip_prefix("term:") {
        Some(name) => Piece::Term(words, name),
        None if is_address => Piece::Link(words, target),
        None => Piece::About(words, target),
    };
    Some((piece, after))
}

/// Splits a text around the `)` that matches a `(` just before it. A target may contain pairs of
/// parentheses, as `#/raft?do=1s:crash(2)` does, but no space.
fn split_at_closing_parenthesis(text: &str) -> Option<(&str, &str)> {
    let mut open_inside = 0;
    for (offset, letter) in text.char_indices() {
        match letter {
            ' ' => return None,
            '(' => open_inside += 1,
            ')' if open_inside > 0 => open_inside -= 1,
            ')' => return Some((&text[..offset], &text[offset + 1..])),
            _ => {}
        }
    }
    None
}

/// Reads `{key}` or `{key:number}`. A key such as `lost@2` names a cell of the step's table.
fn placeholder(text: &str) -> Option<(Piece<'_>, &str)> {
    let inside = text.strip_prefix('{')?;
    let is_in_key = |letter: char| letter.is_ascii_alphanumeric() || "-_@+".contains(letter);
    let (key, after) = inside.split_at(inside.find(|letter| !is_in_key(letter))?);
    if key.is_empty() || (key.contains(['@', '+']) && CellName::read(key).is_none()) {
        return None;
    }
    match after.strip_prefix(":number}") {
        Some(after) => Some((Piece::Readout(key, ValueFormat::Number), after)),
        None => Some((Piece::Readout(key, ValueFormat::WithUnit), after.strip_prefix('}')?)),
    }
}

/// Keeps short formulas such as “R + W > N”, and numbers with their units, on one line, by putting
/// no-break spaces into them.
pub fn keep_formulas(text: &str) -> String {
    const NO_BREAK_SPACE: char = '\u{a0}';
    let mut kept = String::with_capacity(text.len());
    let mut previous = None;
    for word in text.split(' ') {
        if let Some(previous) = previous {
            kept.push(if belong_together(previous, word) { NO_BREAK_SPACE } else { ' ' });
        }
        kept.push_str(word);
        previous = Some(word);
    }
    kept
}

/// Whether two words are an operator and a short operand, in either order, or a number and its
/// unit.
fn belong_together(first: &str, second: &str) -> bool {
    const OPERATORS: [&str; 7] = ["=", "+", ">", "<", "≤", "≥", "/"];
    const UNITS: [&str; 12] =
        ["ns", "µs", "ms", "s", "min", "h", "bytes", "kB", "KiB", "MB", "GB", "TB"];

    let is_short = |word: &str| word.chars().filter(|letter| letter.is_alphanumeric()).count() <= 2;
    let is_formula = (is_short(first) && OPERATORS.contains(&second))
        || (OPERATORS.contains(&first) && is_short(second));

    let is_number = first.ends_with(|last: char| last.is_ascii_digit());
    let is_unit = UNITS.contains(&second.trim_end_matches(['.', ',', ':', ';', '?', ')']));
    is_formula || (is_number && is_unit)
}

/// A readout's value with its unit.
pub fn with_unit(readout: &Readout) -> String {
    let gap = if matches!(readout.unit, "%" | "×" | "") { "" } else { " " };
    format!("{}{gap}{}", readout.text, readout.unit)
}

/// Renders lesson markup as plain text: strips links and fills in `{key}` placeholders. Unknown
/// keys are left unchanged.
pub fn plain(text: &str, readouts: &[Readout]) -> String {
    let mut out = String::new();
    for piece in pieces(text) {
        match piece {
            Piece::Plain(words)
            | Piece::About(words, _)
            | Piece::Term(words, _)
            | Piece::Code(words) => out.push_str(words),
            Piece::Begin(_) | Piece::End(_) => {}
            // The fragment of a run means nothing outside the site.
            Piece::Link(words, address) if address.starts_with('#') => out.push_str(words),
            Piece::Link(words, address) => out.extend([words, " (", address, ")"]),
            Piece::Readout(name, format) => {
                match readouts.iter().find(|readout| readout.key == name) {
                    Some(readout) => out.push_str(&format.write(readout)),
                    None => out.extend(["{", name, "}"]),
                }
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The pieces of a text that are not plain.
    fn markup_in(text: &str) -> Vec<Piece<'_>> {
        pieces(text).into_iter().filter(|piece| !matches!(piece, Piece::Plain(_))).collect()
    }

    #[test]
    fn links_and_readouts_are_told_from_other_brackets() {
        let text = "a[0] {a, b} [A](node-1) {gap}, [try](#/raft?do=1s:crash(2)) \
                    ([x](https://example.org/a_(b)))";
        assert_eq!(
            markup_in(text),
            [
                Piece::About("A", "node-1"),
                Piece::Readout("gap", ValueFormat::WithUnit),
                Piece::Link("try", "#/raft?do=1s:crash(2)"),
                Piece::Link("x", "https://example.org/a_(b)"),
            ]
        );
    }

    #[test]
    fn only_runs_and_web_addresses_are_links() {
        for text in [
            "[x](javascript:alert(1))",
            "[x](data:text/html,x)",
            "[x](//example.org)",
            "[x]( https://a)",
        ] {
            assert!(
                !markup_in(text).iter().any(|piece| matches!(piece, Piece::Link(..))),
                "{text}"
            );
        }
    }

    #[test]
    fn stars_and_backticks_are_markup_only_in_pairs() {
        assert_eq!(
            plain("**a *b* c** `d*e` \\*f\\* 2*3*4, 2 * 3 * 4 `", &[]),
            "a b c d*e *f* 2*3*4, 2 * 3 * 4 `"
        );
        assert!(pieces("**[a](term:b)**").contains(&Piece::Term("a", "b")));
        assert_eq!(plain(&with_links_only("*a* `b` \\[c*](node-1) \\."), &[]), "*a* `b` \\c* \\.");
    }

    #[test]
    fn bold_needs_no_space_in_a_language_without_spaces() {
        assert_eq!(
            plain("这就是**一致性哈希**的代价，Kafka**分区**", &[]),
            "这就是一致性哈希的代价，Kafka分区"
        );
        assert_eq!(plain("长*宽*高", &[]), "长*宽*高");
    }

    #[test]
    fn a_readout_can_be_written_without_its_unit() {
        let lost = [Readout::number("lost", Some(7.0), 0, "keys", "")];
        assert_eq!(
            plain("{lost}, {lost:number} Schlüssel, {lost:x}", &lost),
            "7 keys, 7 Schlüssel, {lost:x}"
        );
    }

    #[test]
    fn short_formulas_stay_on_one_line() {
        assert_eq!(keep_formulas("If R + W > N, reads"), "If R\u{a0}+\u{a0}W\u{a0}>\u{a0}N, reads");
        assert_eq!(keep_formulas("size = bytes × users"), "size = bytes × users");
        assert_eq!(keep_formulas("for 20 ms, then"), "for 20\u{a0}ms, then");
        assert_eq!(keep_formulas(" W = 1 "), " W\u{a0}=\u{a0}1 ");
    }
}
