//! Chooses the note: the sentence under the picture, on the most important thing that is going on.
//!
//! Each `note_on_…` method, defined in the other files, returns its note whenever that is true. The
//! tables here rank them, and add a condition for each rank. The *actor* is the consumer that the
//! user's latest action has started, stopped or frozen.

use super::logs::MOVE_IS_NEWS;
use super::notes::Note;
use super::{Extra, Picture};
use crate::observer::invariants::Invariant;
use explainer::Verdict;
use sim::{Micros, SECOND};

/// For how long an action, or a broken invariant, counts as new.
const ACTION_IS_NEWS: Micros = 2 * SECOND;
const VIOLATION_IS_NEWS: Micros = 3 * SECOND;
/// These layers have their own notes on the result of an action.
const WITH_OWN_RESULT: [Extra; 4] =
    [Extra::Readers, Extra::WholeLogs, Extra::ShareNote, Extra::Numbers];

/// The condition under which a row of the tables applies.
#[derive(Clone, Copy)]
enum When {
    Always,
    ActionIsNew,
    /// The brokers have just lost a record, or stored one twice.
    LossIsNew,
    /// A consumer has just skipped or repeated a record, and `LossIsNew` does not hold.
    SkipOrRepeatIsNew,
    PartitionHasNoLeader,
    /// The latest action waits for a session to end, or for partitions to move to other consumers.
    ActionIsHeldUp,
    ActionIsUnderWay,
    /// The action has just ended, and left nothing that needs an explanation.
    ActionEndedPlainly,
    ConsumersAreIdle,
}

type Rule<'a> = (When, fn(&Picture<'a>) -> Option<Note>);

impl<'a> Picture<'a> {
    /// The first note whose condition holds, and which is true, is shown. A note can have several
    /// rows.
    const NOTES_BY_PRIORITY: [Rule<'a>; 26] = [
        // What has just happened.
        (When::ActionIsNew, Self::note_on_action),
        (When::LossIsNew, Self::note_on_damage),
        (When::SkipOrRepeatIsNew, Self::note_on_records),
        // What holds the system up.
        (When::PartitionHasNoLeader, Self::note_on_damage),
        (When::Always, Self::note_on_brokers),
        (When::Always, Self::note_on_slow_batches),
        (When::ActionIsHeldUp, Self::note_on_actor),
        (When::Always, Self::note_on_deploy_step),
        (When::Always, Self::note_on_unread),
        (When::Always, Self::note_on_newcomer),
        (When::Always, Self::note_on_members),
        // What is going on.
        (When::ActionIsUnderWay, Self::note_on_actor),
        (When::ActionEndedPlainly, Self::note_on_actor),
        (When::Always, Self::note_on_rebalance),
        // What the run has shown.
        (When::Always, Self::note_on_damage),
        (When::Always, Self::note_on_records),
        (When::Always, Self::note_on_back_pressure),
        (When::Always, Self::note_on_second_group),
        (When::Always, Self::note_on_poll_timeouts),
        (When::Always, Self::note_on_stopped_producers),
        (When::Always, Self::note_on_deploy),
        (When::ConsumersAreIdle, Self::note_on_hot_key),
        (When::Always, Self::note_on_idle),
        (When::Always, Self::note_on_outcome),
        (When::Always, Self::note_on_shares),
        // How to read the picture.
        (When::Always, Self::note_on_reading),
    ];

    /// The notes that can also interrupt the pictures of single records, which have their own.
    const NOTES_ON_ACTIONS: [Rule<'a>; 5] = [
        (When::ActionIsNew, Self::note_on_action),
        (When::ActionIsHeldUp, Self::note_on_actor),
        (When::Always, Self::note_on_deploy_step),
        (When::ActionIsUnderWay, Self::note_on_actor),
        (When::ActionEndedPlainly, Self::note_on_actor),
    ];

    pub(super) fn most_urgent_note(&self) -> Option<Note> {
        self.first_note(&Self::NOTES_BY_PRIORITY)
    }

