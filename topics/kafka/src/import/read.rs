//! Parses the output of Kafka's tools, line by line. A paste may have several commands, tables and
//! messages in any order:
//!
//! ```text
//! $ kafka-consumer-groups.sh --describe --group shop
//! Warning: Consumer group 'shop' is rebalancing.
//! GROUP  TOPIC   PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID
//! shop   orders  0          48210           48231           21   -            -     -
//! Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2
//! ```
//!
//! Whatever is understood is *marked* in the paste with the name of its field, so that the page can
//! explain it. A line that should be a row but cannot be read is rejected with a reason.

use super::columns::{Column, Header, Listing, column, number};
use super::described::{DescribedMember, GroupState, before_uuid, is_complete_id};
use super::facts::{Member, Partition, Snapshot};
use super::other_text;
use super::row::Row;
use super::topics::{self, Cluster};
use super::values::{self, group_in_command, limited};
use super::wrapped::{Joined, Table};
use explainer::own_data::{Line, Located, Span, Text};
use link::shorten;
use std::collections::BTreeMap;

/// The longest rows list all partitions of a member.
pub const MAX_LINE_BYTES: usize = 64 << 10;
/// A shorter command has not filled a terminal.
const MIN_COMMAND_WIDTH: usize = 59;
/// At most this many members with one id are told apart.
const MAX_SHARING_ID: usize = 500;

#[derive(Default)]
pub struct Output {
    pub tables: Vec<Snapshot>,
    pub cluster: Cluster,
    /// Where the paste has error messages.
    pub errors: Vec<Span>,
    /// The numbers of the lines that could not be read, each with the reason.
    pub rejected: Vec<(u32, String)>,
}

#[derive(Default)]
struct Parser {
    output: Output,
    /// The table whose header came last, while its rows may go on.
    table: Option<Table>,
    /// Whether a row has been read since the last header, message or line of a summary.
    has_rows: bool,
    /// For rows without a group, from a command or from the summary of `rpk`.
    group: Option<String>,
    /// The last line that was read as the rest of an earlier one.
    joined_until: u32,
    /// The hosts and client ids that were seen with each group and member id.
    identities: BTreeMap<(Option<String>, String), Vec<[String; 2]>>,
}

pub fn parse(text: &Text) -> Output {
    let mut parser = Parser::default();
    let mut commands = text.commands.iter().peekable();
    for line in text.lines() {
        if let Some((_, command)) = commands.next_if(|(number, _)| *number == line.number) {
            parser.command(line.with_text(command));
        } else if line.number > parser.joined_until
            && let Err(why) = parser.line(line.with_text(line.text.trim_end()))
        {
            parser.output.rejected.push((line.number, why));
        }
    }
    parser.output.cluster.has_bad_lines = !parser.output.rejected.is_empty();
    parser.output
}

impl Parser {
    fn line(&mut self, line: Line) -> Result<(), String> {
        if line.text.len() > MAX_LINE_BYTES {
            return Err("a line of a table was expected, not one of more than 64 KB".into());
        }
        if !line.text.contains(char::is_alphanumeric) {
            line.skip("a border");
        } else if let Some(pairs) = topics::client_pairs(line.text) {
            self.output.cluster.add_of_client(line, &pairs)?;
            if let Some((_, error)) = line.text.split_once("Broker: ") {
                self.output.errors.push(line.mark(error, "ERROR"));
            }
        } else if let Some(joined) = topics::line_at(line) {
            self.consume(&joined);
            self.table = None;
            self.output.cluster.add(&joined)?;
        } else if let Some((name, said)) = other_text::about_group(line.text) {
            self.message(line, name, said)?;
        } else if let Some((table, heading)) = Table::at(line) {
            self.consume(&heading);
            self.begin_table(table, &heading, line.paste);
        } else if other_text::is_command(line.text) {
            line.skip("a command");
            self.command(line);
        } else if let Some((field, value)) = self.summary_pair(line) {
            self.summary(line, field, value)?;
        } else {
            self.row_or_other(line)?;
        }
        Ok(())
    }

    /// Skips the further lines of a wrapped line.
    fn consume(&mut self, joined: &Joined) {
        self.joined_until = joined.fragments.last().map_or(0, |(_, line)| line.number);
    }

    fn begin_table(&mut self, table: Table, heading: &Joined, text: &Text) {
        for name in table.header.separator.split(&heading.text) {
            let column = if name == "(ID)" { Some(Column::Coordinator) } else { column(name) };
            for at in heading.spans(name) {
                text.mark_heading(at, column.map_or("", Column::field));
            }
        }
        self.table = Some(table);
        self.has_rows = false;
    }

