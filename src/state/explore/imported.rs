//! Puts the user's pasted data into the run.

use crate::state::edits::Edit;
use crate::state::explore::comparing;
use crate::state::explore::demonstration;
use crate::state::steps::navigation;
use crate::state::{PageState, Side};
use explainer::own_data::Imported;
use link::Link;

pub fn use_imported_data(state: &mut PageState, mut imported: Imported) {
    navigation::leave_lesson(state);
    match imported.run.take() {
        Some(run) => open_imported_run(state, *run),
        None => state.edit(Edit::Run, None, |state| import(state, imported)),
    }
}

fn import(state: &mut PageState, imported: Imported) {
    let kept = demonstration::own_settings(state);
    state.forget_question();
    let complaints = state.change_at_rest(|run| {
        let run = run.extras_mut()?;
        Some(run.use_imported_data(imported.with_real_defaults(run, &kept)))
    });
    state.messages.extend(complaints.unwrap_or_default());
    if state.extras().is_some_and(|run| run.data_plays_at_once()) {
        state.play_until_settled();
    }
}

/// Opens a whole run that a paste describes. If the paste was a diff, its changes are in
/// `run.versus`. They become an edit of their own, and the runs before and after are compared.
fn open_imported_run(state: &mut PageState, mut run: Link) {
    let changes = run.versus.take().unwrap_or_default();
    run.slug = state.topic.meta().slug.into();
    state.pause();
    state.edit(Edit::Run, None, |state| {
        state.end_comparison();
        state.forget_question();
        state.messages.earlier_model = None;
        state.open_run(&run);
    });
    state.when_ready(move |state| compare_with_changes(state, &changes));
}

fn compare_with_changes(state: &mut PageState, changes: &[(String, String)]) {
    state.edit(Edit::Settings, None, |state| {
        for (key, text) in changes {
            if let Some(index) = state.setting_index(key)
                && let Ok(value) = state.run().schema()[index].read(text)
            {
                state.set_setting(Side::First, index, value);
            }
        }
    });
    comparing::compare_with_before(state);
    state.when_ready(PageState::follow_action);
}

#[cfg(test)]
mod tests {
    use crate::state::explore::imported;
    use crate::state::tests::open;

    #[test]
    fn a_diff_is_compared_with_the_run_before_it_and_no_secret_gets_into_the_link() {
        let diff = "@@ -1,3 +1,3 @@\n group.instance.id=hunter2\n ssl.key.password=hunter2\n\
                    -session.timeout.ms=30000\n+session.timeout.ms=10000\n";
        let mut state = open("#/kafka?partitions=2");
        let answer = parsers::paste::Paste::new(crate::explainers::imports("kafka"), 0)
            .read(diff.as_bytes());
        imported::use_imported_data(&mut state, answer.result.unwrap());
        let link = link::write(&state.link());
        for expected in ["&session=30", "vs.session=10", "static=on", "batch=500", "crash(1)"] {
            assert!(link.contains(expected), "{link}");
        }
        assert!(!link.contains("hunter2"), "{link}");
    }
}
