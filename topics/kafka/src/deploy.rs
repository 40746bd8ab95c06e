//! A deploy replaces the consumers one by one, and waits for a stable group before each step. A
//! rolling deploy stops a consumer and starts it again. A surge deploy first starts a new consumer,
//! and then stops the old one.

use crate::subjects::consumer;
use crate::system::MAX_CONSUMERS;
use crate::system::consumer::Consumer;
use crate::system::consumer::ConsumerMessage;
use crate::system::network::{Alarm, Message};
use crate::system::report::Report;
use crate::types::{ConsumerId, Phase};
use crate::wording::{length, secs};
use crate::world::World;
use explainer::Tone;
use explainer::words::count;
use sim::{MS, Micros, SECOND};
use std::collections::VecDeque;

/// How long the group has to be stable before the deploy's next step.
const STABLE_TIME: Micros = SECOND;
const CHECK_INTERVAL: Micros = 100 * MS;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Deploy {
    pub began: Micros,
    pub ended: Option<Micros>,
    /// How many consumers it replaces.
    pub size: u32,
    /// The consumer that is being replaced, and how far that has come.
    pub current: Option<(ConsumerId, Stage)>,
    /// The consumers whose turn is still to come.
    waiting: VecDeque<ConsumerId>,
    stable_since: Option<Micros>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// The consumer closes and starts again. This is the only stage of a rolling deploy.
    Restarting,
    /// The new process starts up until this moment, while the old one reads on.
    Booting(Micros),
    /// This new consumer joins the group.
    Joining(ConsumerId),
    /// The old consumer closes for good.
    Leaving,
}

impl Deploy {
    pub fn is_under_way(&self) -> bool {
        self.current.is_some() || !self.waiting.is_empty()
    }

    /// How many consumers it has replaced, such as “11 of 12”. `None` unless it is under way.
    pub fn progress(&self) -> Option<String> {
        let left = self.waiting.len() as u32 + u32::from(self.current.is_some());
        self.is_under_way().then(|| format!("{} of {}", self.size.saturating_sub(left), self.size))
    }
}

