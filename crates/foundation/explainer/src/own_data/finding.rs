//! Findings: what the page tells users about the output of a real system that they have pasted,
//! such as a partition without a consumer.
//!
//! A parser collects facts from the paste, and [`judge`] applies its rules to them. Each
//! [`Finding`] points at its evidence: the *cells*, or pieces of the pasted text, that the page
//! highlights for it.

use super::{Advice, Span};

/// How serious a finding is. After those with `Finding::leads`, findings are shown in this order,
/// and within a rank in the order of their rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// The paste shows that something is wrong.
    Fault,
    /// Something may be wrong, or can go wrong.
    Risk,
    /// A result or an explanation.
    Note,
    /// What the paste cannot tell, or the simulation cannot show. It is small print.
    Limit,
}

/// The pieces of a paste on which a finding is based.
#[derive(Clone, Debug, PartialEq)]
pub enum Evidence {
    Cell(Span),
    /// Every cell that is marked as this field.
    Field(&'static str),
    /// The finding states the sum of these numbers, perhaps rounded or in another unit. A shared
    /// test checks that.
    Sum(Vec<Span>),
    /// A few words that are shown under a cell.
    Label(Span, String),
}

/// All its texts are plain, whole sentences with their full stops.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub rank: Rank,
    /// The verdict, in one short sentence.
    pub head: String,
    /// What the paste shows, and the likely causes. It tells nobody to do anything.
    pub reason: String,
    pub advice: Vec<Advice>,
    /// The lesson step that teaches it, such as `kafka/order.1`. By default, the step of the first
    /// field in its evidence.
    pub lesson: Option<&'static str>,
    pub evidence: Vec<Evidence>,
    /// The index of the rule that has made it.
    pub rule: usize,
    /// Whether it comes before the others, whatever their rank, because it changes how they must be
    /// read.
    pub leads: bool,
}

/// A rule looks at the facts of a paste for one thing. It knows of no other rule.
pub type Rule<Facts> = fn(&Facts) -> Option<Finding>;

/// Applies all rules, and notes in each finding which rule has made it.
pub fn judge<Facts: ?Sized>(facts: &Facts, rules: &[Rule<Facts>]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (index, rule) in rules.iter().enumerate() {
        if let Some(finding) = rule(facts) {
            findings.push(Finding { rule: index, ..finding });
        }
    }
    findings
}

impl Finding {
    pub fn new(rank: Rank, head: impl Into<String>) -> Finding {
        Finding {
            rank,
            head: head.into(),
            reason: String::new(),
            advice: Vec::new(),
            lesson: None,
            evidence: Vec::new(),
            rule: 0,
            leads: false,
        }
    }

    pub fn fault(head: impl Into<String>) -> Finding {
        Finding::new(Rank::Fault, head)
    }

    pub fn risk(head: impl Into<String>) -> Finding {
        Finding::new(Rank::Risk, head)
    }

    pub fn note(head: impl Into<String>) -> Finding {
        Finding::new(Rank::Note, head)
    }

    pub fn limit(head: impl Into<String>) -> Finding {
        Finding::new(Rank::Limit, head)
    }

    pub fn because(self, reason: impl Into<String>) -> Finding {
        Finding { reason: reason.into(), ..self }
    }

    /// Adds an [`Advice::Check`].
    pub fn check(self, read_only: impl Into<String>) -> Finding {
        self.advising([Advice::Check(read_only.into())])
    }

    /// Adds an [`Advice::Remedy`].
    pub fn remedy(self, harmless: impl Into<String>) -> Finding {
        self.advising([Advice::Remedy(harmless.into())])
    }

    /// Adds an [`Advice::Decision`].
    pub fn decision(
        self,
        choice: impl Into<String>,
        risk: impl Into<String>,
        procedure: &'static str,
    ) -> Finding {
        self.advising([Advice::Decision { choice: choice.into(), risk: risk.into(), procedure }])
    }

    /// Adds the advice in the last cells of a table's row, which have tabs between them: see
    /// [`Advice::parse`].
    pub fn advice_in(self, cells: &'static str) -> Finding {
        self.advising(cells.split('\t').filter_map(Advice::parse))
    }

    pub fn advising(mut self, advice: impl IntoIterator<Item = Advice>) -> Finding {
        self.advice.extend(advice);
        self
    }

    /// Puts the finding before all others: see [`Finding::leads`].
    pub fn leading(self) -> Finding {
        Finding { leads: true, ..self }
    }

    pub fn lesson(self, step: &'static str) -> Finding {
        Finding { lesson: Some(step), ..self }
    }

    /// Adds cells as evidence.
    pub fn on(self, cells: impl IntoIterator<Item = Span>) -> Finding {
        cells.into_iter().map(Evidence::Cell).fold(self, Finding::with_evidence)
    }

    /// Adds every cell of a field as evidence.
    pub fn on_field(self, field: &'static str) -> Finding {
        self.with_evidence(Evidence::Field(field))
    }

    /// Adds a cell whose number the finding repeats.
    pub fn quoting(self, cell: Span) -> Finding {
        self.summing([cell])
    }

    /// Adds cells whose sum the finding states.
    pub fn summing(self, cells: impl IntoIterator<Item = Span>) -> Finding {
        self.with_evidence(Evidence::Sum(cells.into_iter().collect()))
    }

    /// Shows a few words under a cell.
    pub fn label(self, under: Span, words: impl Into<String>) -> Finding {
        self.with_evidence(Evidence::Label(under, words.into()))
    }

    fn with_evidence(mut self, evidence: Evidence) -> Finding {
        self.evidence.push(evidence);
        self
    }

    /// What it says without its advice.
    pub fn statement(&self) -> String {
        format!("{} {}", self.head, self.reason).trim_end().into()
    }

    /// The whole finding as plain text, with each piece of advice on its own line.
    pub fn words(&self) -> String {
        let mut lines = vec![self.statement()];
        lines.extend(self.advice.iter().map(Advice::words));
        lines.join("\n   ")
    }
}