    /// Notes the group that a command names. The command may be wrapped into the next line.
    fn command(&mut self, line: Line) {
        let next = line.paste.line(line.number + 1).map_or("", |next| next.text.trim_end());
        let is_one_word = !next.trim().contains([' ', '\t', ',']);
        let is_wrapped =
            line.text.len() >= MIN_COMMAND_WIDTH && (next.contains("--") || is_one_word);

        let mut command = line.text.to_string();
        if command.ends_with("--group") {
            // The space at the end of the line has been trimmed.
            command.push(' ');
        }
        if is_wrapped {
            command.push_str(next);
        }
        if let Some(group) = group_in_command(&command) {
            self.group = Some(group.into());
        }
        self.table = None;
    }

    /// Handles a sentence such as “Consumer group 'shop' is rebalancing”. `said` follows the name.
    fn message(&mut self, line: Line, name: &str, said: &str) -> Result<(), String> {
        if said.contains("does not exist") {
            return Err(format!("Kafka says that there is no group “{}”", shorten(name)));
        }
        let is_empty = said.contains("no active members");
        let value = if is_empty { GroupState::Empty } else { GroupState::PreparingRebalance };
        self.output.tables.push(Snapshot {
            group: Some(limited(name)?),
            is_named_by_warning: !is_empty,
            message: Some(Located { value, at: line.mark(line.text, "STATE") }),
            ..Snapshot::default()
        });
        self.has_rows = false;
        Ok(())
    }

