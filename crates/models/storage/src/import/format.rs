//! Recognises a list of keys, a list of commands or a table, and finds the key and the operation in
//! each line.

use super::collect::Collected;
use explainer::own_data::{Fit, Imported, Line, Reading, Rows, Text};
use link::shorten;
use parsers::cells::bare_key;
use parsers::records::names::{self, OPERATION, ROW_KEY};
use parsers::records::{
    self, Field, Format, Guess, Notation, Operation, Picker, Place, Records, Row, Sample, find,
    is_missing,
};

/// How many lines decide the format.
const EXAMINED_LINES: usize = 200;
const NEEDED: &str =
    "Paste one key per line, commands such as “put 31”, or a table with a column of keys.";

enum Shape {
    /// One key per line. The first line may name them.
    Keys {
        has_header: bool,
    },
    Commands,
    Records(Box<Table>),
}

struct Table {
    records: Records,
    key: Place,
    operation: Option<Place>,
    /// Whether every record needs a key. A log also has other lines.
    needs_key: bool,
    /// Whether a spreadsheet has separated the thousands of the keys: `950`, `12.400`.
    is_grouped: bool,
}

struct Parser {
    shape: Shape,
    collected: Collected,
}

pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let are_most =
        |holds: fn(&str) -> bool| lines.iter().filter(|line| holds(line)).count() * 2 > lines.len();
    let has_key = row_key(sample).is_some();
    let are_commands = are_most(|line| {
        command(line).is_some() && !is_sql(line) && records::log::request(line).is_none()
    });
    if are_commands || (sample.named("key").is_some() && find::key(sample).operation.is_some()) {
        return Fit::Likely;
    }
    let is_list = sample.layout.format == Format::Log
        && are_most(|line| !bare_key(line).contains(char::is_whitespace));
    Fit::Possible.only_if(sample.len() > 1 && (has_key || is_list || sample.fields.len() == 1))
}

