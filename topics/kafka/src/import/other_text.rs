//! Recognises pasted text that does not describe a consumer group, so that the error message can
//! identify it and suggest the right command.

use super::columns::{Column, Header, Listing};
use super::read::MAX_LINE_BYTES;
use super::topics::client_partition;
use explainer::own_data::{Fit, Text};
use link::shorten;

const EXAMINED_LINES: usize = 60;

pub fn fit(text: &str) -> Fit {
    text.lines().take(EXAMINED_LINES).map(fit_of_line).max().unwrap_or(Fit::No)
}

fn fit_of_line(line: &str) -> Fit {
    const MESSAGES: [&str; 3] = [
        "Consumer group '",
        "Executing consumer group command",
        "Error while executing topic command",
    ];
    let message = line.trim_start().trim_start_matches("Error: ").trim_start_matches("Warning: ");
    let is_topic = message.starts_with("Topic:")
        && (line.contains("PartitionCount:") || line.contains("Isr:"));
    if is_topic
        || client_partition(line).is_some()
        || line.contains("CURRENT-OFFSET")
        || MESSAGES.iter().any(|start| message.starts_with(start))
    {
        return Fit::Certain;
    }
    match (Header::read(line), Header::guess(line)) {
        (Some(header), _) if header.listing == Listing::Names => Fit::No,
        (Some(header), _)
            if header.has(Column::Group) && (header.has(Column::Lag) || line.contains("GROUP")) =>
        {
            Fit::Certain
        }
        (Some(_), _) => Fit::Likely,
        _ if !line.trim_start().starts_with(char::is_alphabetic) => Fit::No,
        (_, Some(header)) if header.has(Column::Member) => Fit::Likely,
        (_, Some(_)) => Fit::Possible,
        _ => Fit::Likely.only_if(names_tool(line)),
    }
}

/// Says what a paste is that describes neither a group nor a topic.
pub fn refusal(text: &Text, rejected: &[(u32, String)]) -> String {
    let lines = || text.as_str().lines().map(str::trim).filter(|line| !line.is_empty());
    if let Some((name, _)) = lines().find_map(about_group) {
        return format!(
            "Kafka says that there is no group “{}”: “kafka-consumer-groups.sh --bootstrap-server \
             BROKER --list” prints the names of all groups. A group exists once a consumer has \
             joined or committed, and goes when it is empty and its offsets expire.",
            shorten(name)
        );
    }
    if lines().any(is_error) {
        return "This is an error that is not known here, so its cause is not judged.".into();
    }
    let what = match (lines().find_map(Header::read).map(|header| header.listing), rejected.first())
    {
        _ if lines().any(|line| line.len() > MAX_LINE_BYTES) => {
            "These lines are too long for a table of Kafka’s tools"
        }
        (Some(Listing::Names), _) => NAMES,
        (Some(Listing::NewOffsets), _) => {
            "This is the result of --reset-offsets, which takes effect only with --execute"
        }
        (Some(Listing::ShareGroup), _) => {
            "This is a share group, and only consumer groups can be shown here"
        }
        (_, Some((_, why))) => {
            return format!(
                "No row of this table could be read: {why}. Paste what Kafka’s tool printed, \
                 unchanged."
            );
        }
        (Some(_), _) => {
            return "This is the header of a table without a row below it: paste its rows, too. \
                    If there were none, the group has neither committed offsets nor assigned \
                    partitions."
                .into();
        }
        (None, _) => kind_of_line(lines().next().unwrap_or_default()),
    };
    format!(
        "{what}: paste what “kafka-consumer-groups.sh --bootstrap-server BROKER --describe \
         --group NAME” prints."
    )
}

const NAMES: &str = "This text has no partitions or offsets";

fn kind_of_line(line: &str) -> &'static str {
    let name = |text: &str| {
        text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    };
    let number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let mut fragments = line.rsplitn(3, ':');
    let last = fragments.next();
    let middle = fragments.next();
    let first = fragments.next();
    let inner = line.strip_prefix(['{', '[']).map(str::trim_start);
    if inner.is_some_and(|inner| inner.is_empty() || inner.starts_with(['{', '[', '"'])) {
        "This is JSON"
    } else if last.is_some_and(number) && middle.is_some_and(number) && first.is_some_and(name) {
        "These are offsets of topics, without a group"
    } else if name(line) {
        NAMES
    } else {
        "This does not describe a consumer group"
    }
}

/// The topic in words such as “on topic-partition orders-0”.
pub fn topic_in_error(error: &str) -> Option<&str> {
    let (topic, number) =
        error.split_once("partition ")?.1.split([' ', ',', ':']).next()?.rsplit_once('-')?;
    number.parse::<u32>().is_ok().then_some(topic)
}

/// The group's name and what is said of it, in a message such as “Consumer group 'shop' is
/// rebalancing”.
pub fn about_group(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.split_once("onsumer group ")?;
    let end = [" has no active members", " does not exist", " is rebalancing"]
        .iter()
        .find_map(|it| rest.find(it))?;
    Some((rest[..end].trim_matches(['\'', '"', '`', '‘', '’']), &rest[end..]))
}

fn names_tool(line: &str) -> bool {
    line.contains("kafka-consumer-groups") || line.contains("kafka-topics")
}

pub fn is_command(line: &str) -> bool {
    (names_tool(line) && line.contains(" -")) || line.contains("--group")
}

pub fn is_error(line: &str) -> bool {
    let levels =
        ["Error: ", " error: ", "Error while ", "ERROR ", "] WARN ", "WARN [", "Exception: "];
    let phrases = [
        "NOT_",
        "not available",
        "UNKNOWN_",
        "out of range",
        "poll timeout",
        "could not be established",
    ];
    levels.iter().chain(&phrases).any(|sign| line.contains(sign))
}
