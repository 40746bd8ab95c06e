//! Says how a quantity without a formula follows from those around it. The units choose the way,
//! nouns included.

use super::claims::{Checker, Claim};
use super::stated::{MOST_IN_LINE, Stated, has_any, is_among, words};
use super::unused::Amount;
use super::{MOST_NOTE_BYTES, wording};
use crate::dim::{Base, Dim};
use crate::line::without_remark;
use crate::number::{magnitude, ten, to_digits};
use crate::parse::Kind;
use crate::published::is_rounded;
use crate::sheet::{Line, Sheet};
use crate::units;

/// Among how many quantities before and after a result its operands are looked for.
const BEFORE: usize = 14;
const AFTER: usize = 4;
const MOST_OPERANDS: usize = 3;
const CONCLUDES: &str = "so thus hence therefore makes gives means equals or → ≈";
const HEDGES: &str = "about roughly around approximately ~";
/// Words of an assumption, or of a factor that the note does not spell out.
pub const STANDS_ALONE: &str = "peak peaks burst bursts spike spikes max maximum limit limited \
                                quota budget assume target can handle handles have has free \
                                headroom overhead replication replicated compressed compression \
                                growth cache plus half twice sampled indexes";
/// Words with which a percentage is the share that goes, and so no factor.
const REDUCES: &str = "drop drops dropped discard discarded saves smaller";

/// A dimension as a number, such that multiplying quantities adds their keys.
fn key(dim: &Dim) -> i64 {
    let of = |base: &Base| match base {
        Base::Thing(noun) if &**noun == "query" => sim::digest(&Base::Thing("request".into())),
        _ => sim::digest(base),
    };
    dim.parts().iter().map(|(base, power)| (of(base) >> 24) as i64 * i64::from(*power)).sum()
}

fn is_close(times: f64) -> bool {
    (0.94..1.06).contains(&times)
}

fn is_of_each(it: &Stated) -> bool {
    it.unit.dim.parts().iter().any(|(base, power)| *power < 0 && *base != Base::Time)
}

#[derive(Clone, Copy)]
struct Operand {
    place: usize,
    divides: bool,
    key: i64,
    value: f64,
}

/// Calls `each` with every choice of operands whose keys add up to `wanted`.
fn search(pool: &[Operand], wanted: i64, way: &mut Vec<Operand>, each: &mut dyn FnMut(&[Operand])) {
    for (i, operand) in pool.iter().enumerate() {
        way.push(*operand);
        if operand.key == wanted {
            each(way);
        }
        if way.len() < MOST_OPERANDS {
            search(&pool[i + 1..], wanted - operand.key, way, each);
        }
        way.pop();
    }
}

/// The place of the `3 years` in `43 TB in 3 years`.
fn span(all: &[Stated], at: usize) -> Option<usize> {
    let is_span = |it: &Stated| it.line == all[at].line && it.unit.dim == Dim::of(Base::Time);
    let mut places = [at + 1, at.saturating_sub(1)]
        .into_iter()
        .filter(|_| all[at].unit.dim.exponent(&Base::Time) == 0);
    places.find(|place| all.get(*place).is_some_and(is_span))
}

/// A table's row with several quantities is a case of its own, such as one plan, and other lines do
/// not build on it.
fn is_in_own_case(all: &[Stated], at: usize) -> bool {
    let is_beside = |place: usize| all.get(place).is_some_and(|it| it.line == all[at].line);
    all[at].sentence.contains(&"|") && (is_beside(at + 1) || (at > 0 && is_beside(at - 1)))
}

/// The quantities from which `all[at]` may follow. Later ones are only multiplied, so that no two
/// confirm each other.
fn operands(all: &[Stated], at: usize) -> Vec<Operand> {
    let result = &all[at];
    let span = span(all, at);
    let mut pool = Vec::<Operand>::new();
    for (place, it) in all.iter().enumerate().take(at + AFTER + 1).skip(at.saturating_sub(BEFORE)) {
        let dim = &it.unit.dim;
        let is_beside = it.line == result.line;
        let is_calendar = dim.is_plain() && it.unit.factor < 1e-4 && is_rounded(it.value());
        let is_usable = if is_calendar {
            result.unit.factor == 1.0 && result.unit.dim.exponent(&Base::Time) < 0
        } else if dim.is_plain() {
            is_beside
        } else if *dim == Dim::of(Base::Time) {
            span.map_or(place < at || is_beside, |span| span == place)
        } else {
            let is_factor = (is_of_each(it) && it.line <= result.line + 2)
                || (is_beside && !it.has(&Base::Data));
            place < at || (result.has(&Base::Data) && is_factor)
        };
        let is_capacity = matches!(result.unit.dim.parts(), [(noun @ Base::Thing(_), 1)] if dim.exponent(noun) < 0);
        let divides = is_calendar || is_capacity;
        let (key, value) =
            if divides { (-key(dim), 1.0 / it.value()) } else { (key(dim), it.value()) };
        if is_usable && (is_beside || !is_in_own_case(all, place)) {
            pool.retain(|known| (known.key, known.value) != (key, value));
            pool.insert(
                if divides { pool.len() } else { 0 },
                Operand { place, divides, key, value },
            );
        }
    }
    pool
}

