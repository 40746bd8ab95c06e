//! `balance roundrobin`: after each turn a server is due again some places later, the heavier the
//! sooner.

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
    remainder: i64,
    last: i64,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Round {
    /// The total weight when the round began.
    length: i64,
    place: i64,
}

impl Round {
    pub fn new(total_weight: i64) -> Round {
        Round { length: total_weight, place: total_weight }
    }
}

impl Backend {
    pub(super) fn round_robin(&mut self) -> Option<usize> {
        let group = self.is_on_backups;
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
                None if is_new_round || self.total(group) == 0 => break None,
                None => {
                    is_new_round = true;
                    self.rounds[usize::from(group)] = Round::new(self.total(group));
                    for server in self.servers.iter_mut().filter(|server| server.is_backup == group)
                    {
                        if server.turn.state == State::NextRound {
                            server.turn.state = State::Waiting;
                        }
                    }
                }
            }
        };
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
        let place = self.rounds[usize::from(self.is_on_backups)].place;
        let soonest = self.least(|_, it| {
            let fine_place = 256 * it.turn.due + (4096 + it.turn.remainder - it.weight) / 16;
            (it.turn.state == State::ThisRound).then_some((fine_place, it.entered))
        });
        let waiting = self
            .least(|_, it| (it.turn.state == State::Waiting).then_some((-it.weight, it.entered)));
        soonest.filter(|index| self.servers[*index].turn.due <= place).or(waiting).or(soonest)
    }

    fn use_turn(&mut self, index: usize) {
        let total = self.total(self.is_on_backups);
        let round = &mut self.rounds[usize::from(self.is_on_backups)];
        let server = &mut self.servers[index];
        let turn = &mut server.turn;
        if turn.state == State::Waiting {
            turn.due = 0;
            turn.remainder = 0;
        }
        turn.last = if turn.due == 0 { round.place } else { turn.due };
        turn.due = turn.last + total / server.weight;
        turn.remainder += total % server.weight;
        if turn.remainder >= server.weight {
            turn.due += 1;
            turn.remainder -= server.weight;
        }
        turn.state = State::Asked;
        round.place += 1;
    }

    /// Finds a new place for a server whose weight has changed from `before`.
    pub(super) fn reschedule(&mut self, index: usize, before: i64) {
        let group = self.servers[index].is_backup;
        let total = self.total(group);
        let Round { length, place } = self.rounds[usize::from(group)];
        let server = &mut self.servers[index];
        let turn = &mut server.turn;
        if server.weight == 0 || (before > 0 && turn.state == State::Waiting) {
            return;
        }
        if before == 0 {
            turn.due = place + (total + length - place) / server.weight;
        } else {
            let old = turn.due + if turn.state == State::NextRound { length } else { 0 };
            let due = old.min(turn.last + total / server.weight);
            turn.due = if due < place + 2 { place + total / server.weight } else { due };
            turn.remainder = 0;
        }
        self.assign_round(index);
    }

    fn assign_round(&mut self, index: usize) {
        let group = self.servers[index].is_backup;
        let length = self.rounds[usize::from(group)].length;
        let end = length + length.min(self.total(group));
        let turn = &mut self.servers[index].turn;
        if turn.due >= end {
            turn.state = State::NextRound;
            turn.due -= length;
        } else {
            turn.state = State::ThisRound;
        }
    }
}
