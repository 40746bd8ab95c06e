//! Encodes a pasted consumer group for a link as
//! `name,assignor,coordinator,state,epoch!members!topics`. Members and topics are separated by `~`,
//! their fields by commas. The link omits what can be inferred: a member id is rebuilt from its
//! client id, the leader is the first replica, and partitions are numbered from 0 unless a field
//! such as `:27` gives the next number.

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
    for c in text.chars() {
        match u8::try_from(c) {
            Ok(byte) if SEPARATORS.contains(&byte) => out += &format!("%{byte:02X}"),
            _ => out.push(c),
        }
    }
    out
}

/// Restores a name in which `escape` has replaced the separators. `None`: the text is invalid.
fn unescape(text: &str) -> Option<String> {
    let mut fragments = text.split('%');
    let mut out = fragments.next()?.to_string();
    for fragment in fragments {
        let sign = u8::from_str_radix(fragment.get(..2)?, 16)
            .ok()
            .filter(|byte| SEPARATORS.contains(byte))?;
        out.push(char::from(sign));
        out += fragment.get(2..)?;
    }
    (out.len() <= MAX_NAME_BYTES).then_some(out)
}

fn number(value: Option<i32>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

fn numbers<T: ToString>(list: &[T]) -> String {
    list.iter().map(T::to_string).collect::<Vec<_>>().join(".")
}

const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Encodes a UUID in 22 characters; `None` if `uuid` is not in Java's format.
fn packed(uuid: &str) -> Option<String> {
    let hex: String = uuid.split('-').collect();
    let mut bits = u128::from_str_radix(&hex, 16).ok()?;
    if unpacked(bits) != uuid {
        return None;
    }
    let mut out = String::new();
    for _ in 0..22 {
        out.push(char::from(*DIGITS.get((bits & 63) as usize)?));
        bits >>= 6;
    }
    Some(out)
}

fn unpacked(bits: u128) -> String {
    let hex = format!("{bits:032x}");
    [(0, 8), (8, 12), (12, 16), (16, 20), (20, 32)]
        .map(|(from, to)| hex.get(from..to).unwrap_or_default())
        .join("-")
}

fn bits(packed: &str) -> Option<u128> {
    let mut bits = 0u128;
    for (i, byte) in packed.bytes().enumerate() {
        let digit = DIGITS.iter().position(|digit| *digit == byte)? as u128;
        // 22 base-64 digits hold 132 bits and a UUID only 128, so the last digit must be less than
        // 4.
        if i >= 22 || (i == 21 && digit > 3) {
            return None;
        }
        bits |= digit << (6 * i);
    }
    (packed.len() == 22).then_some(bits)
}

/// Encodes a member for a link, omitting fields that equal those of the previous member, `before`.
fn member(member: &DescribedMember, before: &DescribedMember) -> String {
    let named = member.instance.as_deref().unwrap_or(&member.client);
    let uuid = before_uuid(&member.id).filter(|name| *name == named);
    let uuid = uuid.and_then(|name| packed(member.id.get(name.len() + 1..)?));
    let same = |text: &str, before: &str| {
        if text == before && !text.is_empty() { "*".into() } else { escape(text) }
    };
    let topics = match member.topics == before.topics {
        true => String::new(),
        false if member.topics.is_empty() => "-".into(),
        false => numbers(&member.topics),
    };
    let fields = [
        uuid.map_or_else(|| escape(&member.id), |uuid| format!("*{uuid}")),
        same(&member.client, &before.client),
        // Omit the host for privacy. The field remains because older links include it.
        String::new(),
        member.instance.as_ref().map_or_else(String::new, |name| format!(":{}", escape(name))),
        number(member.epoch),
        topics,
    ];
    fields.join(",").trim_end_matches(',').to_string()
}

/// Whether `b` equals `a` except that its partition number is one higher.
fn is_repeated(a: &DescribedPartition, b: &DescribedPartition) -> bool {
    let number = a.number.saturating_add(1);
    b.number == number && DescribedPartition { number, ..a.clone() } == *b
}

fn write_partition(partition: &DescribedPartition) -> String {
    let end = partition.end.map_or_else(String::new, |end| end.to_string());
    let committed = match (partition.committed, partition.end) {
        (None, _) => String::new(),
        (Some(at), Some(end)) if at <= end => (end - at).to_string(),
        (Some(at), _) => format!("@{at}"),
    };
    let owner = partition.owner.map_or_else(String::new, |owner| owner.to_string());
    let mut out = format!("{end}.{committed}.{owner}").trim_end_matches('.').to_string();
    let isr = partition.isr != partition.replicas;
    let leader = partition.leader != partition.replicas.first().copied();
    if !partition.replicas.is_empty() || isr || leader {
        out += &format!("/{}", numbers(&partition.replicas));
    }
    if isr || leader {
        out += &format!("/{}", numbers(&partition.isr));
    }
    if leader {
        out += &format!("/{}", number(partition.leader));
    }
    out
}

pub fn text(group: &Described) -> String {
    let head = [
        escape(&group.group),
        group.strategy.as_ref().map_or_else(String::new, |name| format!(":{}", escape(name))),
        number(group.coordinator),
        group.state.map_or("", GroupState::name).to_string(),
        number(group.epoch),
    ];
    let mut out = head.join(",").trim_end_matches(',').to_string();
    out.push('!');
    let mut before = &DescribedMember::default();
    for (i, one) in group.members.iter().enumerate() {
        out += if i > 0 { "~" } else { "" };
        out += &member(one, before);
        before = one;
    }
    out.push('!');
    for (i, topic) in group.topics.iter().enumerate() {
        out += if i > 0 { "~" } else { "" };
        out += &escape(&topic.name);
        let mut next = 0;
        for run in topic.partitions.chunk_by(is_repeated) {
            let first = run.first().map_or(0, |partition| partition.number);
            if first != next {
                out += &format!(",:{first}");
            }
            next = first.saturating_add(run.len() as u32);
            out.push(',');
            out += &run.first().map_or_else(String::new, write_partition);
            if run.len() > 1 {
                out += &format!("*{}", run.len());
            }
        }
    }
    out
}

fn optional<T: std::str::FromStr>(text: &str) -> Option<Option<T>> {
    if text.is_empty() { Some(None) } else { text.parse().ok().map(Some) }
}

/// Reads an id or an epoch, which must not be below 0.
fn natural(text: &str) -> Option<Option<i32>> {
    optional::<i32>(text).filter(|value| value.is_none_or(|value| value >= 0))
}

fn list<T: std::str::FromStr>(text: &str) -> Option<Vec<T>> {
    if text.is_empty() {
        Some(Vec::new())
    } else {
        text.split('.').map(|fragment| fragment.parse().ok()).collect()
    }
}

/// Parses an optional name, encoded as `:name` or as the empty string.
fn named(text: &str) -> Option<Option<String>> {
    match text.strip_prefix(':') {
        Some(name) => Some(Some(unescape(name)?)),
        None => text.is_empty().then_some(None),
    }
}

fn read_member(text: &str, before: &DescribedMember) -> Option<DescribedMember> {
    let mut fields = text.split(',');
    let mut next = || fields.next().unwrap_or_default();
    let id = next();
    let client = next();
    let host = next();
    let instance = named(next())?;
    let epoch = natural(next())?;
    let topics = next();
    let same = |text: &str, before: &str| {
        if text == "*" { Some(before.to_string()) } else { unescape(text) }
    };
    let client = same(client, &before.client)?;
    let id = match id.strip_prefix('*') {
        None => unescape(id)?,
        Some(uuid) => format!("{}-{}", instance.as_ref().unwrap_or(&client), unpacked(bits(uuid)?)),
    };
    let topics = match topics {
        "" => before.topics.clone(),
        "-" => Vec::new(),
        topics => list(topics)?,
    };
    let ascending = topics.windows(2).all(|pair| pair[0] < pair[1]);
    let host = same(host, &before.host)?;
    (fields.next().is_none() && ascending && !id.is_empty()).then_some(DescribedMember {
        id,
        instance,
        client,
        host,
        epoch,
        topics,
    })
}

fn read_partition(text: &str) -> Option<DescribedPartition> {
    let mut halves = text.split('/');
    let mut fields = halves.next()?.split('.');
    let mut next = || fields.next().unwrap_or_default();
    let end = optional::<u64>(next())?;
    let committed = next();
    let owner = optional(next())?;
    let committed = match (committed.strip_prefix('@'), end) {
        (Some(at), _) => Some(at.parse().ok()?),
        (None, Some(end)) => match optional::<u64>(committed)? {
            Some(lag) => Some(end.checked_sub(lag)?),
            None => None,
        },
        (None, None) => committed.is_empty().then_some(None)?,
    };
    let replicas = list(halves.next().unwrap_or_default())?;
    let isr = halves.next().map_or_else(|| Some(replicas.clone()), list)?;
    let leader = halves.next().map_or_else(|| Some(replicas.first().copied()), natural)?;
    let once = |list: &[i32]| {
        list.iter().enumerate().all(|(i, id)| *id >= 0 && !list.iter().skip(i + 1).any(|b| b == id))
    };
    let small = |offset: Option<u64>| offset.is_none_or(|offset| i64::try_from(offset).is_ok());
    let fits = fields.next().is_none()
        && small(end)
        && small(committed)
        && halves.next().is_none()
        && is_consistent(leader, &replicas, &isr);
    (fits && once(&replicas) && once(&isr)).then_some(DescribedPartition {
        number: 0,
        committed,
        end,
        owner,
        leader,
        replicas,
        isr,
    })
}

fn read_topic(text: &str, room: usize) -> Option<DescribedTopic> {
    let mut fields = text.split(',');
    let name = unescape(fields.next()?).filter(|name| !name.is_empty())?;
    let mut partitions = Vec::new();
    let mut next = 0u32;
    for field in fields {
        if let Some(number) = field.strip_prefix(':') {
            next = number.parse().ok().filter(|number| *number >= next)?;
            continue;
        }
        let (one, times) = field.split_once('*').unwrap_or((field, "1"));
        let times = times
            .parse::<usize>()
            .ok()
            .filter(|times| *times > 0 && *times <= room - partitions.len())?;
        let one = read_partition(one)?;
        let end = next.checked_add(times as u32)?;
        partitions.extend((next..end).map(|number| DescribedPartition { number, ..one.clone() }));
        next = end;
    }
    (!partitions.is_empty()).then_some(DescribedTopic { name, partitions })
}

fn read(text: &str) -> Option<Described> {
    let mut fragments = text.split('!');
    let mut head = fragments.next()?.split(',');
    let mut next = || head.next().unwrap_or_default();
    let name = unescape(next())?;
    let strategy = named(next())?;
    let coordinator = natural(next())?;
    let state = next();
    let epoch = natural(next())?;
    let state = if state.is_empty() { None } else { Some(GroupState::of(state)?) };
    let mut group =
        Described { group: name, strategy, coordinator, state, epoch, ..Described::default() };
    for text in fragments.next()?.split('~').filter(|text| !text.is_empty()) {
        let nobody = DescribedMember::default();
        let one = read_member(text, group.members.last().unwrap_or(&nobody))?;
        if group.members.len() >= MAX_CONSUMERS
            || group.members.iter().any(|other| other.id == one.id)
        {
            return None;
        }
        group.members.push(one);
    }
    let mut room = MAX_PARTITIONS;
    for text in fragments.next()?.split('~').filter(|text| !text.is_empty()) {
        let one = read_topic(text, room)?;
        room -= one.partitions.len();
        if group.topics.iter().any(|other| other.name == one.name) {
            return None;
        }
        group.topics.push(one);
    }
    let members = group.members.len();
    let topics = group.topics.len();
    let mut owners = group
        .topics
        .iter()
        .flat_map(|topic| &topic.partitions)
        .filter_map(|partition| partition.owner);
    let owned = owners.all(|owner| owner < members);
    let known = group
        .members
        .iter()
        .flat_map(|member| &member.topics)
        .all(|topic| usize::from(*topic) < topics);
    let whole = fragments.next().is_none()
        && topics > 0
        && owned
        && known
        && group.brokers().len() <= MAX_BROKERS;
    whole.then_some(group)
}
