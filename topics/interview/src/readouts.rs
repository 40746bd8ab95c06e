//! The numbers beside the picture. Each step lists only its own, and none gives away what the
//! picture still hides. A readout with an empty label is not listed, but lessons can test its
//! value.

use crate::model::estimates::{Quantity, shown_factor};
use crate::model::facts::Facts;
use crate::model::question::Question;
use crate::model::record::Step;
use crate::world::World;
use designer::model::{Metric, Unit, WHOLE};
use explainer::{Readout, Readouts};

/// For each quantity: the key of its true value, and of the factor by which the estimate is off.
const ESTIMATE_KEYS: [(&str, &str); 4] = [
    ("writes", "writes-off"),
    ("reads", "reads-off"),
    ("storage", "storage-off"),
    ("bandwidth", "bandwidth-off"),
];

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = vec![
            self.uncertainty(
                "reads-doubt",
                Quantity::Reads,
                "is the factor by which peak reads are uncertain",
            ),
            self.uncertainty(
                "storage-doubt",
                Quantity::Storage,
                "is the factor by which storage is uncertain",
            ),
        ];
        readouts.extend(self.estimate_readouts());
        readouts.extend(self.run_readouts());

        let missed =
            self.report.as_ref().map(|report| (report.findings.len() - report.goals_met()) as f64);
        let label = self.label_in(Step::Report, "of the goals not met");
        readouts.push(Readout::number("missed-goals", missed, 0, "", label));
        readouts
    }
}

fn factor_readout(key: &'static str, factor: Option<f64>, label: &str) -> Readout {
    Readout::word(key, factor.map(|factor| (factor, shown_factor(factor))), label)
}

impl World {
    /// The label during this step, and an empty one in the others.
    fn label_in(&self, step: Step, label: &'static str) -> &'static str {
        if self.step() == Some(step) { label } else { "" }
    }

    /// By what factor a quantity can still vary, given the answers so far.
    fn uncertainty(&self, key: &'static str, quantity: Quantity, label: &'static str) -> Readout {
        let has_asked = |question| self.record.has_asked(question);
        let factor = self.facts.as_ref().map(|facts| facts.remaining_factor(quantity, &has_asked));
        factor_readout(key, factor, self.label_in(Step::Ask, label))
    }

    /// The true values, and how far the estimates are off. They are known once those are handed in.
    fn estimate_readouts(&self) -> Vec<Readout> {
        let mut readouts = Vec::new();
        for (quantity, (key, factor_key)) in Quantity::ALL.into_iter().zip(ESTIMATE_KEYS) {
            let estimate = if self.record.has_handed_in() {
                self.estimates.get(quantity as usize)
            } else {
                None
            };
            let truth = estimate.map(|estimate| (estimate.truth, quantity.shown(estimate.truth)));
            let label = if estimate.is_some() {
                self.label_in(Step::Estimate, quantity.label())
            } else {
                ""
            };
            readouts.push(Readout::word(key, truth, &label.to_ascii_lowercase()));
            readouts.push(factor_readout(
                factor_key,
                estimate.and_then(|estimate| estimate.factor()),
                "",
            ));
        }
        readouts
    }

    /// The results of the running design, if there is one.
    fn run_readouts(&self) -> [Readout; 7] {
        let run = self.run.as_ref().filter(|run| run.live.can_run());
        let totals = run.map(|run| run.totals());
        let value = |metric: Metric| totals.map(|totals| totals.get(metric));
        let listed = |label: &'static str| if totals.is_some() { label } else { "" };
        let number = |key, metric, label| {
            Readout::number(key, value(metric).map(|value| value as f64), 0, "", listed(label))
        };
        let failed = value(Metric::Errors)
            .map(|share| (100.0 * share as f64 / WHOLE as f64, Unit::Share.show(share)));
        [
            Readout::word("failed", failed, listed("of the requests have failed")),
            Readout::ms("p99", value(Metric::P99), listed("is the 99th percentile of latency")),
            number("lost", Metric::Lost, "confirmed writes are lost"),
            number("machines", Metric::Machines, "machines"),
            number("clashes", Metric::Clashes, ""),
            number("duplicates", Metric::Duplicates, ""),
            number("backlog", Metric::Backlog, ""),
        ]
    }
}

/// The answers on the whiteboard for which `is_wanted` holds, each as a few words.
pub fn known(world: &World, facts: &Facts, is_wanted: &dyn Fn(Question) -> bool) -> Vec<String> {
    let asked = Question::useful(facts.rules)
        .filter(|question| world.record.has_asked(*question) && is_wanted(*question));
    asked
        .map(|question| question.note(facts))
        .map(|(value, label)| format!("{value} {label}"))
        .collect()
}
