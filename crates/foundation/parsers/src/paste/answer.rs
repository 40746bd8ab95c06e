//! The result of reading a paste: its findings or the reason for refusing it, together with the
//! marked text, which the page shows back to the user.

use super::unexplained;
use explainer::grouped;
use explainer::own_data::{
    Evidence, Finding, ImportAnalysis, Imported, Interpretation, Mark, Rank, Span, Text, Totals,
};

/// What was removed from the start of a line before the parser saw it, such as `> ` or a whole
/// command.
pub struct RemovedPrefix {
    pub line: u32,
    pub text: String,
    /// If the whole line was removed, what it is, such as “a command”.
    pub description: Option<&'static str>,
}

pub struct Answer {
    /// The index of the topic's import that has read the paste.
    pub kind: usize,
    /// The error says in whole sentences why the paste is refused.
    pub result: Result<Imported, String>,
    pub text: Text,
    /// How many lines were read. Of large data, `text` keeps fewer.
    pub lines: u32,
    pub(super) removed_prefixes: Vec<RemovedPrefix>,
    /// Whether the paste is data, whose lines are all alike, rather than a tool's report.
    pub(super) has_rows: bool,
    /// Whether the paste's `analysis` has ended.
    pub(super) is_analysed: bool,
}

impl Answer {
    /// The answer to a paste that was not read at all.
    pub fn refusal(why: &str) -> Answer {
        Answer {
            kind: 0,
            result: Err(why.into()),
            text: Text::default(),
            lines: 0,
            removed_prefixes: Vec::new(),
            has_rows: false,
            is_analysed: false,
        }
    }

    /// The slow computation that some imports run after reading, such as a linearizability check.
    pub fn analysis(&self) -> Option<&dyn ImportAnalysis> {
        self.result.as_ref().ok()?.inquiry.as_deref()
    }

    /// Whether no analysis is left to run.
    pub fn is_complete(&self) -> bool {
        self.is_analysed || self.analysis().is_none()
    }

    /// Runs one short step of the analysis.
    pub fn analyse(&mut self) {
        if let Ok(Imported { inquiry: Some(analysis), .. }) = &mut self.result {
            let has_more_steps = analysis.step();
            self.is_analysed = !has_more_steps;
        }
    }

    /// Runs the analysis to its end.
    pub fn analysed(mut self) -> Answer {
        while !self.is_complete() {
            self.analyse();
        }
        self
    }

    /// All findings, the most important first. Those of an analysis are included once it has ended.
    pub fn findings(&self) -> Vec<Finding> {
        let Ok(imported) = &self.result else { return Vec::new() };
        let mut findings = imported.findings.clone();
        if self.is_analysed
            && let Some(analysis) = self.analysis()
        {
            findings.extend(analysis.findings());
        }
        if !self.has_rows {
            findings.extend(unexplained::finding(self, &findings));
        }
        findings.sort_by_key(|finding| (!finding.leads, finding.rank));
        findings
    }

    /// The lesson step that teaches a finding, such as `kafka/order.1`. If the finding names none,
    /// it is the step of the first field in its evidence that has one.
    pub fn lesson(&self, finding: &Finding) -> Option<&'static str> {
        /// Further cells are mostly of the same field, and each takes a search through all marks.
        const MOST_CELLS: usize = 8;
        finding.lesson.or_else(|| {
            finding.evidence.iter().take(MOST_CELLS).find_map(|evidence| self.step_for(evidence))
        })
    }

    fn step_for(&self, evidence: &Evidence) -> Option<&'static str> {
        match evidence {
            Evidence::Cell(cell) | Evidence::Label(cell, _) => self.step_of_field_at(*cell),
            Evidence::Sum(cells) => self.step_of_field_at(*cells.first()?),
            Evidence::Field(name) => {
                let step = self.text.field(name)?.step;
                if step.is_empty() { None } else { Some(step) }
            }
        }
    }

    fn step_of_field_at(&self, cell: Span) -> Option<&'static str> {
        for (marked, mark) in self.text.marks().iter() {
            if let Mark::Value(field) = mark
                && !field.step.is_empty()
                && (marked.covers(cell) || cell.covers(*marked))
            {
                return Some(field.step);
            }
        }
        None
    }

    /// The note below the findings on a tool's report if none of them warns, so that nobody takes
    /// them to mean “all is well”.
    pub fn caveat(&self, findings: &[Finding]) -> Option<String> {
        let checked = &self.result.as_ref().ok()?.checked;
        let is_report = !self.has_rows && self.lines > 0;
        let has_warning = findings.iter().any(|finding| finding.rank <= Rank::Risk);
        if !is_report || has_warning {
            return None;
        }

        if checked.is_empty() {
            return Some("This paste was explained, but not checked for faults.".into());
        }
        Some(format!("Checked for: {}. Other faults are possible.", checked.join("; ")))
    }

    /// The decisions that the user may overrule, such as which field is the time, if there are any.
    pub fn interpretation(&self) -> Option<Interpretation> {
        let interpretation = self.text.interpretation.borrow();
        if interpretation.picks.is_empty() { None } else { Some(interpretation.clone()) }
    }

    /// The findings or the refusal, and the lines that could not be used, as plain text.
    pub fn words(&self) -> String {
        let heading = match &self.result {
            Ok(imported) => format!("{}. {}.", imported.title, imported.summary),
            Err(why) => why.clone(),
        };
        let mut lines = vec![heading];

        let findings = self.findings();
        for (number, finding) in (1..).zip(&findings) {
            let words = finding.words();
            lines.push(match finding.rank {
                Rank::Fault => format!("{number}. Fault: {words}"),
                Rank::Risk => format!("{number}. Risk: {words}"),
                Rank::Note => format!("{number}. {words}"),
                Rank::Limit => words,
            });
        }
        lines.extend(self.caveat(&findings));

        if let Ok(imported) = &self.result {
            lines.extend(imported.totals.iter().flat_map(table_lines));
        }
        lines.extend(self.rejections());
        lines.join("\n")
    }

    /// A message for each of the first lines that could not be used, and a count of the others.
    pub fn rejections(&self) -> Vec<String> {
        let rejected = self.text.rejected();
        let mut messages = Vec::new();
        for (line, why) in &rejected.lines {
            messages.push(format!("Line {}: {why}", grouped(i64::from(*line))));
        }
        if rejected.more > 0 {
            messages.push(format!("and {} more", grouped(rejected.more as i64)));
        }
        messages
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
