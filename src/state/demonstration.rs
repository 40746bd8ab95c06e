//! Tells the settings that the user has chosen from those that a demonstration has left behind.
//!
//! The *first view* is the run with which a topic or a question opens. Like a lesson's steps, it
//! often has unrealistic settings, such as a short timeout, to make an effect visible. Once the
//! user explores their own case, these are *leftovers*: the page points them out, and can set them
//! back to the real system's defaults.

use super::edits::Edit;
use super::history::Series;
use super::{PageState, Side};
use explainer::player::Change;
use explainer::{Kind, Player, SettingSpec};

/// A setting that is not at its real default, although the reader has not chosen it.
#[derive(Clone, Copy, PartialEq)]
pub struct Leftover {
    /// The setting's index in the schema.
    pub index: usize,
    pub spec: &'static SettingSpec,
    pub value: i64,
    pub default: i64,
}

impl Leftover {
    /// Whether one of these link parameters gives the setting this value.
    fn is_among(&self, parts: &[(String, String)]) -> bool {
        parts.contains(&(self.spec.key.into(), self.spec.write(self.value)))
    }
}

/// How many settings Explore shows above “All settings”, unless a link has more.
const UNFOLDED_SETTINGS: usize = 3;

/// The indices of settings that describe the reader's case, and so are never leftovers. If the
/// topic does not list such settings itself, they are the unfolded ones that have no real default.
fn settings_describing_case(settings: &dyn Player) -> Vec<usize> {
    let defaults = settings.real_defaults();
    let schema = settings.schema();
    if !defaults.without_default.is_empty() {
        return Vec::new();
    }
    (0..schema.len())
        .filter(|index| settings.setting_matters(*index) && !settings.is_setting_folded(*index))
        .take(UNFOLDED_SETTINGS)
        .filter(|index| schema[*index].value_in(&defaults.values).is_none())
        .collect()
}

fn leftovers_of(settings: &dyn Player, chosen: &[usize]) -> Vec<Leftover> {
    let defaults = settings.real_defaults();
    let describing_case = settings_describing_case(settings);

    let mut leftovers = Vec::new();
    for (index, spec) in settings.schema().iter().enumerate() {
        let value = settings.setting_value(index);
        let Some(default) = defaults.of(spec) else { continue };
        let is_chosen = chosen.contains(&index) || describing_case.contains(&index);
        // Changing a setting that the reader's data overrides would discard that data.
        if value != default && !is_chosen && !settings.is_setting_overridden(index) {
            leftovers.push(Leftover { index, spec, value, default });
        }
    }
    leftovers
}

impl PageState {
    /// Changes a setting in the form. The run keeps its actions, except for a new example.
    pub fn choose_setting(&mut self, index: usize, number: i64) {
        let side = self.comparison.side;
        self.follow_outcome(Some(Series::Dragging(index)), &|state| {
            if side == Side::First {
                state.note_chosen(index);
                if state.chooses_example(index) {
                    let _ = state.runs.first_mut().begin(Change::Reset);
                }
            }
            state.set_setting(side, index, number);
        });
    }

    /// The index of a calculator's first list, which chooses its example.
    fn example_setting(&self) -> Option<usize> {
        if !self.has_worksheet() && !self.has_sliders() {
            return None;
        }
        self.run().schema().iter().position(|spec| matches!(spec.kind, Kind::Choice(_)))
    }

    /// Whether a calculator shows an example that the open question does not offer.
    pub(super) fn has_other_example(&self) -> bool {
        let (Some(question), Some(index)) = (self.question(), self.example_setting()) else {
            return false;
        };
        let key = self.run().schema()[index].key;
        let is_offered = question.settings.iter().any(|setting| setting.key == key);
        !is_offered && self.chosen_values().iter().any(|(chosen, _)| *chosen == index)
    }

    /// A calculator's actions have edited its old example, so they go with it.
    fn chooses_example(&self, index: usize) -> bool {
        self.example_setting() == Some(index)
            && self.guided_step().is_none()
            && !self.run().link().actions.is_empty()
    }

    /// Makes a change that may lengthen the run. A user who has reached its outcome, or is playing
    /// towards it, gets to the new outcome.
    fn follow_outcome(&mut self, series: Option<Series>, change: &dyn Fn(&mut PageState)) {
        let now = self.runs.now();
        let is_over = now > 0 && now >= self.run().settled_at();
        let wants_outcome =
            if self.playback.is_playing { self.playback.stop_at.is_some() } else { is_over };
        self.edit(Edit::Settings, series, |state| state.with_roles_recast(change));
        if wants_outcome && self.lesson.place.is_none() {
            self.play_until_settled();
        }
    }

    /// The first view: the question's run, or else the topic's demonstration.
    fn first_link(&self) -> link::Link {
        self.question()
            .map_or_else(|| self.topic.meta().first_link(), |question| question.run.clone())
    }

