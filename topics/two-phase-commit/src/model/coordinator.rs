//! The coordinator of one-, two- and three-phase commit. It presumes abort: only a commit is forced
//! to its log.

use super::{Effect, Entry, Input, Message, Outcome, Point, State, Turn, Variant, Votes};
use cluster::NodeSet;

#[derive(Clone, Debug, Hash)]
pub struct Coordinator {
    votes: Votes,
    has_precommitted: bool,
    has_restarted: bool,
    /// The participants that have acknowledged the pre-commit.
    precommitted: NodeSet,
    /// The participants that have acknowledged the outcome.
    done: NodeSet,
}

impl Coordinator {
    pub fn new(log: &[Entry]) -> Coordinator {
        let state = State::of(log);
        let votes = Votes { yes: 0, decision: state.outcome() };
        let has_precommitted = state == State::Precommitted;
        Coordinator { votes, has_precommitted, has_restarted: false, precommitted: 0, done: 0 }
    }

    pub fn step(&mut self, turn: &mut Turn, input: Input) {
        self.has_restarted |= input == Input::Restart;
        if turn.setup.variant == Variant::OnePhase {
            // It tells everybody to commit, and never looks at the answers.
            if input == Input::Begin {
                turn.push(Effect::Pass(Point::Start));
                turn.broadcast(Message::Decision(Outcome::Commit), Point::ToldOne);
                turn.push(Effect::Pass(Point::Told));
            }
            return;
        }

        match input {
            Input::Begin => turn.ask_for_votes(),
            Input::Restart | Input::Timeout => self.stop_waiting(turn),
            Input::Message(from, message) => self.receive(turn, from, message),
            Input::Resolve(_) => {}
        }
    }

    fn receive(&mut self, turn: &mut Turn, from: cluster::NodeId, message: Message) {
        let all = turn.setup.all_participants();
        match (message, self.votes.decision) {
            (Message::Yes, None) if !self.has_restarted => {
                let is_last = self.votes.count_yes(from, all);
                if is_last {
                    self.on_last_yes(turn);
                }
            }
            (Message::No, None) => self.decide(turn, Outcome::Abort),
            (Message::Precommitted, None) if !self.has_restarted => {
                self.precommitted |= 1 << from;
                if self.precommitted == all {
                    turn.push(Effect::Pass(Point::Precommitted));
                    self.decide(turn, Outcome::Commit);
                }
            }
            (Message::Decision(outcome), None) => {
                self.votes.decision = Some(outcome);
                record_and_announce(turn, outcome);
            }
            (Message::Ask, Some(outcome)) => turn.send(from, Message::Decision(outcome)),
            (Message::Done, Some(_)) if self.done != all => {
                self.done |= 1 << from;
                if self.done == all {
                    turn.push(Effect::Append(Entry::End));
                    turn.push(Effect::StopTimer);
                }
            }
            _ => {}
        }
    }

    fn on_last_yes(&mut self, turn: &mut Turn) {
        turn.push(Effect::Pass(Point::Voted));
        if turn.setup.variant != Variant::ThreePhase {
            return self.decide(turn, Outcome::Commit);
        }
        self.has_precommitted = true;
        turn.push(Effect::Force(Entry::Precommit));
        turn.broadcast(Message::Precommit, Point::PrecommittedOne);
        turn.push(Effect::StartTimer);
    }

    /// After a timeout or a restart: repeats the decision, or makes one with what is known.
    fn stop_waiting(&mut self, turn: &mut Turn) {
        match self.votes.decision {
            Some(outcome) => turn.send_to_participants(self.done, Message::Decision(outcome)),
            // The participants may have ended the transaction either way while this node was down.
            None if self.has_precommitted && self.has_restarted => {
                turn.send_to_participants(0, Message::Ask)
            }
            None if self.has_precommitted => return self.decide(turn, Outcome::Commit),
            None => return self.decide(turn, Outcome::Abort),
        }
        turn.push(Effect::StartTimer);
    }

    fn decide(&mut self, turn: &mut Turn, outcome: Outcome) {
        if self.votes.decide(outcome, turn.setup.all_participants()) {
            record_and_announce(turn, outcome);
        }
    }
}

fn record_and_announce(turn: &mut Turn, outcome: Outcome) {
    let entry = Entry::Decided(outcome);
    turn.push(if outcome == Outcome::Commit {
        Effect::Force(entry)
    } else {
        Effect::Append(entry)
    });
    turn.announce(outcome);
}
