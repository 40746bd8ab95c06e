//! A database that takes part in the transaction. This file has the handlers of two-phase commit,
//! which the other protocols build on in `variants`.

mod variants;

use super::{COORDINATOR, Entry, Message, Outcome, Point, State, Turn, Variant};
use cluster::NodeId;
use sim::trace;
use variants::VariantState;

#[derive(Clone, Debug, Hash)]
// ANCHOR: participant
pub struct Participant {
    /// Its row is locked until the state is `Ended`.
    pub state: State,
    /// Not used in two-phase commit.
    variant: VariantState,
}

impl Participant {
    /// At the start and after a crash, it knows only its log.
    pub fn new(log: &[Entry]) -> Participant {
        let state = State::of(log);
        Participant { state, variant: VariantState::default() }
    }

    fn on_begin(&self, turn: &mut Turn) {
        turn.start_timer();
        trace!("await-prepare");
    }

    fn on_prepare(&mut self, turn: &mut Turn) {
        turn.crash_point(Point::Unprepared);
        let cannot_commit = turn.setup.refuser == Some(turn.id);
        let refuses = cannot_commit && self.state == State::Working;
        trace!("refuses", refuses);
        if refuses {
            self.obey(turn, Outcome::Abort);
        }

        let prepared = self.state.prepare();
        trace!("may-prepare", prepared.is_some());
        if let Some(prepared) = prepared {
            // A yes is a promise, so it must survive a crash.
            self.state = prepared;
            turn.force(Entry::Prepared);
            turn.crash_point(Point::Prepared);
            turn.send_to_coordinators(Message::Yes);
            trace!("vote-yes");
            turn.crash_point(Point::Answered);
            turn.start_timer();
        } else {
            let has_aborted = self.state == State::Ended(Outcome::Abort);
            let vote = if has_aborted { Message::No } else { Message::Yes };
            turn.send_to_coordinators(vote);
            trace!("vote-by-state", "{}", if has_aborted { "No" } else { "Yes" });
        }
    }

    fn on_decision(&mut self, turn: &mut Turn, from: NodeId, outcome: Outcome) {
        trace!("on-decision", "{}", outcome.word());
        self.obey(turn, outcome);
        let has_ended = self.state.outcome().is_some();
        trace!("send-done", has_ended);
        if has_ended {
            turn.send(from, Message::Done);
        }
    }

    fn on_timeout_or_restart(&mut self, turn: &mut Turn) {
        let is_working = self.state == State::Working;
        trace!("is-working", is_working);
        if is_working {
            return self.obey(turn, Outcome::Abort);
        }

        // After its yes, it may not decide alone. It can only ask.
        let is_prepared = self.state.is_in_doubt();
        trace!("is-prepared", is_prepared);
        if is_prepared {
            turn.send(COORDINATOR, Message::Ask);
            turn.start_timer();
        }
    }

    fn obey(&mut self, turn: &mut Turn, outcome: Outcome) {
        // `None` if it has ended, or is to commit without having prepared.
        let ended = self.state.obey(outcome);
        trace!("may-end", ended.is_some());
        let Some(ended) = ended else { return };

        turn.stop_timer();
        if self.must_force_outcome(turn) {
            turn.force(Entry::Decided(outcome));
            trace!("log-outcome", "force");
        } else {
            turn.append(Entry::Decided(outcome));
            trace!("log-outcome", "append");
        }
        self.state = ended;
        trace!("end", "{}", outcome.word());
        turn.crash_point(Point::Ended);
    }

    /// A restart undoes unprepared work anyway. Only Percolator's rollback must always last, to
    /// refuse a late prewrite.
    fn must_force_outcome(&self, turn: &Turn) -> bool {
        self.state.is_in_doubt() || turn.setup.variant == Variant::Percolator
    }
}
// ANCHOR_END: participant
