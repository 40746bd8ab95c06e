//! A's link goes viral, on top of the ordinary clicks on all other links. Every click runs through
//! the model.

use super::{Caption, Site, Stage, say};
use crate::model::{Answerer, Browser, Key, Link};
use crate::site::Invariant;
use explainer::Tone;
use explainer::words::count;
use sim::zipf::LogUniform;
use sim::{Micros, SECOND};
use std::rc::Rc;
use steps::Story;

pub const TICKS_A_SECOND: u32 = 4;
pub const TICK: Micros = SECOND / TICKS_A_SECOND as Micros;
pub const TICKS: u32 = 6 * TICKS_A_SECOND;
const LAST_TICK: u32 = TICKS - 1;
/// The tick in which the link goes viral.
pub const VIRAL_FROM: u32 = 2 * TICKS_A_SECOND;
/// Clicks in a tick. The ordinary ones are about a hundredth of the estimate's reads.
const ORDINARY_CLICKS: u32 = 30;
const VIRAL_CLICKS: u32 = 75;
/// A prime above the number of visitors, so that its multiples reach each of them in turn.
const STRIDE: usize = 7_919;

/// What became of a click.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The browser had cached the redirect, and sent no request.
    Remembered,
    /// The server's cache answered.
    Cached,
    /// The database answered.
    Read,
    /// The database had no capacity left in this tick.
    Failed,
}

/// The clicks of one tick, by their outcome.
#[derive(Clone, Copy, Default, Hash)]
pub struct Tick([u32; 4]);

impl Tick {
    pub fn of(&self, outcome: Outcome) -> u32 {
        self.0[outcome as usize]
    }

    /// The clicks a second with any of these outcomes.
    pub fn rate(&self, outcomes: &[Outcome]) -> u32 {
        outcomes.iter().map(|outcome| self.of(*outcome) * TICKS_A_SECOND).sum()
    }
}

#[derive(Clone, Hash)]
pub struct Crowd {
    /// The outcome of each visitor's latest click on A's link.
    pub visitors: Vec<Option<Outcome>>,
    pub ticks: Vec<Tick>,
    /// The clicks a second on the links of other people.
    pub ordinary_rate: u32,
}

impl Crowd {
    pub fn latest(&self) -> Tick {
        self.ticks.last().copied().unwrap_or_default()
    }

    pub fn failed(&self) -> usize {
        self.ticks.iter().map(|tick| tick.of(Outcome::Failed) as usize).sum()
    }

    pub fn is_viral(&self) -> bool {
        self.ticks.len() > VIRAL_FROM as usize
    }
}

impl Site {
    /// Simulates a few seconds of traffic, with one animation step for each tick.
    pub fn go_viral(&mut self, story: &mut Story<Site>) -> Result<(), String> {
        self.has_had_crowd = true;
        let visitors =
            (VIRAL_CLICKS * (TICKS - VIRAL_FROM) / self.settings.repeats.max(1)) as usize;
        let mut browsers = vec![Browser::default(); visitors];

        let is_other = |link: &&Link| link.key != self.link.key && link.is_live(self.now);
        let others: Vec<_> = self
            .service
            .table()
            .history()
            .iter()
            .rev()
            .filter(is_other)
            .map(|link| link.key)
            .collect();

        let ordinary_rate = if others.is_empty() { 0 } else { ORDINARY_CLICKS * TICKS_A_SECOND };
        let mut crowd = Crowd { visitors: vec![None; visitors], ticks: Vec::new(), ordinary_rate };
        let mut visitor = 0;
        for number in 0..TICKS {
            let mut tick = Tick::default();
            // A difference of running totals, so that rounding loses no reads.
            let capacity = self.settings.database * (number + 1) / TICKS_A_SECOND
                - self.settings.database * number / TICKS_A_SECOND;
            let mut viral = if number >= VIRAL_FROM { VIRAL_CLICKS } else { 0 };

            // Viral and ordinary clicks come in random order: `viral` of the `left` ones are viral.
            for left in (1..=viral + ORDINARY_CLICKS).rev() {
                let can_read = tick.of(Outcome::Read) < capacity;
                let outcome = if self.random.below(left) < viral {
                    viral -= 1;
                    visitor = (visitor + STRIDE) % visitors;
                    let outcome = self.visit(&mut browsers[visitor], can_read, story);
                    crowd.visitors[visitor] = Some(outcome);
                    outcome
                } else {
                    let Some(key) = self.popular(&others) else { continue };
                    let (outcome, _) = self.serve(key, can_read);
                    outcome
                };
                tick.0[outcome as usize] += 1;
            }

            crowd.ticks.push(tick);
            if tick.of(Outcome::Failed) > 0 {
                let asked = tick.rate(&[Outcome::Read, Outcome::Failed]);
                story.violate(
                    Invariant::Available,
                    format!(
                        "The database is asked {asked} times a second, and can answer {}.",
                        self.settings.database
                    ),
                );
            }

            let caption = match number {
                0 => say(
                    Tone::Plain,
                    "An ordinary day",
                    "Clicks are spread over the links of other people.",
                ),
                VIRAL_FROM => say(
                    Tone::Warn,
                    "A’s link goes viral",
                    format!("It gets {} clicks a second.", VIRAL_CLICKS * TICKS_A_SECOND),
                ),
                LAST_TICK => self.crowd_summary(&crowd),
                _ => None,
            };
            self.show_step(story, Stage::Crowd(crowd.clone()), TICK, caption);
        }
        Ok(())
    }

    fn crowd_summary(&self, crowd: &Crowd) -> Option<Caption> {
        let (tone, head) = match crowd.failed() {
            0 => (Tone::Plain, "No click failed".into()),
            failed => {
                (Tone::Bad, format!("{} failed, on all links together", count(failed, "click")))
            }
        };
        let counted = count(self.service.table().clicks(&self.link) as usize, "click");
        say(tone, head, format!("The server has counted {counted} on A’s link."))
    }

    /// Draws a key, roughly by Zipf's law: the first ones are the most popular.
    fn popular(&mut self, keys: &[Key]) -> Option<Key> {
        keys.get(LogUniform::new(keys.len() as u32).key(self.random.unit()) as usize).copied()
    }

    /// One visitor clicks A's link. `can_read` says whether the database has capacity left.
    fn visit(&mut self, browser: &mut Browser, can_read: bool, story: &mut Story<Site>) -> Outcome {
        let key = self.link.key;
        self.clicks += 1;
        if browser.recall(key, self.now).is_some() {
            story.violate(
                Invariant::Counted,
                "A visitor’s browser follows a redirect that it has cached.".into(),
            );
            return Outcome::Remembered;
        }

        let (outcome, address) = self.serve(key, can_read);
        if let Some(address) = address {
            self.check_destination(key, &address, story);
            browser.receive(key, self.settings.redirect(), address, self.now);
        }
        outcome
    }

    fn serve(&mut self, key: Key, can_read: bool) -> (Outcome, Option<Rc<str>>) {
        match self.service.answerer(key, self.now) {
            Answerer::Cache => (Outcome::Cached, self.service.follow(key, self.now)),
            Answerer::Database if can_read => (Outcome::Read, self.service.follow(key, self.now)),
            Answerer::Database => (Outcome::Failed, None),
        }
    }
}
