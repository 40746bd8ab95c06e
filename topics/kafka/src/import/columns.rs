//! Tables of Kafka's tools: the header names the columns, and each row has a field for each column.
//! Versions of Kafka differ in the columns and their order. Fields may be blank (the instance id of
//! a dynamic member) or contain spaces (a client id). A table may also have been through `grep`,
//! `awk`, a spreadsheet or a narrow terminal.

use super::FIELDS;
use super::described::is_complete_id;
use explainer::own_data::Meaning;
use parsers::cells::{Separator, column_of};
use quantity::Separators;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const MAX_COLUMNS: usize = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Group,
    Topic,
    Partition,
    Committed,
    /// The oldest offset that the log still has.
    Start,
    End,
    Lag,
    Member,
    /// The client id and the host of a consumer in one word, as Kafka 0.9 and 0.10 print them.
    Owner,
    Instance,
    Host,
    Client,
    /// The number of partitions that a member has.
    PartitionCount,
    Assignment,
    /// A member's epoch (KIP-848).
    Epoch,
    Coordinator,
    Strategy,
    State,
    GroupEpoch,
    MemberCount,
    TargetEpoch,
    LeaderEpoch,
    TotalLag,
    Error,
    /// Any other column that the import does not use.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// The output of `kafka-consumer-groups.sh --describe`, which is the same with `--offsets` and
    /// without.
    Offsets,
    /// The output of `kafka-consumer-groups.sh --describe --members`.
    Members,
    /// The output of `kafka-consumer-groups.sh --describe --state`.
    State,
    /// Groups or topics by name, as `--list --state` prints them.
    Names,
    /// The output of `kafka-consumer-groups.sh --reset-offsets`.
    NewOffsets,
    /// A share group, whose partitions have several readers.
    ShareGroup,
}

/// A table header: its columns, each with its start position in the line.
#[derive(Clone, Debug, PartialEq)]
pub struct Header {
    pub listing: Listing,
    pub columns: Vec<(Column, usize)>,
    pub separator: Separator,
    /// The length of the header's line, if it was cut off inside the name of the last column.
    pub cut_at: Option<usize>,
}

/// Whether a field is blank or a placeholder such as “-” or “N/A”.
pub fn missing(text: &str) -> bool {
    matches!(
        text,
        "" | "-" | "none" | "None" | "N/A" | "null" | "NULL" | "unknown" | "<none>" | "—" | "–"
    )
}

/// Column names that are recognised even when truncated.
const CUT_NAMES: [&str; 7] = [
    "CURRENT-OFFSET",
    "LOG-END-OFFSET",
    "CONSUMER-ID",
    "CLIENT-ID",
    "HOST",
    "OWNER",
    "GROUP-INSTANCE-ID",
];

/// Each column with its first name in `fields.tsv`.
const NAMES: &[(Column, &str)] = &[
    (Column::Group, "GROUP"),
    (Column::Topic, "TOPIC"),
    (Column::Partition, "PARTITION"),
    (Column::Committed, "CURRENT-OFFSET"),
    (Column::End, "LOG-END-OFFSET"),
    (Column::Start, "LOG-START-OFFSET"),
    (Column::Lag, "LAG"),
    (Column::Member, "CONSUMER-ID"),
    (Column::Owner, "OWNER"),
    (Column::Instance, "GROUP-INSTANCE-ID"),
    (Column::Host, "HOST"),
    (Column::Client, "CLIENT-ID"),
    (Column::PartitionCount, "#PARTITIONS"),
    (Column::Assignment, "ASSIGNMENT"),
    (Column::Epoch, "CURRENT-EPOCH"),
    (Column::Coordinator, "COORDINATOR"),
    (Column::Strategy, "ASSIGNMENT-STRATEGY"),
    (Column::State, "STATE"),
    (Column::GroupEpoch, "GROUP-EPOCH"),
    (Column::MemberCount, "#MEMBERS"),
    (Column::TargetEpoch, "TARGET-EPOCH"),
    (Column::LeaderEpoch, "LEADER-EPOCH"),
    (Column::TotalLag, "TOTAL-LAG"),
    (Column::Error, "ERROR"),
];

impl Column {
    pub fn field(self) -> &'static str {
        NAMES.iter().find(|it| it.0 == self).map_or("", |it| it.1)
    }

    pub fn is_number(self) -> bool {
        let field = self.field();
        matches!(self, Column::Partition | Column::Lag)
            || field.starts_with('#')
            || field.ends_with("-OFFSET")
            || field.ends_with("-EPOCH")
    }
}

/// Finds a column by any of its names, in any letter case, and with spaces or underscores instead
/// of hyphens.
pub fn column(name: &str) -> Option<Column> {
    static BY_NAME: LazyLock<BTreeMap<&str, Column>> = LazyLock::new(|| {
        let names = |field| {
            Meaning::all_in(FIELDS).filter(move |it| it.name() == field).flat_map(|it| it.names())
        };
        NAMES.iter().flat_map(|(column, field)| names(*field).map(|name| (name, *column))).collect()
    });
    BY_NAME.get(&*name.to_ascii_uppercase().replace([' ', '_'], "-")).copied()
}

/// Whether a word could be the name of a column in a later version of Kafka.
fn is_heading(word: &str) -> bool {
    !word.is_empty()
        && word.chars().all(|c| c.is_ascii_uppercase() || c == '-' || c == '#')
        && word != "-"
}

