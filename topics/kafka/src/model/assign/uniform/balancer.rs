//! Picks which subscribers of one topic gain and lose partitions, without sorting them again after
//! each move. A member's *load* is its number of partitions.
//!
//! The subscribers are sorted by load once. A range of *receivers* grows from the low end of that
//! list, and a range of *donors* from the high end. The members of a range take turns, so they stay
//! level, and the range takes in the next member once they have reached that member's load.

use crate::model::MemberIndex;
use crate::model::lists::{get_or, sort_key};
use sim::order::sorted_by_key;

pub(super) struct Balancer {
    /// The subscribers, in ascending order of their initial loads.
    members: Vec<MemberIndex>,

    /// The receivers are `members[..receivers_end]`.
    receivers_end: usize,
    /// The load that the receivers have before their current turn.
    receiver_load: i64,
    /// Receivers take turns from left to right. This is the position of the next one.
    next_receiver: usize,

    /// The donors are `members[donors_start..donors_end]`. The members after them have nothing left
    /// to give up.
    donors_start: usize,
    donors_end: usize,
    /// The load that the donors have before their current turn.
    donor_load: i64,
    /// Donors take turns from right to left. This is the position of the latest one.
    latest_donor: usize,
}

impl Balancer {
    /// `loads` has the current load of each member of the group, here and in all other methods.
    pub fn new(subscribers: &[MemberIndex], loads: &[u32]) -> Balancer {
        let load_of = |member: MemberIndex| get_or(loads, member, 0);
        let members =
            sorted_by_key(subscribers.iter().copied(), |&member| sort_key(load_of(member), member));
        let lowest_load = members.first().map_or(0, |&member| load_of(member));
        let highest_load = members.last().map_or(0, |&member| load_of(member));

        // Both ranges start empty, one step beyond the extreme loads.
        Balancer {
            receivers_end: 0,
            receiver_load: i64::from(lowest_load) - 1,
            next_receiver: 0,
            donors_start: members.len(),
            donors_end: members.len(),
            donor_load: i64::from(highest_load) + 1,
            latest_donor: members.len(),
            members,
        }
    }

    /// The load of the member at a position of `members`; `None` beyond its end.
    fn load_at(&self, position: usize, loads: &[u32]) -> Option<i64> {
        let &member = self.members.get(position)?;
        loads.get(member as usize).map(|&load| i64::from(load))
    }

    /// The load of the member just before the donors; `None` if there is none.
    fn load_before_donors(&self, loads: &[u32]) -> Option<i64> {
        self.load_at(self.donors_start.checked_sub(1)?, loads)
    }

    /// The member that gets the next partition: one of those with the lowest load.
    pub fn next_receiver(&mut self, loads: &[u32]) -> Option<MemberIndex> {
        let has_each_had_a_turn = self.next_receiver >= self.receivers_end;
        if has_each_had_a_turn {
            self.receiver_load += 1;
            while self.load_at(self.receivers_end, loads) == Some(self.receiver_load) {
                self.receivers_end += 1;
            }
            self.next_receiver = 0;
        }
        let &member = self.members.get(self.next_receiver)?;
        self.next_receiver += 1;
        Some(member)
    }

    /// The member that gives up the next partition: one of those with the highest load. `None` if
    /// no member can give up any.
    pub fn next_donor(&mut self, loads: &[u32]) -> Option<MemberIndex> {
        let has_each_had_a_turn = self.latest_donor <= self.donors_start;
        if has_each_had_a_turn {
            // If all donors have been excluded, jump to the next lower load that a member has.
            let has_no_donors = self.donors_end <= self.donors_start;
            self.donor_load = match self.load_before_donors(loads) {
                Some(next_lower_load) if has_no_donors => next_lower_load,
                _ => self.donor_load - 1,
            };
            while self.load_before_donors(loads) == Some(self.donor_load) {
                self.donors_start -= 1;
            }
            self.latest_donor = self.donors_end;
        }
        self.latest_donor = self.latest_donor.checked_sub(1)?;
        self.members.get(self.latest_donor).copied()
    }

    /// Excludes the member that `next_donor` returned last, because it has nothing to give up.
    pub fn exclude_latest_donor(&mut self) {
        self.donors_end = self.donors_end.saturating_sub(1);
        if self.latest_donor < self.members.len() && self.donors_end < self.members.len() {
            self.members.swap(self.latest_donor, self.donors_end);
        }
    }

    /// Whether a move from a donor to a receiver would not make the loads more equal.
    pub fn is_balanced(&self) -> bool {
        self.donor_load - self.receiver_load <= 1
    }
}
