//! Checks on the contents of a pasted group, and short names for its members. The types that hold
//! the group are in `crate::pasted_group`.

pub use crate::pasted_group::*;
use std::collections::BTreeMap;

/// The limit for the length of a name or an id in a pasted group, in bytes. Kafka allows topic
/// names of up to 249 characters.
pub const MAX_NAME_BYTES: usize = 255;

/// Whether each in-sync replica is a replica, and the leader is in sync.
pub fn is_consistent(leader: Option<i32>, replicas: &[i32], isr: &[i32]) -> bool {
    isr.iter().all(|id| replicas.contains(id)) && leader.is_none_or(|leader| isr.contains(&leader))
}

/// Strips the `-<UUID>` suffix from a classic member id, leaving the client id or instance id.
pub fn before_uuid(id: &str) -> Option<&str> {
    const UUID_LENGTH: usize = 36;
    const HYPHENS: [usize; 4] = [8, 13, 18, 23];
    let (name, uuid) = id.split_at_checked(id.len().checked_sub(UUID_LENGTH)?)?;
    let fits = |(index, byte): (usize, u8)| {
        if HYPHENS.contains(&index) { byte == b'-' } else { byte.is_ascii_hexdigit() }
    };
    if uuid.bytes().enumerate().all(fits) { name.strip_suffix('-') } else { None }
}

/// Whether `id` is a UUID in Kafka's short form, which KIP-848 clients use as their member id.
pub fn is_short_uuid(id: &str) -> bool {
    id.len() == 22
        && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'))
}

/// Whether a member id ends in a full UUID, and so was not truncated.
pub fn is_complete_id(id: &str) -> bool {
    before_uuid(id).is_some() || is_short_uuid(id)
}

/// The limit for the length of a member's name in the picture, in characters. Longer names are
/// shortened.
const MAX_NAME_CHARS: usize = 14;

impl Described {
    /// A short, unique name for each member, from its instance id, client id or host. A common
    /// prefix is removed, and duplicates are numbered.
    pub fn names(&self) -> Vec<String> {
        let long_names = self.long_names();
        let prefix = common_prefix_length(&long_names);

        // Each name that is taken, with the highest number that a duplicate of it has got.
        let mut taken: BTreeMap<String, usize> = BTreeMap::new();
        let mut names = Vec::new();
        for long_name in &long_names {
            let name = clipped(
                long_name.get(prefix..).filter(|rest| !rest.is_empty()).unwrap_or(long_name),
            );
            let mut unique = name.clone();
            let mut number = taken.get(&name).copied().unwrap_or(1);
            while taken.contains_key(&unique) {
                number += 1;
                unique = format!("{name} #{number}");
            }
            taken.insert(name, number);
            taken.entry(unique.clone()).or_insert(1);
            names.push(unique);
        }
        names
    }

    /// The most telling of each member's names, before any is shortened.
    fn long_names(&self) -> Vec<String> {
        let mut per_client: BTreeMap<&str, usize> = BTreeMap::new();
        let mut per_client_and_host: BTreeMap<(&str, &str), usize> = BTreeMap::new();
        for member in &self.members {
            *per_client.entry(&member.client).or_default() += 1;
            *per_client_and_host.entry((&member.client, &member.host)).or_default() += 1;
        }

        // Pods of one deployment share a client id, so name them by host.
        let differs_only_by_host = |member: &DescribedMember| {
            per_client.get(&*member.client).is_some_and(|count| *count > 1)
                && !member.host.is_empty()
                && per_client_and_host.get(&(&*member.client, &*member.host)) == Some(&1)
        };
        let name_of = |member: &DescribedMember| {
            if let Some(instance) = &member.instance {
                instance.clone()
            } else if member.client.is_empty() {
                member.id.clone()
            } else if differs_only_by_host(member) {
                member.host.trim_start_matches('/').to_string()
            } else {
                member.client.clone()
            }
        };
        self.members.iter().map(name_of).collect()
    }
}

/// The length in bytes of the common prefix to strip from all names. It ends with a separator, and
/// the remainder must still look like a name: “app-1” does, “1” does not.
fn common_prefix_length(names: &[String]) -> usize {
    let Some(first) = names.first() else { return 0 };
    if names.iter().all(|name| name == first) {
        return 0;
    }
    let shared_with_first =
        |name: &String| first.bytes().zip(name.bytes()).take_while(|(a, b)| a == b).count();
    let shared = names.iter().map(shared_with_first).min().unwrap_or(0);

    let looks_like_name = |rest: &str| rest.len() > 2 && rest.starts_with(char::is_alphabetic);
    for (index, byte) in first.bytes().take(shared).enumerate().rev() {
        let length = index + 1;
        let is_separator = matches!(byte, b'-' | b'_' | b'.' | b':' | b'/');
        if is_separator && names.iter().all(|name| name.get(length..).is_some_and(looks_like_name))
        {
            return length;
        }
    }
    0
}

/// Shortens a long name by dropping its start, because names usually differ at the end.
fn clipped(name: &str) -> String {
    let count = name.chars().count();
    if count <= MAX_NAME_CHARS {
        return name.to_string();
    }
    std::iter::once('…').chain(name.chars().skip(count + 1 - MAX_NAME_CHARS)).collect()
}
