//! Starts and ends a comparison of two runs.

use crate::state::comparison::{
    Suggested, link_part, suggested, suggested_for_second_run, suggestion,
};
use crate::state::edits::{Edit, Snapshot};
use crate::state::explore::demonstration;
use crate::state::runs::Overrides;
use crate::state::{PageState, Side};
use explainer::player::SettingsAccess;

/// Whether the suggestion would do nothing, or replace a choice that makes this run what it is.
fn is_suggestion_unsuitable(settings: &dyn SettingsAccess) -> bool {
    suggested_for_second_run(settings).iter().any(|setting| {
        let replaces_choice =
            setting.current != setting.spec.default && setting.current != setting.value;
        !settings.setting_matters(setting.index) || replaces_choice
    })
}

/// Overrides with which the second run is a copy of the first. A link without any would open the
/// suggestion.
fn unchanged(settings: &dyn SettingsAccess) -> Overrides {
    match suggested_for_second_run(settings).first() {
        Some(setting) => vec![link_part(setting.spec, setting.current)],
        None => Vec::new(),
    }
}

/// Starts or ends a comparison. Ending it reverts the settings that starting it changed in both
/// runs, unless the user has edited them since.
pub fn toggle_compare(state: &mut PageState) {
    state.edit(Edit::Run, None, switch_comparison);
}

/// Like `toggle_compare`, for Explore: after a change of settings, it compares the runs before and
/// after that.
pub fn toggle_side_by_side(state: &mut PageState) {
    if state.edited_settings().is_empty() {
        toggle_compare(state)
    } else {
        compare_with_before(state)
    }
}

/// Compares the run from before the latest change of settings with the current one, which has
/// the same actions.
pub fn compare_with_before(state: &mut PageState) {
    let run = state.run();
    let changed = |(index, value)| Suggested {
        index,
        spec: &run.schema()[index],
        value,
        current: run.setting_value(index),
    };
    let changed: Vec<_> = state.edited_settings().into_iter().map(changed).collect();
    if changed.is_empty() {
        return;
    }
    let Some(before) = state.before_latest_edit().and_then(Snapshot::version) else { return };

    // The first run goes back to the former values, and the second gets the current ones.
    state.edit(Edit::Run, None, |state| {
        let now = state.runs.now();
        state.runs.begin_replacing_first(before.begin(&state.run().link().actions));
        state.seek(now);
        let overrides = changed.iter().map(|setting| link_part(setting.spec, setting.current));
        state.compare(overrides.collect());
    });
}

/// The index and the former value of each setting that still is as the start of the comparison has
/// made it.
fn changed_by_comparing(state: &PageState) -> Vec<(usize, i64)> {
    let snapshots = state.snapshots_so_far();
    let start = snapshots.array_windows().rfind(|[before, _]| before.overrides.is_none());
    let Some([before, after]) = start else { return Vec::new() };
    let former_values = before.settings.iter().copied().enumerate();
    let is_changed = |(index, former): &(usize, i64)| {
        let present = state.run().setting_value(*index);
        present != *former && after.settings.get(*index) == Some(&present)
    };
    former_values.filter(is_changed).collect()
}

/// Whether the user has put their numbers into a question, or has a run that the suggestion would
/// spoil.
fn has_own_case(state: &PageState) -> bool {
    let has_own_numbers =
        state.latest_question().is_some() && !demonstration::own_settings(state).is_empty();
    has_own_numbers
        || (!demonstration::is_first_view(state) && is_suggestion_unsuitable(state.run()))
}

fn switch_comparison(state: &mut PageState) {
    if state.runs.wants_second() {
        let changed_in_both = changed_by_comparing(state);
        state.end_comparison();
        for (index, before) in changed_in_both {
            state.set_setting(Side::First, index, before);
        }
    } else if has_own_case(state) {
        // The user's own question is compared with itself, until they say what is to differ.
        state.compare(unchanged(state.run()));
        state.set_side(Side::Second);
    } else {
        compare_as_suggested(state);
    }
}

fn compare_as_suggested(state: &mut PageState) {
    let first = demonstration::first_settings(state);
    let mut on_both = suggested(state.run(), &state.run().suggested_comparison().both_runs);
    // A value that is neither the default nor the first view's is the user's, and stays.
    on_both.retain(|setting| {
        setting.current == setting.spec.default || first.contains(&(setting.spec, setting.current))
    });
    for setting in &on_both {
        state.set_setting(Side::First, setting.index, setting.value);
    }
    state.compare(suggestion(state.run()));
    if state.runs.overrides.is_empty() {
        state.set_side(Side::Second);
    }
}
