//! Tries a question as a visitor would, for `native questions` and for every topic's tests. It
//! presses each button and moves each setting, and collects a *fault* for whatever has no visible
//! effect, does not fit its place, or contradicts the chart.

mod agreement;
mod plans;
mod playback;
mod values;

use crate::visit::{DESK, PHONE, Visit};
use crate::{
    Action, Button, Command, MOST_BUTTONS, Metric, Plan, Point, Question, Scale, Setting, Shape,
    Target, Trial, Unit,
};
use draw::scene::Scene;
use explainer::{Entry, Parts, Player, Readout, SettingSpec, View};
use link::Link;
use sim::Micros;
use std::collections::BTreeMap;
use teaching::handout;
use teaching::snapshots::Screen;

const SCREENS: [Screen; 2] = [DESK, PHONE];
/// How many frames of the first second after a press are compared.
const FRAMES: u64 = 4;
const MOST_ROWS: usize = 5;
// What fits its place, in characters.
const LONGEST_TITLE: usize = 48;
const LONGEST_SHORT_TITLE: usize = 18;
const LONGEST_BUTTON: usize = 28;
const LONGEST_LABEL: usize = 32;
const LONGEST_RESULT: usize = 40;
const LONGEST_SENTENCE: usize = 100;
const LONGEST_CONCLUSION: usize = 130;
const LONGEST_NOTE: usize = 100;

pub struct Review {
    entry: &'static Entry,
    question: &'static Question,
    run: Box<dyn Player>,
    /// The points that have been computed, by their trial and number of runs.
    points: BTreeMap<(Trial, usize), Point>,
    /// What was seen, for the author.
    pub report: Vec<String>,
    pub faults: Vec<String>,
}

impl Review {
    pub fn of(entry: &'static Entry, question: &'static Question) -> Review {
        let (run, complaints) = (entry.open)(&question.run);
        let mut review = Review {
            entry,
            question,
            run,
            points: BTreeMap::new(),
            report: Vec::new(),
            faults: Vec::new(),
        };
        for complaint in complaints {
            review.fault(format!("{}: {}", complaint.part, complaint.why));
        }
        review.check_length(question.title, LONGEST_TITLE);
        review.check_length(question.short_title, LONGEST_SHORT_TITLE);
        if question.is_about_change() {
            review.check_placeholders();
            review.check_plans();
            return review;
        }
        review.check_pictures();
        review.check_story();
        review.check_placeholders();

        let buttons = question.actions.len() + question.story.iter().count();
        if buttons > MOST_BUTTONS {
            review.fault(format!(
                "a question has at most {MOST_BUTTONS} buttons, with that of its story"
            ));
        }
        for action in &question.actions {
            review.check_action(action);
        }
        for setting in &question.settings {
            review.check_setting(setting);
        }
        for setting in question.charted_settings() {
            review.check_chart(setting);
        }
        review.check_all_values();
        review
    }

    /// The question as it opens.
    fn visit(&self) -> Visit {
        Visit { entry: self.entry, question: self.question, run: self.run.duplicate() }
    }

    fn fault(&mut self, why: String) {
        let fault = format!("{}/{}: {why}", self.entry.meta.slug, self.question.name);
        if !self.faults.contains(&fault) {
            self.faults.push(fault);
        }
    }

    fn check_length(&mut self, text: &str, most: usize) {
        if !(1..=most).contains(&text.chars().count()) {
            self.fault(format!("“{text}” must have from 1 to {most} characters"));
        }
    }

    fn open(&mut self, link: &Link) -> Box<dyn Player> {
        let (mut run, complaints) = (self.entry.open)(link);
        if let Some(first) = complaints.first() {
            self.fault(format!("{}: {}, in {}", first.part, first.why, link::write(link)));
        }
        handout::refine(&mut *run);
        run
    }

    fn view(&self, screen: Screen) -> View {
        View {
            parts: self.question.parts_in(&*self.run),
            follow: self.run.followed(),
            ..screen.view()
        }
    }

    fn check_labels(&mut self, run: &mut dyn Player, when: &str) {
        for screen in SCREENS {
            for label in run.scene(&self.view(screen)).left_out().filter(|label| !label.is_optional)
            {
                self.fault(format!("{when}, “{}” has no room on a {}", label.words, screen.name));
            }
        }
    }

