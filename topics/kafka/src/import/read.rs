//! Parses the output of Kafka's tools, pasted in any order, and marks what it understands.

use super::columns::{Column, Header, Listing, column, number};
use super::described::{DescribedMember, GroupState, before_uuid, is_complete_id};
use super::facts::{Partition, Snapshot};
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
    pub errors: Vec<Span>,
    pub rejected: Vec<(u32, String)>,
}

#[derive(Default)]
struct Parser {
    output: Output,
    table: Option<Table>,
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
        if let Some((_, command)) = commands.next_if(|command| command.0 == line.number) {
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
            self.output.errors.extend(
                line.text.split_once("Broker: ").map(|(_, error)| line.mark(error, "ERROR")),
            );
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

    fn consume(&mut self, joined: &Joined) {
        self.joined_until = joined.fragments.last().map_or(0, |fragment| fragment.1.number);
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

    fn command(&mut self, line: Line) {
        let next = line.paste.line(line.number + 1).map_or("", |next| next.text.trim_end());
        let goes_on = line.text.len() >= MIN_COMMAND_WIDTH
            && (next.contains("--") || !next.trim().contains([' ', '\t', ',']));
        let lost_space = if line.text.ends_with("--group") { " " } else { "" };
        let command = [line.text, lost_space, if goes_on { next } else { "" }].concat();
        self.group = group_in_command(&command).map(String::from).or(self.group.take());
        self.table = None;
    }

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

    /// A line of the summary that `rpk group describe` prints above its table.
    fn summary_pair<'a>(&self, line: Line<'a>) -> Option<(&'static str, &'a str)> {
        let (key, value) =
            line.text.trim().split_once(char::is_whitespace).unwrap_or((line.text, ""));
        let is_pair =
            !key.contains(char::is_lowercase) && !value.trim().contains(char::is_whitespace);
        let field = is_pair.then(|| line.paste.field(key))??.name();
        let is_in_summary = self.group.is_some() && self.table.is_none() && field != "ERROR";
        (is_in_summary || (field == "GROUP" && !value.is_empty())).then_some((field, value.trim()))
    }

    fn summary(&mut self, line: Line, field: &str, value: &str) -> Result<(), String> {
        line.mark(line.text, field);
        if field == "GROUP" {
            self.group = Some(limited(value)?);
            self.table = None;
        }
        self.has_rows = false;
        let column = column(field).unwrap_or(Column::Other);
        values::set(self.snapshot(self.group.clone(), false), column, value, line.span(value))
    }

    fn row_or_other(&mut self, line: Line) -> Result<(), String> {
        let mut misfit = None;
        let mut known = self.table.take();
        if let Some(table) = &mut known {
            misfit = self.row(table, line).err();
        }
        self.table = known;
        if self.table.is_some() && misfit.is_none() {
            return Ok(());
        }
        if let Some(mut table) = Table::without_header(line)
            && (self.table.is_none()
                || (table.header.has(Column::Group) && table.header.has(Column::Host)))
        {
            let result = self.row(&mut table, line);
            self.table.get_or_insert(table);
            return result;
        }
        if other_text::is_error(line.text) {
            self.output.errors.push(line.mark(line.text, "ERROR"));
            return Ok(());
        }
        let words: Vec<_> =
            line.text.split([' ', '\t', ',', ';', '|']).filter(|word| !word.is_empty()).collect();
        let looks_like_row =
            words.windows(2).any(|pair| pair.iter().all(|word| number(word).is_some()));
        misfit
            .filter(|_| {
                looks_like_row
                    || words.iter().any(|word| before_uuid(word).is_some())
                    || line.text.trim().contains("   ")
            })
            .map_or(Ok(()), Err)
    }

    fn row(&mut self, table: &mut Table, line: Line) -> Result<(), String> {
        let joined = table.row_at(line);
        let header = &table.header;
        // Wrapping destroys the alignment of the columns.
        let unaligned =
            (joined.fragments.len() > 1).then(|| header.exact_row(&joined.text)).flatten();
        let row = unaligned.map_or_else(|| header.row(&joined.text), Ok)?;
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
        if let Some(member) = &mut member
            && let index @ 1.. = self.identity_index(group.clone(), &member.described)
        {
            member.described.id = limited(&format!("{}#{}", member.described.id, index + 1))?;
            // The simulation names a member by its client id, and a link has no hosts to tell equal
            // ones apart.
            if !member.described.client.is_empty() {
                member.described.client =
                    limited(&format!("{}#{}", member.described.client, index + 1))?;
            }
            partition =
                partition.map(|it| Partition { reader: Some(member.described.id.clone()), ..it });
            shared_id = Some(member.at);
        }
        let cells: Vec<_> = row
            .fields
            .iter()
            .map(|(column, it)| (*column, joined.mark(it, column.field())))
            .collect();
        self.output.errors.extend(row.get(Column::Error).map(|error| joined.span(error)));
        let key = partition.as_ref().map(|it| (it.topic.clone(), it.number));
        let repeats = self
            .output
            .tables
            .last()
            .zip(key.as_ref())
            .is_some_and(|(it, key)| it.partitions.contains_key(key));
        let snapshot = self.snapshot(group, repeats || header.listing == Listing::State);
        snapshot.shared_id = snapshot.shared_id.or(shared_id);
        snapshot.listing = Some(header.listing);
        for ((column, value), (_, at)) in row.fields.iter().zip(&cells) {
            values::set(snapshot, *column, value, *at)?;
        }
        if let Some(member) = member {
            snapshot.has_cut_ids |= row.ends_in_cut_id();
            snapshot.add_member(&member);
            values::assign(
                snapshot,
                joined,
                row.get(Column::Assignment).unwrap_or_default(),
                &member,
            )?;
        }
        snapshot.partitions.extend(key.zip(partition.map(|it| Partition { cells, ..it })));
        self.has_rows = true;
        Ok(())
    }

    /// Which of the members with this id it is, from 0. Masked ids can be equal.
    fn identity_index(&mut self, group: Option<String>, member: &DescribedMember) -> usize {
        // A remark may follow the client id, and a line may be cut off after a complete id.
        let own = [&member.host, &member.client]
            .map(|it| it.split(' ').next().unwrap_or_default().to_string());
        let is_cut = |fragment: &str, whole: &str| {
            fragment.is_empty() || (whole.starts_with(fragment) && is_complete_id(&member.id))
        };
        let agrees = |other: &[String; 2]| {
            own.iter().zip(other).all(|(a, b)| a == b || is_cut(a, b) || is_cut(b, a))
        };
        let known = self.identities.entry((group, member.id.clone())).or_default();
        known.iter().position(agrees).unwrap_or_else(|| {
            known.truncate(MAX_SHARING_ID - 1);
            known.push(own);
            known.len() - 1
        })
    }

    /// The current table, or a new one if the next fact cannot belong to it.
    fn snapshot(&mut self, group: Option<String>, repeats: bool) -> &mut Snapshot {
        let tables = &mut self.output.tables;
        let is_open = |it: &Snapshot| it.listing.is_none() || (self.has_rows && !repeats);
        if !tables.last().is_some_and(|it| is_open(it) && (group.is_none() || it.group == group)) {
            tables.push(Snapshot {
                group: group.clone(),
                shares_header: self.has_rows,
                ..Snapshot::default()
            });
        }
        let last = tables.len() - 1;
        tables[last].is_named_by_warning &= group.is_none();
        &mut tables[last]
    }
}
