//! Dimensions of quantities: time, data, money, and things that are counted.
//!
//! A dimension is a product of powers of base dimensions: `posts/user/day` has post¹ · user⁻¹ ·
//! time⁻¹. Multiplying two quantities adds the exponents, which is how units cancel.

use super::shorthand::is_among;
use quantity::Dimension;

/// A base dimension, such as time. No base dimension can be converted into another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Base {
    /// Time, in seconds.
    Time,
    /// Data, in bytes. A bit is an eighth of a byte.
    Data,
    /// Money in US dollars.
    Dollar,
    Euro,
    /// Things that are counted, such as users, requests or servers. Each noun is a dimension of its
    /// own, in the singular.
    Thing(Box<str>),
}

impl Base {
    fn is_noun(&self) -> bool {
        matches!(self, Base::Thing(_))
    }

    /// The name of the base unit, in the singular.
    fn unit_name(&self) -> &str {
        match self {
            Base::Time => "second",
            Base::Data => "byte",
            Base::Dollar => "dollar",
            Base::Euro => "euro",
            Base::Thing(noun) => noun,
        }
    }
}

/// A dimension: its base dimensions in order, each with an exponent that is not 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dim(Vec<(Base, i16)>);

impl From<Dimension> for Dim {
    fn from(dimension: Dimension) -> Dim {
        let time = Dim::of(Base::Time).power(dimension.time.into());
        time.times_power(&Dim::of(Base::Data), dimension.data.into())
    }
}

impl Dim {
    /// The dimension without money and counted things.
    pub fn dimension(&self) -> Dimension {
        let exponent = |base| self.exponent(&base).clamp(i8::MIN.into(), i8::MAX.into()) as i8;
        Dimension { data: exponent(Base::Data), time: exponent(Base::Time) }
    }

    /// The dimension of a plain number, which has no unit.
    pub fn plain() -> Dim {
        Dim::default()
    }

    pub fn of(base: Base) -> Dim {
        Dim(vec![(base, 1)])
    }

    pub fn parts(&self) -> &[(Base, i16)] {
        &self.0
    }

    pub fn is_plain(&self) -> bool {
        self.0.is_empty()
    }

    pub fn exponent(&self, base: &Base) -> i16 {
        self.0.iter().find(|(known, _)| known == base).map_or(0, |(_, exponent)| *exponent)
    }

    /// `self` × `other`^`power`.
    fn times_power(&self, other: &Dim, power: i16) -> Dim {
        let mut parts = self.0.clone();
        for (base, exponent) in &other.0 {
            let added = exponent.saturating_mul(power);
            match parts.binary_search_by(|(present, _)| present.cmp(base)) {
                Ok(index) => {
                    let (_, exponent) = &mut parts[index];
                    *exponent = exponent.saturating_add(added);
                }
                Err(index) => parts.insert(index, (base.clone(), added)),
            }
        }
        parts.retain(|(_, exponent)| *exponent != 0);
        Dim(parts)
    }

    pub fn times(&self, other: &Dim) -> Dim {
        self.times_power(other, 1)
    }

    /// `self` ÷ `other`.
    pub fn over(&self, other: &Dim) -> Dim {
        self.times_power(other, -1)
    }

    pub fn power(&self, exponent: i16) -> Dim {
        Dim::plain().times_power(self, exponent)
    }

    /// Drops counted nouns from the numerator if it also contains time, data or money, so that 800
    /// posts × 8 B is plain bytes. Nouns in the denominator are kept, because they still have to
    /// cancel.
    pub fn without_counts(&self) -> Dim {
        // Only the numerator matters here, so that `requests/s` keeps its noun.
        let has_measure = self.0.iter().any(|(base, exponent)| *exponent > 0 && !base.is_noun());
        if !has_measure {
            return self.clone();
        }
        let kept = self.0.iter().filter(|(base, exponent)| *exponent < 0 || !base.is_noun());
        Dim(kept.cloned().collect())
    }

    /// The counted nouns, each with its exponent.
    pub(crate) fn nouns(&self) -> impl Iterator<Item = (&str, i16)> {
        self.0.iter().filter_map(|(base, power)| match base {
            Base::Thing(noun) => Some((&**noun, *power)),
            _ => None,
        })
    }

    pub(crate) fn without_nouns(&self) -> Dim {
        Dim(self.0.iter().filter(|(base, _)| !base.is_noun()).cloned().collect())
    }

    /// Whether this has no time, data or money.
    pub(crate) fn is_count(&self) -> bool {
        self.nouns().count() == self.0.len()
    }

