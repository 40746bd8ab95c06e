//! The points of GeoJSON, in which the longitude comes first.

use super::{Coordinates, coordinates, fields, import_places};
use explainer::own_data::{Finding, Imported, Line, Rows, Text};
use explainer::words::count;
use parsers::records::Sample;
use serde_json::Value;

#[derive(Default)]
pub struct GeoJson {
    places: Vec<Coordinates>,
    /// How many lines and polygons were left out.
    other_shapes: usize,
}

/// Whether the text is GeoJSON itself, and not records that have a point in a field.
pub fn is_geojson(sample: &Sample, lines: &[&str]) -> bool {
    let has = |word: &str| lines.iter().any(|line| line.contains(word));
    let is_geometry = sample.named("coordinates").is_some() && has("Point\"");
    let is_whole =
        has("\"Feature") || has("\"GeometryCollection\"") || has("\"MultiPoint\"") || is_geometry;
    (is_whole || !fields::has_places(sample))
        && lines.first().is_some_and(|line| line.trim_start().starts_with(['{', '[']))
        && (has("\"coordinates\"") || has("\"FeatureCollection\""))
        && has("\"type\"")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl GeoJson {
    fn read_all(&mut self, text: &str) -> Result<(), String> {
        for document in serde_json::Deserializer::from_str(text.trim_end()).into_iter::<Value>() {
            let broken = |error: serde_json::Error| {
                if error.is_eof() {
                    return "The JSON ends too early: paste the whole file.".to_string();
                }
                format!(
                    "The JSON is broken in line {}, near column {}.",
                    error.line(),
                    error.column()
                )
            };
            self.read(&document.map_err(broken)?)?;
        }

        if self.places.is_empty() {
            return Err("The GeoJSON has no Point or MultiPoint. Lines and polygons are not \
                        read: export their centres as points."
                .into());
        }
        Ok(())
    }

    fn read(&mut self, value: &Value) -> Result<(), String> {
        let system = value["crs"]["properties"]["name"].as_str();
        if system.is_some_and(|name| !name.ends_with("CRS84") && !name.ends_with(":4326")) {
            return Err("The file names another coordinate system: export it as WGS 84 \
                        (EPSG:4326)."
                .into());
        }

        match value["type"].as_str() {
            Some("FeatureCollection") => self.read_each(&value["features"]),
            Some("GeometryCollection") => self.read_each(&value["geometries"]),
            Some("Feature") => self.read(&value["geometry"]),
            Some("Point") => self.point(&value["coordinates"]),
            Some("MultiPoint") => {
                list(&value["coordinates"]).iter().try_for_each(|pair| self.point(pair))
            }
            None if value.is_array() => self.read_each(value),
            // An object without a type may wrap GeoJSON, as the reply of an API does.
            None if value.is_object() => {
                let members = value.as_object().into_iter().flat_map(|object| object.values());
                members
                    .filter(|member| member.is_object() || member[0].is_object())
                    .try_for_each(|member| self.read(member))
            }
            _ => {
                self.other_shapes += 1;
                Ok(())
            }
        }
    }

    fn read_each(&mut self, array: &Value) -> Result<(), String> {
        list(array).iter().try_for_each(|element| self.read(element))
    }

    fn point(&mut self, pair: &Value) -> Result<(), String> {
        let number = self.places.len() + 1;
        let Some((longitude, latitude)) = pair[0].as_f64().zip(pair[1].as_f64()) else {
            return Err(format!(
                "Point {number} needs “coordinates” with two numbers without quotes, such as \
                 [13.4, 52.5]."
            ));
        };
        if longitude.abs().max(latitude.abs()) > 360.0 {
            return Err(format!(
                "Point {number} is not in degrees: export the file as WGS 84 (EPSG:4326)."
            ));
        }

        let place = coordinates(latitude, longitude);
        self.places.push(place.map_err(|why| {
            format!("GeoJSON puts the longitude first. Point {number} needs {why}")
        })?);
        Ok(())
    }
}

/// Highlights each Point and MultiPoint in the paste. They contain no further braces.
fn mark_points(text: &Text) {
    for object in text.as_str().split(['{', '}']).filter(|object| object.contains("Point\"")) {
        text.mark(object, "point");
    }
}

/// The paste keeps all lines up to the limit, so they are parsed at the end.
impl Rows for GeoJson {
    fn line(&mut self, _: Line) -> Result<(), String> {
        Ok(())
    }

    fn finish(mut self: Box<Self>, text: &Text) -> Result<Imported, String> {
        self.read_all(text.as_str())?;
        mark_points(text);
        let left_out = format!(
            "Only points are read, which leaves out {}.",
            count(self.other_shapes, "feature")
        );
        import_places(self.places, (self.other_shapes > 0).then(|| Finding::note(left_out)))
    }
}
