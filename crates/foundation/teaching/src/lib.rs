//! The words around a simulation: lessons, articles' prose, handouts and authors' figures.
//!
//! All of it uses a topic only through `explainer`'s [`Entry`](explainer::Entry) and
//! [`Player`](explainer::Player). No topic depends on this crate, so a change here compiles none.
//!
//! | module | job |
//! | --- | --- |
//! | [`lesson`] | reads, checks and writes lessons, and keeps the built-in ones |
//! | [`prose`] | the markup of their texts |
//! | [`algorithm`] | an algorithm's rules beside its picture |
//! | [`fact`], [`ending`] | the result that a step shows, and when it is final |
//! | [`figure`] | a figure that an author puts together |
//! | [`handout`], [`snapshots`], [`description`] | still pictures of a step, and their text |
//! | [`formats`] | converts the links, lessons and exams that earlier releases have stored |

pub mod algorithm;
pub mod description;
pub mod ending;
pub mod fact;
pub mod figure;
pub mod formats;
pub mod handout;
pub mod lesson;
pub mod prose;
pub mod snapshots;

pub use lesson::library::lessons_of;
pub use lesson::{Fact, Lesson, Picture, Predict, Step, StepName};