/// Reads a whole number, even if it is bold, or a spreadsheet has changed it to `1,234` or
/// `1234.0`.
pub fn number(text: &str) -> Option<i64> {
    let text = text.strip_prefix("**").and_then(|bold| bold.strip_suffix("**")).unwrap_or(text);
    quantity::integer(text.strip_suffix(".0").unwrap_or(text), Separators::Printed)
}

impl Header {
    /// Parses a table header; `None` if `line` is not one.
    pub fn read(line: &str) -> Option<Header> {
        let separator = Separator::of_header(line, |cell| column(cell).is_some());
        let has_spaced_names = || {
            Separator::Gap
                .split(line)
                .iter()
                .any(|it| it.to_ascii_uppercase().ends_with(" OFFSET") && column(it).is_some())
        };
        let separator = if separator == Separator::Spaces && has_spaced_names() {
            Separator::Gap
        } else {
            separator
        };
        let mut cells = separator.split(line);
        // “COORDINATOR (ID)” is the name of one column.
        cells.retain(|cell| *cell != "(ID)");
        let known = cells.iter().filter(|cell| column(cell).is_some()).count();
        let other_words =
            cells.iter().filter(|cell| column(cell).is_none() && !is_heading(cell)).count();
        let is_prose = other_words > 0
            && (known < 3 || (separator == Separator::Spaces && other_words * 3 > known));
        if is_prose || cells.len() > MAX_COLUMNS {
            return None;
        }
        let cut = |cell: &str| {
            CUT_NAMES
                .into_iter()
                .find(|name| cell.len() > 1 && name.starts_with(cell))
                .and_then(column)
        };
        let placed = |cell: &&str| {
            (column(cell).or(cut(cell)).unwrap_or(Column::Other), column_of(line, cell))
        };
        let columns: Vec<_> = cells.iter().map(placed).collect();
        let cut_at = cells
            .last()
            .filter(|it| column(it).is_none() && cut(it).is_some())
            .map(|_| line.chars().count());
        let has = |column| columns.iter().any(|(one, _)| *one == column);
        let named = |name: &str| cells.iter().any(|cell| cell.eq_ignore_ascii_case(name));
        let offsets = has(Column::Committed) || has(Column::End) || has(Column::Lag);
        let listing = if named("START-OFFSET") && !has(Column::Committed) {
            Listing::ShareGroup
        } else if has(Column::Partition) && offsets {
            Listing::Offsets
        } else if has(Column::Partition) && named("NEW-OFFSET") {
            Listing::NewOffsets
        } else if has(Column::Member)
            && !has(Column::Topic)
            && (has(Column::Client) || has(Column::PartitionCount))
        {
            Listing::Members
        } else if has(Column::Coordinator) && has(Column::State) {
            Listing::State
        } else if has(Column::Group) && columns.len() >= 2 {
            Listing::Names
        } else {
            return None;
        };
        Some(Header { listing, columns, separator, cut_at })
    }

    /// Infers the header from a data row, for output whose header was removed by `grep`.
    pub fn guess(line: &str) -> Option<Header> {
        let separator =
            if line.contains('\t') { Separator::Byte(b'\t') } else { Separator::Spaces };
        let cells = separator.split(line);
        let cell = |i: usize| cells.get(i).map_or("", |cell| *cell);
        let offsets = |i: usize| {
            let [partition, committed, end, lag] = [0, 1, 2, 3].map(|n| cell(i + n));
            let fits = match (number(committed), number(end), number(lag)) {
                (Some(committed), Some(end), Some(lag)) => end.checked_sub(committed) == Some(lag),
                (None, log_end, None) => {
                    missing(committed) && missing(lag) && (log_end.is_some() || missing(end))
                }
                _ => false,
            };
            fits && i + 4 <= cells.len()
                && !partition.is_empty()
                && partition.bytes().all(|byte| byte.is_ascii_digit())
        };
        let is_host = |text: &str| text.starts_with('/');
        let mut names = Vec::new();
        let listing = if let Some(place) = [2, 1].into_iter().find(|place| offsets(*place)) {
            names.extend([Column::Group, Column::Topic].into_iter().skip(2 - place));
            names.extend([Column::Partition, Column::Committed, Column::End, Column::Lag]);
            match cells.len().saturating_sub(names.len()) {
                0 => {}
                1 if !is_complete_id(cell(names.len())) => names.push(Column::Owner),
                _ => names.extend([Column::Member, Column::Host, Column::Client]),
            }
            Listing::Offsets
        } else if let Some(place) =
            [1, 0].into_iter().find(|i| is_complete_id(cell(*i)) && is_host(cell(i + 1)))
        {
            names.extend([Column::Group].into_iter().take(place));
            names.extend([
                Column::Member,
                Column::Host,
                Column::Client,
                Column::PartitionCount,
                Column::Assignment,
            ]);
            Listing::Members
        } else {
            return None;
        };
        let columns =
            names.into_iter().zip(cells.iter().map(|cell| column_of(line, cell))).collect();
        Some(Header { listing, columns, separator, cut_at: None })
    }

    pub fn has(&self, column: Column) -> bool {
        self.columns.iter().any(|(one, _)| *one == column)
    }

    /// Whether the line `next` could continue this header after a terminal wrapped it.
    pub fn can_continue(&self, next: &str) -> bool {
        let is_new = |word: &str| {
            column(word).map_or(is_heading(word) || word == "(ID)", |column| !self.has(column))
        };
        next.split_whitespace().any(|word| column(word).is_some())
            && next.split_whitespace().all(is_new)
    }

    pub fn ends_with(&self, last: Column) -> bool {
        self.columns.last().is_some_and(|(column, _)| *column == last)
    }
}
