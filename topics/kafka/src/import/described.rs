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
    let (name, uuid) = id.split_at_checked(id.len().checked_sub(36)?)?;
    let hyphens = [8, 13, 18, 23];
    let fits = |(i, byte): (usize, u8)| {
        if hyphens.contains(&i) { byte == b'-' } else { byte.is_ascii_hexdigit() }
    };
    uuid.bytes().enumerate().all(fits).then(|| name.strip_suffix('-')).flatten()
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
        let mut clients: BTreeMap<&str, usize> = BTreeMap::new();
        let mut hosts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
        for it in &self.members {
            *clients.entry(&it.client).or_default() += 1;
            *hosts.entry((&it.client, &it.host)).or_default() += 1;
        }
        // Pods of one deployment share a client id, so name them by host.
        let by_host = |it: &DescribedMember| {
            let shared = clients.get(&*it.client).is_some_and(|n| *n > 1);
            shared && !it.host.is_empty() && hosts.get(&(&*it.client, &*it.host)) == Some(&1)
        };
        let full = |member: &DescribedMember| match (&member.instance, member.client.as_str()) {
            (Some(name), _) => name.clone(),
            (None, "") => member.id.clone(),
            (None, _) if by_host(member) => member.host.trim_start_matches('/').to_string(),
            (None, client) => client.to_string(),
        };
        let full: Vec<String> = self.members.iter().map(full).collect();
        let common = common(&full);
        let mut used: BTreeMap<String, usize> = BTreeMap::new();
        let mut names: Vec<String> = Vec::new();
        for name in &full {
            let name = clipped(name.get(common..).filter(|rest| !rest.is_empty()).unwrap_or(name));
            let mut unique = name.clone();
            let mut n = used.get(&name).copied().unwrap_or(0);
            while n > 0 && used.contains_key(&unique) {
                n += 1;
                unique = format!("{name} #{n}");
            }
            used.insert(name, n.max(1));
            used.entry(unique.clone()).or_insert(1);
            names.push(unique);
        }
        names
    }
}

/// The length in bytes of the common prefix to strip from all names. The remainder must still look
/// like a name: “app-1” does, “1” does not.
fn common(all: &[String]) -> usize {
    let (Some(first), true) = (all.first(), all.iter().any(|one| Some(one) != all.first())) else {
        return 0;
    };
    let alike = |a: &str, b: &str| a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count();
    let most = all.iter().map(|one| alike(first, one)).min().unwrap_or(0);
    let name = |rest: &str| rest.len() > 2 && rest.starts_with(char::is_alphabetic);
    let after = |place: usize| all.iter().all(|one| one.get(place..).is_some_and(name));
    let fragments = first
        .bytes()
        .take(most)
        .enumerate()
        .filter(|(_, byte)| matches!(byte, b'-' | b'_' | b'.' | b':' | b'/'));
    fragments.map(|(place, _)| place + 1).rfind(|place| after(*place)).unwrap_or(0)
}

/// Shortens a long name by dropping its start, because names usually differ at the end.
fn clipped(name: &str) -> String {
    let count = name.chars().count();
    match count > MAX_NAME_CHARS {
        true => std::iter::once('…').chain(name.chars().skip(count + 1 - MAX_NAME_CHARS)).collect(),
        false => name.to_string(),
    }
}
