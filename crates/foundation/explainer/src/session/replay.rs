//! Computes a run from its actions, in steps that are short enough to keep a page alive.

use super::checkpoints::MOST;
use super::{SHORTEST, STRIDE, Session};
use crate::Explainer;

use link::{Complaint, call, shorten};
use sim::{Micros, time};

/// How long a run goes on after its last event, in seconds of playing at normal speed.
const TAIL: u64 = 2;
/// The end of a run may move while it is computed, because events cause others: an overloaded
/// server fails, and then the next one. It is followed this many times.
const MOST_ENDS: u32 = 10_000;

/// A computation of a session's run that is under way.
pub(super) struct Replay<E: Explainer> {
    world: E,
    at: Micros,
    /// The actions that have been applied.
    kept: Vec<(Micros, E::Action)>,
    /// The index in the session's actions of the next action to try.
    next: usize,
    /// The moment to which the world is being advanced, and the time between checkpoints on the
    /// way.
    leg: (Micros, Micros),
    next_checkpoint: Micros,
    /// How often the end has been looked for; 0 while there are actions left.
    ends: u32,
    /// The actions that have become impossible, and were removed.
    bad: Vec<Complaint>,
}

impl<E: Explainer> Replay<E> {
    /// Starts at the session's last checkpoint.
    pub fn of(session: &Session<E>) -> Self {
        let last = session.checkpoints.last();
        Replay {
            world: last.world.clone(),
            at: last.at,
            kept: session.actions.get(..last.done).unwrap_or_default().to_vec(),
            next: last.done,
            leg: (last.at, 0),
            next_checkpoint: last.at,
            ends: 0,
            bad: Vec::new(),
        }
    }

    /// Simulates a little, or applies one action. Returns `false` when the run is complete.
    pub fn step(&mut self, session: &mut Session<E>) -> bool {
        let (to, stride) = self.leg;
        if self.at < to {
            self.at = (self.at + stride.div_ceil(STRIDE)).min(self.next_checkpoint).min(to);
            self.world.advance(self.at);
            if self.at == self.next_checkpoint && self.at < to {
                self.next_checkpoint += stride;
                session.checkpoints.push(self.at, self.kept.len(), self.world.clone());
            }
            return true;
        }
        if self.ends == 0 {
            if let Some((when, action)) = session.actions.get(self.next).cloned() {
                self.approach(session, when, action);
                return true;
            }
            self.drop_impossible_actions(session);
        }
        self.ends += 1;
        let end = self.end();
        let goes_on = self.at < end && self.ends <= MOST_ENDS;
        if goes_on {
            self.head_for(end);
        } else {
            session.checkpoints.push(self.at, self.kept.len(), self.world.clone());
        }
        goes_on
    }

    /// Frees the world, and returns the complaints.
    pub fn finish(self) -> Vec<Complaint> {
        self.bad
    }

    /// How much of the run has been computed, from 0 to 1, as far as its end can be known.
    pub fn progress(&self, session: &Session<E>) -> f64 {
        let last_action = session.actions.last().map_or(0, |(at, _)| *at);
        let since_action = self.end().saturating_sub(self.kept.last().map_or(0, |(at, _)| *at));
        self.at as f64 / (last_action + since_action).max(self.at).max(1) as f64
    }

    fn head_for(&mut self, to: Micros) {
        // A very long run has its checkpoints further apart, since most of them would be removed
        // anyway.
        self.leg = (to, (STRIDE * E::META.pace).max((to - self.at) / MOST as Micros));
        self.next_checkpoint = self.at + self.leg.1;
    }

    /// Heads for the moment of the next action, or applies the action if that moment has come.
    fn approach(&mut self, session: &mut Session<E>, when: Micros, action: E::Action) {
        let in_time = session.check_moment(when);
        if in_time.is_ok() && self.at < when {
            return self.head_for(when);
        }
        self.next += 1;
        let mut tried = self.world.clone();
        match in_time.and_then(|()| tried.act(when, &action)) {
            Ok(()) => {
                self.world = tried;
                self.kept.push((when, action));
                session.checkpoints.push(when, self.kept.len(), self.world.clone());
            }
            Err(why) => {
                let part =
                    format!("do={}:{}", time::with_unit(when), shorten(&call::write(&action)));
                self.bad.push(Complaint::new(part, why));
            }
        }
    }

    /// Goes back to the last action that was possible, so that the run is no longer than it would
    /// be when opened from its link.
    fn drop_impossible_actions(&mut self, session: &mut Session<E>) {
        if self.kept.len() == session.actions.len() {
            return;
        }
        let last = self.kept.last().map_or(0, |(when, _)| *when);
        session.checkpoints.cut_after(last, self.kept.len());
        session.keep_actions(self.kept.clone());
        let back = session.checkpoints.last();
        let mut done = back.done;
        self.world = back.world.clone();
        self.at = session.apply_recorded_actions(&mut self.world, &mut done, last).max(back.at);
        self.leg = (self.at, 0);
    }

    fn end(&self) -> Micros {
        let over = self.world.settled().saturating_add(TAIL * E::META.pace);
        over.max(SHORTEST * E::META.pace).max(self.at).min(time::MAX)
    }
}

impl<E: Explainer> Session<E> {
    /// Applies the recorded actions to `world`, from index `done` up to time `to`. Returns the time
    /// of the last action applied, or 0.
    pub(super) fn apply_recorded_actions(
        &self,
        world: &mut E,
        done: &mut usize,
        to: Micros,
    ) -> Micros {
        let mut last = 0;
        for (at, action) in self.actions.iter().skip(*done).take_while(|(at, _)| *at <= to) {
            world.advance(*at);
            // The action cannot fail, because only actions that were possible are in the run.
            let _ = world.act(*at, action);
            *done += 1;
            last = *at;
        }
        last
    }
}
