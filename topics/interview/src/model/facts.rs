//! The requirements of one variant of a problem. They hold whether the reader asks for them or not.
//!
//! The variant's number seeds the draw of each answer from the lists in the problem's `Profile`.

use super::decisions::DecisionKind;
use super::estimates::Quantity;
use super::problem::Problem;
use super::question::Question;
use super::reference;
use crate::model::versions::InterviewRules;
use explainer::words::count;
use sim::decimal;
use sim::random::stream;

/// `Profile` explains the fields.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Facts {
    pub problem: Problem,
    pub variant: u32,
    pub rules: InterviewRules,
    /// For each of `DecisionKind::ALL`, which of its cases holds.
    pub cases: [usize; 3],
    pub daily_users: u64,
    pub daily_writes_per_100_users: u64,
    pub daily_reads_per_user: u64,
    pub peak_factor: u64,
    pub item_bytes: u64,
    pub years_kept: u64,
    pub skew: u64,
    pub p99_ms: u64,
    pub failed_percent: u64,
    pub may_be_stale: bool,
    pub may_lose_writes: bool,
    /// The budget.
    pub machines: u64,
}

impl Facts {
    pub fn new(problem: Problem, variant: u32, rules: InterviewRules) -> Facts {
        let profile = problem.profile();
        let draw = |question: Question| {
            let options = question.options(profile);
            let mut random = stream(variant.into(), &format!("{}/{}", profile.key, question.key()));
            options.get(random.below(options.len() as u32) as usize).copied().unwrap_or_default()
        };
        let mut facts = Facts {
            problem,
            variant,
            rules,
            cases: DecisionKind::ALL.map(|decision_kind| draw(decision_kind.question()) as usize),
            daily_users: draw(Question::Users),
            daily_writes_per_100_users: draw(Question::Writes),
            daily_reads_per_user: draw(Question::Reads),
            peak_factor: draw(Question::Peak),
            item_bytes: draw(Question::Size),
            years_kept: draw(Question::Retention),
            skew: draw(Question::Popularity),
            p99_ms: draw(Question::Latency),
            failed_percent: draw(Question::Failures),
            may_be_stale: draw(Question::Freshness) == 1,
            may_lose_writes: draw(Question::Durability) == 1,
            machines: 0,
        };
        // The budget is what the reference design needs, and some per cent more.
        let spare_percent = draw(Question::Budget);
        facts.machines = (reference::machines(&facts) * (100 + spare_percent)).div_ceil(100);
        facts
    }

    /// The seed of all runs.
    pub fn seed(&self) -> u64 {
        self.variant.into()
    }

    pub fn daily_writes_per_user(&self) -> String {
        decimal::trimmed(self.daily_writes_per_100_users as f64 / 100.0, 2)
    }

    pub fn time_kept(&self) -> String {
        count(self.years_kept as usize, "year")
    }

    pub fn has_hot_keys(&self) -> bool {
        self.skew >= 80
    }

    /// Reads a second.
    pub fn peak_reads(&self) -> u64 {
        (Quantity::Reads.truth(self) + 0.5) as u64
    }

    /// Writes a second.
    pub fn peak_writes(&self) -> u64 {
        (Quantity::Writes.truth(self) * self.peak_factor as f64 + 0.5) as u64
    }

    /// The factor between the largest and the smallest value that a quantity can still have, given
    /// which answers are known.
    pub fn remaining_factor(&self, quantity: Quantity, is_known: &dyn Fn(Question) -> bool) -> f64 {
        let span = |question: &Question| {
            let options = question.options(self.problem.profile()).iter();
            *options.clone().max().unwrap_or(&1) as f64 / *options.min().unwrap_or(&1) as f64
        };
        needs(quantity).iter().filter(|question| !is_known(**question)).map(span).product()
    }
}

/// Whether a quantity needs the answer to this question.
pub fn is_factor(question: Question) -> bool {
    Quantity::ALL.iter().any(|quantity| needs(*quantity).contains(&question))
}

/// The questions whose answers are the factors of a quantity.
pub fn needs(quantity: Quantity) -> &'static [Question] {
    use Question::*;
    match quantity {
        Quantity::Writes => &[Users, Writes],
        Quantity::Reads => &[Users, Reads, Peak],
        Quantity::Storage => &[Users, Writes, Size, Retention],
        Quantity::Bandwidth => &[Users, Reads, Peak, Size],
    }
}
