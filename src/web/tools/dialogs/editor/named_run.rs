//! The simulation run that the figure editor consults while the author edits.
//!
//! It is computed with the names that the author has given to servers, keys and the like, up to the
//! moment that they have chosen. It decides which controls and readouts the figure can have, and
//! their labels, which may contain these names.

use super::state::{Editor, debounced_signal};
use crate::export::draft::{Draft, Note, apply_renames};
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::{State, Trigger};
use explainer::words::capitalised;
use explainer::{Kind, PlainPlayer, Player};
use leptos::prelude::*;
use teaching::figure::choice::{self, ChoiceButton};
use teaching::figure::{self, Figure, readouts};

/// The handle to that run. Its methods return defaults until the run has been computed.
#[derive(Clone, Copy)]
pub struct NamedRun {
    editor: Editor,
    player: StoredValue<Option<Box<dyn PlainPlayer>>, LocalStorage>,
    /// Notifies whenever `player` is replaced.
    computed: Trigger,
}

impl NamedRun {
    pub fn new(editor: Editor) -> NamedRun {
        let run =
            NamedRun { editor, player: StoredValue::new_local(None), computed: Trigger::new() };
        run.follow_draft();
        effect(move || _ = editor.control_mistake.set(run.mistake()));
        run
    }

    /// Computes the run anew whenever the draft changes it.
    fn follow_draft(self) {
        let editor = self.editor;
        let wanted = debounced_signal(move || {
            // The author's note is left out, so that typing it computes nothing.
            let draft = Draft { note: Note::Ours, ..editor.valid.get() };
            link::write(&draft.run_link(&editor.source.get().run))
        });
        effect(move || {
            let (link, _) = link::parse(&wanted.get());
            // The next run of this effect cancels the computation.
            let progress = State::new(None);
            Tasks::new().spawn(async move {
                let Some(opened) = editor.compute(&link, progress).await else { return };
                let player = opened.runs.into_first();
                let Some(run) = player.extras() else { return };
                editor.renames.set(renames(run));
                self.update_labels(run);
                self.player.try_set_value(Some(player));
                self.computed.notify();
            });
        });
    }

    /// The label of a button may have a name in it, so it follows the run unless the author has
    /// changed it.
    fn update_labels(self, player: &dyn Player) {
        // A control is unchanged if the previous run or the page's run offers exactly that control.
        let mut defaults = untrack(|| self.with_player(figure::offered));
        defaults
            .extend(self.editor.page.extras().with_untracked(figure::offered).unwrap_or_default());
        let offered_now = figure::offered(player);

        let mut controls = self.editor.draft.get_untracked().controls;
        for control in &mut controls {
            let is_unchanged = defaults.iter().any(|default| default.control == *control);
            let current =
                offered_now.iter().find(|offered| offered.control.target == control.target);
            if is_unchanged && let Some(current) = current {
                control.label.clone_from(&current.control.label);
            }
        }
        if controls != self.editor.draft.get_untracked().controls {
            self.editor.edit(&|draft| draft.controls.clone_from(&controls));
        }
    }

    fn with_player<T: Default>(self, read: impl FnOnce(&dyn Player) -> T) -> T {
        self.computed.track();
        self.player
            .try_with_value(|player| Some(read(player.as_ref()?.extras()?)))
            .flatten()
            .unwrap_or_default()
    }

    /// The first problem with the chosen controls: a bad label, or a control that does not work.
    fn mistake(self) -> Option<String> {
        let controls = self.editor.draft.get().controls;
        let in_label = controls.iter().find_map(|control| figure::label_error(&control.label));
        let in_run =
            self.with_player(|player| Figure { controls, ..Figure::default() }.mistakes(player));
        in_label.or(in_run.first().map(|mistake| format!("{}: {}", mistake.part, mistake.why)))
    }

    /// The label that readers will see on the chosen control at `index`.
    pub fn label(self, index: usize) -> String {
        let Some(mut control) = self.editor.draft.get().controls.into_iter().nth(index) else {
            return String::new();
        };
        control.label = apply_renames(control.label.trim(), &self.editor.renames.get());
        self.with_player(|player| figure::label_of(&control, player))
    }

    /// The key and the written range of a control for a numeric setting.
    pub fn range(self, index: usize) -> Option<(&'static str, String)> {
        let control = self.editor.draft.get_untracked().controls.into_iter().nth(index)?;
        let (name, range) = control.target.split_once('=').unwrap_or((&control.target, ""));
        let schema = self.editor.page.run().with_untracked(|player| player.schema())?;
        let spec = schema
            .iter()
            .find(|spec| spec.key == name && matches!(spec.kind, Kind::Number { .. }))?;
        Some((spec.key, range.into()))
    }

    pub fn choices(self, index: usize) -> Vec<ChoiceButton> {
        let Some(control) = self.editor.draft.get().controls.into_iter().nth(index) else {
            return Vec::new();
        };
        self.with_player(|player| choice::buttons(&control, player))
    }

    /// The id and the name of each readout. `None` until the run is computed.
    pub fn readouts(self) -> Option<Vec<(String, String)>> {
        let offered = self.with_player(|player| Some(readouts::offered(player)))?;
        Some(
            offered
                .iter()
                .map(|readout| (readout.id().into(), capitalised(&readout.name)))
                .collect(),
        )
    }

    /// The controls that are not chosen yet.
    pub fn offered(self) -> Vec<figure::Offered> {
        let chosen = self.editor.draft.get().controls;
        let mut offered = self.with_player(figure::offered);
        offered.retain(|candidate| {
            let name = figure::name_of(&candidate.control);
            chosen.iter().all(|control| figure::name_of(control) != name)
        });
        offered
    }
}

/// `(default name, author's name)` for everything that the author has renamed.
fn renames(player: &dyn Player) -> Vec<(String, String)> {
    let mut renames = Vec::new();
    for group in player.name_groups() {
        for (index, default) in group.defaults.into_iter().enumerate() {
            if let Some(custom) = player.overlay().names.get(group.key, index) {
                renames.push((default, custom));
            }
        }
    }

    // If the author reuses a default name, a label with that name may be renamed already.
    let custom_names: Vec<_> = renames.iter().map(|(_, custom)| custom.clone()).collect();
    renames.retain(|(default, _)| !custom_names.contains(default));
    renames
}
