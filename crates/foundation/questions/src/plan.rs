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
        let mut pictured = question.pictured_run(run);
        pictured.parts.retain(|(key, _)| !link::figure::is_key(key) && !overlay::is_key(key));
        // An average does not depend on the random numbers that the user happens to see.
        let Link { slug, mut parts, .. } = question.at_rest_with_settings_of(run);
        parts.retain(|(key, _)| {
            key != SAMPLE_KEY && !link::figure::is_key(key) && !overlay::is_key(key)
        });
        let own = Link { slug, parts, seed: question.run.seed, ..Link::default() };
        let workload = setting
            .workload
            .as_ref()
            .map_or(pictured, |workload| overlaid(own.clone(), &workload.link));
        let cell = |metric: &Metric, stop: &Stop| {
            let trial = |base: &Link, more: &Link| Trial {
                fragment: link::write(&scale.applied(stop, run, overlaid(base.clone(), more))),
                readout: metric.readout.into(),
            };
            let counterexamples = metric.counterexamples.iter().map(|it| trial(&own, it)).collect();
            CellPlan { typical: trial(&workload, &metric.with), counterexamples }
        };
        let column = |index: usize| {
            (index, scale.stops.iter().map(|it| cell(&question.metrics[index], it)).collect())
        };
        let columns = setting.metrics().into_iter().map(column).collect();
        Some(Plan { question, setting, note: note(question, setting, run), scale, columns })
    }

    /// Stop by stop, so that the metrics of one run follow each other.
    pub fn trials(&self) -> Vec<Trial> {
        let cells = (0..self.scale.stops.len())
            .flat_map(|stop| self.columns.iter().map(move |(_, it)| &it[stop]));
        let typical = cells.clone().map(|cell| &cell.typical);
        typical.chain(cells.flat_map(|cell| &cell.counterexamples)).cloned().collect()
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
                    plan.counterexamples.iter().filter_map(point).any(|it| it.mean > 0.0);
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

/// The workload's note, and those of the user's changes that the workload replaces.
fn note(question: &Question, setting: &Setting, run: &dyn Player) -> String {
    let shown = |key: &str| {
        let (index, spec) = run.schema().iter().enumerate().find(|(_, spec)| spec.key == key)?;
        Some(spec.show(
            spec.limited_to(run.setting_limit(index)).clamp(present_value(question, run, index)),
        ))
    };
    let note = sentence::filled(setting.note, &shown).unwrap_or_default();
    let Some(workload) = &setting.workload else { return note };
    let is_replaced = |&(index, spec): &(usize, &SettingSpec)| {
        let value_in =
            |link: &Link| spec.read(&link.parts.iter().find(|(key, _)| key == spec.key)?.1).ok();
        let present = run.setting_value(index);
        let is_ours = present == value_in(&question.run).unwrap_or(spec.default)
            || Some(present) == question.story.as_ref().and_then(|story| value_in(&story.link));
        spec.key != setting.key
            && !is_ours
            && value_in(&workload.link).is_some_and(|it| it != present)
    };
    let replaced = run.schema().iter().enumerate().filter(is_replaced);
    let labels: Vec<_> = replaced.map(|(_, spec)| format!("“{}”", spec.label)).collect();
    if labels.is_empty() {
        note
    } else {
        format!("{note} The chart does not follow {}.", listed(&labels))
    }
}
