//! Reads queries and their counts from a list, a table or a log.
//!
//! `read` looks at the first lines to choose a `Shape`, such as `61 refund` or `refund,61`.
//! `Searches` then reads all lines in that shape, and marks what it took as a query and as a count,
//! so that the page can highlight them.

use super::fields::{self, is_header, is_title};
use super::{Tally, split_count_and_text};
use crate::service::MAX_TEXT_LENGTH;
use crate::settings::MOST_QUERIES;
use explainer::own_data::{Finding, Fit, Imported, Line, Reading, Rows, Span, Text};
use explainer::words::{number, whole_percent};
use parsers::cells::bare_key;
use parsers::records::{
    self, Format, Guess, Notation, Part, Picker, Place, Records, Sample, names,
};
use quantity::Unit;

/// Of a long list, only this many lines are marked.
const MARKED_LINES: u32 = 400;
const NOT_A_COUNT: &str = "the count must be a whole number, 0 or more";
/// What analytics services write if they do not know the query.
const PLACEHOLDERS: [&str; 3] = ["(not set)", "(not provided)", "(other)"];

/// A count, which keyword tools shorten to `12.4K` or `1.2M`.
fn searches(text: &str) -> Option<u64> {
    const SHORTENED: quantity::Notation =
        quantity::Notation::printed(&[("k K", Unit::ONE.times(1e3)), ("M", Unit::ONE.times(1e6))]);
    if let Some(count) = Notation::whole(text) {
        return Some(count);
    }
    if !text.ends_with(['k', 'K', 'M']) {
        return None;
    }
    let count = SHORTENED.value(text, Unit::ONE).filter(|count| *count >= 0.0)?;
    Some((count + 0.5) as u64)
}

/// The count and the text in a line such as `refund 61`, which is no row of a table.
fn counted_at_end(line: &str) -> Option<(u64, &str)> {
    if line.contains(['\t', ',', ';', '|']) {
        return None;
    }
    let (text, count) = line.trim().rsplit_once(' ')?;
    Some((count.parse().ok()?, text.trim_end_matches(':')))
}

/// The pairs in a line of `{"refund": 61}` or of Python's `[('refund', 61)]`. `None`: the line has
/// something else.
fn quoted_pairs(line: &str) -> Option<Vec<(u64, &str)>> {
    let is_punctuation = |c: char| c.is_whitespace() || "{}[](),".contains(c);
    let mut rest = line.trim_start_matches("Counter").trim_start_matches(is_punctuation);
    let mut pairs = Vec::new();
    while let Some(quote) = rest.chars().next() {
        let (text, after) = rest.strip_prefix(['"', '\''])?.split_once(quote)?;
        if text.contains('\\') {
            return None; // Escapes are not supported.
        }
        let after = after.trim_start().strip_prefix([':', ','])?.trim_start();
        let (count, after) = after.split_once(is_punctuation).unwrap_or((after, ""));
        pairs.push((count.parse().ok()?, text));
        rest = after.trim_start_matches(is_punctuation);
    }
    Some(pairs)
}

/// Whether the lines are one dictionary or list of `quoted_pairs`, rather than many JSON records.
fn are_quoted_pairs(lines: &[&str]) -> bool {
    const OPENINGS: [&str; 4] = ["{", "[(", "(", "Counter("];
    let Some(first) = lines.first() else { return false };
    let has_opening = OPENINGS.iter().any(|opening| first.starts_with(opening));
    let braces: usize = lines.iter().map(|line| line.matches('{').count()).sum();
    has_opening && braces <= 1 && lines.iter().all(|line| quoted_pairs(line).is_some())
}

/// Reads records with fields (a table, JSON or a log), given where the query and the count are.
struct Fields {
    records: Records,
    query: Place,
    values: Values,
    count: Option<Place>,
}

/// What the field of the queries holds.
enum Values {
    Queries,
    /// Addresses, some of which have a query as a parameter.
    Addresses,
    Alternating(Alternating),
}

