//! Helpers for building what a topic reports: its *readouts* (metrics) and its *checks*
//! (invariants).

use super::{Check, Readout, Verdict, grouped};
use sim::{MS, Micros, SECOND, decimal};
use std::hash::{Hash, Hasher};

impl Readout {
    /// A numeric readout with `decimals` decimal places. Shows “–” if `value` is missing or not
    /// finite.
    pub fn number(
        key: &'static str,
        value: Option<f64>,
        decimals: u32,
        unit: &'static str,
        label: &str,
    ) -> Readout {
        let value = value.filter(|value| value.is_finite());
        let text =
            value.map(|value| decimal::with_thousands_separators(&decimal::fixed(value, decimals)));
        Readout { key, value, text: text.unwrap_or("–".into()), unit, label: label.into() }
    }

    /// A whole number. Write the label in the plural: see [`Readout::labelled`].
    pub fn count(key: &'static str, count: usize, label: &str) -> Readout {
        let text = grouped(count as i64);
        Readout::word(key, Some((count as f64, text)), "").labelled(label)
    }

    /// Sets the label, which is written in the plural. After a count of 1, it is changed to the
    /// singular.
    pub fn labelled(self, label: &str) -> Readout {
        let is_one = self.text == "1" && self.unit.is_empty();
        Readout { label: if is_one { singular(label) } else { label.into() }, ..self }
    }

    /// A time in whole milliseconds.
    pub fn ms(key: &'static str, time: Option<Micros>, label: &str) -> Readout {
        Readout::number(key, time.map(|time| time as f64 / MS as f64), 0, "ms", label)
    }

    /// A time in seconds, with one decimal.
    pub fn seconds(key: &'static str, time: Option<Micros>, label: &str) -> Readout {
        Readout::number(key, time.map(|time| time as f64 / SECOND as f64), 1, "s", label)
    }

    /// A readout displayed as text, such as a node name. `shown` pairs the text with the number
    /// that lesson questions use to pick the correct answer.
    pub fn word(key: &'static str, shown: Option<(f64, String)>, label: &str) -> Readout {
        let (value, text) = shown.unzip();
        Readout { key, value, text: text.unwrap_or("–".into()), unit: "", label: label.into() }
    }
}

/// Turns “live nodes were suspected” into “live node was suspected”. Only the subject and the verb
/// after it change. A label stays as it is unless one of its first two words is a plural.
fn singular(label: &str) -> String {
    /// A label that begins with one of these words does not begin with its subject.
    const NO_SUBJECT: [&str; 12] = [
        "after", "for", "from", "holds", "in", "is", "leads", "less", "of", "out", "until",
        "without",
    ];
    let mut words: Vec<String> = label.split(' ').map(String::from).collect();
    let is_plural = |word: &String| word.len() > 3 && word.trim_end_matches(',').ends_with('s');
    let Some(subject) = words.iter().take(2).position(is_plural) else { return label.into() };
    if NO_SUBJECT.contains(&words[0].as_str()) {
        return label.into();
    }

    words[subject] = singular_noun(&words[subject]);
    if let Some(verb) = words.get_mut(subject + 1) {
        make_verb_singular(verb);
    }
    words.join(" ")
}

/// The singular of a word that ends in “s”, perhaps with a comma after it.
fn singular_noun(word: &str) -> String {
    let (noun, comma) = word.split_at(word.trim_end_matches(',').len());
    match noun.strip_suffix("ies") {
        Some(stem) => format!("{stem}y{comma}"),
        None => format!("{}{comma}", noun.strip_suffix('s').unwrap_or(noun)),
    }
}

/// Knows only the verbs that labels use, and leaves any other word alone.
fn make_verb_singular(verb: &mut String) {
    match verb.as_str() {
        "are" => *verb = "is".into(),
        "were" => *verb = "was".into(),
        "have" => *verb = "has".into(),
        "go" | "pass" | "reach" => *verb += "es",
        "believe" | "know" | "lead" | "take" | "wait" => *verb += "s",
        _ => {}
    }
}

