//! Writes statements as SQL, and a run as a script for a real server.

use super::grammar::{FUNCTIONS, LEVELS, NOW};
use super::{Command, Names, Outcome, Product, Run, Schedule, letter};
use crate::model::sql::{Column, Datum, Expression, Kind, Operator, Query, Schema, Verb};
use crate::model::{IfLocked, Mode};

fn listed(items: impl Iterator<Item = String>) -> String {
    items.into_iter().collect::<Vec<_>>().join(", ")
}

fn literal(datum: &Datum) -> String {
    if *datum == Datum::Text(NOW.into()) { NOW.into() } else { datum.sql() }
}

/// An operator's word, and how tightly it binds. `None` for what needs no brackets.
fn infix(expression: &Expression) -> Option<(&'static str, u8)> {
    let Expression::Apply(operator, _) = expression else { return None };
    Some(match operator {
        Operator::Or => ("OR", 0),
        Operator::And => ("AND", 1),
        Operator::Not => ("NOT", 2),
        Operator::Compare(sign) => (sign, 3),
        Operator::Is => ("IS", 3),
        Operator::In => ("IN", 3),
        Operator::Between => ("BETWEEN", 3),
        Operator::Add => ("+", 4),
        Operator::Subtract => ("-", 4),
        Operator::Multiply => ("*", 5),
        Operator::Remainder => ("%", 5),
        Operator::Coalesce | Operator::Case | Operator::Aggregate(_) => return None,
    })
}

pub fn sql(expression: &Expression, schema: &Schema) -> String {
    let (operator, operands) = match expression {
        Expression::Constant(datum) => return literal(datum),
        Expression::Column(column) => return schema.name(*column).into(),
        Expression::Variable(variable) => return variable.word().into(),
        Expression::Apply(operator, operands) => (operator, operands),
    };
    let operand = |(nth, operand): (usize, &Expression)| match (infix(operand), infix(expression)) {
        (Some((_, inner)), Some((_, outer))) if inner < outer || (inner == outer && nth > 0) => {
            format!("({})", sql(operand, schema))
        }
        _ => sql(operand, schema),
    };
    let parts: Vec<_> = operands.iter().enumerate().map(operand).collect();
    match (operator, &parts[..], infix(expression)) {
        (Operator::Not, [only], _) => format!("NOT {only}"),
        (Operator::In, [left, list @ ..], _) => format!("{left} IN ({})", list.join(", ")),
        (Operator::Between, [left, from, to], _) => format!("{left} BETWEEN {from} AND {to}"),
        (Operator::Case, [test, then, otherwise], _) => {
            format!("CASE WHEN {test} THEN {then} ELSE {otherwise} END")
        }
        (_, [left, right], Some((word, _))) => format!("{left} {word} {right}"),
        (_, [], _) => "count(*)".into(),
        _ => {
            let opening = FUNCTIONS
                .iter()
                .find(|(_, known)| known == operator)
                .map_or("", |(words, _)| words);
            format!("{opening} {})", parts.join(", ")).replacen(" ( ", "(", 1)
        }
    }
}

/// With `spells_order`, a query for several rows asks for the order of the key, which the model
/// assumes.
fn query_clauses(
    query: &Query,
    names: &Names,
    product: Product,
    spells_order: bool,
) -> Vec<String> {
    let table = names.table();
    let schema = &names.schema;
    let mut clauses = match &query.verb {
        Verb::Update(assignments) => {
            let each = assignments.iter().map(|(column, value)| {
                format!("{} = {}", schema.name(*column), sql(value, schema))
            });
            vec![format!("UPDATE {table}"), format!("SET {}", listed(each))]
        }
        Verb::Insert(rows) => {
            let cell = |(column, value): (usize, &Expression)| match schema.serial == Some(column)
                && *value == Expression::NULL
            {
                true => "DEFAULT".into(),
                false => sql(value, schema),
            };
            let each =
                rows.iter().map(|row| format!("({})", listed(row.iter().enumerate().map(cell))));
            vec![format!("INSERT INTO {table}"), format!("VALUES {}", listed(each))]
        }
        Verb::Delete => vec![format!("DELETE FROM {table}")],
        _ if query.output.is_empty() => vec![format!("SELECT * FROM {table}")],
        _ => vec![
            format!("SELECT {}", listed(query.output.iter().map(|it| sql(it, schema)))),
            format!("FROM {table}"),
        ],
    };
    clauses.extend(query.filter.iter().map(|filter| format!("WHERE {}", sql(filter, schema))));
    let lists_rows = !query.writes() && !query.aggregates() && query.wanted_key(schema).is_none();
    let key = schema.key.filter(|_| {
        query.is_in_key_order || (spells_order && lists_rows && query.order.is_empty())
    });
    let sorts = query
        .order
        .iter()
        .map(|it| [schema.name(it.column), if it.is_descending { " DESC" } else { "" }].concat());
    let order = listed(sorts.chain(key.map(|key| schema.name(key).into())));
    let order = (!order.is_empty()).then(|| format!("ORDER BY {order}"));
    clauses.push(
        order
            .into_iter()
            .chain(query.limit.map(|most| format!("LIMIT {most}")))
            .collect::<Vec<_>>()
            .join(" "),
    );
    if query.writes() && !query.output.is_empty() {
        clauses
            .push(format!("RETURNING {}", listed(query.output.iter().map(|it| sql(it, schema)))));
    }
    if let Verb::Lock(mode, if_locked) = query.verb {
        let mode = match (mode, product) {
            (Mode::Update, _) => "FOR UPDATE",
            (Mode::Share, Product::Postgres) => "FOR SHARE",
            (Mode::Share, Product::MariaDb) => "LOCK IN SHARE MODE",
        };
        let if_locked = match if_locked {
            IfLocked::Wait => "",
            IfLocked::Fail => "NOWAIT",
            IfLocked::Skip => "SKIP LOCKED",
        };
        clauses.extend([mode.into(), if_locked.into()]);
    }
    clauses.retain(|clause| !clause.is_empty());
    clauses
}

