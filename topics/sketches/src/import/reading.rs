//! Reads a paste into a stream of items. It may be a list with one item on each line, a log or
//! table of which one field is counted, or a total for each item, as `GROUP BY` and `uniq -c` give
//! them (`  12 kiwi`). The first lines decide which it is, and a `Picker` lets the reader correct
//! the choice of fields.

use super::rules::{Items, RULES};
use super::{List, checked_item};
use crate::settings::MOST_ITEMS;
use explainer::own_data::{Fit, Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::words::{count, number};
use parsers::cells::bare_key;
use parsers::records::{
    self, Field, Filter, Guess, Notation, Part, Picker, Place, Records, Row, Sample, find, names,
};
use std::collections::BTreeSet;

const MOST_CELLS: usize = 200;
const NO_FIELD: &str = "No field is chosen: choose the one whose values are to be counted.";

/// The field with the response times.
struct Times {
    place: Place,
    notation: Notation,
    /// The unit of bare numbers, in µs.
    unit: f64,
}

/// How a log or a table is read.
struct Fields {
    records: Records,
    filter: Filter,
    item: Place,
    times: Option<Times>,
    count: Option<Place>,
}

enum Shape {
    Fields(Box<Fields>),
    /// Each line is an item.
    List {
        expects_header: bool,
    },
    /// Each line has a count, a space and an item.
    Counted,
}

#[derive(Default)]
struct Collected {
    list: List,
    totals: Vec<(String, u64)>,
    sum: u64,
    /// The first items with their places in the paste, for highlighting.
    cells: Vec<(String, Span)>,
}

struct ItemReader {
    shape: Shape,
    collected: Collected,
}

pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let has_items = if is_list(sample, lines) {
        lines.iter().all(|line| line.split_ascii_whitespace().count() == 1)
    } else {
        let likely_item = || find::key(sample).key.or(find::client(sample, &[]).value);
        sample.fields.len() == 1 || likely_item().is_some()
    };
    Fit::Possible.only_if(has_items && sample.len() > 1)
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let all = Sample::of(lines);
    let mut picker = Picker::new(&all, text);
    let may_have_count_field = !are_totals(lines) && all.named("opcount").is_none();
    let counts = if may_have_count_field { find::totals(&all) } else { None };
    let counts = counts.and_then(|field| picker.field("count", &all, Guess::sure(Some(field))));
    let shape = match counts {
        Some(counts) => Shape::Fields(Box::new(fields_of_totals(&all, counts, picker)?)),
        None if are_totals(lines) && !all.layout.format.is_printed() => Shape::Counted,
        None if is_list(&all, lines) => Shape::List { expects_header: has_header(lines) },
        None => Shape::Fields(Box::new(fields_of_items(&all, picker)?)),
    };
    Ok(Reading::Rows(Box::new(ItemReader { shape, collected: Collected::default() })))
}

fn fields_of_totals(sample: &Sample, count: &Field, mut picker: Picker) -> Result<Fields, String> {
    // The item is a whole column or member, not a part of one, and preferably not a number.
    let is_whole = |field: &&Field| {
        field.is_positional() || matches!(field.place, Place::Column(_) | Place::Member(_))
    };
    let others =
        || sample.fields.iter().filter(is_whole).filter(|field| field.place != count.place);
    let guess = others().min_by_key(|field| field.is_numeric());
    let guess =
        Guess::asking_if(others().count() > 1, guess, "Is this the field that was counted?");
    let item = picker.field("item", sample, guess).ok_or(NO_FIELD)?.place.clone();
    let records = Records::new(&sample.layout, picker.roles());
    Ok(Fields { records, filter: Filter::All, item, times: None, count: Some(count.place.clone()) })
}

