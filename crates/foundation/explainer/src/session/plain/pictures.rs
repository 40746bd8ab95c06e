//! Draws the pictures of a session, and describes the objects in them. The topic draws each
//! picture, and the session adds the note of a figure's author below it, if there is one.

use crate::player::{DiagramAccess, Pictures, SubjectAccess, Timeline};
use crate::session::Session;
use crate::{Drawn, Explainer, Gesture, Overlay, Part, Parts, View};
use draw::scene::{Scene, Subject, Token};

impl<E: Explainer> Pictures for Session<E> {
    fn scene(&mut self, view: &View) -> Scene {
        let note = &self.overlay.note;
        let picture = self.world.scene(self.now, &note.view_above(view), &mut self.view_cache);
        note.add_to(picture, view)
    }

    fn overlay(&self) -> &Overlay {
        &self.overlay
    }

    fn describe(&self) -> String {
        self.world.describe(self.now)
    }

    fn parts(&self) -> &'static [Part] {
        E::PARTS
    }

    fn first_parts(&self) -> Parts {
        Parts::first(E::PARTS)
    }

    fn gesture(&self, view: &View, point: (f32, f32)) -> Option<Gesture> {
        // An empty hint means that these settings have no use for gestures.
        let strokes = E::STROKES.filter(|strokes| !strokes.hint(&self.settings).is_empty())?;
        strokes.gesture(&self.world, self.now, &self.overlay.note.view_above(view), point)
    }

    fn stroke(&self, view: &View, from: (f32, f32), to: (f32, f32)) -> Result<Drawn, &'static str> {
        // An empty reason is not shown.
        let strokes = E::STROKES.ok_or("")?;
        let view = self.overlay.note.view_above(view);
        strokes.stroke(&self.world, self.now, &view, from, to).map(Drawn::into_untyped)
    }

    fn stroke_hint(&self) -> &'static str {
        E::STROKES
            .filter(|strokes| strokes.shows_hint(&self.world))
            .map_or("", |strokes| strokes.hint(&self.settings))
    }
}

impl<E: Explainer> DiagramAccess for Session<E> {
    fn has_diagram(&self) -> bool {
        E::DIAGRAM.is_some_and(|diagram| diagram.exists(&self.settings))
    }

    fn diagram(&self, view: &View) -> Option<Scene> {
        let view =
            View { end: view.end.max(self.end()), ..self.overlay.note.view_without_band(view) };
        E::DIAGRAM?.draw(&self.world, self.now, &view)
    }

    fn diagram_alone(&self, view: &View) -> Option<Scene> {
        let note = &self.overlay.note;
        let diagram = self.diagram(&note.view_above(view))?;
        Some(note.add_to(diagram, view))
    }

    fn diagram_placeholder(&self) -> &'static str {
        E::DIAGRAM.map_or("", |diagram| diagram.placeholder())
    }

    fn diagram_description(&self) -> &'static str {
        E::DIAGRAM.map_or("", |diagram| diagram.description())
    }

    fn diagram_caption(&self, parts: &[&str]) -> Option<(&'static str, &'static str)> {
        E::DIAGRAM?.caption(parts)
    }

    fn is_diagram_below(&self) -> bool {
        E::DIAGRAM.is_some_and(|diagram| diagram.is_below())
    }

    fn is_diagram_hidden(&self) -> bool {
        self.follow.is_none() && E::DIAGRAM.is_some_and(|diagram| diagram.is_on_request())
    }
}

impl<E: Explainer> SubjectAccess for Session<E> {
    fn parse_subject(&self, word: &str) -> Option<Subject> {
        E::subject(word)
    }

    fn subject_name(&self, subject: Subject) -> Option<String> {
        self.world.name(subject)
    }

    fn subject_colour(&self, subject: Subject) -> Option<Token> {
        self.world.ink(subject)
    }

    fn subject_state(&self, subject: Subject) -> Option<String> {
        self.world.state(subject)
    }

    fn describe_subject(&self, subject: Subject) -> Option<String> {
        self.world.about(subject)
    }

    fn followed(&self) -> Option<Subject> {
        self.follow
    }

    fn set_follow(&mut self, subject: Option<Subject>) {
        self.follow = subject.filter(|subject| self.world.name(*subject).is_some());
    }
}
