//! HAProxy's `balance roundrobin`. Requests take consecutive *places*, and a *round* has as many
//! places as the total weight. After each turn, a server is due again total ÷ weight places later,
//! so heavier servers come more often and are evenly spread.
//!
//! Ordinary servers and backups are two groups, each with its own round.

use super::Backend;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum State {
    /// The server has had no turn in this round.
    #[default]
    Waiting,
    ThisRound,
    NextRound,
    /// The server's turn has come during the current choice.
    Asked,
}

/// A server's place in the rotation.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Turn {
    state: State,
    /// The place at which the server is next due. Each turn advances it by total weight / the
    /// server's weight.
    due: i64,
    /// The fraction of a place that `due` lacks, times the server's weight.
    remainder: i64,
    /// The place of its last turn.
    last: i64,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Round {
    /// The total weight when the round began.
    length: i64,
    /// The place of the next request. A round runs from `length` to twice that.
    place: i64,
}

impl Round {
    pub fn new(total_weight: i64) -> Round {
        Round { length: total_weight, place: total_weight }
    }
}

impl Backend {
    fn round(&self, is_backup: bool) -> Round {
        let [ordinary, backups] = self.rounds;
        if is_backup { backups } else { ordinary }
    }

    fn round_mut(&mut self) -> &mut Round {
        let [ordinary, backups] = &mut self.rounds;
        if self.is_on_backups { backups } else { ordinary }
    }

    fn begin_round(&mut self) {
        let is_backup = self.is_on_backups;
        *self.round_mut() = Round::new(self.total(is_backup));
        for server in &mut self.servers {
            if server.is_backup == is_backup && server.turn.state == State::NextRound {
                server.turn.state = State::Waiting;
            }
        }
    }

    /// Gives turns to the servers until one has room, for at most the rest of this round and the
    /// next one.
    pub(super) fn round_robin(&mut self) -> Option<usize> {
        let mut full = Vec::new();
        let mut is_new_round = false;
        let chosen = loop {
            match self.next_in_round() {
                Some(index) => {
                    self.use_turn(index);
                    if self.servers[index].has_room() {
                        break Some(index);
                    }
                    full.push(index);
                }
                None if is_new_round || self.total(self.is_on_backups) == 0 => break None,
                None => {
                    is_new_round = true;
                    self.begin_round();
                }
            }
        };

        // Put the servers that were asked back into the rotation.
        for index in chosen.into_iter().chain(full.into_iter().rev()) {
            self.go_to_the_back(index);
            if is_new_round && chosen != Some(index) {
                self.servers[index].turn.state = State::Waiting;
            } else {
                self.assign_round(index);
            }
        }
        chosen
    }

    /// The server that is due, or else the heaviest that has had no turn, or else the one that is
    /// due soonest.
    fn next_in_round(&self) -> Option<usize> {
        let place = self.round(self.is_on_backups).place;
        let soonest = self.least(|_, server| {
            let Turn { state, due, remainder, .. } = server.turn;
            // Among servers that are due at the same place, heavier ones come first.
            let fine_place = 256 * due + (4096 + remainder - server.weight) / 16;
            (state == State::ThisRound).then_some((fine_place, server.entered))
        });
        let waiting = self.least(|_, server| {
            (server.turn.state == State::Waiting).then_some((-server.weight, server.entered))
        });
        soonest.filter(|index| self.servers[*index].turn.due <= place).or(waiting).or(soonest)
    }

    fn use_turn(&mut self, index: usize) {
        let total = self.total(self.is_on_backups);
        let place = self.round(self.is_on_backups).place;
        let server = &mut self.servers[index];
        let turn = &mut server.turn;
        if turn.state == State::Waiting {
            turn.due = 0;
            turn.remainder = 0;
        }
        turn.last = if turn.due == 0 { place } else { turn.due };
        turn.due = turn.last + total / server.weight;
        turn.remainder += total % server.weight;
        if turn.remainder >= server.weight {
            turn.due += 1;
            turn.remainder -= server.weight;
        }
        turn.state = State::Asked;
        self.round_mut().place += 1;
    }

    /// Finds a new place for a server whose weight has changed from `before`.
    pub(super) fn reschedule(&mut self, index: usize, before: i64) {
        let is_backup = self.servers[index].is_backup;
        let total = self.total(is_backup);
        let Round { length, place } = self.round(is_backup);
        let server = &mut self.servers[index];
        let turn = &mut server.turn;
        if server.weight == 0 || (before > 0 && turn.state == State::Waiting) {
            return;
        }
        if before == 0 {
            // The server returns to the rotation.
            turn.due = place + (total + length - place) / server.weight;
        } else {
            // Its next turn may come sooner than planned, but not at once.
            let old = turn.due + if turn.state == State::NextRound { length } else { 0 };
            let due = old.min(turn.last + total / server.weight);
            turn.due = if due < place + 2 { place + total / server.weight } else { due };
            turn.remainder = 0;
        }
        self.assign_round(index);
    }

    /// Files a server under this round or the next, depending on when it is due.
    fn assign_round(&mut self, index: usize) {
        let is_backup = self.servers[index].is_backup;
        let length = self.round(is_backup).length;
        let end = length + length.min(self.total(is_backup));
        let turn = &mut self.servers[index].turn;
        if turn.due >= end {
            turn.state = State::NextRound;
            turn.due -= length;
        } else {
            turn.state = State::ThisRound;
        }
    }
}
