//! Adds, looks up and removes items, and merges sketches. Each operation records its steps in the
//! `Story`, which the page then plays as an animation with captions.

use super::{Experiment, Focus, Phase, Union, Verb, tracing};
use crate::experiment::Invariant;
use crate::model::Summary;
use crate::settings::Method;
use crate::stream::generated_name;
use crate::truth::Truth;
use crate::words::brief;
use explainer::Tone;
use explainer::words::number;
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{Step, Story, Touch};

/// How long an answer is shown before the stream goes on.
const ANSWER: Micros = 2_400 * MS;
/// A search for the worst answer tries at most this many items.
const MOST_TRIES: usize = 100_000;

impl Experiment {
    /// The first step of every operation: the item is hashed to its cells.
    fn find(&mut self, focus: &Focus, story: &mut Story<Self>) {
        self.watched = focus.item.clone();
        let (head, text) = self.finding_in_words(focus);
        story.record(self, focus.step(Phase::Finding, Touch::Visited).saying(head, text));
    }

    /// Adds an item. `record` enters it into the truth.
    pub fn add(&mut self, focus: Focus, story: &mut Story<Self>, record: impl FnOnce(&mut Truth)) {
        self.find(&focus, story);
        let before = self.clone();
        let turn = tracing::turn(story.now());
        match Rc::make_mut(&mut self.summary) {
            // The end of a window is a step of its own, below.
            Summary::Lossy(table) => table.note(&focus.item),
            _ => self.insert(&focus.item, focus.time, focus.server),
        }
        self.report_bits();
        drop(turn);

        record(&mut self.truth);
        self.measure();
        self.check_planned_rate(story);
        let (head, text) = self.adding_in_words(&before, &focus);
        story.record(self, focus.step(Phase::Done, Touch::Written).saying(head, text));

        if self.settings.method == Method::Lossy
            && let Summary::Lossy(table) = Rc::make_mut(&mut self.summary)
            && let Some(dropped) = table.end_full_window()
        {
            let head = format!("Window {} ends.", number(table.ended()));
            let text = format!(
                "Entries that do not rise above the line are dropped: {} of them.",
                number(dropped)
            );
            self.measure();
            story.record(self, focus.step(Phase::Pruning, Touch::Moved).saying(head, text));
        }
    }

    pub fn ask(&mut self, item: &str, story: &mut Story<Self>) {
        if !self.is_whole() || self.union == Union::Intersected {
            self.union = Union::Merged;
        }
        let mut focus = Focus::new(Verb::Ask, item);
        self.find(&focus, story);
        let name = brief(item);
        let is_there = self.truth.count(item) > 0;
        let turn = tracing::turn(story.now());
        let answer = self.summary.filter().map(|filter| filter.may_contain(item.as_bytes()));
        self.report_bits();
        drop(turn);

        let mut tone = Tone::Plain;
        match answer {
            Some(true) if !is_there => {
                focus.others = self.setters(item);
                tone = Tone::Warn;
                story.violate(
                    Invariant::NeverInvents,
                    format!("The filter said “maybe” to {name}, which it does not hold."),
                );
            }
            Some(false) if is_there => tone = Tone::Bad,
            _ => {}
        }

        if self.settings.method == Method::CountMin {
            focus.others = self.heaviest_sharer(item).into_iter().collect();
        }
        if let Some(reading) = self.reading().filter(|reading| reading.is_out_of_bounds()) {
            tone = Tone::Bad;
            let estimate = number(reading.estimate);
            let truth = number(reading.truth);
            let why = format!(
                "The estimate was {estimate}, and the truth {truth}. The bound is likely, not \
                 certain."
            );
            story.violate(Invariant::WithinBound, why);
        }

        let (head, text) = self.answer_in_words(&focus);
        story.record(
            self,
            focus
                .step(Phase::Done, Touch::Compared)
                .lasting(ANSWER)
                .saying(head, text)
                .in_tone(tone),
        );
    }

    /// For each bit of an item, the first of the added items that has set it.
    fn setters(&self, item: &str) -> Vec<(u32, Rc<str>)> {
        let mut open = self.summary.places(item);
        let mut setters = Vec::new();
        for (other, _) in self.truth.items() {
            for place in self.summary.places(&other) {
                if open.contains(&place) {
                    open.retain(|unexplained| *unexplained != place);
                    setters.push((place, Rc::from(&*other)));
                }
            }
            if open.is_empty() {
                break;
            }
        }
        setters
    }

