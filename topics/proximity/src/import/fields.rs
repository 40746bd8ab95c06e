//! Works out from a sample of pasted records where their coordinates are: in two fields
//! (`lat`, `lon`), in one (`POINT (13.4 52.5)`), or as whole lines. Where that or the order of the
//! two numbers is in doubt, the `Picker` asks the reader.

use super::point::{self, Order, Point};
use explainer::Fit;
use parsers::records::{Field, Guess, Picker, Place, Sample, names};

const UNNAMED: &str = "Both orders of latitude and longitude are common, and the two are not both \
                       named here: choose the two fields, or add a first line such as “lat,lon”.";
const SAME_FIELD: &str = "Latitude and longitude are the same field: choose two different ones.";
const LATITUDE: &str = "lat latitude latitud latitudine breite breitengrad";
const LONGITUDE: &str = "lon lng long longitude longitud longitudine länge längengrad";
const POINT: &str = "coordinates coords coord location loc position pos point geo geopoint center \
                     latlng latlon latlong lnglat lonlat";
/// The corners of a box around a place are not the place.
const BOX: &str = "bounds viewport bbox min max delta";

pub enum Source {
    /// Fields of latitude and longitude. The first pair that a record has is read.
    Axes(Vec<[Place; 2]>),
    Point(Place, Order),
    /// Each whole line is a point.
    Lines(Order),
}

fn is_pair(text: &str) -> bool {
    text.matches(['.', ',']).count() > 1 && point::read(text).is_ok()
}

/// The fields with angles whose names have one of these words.
fn named<'s>(sample: &'s Sample, words: &str) -> Vec<&'s Field> {
    let has_angles = |field: &Field| {
        !field.is_mostly(is_pair) && field.filled().any(|text| point::degrees(text).is_some())
    };
    let mut fields: Vec<_> = sample
        .fields
        .iter()
        .filter(|field| names::has_word(&field.name, words) && has_angles(field))
        .collect();
    if fields.iter().any(|field| !names::has_word(&field.name, BOX)) {
        fields.retain(|field| !names::has_word(&field.name, BOX));
    }
    fields
}

/// Whether two different fields have these names.
fn has_axes(sample: &Sample, [latitude, longitude]: [&str; 2]) -> bool {
    let longitudes = named(sample, longitude);
    named(sample, latitude)
        .iter()
        .any(|one| longitudes.iter().any(|other| one.place != other.place))
}

/// Whether a field is a JSON array of two angles. A sample has only the first of its numbers.
fn is_array(field: &Field) -> bool {
    let is_named = names::has_word(field.name.rsplit('.').next().unwrap_or_default(), POINT);
    let is_angle = |text: &str| {
        point::degrees(text).is_some()
            && (text.contains('.') || field.name.ends_with("coordinates"))
    };
    matches!(field.place, Place::Member(_)) && is_named && field.is_mostly(is_angle)
}

/// The fields that hold whole points. Those with other shapes come last.
fn point_fields<'s>(sample: &'s Sample) -> Vec<&'s Field> {
    let is_whole = |field: &&Field| {
        !field.name.is_empty() || matches!(field.place, Place::Column(_) | Place::Member(_))
    };
    let has_points = |field: &&Field| {
        is_array(field) || field.is_mostly(|text| is_pair(text) || point::is_geometry(text))
    };
    let mut fields: Vec<_> = sample.fields.iter().filter(is_whole).filter(has_points).collect();
    fields.sort_by_key(|field| {
        !is_array(field) && !field.is_mostly(|text| point::read(text).is_ok())
    });
    fields
}

/// Whether most lines are points by themselves.
fn are_points(lines: &[&str]) -> bool {
    let is_point = |line: &str| {
        (is_pair(line) && line.starts_with('('))
            || point::read(line).is_ok_and(|point| point.order.is_some())
    };
    let is_whole = |line: &&&str| !line.starts_with('{') && is_point(line);
    2 * lines.iter().filter(is_whole).count() > lines.len()
}

pub fn has_places(sample: &Sample) -> bool {
    has_axes(sample, [LATITUDE, LONGITUDE]) || !point_fields(sample).is_empty()
}

pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    // A position is often a rank.
    let is_evident = |field: &&Field| {
        (names::has_word(&field.name, POINT) && !names::has_word(&field.name, "position pos"))
            || field.is_mostly(point::is_geometry)
    };
    if has_axes(sample, [LATITUDE, LONGITUDE])
        || point_fields(sample).iter().any(is_evident)
        || are_points(lines)
    {
        return Fit::Likely;
    }

    Fit::Possible.only_if(
        has_places(sample)
            || has_axes(sample, ["y", "x"])
            || lines.iter().all(|line| is_pair(line)),
    )
}

