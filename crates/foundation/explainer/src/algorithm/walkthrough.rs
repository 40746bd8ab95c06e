//! The events of a run that a block of rules handles, as steps that a reader can go through.

use super::Rules;
use crate::Player;
use draw::scene::Subject;
use sim::trace::{Recording, Report, Turn};
use sim::{Micros, order};

/// A line in a loop shows at most this many of its latest values.
const MOST_VALUES: usize = 6;

/// A participant whose handlers run, such as one server.
#[derive(Clone, Debug, PartialEq)]
pub struct Actor {
    pub subject: Subject,
    pub name: String,
}

/// What a labelled line has to do with one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineStatus {
    NotRun,
    /// The line is a variable, and has a value in every step.
    Variable,
    Ran,
    /// The last line that ran, and so the outcome of the event.
    Decided,
}

/// A *step* is the index of a turn in which at least one line of the rules ran. `None` stands for
/// the time before the first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Walkthrough {
    /// In the order of their times, with only the reports that the rules have labels for.
    turns: Vec<Turn>,
    pub actors: Vec<Actor>,
    /// Whether the run has more steps than could be recorded.
    pub is_truncated: bool,
}

fn subject_of(turn: &Turn) -> Subject {
    let (kind, id) = turn.actor;
    Subject { kind, id }
}

fn values<'a>(reports: &'a [Report], label: &str) -> Vec<&'a str> {
    let with_label = reports.iter().filter(|(reported, _)| *reported == label);
    with_label.map(|(_, value)| value.as_str()).collect()
}

impl Walkthrough {
    /// Records a run from its start up to the time `until`.
    pub fn new(rules: &Rules, run: &dyn Player, until: Micros) -> Walkthrough {
        Walkthrough::of_recording(rules, run.trace(until), until, &|actor| run.subject_name(actor))
    }

    fn of_recording(
        rules: &Rules,
        Recording { mut turns, is_truncated }: Recording,
        until: Micros,
        name_of: &dyn Fn(Subject) -> Option<String>,
    ) -> Walkthrough {
        for turn in &mut turns {
            turn.lines.retain(|(label, _)| rules.has_label(label));
            turn.state.retain(|(label, _)| rules.has_label(label));
        }
        // Some simulations work ahead, and show the result later.
        turns.retain(|turn| turn.at <= until && !(turn.lines.is_empty() && turn.state.is_empty()));
        let turns = order::sorted_by_key(turns, |turn| turn.at);

        let mut subjects: Vec<Subject> = Vec::new();
        for turn in turns.iter().filter(|turn| !turn.lines.is_empty()) {
            let subject = subject_of(turn);
            if let Err(place) = subjects.binary_search(&subject) {
                subjects.insert(place, subject);
            }
        }
        let actor =
            |subject| Actor { subject, name: name_of(subject).unwrap_or_else(|| subject.word()) };
        Walkthrough { turns, actors: subjects.into_iter().map(actor).collect(), is_truncated }
    }

    /// The steps of one actor, or of all.
    pub fn steps(&self, only: Option<Subject>) -> Vec<usize> {
        let is_step = |turn: &Turn| {
            !turn.lines.is_empty() && only.is_none_or(|actor| actor == subject_of(turn))
        };
        (0..self.turns.len()).filter(|index| is_step(&self.turns[*index])).collect()
    }

    /// The last step that has happened by the time `now`.
    pub fn latest_step(&self, now: Micros, only: Option<Subject>) -> Option<usize> {
        self.steps(only).into_iter().take_while(|step| self.turns[*step].at <= now).last()
    }

    /// The step to show at the time `now`. Of several at that very time, it is the `chosen` one.
    pub fn step_at(
        &self,
        now: Micros,
        chosen: Option<usize>,
        only: Option<Subject>,
    ) -> Option<usize> {
        let is_current =
            |step: &usize| self.time_of(*step) == Some(now) && self.steps(only).contains(step);
        chosen.filter(is_current).or_else(|| self.latest_step(now, only))
    }

    pub fn has_actor(&self, subject: Subject) -> bool {
        self.actors.iter().any(|actor| actor.subject == subject)
    }

    pub fn time_of(&self, step: usize) -> Option<Micros> {
        Some(self.turns.get(step)?.at)
    }

    pub fn actor_of(&self, step: usize) -> Option<&Actor> {
        let subject = subject_of(self.turns.get(step)?);
        self.actors.iter().find(|actor| actor.subject == subject)
    }

    pub fn status(&self, step: Option<usize>, label: &str) -> LineStatus {
        let lines = self.lines_of(step);
        let is_reported = |reports: &[Report]| reports.iter().any(|(known, _)| *known == label);
        if lines.last().is_some_and(|(last, _)| *last == label) {
            LineStatus::Decided
        } else if is_reported(lines) {
            LineStatus::Ran
        } else if self.turns.iter().any(|turn| is_reported(&turn.state)) {
            LineStatus::Variable
        } else {
            LineStatus::NotRun
        }
    }

