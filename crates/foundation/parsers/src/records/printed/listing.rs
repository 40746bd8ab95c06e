//! Values between the numbers and brackets of redis-cli, R and NumPy.

use super::margin::is_remark;
use crate::records::row::Texts;
use crate::records::table::is_figure;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Listing {
    /// Replies to `SCAN`: a cursor, and then the keys.
    Scan,
    /// Replies to `GEOPOS` or `WITHCOORD`, in which a latitude is in the line below its longitude.
    Positions { longitude: Option<String> },
    /// `GEOADD key longitude latitude member …`
    GeoAdd,
    /// `[1] 2.5 3.1`, where each line begins with the position of its first value.
    Vector,
    /// `array([2.5, 3.1])`
    Array,
}

/// A line of redis-cli: how many numbers such as `2)` begin it, and the value after them.
fn element(line: &str) -> (usize, &str) {
    let mut depth = 0;
    let mut rest = line.trim();
    while let Some((_, after)) = rest.split_once(") ").filter(|it| it.0.parse::<u32>().is_ok()) {
        depth += 1;
        rest = after.trim_start();
    }
    (depth, rest.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(rest))
}

fn is_cursor(line: &str) -> bool {
    line.starts_with("1) \"") && element(line).1.parse::<u64>().is_ok()
}

fn is_degrees(value: &str) -> bool {
    value.contains('.') && sim::decimal::parse(value).is_some_and(|degrees| degrees.abs() <= 180.0)
}

fn is_longitude(line: &str) -> bool {
    matches!(element(line), (2.., value) if is_degrees(value))
}

/// What follows the key in a `GEOADD`.
fn added(line: &str) -> Option<&str> {
    let (_, arguments) =
        line.trim().split_once(' ').filter(|it| it.0.eq_ignore_ascii_case("geoadd"))?;
    Some(arguments.trim_start().split_once(' ')?.1)
}

/// The position that begins a line of R, and the values after it.
fn vector(line: &str) -> Option<(usize, std::str::SplitAsciiWhitespace<'_>)> {
    let (position, values) = line.trim_start().strip_prefix('[')?.split_once("] ")?;
    Some((position.parse().ok()?, values.split_ascii_whitespace()))
}

fn is_vector(lines: &[&str]) -> bool {
    let follow = |next: usize, line: &&str| {
        let (position, values) = vector(line)?;
        let are_numbers =
            values.clone().all(|value| value == "NA" || sim::decimal::parse(value).is_some());
        (are_numbers && [1, next].contains(&position)).then(|| position + values.count())
    };
    lines.iter().try_fold(1, follow).is_some()
}

fn array(line: &str) -> impl Iterator<Item = &str> {
    let inner = line.trim().trim_start_matches("array([").split(']').next().unwrap_or_default();
    inner.split(',').map(str::trim).filter(|value| !value.is_empty() && !value.contains('='))
}

impl Listing {
    pub fn of(lines: &[&str]) -> Option<Listing> {
        let lines: Vec<_> = lines.iter().copied().filter(|line| !is_remark(line)).collect();
        let is_reply = lines.iter().all(|line| element(line).0 > 0);
        let is_position = |pair: &[&str]| is_longitude(pair[0]) && is_degrees(element(pair[1]).1);
        match lines[..] {
            [] => None,
            [first, ..] if added(first).is_some() => Some(Listing::GeoAdd),
            [first, second, ..] if is_reply && is_cursor(first) && element(second).0 == 2 => {
                Some(Listing::Scan)
            }
            _ if is_reply && lines.windows(2).any(is_position) => {
                Some(Listing::Positions { longitude: None })
            }
            [first, ..] if first.starts_with("array([") && !first.contains("[[") => array(first)
                .any(|value| is_figure(value.trim_end_matches('.')))
                .then_some(Listing::Array),
            _ => is_vector(&lines).then_some(Listing::Vector),
        }
    }

    pub fn names(&self) -> &'static [&'static str] {
        match self {
            Listing::Scan => &["key"],
            Listing::GeoAdd | Listing::Positions { .. } => &["longitude", "latitude"],
            Listing::Vector | Listing::Array => &["value"],
        }
    }

    pub fn line(&mut self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        const OUTSIDE: &str = "this line is outside the list, and is left out";
        let mut row = |cells: &[&str]| take(&cells.iter().copied().collect());
        let (depth, value) = element(line);
        match self {
            _ if is_remark(line) || line.starts_with("(integer) ") => {}
            Listing::Vector => vector(line).ok_or(OUTSIDE)?.1.for_each(|value| row(&[value])),
            Listing::Array => {
                array(line)
                    .filter(|value| *value != "...")
                    .for_each(|value| row(&[value.trim_end_matches('.')]));
                if line.contains("...") {
                    return Err(
                        "NumPy has left out values here; print them all with tolist()".into()
                    );
                }
            }
            Listing::GeoAdd => {
                let words: Vec<_> = added(line).ok_or(OUTSIDE)?.split_ascii_whitespace().collect();
                let mut rest = &words[..];
                while let [longitude, latitude, _, after @ ..] = rest {
                    let is_place = is_figure(longitude) && is_figure(latitude);
                    if is_place {
                        row(&[longitude, latitude]);
                    }
                    // Options and the further words of a quoted member are skipped.
                    rest = if is_place { after } else { &rest[1..] };
                }
            }
            _ if depth == 0 => return Err(OUTSIDE.into()),
            Listing::Scan if is_cursor(line) || value.starts_with("(empty ") => {}
            Listing::Scan => row(&[value]),
            Listing::Positions { .. } if value == "(nil)" => row(&["", ""]),
            Listing::Positions { longitude } => match longitude.take() {
                Some(longitude) => row(&[&longitude, value]),
                None => *longitude = is_longitude(line).then(|| value.into()),
            },
        }
        Ok(())
    }
}
