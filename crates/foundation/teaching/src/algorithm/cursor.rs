//! What an algorithm's rules show beside a run: the lines that ran, their values, and the steps to
//! which the reader can go.

use super::{Rules, Walkthrough};
use draw::scene::Subject;
use sim::trace::Turn;

/// A line in a loop shows at most this many of its latest values.
const MOST_VALUES: usize = 6;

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

/// How far a run has got in a walkthrough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    pub(super) turns_taken: usize,
    /// The latest step, whose lines are lit; `None` before the first.
    pub step: Option<usize>,
    /// Whether the picture shows that very step, and has not moved on.
    pub is_pictured: bool,
    /// The actor to whose steps the reader has limited the walkthrough.
    pub only: Option<Subject>,
}

/// Its methods take the *mark* of a line. A rule's mark is its label. A line of Rust adds the call
/// site, as in `take:37`, so that it does not light for another line with that label.
#[derive(Clone, Copy)]
pub struct Cursor<'a> {
    pub walkthrough: &'a Walkthrough,
    pub progress: Progress,
}

impl<'a> Cursor<'a> {
    fn turn(self) -> Option<&'a Turn> {
        self.walkthrough.turns.get(self.progress.step?)
    }

    /// The reports that a line has made in the step: the place of each among all, and its value.
    fn reports(self, mark: &str) -> Vec<(usize, &'a str)> {
        let Some(turn) = self.turn() else { return Vec::new() };
        let (wanted_label, wanted_site) = match mark.split_once(':') {
            Some((label, site)) => (label, site.parse::<u32>().ok()),
            None => (mark, None),
        };
        let mut reports = Vec::new();
        for (index, ((label, value), site)) in turn.lines.iter().zip(&turn.call_sites).enumerate() {
            if *label == wanted_label && wanted_site.is_none_or(|wanted| wanted == *site) {
                reports.push((index, value.as_str()));
            }
        }
        reports
    }

    pub fn status(self, mark: &str) -> LineStatus {
        let line_count = self.turn().map_or(0, |turn| turn.lines.len());
        let mut variables = self.walkthrough.turns.iter().flat_map(|turn| &turn.state);
        match self.reports(mark).last() {
            Some((index, _)) if index + 1 == line_count => LineStatus::Decided,
            Some(_) => LineStatus::Ran,
            None if variables.any(|(label, _)| *label == mark) => LineStatus::Variable,
            None => LineStatus::NotRun,
        }
    }

    /// The text beside a line: what it computed in this step, or a variable's present value. A
    /// computed value goes when the picture moves on, because it may depend on the time.
    pub fn value(self, mark: &str) -> String {
        let mut computed: Vec<&str> = self.reports(mark).iter().map(|(_, value)| *value).collect();
        if computed.is_empty() || !self.progress.is_pictured {
            return self.variable(mark).unwrap_or_default().into();
        }

        computed.retain(|value| !value.is_empty());
        if computed.len() > MOST_VALUES {
            computed.splice(..computed.len() - MOST_VALUES, ["…"]);
        }
        computed.join(", ")
    }

    /// A variable of the step's actor. Before the first step, that is the actor who will take it.
    pub fn variable(self, label: &str) -> Option<&'a str> {
        let turns = &self.walkthrough.turns;
        let actor = turns.get(self.progress.step.or_else(|| self.first())?)?.actor;
        let taken = turns.iter().take(self.progress.turns_taken);
        let mut reports = taken.filter(|turn| turn.actor == actor).flat_map(|turn| &turn.state);
        reports.rfind(|(reported, _)| *reported == label).map(|(_, value)| value.as_str())
    }

    pub fn steps(self) -> Vec<usize> {
        self.walkthrough.steps(self.progress.only)
    }

    pub fn first(self) -> Option<usize> {
        self.steps().first().copied()
    }

    pub fn next(self) -> Option<usize> {
        self.steps().into_iter().find(|step| Some(*step) > self.progress.step)
    }

    /// If the picture has moved on from a step, going back leads to that step.
    pub fn previous(self) -> Option<usize> {
        if !self.progress.is_pictured {
            return self.progress.step;
        }
        self.steps().into_iter().rfind(|step| Some(*step) < self.progress.step)
    }

    pub fn has_several_actors(self) -> bool {
        self.walkthrough.actors.len() > 1
    }

    /// Such as “Event 4 of 31, at B”, or “After event 4 of 31, at B”.
    pub fn position(self) -> String {
        let steps = self.steps();
        let Some(index) = steps.iter().position(|step| Some(*step) == self.progress.step) else {
            return "No event yet".into();
        };
        let event = if self.progress.is_pictured { "Event" } else { "After event" };
        let more = if self.walkthrough.is_truncated { " (later ones are not shown)" } else { "" };
        let place = match self.walkthrough.actor_of(steps[index]) {
            Some(actor) if self.has_several_actors() => format!(", at {}", actor.name),
            _ => String::new(),
        };
        format!("{event} {} of {}{more}{place}", index + 1, steps.len())
    }

    /// The position and its step in whole sentences: which lines ran, and with which values.
    pub fn narrate(self, rules: &Rules) -> String {
        let mut sentences = vec![self.position()];
        let mut latest_title = "";
        for (label, value) in self.turn().iter().flat_map(|turn| &turn.lines) {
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
