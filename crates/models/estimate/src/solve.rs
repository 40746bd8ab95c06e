//! Solves backwards: finds the input that leads to a wanted result.

use super::sheet::Sheet;

/// The search tries inputs from a trillionth of the number in the sheet to a trillion times this
/// number.
const MAX_FACTOR: f64 = 1e12;

/// Goal seek: finds the limit for input `literal` that keeps the result of `line` at or below
/// `wanted` (at or above, for an availability). `wanted` is in base units; the answer is in the
/// input's own unit. Percentage inputs stay within 0 to 100%. The error explains why there is no
/// solution.
pub fn solve(sheet: &Sheet, line: usize, wanted: f64, literal: usize) -> Result<f64, String> {
    let Some((_, input)) = sheet.literals.get(literal) else {
        return Err("this number is not in the calculation".into());
    };
    let written = input.middle();
    if written == 0.0 || sheet.outcome(line).is_none() {
        return Err("the input is 0, or the result has no value: correct that first".into());
    }
    // An availability has to be at least `wanted`. So the search limits the downtime, which is 1 −
    // availability.
    let is_availability = sheet.outcome(line).is_some_and(|outcome| outcome.downtime.is_some());
    let limit = if is_availability { 1.0 - wanted } else { wanted };
    let (above, below) = if is_availability { ("below", "above") } else { ("above", "below") };

    // The search varies the factor by which the written input is multiplied.
    let dependencies = sheet.dependencies(line);
    let result = |factor: f64| {
        sheet.stored_with(&dependencies, &|id| {
            let (_, other) = &sheet.literals[id];
            if id == literal { written * factor * input.unit.factor } else { other.at(0.5) }
        })
    };
    let is_share = input.percent && (0.0..=1.0).contains(&written);
    let smallest = 1.0 / MAX_FACTOR;
    let largest = if is_share { 1.0 / written } else { MAX_FACTOR };
    let low = result(smallest);
    let high = result(largest);
    if low.is_nan() || high.is_nan() || (low == high && result(1.0) == low) {
        return Err("the result does not depend on this input".into());
    }

    // One end of the range must be within the limit, and the other beyond it.
    let fits = |factor: f64| result(factor) <= limit;
    let (mut within, mut beyond) =
        if high > low { (smallest, largest) } else { (largest, smallest) };
    let ever = if is_share { "even at 0% or 100%" } else { "with any input" };
    if !fits(within) {
        return Err(format!("{ever}, the result stays {above} the wanted value"));
    }
    if fits(beyond) {
        return Err(format!("{ever}, the result stays {below} the wanted value"));
    }

    // Bisect on a logarithmic scale.
    for _ in 0..200 {
        let middle = libm::sqrt(within) * libm::sqrt(beyond);
        if middle == within || middle == beyond {
            break;
        }
        if fits(middle) { within = middle } else { beyond = middle }
    }
    Ok(written * within)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn how_many_users_fit() {
        let text = "users = 5 M users\n\
                    load = users × 20 requests/user/day × 3\n\
                    each = 800 requests/s/server\n\
                    servers = ceil(load / each)";
        let sheet = Sheet::read(text);
        let users = solve(&sheet, 3, 10.0, 0).unwrap();
        // The number of users that 10 servers can serve: 10 servers × 800 requests/s × 86,400 s/day
        // ÷ 60 requests per user and day.
        assert!((users / 11_520_000.0 - 1.0).abs() < 1e-9, "{users}");
        // Two servers are enough if each of them can handle half of the load.
        let each = sheet.literals.iter().position(|(line, _)| *line == 2).unwrap();
        let half = solve(&sheet, 3, 2.0, each).unwrap();
        assert!((half / (5e6 * 60.0 / 86_400.0 / 2.0) - 1.0).abs() < 1e-9, "{half}");
    }

    #[test]
    fn the_availability_that_a_part_needs_is_found() {
        let sheet = Sheet::read("part = 99%\nsite = series(part; 99.99%)\ngone = downtime(site)");
        let part = solve(&sheet, 2, 0.002, 0).unwrap();
        assert!((part - 0.998 / 0.9999).abs() < 1e-9, "{part}");
        assert!(solve(&sheet, 2, 0.00005, 0).unwrap_err().contains("stays above"));
        // An availability of 99.995% cannot be reached, because another part of the site has only
        // 99.99%.
        assert!(solve(&sheet, 1, 0.99995, 0).unwrap_err().contains("stays below"));
    }

    #[test]
    fn an_unreachable_goal_gets_an_explanation() {
        let sheet = Sheet::read("a = 5\nx = 7\nc = a × 2\ny = min(a, 3)");
        assert!(solve(&sheet, 2, 100.0, 1).unwrap_err().contains("does not depend"));
        assert!(solve(&sheet, 3, 100.0, 0).unwrap_err().contains("stays below"));
        assert!((solve(&sheet, 2, 100.0, 0).unwrap() - 50.0).abs() < 1e-9);
    }
}
