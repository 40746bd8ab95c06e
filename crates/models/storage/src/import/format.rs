//! Parses pasted text into operations. It recognises three shapes, and finds the key and the
//! operation in each line:
//!
//! ```text
//! keys      commands      records (a table, JSON or a log)
//! 31        put 31        op,key
//! 5         get 31        write,31
//! ```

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
/// The advice at the end of an error message.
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

/// How to read records: where their key and their operation are.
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

/// How likely it is that a text is meant for this import, judging by its first lines.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let are_commands = are_most(lines, |line| {
        parse_command(line).is_some() && !is_sql(line) && records::log::request(line).is_none()
    });
    if are_commands || (sample.named("key").is_some() && find::key(sample).operation.is_some()) {
        return Fit::Likely;
    }

    let has_key = row_key(sample).is_some();
    let is_list = sample.layout.format == Format::Log && are_most(lines, is_one_word);
    Fit::Possible.only_if(sample.len() > 1 && (has_key || is_list || sample.fields.len() == 1))
}

/// Whether `holds` is true of more than half of the lines.
fn are_most(lines: &[&str], holds: fn(&str) -> bool) -> bool {
    lines.iter().filter(|line| holds(line)).count() * 2 > lines.len()
}

fn is_one_word(line: &str) -> bool {
    !bare_key(line).contains(char::is_whitespace)
}

/// The field that identifies a row: one with a name such as “key” or “id”, or else the first one
/// such as `order_id` whose values all differ.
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

    // `api_key` and `customer.id` identify something other than the row.
    let is_own = |field: &&Field| {
        names::words(&field.name).len() == 1 || ROW_KEY.rank(&field.name) < ROW_KEY.rank("id")
    };
    named.filter(is_own).or(sample.fields.iter().find(is_primary)).or(named)
}

/// Chooses the parser for a text, or says why it cannot be read.
pub fn read(text: &Text) -> Result<Reading, String> {
    let shape = detect_shape(text)?;
    Ok(Reading::Rows(Box::new(Parser { shape, collected: Collected::default() })))
}

fn detect_shape(text: &Text) -> Result<Shape, String> {
    let lines = records::first_lines(text)?;
    let examined: Vec<_> =
        lines.iter().copied().filter(|line| !is_comment(line)).take(EXAMINED_LINES).collect();
    let sample = Sample::of(&lines);
    let picker = Picker::new(&sample, text);
    let format = &sample.layout.format;
    // A table as a program such as a database client prints it.
    let is_printed = format.is_printed();

    if !is_printed && examined.iter().any(|line| is_sql(line)) {
        return Err(format!(
            "These are SQL statements, in which the key has no fixed place. {NEEDED}"
        ));
    }
    if are_most(&examined, is_redis_monitor_line) {
        return Err(format!(
            "This is what “redis-cli monitor” prints; the topic on caching reads it. {NEEDED}"
        ));
    }
    if !is_printed
        && are_most(&examined, |line| parse_command(line).is_some())
        && format.header().len() < 2
    {
        return Ok(Shape::Commands);
    }
    if examined.is_empty() && lines.iter().any(|line| records::is_margin(line)) {
        return Err(format!(
            "Only replies were found, and commands after a prompt are not read. {NEEDED}"
        ));
    }

    let is_list = !is_printed && is_list_of_keys(&sample, &examined);
    if examined.is_empty() || is_list {
        return Ok(Shape::Keys { has_header: has_header(&examined) });
    }
    Ok(Shape::Records(Box::new(Table::new(&sample, picker)?)))
}

fn is_list_of_keys(sample: &Sample, lines: &[&str]) -> bool {
    if sample.layout.format == Format::Log {
        return are_most(lines, is_one_word);
    }
    // What looks like the header of a single column may be just the first key.
    let [name] = sample.layout.format.header() else { return false };
    !ROW_KEY.fits(name) && !names::is_known(name) && !are_numbers(sample)
}

/// Guesses which field holds the keys, with a question for the user if the guess is uncertain.
fn guess_key<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    if let Some(key) = row_key(sample) {
        return Guess::sure(Some(key));
    }

    let found = find::key(sample);
    let format = &sample.layout.format;
    let has_several_fields = sample.fields.len() > 1;
    let is_printed_without_header = format.is_printed() && format.header().is_empty();
    if matches!(format, Format::Table(_)) && (found.key.is_none() || is_printed_without_header) {
        return Guess::asking_if(
            has_several_fields,
            sample.fields.first(),
            "Is the first column the key?",
        );
    }

    let has_unusual_name = |key: &Field| !key.name.is_empty() && !names::KEY.fits_well(&key.name);
    Guess::asking_if(
        found.is_doubtful || (has_several_fields && found.key.is_some_and(has_unusual_name)),
        found.key,
        "No column has a name such as “key” or “id”. Is this one the key?",
    )
}

