//! The sticky assignor for equal subscriptions (`ConstrainedAssignmentBuilder`): members with too
//! many partitions give some up, and the free ones are dealt out in turn.

use super::{Assignment, Claims, KafkaThrows, get_or};
use sim::order;

pub(super) fn assign(claims: &Claims) -> Result<Assignment, KafkaThrows> {
    let members = claims.members.len();
    let least = claims.count as usize / members;
    let most = (claims.count as usize).div_ceil(members);
    // How many members get one partition more than the others, because the partitions cannot be
    // divided equally.
    let over = claims.count as usize % members;
    let mut now_over = 0;

    let mut topic_ranks = vec![0u64; claims.group.topics.len()];
    for (&topic, rank) in claims.topics.iter().zip(0..) {
        topic_ranks.get_mut(usize::from(topic)).into_iter().for_each(|slot| *slot = rank);
    }
    let topic_rank = |topic: u16| get_or(&topic_ranks, u32::from(topic), 0);

    let mut lists = vec![Vec::new(); members];
    let mut revoked = vec![false; claims.partitions.len()];
    let mut assigned = Vec::new();
    let mut below = Vec::new();
    let mut at_least = Vec::new();
    for &member in &claims.members {
        // If a member has to give up partitions, it keeps those with the lowest numbers, whatever
        // their topic.
        let owned = claims.owned.get(member as usize).map_or(&[][..], |owned| owned);
        let mut owned: Vec<(u64, u32)> = owned
            .iter()
            .filter(|&&number| !get_or(&claims.contested, number, false))
            .map(|&number| {
                (
                    u64::from(claims.tp(number).index) << 16 | topic_rank(claims.tp(number).topic),
                    number,
                )
            })
            .collect();
        order::sort(&mut owned);
        let keep = if owned.len() < least {
            below.push(member);
            owned.len()
        } else if owned.len() >= most && now_over < over {
            now_over += 1;
            if now_over == over {
                at_least.clear();
            }
            most
        } else {
            if now_over < over {
                at_least.push(member);
            }
            least
        };
        for (place, &(_, number)) in owned.iter().enumerate() {
            if place < keep {
                assigned.push(number);
                lists.get_mut(member as usize).into_iter().for_each(|list| list.push(number));
            } else {
                revoked.get_mut(number as usize).into_iter().for_each(|revoked| *revoked = true);
            }
        }
    }

    let all: Vec<u32> = (0..claims.count).collect();
    let free =
        claims.unassigned(&all, &assigned, |tp| topic_rank(tp.topic) << 32 | u64::from(tp.index));
    by_id(claims, &mut below);
    by_id(claims, &mut at_least);

    // Deal out unassigned partitions to members below the minimum quota (`least`). Then give each
    // leftover partition to a member that may exceed that quota by one.
    let mut transfers = Vec::new();
    let mut turn = 0;
    let mut at_least = std::collections::VecDeque::from(at_least);
    for number in free {
        if turn >= below.len() {
            turn = 0;
        }
        let next = below.get(turn).copied();
        let member = next.or_else(|| at_least.pop_front()).ok_or(KafkaThrows)?;
        let list = lists.get_mut(member as usize).ok_or(KafkaThrows)?;
        list.push(number);
        if get_or(&revoked, number, false) || get_or(&claims.contested, number, false) {
            transfers.push((number, member));
        }
        let filled = list.len() == least;
        if filled {
            at_least.push_back(member);
        }
        if next.is_some() && filled {
            below.remove(turn);
        } else if next.is_some() {
            turn += 1;
        }
    }
    if below.is_empty() {
        Ok(Assignment { lists, transfers: Some(transfers) })
    } else {
        Err(KafkaThrows)
    }
}

fn by_id(claims: &Claims, members: &mut Vec<u32>) {
    let ranks: Vec<u64> =
        members.iter().map(|&member| u64::from(get_or(&claims.ranks, member, 0))).collect();
    *members = order::sorted_indices(&ranks)
        .into_iter()
        .filter_map(|place| members.get(place as usize).copied())
        .collect();
}
