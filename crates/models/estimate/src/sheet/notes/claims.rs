//! Checks each `=` of a chain such as `1.4 TB / 86400 = 17 MB/s = 136 Mbps`.

use super::side::Side;
use super::unused::Amount;
use super::{MOST_NOTE_BYTES, slips, wording};
use crate::dim::Base;
use crate::line::is_figure;
use crate::notepad::words;
use crate::program::Op;
use crate::published::is_rounded;
use crate::sheet::Sheet;
use crate::sheet::references::definition;

/// How many amounts back the missing operand of `peak (3x) = 7k` is looked for.
const RECENT: usize = 8;

/// The check of the results that a line claims.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Claim {
    /// What is wrong with them.
    pub doubts: Vec<String>,
    /// What they come to, each in the unit of its claim.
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
    /// One check for a line, from those of its clauses.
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

    fn builds_on(&mut self, wrong: &Side, claim: &Side, times: f64) {
        let right = claim.scaled(times);
        self.doubts.push(format!(
            "this builds on the wrong {}: it is {right}, not {}",
            wrong.text, claim.text
        ));
    }
}

/// Goes through a sheet from the top.
#[derive(Default)]
pub struct Checker {
    /// The amounts so far, each with the factor that corrects it.
    stated: Vec<(Side, f64)>,
    claim: Claim,
}

impl Checker {
    pub fn check(&mut self, sheet: &mut Sheet, i: usize) -> Option<Claim> {
        let line = &sheet.lines[i];
        let is_special =
            sheet.outcome(i)?.downtime.is_some() || line.parsed.as_ref()?.shown_in.is_some();
        if is_special || line.text.contains("published:") || line.text.len() > MOST_NOTE_BYTES {
            return None;
        }
        let own = Side::of(sheet, i)?;
        let mut links: Vec<_> = line.links().into_iter().map(|place| &line.text[place]).collect();
        let name =
            line.parts.name.clone().and_then(|place| line.text.get(place)).unwrap_or_default();
        let mut first = Some(own.clone());
        let mut label = "";
        if line.continues() {
            first = i.checked_sub(1).and_then(|above| Side::of(sheet, above));
        } else if own.is_amount && !wording::amounts(name).is_empty() {
            first = Side::read(name, None).filter(|_| is_figure(name) || wording::calculates(name));
            label = name;
        } else if !links.is_empty() {
            label = links.remove(0);
            if own.is_amount {
                let (text, aside) = wording::split_aside(label);
                self.check_aside(&Side { text: text.trim().into(), ..own.clone() }, aside);
            }
            if links.is_empty() {
                self.stated.push((own.clone(), 1.0));
            }
        }
        let sides = self.check_chain(first, label, &links);
        self.claim.doubts.extend(slips::mean_called_peak(&line.text, &sides));
        self.claim.doubts.extend(slips::changed_size(&sheet.lines[..i], &sides));
        let claimed = sides.get(1 + usize::from(line.continues()));
        self.claim.lends_unit =
            claimed.is_some_and(|claim| lend_unit(sheet, i, &own, claim).is_some());
        Some(std::mem::take(&mut self.claim)).filter(|claim| *claim != Claim::default())
    }

