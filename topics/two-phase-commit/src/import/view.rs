//! Reads the rows of `pg_prepared_xacts`, from one or several pasted query results. A *gid* is the
//! name that the coordinator has given a prepared transaction.

use explainer::own_data::{Span, Text};
use parsers::named_rows::{self, Cell, Table};

const COLUMNS: [&str; 5] = ["transaction", "gid", "prepared", "owner", "database"];
const NOT_THE_VIEW: &str = "No rows with a gid and a time were found: paste what “SELECT * FROM \
                            pg_prepared_xacts” prints, with its header.";
const FILTERED: &str =
    "No row passes this query’s WHERE, but others may exist: run it without the condition.";

pub struct Transaction {
    pub gid: Cell,
    pub prepared: Cell,
    /// The number and the database, which tell equal or masked gids apart. A missing column is
    /// empty.
    identity: [String; 2],
    pub time_ms: u64,
}

pub struct View {
    /// The transactions in all results, the oldest first.
    pub transactions: Vec<Transaction>,
    pub results: Vec<Table>,
    /// Where rows are missing or unreadable.
    pub gaps: Vec<Span>,
}

impl View {
    pub fn read(text: &Text) -> Result<View, String> {
        let mut results = named_rows::tables(text, implied_header);
        results.retain(|table| table.has("gid"));
        let rows: Vec<_> = results.iter().flat_map(|table| &table.rows).collect();
        let times = named_rows::times_ms(
            text,
            &rows.iter().map(|row| row.cell("prepared")).collect::<Vec<_>>(),
        );
        let mut gaps: Vec<_> = results.iter().flat_map(|table| table.gaps.clone()).collect();
        let mut transactions = Vec::new();
        for (row, time_ms) in rows.into_iter().zip(times) {
            let [gid, prepared] = ["gid", "prepared"].map(|column| row.cell(column).clone());
            let identity = ["transaction", "database"].map(|column| row.cell(column).text.clone());
            match time_ms {
                Some(time_ms) => {
                    transactions.push(Transaction { gid, prepared, identity, time_ms })
                }
                None => gaps.push(Span::whole_line(row.line())),
            }
        }

        // Several results may list the same transaction.
        transactions.sort_by_key(|row| (row.time_ms, row.gid.text.clone(), row.identity.clone()));
        transactions.dedup_by(|later, earlier| {
            let mut columns = later.identity.iter().zip(&earlier.identity);
            let agree = columns.all(|(a, b)| a == b || a.is_empty() || b.is_empty());
            agree && later.time_ms == earlier.time_ms && later.gid.text == earlier.gid.text
        });

        match transactions[..] {
            [] if results.is_empty() || !gaps.is_empty() => Err(NOT_THE_VIEW.into()),
            [] if has_condition(text) => Err(FILTERED.into()),
            _ => Ok(View { transactions, results, gaps }),
        }
    }
}

/// `psql -t` prints no header.
fn implied_header(values: &[&str]) -> Option<Vec<&'static str>> {
    let [transaction, _, prepared, _, _] = values else { return None };
    (transaction.parse::<u32>().is_ok() && prepared.contains(':')).then(|| COLUMNS.into())
}

/// Whether the pasted query has a `WHERE`.
fn has_condition(text: &Text) -> bool {
    let parts = text.commands.iter().map(|(_, command)| command.as_str()).chain([text.as_str()]);
    parts
        .flat_map(|part| part.split([' ', '\t', '\n', '(']))
        .any(|word| word.eq_ignore_ascii_case("where"))
}