fn fields_of_items(all: &Sample, mut picker: Picker) -> Result<Fields, String> {
    let (sample, filter) = picker.filter(all, Filter::for_requests(all, "http_req_duration"));
    let delay = find::delay(&sample);

    // The item is probably the client, or else a key. The response time cannot be either.
    let taken: Vec<_> = delay.value.into_iter().collect();
    let client = find::client(&sample, &taken).value;
    let found = find::key(&sample);
    let likely = client.or(found.key);
    let is_constant =
        |field: &Field| field.distinct() == 1 && found.key.is_some_and(|key| key.distinct() > 1);
    let is_doubtful = likely.is_none() || client.map_or(found.is_doubtful, is_constant);
    let guess = likely.or(sample.field(&Place::Text)).or(sample.fields.first());
    let guess = Guess::asking_if(
        is_doubtful && sample.fields.len() > 1,
        guess,
        "Is this the field to count?",
    );
    let item = picker.field("item", &sample, guess).ok_or(NO_FIELD)?.place.clone();

    // Only one sketch needs times, so a doubtful field is left alone.
    let is_other_number = |field: &Field| {
        let is_named = names::DELAY.fits(&field.name) || names::unit(&field.name).is_some();
        (field.is_counter() && !is_named)
            || names::has_word(&field.name, "id price amount qty quantity age year score")
    };
    let sure_delay =
        delay.value.filter(|field| delay.question.is_none() && !is_other_number(field));
    let times =
        picker.field("response time", &sample, Guess::sure(sure_delay)).map(|field| Times {
            place: field.place.clone(),
            notation: Notation::settle(&sample, field, &mut picker),
            unit: find::delay_unit(&sample, field, &mut picker),
        });
    Ok(Fields {
        records: Records::new(&sample.layout, picker.roles()),
        filter,
        item,
        times,
        count: None,
    })
}

/// Whether each line is one item: the input has no columns, and no header that names its only one.
fn is_list(sample: &Sample, lines: &[&str]) -> bool {
    let format = &sample.layout.format;
    let is_one_word = |text: &&str| !text.trim().contains([' ', '\t']);
    if format.is_printed() {
        return false;
    }
    if let [name] = format.header() {
        return !names::is_known(name);
    }
    if matches!(format, records::Format::Table(_)) {
        return format.header().is_empty() && sample.positional().len() < 2;
    }
    if format.is_json() {
        return false;
    }
    lines.iter().all(is_one_word)
        || (sample.part(Part::Path).is_none() && !has_named_fields(sample))
}

/// Whether the first line of a list names its items, as `user_id` does, and is not one of them.
fn has_header(lines: &[&str]) -> bool {
    let [first, rest @ ..] = lines else { return false };
    let name = first.trim();
    let is_name = name.chars().all(|c| c.is_alphabetic() || "_\"'".contains(c))
        && (names::CLIENT.rank(name).is_some_and(|rank| rank < names::BY_LAST_WORD)
            || names::has_word(name, "id"));
    is_name && !rest.is_empty() && !rest.contains(first)
}

fn has_named_fields(sample: &Sample) -> bool {
    sample.fields.iter().any(|field| !field.name.is_empty())
        || sample.part(Part::Address(0)).is_some()
}

/// Whether the lines are like those of `uniq -c`: a count, which is too short for a timestamp, and
/// a text that no other line has.
fn are_totals(lines: &[&str]) -> bool {
    const MOST_LINES: usize = 200;
    let is_padded = lines.iter().any(|line| line.starts_with(' '));
    let mut items = BTreeSet::new();
    let mut is_total = |(count, item): (&str, &str)| {
        count.len() < 10
            && count.parse::<u32>().is_ok()
            && (!item.contains(' ') || is_padded)
            && items.insert(item.to_string())
    };
    lines.len() > 1
        && lines
            .iter()
            .take(MOST_LINES)
            .all(|line| line.trim().split_once(' ').is_some_and(&mut is_total))
}

impl Times {
    fn milliseconds(&self, row: &Row) -> Option<f64> {
        let micros = self.notation.duration(row.find(&self.place)?, self.unit)?;
        (micros >= 0.0).then_some(micros / 1e3)
    }
}