/// The order in a name such as `lat_lon` or `lnglat`.
fn order_in_name(name: &str) -> Option<Order> {
    let name = name.to_ascii_lowercase();
    let is_latitude_first = name.find("lat")? < name.find("lon").or(name.find("lng"))?;
    Some(if is_latitude_first { Order::LatitudeFirst } else { Order::LongitudeFirst })
}

/// Asks for the order unless it is stated, or only one order gives latitudes.
fn settle_order(
    points: &[Point],
    stated: Option<Order>,
    usual: Order,
    picker: &mut Picker,
) -> Order {
    const ORDERS: [Order; 2] = [Order::LatitudeFirst, Order::LongitudeFirst];
    let is_longitude = |at: usize| {
        2 * points.iter().filter(|point| point.numbers[at].abs() > 90.0).count() > points.len()
    };
    // A number above 90 cannot be a latitude.
    let possible = match (is_longitude(0), is_longitude(1)) {
        (true, false) => Some(Order::LongitudeFirst),
        (false, true) => Some(Order::LatitudeFirst),
        _ => None,
    };
    let stated = points.iter().find_map(|point| point.order).or(stated);
    let order = possible.or(stated).unwrap_or(usual);
    let is_doubtful = stated.or(possible) != Some(order);
    let guess = Guess::asking_if(
        is_doubtful,
        usize::from(order == Order::LongitudeFirst),
        "Which number comes first?",
    );
    ORDERS[picker.option("order", vec!["latitude first".into(), "longitude first".into()], guess)]
}

fn settle_point(sample: &Sample, field: &Field, picker: &mut Picker) -> Source {
    let points: Vec<_> = field.filled().filter_map(|text| point::read(text).ok()).collect();
    let is_geojson = field.name.strip_suffix("coordinates").is_some_and(|outer| {
        let shape = sample.field(&Place::Member(format!("{outer}type")));
        shape.is_some_and(|shape| shape.filled().any(|name| name.eq_ignore_ascii_case("point")))
    });
    let stated = if is_geojson || field.is_mostly(point::is_geometry) {
        Some(Order::LongitudeFirst)
    } else {
        order_in_name(&field.name)
    };
    // MongoDB and Elasticsearch put the longitude first in an array.
    let usual = if is_array(field) { Order::LongitudeFirst } else { Order::LatitudeFirst };
    Source::Point(field.place.clone(), settle_order(&points, stated, usual, picker))
}

fn settle_axes(sample: &Sample, picker: &mut Picker) -> Result<Source, &'static str> {
    let is_plane = !has_axes(sample, [LATITUDE, LONGITUDE]) && has_axes(sample, ["y", "x"]);
    let mut pick = |role: &'static str, words: &str| {
        let named = named(sample, words);
        let has_several = |record: usize| {
            named.iter().filter(|field| !field.values[record].is_empty()).count() > 1
        };
        let question = if is_plane {
            format!("Is {words} the {role}, in degrees?")
        } else {
            format!("Several fields may be the {role}. Is it this one?")
        };
        let guess = Guess::asking_if(
            is_plane || (0..sample.len()).any(has_several),
            named.first().copied(),
            &question,
        );
        picker.field(role, sample, guess).map(|field| field.place.clone())
    };

    let latitude = pick("latitude", if is_plane { "y" } else { LATITUDE });
    let longitude = pick("longitude", if is_plane { "x" } else { LONGITUDE });
    let chosen: [Place; 2] = latitude.zip(longitude).ok_or(UNNAMED)?.into();
    if chosen[0] == chosen[1] {
        return Err(SAME_FIELD);
    }
    // Overpass gives a node its own position, and a way the position of its centre.
    let overpass = [["lat", "lon"], ["center.lat", "center.lon"]]
        .map(|pair| pair.map(|name| Place::Member(name.into())));
    let others = if overpass.contains(&chosen) { overpass.to_vec() } else { Vec::new() };
    Ok(Source::Axes([vec![chosen], others].concat()))
}

pub fn settle(
    sample: &Sample,
    lines: &[&str],
    picker: &mut Picker,
) -> Result<Source, &'static str> {
    if has_axes(sample, [LATITUDE, LONGITUDE]) {
        return settle_axes(sample, picker);
    }
    let fields = point_fields(sample);
    if fields.is_empty() && are_points(lines) {
        let points: Vec<_> = lines.iter().filter_map(|line| point::read(line).ok()).collect();
        return Ok(Source::Lines(settle_order(&points, None, Order::LatitudeFirst, picker)));
    }

    let guess = |first: &&'_ Field| {
        let guess = Guess::asking_if(
            fields.len() > 1,
            Some(*first),
            "Several fields have points. Is it this one?",
        );
        picker.field("point", sample, guess)
    };
    match fields.first().and_then(guess) {
        Some(field) => Ok(settle_point(sample, field, picker)),
        None => settle_axes(sample, picker),
    }
}
