//! Changes a run in steps, so that a page stays alive while a heavy one is computed.

use super::checkpoints::{Checkpoints, MOST};
use super::replay::Replay;
use super::{STRIDE, Session};
use crate::player::{Change, DataAccess, Timeline};
use crate::{Explainer, OwnData, SettingsSchema};
use link::{Complaint, MAX_ACTIONS, call};
use sim::Micros;
use sim::history::History;

/// What is left to compute before the session shows the moment `to`.
pub(super) struct Pending<E: Explainer> {
    to: Micros,
    stage: Stage<E>,
}

enum Stage<E: Explainer> {
    /// The run is computed to its end.
    Replay(Replay<E>),
    /// A world is brought from the moment `from` to the wanted one. `done` actions have been
    /// applied to it.
    Seek { world: E, from: Micros, at: Micros, done: usize },
}

impl<E: Explainer> Session<E> {
    pub(super) fn begin_change(&mut self, change: Change) -> Result<(), String> {
        let now = self.pending.as_ref().map_or(self.now, |pending| pending.to);
        match change {
            Change::Seek(to) => self.begin_seek(to),
            Change::Setting(index, value) => {
                let before = (self.settings.clone(), self.has_own_data());
                self.settings.set(index, value);
                if let Some(spec) = E::Settings::SCHEMA.get(index) {
                    self.data.setting_chosen(spec);
                }
                if (self.settings.clone(), self.has_own_data()) != before {
                    self.remove_actions_that_replace(index);
                    self.repeat_experiment(before.0, now);
                }
            }
            Change::Seed(seed) => {
                self.seed = seed;
                self.repeat_experiment(self.settings.clone(), now);
            }
            Change::Act(action) => self.begin_action(action)?,
            Change::Branch(branch) => {
                if self.history.switch(branch) {
                    self.begin_anew(now);
                }
            }
            Change::Undo => {
                if let Some(at) = self.remove_latest_action() {
                    self.begin_anew(now.min(at));
                }
            }
            Change::Reset => {
                self.replace_history(History::default());
                self.begin_anew(0);
            }
        }
        Ok(())
    }

    /// Makes a change that cannot fail, in one piece.
    pub(super) fn change(&mut self, change: Change) {
        let _ = self.begin_change(change);
        self.finish();
    }

    fn begin_action(&mut self, action: &str) -> Result<(), String> {
        let action = call::read::<E::Action>(action)?;
        self.finish();
        let now = self.now;
        let done = self.actions_by(self.now);
        // Skipped actions count, because they may come back.
        if self.history.actions().get(MAX_ACTIONS - 1).is_some_and(|(at, _)| *at <= now) {
            return Err(format!(
                "this run has reached the limit of {MAX_ACTIONS} actions; undo some first"
            ));
        }
        self.check_moment(now)?;
        let mut trial = self.world.clone();
        trial.act(now, &action)?;
        self.record_action(now, action);
        self.checkpoints.cut_after(now, done);
        self.checkpoints.push(now, done + 1, trial);
        self.begin_replay(now);
        Ok(())
    }

    pub(super) fn begin_anew(&mut self, to: Micros) {
        self.pending = None;
        self.actions = self.planned_actions();
        let world = E::named(&self.settings, self.seed, &self.data, &self.overlay.names);
        self.checkpoints = Checkpoints::starting_with(world);
        self.begin_replay(to);
    }

    /// Computes the run from its last checkpoint on, and then goes to a moment.
    pub(super) fn begin_replay(&mut self, to: Micros) {
        self.pending = Some(Pending { to, stage: Stage::Replay(Replay::of(self)) });
    }

    fn begin_seek(&mut self, to: Micros) {
        if let Some(pending @ Pending { stage: Stage::Replay(_), .. }) = &mut self.pending {
            pending.to = to;
            return;
        }
        // Going on from the current world is cheaper than cloning a checkpoint, unless there was an
        // action in between or a checkpoint is much nearer.
        let to = to.min(self.end());
        let near = self.now.saturating_add(STRIDE * E::META.pace);
        let is_onward =
            (self.now..=near).contains(&to) && self.actions_by(self.now) == self.actions_by(to);
        if self.pending.is_some() || !is_onward {
            return self.seek_from_checkpoint(to);
        }
        self.world.advance(to);
        self.now = to;
    }

    fn seek_from_checkpoint(&mut self, to: Micros) {
        let nearest = self.checkpoints.before(to);
        let stage = Stage::Seek {
            world: nearest.world.clone(),
            from: nearest.at,
            at: nearest.at,
            done: nearest.done,
        };
        self.pending = Some(Pending { to: to.min(self.end()), stage });
    }

    /// Returns whether there is more to do. Actions that have become impossible are removed, and
    /// named in `bad`.
    pub(super) fn step(&mut self, bad: &mut Vec<Complaint>) -> bool {
        let Some(Pending { to, stage }) = self.pending.take() else { return false };
        match stage {
            Stage::Replay(mut replay) => {
                if replay.step(self) {
                    self.pending = Some(Pending { to, stage: Stage::Replay(replay) });
                } else {
                    bad.extend(replay.finish());
                    self.seek_from_checkpoint(to);
                }
            }
            Stage::Seek { mut world, from, at, mut done } => {
                let at = (at + step_length::<E>(to - from)).min(to);
                self.apply_recorded_actions(&mut world, &mut done, at);
                world.advance(at);
                if at < to {
                    self.pending =
                        Some(Pending { to, stage: Stage::Seek { world, from, at, done } });
                } else {
                    self.world = world;
                    self.now = to;
                    if std::mem::take(&mut self.is_follow_unchecked) {
                        self.follow = self.follow.filter(|subject| self.has(*subject));
                    }
                }
            }
        }
        self.pending.is_some()
    }

    pub(super) fn share_done(&self) -> f64 {
        match &self.pending {
            Some(Pending { stage: Stage::Replay(replay), .. }) => replay.progress(self),
            Some(Pending { to, stage: Stage::Seek { from, at, .. } }) => {
                (at - from) as f64 / (to - from).max(1) as f64
            }
            None => 1.0,
        }
    }

    pub(super) fn finish(&mut self) -> Vec<Complaint> {
        let mut bad = Vec::new();
        while self.step(&mut bad) {}
        bad
    }

    pub(super) fn replay_from_start(&mut self) -> Vec<Complaint> {
        self.begin_anew(self.now);
        self.finish()
    }
}

/// How far one step of a computation goes on a way of this length: a second of watching, or more on
/// a very long way.
fn step_length<E: Explainer>(way: Micros) -> Micros {
    E::META.pace.max(way / MOST as Micros)
}