    fn check_pictures(&mut self) {
        let known = Parts::keys(self.run.parts());
        for part in self.question.parts.iter().flatten().filter(|part| !known.contains(part)) {
            self.fault(format!("the picture has no part “{part}”"));
        }
        let seconds = (self.run.settled_at() - self.run.now()) / self.entry.meta.pace;
        self.report.push(format!("moves for {seconds} s"));
        self.check_labels(&mut *self.run.duplicate(), "at rest");
        if let Some(link) = self.question.story_for(&*self.run) {
            let mut shown = self.open(&link);
            shown.seek(shown.settled_at());
            self.check_labels(&mut *shown, "after the story");
        }
    }

    fn check_action(&mut self, action: &Action) {
        if let Action::Typed(name) = action
            && self.run.text_actions().iter().all(|field| field.act != *name)
        {
            self.fault(format!("there is no text action “{name}”"));
        }
        let Some(Button { label, command }) = action.button(&*self.run) else { return };
        self.report.push(format!("button “{label}”: {command:?}"));
        self.check_length(&label, LONGEST_BUTTON);
        match command {
            Some(Command::Act(act)) => {
                if let Err(why) = answers_soon(&*self.run, &act, &self.view(SCREENS[0])) {
                    self.fault(format!("“{label}”: {why}"));
                }
                if let Ok(playing) = self.visit().with_action(&act) {
                    self.check_rest(&label, playing);
                }
            }
            None if !self.is_enabled_by_another(action) => {
                self.fault(format!("{action:?} is never possible"))
            }
            _ => {}
        }
    }

    /// Whether the story or another button makes this action possible, as a crash does a restart.
    fn is_enabled_by_another(&self, action: &Action) -> bool {
        let is_possible =
            |run: &dyn Player| action.button(run).is_some_and(|button| button.command.is_some());

        if let Some(mut visit) = self.visit().with_story() {
            visit.run.seek(visit.over_at());
            if is_possible(&*visit.run) {
                return true;
            }
        }
        for button in self.question.actions.iter().filter_map(|other| other.button(&*self.run)) {
            let Some(Command::Act(act)) = button.command else { continue };
            let mut run = self.run.duplicate();
            if run.act(&act).is_err() {
                continue;
            }
            for at in [self.run.now(), sim::time::MAX] {
                run.seek(at);
                if is_possible(&*run) {
                    return true;
                }
            }
        }
        false
    }

    fn check_setting(&mut self, setting: &Setting) {
        if let Some(scale) = self.checked_scale(setting) {
            self.check_effect_on_picture(setting, &scale);
        }
    }

    fn checked_scale(&mut self, setting: &Setting) -> Option<Scale> {
        let key = setting.key;
        let scale = Scale::of(self.question, setting, &*self.run);
        let Some(scale) = scale.filter(|scale| scale.stops.len() > 1) else {
            self.fault(format!("“{key}” is no setting, or has no list of values"));
            return None;
        };
        self.check_length(&scale.label, LONGEST_LABEL);
        let is_listed = |value: &String| {
            setting.values.is_empty() || setting.values.iter().any(|(listed, _)| listed == value)
        };
        if !scale.stops.iter().all(|stop| is_listed(&stop.value)) {
            self.fault(format!(
                "the values of “{key}” must include the run’s, and be spelt as links spell them"
            ));
        }
        if let Target::Setting(_, spec) = scale.target
            && let Some((_, why)) =
                setting.values.iter().find_map(|(value, _)| spec.read(value).err())
        {
            self.fault(format!("{key}: {why}"));
        }
        self.check_field(&scale);
        Some(scale)
    }

    /// The field beside a slider must read back each number that it shows.
    fn check_field(&mut self, scale: &Scale) {
        let Target::Setting(_, spec) = scale.target else { return };
        for stop in scale.stops.iter().filter(|_| !scale.is_choice()) {
            let has_number = stop.label.contains(|letter: char| letter.is_ascii_digit());
            if has_number && spec.typed(&stop.label).value != Some(stop.amount as i64) {
                self.fault(format!(
                    "typing “{}” does not give {}={}",
                    stop.label, spec.key, stop.value
                ));
            }
        }
    }

    /// A text may name the question's controls. All other settings are fixed.
    fn check_placeholders(&mut self) {
        let question = self.question;
        let mut texts = vec![question.note];
        if let Some(story) = &question.story {
            texts.push(story.label);
            texts.extend(story.link.actions.iter().map(|(_, action)| action.as_str()));
        }
        texts.extend(question.metrics.iter().map(|metric| metric.label));
        texts.extend(question.settings.iter().flat_map(|it| [it.label, it.note, &it.sentence]));
        for text in texts {
            let is_known = |name: &str| {
                name.contains(" at ") || question.settings.iter().any(|setting| setting.key == name)
            };
            if crate::wording::filled(text, &|name| is_known(name).then(String::new)).contains('{')
            {
                self.fault(format!("“{text}” has a placeholder that is none of the controls"));
            }
        }
    }

