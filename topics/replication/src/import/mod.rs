//! Reads what a user pastes about their own PostgreSQL cluster: the view `pg_stat_replication`, the
//! output of `patronictl list`, or both. The result is a list of findings, and the settings of a
//! run with the same replicas.
//!
//! `view` and `standby` parse the view, and `rules` judges it. `patroni` does both for the list,
//! and `setup` derives the settings.

mod interval;
mod patroni;
mod rules;
mod setup;
mod standby;
mod view;

use explainer::own_data::{Fit, Import, Imported, InputMode, Reading, Text, judge};
use explainer::words::count;
use parsers::named_rows;
use standby::Standby;
use view::View;

/// The columns that may occur in a paste, with an explanation of each.
const FIELDS: &str = include_str!("fields.tsv");

pub const IMPORTS: &[Import] = &[Import {
    key: "replicas",
    kind: "replicas",
    title: "pg_stat_replication",
    hint: "What “SELECT * FROM pg_stat_replication” prints on a PostgreSQL primary: as a table, \
           expanded (\\x), as CSV or as JSON, with any of its columns, up to 256 KB. \
           “patronictl list” works, too. The run shows up to 4 replicas.",
    example: concat!(
        " application_name |   state   |    write_lag    |    flush_lag    |   replay_lag    | sync_state\n",
        "------------------+-----------+-----------------+-----------------+-----------------+------------\n",
        " standby          | streaming | 00:00:00.020400 | 00:00:00.028100 | 00:00:00.033000 | sync\n",
        " reports          | streaming | 00:00:00.021000 | 00:00:00.029500 | 00:00:00.450000 | async\n",
        "(2 rows)\n",
    ),
    fit: |text| Fit::Certain.only_if(patroni::is_list(text)).max(view::fit(text)),
    fields: FIELDS,
    input_mode: InputMode::Whole,
    most_bytes: 256 << 10,
    read,
}];

fn read(text: &Text) -> Result<Reading, String> {
    // Only Patroni's lists have a column "Member". Other tables are results of a query.
    let tables = named_rows::tables(text, view::implied_header);
    let (lists, results) = tables.into_iter().partition(|table| table.has("Member"));
    let cluster = patroni::Cluster::read(text, lists)?;
    let is_patroni = cluster.is_some();

    let (findings, standbys) = match (cluster, View::read(text, results)) {
        (None, Err(why)) => return Err(why),
        (None, Ok(view)) => (judge(&view, rules::RULES), view.standbys),
        (Some(cluster), Ok(view)) => {
            ([judge(&cluster, patroni::RULES), judge(&view, rules::RULES)].concat(), view.standbys)
        }
        (Some(mut cluster), Err(why)) => {
            cluster.why_no_view = Some(why);
            (judge(&cluster, patroni::RULES), cluster.standbys())
        }
    };
    let settings = if standbys.is_empty() { Vec::new() } else { setup::settings(&standbys) };
    let summary = count(standbys.len(), "replica");
    let imported = Imported::new("Your PostgreSQL cluster", summary, findings)
        .checked_for(checkable_faults(&standbys, is_patroni))
        .with_totals(&["Replica", "Backlog"], backlog_rows(&standbys));
    Ok(Reading::Done(imported.playing((), settings)))
}

/// The faults that this paste has enough columns to reveal.
fn checkable_faults(standbys: &[Standby], is_patroni: bool) -> Vec<&'static str> {
    let shows_state = |standby: &Standby| standby.row.has("state");
    let shows_lag = |standby: &Standby| {
        let has_times = standby.replay_lag.is_some() || standby.flush_lag.is_some();
        let has_positions = standby.sent.is_some() && standby.replayed.is_some();
        has_times || has_positions
    };

    let mut faults = Vec::new();
    if is_patroni {
        faults.push("a missing leader");
    }
    if is_patroni || standbys.iter().any(shows_state) {
        faults.push("replicas that do not stream");
    }
    if is_patroni || standbys.iter().any(shows_lag) {
        faults.push("replicas that lag");
    }
    faults
}

/// A table of each replica's name and backlog, the largest first.
fn backlog_rows(standbys: &[Standby]) -> Vec<Vec<String>> {
    let mut backlogs: Vec<_> = standbys
        .iter()
        .filter_map(|standby| Some((standby.backlog_bytes?, &standby.name)))
        .collect();
    backlogs.sort_by_key(|(bytes, _)| std::cmp::Reverse(*bytes));
    backlogs.into_iter().map(|(bytes, name)| vec![name.clone(), rules::size(bytes)]).collect()
}
