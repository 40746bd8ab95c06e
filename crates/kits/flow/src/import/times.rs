//! Reads the times of requests from a log or a table, such as:
//!
//! ```text
//! time,user
//! 0.5,shop
//! ```
//!
//! `fit` rates whether a paste is of this kind. `read` chooses the fields from a sample of the
//! first lines; the `Picker` lets the reader correct each guess. `Times` then takes the rows one by
//! one.

use super::requests::{MOST_READ, Requests};
use super::rules::{Log, RULES, SIDECAR};
use explainer::own_data::{
    Fit, Import, Imported, InputMode, Line, Reading, Rows, Span, Text, judge,
};
use explainer::words::count;
use histories::history::Names;
use parsers::records::{
    self, Filter, Guess, Notation, Picker, Place, Records, Row, Sample, Timeline, find, log,
};

pub const TIMES: Import = Import {
    key: "times",
    kind: "times",
    title: "Request times",
    hint: "An access log, a table (CSV or a spreadsheet’s cells), JSON, or one request per line. \
           Each request needs a time: seconds, a Unix time or a date. A client or user is \
           optional, and rows may also count the requests of each second or minute.",
    example: "time,user\n0.5,shop\n1.0,crawler\n1.1,crawler\n1.1,crawler\n1.2,crawler\n\
              1.2,crawler\n1.3,crawler\n1.3,crawler\n1.4,crawler\n2.5,shop\n4.0,shop\n",
    fit: |text| records::fit(text, |sample, _| fit(sample)),
    fields: include_str!("fields.tsv"),
    input_mode: InputMode::TimedRows,
    most_bytes: records::MOST_BYTES,
    read,
};

const NEEDED: &str = "Paste an access log, a table with a column of times, or one time per line, \
                      such as 12.5 for seconds since the start.";

fn fit(sample: &Sample) -> Fit {
    let guess = find::time(sample);
    let Some(time) = guess.value else { return Fit::No };
    if sample.len() < 2 {
        return Fit::No;
    }
    // Any sorted column may be guessed to be the time, such as the clicks of a ranking.
    if guess.question.is_some()
        && time.is_numeric()
        && !time.is_positional()
        && !records::names::TIME.fits(&time.name)
    {
        return Fit::No;
    }
    let has_paths = sample.fields.iter().any(|field| field.share(log::is_path) > 0.5);
    let is_sure = |guess: Guess<Option<&records::Field>>| {
        guess.question.is_none() && guess.value.is_some_and(|field| !field.name.is_empty())
    };
    let are_requests =
        has_paths || is_sure(find::client(sample, &[time])) || is_sure(find::count(sample, time));
    if are_requests && !time.is_positional() { Fit::Likely } else { Fit::Possible }
}

fn read(text: &Text) -> Result<Reading, String> {
    let lines = records::first_lines(text)?;
    let all = Sample::of(&lines);
    let mut picker = Picker::new(&all, text);
    let (sample, filter) = picker.filter(&all, Filter::for_requests(&all, "http_reqs"));

    let Some(time) = picker.field("time", &sample, find::time(&sample)) else {
        return Err(format!("{} {NEEDED}", find::why_no_time(&sample)));
    };
    if find::has_rounded_times(time) {
        let why = "A spreadsheet has rounded these times to a few digits. Format their column as \
                   a number, and copy it again.";
        return Err(why.into());
    }
    let date = find::date(&sample, time)
        .and_then(|date| picker.field("date", &sample, Guess::sure(Some(date))));
    let timeline = Timeline::new(&sample, time, &mut picker);

    let guess = find::count(&sample, time);
    let may_count = guess.value.is_some()
        || sample.fields.iter().any(|field| field.place != time.place && field.is_numeric());
    let counted = if may_count { picker.field("count", &sample, guess) } else { None };
    let counts = counted.map(|field| Counts {
        place: field.place.clone(),
        notation: Notation::settle(&sample, field, &mut picker),
        is_rate: find::is_rate(field),
    });

    let taken: Vec<_> = [Some(time), date, counted].into_iter().flatten().collect();
    let client = picker.field("client", &sample, find::client(&sample, &taken));
    let place = |field: &records::Field| field.place.clone();
    let fields = Fields {
        time: place(time),
        date: date.map(place),
        client: client.map(place),
        counts,
        filter,
    };
    let records = Records::new(&sample.layout, picker.roles());
    Ok(Reading::Rows(Box::new(Times {
        records,
        fields,
        picker,
        timeline,
        tally: Tally::default(),
    })))
}

