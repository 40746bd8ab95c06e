//! Parses the `Key: value` pairs that `kafka-topics.sh --describe` prints. Values may be blank.

use super::described::{MAX_BROKERS, is_consistent};
use super::facts::Key;
use super::values::{index, limited};
use super::wrapped::{Joined, following};
use explainer::own_data::{Line, Located, Span, offset_in};
use std::collections::BTreeMap;

const MAX_FRAGMENTS: usize = 20;
const EXPECTED: &str =
    "“Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3” with ids of brokers was expected";

pub struct Replicated {
    pub topic: String,
    pub number: u32,
    pub leader: Option<i32>,
    /// Never empty.
    pub replicas: Vec<i32>,
    pub isr: Vec<i32>,
    /// Observers, and replicas that a reassignment is still filling. Neither is expected in `isr`.
    exempt: Vec<i32>,
    /// The brokers that can be elected without an unclean election. Empty if the paste does not
    /// say.
    candidates: Vec<i32>,
    /// How often the id of a topic with this name has changed above this line.
    generation: usize,
    pub cells: [Span; 3],
}

impl Replicated {
    /// The brokers that the partition is waiting for.
    pub fn lacking(&self) -> impl Iterator<Item = i32> {
        self.replicas.iter().copied().filter(|id| match self.leader {
            Some(_) => !self.isr.contains(id) && !self.exempt.contains(id),
            None => self.candidates.is_empty() || self.candidates.contains(id),
        })
    }
}

#[derive(Default)]
pub struct Cluster {
    /// Each topic with its number of partitions.
    pub counts: Vec<(String, u32)>,
    /// Each partition's lines, one for each run of the tool.
    pub partitions: BTreeMap<Key, Vec<Replicated>>,
    /// Other signs of trouble, in words.
    pub signs: Vec<Located<&'static str>>,
    pub has_bad_lines: bool,
    /// A topic's id that differs from an earlier one under the same name.
    pub shared_name: Option<Span>,
    ids: BTreeMap<String, Vec<String>>,
    /// By topic and generation.
    min_in_sync: BTreeMap<(String, usize), usize>,
}

/// The keys and values of a line. The value of `Configs` may contain anything.
fn pairs(line: &str) -> Vec<(&str, &str)> {
    let mut all = Vec::new();
    let Some((mut key, mut rest)) = line.split_once(':') else { return all };
    while let Some((before, after)) =
        rest.split_once(':').filter(|it| key != "Configs" || it.0.ends_with("Deletion"))
    {
        let value = before.trim_end_matches(char::is_alphabetic);
        let value = value.trim_end_matches("Adding ").trim_end_matches("Removing ");
        all.push((key.trim(), value.trim()));
        key = &before[value.len()..];
        rest = after;
    }
    all.push((key.trim(), rest.trim()));
    all
}

/// The line about a topic that begins here, with the lines into which a terminal has wrapped it.
pub fn line_at(line: Line<'_>) -> Option<Joined<'_>> {
    let text = &line.text[line.text.find("Topic:")?..];
    let mut joined = Joined::of(line.with_text(text));
    let is_key = |key: &str| {
        key.starts_with(char::is_uppercase) && key != "Error" && line.paste.field(key).is_some()
    };
    let keys = |text: &str| pairs(text).iter().filter(|pair| is_key(pair.0)).count();
    for next in following(line).take(MAX_FRAGMENTS).take_while(|next| !next.text.contains("Topic:"))
    {
        let rest = next.text.trim();
        let begins_pair = rest.split_once(':').is_some_and(|(key, _)| is_key(key));
        let longer = joined.clone().and(if begins_pair { " " } else { "" }, next);
        let is_list = rest.bytes().all(|byte| byte.is_ascii_digit() || b",N/A".contains(&byte));
        let is_setting = joined.text.contains("Configs:") && !rest.contains(char::is_whitespace);
        if !is_list && !is_setting && keys(&longer.text) <= keys(&joined.text) {
            break;
        }
        joined = longer;
    }
    joined.text.contains("Partition").then_some(joined)
}

/// The name and the count in a client's words, such as `topic "orders" with 6 partitions:`.
fn client_topic(line: &str) -> Option<Vec<(&'static str, &str)>> {
    let (before, after) = line.split_once("opic")?.1.split_once(" with ")?;
    let name = before.trim_matches([':', ' ', '"', '\'']);
    let count = after.split_once(" partition")?.0;
    (!name.contains(' ') && index(count).is_ok())
        .then(|| vec![("Topic", name), ("PartitionCount", count)])
}

/// The values in a client's words, such as `partition 0, leader 1, replicas: 1,2, isrs: 1,2`.
pub fn client_partition(line: &str) -> Option<Vec<(&'static str, &str)>> {
    let lower = line.to_ascii_lowercase();
    let pair = |key: &'static str| {
        let rest = line[lower.find(&key.to_ascii_lowercase())? + key.len()..]
            .trim_start_matches(['s', ':', '=', ' ', '[']);
        let value =
            rest.split(|sign: char| !sign.is_ascii_digit() && !", -".contains(sign)).next()?;
        Some((key, value.trim_end_matches([',', ' ', '-'])))
            .filter(|it| !it.1.is_empty() || key == "Isr")
    };
    lower.trim_start().strip_prefix("partition ")?;
    ["Partition", "Leader", "Replicas", "Isr"].into_iter().map(pair).collect()
}

