//! A “what if” question that an article asks under a step's figure. It is about a changed run, so
//! the figure and the prose can explain the step's own run in full without giving the answer away.
//!
//! ```text
//! - Guess: `w=1` How many copies are left?
//! - Guess from: `copies` none `0` | 2
//! - Guess reply: With one acknowledgement, {copies} are left.
//! ```

use super::markdown::option;
use super::own::MOST_CHOICES;
use super::properties::key_and_rest;
use super::{StepMetadata, nearest};
use explainer::Readout;

pub struct Variation<'a> {
    /// The changes to the step's run: settings such as `w=1`, and actions.
    pub moves: Vec<String>,
    pub question: &'a str,
    /// The key of the readout that is the answer.
    pub readout: &'a str,
    /// Each answer's label, and the value that it predicts for the readout.
    pub options: Vec<(&'a str, f64)>,
    /// Explains the answer, with the numbers of the changed run.
    pub reply: &'a str,
}

impl<'a> Variation<'a> {
    /// `None` if the step offers no guess.
    pub fn read(metadata: &'a StepMetadata) -> Result<Option<Variation<'a>>, &'static str> {
        const HOW_TO_ASK: &str =
            "write the change and the question, as in “Guess: `w=1` How many copies are left?”";
        const HOW_TO_ANSWER: &str =
            "write a readout and two to four answers, as in “Guess from: `copies` none `0` | 2”";
        let StepMetadata { guess, guess_from, guess_reply: reply, .. } = metadata;
        if guess.is_empty() && guess_from.is_empty() && reply.is_empty() {
            return Ok(None);
        }

        let (moves, question) = key_and_rest(guess).ok_or(HOW_TO_ASK)?;
        if question.is_empty() {
            return Err(HOW_TO_ASK);
        }

        let (readout, answers) = key_and_rest(guess_from).ok_or(HOW_TO_ANSWER)?;
        let mut options = Vec::new();
        for answer in answers.split('|') {
            options.push(option(answer.trim()).ok_or(HOW_TO_ANSWER)?);
        }
        if !(2..=MOST_CHOICES).contains(&options.len()) {
            return Err(HOW_TO_ANSWER);
        }

        if reply.is_empty() {
            return Err("add a line “Guess reply:” that says why");
        }
        Ok(Some(Variation {
            moves: moves.split('&').map(String::from).collect(),
            question,
            readout,
            options,
            reply,
        }))
    }

    /// The index of the right answer. `readouts` are those at the end of the changed run.
    pub fn right(&self, readouts: &[Readout]) -> Option<usize> {
        let value = readouts.iter().find(|readout| readout.key == self.readout)?.value?;
        nearest(self.options.iter().map(|(_, value)| *value), value)
    }
}
