//! The time that light in a fibre needs between two cities, and a check for steps that claim to be
//! faster.

use super::cities::{self, City, distance_km, light_ns};
use super::path::Distribution;
use super::read::Step;
use super::show::{SECOND, time, two};

/// Returns a warning if the step's duration is implausible, and whether the step would be faster
/// than light.
pub fn plausibility_warning(step: &Step) -> (Option<String>, bool) {
    let found: Vec<&City> =
        cities::CITIES.iter().filter(|city| mentions(&step.label, city.name)).collect();
    if let [a, b] = found.as_slice()
        && !step.delays.is_empty()
    {
        let is_round_trip =
            ["↔", "round trip", "and back", "RTT"].iter().any(|word| step.label.contains(word));
        let ways = if is_round_trip { 2.0 } else { 1.0 };
        let km = distance_km(a, b);
        let light_time = ways * light_ns(distance_km(a, b));

        // A log-normal time has no minimum, so its median is judged.
        let stated_time: f64 = step
            .delays
            .iter()
            .map(|delay| {
                if let Distribution::LogNormal(median, _) = delay { *median } else { delay.least() }
            })
            .sum();
        if stated_time < light_time * 0.999 {
            let way = if is_round_trip { " there and back." } else { " one way." };
            let why = format!(
                "Faster than light: {} – {} is {} km. Light in a fibre needs {}{way}",
                a.name,
                b.name,
                two(km),
                time(light_time)
            );
            return (Some(why), true);
        }
    }

    let p99 = step.delays.iter().map(|delay| delay.quantile(0.99)).sum::<f64>();
    if p99 > 10.0 * SECOND && step.attempts.is_none() {
        return (
            Some("More than 10 s for one step: most clients stop waiting before that.".into()),
            false,
        );
    }
    (None, false)
}

/// Whether a text contains a name as a whole word.
pub fn mentions(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let before = text.get(..at).and_then(|text| text.chars().next_back());
        let after = text.get(at + name.len()..).and_then(|text| text.chars().next());
        !before.is_some_and(char::is_alphabetic) && !after.is_some_and(char::is_alphabetic)
    })
}

/// Reads the two cities that a fibre connects, such as `Amsterdam – San Francisco, round trip`.
/// Returns the time of light, and an explanation of it for the user.
pub fn fibre(text: &str) -> Result<(Distribution, String), String> {
    let text = text.trim().trim_start_matches(':').trim();
    let without_round_trip = ["round trip", "there and back", "and back"]
        .into_iter()
        .find_map(|word| text.strip_suffix(word));
    let (ways, text) = match without_round_trip {
        Some(text) => (2.0, text),
        None => (1.0, text.strip_suffix("one way").unwrap_or(text)),
    };
    let text = text.trim_end().trim_end_matches(',');

    let ends = [" – ", " - ", " to ", "–", " → ", " ↔ "]
        .into_iter()
        .find_map(|dash| text.split_once(dash));
    let Some((a, b)) = ends else {
        return Err("two cities were expected, such as “fibre Amsterdam – New York”".into());
    };
    let city = |name: &str| {
        cities::find(name).ok_or_else(|| {
            let names: Vec<&str> = cities::CITIES.iter().map(|city| city.name).collect();
            format!("“{}” is not among the cities here: {}", name.trim(), names.join(", "))
        })
    };
    let a = city(a)?;
    let b = city(b)?;

    let km = distance_km(a, b);
    let ns = ways * light_ns(km);
    let mut explanation = format!("{} km along the globe, light at 204,000 km/s", two(km));
    if ways > 1.0 {
        explanation.push_str(", there and back");
    }
    if let Some((measured_ns, source)) = cities::measured(a, b) {
        let times = measured_ns / (2.0 * light_ns(km));
        explanation = format!(
            "{explanation}; measured round trip {} ({source}), {} × light",
            time(measured_ns),
            two(times)
        );
    }
    Ok((Distribution::Fixed(ns), explanation))
}
