//! Reads the reader's own places, from GeoJSON or from a table, and carries them in links.

mod fields;
mod geojson;
mod point;
mod rules;
mod table;

use crate::model::Position;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{
    Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge,
};
use explainer::words::count;
use parsers::records;
use std::any::Any;
use std::rc::Rc;

const MOST_PLACES: usize = 20_000;
const MOST_BYTES: usize = 16 << 20;
const MOST_IN_LINK: usize = 200;
const LINK_KEY: &str = "own-places";
const MILLION: f64 = 1e6;

/// A latitude and a longitude, in millionths of a degree.
type Coordinates = (i32, i32);

#[derive(Clone, Default)]
pub struct OwnPlaces(Rc<[Coordinates]>);

impl OwnPlaces {
    pub fn positions(&self) -> Option<Vec<Position>> {
        let position = |(latitude, longitude): &Coordinates| {
            Position::from_degrees(f64::from(*latitude) / MILLION, f64::from(*longitude) / MILLION)
        };
        (!self.0.is_empty()).then(|| self.0.iter().map(position).collect())
    }
}

fn coordinates(latitude: f64, longitude: f64) -> Result<Coordinates, String> {
    if !(-180.0..=180.0).contains(&longitude) {
        return Err("a longitude from −180 to 180 degrees".into());
    }
    if !(-90.0..=90.0).contains(&latitude) {
        return Err("a latitude from −90 to 90 degrees; are latitude and longitude swapped?".into());
    }
    Ok((libm::round(latitude * MILLION) as i32, libm::round(longitude * MILLION) as i32))
}

/// Names the first place with its hemispheres, so that the reader notices if the file has them
/// swapped.
fn import_places(
    places: Vec<Coordinates>,
    omissions: impl IntoIterator<Item = Finding>,
) -> Result<Imported, String> {
    if places.len() > MOST_PLACES {
        return Err(format!(
            "At most {} can be shown: paste a part of the file.",
            count(MOST_PLACES, "place")
        ));
    }

    let (latitude, longitude) =
        *places.first().ok_or("No places were found: no record has a usable point.")?;
    let degrees = |value: i32, [positive, negative]: [char; 2]| {
        let angle = sim::decimal::trimmed(f64::from(value.abs()) / MILLION, 6);
        let side = if value < 0 { negative } else { positive };
        format!("{angle}° {side}")
    };

    let north = degrees(latitude, ['N', 'S']);
    let east = degrees(longitude, ['E', 'W']);
    let summary = format!("{}, the first at {north}, {east}", count(places.len(), "place"));
    let findings = judge(&places[..], rules::RULES).into_iter().chain(omissions).collect();
    let set = vec![(Setting::Show.key(), "search".into()), (Setting::Cover.key(), "circle".into())];
    Ok(Imported::new("Your places", summary, findings).playing(OwnPlaces(places.into()), set))
}

fn fit(lines: &[&str]) -> Fit {
    let sample = table::sample(lines);
    if geojson::is_geojson(&sample, lines) { Fit::Likely } else { fields::fit(&sample, lines) }
}

fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?;
    let sample = table::sample(lines);
    if geojson::is_geojson(&sample, lines) {
        Ok(Reading::Rows(Box::<geojson::GeoJson>::default()))
    } else {
        table::open(&sample, lines, text)
    }
}

impl OwnData for OwnPlaces {
    const IMPORTS: &'static [Import] = &[Import {
        key: "places",
        kind: "places",
        title: "Places",
        hint: "A table or JSON with latitude and longitude, or with points in one field (WKT, \
               PostGIS, a pair of numbers). GeoJSON and Overpass replies work too. Up to 20,000 \
               places.",
        example: "name,latitude,longitude\n\
                  A,52.5163,13.3777\n\
                  B,52.5186,13.3762\n\
                  C,52.5096,13.3760\n\
                  D,52.5208,13.4094\n",
        fit: |text| records::fit(text, |_, lines| fit(lines)),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: MOST_BYTES,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(places) = made.downcast() {
            *self = *places;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.0.len() {
            0 => (Vec::new(), None),
            1..=MOST_IN_LINK => {
                let pairs: Vec<String> =
                    self.0.iter().map(|(north, east)| format!("{north}_{east}")).collect();
                (vec![(LINK_KEY, pairs.join("."))], None)
            }
            places => (Vec::new(), Some(format!("your {}", count(places, "place")))),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        let pair = |text: &str| {
            let degrees = |text: &str| Some(f64::from(text.parse::<i32>().ok()?) / MILLION);
            let (latitude, longitude) = text.split_once('_')?;
            coordinates(degrees(latitude)?, degrees(longitude)?).ok()
        };
        if key != LINK_KEY {
            return None;
        }

        let places: Option<Vec<Coordinates>> =
            value.split('.').take(MOST_IN_LINK + 1).map(pair).collect();
        let Some(places) = places.filter(|places| places.len() <= MOST_IN_LINK) else {
            return Some(Err(format!(
                "write up to {MOST_IN_LINK} pairs of latitude_longitude, in millionths of a degree"
            )));
        };
        self.0 = places.into();
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        !self.0.is_empty() && setting.is_among(&[Setting::Places, Setting::Terrain])
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if self.replaces(setting) {
            *self = OwnPlaces::default();
        }
    }
}