pub fn client_pairs(line: &str) -> Option<Vec<(&'static str, &str)>> {
    client_partition(line).or_else(|| client_topic(line))
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default().trim_matches('*')
}

/// Parses a list of broker ids, rejecting duplicates.
fn brokers(text: &str) -> Option<Vec<i32>> {
    let mut all = Vec::new();
    for fragment in text.split(',').map(first_word).filter(|fragment| !fragment.is_empty()) {
        all.push(
            fragment
                .parse()
                .ok()
                .filter(|id| *id >= 0 && all.len() < MAX_BROKERS && !all.contains(id))?,
        );
    }
    Some(all)
}

fn sign_of_trouble(key: &str, value: &str) -> Option<&'static str> {
    let has_brokers = value.starts_with(|letter: char| letter.is_ascii_digit());
    match key {
        "Adding Replicas" | "Removing Replicas" if has_brokers => {
            Some("a reassignment in progress")
        }
        "Offline" if has_brokers => Some("offline replicas"),
        "MarkedForDeletion" if value == "true" => Some("a topic that is marked for deletion"),
        _ => None,
    }
}

impl Cluster {
    pub fn latest(&self) -> impl Iterator<Item = &Replicated> {
        let logs = self
            .partitions
            .values()
            .flat_map(|lines| lines.chunk_by(|a, b| a.generation == b.generation));
        logs.filter_map(|lines| lines.last())
    }

    pub fn minimum(&self, partition: &Replicated) -> Option<usize> {
        self.min_in_sync.get(&(partition.topic.clone(), partition.generation)).copied()
    }

    pub fn add(&mut self, line: &Joined) -> Result<(), String> {
        let mut values = BTreeMap::new();
        for (key, value) in pairs(&line.text) {
            let with_colon =
                offset_in(&line.text, key).and_then(|from| line.text.get(from..=from + key.len()));
            line.mark(with_colon.unwrap_or(key), key);
            let at = line.mark(value, key);
            self.signs.extend(sign_of_trouble(key, value).map(|value| Located { value, at }));
            if key == "Topic" && values.contains_key(key) {
                self.add_values(&std::mem::take(&mut values))?;
            }
            values.entry(key).or_insert(Located { value, at });
        }
        self.add_values(&values)
    }

    /// A client names the topic only once, above its partitions.
    pub fn add_of_client(&mut self, line: Line, pairs: &[(&str, &str)]) -> Result<(), String> {
        let topic = self.counts.last().map_or("unnamed".into(), |it| it.0.clone());
        let mut values =
            BTreeMap::from([("Topic", Located { value: topic.as_str(), at: Span::default() })]);
        for &(key, value) in pairs {
            if value.split(',').any(|id| id.trim().contains(' ')) {
                return Err(EXPECTED.into());
            }
            values.insert(key, Located { value, at: line.mark(value, key) });
        }
        self.add_values(&values)
    }

    fn add_values(&mut self, values: &BTreeMap<&str, Located<&str>>) -> Result<(), String> {
        let get = |key: &str| values.get(key).map(|it| it.value).ok_or(EXPECTED);
        let topic =
            limited(get("Topic")?.split_whitespace().next().ok_or("a topic’s name was expected")?)?;
        let ids = self.ids.entry(topic.clone()).or_default();
        if let Some(id) =
            values.get("TopicId").filter(|id| ids.last().is_none_or(|last| last != id.value))
        {
            self.shared_name = self.shared_name.or(ids.last().map(|_| id.at));
            ids.push(id.value.into());
        }
        let generation = ids.len().saturating_sub(1);
        if let Ok(count) = get("PartitionCount") {
            let mut settings = get("Configs").unwrap_or_default().split([',', ' ', '\t', '*']);
            let minimum =
                settings.find_map(|it| it.strip_prefix("min.insync.replicas=")?.parse().ok());
            self.min_in_sync.extend(minimum.map(|minimum| ((topic.clone(), generation), minimum)));
            self.counts.push((topic, index(first_word(count))?));
            return Ok(());
        }
        let number = index(first_word(get("Partition")?))?;
        let leader = match first_word(get("Leader")?) {
            "none" | "-1" | "N/A" | "" => None,
            id => Some(id.parse().map_err(|_| EXPECTED)?),
        };
        let replicas = brokers(get("Replicas")?).filter(|all| !all.is_empty()).ok_or(EXPECTED)?;
        let isr = brokers(get("Isr")?).ok_or(EXPECTED)?;
        if !is_consistent(leader, &replicas, &isr) {
            self.signs.push(Located {
                value: "an Isr that does not fit its leader or replicas",
                at: values["Leader"].at,
            });
            return Err("in-sync replicas (Isr) have to be replicas, and the leader has to be \
                        one of them"
                .into());
        }
        let list = |key: &str| get(key).ok().and_then(brokers).unwrap_or_default();
        let exempt = ["Observers", "Adding Replicas"].map(list).concat();
        let candidates = ["Isr", "Elr", "LastKnownElr"]
            .map(list)
            .into_iter()
            .find(|ids| ids.iter().any(|id| replicas.contains(id)))
            .unwrap_or_default();
        let cells = ["Leader", "Replicas", "Isr"]
            .map(|key| values.get(key).map(|it| it.at).unwrap_or_default());
        let lines = self.partitions.entry((topic.clone(), number)).or_default();
        lines.push(Replicated {
            topic,
            number,
            leader,
            replicas,
            isr,
            exempt,
            candidates,
            generation,
            cells,
        });
        Ok(())
    }
}
