//! The readouts of a step. They do not tell what the picture keeps back.

use crate::model::estimates::{Quantity, shown_factor};
use crate::model::facts::Facts;
use crate::model::question::Question;
use crate::model::record::Step;
use crate::world::World;
use designer::model::{Metric, Unit, WHOLE};
use explainer::{Readout, Readouts};

const ESTIMATE_KEYS: [(&str, &str); 4] = [
    ("writes", "writes-off"),
    ("reads", "reads-off"),
    ("storage", "storage-off"),
    ("bandwidth", "bandwidth-off"),
];

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        let in_step =
            |step: Step, label: &'static str| if self.step() == Some(step) { label } else { "" };
        let factor = |key, value: Option<f64>, label| {
            Readout::word(key, value.map(|it| (it, shown_factor(it))), label)
        };
        let doubt = |quantity| {
            self.facts.as_ref().map(|facts| facts.doubt(quantity, &|it| self.record.has_asked(it)))
        };
        let mut all = vec![
            factor(
                "reads-doubt",
                doubt(Quantity::Reads),
                in_step(Step::Ask, "is the factor by which peak reads are uncertain"),
            ),
            factor(
                "storage-doubt",
                doubt(Quantity::Storage),
                in_step(Step::Ask, "is the factor by which storage is uncertain"),
            ),
        ];
        for (quantity, (key, factor_key)) in Quantity::ALL.into_iter().zip(ESTIMATE_KEYS) {
            let estimate =
                self.estimates.get(quantity as usize).filter(|_| self.record.has_handed_in());
            let truth = estimate.map(|estimate| (estimate.truth, quantity.shown(estimate.truth)));
            let is_listed = estimate.is_some() && self.step() == Some(Step::Estimate);
            all.push(Readout::word(
                key,
                truth,
                &if is_listed { quantity.label().to_ascii_lowercase() } else { String::new() },
            ));
            all.push(factor(factor_key, estimate.and_then(|estimate| estimate.factor()), ""));
        }
        let totals = self
            .run
            .as_ref()
            .filter(|run| run.live.can_run())
            .map(|run| (run.failed(), run.totals()));
        let listed = |label: &'static str| if totals.is_some() { label } else { "" };
        let failed = totals
            .map(|(failed, _)| (100.0 * failed as f64 / WHOLE as f64, Unit::Share.show(failed)));
        all.push(Readout::word("failed", failed, listed("of the requests have failed")));
        all.push(Readout::ms(
            "p99",
            totals.map(|it| it.1.p99),
            listed("is the 99th percentile of latency"),
        ));
        all.push(Readout::number(
            "lost",
            totals.map(|it| it.1.lost as f64),
            0,
            "",
            listed("confirmed writes are lost"),
        ));
        all.push(Readout::number(
            "machines",
            totals.map(|it| it.1.machines as f64),
            0,
            "",
            listed("machines"),
        ));
        for (key, metric) in [
            ("clashes", Metric::Clashes),
            ("duplicates", Metric::Duplicates),
            ("backlog", Metric::Backlog),
        ] {
            all.push(Readout::number(key, totals.map(|it| it.1.get(metric) as f64), 0, "", ""));
        }
        let missed =
            self.report.as_ref().map(|report| (report.findings.len() - report.goals_met()) as f64);
        all.push(Readout::number(
            "missed-goals",
            missed,
            0,
            "",
            in_step(Step::Report, "of the goals not met"),
        ));
        all
    }
}

/// The notes on the whiteboard, each as a few words.
pub fn known(world: &World, facts: &Facts, is_wanted: &dyn Fn(Question) -> bool) -> Vec<String> {
    let asked = Question::useful(facts.format)
        .filter(|question| world.record.has_asked(*question) && is_wanted(*question));
    asked
        .map(|question| question.note(facts))
        .map(|(value, label)| [value, label].join(" "))
        .collect()
}
