//! The state that the components of one question share.

use super::Question;
use crate::markup::Words;
use crate::web::dom::signal::State;
use explainer::Player;
use leptos::prelude::*;
use practice::Answer;
use std::sync::Arc;

#[derive(Clone, Copy)]
pub enum Marking {
    AtOnce { is_marked: State<bool> },
    Later,
}

#[derive(Clone, Copy)]
pub struct Answering {
    question: StoredValue<Arc<Question>>,
    /// The run whose things give the words their colours.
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
        // A key has the colour of its server, so the solved run's colours could give the answer
        // away.
        let run = StoredValue::new_local(
            question.variant.before.as_ref().and_then(|run| run.open(question.entry).ok()),
        );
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
        self.run.with_value(|run| Words { readouts: &[], run: run.as_deref() }.line(text).written())
    }

    pub fn has_still(self) -> bool {
        self.run.with_value(Option::is_some)
    }

    pub fn is_homework(self) -> bool {
        matches!(self.marking, Marking::Later)
    }

    pub fn is_marked(self) -> bool {
        matches!(self.marking, Marking::AtOnce { is_marked } if is_marked.get())
    }

    /// `None`: the reader gives no answer.
    pub fn give(self, answer: Option<Answer>) {
        if !self.is_marked() {
            self.given.set(answer);
        }
        self.on_answer.try_run(answer);
    }
}
