//! The traits of a [`PlainPlayer`](crate::PlainPlayer) through which the page draws a run, and lets the user
//! point at the objects in it.

use crate::{Drawn, Overlay, Part, Parts, View};
use draw::scene::{Scene, Subject, Token};

/// The main picture, and the gestures in it.
pub trait Pictures {
    /// Draws the frame for the current time.
    fn scene(&mut self, view: &View) -> Scene;
    /// What an author has changed in the picture.
    fn overlay(&self) -> &Overlay;
    /// A text alternative to the picture, for screen readers.
    fn describe(&self) -> String;
    /// The picture's optional layers.
    fn parts(&self) -> &'static [Part];
    /// The layers that are switched on by default.
    fn first_parts(&self) -> Parts;
    /// This and the next two are the methods of the topic's [`Strokes`](crate::Strokes).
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
    /// The second picture for a place that does not show the main one. It has the author's note,
    /// which is otherwise below the main picture.
    fn diagram_alone(&self, view: &View) -> Option<Scene>;
    fn diagram_placeholder(&self) -> &'static str;
    fn diagram_description(&self) -> &'static str;
    fn diagram_caption(&self, parts: &[&str]) -> Option<(&'static str, &'static str)>;
    fn is_diagram_below(&self) -> bool;
    /// Whether the second picture is hidden until the user selects an object.
    fn is_diagram_hidden(&self) -> bool;
}

/// The objects in the picture, which the user can point at, or select to follow them through the
/// run.
pub trait SubjectAccess {
    /// Parses an object's identifier, such as `server-3`.
    fn parse_subject(&self, word: &str) -> Option<Subject>;
    fn subject_name(&self, subject: Subject) -> Option<String>;
    fn subject_colour(&self, subject: Subject) -> Option<Token>;
    fn subject_state(&self, subject: Subject) -> Option<String>;
    /// Describes `subject` for screen readers.
    fn describe_subject(&self, subject: Subject) -> Option<String>;
    fn followed(&self) -> Option<Subject>;
    fn set_follow(&mut self, subject: Option<Subject>);
}
