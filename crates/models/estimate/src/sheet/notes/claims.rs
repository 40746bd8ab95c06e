//! Checks each `=` of a chain such as `1.4 TB / 86400 = 17 MB/s = 136 Mbps`.
//!
//! Each part of a chain is a `Side`, and each side after the first is a *claim* about the one
//! before. A wrong claim gets a *correction*, the factor that would put it right, so that later
//! lines which build on it can be told from new mistakes. An *aside* is what follows an amount in
//! brackets or after a comma.

use super::side::Side;
use super::unused::Amount;
use super::{MOST_NOTE_BYTES, slips, wording};
use crate::dim::Base;
use crate::line::is_figure;
use crate::notepad::words;
use crate::parse::Literal;
use crate::program::Op;
use crate::published::is_rounded;
use crate::sheet::Sheet;
use crate::sheet::references::definition;

/// How many amounts back the missing operand of `peak (3x) = 7k` is looked for.
const RECENT: usize = 8;

/// The check of the results that a line claims.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Claim {
    /// A message for each claimed result that is wrong.
    pub doubts: Vec<String>,
    /// The calculated results, each in the unit of its claim.
    pub results: Vec<String>,
    /// Whether one of them could not be checked.
    pub is_unchecked: bool,
    /// Whether the line's result has taken the unit of the claim, because its own is incomplete or
    /// makes no sense.
    pub lends_unit: bool,
    /// The amounts that the check has found in other lines, because the line does not name them.
    pub(super) inferred_operands: Vec<Amount>,
}

impl Claim {
    /// Merges the checks of a line's clauses into one check for the line.
    pub(super) fn joined(clauses: &[&str], checks: Vec<Option<Claim>>) -> Claim {
        let mut all = Claim::default();
        for (clause, check) in clauses.iter().zip(checks) {
            let Some(check) = check else {
                all.is_unchecked |=
                    clause.contains(char::is_numeric) && definition(clause).is_none();
                continue;
            };
            all.is_unchecked |= check.is_unchecked;
            all.doubts.extend(check.doubts);
            all.inferred_operands.extend(check.inferred_operands);
            if let Some(result) = check.results.last() {
                all.append_result(result);
            }
        }
        all
    }

    /// Extends the last result, which is the one that is shown.
    pub(super) fn append_result(&mut self, result: &str) {
        match self.results.last_mut() {
            Some(last) => *last = format!("{last}; {result}"),
            None => self.results.push(result.into()),
        }
    }

    /// Reports that `claim` is off by `ratio`, because it uses the wrong result `wrong`.
    fn builds_on(&mut self, wrong: &Side, claim: &Side, ratio: f64) {
        let right = claim.scaled(ratio);
        self.doubts.push(format!(
            "this builds on the wrong {}: it is {right}, not {}",
            wrong.text, claim.text
        ));
    }
}

/// A side from earlier in the sheet.
#[derive(Clone)]
struct EarlierSide {
    side: Side,
    /// The factor that puts it right: 1 if it is right already.
    correction: f64,
}

/// Checks the lines of a sheet from top to bottom.
#[derive(Default)]
pub struct Checker {
    earlier: Vec<EarlierSide>,
    /// The findings about the current line.
    claim: Claim,
}

impl Checker {
    /// Checks line `i`, and may give its result the unit that it claims. `None` if there is nothing
    /// to say.
    pub fn check(&mut self, sheet: &mut Sheet, i: usize) -> Option<Claim> {
        let line = &sheet.lines[i];
        let is_special =
            sheet.outcome(i)?.downtime.is_some() || line.parsed.as_ref()?.shown_in.is_some();
        if is_special || line.text.contains("published:") || line.text.len() > MOST_NOTE_BYTES {
            return None;
        }
        let calculation = Side::of(sheet, i)?;
        let mut claims: Vec<_> = line.chain().into_iter().map(|range| &line.text[range]).collect();
        let name =
            line.parts.name.clone().and_then(|range| line.text.get(range)).unwrap_or_default();

        // Find the first side of the chain.
        let mut first = Some(calculation.clone());
        let mut label = "";
        if line.continues() {
            first = i.checked_sub(1).and_then(|above| Side::of(sheet, above));
        } else if calculation.is_amount && !wording::amounts(name).is_empty() {
            // What was taken for the name has numbers, as in `keep 90 days → 8 TB`.
            let is_calculation = is_figure(name) || wording::calculates(name);
            first = if is_calculation { Side::read(name, None) } else { None };
            label = name;
        } else if !claims.is_empty() {
            label = claims.remove(0);
            if calculation.is_amount {
                let (text, aside) = wording::split_aside(label);
                self.check_aside(&Side { text: text.trim().into(), ..calculation.clone() }, aside);
            }
            if claims.is_empty() {
                self.earlier.push(EarlierSide { side: calculation.clone(), correction: 1.0 });
            }
        }

        let sides = self.check_chain(first, label, &claims);
        self.claim.doubts.extend(slips::mean_called_peak(&line.text, &sides));
        self.claim.doubts.extend(slips::changed_size(&sheet.lines[..i], &sides));

        // The claim about the line's own calculation.
        let claimed = sides.get(if line.continues() { 2 } else { 1 });
        self.claim.lends_unit =
            claimed.is_some_and(|claim| lend_unit(sheet, i, &calculation, claim).is_some());
        let findings = std::mem::take(&mut self.claim);
        (findings != Claim::default()).then_some(findings)
    }