impl Collected {
    fn add(
        &mut self,
        item: &str,
        total: Option<&str>,
        time: Option<f64>,
        at: impl Fn() -> Span,
    ) -> Result<(), String> {
        if self.cells.len() < MOST_CELLS {
            self.cells.push((item.trim().into(), at()));
        }
        let Some(total) = total else { return self.list.push(item, time) };
        let total = Notation::whole(total).ok_or("the count must be a whole number, 0 or more")?;
        self.totals.push((checked_item(item)?.into(), total));
        self.sum = self.sum.saturating_add(total);
        Ok(())
    }

    /// Lists the items of the totals in a made-up order.
    fn spread_totals(&mut self) {
        /// 2³² divided by the golden ratio: its multiples spread neighbours evenly.
        const STRIDE: u32 = 0x9e37_79b9;
        let repeated = self.totals.iter().flat_map(|(item, count)| (0..*count).map(move |_| item));
        let mut arrivals: Vec<_> =
            (0..MOST_ITEMS).map(|at| at.wrapping_mul(STRIDE)).zip(repeated).collect();
        arrivals.sort_unstable_by_key(|(order, _)| *order);
        self.list.ids.extend(arrivals.iter().map(|(_, item)| self.list.names.id(item)));
    }
}

impl Fields {
    fn line(&mut self, line: Line, collected: &mut Collected) -> Result<(), String> {
        self.records.line(line, &mut |row| {
            if !self.filter.keeps(row) {
                return Ok(());
            }
            row.unless_total()?;
            let item = row
                .find(&self.item)
                .filter(|item| !records::is_missing(item))
                .ok_or("the item is missing")?;
            let time = self.times.as_ref().and_then(|times| times.milliseconds(row));
            let total = self.count.as_ref().map(|place| row.get(Some(place)));
            collected.add(item, total, time, || row.span(&self.item))
        })
    }
}

impl Rows for ItemReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let text = line.text.trim();
        let (item, total, time) = match &mut self.shape {
            Shape::Fields(fields) => return fields.line(line, &mut self.collected),
            _ if text.is_empty() || records::is_margin(text) => return Ok(()),
            Shape::List { expects_header: expects @ true } => {
                *expects = false;
                line.paste.mark_heading(line.whole(), "item");
                return Ok(());
            }
            // redis-cli numbers and quotes the elements of a reply.
            Shape::List { .. } if text.contains(") \"") => (bare_key(text), None, None),
            Shape::List { .. } => {
                (text, None, sim::decimal::parse(text).filter(|number| *number >= 0.0))
            }
            Shape::Counted => {
                let (total, item) =
                    text.split_once(' ').ok_or("write a count, a space and the item")?;
                line.mark(total, "count");
                (item, Some(total), None)
            }
        };
        let at = line.mark(item, "item");
        self.collected.add(item, total, time, || at)
    }

    fn has_stopped(&self) -> bool {
        self.collected.list.has_more || self.collected.sum > u64::from(MOST_ITEMS)
    }

    fn finish(mut self: Box<Self>, _: &Text) -> Result<Imported, String> {
        if self.collected.sum > u64::from(MOST_ITEMS) {
            let most = number(MOST_ITEMS);
            return Err(format!(
                "These seem to be totals of more than {most} items: paste those of a shorter \
                 period."
            ));
        }

        self.collected.spread_totals();
        let Collected { mut list, cells, sum, .. } = self.collected;
        if list.ids.is_empty() {
            return Err("No items were found: paste one per line, a log, a table, or totals such \
                        as “kiwi,12”."
                .into());
        }

        let List { has_more, untimed, capped, .. } = list;
        let is_list = matches!(self.shape, Shape::List { .. });
        // The lines of a list are times only if all of them are numbers.
        if is_list && untimed > 0 {
            list.times.clear();
        }

        let items = Items {
            stream: list.into_stream(),
            cells,
            has_more,
            untimed,
            capped,
            are_totals: sum > 0,
        };
        let mut findings = judge(&items, RULES);
        if let Shape::Fields(fields) = &self.shape {
            findings.extend(fields.records.shortfall());
        }

        let summary =
            count(items.stream.length(), "item") + if is_list { ", each a whole line" } else { "" };
        Ok(Imported::new("Your items", summary, findings).playing(items.stream, Vec::new()))
    }
}
