//! Checks results that are stated in sentences, without a formula: “5M posts a day at 2 KB per post
//! is about 10 GB a day”.
//!
//! For each stated quantity, this searches the nearby ones for a *derivation*: up to three operands
//! whose product has the same dimension, nouns included. The closest derivation confirms the
//! quantity. It refutes it only if the wording marks the quantity as a result, and no other reading
//! is plausible.
//!
//! Throughout, `all` has the sheet's stated quantities in order, and `at` or `place` is an index
//! into it. A *correction* is the factor that puts a wrong quantity right.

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
pub const ASSUMPTION_WORDS: &str = "peak peaks burst bursts spike spikes max maximum limit limited \
                                quota budget assume target can handle handles have has free \
                                headroom overhead replication replicated compressed compression \
                                growth cache plus half twice sampled indexes";
/// Words with which a percentage is the share that goes, and so no factor.
const REDUCES: &str = "drop drops dropped discard discarded saves smaller";

/// A hash of a dimension, such that multiplying quantities adds their keys. That makes the search
/// for operands a subset sum. Queries count as requests.
fn key(dim: &Dim) -> i64 {
    let of = |base: &Base| match base {
        Base::Thing(noun) if &**noun == "query" => sim::digest(&Base::Thing("request".into())),
        _ => sim::digest(base),
    };
    // The shift leaves room to add keys without overflow.
    dim.parts().iter().map(|(base, power)| (of(base) >> 24) as i64 * i64::from(*power)).sum()
}

fn is_close(ratio: f64) -> bool {
    (0.94..1.06).contains(&ratio)
}

/// Whether a quantity is per something other than time, as `2 KB per post` is.
fn is_per_item(stated: &Stated) -> bool {
    stated.unit.dim.parts().iter().any(|(base, power)| *power < 0 && *base != Base::Time)
}

/// A quantity as a factor. For a divisor, `key` and `value` describe its inverse.
#[derive(Clone, Copy)]
struct Operand {
    place: usize,
    divides: bool,
    key: i64,
    value: f64,
}

/// Operands whose product has the dimension of a stated quantity.
struct Derivation {
    operands: Vec<Operand>,
    /// Their product, divided by the stated quantity.
    ratio: f64,
}

impl Derivation {
    /// The ratio after its wrong operands are put right.
    fn corrected(&self, all: &[Stated]) -> f64 {
        corrected_ratio(all, &self.operands, self.ratio)
    }
}

fn corrected_ratio(all: &[Stated], operands: &[Operand], ratio: f64) -> f64 {
    operands.iter().fold(ratio, |ratio, operand| {
        let correction = all[operand.place].correction;
        if operand.divides { ratio / correction } else { ratio * correction }
    })
}

/// Calls `each` with every extension of `chosen` by operands whose keys add up to `wanted`.
fn search(
    pool: &[Operand],
    wanted: i64,
    chosen: &mut Vec<Operand>,
    each: &mut dyn FnMut(&[Operand]),
) {
    for (i, operand) in pool.iter().enumerate() {
        chosen.push(*operand);
        if operand.key == wanted {
            each(chosen);
        }
        if chosen.len() < MOST_OPERANDS {
            search(&pool[i + 1..], wanted - operand.key, chosen, each);
        }
        chosen.pop();
    }
}

/// The place of the `3 years` in `43 TB in 3 years`, if `all[at]` is the `43 TB`.
fn time_span(all: &[Stated], at: usize) -> Option<usize> {
    if all[at].unit.dim.exponent(&Base::Time) != 0 {
        return None;
    }
    let is_span =
        |other: &Stated| other.line == all[at].line && other.unit.dim == Dim::of(Base::Time);
    [at + 1, at.saturating_sub(1)].into_iter().find(|place| all.get(*place).is_some_and(is_span))
}

/// Whether a quantity shares a table row with others. Such a row is a separate scenario, such as
/// one pricing plan, and other lines do not build on it.
fn is_in_scenario_row(all: &[Stated], at: usize) -> bool {
    let is_beside = |place: usize| all.get(place).is_some_and(|other| other.line == all[at].line);
    all[at].sentence.contains(&"|") && (is_beside(at + 1) || (at > 0 && is_beside(at - 1)))
}

