//! Converts what users have stored into today's formats. Each reader calls its function here once,
//! so that no other code has to know how the versions of a format differ.
//!
//! | stored | function | sample |
//! | --- | --- | --- |
//! | link | [`links::read`] | each topic's `tests/released_links.txt` |
//! | lesson | [`lessons::upgraded`] | `tests/samples/lesson-format-1.md` |
//! | exam | [`exams::upgraded`] | `tests/samples/hand-ins-1.0.0.txt` and `exam-*.txt` |
//!
//! Designs and interviews keep their text, because their owners go on editing it. Their version
//! becomes a set of named rules instead, in `model::versions` of the crates `designer` and
//! `interview`. The web app's `work::migration` converts browser storage.

pub mod exams;
pub mod lessons;
pub mod links;
pub(crate) mod step_order;
