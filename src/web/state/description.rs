//! A picture as text, for screen readers and for the browser's translation.

use super::pictures::{PaneHandle, Pictures};
use draw::scene::Hit;
use explainer::View;
use explainer::description::{is_proper_name, proper_names};
use explainer::overlay::note_of;
use explainer::snapshots::Screen;

/// The most things that a description lists, and the most that are searched for names.
const MOST_LISTED: usize = 24;
const MOST_SEARCHED: usize = 200;

impl Pictures {
    /// Whether the picture says in a note what happens. A caption would then be a second voice.
    pub fn has_note(&self) -> bool {
        let usual = Screen::DESK.view();
        let asked = self.0.borrow(|state, _| state.question().map(|_| state.parts())).flatten();
        let view = View { parts: asked.unwrap_or(usual.parts), ..usual };
        self.scene_for(&view).is_some_and(|scene| note_of(&scene).is_some())
    }
}

impl PaneHandle {
    /// The picture's note as it was last painted.
    pub fn note(&self) -> Option<String> {
        self.page.highlighted_subject();
        let note = self.with_scene(|_, scene| note_of(scene))?;
        // While the worker paints, the page's own scene is out of date.
        if self.page.borrow(|_, devices| devices.painting.worker.is_seen())? { None } else { note }
    }

    /// The proper names in the picture. A figure without the topic's extras knows its things only
    /// from the scene.
    pub fn names(&self) -> Vec<String> {
        let names = self.with_scene(|run, scene| {
            let drawn = scene.hits().filter_map(|(_, hit)| hit.subject).take(MOST_SEARCHED);
            let mut names = proper_names(run);
            names.extend(
                drawn.filter_map(|it| run.subject_name(it)).filter(|name| is_proper_name(name)),
            );
            names
        });
        names.unwrap_or_default()
    }

    /// Lists the things in the picture, with the texts of their tooltips.
    pub fn list_things(&self) -> String {
        let list = self.with_scene(|run, scene| {
            let mut things: Vec<&Hit> = Vec::new();
            for hit in scene
                .base
                .items
                .iter()
                .chain(&scene.live.items)
                .filter_map(|item| item.hit.as_deref())
            {
                let is_same = |known: &&Hit| match hit.subject {
                    Some(_) => known.subject == hit.subject,
                    None => known.label == hit.label,
                };
                if !hit.label.is_empty() && !things.iter().any(is_same) {
                    things.push(hit);
                }
            }
            let words = |hit: &&Hit| {
                let named =
                    hit.subject.and_then(|it| run.subject_name(it).zip(run.subject_state(it)));
                named.map_or_else(|| hit.label.clone(), |(name, state)| format!("{name}: {state}"))
            };
            let mut all: Vec<_> = things.iter().take(MOST_LISTED).map(words).collect();
            if things.len() > MOST_LISTED {
                all.push(format!("and {} more", things.len() - MOST_LISTED));
            }
            all.join("; ")
        });
        list.unwrap_or_default()
    }
}
