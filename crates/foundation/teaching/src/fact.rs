//! Selects the readout (a metric) or check (an invariant) that is shown beside the caption of a
//! lesson's step, and hides its value while it would give the answer to the step's question away.

use crate::prose::{Piece, pieces, sentences};
use crate::{Fact, Predict, Step};
use explainer::{Check, Player, Readout, Verdict};

/// How far a typed answer may be off, as a share of the right one.
const TOLERANCE: f64 = 0.15;

/// The result of a run that backs up what a step says.
#[derive(Clone, Debug, PartialEq)]
pub enum Evidence {
    Readout(Readout),
    Check(Check),
}

/// The readout or check to show beside a lesson step's caption, with its current value. A readout
/// that so far exists only in `final_readouts`, those at the step's end, is shown as “?”.
pub fn evidence(player: &dyn Player, step: &Step, final_readouts: &[Readout]) -> Option<Evidence> {
    let readout = |key: &str, label: Option<&str>| {
        readout_evidence(&player.readouts(), final_readouts, key, label)
    };
    let check =
        |key: &str| player.checks().into_iter().find(|check| check.key == key).map(Evidence::Check);

    match step.fact {
        Fact::None => None,
        Fact::Readout(key) => readout(key, None),
        Fact::Named(key, label) => readout(key, Some(label)),
        Fact::Check(key) => check(key),
        Fact::Auto => {
            let answer = step.ask.as_ref().and_then(|question| readout(question.readout, None));
            let failing_check = || step.breaks.first().and_then(|key| check(key));
            let first_in_text = || {
                pieces(step.text).into_iter().find_map(|piece| match piece {
                    Piece::Readout(key, _) => readout(key, None),
                    _ => None,
                })
            };
            answer.or_else(failing_check).or_else(first_in_text)
        }
    }
}

/// The readout with this key, under `label` if one is given. `None` if it has no label to show.
fn readout_evidence(
    current_readouts: &[Readout],
    final_readouts: &[Readout],
    key: &str,
    label: Option<&str>,
) -> Option<Evidence> {
    let find_in =
        |readouts: &[Readout]| readouts.iter().find(|readout| readout.key == key).cloned();
    let mut readout = match find_in(current_readouts) {
        Some(readout) => readout,
        None => without_value(find_in(final_readouts)?),
    };
    if let Some(label) = label {
        readout = readout.labelled(label);
    }
    if readout.label.is_empty() { None } else { Some(Evidence::Readout(readout)) }
}

impl Evidence {
    /// Whether the step's text quotes this readout, so that it need not be shown under the picture
    /// as well.
    pub fn is_quoted_by(&self, step: &Step) -> bool {
        let Evidence::Readout(readout) = self else { return false };
        let is_quote =
            |piece: &Piece| matches!(piece, Piece::Readout(key, _) if *key == readout.key);
        let has_quote = |text: &str| pieces(text).iter().any(is_quote);
        step.task.is_none() && (has_quote(step.lead) || has_quote(step.text))
    }

    /// Replaces a passing check's verdict with “?”, for use before the run has been played.
    pub fn pending(self) -> Evidence {
        match self {
            Evidence::Check(check) if check.verdict == Verdict::Holds => without_verdict(&check),
            other => other,
        }
    }

    /// Hides the value of a readout until the question is answered, and shows only its label.
    /// `None` if the label would give the answer away.
    pub fn hidden(self, step: &Step, answer: &str) -> Option<Evidence> {
        let mut readout = match self {
            Evidence::Readout(readout) => readout,
            Evidence::Check(check) => return Some(without_verdict(&check)),
        };

        // After a count of 1, a readout's label is in the singular, which reveals the count. A
        // label that the lesson gives is always in the plural.
        let (label, is_singular) = match step.fact {
            Fact::Named(_, label) => (label, false),
            _ => (readout.label.as_str(), readout.text == "1" && readout.unit.is_empty()),
        };
        // The text after a semicolon may contain another value.
        let main_label = label.split(';').next().unwrap_or_default().to_string();
        if is_singular || reveals_answer(&main_label, answer) {
            return None;
        }

        readout.label = main_label;
        Some(Evidence::Readout(without_value(readout)))
    }
}

/// Shows a check without its verdict, with “?” in its place.
fn without_verdict(check: &Check) -> Evidence {
    let key = check.key;
    let label = check.claim.into();
    Evidence::Readout(Readout { key, value: None, text: "?".into(), unit: "", label })
}

/// Shows a readout without its value, with “?” in its place.
fn without_value(readout: Readout) -> Readout {
    Readout { value: None, text: "?".into(), unit: "", ..readout }
}

/// Whether a text contains the answer as a word of its own. “C2” does not contain 2.
pub fn reveals_answer(text: &str, answer: &str) -> bool {
    let answer = answer.trim();
    if answer.is_empty() {
        return false;
    }
    text.match_indices(answer).any(|(offset, _)| {
        let before = &text[..offset];
        let after = &text[offset + answer.len()..];
        let is_inside_word =
            before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
        !is_inside_word && !is_inside_number(before, after)
    })
}

/// Whether what is between these two texts is only a piece of a number, as 2 is of 1.2 and 2,000.
fn is_inside_number(before: &str, after: &str) -> bool {
    const SEPARATORS: [char; 2] = ['.', ','];
    let has_more_digits = after
        .strip_prefix(SEPARATORS)
        .is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit()));
    before.ends_with(SEPARATORS) || has_more_digits
}

/// Whether a typed number is near enough to count as right.
pub fn is_close(guess: f64, truth: f64) -> bool {
    (guess - truth).abs() <= TOLERANCE * truth.abs().max(1.0)
}

impl Predict {
    /// The last sentence of the question, without markup.
    pub fn asked(&self) -> String {
        let (_introduction, question) = self.parts();
        crate::prose::plain(question, &[])
    }

    /// Splits the question text into its introduction and its last sentence, the actual question.
    pub fn parts(&self) -> (&'static str, &'static str) {
        sentences::split_last(self.question)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_sentence_is_the_question() {
        let parts = |question| {
            Predict { question, options: &[], remarks: &[], readout: "x", guess: None }.parts()
        };
        let question = "C2 leaves. With max.poll.interval at 10 s, how many move?";
        assert_eq!(
            parts(question),
            ("C2 leaves.", "With max.poll.interval at 10 s, how many move?")
        );
        assert_eq!(parts("How many?"), ("", "How many?"));
    }

    #[test]
    fn a_text_reveals_an_answer_only_as_a_whole_word() {
        assert!(reveals_answer("it took 2 s", "2 s"));
        assert!(reveals_answer("2", "2"));
        assert!(reveals_answer("moved: 2.", "2"));

        assert!(!reveals_answer("C2 reads", "2"));
        assert!(!reveals_answer("2.5 s", "2"));
        assert!(!reveals_answer("12 s", "2 s"));
        assert!(!reveals_answer("", ""));
    }
}
