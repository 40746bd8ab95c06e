//! Writes expressions and statements as SQL, and a whole run as a script that the user can try on a
//! real server.

use super::grammar::{FUNCTIONS, LEVELS, NOW};
use super::{Command, Names, Outcome, Product, Run, Schedule, letter};
use crate::model::sql::{Column, Datum, Expression, Kind, Operator, Query, Schema, Verb};
use crate::model::{IfLocked, Level, Mode};

fn join_with_commas(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    items.join(", ")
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

    // An operand needs brackets if it binds less tightly, or as tightly and on the right.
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
            // `FUNCTIONS` spells an opening as tokens, such as `sum (`, so the spaces have to go.
            let opening = FUNCTIONS
                .iter()
                .find(|(_, known)| known == operator)
                .map_or("", |(words, _)| words);
            format!("{opening} {})", parts.join(", ")).replacen(" ( ", "(", 1)
        }
    }
}

/// The clauses of a query before its `WHERE`.
fn leading_clauses(query: &Query, names: &Names) -> Vec<String> {
    let table = names.table();
    let schema = &names.schema;
    match &query.verb {
        Verb::Update(assignments) => {
            let each = assignments.iter().map(|(column, value)| {
                format!("{} = {}", schema.name(*column), sql(value, schema))
            });
            vec![format!("UPDATE {table}"), format!("SET {}", join_with_commas(each))]
        }
        Verb::Insert(rows) => {
            let cell = |(column, value): (usize, &Expression)| {
                let wants_next_serial = schema.serial == Some(column) && *value == Expression::NULL;
                if wants_next_serial { "DEFAULT".into() } else { sql(value, schema) }
            };
            let each = rows
                .iter()
                .map(|row| format!("({})", join_with_commas(row.iter().enumerate().map(cell))));
            vec![format!("INSERT INTO {table}"), format!("VALUES {}", join_with_commas(each))]
        }
        Verb::Delete => vec![format!("DELETE FROM {table}")],
        Verb::Read | Verb::Lock(..) if query.output.is_empty() => {
            vec![format!("SELECT * FROM {table}")]
        }
        Verb::Read | Verb::Lock(..) => {
            vec![format!("SELECT {}", output_list(query, schema)), format!("FROM {table}")]
        }
    }
}

fn output_list(query: &Query, schema: &Schema) -> String {
    join_with_commas(query.output.iter().map(|item| sql(item, schema)))
}

/// `ORDER BY … LIMIT …`, as far as the query has them.
fn order_and_limit(query: &Query, schema: &Schema, spells_order: bool) -> String {
    let mut sorts: Vec<String> = Vec::new();
    for sort in &query.order {
        let direction = if sort.is_descending { " DESC" } else { "" };
        sorts.push(format!("{}{direction}", schema.name(sort.column)));
    }
    let lists_rows = !query.writes() && !query.aggregates() && query.wanted_key(schema).is_none();
    let is_by_key = query.is_in_key_order || (spells_order && lists_rows && query.order.is_empty());
    if is_by_key && let Some(key) = schema.key {
        sorts.push(schema.name(key).into());
    }

    let mut parts = Vec::new();
    if !sorts.is_empty() {
        parts.push(format!("ORDER BY {}", sorts.join(", ")));
    }
    if let Some(limit) = query.limit {
        parts.push(format!("LIMIT {limit}"));
    }
    parts.join(" ")
}