    /// Returns the sides that could be read. `label` is the text before the first link.
    fn check_chain<'a>(
        &mut self,
        mut before: Option<Side>,
        mut label: &'a str,
        links: &[&'a str],
    ) -> Vec<Side> {
        let mut sides: Vec<_> = before.clone().into_iter().collect();
        for (place, link) in
            links.iter().enumerate().filter(|(_, link)| link.contains(char::is_numeric))
        {
            let (text, aside) = wording::split_aside(link);
            let Some(side) = Side::read(text, before.as_ref()) else {
                self.claim.is_unchecked = true;
                before = None;
                label = link;
                continue;
            };
            let correction = match &before {
                Some(before) if before.goes_on_in(&side) => self.agree(before, 1.0),
                Some(before) if before.is_equated_with(&side) => self.compare(before, &side),
                _ => self.derive(label, &side),
            };
            self.stated.push((side.clone(), correction));
            let begins_new_chain = place + 1 < links.len() && aside.starts_with([',', ';']);
            if begins_new_chain {
                let is_complete =
                    |it: &Side| !it.is_amount && !wording::lacks_first_operand(&aside[1..]);
                before = Side::read(&aside[1..], None).filter(is_complete);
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

    fn agree(&mut self, claim: &Side, times: f64) -> f64 {
        self.claim.results.push(claim.scaled(if times.is_finite() { times } else { 1.0 }));
        1.0
    }

    /// Returns the factor that corrects the claim.
    fn compare(&mut self, before: &Side, claim: &Side) -> f64 {
        let times = before.times(claim);
        let Some(doubt) = before.objection(claim) else {
            let Some((wrong, correction)) = self.wrong_factor(before).cloned() else {
                return self.agree(claim, times);
            };
            self.claim.builds_on(&wrong, claim, times * correction);
            return times * correction;
        };
        self.claim.doubts.push(doubt);
        times
    }

    /// A wrong result above that this product multiplies.
    fn wrong_factor(&self, product: &Side) -> Option<&(Side, f64)> {
        let divides =
            product.text.split(['/', '÷']).skip(1).any(|it| is_figure(it) || it.contains('('));
        let factors = product.literals.get(..if divides { 1 } else { product.literals.len() })?;
        let is_factor = |side: &Side| {
            side.is_amount
                && side.readings[1] > 100.0
                && factors.iter().any(|it| {
                    (it.at(0.5) == side.readings[0] && it.unit.dim == side.dim)
                        || (it.unit.dim.exponent(&Base::Data) == 1
                            && it.at(0.5) == side.readings[1])
                })
        };
        let found = self
            .stated
            .iter()
            .rev()
            .take(RECENT)
            .find(|it| is_factor(&it.0) && it.1.is_normal() && !is_rounded(it.1));
        found.filter(|_| !product.is_amount && !product.text.contains(['+', '-', '^']))
    }

    /// The factor that corrects a claimed value.
    pub fn correction_of(&self, value: f64) -> f64 {
        let is_same = |side: &Side| (side.readings[0] / value - 1.0).abs() < 1e-9;
        self.stated
            .iter()
            .find(|it| it.1 != 1.0 && it.1.is_normal() && is_same(&it.0))
            .map_or(1.0, |it| it.1)
    }

    /// The brackets of `35 GB/s (280 Gbps)` repeat the rate. With more words, they may be about
    /// something else.
    fn check_aside(&mut self, side: &Side, aside: &str) {
        let text = aside.trim_matches(['(', ')', ',', ';', '.', ' ']).trim_start_matches("or ");
        let is_only_rate = side.kind().0 < 0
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

    /// Checks `keep 90 days → 8 TB`, whose other operand stands above. Returns the factor that
    /// corrects the claim.
    fn derive(&mut self, label: &str, claim: &Side) -> f64 {
        let factors: Vec<_> =
            wording::amounts(label).into_iter().filter_map(|it| Side::read(it, None)).collect();
        for (base, correction) in self.stated.iter().rev().take(RECENT) {
            for factor in factors.iter().filter(|it| it.kind().1 + base.kind().1 == claim.kind().1)
            {
                let reading = usize::from(base.kind().0 + factor.kind().0 != claim.kind().0);
                let times =
                    base.readings[reading] * factor.readings[reading] / claim.readings[reading];
                if !(0.9..1.1).contains(&times) {
                    continue;
                }
                let [in_base_units, _, as_written] = base.readings;
                self.claim.inferred_operands.push(Amount { as_written, in_base_units });
                let right = claim.scaled(times * correction);
                if is_rounded(*correction) {
                    self.claim.results.push(format!("{right}, from {}", base.scaled(1.0)));
                } else {
                    self.claim.builds_on(base, claim, times * correction);
                }
                return *correction;
            }
        }
        self.claim.is_unchecked = true;
        1.0
    }
}

/// Gives a result the unit of its claim if its own is incomplete or plainly wrong: `2 TB/day × 365`
/// is not 8 GB/s, and nobody counts in reads·users. A line that others use keeps its unit, on which
/// they may count.
fn lend_unit(sheet: &mut Sheet, i: usize, own: &Side, claim: &Side) -> Option<()> {
    let with_noun = claim.with_noun().filter(|claim| own.is_completed_by(claim));
    let claim = with_noun.as_ref().unwrap_or(claim);
    let unit = claim.unit().filter(|_| !own.is_amount)?;
    let factor = claim.readings[0] * own.times(claim) / own.readings[0];
    let (time, data) = own.kind();
    let (claimed_time, claimed_data) = claim.kind();
    let dim = own.dim.without_counts();
    let nouns = dim.parts().iter().filter(|it| matches!(it.0, Base::Thing(_)) && it.1 > 0).count();
    let counts_machines = ["servers", "nodes", "pods", "machines", "instances"]
        .iter()
        .any(|it| claim.text.ends_with(it));
    let is_no_time = time > 0
        && claimed_time <= 0
        && (data > 0
            || claim.readings[0] >= 1e6
            || (own.literals.iter().any(|it| it.unit.dim.exponent(&Base::Time) < 0)
                && !is_rounded(factor)));
    let is_absurd = nouns > 1
        || time.abs() > 1
        || is_no_time
        || (counts_machines && (time != 0 || dim.parts().len() > 1));
    let is_converted = own.kind() == claim.kind() && own.kind() != (0, 0) && !is_rounded(factor);
    let is_summed = time < 0
        && own.literals.iter().any(|it| it.unit.dim.exponent(&Base::Time) < 0)
        && claimed_time == 0
        && own.literals.iter().any(|it| {
            it.unit.words.is_empty() && [24.0, 30.0, 365.0, 3600.0, 86_400.0].contains(&it.low)
        });
    let is_used = sheet.lines.iter().any(|line| line.uses.contains(&i));
    let is_needed = is_absurd || is_converted || is_summed || own.is_completed_by(claim);
    if is_used || data > claimed_data || !factor.is_normal() || !is_needed {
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
