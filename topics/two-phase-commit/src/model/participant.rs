//! A database that takes part in the transaction. The protocols differ in what it does when the
//! outcome is overdue.

use super::{
    COORDINATOR, Doubt, Effect, Entry, FIRST_PARTICIPANT, Input, Message, Outcome, Point, State,
    Turn, Variant,
};
use cluster::NodeId;

/// How far a participant of three-phase commit has got in ending the transaction without the
/// coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Termination {
    Idle,
    /// It collects the others' states. `leads` holds until one with a lower number answers.
    Polling {
        leads: bool,
        saw_precommit: bool,
    },
    Precommitting,
    /// It has decided for all.
    Finished,
    /// After a restart its state may be stale, so it can only learn the outcome from others.
    Excluded,
}

#[derive(Clone, Debug, Hash)]
pub struct Participant {
    state: State,
    termination: Termination,
    /// In Paxos commit, the position of the coordinator that it has asked last.
    asked: u16,
}

impl Participant {
    pub fn new(log: &[Entry]) -> Participant {
        Participant { state: State::of(log), termination: Termination::Idle, asked: 0 }
    }

    pub fn leads(&self) -> bool {
        matches!(self.termination, Termination::Precommitting | Termination::Finished)
    }

    pub fn step(&mut self, turn: &mut Turn, input: Input) {
        match input {
            Input::Restart if self.state.is_in_doubt() => {
                self.termination = Termination::Excluded;
                self.ask(turn);
            }
            Input::Timeout if self.state.is_in_doubt() => self.on_overdue_outcome(turn),
            Input::Begin | Input::Restart | Input::Timeout
                if !turn.setup.holds_lock(self.state) => {}
            Input::Begin => turn.push(Effect::StartTimer),
            Input::Restart | Input::Timeout => self.give_up(turn),
            Input::Resolve(outcome) => self.obey(turn, outcome),
            Input::Message(from, message) => self.receive(turn, from, message),
        }
    }

    fn receive(&mut self, turn: &mut Turn, from: NodeId, message: Message) {
        match message {
            Message::Prepare => self.vote(turn),
            Message::Precommit if self.state.is_in_doubt() => {
                self.precommit(turn);
                turn.send(from, Message::Precommitted);
                turn.push(Effect::StartTimer);
            }
            Message::Decision(_) if turn.setup.variant == Variant::OnePhase => {
                self.commit_unprepared(turn)
            }
            Message::Decision(outcome) => {
                self.obey(turn, outcome);
                // Acknowledge, unless the outcome came from another participant. Percolator's
                // primary row answers with the outcome that really holds.
                let is_from_peer = turn.setup.participants().contains(&from);
                let is_primary =
                    turn.setup.variant == Variant::Percolator && turn.id == FIRST_PARTICIPANT;
                if !is_from_peer && let Some(ended) = self.state.outcome() {
                    let answer = if is_primary { Message::Decision(ended) } else { Message::Done };
                    turn.send(from, answer);
                }
            }
            Message::Ask => {
                self.give_up(turn);
                let takes_part = turn.setup.variant == Variant::ThreePhase
                    && self.termination != Termination::Excluded;
                match self.state {
                    State::Ended(outcome) => turn.send(from, Message::Decision(outcome)),
                    state if takes_part => turn.send(from, Message::Undecided(state)),
                    _ => {}
                }
            }
            Message::Undecided(state) => {
                if let Termination::Polling { leads, saw_precommit } = &mut self.termination {
                    // The running participant with the lowest number becomes the coordinator.
                    *leads &= turn.id < from;
                    *saw_precommit |= state == State::Precommitted;
                }
            }
            _ => {}
        }
    }

    fn vote(&mut self, turn: &mut Turn) {
        turn.push(Effect::Pass(Point::Unprepared));
        if turn.setup.refuser == Some(turn.id) {
            self.give_up(turn);
        }
        let Some(prepared) = self.state.prepare() else {
            let has_aborted = self.state == State::Ended(Outcome::Abort);
            return turn.send_to_coordinators(if has_aborted { Message::No } else { Message::Yes });
        };
        self.state = prepared;
        turn.push(Effect::Force(Entry::Prepared));
        turn.push(Effect::Pass(Point::Prepared));
        turn.send_to_coordinators(Message::Yes);
        turn.push(Effect::Pass(Point::Answered));
        turn.push(Effect::StartTimer);
    }

