//! Places from a table or from JSON records.

use super::fields::{self, Source};
use super::point::{self, Order};
use super::{Coordinates, MOST_PLACES, coordinates, import_places};
use explainer::own_data::{Finding, Imported, Line, Reading, Rows, Span, Text};
use explainer::words::count;
use parsers::records::{self, Picker, Place, Records, Row, Sample};

const ABORTED: &str = "Overpass stopped with an error, so its reply is incomplete.";
const ASK_AGAIN: &str = "Ask for a smaller area, or raise the timeout.";

struct Table {
    records: Records,
    source: Source,
    places: Vec<Coordinates>,
    /// How many records were seen, with or without a place.
    seen: usize,
    /// Where Overpass says that it has stopped.
    abort: Option<Span>,
}

/// The first records. A line of names above points is a header, although no column has plain
/// numbers.
pub fn sample<'a>(lines: &'a [&'a str]) -> Sample<'a> {
    let sample = Sample::of(lines);
    let may_have_header = !sample.layout.format.is_json() && !fields::has_places(&sample);
    if may_have_header && let Some(with_header) = Sample::with_header(lines) {
        let has_names = with_header.fields.iter().all(|field| point::read(&field.name).is_err());
        if has_names && fields::has_places(&with_header) {
            return with_header;
        }
    }
    sample
}

fn reports_abort(line: &str) -> bool {
    line.contains("remark") && line.contains("runtime error")
}

pub fn open(sample: &Sample, lines: &[&str], text: &Text) -> Result<Reading, String> {
    let mut picker = Picker::new(sample, text);
    if !fields::has_places(sample) && lines.iter().any(|line| reports_abort(line)) {
        return Err(format!("{ABORTED} {ASK_AGAIN}"));
    }

    if sample.is_empty() {
        return Err("This result is empty: paste one that has places.".into());
    }
    match fields::settle(sample, lines, &mut picker) {
        Err(_) if sample.named("nodes").is_some() && sample.named("type").is_some() => {
            Err("These ways have no position: end the Overpass query with “out center;”.".into())
        }
        Err(why) => Err(why.into()),
        Ok(source) => {
            let mut roles = picker.roles();
            if let Source::Axes(pairs) = &source {
                roles.extend(
                    pairs
                        .iter()
                        .skip(1)
                        .flat_map(|pair| ["latitude", "longitude"].into_iter().zip(pair.clone())),
                );
            }

            let records = Records::new(&sample.layout, roles);
            Ok(Reading::Rows(Box::new(Table {
                records,
                source,
                places: Vec::new(),
                seen: 0,
                abort: None,
            })))
        }
    }
}

fn degrees(text: &str) -> Result<f64, &'static str> {
    point::degrees(text).ok_or("decimal degrees, such as -33.8568")
}

fn in_order([first, second]: [f64; 2], order: Order) -> Result<Coordinates, String> {
    if first.abs().min(second.abs()) > 360.0 {
        return Err("degrees; export the places as WGS 84 (EPSG:4326)".into());
    }
    match order {
        Order::LatitudeFirst => coordinates(first, second),
        Order::LongitudeFirst => coordinates(second, first),
    }
}

fn from_axes(row: &Row, pairs: &[[Place; 2]]) -> Result<Coordinates, String> {
    let mut values = pairs.iter().map(|pair| pair.each_ref().map(|place| row.get(Some(place))));
    let [latitude, longitude] =
        values.find(|pair| *pair != ["", ""]).ok_or("a latitude and a longitude are missing")?;
    in_order([degrees(latitude)?, degrees(longitude)?], Order::LatitudeFirst)
}

fn from_point(row: &Row, place: &Place, order: Order) -> Result<Coordinates, String> {
    let first = row.get(Some(place));
    match row.further(place).next() {
        Some(second) => in_order([degrees(first)?, degrees(second)?], order),
        None => in_order(point::read(first)?.numbers, order),
    }
}

impl Rows for Table {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let text = line.text.trim();
        let Table { records, source, places, seen, abort } = self;
        if reports_abort(text) {
            abort.get_or_insert(line.mark(text, "remark"));
        }
        let is_title = *seen == 0 && !text.contains(|c: char| c.is_ascii_digit());
        let mut add = |place: Result<Coordinates, String>| {
            *seen += 1;
            place.map(|place| places.push(place))
        };
        match source {
            // Most elements of OpenStreetMap's XML and of GPX only describe a place.
            Source::Axes(_) if text.starts_with('<') && !text.contains(" lat") => Ok(()),
            Source::Axes(pairs) => records.line(line, &mut |row| add(from_axes(row, pairs))),
            Source::Point(place, order) => {
                records.line(line, &mut |row| add(from_point(row, place, *order)))
            }
            Source::Lines(_) if is_title || text.is_empty() || records::is_decoration(text) => {
                Ok(())
            }
            Source::Lines(order) => {
                line.mark(text, "point");
                add(point::read(text)
                    .map_err(String::from)
                    .and_then(|point| in_order(point.numbers, *order)))
            }
        }
    }

    fn has_stopped(&self) -> bool {
        self.places.len() > MOST_PLACES
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let unusable = self.seen - self.places.len();
        let left_out = Finding::note(format!(
            "Left out: {} without a usable point.",
            count(unusable, "record")
        ));
        let omissions = [
            self.abort.map(|at| Finding::fault(ABORTED).remedy(ASK_AGAIN).on([at])),
            (unusable > 0).then_some(left_out),
            self.records.shortfall(),
        ];
        import_places(self.places, omissions.into_iter().flatten())
    }
}
