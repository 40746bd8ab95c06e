//! Recognises a paste of `pg_stat_replication`, and gathers its rows into a `View`. The paste may
//! hold several results of the query, in any of psql's formats. `standby` parses each row.

use super::FIELDS;
use super::standby::{self, Standby};
use explainer::own_data::{Fit, Meaning, Text};
use parsers::cells::Separator;
use parsers::named_rows::{self, Table};
use std::collections::BTreeSet;

/// The table of fields begins with the view's columns, in their order.
const COLUMNS: usize = 20;
/// An expanded record has all its names within this many lines, even below a query.
const EXAMINED_LINES: usize = 60;
pub const NOT_THE_VIEW: &str = "No column such as replay_lag or sync_state was found. Paste what \
                                “SELECT * FROM pg_stat_replication” prints on the primary, with \
                                its header.";
const NO_REPLICA: &str = "No replica is connected to this server. Was the query run on the \
                          primary? If so, the replica’s log says why it does not stream: check \
                          its primary_conninfo, and pg_hba.conf.";

/// The columns that other views, such as `pg_stat_activity`, do not have.
fn own_columns() -> impl Iterator<Item = Meaning> {
    Meaning::all_in(FIELDS)
        .skip_while(|standby| standby.name() != "sent_lsn")
        .take_while(|standby| standby.name() != "reply_time")
}

/// How sure it is that a text is the view. That is certain if it names two of the view's columns,
/// of which at least one occurs in no other view, or if it has a complete row without a header.
pub fn fit(text: &str) -> Fit {
    let first_lines: Vec<_> = text.lines().take(EXAMINED_LINES).collect();
    let head = first_lines.join("\n").to_lowercase();
    let words: BTreeSet<_> =
        head.split(|sign: char| !sign.is_alphanumeric() && sign != '_').collect();
    let found = |names: &[&str]| names.iter().filter(|name| words.contains(*name)).count();
    let own =
        own_columns().filter(|column| column.names().any(|name| words.contains(name))).count();
    let is_row =
        |line| Separator::SIGNS.iter().any(|sign| implied_header(&sign.split(line)).is_some());
    let has_header = own > 0 && own + found(&["application_name", "client_addr"]) > 1;
    let is_view = has_header || head.lines().any(is_row);
    let has_heading = own_columns().any(|column| head.contains(&column.name().replace('_', " ")));
    let is_likely =
        own > 0 || has_heading || found(&["pg_stat_replication", "walreceiver", "catchup"]) > 0;
    Fit::Certain.only_if(is_view).max(Fit::Likely.only_if(is_likely))
}

/// The view's column names, if `values` are one of its complete rows. `psql -t` prints no header.
pub fn implied_header(values: &[&str]) -> Option<Vec<&'static str>> {
    let [.., sync_state, _]: [&str; COLUMNS] = values.try_into().ok()?;
    standby::role(sync_state)?;
    Some(Meaning::all_in(FIELDS).take(COLUMNS).map(|column| column.name()).collect())
}

fn is_view(table: &Table) -> bool {
    own_columns().any(|column| table.has(column.name()))
        || table.rows.iter().any(|row| row.is("state", "streaming") || row.is("state", "catchup"))
}

pub struct View {
    /// The standbys in the last result.
    pub standbys: Vec<Standby>,
    /// The standbys in the result before, if there is one.
    pub earlier: Vec<Standby>,
    pub has_backups: bool,
}

impl View {
    pub fn read(text: &Text, mut results: Vec<Table>) -> Result<View, String> {
        // In the expanded format, an empty result has no header.
        let is_empty = results.iter().any(|table| table.header.is_empty() && table.rows.is_empty());
        results.retain(is_view);
        let last = results.pop().ok_or(if is_empty { NO_REPLICA } else { NOT_THE_VIEW })?;
        let earlier =
            results.last().and_then(|table| standbys(text, table).ok()).unwrap_or_default();
        let standbys = standbys(text, &last)?;
        Ok(View { has_backups: standbys.len() < last.rows.len(), standbys, earlier })
    }
}

/// The standbys of one result. If a row cannot be read, the whole result is refused, because the
/// other rows alone would describe another cluster.
fn standbys(text: &Text, table: &Table) -> Result<Vec<Standby>, String> {
    if let Some(gap) = table.gaps.first() {
        return Err(format!(
            "Line {} shows that rows are missing or wrapped. Print the view with \\x or “psql \
             --csv”, and paste all of it.",
            gap.line
        ));
    }
    let pids: Vec<_> =
        table.rows.iter().filter_map(|row| row.cell("pid").text.parse::<u32>().ok()).collect();
    if pids.iter().collect::<BTreeSet<_>>().len() < pids.len() {
        return Err("A pid appears twice, so this is more than one result; paste only one.".into());
    }

    let rows = table.rows.iter().filter(|row| !row.is("state", "backup"));
    let mut all: Vec<_> = rows.map(|row| Standby::read(text, row)).collect::<Result<_, _>>()?;

    // The furthest position in any row is the best estimate of the primary's.
    let newest = all
        .iter()
        .filter_map(|standby| {
            standby.primary.max(standby.sent).max(standby.flushed).max(standby.replayed)
        })
        .max();
    let reply_cells: Vec<_> = all.iter().map(|standby| standby.row.cell("reply_time")).collect();
    let replies = named_rows::times_ms(text, &reply_cells);
    let naming = naming_column(&all);

    for ((standby, reply_ms), number) in all.iter_mut().zip(replies).zip(1..) {
        // A logical subscriber applies changes before it flushes them.
        let oldest = [standby.sent, standby.flushed, standby.replayed].into_iter().flatten().min();
        standby.backlog_bytes = newest.zip(oldest).map(|(newest, oldest)| newest - oldest);
        standby.unsent_bytes = newest.zip(standby.sent).map(|(newest, sent)| newest - sent);
        standby.reply_ms = reply_ms;
        standby.is_named = naming.is_some();
        standby.name = naming
            .map_or_else(|| format!("replica {number}"), |column| standby.row.cell(column).brief());
    }
    if all.is_empty() { Err(NO_REPLICA.into()) } else { Ok(all) }
}

/// The first column whose values tell all standbys apart. Unless somebody has named them, they all
/// have the application name “walreceiver”.
fn naming_column(standbys: &[Standby]) -> Option<&'static str> {
    ["application_name", "client_hostname", "client_addr"].into_iter().find(|column| {
        let names: BTreeSet<_> =
            standbys.iter().filter_map(|standby| Some(standby.row.get(column)?.brief())).collect();
        names.len() == standbys.len()
    })
}