/// The way that comes nearest to `all[at]`, its result divided by the stated one, and whether all
/// ways agree.
fn best_way(all: &[Stated], at: usize) -> Option<(Vec<Operand>, f64, bool)> {
    let result = &all[at];
    let mut pool = operands(all, at);
    let count = pool.iter().filter(|it| !it.divides).count();
    pool[..count].reverse();
    if result.unit.words.first().is_some_and(|it| is_among(&it.0, "query request")) {
        // In `Write QPS`, the queries are writes.
        for operand in &mut pool {
            let dim = &all[operand.place].unit.dim;
            let is_named =
                |base: &Base| matches!(base, Base::Thing(noun) if has_any(result.lead, noun));
            if let Some((noun, _)) = dim.parts().iter().find(|it| it.1 == 1 && is_named(&it.0)) {
                operand.key += key(&units::counted("request").dim.over(&Dim::of(noun.clone())));
            }
        }
    }
    let mut best = None::<(Vec<Operand>, f64)>;
    let mut least = f64::INFINITY;
    let mut is_only = true;
    let wanted = key(&result.unit.dim);
    let has_span = span(all, at).is_some();
    search(&pool, wanted, &mut Vec::new(), &mut |way| {
        let is_alike =
            |it: &Operand| it.key == wanted && (has_span || !converts(&all[it.place], result));
        let is_scaled = way.iter().any(|it| it.key == 0 && !it.divides);
        if way.iter().any(is_alike) && !is_scaled {
            return;
        }
        let times = way.iter().fold(1.0 / result.value(), |product, it| product * it.value);
        let distance = times.max(1.0 / times) * (1.0 + 0.01 * way.len() as f64);
        is_only &= best.as_ref().is_none_or(|best| {
            is_rounded(corrected(all, &best.0, best.1) / corrected(all, way, times))
        });
        if distance < least {
            best = Some((way.to_vec(), times));
            least = distance;
        }
    });
    best.map(|(way, times)| (way, times, is_only))
}

/// What the result of a way becomes if its wrong operands are put right.
fn corrected(all: &[Stated], way: &[Operand], result: f64) -> f64 {
    way.iter().fold(result, |result, it| {
        let correction = all[it.place].correction;
        if it.divides { result / correction } else { result * correction }
    })
}

/// Whether two rates differ in their period, or as bits and bytes. Two sizes are two things, even
/// if they are equal.
fn converts(from: &Stated, to: &Stated) -> bool {
    let times = from.unit.factor / to.unit.factor;
    to.unit.dim.exponent(&Base::Time) < 0 && !is_power_of_ten(times)
}

fn is_power_of_ten(times: f64) -> bool {
    (0.98..1.02).contains(&(times / ten(magnitude(times * 2.0))))
}

/// Whether the words before a quantity announce a result.
fn is_concluded(lead: &[&str]) -> bool {
    let lead = &lead[lead.len().saturating_sub(5)..];
    let concludes = |it: &[&str]| is_among(it[0], "that which - =") && is_among(it[1], "is ' ’ >");
    has_any(lead, CONCLUDES)
        || lead.windows(2).any(concludes)
        || matches!(lead, ["is"] | ["is", "about" | "roughly" | "~"])
}

/// Whether a peak, a range, or a plain factor that the way leaves out may explain the difference.
fn may_lack_factor(all: &[Stated], at: usize, way: &[Operand], correction: f64) -> bool {
    (at.saturating_sub(BEFORE)..all.len().min(at + AFTER)).any(|place| {
        let it = &all[place];
        match way.iter().find(|used| used.place == place) {
            Some(used) => {
                it.spread != 1.0
                    || (!used.divides
                        && it.line != all[at].line
                        && has_any(it.sentence, STANDS_ALONE))
            }
            None => {
                it.unit.words.is_empty()
                    && (it.line == all[at].line || is_close(correction * it.number))
            }
        }
    })
}

