//! What `CooperativeStickyAssignor` adds to the sticky assignor: a partition that moves is withheld
//! from both members. The old owner gives it up now, and the new one gets it in a second rebalance.

use super::{Assignment, Claims, PartitionNumber, Transfer};
use crate::model::MemberIndex;
use crate::model::lists::{get_or, list_at, remove_at, set};
use sim::trace;

// ANCHOR: withhold
/// The leader's last step: a partition that changes its owner goes to nobody in this generation.
pub(super) fn withhold_moving_partitions(claims: &Claims, assignment: &mut Assignment) {
    let transfers = match assignment.transfers.take() {
        Some(transfers) => transfers,
        None => find_transfers(claims, &assignment.lists),
    };
    for Transfer { partition, new_owner } in transfers {
        remove_at(&mut assignment.lists, new_owner, partition);
        trace!("withhold", "{}", claims.tp(partition).index);
    }
}
// ANCHOR_END: withhold

/// The partitions that one member claims but does not get, and another gets but has not claimed.
fn find_transfers(claims: &Claims, lists: &[Vec<PartitionNumber>]) -> Vec<Transfer> {
    let partition_count = claims.partitions.len();
    let mut new_owners: Vec<Option<MemberIndex>> = vec![None; partition_count];
    let mut is_revoked = vec![false; partition_count];

    // For each partition, the latest member that claims it, and the latest that gets it. These tell
    // in constant time whether a partition is in a list of the current member.
    let mut claimed_by = new_owners.clone();
    let mut assigned_to = new_owners.clone();
    for &member in &claims.members {
        let claimed = list_at(&claims.claimed, member);
        let assigned = list_at(lists, member);
        for &partition in claimed {
            set(&mut claimed_by, partition, Some(member));
        }
        for &partition in assigned {
            set(&mut assigned_to, partition, Some(member));
            if get_or(&claimed_by, partition, None) != Some(member) {
                set(&mut new_owners, partition, Some(member));
            }
        }
        for &partition in claimed {
            if get_or(&assigned_to, partition, None) != Some(member) {
                set(&mut is_revoked, partition, true);
            }
        }
    }

    let mut transfers = Vec::new();
    for (partition, new_owner) in (0..).zip(new_owners) {
        if let Some(new_owner) = new_owner
            && get_or(&is_revoked, partition, false)
        {
            transfers.push(Transfer { partition, new_owner });
        }
    }
    transfers
}
