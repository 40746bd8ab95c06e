//! The run with the author's names at their moment. It decides which controls a figure can have,
//! and their labels.

use super::state::{Editor, debounced};
use crate::export::draft::{Draft, Note, renamed};
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::{State, Trigger};
use explainer::figure::choice::{self, ChoiceButton};
use explainer::figure::{self, Figure, readouts};
use explainer::words::capitalised;
use explainer::{Kind, Player};
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct NamedRun {
    editor: Editor,
    player: StoredValue<Option<Box<dyn Player>>, LocalStorage>,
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

    fn follow_draft(self) {
        let editor = self.editor;
        let wanted = debounced(move || {
            link::write(
                &Draft { note: Note::Ours, ..editor.valid.get() }
                    .run_link(&editor.source.get().run),
            )
        });
        effect(move || {
            let (link, _) = link::parse(&wanted.get());
            // The next run of this effect cancels the computation.
            let progress = State::new(None);
            Tasks::new().spawn(async move {
                let Some(player) =
                    editor.compute(&link, progress).await.map(|it| it.runs.into_first())
                else {
                    return;
                };
                editor.renames.set(renames(&*player));
                self.update_labels(&*player);
                self.player.try_set_value(Some(player));
                self.computed.notify();
            });
        });
    }

    /// The label of a button may have a name in it, so it follows the run unless the author has
    /// changed it.
    fn update_labels(self, player: &dyn Player) {
        let mut earlier = untrack(|| self.with_player(figure::offered));
        earlier.extend(self.editor.page.run().with_untracked(figure::offered).unwrap_or_default());
        let now = figure::offered(player);
        let mut controls = self.editor.draft.get_untracked().controls;
        for control in
            controls.iter_mut().filter(|control| earlier.iter().any(|it| it.control == **control))
        {
            if let Some(offered) = now.iter().find(|it| it.control.target == control.target) {
                control.label.clone_from(&offered.control.label);
            }
        }
        if controls != self.editor.draft.get_untracked().controls {
            self.editor.edit(&|draft| draft.controls.clone_from(&controls));
        }
    }

    fn with_player<T: Default>(self, read: impl FnOnce(&dyn Player) -> T) -> T {
        self.computed.track();
        self.player
            .try_with_value(|player| Some(read(player.as_deref()?)))
            .flatten()
            .unwrap_or_default()
    }

    fn mistake(self) -> Option<String> {
        let controls = self.editor.draft.get().controls;
        let in_label = controls.iter().find_map(|control| figure::label_error(&control.label));
        let in_run =
            self.with_player(|player| Figure { controls, ..Figure::default() }.mistakes(player));
        in_label.or(in_run.first().map(|mistake| format!("{}: {}", mistake.part, mistake.why)))
    }

    pub fn label(self, index: usize) -> String {
        let Some(mut control) = self.editor.draft.get().controls.into_iter().nth(index) else {
            return String::new();
        };
        control.label = renamed(control.label.trim(), &self.editor.renames.get());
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
        let all = self.with_player(|player| Some(readouts::offered(player)))?;
        Some(all.iter().map(|it| (it.id().into(), capitalised(&it.name))).collect())
    }

    /// The controls that are not chosen yet.
    pub fn offered(self) -> Vec<figure::Offered> {
        let chosen = self.editor.draft.get().controls;
        let mut all = self.with_player(figure::offered);
        all.retain(|it| {
            !chosen.iter().any(|control| figure::name_of(control) == figure::name_of(&it.control))
        });
        all
    }
}

/// Our name and the author's, for everything that they have named.
fn renames(player: &dyn Player) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for group in player.name_groups() {
        for (index, ours) in group.defaults.into_iter().enumerate() {
            all.extend(player.overlay().names.get(group.key, index).map(|theirs| (ours, theirs)));
        }
    }
    // A name that the author uses, too, may already be theirs in a label.
    let own_names: Vec<_> = all.iter().map(|(_, theirs)| theirs.clone()).collect();
    all.retain(|(ours, _)| !own_names.contains(ours));
    all
}
