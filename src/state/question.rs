//! What Explore shows around the run: its question, its chart, and where the run has come from. All
//! of that is in the page's link. `explore::asking` opens a question, and moves its controls.
//! `explore::own_simulation` leads out of it, and back.

use super::{Changed, PageState};
use link::QUESTION_KEY;

pub use questions::Question;

/// In a link, it names the question that the user has left for their own simulation.
pub(super) const FROM_KEY: &str = "explore.from";

/// What a page does while it has a question. These are pointers, so that a figure, which has no
/// question, does not download that code.
#[derive(Clone, Copy)]
pub(super) struct Handlers {
    /// Checks a changed run against its question.
    pub after_input: fn(&mut PageState),
    pub start_over: fn(&mut PageState, &'static Question),
}

/// What a link says about Explore.
pub struct Asked {
    pub(super) exploring: Exploring,
    pub(super) handlers: Handlers,
}

/// What a question has to do with the run.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Relation {
    #[default]
    Open,
    /// A link has named it with a run to which it does not apply. Only its chart is shown.
    Charted,
    /// The run is the user's own simulation, which has come from it.
    Left,
}

/// It is replaced as a whole when another run opens, and Undo brings it back as a whole.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Exploring {
    pub question: Option<&'static Question>,
    pub relation: Relation,
    /// The key of the question's setting that its chart varies. Empty for the first one.
    pub charted_key: &'static str,
    /// The link's other parameters for Explore, and those of an estimate that gave the run its sizes.
    pub parameters: Vec<(String, String)>,
}

impl Exploring {
    pub fn question_if(&self, relations: &[Relation]) -> Option<&'static Question> {
        self.question.filter(|_| relations.contains(&self.relation))
    }

    pub fn link_parameters(&self) -> Vec<(String, String)> {
        let of_question = self.question.map(|question| {
            let key = if self.relation == Relation::Left { FROM_KEY } else { QUESTION_KEY };
            let chart = question.charted_settings().skip(1).find(|it| it.key == self.charted_key);
            (key.into(), chart.map_or(question.name.into(), |it| question.chart_name(it)))
        });
        of_question.into_iter().chain(self.parameters.iter().cloned()).collect()
    }
}

impl PageState {
    /// `None` while a lesson is shown: all of it returns when that ends.
    pub(super) fn exploring(&self) -> Option<&Exploring> {
        self.lesson.place.is_none().then_some(&self.exploring)
    }

    /// The open question.
    pub fn question(&self) -> Option<&'static Question> {
        self.exploring()?.question_if(&[Relation::Open])
    }

    /// The question whose chart is shown.
    pub fn charted_question(&self) -> Option<&'static Question> {
        self.exploring()?.question_if(&[Relation::Open, Relation::Charted])
    }

    /// The open question, or the one from which the user's own simulation has come.
    pub fn latest_question(&self) -> Option<&'static Question> {
        self.exploring()?.question
    }

    /// The value of one of `Exploring::parameters`.
    pub(super) fn parameter(&self, key: &str) -> Option<&str> {
        let (_, value) = self.exploring.parameters.iter().find(|(known, _)| known == key)?;
        Some(value)
    }

    pub(super) fn set_parameter(&mut self, key: &str, value: &str) {
        self.exploring.parameters.retain(|(known, _)| known != key);
        self.exploring.parameters.push((key.into(), value.into()));
        self.changes.add(&[Changed::Results, Changed::Link]);
    }

    /// Leads back to the question as it opens. Any other run only loses its actions.
    pub fn start_over(&mut self) {
        match self.question().zip(self.question_handlers) {
            Some((question, handlers)) => (handlers.start_over)(self, question),
            None => self.remove_actions(),
        }
    }

    /// Makes way for a run that has nothing to do with any question, in the usual picture.
    pub(super) fn forget_question(&mut self) {
        if self.latest_question().is_some() {
            self.chosen_parts = self.run().first_parts();
        }
        self.exploring = Exploring::default();
    }

    /// Whether the open question plays by itself.
    pub(super) fn has_moving_question(&self) -> bool {
        self.question().is_some_and(|question| question.run.play)
            && self.environment.allows_motion()
    }
}
