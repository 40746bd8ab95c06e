//! What painters and the pointer need of a run.

use crate::{Drawn, NameGroup, Overlay, Part, Parts, View};
use draw::scene::{Scene, Subject, Token};
use sim::Micros;

/// The main picture, and the gestures in it.
pub trait Pictures {
    fn scene(&mut self, view: &View) -> Scene;
    /// What an author has changed in the picture.
    fn overlay(&self) -> &Overlay;
    /// What an author can name in this run.
    fn name_groups(&self) -> Vec<NameGroup>;
    /// See `Subjects::SHOP_WORDS`.
    fn shop_words(&self) -> &'static [&'static str];
    /// Whether an author can choose plain things in place of the shop's.
    fn has_shop(&self) -> bool {
        !self.shop_words().is_empty()
    }
    fn describe(&self) -> String;
    /// Optional parts of the picture.
    fn parts(&self) -> &'static [Part];
    fn first_parts(&self) -> Parts;
    fn gesture(&self, view: &View, point: (f32, f32)) -> Option<crate::Gesture>;
    fn stroke(&self, view: &View, from: (f32, f32), to: (f32, f32)) -> Result<Drawn, &'static str>;
    fn stroke_hint(&self) -> &'static str;
}

/// The second picture. [`Diagram`](crate::Diagram) explains its texts, which are empty without one.
pub trait DiagramAccess {
    /// Whether the explainer has a second picture with the current settings, now or later in the
    /// run.
    fn has_diagram(&self) -> bool;
    fn diagram(&self, view: &View) -> Option<Scene>;
    /// The second picture where the first is not shown, and so with the author's note.
    fn diagram_alone(&self, view: &View) -> Option<Scene>;
    fn diagram_placeholder(&self) -> &'static str;
    fn diagram_description(&self) -> &'static str;
    fn diagram_caption(&self, parts: &[&str]) -> Option<(&'static str, &'static str)>;
    fn is_diagram_below(&self) -> bool;
    /// Whether the second picture stays away until the reader follows something.
    fn is_diagram_hidden(&self) -> bool;
}

/// The things that the reader can point at and follow.
pub trait SubjectAccess {
    fn parse_subject(&self, word: &str) -> Option<Subject>;
    fn subject_name(&self, subject: Subject) -> Option<String>;
    fn subject_colour(&self, subject: Subject) -> Option<Token>;
    fn subject_state(&self, subject: Subject) -> Option<String>;
    /// The timestamped state changes of `subject` during the run.
    fn state_history(&self, subject: Subject) -> Vec<(Micros, String)>;
    /// Describes `subject` for screen readers.
    fn describe_subject(&self, subject: Subject) -> Option<String>;
    fn followable(&self) -> Vec<Subject>;
    fn followed(&self) -> Option<Subject>;
    fn set_follow(&mut self, subject: Option<Subject>);
}
