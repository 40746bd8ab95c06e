//! Finds the event time and the arrival time in a pasted log or table, and reads them.
//!
//! ```text
//! event_time,received_at
//! 2026-03-14T10:00:02Z,2026-03-14T10:00:03Z
//! ```
//!
//! The two fields are guessed from a `Sample` of the first lines. The `Picker` lets the user
//! override each guess. Then `EventReader` reads all lines.

use super::analysis::Log;
use super::consoles::Console;
use super::rules::RULES;
use crate::model::Ms;
use crate::settings::{Clock, Setting, Shape, Show};
use crate::workload::Times;
use explainer::own_data::{Finding, Fit, Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::settings::Choice;
use explainer::words::number;
use parsers::records::{self, Field, Guess, Picker, Place, Records, Sample, Timeline, find, names};

const MAX_EVENTS: usize = 200_000;
const MAX_TIME_FIELDS: usize = 12;
/// Words that suggest that a field holds the arrival time.
const ARRIVAL: &str = "arrival arrived received receive receipt ingest ingested ingestion \
                       indextime processing processed proctime collector server enqueued observed \
                       inserted loaded append publish";
/// Words that suggest that a field holds the event time.
const EVENT: &str =
    "event happened occurred created client device dvce generated original source rowtime";
const NEEDS_TWO: &str =
    "Each event needs two times, in two fields: when it happened, and when it arrived.";

fn is_arrival(field: &Field) -> bool {
    names::has_word(&field.name, ARRIVAL)
}

/// The fields that hold times, the likeliest first.
fn time_fields<'s>(sample: &'s Sample, lines: &[&str]) -> Vec<&'s Field> {
    let mut rest = Sample::of(lines);
    rest.fields
        .retain(|field| field.filled().any(|value| value.contains(|c: char| c.is_ascii_digit())));
    let mut found: Vec<&Field> = Vec::new();
    for _ in 0..MAX_TIME_FIELDS {
        let guess = find::time(&rest).value;
        let Some(field) = guess.and_then(|best| sample.field(&best.place)) else { break };
        rest.fields.retain(|candidate| candidate.place != field.place);

        let is_copy = found.iter().any(|earlier| repeats(field, earlier));
        // A Unix time cannot be compared with an offset from an unknown start.
        let is_comparable =
            found.first().is_none_or(|first| is_relative(first) == is_relative(field));
        if !is_copy && is_comparable {
            found.push(field);
        }
    }
    found
}

/// Whether a field has numbers that are too small for Unix times.
fn is_relative(field: &Field) -> bool {
    field.is_mostly(|value| {
        parsers::duration::read(value, 1.0).is_some_and(|(number, _)| number < 9e8)
    })
}

/// Whether a field has the time of an earlier one: without a name, or in another unit, as `ts_us`
/// beside `ts_ms`.
fn repeats(field: &Field, earlier: &Field) -> bool {
    if field.name.is_empty() {
        return field.values == earlier.values;
    }
    let without_unit = |name: &str| {
        let mut words = names::words(name);
        words.pop_if(|last| names::unit(last).is_some())?;
        Some(words)
    };
    without_unit(&field.name).is_some_and(|stem| Some(stem) == without_unit(&earlier.name))
}

/// How likely it is that the pasted lines are a log of events with two times.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let console = Console::of(lines);
    if !matches!(console, Console::Other) {
        let texts = console.records(lines);
        let lines = &texts.iter().map(|text| &**text).collect::<Vec<_>>();
        return Fit::Likely.only_if(time_fields(&Sample::of(lines), lines).len() > 1);
    }
    match &time_fields(sample, lines)[..] {
        [] | [_] => Fit::No,
        fields if is_relative(fields[0]) => {
            Fit::Possible.only_if(fields.iter().any(|field| is_arrival(field)))
        }
        fields if fields.iter().any(|field| is_arrival(field)) => Fit::Likely,
        _ => Fit::Possible,
    }
}

/// Whether the first field mostly has the later time.
fn is_later(sample: &Sample, first: &Field, second: &Field) -> bool {
    let mut picker = Picker::new(sample, &Text::default());
    let mut pairs = Pairs::new(Timeline::new(sample, first, &mut picker));
    for (first_time, second_time) in first.values.iter().zip(&second.values) {
        // A row that cannot be read has no vote.
        _ = pairs.push([first_time, second_time]);
    }
    let votes: Ms = pairs.finish(&mut picker).iter().map(|times| times.delay().signum()).sum();
    votes < 0
}