/// Adds the verdict on `all[at]` to the claim. Returns the operands, if there is a verdict.
fn judge(all: &mut [Stated], at: usize, is_input: bool, claim: &mut Claim) -> Option<Vec<Operand>> {
    let result = &all[at];
    if result.unit.dim.is_plain() || result.has(&Base::Time) || is_of_each(result) {
        return None;
    }
    let (way, times, is_only) = best_way(all, at)?;
    let mut working = String::new();
    for operand in &way {
        let it = &all[operand.place];
        if !working.is_empty() {
            working += if operand.divides { " ÷ " } else { " × " };
        }
        working += &it.scaled(it.correction);
    }
    let correction = corrected(all, &way, times);
    let right = result.scaled(correction);
    let said = result.as_said();
    let is_beside = way.iter().any(|it| all[it.place].line == result.line);
    let has_digits = (to_digits(result.number, 1) / result.number - 1.0).abs() > 0.01;
    let is_result = is_concluded(result.lead)
        || if way.len() == 1 {
            has_any(result.sentence, "average avg")
        } else {
            is_beside && has_any(result.lead, HEDGES)
        };
    let must_follow = is_only && (is_result || (has_digits && is_power_of_ten(correction)));
    let is_near = is_rounded(correction) || (1.0..result.spread).contains(&correction);
    let spells_out_factor =
        way.iter().any(|it| if it.divides { it.key != 0 && is_result } else { it.key == 0 });
    if (has_any(result.sentence, STANDS_ALONE) && !spells_out_factor)
        || has_any(result.sentence, REDUCES)
    {
        return None;
    } else if (is_close(correction) && (is_only || has_digits || is_beside))
        || (is_near && must_follow)
    {
        claim.results.push(format!("{right}, from {working}"));
    } else if !is_near
        && ((must_follow && !may_lack_factor(all, at, &way, correction)) || is_close(times))
    {
        claim.doubts.push(format!("{working} is {right}, not {said}"));
        all[at].correction = correction;
    } else if is_only && !is_input {
        claim.results.push(format!("{said} not judged: {working} would be {right}"));
    } else {
        return None;
    }
    claim.inferred_operands.extend(way.iter().map(|it| Amount::stated(&all[it.place])));
    Some(way)
}

/// A calculated rate in the period of its operand, such as per month.
fn own_period(sheet: &Sheet, i: usize) -> Option<String> {
    let outcome = sheet.outcome(i).filter(|it| it.dim.exponent(&Base::Time) == -1)?;
    let words = sheet.literals.iter().filter(|it| it.0 == i).flat_map(|it| &it.1.unit.words);
    let mut divisors = words.filter(|it| it.1 < 0).filter_map(|it| units::unit(&it.0));
    let period = divisors.find(|it| it.dim == Dim::of(Base::Time) && it.factor > 1.0)?;
    let mut shown = crate::show(outcome.value * period.factor, &outcome.dim.times(&period.dim));
    shown.units.push((period.words.first()?.0.clone(), -1));
    Some(shown.text())
}

pub fn words_of(line: &Line) -> Vec<&str> {
    words(if line.text.len() > MOST_NOTE_BYTES { "" } else { without_remark(&line.text) })
}

/// Judges the lines about which the checker has said nothing.
pub fn check(sheet: &Sheet, checker: &Checker, claims: &mut [Option<Claim>]) {
    if sheet.lines.iter().all(|line| line.is_formula() || line.parts.is_blank()) {
        return;
    }
    let words: Vec<_> = sheet.lines.iter().map(words_of).collect();
    let mut all: Vec<_> =
        words.iter().enumerate().flat_map(|(i, words)| Stated::all_in(i, words)).collect();
    for (i, line) in sheet.lines.iter().enumerate() {
        let places = all.partition_point(|it| it.line < i)..all.partition_point(|it| it.line <= i);
        let mut claim = claims[i].clone().unwrap_or_default();
        if !claim.doubts.is_empty() {
            all[places].iter_mut().for_each(|it| it.correction = checker.correction_of(it.value()));
            continue;
        }
        if line.is_formula() || !claim.results.is_empty() {
            continue;
        }
        if line.parsed.as_ref().is_some_and(|it| !matches!(it.expr.kind, Kind::Literal(_))) {
            claim.results.extend(own_period(sheet, i).filter(|_| line.parts.result.is_none()));
        } else if !wording::calculates(&line.text.replace("**", "")) {
            let is_input = sheet.lines.iter().any(|it| it.uses.contains(&i));
            let mut open: Vec<_> = places.clone().collect();
            for at in places.clone() {
                if let Some(way) = judge(&mut all, at, is_input, &mut claim) {
                    open.retain(|place| *place != at && way.iter().all(|it| it.place != *place));
                }
            }
            claim.is_unchecked = !open.is_empty() || places.len() == MOST_IN_LINE;
        }
        if !claim.results.is_empty() {
            claim.results = vec![claim.results.join("; ")];
        } else if claim.doubts.is_empty() {
            continue;
        }
        claims[i] = Some(claim);
    }
}