/// The quantities from which `all[at]` may follow: factors, then divisors, each in the order of the
/// text. Later quantities are only multiplied, so that no two confirm each other.
fn candidates(all: &[Stated], at: usize) -> Vec<Operand> {
    let result = &all[at];
    let span = time_span(all, at);
    let mut pool = Vec::<Operand>::new();
    for (place, other) in
        all.iter().enumerate().take(at + AFTER + 1).skip(at.saturating_sub(BEFORE))
    {
        let dim = &other.unit.dim;
        let is_in_same_line = other.line == result.line;
        // Such as “100,000 seconds a day”, whose value is about 1.
        let is_calendar = dim.is_plain() && other.unit.factor < 1e-4 && is_rounded(other.value());
        let is_usable = if is_calendar {
            // The result must be per second.
            result.unit.factor == 1.0 && result.unit.dim.exponent(&Base::Time) < 0
        } else if dim.is_plain() {
            is_in_same_line
        } else if *dim == Dim::of(Base::Time) {
            span.map_or(place < at || is_in_same_line, |span| span == place)
        } else {
            let is_factor = (is_per_item(other) && other.line <= result.line + 2)
                || (is_in_same_line && !other.has(&Base::Data));
            place < at || (result.has(&Base::Data) && is_factor)
        };
        if !is_usable || (!is_in_same_line && is_in_scenario_row(all, place)) {
            continue;
        }

        // A number of servers is a load divided by the capacity per server.
        let is_capacity = match result.unit.dim.parts() {
            [(noun @ Base::Thing(_), 1)] => dim.exponent(noun) < 0,
            _ => false,
        };
        let operand = if is_calendar || is_capacity {
            Operand { place, divides: true, key: -key(dim), value: 1.0 / other.value() }
        } else {
            Operand { place, divides: false, key: key(dim), value: other.value() }
        };
        // Of equal quantities, keep only the last.
        pool.retain(|earlier| (earlier.key, earlier.value) != (operand.key, operand.value));
        let factors = pool.iter().filter(|earlier| !earlier.divides).count();
        pool.insert(if operand.divides { pool.len() } else { factors }, operand);
    }
    pool
}

/// In `Write QPS`, the queries are writes. Lets operands that count the named noun count requests.
fn count_as_requests(all: &[Stated], result: &Stated, pool: &mut [Operand]) {
    let is_named = |base: &Base| matches!(base, Base::Thing(noun) if has_any(result.lead, noun));
    for operand in pool {
        let parts = all[operand.place].unit.dim.parts();
        if let Some((noun, _)) = parts.iter().find(|(base, power)| *power == 1 && is_named(base)) {
            operand.key += key(&units::counted("request").dim.over(&Dim::of(noun.clone())));
        }
    }
}

/// The derivation that comes nearest to `all[at]`, and whether all derivations agree.
fn best_derivation(all: &[Stated], at: usize) -> Option<(Derivation, bool)> {
    let result = &all[at];
    let mut pool = candidates(all, at);
    if result.unit.words.first().is_some_and(|(word, _)| is_among(word, "query request")) {
        count_as_requests(all, result, &mut pool);
    }
    let wanted = key(&result.unit.dim);
    let has_span = time_span(all, at).is_some();

    let mut best = None::<Derivation>;
    let mut least_distance = f64::INFINITY;
    let mut all_agree = true;
    search(&pool, wanted, &mut Vec::new(), &mut |operands| {
        // Another quantity of the same kind explains nothing, unless it is converted or scaled.
        let is_same_kind = |operand: &Operand| {
            operand.key == wanted && (has_span || !converts(&all[operand.place], result))
        };
        let is_scaled = operands.iter().any(|operand| operand.key == 0 && !operand.divides);
        if operands.iter().any(is_same_kind) && !is_scaled {
            return;
        }

        let ratio =
            operands.iter().fold(1.0 / result.value(), |ratio, operand| ratio * operand.value);
        if let Some(best) = &best {
            all_agree &= is_rounded(best.corrected(all) / corrected_ratio(all, operands, ratio));
        }
        // Each operand adds 1%, so that the simpler of two equal derivations wins.
        let distance = ratio.max(1.0 / ratio) * (1.0 + 0.01 * operands.len() as f64);
        if distance < least_distance {
            best = Some(Derivation { operands: operands.to_vec(), ratio });
            least_distance = distance;
        }
    });
    Some((best?, all_agree))
}

