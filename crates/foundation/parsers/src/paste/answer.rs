//! What has been made of a paste.

use super::unexplained;
use explainer::grouped;
use explainer::own_data::{
    Evidence, Finding, ImportAnalysis, Imported, Interpretation, Mark, Rank, Span, Text, Totals,
};

/// What was taken off the start of a line before the reader saw it.
pub struct Frame {
    pub line: u32,
    pub before: String,
    /// What the line is, if nothing is left of it.
    pub what: &'static str,
}

pub struct Answer {
    /// As which of the explainer's imports it was read.
    pub kind: usize,
    /// The error says in whole sentences why the paste is refused.
    pub result: Result<Imported, String>,
    pub text: Text,
    /// How many lines were read. Of large data, `text` has fewer.
    pub lines: u32,
    pub(super) frames: Vec<Frame>,
    /// Whether it is data, whose lines are all alike, rather than a tool's report.
    pub(super) has_rows: bool,
    pub(super) is_analysed: bool,
}

impl Answer {
    pub fn refusal(why: &str) -> Answer {
        Answer {
            kind: 0,
            result: Err(why.into()),
            text: Text::default(),
            lines: 0,
            frames: Vec::new(),
            has_rows: false,
            is_analysed: false,
        }
    }

    pub fn analysis(&self) -> Option<&dyn ImportAnalysis> {
        self.result.as_ref().ok()?.inquiry.as_deref()
    }

    pub fn is_complete(&self) -> bool {
        self.is_analysed || self.analysis().is_none()
    }

    /// Runs the paste's analysis for a moment.
    pub fn analyse(&mut self) {
        if let Ok(Imported { inquiry: Some(inquiry), .. }) = &mut self.result {
            self.is_analysed = !inquiry.step();
        }
    }

    pub fn analysed(mut self) -> Answer {
        while !self.is_complete() {
            self.analyse();
        }
        self
    }

    /// The most important first. Those of an analysis join them when it has ended.
    pub fn findings(&self) -> Vec<Finding> {
        let Ok(imported) = &self.result else { return Vec::new() };
        let mut all = imported.findings.clone();
        if self.is_analysed {
            all.extend(imported.inquiry.iter().flat_map(|inquiry| inquiry.findings()));
        }
        if !self.has_rows {
            all.extend(unexplained::finding(self, &all));
        }
        all.sort_by_key(|finding| (!finding.leads, finding.rank));
        all
    }

    /// The step that teaches a finding, such as `kafka/order.1`.
    pub fn lesson(&self, finding: &Finding) -> Option<&'static str> {
        /// Further cells are mostly of the same field, and each takes a search through all marks.
        const MOST_CELLS: usize = 8;
        let step_at = |cell: &Span| {
            self.text.marks().iter().find_map(|(at, mark)| match mark {
                Mark::Value(field)
                    if !field.step.is_empty() && (at.covers(*cell) || cell.covers(*at)) =>
                {
                    Some(field.step)
                }
                _ => None,
            })
        };
        let step_of = |evidence: &Evidence| match evidence {
            Evidence::Cell(cell) | Evidence::Label(cell, _) => step_at(cell),
            Evidence::Sum(cells) => step_at(cells.first()?),
            Evidence::Field(name) => {
                Some(self.text.field(name)?.step).filter(|step| !step.is_empty())
            }
        };
        finding.lesson.or_else(|| finding.evidence.iter().take(MOST_CELLS).find_map(step_of))
    }

    /// What stands under the findings of a report if none of them warns, so that nobody takes them
    /// for “all is well”.
    pub fn caveat(&self, findings: &[Finding]) -> Option<String> {
        let checked = &self.result.as_ref().ok()?.checked;
        let is_report = !self.has_rows && self.lines > 0;
        if !is_report || findings.iter().any(|finding| finding.rank <= Rank::Risk) {
            return None;
        }
        if checked.is_empty() {
            return Some("This paste was explained, but not checked for faults.".into());
        }
        Some(format!("Checked for: {}. Other faults are possible.", checked.join("; ")))
    }

    pub fn interpretation(&self) -> Option<Interpretation> {
        Some(self.text.interpretation.borrow().clone()).filter(|read| !read.picks.is_empty())
    }

    /// The findings or the refusal, and the lines that could not be used, as plain text.
    pub fn words(&self) -> String {
        let mut lines = vec![match &self.result {
            Ok(imported) => format!("{}. {}.", imported.title, imported.summary),
            Err(why) => why.clone(),
        }];
        let findings = self.findings();
        lines.extend(findings.iter().zip(1..).map(|(finding, number)| match finding.rank {
            Rank::Fault => format!("{number}. Fault: {}", finding.words()),
            Rank::Risk => format!("{number}. Risk: {}", finding.words()),
            Rank::Note => format!("{number}. {}", finding.words()),
            Rank::Limit => finding.words(),
        }));
        lines.extend(self.caveat(&findings));
        lines
            .extend(self.result.iter().flat_map(|imported| &imported.totals).flat_map(table_lines));
        lines.extend(self.rejections());
        lines.join("\n")
    }

    pub fn rejections(&self) -> Vec<String> {
        let rejected = self.text.rejected();
        let lines = rejected
            .lines
            .iter()
            .map(|(line, why)| format!("Line {}: {why}", grouped(i64::from(*line))));
        lines
            .chain(
                (rejected.more > 0).then(|| format!("and {} more", grouped(rejected.more as i64))),
            )
            .collect()
    }
}

fn table_lines(totals: &Totals) -> Vec<String> {
    let mut lines = vec![format!("Totals: {}", totals.headings.join(" | "))];
    lines.extend(totals.rows.iter().map(|row| format!("   {}", row.join(" | "))));
    if totals.omitted > 0 {
        lines.push(format!("   and {} more", grouped(totals.omitted as i64)));
    }
    lines
}
