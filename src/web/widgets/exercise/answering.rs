//! The state that the components of one question of an exercise share.

use super::Question;
use crate::markup::Words;
use crate::web::dom::signal::State;
use explainer::Player;
use leptos::prelude::*;
use practice::Answer;
use std::sync::Arc;

/// When the reader learns whether their answer is right: at once in practice, later for homework.
#[derive(Clone, Copy)]
pub enum Marking {
    AtOnce { is_marked: State<bool> },
    Later,
}

#[derive(Clone, Copy)]
pub struct Answering {
    question: StoredValue<Arc<Question>>,
    /// The run before the answer. Names in the text take the colours of their objects in it.
    run: StoredValue<Option<Box<dyn Player>>, LocalStorage>,
    /// The answer that counts.
    pub given: State<Option<Answer>>,
    marking: Marking,
    on_answer: Callback<Option<Answer>>,
}

impl Answering {
    pub fn new(
        question: Arc<Question>,
        marking: Marking,
        given: Option<Answer>,
        on_answer: Callback<Option<Answer>>,
    ) -> Answering {
        // This is not the solved run, whose colours could give the answer away: a key has the
        // colour of its server, for example.
        let before = question.variant.before.as_ref();
        let run = StoredValue::new_local(before.and_then(|run| run.open(question.entry).ok()));
        Answering {
            question: StoredValue::new(question),
            run,
            given: State::new(given),
            marking,
            on_answer,
        }
    }

    /// Call it in the body of a component: a field may still send `blur` after its card is
    /// disposed.
    pub fn question(self) -> Arc<Question> {
        self.question.get_value()
    }

    /// One line of the exercise's text. Whatever its author wrote is escaped.
    pub fn html_of(self, text: &str) -> String {
        self.run.with_value(|run| {
            Words { readouts: &[], run: run.as_deref().map(|run| run as _) }.line(text).written()
        })
    }

    /// Whether there is a picture to show before the answer.
    pub fn has_still(self) -> bool {
        self.run.with_value(Option::is_some)
    }

    pub fn is_homework(self) -> bool {
        matches!(self.marking, Marking::Later)
    }

    pub fn is_marked(self) -> bool {
        matches!(self.marking, Marking::AtOnce { is_marked } if is_marked.get())
    }

    /// Reports an answer, or `None` for no answer. After marking, it no longer changes `given`.
    pub fn give(self, answer: Option<Answer>) {
        if !self.is_marked() {
            self.given.set(answer);
        }
        self.on_answer.try_run(answer);
    }
}
