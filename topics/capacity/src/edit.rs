//! Changes of the sheet’s text: set a line, remove it, or solve for a number in it.

use crate::world::literals;
use estimate::{
    Base, Dim, Kind, Literal, Outcome, Sheet, Shown, number, remark_at, shown, solve as solve_for,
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
fn plain(text: &str) -> Result<&str, String> {
    match text.chars().count() > LONGEST || text.contains(['\n', '\r', '#']) {
        true => Err(format!("this takes one line of up to {LONGEST} characters, without #")),
        false => Ok(text.trim()),
    }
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
/// new line is added at the end.
pub fn set(
    text: &str,
    sheet: &Sheet,
    name: &str,
    expression: &str,
) -> Result<(String, usize), String> {
    let name = with_new_names(sheet, plain(name)?);
    let expression = with_new_names(sheet, plain(expression)?);
    let name = &*name;
    let mut all = lines(text);
    let place =
        match sheet.find(name).or_else(|| find(sheet, name).ok().filter(|_| name.contains(' '))) {
            Some(place) => {
                if let (Some(line), Some(known)) = (all.get_mut(place), sheet.lines.get(place)) {
                    let remark = line.get(remark_at(line)..).filter(|remark| !remark.is_empty());
                    let remark = remark.map(|remark| format!("  {remark}")).unwrap_or_default();
                    // The name stays as it was typed in the sheet, because the formulas of other
                    // lines refer to it in this form.
                    let typed =
                        known.parts.name.clone().and_then(|name| line.get(name)).unwrap_or(name);
                    *line = format!("{typed} = {expression}{remark}");
                }
                place
            }
            None => {
                all.push(format!("{name} = {expression}"));
                all.len() - 1
            }
        };
    let text = all.join("\n");
    // Notes may use sums and labels, but a faulty note is only prose, without a message.
    let (notes, _) = Sheet::read_with_prices(&text, sheet.prices());
    match notes
        .lines
        .get(place)
        .filter(|line| line.name.is_some())
        .and_then(|line| line.outcome.as_ref())
    {
        Some(Ok(_)) => return Ok((text, place)),
        Some(Err(fault)) if !sheet.prices().is_empty() => return Err(fault.why.clone()),
        _ => {}
    }
    match Sheet::read(&text).lines.get(place).map(|line| line.outcome.clone()) {
        Some(Some(Ok(_))) => Ok((text, place)),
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
    let text = plain(text)?;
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
    pub up: bool,
    /// How likely readers are to change the input, as ranked by `input_rank`. 0 is the most likely:
    /// a number of users.
    pub rank: u8,
}

/// Ranks a literal by how likely readers are to vary it: user counts first, then other counts, then
/// rates. Returns `None` for fixed quantities such as durations and sizes.
fn input_rank(literal: &Literal) -> Option<u8> {
    let dim = &literal.unit.dim;
    let people = ["user", "customer", "person", "people"];
    let counted = dim.parts().iter().all(|(base, n)| matches!(base, Base::Thing(_)) && *n > 0);
    let person = dim
        .parts()
        .iter()
        .any(|(base, n)| matches!(base, Base::Thing(noun) if people.contains(&&**noun)) && *n > 0);
    let each = dim.parts().iter().any(|(base, n)| matches!(base, Base::Thing(_)) && *n < 0);
    match dim.exponent(&Base::Time) {
        _ if dim.is_plain() => Some(if literal.percent { 4 } else { 5 }),
        _ if *dim == Dim::of(Base::Time) => None,
        0 if each && dim.exponent(&Base::Data) != 0 => None,
        0 if counted && person => Some(0),
        0 if counted => Some(1),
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
    let wanted = amount(sheet, result, outcome, plain(wanted)?)?;
    let parsed = sheet
        .lines
        .get(input)
        .and_then(|line| line.parsed.as_ref())
        .ok_or("the input has no value yet: correct its line first")?;
    let mut places = Vec::new();
    literals(&parsed.expr, &mut |from, to| places.push((from, to)));
    let own = sheet.literals.iter().enumerate().filter(|(_, (line, _))| *line == input);
    let own: Vec<_> = own.zip(places).filter(|(_, (from, to))| from < to).collect();
    let ranks: Vec<_> = own
        .iter()
        .map(|((_, (_, literal)), _)| input_rank(literal).map_or(u64::MAX, u64::from))
        .collect();
    let among = sheet.dependencies(result);
    let up = outcome.downtime.is_some();
    // Availability is stored as downtime, so a minimum availability becomes an upper limit, like
    // any other target.
    let limit = if up { 1.0 - wanted } else { wanted };
    let mut why = "there is no number in this line to solve for: choose another line".to_string();
    for index in sim::order::sorted_indices(&ranks) {
        let ((id, (_, literal)), (from, to)) = own[index as usize];
        let found = match solve_for(sheet, result, wanted, id) {
            Ok(found) => found,
            Err(said) => {
                why = said;
                continue;
            }
        };
        let with = |v: f64| {
            sheet.stored_with(&among, &|other| match other == id {
                true => v * literal.unit.factor,
                false => sheet.literals[other].1.at(0.5),
            })
        };
        let fits = |v: f64| with(v) <= limit;
        let grows = with(found * 2.0) > limit || with(found / 2.0) < with(found);
        let share = literal.percent && literal.middle() <= 1.0;
        // Rounds the solution in the direction that still meets the target. For a percentage near
        // 100%, rounds its distance from 100% instead.
        let share_near_one = share && found > 0.9;
        let rounded = match share_near_one {
            true => {
                1.0 - round_until_it_fits(1.0 - found, |downtime| {
                    (0.0..=1.0).contains(&downtime) && fits(1.0 - downtime)
                })
            }
            false => round_until_it_fits(found, fits),
        };
        let times = found / literal.middle();
        let ends = [literal.low, literal.high].map(|end| round_to_side(end * times, grows));
        let has_range = literal.is_range() && !(share && ends[1] > 1.0) && ends[0] < ends[1];
        let new = if has_range {
            written(literal, ends[0], ends[1])
        } else {
            written(literal, rounded, rounded)
        };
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
        return Ok(Solved { text, input, result, grows, up, rank });
    }
    Err(why)
}

/// Rounds to four significant digits: down if `to_smaller`, otherwise up.
fn round_to_side(v: f64, to_smaller: bool) -> f64 {
    let scale = number::ten(number::magnitude(v) - 3);
    let steps = v / scale;
    // Snaps to the nearest step if the difference is only floating-point error.
    let nearest = libm::round(steps);
    let steps = match () {
        _ if (steps - nearest).abs() < 1e-9 => nearest,
        _ if to_smaller => libm::floor(steps),
        _ => libm::ceil(steps),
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
    let is_bare = Sheet::read(wanted).outcome(0).is_some_and(|it| it.dim.is_plain());
    let has_fixed_unit =
        sheet.lines[result].parsed.as_ref().is_some_and(|it| it.shown_in.is_some());
    let is_scaled = shown(sheet, result)
        .is_some_and(|it| !it.units.is_empty() && estimate::unit_size(&it) != 1.0);
    let is_rescaled =
        sheet.outcome(result).is_some_and(|it| has_other_prefix(sheet, result, it.value));
    is_bare && ((is_scaled && !has_fixed_unit) || is_rescaled)
}

/// Whether the picture shows this value of a line with another prefix than the line asks for.
fn has_other_prefix(sheet: &Sheet, line: usize, value: f64) -> bool {
    let asked = sheet.lines[line]
        .parsed
        .as_ref()
        .and_then(|it| it.shown_in.as_ref())
        .zip(sheet.outcome(line));
    let asked = asked
        .map(|(unit, outcome)| estimate::unit_size(&estimate::show_in(value, &outcome.dim, unit)));
    asked.is_some()
        && asked != estimate::shown_briefly(sheet, line, value).as_ref().map(estimate::unit_size)
}

/// Rounds `v` to a nearby value that `fits` accepts, using four significant digits, or more if
/// needed.
fn round_until_it_fits(v: f64, fits: impl Fn(f64) -> bool) -> f64 {
    for digits in 3..9 {
        let scale = number::ten(number::magnitude(v) - digits);
        let below = libm::floor(v / scale) * scale;
        for candidate in [below + scale, below, below - scale] {
            if fits(candidate) && (candidate - v).abs() <= scale {
                return candidate;
            }
        }
    }
    v
}

/// Formats a number or range in sheet syntax, in the unit of `literal`: `11.52 M users`,
/// `50..80 M users`.
pub fn written(literal: &Literal, low: f64, high: f64) -> String {
    let (by, scale) = match high.abs() {
        _ if literal.percent => (0.01, "%"),
        a if (1e9..1e15).contains(&a) => (1e9, " billion"),
        a if (1e6..1e15).contains(&a) => (1e6, " M"),
        _ => (1.0, ""),
    };
    let one = |v: f64| match literal.percent {
        true if v > 0.9 && v < 1.0 => percent_below_100(1.0 - v),
        true => nine_digits(v * 100.0),
        false => nine_digits(v / by),
    };
    let number = if low == high {
        one(high)
    } else {
        [one(low).replace(',', ""), one(high).replace(',', "")].join("..")
    };
    let units = estimate::literal_shown(literal, high * literal.unit.factor).units;
    Shown { number: [&number, scale].concat(), units }.text().replace('\u{a0}', " ")
}

/// Formats `1 - downtime` as a percentage, such as `99.9996`.
fn percent_below_100(downtime: f64) -> String {
    let downtime = downtime * 100.0;
    let places = (4 - number::magnitude(downtime)).clamp(0, 12) as u32;
    decimal::trimmed(100.0 - downtime, places)
}

/// Writes a number with up to nine digits and with commas between thousands. Very large and very
/// small numbers get a power of ten.
fn nine_digits(v: f64) -> String {
    let power = number::magnitude(v);
    let (v, e) = if (-4..15).contains(&power) {
        (v, String::new())
    } else {
        (v / number::ten(power), format!("e{power}"))
    };
    let places = (8 - number::magnitude(v)).clamp(0, 9) as u32;
    let text = decimal::trimmed(v, places);
    let plain = text.len() <= 4 || text.contains('.') || !e.is_empty();
    if plain { text + &e } else { decimal::with_thousands_separators(&text) }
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
    let scaled = |end: f64| match round_to_side(end * times, true) {
        share if is_share => share.min(1.0),
        count if is_count => libm::floor(count).max(1.0),
        other => other,
    };
    let value =
        (literal.low > 0.0).then(|| written(literal, scaled(literal.low), scaled(literal.high)))?;
    Some(set(text, sheet, input.name.as_deref()?, &value).ok()?.0)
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