    /// Checks each of `claims` against the side before it. `label` is the text before the first
    /// one. Returns the sides that could be read.
    fn check_chain<'a>(
        &mut self,
        mut before: Option<Side>,
        mut label: &'a str,
        claims: &[&'a str],
    ) -> Vec<Side> {
        let mut sides: Vec<_> = before.clone().into_iter().collect();
        for (position, claim) in claims.iter().enumerate() {
            if !claim.contains(char::is_numeric) {
                continue;
            }
            let (text, aside) = wording::split_aside(claim);
            let Some(side) = Side::read(text, before.as_ref()) else {
                self.claim.is_unchecked = true;
                before = None;
                label = claim;
                continue;
            };

            let correction = match &before {
                Some(before) if before.goes_on_in(&side) => self.agree(before, 1.0),
                Some(before) if before.is_equated_with(&side) => self.compare(before, &side),
                _ => self.derive(label, &side),
            };
            self.earlier.push(EarlierSide { side: side.clone(), correction });

            // In `2 × 3 = 6, 4 × 5 = 20`, the aside is the first side of another chain.
            let begins_new_chain = position + 1 < claims.len() && aside.starts_with([',', ';']);
            if begins_new_chain {
                let next = &aside[1..];
                before = Side::read(next, None)
                    .filter(|side| !side.is_amount && !wording::lacks_first_operand(next));
                label = aside;
            } else {
                self.check_aside(&side, aside);
                before = Some(side.clone());
                label = text;
            }
            sides.push(side);
        }
        sides
    }

    /// Records the exact result of a claim that is right. Returns its correction, 1.
    fn agree(&mut self, claim: &Side, ratio: f64) -> f64 {
        self.claim.results.push(claim.scaled(if ratio.is_finite() { ratio } else { 1.0 }));
        1.0
    }

    /// Checks the equation `before = claim`. Returns the claim's correction.
    fn compare(&mut self, before: &Side, claim: &Side) -> f64 {
        let ratio = before.ratio_to(claim);
        if let Some(doubt) = before.objection(claim) {
            self.claim.doubts.push(doubt);
            return ratio;
        }
        let Some(EarlierSide { side: wrong, correction }) = self.wrong_factor(before).cloned()
        else {
            return self.agree(claim, ratio);
        };
        self.claim.builds_on(&wrong, claim, ratio * correction);
        ratio * correction
    }

    /// A recent wrong result that is a factor of this product.
    fn wrong_factor(&self, product: &Side) -> Option<&EarlierSide> {
        if product.is_amount || product.text.contains(['+', '-', '^']) {
            return None;
        }
        // If the product divides, only its first literal is sure to multiply.
        let mut divisors = product.text.split(['/', '÷']).skip(1);
        let divides = divisors.any(|divisor| is_figure(divisor) || divisor.contains('('));
        let factors = if divides { product.literals.get(..1)? } else { &product.literals };

        let repeats = |factor: &Literal, side: &Side| {
            let is_same = factor.at(0.5) == side.value && factor.unit.dim == side.dim;
            let is_size = factor.unit.dim.exponent(&Base::Data) == 1;
            is_same || (is_size && factor.at(0.5) == side.without_time)
        };
        self.earlier.iter().rev().take(RECENT).find(|EarlierSide { side, correction }| {
            let is_wrong = correction.is_normal() && !is_rounded(*correction);
            // Small numbers repeat by chance.
            let is_distinctive = side.is_amount && side.without_time > 100.0;
            is_wrong && is_distinctive && factors.iter().any(|factor| repeats(factor, side))
        })
    }

    /// The correction of the first wrong claim with this value, or else 1.
    pub fn correction_of(&self, value: f64) -> f64 {
        let wrong = self.earlier.iter().find(|EarlierSide { side, correction }| {
            *correction != 1.0 && correction.is_normal() && (side.value / value - 1.0).abs() < 1e-9
        });
        wrong.map_or(1.0, |wrong| wrong.correction)
    }

    /// The brackets of `35 GB/s (280 Gbps)` repeat the rate. With more words, they may be about
    /// something else.
    fn check_aside(&mut self, side: &Side, aside: &str) {
        let text = aside.trim_matches(['(', ')', ',', ';', '.', ' ']).trim_start_matches("or ");
        let is_only_rate = side.time_exponent() < 0
            && is_figure(text)
            && text.replace(" per ", "/").split(' ').count() <= 2;
        let must_repeat = is_only_rate && !wording::has_other_noun(text, &side.text);
        let repeats = |other: &Side| {
            side.is_equated_with(other) && (must_repeat || side.objection(other).is_none())
        };
        if let Some(other) = Side::read(text, None).filter(repeats) {
            self.compare(side, &other);
        } else if words(aside)
            .any(|word| word.trim_start_matches('x').starts_with(char::is_numeric))
        {
            self.claim.is_unchecked = true;
        }
    }

