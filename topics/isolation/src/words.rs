//! Describes steps and their answers in English, for the picture, the event log and the editor.
//!
//! A *beat* is the moment at which a step is sent or answered, with its statement and outcome.

use crate::model::sql::{Datum, Expression, Operator, Query, Record, Verb, value_of};
use crate::model::{Answer, Failure, IfLocked, Mode, Target};
use crate::schedule::{Beat, Command, Names, Outcome, Run, letter, sql};
use explainer::words::count;

pub fn failure(failure: Failure) -> &'static str {
    match failure {
        Failure::ConcurrentUpdate | Failure::Dependencies => "serialization failure",
        Failure::Deadlock => "deadlock",
        Failure::LockTimeout => "lock timeout",
        Failure::NoWait => "lock not available",
        Failure::DuplicateKey => "duplicate key",
        Failure::OutOfRange => "out of range",
        Failure::Aborted => "already aborted",
    }
}

/// A sentence that explains why a statement has failed.
pub fn cause(beat: &Beat, failure: Failure) -> String {
    let session = letter(beat.session);
    match failure {
        Failure::ConcurrentUpdate => {
            format!("The row has changed since {session}’s snapshot, so {session} must retry.")
        }
        Failure::Dependencies => {
            format!("The missed writes could rule out every serial order, so {session} is aborted.")
        }
        Failure::Deadlock => {
            format!("The sessions wait for each other in a cycle. The database aborts {session}.")
        }
        Failure::LockTimeout => format!("{session} has waited too long for the lock."),
        Failure::NoWait => format!("The row is locked, and {session} has asked not to wait."),
        Failure::DuplicateKey => {
            format!("The key is already taken, so {session}’s row is refused.")
        }
        Failure::OutOfRange => {
            "The new value does not fit its column’s type or constraints.".into()
        }
        Failure::Aborted => format!("After an error, {session}’s transaction can only roll back."),
    }
}

/// The names and values in a line of a result. `*` gives the shown columns.
fn selected_columns(beat: &Beat, cells: &[Datum], names: &Names) -> Vec<(String, String)> {
    let schema = &names.schema;
    let output = beat.query().map_or(&[][..], |query| &query.output);
    if output.is_empty() {
        return names
            .shown
            .iter()
            .filter_map(|column| {
                Some((schema.name(*column).into(), cells.get(*column)?.to_string()))
            })
            .collect();
    }

    // The row's name already shows its key, so the key is left out unless it is all there is.
    let items =
        output.iter().zip(cells).filter(|(item, _)| output.len() == 1 || !schema.is_key(item));
    items.map(|(item, cell)| (sql(item, schema), cell.to_string())).collect()
}

fn comma_list(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    items.join(", ")
}

/// The values in a line of a result: `7`, or `(7, true)` if there are several.
fn values(beat: &Beat, cells: &[Datum], names: &Names) -> String {
    let values: Vec<_> =
        selected_columns(beat, cells, names).into_iter().map(|(_, value)| value).collect();
    if values.len() == 1 { values.concat() } else { format!("({})", values.join(", ")) }
}

/// One line of a result, such as “10 mugs” or “free = 1”.
fn result_line(beat: &Beat, (id, cells): &Record, names: &Names) -> String {
    // A “pair” table has only a key and one number, like the tables of the presets.
    let selects_whole_pair =
        names.schema.is_pair() && beat.query().is_some_and(|query| query.output.is_empty());
    let row = names.row(*id);
    let values = values(beat, cells, names);

    // The tables of the presets have wordings of their own.
    if selects_whole_pair {
        match names.table() {
            "jobs" | "bookings" => return row,
            "stock" if names.has_name(*id) => return format!("{values} {row}"),
            "doctors" if value_of(cells) == 1 => return row + " on call",
            _ => {}
        }
    }

    if beat.result.len() == 1 {
        let columns = selected_columns(beat, cells, names);
        comma_list(columns.iter().map(|(name, value)| format!("{name} = {value}")))
    } else if row == values {
        row
    } else {
        format!("{row} = {values}")
    }
}

