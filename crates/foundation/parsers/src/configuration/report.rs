//! Tells the user which settings the simulation has taken from a pasted configuration and which it
//! has not, in findings and in a table with a row for each setting.

use super::{
    Configuration, Conversion, Converted, HANDLER, OVERRIDDEN, complaints, conflicts, spelling,
};
use explainer::own_data::{Finding, Imported, Totals};
use explainer::words::count;
use explainer::{Assignment, SettingRules};
use std::collections::BTreeSet;

impl<S: SettingRules> Configuration<S> {
    /// How many pasted settings the simulation takes. One that is stated twice counts once.
    pub fn taken_count(&self) -> usize {
        let taken = self.converted().filter(|(_, conversion)| !conversion.assignments().is_empty());
        let names: BTreeSet<&str> = taken.map(|(statement, _)| statement.name).collect();
        names.len()
    }

    /// Adds the findings and the table to the result of an import.
    pub fn report_in(&self, imported: &mut Imported) {
        let mut leading_findings = conflicts::findings(&self.conflicts);
        leading_findings.extend(complaints::finding(&self.complaints));
        imported.findings.splice(..0, leading_findings);
        if !self.is_recognised(true) {
            return;
        }

        let mut listed: Vec<Converted> = self.converted().collect();
        listed.retain(|(statement, conversion)| {
            statement.name != HANDLER && !matches!(conversion, Conversion::Covered)
        });
        listed.sort_by_key(|(statement, _)| statement.at.line);

        let mut seen_names = BTreeSet::new();
        let mut rows = Vec::new();
        for (statement, _) in &listed {
            if !seen_names.insert(statement.name) {
                continue;
            }
            let same_name: Vec<Converted> =
                listed.iter().copied().filter(|(other, _)| other.name == statement.name).collect();
            let last_note = same_name.iter().copied().rev().find_map(Self::approximation_note);
            imported.findings.extend(last_note);
            rows.push(Self::table_row(statement.name, &same_name));
        }

        let headings = vec!["Setting", "Line", "In the simulator"];
        imported.totals.push(Totals { headings, rows, omitted: 0 });
        imported.findings.extend(self.unknown_names_finding());
    }

    /// Lists settings as the page shows them, each as “label: value”.
    fn describe_assignments(assignments: &[Assignment]) -> String {
        let mut descriptions = Vec::new();
        for spec in S::SCHEMA {
            if let Some(value) = spec.value_in(assignments) {
                descriptions.push(format!("{}: {}", spec.label, spec.show(value)));
            }
        }
        descriptions.join("; ")
    }

    /// A note, if the simulation does not use exactly the stated value.
    fn approximation_note((statement, conversion): Converted) -> Option<Finding> {
        let (Conversion::Approximate(assignments, why) | Conversion::Clamped(assignments, why)) =
            conversion
        else {
            return None;
        };
        let head = format!("The simulation only approximates your {}.", statement.name);
        let used = Self::describe_assignments(assignments);
        let reason = format!("It uses “{used}”, because {why}.");
        Some(Finding::note(head).because(reason).on([statement.at]))
    }

    /// The text for the column “In the simulator”.
    fn describe_outcome(conversion: &Conversion) -> String {
        match conversion {
            Conversion::Exact(assignments) => Self::describe_assignments(assignments),
            Conversion::Approximate(assignments, _) | Conversion::Clamped(assignments, _) => {
                format!("{} (approximation)", Self::describe_assignments(assignments))
            }
            Conversion::Unused(why) | Conversion::Unmodelled(_, why) => format!("Not taken: {why}"),
            Conversion::Covered => String::new(),
            Conversion::Unreadable => "Not taken: the value is a variable, or unknown here".into(),
        }
    }

    /// One row for all statements of a name. If their outcomes differ, each names its line.
    fn table_row(name: &str, statements: &[Converted]) -> Vec<String> {
        let mut line_numbers: Vec<String> =
            statements.iter().map(|(statement, _)| statement.at.line.to_string()).collect();
        line_numbers.dedup();

        // Each distinct outcome, with the first line that has it.
        let mut outcomes: Vec<(String, u32)> = Vec::new();
        for (statement, conversion) in statements {
            let outcome = Self::describe_outcome(conversion);
            if outcomes.iter().all(|(earlier, _)| *earlier != outcome) {
                outcomes.push((outcome, statement.at.line));
            }
        }

        let outcome_cell = if let [(only, _)] = &outcomes[..] {
            only.clone()
        } else {
            // The finding about conflicts already lists the overridden statements.
            outcomes.retain(|(outcome, _)| !outcome.ends_with(OVERRIDDEN));
            let with_lines: Vec<String> =
                outcomes.iter().map(|(outcome, line)| format!("{outcome} (line {line})")).collect();
            with_lines.join(". ")
        };
        vec![name.into(), line_numbers.join(", "), outcome_cell]
    }

    /// Lists the unknown settings in alphabetical order, with one spelling for each.
    fn unknown_names_finding(&self) -> Option<Finding> {
        let entries = self.unknown_settings.iter().map(|unknown| &unknown.entry);
        let sorted_names: BTreeSet<&str> =
            entries.filter(|entry| entry.begins_line).map(|entry| entry.name.as_str()).collect();
        let mut seen = BTreeSet::new();
        let mut names: Vec<&str> = sorted_names.into_iter().collect();
        names.retain(|name| seen.insert(spelling::normalised(name)));
        if names.is_empty() {
            return None;
        }

        let how_many = count(names.len(), "other name");
        let list = crate::proxy::listed(names);
        Some(Finding::limit(format!("Not taken, and not judged: {how_many} ({list}).")))
    }
}