    fn lines_of(&self, step: Option<usize>) -> &[Report] {
        step.and_then(|step| self.turns.get(step)).map_or(&[], |turn| &turn.lines)
    }

    /// The text beside a line: what it computed in this step, or a variable's value afterwards.
    /// Before the first step, it shows the variables of the actor `only`, if one is given.
    pub fn value(&self, step: Option<usize>, only: Option<Subject>, label: &str) -> String {
        let mut computed = values(self.lines_of(step), label);
        if computed.is_empty() {
            return self.variable(step, only, label).unwrap_or_default().into();
        }

        computed.retain(|value| !value.is_empty());
        if computed.len() > MOST_VALUES {
            computed.splice(..computed.len() - MOST_VALUES, ["…"]);
        }
        computed.join(", ")
    }

    fn variable(&self, step: Option<usize>, only: Option<Subject>, label: &str) -> Option<&str> {
        // Before the first step, the variables are those that the first step will start from.
        let (shown, turns_so_far) = match step {
            Some(step) => (step, step + 1),
            None => self.steps(only).first().map(|first| (*first, *first))?,
        };
        let actor = self.turns.get(shown)?.actor;
        let own_turns = self.turns[..turns_so_far].iter().filter(|turn| turn.actor == actor);
        own_turns.rev().find_map(|turn| values(&turn.state, label).pop())
    }

    /// A step in whole sentences, for a screen reader: who did what, and with which values.
    pub fn narrate(&self, rules: &Rules, step: usize) -> String {
        let mut sentences: Vec<String> = Vec::new();
        sentences.extend(self.actor_of(step).map(|actor| actor.name.clone()));
        let mut latest_title = "";
        for (label, value) in self.lines_of(Some(step)) {
            for section in &rules.sections {
                let labelled = section.lines.iter().filter(|line| line.label == Some(label));
                let texts: Vec<&str> = labelled
                    .map(|line| line.text.trim().trim_end_matches([':', ',', ';']))
                    .collect();
                if texts.is_empty() {
                    continue;
                }
                if section.title != latest_title {
                    latest_title = section.title;
                    sentences.push(section.title.into());
                }
                // A screen reader pauses at the commas.
                let text = texts.join(", ");
                sentences.push(if value.is_empty() { text } else { format!("{text}: {value}") });
            }
        }
        sentences.join(". ") + "."
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{trace, trace_state};

    const RULES: &str = "```rule\n# State\ncount @ count\n# On a tick\n\
                         if count < 2: @ has-room\n  count += 1 @ add\n```";
    const SECOND_NODE: Option<Subject> = Some(Subject { kind: "node", id: 2 });

    /// Two counters start at 0 and 1. The second ticks twice, and the first once in between.
    fn walkthrough() -> Walkthrough {
        let recording = trace::record(|| {
            let mut counts = [0, 1];
            for (id, count) in (1..).zip(counts) {
                let _turn = trace::turn(0, "node", id);
                trace_state!("count", "{count}");
            }
            for (at, id) in [(10, 2), (20, 1), (30, 2), (99, 1)] {
                let _turn = trace::turn(at, "node", id);
                let count = &mut counts[id as usize - 1];
                trace!("has-room", *count < 2);
                if *count < 2 {
                    *count += 1;
                    trace!("add", "{count}");
                    trace_state!("count", "{count}");
                }
                trace!("of-another-algorithm");
            }
        });
        Walkthrough::of_recording(&Rules::in_text(RULES).unwrap(), recording, 50, &|_| None)
    }

    #[test]
    fn a_step_shows_the_branch_that_it_took() {
        let walkthrough = walkthrough();
        let statuses = |now| {
            let step = walkthrough.latest_step(now, None);
            ["count", "has-room", "add"].map(|label| walkthrough.status(step, label))
        };
        assert_eq!(statuses(9), [LineStatus::Variable, LineStatus::NotRun, LineStatus::NotRun]);
        assert_eq!(statuses(10), [LineStatus::Variable, LineStatus::Ran, LineStatus::Decided]);
        assert_eq!(statuses(30), [LineStatus::Variable, LineStatus::Decided, LineStatus::NotRun]);
    }

    #[test]
    fn variables_are_those_of_the_steps_actor() {
        let walkthrough = walkthrough();
        let count =
            |now, only| walkthrough.value(walkthrough.latest_step(now, only), only, "count");
        assert_eq!([0, 10, 20, 30].map(|now| count(now, None)), ["1", "2", "1", "2"]);
        assert_eq!(count(20, SECOND_NODE), "2");
    }

    #[test]
    fn steps_end_with_the_lesson_and_can_be_told() {
        let walkthrough = walkthrough();
        assert_eq!(walkthrough.steps(None).len(), 3);
        let first = walkthrough.steps(SECOND_NODE)[0];
        assert_eq!(
            walkthrough.narrate(&Rules::in_text(RULES).unwrap(), first),
            "node-2. On a tick. if count < 2: yes. count += 1: 2."
        );
    }
}