    /// Checks `keep 90 days → 8 TB`, whose other operand is in a line above. Returns the factor
    /// that corrects the claim.
    fn derive(&mut self, label: &str, claim: &Side) -> f64 {
        let amounts = wording::amounts(label).into_iter();
        let factors: Vec<_> = amounts.filter_map(|amount| Side::read(amount, None)).collect();
        for EarlierSide { side: base, correction } in self.earlier.iter().rev().take(RECENT) {
            for factor in &factors {
                if factor.data_exponent() + base.data_exponent() != claim.data_exponent() {
                    continue;
                }
                let time_fits =
                    base.time_exponent() + factor.time_exponent() == claim.time_exponent();
                let ratio = if time_fits {
                    base.value * factor.value / claim.value
                } else {
                    base.without_time * factor.without_time / claim.without_time
                };
                if !(0.9..1.1).contains(&ratio) {
                    continue;
                }

                let operand = Amount { as_written: base.without_units, in_base_units: base.value };
                self.claim.inferred_operands.push(operand);
                let right = claim.scaled(ratio * correction);
                if is_rounded(*correction) {
                    self.claim.results.push(format!("{right}, from {}", base.scaled(1.0)));
                } else {
                    self.claim.builds_on(base, claim, ratio * correction);
                }
                return *correction;
            }
        }
        self.claim.is_unchecked = true;
        1.0
    }
}

/// Gives a result the unit of its claim if its own is incomplete or plainly wrong: `2 TB/day × 365`
/// is not 8 GB/s, and nobody counts in reads·users. A line that others use keeps its unit, because
/// they may rely on it. Returns `None` if nothing has changed.
fn lend_unit(sheet: &mut Sheet, i: usize, calculation: &Side, claim: &Side) -> Option<()> {
    let is_used = !sheet.lines[i].users.is_empty();
    if calculation.is_amount || is_used {
        return None;
    }
    let with_noun = claim.with_noun().filter(|claim| calculation.is_completed_by(claim));
    let claim = with_noun.as_ref().unwrap_or(claim);
    let unit = claim.unit()?;
    // The factor that converts the calculated value to the dimension of the claim.
    let factor = claim.value * calculation.ratio_to(claim) / calculation.value;

    let is_needed = has_absurd_unit(calculation, claim, factor)
        || is_converted_by_hand(calculation, claim, factor)
        || calculation.is_completed_by(claim);
    if !is_needed || calculation.data_exponent() > claim.data_exponent() || !factor.is_normal() {
        return None;
    }

    let line = &mut sheet.lines[i];
    line.program.extend([Op::Size(factor.to_bits()), Op::Mul]);
    let outcome = line.outcome.as_mut()?.as_mut().ok()?;
    outcome.value *= factor;
    outcome.dim = claim.dim.clone();
    line.parsed.as_mut()?.shown_in = Some(unit.clone()).filter(|unit| !unit.words.is_empty());
    Some(())
}

fn has_rate(side: &Side) -> bool {
    side.literals.iter().any(|literal| literal.unit.dim.exponent(&Base::Time) < 0)
}

/// Whether the unit of a calculation cannot be what its author means.
fn has_absurd_unit(calculation: &Side, claim: &Side, factor: f64) -> bool {
    let (time, data) = calculation.exponents();
    let dim = calculation.dim.without_counts();
    let multiplies_nouns = dim.nouns().filter(|(_, exponent)| *exponent > 0).count() > 1;

    let is_time_unclaimed = time > 0 && claim.time_exponent() <= 0;
    let cannot_be_duration =
        data > 0 || claim.value >= 1e6 || (has_rate(calculation) && !is_rounded(factor));

    let machines = ["servers", "nodes", "pods", "machines", "instances"];
    let claims_machines = machines.iter().any(|noun| claim.text.ends_with(noun));
    let is_simple_count = time == 0 && dim.parts().len() <= 1;

    multiplies_nouns
        || time.abs() > 1
        || (is_time_unclaimed && cannot_be_duration)
        || (claims_machines && !is_simple_count)
}

/// Whether plain numbers convert the unit (`17 MB/s × 8 = 136 Mbps`), or turn a rate into a total
/// (`2 TB/day × 365 = 730 TB`).
fn is_converted_by_hand(calculation: &Side, claim: &Side, factor: f64) -> bool {
    let has_same_measure =
        calculation.exponents() == claim.exponents() && claim.exponents() != (0, 0);
    let has_calendar_factor = calculation.literals.iter().any(|literal| {
        literal.unit.words.is_empty()
            && [24.0, 30.0, 365.0, 3600.0, 86_400.0].contains(&literal.low)
    });
    let totals_rate =
        calculation.time_exponent() < 0 && has_rate(calculation) && claim.time_exponent() == 0;
    (has_same_measure && !is_rounded(factor)) || (totals_rate && has_calendar_factor)
}
