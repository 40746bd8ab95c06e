//! Selects the readout or check shown beside a lesson step's caption.

use super::prose::{Piece, pieces, sentences};
use super::{Check, Fact, Player, Predict, Readout, Step, Verdict};

#[derive(Clone, Debug, PartialEq)]
pub enum Evidence {
    Readout(Readout),
    Check(Check),
}

/// The readout or check to show beside a lesson step's caption, with its current value. A readout
/// that so far exists only in `end` (the step's final readouts) is shown as “?”.
pub fn evidence(player: &dyn Player, step: &Step, end: &[Readout]) -> Option<Evidence> {
    let readouts = player.readouts();
    let of = |all: &[Readout], key: &str| all.iter().find(|readout| readout.key == key).cloned();
    let found = |key: &str, label: Option<&str>| {
        let mut readout = of(&readouts, key).or_else(|| of(end, key).map(Readout::unknown))?;
        if let Some(label) = label {
            readout = readout.labelled(label);
        }
        (!readout.label.is_empty()).then_some(Evidence::Readout(readout))
    };
    let check =
        |key: &str| player.checks().into_iter().find(|check| check.key == key).map(Evidence::Check);
    match step.fact {
        Fact::None => None,
        Fact::Readout(key) => found(key, None),
        Fact::Named(key, label) => found(key, Some(label)),
        Fact::Check(key) => check(key),
        Fact::Auto => {
            let asked = step.ask.as_ref().and_then(|ask| found(ask.readout, None));
            let told = || {
                pieces(step.text).into_iter().find_map(|piece| match piece {
                    Piece::Readout(key, _) => found(key, None),
                    _ => None,
                })
            };
            asked.or_else(|| step.breaks.first().and_then(|key| check(key))).or_else(told)
        }
    }
}

impl Evidence {
    /// Whether the step's own words have this number, so that it need not stand under the picture
    /// as well.
    pub fn is_told_by(&self, step: &Step) -> bool {
        let Evidence::Readout(readout) = self else { return false };
        let has_it = |piece: &Piece| matches!(piece, Piece::Readout(key, _) if *key == readout.key);
        step.task.is_none()
            && [step.lead, step.text].iter().any(|text| pieces(text).iter().any(has_it))
    }

    /// Replaces a passing check's verdict with “?”, for use before the run has been played.
    pub fn pending(self) -> Evidence {
        match self {
            Evidence::Check(check) if check.verdict == Verdict::Holds => open(&check),
            other => other,
        }
    }

    /// Hides the value of a readout until the question is answered, and shows only its label.
    /// `None` if the label would give the answer away.
    pub fn hidden(self, step: &Step, answer: &str) -> Option<Evidence> {
        let mut readout = match self {
            Evidence::Readout(readout) => readout,
            Evidence::Check(check) => return Some(open(&check)),
        };
        // The lesson's own label is in the plural, whatever the hidden value.
        let label = if let Fact::Named(_, label) = step.fact { label } else { &readout.label };
        // Drops the label's text after a semicolon, because it may contain another value.
        let first = label.split(';').next().unwrap_or_default().to_string();
        let is_singular =
            readout.text == "1" && readout.unit.is_empty() && !matches!(step.fact, Fact::Named(..));
        if is_singular || reveals_answer(&first, answer) {
            return None;
        }
        readout.label = first;
        Some(Evidence::Readout(readout.unknown()))
    }
}

/// Shows a check without its verdict, with “?” in its place.
fn open(check: &Check) -> Evidence {
    let key = check.key;
    let label = check.claim.into();
    Evidence::Readout(Readout { key, value: None, text: "?".into(), unit: "", label })
}

impl Readout {
    /// Shows a readout without its value, with “?” in its place.
    fn unknown(self) -> Readout {
        Readout { value: None, text: "?".into(), unit: "", ..self }
    }
}

/// Whether a text contains the answer as a word of its own. “C2” does not contain 2.
pub fn reveals_answer(text: &str, answer: &str) -> bool {
    let answer = answer.trim();
    !answer.is_empty()
        && text.match_indices(answer).any(|(at, found)| {
            let before = text[..at].chars().next_back();
            let mut after = text[at + found.len()..].chars();
            let next = after.next();
            let apart = |c: Option<char>| c.is_none_or(|c| !c.is_alphanumeric());
            // Rejects a match that is only the start of a longer number, such as 2 in 2.5 or 2,000.
            let longer =
                matches!(next, Some('.' | ',')) && after.next().is_some_and(|c| c.is_ascii_digit());
            apart(before) && !matches!(before, Some('.' | ',')) && apart(next) && !longer
        })
}

/// Whether a typed number is near enough to count as right.
pub fn is_close(guess: f64, truth: f64) -> bool {
    (guess - truth).abs() <= 0.15 * truth.abs().max(1.0)
}

impl Predict {
    /// The last sentence of the question, without markup.
    pub fn asked(&self) -> String {
        crate::prose::plain(self.parts().1, &[])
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
        let told = "C2 leaves. With max.poll.interval at 10 s, how many move?";
        assert_eq!(parts(told), ("C2 leaves.", "With max.poll.interval at 10 s, how many move?"));
        assert_eq!(parts("How many?"), ("", "How many?"));
    }

    #[test]
    fn an_answer_is_told_by_itself_only() {
        assert!(
            reveals_answer("it took 2 s", "2 s")
                && reveals_answer("2", "2")
                && reveals_answer("moved: 2.", "2")
        );
        assert!(
            !reveals_answer("C2 reads", "2")
                && !reveals_answer("2.5 s", "2")
                && !reveals_answer("12 s", "2 s")
                && !reveals_answer("", "")
        );
    }
}
