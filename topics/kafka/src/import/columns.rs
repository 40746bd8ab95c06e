//! Recognises the header of a table that Kafka's tools print, such as:
//!
//! ```text
//! GROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID
//! ```
//!
//! Versions of Kafka differ in the columns and their order. A table may also have been through
//! `grep`, `awk`, a spreadsheet or a narrow terminal. `row.rs` reads the rows below a header.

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
    /// The column's name in `fields.tsv`. It is empty for `Other`.
    pub fn field(self) -> &'static str {
        NAMES.iter().find(|(column, _)| *column == self).map_or("", |(_, name)| name)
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
            Meaning::all_in(FIELDS)
                .filter(move |meaning| meaning.name() == field)
                .flat_map(|meaning| meaning.names())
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

/// The column whose name begins with this text, if the text has at least two letters.
fn truncated_column(cell: &str) -> Option<Column> {
    if cell.len() < 2 {
        return None;
    }
    column(CUT_NAMES.into_iter().find(|name| name.starts_with(cell))?)
}

fn separator_of(header: &str) -> Separator {
    let separator = Separator::of_header(header, |cell| column(cell).is_some());
    // In a name such as “Current Offset”, a single space separates nothing.
    let is_spaced_name =
        |cell: &&str| cell.to_ascii_uppercase().ends_with(" OFFSET") && column(cell).is_some();
    if separator == Separator::Spaces && Separator::Gap.split(header).iter().any(is_spaced_name) {
        return Separator::Gap;
    }
    separator
}

/// Whether a line has too many ordinary words, and too few names of columns, to be a header.
fn is_prose(cells: &[&str], separator: Separator) -> bool {
    let names = cells.iter().filter(|cell| column(cell).is_some()).count();
    let other_words =
        cells.iter().filter(|cell| column(cell).is_none() && !is_heading(cell)).count();
    other_words > 0 && (names < 3 || (separator == Separator::Spaces && other_words * 3 > names))
}

/// Which table has these columns, whose names are `cells`.
fn listing_with(columns: &[(Column, usize)], cells: &[&str]) -> Option<Listing> {
    let has = |wanted| columns.iter().any(|(column, _)| *column == wanted);
    let has_name = |name: &str| cells.iter().any(|cell| cell.eq_ignore_ascii_case(name));
    let has_offsets = has(Column::Committed) || has(Column::End) || has(Column::Lag);
    let has_member_details = has(Column::Client) || has(Column::PartitionCount);

    if has_name("START-OFFSET") && !has(Column::Committed) {
        Some(Listing::ShareGroup)
    } else if has(Column::Partition) && has_offsets {
        Some(Listing::Offsets)
    } else if has(Column::Partition) && has_name("NEW-OFFSET") {
        Some(Listing::NewOffsets)
    } else if has(Column::Member) && !has(Column::Topic) && has_member_details {
        Some(Listing::Members)
    } else if has(Column::Coordinator) && has(Column::State) {
        Some(Listing::State)
    } else if has(Column::Group) && columns.len() >= 2 {
        Some(Listing::Names)
    } else {
        None
    }
}

/// Whether the cells from the index `first` on are a partition's number, a committed offset, the
/// end of the log, and a lag that fits these two.
fn has_offsets_at(cells: &[&str], first: usize) -> bool {
    let Some(&[partition, committed, end, lag]) = cells.get(first..first + 4) else { return false };
    let does_lag_fit = match (number(committed), number(end), number(lag)) {
        (Some(committed), Some(end), Some(lag)) => end.checked_sub(committed) == Some(lag),
        (None, log_end, None) => {
            missing(committed) && missing(lag) && (log_end.is_some() || missing(end))
        }
        _ => false,
    };
    does_lag_fit && !partition.is_empty() && partition.bytes().all(|byte| byte.is_ascii_digit())
}

/// The columns of a row, if it is from a table of offsets.
fn guess_offset_columns(cells: &[&str]) -> Option<Vec<Column>> {
    let mut columns = if has_offsets_at(cells, 2) {
        vec![Column::Group, Column::Topic]
    } else if has_offsets_at(cells, 1) {
        vec![Column::Topic]
    } else {
        return None;
    };
    columns.extend([Column::Partition, Column::Committed, Column::End, Column::Lag]);

    match cells.get(columns.len()..)? {
        [] => {}
        [only] if !is_complete_id(only) => columns.push(Column::Owner),
        _ => columns.extend([Column::Member, Column::Host, Column::Client]),
    }
    Some(columns)
}

/// The columns of a row, if it is from a table of members: it has a member id followed by a host.
fn guess_member_columns(cells: &[&str]) -> Option<Vec<Column>> {
    let is_member = |id: &str, host: &str| is_complete_id(id) && host.starts_with('/');
    let mut columns = match cells {
        [_group, id, host, ..] if is_member(id, host) => vec![Column::Group],
        [id, host, ..] if is_member(id, host) => Vec::new(),
        _ => return None,
    };
    columns.extend([
        Column::Member,
        Column::Host,
        Column::Client,
        Column::PartitionCount,
        Column::Assignment,
    ]);
    Some(columns)
}

impl Header {
    /// Parses a table header; `None` if `line` is not one.
    pub fn read(line: &str) -> Option<Header> {
        let separator = separator_of(line);
        let mut cells = separator.split(line);
        // “COORDINATOR (ID)” is the name of one column.
        cells.retain(|cell| *cell != "(ID)");
        if is_prose(&cells, separator) || cells.len() > MAX_COLUMNS {
            return None;
        }

        let identify = |cell| column(cell).or(truncated_column(cell)).unwrap_or(Column::Other);
        let columns: Vec<_> =
            cells.iter().map(|cell| (identify(cell), column_of(line, cell))).collect();
        let is_cut = cells
            .last()
            .is_some_and(|last| column(last).is_none() && truncated_column(last).is_some());
        let cut_at = if is_cut { Some(line.chars().count()) } else { None };
        Some(Header { listing: listing_with(&columns, &cells)?, columns, separator, cut_at })
    }

    /// Infers the header from a data row, for output whose header was removed by `grep`.
    pub fn guess(line: &str) -> Option<Header> {
        let separator =
            if line.contains('\t') { Separator::Byte(b'\t') } else { Separator::Spaces };
        let cells = separator.split(line);
        let (listing, columns) = match guess_offset_columns(&cells) {
            Some(columns) => (Listing::Offsets, columns),
            None => (Listing::Members, guess_member_columns(&cells)?),
        };
        let positions = cells.iter().map(|cell| column_of(line, cell));
        Some(Header {
            listing,
            columns: columns.into_iter().zip(positions).collect(),
            separator,
            cut_at: None,
        })
    }

    pub fn has(&self, wanted: Column) -> bool {
        self.columns.iter().any(|(column, _)| *column == wanted)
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