    /// The most frequent other item in the smallest counter of an item. Frequent items come early,
    /// so it is enough to search the first ones.
    fn heaviest_sharer(&self, item: &str) -> Option<(u32, Rc<str>)> {
        let place =
            self.summary.places(item).into_iter().min_by_key(|place| self.summary.cell(*place))?;
        let others = self.truth.items().take(MOST_TRIES).filter(|(other, _)| other != item);
        let sharers = others.filter(|(other, _)| self.summary.places(other).contains(&place));
        sharers.max_by_key(|(_, count)| *count).map(|(other, _)| (place, other.into()))
    }

    /// Generated names that the sketch has not been given. A long stream has used up the first
    /// names, so the search then begins after all possible items.
    pub fn absent_items(&self) -> impl Iterator<Item = String> {
        let first = if self.truth.distinct() < 1_000 { 0 } else { self.settings.distinct };
        (first..).map(generated_name).filter(|item| self.truth.count(item) == 0).map(String::from)
    }

    pub fn ask_worst(&mut self, story: &mut Story<Self>) -> Result<(), String> {
        let worst = match (self.summary.filter(), self.settings.method) {
            (Some(filter), _) => self
                .absent_items()
                .take(MOST_TRIES)
                .find(|item| filter.may_contain(item.as_bytes())),
            (None, Method::HyperLogLog) => {
                return Err("HyperLogLog has one answer for the whole stream, and none for an \
                            item"
                    .into());
            }
            (None, Method::List) => None,
            (None, _) => {
                let error =
                    |item: &str| self.reading_for(item).map_or(0, |reading| reading.error().abs());
                let items = self.truth.items().take(MOST_TRIES).map(|(item, _)| item);
                items.min_by_key(|item| -error(item)).map(String::from)
            }
        };
        match worst {
            Some(item) => self.ask(&item, story),
            None => {
                let step = Step::new(Touch::Compared, None).lasting(ANSWER);
                story.record(
                    self,
                    step.saying("No wrong answer was found.", "Add more items, and try again."),
                );
            }
        }
        Ok(())
    }

    pub fn remove(&mut self, item: &str, story: &mut Story<Self>) -> Result<(), String> {
        if !self.settings.is_filter() || !self.servers.is_empty() {
            return Err("items can be removed only from a Bloom filter on one server; change the \
                        settings"
                .into());
        }

        let mut focus = Focus::new(Verb::Remove, item);
        self.find(&focus, story);
        let before = self.clone();
        let places = self.summary.places(item);
        let is_accepted =
            self.summary.filter().is_some_and(|filter| filter.may_contain(item.as_bytes()));
        match Rc::make_mut(&mut self.summary) {
            Summary::Counting(filter) => _ = filter.remove(item.as_bytes()),
            Summary::Bloom(filter) if is_accepted => {
                for place in &places {
                    filter.set(*place, false);
                }
            }
            _ => {}
        }

        // A plain filter is a set. The counting kind holds an item as often as it was added.
        let count = self.truth.count(item);
        let removed = if self.settings.method == Method::Counting { count.min(1) } else { count };
        self.truth.change_by_hand(item, -(removed as i32));
        self.measure();

        let cleared: Vec<_> = places
            .into_iter()
            .filter(|place| before.summary.cell(*place) > 0 && self.summary.cell(*place) == 0)
            .collect();
        if !cleared.is_empty() {
            // Every item that needs a cleared cell now gets a false "no".
            for (other, _) in self.truth.items() {
                let mut needed = self.summary.places(&other).into_iter();
                if let Some(place) = needed.find(|place| cleared.contains(place)) {
                    focus.others.push((place, other.into()));
                }
            }
        }

        if let Some((_, victim)) = focus.others.first() {
            let why =
                format!("Removing {} has cleared a bit that {} needs.", brief(item), brief(victim));
            story.violate(Invariant::NeverForgets, why);
        }

        let (head, text) = self.removal_in_words(&focus, is_accepted);
        let tone = if focus.others.is_empty() { Tone::Plain } else { Tone::Bad };
        story.record(
            self,
            focus
                .step(Phase::Done, Touch::Written)
                .lasting(ANSWER)
                .saying(head, text)
                .in_tone(tone),
        );
        Ok(())
    }

    pub fn unite(&mut self, union: Union, story: &mut Story<Self>) -> Result<(), String> {
        if union == Union::Intersected && self.settings.method != Method::HyperLogLog {
            return Err(
                "only HyperLogLog estimates an intersection here; choose it as the sketch".into()
            );
        }
        if self.servers.is_empty() {
            return Err("this needs two servers, with a Bloom filter, count-min or HyperLogLog; \
                        change the settings"
                .into());
        }
        self.union = union;
        let (head, text) = self.union_in_words();
        story.record(self, Step::new(Touch::Moved, None).lasting(ANSWER).saying(head, text));
        Ok(())
    }
}
