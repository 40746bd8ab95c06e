//! Cities, the distances between them, and the time that light in a fibre needs.

use super::show::MS;

pub struct City {
    pub name: &'static str,
    /// The latitude and longitude of the city, in degrees.
    pub north: f64,
    pub east: f64,
    pub region: Region,
}

/// The part of the world to which a city belongs in published latency measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Region {
    /// The east of North America.
    East,
    /// The middle of North America.
    Central,
    /// The west of North America.
    West,
    /// Western Europe
    Europe,
    Singapore,
    Elsewhere,
}

const fn city(name: &'static str, north: f64, east: f64, region: Region) -> City {
    City { name, north, east, region }
}

/// City centres, to a hundredth of a degree.
pub const CITIES: &[City] = &[
    city("Amsterdam", 52.37, 4.90, Region::Europe),
    city("Ashburn", 39.04, -77.49, Region::East),
    city("Bangalore", 12.97, 77.59, Region::Elsewhere),
    city("Cape Town", -33.92, 18.42, Region::Elsewhere),
    city("Chicago", 41.88, -87.63, Region::Central),
    city("Dallas", 32.78, -96.80, Region::Central),
    city("Dubai", 25.20, 55.27, Region::Elsewhere),
    city("Dublin", 53.35, -6.26, Region::Europe),
    city("Frankfurt", 50.11, 8.68, Region::Europe),
    city("Hong Kong", 22.32, 114.17, Region::Elsewhere),
    city("Johannesburg", -26.20, 28.05, Region::Elsewhere),
    city("London", 51.51, -0.13, Region::Europe),
    city("Los Angeles", 34.05, -118.24, Region::West),
    city("Madrid", 40.42, -3.70, Region::Elsewhere),
    city("Mumbai", 19.08, 72.88, Region::Elsewhere),
    city("New York", 40.71, -74.01, Region::East),
    city("Oslo", 59.91, 10.75, Region::Elsewhere),
    city("Paris", 48.86, 2.35, Region::Europe),
    city("San Francisco", 37.77, -122.42, Region::West),
    city("Santiago", -33.45, -70.67, Region::Elsewhere),
    city("São Paulo", -23.55, -46.63, Region::Elsewhere),
    city("Seattle", 47.61, -122.33, Region::West),
    city("Seoul", 37.57, 126.98, Region::Elsewhere),
    city("Singapore", 1.35, 103.82, Region::Singapore),
    city("Stockholm", 59.33, 18.07, Region::Elsewhere),
    city("Sydney", -33.87, 151.21, Region::Elsewhere),
    city("Tokyo", 35.68, 139.69, Region::Elsewhere),
    city("Toronto", 43.65, -79.38, Region::Elsewhere),
];

/// Finds a city by its name; upper and lower case do not matter.
pub fn find(name: &str) -> Option<&'static City> {
    let name = name.trim();
    let plain = if name.eq_ignore_ascii_case("sao paulo") { "São Paulo" } else { name };
    CITIES.iter().find(|city| city.name.eq_ignore_ascii_case(plain))
}

/// Mean radius of the Earth in km (IUGG). Distances on a sphere are within 0.6% of the true ones.
pub const RADIUS_KM: f64 = 6_371.008_8;

/// The distance along a great circle, in km (haversine formula).
pub fn distance_km(a: &City, b: &City) -> f64 {
    let radians_per_degree = std::f64::consts::PI / 180.0;
    let sine_of_half = |from: f64, to: f64| libm::sin((to - from) * radians_per_degree / 2.0);
    let north_south = sine_of_half(a.north, b.north);
    let east_west = sine_of_half(a.east, b.east);
    let haversine = north_south * north_south
        + libm::cos(a.north * radians_per_degree)
            * libm::cos(b.north * radians_per_degree)
            * east_west
            * east_west;
    2.0 * RADIUS_KM * libm::asin(libm::sqrt(haversine.min(1.0)))
}

/// The speed of light in a fibre, in km/s: the speed in a vacuum, divided by the group index of
/// common single-mode fibre (ITU-T G.652 at 1,550 nm: about 1.468).
pub const FIBRE_KM_S: f64 = 299_792.458 / 1.468;

/// The one-way travel time of light through `km` of fibre, in ns. For a great-circle distance, this
/// is a lower bound on latency.
pub fn light_ns(km: f64) -> f64 {
    km / FIBRE_KM_S * 1e9
}

/// A measured round trip between the regions of two cities, in ns, with its source.
pub fn measured(a: &City, b: &City) -> Option<(f64, &'static str)> {
    use Region::*;
    let connects =
        |x: Region, y: Region| (a.region, b.region) == (x, y) || (a.region, b.region) == (y, x);
    let is_in_california = |city: &City| matches!(city.name, "San Francisco" | "Los Angeles");
    if (is_in_california(a) && b.name == "Amsterdam")
        || (is_in_california(b) && a.name == "Amsterdam")
    {
        return Some((150.0 * MS, "California – Netherlands, Dean 2010"));
    }
    let (millis, source) = if connects(East, West) {
        (60.0, "North America East – West, napkin-math March 2026")
    } else if connects(Central, East) {
        (25.0, "North America Central – East, napkin-math March 2026")
    } else if connects(Central, West) {
        (40.0, "North America Central – West, napkin-math March 2026")
    } else if connects(Europe, East) {
        (80.0, "Europe West – North America East, napkin-math March 2026")
    } else if connects(Europe, Central) {
        (100.0, "Europe West – North America Central, napkin-math March 2026")
    } else if connects(West, Singapore) {
        (180.0, "North America West – Singapore, napkin-math March 2026")
    } else if connects(Europe, Singapore) {
        (160.0, "Europe West – Singapore, napkin-math March 2026")
    } else {
        return None;
    };
    Some((millis * MS, source))
}
