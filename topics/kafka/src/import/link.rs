//! Encodes a pasted consumer group for a link, and reads it back.
//!
//! ```text
//! group      name,:assignor,coordinator,state,epoch!member~member!topic~topic
//! member     id,client id,host,:instance id,epoch,indices of its topics
//! topic      name,partition,partition
//! partition  end.lag.index of its owner/replicas/in-sync replicas/leader
//! ```
//!
//! Lists of numbers are separated by dots. Empty fields at the end are omitted, and so is what can
//! be inferred:
//!
//! - An id that begins with `*` is only the packed UUID, which follows the instance or client id.
//! - A client id `*`, or an empty list of topics, is that of the previous member. `-` is no topic.
//! - Partitions are numbered from 0, unless a field such as `:27` gives the next number. `*3` after
//!   one repeats it three times.
//! - `@` before the lag gives the committed offset instead.
//! - All replicas are in sync, and the first is the leader.
//!
//! The functions that read return `None` for any text that is not valid.

use super::described::*;
use crate::import;
use crate::settings::Setting;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use explainer::words::count;
use explainer::{Import, OwnData, SettingSpec};
use link::{encode_value, shorten};

pub const KEY: &str = "own-group";
/// The maximum length of an encoded group in a link, in bytes.
const MAX_LINK_BYTES: usize = 1_500;

/// The delimiters of the link encoding, which must be escaped in names.
const SEPARATORS: &[u8] = b"!~,*%";

impl OwnData for Data {
    const IMPORTS: &'static [Import] = import::IMPORTS;

    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        import::adopt(self, made);
    }

    /// Returns the URL parameters that encode the pasted group. If the group is too large, returns
    /// no parameters and a description of what was omitted.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let Some(group) = &self.group else { return (Vec::new(), None) };
        let text = text(group);
        if encode_value(&text).len() <= MAX_LINK_BYTES {
            return (vec![(KEY, text)], None);
        }
        let members = count(group.members.len(), "member");
        let partitions = count(group.partition_count(), "partition");
        (Vec::new(), Some(format!("your group ({members}, {partitions})")))
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != KEY {
            return None;
        }
        let expected = || {
            format!(
                "this part of the link is damaged at “{}”: paste the output of \
                 “kafka-consumer-groups.sh --describe” again",
                shorten(value)
            )
        };
        Some(read(value).map(|group| self.group = Some(group.into())).ok_or_else(expected))
    }

    /// Whether a setting has no effect because the pasted group determines it.
    fn replaces(&self, setting: &SettingSpec) -> bool {
        let Some(group) = &self.group else { return false };
        if setting.is(Setting::Consumers) {
            // The consumer count stays adjustable only if the pasted group's members are unknown.
            !group.members.is_empty() || group.state == Some(GroupState::Empty)
        } else if setting.is(Setting::StaticMembership) {
            group.members.iter().any(|member| member.instance.is_some())
        } else if setting.is_among(&[Setting::Brokers, Setting::ReplicationFactor]) {
            group
                .topics
                .iter()
                .flat_map(|topic| &topic.partitions)
                .any(|partition| !partition.replicas.is_empty())
        } else {
            setting.is_among(&[Setting::Partitions, Setting::Topics, Setting::InitialGroup])
        }
    }
}

fn escape(text: &str) -> String {
    let mut out = String::new();
    for character in text.chars() {
        match u8::try_from(character) {
            Ok(byte) if SEPARATORS.contains(&byte) => out += &format!("%{byte:02X}"),
            _ => out.push(character),
        }
    }
    out
}

/// Restores a name in which `escape` has replaced the separators. `None`: the text is invalid.
fn unescape(text: &str) -> Option<String> {
    let mut fragments = text.split('%');
    let mut out = fragments.next()?.to_string();
    for fragment in fragments {
        let separator = u8::from_str_radix(fragment.get(..2)?, 16)
            .ok()
            .filter(|byte| SEPARATORS.contains(byte))?;
        out.push(char::from(separator));
        out += fragment.get(2..)?;
    }
    if out.len() <= MAX_NAME_BYTES { Some(out) } else { None }
}

