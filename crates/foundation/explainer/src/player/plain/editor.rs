//! The trait of a [`PlainPlayer`](crate::PlainPlayer) through which the page edits the user's own
//! input, such as a calculator's text.

use crate::page::Worksheet;
use crate::{Note, Page};

/// The user's own input. An explainer without a `Calculator` has an empty text.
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
    /// See `Calculator::is_collapsed`. The next one is a method of that trait, too.
    fn is_text_collapsed(&self) -> bool;
    fn worksheet(&self) -> Option<Worksheet>;
    /// Spends a few milliseconds refining sampled results, or those of a form. Returns `false` if
    /// they were already complete.
    fn refine(&mut self) -> bool;
    /// A message saying which of the user's data is too large for a link. `None` if everything
    /// fits.
    fn data_missing_from_link(&self) -> Option<String>;
    fn has_own_data(&self) -> bool;
}
