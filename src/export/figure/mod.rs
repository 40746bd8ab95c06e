//! An author's figure as every file shows it: its run, time range, picture, the values of its
//! controls, its readouts, chart and caption.
//!
//! All of that comes from the figure's link. The live figure takes it from the same places, but
//! shows the parts below the picture as HTML. A file needs them as pictures.

mod caption;
mod chart;
mod numbers;
#[cfg(test)]
mod tests;
mod texts;

use super::Shown;
use crate::state::own_figure::{self, Times};
use crate::state::readouts::AuthorsResult;
use draw::scene::{Layer, Scene};
use explainer::rehearsal::Rehearsal;
use explainer::{Parts, PlainPlayer, Player};
use questions::change::CHART_NAME;
use questions::{Job, Plan, Scale};
use teaching::figure::Figure;

/// The width of a post's column in pixels, which a file has unless another is chosen.
pub const USUAL_WIDTH: u32 = 640;
/// The space left and right of the texts below the picture.
const MARGIN: f32 = 24.0;

/// The space left and right of the picture in a figure of this width, as in `assets/words.css`. With
/// the same width, a file's picture has the same layout as the live one.
pub fn picture_margin(width: f32) -> f32 {
    if width > 560.0 { 13.0 } else { 1.0 }
}

/// The simulator's limits as a paragraph below any exported picture. `None` if there are none.
pub(super) fn limits_scene(limits: &[String], width: f32) -> Option<Scene> {
    const PADDING: f32 = 6.0;
    if limits.is_empty() {
        return None;
    }
    let mut live = Layer::default();
    let room = width - 2.0 * MARGIN;
    let bottom = texts::SOFT.paragraph(&mut live, &limits.join(" "), (MARGIN, PADDING), room);
    Some(Scene { width, height: bottom + PADDING, live, ..Scene::default() })
}

pub struct Description {
    pub caption: String,
    pub times: Times,
    pub shown: Shown,
    pub parts: Parts,
    /// The label and the value of each control that has a value.
    controls: Vec<(String, String)>,
    readouts: Vec<AuthorsResult>,
    chart: Option<chart::Finished>,
    /// The run's plan, if the figure has its chart.
    rehearsal: Option<Rehearsal>,
}

/// A description whose chart may still have to be computed, which can take seconds.
pub struct Describing {
    description: Description,
    chart: Option<(Plan, Job)>,
    /// The names of the chart's results to draw.
    results: Vec<String>,
}

impl Describing {
    /// `run` is at the time of its link. A link without a figure's parameters gives a plain figure.
    /// The topic's lessons must be loaded if there is a chart or a readout.
    pub fn begin(run: &dyn Player) -> Describing {
        let entry = run.entry();
        let (figure, _) = Figure::read(&run.link());
        let step = figure.step(run);
        let plan = figure.chart.as_ref().and_then(|name| {
            let (question, setting) = own_figure::chart_named(entry, name)?;
            Plan::new(question, setting, Scale::of(question, setting, run)?, run)
        });
        let description = Description {
            times: Times::of(&figure, &step, run),
            shown: step.picture.into(),
            parts: Parts::named(run.parts(), step.parts),
            controls: numbers::controls(&figure, run),
            readouts: AuthorsResult::all(entry, &step, &figure.readouts),
            chart: None,
            rehearsal: run.rehearsal().filter(|_| figure.chart.as_deref() == Some(CHART_NAME)),
            caption: figure.caption,
        };
        let with_job = |plan: Plan| {
            let job = Job::new(entry, plan.trials(), plan.setting.runs());
            (plan, job)
        };
        Describing { description, chart: plan.map(with_job), results: figure.results }
    }

    /// Computes until `is_time_up`, and returns whether there is more to do.
    pub fn work(&mut self, is_time_up: &dyn Fn() -> bool) -> bool {
        let Some((_, job)) = &mut self.chart else { return false };
        job.work(is_time_up);
        !job.is_done()
    }

    /// Computes what is left in one piece.
    pub fn finish(mut self) -> Description {
        self.work(&|| false);
        let chart = self.chart.map(|(plan, job)| {
            let chart = plan.chart(&|trial| job.point(trial), 1.0);
            chart::Finished::new(chart, plan.note, &self.results)
        });
        Description { chart, ..self.description }
    }
}

impl Description {
    /// What screen readers call the figure.
    pub fn title(&self, run: &dyn PlainPlayer) -> &str {
        if self.caption.is_empty() { run.meta().title } else { &self.caption }
    }

    /// The controls' values, and the readouts at the current time of `run`.
    pub(super) fn numbers_scene(&self, run: &dyn Player, width: f32) -> Option<Scene> {
        numbers::scene(self, run, width)
    }

    /// The name and the value of each number that `numbers_scene` shows.
    pub(super) fn numbers(&self, run: &dyn Player) -> Vec<(String, String)> {
        numbers::all(self, run).into_iter().map(|number| (number.name, number.value)).collect()
    }

    pub(super) fn chart(&self) -> Option<&questions::Chart> {
        self.chart.as_ref().map(chart::Finished::data)
    }

    pub(super) fn rehearsal(&self) -> Option<&Rehearsal> {
        self.rehearsal.as_ref()
    }

    /// The chart, as high as `height` if that is enough.
    pub(super) fn chart_scene(
        &self,
        run: &dyn Player,
        width: f32,
        height: Option<f32>,
    ) -> Option<Scene> {
        match &self.rehearsal {
            Some(rehearsal) => Some(chart::of_plan(rehearsal, run, width)),
            None => Some(self.chart.as_ref()?.scene(run, width, height)),
        }
    }

    pub(super) fn caption_scene(&self, width: f32) -> Scene {
        caption::scene(&self.caption, width)
    }
}
