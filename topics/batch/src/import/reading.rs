//! Reads a pasted text, and adds up the records of each key.
//!
//! `read` looks at the first lines to choose a `Shape`, such as a table (`|US|61200|`) or pairs
//! (`(tea,36)`). `KeyReader` then reads every line in that shape into `Totals`. A `Span` is a place
//! in the pasted text, which a finding can highlight.

use super::pairs::Pairs;
use super::rules::{OF_KEYS, OF_PARTITIONS};
use super::{Data, MOST_IN_RUN, NULL, guess};
use explainer::own_data::{Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::words::{count, number};
use parsers::records::{self, Field, Guess, Notation, Picker, Place, Records, Sample, find};
use std::collections::BTreeMap;

const MOST_KEYS: usize = 200_000;
const MOST_RECORDS: u64 = 1_000_000_000_000_000;
const MAX_KEY_LENGTH: usize = 500;

pub struct Total {
    pub records: u64,
    /// Where the key first appears.
    pub key_at: Span,
    /// Where the count is written. It is the default if the total comes from several rows.
    pub count_at: Span,
}

/// The records of each key, or of each partition.
#[derive(Default)]
pub struct Totals {
    pub by_key: BTreeMap<String, Total>,
    pub sum: u64,
    /// How many rows have a count of 0.
    pub empty_rows: usize,
    /// The first text among pairs that is no pair.
    pub unread: Option<Span>,
}

struct Table {
    records: Records,
    /// `None`: the rows are sizes of partitions, which are numbered here.
    key: Option<Place>,
    /// `None`: each row is one record.
    count: Option<Place>,
    /// Whether the rows describe partitions rather than keys.
    has_partitions: bool,
    /// Whether the next row has units instead of values.
    expects_units: bool,
}

enum Shape {
    Table(Box<Table>),
    /// Each line is a key.
    List,
    /// Each line has a count, a space and a key, as `uniq -c` prints them.
    Counted,
    /// Each line has a numeric key and its count, as pandas prints them.
    Series,
    Pairs(Pairs),
    /// Sizes of partitions outside of a table.
    Sizes,
}

struct KeyReader {
    shape: Shape,
    totals: Totals,
    /// The number of the line in which Hive says `OK` before its rows, or 0.
    end_of_preamble: u32,
}

fn is_footer(line: &str) -> bool {
    line.starts_with("Time taken: ")
}

fn is_command(line: &str) -> bool {
    line.starts_with("scala>") || line.starts_with(">>>")
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let mut lines = records::first_lines(text)?;

    // Hive prints log messages and then `OK` before its rows, and the time taken after them.
    let is_hive_row = |line: &&str| line.contains(['\t', ' ']) && line.ends_with(char::is_numeric);
    let may_be_hive =
        lines.iter().any(|line| is_footer(line)) || lines.last().is_some_and(is_hive_row);
    let mut end_of_preamble = 0;
    if may_be_hive && let Some(index) = lines.iter().position(|line| line.trim() == "OK") {
        end_of_preamble = text.span(lines[index]).line;
        lines.drain(..=index);
    }
    lines.retain(|line| !is_footer(line));
    Ok(Reading::Rows(Box::new(KeyReader {
        shape: shape(&lines, text)?,
        totals: Totals::default(),
        end_of_preamble,
    })))
}

/// Recognises the format of the first lines, or says why it cannot be read.
fn shape(lines: &[&str], text: &Text) -> Result<Shape, String> {
    let printed: Vec<_> = lines.iter().copied().filter(|line| !is_command(line)).collect();
    if let Some(pairs) = Pairs::recognise(&printed) {
        return Ok(Shape::Pairs(pairs));
    }

    if lines.iter().filter_map(|line| guess::sizes_in(line)).flatten().count() > 1 {
        return Ok(Shape::Sizes);
    }
    if lines.windows(2).any(|two| two[0].starts_with('(') && Pairs::recognise(two).is_some()) {
        return Err(
            "These are tuples among other text: paste only the lines such as (tea,36).".into()
        );
    }

    let sample = Sample::of(lines);
    if find::totals(&sample).is_none() && guess::is_series_of_counts(lines) {
        return Ok(Shape::Series);
    }
    let mut fields: Vec<_> = sample
        .fields
        .iter()
        .filter(|field| matches!(field.place, Place::Column(_) | Place::Member(_)))
        .collect();
    if lines.iter().any(|line| line.trim_start_matches(['[', ' ']).starts_with("Row(")) {
        return Err(
            "This is a Python list of rows: print them with show(1000, False) instead.".into()
        );
    }

    let is_comment =
        |line: &&str| line.trim_start().starts_with("# ") || line.trim_start().starts_with("// ");
    if !lines.is_empty() && lines.iter().all(is_comment) {
        return Err("Every line is a comment: remove the # or // before each line.".into());
    }

    if fields.is_empty() {
        if guess::are_counted(lines) {
            return Ok(Shape::Counted);
        }
        if !lines.iter().any(|line| line.contains(|c: char| c.is_ascii_digit() || c == '=')) {
            return Ok(Shape::List);
        }
        fields = sample.positional();
    }
    fields.retain(|field| field.filled().next().is_some());
    Ok(Shape::Table(Box::new(table(&sample, fields, text)?)))
}

/// Picks the fields of the count and the key: our guesses, unless the user has chosen others.
fn table(sample: &Sample, mut fields: Vec<&Field>, text: &Text) -> Result<Table, String> {
    let mut picker = Picker::new(sample, text);
    let expects_units = guess::begins_with_units(&fields);
    let counts = picker.field("count", sample, guess::counts(sample, &fields));
    fields.retain(|field| counts.is_none_or(|counts| counts.place != field.place));
    let guess = if counts.is_some() {
        guess::key_of_groups(&fields)
    } else {
        guess::key_of_rows(&fields).or(sample.fields.first())
    };
    let guess =
        Guess::asking_if(fields.len() > 1, guess, "Is this the key by which you join or group?");
    let key = picker.field("key", sample, guess);
    let has_partitions = key.is_none_or(guess::is_partition);

    let key = key.map(|field| field.place.clone());
    let count = counts.map(|field| field.place.clone());
    if key == count {
        return Err(
            "No key was found: paste keys with their counts, or choose the key’s field.".into()
        );
    }

    Ok(Table {
        records: Records::new(&sample.layout, picker.roles()),
        key,
        count,
        has_partitions,
        expects_units,
    })
}

impl Table {
    fn line(&mut self, line: Line, totals: &mut Totals) -> Result<(), String> {
        self.records.line(line, &mut |row| {
            if std::mem::take(&mut self.expects_units) {
                return Err("this seems to be a row of units, and is left out".into());
            }
            row.unless_total()?;
            let cells = || {
                [&self.key, &self.count]
                    .map(|place| place.as_ref().map(|place| row.span(place)).unwrap_or_default())
            };
            let count = self.count.as_ref().map_or("1", |place| row.get(Some(place)));
            match &self.key {
                Some(key) => totals.add(row.get(Some(key)), count, cells),
                None => totals.add(&totals.by_key.len().to_string(), count, cells),
            }
        })
    }
}

impl Rows for KeyReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        if line.number <= self.end_of_preamble || is_footer(line.text) {
            line.skip("a message of the SQL client");
            return Ok(());
        }

        let sum_so_far = self.totals.sum;
        let mut add = |key: &str, count: &str| {
            let cells = [line.mark(key, "key"), line.mark(count, "count")];
            self.totals.add(key, if count.is_empty() { "1" } else { count }, || cells)
        };
        match (&mut self.shape, line.text.trim()) {
            (_, "") => Ok(()),
            (Shape::Table(table), _) => table.line(line, &mut self.totals),
            (Shape::Pairs(_), text) if is_command(text) => {
                line.skip("a command");
                Ok(())
            }
            (Shape::Pairs(pairs), text) => {
                let rest = pairs.line(text, &mut add)?;
                self.totals.unread = self.totals.unread.or(rest.map(|rest| line.span(rest)));
                Ok(())
            }
            (Shape::Sizes, text) => {
                guess::sizes_in(text).into_iter().flatten().try_for_each(|size| {
                    let at = line.mark(size, "count");
                    self.totals.add(&self.totals.by_key.len().to_string(), size, || [at; 2])
                })
            }
            (Shape::Series, text) => {
                let is_heading = sum_so_far == 0 && !text.contains([' ', '\t']);
                if let Some((key, count)) = guess::series_row(text) {
                    add(key, count)?;
                } else if guess::is_counting_call(text) {
                    line.skip("a command");
                } else if is_heading || text.contains("dtype: ") {
                    line.skip("a label of pandas");
                } else {
                    self.totals.unread = self.totals.unread.or(Some(line.whole()));
                }
                Ok(())
            }
            (Shape::List, key) => add(key, ""),
            (Shape::Counted, text) => {
                let (count, key) = text.split_once(' ').unwrap_or((text, ""));
                add(key, count)
            }
        }
    }

    fn has_stopped(&self) -> bool {
        self.totals.by_key.len() > MOST_KEYS || self.totals.sum > MOST_RECORDS
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let totals = &self.totals;
        let keys = self.totals.by_key.len();
        if self.has_stopped() {
            let most = if keys > MOST_KEYS {
                count(MOST_KEYS, "different key")
            } else {
                count(MOST_RECORDS, "record")
            };
            return Err(format!(
                "There are more than {most}: check the fields, or paste a sample."
            ));
        }

        if totals.sum == 0 {
            return Err(
                "No records were found: paste keys with their counts, such as “tea,36”.".into()
            );
        }

        // `how` tells the user what was assumed about the format.
        let (how, table) = match &self.shape {
            Shape::Table(table) => ("", Some(table)),
            Shape::Pairs(_) | Shape::Series => (", read as pairs of a key and its count", None),
            Shape::Sizes => ("", None),
            Shape::List => (", read as one key per line", None),
            Shape::Counted => (", read as a count and a key per line", None),
        };
        let has_partitions =
            matches!(self.shape, Shape::Sizes) || table.is_some_and(|table| table.has_partitions);
        let mut imported = if has_partitions {
            let summary = format!(
                "{} that add up to {}",
                count(keys + totals.empty_rows, "size"),
                number(totals.sum)
            );
            Imported::new("Your partitions", summary, judge(totals, OF_PARTITIONS))
        } else {
            let summary =
                format!("{} with {}{how}", count(totals.sum, "record"), count(keys, "key"));
            Imported::new("The keys of your job", summary, judge(totals, OF_KEYS))
                .playing(totals.sample(), Vec::new())
        };
        imported.findings.extend(table.and_then(|table| table.records.shortfall()));
        Ok(imported)
    }
}

