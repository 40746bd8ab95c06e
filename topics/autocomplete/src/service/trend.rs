//! Days of searches, of which the trie learns only when it is rebuilt. One rare query becomes a
//! trend.

use super::{Built, Detail, Service, Stage, free_step};
use crate::model::{Query, Trie, Typos, next_score};
use crate::service::Invariant;
use crate::settings::Settings;
use explainer::words::{count, within};
use explainer::{Tone, grouped};
use sim::{MS, Micros};
use std::ops::RangeInclusive;
use steps::Story;

pub const LAST_DAY: u32 = 14;
const DAYS_BEFORE: u32 = 28;
const TREND_DAYS: RangeInclusive<u32> = 3..=6;
/// A trend is searched this many times as often as the most popular query.
const TREND_FACTOR: u64 = 2;
/// The log follows only the most popular queries, because it may build a trie for each day.
const MOST_LOGGED: usize = 1_000;
const DAY_TIME: Micros = 700 * MS;

#[derive(Clone, Copy, Hash)]
pub struct Day {
    /// How often the trend's query was searched.
    pub searches: u64,
    pub is_trending: bool,
    /// Whether typing its first letter made the trie suggest it.
    pub is_suggested: bool,
    pub ends_with_rebuild: bool,
}

#[derive(Clone, Hash)]
pub struct Log {
    /// The searches of an ordinary day.
    daily: Built<Vec<Query>>,
    /// The scores as of today. The trie gets them at its next rebuild.
    pub scores: Built<Vec<Query>>,
    /// The query that becomes a trend.
    pub trend: String,
    /// The searches for the trend's query on each day of the trend.
    pub peak: u64,
    pub days: Vec<Day>,
    days_to_pass: u32,
}

impl Log {
    pub(super) fn new(all: &Trie, settings: &Settings) -> Log {
        let query = |id: &u32| Query { text: all.text(*id).into(), count: all.count(*id) };
        let daily: Vec<_> = all.ranking().iter().take(MOST_LOGGED).map(query).collect();
        let trend = daily.iter().find(|query| query.text == crate::sample::TREND).or(daily.last());
        // The scores start as if `DAYS_BEFORE` ordinary days had passed.
        let score = |query: &Query| Query {
            text: query.text.clone(),
            count: (0..DAYS_BEFORE)
                .fold(0, |score, _| next_score(score, settings.kept.0, query.count)),
        };
        Log {
            scores: Built::new(daily.iter().map(score).collect()),
            trend: trend.map(|query| query.text.clone()).unwrap_or_default(),
            peak: daily.first().map_or(0, |query| query.count.saturating_mul(TREND_FACTOR)),
            daily: Built::new(daily),
            days: Vec::new(),
            days_to_pass: 0,
        }
    }

    pub fn first_letter(&self) -> String {
        self.trend.chars().take(1).collect()
    }

    pub fn days_left(&self) -> u32 {
        LAST_DAY.saturating_sub(self.days.len() as u32 + self.days_to_pass)
    }

    pub(super) fn time_left(&self) -> Micros {
        Micros::from(self.days_to_pass) * DAY_TIME
    }

    /// Adds a day's searches to the scores. Returns those for the trend's query.
    fn count_day(&mut self, is_trending: bool, kept_percent: u64) -> u64 {
        let mut scores = self.scores.to_vec();
        let mut for_trend = 0;
        for (score, usual) in scores.iter_mut().zip(self.daily.iter()) {
            let mut searches = usual.count;
            if usual.text == self.trend {
                searches = if is_trending { self.peak } else { searches };
                for_trend = searches;
            }
            score.count = next_score(score.count, kept_percent, searches);
        }
        self.scores = Built::new(scores);
        for_trend
    }
}

impl Service {
    pub fn start_days(&mut self, days: u32, story: &mut Story<Service>) -> Result<(), String> {
        let Stage::Log(log) = &mut self.stage else {
            return Err("days pass only in the log; set “Picture” to “Counts from a log”".into());
        };
        if log.days_left() == 0 {
            return Err(format!("the log ends after {LAST_DAY} days; start the run again"));
        }
        log.days_to_pass += within(days, 1..=log.days_left(), "the number of days")?;
        self.text = log.first_letter();
        self.to_type = String::new();
        self.pass_day(story);
        Ok(())
    }

    /// Simulates one of the days that are waiting to pass: looks up the trend's first letter, logs
    /// the day's searches, and checks that the trend was suggested.
    pub(super) fn pass_day(&mut self, story: &mut Story<Service>) {
        let Stage::Log(log) = &mut self.stage else { return };
        let Some(days_to_pass) = log.days_to_pass.checked_sub(1) else { return };
        log.days_to_pass = days_to_pass;
        let number = log.days.len() as u32 + 1;

        // A rebuild happens at night, so it serves the day after.
        let is_rebuilt = log.days.last().is_some_and(|day| day.ends_with_rebuild);
        if is_rebuilt {
            self.trie = Built::new(Trie::new(&log.scores, self.trie.design));
        }
        let offered = self.trie.lookup(&log.first_letter(), Typos::default()).suggestions;
        let is_suggested = offered.iter().any(|suggestion| suggestion.text == log.trend);
        let is_trending = TREND_DAYS.contains(&number);
        let searches = log.count_day(is_trending, self.settings.kept.0);
        let ends_with_rebuild = number.is_multiple_of(self.settings.rebuild_days);
        log.days.push(Day { searches, is_trending, is_suggested, ends_with_rebuild });

        let is_missed = is_trending && !is_suggested;
        if is_missed && number > *TREND_DAYS.start() {
            story.violate(
                Invariant::Fresh,
                format!(
                    "On day {number}, “{}” is the top search, and is not suggested.",
                    log.trend
                ),
            );
        }

        let negation = if is_suggested { "" } else { "not " };
        let head = format!("Day {number}: “{}” is {negation}suggested", log.trend);
        let age = count(((number - 1) % self.settings.rebuild_days + 1) as usize, "day");
        let searches = grouped(searches as i64);
        let text = format!("Searches for it today: {searches}. The trie has served for {age}.");

        // Look up the text in the box again, since the trie may be new.
        self.lookup = Built::new(self.trie.lookup(&self.prefix(), Typos::default()));
        self.suggestions = Some(self.lookup.suggestions.clone());
        let step = steps::Step::new(steps::Touch::Visited, Detail::Walk)
            .times(self.lookup.walked.len() as u32);
        story.record(self, step.lasting(MS));
        let tone = if is_missed { Tone::Bad } else { Tone::Plain };
        story.record(
            self,
            free_step(Detail::Time).lasting(DAY_TIME - MS).saying(head, text).in_tone(tone),
        );
    }
}