impl World {
    pub(super) fn deploy_name(&self) -> &'static str {
        if self.settings().surge { "Surge deploy" } else { "Rolling deploy" }
    }

    /// Why no deploy can begin now.
    pub(super) fn deploy_obstacle(&self) -> Option<String> {
        let running = self.consumers().iter().filter(|it| it.up()).count();
        if self.rollout.is_under_way() {
            Some("a second deploy cannot start before the first has ended".into())
        } else if self.settings().surge && self.consumers().len() + running > MAX_CONSUMERS {
            Some(format!(
                "a surge deploy adds new consumers, but a run can have only {MAX_CONSUMERS}"
            ))
        } else {
            None
        }
    }

    /// The consumer for which the deploy waits, if it is down and will not start by itself.
    pub(super) fn deploy_blocker(&self) -> Option<ConsumerId> {
        let ((who, Stage::Restarting) | (_, Stage::Joining(who))) = self.rollout.current? else {
            return None;
        };
        if self.consumer(who)?.up() || self.system.start_time(who).is_some() {
            None
        } else {
            Some(who)
        }
    }

    pub(super) fn deploy(&mut self) -> Result<(), String> {
        if let Some(why) = self.deploy_obstacle() {
            return Err(why);
        }
        let waiting: VecDeque<_> =
            self.consumers().iter().filter(|it| it.up()).map(|it| it.id).collect();
        let size = waiting.len() as u32;
        self.rollout =
            Deploy { began: self.now, size, waiting, stable_since: Some(0), ..Deploy::default() };
        self.set_alarm(self.now, Alarm::ContinueDeploy);
        Ok(())
    }

    pub(super) fn continue_deploy(&mut self) {
        let at = self.system.net.now();
        // A deploy without a running consumer has nothing to do.
        if !self.rollout.is_under_way() {
            return;
        }
        if let Some((old, Stage::Booting(until))) = self.rollout.current
            && at >= until
        {
            let topics = self.consumer(old).map(|it| it.topics.clone()).unwrap_or_default();
            let new = self.add_consumer(topics);
            self.rollout.current = Some((old, Stage::Joining(new)));
        }
        let is_stable = self.is_stage_done() && !self.system.in_progress();
        let wait = if self.rollout.current.is_none() { 0 } else { STABLE_TIME };
        self.rollout.stable_since =
            if is_stable { self.rollout.stable_since.or(Some(at)) } else { None };
        if self.rollout.stable_since.is_some_and(|since| at >= since + wait) {
            self.rollout.stable_since = None;
            self.begin_next_stage(at);
        }
        if self.rollout.is_under_way() {
            self.set_alarm(at + CHECK_INTERVAL, Alarm::ContinueDeploy);
        }
    }

    fn is_stage_done(&self) -> bool {
        let is_member = |who| {
            self.consumer(who).is_none_or(|it| it.phase == Phase::Steady && !it.process.closing)
        };
        match self.rollout.current {
            None => true,
            Some((_, Stage::Booting(_))) => false,
            Some((who, Stage::Restarting) | (_, Stage::Joining(who))) => is_member(who),
            Some((old, Stage::Leaving)) => self.consumer(old).is_none_or(|it| !it.process.closing),
        }
    }

    fn begin_next_stage(&mut self, at: Micros) {
        if let Some((old, Stage::Joining(_))) = self.rollout.current {
            if self.consumer(old).is_some_and(Consumer::up) {
                self.tell(Message::Consumer(old, ConsumerMessage::Close { restart_after: None }));
            }
            self.rollout.current = Some((old, Stage::Leaving));
            return;
        }
        let Some(who) = self.rollout.waiting.pop_front() else { return self.finish_deploy(at) };
        let is_surge = self.settings().surge;
        let start_up = self.settings().restart_time.micros();
        self.rollout.current =
            Some((who, if is_surge { Stage::Booting(at + start_up) } else { Stage::Restarting }));
        if is_surge {
            self.observe().record(Report::AwaitedTimer(at + start_up));
            self.caption_turn(who);
        } else if self.consumer(who).is_some_and(Consumer::up) {
            self.caption_turn(who);
            self.tell(Message::Consumer(
                who,
                ConsumerMessage::Close { restart_after: Some(start_up) },
            ));
        }
    }

    fn caption_turn(&mut self, who: ConsumerId) {
        let left = self.rollout.waiting.len();
        let start_up = self.settings().restart_time.0;
        let next = if left == 0 {
            "It is the last one".into()
        } else {
            count(left, "more consumer") + " will follow"
        };
        let (does, how) = if self.settings().surge {
            (
                "is replaced",
                format!(
                    "It reads on until a new consumer has started, which takes {start_up} s, and \
                     has joined"
                ),
            )
        } else {
            (
                "restarts",
                format!("It closes, is away for {start_up} s, and starts with the new code"),
            )
        };
        let head = format!("Deploy: C{} {does}", who + 1);
        self.observe().add_event(head, format!("{how}. {next}."), Tone::Plain, Some(consumer(who)));
    }

    fn finish_deploy(&mut self, at: Micros) {
        self.rollout.current = None;
        self.rollout.ended = Some(at);
        let began = self.rollout.began;
        let pauses = self.pauses(began, at);
        let text = format!(
            "It took {} and caused {}. Its longest pause of a partition was {}, and all pauses \
             add up to {}.",
            secs(at - began),
            count(self.observer.rebalances_since(began), "rebalance"),
            length(pauses.longest),
            length(pauses.total)
        );
        let head = format!("The {} is done", self.deploy_name().to_ascii_lowercase());
        self.observe().add_event(head, text, Tone::Plain, None);
    }
}