/// Queries and counts in turn, as in Solr's facets and after Redis's `WITHSCORES`.
#[derive(Default)]
struct Alternating {
    /// The query that still waits for its count.
    query: Option<String>,
}

impl Alternating {
    /// Whether every second value is a whole number, and most of those between them are not.
    fn fits<'a>(values: impl Iterator<Item = &'a str>) -> bool {
        let are_counts: Vec<_> = values.map(|value| Notation::whole(value).is_some()).collect();
        let (pairs, _) = are_counts.as_chunks::<2>();
        let all_end_in_counts = pairs.iter().all(|pair| pair[1]);
        let numeric_queries = pairs.iter().filter(|pair| pair[0]).count();
        pairs.len() > 1 && all_end_in_counts && 2 * numeric_queries < pairs.len()
    }

    fn add(&mut self, value: &str, tally: &mut Tally) -> Result<(), String> {
        let Some(query) = self.query.take() else {
            self.query = Some(value.into());
            return Ok(());
        };
        tally.add(&query, Notation::whole(value).ok_or(NOT_A_COUNT)?)
    }
}

/// The format of the input.
enum Shape {
    SearchPerLine,
    /// A search in each line, below a title such as `query`.
    Titled,
    CountThenQuery,
    QueryThenCount,
    QuotedPairs,
    Alternating(Alternating),
    Fields(Box<Fields>),
}

/// Reads the input line by line, and adds up its searches.
struct Searches {
    shape: Shape,
    tally: Tally,
}

/// The shape of a list that has counts but is no table.
fn counted_list(lines: &[&str]) -> Option<Shape> {
    let rows = || lines.iter().copied().filter(|line| !records::is_margin(line.trim()));
    let starts_with_count = |line: &str| {
        split_count_and_text(line).is_some() && !line.contains('\t') && !line.contains(" | ")
    };
    let ends_with_count =
        |line: &str| counted_at_end(line).is_some() && Part::Time(0).find(line).is_none();

    if are_quoted_pairs(lines) {
        Some(Shape::QuotedPairs)
    } else if rows().all(starts_with_count) {
        Some(Shape::CountThenQuery)
    } else if rows().count() > 1 && rows().all(ends_with_count) {
        Some(Shape::QueryThenCount)
    } else if Alternating::fits(rows().map(bare_key)) {
        Some(Shape::Alternating(Alternating::default()))
    } else {
        None
    }
}

/// Whether a text looks like something that a person types into a search box.
fn looks_typed(text: &str) -> bool {
    let is_plain = text.chars().all(|c| c.is_alphanumeric() || " \t-'".contains(c));
    is_plain && text.len() <= MAX_TEXT_LENGTH && text.contains(char::is_alphabetic)
}

/// How likely it is that a pasted text is meant for this import.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    if let Some(field) = fields::evident_query(sample) {
        if fields::has_addresses(field) {
            return Fit::Possible;
        }
        // A field that is only called "text" could hold anything.
        let has_clear_name =
            names::has_word(&field.name, "query search") || !names::has_word(&field.name, "text");
        if has_clear_name && field.is_mostly(looks_typed) {
            return Fit::Likely;
        }
    }
    if lines.first().is_some_and(|line| is_title(line) && looks_typed(line)) {
        return Fit::Likely;
    }

    let typed_lines = lines.iter().filter(|line| looks_typed(bare_key(line))).count();
    let is_list = 2 * typed_lines >= lines.len();
    let is_counted = fields::columns(sample).count() == 2
        && fields::columns(sample).any(|field| field.is_mostly(looks_typed));
    let has_impressions = sample.named("impressions").is_some();
    Fit::Possible.only_if(is_list || is_counted || are_quoted_pairs(lines) || has_impressions)
}

