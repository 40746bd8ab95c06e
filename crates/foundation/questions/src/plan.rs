//! The simulations that a chart needs. A plan does not depend on the present value of its own
//! setting, so moving the dot computes nothing anew.

use crate::scale::present_value;
use crate::{
    Cell, Chart, Job, Metric, Point, Question, Scale, Series, Setting, Stop, Trial, overlaid,
    sentence,
};
use explainer::settings::SAMPLE_KEY;
use explainer::words::listed;
use explainer::{Entry, Player, SettingSpec, overlay};
use link::Link;

/// The simulations for one metric at one stop of the axis.
#[derive(Clone, Debug, PartialEq)]
struct CellPlan {
    typical: Trial,
    counterexamples: Vec<Trial>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    pub question: &'static Question,
    pub setting: &'static Setting,
    pub scale: Scale,
    /// What the chart is typical of.
    pub note: String,
    /// The index of each metric, with a cell for each stop.
    columns: Vec<(usize, Vec<CellPlan>)>,
}

impl Plan {
    /// `None` if the setting has no chart or no effect, or if no link can hold the user's data.
    pub fn new(
        question: &'static Question,
        setting: &'static Setting,
        scale: Scale,
        run: &dyn Player,
    ) -> Option<Plan> {
        if !setting.has_chart() || !scale.has_effect(run) || run.data_missing_from_link().is_some()
        {
            return None;
        }
        let user_settings = link_of_settings(question, run);
        let workload = match &setting.workload {
            Some(workload) => overlaid(user_settings.clone(), &workload.link),
            None => {
                let mut pictured = question.pictured_run(run);
                pictured.parts.retain(|(key, _)| !is_only_presentation(key));
                pictured
            }
        };

        let cell = |metric: &Metric, stop: &Stop| {
            let trial = |base: &Link, additions: &Link| {
                let link = scale.applied(stop, run, overlaid(base.clone(), additions));
                Trial { fragment: link::write(&link), readout: metric.readout.into() }
            };
            let counterexamples =
                metric.counterexamples.iter().map(|link| trial(&user_settings, link)).collect();
            CellPlan { typical: trial(&workload, &metric.with), counterexamples }
        };
        let mut columns = Vec::new();
        for index in setting.metrics() {
            let metric = &question.metrics[index];
            columns.push((index, scale.stops.iter().map(|stop| cell(metric, stop)).collect()));
        }
        Some(Plan { question, setting, note: note(question, setting, run), scale, columns })
    }

    /// All simulations, stop by stop, so that the metrics of one run follow each other.
    pub fn trials(&self) -> Vec<Trial> {
        let mut trials = Vec::new();
        let mut counterexamples = Vec::new();
        for stop in 0..self.scale.stops.len() {
            for (_, cells) in &self.columns {
                trials.push(cells[stop].typical.clone());
                counterexamples.extend_from_slice(&cells[stop].counterexamples);
            }
        }
        trials.append(&mut counterexamples);
        trials
    }

    /// Each result with its trial at one stop.
    pub fn trials_at(&self, stop: usize) -> impl Iterator<Item = (&Metric, &Trial)> {
        let metrics = &self.question.metrics;
        self.columns
            .iter()
            .filter_map(move |(index, cells)| Some((&metrics[*index], &cells.get(stop)?.typical)))
    }

    /// Computes the chart in one piece.
    pub fn compute(&self, entry: &'static Entry) -> Chart {
        let mut job = Job::new(entry, self.trials(), self.setting.runs());
        job.work(&|| false);
        self.chart(&|trial| job.point(trial), 1.0)
    }

    /// The chart as far as `point` knows it.
    pub fn chart(&self, point: &dyn Fn(&Trial) -> Option<Point>, progress: f64) -> Chart {
        let cell = |plan: &CellPlan| match point(&plan.typical) {
            None => Cell::Pending,
            Some(typical) if !typical.mean.is_finite() => Cell::Missing,
            Some(typical) => {
                let can_fail =
                    plan.counterexamples.iter().filter_map(point).any(|found| found.mean > 0.0);
                Cell::Measured { point: typical, can_fail }
            }
        };
        let series = |(index, cells): &(usize, Vec<CellPlan>)| Series {
            metric: &self.question.metrics[*index],
            shapes: self
                .setting
                .shapes
                .iter()
                .filter(|(of, _)| of == index)
                .map(|(_, shape)| shape)
                .collect(),
            cells: cells.iter().map(cell).collect(),
            is_of_picture: self.setting.is_of_picture(&self.question.metrics[*index]),
            is_final: progress >= 1.0,
        };
        Chart {
            setting: self.setting,
            scale: self.scale.clone(),
            series: self.columns.iter().map(series).collect(),
            progress,
        }
    }
}

/// Whether a link's parameter only changes how a run is shown: an author's figure, names and notes.
fn is_only_presentation(key: &str) -> bool {
    link::figure::is_key(key) || overlay::is_key(key)
}

/// The user's settings alone, with the question's seed. An average must not depend on the random
/// numbers that the user happens to see.
fn link_of_settings(question: &Question, run: &dyn Player) -> Link {
    let Link { slug, mut parts, .. } = question.at_rest_with_settings_of(run);
    parts.retain(|(key, _)| key != SAMPLE_KEY && !is_only_presentation(key));
    Link { slug, parts, seed: question.run.seed, ..Link::default() }
}

/// The text under the chart: the workload's note, and which of the user's changes the chart ignores
/// because its workload sets those settings itself.
fn note(question: &Question, setting: &Setting, run: &dyn Player) -> String {
    let shown_value = |key: &str| {
        let (index, spec) = run.schema().iter().enumerate().find(|(_, spec)| spec.key == key)?;
        let allowed = spec.limited_to(run.setting_limit(index));
        Some(spec.show(allowed.clamp(present_value(question, run, index))))
    };
    let note = sentence::filled(setting.note, &shown_value).unwrap_or_default();
    let Some(workload) = &setting.workload else { return note };

    let is_replaced = |&(index, spec): &(usize, &SettingSpec)| {
        let value_in = |link: &Link| {
            let (_, text) = link.parts.iter().find(|(key, _)| key == spec.key)?;
            spec.read(text).ok()
        };
        let present = run.setting_value(index);
        let opening_value = value_in(&question.run).unwrap_or(spec.default);
        let story_value = question.story.as_ref().and_then(|story| value_in(&story.link));

        let is_changed_by_user = present != opening_value && Some(present) != story_value;
        let workload_differs = value_in(&workload.link).is_some_and(|value| value != present);
        spec.key != setting.key && is_changed_by_user && workload_differs
    };
    let replaced = run.schema().iter().enumerate().filter(is_replaced);
    let labels: Vec<_> = replaced.map(|(_, spec)| format!("“{}”", spec.label)).collect();
    if labels.is_empty() {
        note
    } else {
        format!("{note} The chart does not follow {}.", listed(&labels))
    }
}
