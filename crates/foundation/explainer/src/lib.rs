//! The interface between a topic and the web page. Start with the traits in [`contract`]. This
//! crate also has the code that all topics share: settings, playback of simulations, and lessons.

mod action;
pub mod contract;
pub mod csv;
pub mod description;
pub mod extras;
pub mod fact;
pub mod faults;
pub mod figure;
pub mod form;
pub mod handout;
mod impossible;
mod keys;
pub mod lesson;
pub mod link_parsers;
pub mod listing;
pub mod map;
mod meta;
pub mod optional;
mod outcome;
pub mod overlay;
pub mod own_data;
pub mod page;
mod parts;
pub mod pasted;
pub mod player;
pub mod prose;
mod registration;
pub mod report;
pub mod revision;
pub mod session;
pub mod settings;
pub mod snapshots;
pub mod summary;
pub mod sweep;
mod typing;
pub mod view;
pub mod words;

pub use action::{ActionButton, LinkAction, TextAction};
pub use contract::{Actions, Drawing, Explainer, Readouts, Simulation, Subjects};
pub use form::Workbench;
pub use lesson::{Fact, Guess, Lesson, Picture, Predict, Step};
pub use meta::{AGREES_WITH, Meta, Related, RelatedLink, SharedInput, Source};
pub use optional::{
    Calculator, Diagram, Drawn, Gesture, Probes, Run, Sliders, Strokes, Studies, Study,
};
pub use outcome::{Check, Event, Readout, Tone, Verdict};
pub use overlay::{NameGroup, Names, Overlay, ShortNames};
pub use own_data::{
    Choice, Fit, Import, ImportAnalysis, Imported, Interpretation, OwnData, Pick, Typed,
};
pub use page::{Kernel, Measured, Note, Page, ParseError, Piece, Probe, Slider, Table};
pub use parts::{OptionalPart, Part, Parts};
pub use player::Player;
pub use registration::*;
pub use revision::Correction;
pub use session::Session;
pub use settings::{
    Assignment, Kind, Measure, Millis, Percent, RealDefaults, RealName, Seconds, SettingRules,
    SettingSpec, SettingsSchema,
};
pub use sim::decimal::grouped;
pub use summary::{KeyResult, Ranked};
pub use typing::{Edit, TextField};
pub use view::{Camera, Drag, Gutters, View};