/// Whether two rates differ in their period, or as bits and bytes. Two sizes are two things, even
/// if they are equal.
fn converts(from: &Stated, to: &Stated) -> bool {
    to.unit.dim.exponent(&Base::Time) < 0 && !is_power_of_ten(from.unit.factor / to.unit.factor)
}

fn is_power_of_ten(ratio: f64) -> bool {
    // Doubling lets 0.99 count as 1.
    let nearest_power = ten(magnitude(ratio * 2.0));
    (0.98..1.02).contains(&(ratio / nearest_power))
}

/// Whether the last words before a quantity announce a result.
fn is_concluded(lead: &[&str]) -> bool {
    let lead = &lead[lead.len().saturating_sub(5)..];
    // “that is”, “that's”, “which is”, `->` and `=>` are two words each.
    let concludes =
        |pair: &[&str]| is_among(pair[0], "that which - =") && is_among(pair[1], "is ' ’ >");
    has_any(lead, CONCLUDES)
        || lead.windows(2).any(concludes)
        || matches!(lead, ["is"] | ["is", "about" | "roughly" | "~"])
}

/// Whether a peak, a range, or a plain factor that is not among the operands may explain the
/// difference.
fn may_lack_factor(all: &[Stated], at: usize, operands: &[Operand], correction: f64) -> bool {
    (at.saturating_sub(BEFORE)..all.len().min(at + AFTER)).any(|place| {
        let other = &all[place];
        let is_in_same_line = other.line == all[at].line;
        match operands.iter().find(|operand| operand.place == place) {
            Some(operand) => {
                let is_range = other.spread != 1.0;
                let is_qualified = !is_in_same_line && has_any(other.sentence, ASSUMPTION_WORDS);
                is_range || (!operand.divides && is_qualified)
            }
            None => {
                let is_plain = other.unit.words.is_empty();
                is_plain && (is_in_same_line || is_close(correction * other.number))
            }
        }
    })
}

/// The operands as a calculation, such as `5M posts/day × 2 KB/post`.
fn spelt_out(all: &[Stated], operands: &[Operand]) -> String {
    let mut text = String::new();
    for operand in operands {
        if !text.is_empty() {
            text += if operand.divides { " ÷ " } else { " × " };
        }
        let stated = &all[operand.place];
        text += &stated.scaled(stated.correction);
    }
    text
}

