//! Rewrites the sheet's text: sets a line, removes it, scales it, or solves for a number in it.
//!
//! A *literal* is a number or a range with its unit, as it is written in a line: `50..80 M users`.
//! Each function takes the text together with the `Sheet` that was parsed from it.

use crate::eval::literals;
use estimate::{
    Base, Dim, Expr, Kind, Literal, Outcome, Sheet, Shown, number, remark_at, shown,
    solve as solve_for,
};
use sim::decimal;
use std::borrow::Cow;

/// The text of an action has at most this many characters.
const LONGEST: usize = 200;

fn lines(text: &str) -> Vec<String> {
    text.lines().map(str::to_string).collect()
}

/// Trims an action's argument. Fails if it is too long, spans several lines, or contains a `#`
/// comment.
fn one_line(text: &str) -> Result<&str, String> {
    if text.chars().count() > LONGEST || text.contains(['\n', '\r', '#']) {
        return Err(format!("this takes one line of up to {LONGEST} characters, without #"));
    }
    Ok(text.trim())
}

/// The old and the new names of lines that were renamed in the presets. Links may still use the old
/// names.
const RENAMED: [(&str, &str); 3] =
    [("one_topic", "incoming"), ("in_a_row", "in_series"), ("side_by_side", "in_parallel")];

/// Replaces the old name of a renamed line in the text of an action.
fn with_new_names<'a>(sheet: &Sheet, text: &'a str) -> Cow<'a, str> {
    let renamed = |(old, new): &(&str, &str)| {
        text.contains(old) && sheet.find(old).is_none() && sheet.find(new).is_some()
    };
    match RENAMED.iter().find(|names| renamed(names)) {
        Some((old, new)) => text.replace(old, new).into(),
        None => text.into(),
    }
}

/// The line with this name. Spaces in the name may stand for underscores.
pub fn find(sheet: &Sheet, name: &str) -> Result<usize, String> {
    let name = with_new_names(sheet, name);
    let known = name.trim();
    let spaced = known.replace(' ', "_");
    let found = sheet.find(known).or_else(|| sheet.find(&spaced));
    found.ok_or_else(|| format!("no line of the calculation is called “{}”", link::shorten(known)))
}

/// Replaces the expression of a line and keeps its trailing comment. If no line has this name, a
/// new line is added at the end. Returns the new text and the line's index, or why the line has no
/// value.
pub fn set(
    text: &str,
    sheet: &Sheet,
    name: &str,
    expression: &str,
) -> Result<(String, usize), String> {
    let name = with_new_names(sheet, one_line(name)?);
    let expression = with_new_names(sheet, one_line(expression)?);
    let name = &*name;
    let existing = if name.contains(' ') {
        sheet.find(name).or_else(|| find(sheet, name).ok())
    } else {
        sheet.find(name)
    };

    let mut new_lines = lines(text);
    let index = existing.unwrap_or(new_lines.len());
    if existing.is_none() {
        new_lines.push(format!("{name} = {expression}"));
    } else if let (Some(line), Some(old)) = (new_lines.get_mut(index), sheet.lines.get(index)) {
        let remark = line.get(remark_at(line)..).filter(|remark| !remark.is_empty());
        let remark = remark.map(|remark| format!("  {remark}")).unwrap_or_default();
        // The name stays as it was typed in the sheet, because the formulas of other lines refer to
        // it in this form.
        let typed = old.parts.name.clone().and_then(|name| line.get(name)).unwrap_or(name);
        *line = format!("{typed} = {expression}{remark}");
    }
    let text = new_lines.join("\n");

    // The lenient reader accepts sums and labels, but takes a faulty line for prose. If it finds no
    // value, the strict reader gives the error message.
    let (lenient, _) = Sheet::read_with_prices(&text, sheet.prices());
    match lenient
        .lines
        .get(index)
        .filter(|line| line.name.is_some())
        .and_then(|line| line.outcome.as_ref())
    {
        Some(Ok(_)) => return Ok((text, index)),
        Some(Err(fault)) if !sheet.prices().is_empty() => return Err(fault.why.clone()),
        _ => {}
    }
    match Sheet::read(&text).lines.get(index).map(|line| line.outcome.clone()) {
        Some(Some(Ok(_))) => Ok((text, index)),
        Some(Some(Err(fault))) => Err(fault.why),
        _ => Err("the sheet is full: remove a line first".into()),
    }
}

