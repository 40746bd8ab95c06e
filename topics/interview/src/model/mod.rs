//! A system design interview that a program can judge.
//!
//! The problem: practising such an interview alone gives no feedback. Here the reader picks a
//! [`problem`], asks [`question`]s from a menu to learn its requirements ([`facts`]), makes
//! [`estimates`], takes three [`decisions`], builds a design, and predicts how it breaks
//! ([`trial`]). The design really runs, in the engine of the crate `designer`, so the [`report`]
//! compares it with its [`goals`] and not with a model answer.
//!
//! Invariants:
//!
//! - All that the reader has done is in a [`record`], which fits into a link. The report is
//!   computed from that alone.
//! - The requirements follow from the problem and the variant's number, whether the reader asks for
//!   them or not.
//! - What the reader does after the page has shown the answer is marked as late.
//!
//! Unlike in a real interview, questions come from a menu and answers from short lists, and nothing
//! judges how the reader talks.

pub mod advice;
pub mod decisions;
pub mod estimates;
pub mod facts;
pub mod goals;
pub mod problem;
pub mod question;
pub mod record;
pub mod reference;
pub mod report;
pub mod trial;
pub mod versions;

/// The one of `all` that has this key, or a message that lists the keys.
pub(crate) fn named<T: Copy>(
    key: &str,
    all: &[T],
    key_of: fn(T) -> &'static str,
) -> Result<T, String> {
    if let Some(found) = all.iter().find(|value| key_of(**value) == key) {
        return Ok(*found);
    }
    let keys: Vec<_> = all.iter().map(|value| key_of(*value)).collect();
    Err(format!("write one of {}", keys.join(", ")))
}
