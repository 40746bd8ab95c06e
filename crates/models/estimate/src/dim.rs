//! Dimensions of quantities: time, data, money, and things that are counted.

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

/// A dimension: its base dimensions in order, each with an exponent that is not 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dim(Vec<(Base, i16)>);

impl From<Dimension> for Dim {
    fn from(dimension: Dimension) -> Dim {
        Dim::of(Base::Time)
            .power(dimension.time.into())
            .with(&Dim::of(Base::Data), dimension.data.into())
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

    fn with(&self, other: &Dim, times: i16) -> Dim {
        let mut all = self.0.clone();
        for (base, exponent) in &other.0 {
            let more = exponent.saturating_mul(times);
            match all.binary_search_by(|(known, _)| known.cmp(base)) {
                Ok(i) => all[i].1 = all[i].1.saturating_add(more),
                Err(i) => all.insert(i, (base.clone(), more)),
            }
        }
        all.retain(|(_, exponent)| *exponent != 0);
        Dim(all)
    }

    pub fn times(&self, other: &Dim) -> Dim {
        self.with(other, 1)
    }

    pub fn over(&self, other: &Dim) -> Dim {
        self.with(other, -1)
    }

    pub fn power(&self, exponent: i16) -> Dim {
        Dim::plain().with(self, exponent)
    }

    /// Drops counted nouns from the numerator if it also contains time, data or money, so that 800
    /// posts × 8 B is plain bytes. Nouns in the denominator are kept, because they still have to
    /// cancel.
    pub fn without_counts(&self) -> Dim {
        // Only the numerator matters here, so that `requests/s` keeps its noun.
        let measures =
            self.0.iter().any(|(base, exponent)| *exponent > 0 && !matches!(base, Base::Thing(_)));
        let kept =
            |(base, exponent): &&(Base, i16)| *exponent < 0 || !matches!(base, Base::Thing(_));
        if measures { Dim(self.0.iter().filter(kept).cloned().collect()) } else { self.clone() }
    }

    /// The counted nouns, each with its exponent.
    pub(crate) fn nouns(&self) -> impl Iterator<Item = (&str, i16)> {
        self.0.iter().filter_map(|(base, power)| match base {
            Base::Thing(noun) => Some((&**noun, *power)),
            _ => None,
        })
    }

    pub(crate) fn without_nouns(&self) -> Dim {
        Dim(self.0.iter().filter(|(base, _)| !matches!(base, Base::Thing(_))).cloned().collect())
    }

    /// Whether this has no time, data or money.
    pub(crate) fn is_count(&self) -> bool {
        self.nouns().count() == self.0.len()
    }

    /// The dimension of a sum or a maximum, if there is one. In `10 servers + 2`, the noun is said
    /// once, and reads and writes add up to requests.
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
        let counted = self.0.iter().all(|(base, _)| matches!(base, Base::Thing(_)));
        counted
            && !self.0.is_empty()
            && self.0.iter().map(|(_, exponent)| i32::from(*exponent)).sum::<i32>() == 0
    }

    /// The dimension in words: “bytes per second”, “a plain number”.
    pub fn words(&self) -> String {
        if self.is_plain() {
            return "a plain number".into();
        }
        let name = |base: &Base, many: bool| match base {
            Base::Time => if many { "seconds" } else { "second" }.to_string(),
            Base::Data => if many { "bytes" } else { "byte" }.to_string(),
            Base::Dollar => if many { "dollars" } else { "dollar" }.to_string(),
            Base::Euro => if many { "euros" } else { "euro" }.to_string(),
            Base::Thing(noun) => {
                if many {
                    plural(noun)
                } else {
                    noun.to_string()
                }
            }
        };
        let power = |text: String, exponent: i16| match exponent.unsigned_abs() {
            1 => text,
            n => format!("{text}^{n}"),
        };
        let over: Vec<String> = self
            .0
            .iter()
            .filter(|part| part.1 > 0)
            .map(|(base, n)| power(name(base, true), *n))
            .collect();
        let under: Vec<String> = self
            .0
            .iter()
            .filter(|part| part.1 < 0)
            .map(|(base, n)| power(name(base, false), *n))
            .collect();
        let over = if over.is_empty() { "something".to_string() } else { over.join("·") };
        if under.is_empty() { over } else { format!("{over} per {}", under.join(" per ")) }
    }
}

/// The singular of a noun, so that `posts` and `post` are the same dimension.
pub fn singular(noun: &str) -> String {
    if noun.ends_with("series") {
        return noun.into();
    }
    let long = noun.chars().count() > 3;
    if let Some(stem) =
        noun.strip_suffix("ies").filter(|_| long && !is_among(noun, "movies cookies"))
    {
        return format!("{stem}y");
    }
    // In the singular, “caches” loses one letter and “boxes” loses two.
    for ending in ["xes", "sses", "shes", "ches"] {
        if noun.ends_with(ending) && long && !noun.ends_with("aches") {
            return noun[..noun.len() - 2].to_string();
        }
    }
    match noun.strip_suffix('s') {
        Some(stem)
            if long && !noun.ends_with("ss") && !noun.ends_with("us") && !noun.ends_with("is") =>
        {
            stem.into()
        }
        _ => noun.into(),
    }
}

pub fn plural(noun: &str) -> String {
    let vowel = |c: Option<char>| c.is_some_and(|c| "aeiou".contains(c));
    if noun.ends_with('y') && !vowel(noun.chars().rev().nth(1)) {
        return format!("{}ies", &noun[..noun.len() - 1]);
    }
    match ["x", "ss", "sh", "ch"].iter().any(|end| noun.ends_with(end)) {
        true => format!("{noun}es"),
        false if noun.ends_with('s') => noun.into(),
        false => format!("{noun}s"),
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
    fn what_is_only_counted_does_not_hinder() {
        let list = thing("post").times(&Dim::of(Base::Data));
        assert!(list.is_comparable_to(&Dim::of(Base::Data)));
        assert!(
            !list.over(&thing("user")).is_comparable_to(&Dim::of(Base::Data)),
            "what it is per has to cancel"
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