    /// The field and the value of a line such as `STATE  Stable`, from the summary that `rpk group
    /// describe` prints above its table.
    fn summary_pair<'a>(&self, line: Line<'a>) -> Option<(&'static str, &'a str)> {
        let (key, value) =
            line.text.trim().split_once(char::is_whitespace).unwrap_or((line.text, ""));
        let is_pair =
            !key.contains(char::is_lowercase) && !value.trim().contains(char::is_whitespace);
        if !is_pair {
            return None;
        }

        let field = line.paste.field(key)?.name();
        let begins_summary = field == "GROUP" && !value.is_empty();
        let is_in_summary = self.group.is_some() && self.table.is_none() && field != "ERROR";
        if begins_summary || is_in_summary { Some((field, value.trim())) } else { None }
    }

    fn summary(&mut self, line: Line, field: &str, value: &str) -> Result<(), String> {
        line.mark(line.text, field);
        if field == "GROUP" {
            self.group = Some(limited(value)?);
            self.table = None;
        }
        self.has_rows = false;
        let column = column(field).unwrap_or(Column::Other);
        let snapshot = self.snapshot(self.group.clone(), Fact::Continues);
        values::set(snapshot, column, value, line.span(value))
    }

    /// Reads a line as a row of the current table, as the first row of a table without a header, or
    /// as an error message. Any other line is ignored, unless it looks like a broken row.
    fn row_or_other(&mut self, line: Line) -> Result<(), String> {
        let mut misfit = None;
        if let Some(mut table) = self.table.take() {
            let result = self.row(&mut table, line);
            self.table = Some(table);
            match result {
                Ok(()) => return Ok(()),
                Err(why) => misfit = Some(why),
            }
        }

        if let Some(mut guessed) = Table::without_header(line) {
            // Under another header, only a complete row is believed.
            let is_complete = guessed.header.has(Column::Group) && guessed.header.has(Column::Host);
            if self.table.is_none() || is_complete {
                let result = self.row(&mut guessed, line);
                self.table.get_or_insert(guessed);
                return result;
            }
        }

        if other_text::is_error(line.text) {
            self.output.errors.push(line.mark(line.text, "ERROR"));
            return Ok(());
        }
        match misfit {
            Some(why) if looks_like_row(line.text) => Err(why),
            _ => Ok(()),
        }
    }

    fn row(&mut self, table: &mut Table, line: Line) -> Result<(), String> {
        let joined = table.row_at(line);
        let header = &table.header;
        // Wrapping destroys the alignment of the columns, so a wrapped row is first read by words.
        let is_wrapped = joined.fragments.len() > 1;
        let by_words = if is_wrapped { header.exact_row(&joined.text) } else { None };
        let row = match by_words {
            Some(row) => row,
            None => header.row(&joined.text)?,
        };

        self.consume(&joined);
        if matches!(header.listing, Listing::Offsets | Listing::Members | Listing::State) {
            self.add_row(header, &row, &joined)?;
        }
        Ok(())
    }

    fn add_row(&mut self, header: &Header, row: &Row, joined: &Joined) -> Result<(), String> {
        let group = row.get(Column::Group).or(self.group.as_deref()).map(limited).transpose()?;
        let mut partition = values::partition(header, row)?;
        let mut member = values::member(header, row, joined)?;

        let mut shared_id = None;
        if let Some(member) = &mut member {
            let index = self.identity_index(group.clone(), &member.described);
            if index > 0 {
                append_number(member, index + 1)?;
                if let Some(partition) = &mut partition {
                    partition.reader = Some(member.described.id.clone());
                }
                shared_id = Some(member.at);
            }
        }

        let cells: Vec<_> = row
            .fields
            .iter()
            .map(|(column, field)| (*column, joined.mark(field, column.field())))
            .collect();
        if let Some(error) = row.get(Column::Error) {
            self.output.errors.push(joined.span(error));
        }

        // A partition that the table has already begins another run of the tool.
        let key = partition.as_ref().map(|partition| (partition.topic.clone(), partition.number));
        let is_repeated = match (self.output.tables.last(), &key) {
            (Some(table), Some(key)) => table.partitions.contains_key(key),
            _ => false,
        };
        let fact = if is_repeated || header.listing == Listing::State {
            Fact::BeginsTable
        } else {
            Fact::Continues
        };
        let snapshot = self.snapshot(group, fact);

        snapshot.shared_id = snapshot.shared_id.or(shared_id);
        snapshot.listing = Some(header.listing);
        for ((column, value), (_, at)) in row.fields.iter().zip(&cells) {
            values::set(snapshot, *column, value, *at)?;
        }
        if let Some(member) = member {
            snapshot.has_cut_ids |= row.ends_in_cut_id();
            snapshot.add_member(&member);
            let assignment = row.get(Column::Assignment).unwrap_or_default();
            values::assign(snapshot, joined, assignment, &member)?;
        }
        if let (Some(key), Some(partition)) = (key, partition) {
            snapshot.partitions.insert(key, Partition { cells, ..partition });
        }
        self.has_rows = true;
        Ok(())
    }

    /// Which of the members with this id it is, from 0. Ids that the user has masked can be equal,
    /// so members are told apart by their hosts and client ids.
    fn identity_index(&mut self, group: Option<String>, member: &DescribedMember) -> usize {
        // A remark may follow the client id, and a line may be cut off after a complete id.
        let first_word = |text: &String| text.split(' ').next().unwrap_or_default().to_string();
        let identity = [&member.host, &member.client].map(first_word);
        let is_cut = |fragment: &str, whole: &str| {
            fragment.is_empty() || (whole.starts_with(fragment) && is_complete_id(&member.id))
        };
        let agrees = |other: &[String; 2]| {
            identity.iter().zip(other).all(|(a, b)| a == b || is_cut(a, b) || is_cut(b, a))
        };

        let known = self.identities.entry((group, member.id.clone())).or_default();
        if let Some(index) = known.iter().position(agrees) {
            return index;
        }
        known.truncate(MAX_SHARING_ID - 1);
        known.push(identity);
        known.len() - 1
    }

    /// The current table, or a new one if the next fact cannot belong to it.
    fn snapshot(&mut self, group: Option<String>, fact: Fact) -> &mut Snapshot {
        let tables = &mut self.output.tables;
        let can_continue = tables.last().is_some_and(|table| {
            // A table without a listing so far has only the lines above its header.
            let is_open = table.listing.is_none() || (self.has_rows && fact == Fact::Continues);
            is_open && (group.is_none() || table.group == group)
        });
        if !can_continue {
            tables.push(Snapshot {
                group: group.clone(),
                shares_header: self.has_rows,
                ..Snapshot::default()
            });
        }

        let last = tables.len() - 1;
        if group.is_some() {
            tables[last].is_named_by_warning = false;
        }
        &mut tables[last]
    }
}

/// Whether a fact can belong to a table that has rows already.
#[derive(Clone, Copy, PartialEq)]
enum Fact {
    Continues,
    BeginsTable,
}

/// Whether a line has two numbers in a row, a member id, or padding between columns.
fn looks_like_row(line: &str) -> bool {
    let words: Vec<_> =
        line.split([' ', '\t', ',', ';', '|']).filter(|word| !word.is_empty()).collect();
    words.windows(2).any(|pair| pair.iter().all(|word| number(word).is_some()))
        || words.iter().any(|word| before_uuid(word).is_some())
        || line.trim().contains("   ")
}

/// Tells a member apart from others with the same id, by a suffix such as `#2`.
fn append_number(member: &mut Member, number: usize) -> Result<(), String> {
    let described = &mut member.described;
    described.id = limited(&format!("{}#{number}", described.id))?;
    // The simulation names a member by its client id, and a link has no hosts to tell equal ones
    // apart.
    if !described.client.is_empty() {
        described.client = limited(&format!("{}#{number}", described.client))?;
    }
    Ok(())
}