/// Removes the text of a line. The empty line stays, so that the other lines keep their numbers.
pub fn drop(text: &str, sheet: &Sheet, name: &str) -> Result<String, String> {
    let place = find(sheet, name)?;
    let mut all = lines(text);
    if let Some(line) = all.get_mut(place) {
        line.clear();
    }
    while all.last().is_some_and(String::is_empty) {
        all.pop();
    }
    Ok(all.join("\n"))
}

/// The name of a result, its wanted value, and perhaps the name of an input.
type SolveRequest<'a> = (&'a str, &'a str, Option<&'a str>);

/// Parses “servers = 10”, “servers = 10, users”, “servers = 10 by users” or “users for servers =
/// 10”. `None` if the text has no “=”.
pub fn parse_solve_request(text: &str) -> Result<Option<SolveRequest<'_>>, String> {
    let text = one_line(text)?;
    let text = text.strip_prefix("Solve ").or(text.strip_prefix("solve ")).unwrap_or(text);
    let Some((before, after)) = text.split_once('=') else { return Ok(None) };
    if let Some((input, result)) = before.split_once(" for ") {
        return Ok(Some((result.trim(), after.trim(), Some(input.trim()))));
    }
    // A comma before a digit separates thousands.
    let after_comma =
        after.rsplit_once([',', ';']).filter(|(_, input)| !input.starts_with(char::is_numeric));
    Ok(Some(match after.rsplit_once(" by ").or(after_comma) {
        Some((wanted, input)) => (before.trim(), wanted.trim(), Some(input.trim())),
        None => (before.trim(), after.trim(), None),
    }))
}

/// The result of solving for an input: the text of the sheet, with the solution already written
/// into it.
pub struct Solved {
    pub text: String,
    /// The index of the line with the input that was solved for.
    pub input: usize,
    /// The index of the line whose value has to meet the target.
    pub result: usize,
    /// Whether the result increases with the input. If so, the solution is the largest input that
    /// meets the target; otherwise, the smallest.
    pub grows: bool,
    /// Whether the result is an availability, for which the target is a minimum. For other results
    /// it is a maximum.
    pub is_availability: bool,
    /// How likely readers are to change the input, as ranked by `input_rank`. 0 is the most likely:
    /// a number of users.
    pub rank: u8,
}

/// Ranks a literal by how likely readers are to vary it: user counts first, then other counts, then
/// rates. Returns `None` for fixed quantities such as durations and sizes.
fn input_rank(literal: &Literal) -> Option<u8> {
    let dim = &literal.unit.dim;
    let people = ["user", "customer", "person", "people"];
    let is_count = dim.parts().iter().all(|(base, n)| matches!(base, Base::Thing(_)) && *n > 0);
    let counts_people = dim
        .parts()
        .iter()
        .any(|(base, n)| matches!(base, Base::Thing(noun) if people.contains(&&**noun)) && *n > 0);
    let is_per_item = dim.parts().iter().any(|(base, n)| matches!(base, Base::Thing(_)) && *n < 0);

    if dim.is_plain() {
        return Some(if literal.percent { 4 } else { 5 });
    }
    if *dim == Dim::of(Base::Time) {
        return None;
    }
    match dim.exponent(&Base::Time) {
        0 if is_per_item && dim.exponent(&Base::Data) != 0 => None,
        0 if is_count && counts_people => Some(0),
        0 if is_count => Some(1),
        -1 => Some(2),
        _ => Some(3),
    }
}

/// The best `input_rank` among a line's literals, or `None` if none has a rank. Unitless literals
/// in a formula are ignored.
pub fn best_input_rank(sheet: &Sheet, line: usize) -> Option<u8> {
    let parsed = sheet.lines.get(line)?.parsed.as_ref()?;
    let alone = matches!(parsed.expr.kind, Kind::Literal(_));
    let own = sheet
        .literals
        .iter()
        .filter(|(at, literal)| *at == line && (alone || !literal.unit.dim.is_plain()));
    own.filter_map(|(_, literal)| input_rank(literal)).min()
}

