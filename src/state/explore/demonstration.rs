//! Tells the settings that the user has chosen from those that a demonstration has left behind.
//!
//! The *first view* is the run with which a topic or a question opens. Like a lesson's steps, it
//! often has unrealistic settings, such as a short timeout, to make an effect visible. Once the
//! user explores their own case, these are *leftovers*: the page points them out, and can set them
//! back to the real system's defaults.

use crate::state::edits::Edit;
use crate::state::explore::sizing::choice;
use crate::state::history::Series;
use crate::state::{PageState, Place, Side};
use explainer::pasted::Pasted;
use explainer::player::Change;
use explainer::{Player, SettingSpec};

/// A setting that is not at its real default, although the reader has not chosen it.
#[derive(Clone, Copy, PartialEq)]
pub struct Leftover {
    /// The setting's index in the schema.
    pub index: usize,
    pub spec: &'static SettingSpec,
    pub value: i64,
    pub default: i64,
}

/// How many of a topic's first settings may describe the reader's case.
const FIRST_SETTINGS: usize = 3;

/// The indices of settings that describe the reader's case, and so are never leftovers. If the
/// topic does not list such settings itself, they are the first ones that have no real default.
fn settings_describing_case(settings: &dyn Player) -> Vec<usize> {
    let defaults = settings.real_defaults();
    let schema = settings.schema();
    if !defaults.without_default.is_empty() {
        return Vec::new();
    }
    (0..schema.len())
        .filter(|index| settings.setting_matters(*index) && !settings.is_setting_folded(*index))
        .take(FIRST_SETTINGS)
        .filter(|index| schema[*index].value_in(&defaults.values).is_none())
        .collect()
}

/// Changes a setting in the form. The run keeps its actions, except for a new example.
pub fn choose_setting(state: &mut PageState, index: usize, number: i64) {
    let side = state.edited_side;
    follow_outcome(state, Some(Series::Dragging(index)), &|state| {
        if side == Side::First && chooses_example(state, index) {
            // A calculator's actions and picks are about its old sheet.
            state.exploring.parameters.retain(|(key, _)| !choice::is_pick(key));
            if !state.run().link().actions.is_empty() {
                let _ = state.runs.first_mut().begin(Change::Reset);
            }
        }
        state.set_setting(side, index, number);
    });
}

fn chooses_example(state: &PageState, index: usize) -> bool {
    state.extras().and_then(questions::example_setting) == Some(index)
        && state.guided_step().is_none()
}

/// Makes a change that may lengthen the run. A user who has reached its outcome, or is playing
/// towards it, gets to the new outcome.
fn follow_outcome(state: &mut PageState, series: Option<Series>, change: &dyn Fn(&mut PageState)) {
    let now = state.runs.now();
    let is_over = now > 0 && now >= state.run().settled_at();
    let wants_outcome =
        if state.playback.is_playing { state.playback.stop_at.is_some() } else { is_over };
    state.edit(Edit::Settings, series, |state| change(state));
    if wants_outcome && state.lesson.place.is_none() {
        state.play_until_settled();
    }
}

/// The first view: the question's run, or else the topic's demonstration.
fn first_link(state: &PageState) -> link::Link {
    state
        .latest_question()
        .map_or_else(|| state.topic.meta().first_link(), |question| question.run.clone())
}

/// The settings that the first view overrides, with their initial values.
pub fn first_settings(state: &PageState) -> Vec<(&'static SettingSpec, i64)> {
    let parameters = first_link(state).parts;
    let with_value = |spec: &'static SettingSpec| {
        let (_, text) = parameters.iter().find(|(key, _)| key == spec.key)?;
        Some((spec, spec.read(text).ok()?))
    };
    state.run().schema().iter().filter_map(with_value).collect()
}

/// Each setting of the first run, with its value.
fn settings_with_values(state: &PageState) -> impl Iterator<Item = (&'static SettingSpec, i64)> {
    state
        .run()
        .schema()
        .iter()
        .enumerate()
        .map(|(index, spec)| (spec, state.run().setting_value(index)))
}

/// The settings of the demonstration from which the link says that the run has come, as links spell
/// them: a step, or else the first view.
fn demonstrated_values(state: &PageState) -> Vec<(String, String)> {
    let step = state.lesson.waiting.and_then(Place::get);
    let of_step = step.filter(|_| state.latest_question().is_none()).map(|step| step.link());
    of_step.unwrap_or_else(|| first_link(state)).parts
}

/// The indices of the settings that the user has chosen: those that their paste states, and those
/// with a value that is neither the default nor the demonstration's. A paste leaves them alone.
pub(in crate::state) fn own_settings(state: &PageState) -> Vec<usize> {
    let demonstrated = demonstrated_values(state);
    let pasted = state.extras().and_then(Pasted::of).unwrap_or_default();
    let is_own = |(_, (spec, value)): &(usize, (&SettingSpec, i64))| {
        let is_demonstrated =
            demonstrated.iter().any(|(key, text)| key == spec.key && spec.read(text) == Ok(*value));
        pasted.states_key(spec.key) || (*value != spec.default && !is_demonstrated)
    };
    settings_with_values(state).enumerate().filter(is_own).map(|(index, _)| index).collect()
}

/// See `SettingRules::has_use_for`.
pub fn has_use_for(state: &PageState, name: &str) -> bool {
    state.extras().is_some_and(|run| run.has_use_for(name))
}

/// Whether all settings are as in the first view.
pub fn has_first_settings(state: &PageState) -> bool {
    let first = first_settings(state);
    let has_first_value = |(spec, value): (&SettingSpec, i64)| {
        let overridden = first.iter().find(|(first_spec, _)| *first_spec == spec);
        value == overridden.map_or(spec.default, |(_, first_value)| *first_value)
    };
    let is_untouched = !state.run().has_own_data() && !state.runs.are_compared();
    is_untouched
        && !state.environment.is_embedded()
        && settings_with_values(state).all(has_first_value)
}

/// Whether the run is still the first view, with nothing that the user has changed or done.
pub fn is_first_view(state: &PageState) -> bool {
    has_first_settings(state) && state.run().link().actions == first_link(state).actions
}

fn all_leftovers(state: &PageState) -> Vec<Leftover> {
    let Some(run) = state.extras() else { return Vec::new() };
    let defaults = run.real_defaults();
    let chosen = [own_settings(state), settings_describing_case(run)].concat();

    let mut leftovers = Vec::new();
    for (index, (spec, value)) in settings_with_values(state).enumerate() {
        let Some(default) = defaults.of(spec) else { continue };
        // Changing a setting that the reader's data overrides would discard that data.
        if value != default && !chosen.contains(&index) && !run.is_setting_overridden(index) {
            leftovers.push(Leftover { index, spec, value, default });
        }
    }
    leftovers
}

/// The leftovers that have an effect; none in the first view.
pub fn leftovers(state: &PageState) -> Vec<Leftover> {
    if is_first_view(state) {
        return Vec::new();
    }
    let mut leftovers = all_leftovers(state);
    leftovers.retain(|leftover| state.run().setting_matters(leftover.index));
    leftovers
}

/// Gives all leftovers their real defaults, also those that have no effect yet.
pub fn use_real_defaults(state: &mut PageState) {
    follow_outcome(state, None, &|state| {
        for Leftover { index, default, .. } in all_leftovers(state) {
            let _ = state.runs.first_mut().begin(Change::Setting(index, default));
        }
        state.recompute();
    });
}