/// Empty for `None`.
fn write_optional<T: ToString>(value: Option<T>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

/// `:name`, or empty for `None`.
fn write_name(name: Option<&String>) -> String {
    name.map_or_else(String::new, |name| format!(":{}", escape(name)))
}

fn write_list<T: ToString>(list: &[T]) -> String {
    let numbers: Vec<_> = list.iter().map(T::to_string).collect();
    numbers.join(".")
}

/// A UUID is packed into this many base-64 digits, with the lowest first.
const PACKED_LENGTH: usize = 22;
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// `None` if `uuid` is not in Java's format.
fn pack_uuid(uuid: &str) -> Option<String> {
    let hex: String = uuid.split('-').collect();
    let mut bits = u128::from_str_radix(&hex, 16).ok()?;
    if format_uuid(bits) != uuid {
        return None;
    }
    let mut packed = String::new();
    for _ in 0..PACKED_LENGTH {
        packed.push(char::from(*DIGITS.get((bits & 63) as usize)?));
        bits >>= 6;
    }
    Some(packed)
}

fn unpack_uuid(packed: &str) -> Option<String> {
    if packed.len() != PACKED_LENGTH {
        return None;
    }
    let mut bits = 0u128;
    for (index, byte) in packed.bytes().enumerate() {
        let digit = DIGITS.iter().position(|digit| *digit == byte)? as u128;
        // The digits hold 132 bits and a UUID only 128, so the last digit must be less than 4.
        if index == PACKED_LENGTH - 1 && digit > 3 {
            return None;
        }
        bits |= digit << (6 * index);
    }
    Some(format_uuid(bits))
}

fn format_uuid(bits: u128) -> String {
    let hex = format!("{bits:032x}");
    [(0, 8), (8, 12), (12, 16), (16, 20), (20, 32)]
        .map(|(from, to)| hex.get(from..to).unwrap_or_default())
        .join("-")
}

/// The packed UUID of a member id, if the id is the member's name followed by a UUID.
fn packed_id(member: &DescribedMember) -> Option<String> {
    let name = member.instance.as_deref().unwrap_or(&member.client);
    if before_uuid(&member.id)? != name {
        return None;
    }
    pack_uuid(member.id.get(name.len() + 1..)?)
}

fn write_member(member: &DescribedMember, previous: &DescribedMember) -> String {
    let id = match packed_id(member) {
        Some(uuid) => format!("*{uuid}"),
        None => escape(&member.id),
    };
    let has_same_client = member.client == previous.client && !member.client.is_empty();
    let client = if has_same_client { "*".into() } else { escape(&member.client) };
    // Omit the host for privacy. The field remains because older links include it.
    let host = String::new();
    let topics = if member.topics == previous.topics {
        String::new()
    } else if member.topics.is_empty() {
        "-".into()
    } else {
        write_list(&member.topics)
    };

    let fields = [
        id,
        client,
        host,
        write_name(member.instance.as_ref()),
        write_optional(member.epoch),
        topics,
    ];
    fields.join(",").trim_end_matches(',').to_string()
}

/// Whether `next` equals `partition` except that its number is one higher.
fn is_repeated(partition: &DescribedPartition, next: &DescribedPartition) -> bool {
    let number = partition.number.saturating_add(1);
    next.number == number && DescribedPartition { number, ..partition.clone() } == *next
}

fn write_partition(partition: &DescribedPartition) -> String {
    let end = write_optional(partition.end);
    let lag = match (partition.committed, partition.end) {
        (None, _) => String::new(),
        (Some(committed), Some(end)) if committed <= end => (end - committed).to_string(),
        (Some(committed), _) => format!("@{committed}"),
    };
    let owner = write_optional(partition.owner);
    let mut out = format!("{end}.{lag}.{owner}").trim_end_matches('.').to_string();

    // A later field needs all those before it.
    let needs_leader = partition.leader != partition.replicas.first().copied();
    let needs_isr = needs_leader || partition.isr != partition.replicas;
    let needs_replicas = needs_isr || !partition.replicas.is_empty();
    if needs_replicas {
        out += &format!("/{}", write_list(&partition.replicas));
    }
    if needs_isr {
        out += &format!("/{}", write_list(&partition.isr));
    }
    if needs_leader {
        out += &format!("/{}", write_optional(partition.leader));
    }
    out
}

fn write_topic(topic: &DescribedTopic) -> String {
    let mut out = escape(&topic.name);
    let mut next_number = 0;
    for alike in topic.partitions.chunk_by(is_repeated) {
        let Some(first) = alike.first() else { continue };
        if first.number != next_number {
            out += &format!(",:{}", first.number);
        }
        out.push(',');
        out += &write_partition(first);
        if alike.len() > 1 {
            out += &format!("*{}", alike.len());
        }
        next_number = first.number.saturating_add(alike.len() as u32);
    }
    out
}

/// The encoding of a group.
pub fn text(group: &Described) -> String {
    let head = [
        escape(&group.group),
        write_name(group.strategy.as_ref()),
        write_optional(group.coordinator),
        group.state.map_or("", GroupState::name).to_string(),
        write_optional(group.epoch),
    ];

    let mut members = Vec::new();
    let mut previous = &DescribedMember::default();
    for member in &group.members {
        members.push(write_member(member, previous));
        previous = member;
    }
    let topics: Vec<_> = group.topics.iter().map(write_topic).collect();
    format!("{}!{}!{}", head.join(",").trim_end_matches(','), members.join("~"), topics.join("~"))
}

/// An empty text is valid, and gives `Some(None)`.
fn read_optional<T: std::str::FromStr>(text: &str) -> Option<Option<T>> {
    if text.is_empty() { Some(None) } else { text.parse().ok().map(Some) }
}

/// Reads an optional id or epoch, which must not be below 0.
fn read_natural(text: &str) -> Option<Option<i32>> {
    read_optional::<i32>(text).filter(|value| value.is_none_or(|value| value >= 0))
}

fn read_list<T: std::str::FromStr>(text: &str) -> Option<Vec<T>> {
    if text.is_empty() {
        Some(Vec::new())
    } else {
        text.split('.').map(|fragment| fragment.parse().ok()).collect()
    }
}

/// Reads an optional name, encoded as `:name` or as the empty string.
fn read_name(text: &str) -> Option<Option<String>> {
    if text.is_empty() {
        return Some(None);
    }
    Some(Some(unescape(text.strip_prefix(':')?)?))
}

fn read_member(text: &str, previous: &DescribedMember) -> Option<DescribedMember> {
    let or_previous = |text: &str, previous: &str| {
        if text == "*" { Some(previous.to_string()) } else { unescape(text) }
    };
    let mut fields = text.split(',');
    let mut next = || fields.next().unwrap_or_default();
    let id = next();
    let client = or_previous(next(), &previous.client)?;
    let host = or_previous(next(), &previous.host)?;
    let instance = read_name(next())?;
    let epoch = read_natural(next())?;
    let topics = match next() {
        "" => previous.topics.clone(),
        "-" => Vec::new(),
        topics => read_list(topics)?,
    };
    let id = match id.strip_prefix('*') {
        None => unescape(id)?,
        Some(uuid) => format!("{}-{}", instance.as_ref().unwrap_or(&client), unpack_uuid(uuid)?),
    };

    let are_topics_ascending = topics.windows(2).all(|pair| pair[0] < pair[1]);
    if fields.next().is_some() || !are_topics_ascending || id.is_empty() {
        return None;
    }
    Some(DescribedMember { id, instance, client, host, epoch, topics })
}

/// Reads the field for the lag, and returns the committed offset, which is optional.
fn read_committed(text: &str, end: Option<u64>) -> Option<Option<u64>> {
    if text.is_empty() {
        return Some(None);
    }
    let committed = match text.strip_prefix('@') {
        Some(offset) => offset.parse().ok()?,
        None => end?.checked_sub(text.parse().ok()?)?,
    };
    Some(Some(committed))
}

/// Whether no id is negative, and none occurs twice.
fn are_valid_brokers(ids: &[i32]) -> bool {
    let is_repeated_later = |index: usize, id| ids.iter().skip(index + 1).any(|later| later == id);
    ids.iter().enumerate().all(|(index, id)| *id >= 0 && !is_repeated_later(index, id))
}

/// The partition's number is left at 0.
fn read_partition(text: &str) -> Option<DescribedPartition> {
    let mut sections = text.split('/');
    let mut fields = sections.next()?.split('.');
    let mut next = || fields.next().unwrap_or_default();
    let end = read_optional::<u64>(next())?;
    let committed = read_committed(next(), end)?;
    let owner = read_optional(next())?;

    let replicas = read_list(sections.next().unwrap_or_default())?;
    let isr = match sections.next() {
        Some(isr) => read_list(isr)?,
        None => replicas.clone(),
    };
    let leader = match sections.next() {
        Some(leader) => read_natural(leader)?,
        None => replicas.first().copied(),
    };

    // Kafka's offsets are signed.
    let is_in_range =
        |offset: Option<u64>| offset.is_none_or(|offset| i64::try_from(offset).is_ok());
    let is_valid = fields.next().is_none()
        && sections.next().is_none()
        && is_in_range(end)
        && is_in_range(committed)
        && is_consistent(leader, &replicas, &isr)
        && are_valid_brokers(&replicas)
        && are_valid_brokers(&isr);
    if !is_valid {
        return None;
    }
    Some(DescribedPartition { number: 0, committed, end, owner, leader, replicas, isr })
}

/// The topic may have at most `room` partitions.
fn read_topic(text: &str, room: usize) -> Option<DescribedTopic> {
    let mut fields = text.split(',');
    let name = unescape(fields.next()?).filter(|name| !name.is_empty())?;
    let mut partitions = Vec::new();
    let mut next_number = 0u32;
    for field in fields {
        if let Some(number) = field.strip_prefix(':') {
            next_number = number.parse().ok().filter(|number| *number >= next_number)?;
            continue;
        }

        let (partition, times) = field.split_once('*').unwrap_or((field, "1"));
        let times: usize = times.parse().ok()?;
        if times == 0 || times > room - partitions.len() {
            return None;
        }
        let partition = read_partition(partition)?;
        let end = next_number.checked_add(times as u32)?;
        partitions.extend(
            (next_number..end).map(|number| DescribedPartition { number, ..partition.clone() }),
        );
        next_number = end;
    }
    if partitions.is_empty() { None } else { Some(DescribedTopic { name, partitions }) }
}

fn read(text: &str) -> Option<Described> {
    let mut sections = text.split('!');
    let mut head = sections.next()?.split(',');
    let mut next = || head.next().unwrap_or_default();
    let name = unescape(next())?;
    let strategy = read_name(next())?;
    let coordinator = read_natural(next())?;
    let state = match next() {
        "" => None,
        state => Some(GroupState::of(state)?),
    };
    let epoch = read_natural(next())?;
    let mut group =
        Described { group: name, strategy, coordinator, state, epoch, ..Described::default() };

    let nobody = DescribedMember::default();
    for text in sections.next()?.split('~').filter(|text| !text.is_empty()) {
        let member = read_member(text, group.members.last().unwrap_or(&nobody))?;
        let is_duplicate = group.members.iter().any(|other| other.id == member.id);
        if is_duplicate || group.members.len() >= MAX_CONSUMERS {
            return None;
        }
        group.members.push(member);
    }

    let mut room = MAX_PARTITIONS;
    for text in sections.next()?.split('~').filter(|text| !text.is_empty()) {
        let topic = read_topic(text, room)?;
        if group.topics.iter().any(|other| other.name == topic.name) {
            return None;
        }
        room -= topic.partitions.len();
        group.topics.push(topic);
    }

    let is_valid = sections.next().is_none()
        && !group.topics.is_empty()
        && are_indices_in_range(&group)
        && group.brokers().len() <= MAX_BROKERS;
    if is_valid { Some(group) } else { None }
}

/// Whether every owner is one of the members, and every subscription one of the topics.
fn are_indices_in_range(group: &Described) -> bool {
    let partitions = group.topics.iter().flat_map(|topic| &topic.partitions);
    let mut owners = partitions.filter_map(|partition| partition.owner);
    let mut subscriptions = group.members.iter().flat_map(|member| &member.topics);
    owners.all(|owner| owner < group.members.len())
        && subscriptions.all(|topic| usize::from(*topic) < group.topics.len())
}
