//! Lets days pass in a simulation that otherwise counts milliseconds (the action `wait`).
//!
//! On the run's timeline, a day takes only a few ms, but it represents far more time than any
//! message needs. To keep that order, days are steps on an *agenda*, and each step first waits for
//! the messages and operations under way. The user's actions join the agenda while it is busy.
//! `calendar` has what happens on each day.

use crate::protocol::{Due, Protocol};
use crate::settings::Action;
use crate::types::{Message, MessageKind, Op, OpId};
use explainer::words::{count, within};
use explainer::{Tone, impossible};
use sim::{MS, Micros};
use std::collections::VecDeque;
use std::rc::Rc;

/// How much of the run's time a day takes at least.
const DAY: Micros = 4 * MS;
const MAX_WAIT_DAYS: u32 = 60;

#[derive(Clone, Debug, Hash)]
enum Step {
    EndDay,
    BeginDay,
    /// An action of the user that was postponed.
    Act(Action),
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Agenda {
    steps: VecDeque<Step>,
    /// When the latest step was taken; `None` once the last step and its messages are over.
    latest_step_at: Option<Micros>,
}

impl Agenda {
    fn is_busy(&self) -> bool {
        self.latest_step_at.is_some()
    }

    /// Whether a day has ended, and the next one has not begun.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn is_between_days(&self) -> bool {
        matches!(self.steps.front(), Some(Step::BeginDay))
    }
}

impl Protocol {
    pub(crate) fn let_days_pass(&mut self, at: Micros, days: u32) -> Result<(), String> {
        within(days, 1..=MAX_WAIT_DAYS, "the number of days")?;

        // The days go to the front. If this action was postponed itself, the actions that were
        // postponed after it must wait for its days.
        for _ in 0..days {
            self.agenda.steps.push_front(Step::BeginDay);
            self.agenda.steps.push_front(Step::EndDay);
        }
        if !self.agenda.is_busy() {
            self.agenda.latest_step_at = Some(at);
            self.queue.schedule(at, Due::NextStep);
        }

        let duration = count(days, "day");
        let go = if days == 1 { "goes" } else { "go" };
        let grace_period = count(self.setup.settings.grace_days, "day");
        let head = format!("{duration} {go} by.");
        let text = format!("A tombstone is kept for {grace_period}.");
        self.log_event(at, head, text, Tone::Plain, None);
        Ok(())
    }

    /// Whether an action must be postponed until the agenda is done. Holding up a write is never
    /// postponed, because the write would have arrived by then.
    pub(crate) fn must_wait(&self, action: &Action) -> bool {
        self.agenda.is_busy() && !matches!(action, Action::Hold(_))
    }

    pub(crate) fn postpone(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        // Try the action on a copy, so that an impossible one is refused now.
        self.with_postponed_actions().perform(at, action)?;
        self.agenda.steps.push_back(Step::Act(action.clone()));

        let head = "The next action waits its turn.".into();
        let text = "It follows when the days, and the messages under way, are over.".into();
        self.log_event(at, head, text, Tone::Plain, None);
        Ok(())
    }

    pub(crate) fn has_postponed_actions(&self) -> bool {
        self.agenda.steps.iter().any(|step| matches!(step, Step::Act(_)))
    }

    /// A copy in which the postponed actions are done at once. It shows which actions will be
    /// possible after them.
    pub(crate) fn with_postponed_actions(&self) -> Protocol {
        let mut copy = self.clone();
        // An agenda that is not busy has no steps, so the default is never used.
        let at = self.agenda.latest_step_at.unwrap_or(0);
        for step in &self.agenda.steps {
            if let Step::Act(action) = step {
                copy.perform_postponed(at, action);
            }
        }
        copy
    }

    fn perform_postponed(&mut self, at: Micros, action: &Action) {
        // The action was tried when it was postponed, and only other actions change whether it is
        // possible.
        if self.perform(at, action).is_err() {
            impossible!("a postponed action stays possible");
        }
    }

    /// Takes the agenda's next step, or tries again later if the previous one still has effects
    /// under way.
    pub(crate) fn take_next_step(&mut self, at: Micros) {
        if let Some(previous_step_at) = self.agenda.latest_step_at
            && let Some(later) = self.busy_until(previous_step_at)
        {
            return self.queue.schedule(later, Due::NextStep);
        }

        let Some(step) = self.agenda.steps.pop_front() else {
            self.agenda.latest_step_at = None;
            return self.observer.note_days_over(at);
        };
        self.agenda.latest_step_at = Some(at);
        match &step {
            Step::EndDay => self.end_day(at),
            Step::BeginDay => self.begin_day(at),
            Step::Act(action) => self.perform_postponed(at, action),
        }

        let pause = if matches!(step, Step::EndDay) { DAY } else { 0 };
        self.queue.schedule(at + pause, Due::NextStep);
    }

    /// When to check again whether all that had begun by the time `since` is over; `None` if it is.
    /// Later random operations, regular anti-entropy and hints for unreachable nodes are not waited
    /// for, because they may never end.
    fn busy_until(&self, since: Micros) -> Option<Micros> {
        let last_arrival =
            self.queue.iter().filter(|(_, due)| self.is_awaited_message(due, since)).last();
        let first_timer = || self.queue.iter().find(|(_, due)| self.is_awaited_timer(due, since));
        last_arrival.or_else(first_timer).map(|(at, _)| at)
    }

    fn is_awaited_message(&self, due: &Due, since: Micros) -> bool {
        match due {
            Due::Arrive(id, _) => self.op_begun_by(*id, since).is_some(),
            Due::ArriveInBackground(id, _) => self
                .background_message(*id)
                .is_some_and(|message| message.sent <= since || self.will_deliver_data(message)),
            Due::Heartbeat { .. } => true,
            _ => false,
        }
    }

    fn is_awaited_timer(&self, due: &Due, since: Micros) -> bool {
        match due {
            Due::CoordinatorTimeout(id)
            | Due::ClientTimeout(id, _)
            | Due::Speculate(id)
            | Due::RepairOthers(id, _) => {
                self.op_begun_by(*id, since).is_some_and(|op| op.completed.is_none())
            }
            _ => false,
        }
    }

    fn op_begun_by(&self, id: OpId, time: Micros) -> Option<&Rc<Op>> {
        self.op(id).filter(|op| op.invoked <= time)
    }

    /// Whether a background message carries versions, not just hashes, and can reach its receiver.
    fn will_deliver_data(&self, message: &Message) -> bool {
        message.kind != MessageKind::Merkle
            && message.nodes().is_some_and(|(from, to)| self.reaches(from, to))
    }
}