/// Goal seek: adjusts a literal in line `input` so that line `result` reaches the value `wanted`.
/// If several literals give a solution, picks the one with the best `input_rank`.
pub fn solve(
    text: &str,
    sheet: &Sheet,
    result: &str,
    wanted: &str,
    input: &str,
) -> Result<Solved, String> {
    let result = find(sheet, result)?;
    let input = find(sheet, input)?;
    let outcome =
        sheet.outcome(result).ok_or("the result has no value yet: correct its line first")?;
    if result == input {
        return Err("a result cannot be solved for itself: change its line instead".into());
    }

    let wanted = amount(sheet, result, outcome, one_line(wanted)?)?;
    let parsed = sheet
        .lines
        .get(input)
        .and_then(|line| line.parsed.as_ref())
        .ok_or("the input has no value yet: correct its line first")?;
    let candidates = candidate_numbers(sheet, input, &parsed.expr);
    let rank = |candidate: &Candidate| input_rank(candidate.literal).map_or(u64::MAX, u64::from);

    let dependencies = sheet.dependencies(result);
    let is_availability = outcome.downtime.is_some();
    // Availability is stored as downtime, so a minimum availability becomes an upper limit, like
    // any other target.
    let limit = if is_availability { 1.0 - wanted } else { wanted };
    let mut why = "there is no number in this line to solve for: choose another line".to_string();
    for Candidate { id, literal, from, to } in sim::order::sorted_by_key(candidates, rank) {
        let found = match solve_for(sheet, result, wanted, id) {
            Ok(found) => found,
            Err(error) => {
                why = error;
                continue;
            }
        };

        // The result if this number had another value, and all ranges their midpoints.
        let result_with = |value: f64| {
            sheet.stored_with(&dependencies, &|other| {
                if other == id {
                    value * literal.unit.factor
                } else {
                    sheet.literals[other].1.at(0.5)
                }
            })
        };
        let grows =
            result_with(found * 2.0) > limit || result_with(found / 2.0) < result_with(found);
        let new = solution_text(literal, found, grows, &|value| result_with(value) <= limit);

        let mut all = lines(text);
        if let Some(line) = all.get_mut(input)
            && line.is_char_boundary(from)
            && line.is_char_boundary(to)
        {
            // Within a calculation, a number is written without commas between thousands, because
            // commas may separate arguments there.
            let alone = matches!(parsed.expr.kind, Kind::Literal(_));
            line.replace_range(from..to, &if alone { new } else { new.replace(',', "") });
        }
        let text = all.join("\n");

        // Checks that the result still meets the wanted value with the rounded number.
        let (after, _) = Sheet::read_with_prices(&text, sheet.prices());
        let reached =
            after.outcome(result).is_some() && after.stored(result) <= limit + limit.abs() * 1e-12;
        if !reached {
            why = "no short number leads to this result: try another value".into();
            continue;
        }
        let rank = input_rank(literal).unwrap_or(u8::MAX);
        return Ok(Solved { text, input, result, grows, is_availability, rank });
    }
    Err(why)
}

/// A number that `solve` may change.
#[derive(Clone, Copy)]
struct Candidate<'a> {
    /// Its index in `Sheet::literals`.
    id: usize,
    literal: &'a Literal,
    /// Its bytes in its line.
    from: usize,
    to: usize,
}

/// The numbers that are written in a line, whose expression is `expr`.
fn candidate_numbers<'a>(sheet: &'a Sheet, line: usize, expr: &Expr) -> Vec<Candidate<'a>> {
    let mut in_line = sheet.literals.iter().enumerate().filter(|(_, (at, _))| *at == line);
    let mut candidates = Vec::new();
    literals(expr, &mut |from, to| {
        // An implied number, such as the 1 of `+ 25%`, has no bytes.
        if let Some((id, (_, literal))) = in_line.next()
            && from < to
        {
            candidates.push(Candidate { id, literal, from, to });
        }
    });
    candidates
}

/// The text that replaces a number with the exact solution `found`, rounded so that it still `fits`
/// the target. A range stays a range if it can, with both ends scaled alike.
fn solution_text(literal: &Literal, found: f64, grows: bool, fits: &dyn Fn(f64) -> bool) -> String {
    let is_share = literal.percent && literal.middle() <= 1.0;
    let times = found / literal.middle();
    let [low, high] = [literal.low, literal.high].map(|end| round_to_side(end * times, grows));
    let exceeds_whole = is_share && high > 1.0;
    if literal.is_range() && !exceeds_whole && low < high {
        return written(literal, low, high);
    }

    // For a percentage near 100%, the digits that matter are the digits of its distance from 100%.
    let rounded = if is_share && found > 0.9 {
        let rest_fits = |rest: f64| (0.0..=1.0).contains(&rest) && fits(1.0 - rest);
        1.0 - round_until_it_fits(1.0 - found, &rest_fits)
    } else {
        round_until_it_fits(found, fits)
    };
    written(literal, rounded, rounded)
}

