//! The traits of a [`Player`](super::Player) through which the page edits the user's own input: a
//! calculator's text, imported data, and a topic's form.

use crate::form::{Command, Effect, Form};
use crate::page::{KnownName, KnownNumber, Worksheet};
use crate::{Imported, Measured, Note, Page, Probe, Slider, Table, View};
use link::Complaint;

/// Undo or redo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryDirection {
    Back,
    Forward,
}

/// A calculator's text and measurements. Other explainers have an empty text.
pub trait Editor {
    /// The label of the explainer's editable text. Empty: the explainer has no such text.
    fn text_label(&self) -> &'static str;
    /// The name of the URL parameter that holds the user's own text.
    fn text_link_key(&self) -> &'static str;
    /// The editable text with the result of each line.
    fn annotated_text(&self) -> Page;
    /// The complete note on a line of the editable text, including the steps of the line's
    /// calculation.
    fn line_details(&self, line: usize) -> Option<Note>;
    /// Replaces the editable text with `text` and restarts the run.
    fn set_text(&mut self, text: &str);
    /// See `Calculator::is_collapsed`. The next three are methods of that trait, too.
    fn is_text_collapsed(&self) -> bool;
    fn worksheet(&self) -> Option<Worksheet>;
    fn known_numbers(&self) -> Vec<KnownNumber>;
    fn known_names(&self, line: usize) -> Vec<KnownName>;
    /// `None` if the explainer has no `Sliders`. The next two are methods of that trait, too.
    fn sliders(&self) -> Option<Vec<Slider>>;
    fn slider_values(&self, nth: usize) -> Vec<String>;
    fn text_with_slider_at(&self, nth: usize, value: &str) -> Result<String, String>;
    /// Spends a few milliseconds refining sampled results. Returns `false` if sampling was already
    /// complete.
    fn refine(&mut self) -> bool;
    /// The results as a table, for export.
    fn table(&self) -> Option<Table>;
    /// The benchmarks that the page can run on the user's machine.
    fn probes(&self) -> &'static [Probe];
    fn store_measurement(&mut self, key: &str, found: Measured);
}

/// The data that the user has imported.
pub trait DataAccess {
    /// Whether the topic can import any format.
    fn takes_data(&self) -> bool;
    /// Applies data that the user pasted or dropped. Returns complaints about any unusable parts.
    fn use_imported_data(&mut self, imported: Imported) -> Vec<Complaint>;
    /// A message saying which of the user's data is too large for a link. `None` if everything
    /// fits.
    fn data_missing_from_link(&self) -> Option<String>;
    fn has_own_data(&self) -> bool;
    /// See `OwnData::PLAYS_AT_ONCE`.
    fn data_plays_at_once(&self) -> bool;
}

/// The explainer's form, if it has a `Workbench`.
pub trait WorkbenchAccess {
    /// The label of the form's tab. Empty: the explainer has no form.
    fn form_label(&self) -> &'static str;
    fn form(&self) -> Option<Form>;
    /// Carries a command out, or says why that is impossible.
    fn command(&mut self, command: &Command) -> Result<Effect, String>;
    /// Like `command`, but leaves the new run to `Timeline::work`.
    fn begin_command(&mut self, command: &Command) -> Result<Effect, String>;
    /// See `Workbench::dropped`.
    fn command_for_drop(&self, view: &View, key: &str, point: (f32, f32)) -> Option<Command>;
}
