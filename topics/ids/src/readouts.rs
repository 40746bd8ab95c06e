//! The numbers that are shown beside the picture, and the checks that apply to each scheme. A
//! readout with an empty label is only there to be quoted or compared.

use crate::model::{Id, birthday, javascript};
use crate::settings::Scheme;
use crate::words::{YEAR_MS, amount, year, years};
use crate::world::World;
use crate::world::ledger::Invariant;
use explainer::report::Violations;
use explainer::{Check, Ranked, Readout, Readouts};
use sim::MS;

/// How many ids a year has at a billion a second.
const BILLION_A_SECOND: f64 = 1e6 * YEAR_MS;

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("duplicates", "duplicate ids"),
        Ranked::lower_is_better("out-of-order", "ids out of order"),
        Ranked::neutral("made", "ids in the whole run"),
        Ranked::lower_is_better("refused", "refused requests"),
        Ranked::lower_is_better("longest-wait", "longest wait"),
        Ranked::lower_is_better("trips", "round trips"),
        Ranked::higher_is_better("years", "timestamp lifetime"),
        Ranked::higher_is_better("most-machines", "machine limit"),
        Ranked::higher_is_better("per-second", "max ids/s per machine"),
        Ranked::higher_is_better("even-odds", "ids to 50% collision"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let ledger = &self.ledger;
        let settings = &self.settings;
        if let Some(pasted) = &self.pasted {
            let mut readouts = vec![
                Readout::count("made", pasted.ids.len(), "ids were read"),
                Readout::count(
                    "duplicates",
                    pasted.duplicates.len(),
                    "ids are equal to an earlier one",
                ),
            ];
            if pasted.has_snowflakes() {
                readouts.extend(capacities(self));
            }
            return readouts;
        }

        let mut readouts = vec![
            Readout::count("made", ledger.made(), "ids were made"),
            Readout::count("duplicates", ledger.duplicates, "ids are equal to an earlier one"),
            Readout::count(
                "out-of-order",
                ledger.out_of_order,
                "ids are smaller than an earlier one",
            ),
            Readout::count("refused", ledger.refused, "requests were refused"),
            Readout::count("different", ledger.different(), ""),
        ];
        if matches!(settings.scheme, Scheme::Snowflake | Scheme::Ticket) {
            let longest_wait = Some(self.longest_wait as f64 / MS as f64);
            readouts.push(Readout::count(
                "delayed",
                self.delayed + self.waiting(),
                "requests had to wait",
            ));
            readouts.push(Readout::number(
                "longest-wait",
                longest_wait,
                1,
                "ms",
                "was the longest wait",
            ));
        }

        if settings.scheme == Scheme::Ticket {
            readouts.push(Readout::count("trips", self.trips, "round trips to a ticket server"));
        }
        if settings.scheme == Scheme::Snowflake {
            readouts.extend(capacities(self));
        }

        if let Some(values) = settings.only_random_bits().map(birthday::values) {
            readouts.extend(collision_odds(self, values));
        }

        let latest = ledger.latest_id();
        readouts.push(Readout::word(
            "latest",
            latest.map(|answer| (answer.value as f64, answer.text())),
            "",
        ));
        if settings.is_rounded()
            && let Some(Ok(Id::Number(id))) = latest.map(|answer| answer.result)
        {
            let printed = javascript::printed(id);
            readouts.push(Readout::word(
                "printed",
                Some((printed as f64, printed.to_string())),
                "",
            ));
            readouts.push(Readout::count(
                "lost-bits",
                javascript::lost_bits(id) as usize,
                "bits are rounded away",
            ));
        }
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        if let Some(pasted) = &self.pasted {
            let mut violations = Violations::default();
            if let Some(index) = pasted.duplicates.first() {
                violations.add_with(Invariant::Unique, 0, || {
                    format!("[Id {0}](id-{0}) equals an earlier one.", index + 1)
                });
            }
            return violations.check_each(&[Invariant::Unique]);
        }

        match self.settings.scheme {
            Scheme::Snowflake | Scheme::Ticket => self.violations.check_each(Invariant::ALL),
            _ => self.violations.check_each(&[
                Invariant::Unique,
                Invariant::Ordered,
                Invariant::Growing,
            ]),
        }
    }
}

/// A readout in words such as “5.1 billion”.
fn large(key: &'static str, value: f64, label: &str) -> Readout {
    Readout::word(key, Some((value, amount(value))), label)
}

/// How soon random ids with this many possible values repeat, in theory and in this run.
fn collision_odds(world: &World, values: f64) -> [Readout; 4] {
    let even_odds = birthday::ids_for(0.5, values);
    let first_duplicate = world.ledger.answers.iter().position(|answer| answer.repeats.is_some());
    let until_duplicate = first_duplicate.map(|index| index as f64 + 1.0);
    [
        large("even-odds", even_odds, "ids give a 50% chance of a duplicate, in theory"),
        Readout::number("first-duplicate", until_duplicate, 0, "", "ids until the first duplicate"),
        large("values", values, ""),
        Readout::number("years-to-even-odds", Some(even_odds / BILLION_A_SECOND), 0, "years", ""),
    ]
}

/// What the fields of a Snowflake id can hold.
fn capacities(world: &World) -> [Readout; 5] {
    let layout = world.settings.layout();
    let is_dated = world.pasted.is_none() || world.settings.known_layout().is_some();
    let last_year = if is_dated { year(layout.last_ms()) } else { None };
    let last_year = last_year.map(|year| (year.into(), year.to_string()));
    [
        Readout::number(
            "years",
            Some(years(&layout)),
            1,
            "years",
            "is how long the timestamp lasts",
        ),
        Readout::word("last-year", last_year, "is the year in which the timestamp runs out"),
        large("most-machines", layout.machines() as f64, "").labelled("machines at most"),
        large(
            "per-second",
            1e3 * layout.ids_per_ms() as f64,
            "ids a second on each machine, at most",
        ),
        large("per-ms", layout.ids_per_ms() as f64, ""),
    ]
}