/// Guesses which field other than `key` holds the operations.
fn guess_operation<'s>(sample: &'s Sample, key: &Field) -> Guess<Option<&'s Field>> {
    // In a column that is named for operations, an unknown one is a mistake, and not a write.
    let names_operations = |field: &Field| {
        OPERATION.fits_well(&field.name)
            || field.is_mostly(|value| Operation::within(value).is_some())
    };
    let operation =
        find::key(sample).operation.or_else(|| sample.best(&OPERATION, names_operations));
    Guess::sure(operation.filter(|field| field.place != key.place))
}

/// Whether the keys are whole numbers of which the large ones have separators: `950`, `12.400`.
fn has_thousands_separators(key: &Field) -> bool {
    key.filled().all(|value| Notation::whole(value).is_some())
        && key.filled().any(|value| value.len() <= 3)
        && key.filled().any(|value| value.parse::<u64>().is_err())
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

/// Whether a line is from `redis-cli monitor`: `1339518083.107412 [0 127.0.0.1:60866] "set" "a"
/// "1"`.
fn is_redis_monitor_line(line: &str) -> bool {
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
    /// Whether the command names more than one key. What follows the key of a write is its value.
    fn has_more_keys(&self) -> bool {
        let words = self.rest.split([' ', '\t', ',', ')']).filter(|word| !word.is_empty()).count();
        match self.operation {
            Operation::Write => self.name.eq_ignore_ascii_case("mset") && words > 1,
            Operation::Read | Operation::Delete => words > 0,
        }
    }
}

fn parse_command(line: &str) -> Option<Command<'_>> {
    let line = bare_key(line).trim_end_matches(';');
    let (name, values) = line.split_once([' ', '\t', '('])?;
    let is_call = line.get(name.len()..)?.starts_with('(');
    let values = values.trim_ascii_start();

    let first_letter = values.chars().next()?;
    let (key, rest) = if matches!(first_letter, '"' | '\'') {
        values.get(1..)?.split_once(first_letter)?
    } else if is_call {
        values.split_once([',', ')'])?
    } else if let Some((key, rest)) = values.split_once([' ', '\t']) {
        (key.trim_end_matches(','), rest)
    } else {
        (values, "")
    };
    // “Add some salt and pepper.” is no command.
    let is_prose = rest.ends_with('.') && !values.contains(|c: char| c.is_ascii_digit());
    if is_prose {
        return None;
    }
    Some(Command { name, operation: Operation::named(name)?, key: key.trim_ascii(), rest })
}

impl Table {
    /// `picker` lets the user's choice of fields override the guesses.
    fn new(sample: &Sample, mut picker: Picker) -> Result<Table, String> {
        let Some(key) = picker.field("key", sample, guess_key(sample)) else {
            return Err(format!("No keys were recognised in this text. {NEEDED}"));
        };
        let operation = if sample.fields.len() > 1 {
            picker.field("operation", sample, guess_operation(sample, key))
        } else {
            None
        };
        Ok(Table {
            records: Records::new(&sample.layout, picker.roles()),
            key: key.place.clone(),
            operation: operation.map(|field| field.place.clone()),
            needs_key: sample.layout.format != Format::Log,
            is_grouped: has_thousands_separators(key),
        })
    }
    fn line(&mut self, line: Line, collected: &mut Collected) -> Result<(), String> {
        let Table { records, key, operation, needs_key, is_grouped } = self;
        records.line(line, &mut |row: &Row| {
            let Some(key) = row.find(key).filter(|key| !is_missing(key)) else {
                return if *needs_key { Err("the key is missing".into()) } else { Ok(()) };
            };

            let operation = match operation {
                Some(place) => parse_operation(row.get(Some(place)))?,
                None => Operation::Write,
            };
            let number = if *is_grouped { Notation::whole(key) } else { None };
            match number {
                Some(number) => collected.add(operation, &number.to_string()),
                None => collected.add(operation, key),
            }
        })
    }
}

fn parse_operation(name: &str) -> Result<Operation, String> {
    Operation::within(name)
        .ok_or_else(|| format!("“{}” is not an operation such as put, get or del", shorten(name)))
}

impl Rows for Parser {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let is_remark = || line.text.trim_ascii().is_empty() || is_comment(line.text);
        match &mut self.shape {
            Shape::Records(table) => table.line(line, &mut self.collected)?,
            Shape::Keys { .. } | Shape::Commands if is_remark() => line.skip("a remark"),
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
                    parse_command(line.text).ok_or("put, get or del and a key were expected")?;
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
