//! The readouts and the check.

use crate::model::Failure;
use crate::model::sql::value_of;
use crate::schedule::{Beat, Outcome, letter};
use crate::settings::Show;
use crate::table::Cell;
use crate::words;
use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts, Verdict};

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
        let case = &self.case;
        let beats = self.beats();
        let ended = self.ended.map(|_| case).filter(|case| case.unjudged.is_none());
        let anomaly = ended
            .map(|case| case.finding.as_ref().map_or((0.0, "none"), |it| (1.0, it.anomaly.name())));
        let order = ended.map(|case| match &case.serial_order {
            Some(order) => (order.len() as f64, words::order(&case.run, order)),
            None => (0.0, "none".into()),
        });
        let count = |is_counted: &dyn Fn(&Beat) -> bool| {
            beats.iter().filter(|beat| is_counted(beat)).count()
        };
        let is_error =
            |beat: &Beat| beat.failure().is_some_and(|failure| failure != Failure::Aborted);
        let number =
            |key, value: Option<i64>| Readout::number(key, value.map(|it| it as f64), 0, "", "");
        let last_read = beats.iter().rev().find_map(|beat| Some((beat, beat.read()?)));
        let first_seen = last_read.and_then(|(_, rows)| rows.first()).map(|(row, _)| *row);
        let all_seen = last_read.map(|(last, _)| {
            let reads = beats
                .iter()
                .filter(|beat| beat.transaction == last.transaction)
                .filter_map(Beat::read);
            reads.flatten().map(|((_, value), _)| i64::from(*value)).sum()
        });
        let victim = beats
            .iter()
            .find(|beat| is_error(beat))
            .map(|it| (f64::from(it.session) + 1.0, letter(it.session).into()));
        vec![
            Readout::word(
                "anomaly",
                anomaly.map(|(number, name)| (number, name.into())),
                "is the anomaly",
            ),
            Readout::word("order", order, "is the serial order with this outcome"),
            Readout::count(
                "waits",
                count(&|beat| beat.outcome == Outcome::Waits),
                "statements had to wait",
            ),
            Readout::count("errors", count(&is_error), "statements failed"),
            // The rest has no label, and is for lessons.
            Readout::count("writers", count(&|beat| case.commits_a_write(beat)), ""),
            Readout::count("rows", self.rows().len(), ""),
            Readout::word("victim", victim, ""),
            number("value", self.rows().first().map(|row| value_of(&row.1).into())),
            number("total", Some(self.rows().iter().map(|row| i64::from(value_of(&row.1))).sum())),
            number("serial-value", case.serial_rows.first().map(|row| value_of(&row.1).into())),
            number("seen", first_seen.map(|row| row.1.into())),
            number("seen-id", first_seen.map(|row| row.0.into())),
            number("seen-rows", last_read.map(|(_, rows)| rows.len() as i64)),
            number("seen-total", all_seen),
            number("changed", beats.iter().rev().find_map(Beat::matched).map(i64::from)),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        let verdict = match (self.ended, &self.case.finding) {
            (Some(at), Some(_)) => {
                let (anomaly, why) = self.case.verdict();
                Verdict::Broken(at, format!("{anomaly}: {why}"))
            }
            _ => Verdict::Holds,
        };
        let check = Check {
            key: "serial",
            claim: "The outcome equals that of a serial order",
            breach: "No serial order has this outcome",
            verdict,
        };
        (self.settings.show == Show::Schedule && self.case.unjudged.is_none())
            .then_some(check)
            .into_iter()
            .collect()
    }
}
