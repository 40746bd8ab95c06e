//! Parses the `Key: value` pairs that `kafka-topics.sh --describe` prints. Values may be blank.
//!
//! ```text
//! Topic: orders  TopicId: 5Yk0…  PartitionCount: 6  Configs: min.insync.replicas=2
//!     Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2  Elr: N/A
//! ```
//!
//! It also reads the same facts as clients print them, such as `partition 0, leader 1, replicas:
//! 1,2, isrs: 1,2`. “Isr” lists the in-sync replicas, and “Elr” others that are eligible to lead.

use super::described::{MAX_BROKERS, is_consistent};
use super::facts::Key;
use super::values::{index, limited};
use super::wrapped::{Joined, following};
use explainer::own_data::{Line, Located, Span, offset_in};
use std::collections::BTreeMap;

/// The most further lines into which a terminal may have wrapped one.
const MAX_FRAGMENTS: usize = 20;
const EXPECTED: &str =
    "“Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3” with ids of brokers was expected";

/// The line of one partition.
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
    /// Where its leader, its replicas and its in-sync replicas are in the paste.
    pub cells: [Span; 3],
}

impl Replicated {
    pub fn replicas_cell(&self) -> Span {
        let [_, replicas, _] = self.cells;
        replicas
    }

    /// The brokers that the partition is waiting for.
    pub fn lacking(&self) -> impl Iterator<Item = i32> {
        self.replicas.iter().copied().filter(|id| match self.leader {
            Some(_) => !self.isr.contains(id) && !self.exempt.contains(id),
            None => self.candidates.is_empty() || self.candidates.contains(id),
        })
    }
}

/// All that the paste says about topics and brokers.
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
    /// The ids that each topic's name has had, in the order of the paste.
    ids: BTreeMap<String, Vec<String>>,
    /// By topic and generation.
    min_in_sync: BTreeMap<(String, usize), usize>,
}

/// The keys and values of a line. The value of `Configs` may contain anything, and only
/// `MarkedForDeletion` can follow it.
fn pairs(line: &str) -> Vec<(&str, &str)> {
    let mut pairs = Vec::new();
    let Some((mut key, mut rest)) = line.split_once(':') else { return pairs };
    // Between two colons are a value and the next key.
    while let Some((value_and_key, after)) = rest.split_once(':') {
        if key == "Configs" && !value_and_key.ends_with("Deletion") {
            break;
        }
        // The key is the last word, or two in “Adding Replicas” and “Removing Replicas”.
        let value = value_and_key.trim_end_matches(char::is_alphabetic);
        let value = value.trim_end_matches("Adding ").trim_end_matches("Removing ");
        pairs.push((key.trim(), value.trim()));
        key = &value_and_key[value.len()..];
        rest = after;
    }
    pairs.push((key.trim(), rest.trim()));
    pairs
}

/// The line about a topic that begins here, with the lines into which a terminal has wrapped it.
pub fn line_at(line: Line<'_>) -> Option<Joined<'_>> {
    let text = &line.text[line.text.find("Topic:")?..];
    let is_key = |key: &str| {
        key.starts_with(char::is_uppercase) && key != "Error" && line.paste.field(key).is_some()
    };
    let key_count = |text: &str| pairs(text).iter().filter(|(key, _)| is_key(key)).count();

    let mut joined = Joined::of(line.with_text(text));
    for next in following(line).take(MAX_FRAGMENTS) {
        if next.text.contains("Topic:") {
            break;
        }
        let rest = next.text.trim();
        let begins_pair = rest.split_once(':').is_some_and(|(key, _)| is_key(key));
        let longer = joined.clone().and(if begins_pair { " " } else { "" }, next);

        let continues_list =
            rest.bytes().all(|byte| byte.is_ascii_digit() || b",N/A".contains(&byte));
        let continues_configs =
            joined.text.contains("Configs:") && !rest.contains(char::is_whitespace);
        let adds_key = || key_count(&longer.text) > key_count(&joined.text);
        if !continues_list && !continues_configs && !adds_key() {
            break;
        }
        joined = longer;
    }
    if joined.text.contains("Partition") { Some(joined) } else { None }
}

/// The pairs for a client's line such as `topic "orders" with 6 partitions:`.
fn client_topic(line: &str) -> Option<Vec<(&'static str, &str)>> {
    // The first letter may be in either case.
    let (_, rest) = line.split_once("opic")?;
    let (name, rest) = rest.split_once(" with ")?;
    let (count, _) = rest.split_once(" partition")?;
    let name = name.trim_matches([':', ' ', '"', '\'']);
    if name.contains(' ') || index(count).is_err() {
        return None;
    }
    Some(vec![("Topic", name), ("PartitionCount", count)])
}

/// The pairs for a client's line such as `partition 0, leader 1, replicas: 1,2, isrs: 1,2`.
pub fn client_partition(line: &str) -> Option<Vec<(&'static str, &str)>> {
    let lower = line.to_ascii_lowercase();
    if !lower.trim_start().starts_with("partition ") {
        return None;
    }

    let mut pairs = Vec::new();
    for key in ["Partition", "Leader", "Replicas", "Isr"] {
        let key_end = lower.find(&key.to_ascii_lowercase())? + key.len();
        let rest = line[key_end..].trim_start_matches(['s', ':', '=', ' ', '[']);
        let ends_list = |character: char| !character.is_ascii_digit() && !", -".contains(character);
        let value = rest.split(ends_list).next()?.trim_end_matches([',', ' ', '-']);
        if value.is_empty() && key != "Isr" {
            return None;
        }
        pairs.push((key, value));
    }
    Some(pairs)
}

pub fn client_pairs(line: &str) -> Option<Vec<(&'static str, &str)>> {
    client_partition(line).or_else(|| client_topic(line))
}

/// It drops a remark that follows a value, and the asterisks of bold text.
fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default().trim_matches('*')
}