/// A field that says how many requests each row represents.
struct Counts {
    place: Place,
    notation: Notation,
    /// Whether the numbers are requests per second.
    is_rate: bool,
}

impl Counts {
    fn read(&self, row: &Row) -> Result<f64, String> {
        let text = row.get(Some(&self.place));
        if text.is_empty() {
            return Ok(0.0);
        }
        let count = self.notation.number(text).filter(|count| *count >= 0.0);
        count.ok_or_else(|| format!("“{}” is not a number of requests", link::shorten(text)))
    }
}

/// Where in a row each value is.
struct Fields {
    time: Place,
    date: Option<Place>,
    client: Option<Place>,
    counts: Option<Counts>,
    filter: Filter,
}

/// The rows that have been read, field by field.
#[derive(Default)]
struct Tally {
    users: Vec<u32>,
    names: Names,
    /// Empty unless the rows have counts.
    counts: Vec<f64>,
    /// The number of rows whose time or count could not be read.
    faulty: usize,
    /// The number of rows that are no requests.
    others: usize,
    sidecar: Option<Span>,
    /// Whether a request came after the limit.
    has_more: bool,
}

impl Tally {
    fn add_time_and_count(
        &mut self,
        row: &Row,
        fields: &Fields,
        timeline: &mut Timeline,
    ) -> Result<(), String> {
        let count = fields.counts.as_ref().map(|counts| counts.read(row)).transpose()?;
        timeline.push(row.get(fields.date.as_ref()), row.get(Some(&fields.time)))?;
        self.counts.extend(count);
        Ok(())
    }
    fn add(&mut self, row: &Row, fields: &Fields, timeline: &mut Timeline) -> Result<(), String> {
        if !fields.filter.keeps(row) {
            self.others += 1;
            row.skip("not a request");
            return Ok(());
        }
        if self.users.len() == MOST_READ {
            self.has_more = true;
            return Ok(());
        }

        if let Err(why) = self.add_time_and_count(row, fields, timeline) {
            let is_first_row = self.users.is_empty() && self.faulty == 0;
            if row.is_total(None) || (is_first_row && row.is_heading()) {
                row.skip("a heading or a total");
                return Ok(());
            }
            self.faulty += 1;
            return Err(why);
        }

        let client = row.get(fields.client.as_ref());
        let client = log::address(client).unwrap_or(client);
        if self.sidecar.is_none() && client == SIDECAR {
            self.sidecar = fields.client.as_ref().map(|place| row.span(place));
        }
        self.users.push(self.names.number(client));
        Ok(())
    }
}

struct Times {
    records: Records,
    fields: Fields,
    picker: Picker,
    timeline: Timeline,
    tally: Tally,
}

impl Rows for Times {
    fn line(&mut self, line: Line) -> Result<(), String> {
        self.records.line(line, &mut |row| self.tally.add(row, &self.fields, &mut self.timeline))
    }

    fn has_stopped(&self) -> bool {
        self.tally.has_more
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let Times { records, fields, mut picker, mut timeline, tally } = *self;
        let Tally { users, names, counts, faulty, others, sidecar, has_more } = tally;
        let times_ms = timeline.finish(&mut picker);
        if times_ms.is_empty() || times_ms.len() < faulty {
            return Err(format!(
                "Most lines have no valid time in the field that was taken for it. {NEEDED}"
            ));
        }

        let timed = times_ms.into_iter().zip(users).collect();
        let requests = match fields.counts {
            Some(field) => Requests::counted(timed, &counts, field.is_rate)?,
            None => Requests::single(timed, timeline.lacks_seconds()),
        };

        let summary =
            format!("{} from {}", count(requests.all.len(), "request"), count(names.len(), "user"));
        let (arrivals, busiest) = requests.arrivals(names.len());
        let busiest_user = names
            .get(busiest)
            .filter(|name| names.len() > 1 && !name.is_empty())
            .map(link::shorten);
        let log = Log { requests, arrivals, busiest_user, others, sidecar, has_more };
        let mut findings = judge(&log, RULES);
        findings.extend(records.shortfall());
        Ok(Imported::new("Your requests", summary, findings).playing(log.arrivals, Vec::new()))
    }
}
