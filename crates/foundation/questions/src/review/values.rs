//! Checks that a question holds at all values of its controls. It tries every combination of their
//! ends, and as many seeded samples between them as there are controls.

use super::{LONGEST_CONCLUSION, Review};
use crate::visit::Visit;
use crate::{Chart, Command, Job, Plan, Scale, Setting, Shape, Stop, Target};
use sim::random::{Stream, stream};

/// The question at rest, and the values of its controls as a link would state them.
pub(super) struct Combination {
    pub visit: Visit,
    pub values: String,
}

impl Combination {
    fn with(&self, setting: &Setting, scale: &Scale, stop: &Stop) -> Combination {
        let values = format!("{} {}={}", self.values, setting.key, stop.value);
        Combination { visit: self.visit.with_stop(scale, stop), values }
    }

    fn scale(&self, setting: &Setting) -> Option<Scale> {
        Scale::of(self.visit.question, setting, &*self.visit.run)
    }
}

/// Every option of a choice. Of a slider, both ends, and the greatest number if “never” follows it.
fn ends(scale: &Scale) -> Vec<&Stop> {
    let last = scale.stops.len() - 1;
    let greatest = scale.stops.iter().map(|stop| stop.amount).fold(f64::MIN, f64::max);
    let is_end = |(index, stop): &(usize, &Stop)| {
        scale.is_choice() || [0, last].contains(index) || stop.amount == greatest
    };
    scale.stops.iter().enumerate().filter(is_end).map(|(_, stop)| stop).collect()
}

/// Any option, or a number that can be typed between a slider's stops.
fn drawn(scale: &Scale, random: &mut Stream) -> Stop {
    let index = random.below(scale.stops.len() as u32) as usize;
    let stop = scale.stops[index].clone();
    let (Target::Setting(_, spec), Some(next)) = (scale.target, scale.stops.get(index + 1)) else {
        return stop;
    };
    if scale.is_choice() || next.amount < stop.amount {
        return stop;
    }
    let value = stop.amount as i64 + i64::from(random.below((next.amount - stop.amount) as u32));
    Stop { value: spec.write(value), label: spec.show(value), amount: value as f64 }
}

impl Review {
    pub(super) fn check_all_values(&mut self) {
        for combination in self.combinations() {
            self.check_combination(&combination);
        }
    }

    pub(super) fn combinations(&mut self) -> Vec<Combination> {
        let at_rest = || Combination { visit: self.visit(), values: "at".into() };
        let controls = &self.question.settings;
        let mut combinations = vec![at_rest()];
        for setting in controls {
            let with_each_end = |so_far: &Combination| {
                let scale = so_far.scale(setting);
                let ends = scale
                    .iter()
                    .flat_map(|scale| ends(scale).into_iter().map(move |it| (scale, it)));
                ends.map(|(scale, stop)| so_far.with(setting, scale, stop)).collect::<Vec<_>>()
            };
            combinations = combinations.iter().flat_map(with_each_end).collect();
        }

        let mut random = stream(1, self.question.name);
        // All options of a lone choice have been tried.
        let has_between =
            controls.iter().any(|it| at_rest().scale(it).is_some_and(|it| !it.is_choice()));
        for _ in 0..controls.len() * usize::from(has_between) {
            let mut sample = at_rest();
            for setting in controls {
                if let Some(scale) = sample.scale(setting) {
                    sample = sample.with(setting, &scale, &drawn(&scale, &mut random));
                }
            }
            combinations.push(sample);
        }
        self.report.push(format!("tried at {} combinations of values", combinations.len()));
        combinations
    }

    fn check_combination(&mut self, Combination { visit, values }: &Combination) {
        let question = self.question;
        if !question.covers(&*visit.run) {
            return self.fault(format!("{values}, the run leaves the question"));
        }
        for button in question.actions.iter().filter_map(|action| action.button(&*visit.run)) {
            if let Some(Command::Act(action)) = button.command
                && let Err(why) = visit.with_action(&action)
            {
                self.fault(format!("{values}, “{}” is refused: {why}", button.label));
            }
        }
        let mut played = visit.played(Visit::last_moment);
        let lacks_story =
            !question.story_actions(&*played.run).is_empty() && !question.is_story_in(&*played.run);
        if lacks_story || !question.covers(&*played.run) {
            return self.fault(format!("{values}, the story is refused, or leaves the question"));
        }

        if question.conclusion.is_some() {
            let conclusion = question.conclusion_for(&*played.run).unwrap_or_default();
            self.check_length(&conclusion.replace("**", ""), LONGEST_CONCLUSION);
            self.report.push(format!("{values}: {conclusion}"));
        }

        let mut has_chart = false;
        for setting in question.charted_settings() {
            let Some(plan) = visit.plan(setting) else { continue };
            has_chart = true;
            let chart = self.compute(&plan);
            self.check_claims(&chart, |shape| shape, values);
            self.compare_with_picture(setting, values, &mut played);
        }
        if !has_chart && question.charted_settings().next().is_some() {
            self.fault(format!("{values}, there is no chart"));
        }
    }

    /// Computes only the points that no earlier chart has had.
    pub(super) fn compute(&mut self, plan: &Plan) -> Chart {
        let runs = plan.setting.runs();
        let mut trials = plan.trials();
        trials.retain(|trial| !self.points.contains_key(&(trial.clone(), runs)));
        let mut job = Job::new(self.entry, trials, runs);
        job.work(&|| false);
        for trial in &job.trials {
            self.points.extend(job.point(trial).map(|point| ((trial.clone(), runs), point)));
        }
        plan.chart(&|trial| self.points.get(&(trial.clone(), runs)).copied(), 1.0)
    }

    /// The chart must have its declared shapes, and every number that its sentence names.
    /// `demanded` picks from a shape's alternatives.
    pub(super) fn check_claims(
        &mut self,
        chart: &Chart,
        demanded: fn(&Shape) -> &Shape,
        when: &str,
    ) {
        for (metric, shape) in &chart.setting.shapes {
            let metric = &self.question.metrics[*metric];
            let mut all = chart.series.iter();
            let Some(series) = all.find(|series| series.metric == metric) else { continue };
            let above_floor = |stop| Some(series.mean(stop)? - metric.floor.value);
            let values: Option<Vec<_>> = (0..series.cells.len()).map(above_floor).collect();
            let shape = demanded(shape);
            if !values.is_some_and(|it| shape.holds(&it, &|word| chart.scale.position_of(word))) {
                let measured = chart.describe(series);
                self.fault(format!("{when}, declared {shape:?}, but measured {measured}"));
            }
        }
        if chart.heading().contains('…') {
            self.fault(format!("{when}, a number is missing in “{}”", chart.heading()));
        }
    }
}
