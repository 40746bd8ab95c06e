//! Redis Cluster's hash slots, and how redis-cli assigns them.
//!
//! An owner table has one entry per slot: the index of the master that serves it, or `u16::MAX` if
//! none does.

use crc::{CRC_16_XMODEM, Crc};
use sim::order;
use std::sync::LazyLock;

/// The number of slots in a Redis Cluster.
pub const SLOTS: u32 = 16384;

/// The table for CRC-16 is computed at first use, so it does not make the download larger.
static CRC16: LazyLock<Crc<u16>> = LazyLock::new(|| Crc::<u16>::new(&CRC_16_XMODEM));

/// The entry of a slot that no master serves.
pub(super) const UNCOVERED: u16 = u16::MAX;

/// The slot of a key, below [`SLOTS`]: CRC-16/XMODEM modulo 16,384 (Redis Cluster specification).
///
/// If the key has a hash tag, such as `{user:1}` in `{user:1}.name`, only the tag is hashed, so
/// keys with the same tag share a slot. The tag is the text between the first `{` and the next `}`;
/// an empty one does not count.
pub fn key_slot(key: &[u8]) -> u16 {
    CRC16.checksum(hash_tag(key).unwrap_or(key)) % SLOTS as u16
}

fn hash_tag(key: &[u8]) -> Option<&[u8]> {
    let start = key.iter().position(|&byte| byte == b'{')? + 1;
    let length = key[start..].iter().position(|&byte| byte == b'}')?;
    if length == 0 { None } else { Some(&key[start..start + length]) }
}

/// The owner table that `redis-cli --cluster create` makes for `n` masters: contiguous ranges whose
/// ends are rounded in single precision (redis-cli.c, `clusterManagerCommandCreate`). No slot has
/// an owner if `n` is 0.
pub fn slots_create(n: u32) -> Vec<u16> {
    let mut owner = vec![UNCOVERED; SLOTS as usize];
    let slots_per_master = SLOTS as f32 / n as f32;

    // Where the next master's range begins: rounded to a slot, and exactly.
    let mut first = 0;
    let mut exact_start = 0.0_f32;
    for master in 0..n.min(u32::from(UNCOVERED)) {
        if first >= SLOTS {
            break;
        }
        // `round` rounds halves away from zero, as C's `lround` does.
        let rounded_end = (exact_start + slots_per_master - 1.0).round();
        let last = if master == n - 1 {
            SLOTS - 1
        } else {
            (rounded_end.max(0.0) as u32).clamp(first, SLOTS - 1)
        };
        owner[first as usize..=last as usize].fill(master as u16);

        first = last + 1;
        exact_start += slots_per_master;
    }
    owner
}

/// The owner table after `redis-cli --cluster reshard` has moved [`SLOTS`] / `servers` slots from
/// all other masters to a new one with the index `servers` − 1.
///
/// It follows `clusterManagerComputeReshardTable`. The masters are sorted by their number of slots,
/// the largest first, and by index. Each master gives slots in proportion to those that it has, its
/// lowest slots first. The number is rounded up for the first master and down for the others, so
/// the new master can get a few slots less than asked for. Slots without an owner stay without one.
/// The table is unchanged if the new index does not fit into `u16` or `servers` is 0.
pub fn slots_join(owner: &[u16], servers: u32) -> Vec<u16> {
    match servers.checked_sub(1).and_then(|last| u16::try_from(last).ok()) {
        Some(newcomer) => slots_join_at(owner, newcomer, servers),
        None => owner.to_vec(),
    }
}

/// Like [`slots_join`], for a new master with any index. `servers` counts all masters, the new one
/// included.
pub fn slots_join_at(owner: &[u16], newcomer: u16, servers: u32) -> Vec<u16> {
    let mut owner = owner.to_vec();
    if newcomer == UNCOVERED || servers == 0 {
        return owner;
    }
    let mut to_give = reshard_plan(&owner, newcomer, SLOTS / servers);
    for slot_owner in &mut owner {
        if let Some(remaining) = to_give.get_mut(usize::from(*slot_owner))
            && *remaining > 0
        {
            *remaining -= 1;
            *slot_owner = newcomer;
        }
    }
    owner
}

/// How many slots each master gives to `newcomer`, which wants `wanted` in all. The result is
/// indexed by master.
fn reshard_plan(owner: &[u16], newcomer: u16, wanted: u32) -> Vec<u32> {
    let mut slots_held = vec![0u32; usize::from(UNCOVERED)];
    for &master in owner.iter().filter(|&&master| master != newcomer) {
        if let Some(held) = slots_held.get_mut(usize::from(master)) {
            *held += 1;
        }
    }
    let total_held: u32 = slots_held.iter().sum();

    // The sort is ascending, so the sort key is inverted to put the largest master first.
    let mut donors: Vec<(u64, u32)> = Vec::new();
    for (&held, master) in slots_held.iter().zip(0..) {
        if held > 0 {
            donors.push((u64::MAX - u64::from(held), master));
        }
    }
    order::sort(&mut donors);

    let mut missing = wanted;
    let mut to_give = vec![0u32; usize::from(UNCOVERED)];
    for (rank, &(_, master)) in donors.iter().enumerate() {
        let held = slots_held[master as usize];
        let exact = wanted as f32 / total_held as f32 * held as f32;
        let rounded = if rank == 0 { exact.ceil() } else { exact.floor() };
        let gives = (rounded as u32).min(missing);
        to_give[master as usize] = gives;
        missing -= gives.min(held);
    }
    to_give
}