    /// One-phase commit: commits without a vote, if it still can.
    fn commit_unprepared(&mut self, turn: &mut Turn) {
        turn.push(Effect::Pass(Point::Unprepared));
        if turn.setup.refuser == Some(turn.id) {
            self.give_up(turn);
        }
        if self.state == State::Working {
            self.state = State::Ended(Outcome::Commit);
            turn.push(Effect::StopTimer);
            turn.push(Effect::Force(Entry::Decided(Outcome::Commit)));
            turn.push(Effect::Pass(Point::Ended));
        }
        turn.send(
            COORDINATOR,
            if self.state == State::Ended(Outcome::Commit) { Message::Done } else { Message::No },
        );
    }

    fn precommit(&mut self, turn: &mut Turn) {
        if self.state == State::Prepared {
            self.state = State::Precommitted;
            turn.push(Effect::Force(Entry::Precommit));
        }
    }

    /// Aborts, unless it has already voted yes.
    fn give_up(&mut self, turn: &mut Turn) {
        if self.state.give_up().is_some() {
            self.obey(turn, Outcome::Abort);
        }
    }

    fn obey(&mut self, turn: &mut Turn, outcome: Outcome) {
        let Some(ended) = self.state.obey(outcome) else { return };
        // A restart undoes unprepared work anyway. Percolator's rollback must last, to refuse a
        // late prewrite.
        let must_last = self.state.is_in_doubt() || turn.setup.variant == Variant::Percolator;
        let entry = Entry::Decided(outcome);
        self.state = ended;
        turn.push(Effect::StopTimer);
        turn.push(if must_last { Effect::Force(entry) } else { Effect::Append(entry) });
        turn.push(Effect::Pass(Point::Ended));
    }

    fn on_overdue_outcome(&mut self, turn: &mut Turn) {
        match (turn.setup.variant, turn.setup.doubt) {
            (Variant::TwoPhase, Doubt::Abort) => self.obey(turn, Outcome::Abort),
            (Variant::TwoPhase, Doubt::Commit) => self.obey(turn, Outcome::Commit),
            (Variant::ThreePhase, _) => self.terminate(turn),
            // The primary lock has expired, and a waiting reader removes it.
            (Variant::Percolator, _) if turn.id == FIRST_PARTICIPANT => {
                self.obey(turn, Outcome::Abort)
            }
            _ => self.ask(turn),
        }
    }

    /// Asks whoever may know the outcome.
    fn ask(&mut self, turn: &mut Turn) {
        match turn.setup.variant {
            Variant::Percolator if turn.id == FIRST_PARTICIPANT => {}
            Variant::Percolator => turn.send(FIRST_PARTICIPANT, Message::Ask),
            Variant::Paxos => {
                let coordinators = turn.setup.coordinators();
                self.asked = (self.asked + 1) % coordinators.len() as u16;
                turn.send(coordinators[usize::from(self.asked)], Message::Ask);
            }
            variant => {
                turn.send(COORDINATOR, Message::Ask);
                if variant == Variant::ThreePhase || turn.setup.doubt == Doubt::AskPeers {
                    turn.send_to_participants(0, Message::Ask);
                }
            }
        }
        turn.push(Effect::StartTimer);
    }

    /// The termination protocol of three-phase commit, without quorums: a node that is silent
    /// counts as crashed.
    fn terminate(&mut self, turn: &mut Turn) {
        match self.termination {
            Termination::Excluded => self.ask(turn),
            Termination::Idle | Termination::Polling { leads: false, .. } => {
                self.termination = Termination::Polling { leads: true, saw_precommit: false };
                self.ask(turn);
            }
            Termination::Polling { saw_precommit, .. }
                if saw_precommit || self.state == State::Precommitted =>
            {
                self.termination = Termination::Precommitting;
                self.precommit(turn);
                turn.send_to_participants(0, Message::Precommit);
                turn.push(Effect::StartTimer);
            }
            Termination::Polling { .. } => self.decide_for_all(turn, Outcome::Abort),
            Termination::Precommitting => self.decide_for_all(turn, Outcome::Commit),
            Termination::Finished => {}
        }
    }

    fn decide_for_all(&mut self, turn: &mut Turn, outcome: Outcome) {
        self.termination = Termination::Finished;
        self.obey(turn, outcome);
        turn.send_to_participants(0, Message::Decision(outcome));
    }
}
