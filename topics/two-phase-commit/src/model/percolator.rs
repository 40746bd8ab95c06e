//! The client that coordinates a Percolator transaction. It has no log: the row with the primary
//! lock holds the outcome.

use super::{Effect, FIRST_PARTICIPANT as PRIMARY, Input, Message, Outcome, Point, Turn, Votes};

#[derive(Clone, Debug, Default, Hash)]
pub struct Client {
    /// The rows that are locked, and what the client has asked the primary to do.
    votes: Votes,
    is_running: bool,
}

impl Client {
    pub fn step(&mut self, turn: &mut Turn, input: Input) {
        if !self.is_running && input != Input::Begin {
            return;
        }
        match input {
            // The primary row is locked first, and the others only when that has succeeded.
            Input::Begin => {
                self.is_running = true;
                turn.push(Effect::Pass(Point::Start));
                turn.send(PRIMARY, Message::Prepare);
                turn.push(Effect::Pass(Point::AskedOne));
                turn.push(Effect::StartTimer);
            }
            Input::Message(from, Message::Yes) if self.votes.decision.is_none() => {
                if self.votes.count_yes(from, turn.setup.all_participants()) {
                    turn.push(Effect::Pass(Point::Voted));
                    self.end_primary(turn, Outcome::Commit);
                } else if from == PRIMARY {
                    turn.send_to_participants(1 << PRIMARY, Message::Prepare);
                    turn.push(Effect::Pass(Point::Asked));
                    turn.push(Effect::StartTimer);
                }
            }
            Input::Message(_, Message::No) | Input::Timeout => {
                self.end_primary(turn, Outcome::Abort)
            }
            Input::Message(PRIMARY, Message::Decision(outcome)) => {
                self.is_running = false;
                turn.push(Effect::StopTimer);
                turn.push(Effect::Pass(Point::Decided));
                turn.send_to_participants(1 << PRIMARY, Message::Decision(outcome));
                turn.push(Effect::Pass(Point::Told));
            }
            _ => {}
        }
    }

    /// Asks the primary to commit or roll back. A repeated request stays the same.
    fn end_primary(&mut self, turn: &mut Turn, outcome: Outcome) {
        self.votes.decide(outcome, turn.setup.all_participants());
        turn.send(PRIMARY, Message::Decision(self.votes.decision.unwrap_or(Outcome::Abort)));
        turn.push(Effect::StartTimer);
    }
}
