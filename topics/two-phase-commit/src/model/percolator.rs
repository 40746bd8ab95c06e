//! The client that coordinates a Percolator transaction. It has no log: the row with the primary
//! lock holds the outcome.

use super::{FIRST_PARTICIPANT as PRIMARY, Input, Message, Outcome, Point, Turn, Votes, only};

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
            // The primary row is locked first, and the others only when its lock is held.
            Input::Begin => {
                self.is_running = true;
                turn.crash_point(Point::Start);
                turn.send(PRIMARY, Message::Prepare);
                turn.crash_point(Point::AskedOne);
                turn.start_timer();
            }
            Input::Message(from, Message::Yes) if self.votes.decision.is_none() => {
                let has_all_locks = self.votes.count_yes(from, turn.setup.all_participants());
                if has_all_locks {
                    turn.crash_point(Point::Voted);
                    self.end_primary(turn, Outcome::Commit);
                } else if from == PRIMARY {
                    turn.send_to_all_except(only(PRIMARY), Message::Prepare);
                    turn.crash_point(Point::Asked);
                    turn.start_timer();
                }
            }
            Input::Message(_, Message::No) | Input::Timeout => {
                self.end_primary(turn, Outcome::Abort)
            }
            Input::Message(PRIMARY, Message::Decision(outcome)) => {
                self.is_running = false;
                turn.stop_timer();
                turn.crash_point(Point::Decided);
                turn.send_to_all_except(only(PRIMARY), Message::Decision(outcome));
                turn.crash_point(Point::Told);
            }
            _ => {}
        }
    }

    /// Asks the primary to commit or roll back.
    fn end_primary(&mut self, turn: &mut Turn, outcome: Outcome) {
        self.votes.decide(outcome, turn.setup.all_participants());
        // Only the first decision counts, so a timeout after a commit repeats the commit.
        let first_decision = self.votes.decision.unwrap_or(Outcome::Abort);
        turn.send(PRIMARY, Message::Decision(first_decision));
        turn.start_timer();
    }
}
