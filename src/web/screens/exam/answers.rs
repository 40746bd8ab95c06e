//! A student's answers to homework, which the browser keeps until they are saved as a file.

use super::save;
use crate::exam::hand_in::{ENDING, HandIn, Reply};
use crate::exam::name::Name;
use crate::exam::{Exam, question_id};
use crate::web::dom::bind::body;
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::state::homework::{store, stored};
use crate::web::widgets::exercise::Question;
use crate::web::widgets::typed_answer::UNSETTLED;
use practice::Answer;
use std::sync::Arc;

const NOT_SAVED: &str =
    "Not saved yet: an answer is unclear. Choose what you mean, correct it, or delete it.";

/// A teacher's own exercise may fail with one student's numbers. That student can still answer the
/// others.
pub type Drawn = Result<Arc<Question>, String>;

/// The stored answers to those questions that are still the same.
fn resumed(exam: &Exam, name: Name, questions: &[Drawn]) -> HandIn {
    let earlier = stored(&exam.code(), &name).unwrap_or_default();
    let reply = |(index, drawn): (usize, &Drawn)| {
        let Ok(Question { exercise, entry, variant }) = drawn.as_deref() else {
            return Reply { question: "failed".into(), answer: None };
        };
        let same = earlier
            .replies
            .get(index)
            .filter(|reply| question_id::matches(&reply.question, exercise, variant));
        let answered = same.filter(|reply| reply.answer.is_some()).cloned();
        answered.unwrap_or_else(|| Reply {
            question: question_id::of(exercise, entry.meta, variant),
            answer: None,
        })
    };
    let replies = questions.iter().enumerate().map(reply).collect();
    HandIn { name, homework: exam.homework(), saved_s: earlier.saved_s, replies }
}

#[derive(Clone, Copy)]
pub struct Work {
    pub hand_in: State<HandIn>,
    pub is_kept: State<bool>,
    /// What has become of the file; empty until it is saved.
    pub status: State<String>,
}

impl Work {
    pub fn resume(exam: &Exam, name: Name, questions: &[Drawn]) -> Work {
        let hand_in = resumed(exam, name, questions);
        Work {
            is_kept: State::new(store(&hand_in)),
            hand_in: State::new(hand_in),
            status: State::new(String::new()),
        }
    }

    pub fn answer(self, index: usize, answer: Option<Answer>) {
        let mut hand_in = HandIn { saved_s: browser::clock_s(), ..self.hand_in.get_untracked() };
        let Some(reply) = hand_in.replies.get_mut(index).filter(|reply| reply.answer != answer)
        else {
            return;
        };
        reply.answer = answer;
        self.is_kept.set(store(&with_answers_of_other_tabs(&hand_in, index)));
        self.hand_in.set(hand_in);
        if !self.status.get_untracked().is_empty() {
            self.status.set("You have changed an answer. Save the file again.".into());
        }
    }

    pub fn save(self, title: &str) {
        if let Some(unsettled) = body().try_find(UNSETTLED) {
            self.status.set(NOT_SAVED.into());
            if let Some(field) = unsettled.element() {
                field.scroll_into_view();
            }
            return unsettled.focus();
        }
        let hand_in = HandIn { saved_s: browser::clock_s(), ..self.hand_in.get_untracked() };
        let title = format!("{} {title}", hand_in.name.as_str());
        self.status.set(save(&title, ENDING, "text/plain", hand_in.write().as_bytes()));
    }
}

/// What to store after one answer has changed.
fn with_answers_of_other_tabs(hand_in: &HandIn, changed: usize) -> HandIn {
    let mut merged = hand_in.clone();
    let kept = stored(&hand_in.code(), &hand_in.name).unwrap_or_default();
    for (index, (reply, kept)) in merged.replies.iter_mut().zip(kept.replies).enumerate() {
        if index != changed && kept.answer.is_some() {
            *reply = kept;
        }
    }
    merged
}