    /// Draws each option of a choice, or both ends of a slider, at rest and after the story.
    fn check_effect_on_picture(&mut self, setting: &Setting, scale: &Scale) {
        let key = setting.key;
        let mut frames = Vec::new();
        let view = self.view(SCREENS[0]);
        let stride = if scale.is_choice() { 1 } else { scale.stops.len() - 1 };
        for stop in scale.stops.iter().step_by(stride) {
            let mut at_rest =
                self.open(&scale.applied(stop, &*self.run, self.question.run.clone()));
            self.check_labels(&mut *at_rest, &format!("with {key}={}", stop.value));
            let mut with_story = self.visit().with_stop(scale, stop).played(Visit::over_at).run;
            let over_at = with_story.settled_at();
            frames.push([
                frame_at(&mut *at_rest, self.run.now() + self.entry.meta.pace, &view),
                frame_at(&mut *with_story, over_at, &view),
            ]);
        }
        let changes_nothing = frames
            .windows(2)
            .all(|pair| pair[0].iter().zip(&pair[1]).all(|(one, other)| look_the_same(one, other)));
        if changes_nothing && !setting.is_charted() {
            self.fault(format!(
                "“{key}” has no chart, and changes neither the picture nor the story"
            ));
        }
    }

    /// The plan at the opening settings, or else with the first option of another setting that
    /// gives it an effect.
    fn plan(&self, setting: &'static Setting) -> Option<Plan> {
        let plan = |run: &dyn Player| {
            Plan::new(self.question, setting, Scale::of(self.question, setting, run)?, run)
        };
        if let Some(found) = plan(&*self.run) {
            return Some(found);
        }
        for other in &self.question.settings {
            let Some(scale) = Scale::of(self.question, other, &*self.run) else { continue };
            for stop in &scale.stops {
                let link = scale.applied(stop, &*self.run, self.question.run.clone());
                let (run, _) = (self.entry.open)(&link);
                if let Some(found) = plan(&*run) {
                    return Some(found);
                }
            }
        }
        None
    }

    /// Computes a setting's chart, and checks it against its declared shapes and the picture.
    fn check_chart(&mut self, setting: &'static Setting) {
        let key = setting.key;
        let Some(plan) = self.plan(setting) else {
            return self.fault(format!("“{key}” never has an effect"));
        };
        let fixed_parts = setting.workload.iter().flat_map(|workload| &workload.link.parts);
        let is_fixed = |other: &&Setting| {
            other.key != key && fixed_parts.clone().any(|(fixed, _)| fixed == other.key)
        };
        if let Some(other) = self.question.settings.iter().find(is_fixed) {
            self.fault(format!("the workload of “{key}” replaces the user’s “{}”", other.key));
        }
        if plan.scale.is_choice() && plan.scale.stops.len() > MOST_ROWS {
            self.fault(format!("the chart of “{key}” has more than {MOST_ROWS} rows"));
        }
        if setting.workload.is_some() || !plan.note.is_empty() {
            self.check_length(&plan.note, LONGEST_NOTE);
        }
        self.check_fixed_moments(&plan);
        self.check_agreement(setting);
        self.check_agreement_at_stops(setting, &plan.scale);
        let position = plan.scale.position(&*self.run).unwrap_or(0);
        for (metric, trial) in plan.trials_at(position) {
            self.check_label_of_average(setting, metric);
            let run = self.open(&trial.link(self.entry, 0));
            let is_read_late = link::parse(&trial.fragment).0.at.is_some_and(|at| at > run.end());
            if is_read_late && setting.workload.is_some() {
                self.fault(format!(
                    "“{}” is read after the end, at {}",
                    metric.name,
                    sim::time::with_unit(run.end())
                ));
            }
            self.check_metric(metric, trial.read(&*run));
        }
        let chart = self.compute(&plan);
        self.check_claims(&chart, Shape::at_opening, "as it opens");
        self.check_length(&chart.heading().replace("**", ""), LONGEST_SENTENCE);
        self.report.extend(chart.series.iter().map(|series| chart.describe(series)));
        self.report.push(format!("{} ({})", chart.heading(), plan.note));
    }