    /// The settings that the first view overrides, with their initial values.
    pub fn first_settings(&self) -> Vec<(&'static SettingSpec, i64)> {
        let parameters = self.first_link().parts;
        let with_value = |spec: &'static SettingSpec| {
            let (_, text) = parameters.iter().find(|(key, _)| key == spec.key)?;
            Some((spec, spec.read(text).ok()?))
        };
        self.run().schema().iter().filter_map(with_value).collect()
    }

    /// The indices of the settings that Explore shows unfolded when no question is open: all that
    /// differ from their defaults, and then other main settings while there is room.
    pub fn featured_settings(&self) -> Vec<usize> {
        let Some(run) = self.extras() else { return Vec::new() };
        let effective = (0..run.schema().len()).filter(|index| run.setting_matters(*index));
        let is_changed = |index: &usize| run.setting_value(*index) != run.schema()[*index].default;
        let (minor, main): (Vec<_>, Vec<_>) =
            effective.partition(|index| run.is_setting_folded(*index));
        let mut featured: Vec<_> = main.iter().copied().chain(minor).filter(is_changed).collect();
        let room = UNFOLDED_SETTINGS.saturating_sub(featured.len());
        featured.extend(main.into_iter().filter(|index| !is_changed(index)).take(room));
        featured
    }

    /// Each setting of the first run, with its value.
    fn settings(&self) -> impl Iterator<Item = (&'static SettingSpec, i64)> {
        self.run()
            .schema()
            .iter()
            .enumerate()
            .map(|(index, spec)| (spec, self.run().setting_value(index)))
    }

    /// The settings of the first view and of all steps, as links spell them.
    fn demonstrated_values(&self) -> Vec<(String, String)> {
        let steps = self.lessons().iter().flat_map(|lesson| lesson.steps).map(|step| step.link());
        steps.chain([self.first_link()]).flat_map(|link| link.parts).collect()
    }

    /// Takes a main setting of the page's link for somebody's choice, if no demonstration has that
    /// value. So a reload does not turn the user's numbers into leftovers.
    pub fn note_choices_of_link(&mut self) {
        let demonstrated = self.demonstrated_values();
        for leftover in self.all_leftovers() {
            if self.extras().is_some_and(|run| !run.is_setting_folded(leftover.index))
                && !leftover.is_among(&demonstrated)
                && leftover.value != leftover.spec.default
            {
                self.note_chosen(leftover.index);
            }
        }
    }

    /// See `SettingRules::has_use_for`.
    pub fn has_use_for(&self, name: &str) -> bool {
        self.extras().is_some_and(|run| run.has_use_for(name))
    }

    pub(super) fn note_chosen(&mut self, index: usize) {
        if !self.chosen_settings.contains(&index) {
            self.chosen_settings.push(index);
        }
    }

    /// Whether the run has the actions of the first view, and no others.
    fn has_script(&self) -> bool {
        !self.environment.is_embedded() && self.run().link().actions == self.first_link().actions
    }

    /// Whether the run is still the first view, with nothing that the user has changed or done.
    pub fn is_first_view(&self) -> bool {
        let first = self.first_settings();
        let has_first_value = |(spec, value): (&SettingSpec, i64)| {
            let overridden = first.iter().find(|(first_spec, _)| *first_spec == spec);
            value == overridden.map_or(spec.default, |(_, first_value)| *first_value)
        };
        let is_untouched = !self.run().has_own_data() && self.settings().all(has_first_value);
        is_untouched && self.has_script() && !self.runs.are_compared()
    }

    /// The indices of the settings that a paste leaves alone unless it states them: all that the
    /// user has chosen, on this page or in its link.
    pub(super) fn own_settings(&self) -> Vec<usize> {
        // The values that come from a demonstration, not from the user.
        let mut inherited = self.inherited_first_settings();
        let demonstrated = self.demonstrated_values();
        for leftover in self.all_leftovers() {
            if leftover.is_among(&demonstrated) {
                inherited.push((leftover.spec, leftover.value));
            }
        }

        let mut own = Vec::new();
        for (index, (spec, value)) in self.settings().enumerate() {
            let is_changed_by_user = value != spec.default && !inherited.contains(&(spec, value));
            if self.chosen_settings.contains(&index) || is_changed_by_user {
                own.push(index);
            }
        }
        own
    }

    /// The settings of the first view, if the run has at least half of them. Another link may share
    /// a few by chance.
    fn inherited_first_settings(&self) -> Vec<(&'static SettingSpec, i64)> {
        let first = self.first_settings();
        let shared = self.settings().filter(|setting| first.contains(setting)).count();
        if 2 * shared >= first.len() || self.has_script() { first } else { Vec::new() }
    }

    fn all_leftovers(&self) -> Vec<Leftover> {
        self.extras().map_or(Vec::new(), |run| leftovers_of(run, &self.chosen_settings))
    }

    /// The leftovers that have an effect; none in the first view.
    pub fn leftovers(&self) -> Vec<Leftover> {
        if self.is_first_view() {
            return Vec::new();
        }
        let mut leftovers = self.all_leftovers();
        leftovers.retain(|leftover| self.run().setting_matters(leftover.index));
        leftovers
    }

    /// Gives all leftovers their real defaults, also those that have no effect yet.
    pub fn use_real_defaults(&mut self) {
        self.follow_outcome(None, &|state| {
            for Leftover { index, default, .. } in state.all_leftovers() {
                let _ = state.runs.first_mut().begin(Change::Setting(index, default));
            }
            state.recompute();
        });
    }
}
