//! Guesses which field of a log or table is the *delay*, that is, how long a request or a message
//! took, and which unit its bare numbers have.

use crate::duration;
use crate::records::balancer::Balancer;
use crate::records::names::{self, DELAY};
use crate::records::{Field, Format, Guess, Part, Picker, Sample, moment};
use std::ops::Range;

// The sizes of units, in µs.
const SECONDS: f64 = 1e6;
const MILLISECONDS: f64 = 1e3;
const NANOSECONDS: f64 = 1e-3;
/// The units from which the user can choose.
const UNITS: [(&str, f64); 5] = [
    ("milliseconds", MILLISECONDS),
    ("seconds", SECONDS),
    ("microseconds", 1.0),
    ("nanoseconds", NANOSECONDS),
    ("minutes", 60e6),
];
/// If the median of bare numbers is in this range, they are taken for milliseconds without asking.
const PLAUSIBLE_MS: Range<f64> = 0.2..10_000.0;
/// Bare numbers with a higher median are taken for nanoseconds.
const MOST_MS: f64 = 1e6;

/// The field in which a known tool writes delays. Names are in lower case and without punctuation.
struct ToolField {
    name: &'static str,
    /// If other tools use the name, too: a field that only this tool has.
    companion: Option<&'static str>,
    unit_us: f64,
}

impl ToolField {
    const fn unique(name: &'static str, unit_us: f64) -> ToolField {
        ToolField { name, companion: None, unit_us }
    }

    const fn beside(companion: &'static str, name: &'static str, unit_us: f64) -> ToolField {
        ToolField { name, companion: Some(companion), unit_us }
    }

    fn find_in<'s>(&self, sample: &'s Sample) -> Option<&'s Field> {
        let has_companion = self.companion.is_none_or(|name| sample.named(name).is_some());
        if has_companion { sample.named(self.name) } else { None }
    }
}

const TOOL_FIELDS: [ToolField; 15] = [
    // curl
    ToolField::unique("timetotal", SECONDS),
    // hyperfine
    ToolField::beside("exitcodes", "times", SECONDS),
    // nginx
    ToolField::unique("requesttime", SECONDS),
    ToolField::unique("upstreamresponsetime", SECONDS),
    ToolField::unique("rt", SECONDS),
    ToolField::unique("urt", SECONDS),
    // hey
    ToolField::beside("dnsdialup", "responsetime", SECONDS),
    // Vegeta
    ToolField::beside("attack", "latency", NANOSECONDS),
    // JMeter
    ToolField::beside("threadname", "elapsed", MILLISECONDS),
    ToolField::beside("responsecode", "elapsed", MILLISECONDS),
    // k6, as CSV and as JSON
    ToolField::unique("metricvalue", MILLISECONDS),
    ToolField::beside("metric", "datavalue", MILLISECONDS),
    // Caddy
    ToolField::beside("requestremoteip", "duration", SECONDS),
    // Traefik
    ToolField::beside("requestpath", "duration", NANOSECONDS),
    // CloudFront
    ToolField::beside("xedgelocation", "timetaken", SECONDS),
];

/// If a known tool or load balancer has written the input, its field of delays and their unit.
fn delay_of_known_tool<'s>(sample: &'s Sample) -> Option<(&'s Field, f64)> {
    let of_tools =
        TOOL_FIELDS.iter().filter_map(|tool| Some((tool.find_in(sample)?, tool.unit_us)));
    let of_balancers = Balancer::ALL.into_iter().filter_map(|balancer| {
        let field = sample.part(Part::ResponseTime(balancer))?;
        Some((field, balancer.unit()))
    });
    of_tools.chain(of_balancers).find(|(field, _)| could_be_durations(field))
}

/// The unit in µs of a field that only one tool has, such as curl's `time_total`.
pub fn unit_of_tool(name: &str) -> Option<f64> {
    let name = names::words(name).concat();
    let tool = TOOL_FIELDS.iter().find(|tool| tool.name == name && tool.companion.is_none())?;
    Some(tool.unit_us)
}

fn could_be_durations(field: &Field) -> bool {
    let is_unix_time = |value: &str| duration::number(value).and_then(moment::unix_us).is_some();
    field.is_mostly(duration::is_number_or_duration) && !field.filled().all(is_unix_time)
}

