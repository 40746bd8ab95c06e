//! Counters that are merged by their whole state.
//!
//! A G-counter (grow-only) has an entry for each replica, which only that replica raises. A merge
//! keeps the larger number of each entry, so no increment is lost or counted twice. A PN-counter
//! (positive-negative) has a second such entry for decrements. A bounded counter also limits each
//! replica to its own share, so the sum stays at or above zero. `Max` and `Sum` keep a single
//! total, and are wrong on purpose.

use super::{Author, MOST_REPLICAS};

/// A merge that adds can double the count with every message. It stops here, where `f64` is still
/// exact.
const MAX_COUNT: i64 = 999_999_999_999;

explainer::choice! {
    pub enum CounterRule {
        Pn = ("pn", "PN-counter"),
        G = ("g", "G-counter"),
        Bounded = ("bounded", "PN-counter with shares (escrow)"),
        Max = ("max", "Wrong: keep the larger total"),
        Sum = ("sum", "Wrong: add the totals"),
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Counter {
    pub rule: CounterRule,
    /// The value at the start. The rules with a single total keep it here.
    pub base: i64,
    pub added: [i64; MOST_REPLICAS + 1],
    pub subtracted: [i64; MOST_REPLICAS + 1],
}

impl Counter {
    pub fn new(rule: CounterRule, start: u32) -> Counter {
        Counter {
            rule,
            base: start.into(),
            added: Default::default(),
            subtracted: Default::default(),
        }
    }

    pub fn value(&self) -> i64 {
        self.base + self.added.iter().sum::<i64>() - self.subtracted.iter().sum::<i64>()
    }

    /// The part of the value that only this replica may subtract. The start is dealt out evenly.
    pub fn share(&self, author: Author, replicas: usize) -> i64 {
        let own = author.index();
        let replicas = replicas.max(1) as i64;
        let gets_remainder = (own as i64) < self.base % replicas;
        let dealt = self.base / replicas + if gets_remainder { 1 } else { 0 };
        dealt + self.added[own] - self.subtracted[own]
    }

    pub fn add(&mut self, author: Author, amount: u32) {
        match self.rule {
            CounterRule::Max | CounterRule::Sum => self.base += i64::from(amount),
            _ => self.added[author.index()] += i64::from(amount),
        }
    }

    /// The most that this replica lets its user subtract. No replica goes below zero by what it
    /// knows.
    pub fn available(&self, author: Author, replicas: usize) -> i64 {
        match self.rule {
            CounterRule::Bounded => self.share(author, replicas),
            CounterRule::G => self.added[author.index()],
            _ => self.value().max(0),
        }
    }

    /// A G-counter has no way to subtract. Here it lowers its own entry, which a merge can undo.
    pub fn subtract(&mut self, author: Author, amount: u32) {
        match self.rule {
            CounterRule::Max | CounterRule::Sum => self.base -= i64::from(amount),
            CounterRule::G => self.added[author.index()] -= i64::from(amount),
            CounterRule::Pn | CounterRule::Bounded => {
                self.subtracted[author.index()] += i64::from(amount)
            }
        }
    }

    pub fn merge(&mut self, other: &Counter) {
        self.base = match self.rule {
            CounterRule::Sum => (self.base + other.base).min(MAX_COUNT),
            _ => self.base.max(other.base),
        };
        for entry in 0..MOST_REPLICAS {
            self.added[entry] = self.added[entry].max(other.added[entry]);
            self.subtracted[entry] = self.subtracted[entry].max(other.subtracted[entry]);
        }
    }
}
