//! Computes the target assignment of a KIP-848 group: the partitions that each member should end up
//! with.

use super::{Member, Modern};
use crate::group::ids;
use crate::model as kafka;
use crate::model::Assignor;
use sim::Micros;
use std::rc::Rc;

impl Modern {
    /// Whether the assignment interval has passed since the last target assignment. Members that
    /// join within the interval are assigned together.
    pub(super) fn may_assign(&self, now: Micros) -> bool {
        self.assigned_at.is_none_or(|last| now >= last + self.config.assignment_interval)
    }

    /// Computes the target assignment of all members. `member` replaces the member at index
    /// `place`, or is new if `place` is `None`.
    pub(super) fn assign(&mut self, now: Micros, member: &mut Member, place: Option<usize>) {
        let (places, specs) = self.specs(member, place);
        let targets = kafka::assign(self.preferred(member, place), &self.topics, &specs);
        for (at, mut target) in places.into_iter().zip(targets) {
            target.sort_unstable();
            if at == place {
                member.target = target.into();
            } else if let Some(other) =
                at.and_then(|at| self.members.get_mut(at)).filter(|m| *m.target != *target)
            {
                Rc::make_mut(other).target = target.into();
            }
        }
        self.assignment_epoch = self.epoch;
        self.assigned_at = Some(now);
    }

    /// Returns two parallel lists in Kafka's hash map order: each member's index in `self.members`
    /// (`None` if new), and its input for the assignor.
    fn specs(
        &self,
        member: &Member,
        place: Option<usize>,
    ) -> (Vec<Option<usize>>, Vec<kafka::Member>) {
        // Kafka copies the members from one hash map to another before it calls the assignor. A new
        // member is the last one to be copied.
        let mut known: Vec<(Option<usize>, &Member)> = Vec::with_capacity(self.members.len() + 1);
        for at in ids::timeline_order(self.members.iter().map(|member| &member.id), self.table) {
            let at = Some(at as usize);
            let stored = at.and_then(|at| self.members.get(at)).map(|member| &**member);
            known.extend(stored.map(|stored| (at, if at == place { member } else { stored })));
        }
        if place.is_none() {
            known.push((None, member));
        }
        let order = ids::hash_map_order(known.iter().map(|(_, member)| &member.id), 16);
        let ordered = order.into_iter().filter_map(|at| known.get(at as usize));
        let spec = |(at, member): &(Option<usize>, &Member)| {
            let input = kafka::Member {
                id: member.id.to_string(),
                instance: member.instance.as_ref().map(|instance| instance.to_string()),
                topics: member.subscribed.to_vec(),
                owned: member.target.to_vec(),
                generation: -1,
            };
            (*at, input)
        };
        ordered.map(spec).unzip()
    }

    /// The assignor that most members request, or the broker's default if none does. Ties follow
    /// Kafka's hash map order, in which a newly requested assignor comes last.
    fn preferred(&self, member: &Member, place: Option<usize>) -> Assignor {
        let count = |assignor| {
            self.members.iter().filter(|member| member.assignor == Some(assignor)).count()
        };
        let both =
            [Assignor::Uniform, Assignor::ServerRange].map(|assignor| (assignor, count(assignor)));
        let mut votes: Vec<(Assignor, usize)> =
            both.into_iter().filter(|(_, count)| *count > 0).collect();
        let before =
            place.and_then(|place| self.members.get(place)).and_then(|member| member.assignor);
        if let Some(vote) = votes.iter_mut().find(|(assignor, _)| before == Some(*assignor)) {
            vote.1 -= 1;
        }
        votes.retain(|(_, count)| *count > 0);
        if let Some(assignor) = member.assignor {
            match votes.iter_mut().find(|(other, _)| *other == assignor) {
                Some(vote) => vote.1 += 1,
                None => votes.push((assignor, 1)),
            }
        }
        let most = votes.iter().map(|(_, count)| *count).max();
        let winner =
            votes.iter().find(|(_, count)| Some(*count) == most).map(|(assignor, _)| *assignor);
        winner.or(self.config.consumer_assignors.first().copied()).unwrap_or(Assignor::Uniform)
    }
}
