//! A student's answers to homework. They are in the store of the user's work, which all tabs share,
//! and the student finally saves them as a file to hand in, a `HandIn`.

use super::save;
use crate::exam::hand_in::{ENDING, HandIn, Reply};
use crate::exam::name::Name;
use crate::exam::{Exam, question_id};
use crate::web::dom::bind::body;
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::state::work::{change_work, with_work, with_work_untracked};
use crate::web::widgets::exercise::Question;
use crate::web::widgets::typed_answer::UNSETTLED;
use crate::work::Id;
use leptos::prelude::*;
use practice::Answer;
use std::sync::Arc;

const NOT_SAVED: &str =
    "Not saved yet: an answer is unclear. Choose what you mean, correct it, or delete it.";

/// A question with one student's random numbers, or the reason why there is none. A teacher's own
/// exercise may fail with some numbers, and the student can then still answer the other questions.
pub type Drawn = Result<Arc<Question>, String>;

/// A student, and the item with their answers.
#[derive(Clone, PartialEq)]
pub struct Student {
    pub name: Name,
    pub id: Id,
}

/// One reply for each question. A stored answer is kept if its question is still the same.
fn replies(stored: &HandIn, questions: &[Drawn]) -> Vec<Reply> {
    let reply = |(index, drawn): (usize, &Drawn)| {
        let Ok(Question { exercise, entry, variant }) = drawn.as_deref() else {
            return Reply { question: "failed".into(), answer: None };
        };
        if let Some(stored) = stored.replies.get(index)
            && question_id::matches(&stored.question, exercise, variant)
            && stored.answer.is_some()
        {
            return stored.clone();
        }
        Reply { question: question_id::of(exercise, entry.meta, variant), answer: None }
    };
    questions.iter().enumerate().map(reply).collect()
}

/// A student's homework in progress.
#[derive(Clone, Copy)]
pub struct Work {
    pub id: Id,
    /// With the answers from all tabs.
    pub hand_in: Memo<HandIn>,
    /// The message about the latest press of the save button.
    status: State<String>,
    /// The replies in the file that this page has saved last.
    saved_replies: State<Option<Vec<Reply>>>,
}

impl Work {
    pub fn resume(exam: &Exam, student: Student, questions: Vec<Drawn>) -> Work {
        let Student { name, id } = student;
        let homework = exam.homework();
        let hand_in = Memo::new(move |_| {
            let stored = HandIn::read(&with_work(|store| store.body(id))).unwrap_or_default();
            let replies = replies(&stored, &questions);
            HandIn { name: name.clone(), homework: homework.clone(), replies, ..stored }
        });
        if with_work_untracked(|store| store.get(id).is_none()) {
            let blank = hand_in.get_untracked().write();
            change_work(|store| store.save(id, "", &blank));
        }
        Work { id, hand_in, status: State::new(String::new()), saved_replies: State::new(None) }
    }

    pub fn given(self, index: usize) -> Option<Answer> {
        self.hand_in.try_get()?.replies.get(index)?.answer
    }

    pub fn answer(self, index: usize, answer: Option<Answer>) {
        let Some(shown) = self.hand_in.try_get_untracked() else { return };
        let mut changed = HandIn { saved_s: browser::clock_s(), ..shown.clone() };
        if let Some(reply) = changed.replies.get_mut(index)
            && reply.answer != answer
        {
            reply.answer = answer;
            change_work(|store| store.save(self.id, &shown.write(), &changed.write()));
        }
    }

    /// Whether this page has started a download of the answers as they are now.
    pub fn is_handed_in(self) -> bool {
        self.saved_replies.get() == Some(self.hand_in.get().replies)
    }

    /// The message below the save button; empty until that is pressed.
    pub fn status(self) -> String {
        let replies = self.hand_in.get().replies;
        if self.saved_replies.get().is_some_and(|saved| saved != replies) {
            return "You have changed an answer. Save the file again.".into();
        }
        self.status.get()
    }

    /// Saves the file to hand in. If a typed answer is unclear, this moves the focus there instead.
    pub fn save(self, title: &str) {
        if let Some(unsettled) = body().select(UNSETTLED) {
            self.saved_replies.set(None);
            self.status.set(NOT_SAVED.into());
            if let Some(field) = unsettled.element() {
                field.scroll_into_view();
            }
            return unsettled.focus();
        }
        let hand_in = HandIn { saved_s: browser::clock_s(), ..self.hand_in.get_untracked() };
        let title = format!("{} {title}", hand_in.name.as_str());
        self.status.set(save(&title, ENDING, "text/plain", hand_in.write().as_bytes()));
        self.saved_replies.set(Some(hand_in.replies));
        change_work(|store| store.note_download(|id| id == self.id));
    }
}
