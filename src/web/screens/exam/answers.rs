//! A student's answers to homework. The browser stores them while the student works, and the
//! student finally saves them as a file to hand in, a `HandIn`.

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

/// A question with one student's random numbers, or the reason why there is none. A teacher's own
/// exercise may fail with some numbers, and the student can then still answer the other questions.
pub type Drawn = Result<Arc<Question>, String>;

/// One reply for each question. A stored answer is kept if its question is still the same.
fn resumed(exam: &Exam, name: Name, questions: &[Drawn]) -> HandIn {
    let earlier = stored(&exam.code(), &name).unwrap_or_default();
    let reply = |(index, drawn): (usize, &Drawn)| {
        let Ok(Question { exercise, entry, variant }) = drawn.as_deref() else {
            return Reply { question: "failed".into(), answer: None };
        };
        if let Some(stored) = earlier.replies.get(index)
            && question_id::matches(&stored.question, exercise, variant)
            && stored.answer.is_some()
        {
            return stored.clone();
        }
        Reply { question: question_id::of(exercise, entry.meta, variant), answer: None }
    };
    let replies = questions.iter().enumerate().map(reply).collect();
    HandIn { name, homework: exam.homework(), saved_s: earlier.saved_s, replies }
}

/// A student's homework in progress.
#[derive(Clone, Copy)]
pub struct Work {
    pub hand_in: State<HandIn>,
    /// Whether the browser has stored the latest answers.
    pub is_kept: State<bool>,
    /// The message below the save button; empty until that is pressed.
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
        let Some(reply) = hand_in.replies.get_mut(index) else { return };
        if reply.answer == answer {
            return;
        }
        reply.answer = answer;
        self.is_kept.set(store(&with_answers_of_other_tabs(&hand_in, index)));
        self.hand_in.set(hand_in);
        if !self.status.get_untracked().is_empty() {
            self.status.set("You have changed an answer. Save the file again.".into());
        }
    }

    /// Saves the file to hand in. If a typed answer is unclear, this moves the focus there instead.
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

/// What to store after the answer at the index `changed` has changed. For all other questions a
/// stored answer wins, because the student may have given it in another tab.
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
