//! Names and descriptions of the objects in the picture (*subjects*), which are the named lines of
//! the sheet. They are for tooltips, the event log and screen readers.

use crate::names::{EXAMPLE_NOUNS, RESULTS, UNITS};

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
        (0..self.eval.sheet.lines.len())
            .filter(|line| self.eval.named(*line))
            .map(line_subject)
            .collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        line_index(subject).filter(|line| self.eval.named(*line)).map(|line| self.eval.title(line))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let line = line_index(subject).filter(|line| self.eval.named(*line))?;
        let value = self.eval.value(line);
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
            .map(|line| {
                let value = if eval.hidden[line] {
                    "hidden until it is guessed".into()
                } else {
                    eval.value(line)
                };
                format!("{} is {value}", eval.title(line))
            })
            .collect();
        let inputs = (0..eval.sheet.lines.len())
            .filter(|line| eval.is_input(*line))
            .map(|line| eval.title(line));
        let inputs: Vec<String> = inputs.take(12).collect();
        let prices =
            eval.price_notice().map(|notice| format!(" {}", notice.text())).unwrap_or_default();
        if results.is_empty() {
            return "A sheet with no results yet.".into();
        }
        format!(
            "A sheet of quantities. From {}: {}.{prices}",
            inputs.join(", "),
            results.join("; ")
        )
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        line_index(subject).filter(|line| self.eval.named(*line)).map(|line| self.eval.colour(line))
    }

    /// A sentence about a line: its value, the lines that it uses, the lines that use it, and its
    /// most important range.
    fn about(&self, subject: Subject) -> Option<String> {
        let eval = &self.eval;
        let line = line_index(subject)?;
        let value = self.state(subject)?;
        let names = |lines: &[usize]| {
            let mut all: Vec<String> = Vec::new();
            for title in lines.iter().map(|line| eval.title(*line)) {
                if !all.contains(&title) {
                    all.push(title);
                }
            }
            all.join(", ")
        };

        let given = eval.ranged_input(line).unwrap_or(value);
        let mut text = format!("{}: {given}", eval.title(line));
        let uses = names(&eval.sheet.lines.get(line)?.uses);
        let used_by = names(eval.used_by.get(line)?);
        if !uses.is_empty() {
            text += &format!(", from {uses}");
        }
        if !used_by.is_empty() {
            text += &format!("; used by {used_by}");
        }

        let swings = eval.tornado(line);
        let most = swings.first().and_then(|swing| eval.sheet.literals.get(swing.literal));
        if let Some((input, _)) = most.filter(|(input, _)| *input != line)
            && eval.compares_all_ranges(line)
        {
            text += &format!("; its most important range is in {}", eval.title(*input));
        }
        Some(text + ".")
    }
}

/// The index of the sheet line that `subject` identifies, or `None` for other subjects.
pub fn line_index(subject: Subject) -> Option<usize> {
    SubjectKind::Line.includes(subject).then_some(subject.id.checked_sub(1)? as usize)
}

/// The `Subject` that identifies a line. Line numbers are 0-based in code and 1-based in
/// URLs.
pub fn line_subject(line: usize) -> Subject {
    SubjectKind::Line.subject(line as u32 + 1)
}

/// The identifier of a line in URLs: `line-1` for index 0.
pub fn word(line: usize) -> String {
    line_subject(line).word()
}
