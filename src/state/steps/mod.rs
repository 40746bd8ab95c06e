//! What lessons, articles, slides and authors' figures do with a *step*: a run with a text. These
//! are functions on a [`PageState`](super::PageState), which itself calls them only through
//! `step_commands`.

pub mod attempt;
pub mod described;
pub mod feedback;
pub mod figure;
pub mod navigation;
pub mod onward;
pub mod order;
pub mod playing;
pub mod pressing;
pub mod run_on;
pub mod walkthrough;