/// Finds the delay by its name, or else by the unit of its values, or else among the bare numbers.
pub fn delay<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    if let Some(field) = by_name(sample) {
        return Guess::sure(Some(field));
    }

    let with_units = sample.columns_and_members().find(|field| field.is_mostly(duration::has_unit));
    if let Some(field) = with_units.or_else(|| sample.part(Part::Duration(0))) {
        let has_second = sample.part(Part::Duration(1)).is_some_and(Field::is_mostly_filled);
        let question = "Each line has several durations. Which one is the delay?";
        return Guess::asking_if(has_second, Some(field), question);
    }
    among_bare_numbers(sample)
}

fn by_name<'s>(sample: &'s Sample) -> Option<&'s Field> {
    if let Some((field, _)) = delay_of_known_tool(sample) {
        return Some(field);
    }

    let has_reliable_name =
        |field: &Field| DELAY.fits_well(&field.name) && could_be_durations(field);
    // Such as `render_ms`, but neither the rate `requests_per_s` nor the timestamp `time_ms`.
    let has_unit_in_name = |field: &&Field| {
        names::unit(&field.name).is_some()
            && !names::has_word(&field.name, "requests req count")
            && !names::TIME.fits(&field.name)
            && could_be_durations(field)
    };
    sample
        .best(&DELAY, has_reliable_name)
        .or_else(|| sample.fields.iter().find(has_unit_in_name))
        .or_else(|| sample.best(&DELAY, could_be_durations))
}

/// Chooses among the fields of numbers whose meaning is not known.
fn among_bare_numbers<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    let is_unknown = |field: &&Field| {
        field.is_positional() || (field.is_column_or_member() && !names::is_known(&field.name))
    };
    let is_numeric = |field: &&Field| could_be_durations(field) && field.is_mostly_filled();
    let numeric: Vec<&Field> = sample.fields.iter().filter(is_unknown).filter(is_numeric).collect();

    // In a log, whole numbers are sizes, ports and the like.
    let has_words = sample.layout.format == Format::Log
        && !sample.positional().iter().all(|field| field.is_numeric());
    let is_log = has_words || sample.part(Part::Path).is_some();
    let mut likely = numeric.clone();
    likely.retain(|field| {
        !field.is_counter() && !field.is_status() && (!is_log || field.has_fractions())
    });

    match (&likely[..], &numeric[..]) {
        // In a log the first is taken: nginx logs the time of the whole request before the time of
        // the upstream server.
        ([first, others @ ..], _) if others.is_empty() || is_log => {
            let question = "Nothing says which number is the delay. Is it this one?";
            Guess::asking_if(numeric.len() > 1, Some(*first), question)
        }
        ([], [only]) if !is_log => Guess::sure(Some(*only)),
        _ => Guess::asking_if(!numeric.is_empty(), None, "Which field is the delay?"),
    }
}

/// Decides the unit of the bare numbers in a field of delays, and returns its size in µs.
pub fn delay_unit(sample: &Sample, field: &Field, picker: &mut Picker) -> f64 {
    let mut numbers = field.numbers();
    numbers.sort_by(f64::total_cmp);
    let Some(median) = sim::quantile::upper(&numbers, 0.5) else { return MILLISECONDS };

    let question = "Nothing names the unit of these delays. Which is it?";
    let guess = if let Some(unit) = stated_unit(sample, field) {
        // A rare unit, such as hours, is not among the choices. The picker would take the first.
        if UNITS.iter().all(|(_, choice)| *choice != unit) {
            return unit;
        }
        Guess::sure(unit)
    } else if is_like_nginx(sample, field) {
        Guess::doubtful(SECONDS, question)
    } else {
        let unit = if median > MOST_MS { NANOSECONDS } else { MILLISECONDS };
        Guess::asking_if(!PLAUSIBLE_MS.contains(&median), unit, question)
    };
    picker.choose("unit", &UNITS, guess)
}

/// The unit that the field's name, its tool, or a row of units below a spreadsheet's header gives.
fn stated_unit(sample: &Sample, field: &Field) -> Option<f64> {
    if let Some(unit) = names::unit(&field.name) {
        return Some(unit);
    }
    match delay_of_known_tool(sample) {
        Some((tool_field, unit)) if tool_field.place == field.place => Some(unit),
        _ => duration::unit(field.filled().next()?),
    }
}

/// In its access log, nginx writes seconds with three decimals.
fn is_like_nginx(sample: &Sample, field: &Field) -> bool {
    let has_three_decimals =
        |value: &str| value.rsplit_once('.').is_some_and(|(_, decimals)| decimals.len() == 3);
    field.name.is_empty()
        && sample.part(Part::Path).is_some()
        && field.is_mostly(has_three_decimals)
}
