//! The numbers that are shown beside the picture or used by lessons, and the topic's one check:
//! that the run is equivalent to a serial order.

use crate::model::Failure;
use crate::model::sql::{Record, value_of};
use crate::schedule::{Beat, Outcome, letter};
use crate::settings::Show;
use crate::table::Cell;
use crate::words;
use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts, Verdict};

explainer::checks! {
    pub enum Invariant {
        Serial = (
            "serial",
            "The outcome equals that of a serial order",
            "No serial order has this outcome",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("anomaly", "anomaly"),
        Ranked::lower_is_better("waits", "blocked statements"),
        Ranked::lower_is_better("errors", "failed statements"),
        Ranked::neutral("writers", "committed writers"),
        Ranked::lower_is_better("occurring", "runs with an anomaly"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        if self.settings.show == Show::Table {
            let occurring = self.cells.iter().filter(|cell| **cell == Cell::Occurs).count();
            return vec![Readout::count("occurring", occurring, "runs show their anomaly")];
        }

        // A verdict is a word with a number, by which lessons and rankings compare it.
        let scenario = &self.scenario;
        let mut anomaly = None;
        let mut order = None;
        if self.ended.is_some() && scenario.unjudged.is_none() {
            anomaly = Some(match &scenario.finding {
                Some(finding) => (1.0, finding.anomaly.name().into()),
                None => (0.0, "none".into()),
            });
            order = Some(match &scenario.serial_order {
                Some(order) => (order.len() as f64, words::order(&scenario.run, order)),
                None => (0.0, "none".into()),
            });
        }
        let waits = self.beats().iter().filter(|beat| beat.outcome == Outcome::Waits).count();
        let errors = self.beats().iter().filter(|beat| is_error(beat)).count();

        let mut readouts = vec![
            Readout::word("anomaly", anomaly, "is the anomaly"),
            Readout::word("order", order, "is the serial order with this outcome"),
            Readout::count("waits", waits, "statements had to wait"),
            Readout::count("errors", errors, "statements failed"),
        ];
        readouts.extend(self.lesson_readouts());
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        if self.settings.show != Show::Schedule || self.scenario.unjudged.is_some() {
            return Vec::new();
        }
        let verdict = match (self.ended, &self.scenario.finding) {
            (Some(at), Some(_)) => {
                let (anomaly, why) = self.scenario.verdict();
                Verdict::Broken(at, format!("{anomaly}: {why}"))
            }
            _ => Verdict::Holds,
        };
        vec![Invariant::Serial.judged(verdict)]
    }
}

/// Whether a statement has failed by itself, and not because its transaction was already aborted.
fn is_error(beat: &Beat) -> bool {
    beat.failure().is_some_and(|failure| failure != Failure::Aborted)
}

impl World {
    /// The readouts without a label, which only lessons use.
    fn lesson_readouts(&self) -> Vec<Readout> {
        let beats = self.beats();
        let writers = beats.iter().filter(|beat| self.scenario.commits_a_write(beat)).count();
        let first_error = beats.iter().find(|beat| is_error(beat));
        let victim =
            first_error.map(|beat| (f64::from(beat.session) + 1.0, letter(beat.session).into()));
        let value = |(_, cells): &Record| i64::from(value_of(cells));

        // What the latest read has returned, and the sum over all reads of its transaction.
        let last_read = beats.iter().rev().find_map(|beat| Some((beat, beat.read()?)));
        let first_seen = last_read.and_then(|(_, rows)| rows.first()).map(|(row, _)| *row);
        let total_seen = last_read.map(|(last, _)| {
            let same_transaction = beats.iter().filter(|beat| beat.transaction == last.transaction);
            let rows = same_transaction.filter_map(Beat::read).flatten();
            rows.map(|((_, value), _)| i64::from(*value)).sum()
        });

        let number = |key, value: Option<i64>| {
            Readout::number(key, value.map(|value| value as f64), 0, "", "")
        };
        vec![
            Readout::count("writers", writers, ""),
            Readout::count("rows", self.rows().len(), ""),
            Readout::word("victim", victim, ""),
            number("value", self.rows().first().map(value)),
            number("total", Some(self.rows().iter().map(value).sum())),
            number("serial-value", self.scenario.serial_rows.first().map(value)),
            number("seen", first_seen.map(|(_, value)| value.into())),
            number("seen-id", first_seen.map(|(id, _)| id.into())),
            number("seen-rows", last_read.map(|(_, rows)| rows.len() as i64)),
            number("seen-total", total_seen),
            number("changed", beats.iter().rev().find_map(Beat::matched).map(i64::from)),
        ]
    }
}