/// Chooses the shape from the first lines, and returns a reader for all lines.
pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let reading = |shape| Ok(Reading::Rows(Box::new(Searches { shape, tally: Tally::default() })));
    if let Some(shape) = counted_list(lines) {
        return reading(shape);
    }

    let sample = fields::sample(lines);
    let mut picker = Picker::new(&sample, text);
    if matches!(lines[..], [line] if is_header(line)) {
        return Err("This seems to be only the header of a table: paste its rows too.".into());
    }
    if !has_fields(&sample) {
        return reading(plain_list(&sample, lines)?);
    }
    if sample.is_empty() {
        return Err("This result is empty: paste one that has queries.".into());
    }

    // The picker takes our guess, unless the user has chosen a field.
    let alternating = fields::columns(&sample)
        .find(|field| sample.fields.len() == 1 && Alternating::fits(field.filled()));
    let guess =
        if alternating.is_some() { Guess::sure(alternating) } else { fields::query(&sample) };
    let Some(query) = picker.field("query", &sample, guess) else {
        return Err("No field with queries was found: choose one, or paste rows such as \
                    “refund,61”."
            .into());
    };

    let (values, count) = if alternating.is_some() {
        (Values::Alternating(Alternating::default()), None)
    } else {
        let count = picker.field("count", &sample, fields::count(&sample, query));
        let values = if fields::has_addresses(query) { Values::Addresses } else { Values::Queries };
        (values, count.map(|field| field.place.clone()))
    };
    let records = Records::new(&sample.layout, picker.roles());
    reading(Shape::Fields(Box::new(Fields { records, query: query.place.clone(), values, count })))
}

/// Whether the input consists of records with fields, rather than of plain lines.
fn has_fields(sample: &Sample) -> bool {
    let format = &sample.layout.format;
    let is_headed_numbers =
        !format.header().is_empty() && fields::columns(sample).all(fields::is_numeric);
    let is_table = matches!(format, Format::Table(_))
        && (fields::columns(sample).count() > 1 || is_headed_numbers);
    fields::evident_query(sample).is_some() || is_table || format.is_json() || format.is_printed()
}

/// The shape of a list with one search in each line. Refuses lines that are clearly something else.
fn plain_list(sample: &Sample, lines: &[&str]) -> Result<Shape, String> {
    if lines.iter().any(|line| line.starts_with("[{") || line.trim() == "[") {
        return Err("This seems to be JSON with other text around it: paste only the JSON.".into());
    }
    let times = sample.part(Part::Time(0));
    let is_log = times.is_some_and(|times| 2 * times.filled().count() > sample.len());
    if is_log {
        return Err("This log has no field such as query=… or ?q=…: paste only the queries.".into());
    }

    let has_title = lines.first().is_some_and(|line| is_title(line));
    Ok(if has_title { Shape::Titled } else { Shape::SearchPerLine })
}

impl Fields {
    fn read_line(&mut self, line: Line, tally: &mut Tally) -> Result<(), String> {
        let Fields { records, query, values, count } = self;
        records.line(line, &mut |row| {
            let text = row.get(Some(query));
            if count.is_some() && (row.is_total(None) || text.starts_with("Total: ")) {
                return Err("this seems to be a row of sums, and is left out".into());
            }

            let searches = match count.as_ref() {
                Some(place) => row.find(place).and_then(searches).ok_or(NOT_A_COUNT)?,
                None => 1,
            };
            match values {
                Values::Alternating(pairs) => pairs.add(text, tally),
                Values::Addresses => {
                    let Some(query) = fields::in_address(text) else {
                        row.skip("no search");
                        return Ok(());
                    };
                    tally.add(&query, searches)
                }
                Values::Queries if PLACEHOLDERS.contains(&text) => {
                    Err(format!("“{text}” is no query, and is left out"))
                }
                Values::Queries if count.is_some() => tally.add(text, searches),
                Values::Queries => {
                    tally.add(text, 1)?;
                    row.further(query).into_iter().try_for_each(|text| tally.add(text, 1))
                }
            }
        })
    }
}

