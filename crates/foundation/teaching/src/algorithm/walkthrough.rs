//! The events of a run that a block of rules handles, as steps that a reader can go through.

use super::{Cursor, Progress, Rules};
use crate::Step;
use draw::scene::Subject;
use explainer::player::Stop;
use explainer::{PlainPlayer, Player};
use sim::trace::{Recording, Turn};
use sim::{Micros, order};
use std::ops::RangeInclusive;

/// A participant whose handlers run, such as one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Actor {
    pub subject: Subject,
    pub name: String,
}

/// A *step* is the index of a turn in which at least one line of the rules ran. The page calls it
/// an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Walkthrough {
    /// In the order of their times, with only the reports that the rules have labels for.
    pub(super) turns: Vec<Turn>,
    /// The turns before this time only give the variables their first values.
    start: Micros,
    pub actors: Vec<Actor>,
    /// Whether the run has more steps than could be recorded.
    pub is_truncated: bool,
}

fn subject_of(turn: &Turn) -> Subject {
    let (kind, id) = turn.actor;
    Subject { kind, id }
}

fn keep_labels_of(rules: &Rules, turn: &mut Turn) {
    let lines = turn.lines.drain(..).zip(turn.call_sites.drain(..));
    (turn.lines, turn.call_sites) = lines.filter(|((label, _), _)| rules.has_label(label)).unzip();
    turn.state.retain(|(label, _)| rules.has_label(label));
}

/// Makes one step of an actor's turns within the same event of the simulation. The picture has no
/// state between them, and would contradict the values of the first.
fn join_inseparable(turns: Vec<Turn>) -> Vec<Turn> {
    let moment = |turn: &Turn| (turn.at, turn.events_begun);
    let mut joined: Vec<Turn> = Vec::new();
    for turn in turns {
        let mut same_event = joined.iter_mut().rev().take_while(|it| moment(it) == moment(&turn));
        match same_event.find(|earlier| earlier.actor == turn.actor && !earlier.lines.is_empty()) {
            Some(step) => {
                step.lines.extend(turn.lines);
                step.call_sites.extend(turn.call_sites);
                step.state.extend(turn.state);
            }
            None => joined.push(turn),
        }
    }
    joined
}

impl Walkthrough {
    /// Records the steps that a run takes within a span of time.
    pub fn new(rules: &Rules, run: &dyn Player, span: RangeInclusive<Micros>) -> Walkthrough {
        let recording = run.trace(*span.end());
        Walkthrough::of_recording(rules, recording, span, &|actor| run.name_at_any_time(actor))
    }

    /// Records a lesson's step from its start to the time `until`. Empty if it has no rules.
    pub fn of_step(step: &Step, run: &dyn Player, until: Micros) -> Walkthrough {
        // A step in which nothing plays shows the result of earlier events.
        let span = if step.until == 0 { 0..=until } else { step.start()..=until };
        step.rules().map(|rules| Walkthrough::new(&rules, run, span)).unwrap_or_default()
    }

    pub fn of_recording(
        rules: &Rules,
        Recording { mut turns, is_truncated }: Recording,
        span: RangeInclusive<Micros>,
        name_of: &dyn Fn(Subject) -> Option<String>,
    ) -> Walkthrough {
        for turn in &mut turns {
            keep_labels_of(rules, turn);
        }
        let has_reports = |turn: &Turn| !turn.lines.is_empty() || !turn.state.is_empty();
        // Some simulations work ahead, and show the result later.
        turns.retain(|turn| turn.at <= *span.end() && has_reports(turn));
        let turns = join_inseparable(order::sorted_by_key(turns, |turn| turn.at));

        let start = *span.start();
        let mut walkthrough = Walkthrough { turns, start, actors: Vec::new(), is_truncated };
        // A teacher's step may begin after all its events.
        if walkthrough.steps(None).is_empty() {
            walkthrough.start = 0;
        }
        for step in walkthrough.steps(None) {
            let subject = subject_of(&walkthrough.turns[step]);
            let actors = &mut walkthrough.actors;
            if let Err(place) = actors.binary_search_by_key(&subject, |actor| actor.subject) {
                let name = name_of(subject).unwrap_or_else(|| subject.word());
                actors.insert(place, Actor { subject, name });
            }
        }
        walkthrough
    }

    /// The steps of one actor, or of all.
    pub fn steps(&self, only: Option<Subject>) -> Vec<usize> {
        let is_step = |turn: &Turn| {
            let is_wanted = only.is_none_or(|actor| actor == subject_of(turn));
            is_wanted && !turn.lines.is_empty() && turn.at >= self.start
        };
        (0..self.turns.len()).filter(|index| is_step(&self.turns[*index])).collect()
    }

    pub fn actor_of(&self, step: usize) -> Option<&Actor> {
        let subject = subject_of(self.turns.get(step)?);
        self.actors.iter().find(|actor| actor.subject == subject)
    }

    /// Where a run has taken this step, and is about to take another turn or to let time pass.
    pub fn stop_after(&self, step: usize) -> Option<Stop> {
        let at = self.turns.get(step)?.at;
        let (taken, later) = self.turns.split_at(step + 1);
        let is_at_once = |turn: &&Turn| turn.at == at;
        let begun = taken.iter().filter(is_at_once).map(|turn| turn.events_begun).max()?;
        let next_event = later.iter().filter(is_at_once).find(|turn| turn.events_begun > begun);
        let events = next_event.map_or(u32::MAX, |turn| turn.events_begun - 1);
        Some(Stop { step, at, events })
    }

    /// What the rules show beside this run. While the reader follows an actor in the picture, the
    /// steps of all others are skipped.
    pub fn beside(&self, run: &dyn PlainPlayer) -> Cursor<'_> {
        let is_actor = |subject: &Subject| self.actors.iter().any(|it| it.subject == *subject);
        self.at(run.now(), run.stop(), run.followed().filter(is_actor))
    }

    /// What the rules show at a time, or at a stop within it.
    pub fn at(&self, now: Micros, stop: Option<Stop>, only: Option<Subject>) -> Cursor<'_> {
        let turns_taken = match stop {
            Some(stop) => self.turns.len().min(stop.step + 1),
            None => self.turns.partition_point(|turn| turn.at <= now),
        };
        let latest_step = |only| self.steps(only).into_iter().rfind(|step| *step < turns_taken);
        let step = latest_step(only);
        let is_now = step.is_some_and(|step| self.turns[step].at == now);
        let is_pictured = is_now && step == latest_step(None);
        Cursor { walkthrough: self, progress: Progress { turns_taken, step, is_pictured, only } }
    }
}
