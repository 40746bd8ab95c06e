//! Applies a change to a session, such as a new setting, an action or a jump in time.
//!
//! A heavy run can take seconds to compute, and the page must stay responsive. So the `begin_…`
//! methods only note what is [`Pending`], and [`Session::step`] computes a little of it with each
//! call. There are two stages: the run is *replayed* to its end, which renews its checkpoints, and
//! then the session *seeks* the time to show.

use super::checkpoints::{Checkpoints, MOST_CHECKPOINTS};
use super::replay::Replay;
use super::{CHECKPOINT_SECONDS, Session};
use crate::player::{Change, Editor, Timeline};
use crate::{Explainer, OwnData, SettingsSchema};
use link::{Complaint, MAX_ACTIONS, call};
use sim::Micros;
use sim::history::History;

/// What is left to compute before the session shows the time `to`.
pub(super) struct Pending<E: Explainer> {
    to: Micros,
    stage: Stage<E>,
}

enum Stage<E: Explainer> {
    Replay(Replay<E>),
    Seek(Seek<E>),
}

/// A copy of a checkpoint's world, on its way to the time to show.
struct Seek<E: Explainer> {
    world: E,
    /// The time of the checkpoint.
    from: Micros,
    /// The time that `world` has reached.
    at: Micros,
    /// How many of the session's actions have been applied to `world`.
    applied: usize,
}

impl<E: Explainer> Session<E> {
    /// Only an action can fail.
    pub(super) fn begin_change(&mut self, change: Change) -> Result<(), String> {
        let now = self.pending.as_ref().map_or(self.now, |pending| pending.to);
        match change {
            Change::Seek(to) => self.begin_seek(to),
            Change::Setting(index, value) => self.begin_setting(index, value, now),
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

    fn begin_setting(&mut self, index: usize, value: i64, now: Micros) {
        let old_settings = self.settings.clone();
        let had_own_data = self.has_own_data();

        self.settings.set(index, value);
        // Even if the value is the same, choosing it may discard data that had replaced it.
        if let Some(spec) = E::Settings::SCHEMA.get(index) {
            self.data.setting_chosen(spec);
        }

        if self.settings != old_settings || self.has_own_data() != had_own_data {
            self.remove_actions_that_replace(index);
            self.repeat_experiment(old_settings, now);
        }
    }

    fn begin_action(&mut self, action: &str) -> Result<(), String> {
        let action = call::read::<E::Action>(action)?;
        // The action applies to the world that all earlier changes lead to.
        self.finish();
        if self.stop.is_some() {
            self.seek(self.now);
        }
        let now = self.now;

        // Skipped actions count, because they may come back. Later ones stay on the old branch.
        let last_allowed = self.history.actions().get(MAX_ACTIONS - 1);
        if last_allowed.is_some_and(|(at, _)| *at <= now) {
            return Err(format!(
                "this run has reached the limit of {MAX_ACTIONS} actions; undo some first"
            ));
        }
        self.check_moment(now)?;
        // An action that fails must leave the session as it is, so it is tried on a copy.
        let mut world = self.world.clone();
        world.act(now, &action)?;

        let earlier_actions = self.action_count_at(now);
        self.record_action(now, action);
        self.checkpoints.cut_after(now, earlier_actions);
        self.checkpoints.push(now, earlier_actions + 1, world);
        self.begin_replay(now);
        Ok(())
    }

    /// Begins to compute the whole run from time 0, and then to go to the time `to`.
    pub(super) fn begin_anew(&mut self, to: Micros) {
        // Frees the world of an unfinished change before a new one is made.
        self.pending = None;
        self.actions = self.planned_actions();
        let world = E::named(&self.settings, self.seed, &self.data, &self.overlay.names);
        self.checkpoints = Checkpoints::starting_with(world);
        self.begin_replay(to);
    }

    /// Begins to compute the run from its last checkpoint on, and then to go to the time `to`.
    pub(super) fn begin_replay(&mut self, to: Micros) {
        self.pending = Some(Pending { to, stage: Stage::Replay(Replay::of(self)) });
    }

    fn begin_seek(&mut self, to: Micros) {
        // A replay seeks when it is complete, so only its destination changes.
        if let Some(pending) = &mut self.pending
            && matches!(pending.stage, Stage::Replay(_))
        {
            pending.to = to;
            return;
        }

        // Going on from the current world is cheaper than cloning a checkpoint, unless there was an
        // action in between or a checkpoint is much nearer.
        let to = to.min(self.end());
        let nearby = self.now..=self.now.saturating_add(CHECKPOINT_SECONDS * E::META.pace);
        let can_go_on = self.pending.is_none()
            && self.stop.is_none()
            && nearby.contains(&to)
            && self.action_count_at(self.now) == self.action_count_at(to);
        if can_go_on {
            self.world.advance(to);
            self.now = to;
        } else {
            self.seek_from_checkpoint(to);
        }
    }

    fn seek_from_checkpoint(&mut self, to: Micros) {
        let nearest = self.checkpoints.before(to);
        let seek = Seek {
            world: nearest.world.clone(),
            from: nearest.at,
            at: nearest.at,
            applied: nearest.applied,
        };
        self.pending = Some(Pending { to: to.min(self.end()), stage: Stage::Seek(seek) });
    }

    /// Computes a little of the pending change, and returns whether there is more to do. Actions
    /// that have become impossible are removed, each with a complaint.
    pub(super) fn step(&mut self, complaints: &mut Vec<Complaint>) -> bool {
        let Some(Pending { to, stage }) = self.pending.take() else { return false };
        match stage {
            Stage::Replay(mut replay) => {
                if replay.step(self) {
                    self.pending = Some(Pending { to, stage: Stage::Replay(replay) });
                } else {
                    complaints.extend(replay.finish());
                    self.seek_from_checkpoint(to);
                }
            }
            Stage::Seek(seek) => self.step_seek(seek, to),
        }
        self.pending.is_some()
    }

    fn step_seek(&mut self, mut seek: Seek<E>, to: Micros) {
        // One step covers a second of playback, or more if the distance is very long.
        let step_length = E::META.pace.max((to - seek.from) / MOST_CHECKPOINTS as Micros);
        seek.at = (seek.at + step_length).min(to);
        self.apply_recorded_actions(&mut seek.world, &mut seek.applied, seek.at);
        seek.world.advance(seek.at);
        if seek.at < to {
            self.pending = Some(Pending { to, stage: Stage::Seek(seek) });
            return;
        }

        self.world = seek.world;
        self.stop = None;
        self.now = to;
        if self.is_follow_unchecked {
            self.is_follow_unchecked = false;
            self.follow = self.follow.filter(|subject| self.ever_has(*subject));
        }
    }

    /// How much of the current stage is done, from 0 to 1.
    pub(super) fn stage_progress(&self) -> f64 {
        let Some(pending) = &self.pending else { return 1.0 };
        match &pending.stage {
            Stage::Replay(replay) => replay.progress(self),
            Stage::Seek(seek) => {
                (seek.at - seek.from) as f64 / (pending.to - seek.from).max(1) as f64
            }
        }
    }

    /// Computes all that is pending.
    pub(super) fn finish(&mut self) -> Vec<Complaint> {
        let mut complaints = Vec::new();
        while self.step(&mut complaints) {}
        complaints
    }

    /// Computes the whole run again in one piece, and returns to the current time.
    pub(super) fn replay_from_start(&mut self) -> Vec<Complaint> {
        self.begin_anew(self.now);
        self.finish()
    }
}
