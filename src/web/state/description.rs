//! Describes a picture in text, for screen readers and for the browser's translation.
//!
//! A *subject* is an element of the picture that has a name and a state, such as a server. A `Hit`
//! is an area of the picture that reacts to the pointer. A *note* is an annotation in the picture.

use super::pictures::{PaneHandle, Pictures};
use draw::scene::{Hit, Scene};
use explainer::overlay::note_of;
use explainer::{PlainPlayer, View};
use teaching::description::{is_proper_name, proper_names};
use teaching::snapshots::Screen;

/// The most elements that a description lists, and the most that are searched for names.
const MOST_LISTED: usize = 24;
const MOST_SEARCHED: usize = 200;

impl Pictures {
    /// Whether the picture has a note that says what happens, which makes a caption redundant. This
    /// draws for a desktop screen, so that the answer does not depend on the window.
    pub fn has_note(&self) -> bool {
        let desktop = Screen::DESK.view();
        let parts_of_question =
            self.page.borrow(|state, _| state.question().map(|_| state.parts())).flatten();
        let view = View { parts: parts_of_question.unwrap_or(desktop.parts), ..desktop };
        self.scene_for(&view).is_some_and(|scene| note_of(&scene).is_some())
    }
}

impl PaneHandle {
    /// The picture's note as it was last painted.
    pub fn note(&self) -> Option<String> {
        // The note may depend on the highlighted subject, so this subscribes to it.
        self.page.highlighted_subject();
        let note = self.with_scene(|_, scene| note_of(scene))?;
        // While the worker paints, the page's own scene is out of date.
        let is_outdated = self.page.borrow(|_, devices| devices.painting.worker.is_seen())?;
        if is_outdated { None } else { note }
    }

    /// The proper names in the picture, which should not be translated. The scene is searched too,
    /// because a figure that has not loaded the topic's extras cannot list its subjects.
    pub fn names(&self) -> Vec<String> {
        let names = self.with_scene(|run, scene| {
            let drawn = scene.hits().filter_map(|(_, hit)| hit.subject).take(MOST_SEARCHED);
            let drawn_names = drawn.filter_map(|subject| run.subject_name(subject));
            let mut names = proper_names(run);
            names.extend(drawn_names.filter(|name| is_proper_name(name)));
            names
        });
        names.unwrap_or_default()
    }

    /// Lists the elements of the picture, with the texts of their tooltips.
    pub fn describe_elements(&self) -> String {
        let list = self.with_scene(|run, scene| {
            let hits = distinct_labelled_hits(scene);
            let mut texts: Vec<_> =
                hits.iter().take(MOST_LISTED).map(|hit| tooltip(run, hit)).collect();
            if hits.len() > MOST_LISTED {
                texts.push(format!("and {} more", hits.len() - MOST_LISTED));
            }
            texts.join("; ")
        });
        list.unwrap_or_default()
    }
}

/// The first labelled area of each subject, in the order of drawing. Areas without a subject are
/// told apart by their labels.
fn distinct_labelled_hits(scene: &Scene) -> Vec<&Hit> {
    let items = scene.base.items.iter().chain(&scene.live.items);
    let mut distinct: Vec<&Hit> = Vec::new();
    for hit in items.filter_map(|item| item.hit.as_deref()) {
        let is_same = |earlier: &&Hit| match hit.subject {
            Some(_) => earlier.subject == hit.subject,
            None => earlier.label == hit.label,
        };
        if !hit.label.is_empty() && !distinct.iter().any(is_same) {
            distinct.push(hit);
        }
    }
    distinct
}

fn tooltip(run: &dyn PlainPlayer, hit: &Hit) -> String {
    if let Some(subject) = hit.subject
        && let Some(name) = run.subject_name(subject)
        && let Some(state) = run.subject_state(subject)
    {
        return format!("{name}: {state}");
    }
    hit.label.clone()
}
