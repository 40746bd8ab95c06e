//! Reads PostgreSQL's view `pg_stat_replication` or `patronictl list`, and sets up a run with the
//! same replicas.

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

const FIELDS: &str = include_str!("fields.tsv");

pub const IMPORTS: &[Import] = &[Import {
    key: "replicas",
    kind: "replicas",
    title: "pg_stat_replication",
    hint: "What “SELECT * FROM pg_stat_replication” prints on a PostgreSQL primary: as a table, expanded (\\x), as CSV or as JSON, with any of its columns, up to 256 KB. “patronictl list” works, too. The run shows up to 4 replicas.",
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
    let (lists, results) =
        named_rows::tables(text, view::implied_header).into_iter().partition(|it| it.has("Member"));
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
    let has = |fact: fn(&Standby) -> bool| is_patroni || standbys.iter().any(fact);
    let checks = [
        ("a missing leader", is_patroni),
        ("replicas that do not stream", has(|it| it.row.has("state"))),
        (
            "replicas that lag",
            has(|it| {
                it.replay_lag.or(it.flush_lag).is_some() || it.sent.and(it.replayed).is_some()
            }),
        ),
    ];
    let mut backlogs: Vec<_> =
        standbys.iter().filter_map(|it| Some((it.backlog_bytes?, &it.name))).collect();
    backlogs.sort_by_key(|(bytes, _)| std::cmp::Reverse(*bytes));
    let rows = backlogs.into_iter().map(|(bytes, name)| vec![name.clone(), rules::size(bytes)]);
    let imported =
        Imported::new("Your PostgreSQL cluster", count(standbys.len(), "replica"), findings)
            .checked_for(
                checks.into_iter().filter(|(_, has_facts)| *has_facts).map(|(fault, _)| fault),
            )
            .with_totals(&["Replica", "Backlog"], rows.collect());
    Ok(Reading::Done(imported.playing((), settings)))
}
