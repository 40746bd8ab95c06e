//! The guess that an article offers under a figure. It is about a change of the run, so the figure
//! and the prose can be whole without giving it away.

use super::markdown::option;
use super::own::MOST_CHOICES;
use super::properties::key_and_rest;
use super::{StepMetadata, nearest};
use crate::Readout;

pub struct Variation<'a> {
    /// Settings and actions, as in a task's solution.
    pub moves: Vec<String>,
    pub question: &'a str,
    /// The key of the readout that is the answer.
    pub readout: &'a str,
    /// Each answer with the value for which it stands.
    pub options: Vec<(&'a str, f64)>,
    /// Says why, with the numbers of the changed run.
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
        let (moves, question) =
            key_and_rest(guess).filter(|(_, question)| !question.is_empty()).ok_or(HOW_TO_ASK)?;
        let (readout, options) = key_and_rest(guess_from).ok_or(HOW_TO_ANSWER)?;
        let options: Option<Vec<_>> = options.split('|').map(|text| option(text.trim())).collect();
        let options =
            options.filter(|all| (2..=MOST_CHOICES).contains(&all.len())).ok_or(HOW_TO_ANSWER)?;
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
