//! Judges what kind of text a paste is: how likely it is to describe a consumer group, and what it
//! is otherwise, so that the error message can identify it and suggest the right command.

use super::columns::{Column, Header, Listing};
use super::read::MAX_LINE_BYTES;
use super::topics::client_partition;
use explainer::own_data::{Fit, Text};
use link::shorten;

const EXAMINED_LINES: usize = 60;

/// How likely it is that a text is the output of Kafka's tools.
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

    if let Some(header) = Header::read(line) {
        let is_about_group =
            header.has(Column::Group) && (header.has(Column::Lag) || line.contains("GROUP"));
        return if header.listing == Listing::Names {
            Fit::No
        } else if is_about_group {
            Fit::Certain
        } else {
            Fit::Likely
        };
    }

    if !line.trim_start().starts_with(char::is_alphabetic) {
        return Fit::No;
    }
    match Header::guess(line) {
        Some(header) if header.has(Column::Member) => Fit::Likely,
        Some(_) => Fit::Possible,
        None => Fit::Likely.only_if(names_tool(line)),
    }
}

/// The error message for a paste that describes neither a group nor a topic. `rejected` has the
/// lines that could not be read, each with the reason.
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
    if lines().any(|line| line.len() > MAX_LINE_BYTES) {
        return with_command("These lines are too long for a table of Kafka’s tools");
    }

    let listing = lines().find_map(Header::read).map(|header| header.listing);
    let what = match (listing, rejected.first()) {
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
    with_command(what)
}

/// Adds the command whose output should be pasted instead.
fn with_command(what: &str) -> String {
    format!(
        "{what}: paste what “kafka-consumer-groups.sh --bootstrap-server BROKER --describe \
         --group NAME” prints."
    )
}

const NAMES: &str = "This text has no partitions or offsets";

/// Says what a text without any table is, judging by its first line.
fn kind_of_line(line: &str) -> &'static str {
    let is_name = |text: &str| {
        text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    };
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());

    let after_bracket = line.strip_prefix(['{', '[']).map(str::trim_start);
    let is_json =
        after_bracket.is_some_and(|rest| rest.is_empty() || rest.starts_with(['{', '[', '"']));

    // `kafka-get-offsets.sh` prints `topic:partition:offset`.
    let mut from_end = line.rsplitn(3, ':');
    let is_offset = from_end.next().is_some_and(is_number)
        && from_end.next().is_some_and(is_number)
        && from_end.next().is_some_and(is_name);

    if is_json {
        "This is JSON"
    } else if is_offset {
        "These are offsets of topics, without a group"
    } else if is_name(line) {
        NAMES
    } else {
        "This does not describe a consumer group"
    }
}

/// The topic in words such as “on topic-partition orders-0”.
pub fn topic_in_error(error: &str) -> Option<&str> {
    let (_, rest) = error.split_once("partition ")?;
    let partition = rest.split([' ', ',', ':']).next()?;
    let (topic, number) = partition.rsplit_once('-')?;
    if number.parse::<u32>().is_ok() { Some(topic) } else { None }
}

/// The group's name and what is said of it, in a message such as “Consumer group 'shop' is
/// rebalancing”.
pub fn about_group(line: &str) -> Option<(&str, &str)> {
    // The first letter may be in either case.
    let (_, rest) = line.split_once("onsumer group ")?;
    let end = [" has no active members", " does not exist", " is rebalancing"]
        .iter()
        .find_map(|ending| rest.find(ending))?;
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
