//! Replaces three instances of version 1 by three of version 2, and goes back if an alarm rings.
//!
//! A rolling release starts one new instance before it stops an old one, and a recreating one stops
//! all first. Canary and blue-green releases begin with a *trial*, in which one or all of the new
//! instances get requests while the old ones keep running. An instance *drains* before it stops: it
//! asks to leave the gateway's list, and finishes its requests.

use super::log::Log;
use crate::model::split::Split;
use crate::settings::{Settings, Strategy};
use explainer::Tone;
use sim::{Micros, SECOND};
use std::ops::Range;

/// The indices of the instances of version 1, of version 2, and of both.
pub const OLD: Range<usize> = 0..3;
pub const NEW: Range<usize> = 3..6;
pub const ALL: Range<usize> = OLD.start..NEW.end;
pub const START_TIME: Micros = 2 * SECOND;
pub const ALARM_DELAY: Micros = 4 * SECOND;
/// How long the gateway takes to learn that an instance is leaving.
pub const LIST_DELAY: Micros = SECOND;
pub const REQUEST_TIME: Micros = SECOND;
const TRIAL_TIME: Micros = 7 * SECOND;

#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    #[default]
    Off,
    Starting,
    Ready,
    Draining,
    Stopped,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Instance {
    pub phase: Phase,
    pub since: Micros,
    /// Until when the gateway still sends it requests, after it has asked to leave the list.
    listed_until: Micros,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Stage {
    Before,
    /// The instances for a trial are starting.
    Preparing,
    /// Version 2 gets its share of the requests, while all of version 1 keeps running.
    Trial {
        ends: Micros,
    },
    /// Version 2 replaces version 1.
    Forward,
    /// The release is rolled back.
    Back,
}

#[derive(Clone, Hash)]
pub struct Release {
    pub instances: [Instance; NEW.end],
    pub stage: Stage,
    pub alarm_at: Option<Micros>,
    pub most_running: usize,
    split: Split,
    /// Counts the requests outside a trial or to version 1, and the requests of a trial to version
    /// 2.
    turns: [u32; 2],
}

impl Release {
    pub fn new(settings: &Settings) -> Release {
        let mut instances = [Instance::default(); NEW.end];
        instances[OLD].fill(Instance { phase: Phase::Ready, ..Instance::default() });
        let split =
            Split::new(if settings.strategy == Strategy::Canary { settings.canary.0 } else { 100 });
        Release {
            instances,
            stage: Stage::Before,
            alarm_at: None,
            most_running: OLD.len(),
            split,
            turns: [0; 2],
        }
    }

    pub fn begin(&mut self, now: Micros, strategy: Strategy) {
        let on_trial = match strategy {
            Strategy::Recreate | Strategy::Rolling => 0,
            Strategy::Canary => 1,
            Strategy::BlueGreen => NEW.len(),
        };
        for index in NEW.take(on_trial) {
            self.enter(index, Phase::Starting, now);
        }
        self.stage = if on_trial == 0 { Stage::Forward } else { Stage::Preparing };
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        self.end_phases(now, settings, log);
        if self.alarm_at == Some(now) {
            self.stage = Stage::Back;
            log.report(now, Tone::Warn, "The alert fires", "The release is rolled back.");
        }
        match self.stage {
            Stage::Preparing if self.count(NEW, &[Phase::Starting]) == 0 => {
                self.stage = Stage::Trial { ends: now + TRIAL_TIME };
            }
            Stage::Trial { ends } if ends <= now => self.stage = Stage::Forward,
            Stage::Forward => self.replace(OLD, NEW, now, settings.strategy),
            Stage::Back => self.replace(NEW, OLD, now, settings.strategy),
            _ => {}
        }
        // A draining time of zero is over at once.
        self.end_phases(now, settings, log);
        self.most_running = self.most_running.max(self.running(ALL));
        self.send(now, settings, log);
    }

    fn enter(&mut self, index: usize, phase: Phase, now: Micros) {
        let instance = &mut self.instances[index];
        instance.phase = phase;
        instance.since = now;
        if phase == Phase::Draining {
            instance.listed_until = now + LIST_DELAY;
        }
    }

    fn count(&self, among: Range<usize>, phases: &[Phase]) -> usize {
        self.instances[among].iter().filter(|instance| phases.contains(&instance.phase)).count()
    }

    pub fn running(&self, among: Range<usize>) -> usize {
        self.count(among, &[Phase::Starting, Phase::Ready, Phase::Draining])
    }

    fn end_phases(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        for (index, Instance { phase, since, .. }) in self.instances.into_iter().enumerate() {
            if phase == Phase::Starting && since + START_TIME <= now {
                self.enter(index, Phase::Ready, now);
                log.report(
                    now,
                    Tone::Plain,
                    &format!("Instance {} is ready", index + 1),
                    "It can take requests.",
                );
            } else if phase == Phase::Draining && since + settings.drain.micros() <= now {
                self.enter(index, Phase::Stopped, now);
                log.report(
                    now,
                    Tone::Plain,
                    &format!("Instance {} stops", index + 1),
                    "It answers no more requests.",
                );
                let recent = log.after(now.saturating_sub(REQUEST_TIME));
                let unfinished: Vec<_> = recent
                    .filter(|(_, request)| request.is_in(index))
                    .map(|(number, _)| number)
                    .collect();
                for request in unfinished {
                    log.fail(request, now, "An instance stops in the middle of a request.");
                }
            }
        }
    }

    /// Takes the next step from one version towards the other.
    fn replace(&mut self, from: Range<usize>, to: Range<usize>, now: Micros, strategy: Strategy) {
        let is_at_once = strategy == Strategy::Recreate;
        for index in from.clone() {
            let is_spare = self.count(ALL, &[Phase::Ready]) > OLD.len();
            match self.instances[index].phase {
                Phase::Starting => self.enter(index, Phase::Stopped, now),
                Phase::Ready if is_at_once || is_spare => self.enter(index, Phase::Draining, now),
                _ => {}
            }
        }

        // Unless all stop first, one instance more than usual may run.
        for index in to {
            let has_room = if is_at_once {
                self.running(from.clone()) == 0
            } else {
                self.running(ALL) <= OLD.len()
            };
            if has_room && matches!(self.instances[index].phase, Phase::Off | Phase::Stopped) {
                self.enter(index, Phase::Starting, now);
            }
        }
    }

    pub fn gets_requests(&self, index: usize, now: Micros, strategy: Strategy) -> bool {
        let is_switched_on = match (strategy, self.stage) {
            (Strategy::BlueGreen, Stage::Trial { .. } | Stage::Forward) => NEW.contains(&index),
            (Strategy::BlueGreen | Strategy::Canary, Stage::Back) => OLD.contains(&index),
            _ => true,
        };
        let instance = self.instances[index];
        let is_listed = instance.phase == Phase::Ready || now < instance.listed_until;
        is_switched_on && is_listed
    }

    fn send(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        let among = match self.stage {
            Stage::Trial { .. } if self.split.next_is_new() => NEW,
            Stage::Trial { .. } => OLD,
            _ => ALL,
        };
        let listed: Vec<_> = among
            .clone()
            .filter(|index| self.gets_requests(*index, now, settings.strategy))
            .collect();

        let [usual_turn, trial_turn] = &mut self.turns;
        let turn = if among == NEW { trial_turn } else { usual_turn };
        *turn += 1;
        let chosen =
            if listed.is_empty() { None } else { Some(listed[*turn as usize % listed.len()]) };
        let request = log.send(now, chosen);
        match chosen {
            None => log.fail(request, now, "No instance is ready."),
            Some(index)
                if !matches!(self.instances[index].phase, Phase::Ready | Phase::Draining) =>
            {
                log.fail(request, now, "A request goes to an instance that has already stopped.");
            }
            Some(index) if settings.has_bug && NEW.contains(&index) => {
                self.alarm_at.get_or_insert(now + ALARM_DELAY);
                log.fail(request, now, "A request meets the bug in version 2.");
            }
            Some(_) => {}
        }
    }
}