/// Rounds to four significant digits: down if `to_smaller`, otherwise up.
fn round_to_side(value: f64, to_smaller: bool) -> f64 {
    let scale = number::ten(number::magnitude(value) - 3);
    let steps = value / scale;
    // Snaps to the nearest step if the difference is only floating-point error.
    let nearest = libm::round(steps);
    let steps = if (steps - nearest).abs() < 1e-9 {
        nearest
    } else if to_smaller {
        libm::floor(steps)
    } else {
        libm::ceil(steps)
    };
    steps * scale
}

/// Reads the value that the reader wants for a result, and returns it in base units. A number
/// without a unit is in the unit of the result.
fn amount(sheet: &Sheet, line: usize, outcome: &Outcome, wanted: &str) -> Result<f64, String> {
    let read = Sheet::read(wanted);
    let found = match read.lines.first().map(|line| &line.outcome) {
        Some(Some(Ok(found))) => found,
        Some(Some(Err(fault))) => return Err(fault.why.clone()),
        _ => return Err("the wanted value is missing: write a number with its unit".into()),
    };
    if found.dim.is_comparable_to(&outcome.dim) {
        return Ok(found.value);
    }
    if !found.dim.is_plain() {
        return Err(format!(
            "the result is in {}, but the wanted value in {}: use the same unit",
            outcome.dim.words(),
            found.dim.words()
        ));
    }
    let unit = sheet.lines.get(line).and_then(|line| line.parsed.as_ref()?.shown_in.as_ref());
    Ok(found.value * unit.map_or(1.0, |unit| unit.factor))
}

/// Whether `wanted` is a bare number for a result whose unit changes with its size, as from GB to
/// TB.
pub fn lacks_unit(sheet: &Sheet, result: usize, wanted: &str) -> bool {
    let is_bare = Sheet::read(wanted).outcome(0).is_some_and(|outcome| outcome.dim.is_plain());
    let has_fixed_unit =
        sheet.lines[result].parsed.as_ref().is_some_and(|parsed| parsed.shown_in.is_some());
    let is_scaled = shown(sheet, result)
        .is_some_and(|shown| !shown.units.is_empty() && estimate::unit_size(&shown) != 1.0);
    let is_rescaled =
        sheet.outcome(result).is_some_and(|outcome| has_other_prefix(sheet, result, outcome.value));
    is_bare && ((is_scaled && !has_fixed_unit) || is_rescaled)
}

/// Whether the picture shows this value of a line with another prefix than the line asks for.
fn has_other_prefix(sheet: &Sheet, line: usize, value: f64) -> bool {
    let unit = sheet.lines[line].parsed.as_ref().and_then(|parsed| parsed.shown_in.as_ref());
    let (Some(unit), Some(outcome)) = (unit, sheet.outcome(line)) else { return false };
    let asked = estimate::unit_size(&estimate::show_in(value, &outcome.dim, unit));
    Some(asked) != estimate::shown_briefly(sheet, line, value).as_ref().map(estimate::unit_size)
}

/// Rounds `value` to a nearby value that `fits` accepts, using four significant digits, or more if
/// needed.
fn round_until_it_fits(value: f64, fits: &dyn Fn(f64) -> bool) -> f64 {
    for digits in 3..9 {
        let scale = number::ten(number::magnitude(value) - digits);
        let below = libm::floor(value / scale) * scale;
        for candidate in [below + scale, below, below - scale] {
            if fits(candidate) && (candidate - value).abs() <= scale {
                return candidate;
            }
        }
    }
    value
}

