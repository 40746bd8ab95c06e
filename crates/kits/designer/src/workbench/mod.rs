//! A workbench for one design: its run, its picture, and the controls that change its text. Any
//! explainer that lets its reader build a design keeps the text in its `Data` and a [`Run`] in its
//! world, and passes these calls on:
//!
//! - `new` to [`Run::new`]. A `Brief` fixes load, hardware, faults and goals, and locks their
//!   controls.
//! - `act`, `advance`, `settled`, `events`, `action_buttons`, `name` and so on to the methods of
//!   [`Run`] with these names. Its subjects have the [`KINDS`].
//! - `scene` to [`scene`], or to [`draw()`] for a part of a picture.
//! - `Workbench::form` to [`status`], [`overview`] and [`board`].
//! - `Workbench::dropped` to [`dropped`].
//! - `Workbench::command` to [`command`], if it [`owns`] the command. Store [`Change::text`].
//! - `Strokes` to [`gesture`], [`stroke`] and [`HINT`].
//! - `Calculator::page` to [`page`].

mod actions;
mod arranging;
mod caveats;
mod checks;
mod commands;
mod controls;
mod notes;
mod palette;
mod picture;
mod placing;
mod remarks;
mod run;
mod status;

pub use actions::Action;
pub use caveats::losses;
pub use commands::{Change, command, owns};
pub use controls::{board, overview};
pub use notes::page;
pub use picture::{HINT, Shown, draw, dropped, gesture, scene, stroke};
pub use run::{KINDS, LATEST, Run, SubjectKind, part_subject, request_subject, with_rate};
pub use status::{status, verdict};

/// The text of a design that has only its clients.
pub const NOTHING: &str = "design 2\nusers: clients\n";
