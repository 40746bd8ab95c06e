//! Finds how long a request or a message took.

use crate::duration;
use crate::records::balancer::Balancer;
use crate::records::names::{self, DELAY};
use crate::records::{Field, Format, Guess, Part, Picker, Place, Sample, moment};
use sim::order::sorted_floats;

const SECONDS: f64 = 1e6;
const MILLISECONDS: f64 = 1e3;
const NANOSECONDS: f64 = 1e-3;
/// The units that bare numbers can have, each with its size in µs.
const UNITS: [(&str, f64); 5] = [
    ("milliseconds", MILLISECONDS),
    ("seconds", SECONDS),
    ("microseconds", 1.0),
    ("nanoseconds", NANOSECONDS),
    ("minutes", 60e6),
];

/// Delays of known tools: the name of the field, the name of another field that tells the tool, and
/// the unit.
const TOOL_FIELDS: [(&str, &str, f64); 15] = [
    // curl
    ("timetotal", "", SECONDS),
    // hyperfine
    ("times", "exitcodes", SECONDS),
    // nginx
    ("requesttime", "", SECONDS),
    ("upstreamresponsetime", "", SECONDS),
    ("rt", "", SECONDS),
    ("urt", "", SECONDS),
    // hey, Vegeta, JMeter, k6 as CSV and as JSON
    ("responsetime", "dnsdialup", SECONDS),
    ("latency", "attack", NANOSECONDS),
    ("elapsed", "threadname", MILLISECONDS),
    ("elapsed", "responsecode", MILLISECONDS),
    ("metricvalue", "", MILLISECONDS),
    ("datavalue", "metric", MILLISECONDS),
    // Caddy, Traefik, CloudFront
    ("duration", "requestremoteip", SECONDS),
    ("duration", "requestpath", NANOSECONDS),
    ("timetaken", "xedgelocation", SECONDS),
];

fn of_tool<'s>(sample: &'s Sample) -> Option<(&'s Field, f64)> {
    let logged = Balancer::ALL
        .into_iter()
        .filter_map(|it| Some((sample.part(Part::ResponseTime(it))?, it.unit())));
    let known =
        TOOL_FIELDS.iter().filter(|tool| tool.1.is_empty() || sample.named(tool.1).is_some());
    known
        .filter_map(|tool| Some((sample.named(tool.0)?, tool.2)))
        .chain(logged)
        .find(|found| is_duration(found.0))
}

/// The unit in µs of a field that only one tool has, such as curl's `time_total`.
pub fn unit_of_tool(name: &str) -> Option<f64> {
    let name = names::words(name).concat();
    TOOL_FIELDS.iter().find(|tool| tool.0 == name && tool.1.is_empty()).map(|tool| tool.2)
}

fn is_duration(field: &Field) -> bool {
    let is_timestamp = |value: &str| duration::number(value).and_then(moment::unix_us).is_some();
    field.is_mostly(|value| duration::read(value, 1.0).is_some())
        && !field.filled().all(is_timestamp)
}

pub fn delay<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    let has_unit = |field: &Field| {
        field.is_mostly(|value| duration::read(value, 1.0).is_some_and(|found| found.1))
    };
    let is_counted = |field: &Field| names::has_word(&field.name, "requests req count");
    let named = of_tool(sample)
        .map(|found| found.0)
        .or_else(|| sample.best(&DELAY, |field| DELAY.fits_well(&field.name) && is_duration(field)))
        .or_else(|| {
            let mut with_unit = sample
                .fields
                .iter()
                .filter(|it| names::unit(&it.name).is_some() && !is_counted(it));
            with_unit.find(|field| is_duration(field) && !names::TIME.fits(&field.name))
        })
        .or_else(|| sample.best(&DELAY, is_duration));
    if named.is_some() {
        return Guess::sure(named);
    }
    let is_own = |field: &&Field| matches!(field.place, Place::Column(_) | Place::Member(_));
    let with_unit = sample.fields.iter().filter(is_own).find(|field| has_unit(field));
    if let Some(field) = with_unit.or_else(|| sample.part(Part::Duration(0))) {
        let has_rival =
            sample.part(Part::Duration(1)).is_some_and(|other| other.share(|_| true) >= 0.5);
        return Guess::asking_if(
            has_rival,
            Some(field),
            "Each line has several durations. Which one is the delay?",
        );
    }
    // In a log, whole numbers are sizes, ports and the like.
    let is_log = (sample.layout.format == Format::Log
        && !sample.positional().iter().all(|field| field.is_numeric()))
        || sample.part(Part::Path).is_some();
    let has_fractions = |field: &Field| field.numbers().iter().any(|number| number.fract() != 0.0);
    let is_unknown =
        |field: &&Field| field.is_positional() || (is_own(field) && !names::is_known(&field.name));
    let numbers: Vec<&Field> = sample
        .fields
        .iter()
        .filter(is_unknown)
        .filter(|field| is_duration(field) && field.share(|_| true) >= 0.5)
        .collect();
    let is_likely = |field: &&&Field| {
        !field.is_counter() && !field.is_status() && (!is_log || has_fractions(field))
    };
    let mut likely = numbers.iter().filter(is_likely);
    match (likely.next(), likely.next()) {
        // nginx logs the time of the whole request before that of the upstream server.
        (Some(first), other) if other.is_none() || is_log => Guess::asking_if(
            numbers.len() > 1,
            Some(*first),
            "Nothing says which number is the delay. Is it this one?",
        ),
        (None, _) if numbers.len() == 1 && !is_log => Guess::sure(numbers.first().copied()),
        _ => Guess::asking_if(!numbers.is_empty(), None, "Which field is the delay?"),
    }
}

/// Settles the unit of the bare numbers in a field of delays. Returns its size in µs.
pub fn delay_unit(sample: &Sample, field: &Field, picker: &mut Picker) -> f64 {
    let numbers = sorted_floats(&field.numbers());
    let Some(median) = sim::quantile::upper(&numbers, 0.5) else { return MILLISECONDS };
    let tool = of_tool(sample).filter(|found| found.0.place == field.place).map(|found| found.1);
    // A spreadsheet may have a row of units below its header.
    let known =
        names::unit(&field.name).or(tool).or_else(|| duration::unit(field.filled().next()?));
    // nginx writes seconds with three decimals.
    let is_like_nginx = field.name.is_empty()
        && sample.part(Part::Path).is_some()
        && field.is_mostly(|value| value.rsplit_once('.').is_some_and(|it| it.1.len() == 3));
    let guess = match known {
        Some(unit) => unit,
        None if is_like_nginx => SECONDS,
        None if median > 1e6 => NANOSECONDS,
        None => MILLISECONDS,
    };
    let is_doubtful = known.is_none() && (is_like_nginx || !(0.2..10_000.0).contains(&median));
    let guess = UNITS.iter().position(|unit| unit.1 == guess).unwrap_or(0);
    let guess = Guess::asking_if(
        is_doubtful,
        guess,
        "Nothing names the unit of these delays. Which is it?",
    );
    UNITS[picker.option("unit", UNITS.iter().map(|unit| unit.0.into()).collect(), guess)].1
}
