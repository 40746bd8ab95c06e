//! Reads the lists that redis-cli, R and NumPy print, and drops the numbering and the brackets
//! around their values.

use super::margin::is_remark;
use crate::records::row::Texts;
use crate::records::table::is_number_or_time;
use std::str::SplitAsciiWhitespace;

const OUTSIDE_LIST: &str = "this line is outside the list, and is left out";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Listing {
    /// Replies to Redis's `SCAN`: a cursor such as `1) "17"`, and then keys such as `2) 1) "a"`.
    Scan,
    /// Replies to `GEOPOS` or `WITHCOORD`, in which a latitude is in the line below its longitude.
    Positions { pending_longitude: Option<String> },
    /// `GEOADD key longitude latitude member …`
    GeoAdd,
    /// R's `[1] 2.5 3.1`, where each line begins with the position of its first value.
    Vector,
    /// NumPy's `array([2.5, 3.1])`.
    Array,
}

impl Listing {
    /// Recognises a list by its first lines.
    pub fn of(lines: &[&str]) -> Option<Listing> {
        let lines: Vec<&str> = lines.iter().copied().filter(|line| !is_remark(line)).collect();
        let first = *lines.first()?;
        if geoadd_arguments(first).is_some() {
            return Some(Listing::GeoAdd);
        }

        let is_redis_reply = lines.iter().all(|line| ReplyLine::of(line).depth > 0);
        if is_redis_reply {
            let is_second_nested = lines.get(1).is_some_and(|line| ReplyLine::of(line).depth == 2);
            if is_cursor(first) && is_second_nested {
                return Some(Listing::Scan);
            }
            let is_position =
                |pair: &[&str]| is_longitude(pair[0]) && is_degrees(ReplyLine::of(pair[1]).value);
            if lines.windows(2).any(is_position) {
                return Some(Listing::Positions { pending_longitude: None });
            }
        }

        let is_flat_array = first.starts_with("array([") && !first.contains("[[");
        if is_flat_array {
            let has_numbers =
                array_values(first).any(|value| is_number_or_time(value.trim_end_matches('.')));
            return has_numbers.then_some(Listing::Array);
        }
        is_vector(&lines).then_some(Listing::Vector)
    }

    /// The names of the columns.
    pub fn names(&self) -> &'static [&'static str] {
        match self {
            Listing::Scan => &["key"],
            Listing::GeoAdd | Listing::Positions { .. } => &["longitude", "latitude"],
            Listing::Vector | Listing::Array => &["value"],
        }
    }

    /// Calls `on_row` for each row that ends in this line.
    pub fn line(&mut self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        if is_remark(line) || line.starts_with("(integer) ") {
            return Ok(());
        }

        let mut emit = |cells: &[&str]| on_row(&Texts::of(cells));
        match self {
            Listing::Vector => {
                let (_, values) = vector_line(line).ok_or(OUTSIDE_LIST)?;
                for value in values {
                    emit(&[value]);
                }
            }
            Listing::Array => {
                // NumPy writes 2.0 as `2.`.
                for value in array_values(line).filter(|value| *value != "...") {
                    emit(&[value.trim_end_matches('.')]);
                }
                if line.contains("...") {
                    let why = "NumPy has left out values here; print them all with tolist()";
                    return Err(why.into());
                }
            }
            Listing::GeoAdd => emit_places(geoadd_arguments(line).ok_or(OUTSIDE_LIST)?, emit),
            Listing::Scan => {
                let key = value_in_reply(line)?;
                if !is_cursor(line) && !key.starts_with("(empty ") {
                    emit(&[key]);
                }
            }
            Listing::Positions { pending_longitude } => {
                let value = value_in_reply(line)?;
                if value == "(nil)" {
                    emit(&["", ""]);
                } else if let Some(longitude) = pending_longitude.take() {
                    emit(&[&longitude, value]);
                } else if is_longitude(line) {
                    *pending_longitude = Some(value.into());
                }
            }
        }
        Ok(())
    }
}

/// A line of a reply in redis-cli, such as `2) 1) "a"`.
struct ReplyLine<'a> {
    /// How many numbers such as `2)` begin it.
    depth: usize,
    /// The text after them, without its quotation marks.
    value: &'a str,
}

impl ReplyLine<'_> {
    fn of(line: &str) -> ReplyLine<'_> {
        let mut depth = 0;
        let mut rest = line.trim();
        while let Some((number, after)) = rest.split_once(") ")
            && number.parse::<u32>().is_ok()
        {
            depth += 1;
            rest = after.trim_start();
        }
        let unquoted = rest.strip_prefix('"').and_then(|content| content.strip_suffix('"'));
        ReplyLine { depth, value: unquoted.unwrap_or(rest) }
    }
}

fn value_in_reply(line: &str) -> Result<&str, &'static str> {
    let ReplyLine { depth, value } = ReplyLine::of(line);
    if depth == 0 { Err(OUTSIDE_LIST) } else { Ok(value) }
}

fn is_cursor(line: &str) -> bool {
    line.starts_with("1) \"") && ReplyLine::of(line).value.parse::<u64>().is_ok()
}

fn is_degrees(value: &str) -> bool {
    value.contains('.') && sim::decimal::parse(value).is_some_and(|degrees| degrees.abs() <= 180.0)
}

/// A longitude begins a nested pair, so its line has at least two numbers.
fn is_longitude(line: &str) -> bool {
    let ReplyLine { depth, value } = ReplyLine::of(line);
    depth >= 2 && is_degrees(value)
}

/// What follows the key in a `GEOADD`.
fn geoadd_arguments(line: &str) -> Option<&str> {
    let (command, rest) = line.trim().split_once(' ')?;
    if !command.eq_ignore_ascii_case("geoadd") {
        return None;
    }
    let (_key, arguments) = rest.trim_start().split_once(' ')?;
    Some(arguments)
}

/// Emits the longitude and the latitude of each member in the arguments of a `GEOADD`.
fn emit_places(arguments: &str, mut emit: impl FnMut(&[&str])) {
    let words: Vec<&str> = arguments.split_ascii_whitespace().collect();
    let mut rest = &words[..];
    while let [longitude, latitude, _member, after @ ..] = rest {
        if is_number_or_time(longitude) && is_number_or_time(latitude) {
            emit(&[longitude, latitude]);
            rest = after;
        } else {
            // Skip an option, or a further word of a quoted member.
            rest = &rest[1..];
        }
    }
}

/// The position that begins a line of R, and the values after it.
fn vector_line(line: &str) -> Option<(usize, SplitAsciiWhitespace<'_>)> {
    let (position, values) = line.trim_start().strip_prefix('[')?.split_once("] ")?;
    Some((position.parse().ok()?, values.split_ascii_whitespace()))
}

/// Whether each line has numbers, and either begins a vector or continues the line before.
fn is_vector(lines: &[&str]) -> bool {
    let is_number = |value: &str| value == "NA" || sim::decimal::parse(value).is_some();
    let mut next_position = 1;
    for line in lines {
        let Some((position, values)) = vector_line(line) else { return false };
        let is_in_sequence = position == 1 || position == next_position;
        if !is_in_sequence || !values.clone().all(is_number) {
            return false;
        }
        next_position = position + values.count();
    }
    true
}

/// The values in a line of a NumPy array, without an argument such as `dtype=float32`.
fn array_values(line: &str) -> impl Iterator<Item = &str> {
    let content = line.trim().trim_start_matches("array([").split(']').next().unwrap_or_default();
    content.split(',').map(str::trim).filter(|value| !value.is_empty() && !value.contains('='))
}
