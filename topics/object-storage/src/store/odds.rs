//! Why the photo survives, and how likely that is: the sum, the race and the nines.

use super::Store;
use crate::model::durability::RACE_HOURS;
use crate::readouts::Invariant;
use explainer::Tone;
use explainer::words::{count, no_such, quantity};
use steps::Story;

pub const NUMBERS: [u32; 4] = [3, 1, 5, 2];
/// An assumed yearly chance that one event destroys every shard.
pub const FIRE_CHANCE: f64 = 1.0 / 20_000.0;
const HOURS_A_TICK: usize = 2;

#[derive(Clone, Copy, Default, Hash)]
pub struct Sum {
    /// An index into `NUMBERS`.
    pub lost: Option<u32>,
    pub recovered: Option<u32>,
}

/// A chance with two significant digits: “1 in 210 million”.
pub fn one_in(chance: f64) -> String {
    format!("1 in {}", format_two_digits(1.0 / chance))
}

/// A number with two significant digits: “210 million”.
pub fn format_two_digits(number: f64) -> String {
    const UNITS: [(f64, &str); 5] = [
        (1e18, " quintillion"),
        (1e15, " quadrillion"),
        (1e12, " trillion"),
        (1e9, " billion"),
        (1e6, " million"),
    ];
    let precision = libm::pow(10.0, libm::floor(libm::log10(number)) - 1.0);
    let cases = libm::round(number / precision) * precision;
    let (size, unit) = UNITS.into_iter().find(|(size, _)| cases >= *size).unwrap_or((1.0, ""));
    format!("{}{unit}", quantity(cases / size))
}

impl Store {
    pub fn lose(&mut self, number: u32, story: &mut Story<Store>) -> Result<(), String> {
        let lost = number.checked_sub(1).filter(|index| (*index as usize) < NUMBERS.len());
        let lost = lost.ok_or_else(|| no_such("rack", number, NUMBERS.len()))?;
        self.sum = Sum { lost: Some(lost), recovered: None };
        self.say(story, Tone::Bad, "A rack dies", format!("The number in rack {number} is gone."));
        let mut rest: u32 = NUMBERS.iter().sum();
        let mut working = rest.to_string();
        for (_, known) in (0..).zip(NUMBERS).filter(|(index, _)| *index != lost) {
            rest -= known;
            working += &format!(" − {known}");
        }

        self.sum.recovered = Some(rest);
        self.say(
            story,
            Tone::Plain,
            "The parity helps",
            format!("The lost number is {working} = {rest}."),
        );
        Ok(())
    }

    pub(super) fn race_note(&self) -> String {
        format!("Each rebuild takes {}.", count(self.settings.rebuild_hours, "hour"))
    }

    pub fn race(&mut self, story: &mut Story<Store>) {
        let race = self.settings.race();
        self.note = self.race_note();
        for hour in (0..=RACE_HOURS).step_by(HOURS_A_TICK) {
            self.race_hour = hour;
            if let Some(lost) = race.lost_at().filter(|lost| *lost <= hour) {
                let left = self.settings.counted(race.shards_at(lost));
                self.note = format!(
                    "At hour {lost}: {left} left, {} needed. The photo is lost.",
                    race.code.data
                );
                story.violate(Invariant::Kept, self.note.clone());
            }
            self.tick(story);
        }

        if race.lost_at().is_some() {
            return self.say(story, Tone::Bad, "The failures win", self.note.clone());
        }
        let fewest = self.settings.counted(race.fewest_until(RACE_HOURS));
        self.say(
            story,
            Tone::Plain,
            "The rebuilds win",
            format!("Never fewer than {fewest}: the photo survives."),
        );
    }

    pub fn yearly_loss(&self) -> f64 {
        let by_disks = self.settings.yearly_chance(self.object.code.parity + 1);
        if self.counts_fire { by_disks + FIRE_CHANCE * (1.0 - by_disks) } else { by_disks }
    }

    pub(super) fn odds_note(&self) -> String {
        format!("{}% of disks die in a year. {}", self.settings.failure_percent, self.race_note())
    }

    pub fn toggle_fire(&mut self, story: &mut Story<Store>) {
        self.counts_fire = !self.counts_fire;
        let note = if self.counts_fire {
            "One fire destroys all the disks at once.".into()
        } else {
            self.odds_note()
        };
        self.say(story, Tone::Plain, "The odds change", note);
    }
}
