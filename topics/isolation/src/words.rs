//! Steps and their answers in words.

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
fn selected(beat: &Beat, cells: &[Datum], names: &Names) -> Vec<(String, String)> {
    let schema = &names.schema;
    let output = beat.query().map_or(&[][..], |query| &query.output);
    if output.is_empty() {
        return names
            .shown
            .iter()
            .filter_map(|it| Some((schema.name(*it).into(), cells.get(*it)?.to_string())))
            .collect();
    }
    let items =
        output.iter().zip(cells).filter(|(item, _)| output.len() == 1 || !schema.is_key(item));
    items.map(|(item, cell)| (sql(item, schema), cell.to_string())).collect()
}

fn values(beat: &Beat, cells: &[Datum], names: &Names) -> String {
    let values: Vec<_> = selected(beat, cells, names).into_iter().map(|(_, value)| value).collect();
    if values.len() == 1 { values.concat() } else { format!("({})", values.join(", ")) }
}

fn result_line(beat: &Beat, (id, cells): &Record, names: &Names) -> String {
    let is_pair =
        names.schema.is_pair() && beat.query().is_some_and(|query| query.output.is_empty());
    let row = names.row(*id);
    let values = values(beat, cells, names);
    match names.table() {
        "jobs" | "bookings" if is_pair => row,
        "stock" if is_pair && names.has_name(*id) => format!("{values} {row}"),
        "doctors" if is_pair && value_of(cells) == 1 => row + " on call",
        _ if beat.result.len() == 1 => selected(beat, cells, names)
            .iter()
            .map(|(name, value)| format!("{name} = {value}"))
            .collect::<Vec<_>>()
            .join(", "),
        _ if row == values => row,
        _ => format!("{row} = {values}"),
    }
}

/// What a step was answered. It is empty if there is nothing to say.
pub fn answer(beat: &Beat, names: &Names) -> String {
    match &beat.outcome {
        Outcome::Skipped => "not sent".into(),
        Outcome::Waits => "waits".into(),
        Outcome::Answered(Answer::Rows(_)) if beat.result.is_empty() => "sees no row".into(),
        Outcome::Answered(_) if !beat.result.is_empty() => format!(
            "sees {}",
            beat.result
                .iter()
                .map(|line| result_line(beat, line, names))
                .collect::<Vec<_>>()
                .join(", ")
        ),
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
    let listing = beat.query().filter(|query| !query.aggregates());
    let is_search = listing.is_some_and(|query| query.filter.is_some()) && beat.id().is_none();
    let is_first = listing.is_some_and(|query| query.limit.is_some());
    match (beat.read().map(|_| &beat.result[..]), beat.matched(), beat.failure()) {
        (Some([]), ..) => "no row".into(),
        (Some([(id, _)]), ..) if is_first => names.row(*id),
        (Some(rows), ..) if is_search && (rows.len() > 1 || names.schema.is_pair()) => {
            count(rows.len(), "row")
        }
        (Some(rows), ..) => {
            rows.iter().map(|(_, cells)| values(beat, cells, names)).collect::<Vec<_>>().join(", ")
        }
        (_, Some(matched), _) => count(matched as usize, "row"),
        (.., Some(Failure::Deadlock)) => "deadlock".into(),
        (.., Some(_)) => "error".into(),
        _ if beat.answer().is_some() && beat.transaction.is_none() => "too late".into(),
        _ => answer(beat, names),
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

fn brief_query(query: &Query, names: &Names) -> (String, &'static str) {
    let schema = &names.schema;
    let text = |expression| sql(expression, schema);
    let row =
        |key: &Expression| key.constant().and_then(|key| schema.id(key)).map(|id| names.row(id));
    let rows = match (query.wanted_key(schema), &query.filter) {
        _ if query.aggregates() => query.output.iter().map(text).collect::<Vec<_>>().join(", "),
        (Some(key), _) => row(key).unwrap_or("that row".into()),
        (_, Some(Expression::Apply(Operator::Between, all)))
            if all.first().is_some_and(|it| schema.is_key(it)) =>
        {
            all.iter().skip(1).map(text).collect::<Vec<_>>().join(" to ")
        }
        (_, Some(filter)) => text(filter),
        _ => match query.limit {
            None => "all rows".into(),
            Some(1) => "first row".into(),
            Some(most) => count(most, "row"),
        },
    };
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
        Verb::Update(assignments) => {
            let line = match &assignments[..] {
                [
                    (
                        column,
                        Expression::Apply(sign @ (Operator::Add | Operator::Subtract), operands),
                    ),
                ] if operands.first() == Some(&Expression::Column(*column)) => {
                    let sign = if *sign == Operator::Add { '+' } else { '−' };
                    format!(
                        "UPDATE {rows} by {sign}{}",
                        operands.last().map(text).into_iter().collect::<String>()
                    )
                }
                // A column says more than the name of the row, unless the row is the thing that is
                // counted.
                [(column, value)] if schema.is_pair() && schema.name(*column).len() == 1 => {
                    format!("SET {rows} = {}", text(value))
                }
                [(column, value)] => format!("SET {} = {}", schema.name(*column), text(value)),
                all => format!(
                    "SET {}",
                    all.iter()
                        .map(|(column, _)| schema.name(*column))
                        .collect::<Vec<_>>()
                        .join(", ")
                ),
            };
            (line, "UPDATE")
        }
        Verb::Insert(new) => {
            let only = new
                .first()
                .filter(|_| new.len() == 1)
                .and_then(|values| row(values.get(schema.key?)?));
            (format!("INSERT {}", only.unwrap_or_else(|| count(new.len(), "row"))), "INSERT")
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
    let Some(wait) = beat.inside.waits.iter().find(|wait| wait.session == beat.session) else {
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
    match names.into_iter().collect::<Vec<_>>()[..] {
        [] => "no transaction at all".into(),
        [only] => format!("{only} alone"),
        ref all => all.join(", then "),
    }
}