/// Adds the verdict on `all[at]` to the claim. Returns the operands, if there is a verdict.
/// `is_input` says whether another line uses the quantity's line.
fn judge(all: &mut [Stated], at: usize, is_input: bool, claim: &mut Claim) -> Option<Vec<Operand>> {
    let result = &all[at];
    if result.unit.dim.is_plain() || result.has(&Base::Time) || is_per_item(result) {
        return None;
    }
    let (derivation, all_agree) = best_derivation(all, at)?;
    let correction = derivation.corrected(all);
    let Derivation { operands, ratio } = derivation;

    // Does the wording present the quantity as a result, and not as an assumption?
    let has_operand_in_line = operands.iter().any(|operand| all[operand.place].line == result.line);
    let hints_at_result = if operands.len() == 1 {
        has_any(result.sentence, "average avg")
    } else {
        has_operand_in_line && has_any(result.lead, HEDGES)
    };
    let is_result = is_concluded(result.lead) || hints_at_result;
    let spells_out_factor = operands.iter().any(|operand| {
        let is_plain = operand.key == 0;
        if operand.divides { !is_plain && is_result } else { is_plain }
    });
    let is_assumption = has_any(result.sentence, ASSUMPTION_WORDS) && !spells_out_factor;
    if is_assumption || has_any(result.sentence, REDUCES) {
        return None;
    }

    // A number with several significant digits hardly matches by chance.
    let has_digits = (to_digits(result.number, 1) / result.number - 1.0).abs() > 0.01;
    let must_follow = all_agree && (is_result || (has_digits && is_power_of_ten(correction)));
    let is_near = is_rounded(correction) || (1.0..result.spread).contains(&correction);
    let is_confirmed = (is_close(correction) && (all_agree || has_digits || has_operand_in_line))
        || (is_near && must_follow);
    // If only the uncorrected ratio is close to 1, the quantity builds on a wrong operand.
    let is_refuted = !is_near
        && ((must_follow && !may_lack_factor(all, at, &operands, correction)) || is_close(ratio));

    let working = spelt_out(all, &operands);
    let right = result.scaled(correction);
    let said = result.as_said();
    if is_confirmed {
        claim.results.push(format!("{right}, from {working}"));
    } else if is_refuted {
        claim.doubts.push(format!("{working} is {right}, not {said}"));
        all[at].correction = correction;
    } else if all_agree && !is_input {
        claim.results.push(format!("{said} not judged: {working} would be {right}"));
    } else {
        return None;
    }
    claim
        .inferred_operands
        .extend(operands.iter().map(|operand| Amount::stated(&all[operand.place])));
    Some(operands)
}

/// A calculated rate in the period of its operand, such as per month.
fn own_period(sheet: &Sheet, i: usize) -> Option<String> {
    let outcome = sheet.outcome(i).filter(|outcome| outcome.dim.exponent(&Base::Time) == -1)?;
    let literals = sheet.literals_of(i).iter();
    let period = literals
        .flat_map(|(_, literal)| &literal.unit.words)
        .filter(|(_, power)| *power < 0)
        .filter_map(|(word, _)| units::unit(word))
        .find(|unit| unit.dim == Dim::of(Base::Time) && unit.factor > 1.0)?;

    let mut shown = crate::show(outcome.value * period.factor, &outcome.dim.times(&period.dim));
    let (period_name, _) = period.words.first()?;
    shown.units.push((period_name.clone(), -1));
    Some(shown.text())
}

pub fn words_of(line: &Line) -> Vec<&str> {
    let is_unread = line.text.len() > MOST_NOTE_BYTES || line.has_latex();
    words(if is_unread { "" } else { without_remark(&line.text) })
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
        let first = all.partition_point(|stated| stated.line < i);
        let places = first..all.partition_point(|stated| stated.line <= i);
        let mut claim = claims[i].clone().unwrap_or_default();
        if !claim.doubts.is_empty() {
            // Later sentences may build on this line's wrong results.
            for stated in &mut all[places] {
                stated.correction = checker.correction_of(stated.value());
            }
            continue;
        }
        if line.is_formula() || !claim.results.is_empty() {
            continue;
        }

        let is_calculation = line
            .parsed
            .as_ref()
            .is_some_and(|parsed| !matches!(parsed.expr.kind, Kind::Literal(_)));
        if is_calculation {
            if line.parts.result.is_none() {
                claim.results.extend(own_period(sheet, i));
            }
        } else if !wording::calculates(&line.text.replace("**", "")) {
            let is_input = !sheet.lines[i].users.is_empty();
            let mut unexplained: Vec<_> = places.clone().collect();
            for at in places.clone() {
                if let Some(operands) = judge(&mut all, at, is_input, &mut claim) {
                    let is_operand =
                        |place: usize| operands.iter().any(|operand| operand.place == place);
                    unexplained.retain(|place| *place != at && !is_operand(*place));
                }
            }
            claim.is_unchecked = !unexplained.is_empty() || places.len() == MOST_IN_LINE;
        }
        if !claim.results.is_empty() {
            claim.results = vec![claim.results.join("; ")];
        } else if claim.doubts.is_empty() {
            continue;
        }
        claims[i] = Some(claim);
    }
}