/// The fields that say when an event happened and when it arrived.
fn pick_times<'s>(
    sample: &'s Sample,
    fields: &[&Field],
    picker: &mut Picker,
) -> Option<(&'s Field, &'s Field)> {
    // Guess by the names. `false` is less than `true`, so each key lists what is not wanted.
    let mut event = fields
        .iter()
        .copied()
        .min_by_key(|field| (is_arrival(field), !names::has_word(&field.name, EVENT)));
    let others = fields
        .iter()
        .copied()
        .filter(|field| event.is_some_and(|event| event.place != field.place));
    let mut arrival = others.min_by_key(|field| !is_arrival(field));

    // If the names do not decide, the field with the later times is the arrival.
    let is_named = arrival.is_some_and(is_arrival) && !event.is_some_and(is_arrival);
    if !is_named
        && event.zip(arrival).is_some_and(|(event, arrival)| is_later(sample, event, arrival))
    {
        std::mem::swap(&mut event, &mut arrival);
    }

    let is_doubtful = fields.len() > 2 || (arrival.is_some() && !is_named);
    let event = picker.field(
        "happened",
        sample,
        Guess::asking_if(fields.len() > 2, event, "Is this when each event happened?"),
    );
    let arrival = picker.field(
        "arrived",
        sample,
        Guess::asking_if(is_doubtful, arrival, "Is this when each event arrived?"),
    );
    event.zip(arrival).filter(|(event, arrival)| event.place != arrival.place)
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let console = Console::of(lines);
    let texts = Console::of(lines).records(lines);
    let lines = &texts.iter().map(|text| &**text).collect::<Vec<_>>();
    let sample = Sample::of(lines);
    let mut picker = Picker::new(&sample, text);
    let (event, arrival) =
        pick_times(&sample, &time_fields(&sample, lines), &mut picker).ok_or(NEEDS_TWO)?;
    if is_relative(event) && names::unit(&event.name) != names::unit(&arrival.name) {
        return Err(
            "The two times seem to have different units: write both in the same one.".into()
        );
    }

    if find::has_rounded_times(event) || find::has_rounded_times(arrival) {
        return Err(
            "A spreadsheet has rounded these times: export them with all their digits.".into()
        );
    }

    if find::date(&sample, event).is_some_and(|dates| dates.distinct() > 1) {
        return Err("Dates and times of day stand in separate fields: join each time with its \
                    date."
            .into());
    }
    let pairs = Pairs::new(Timeline::new(&sample, arrival, &mut picker));
    let places = [event.place.clone(), arrival.place.clone()];
    let records = Records::new(&sample.layout, picker.roles());
    let reader =
        EventReader { console, records, places, picker, pairs, cells: Vec::new(), has_more: false };
    Ok(Reading::Rows(Box::new(reader)))
}

/// Collects the two times of each event. Both go on one timeline, so that they share its origin.
struct Pairs {
    timeline: Timeline,
    /// The number of times on the timeline, including those whose partner could not be read.
    pushed: usize,
    /// The position on the timeline after each complete pair.
    ends: Vec<usize>,
}

impl Pairs {
    fn new(timeline: Timeline) -> Pairs {
        Pairs { timeline, pushed: 0, ends: Vec::new() }
    }

    fn push(&mut self, times: [&str; 2]) -> Result<(), String> {
        for time in times {
            self.timeline.push("", time)?;
            self.pushed += 1;
        }
        self.ends.push(self.pushed);
        Ok(())
    }

    fn finish(&mut self, picker: &mut Picker) -> Vec<Times> {
        let times = self.timeline.finish(picker);
        self.ends
            .iter()
            .map(|end| Times { happened: times[end - 2] as Ms, arrived: times[end - 1] as Ms })
            .collect()
    }
}

struct EventReader {
    console: Console,
    records: Records,
    /// Where a row has its event time, and where its arrival time.
    places: [Place; 2],
    picker: Picker,
    pairs: Pairs,
    /// Where each event says when it happened.
    cells: Vec<Span>,
    /// Whether the log has more than `MAX_EVENTS` events.
    has_more: bool,
}

impl Rows for EventReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let Some(record) = self.console.record(line.text) else { return Ok(()) };
        self.records.line(line.with_text(&record), &mut |row| {
            self.has_more = self.cells.len() == MAX_EVENTS;
            if self.has_more || row.is_heading() {
                row.skip("not read as an event");
                return Ok(());
            }
            self.pairs.push(self.places.each_ref().map(|place| row.get(Some(place))))?;
            self.cells.push(row.span(&self.places[0]));
            Ok(())
        })
    }

    fn has_stopped(&self) -> bool {
        self.has_more
    }

    fn finish(mut self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let events = self.pairs.finish(&mut self.picker);
        let log = Log::of(events.into_iter().zip(self.cells).collect())?;
        let mut findings = judge(&log, RULES);
        findings.extend(self.records.shortfall());
        if self.pairs.timeline.lacks_seconds() {
            findings.push(Finding::note(
                "The times have no seconds, so disorder within a minute cannot be seen.",
            ));
        }

        if self.has_more {
            findings.push(Finding::note(format!(
                "Only the first {} events were read.",
                number(MAX_EVENTS)
            )));
        }

        let (excerpt, remark) = log.excerpt();
        findings.push(Finding::limit(remark));
        let settings = [
            (Setting::Show, Show::Windows.word()),
            (Setting::Clock, Clock::Event.word()),
            (Setting::Shape, Shape::Tumbling.word()),
            (Setting::Size, "10"),
            (Setting::Partitions, "1"),
        ];

        let imported = Imported::new(
            "Your events",
            format!("{} events with two times", number(log.events.len())),
            findings,
        );
        Ok(imported.playing(
            excerpt,
            settings.map(|(setting, value)| (setting.key(), value.into())).into(),
        ))
    }
}