impl Rows for Searches {
    fn line(&mut self, line: Line) -> Result<(), String> {
        if line.number == MARKED_LINES && !matches!(self.shape, Shape::Fields(_)) {
            line.paste.end_marks(Span::whole_line(line.number));
        }
        let text = line.text.trim();
        let tally = &mut self.tally;
        let pairs = match &mut self.shape {
            Shape::Fields(fields) => return fields.read_line(line, tally),
            _ if text.is_empty() || records::is_margin(text) => return Ok(()),
            Shape::Titled => {
                line.skip("a heading");
                self.shape = Shape::SearchPerLine;
                return Ok(());
            }
            Shape::SearchPerLine => {
                line.mark(text, "query");
                return tally.add(bare_key(text), 1);
            }
            Shape::Alternating(pairs) => {
                line.mark(text, if pairs.query.is_some() { "count" } else { "query" });
                return pairs.add(bare_key(text), tally);
            }
            Shape::CountThenQuery => {
                vec![split_count_and_text(text).ok_or("write a count, a space and the query")?]
            }
            Shape::QueryThenCount => {
                vec![counted_at_end(text).ok_or("write the query, a space and its count")?]
            }
            Shape::QuotedPairs => quoted_pairs(line.text)
                .ok_or("write each query in quotation marks, followed by its count")?,
        };

        // A bad pair does not stop the others. The first error is reported.
        line.mark(text, "count");
        let mut result = Ok(());
        for (count, query) in pairs {
            line.mark(query, "query");
            result = result.and(tally.add(query, count));
        }
        result
    }

    fn has_stopped(&self) -> bool {
        self.tally.is_overfull
    }

    fn finish(self: Box<Self>, text: &Text) -> Result<Imported, String> {
        if self.tally.is_overfull {
            let most = number(MOST_QUERIES);
            return Err(format!(
                "There are more than {most} different queries: keep the {most} most frequent ones."
            ));
        }

        let queries = self.tally.queries();
        let best = queries.iter().rev().max_by_key(|query| query.count);
        let best =
            best.ok_or("No queries were found: paste one in each line, with or without a count.")?;
        let searches: u64 = queries.iter().map(|query| query.count).sum();
        let share = whole_percent(best.count as f64 / searches.max(1) as f64);
        let head =
            format!("The most frequent query is “{}”, with {}.", best.text, number(best.count));
        let mut findings =
            vec![Finding::note(head).because(format!("That is {share} of the searches."))];
        findings.extend(self.shape.assumption().map(Finding::note));
        if let Shape::Fields(fields) = &self.shape {
            findings.extend(fields.records.shortfall());
        }

        if !text.rejected().lines.is_empty() {
            findings.push(Finding::note("These figures leave out what could not be read."));
        }
        let summary =
            format!("Different queries: {}. Searches: {}", number(queries.len()), number(searches));
        Ok(Imported::new("Your queries", summary, findings).playing(queries, Vec::new()))
    }
}

impl Shape {
    /// What the reader had to assume about this shape, as a sentence for the user.
    fn assumption(&self) -> Option<&'static str> {
        const COUNT_AFTER: &str = "The number after each query was read as its count.";
        Some(match self {
            Shape::SearchPerLine | Shape::Titled => "Each whole line was read as one search.",
            Shape::CountThenQuery => "The number before each query was read as its count.",
            Shape::QueryThenCount | Shape::QuotedPairs | Shape::Alternating(_) => COUNT_AFTER,
            Shape::Fields(fields) => match fields.values {
                Values::Alternating(_) => COUNT_AFTER,
                Values::Addresses => "Only addresses with a parameter such as ?q= were read.",
                Values::Queries if fields.count.is_none() => "Each row was read as one search.",
                Values::Queries => return None,
            },
        })
    }
}
