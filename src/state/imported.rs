//! Puts the user's pasted data into the run.

use super::edits::Edit;
use super::{PageState, Side};
use explainer::own_data::Imported;
use link::Link;

impl PageState {
    pub fn use_imported_data(&mut self, mut imported: Imported) {
        self.leave_lesson();
        match imported.run.take() {
            Some(run) => self.open_imported_run(*run, &imported),
            None => self.edit(Edit::Run, None, |state| state.import(imported)),
        }
    }

    /// What the user's data says about their system is their choice.
    fn note_stated_settings(&mut self, imported: &Imported) {
        for (key, _) in &imported.set {
            if let Some(index) = self.setting_index(key) {
                self.note_chosen(index);
            }
        }
    }

    fn import(&mut self, imported: Imported) {
        self.note_stated_settings(&imported);
        let kept = self.own_settings();
        self.leave_question();
        let complaints = self.change_at_rest(|run| {
            let run = run.extras_mut()?;
            Some(run.use_imported_data(imported.with_real_defaults(run, &kept)))
        });
        self.messages.extend(complaints.unwrap_or_default());
        if self.extras().is_some_and(|run| run.data_plays_at_once()) {
            self.play_until_settled();
        }
    }

    /// Opens a whole run that a paste describes. If the paste was a diff, its changes are in
    /// `run.versus`. They become an edit of their own, and the runs before and after are compared.
    fn open_imported_run(&mut self, mut run: Link, imported: &Imported) {
        let changes = run.versus.take().unwrap_or_default();
        run.slug = self.topic.meta().slug.into();
        self.pause();
        self.edit(Edit::Run, None, |state| {
            state.end_comparison();
            state.leave_question();
            state.messages.earlier_model = None;
            state.chosen_settings.clear();
            state.note_stated_settings(imported);
            state.open_run(&run);
        });
        self.when_ready(move |state| state.compare_with_changes(&changes));
    }

    fn compare_with_changes(&mut self, changes: &[(String, String)]) {
        self.edit(Edit::Settings, None, |state| {
            for (key, text) in changes {
                if let Some(index) = state.setting_index(key)
                    && let Ok(value) = state.run().schema()[index].read(text)
                {
                    state.set_setting(Side::First, index, value);
                }
            }
        });
        self.compare_with_before();
        self.when_ready(PageState::follow_action);
    }
}

#[cfg(test)]
mod tests {
    use crate::state::tests::open;

    #[test]
    fn a_diff_is_compared_with_the_run_before_it_and_no_secret_gets_into_the_link() {
        let diff = "@@ -1,3 +1,3 @@\n group.instance.id=hunter2\n ssl.key.password=hunter2\n\
                    -session.timeout.ms=30000\n+session.timeout.ms=10000\n";
        let mut state = open("#/kafka?partitions=2");
        let answer = parsers::paste::Paste::new(crate::explainers::imports("kafka"), 0)
            .read(diff.as_bytes());
        state.use_imported_data(answer.result.unwrap());
        let link = link::write(&state.link());
        for expected in ["&session=30", "vs.session=10", "static=on", "batch=500", "crash(1)"] {
            assert!(link.contains(expected), "{link}");
        }
        assert!(!link.contains("hunter2"), "{link}");
    }
}