    /// A result is read when its run has ended, whenever that is at the reader's settings. Only one
    /// that changes afterwards, as a rate does, may be read at a fixed moment.
    fn check_fixed_moments(&mut self, plan: &Plan) {
        let mut has_fixed_moment = false;
        for stop in 0..plan.scale.stops.len() {
            for (metric, trial) in plan.trials_at(stop) {
                let (link, _) = link::parse(&trial.fragment);
                if plan.setting.is_of_picture(metric) || link.at.is_none_or(|at| at == 0) {
                    continue;
                }
                has_fixed_moment = true;
                let mut run = self.open(&link);
                let value = |run: &dyn Player| trial.read(run)?.value;
                let at_moment = value(&*run);
                run.seek(run.end());
                if value(&*run) != at_moment {
                    return;
                }
            }
        }
        if has_fixed_moment {
            let key = plan.setting.key;
            self.fault(format!(
                "the results for “{key}” are the same at the end; remove their `t`"
            ));
        }
    }

    fn check_metric(&mut self, metric: &Metric, readout: Option<Readout>) {
        self.check_length(metric.label, LONGEST_RESULT);
        let Some(Readout { value: Some(value), text, unit, label, .. }) = readout else {
            return self.fault(format!("the workload gives “{}” no value", metric.readout));
        };
        let ours = metric.unit.show(value);
        self.report.push(format!("in one run, “{ours}” is the readout “{text} {unit} {label}”"));
        let has_known_unit = matches!(Unit::read(unit), Unit::Time { .. } | Unit::Percent);
        if has_known_unit
            && value > 1.0
            && is_written(value, &text)
            && Unit::read(unit) != metric.unit
        {
            self.fault(format!("“{}” is in {unit}", metric.name));
        }
    }
}

/// Each setting of a topic must be in one group of `text`, its `questions.md`, unless it has only a
/// few settings and no groups.
pub fn faults_of_groups(entry: &Entry, text: &'static str) -> Vec<String> {
    const MOST_WITHOUT_GROUPS: usize = 9;
    let groups = crate::groups::read(text);
    if groups.is_empty() && entry.schema.len() <= MOST_WITHOUT_GROUPS {
        return Vec::new();
    }
    let keys: Vec<_> = groups.iter().flat_map(|group| group.keys.clone()).collect();
    let slug = entry.meta.slug;
    let unknown = keys.iter().filter(|key| entry.schema.iter().all(|spec| spec.key != **key));
    let mut faults: Vec<_> = unknown.map(|key| format!("{slug}: “{key}” is no setting")).collect();
    for SettingSpec { key, label, .. } in entry.schema {
        if keys.iter().filter(|listed| *listed == key).count() != 1 {
            faults
                .push(format!("{slug}: `{key}` ({label}) must be in one group of Your simulation"));
        }
    }
    faults
}

/// Whether a readout's text is its value, and not that value in another unit.
fn is_written(value: f64, text: &str) -> bool {
    sim::decimal::parse(&text.replace(',', ""))
        .is_some_and(|written| (written - value).abs() <= 0.5)
}

fn frame_at(run: &mut dyn Player, at: Micros, view: &View) -> Scene {
    run.seek(at);
    run.scene(view)
}

/// Ignores what only a tooltip would show.
fn look_the_same(one: &Scene, other: &Scene) -> bool {
    [(&*one.base, &*other.base), (&one.live, &other.live)].into_iter().all(|(one, other)| {
        one.cloud == other.cloud
            && one
                .items
                .iter()
                .map(|item| &item.shape)
                .eq(other.items.iter().map(|item| &item.shape))
    })
}

/// Presses a button as the page does, and compares the next second with the same run without that
/// action.
pub fn answers_soon(run: &dyn Player, action: &str, view: &View) -> Result<(), String> {
    let mut with = run.duplicate();
    with.seek(run.ready_at(action));
    let pressed_at = with.now();
    with.act(action)?;
    let mut without = with.duplicate();
    without.undo();
    let mut moments = (1..=FRAMES).rev().map(|frame| pressed_at + run.meta().pace * frame / FRAMES);
    let is_unchanged = moments.all(|at| {
        look_the_same(&frame_at(&mut *with, at, view), &frame_at(&mut *without, at, view))
    });
    if is_unchanged {
        return Err("the picture stays the same for a second".into());
    }
    Ok(())
}