/// A command as SQL, in the pieces between which a line may break.
pub fn clauses(command: &Command, names: &Names, product: Product) -> Vec<String> {
    match command {
        Command::Begin(level) => {
            match (LEVELS.iter().find(|(known, _)| Some(*known) == *level), product) {
                (None, _) => vec!["BEGIN".into()],
                (Some((_, level)), Product::Postgres) => {
                    vec!["BEGIN ISOLATION LEVEL".into(), (*level).into()]
                }
                (Some((_, level)), Product::MariaDb) => {
                    vec!["SET TRANSACTION ISOLATION LEVEL".into(), format!("{level}; BEGIN")]
                }
            }
        }
        Command::Query(query) => query_clauses(query, names, product, false),
        Command::Commit => vec!["COMMIT".into()],
        Command::Rollback => vec!["ROLLBACK".into()],
        Command::Timeout => vec!["TIMEOUT".into()],
    }
}

fn type_name(kind: Kind, product: Product) -> String {
    match (kind, product) {
        (Kind::Integer { bits, is_unsigned: true }, Product::MariaDb) => {
            type_name(Kind::Integer { bits, is_unsigned: false }, product) + " unsigned"
        }
        (Kind::Integer { bits: ..=16, .. }, _) => "smallint".into(),
        (Kind::Integer { bits: 17..=32, .. }, _) => "int".into(),
        (Kind::Integer { .. }, _) => "bigint".into(),
        (Kind::Decimal { digits, places }, _) => format!("numeric({digits}, {places})"),
        (Kind::Boolean, _) => "boolean".into(),
        (Kind::Text { most_letters: Some(most) }, _) => format!("varchar({most})"),
        (Kind::Text { .. }, Product::Postgres) => "text".into(),
        (Kind::Text { .. }, Product::MariaDb) => "varchar(255)".into(),
        (Kind::Time(name), _) => name.into(),
    }
}

/// The statements that make the table and its first rows.
fn setup(schedule: &Schedule, product: Product) -> Vec<String> {
    let table = schedule.names.table();
    let schema = &schedule.names.schema;
    let next = schedule.numbering.serial.saturating_add(1);
    let definition = |(place, column): (usize, &Column)| {
        let serial = match product {
            _ if schema.serial != Some(place) => String::new(),
            Product::Postgres => format!(" GENERATED BY DEFAULT AS IDENTITY (START WITH {next})"),
            Product::MariaDb => " AUTO_INCREMENT".into(),
        };
        let required = if column.is_required { " NOT NULL" } else { "" };
        let rule = if schema.key == Some(place) { " PRIMARY KEY" } else { required };
        format!("{} {}{serial}{rule}", column.name, type_name(column.kind, product))
    };
    let checks = schema.checks.iter().map(|check| format!("CHECK ({})", sql(check, schema)));
    let definitions = listed(schema.columns.iter().enumerate().map(definition).chain(checks));
    let has_counter = product == Product::MariaDb && schema.serial.is_some();
    let option = if has_counter { format!(" AUTO_INCREMENT = {next}") } else { String::new() };
    let inserts = schedule.rows.iter().map(|(_, cells)| {
        format!("INSERT INTO {table} VALUES ({});", listed(cells.iter().map(literal)))
    });
    [format!("CREATE TABLE {table} ({definitions}){option};")].into_iter().chain(inserts).collect()
}

/// The statements of a run in the order in which they were sent, each with its session and answer
/// as a comment.
pub fn script(schedule: &Schedule, run: &Run, product: Product) -> String {
    let names = &schedule.names;
    let table = names.table();
    let mut lines = vec![
        "-- Open a connection for each session. Run each statement in the session that its \
         comment names."
            .into(),
    ];
    lines.extend(
        schedule.faults.iter().map(|(line, _)| {
            format!("-- Line {} was not understood, and is missing here.", line + 1)
        }),
    );
    lines.extend(setup(schedule, product));
    for beat in &run.beats {
        let Some(statement) = &beat.statement else { continue };
        let session = letter(beat.session);
        let answer = crate::words::answer(beat, names);
        let level = schedule
            .steps
            .get(beat.step as usize)
            .and_then(|step| step.level)
            .filter(|_| beat.plan.is_some() && !beat.has_waited);
        if let Some((_, level)) = LEVELS.iter().find(|(known, _)| Some(*known) == level) {
            let scope =
                if product == Product::Postgres { "SESSION CHARACTERISTICS AS" } else { "SESSION" };
            lines.push(format!("SET {scope} TRANSACTION ISOLATION LEVEL {level}; -- {session}"));
        }
        let sql = match statement {
            Command::Query(query) => query_clauses(
                query,
                names,
                product,
                product == Product::Postgres && names.schema.is_pair(),
            ),
            _ => clauses(statement, names, product),
        };
        lines.push(match &beat.outcome {
            _ if beat.has_waited => format!("-- Now {session} goes on: {answer}"),
            _ if *statement == Command::Timeout => {
                format!("-- Let {session} wait until its lock timeout.")
            }
            Outcome::Answered(_) if answer.is_empty() => format!("{}; -- {session}", sql.join(" ")),
            _ => format!("{}; -- {session}: {answer}", sql.join(" ")),
        });
    }
    // The script itself drops nothing, because the reader may have a table of this name.
    lines.push(format!("-- Afterwards, remove the table with: DROP TABLE {table};"));
    lines.join("\n") + "\n"
}
