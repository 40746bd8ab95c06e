//! Keeps days, messages and actions in order. A day takes only a moment of the run, but in truth it
//! is far longer than any message. So a day waits for what is under way, and the reader's next
//! actions wait for the days.

use crate::protocol::{Due, Protocol};
use crate::settings::Action;
use crate::types::{Message, MessageKind, OpId, Place};
use explainer::words::{count, within};
use explainer::{Tone, impossible};
use sim::{MS, Micros};
use std::collections::VecDeque;

/// How much of the run's time a day takes at least.
const DAY: Micros = 4 * MS;
const LONGEST_WAIT_DAYS: u32 = 60;

#[derive(Clone, Debug, Hash)]
enum Step {
    EndDay,
    BeginDay,
    Act(Action),
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Agenda {
    steps: VecDeque<Step>,
    /// When the latest step was taken; `None` once the last step and its messages are over.
    latest_step_at: Option<Micros>,
}

#[cfg(not(target_arch = "wasm32"))]
impl Agenda {
    /// Whether a day has ended, and the next one has not begun.
    pub fn is_between_days(&self) -> bool {
        matches!(self.steps.front(), Some(Step::BeginDay))
    }
}

impl Protocol {
    pub(super) fn let_days_pass(&mut self, at: Micros, days: u32) -> Result<(), String> {
        within(days, 1..=LONGEST_WAIT_DAYS, "the number of days")?;
        for _ in 0..days {
            self.agenda.steps.push_front(Step::BeginDay);
            self.agenda.steps.push_front(Step::EndDay);
        }
        if self.agenda.latest_step_at.is_none() {
            self.agenda.latest_step_at = Some(at);
            self.queue.schedule(at, Due::NextStep);
        }
        let head = format!("{} go{} by.", count(days, "day"), if days == 1 { "es" } else { "" });
        let text =
            format!("A tombstone is kept for {}.", count(self.setup.settings.grace_days, "day"));
        self.log_event(at, head, text, Tone::Plain, None);
        Ok(())
    }

    /// Holding up a write cannot wait, because the write would have arrived by then.
    pub(super) fn must_wait(&self, action: &Action) -> bool {
        self.agenda.latest_step_at.is_some() && !matches!(action, Action::Hold(_))
    }

    pub(super) fn postpone(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.with_postponed_actions().perform(at, action)?;
        self.agenda.steps.push_back(Step::Act(action.clone()));
        let text = "It follows when the days, and the messages under way, are over.".into();
        self.log_event(at, "The next action waits its turn.".into(), text, Tone::Plain, None);
        Ok(())
    }

    pub(super) fn has_postponed_actions(&self) -> bool {
        self.agenda.steps.iter().any(|step| matches!(step, Step::Act(_)))
    }

    /// A copy in which the postponed actions are done at once. It tells which actions will be
    /// possible after them.
    pub(super) fn with_postponed_actions(&self) -> Protocol {
        let mut copy = self.clone();
        for step in &self.agenda.steps {
            copy.take_action_of(self.agenda.latest_step_at.unwrap_or(0), step);
        }
        copy
    }

    fn take_action_of(&mut self, at: Micros, step: &Step) {
        if let Step::Act(action) = step {
            // The action was tried when it was postponed, and only other actions change whether it
            // is possible.
            if self.perform(at, action).is_err() {
                impossible!("a postponed action stays possible");
            }
        }
    }

    pub(super) fn take_next_step(&mut self, at: Micros) {
        if let Some(later) = self.agenda.latest_step_at.and_then(|since| self.busy_until(since)) {
            return self.queue.schedule(later, Due::NextStep);
        }
        let step = self.agenda.steps.pop_front();
        self.agenda.latest_step_at = step.is_some().then_some(at);
        let Some(step) = step else { return self.observer.note_days_over(at) };
        match step {
            Step::EndDay => self.end_day(at),
            Step::BeginDay => self.begin_day(at),
            Step::Act(_) => self.take_action_of(at, &step),
        }
        let pause = if matches!(step, Step::EndDay) { DAY } else { 0 };
        self.queue.schedule(at + pause, Due::NextStep);
    }

    /// When to look again whether all that had begun by the time `since` is over; `None` if it is.
    /// Later random operations, regular comparisons and hints for unreachable nodes are not waited
    /// for, because they may never end.
    fn busy_until(&self, since: Micros) -> Option<Micros> {
        let earlier_op = |id: OpId| self.op(id).filter(|op| op.invoked <= since);
        let brings_data = |message: &Message| match (message.from, message.to) {
            (Place::Node(from), Place::Node(to)) => {
                message.kind != MessageKind::Merkle && self.reaches(from, to)
            }
            _ => false,
        };
        let is_awaited_message = |due: &Due| match due {
            Due::Arrive(id, _) => earlier_op(*id).is_some(),
            Due::ArriveInBackground(id, _) => {
                self.background_message(*id).is_some_and(|it| it.sent <= since || brings_data(it))
            }
            Due::HeardAgain(..) => true,
            _ => false,
        };
        let is_awaited_timer = |due: &Due| match due {
            Due::Expire(id)
            | Due::GiveUp(id, _)
            | Due::Speculate(id)
            | Due::RepairOthers(id, _) => earlier_op(*id).is_some_and(|op| op.completed.is_none()),
            _ => false,
        };
        let last_arrival = self.queue.iter().filter(|(_, due)| is_awaited_message(due)).last();
        last_arrival
            .or_else(|| self.queue.iter().find(|(_, due)| is_awaited_timer(due)))
            .map(|(at, _)| at)
    }
}
