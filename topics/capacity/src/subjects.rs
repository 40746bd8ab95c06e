//! The things that the reader can follow, and the picture in words.

use crate::names::{EXAMPLE_NOUNS, RESULTS, UNITS};
use crate::page::index;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::{NameGroup, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Line = "line",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &[UNITS, RESULTS];
    const SHOP_WORDS: &'static [&'static str] = &EXAMPLE_NOUNS;

    fn name_groups(&self) -> Vec<NameGroup> {
        self.eval.wording.groups()
    }

    fn followable(&self) -> Vec<Subject> {
        (0..self.eval.sheet.lines.len()).filter(|i| self.eval.named(*i)).map(line).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        index(subject).filter(|i| self.eval.named(*i)).map(|i| self.eval.title(i))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let i = index(subject).filter(|i| self.eval.named(*i))?;
        let value = self.eval.value(i);
        (!value.is_empty()).then_some(value)
    }

    /// A text description of the sheet for screen readers.
    fn describe(&self, _at: Micros) -> String {
        if let Some(order) = self.order_in_words() {
            return order;
        }
        let eval = &self.eval;
        let results: Vec<String> = self
            .main_results()
            .into_iter()
            .map(|i| match eval.hidden[i] {
                true => format!("{} is hidden until it is guessed", eval.title(i)),
                false => format!("{} is {}", eval.title(i), eval.value(i)),
            })
            .collect();
        let inputs =
            (0..eval.sheet.lines.len()).filter(|i| eval.is_input(*i)).map(|i| eval.title(i));
        let inputs: Vec<String> = inputs.take(12).collect();
        let prices =
            eval.price_notice().map(|notice| format!(" {}", notice.text())).unwrap_or_default();
        match results.is_empty() {
            true => "A sheet with no results yet.".into(),
            false => format!(
                "A sheet of quantities. From {}: {}.{prices}",
                inputs.join(", "),
                results.join("; ")
            ),
        }
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        index(subject).filter(|i| self.eval.named(*i)).map(|i| self.eval.colour(i))
    }

    /// A sentence about a line: its value, the lines that it uses, the lines that use it, and its
    /// most important range.
    fn about(&self, subject: Subject) -> Option<String> {
        let eval = &self.eval;
        let i = index(subject)?;
        let value = self.state(subject)?;
        let names = |lines: &[usize]| {
            let mut all: Vec<String> = Vec::new();
            for title in lines.iter().map(|i| eval.title(*i)) {
                if !all.contains(&title) {
                    all.push(title);
                }
            }
            all.join(", ")
        };
        let given = eval.ranged_input(i).unwrap_or(value);
        let mut text = format!("{}: {given}", eval.title(i));
        let uses = names(&eval.sheet.lines.get(i)?.uses);
        let used_by = names(eval.used_by.get(i)?);
        if !uses.is_empty() {
            text += &format!(", from {uses}");
        }
        if !used_by.is_empty() {
            text += &format!("; used by {used_by}");
        }
        let swings = eval.tornado(i);
        let most = swings.first().and_then(|swing| eval.sheet.literals.get(swing.literal));
        if let Some((line, _)) = most.filter(|(line, _)| *line != i) {
            text += &format!("; its most important range is in {}", eval.title(*line));
        }
        Some(text + ".")
    }
}

/// The `Subject` that identifies sheet line `i`. Line numbers are 0-based in code and 1-based in
/// URLs.
pub fn line(i: usize) -> Subject {
    SubjectKind::Line.subject(i as u32 + 1)
}

/// The identifier of sheet line `i` in URLs: `line-1` for index 0.
pub fn word(i: usize) -> String {
    line(i).word()
}
