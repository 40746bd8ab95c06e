//! The question that Explore asks about the run. `explore::asking` opens one, and moves its
//! controls.

use super::PageState;
use link::QUESTION_KEY;

pub use questions::Question;

/// A question, and the setting that its chart varies.
#[derive(Clone, Copy)]
pub struct Asked {
    pub question: &'static Question,
    /// Empty for the first one.
    pub charted_key: &'static str,
}

impl PageState {
    /// The open question. `None` while a lesson is shown: the question returns when it ends.
    pub fn question(&self) -> Option<&'static Question> {
        if self.lesson.place.is_none() { self.question } else { None }
    }

    /// The open question and its chart, as a parameter of a link.
    pub(super) fn question_parameter(&self) -> Option<(String, String)> {
        let question = self.question()?;
        let other_chart = question.charted_settings().skip(1).find(|it| it.key == self.charted_key);
        let value = other_chart.map_or(question.name.into(), |it| question.chart_name(it));
        Some((QUESTION_KEY.into(), value))
    }

    /// Makes the run the user's own simulation, in the usual picture.
    pub(super) fn leave_question(&mut self) {
        if self.question().is_some() {
            self.question = None;
            self.chosen_parts = self.run().first_parts();
        }
    }

    /// Whether the open question plays by itself.
    pub(super) fn has_moving_question(&self) -> bool {
        self.question().is_some_and(|question| question.run.play)
            && self.environment.allows_motion()
    }
}
