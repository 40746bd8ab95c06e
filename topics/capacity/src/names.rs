//! Custom words from a link, for what a sheet counts (`names.units=couriers,scans`) and for its
//! results (`names.results=…`). They change only what is displayed. The sheet's text keeps its own
//! words, because formulas and links refer to them.

use crate::eval::Eval;
use crate::picture::plan::{Form, is_given};
use estimate::{Base, plural, singular};
use explainer::{NameGroup, Names};

pub const UNITS: &str = "units";
pub const RESULTS: &str = "results";
/// What the examples count. With `picture.things=plain`, the neutral `PLAIN_NOUNS` replace them.
pub const EXAMPLE_NOUNS: [&str; 5] = ["picture", "photo", "video", "post", "tweet"];
const PLAIN_NOUNS: [&str; 5] = ["request", "item", "record", "object", "entry"];

/// The mapping from the sheet's words to the displayed ones. It is made as the run begins, so no
/// action moves a name to another line.
#[derive(Default)]
pub struct Wording {
    /// What can be named: nouns in the singular, and the written titles of lines.
    nouns: Vec<String>,
    results: Vec<String>,
    /// Each replaced word, with its replacement.
    words: Vec<(String, String)>,
    names: Names,
}

impl Wording {
    pub fn of(eval: &Eval, names: &Names) -> Wording {
        let nouns = counted_nouns(eval);
        // The neutral nouns that the sheet does not use yet.
        let mut plain =
            PLAIN_NOUNS.into_iter().filter(|plain| !nouns.iter().any(|noun| noun == plain));
        let mut words = Vec::new();
        for (index, noun) in nouns.iter().enumerate() {
            let own = match names.listed(UNITS).get(index).filter(|own| **own != plural(noun)) {
                None if names.is_plain() && EXAMPLE_NOUNS.contains(&noun.as_str()) => {
                    plain.next().map(plural)
                }
                own => own.cloned(),
            };
            if let Some(own) = own {
                words.extend([(noun.clone(), singular(&own)), (plural(noun), own)]);
            }
        }
        Wording { nouns, results: drawn_results(eval), words, names: names.clone() }
    }

    pub fn groups(&self) -> Vec<NameGroup> {
        let group = |key, label, defaults| NameGroup { key, label, defaults, colours: Vec::new() };
        let units = group(UNITS, "Units", self.nouns.iter().map(|noun| plural(noun)).collect());
        let results = group(RESULTS, "Results", self.results.clone());
        [units, results].into_iter().filter(|group| !group.defaults.is_empty()).collect()
    }

    /// The custom name of the result with this written title, if the link gives one.
    pub fn own_title(&self, written: &str) -> Option<String> {
        let index = self.results.iter().position(|result| result == written)?;
        self.names.listed(RESULTS).get(index).filter(|own| *own != written).cloned()
    }

    /// Puts the custom nouns into a text that has the sheet's nouns.
    pub fn shown(&self, text: &str) -> String {
        replace_words(
            text,
            &self.words.iter().map(|(written, own)| (&**written, &**own)).collect::<Vec<_>>(),
        )
    }

    /// The opposite of `shown`, for a value that goes back into the sheet. A word without a plural
    /// becomes the singular, because “/servers” would divide by the line of that name.
    pub fn written(&self, text: &str) -> String {
        replace_words(
            text,
            &self.words.iter().rev().map(|(written, own)| (&**own, &**written)).collect::<Vec<_>>(),
        )
    }
}

/// Replaces whole words or phrases, in one pass.
fn replace_words(text: &str, pairs: &[(&str, &str)]) -> String {
    let mut replaced = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let is_next = |word: &str| {
            rest.strip_prefix(word).is_some_and(|after| !after.starts_with(char::is_alphabetic))
        };
        let length = rest
            .find(|letter: char| !letter.is_alphabetic())
            .unwrap_or(rest.len())
            .max(first.len_utf8());
        let found = pairs.iter().filter(|(old, _)| is_next(old)).max_by_key(|(old, _)| old.len());
        let (old, new) = found.copied().unwrap_or((&rest[..length], &rest[..length]));
        replaced += new;
        rest = &rest[old.len()..];
    }
    replaced
}

/// The nouns in the sheet's units, such as “user”, in the order of their first use.
fn counted_nouns(eval: &Eval) -> Vec<String> {
    let mut nouns: Vec<String> = Vec::new();
    for (_, literal) in eval.sheet.literals.iter().filter(|(line, _)| !eval.is_for_order[*line]) {
        for (base, _) in literal.unit.dim.parts() {
            if let Base::Thing(noun) = base
                && !nouns.iter().any(|known| **known == **noun)
            {
                nouns.push(noun.to_string());
            }
        }
    }
    nouns
}

/// The titles of the lines that can be renamed: the calculated lines that are drawn, and the parts
/// of availabilities.
fn drawn_results(eval: &Eval) -> Vec<String> {
    let mut drawn = Vec::new();
    for panel in eval.panels().iter().filter(|panel| !is_given(eval, panel.line)) {
        drawn.push(panel.line);
        match &panel.form {
            Form::Day(day) if !is_given(eval, day.average) => drawn.push(day.average),
            Form::Blocks => drawn.extend(eval.sheet.dependencies(panel.line)),
            _ => {}
        }
    }
    (0..eval.sheet.lines.len())
        .filter(|line| drawn.contains(line))
        .map(|line| eval.written_title(line))
        .collect()
}

impl Eval {
    /// The name of a line as the sheet has it, with spaces.
    pub fn written_title(&self, line: usize) -> String {
        match self.sheet.lines.get(line).and_then(|line| line.name.as_ref()) {
            Some(name) => name.replace('_', " "),
            None => format!("line {}", line + 1),
        }
    }

    /// The name of a line as the picture shows it.
    pub fn title(&self, line: usize) -> String {
        let written = self.written_title(line);
        self.wording.own_title(&written).unwrap_or_else(|| match written.split_once(' ') {
            // “Pictures viewed” becomes “scans”, because the verb would not fit the new noun.
            Some((things, "viewed" | "watched")) if self.wording.shown(things) != things => {
                self.wording.shown(things)
            }
            _ => self.wording.shown(&written),
        })
    }

    /// The titles of the lines that have a shape.
    pub fn panel_titles(&self) -> Vec<String> {
        self.panels().iter().map(|panel| self.title(panel.line)).collect()
    }
}
