//! The providers' price lists in `prices/`, and what a bill says about them. The README describes
//! the files.

use crate::eval::Eval;
use crate::presets::Preset;
use crate::quantity::Quantity;
use estimate::{Base, Dim, Outcome, Price, Sheet, Tier};

explainer::choice! {
    /// Whose prices a sheet may use by name.
    pub enum PriceList {
        Own = ("own", "Your own"),
        Aws = ("aws", "AWS"),
        Google = ("google", "Google Cloud"),
        Hetzner = ("hetzner", "Hetzner"),
    }
}

pub const OBJECT_STORAGE: &str = "object_storage_price";
/// The row that says what a dollar costs, in a list with euros.
const EXCHANGE_RATE: &str = "dollar";

/// The remark in every example that uses list prices.
macro_rules! list_remark {
    () => {
        "# Prices come from the price list. To replace one, add a line with its name"
    };
}
pub(crate) use list_remark;

/// Adds a line for each list price that an edited example uses, so that it still calculates after
/// the user has switched the price list off.
pub fn with_own_prices(text: &str) -> String {
    let Some((before, after)) = text.split_once(list_remark!()) else { return text.into() };
    let eval = Eval::new(text, Preset::Empty, PriceList::Aws, &[]);
    let mut own = format!("{before}# These are AWS’s prices, without tiers: put in yours");
    for row in PriceList::Aws.rows().filter(|row| row.from.is_empty()) {
        if (0..eval.sheet.lines.len()).any(|line| eval.uses_price(line, row.name)) {
            own += &format!("\n{} = {}", row.name, row.price);
        }
    }
    own + after
}

/// A row of a price list's file: a price such as `$0.09/GiB`, or one of its tiers.
pub struct Row {
    pub name: &'static str,
    /// The amount at which the tier begins. Empty for the first tier.
    pub from: &'static str,
    pub price: &'static str,
    pub product: &'static str,
    pub date: &'static str,
    pub evidence: &'static str,
    pub source: &'static str,
}

impl Row {
    pub fn read(line: &'static str) -> Option<Row> {
        let [name, from, price, product, date, evidence, source] =
            line.split('\t').collect::<Vec<_>>()[..]
        else {
            return None;
        };
        Some(Row { name, from, price, product, date, evidence, source })
    }

    fn year(&self) -> &'static str {
        self.date.split('-').next().unwrap_or_default()
    }
}

/// The value of a cell, which is written like a line of a sheet.
pub fn amount(cell: &str) -> Option<Outcome> {
    Sheet::read(cell).outcome(0).cloned()
}

impl PriceList {
    pub fn file(self) -> &'static str {
        match self {
            PriceList::Own => "",
            PriceList::Aws => include_str!("../prices/aws.tsv"),
            PriceList::Google => include_str!("../prices/google.tsv"),
            PriceList::Hetzner => include_str!("../prices/hetzner.tsv"),
        }
    }

    fn provider(self) -> &'static str {
        match self {
            PriceList::Own => "Your own",
            PriceList::Aws => "AWS",
            PriceList::Google => "Google Cloud",
            PriceList::Hetzner => "Hetzner",
        }
    }

    pub fn rows(self) -> impl Iterator<Item = Row> {
        self.file().lines().skip(1).filter_map(Row::read)
    }

    /// The list's prices in dollars. It also has the names that only other lists have, without
    /// tiers, so that using one gives a clear error.
    pub fn prices(self) -> Vec<Price> {
        if self == PriceList::Own {
            return Vec::new();
        }
        let mut prices: Vec<Price> = Vec::new();
        let lists = [PriceList::Aws, PriceList::Google, PriceList::Hetzner];
        for Row { name, .. } in lists.into_iter().flat_map(PriceList::rows) {
            if name != EXCHANGE_RATE && prices.iter().all(|known| known.name != name) {
                prices.push(Price { name, dim: Dim::plain(), tiers: Vec::new() });
            }
        }

        // In a list with euros, the exchange rate comes before the prices.
        let mut euros_per_dollar = f64::NAN;
        for row in self.rows() {
            let Some(Outcome { mut value, mut dim, .. }) = amount(row.price) else { continue };
            if row.name == EXCHANGE_RATE {
                euros_per_dollar = value;
            } else if let Some(price) = prices.iter_mut().find(|price| price.name == row.name) {
                if dim.exponent(&Base::Euro) == 1 {
                    value /= euros_per_dollar;
                    dim = dim.over(&Dim::of(Base::Euro)).times(&Dim::of(Base::Dollar));
                }
                price.dim = dim;
                price.tiers.push(Tier {
                    from: amount(row.from).map_or(0.0, |from| from.value),
                    price: value,
                });
            }
        }
        prices
    }

    /// A price with its tiers, date and source.
    pub fn citation(self, name: &str) -> Option<String> {
        let mut rows = self.rows().filter(|row| row.name == name);
        let Row { price, product, date, evidence, source, .. } = rows.next()?;
        let mut text = format!("{name} is {price}");
        for tier in rows {
            text += &format!(", from {} {}", tier.from, tier.price);
        }
        if text.contains(" from ") {
            text += ", by the amount that it multiplies in a month";
        }
        if let Some(rate) = self.rows().find(|row| row.name == EXCHANGE_RATE) {
            text += &format!(", with $1 = {}", rate.price);
        }
        Some(format!("{text} ({}, {product}, {date}, {evidence}: {source})", self.provider()))
    }
}

/// What a bill says about its prices.
pub struct PriceNotice {
    /// Whose prices, and from when.
    pub origin: String,
    pub omissions: String,
}

impl PriceNotice {
    pub fn text(&self) -> String {
        format!("{} {}", self.origin, self.omissions).trim_end().into()
    }
}

impl Eval {
    pub fn uses_price(&self, line: usize, name: &str) -> bool {
        self.sheet.prices_in(line).iter().any(|price| price.name == name)
    }

    /// `None` without a price list, or if the sheet has no cost.
    pub fn price_notice(&self) -> Option<PriceNotice> {
        let lines = 0..self.sheet.lines.len();
        if self.prices == PriceList::Own
            || lines.clone().all(|line| self.quantity(line) != Quantity::Money)
        {
            return None;
        }

        let provider = self.prices.provider();
        let mut used = Vec::new();
        for line in lines {
            used.extend(self.sheet.prices_in(line).iter().map(|price| price.name));
        }
        let years: Vec<_> = self
            .prices
            .rows()
            .filter(|row| used.contains(&row.name))
            .map(|row| row.year())
            .collect();
        let (Some(oldest), Some(newest)) = (years.iter().min(), years.iter().max()) else {
            let origin = format!("The sheet’s own prices, none from {provider}.");
            return Some(PriceNotice { origin, omissions: String::new() });
        };

        let period =
            if oldest == newest { oldest.to_string() } else { format!("{oldest}–{newest}") };
        let has_own = self
            .sheet
            .literals
            .iter()
            .any(|(_, literal)| literal.unit.dim.exponent(&Base::Dollar) > 0);
        let origin = format!(
            "{provider} list prices, {period}{}.",
            if has_own { ", and your own" } else { "" }
        );
        let lacks_cdn = self.prices == PriceList::Hetzner && used.contains(&"cdn_price");
        let cdn = if lacks_cdn { "CDN, " } else { "" };
        Some(PriceNotice {
            origin,
            omissions: format!("No {cdn}discounts, free allowances, tax or support."),
        })
    }
}
