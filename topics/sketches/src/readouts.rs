//! The readouts and checks.

use crate::World;
use crate::experiment::{Invariant, Phase, Verb, top_items_right};
use crate::model::Summary;
use crate::settings::{Method, Settings};
use explainer::words::bytes_and_unit;
use explainer::{Check, Ranked, Readout, Readouts};

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("false-positives", "final false positives"),
        Ranked::lower_is_better("relative-error", "final relative error"),
        Ranked::lower_is_better("memory", "sketch’s memory"),
        Ranked::neutral("exact-memory", "exact answer’s memory"),
        Ranked::lower_is_better("bound", "error bound"),
        Ranked::higher_is_better("confidence", "confidence"),
        Ranked::lower_is_better("standard-error", "standard error"),
        Ranked::neutral("set", "share set at the end"),
        Ranked::neutral("items", "items at the end"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let moment = &self.moment();
        let experiment = moment.after;
        let focus = moment.step().and_then(|step| step.detail.as_ref());
        let summary = &*experiment.summary;
        let truth = &experiment.truth;
        let mut readouts = Vec::new();
        if let (Some(filter), Some((measured, expected))) =
            (summary.filter(), experiment.false_positive_rates())
        {
            let asked = focus.filter(|focus| focus.verb == Verb::Ask && focus.phase == Phase::Done);
            let answer = asked.map(|focus| filter.may_contain(focus.item.as_bytes()));
            let answer = answer
                .map(|is_maybe| if is_maybe { (1.0, "maybe".into()) } else { (0.0, "no".into()) });
            let bits_each = (truth.distinct() > 0)
                .then(|| f64::from(summary.cell_count()) / truth.distinct() as f64);
            readouts.extend([
                percentage("false-positives", measured, "false positives, measured"),
                percentage("expected", expected, "false positives, by theory"),
                Readout::word("answer", answer, "is the filter’s answer"),
                percentage(
                    "set",
                    f64::from(filter.ones()) / f64::from(summary.cell_count()),
                    "of the filter is set",
                ),
                Readout::number(
                    "bits-each",
                    bits_each,
                    1,
                    "",
                    &format!("{}s for each item", experiment.cell_noun()),
                ),
                Readout::count("hashes", filter.shape().hashes() as usize, "hash functions"),
            ]);
        }

        if let Some(reading) = experiment.reading() {
            let unit = if experiment.settings.is_timed() { "ms" } else { "" };
            let number =
                |key, value: i64, label| Readout::number(key, Some(value as f64), 0, unit, label);
            readouts.extend([
                number("estimate", reading.estimate, "is the estimate"),
                number("truth", reading.truth, "is the true value"),
                number("error", reading.error().abs(), "is the error"),
                percentage("relative-error", reading.relative_error(), "away from the true value"),
            ]);
        }

        match summary {
            Summary::CountMin(table, _) => readouts.extend([
                Readout::count("bound", table.error_bound() as usize, "is the error bound"),
                percentage(
                    "confidence",
                    table.confidence(),
                    "of the items keep that bound, at least",
                ),
                Readout::count(
                    "top-right",
                    top_items_right(experiment).unwrap_or(0),
                    "of the top-k list belong there",
                ),
            ]),
            Summary::HyperLogLog(registers) => {
                readouts.push(percentage(
                    "standard-error",
                    registers.standard_error(),
                    "is the standard error",
                ));
            }
            Summary::Lossy(table) => readouts.extend([
                Readout::count("bound", table.ended() as usize, "is the error bound"),
                Readout::count("entries", table.entries().len(), "entries are in the table"),
            ]),
            Summary::DdSketch(sketch) => {
                readouts.push(Readout::count("buckets", sketch.buckets().count(), "buckets in use"))
            }
            _ => {}
        }

        readouts.extend([
            Readout::count("items", truth.total() as usize, "items so far"),
            memory("memory", experiment.used_bytes(), "for the sketch"),
            memory("exact-memory", experiment.exact_bytes(), "for an exact answer, at least"),
        ]);
        if !experiment.settings.is_timed() {
            readouts.push(Readout::count("distinct", truth.distinct(), "distinct items so far"));
        }
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let experiment = self.shown();
        self.violations.checks(match experiment.settings.method {
            Method::Bloom | Method::Counting if experiment.settings.wanted_error().is_some() => {
                Invariant::CLAIMS
            }
            Method::Bloom | Method::Counting => {
                const { &[Invariant::NeverForgets.claim(), Invariant::NeverInvents.claim()] }
            }
            Method::CountMin | Method::HyperLogLog | Method::Lossy | Method::DdSketch => {
                const { &[Invariant::WithinBound.claim()] }
            }
            Method::Frugal | Method::List => &[],
        })
    }
}

fn percentage(key: &'static str, share: f64, label: &str) -> Readout {
    Readout::number(key, Some(100.0 * share), if share < 0.01 { 2 } else { 1 }, "%", label)
}

fn memory(key: &'static str, bytes: u64, label: &str) -> Readout {
    let (text, unit) = bytes_and_unit(bytes);
    Readout { key, value: Some(bytes as f64), text, unit, label: label.into() }
}