/// A field with a name such as “key” or “id”, or else the first one such as `order_id` whose values
/// all differ.
fn row_key<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let is_primary = |field: &&Field| {
        names::has_word(&field.name, "id uuid guid")
            && !names::has_word(&field.name, "request trace")
            && field.distinct() == sample.len()
    };
    let named = sample.best(&ROW_KEY, |field| field.filled().next().is_some());
    // In a trace of operations, an id that never repeats is that of the request.
    if find::key(sample).operation.is_some() {
        return named;
    }
    // `api_key` and `customer.id` belong to something else than the row.
    let is_own = |field: &&Field| {
        names::words(&field.name).len() == 1 || ROW_KEY.rank(&field.name) < ROW_KEY.rank("id")
    };
    named.filter(is_own).or(sample.fields.iter().find(is_primary)).or(named)
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = records::first_lines(text)?;
    let first: Vec<_> =
        lines.iter().copied().filter(|line| !is_comment(line)).take(EXAMINED_LINES).collect();
    let are_most =
        |holds: fn(&str) -> bool| first.iter().filter(|line| holds(line)).count() * 2 > first.len();
    let sample = Sample::of(&lines);
    let mut picker = Picker::new(&sample, text);
    let reading =
        |shape| Ok(Reading::Rows(Box::new(Parser { shape, collected: Collected::default() })));
    let is_printed = sample.layout.format.is_printed();
    if !is_printed && first.iter().any(|line| is_sql(line)) {
        return Err(format!(
            "These are SQL statements, in which the key has no fixed place. {NEEDED}"
        ));
    } else if are_most(is_monitored) {
        return Err(format!(
            "This is what “redis-cli monitor” prints; the caching explainer reads it. {NEEDED}"
        ));
    } else if !is_printed
        && are_most(|line| command(line).is_some())
        && sample.layout.format.header().len() < 2
    {
        return reading(Shape::Commands);
    }
    if first.is_empty() && lines.iter().any(|line| records::is_margin(line)) {
        return Err(format!(
            "Only replies were found, and commands after a prompt are not read. {NEEDED}"
        ));
    }
    let is_list = match &sample.layout.format {
        _ if is_printed => false,
        Format::Log => are_most(|line| !bare_key(line).contains(char::is_whitespace)),
        // The first of some keys is no header.
        format => {
            matches!(format.header(), [name] if !ROW_KEY.fits(name) && !names::is_known(name) && !are_numbers(&sample))
        }
    };
    if first.is_empty() || is_list {
        return reading(Shape::Keys { has_header: has_header(&first) });
    }
    let found = find::key(&sample);
    let guess = match row_key(&sample) {
        Some(key) => Guess::sure(Some(key)),
        None if (found.key.is_none()
            || (is_printed && sample.layout.format.header().is_empty()))
            && matches!(sample.layout.format, Format::Table(_)) =>
        {
            Guess::asking_if(
                sample.fields.len() > 1,
                sample.fields.first(),
                "Is the first column the key?",
            )
        }
        None => Guess::asking_if(
            found.is_doubtful
                || (sample.fields.len() > 1
                    && found.key.is_some_and(|key| {
                        !key.name.is_empty() && !names::KEY.fits_well(&key.name)
                    })),
            found.key,
            "No column has a name such as “key” or “id”. Is this one the key?",
        ),
    };
    let Some(key) = picker.field("key", &sample, guess) else {
        return Err(format!("No keys were recognised in this text. {NEEDED}"));
    };
    // In a column that is named for operations, an unknown one is a mistake, and not a write.
    let names_operations = |field: &Field| {
        OPERATION.fits_well(&field.name)
            || field.is_mostly(|value| Operation::within(value).is_some())
    };
    let operation = found.operation.or_else(|| sample.best(&OPERATION, names_operations));
    let operation = Guess::sure(operation.filter(|field| field.place != key.place));
    let operation =
        if sample.fields.len() > 1 { picker.field("operation", &sample, operation) } else { None };
    reading(Shape::Records(Box::new(Table {
        records: Records::new(&sample.layout, picker.roles()),
        key: key.place.clone(),
        operation: operation.map(|field| field.place.clone()),
        needs_key: sample.layout.format != Format::Log,
        is_grouped: key.filled().all(|it| Notation::whole(it).is_some())
            && key.filled().any(|it| it.len() <= 3)
            && key.filled().any(|it| it.parse::<u64>().is_err()),
    })))
}

/// Whether the first line of a list is a name such as `order_id`, or the only line without digits.
fn has_header(lines: &[&str]) -> bool {
    let has_digits = |line: &&str| line.contains(|c: char| c.is_ascii_digit());
    let [first, rest @ ..] = lines else { return false };
    let is_name =
        ROW_KEY.fits(bare_key(first)) || names::has_word(first, "id uuid key email username");
    !rest.is_empty()
        && !has_digits(first)
        && ((is_name && !first.contains([':', '@', '/'])) || rest.iter().all(has_digits))
}

fn are_numbers(sample: &Sample) -> bool {
    sample.fields.first().is_some_and(Field::is_numeric)
}

fn is_comment(line: &str) -> bool {
    ["# ", "// ", "-- "].iter().any(|sign| line.starts_with(sign)) || records::is_margin(line)
}

fn is_sql(line: &str) -> bool {
    let start = line.trim_ascii_start().get(..12).unwrap_or_default().to_ascii_lowercase();
    let has = |word: &str| line.to_ascii_lowercase().contains(word);
    matches!(&*start, "insert into " | "delete from " | "create table")
        || (start.starts_with("select ") && has(" from "))
        || (start.starts_with("update ") && has(" set "))
}

/// `1339518083.107412 [0 127.0.0.1:60866] "set" "a" "1"`
fn is_monitored(line: &str) -> bool {
    let is_time = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    line.split_once(" [").is_some_and(|(time, rest)| is_time(time) && rest.contains("] \""))
}

