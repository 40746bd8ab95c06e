//! What a proposer needs beyond the algorithm: a machine that can crash, and a timer that begins a
//! new ballot when the current one fails or takes too long.

use super::{BallotHistory, World};
use crate::model::{Message, Phase, ProposerId};
use crate::names;
use crate::readouts::Invariant;
use crate::settings::Retry;
use crate::subjects::proposer_subject;
use explainer::Tone;
use sim::{MS, Micros, SECOND};

/// How long a proposer waits for its requests to succeed.
const TIMEOUT: Micros = 7 * SECOND;
const MAX_BACKOFF_MS: u32 = 8_000;
/// Proposers stop retrying after this many ballots, so that every run ends.
const MAX_BALLOTS_WITH_RETRIES: usize = 24;
/// The check for progress fails if another ballot begins after this many failures in a row.
const MAX_FAILED_BALLOTS: u32 = 5;

#[derive(Clone, Copy, Hash)]
pub struct Timer {
    pub set_at: Micros,
    pub fires_at: Micros,
}

/// The machine on which a proposer runs.
#[derive(Clone, Default, Hash)]
pub struct ProposerHost {
    pub is_down: bool,
    pub timer: Option<Timer>,
    /// How many commands for the log it has been given.
    pub commands: u8,
    /// The round trips that it has begun since it last had nothing to do.
    pub round_trips: u32,
}

impl World {
    /// Lets a proposer begin a ballot, or a buyer ask for the ticket.
    pub fn begin_attempt(&mut self, at: Micros, proposer: ProposerId) {
        if self.is_plain_vote() {
            self.ask_for_ticket(at, proposer);
            return;
        }
        let prepares = self.begin_ballot_in_turn(at, proposer);
        self.record_new_ballot(at, proposer);
        self.broadcast(at, proposer, prepares);
    }

    /// Adds the ballot that a proposer has just begun to the history, and checks for progress.
    pub fn record_new_ballot(&mut self, at: Micros, proposer: ProposerId) {
        let ballot = self.proposer(proposer).ballot;
        let index = self.ballots.partition_point(|history| history.ballot < ballot);
        self.ballots.insert(index, BallotHistory { ballot, ..BallotHistory::default() });

        let is_decided = !self.config().is_log && self.chosen_value(0).is_some();
        if !is_decided {
            self.ballots_since_success += 1;
        }
        if self.ballots_since_success > MAX_FAILED_BALLOTS {
            self.violations.add_with(Invariant::Progress, at, || {
                format!("Ballot {ballot} begins after five that have chosen nothing.")
            });
        }

        let head = format!("{} begins ballot {ballot}", names::proposer(proposer));
        let text = "It asks every acceptor for a promise to refuse all lower ballots.";
        self.log_event(at, Tone::Plain, head, text.into(), Some(proposer_subject(proposer)));
    }

    /// Sends a proposer's requests, if there are any, and restarts its timer.
    pub fn broadcast(&mut self, at: Micros, proposer: ProposerId, requests: Vec<Message>) {
        if requests.is_empty() {
            return;
        }
        self.hosts[usize::from(proposer)].round_trips += 1;
        self.set_retry_timer(at, proposer, TIMEOUT);
        for request in requests {
            self.send(at, request);
        }
    }

    pub(super) fn deliver_to_proposer(&mut self, at: Micros, answer: &Message) {
        let config = self.config();
        let id = config.owner(answer.ballot);
        if self.is_proposer_down(id) {
            return;
        }

        let before = self.proposer(id).clone();
        let requests = self.deliver_in_turn(at, answer);
        self.record_reaction(at, answer, &before);
        self.broadcast(at, id, requests);

        let after = self.proposer(id);
        let has_given_up = after.phase == Phase::Idle && before.phase != Phase::Idle;
        if !after.has_work(&config) {
            let host = &mut self.hosts[usize::from(id)];
            host.timer = None;
            if before.has_work(&config) {
                self.last_round_trips = Some(std::mem::take(&mut host.round_trips));
            }
        } else if has_given_up {
            // After a refusal, it waits only for the backoff.
            self.set_retry_timer(at, id, 0);
        }
    }

    /// Schedules a new ballot after `wait` plus a backoff. There are no retries while messages are
    /// delivered by the user or by a replay.
    fn set_retry_timer(&mut self, at: Micros, proposer: ProposerId, wait: Micros) {
        let backoff = self.draw_backoff();
        let timer = Timer { set_at: at, fires_at: at + wait + backoff };
        let retries = self.settings.retry != Retry::Never && !self.holds_messages();
        self.hosts[usize::from(proposer)].timer = if retries { Some(timer) } else { None };
    }

    fn draw_backoff(&mut self) -> Micros {
        match self.settings.retry {
            Retry::Random => Micros::from(self.random.below(MAX_BACKOFF_MS)) * MS,
            Retry::AtOnce | Retry::Never => 0,
        }
    }

    pub(super) fn on_retry_timer(&mut self, at: Micros, proposer: ProposerId) {
        self.hosts[usize::from(proposer)].timer = None;
        if self.ballots.len() < MAX_BALLOTS_WITH_RETRIES {
            self.begin_attempt(at, proposer);
            return;
        }

        let head = format!("{} stops trying", names::proposer(proposer));
        let text = format!(
            "This simulation stops retries after {MAX_BALLOTS_WITH_RETRIES} ballots. A real \
             proposer goes on."
        );
        self.log_event(at, Tone::Plain, head, text, None);
    }
}