/// What a step was answered. It is empty if there is nothing to say.
pub fn answer(beat: &Beat, names: &Names) -> String {
    match &beat.outcome {
        Outcome::Skipped => "not sent".into(),
        Outcome::Waits => "waits".into(),
        Outcome::Answered(Answer::Rows(_)) if beat.result.is_empty() => "sees no row".into(),
        Outcome::Answered(_) if !beat.result.is_empty() => {
            let lines = beat.result.iter().map(|line| result_line(beat, line, names));
            format!("sees {}", comma_list(lines))
        }
        Outcome::Answered(Answer::Changed { changed, matched }) if changed != matched => {
            format!("{} matched, {changed} changed", count(*matched as usize, "row"))
        }
        Outcome::Answered(Answer::Changed { changed, .. }) => {
            count(*changed as usize, "row") + " changed"
        }
        Outcome::Answered(Answer::Failed(why)) => format!("error: {}", failure(*why)),
        Outcome::Answered(_) if beat.transaction.is_none() => "no open transaction".into(),
        Outcome::Answered(Answer::RolledBack) if beat.statement == Some(Command::Commit) => {
            "rolled back".into()
        }
        Outcome::Answered(_) => String::new(),
    }
}

/// The answer in a word or two.
pub fn short_answer(beat: &Beat, names: &Names) -> String {
    if beat.read().is_some() {
        return short_result(beat, names);
    }
    if let Some(matched) = beat.matched() {
        return count(matched as usize, "row");
    }
    match beat.failure() {
        Some(Failure::Deadlock) => "deadlock".into(),
        Some(_) => "error".into(),
        None if beat.answer().is_some() && beat.transaction.is_none() => "too late".into(),
        None => answer(beat, names),
    }
}

/// The result of a read in a word or two: a row's name, the number of rows, or their values.
fn short_result(beat: &Beat, names: &Names) -> String {
    let listing = beat.query().filter(|query| !query.aggregates());
    let is_search = listing.is_some_and(|query| query.filter.is_some()) && beat.id().is_none();
    let has_limit = listing.is_some_and(|query| query.limit.is_some());
    match &beat.result[..] {
        [] => "no row".into(),
        [(id, _)] if has_limit => names.row(*id),
        rows if is_search && (rows.len() > 1 || names.schema.is_pair()) => count(rows.len(), "row"),
        rows => comma_list(rows.iter().map(|(_, cells)| values(beat, cells, names))),
    }
}

/// Replaces the variables of the editor by plain words.
pub fn plain(sql: &str) -> String {
    let words = [
        (":seen", "seen"),
        (":id", "id seen"),
        (":count", "rows seen"),
        (":sum", "sum seen"),
        (":changed", "rows changed"),
    ];
    words.iter().fold(sql.into(), |text, (variable, word)| text.replace(variable, word))
}

/// The name of the row with this key, if the key is a constant.
fn row_with_key(key: &Expression, names: &Names) -> Option<String> {
    let id = names.schema.id(key.constant()?)?;
    Some(names.row(id))
}

/// What a query is about, such as “mugs”, “1 to 3”, “count(*)” or “all rows”.
fn target(query: &Query, names: &Names) -> String {
    let schema = &names.schema;
    if query.aggregates() {
        return comma_list(query.output.iter().map(|item| sql(item, schema)));
    }
    if let Some(key) = query.wanted_key(schema) {
        return row_with_key(key, names).unwrap_or("that row".into());
    }
    if let Some(Expression::Apply(Operator::Between, operands)) = &query.filter
        && let [column, from, to] = &operands[..]
        && schema.is_key(column)
    {
        return format!("{} to {}", sql(from, schema), sql(to, schema));
    }
    match (&query.filter, query.limit) {
        (Some(filter), _) => sql(filter, schema),
        (None, None) => "all rows".into(),
        (None, Some(1)) => "first row".into(),
        (None, Some(most)) => count(most, "row"),
    }
}