/// A line such as `put 31`, `SET user:1 value` or `get("a b")`.
struct Command<'a> {
    name: &'a str,
    operation: Operation,
    key: &'a str,
    /// What follows the key.
    rest: &'a str,
}

impl Command<'_> {
    /// Whether more keys may follow the first. After a write's key stands its value.
    fn has_more_keys(&self) -> bool {
        let words = self.rest.split([' ', '\t', ',', ')']).filter(|word| !word.is_empty()).count();
        match self.operation {
            Operation::Write => self.name.eq_ignore_ascii_case("mset") && words > 1,
            Operation::Read | Operation::Delete => words > 0,
        }
    }
}

fn command(line: &str) -> Option<Command<'_>> {
    let line = bare_key(line).trim_end_matches(';');
    let (name, values) = line.split_once([' ', '\t', '('])?;
    let is_call = line.get(name.len()..)?.starts_with('(');
    let values = values.trim_ascii_start();
    let (key, rest) = match values.chars().next()? {
        quote @ ('"' | '\'') => values.get(1..)?.split_once(quote)?,
        _ if is_call => values.split_once([',', ')'])?,
        _ => values
            .split_once([' ', '\t'])
            .map_or((values, ""), |(key, rest)| (key.trim_end_matches(','), rest)),
    };
    // “Add some salt and pepper.” is no command.
    let is_prose = rest.ends_with('.') && !values.contains(|c: char| c.is_ascii_digit());
    Some(Command {
        name,
        operation: Operation::named(name).filter(|_| !is_prose)?,
        key: key.trim_ascii(),
        rest,
    })
}

impl Table {
    fn line(&mut self, line: Line, collected: &mut Collected) -> Result<(), String> {
        let Table { records, key, operation, needs_key, is_grouped } = self;
        records.line(line, &mut |row: &Row| {
            let Some(key) = row.find(key).filter(|key| !is_missing(key)) else {
                return if *needs_key { Err("the key is missing".into()) } else { Ok(()) };
            };
            let named = operation.as_ref().map(|place| row.get(Some(place)));
            let unknown =
                |name| format!("“{}” is not an operation such as put, get or del", shorten(name));
            let operation = named
                .map(|name| Operation::within(name).ok_or_else(|| unknown(name)))
                .transpose()?;
            let number =
                is_grouped.then(|| Notation::whole(key)).flatten().map(|number| number.to_string());
            collected.add(operation.unwrap_or(Operation::Write), number.as_deref().unwrap_or(key))
        })
    }
}

impl Rows for Parser {
    fn line(&mut self, line: Line) -> Result<(), String> {
        match &mut self.shape {
            Shape::Records(table) => table.line(line, &mut self.collected)?,
            _ if line.text.trim_ascii().is_empty() || is_comment(line.text) => {
                line.skip("a remark")
            }
            Shape::Keys { has_header: has_header @ true } => {
                *has_header = false;
                line.paste.mark_heading(line.whole(), "key");
                self.collected.header = Some(shorten(bare_key(line.text)));
            }
            Shape::Keys { .. } => {
                let key = bare_key(line.text);
                self.collected.add(Operation::Write, key)?;
                line.mark(key, "key");
            }
            Shape::Commands => {
                let command =
                    command(line.text).ok_or("put, get or del and a key were expected")?;
                if command.has_more_keys() {
                    return Err("only one key was expected; write a command for each".into());
                }
                self.collected.add(command.operation, command.key)?;
                line.mark(command.name, "operation");
                line.mark(command.key, "key");
            }
        }
        Ok(())
    }

    fn has_stopped(&self) -> bool {
        self.collected.has_more
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let mut imported = self.collected.finish()?;
        if let Shape::Records(table) = &self.shape {
            imported.findings.extend(table.records.shortfall());
        }
        Ok(imported)
    }
}
