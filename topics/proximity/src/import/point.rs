//! Coordinates as text: one angle, or a whole point in one value.

const NO_POINT: &str = "a point, such as POINT (13.4 52.5); lines and polygons are not read";
const OTHER_SYSTEM: &str = "a point in WGS 84; convert it with ST_Transform(…, 4326)";
/// WGS 84, and the systems that differ from it by a few metres at most: NAD83 and ETRS89. 0 names
/// no system.
const SYSTEMS_IN_DEGREES: [u64; 4] = [4326, 4269, 4258, 0];

#[derive(Clone, Copy, PartialEq)]
pub enum Order {
    LatitudeFirst,
    LongitudeFirst,
}

pub struct Point {
    /// The two numbers, as they are written.
    pub numbers: [f64; 2],
    /// The order that the notation prescribes.
    pub order: Option<Order>,
}

/// Reads `-33.8568`, `33.8568° S` or `33°51'24"S`. Degrees have no thousands, so a comma is a
/// decimal comma.
pub fn degrees(text: &str) -> Option<f64> {
    const HEMISPHERES: [char; 4] = ['N', 'S', 'E', 'W'];
    let text = text.trim().replace(',', ".").replace('−', "-");
    let signed = text.trim_matches(HEMISPHERES).trim();
    let is_negative = signed.starts_with('-') || text.contains(['S', 'W']);
    let unsigned = signed.strip_prefix(['+', '-']).unwrap_or(signed);
    let mut parts =
        unsigned.split(['°', '\'', '′', '"', '″']).map(str::trim).filter(|part| !part.is_empty());
    let mut angle = sim::decimal::parse(parts.next()?)?;
    for (per_degree, part) in [60.0, 3_600.0].into_iter().zip(&mut parts) {
        angle += sim::decimal::parse(part).filter(|part| (0.0..60.0).contains(part))? / per_degree;
    }
    parts.next().is_none().then_some(if is_negative { -angle } else { angle })
}

/// Reads WKT, the hexadecimal WKB that PostGIS prints, GeoJSON, or two angles. The error says what
/// was expected.
pub fn read(text: &str) -> Result<Point, &'static str> {
    let text = text.trim().trim_matches('"').to_ascii_uppercase();
    let Some((system, numbers)) =
        well_known_text(&text).or_else(|| binary(&text)).or_else(|| geojson(&text))
    else {
        return pair(&text).ok_or(NO_POINT);
    };
    let point = Point { numbers, order: Some(Order::LongitudeFirst) };
    SYSTEMS_IN_DEGREES.contains(&system).then_some(point).ok_or(OTHER_SYSTEM)
}

/// Whether a value is a shape of any kind, even one that is not read.
pub fn is_geometry(text: &str) -> bool {
    match read(text) {
        Ok(point) => point.order.is_some(),
        Err(why) => {
            why == OTHER_SYSTEM
                || ["POLYGON", "LINESTRING", "MULTIPOINT"].iter().any(|shape| text.contains(shape))
        }
    }
}

/// The number of a coordinate system, with x and y.
type Located = (u64, [f64; 2]);

fn first_two(text: &str) -> Option<[f64; 2]> {
    let mut numbers =
        text.split([' ', ',']).filter(|part| !part.is_empty()).map(sim::decimal::parse);
    Some([numbers.next()??, numbers.next()??])
}

/// Reads `POINT (13.4 52.5)`, perhaps after `SRID=4326;`.
fn well_known_text(text: &str) -> Option<Located> {
    let (system, shape) =
        text.strip_prefix("SRID=").and_then(|rest| rest.split_once(';')).unwrap_or(("0", text));
    let inner = shape
        .strip_prefix("POINT")?
        .trim_start_matches([' ', 'Z', 'M'])
        .strip_prefix('(')?
        .strip_suffix(')')?;
    let has_decimal_commas = inner.matches(',').count() > 1;
    if has_decimal_commas {
        return None;
    }
    Some((system.parse().ok()?, first_two(inner)?))
}

/// Reads hexadecimal WKB: a byte for the byte order, the type, perhaps the system, and two doubles.
fn binary(text: &str) -> Option<Located> {
    const POINT: u64 = 1;
    const TYPE_MASK: u64 = 0xffff;
    const HAS_SYSTEM: u64 = 0x2000_0000;
    const LITTLE_ENDIAN: &str = "01";
    let mut rest = text.trim_start_matches("\\X").strip_prefix(LITTLE_ENDIAN)?;
    let mut take = |bytes: usize| {
        let (digits, after) = rest.split_at_checked(2 * bytes)?;
        rest = after;
        Some(u64::from_str_radix(digits, 16).ok()?.swap_bytes() >> (64 - 8 * bytes))
    };
    let shape = take(4).filter(|shape| shape & TYPE_MASK == POINT)?;
    let system = if shape & HAS_SYSTEM == 0 { 0 } else { take(4)? };
    Some((system, [take(8)?, take(8)?].map(f64::from_bits)))
}

fn geojson(text: &str) -> Option<Located> {
    let (_, value) = text.strip_prefix('{')?.split_once("COORDINATES")?;
    let (_, array) = value.split_once('[')?;
    let (numbers, _) = array.split_once(']')?;
    Some((0, first_two(numbers)?))
}

/// Two angles, which may stand in brackets after an address.
fn pair(text: &str) -> Option<Point> {
    let bracketed = text.strip_suffix([')', ']']).and_then(|rest| rest.rsplit_once(['(', '[']));
    let inner = bracketed.map_or(text, |(_, inner)| inner).trim();
    let split = |separator: &&str| {
        let (first, second) = inner.split_once(separator)?;
        let order = match (first.contains(['N', 'S']), second.contains(['N', 'S'])) {
            (true, false) => Some(Order::LatitudeFirst),
            (false, true) => Some(Order::LongitudeFirst),
            _ => None,
        };
        Some(Point { numbers: [degrees(first)?, degrees(second)?], order })
    };
    [";", ", ", " ", ","].iter().find_map(split)
}