/// The owner table after `leaver` has given its slots to the servers in `alive`: equal, contiguous
/// parts in that order, where the first ones may get one slot more. The slots have no owner if
/// `alive` is empty.
pub fn slots_leave(owner: &[u16], leaver: u16, alive: &[u16]) -> Vec<u16> {
    let heirs: Vec<u16> =
        alive.iter().copied().filter(|&server| server != leaver && server != UNCOVERED).collect();
    let mut owner = owner.to_vec();
    if leaver == UNCOVERED {
        return owner;
    }
    let mut slots: Vec<&mut u16> = owner.iter_mut().filter(|slot| **slot == leaver).collect();
    let parts = heirs.len().max(1);
    let base_length = slots.len() / parts;
    let longer_parts = slots.len() % parts;

    let mut start = 0;
    for part in 0..parts {
        let length = if part < longer_parts { base_length + 1 } else { base_length };
        let heir = heirs.get(part).copied().unwrap_or(UNCOVERED);
        for slot in &mut slots[start..start + length] {
            **slot = heir;
        }
        start += length;
    }
    owner
}

/// The owner table after the master `dead` has failed. Its promoted replica, `heir`, takes all its
/// slots. If there is no such replica, these slots have no owner.
pub fn slots_failover(owner: &[u16], dead: u16, heir: Option<u16>) -> Vec<u16> {
    owner
        .iter()
        .map(|&server| if server == dead { heir.unwrap_or(UNCOVERED) } else { server })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each run of slots with the same owner, as (owner, length).
    fn runs(owner: &[u16]) -> Vec<(u16, usize)> {
        owner.chunk_by(|a, b| a == b).map(|run| (run[0], run.len())).collect()
    }

    fn count(owner: &[u16], server: u16) -> usize {
        owner.iter().filter(|&&slot| slot == server).count()
    }

    /// Compares the slots of three primaries with those that `redis-cli --cluster create` prints:
    /// 0-5460, 5461-10922, 10923-16383.
    #[test]
    fn a_new_cluster_has_the_ranges_that_redis_cli_prints() {
        assert_eq!(runs(&slots_create(3)), [(0, 5461), (1, 5462), (2, 5461)]);
        assert_eq!(
            runs(&slots_create(6)),
            [(0, 2731), (1, 2730), (2, 2731), (3, 2731), (4, 2730), (5, 2731)]
        );
        assert_eq!(runs(&slots_create(1)), [(0, 16384)]);
        assert_eq!(runs(&slots_create(0)), [(UNCOVERED, 16384)]);
        for n in [2, 7, 100, 999, 1000, 16383, 16384, 16385, 70_000, u32::MAX] {
            let owner = slots_create(n);
            assert!(owner.is_sorted());
            assert!(owner.iter().all(|&server| u32::from(server) < n));
        }
    }

    #[test]
    fn a_new_master_takes_slots_from_all_others() {
        let three = slots_create(3);
        let four = slots_join(&three, 4);
        assert_eq!([0, 1, 2, 3].map(|server| count(&four, server)), [4096, 4096, 4096, 4096]);
        // The new master takes the lowest slots of each other master, beginning with the one that
        // has the most slots (server 1).
        assert_eq!(four[0], 3);
        assert_eq!(four[1364], 3);
        assert_eq!(four[1365], 0);
        assert_eq!(four[5461 + 1365], 3);
        assert_eq!(four[5461 + 1366], 1);
        // Impossible joins change nothing.
        assert_eq!(slots_join(&three, 0), three);
        assert_eq!(slots_join(&three, u32::MAX), three);
        assert_eq!(slots_join(&slots_create(0), 1), slots_create(0));
        assert_eq!(slots_join(&[], 3), Vec::<u16>::new());
    }

    #[test]
    fn the_slots_of_a_departed_master_go_to_its_heirs_or_are_uncovered() {
        let four = slots_create(4);
        let left = slots_leave(&four, 2, &[0, 1, 2, 3]);
        assert_eq!([0, 1, 2, 3].map(|server| count(&left, server)), [5462, 5461, 0, 5461]);
        assert_eq!(count(&slots_leave(&four, 2, &[]), UNCOVERED), 4096);
        assert_eq!(count(&slots_failover(&four, 2, Some(3)), 3), 8192);
        assert_eq!(count(&slots_failover(&four, 2, None), UNCOVERED), 4096);
        assert_eq!(slots_leave(&slots_create(0), UNCOVERED, &[1]), slots_create(0));
    }
}