/// A query as SQL. With `spells_order`, a query for several rows asks for the order of the key,
/// which the model assumes anyway.
fn query_clauses(
    query: &Query,
    names: &Names,
    product: Product,
    spells_order: bool,
) -> Vec<String> {
    let schema = &names.schema;
    let mut clauses = leading_clauses(query, names);
    if let Some(filter) = &query.filter {
        clauses.push(format!("WHERE {}", sql(filter, schema)));
    }
    clauses.push(order_and_limit(query, schema, spells_order));
    if query.writes() && !query.output.is_empty() {
        clauses.push(format!("RETURNING {}", output_list(query, schema)));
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
        Command::Begin(level) => match (level.and_then(level_name), product) {
            (None, _) => vec!["BEGIN".into()],
            (Some(level), Product::Postgres) => vec!["BEGIN ISOLATION LEVEL".into(), level.into()],
            (Some(level), Product::MariaDb) => {
                vec!["SET TRANSACTION ISOLATION LEVEL".into(), format!("{level}; BEGIN")]
            }
        },
        Command::Query(query) => query_clauses(query, names, product, false),
        Command::Commit => vec!["COMMIT".into()],
        Command::Rollback => vec!["ROLLBACK".into()],
        Command::Timeout => vec!["TIMEOUT".into()],
    }
}

fn level_name(level: Level) -> Option<&'static str> {
    LEVELS.iter().find(|(listed, _)| *listed == level).map(|(_, name)| *name)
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
        let serial = match (schema.serial == Some(place), product) {
            (false, _) => String::new(),
            (true, Product::Postgres) => {
                format!(" GENERATED BY DEFAULT AS IDENTITY (START WITH {next})")
            }
            (true, Product::MariaDb) => " AUTO_INCREMENT".into(),
        };
        let required = if column.is_required { " NOT NULL" } else { "" };
        let rule = if schema.key == Some(place) { " PRIMARY KEY" } else { required };
        format!("{} {}{serial}{rule}", column.name, type_name(column.kind, product))
    };
    let checks = schema.checks.iter().map(|check| format!("CHECK ({})", sql(check, schema)));
    let definitions =
        join_with_commas(schema.columns.iter().enumerate().map(definition).chain(checks));
    let has_counter = product == Product::MariaDb && schema.serial.is_some();
    let option = if has_counter { format!(" AUTO_INCREMENT = {next}") } else { String::new() };

    let mut statements = vec![format!("CREATE TABLE {table} ({definitions}){option};")];
    for (_, cells) in &schedule.rows {
        let values = join_with_commas(cells.iter().map(literal));
        statements.push(format!("INSERT INTO {table} VALUES ({values});"));
    }
    statements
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
    for (line, _) in &schedule.faults {
        lines.push(format!("-- Line {} was not understood, and is missing here.", line + 1));
    }
    lines.extend(setup(schedule, product));

    let is_postgres = product == Product::Postgres;
    let spells_order = is_postgres && names.schema.is_pair();
    for beat in &run.beats {
        let Some(statement) = &beat.statement else { continue };
        let session = letter(beat.session);
        let answer = crate::words::answer(beat, names);
        if beat.has_waited {
            lines.push(format!("-- Now {session} goes on: {answer}"));
            continue;
        }

        // A query outside a transaction has no BEGIN that could name its level.
        let level = schedule.steps.get(beat.step as usize).and_then(|step| step.level);
        if beat.plan.is_some()
            && let Some(level) = level.and_then(level_name)
        {
            let scope = if is_postgres { "SESSION CHARACTERISTICS AS" } else { "SESSION" };
            lines.push(format!("SET {scope} TRANSACTION ISOLATION LEVEL {level}; -- {session}"));
        }

        let sql = match statement {
            Command::Query(query) => query_clauses(query, names, product, spells_order).join(" "),
            _ => clauses(statement, names, product).join(" "),
        };
        lines.push(if *statement == Command::Timeout {
            format!("-- Let {session} wait until its lock timeout.")
        } else if matches!(beat.outcome, Outcome::Answered(_)) && answer.is_empty() {
            format!("{sql}; -- {session}")
        } else {
            format!("{sql}; -- {session}: {answer}")
        });
    }

    // The script itself drops nothing, because the reader may have a table of this name.
    lines.push(format!("-- Afterwards, remove the table with: DROP TABLE {table};"));
    lines.join("\n") + "\n"
}