/// Parses a list of broker ids, rejecting duplicates.
fn brokers(text: &str) -> Option<Vec<i32>> {
    let mut ids = Vec::new();
    for fragment in text.split(',').map(first_word).filter(|fragment| !fragment.is_empty()) {
        let id = fragment.parse().ok()?;
        if id < 0 || ids.len() >= MAX_BROKERS || ids.contains(&id) {
            return None;
        }
        ids.push(id);
    }
    Some(ids)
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

/// The values of one line, by their keys.
type Values<'a> = BTreeMap<&'a str, Located<&'a str>>;

fn required<'a>(values: &Values<'a>, key: &str) -> Result<&'a str, &'static str> {
    values.get(key).map(|located| located.value).ok_or(EXPECTED)
}

impl Cluster {
    /// The name of each topic, perhaps several times.
    pub fn topic_names(&self) -> impl Iterator<Item = &String> {
        self.counts.iter().chain(self.partitions.keys()).map(|(topic, _)| topic)
    }

    /// The last line of each partition. Topics with one name but different ids count separately.
    pub fn latest(&self) -> impl Iterator<Item = &Replicated> {
        let logs = self
            .partitions
            .values()
            .flat_map(|lines| lines.chunk_by(|a, b| a.generation == b.generation));
        logs.filter_map(|lines| lines.last())
    }

    /// The `min.insync.replicas` of a partition's topic, if the paste has it.
    pub fn minimum(&self, partition: &Replicated) -> Option<usize> {
        self.min_in_sync.get(&(partition.topic.clone(), partition.generation)).copied()
    }

    /// Reads a line of `kafka-topics.sh`, and marks its keys and values in the paste.
    pub fn add(&mut self, line: &Joined) -> Result<(), String> {
        let mut values = BTreeMap::new();
        for (key, value) in pairs(&line.text) {
            let with_colon =
                offset_in(&line.text, key).and_then(|from| line.text.get(from..=from + key.len()));
            line.mark(with_colon.unwrap_or(key), key);
            let at = line.mark(value, key);
            if let Some(sign) = sign_of_trouble(key, value) {
                self.signs.push(Located { value: sign, at });
            }

            // If line breaks were lost, a second `Topic` begins what was the next line.
            if key == "Topic" && values.contains_key(key) {
                self.add_values(&std::mem::take(&mut values))?;
            }
            values.entry(key).or_insert(Located { value, at });
        }
        self.add_values(&values)
    }

    /// A client names the topic only once, above its partitions.
    pub fn add_of_client(&mut self, line: Line, pairs: &[(&str, &str)]) -> Result<(), String> {
        let topic = self.counts.last().map_or("unnamed".into(), |(topic, _)| topic.clone());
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

    /// Adds the line of a topic or of a partition.
    fn add_values(&mut self, values: &Values) -> Result<(), String> {
        let name = required(values, "Topic")?.split_whitespace().next();
        let topic = limited(name.ok_or("a topic’s name was expected")?)?;
        let generation = self.note_topic_id(&topic, values.get("TopicId"));
        let Ok(count) = required(values, "PartitionCount") else {
            return self.add_partition(topic, generation, values);
        };

        let mut configs =
            required(values, "Configs").unwrap_or_default().split([',', ' ', '\t', '*']);
        let minimum =
            configs.find_map(|config| config.strip_prefix("min.insync.replicas=")?.parse().ok());
        if let Some(minimum) = minimum {
            self.min_in_sync.insert((topic.clone(), generation), minimum);
        }
        self.counts.push((topic, index(first_word(count))?));
        Ok(())
    }

    /// Returns the topic's generation: how often its name has got another id so far.
    fn note_topic_id(&mut self, topic: &str, id: Option<&Located<&str>>) -> usize {
        let ids = self.ids.entry(topic.into()).or_default();
        if let Some(id) = id
            && ids.last().is_none_or(|last| last != id.value)
        {
            if !ids.is_empty() {
                self.shared_name.get_or_insert(id.at);
            }
            ids.push(id.value.into());
        }
        ids.len().saturating_sub(1)
    }

    fn add_partition(
        &mut self,
        topic: String,
        generation: usize,
        values: &Values,
    ) -> Result<(), String> {
        let get = |key| required(values, key);
        let number = index(first_word(get("Partition")?))?;
        let leader = match first_word(get("Leader")?) {
            "none" | "-1" | "N/A" | "" => None,
            id => Some(id.parse().map_err(|_| EXPECTED)?),
        };
        let replicas = brokers(get("Replicas")?).filter(|ids| !ids.is_empty()).ok_or(EXPECTED)?;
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

        let optional_list = |key| get(key).ok().and_then(brokers).unwrap_or_default();
        let mut exempt = optional_list("Observers");
        exempt.extend(optional_list("Adding Replicas"));
        // The first of these lists that names a replica has the candidates for an election.
        let candidates = ["Isr", "Elr", "LastKnownElr"]
            .map(optional_list)
            .into_iter()
            .find(|ids| ids.iter().any(|id| replicas.contains(id)))
            .unwrap_or_default();
        let cells = ["Leader", "Replicas", "Isr"]
            .map(|key| values.get(key).map(|located| located.at).unwrap_or_default());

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