impl Totals {
    /// Adds `count` records to a key. `cells` returns where the key and the count are written.
    fn add(&mut self, key: &str, count: &str, cells: impl Fn() -> [Span; 2]) -> Result<(), String> {
        // Some tools print large counts as `1.2e+06`.
        let with_exponent = || {
            sim::decimal::parse(count)
                .filter(|value| *value >= 0.0 && count.contains(['e', 'E']) && count.contains('+'))
        };
        let records = Notation::whole(count)
            .or_else(|| Some(with_exponent()?.round() as u64))
            .ok_or("the count must be a whole number, 0 or more")?;
        let key = if matches!(key, "" | "null" | "\\N") { NULL } else { key };
        if key.len() > MAX_KEY_LENGTH || key.contains(char::is_control) {
            return Err(format!(
                "a key may have at most {MAX_KEY_LENGTH} bytes, and no control characters"
            ));
        }

        self.sum = self.sum.saturating_add(records);
        if records == 0 {
            self.empty_rows += 1;
        } else if let Some(total) = self.by_key.get_mut(key) {
            total.records = total.records.saturating_add(records);
            total.count_at = Span::default();
        } else {
            let [key_at, count_at] = cells();
            self.by_key.insert(key.into(), Total { records, key_at, count_at });
        }
        Ok(())
    }

    /// A shuffled sample of at most `MOST_IN_RUN` records, in the same proportions as the totals.
    fn sample(&self) -> Data {
        let size = self.sum.min(MOST_IN_RUN as u64);
        let mut keys = Vec::new();
        let mut passed = 0;
        let mut random = sim::random::stream(0, "sample");
        for (key, total) in &self.by_key {
            passed += total.records;
            // Rounding the running total keeps rounding errors from adding up.
            let wanted = (passed * size + self.sum / 2) / self.sum;
            while (keys.len() as u64) < wanted {
                keys.insert(random.below(keys.len() as u32 + 1) as usize, key.as_str());
            }
        }
        Data(Some(keys.join("\n")))
    }
}
