//! List prices, which a sheet may use by name without defining them.
//!
//! A price may have tiers: the first 10 TB cost more per GB than the next 40 TB. In
//! `traffic × egress_price`, the price is the average over the tiers that the traffic fills.

use super::{MOST_LINES, Sheet};
use crate::compile::value_of;
use crate::dim::{Base, Dim};
use crate::parse::{self, Expr, Kind};
use crate::program::Op;
use quantity::{Dimension, Unit};

#[derive(Clone, Debug)]
pub struct Price {
    pub name: &'static str,
    pub dim: Dim,
    /// In ascending order, from 0. Empty if the list lacks this price: then using it is an error.
    pub tiers: Vec<Tier>,
}

#[derive(Clone, Copy, Debug)]
pub struct Tier {
    /// In bytes that are stored, or that are sent in a month.
    pub from: f64,
    /// In base units.
    pub price: f64,
}

impl Price {
    /// Puts the price on the stack, as the average over the tiers of the `amount` on top of it. If
    /// the amount is not a size or a bandwidth, the most expensive tier applies.
    pub(super) fn load(&self, amount: &Dim, program: &mut Vec<Op>) -> Result<Dim, String> {
        let Some(first) = self.tiers.first() else {
            let name = self.name;
            return Err(format!(
                "this price list has no {name}: add a line {name} with your own price"
            ));
        };
        let amount = amount.without_counts();
        let is_traffic =
            amount == Dimension::BANDWIDTH.into() && self.dim.exponent(&Base::Time) == 0;
        if is_traffic || amount == Dimension::DATA.into() {
            let period = if is_traffic { Unit::MONTH.factor() } else { 1.0 };
            program.push(Op::Size(first.price.to_bits()));
            for pair in self.tiers.windows(2) {
                let change = pair[1].price - pair[0].price;
                program.push(Op::Tier {
                    from: (pair[1].from / period).to_bits(),
                    change: change.to_bits(),
                });
            }
        } else {
            let highest = self.tiers.iter().fold(0.0, |highest, tier| tier.price.max(highest));
            program.push(Op::Size(highest.to_bits()));
        }
        Ok(self.dim.clone())
    }
}

impl Sheet {
    /// Lets the parser know the prices that no line replaces. They get the index `MOST_LINES`,
    /// which no line has.
    pub(super) fn add_price_names(&mut self) {
        for price in &self.prices {
            if self.names.find_in_any_case(price.name).is_none() {
                self.names.add(price.name, MOST_LINES);
            }
        }
    }

    /// The list that the sheet was read with.
    pub fn prices(&self) -> &[Price] {
        &self.prices
    }

    /// The list price with this name, unless a line replaces it.
    pub fn price(&self, name: &str) -> Option<&Price> {
        self.prices
            .iter()
            .find(|price| price.name == name && self.names.find(name) == Some(MOST_LINES))
    }

    /// The list prices that a line names.
    pub fn prices_in(&self, line: usize) -> Vec<&Price> {
        let mut found = Vec::new();
        if let Some(parsed) = self.lines.get(line).and_then(|line| line.parsed.as_ref()) {
            parse::names(&parsed.expr, &mut |name, _, _| found.extend(self.price(name)));
        }
        found
    }

    /// Why a line may not apply a list price as its author meant.
    pub fn doubt_about_prices(&self, line: usize) -> Option<&'static str> {
        if self.outcome(line)?.dim.nouns().any(|(noun, _)| self.price(noun).is_some()) {
            return Some("the price is read as a unit: write × before it");
        }
        // Each tier after the first needs one instruction.
        let listed: usize =
            self.prices_in(line).iter().map(|price| price.tiers.len().saturating_sub(1)).sum();
        if listed == 0 {
            return None;
        }
        let applied = self.program(line).iter().filter(|op| matches!(op, Op::Tier { .. })).count();
        if applied < listed {
            return Some(
                "this is the most expensive tier: for the others, write the whole amount × the \
                 price",
            );
        }
        let nodes = self.lines[line].parsed.as_ref()?.expr.nodes();
        let is_partial = nodes.iter().any(|node| self.multiplies_a_bill(node));
        is_partial.then_some(
            "the tiers apply only to the amount beside the price: write a month’s amount × the \
             price",
        )
    }

    /// Whether money is multiplied further, as in `1 GB × egress_price × 1 M users`. A factor of up
    /// to 12 does not count, because it may turn a month into a year.
    fn multiplies_a_bill(&self, product: &Expr) -> bool {
        const MONTHS_IN_YEAR: f64 = 12.0;
        let Kind::Mul(bill, factor) = &product.kind else { return false };
        value_of(bill, self).is_ok_and(|(_, dim)| dim.exponent(&Base::Dollar) > 0)
            && value_of(factor, self).is_ok_and(|(value, dim)| match dim.exponent(&Base::Time) {
                0 => value > MONTHS_IN_YEAR,
                time => time < 0,
            })
    }
}