/// An invariant to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    pub key: &'static str,
    /// What is true while it holds: “No write is lost”.
    pub promise: &'static str,
    /// What has happened if it fails: “A write was lost”.
    pub breach: &'static str,
}

impl Claim {
    pub const fn new(key: &'static str, promise: &'static str, breach: &'static str) -> Claim {
        Claim { key, promise, breach }
    }

    pub fn judged(self, verdict: Verdict) -> Check {
        Check { key: self.key, claim: self.promise, breach: self.breach, verdict }
    }
}

/// The first violation of each check, as (check, time, counterexample). `K` is the topic's enum
/// from `checks!`, or the key of a [`Claim`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violations<K = &'static str>(Vec<(K, Micros, String)>);

impl<K> Default for Violations<K> {
    fn default() -> Self {
        Violations(Vec::new())
    }
}

/// The wording is left out, so that the digest of a run changes only with its results.
impl<K: Hash> Hash for Violations<K> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        for (key, at, _counterexample) in &self.0 {
            (key, at).hash(state);
        }
    }
}

impl<K: Copy + PartialEq> Violations<K> {
    pub fn contains(&self, key: K) -> bool {
        self.0.iter().any(|(violated, ..)| *violated == key)
    }

    /// Records a violation, if it is the check's first. Only then is `why` called to describe it.
    pub fn add_with(&mut self, key: K, at: Micros, why: impl FnOnce() -> String) {
        if !self.contains(key) {
            self.0.push((key, at, why()));
        }
    }

    pub fn verdict(&self, key: K) -> Verdict {
        match self.0.iter().find(|(violated, ..)| *violated == key) {
            Some((_, at, why)) => Verdict::Broken(*at, why.clone()),
            None => Verdict::Holds,
        }
    }

    /// The check with its verdict, for `Readouts::checks`.
    pub fn check(&self, key: K) -> Check
    where
        K: Into<Claim>,
    {
        key.into().judged(self.verdict(key))
    }

    /// Each of these checks with its verdict.
    pub fn check_each(&self, keys: &[K]) -> Vec<Check>
    where
        K: Into<Claim>,
    {
        keys.iter().map(|key| self.check(*key)).collect()
    }
}

/// For a *kit*, a framework that serves several topics. It knows no topic's enum, so it identifies
/// checks by their keys.
impl Violations {
    pub fn holds(&self, claim: impl Into<Claim>) -> bool {
        !self.contains(claim.into().key)
    }

    pub fn add(&mut self, claim: impl Into<Claim>, at: Micros, why: String) {
        self.add_with(claim.into().key, at, || why);
    }

    pub fn checks(&self, claims: &[Claim]) -> Vec<Check> {
        claims.iter().map(|claim| claim.judged(self.verdict(claim.key))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Event, Tone};

    #[test]
    fn a_digest_changes_with_what_happened_but_not_with_its_wording() {
        let event = |at: Micros, text: &str| {
            sim::digest(&Event {
                at,
                head: text.into(),
                text: text.into(),
                tone: Tone::Bad,
                subject: None,
            })
        };
        let violation =
            |at: Micros, text: &str| sim::digest(&Violations(vec![("durable", at, text.into())]));

        for digest in [event, violation] {
            assert_eq!(digest(1, "A copy is lost"), digest(1, "A replica is lost"));
            assert_ne!(digest(1, "A replica is lost"), digest(2, "A replica is lost"));
        }
    }

    #[test]
    fn a_count_of_one_has_a_singular_label() {
        for (plural, singular) in [
            ("live nodes were declared dead", "live node was declared dead"),
            ("deliveries were repeated", "delivery was repeated"),
            ("requests pass in 5 s", "request passes in 5 s"),
            ("times the message takes effect", "time the message takes effect"),
            ("refusals, although the client waits", "refusal, although the client waits"),
            ("is C’s term", "is C’s term"),
            ("of 3 requests were answered", "of 3 requests were answered"),
            ("", ""),
        ] {
            assert_eq!(Readout::count("", 1, plural).label, singular);
            assert_eq!(Readout::count("", 2, plural).label, plural);
        }
    }
}