    pub(super) fn note_on_actions(&self) -> Option<Note> {
        self.first_note(&Self::NOTES_ON_ACTIONS)
    }

    pub(super) fn note_on_new_action(&self) -> Option<Note> {
        self.first_note(&[(When::ActionIsNew, Self::note_on_action)])
    }

    fn first_note(&self, rules: &[Rule<'a>]) -> Option<Note> {
        let mut applicable = rules.iter().filter(|(when, _)| self.holds(*when));
        applicable.find_map(|(_, note)| note(self))
    }

    fn holds(&self, when: When) -> bool {
        let world = self.world;
        match when {
            When::Always => true,
            When::ActionIsNew => self.at < world.observer.last_action + ACTION_IS_NEWS,
            When::LossIsNew => {
                self.is_news(Invariant::Acked) || self.is_news(Invariant::StoredOnce)
            }
            When::SkipOrRepeatIsNew => {
                let is_new =
                    self.is_news(Invariant::Processed) || self.is_news(Invariant::ProcessedOnce);
                is_new && !self.holds(When::LossIsNew)
            }
            When::PartitionHasNoLeader => {
                self.rows.iter().any(|(id, _)| world.cluster().leader(*id).is_none())
            }
            When::ActionIsHeldUp => self.is_action_held_up(),
            When::ActionIsUnderWay => self.is_action_after_deploy() && self.is_action_under_way(),
            When::ActionEndedPlainly => {
                self.is_action_after_deploy() && self.is_result_new() && !self.has_finding()
            }
            When::ConsumersAreIdle => world.idle_consumers().next().is_some(),
        }
    }

    /// Whether an invariant has just been broken.
    fn is_news(&self, check: Invariant) -> bool {
        let verdict = self.world.observer.invariants.broken.verdict(check);
        matches!(verdict, Verdict::Broken(at, _) if self.at < at + VIOLATION_IS_NEWS)
    }

    fn is_action_held_up(&self) -> bool {
        let Some(who) = self.actor() else { return false };
        let silent = self.silent_member();
        if silent.is_some_and(|member| member.who == Some(who.id)) {
            return true;
        }

        let waits_for_session = who.is_running() && who.claims.is_empty() && silent.is_some();
        // If the whole group stops, or partitions are handed over to the actor, the note on unread
        // partitions explains it better.
        let is_about_partitions = who.is_running()
            && (self.world.settings().is_eager() || self.next_owner == Some(who.id));
        let is_any_unread = self.rows.iter().any(|(_, partition)| self.is_unread(*partition));
        let waits_for_moves = !is_about_partitions && self.is_actions_rebalance() && is_any_unread;
        (waits_for_session || waits_for_moves) && !self.world.deploy.is_under_way()
    }

    fn is_action_under_way(&self) -> bool {
        let Some(who) = self.actor() else { return false };
        self.is_actions_rebalance()
            || who.process.closing
            || self.world.system.start_time(who.id).is_some()
    }

    /// Whether a rebalance is under way that the action has caused, and not a poll timeout.
    fn is_actions_rebalance(&self) -> bool {
        self.is_rebalancing() && self.world.observer.poll_timeouts == 0
    }

    fn is_action_after_deploy(&self) -> bool {
        self.world.deploy.ended.is_none_or(|ended| ended < self.world.observer.last_action)
    }

    fn is_result_new(&self) -> bool {
        let last_phase = self.actor().and_then(|who| self.world.history_of(who).phases.last());
        last_phase.is_some_and(|(since, _)| {
            self.at < self.world.observer.quiet_since().max(*since) + MOVE_IS_NEWS
        })
    }

    /// Whether there is something more important to say than that an action has ended.
    fn has_finding(&self) -> bool {
        let world = self.world;
        let have_producers_stopped =
            (world.observer.last_action..=self.at).contains(&world.system.producers.until);
        have_producers_stopped
            || world.idle_consumers().next().is_some()
            || world.observer.poll_timeouts > 0
            || world.restart_outcome().is_some()
            || WITH_OWN_RESULT.iter().any(|part| self.shows(*part))
    }
}
