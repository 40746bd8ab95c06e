//! Reads PostgreSQL's view `pg_prepared_xacts`, and finds transactions that nobody ends.

mod rules;
mod view;

use crate::model::{Doubt, Point, Variant};
use crate::settings::Setting;
use explainer::own_data::{Fit, Import, Imported, InputMode, Reading, Text, judge};
use explainer::settings::Choice;
use explainer::words::count;
use view::View;

const EXAMINED_LINES: usize = 40;

pub const IMPORTS: &[Import] = &[Import {
    key: "prepared",
    kind: "prepared",
    title: "pg_prepared_xacts",
    hint: "What “SELECT * FROM pg_prepared_xacts” prints in PostgreSQL: as a table, expanded \
           (\\x), as CSV or as JSON, up to 1 MB.",
    example: concat!(
        " transaction |    gid     |           prepared            | owner | database\n",
        "-------------+------------+-------------------------------+-------+----------\n",
        "         725 | order-1041 | 2026-03-02 09:14:07.256857+00 | app   | shop\n",
        "       90412 | order-8377 | 2026-03-05 16:40:52.718041+00 | app   | shop\n",
        "(2 rows)\n",
    ),
    fit,
    fields: include_str!("fields.tsv"),
    input_mode: InputMode::Whole,
    most_bytes: 1 << 20,
    read,
}];

fn fit(text: &str) -> Fit {
    let cells =
        text.lines().take(EXAMINED_LINES).flat_map(|line| line.split(['|', '│', ',', ';', '\t']));
    let cells: Vec<_> = cells.map(|cell| cell.trim().trim_matches('"')).collect();
    let has = |name: &str| cells.iter().any(|cell| cell.eq_ignore_ascii_case(name));
    if has("gid") && has("prepared") {
        Fit::Certain
    } else {
        Fit::Likely.only_if(text.contains("pg_prepared_xacts"))
    }
}

fn read(text: &Text) -> Result<Reading, String> {
    let view = View::read(text)?;
    let summary = count(view.transactions.len(), "transaction");
    let imported = Imported::new("Your prepared transactions", summary, judge(&view, rules::RULES))
        .checked_for(["prepared transactions that hold locks", "missing rows"]);
    let settings = if view.transactions.is_empty() { Vec::new() } else { orphan_settings() };
    Ok(Reading::Done(imported.playing((), settings)))
}

/// The settings of a run that leaves an orphan.
fn orphan_settings() -> Vec<(&'static str, String)> {
    vec![
        (Setting::Variant.key(), Variant::TwoPhase.word().into()),
        (Setting::Crash.key(), Point::ToldOne.word().into()),
        (Setting::Doubt.key(), Doubt::AskCoordinator.word().into()),
        (Setting::LastRefuses.key(), "off".into()),
    ]
}