/// Formats a number or range in sheet syntax, in the unit of `literal`: `11.52 M users`,
/// `50..80 M users`.
pub fn written(literal: &Literal, low: f64, high: f64) -> String {
    let (divisor, suffix) = if literal.percent {
        (0.01, "%")
    } else if (1e9..1e15).contains(&high.abs()) {
        (1e9, " billion")
    } else if (1e6..1e15).contains(&high.abs()) {
        (1e6, " M")
    } else {
        (1.0, "")
    };
    let format_end = |value: f64| {
        if !literal.percent {
            nine_digits(value / divisor)
        } else if value > 0.9 && value < 1.0 {
            percent_below_100(1.0 - value)
        } else {
            nine_digits(value * 100.0)
        }
    };

    let number = if low == high {
        format_end(high)
    } else {
        [format_end(low).replace(',', ""), format_end(high).replace(',', "")].join("..")
    };
    let units = estimate::literal_shown(literal, high * literal.unit.factor).units;
    Shown { number: number + suffix, units }.text().replace('\u{a0}', " ")
}

/// Formats `1 - downtime` as a percentage, such as `99.9996`.
fn percent_below_100(downtime: f64) -> String {
    let downtime = downtime * 100.0;
    let places = (4 - number::magnitude(downtime)).clamp(0, 12) as u32;
    decimal::trimmed(100.0 - downtime, places)
}

/// Writes a number with up to nine digits and with commas between thousands. Very large and very
/// small numbers get a power of ten.
fn nine_digits(value: f64) -> String {
    let power = number::magnitude(value);
    let (value, exponent) = if (-4..15).contains(&power) {
        (value, String::new())
    } else {
        (value / number::ten(power), format!("e{power}"))
    };
    let places = (8 - number::magnitude(value)).clamp(0, 9) as u32;
    let text = decimal::trimmed(value, places);
    let plain = text.len() <= 4 || text.contains('.') || !exponent.is_empty();
    if plain { text + &exponent } else { decimal::with_thousands_separators(&text) }
}

/// Multiplies a line's value and formats it in sheet syntax. `None` unless the line is a positive
/// literal below 1e15.
pub fn scaled(sheet: &Sheet, line: usize, times: f64) -> Option<String> {
    match &sheet.lines.get(line)?.parsed.as_ref()?.expr.kind {
        Kind::Literal(literal) if literal.middle() > 0.0 && literal.middle() < 1e15 => {
            Some(written(literal, literal.low * times, literal.high * times))
        }
        _ => None,
    }
}

/// The text of the sheet, with an input multiplied and rounded down to four digits. A share stays
/// within 100%, and a whole number without a unit stays whole. `None` unless the line is a positive
/// literal.
pub fn with_scaled_input(text: &str, sheet: &Sheet, line: usize, times: f64) -> Option<String> {
    let input = sheet.lines.get(line)?;
    let Kind::Literal(literal) = &input.parsed.as_ref()?.expr.kind else { return None };
    let is_share = literal.percent && literal.high <= 1.0;
    let is_count = literal.unit.dim.is_plain()
        && !literal.percent
        && libm::floor(literal.high) == literal.high;
    let scaled = |end: f64| {
        let value = round_to_side(end * times, true);
        if is_share {
            value.min(1.0)
        } else if is_count {
            libm::floor(value).max(1.0)
        } else {
            value
        }
    };

    let is_positive = literal.low > 0.0;
    if !is_positive {
        return None;
    }
    let value = written(literal, scaled(literal.low), scaled(literal.high));
    let (text, _) = set(text, sheet, input.name.as_deref()?, &value).ok()?;
    Some(text)
}

/// Roughly halves a line's value and formats it in sheet syntax. `None` if the text would parse to
/// a different value.
pub fn half(sheet: &Sheet, line: usize) -> Option<String> {
    let outcome =
        sheet.outcome(line).filter(|outcome| outcome.value > 0.0 && outcome.downtime.is_none())?;
    let parsed = sheet.lines.get(line)?.parsed.as_ref()?;
    let factor = parsed.shown_in.as_ref().map_or(1.0, |unit| unit.factor);
    let half = number::rough(outcome.value / factor / 2.0) * factor;
    let shown = if parsed.shown_in.is_some() {
        let brief = estimate::shown_briefly(sheet, line, half)?;
        let unit =
            if has_other_prefix(sheet, line, half) { estimate::unit_size(&brief) } else { factor };
        Shown { number: nine_digits(half / unit), ..brief }
    } else {
        estimate::show(half, &outcome.dim)
    };
    let text = shown.text().replace('\u{a0}', " ");
    let read_back = amount(sheet, line, outcome, &text).ok()?;
    ((read_back - half).abs() <= half * 0.01).then_some(text)
}
