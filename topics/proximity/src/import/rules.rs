//! Signs that places are not where their owner expects them.

use super::{Coordinates, MILLION};
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, quantity};
use std::collections::BTreeSet;

pub const RULES: &[Rule<[Coordinates]>] = &[in_antarctica, at_zero, extent, repeated_positions];

const KM_PER_DEGREE: f64 = 111.2;
/// In millionths of a degree.
const ANTARCTIC_LATITUDE: i32 = -60_000_000;

fn in_antarctica(places: &[Coordinates]) -> Option<Finding> {
    let finding = Finding::risk("All places lie in the Antarctic.")
        .check("Look one up on a map: latitude and longitude may be swapped.");
    places
        .iter()
        .all(|(latitude, _)| *latitude < ANTARCTIC_LATITUDE)
        .then(|| finding.on_field("latitude").on_field("point"))
}

fn extent(places: &[Coordinates]) -> Option<Finding> {
    let (north, _) = places.iter().max()?;
    let (south, _) = places.iter().min()?;
    let degrees = f64::from(north - south) / MILLION;
    let head =
        format!("The places span {} km from north to south.", quantity(degrees * KM_PER_DEGREE));
    (degrees > 0.0).then(|| Finding::note(head).on_field("latitude"))
}

fn at_zero(places: &[Coordinates]) -> Option<Finding> {
    let zeros = places.iter().filter(|place| **place == (0, 0)).count();
    let head = format!(
        "The position of {} is 0°, 0°, which often stands for “unknown”.",
        count(zeros, "place")
    );
    (zeros > 0).then(|| Finding::note(head))
}

fn repeated_positions(places: &[Coordinates]) -> Option<Finding> {
    let repeated = places.len() - places.iter().collect::<BTreeSet<_>>().len();
    let head = format!("A position is repeated {}.", count(repeated, "time"));
    (repeated > 0)
        .then(|| Finding::note(head).because("No cell is small enough to separate such places."))
}
