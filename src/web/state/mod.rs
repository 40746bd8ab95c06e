//! Connects `crate::state::PageState`, which knows nothing of the browser, to Leptos, canvases,
//! timers and workers. Components reach it through a `PageContext`.
//!
//! This layer also has the state that outlives a screen, such as the user's work.

pub mod arrival;
pub mod bookmark;
mod context;
mod description;
pub mod explored;
pub mod finding;
mod frames;
mod layout;
mod notify;
mod opening;
mod page;
mod pictures;
pub mod progress;
pub mod received;
pub mod reload;
mod run;
mod status;
mod studies;
pub mod way_back;
pub mod work;
mod worker_painting;

pub use crate::state::Tab;
pub use crate::state::{
    Answer, Host, Leaf, Leftover, NextAction, OpenedLink, OwnLesson, PageState, Phase, Place,
    SPEEDS, Side,
};
pub use crate::web::paint::panes::PaneKind;
pub use context::{provide_page, use_page};
pub use finding::FoundSetting;
pub use layout::Dialog;
pub use opening::{environment, open_link, open_step};
pub use page::PageContext;
pub use pictures::{Click, PaneHandle, Pointed};
