//! Parses one row of `pg_stat_replication`, which describes one standby (PostgreSQL 15 manual,
//! section 28.2.4). Any of the columns may be missing.
//!
//! ```text
//! application_name | state     | sent_lsn | replay_lsn | replay_lag     | sync_state
//! reports          | streaming | 0/6176C8 | 0/617000   | 00:00:00.45000 | async
//! ```

use super::interval;
use explainer::own_data::Text;
use parsers::named_rows::{Cell, Row};
use quantity::{Notation, Unit};
use sim::Micros;

/// The values of `sync_state`.
#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    Async,
    /// Becomes synchronous if a synchronous standby fails.
    Potential,
    Sync,
    Quorum,
}

pub fn role(text: &str) -> Option<Role> {
    let all = [
        ("async", Role::Async),
        ("potential", Role::Potential),
        ("sync", Role::Sync),
        ("quorum", Role::Quorum),
    ];
    all.into_iter().find(|(word, _)| text.eq_ignore_ascii_case(word)).map(|(_, role)| role)
}

#[derive(Default)]
pub struct Standby {
    pub name: String,
    /// Whether a name or an address tells it from the others.
    pub is_named: bool,
    pub role: Option<Role>,
    /// Each lag runs from the primary's flush until the primary hears of that stage, so it includes
    /// those before it.
    pub write_lag: Option<Micros>,
    pub flush_lag: Option<Micros>,
    pub replay_lag: Option<Micros>,
    /// Positions in the log. A query may have added the primary's position.
    pub primary: Option<u64>,
    pub sent: Option<u64>,
    pub flushed: Option<u64>,
    pub replayed: Option<u64>,
    /// How far it is behind the newest position in any row, and how much of that has not been sent.
    pub backlog_bytes: Option<u64>,
    pub unsent_bytes: Option<u64>,
    /// The column `replay_lsn` is there, but empty.
    pub reports_no_replay: bool,
    pub reply_ms: Option<u64>,
    /// The query's own columns, and lags that are not times.
    pub computed: Vec<Cell>,
    pub row: Row,
}

/// Reads a column, if the row has a value in it. `form` describes what is expected, for the error
/// message.
fn parsed<T>(
    row: &Row,
    column: &'static str,
    form: &str,
    read: fn(&str) -> Option<T>,
) -> Result<Option<T>, String> {
    let why = |cell: &Cell| {
        format!("Line {}: {column} is “{}”, but {form} was expected.", cell.at.line, cell.brief())
    };
    row.get(column).map(|cell| read(&cell.text).ok_or_else(|| why(cell))).transpose()
}

/// A position in the log, such as `0/6176C8`, in bytes. `0/0` stands for none.
fn position(text: &str) -> Option<u64> {
    let (high, low) = text.split_once('/')?;
    let half = |text| u32::from_str_radix(text, 16).ok().map(u64::from);
    Some((half(high)? << 32) | half(low)?).filter(|position| *position > 0)
}

/// A bare number or a size, such as `1704` or `16 kB`.
pub fn amount(text: &str) -> Option<f64> {
    let units = [
        ("B bytes", Unit::BYTE),
        ("kB", Unit::KIBIBYTE),
        ("MB", Unit::MEBIBYTE),
        ("GB", Unit::GIBIBYTE),
        ("TB", Unit::TEBIBYTE),
    ];
    Notation::strict(&units).value(text, Unit::BYTE)
}

impl Standby {
    pub fn read(text: &Text, row: &Row) -> Result<Standby, String> {
        let is_null = |column| row.has(column) && row.get(column).is_none();
        if is_null("state") || is_null("sync_state") {
            return Err("PostgreSQL has hidden the state of the replicas. Run the query as a \
                        member of pg_monitor."
                .into());
        }

        // Some queries put a size in bytes under the name of a lag column. That is no time, and no
        // error.
        let lag = |column| match row.read(column, amount) {
            Some(_) => Ok(None),
            None => parsed(row, column, "a time such as 00:00:00.0015", interval::read),
        };
        let position_in = |column| position(&row.cell(column).text);
        let mut standby = Standby {
            role: parsed(row, "sync_state", "async, potential, sync or quorum", role)?,
            write_lag: lag("write_lag")?,
            flush_lag: lag("flush_lag")?,

            replay_lag: lag("replay_lag")?,
            sent: position_in("sent_lsn"),
            flushed: position_in("flush_lsn").or(position_in("write_lsn")),
            replayed: position_in("replay_lsn"),
            reports_no_replay: is_null("replay_lsn"),
            row: row.clone(),
            ..Standby::default()
        };
        if standby.reports_no_replay {
            // pg_receivewal replays nothing, so its replay lag grows for as long as it runs.
            standby.replay_lag = None;
        }
        for cell in &row.cells {
            standby.read_custom_column(text, cell);
        }
        Ok(standby)
    }

    /// The cells that must agree for rows of two results to be the same standby. Their order can
    /// change.
    pub fn identity(&self) -> [&str; 4] {
        let [name, host, address, pid] =
            ["application_name", "client_hostname", "client_addr", "pid"]
                .map(|column| &*self.row.cell(column).text);
        [name, host, address, if self.is_named { "" } else { pid }]
    }

    /// Recognises a column that the user's query has added or renamed, by its name and its value.
    fn read_custom_column(&mut self, text: &Text, cell: &Cell) {
        let column = cell.column.trim_matches(['#', '*', '`', ' ']).to_lowercase();
        let is_about_primary =
            ["current", "primary", "master"].iter().any(|word| column.contains(word));
        let is_lag_in_bytes = column.ends_with("_lag") && amount(&cell.text).is_some();

        if is_about_primary && position(&cell.text).is_some() {
            self.primary = position(&cell.text);
            text.mark_at(cell.at, "pg_current_wal_lsn");
        } else if self.role.is_none() && !column.contains("name") && role(&cell.text).is_some() {
            self.role = role(&cell.text);
            text.mark_at(cell.at, "sync_state");
        } else if text.field(&column).is_none() || column == "lag" || is_lag_in_bytes {
            self.computed.push(cell.clone());
        }
    }
}