    /// The dimension of a sum or a maximum, if there is one. Dimensions may differ in their
    /// nouns in two cases: only one has nouns (`10 servers + 2`), or both count kinds of requests.
    pub(crate) fn common(&self, other: &Dim) -> Option<Dim> {
        if self.is_comparable_to(other) {
            return Some(if self == other { self.clone() } else { self.without_counts() });
        }
        let measure = self.without_nouns();
        let only_counts =
            |dim: &Dim| dim.nouns().all(|(_, power)| power > 0) || dim.is_ratio_of_counts();
        let are_requests = |dim: &Dim| {
            dim.nouns().all(|(noun, power)| {
                power == 1 && is_among(noun, "request query read write operation transaction")
            })
        };
        if measure != other.without_nouns() || !only_counts(self) || !only_counts(other) {
            None
        } else if *other == measure {
            Some(self.clone())
        } else if *self == measure {
            Some(other.clone())
        } else if are_requests(self) && are_requests(other) {
            Some(measure.times(&Dim::of(Base::Thing("request".into()))))
        } else {
            None
        }
    }

    /// Whether two quantities of these dimensions may be added or compared.
    pub fn is_comparable_to(&self, other: &Dim) -> bool {
        self.without_counts() == other.without_counts()
    }

    /// Whether this is the dimension of a ratio of counts, such as clicks per query. People read
    /// such ratios in per cent.
    pub fn is_ratio_of_counts(&self) -> bool {
        let exponent_sum: i32 = self.0.iter().map(|(_, exponent)| i32::from(*exponent)).sum();
        self.is_count() && !self.is_plain() && exponent_sum == 0
    }

    /// The dimension in words: “bytes per second”, “a plain number”.
    pub fn words(&self) -> String {
        if self.is_plain() {
            return "a plain number".into();
        }
        let with_exponent = |name: String, exponent: i16| match exponent.unsigned_abs() {
            1 => name,
            n => format!("{name}^{n}"),
        };
        let mut numerators = Vec::new();
        let mut denominators = Vec::new();
        for (base, exponent) in &self.0 {
            if *exponent > 0 {
                numerators.push(with_exponent(plural(base.unit_name()), *exponent));
            } else {
                denominators.push(with_exponent(base.unit_name().to_string(), *exponent));
            }
        }

        let numerator =
            if numerators.is_empty() { "something".to_string() } else { numerators.join("·") };
        if denominators.is_empty() {
            return numerator;
        }
        format!("{numerator} per {}", denominators.join(" per "))
    }
}

/// The singular of a noun, so that `posts` and `post` are the same dimension.
pub fn singular(noun: &str) -> String {
    // Short words such as “bus” and “ms” are not plurals.
    if noun.ends_with("series") || noun.chars().count() <= 3 {
        return noun.into();
    }
    if let Some(stem) = noun.strip_suffix("ies")
        && !is_among(noun, "movies cookies")
    {
        return format!("{stem}y");
    }
    // In the singular, “caches” loses one letter and “boxes” loses two.
    if ends_with_any(noun, &["xes", "sses", "shes", "ches"]) && !noun.ends_with("aches") {
        return noun[..noun.len() - 2].to_string();
    }
    if ends_with_any(noun, &["ss", "us", "is"]) {
        return noun.into();
    }
    noun.strip_suffix('s').unwrap_or(noun).into()
}

fn ends_with_any(word: &str, endings: &[&str]) -> bool {
    endings.iter().any(|ending| word.ends_with(ending))
}

pub fn plural(noun: &str) -> String {
    if let Some(stem) = noun.strip_suffix('y')
        && !stem.ends_with(['a', 'e', 'i', 'o', 'u'])
    {
        format!("{stem}ies")
    } else if ends_with_any(noun, &["x", "ss", "sh", "ch"]) {
        format!("{noun}es")
    } else if noun.ends_with('s') {
        noun.into()
    } else {
        format!("{noun}s")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn thing(noun: &str) -> Dim {
        Dim::of(Base::Thing(noun.into()))
    }

    #[test]
    fn units_cancel() {
        let a_day = thing("post").over(&thing("user")).over(&Dim::of(Base::Time));
        let all = thing("user").times(&a_day);
        assert_eq!(all, thing("post").over(&Dim::of(Base::Time)));
        assert_eq!(all.words(), "posts per second");
        assert!(all.over(&all).is_plain());
    }

    #[test]
    fn a_noun_that_multiplies_a_size_is_ignored_in_comparisons() {
        let list = thing("post").times(&Dim::of(Base::Data));
        assert!(list.is_comparable_to(&Dim::of(Base::Data)));
        assert!(
            !list.over(&thing("user")).is_comparable_to(&Dim::of(Base::Data)),
            "a noun in the denominator has to cancel"
        );
        assert!(!thing("request").is_comparable_to(&thing("user")));
        assert!(
            !thing("request")
                .over(&Dim::of(Base::Time))
                .is_comparable_to(&thing("user").over(&Dim::of(Base::Time)))
        );
        assert!(!thing("request").is_comparable_to(&Dim::plain()));
    }

    #[test]
    fn nouns_have_a_plural() {
        for (one, many) in [
            ("user", "users"),
            ("query", "queries"),
            ("box", "boxes"),
            ("cache", "caches"),
            ("day", "days"),
        ] {
            assert_eq!(singular(many), one);
            assert_eq!(singular(one), one);
            assert_eq!(plural(one), many);
        }
        assert_eq!(singular("status"), "status");
    }
}
