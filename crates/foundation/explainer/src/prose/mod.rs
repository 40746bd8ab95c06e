//! The markup within a line of a lesson: `[text](server-6)` points into the picture,
//! `[text](term:quorum)` is a term, `[text](#/raft)` and `[text](https://…)` are links, and
//! `{moved}` is the value of a readout. Emphasis, code and backslashes are as in Markdown.

pub mod blocks;
pub mod list;
pub mod sentences;

use super::Readout;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum InlineStyle {
    Emphasis,
    Strong,
}

/// How a readout stands in a text.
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

#[derive(Debug, PartialEq)]
pub enum Piece<'a> {
    Plain(&'a str),
    /// A link: its text, and the id of the picture element that it points to.
    About(&'a str, &'a str),
    /// A link's text, and its address: the fragment of a run, or an http(s) address. No other
    /// address is one.
    Link(&'a str, &'a str),
    /// A `{key}` placeholder for the value of a readout.
    Readout(&'a str, ValueFormat),
    /// Words, and the name of their term in the glossary.
    Term(&'a str, &'a str),
    Code(&'a str),
    Begin(InlineStyle),
    End(InlineStyle),
}

pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut out = Vec::new();
    let mut rest = text;
    let mut searched = 0;
    while let Some(at) = rest[searched..].find(['[', '{', '\\', '`', '*']).map(|at| searched + at) {
        let (before, here) = rest.split_at(at);
        let single = [bracketed, placeholder, escaped, code].iter().find_map(|read| read(here));
        let marked = match single {
            Some((piece, after)) => Some((vec![piece], after)),
            None if may_begin_stress(before, here) => stressed(here),
            None => None,
        };
        match marked {
            Some((found, after)) => {
                out.push(Piece::Plain(before));
                out.extend(found);
                rest = after;
                searched = 0;
            }
            None => searched = at + 1,
        }
    }
    out.push(Piece::Plain(rest));
    out
}

/// Stars within a word, as in 2*3*4 or x**2, are arithmetic. But Chinese, Japanese and Thai have no
/// spaces between words, so two stars count beside any letter outside ASCII.
fn may_begin_stress(before: &str, here: &str) -> bool {
    let is_beyond_ascii = |letter: char| !letter.is_ascii();
    let is_unspaced =
        |inside: &str| before.ends_with(is_beyond_ascii) || inside.starts_with(is_beyond_ascii);
    !before.ends_with(char::is_alphanumeric) || here.strip_prefix("**").is_some_and(is_unspaced)
}

fn escaped(text: &str) -> Option<(Piece<'_>, &str)> {
    let rest = text
        .strip_prefix('\\')
        .filter(|rest| rest.starts_with(|sign: char| sign.is_ascii_punctuation()))?;
    Some((Piece::Plain(&rest[..1]), &rest[1..]))
}

fn code(text: &str) -> Option<(Piece<'_>, &str)> {
    let (code, after) =
        text.strip_prefix('`')?.split_once('`').filter(|(code, _)| !code.is_empty())?;
    Some((Piece::Code(code), after))
}

fn stressed(text: &str) -> Option<(Vec<Piece<'_>>, &str)> {
    let (stars, style) = if text.starts_with("**") {
        ("**", InlineStyle::Strong)
    } else {
        ("*", InlineStyle::Emphasis)
    };
    let (inside, after) = text.strip_prefix(stars)?.split_once(stars)?;
    if inside.is_empty() || inside.trim() != inside || inside.ends_with('\\') {
        return None;
    }
    let mut all = vec![Piece::Begin(style)];
    all.extend(pieces(inside));
    all.push(Piece::End(style));
    Some((all, after))
}

/// Escapes a text whose only markup is links and readouts: one of format 1, or a model's own.
pub fn with_links_only(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let after = bracketed(rest).map_or(&rest[letter.len_utf8()..], |(_, after)| after);
        if matches!(letter, '\\' | '`' | '*' | '|') {
            out.push('\\');
        }
        out.push_str(&rest[..rest.len() - after.len()]);
        rest = after;
    }
    out
}

/// Reads `[words](target)` at the start of a text, and returns the text after it.
pub fn bracketed(text: &str) -> Option<(Piece<'_>, &str)> {
    let inside = text.strip_prefix('[')?;
    let (words, after) = inside.split_at(inside.find(['[', ']'])?);
    let after = after.strip_prefix("](")?;
    // The actions of a run have parentheses of their own.
    let mut depth = 1;
    let end = after.find(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0 || letter == ' '
    })?;
    let target = &after[..end];
    let after = after[end..].strip_prefix(')')?;
    let is_address = ["#/", "https://", "http://"].iter().any(|start| target.starts_with(start));
    let piece = match target.strip_prefix("term:") {
        Some(name) => Piece::Term(words, name),
        None if is_address => Piece::Link(words, target),
        None => Piece::About(words, target),
    };
    Some((piece, after))
}

fn placeholder(text: &str) -> Option<(Piece<'_>, &str)> {
    let inside = text.strip_prefix('{')?;
    let (name, after) = inside.split_at(
        inside.find(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter))?,
    );
    if name.is_empty() {
        return None;
    }
    match after.strip_prefix(":number}") {
        Some(after) => Some((Piece::Readout(name, ValueFormat::Number), after)),
        None => Some((Piece::Readout(name, ValueFormat::WithUnit), after.strip_prefix('}')?)),
    }
}

/// Keeps short formulas such as “R + W > N”, and numbers with their units, on one line.
pub fn keep_formulas(text: &str) -> String {
    let signs = ["=", "+", ">", "<", "≤", "≥", "/"];
    let units = ["ns", "µs", "ms", "s", "min", "h", "bytes", "kB", "KiB", "MB", "GB", "TB"];
    let unit = |word: &str| units.contains(&word.trim_end_matches(['.', ',', ':', ';', '?', ')']));
    let number = |word: &str| word.ends_with(|c: char| c.is_ascii_digit());
    let short = |word: &str| word.chars().filter(|c| c.is_alphanumeric()).count() <= 2;
    let mut out = String::with_capacity(text.len());
    let mut before = "";
    for (index, word) in text.split(' ').enumerate() {
        let joined = (signs.contains(&word) && short(before))
            || (signs.contains(&before) && short(word))
            || (number(before) && unit(word));
        match index {
            0 => {}
            _ if joined => out.push('\u{a0}'),
            _ => out.push(' '),
        }
        out.push_str(word);
        before = word;
    }
    out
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
            Piece::Link(words, run) if run.starts_with('#') => out.push_str(words),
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

    #[test]
    fn only_runs_and_web_addresses_are_links() {
        let found = |text| {
            pieces(text)
                .into_iter()
                .filter(|piece| !matches!(piece, Piece::Plain(_)))
                .collect::<Vec<_>>()
        };
        assert_eq!(
            found(
                "a[0] {a, b} [A](node-1) {gap}, [try](#/raft?do=1s:crash(2)) ([x](https://example.org/a_(b)))"
            ),
            [
                Piece::About("A", "node-1"),
                Piece::Readout("gap", ValueFormat::WithUnit),
                Piece::Link("try", "#/raft?do=1s:crash(2)"),
                Piece::Link("x", "https://example.org/a_(b)"),
            ]
        );
        for text in [
            "[x](javascript:alert(1))",
            "[x](data:text/html,x)",
            "[x](//example.org)",
            "[x]( https://a)",
        ] {
            assert!(!found(text).iter().any(|piece| matches!(piece, Piece::Link(..))), "{text}");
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
    fn a_readout_can_stand_without_its_unit() {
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
