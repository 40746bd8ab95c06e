//! Whether a run is one that a question's own controls and buttons lead to. Only then are its words
//! known to be true.

use crate::{Action, Question, Scale, Target, name_of, set_part, value_in};
use explainer::settings::SAMPLE_KEY;
use explainer::{Player, SettingSpec, overlay, revision};
use link::Link;

impl Question {
    /// Whether the question's sentences, notes and labels are about this run.
    pub fn covers(&'static self, run: &dyn Player) -> bool {
        self.covers_all_but_data(run) && self.covers_data(run)
    }

    /// Whether the question's title and controls fit this run. With another sheet than its own, its
    /// chart has computed labels.
    pub fn applies_to(&'static self, run: &dyn Player) -> bool {
        if !self.takes_any_sheet {
            return self.covers(run);
        }
        // A calculator's actions only edit its sheet, or select something.
        let example = example_setting(run);
        run.schema().iter().enumerate().all(|(index, spec)| {
            let is_of_sheet = Some(index) == example || self.sheet_settings.contains(&spec.key);
            is_of_sheet || self.covers_setting(run, index)
        })
    }

    /// Whether all settings have the values that the question opens with.
    pub fn has_its_settings_in(&self, run: &dyn Player) -> bool {
        run.schema().iter().enumerate().all(|(index, spec)| {
            run.setting_value(index) == value_in(&self.run, spec).unwrap_or(spec.default)
        })
    }

    /// Whether a calculator has the sheet that the question opens with, or that its story makes.
    pub fn has_its_sheet_in(&'static self, run: &dyn Player) -> bool {
        let (opening, _) = (run.entry().open)(&self.run);
        sheet_of(&*opening) == sheet_of(run) || (self.is_story_in(run) && self.covers(run))
    }

    /// The run with which the question opens. `sheet` is a link with the reader's own sheet, if
    /// they have one.
    pub fn run_with(&self, sheet: Option<&Link>) -> Link {
        let mut link = self.run.clone();
        if self.takes_any_sheet {
            for (key, value) in sheet.iter().flat_map(|sheet| &sheet.parts) {
                set_part(&mut link, key, value);
            }
        }
        link
    }

    fn covers_all_but_data(&self, run: &dyn Player) -> bool {
        let link = run.link();
        let has_own_seed = link.seed == self.run.seed || Some(run.seed()) == self.run.seed;
        let story = self.story_actions(run);
        let is_own_action = |timed @ (_, action): &(_, String)| {
            story.contains(timed) || self.actions.iter().any(|own| own.can_perform(action))
        };
        let has_own_script = (has_own_seed || self.draws_other_samples())
            && self.without_setup(&link.actions).iter().all(is_own_action);
        // All that is said of a plan is computed from its run.
        (has_own_script || self.is_about_change())
            && (0..run.schema().len()).all(|index| self.covers_setting(run, index))
    }

    fn covers_setting(&self, run: &dyn Player, index: usize) -> bool {
        run.is_setting_overridden(index)
            || self.covers_value(&run.schema()[index], run.setting_value(index))
    }

    fn draws_other_samples(&self) -> bool {
        self.actions.iter().any(|action| matches!(action, Action::AnotherSample { .. }))
    }

    fn covers_value(&self, spec: &SettingSpec, value: i64) -> bool {
        let control = self.settings.iter().find(|setting| setting.key == spec.key);
        value == value_in(&self.run, spec).unwrap_or(spec.default)
            || self.story.as_ref().is_some_and(|story| value_in(&story.link, spec) == Some(value))
            || control.is_some_and(|control| control.reaches(spec, value))
            || (spec.key == SAMPLE_KEY && self.draws_other_samples())
    }

    fn covers_data(&'static self, run: &dyn Player) -> bool {
        let link = run.link();
        if run.data_missing_from_link().is_some() {
            return false;
        }
        data_in(&link, run) == data_in(&self.run, run) || self.covers_sheet(link, run)
    }

    /// Whether a calculator's text differs from the question's only in the numbers of its controls,
    /// and in what its buttons do. Moving a control writes their effects into the text.
    fn covers_sheet(&'static self, link: Link, run: &dyn Player) -> bool {
        if run.sliders().is_none() {
            return false;
        }
        let mut asked = self.run.clone();
        for (key, value) in &link.parts {
            if self.settings.iter().any(|setting| setting.key == key) {
                set_part(&mut asked, key, value);
            }
        }
        let open = |link| (run.entry().open)(&link).0;
        let given = open(Link { actions: Vec::new(), ..link });
        self.sets_of_presses().into_iter().any(|presses| {
            let actions = presses.into_iter().map(|action| (0, action.into())).collect();
            self.controls_lead_to(open(Link { actions, ..asked.clone() }), &*given)
        })
    }

    /// Each subset of the buttons that name a whole action, such as `parallel(3)`.
    fn sets_of_presses(&self) -> Vec<Vec<&'static str>> {
        let mut sets = vec![Vec::new()];
        for action in &self.actions {
            if let Action::Offered(choices) = action
                && let [(act, _)] = choices[..]
                && act != name_of(act)
            {
                for mut set in sets.clone() {
                    set.push(act);
                    sets.push(set);
                }
            }
        }
        sets
    }

    /// Whether the controls can turn the text of `asked` into that of `given`.
    fn controls_lead_to(&'static self, mut asked: Box<dyn Player>, given: &dyn Player) -> bool {
        for setting in &self.settings {
            let Some(scale) = Scale::of(self, setting, given) else { return false };
            let Target::SheetNumber(nth) = scale.target else { continue };
            let Some(stop) = scale.position(given).map(|position| &scale.stops[position]) else {
                return false;
            };
            match asked.text_with_slider_at(nth, &stop.value) {
                Ok(text) if scale.reaches(stop) => asked.set_text(&text),
                _ => return false,
            }
        }
        asked.annotated_text().text.trim() == given.annotated_text().text.trim()
    }
}

/// The index of a calculator's first list, which chooses its example.
pub fn example_setting(run: &dyn Player) -> Option<usize> {
    run.sliders()?;
    run.schema().iter().position(|spec| matches!(spec.kind, explainer::Kind::Choice(_)))
}

/// A calculator's sheet as a link: its example, the settings that go with it, and its text if they
/// do not give that.
pub fn sheet_of(run: &dyn Player) -> Option<Link> {
    let example = example_setting(run)?;
    let questions = crate::of(run.entry());
    let mut sheet = Link { slug: run.entry().meta.slug.into(), ..Link::default() };
    for (index, spec) in run.schema().iter().enumerate() {
        if index == example || questions.iter().any(|it| it.sheet_settings.contains(&spec.key)) {
            set_part(&mut sheet, spec.key, &spec.write(run.setting_value(index)));
        }
    }

    let text = run.annotated_text().text;
    let (unedited, _) = (run.entry().open)(&sheet);
    if text != unedited.annotated_text().text {
        set_part(&mut sheet, run.text_link_key(), &text);
    }
    Some(sheet)
}

/// Whether a parameter only changes how a run is shown: an author's figure, names and notes.
pub(crate) fn is_presentation(key: &str) -> bool {
    link::figure::is_key(key) || overlay::is_key(key)
}

/// The parameters with a text or with pasted data.
fn data_in<'a>(link: &'a Link, run: &dyn Player) -> Vec<&'a (String, String)> {
    let is_data = |(key, _): &&(String, String)| {
        let is_setting = run.schema().iter().any(|spec| spec.key == key);
        !is_setting && !is_presentation(key) && key != revision::KEY
    };
    link.parts.iter().filter(is_data).collect()
}