/// An update of `rows` on one line, such as “UPDATE mugs by −3” or “SET free = 0”.
fn brief_update(assignments: &[(usize, Expression)], rows: &str, names: &Names) -> String {
    let schema = &names.schema;
    let [(column, value)] = assignments else {
        let columns = assignments.iter().map(|(column, _)| schema.name(*column).into());
        return format!("SET {}", comma_list(columns));
    };

    if let Expression::Apply(operator @ (Operator::Add | Operator::Subtract), operands) = value
        && let [base, amount] = &operands[..]
        && *base == Expression::Column(*column)
    {
        let sign = if *operator == Operator::Add { '+' } else { '−' };
        return format!("UPDATE {rows} by {sign}{}", sql(amount, schema));
    }

    // A column's name says more than the row's, unless it is a single letter, such as `n`.
    let column = schema.name(*column);
    let subject = if schema.is_pair() && column.len() == 1 { rows } else { column };
    format!("SET {subject} = {}", sql(value, schema))
}

/// A query on one line, and its keyword.
fn brief_query(query: &Query, names: &Names) -> (String, &'static str) {
    let rows = target(query, names);
    match &query.verb {
        Verb::Read => (format!("SELECT {rows}"), "SELECT"),
        Verb::Lock(mode, if_locked) => {
            let word = match (if_locked, mode) {
                (IfLocked::Skip, _) => "SKIP LOCKED",
                (IfLocked::Fail, _) => "NOWAIT",
                (IfLocked::Wait, Mode::Update) => "FOR UPDATE",
                (IfLocked::Wait, Mode::Share) => "FOR SHARE",
            };
            (format!("SELECT {rows} {word}"), word)
        }
        Verb::Update(assignments) => (brief_update(assignments, &rows, names), "UPDATE"),
        Verb::Insert(new_rows) => {
            let only_key = match (&new_rows[..], names.schema.key) {
                ([values], Some(key)) => values.get(key),
                _ => None,
            };
            let name = only_key.and_then(|key| row_with_key(key, names));
            let inserted = name.unwrap_or_else(|| count(new_rows.len(), "row"));
            (format!("INSERT {inserted}"), "INSERT")
        }
        Verb::Delete => (format!("DELETE {rows}"), "DELETE"),
    }
}

/// A command on one line, and in one or two words.
pub fn brief(command: &Command, names: &Names) -> (String, &'static str) {
    let (line, word) = match command {
        Command::Query(query) => brief_query(query, names),
        Command::Begin(_) => ("BEGIN".into(), "BEGIN"),
        Command::Commit => ("COMMIT".into(), "COMMIT"),
        Command::Rollback => ("ROLLBACK".into(), "ROLLBACK"),
        Command::Timeout => ("lock timeout".into(), "timeout"),
    };
    (plain(&line), word)
}

/// Why a beat's session waits.
pub fn wait(beat: &Beat, names: &Names) -> String {
    let session = letter(beat.session);
    let Some(wait) = beat.state.waits.iter().find(|wait| wait.session == beat.session) else {
        return format!("{session} waits for a lock.");
    };
    match wait.target {
        Target::Row(id) => format!(
            "{session} waits behind {} for the lock on {}.",
            letter(wait.behind),
            names.row(id)
        ),
        Target::Gap { .. } => {
            format!("{session} waits, because {} has locked the gap.", letter(wait.behind))
        }
    }
}

/// A serial order, such as “A, then B”.
pub fn order(run: &Run, order: &[u32]) -> String {
    let names =
        order.iter().filter_map(|index| Some(&*run.transactions.get(*index as usize)?.name));
    let names: Vec<&str> = names.collect();
    match names[..] {
        [] => "no transaction at all".into(),
        [only] => format!("{only} alone"),
        ref all => all.join(", then "),
    }
}
