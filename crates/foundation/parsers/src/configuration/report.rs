//! Tells the user what was taken from a configuration, and what was not.

use super::{
    Configuration, Conversion, HANDLER, OVERRIDDEN, Statement, complaints, conflicts, spelling,
};
use explainer::own_data::{Finding, Imported, Totals};
use explainer::words::count;
use explainer::{Assignment, SettingRules};
use std::collections::BTreeSet;

impl<S: SettingRules> Configuration<S> {
    fn shown(assignments: &[Assignment]) -> String {
        let shown = S::SCHEMA
            .iter()
            .filter_map(|it| Some(format!("{}: {}", it.label, it.show(it.value_in(assignments)?))));
        shown.into_iter().collect::<Vec<_>>().join("; ")
    }

    /// A setting that is stated twice counts once.
    pub fn taken_count(&self) -> usize {
        let taken = self.rows().filter(|(_, conversion)| !conversion.assignments().is_empty());
        taken.map(|(statement, _)| statement.name).collect::<BTreeSet<_>>().len()
    }

    pub fn report_in(&self, imported: &mut Imported) {
        let mut first = conflicts::findings(&self.conflicts);
        first.extend(complaints::finding(&self.complaints));
        imported.findings.splice(..0, first);
        if !self.is_recognised(true) {
            return;
        }

        let mut in_order: Vec<_> = self.rows().collect();
        in_order.retain(|(statement, conversion)| {
            statement.name != HANDLER && !matches!(conversion, Conversion::Covered)
        });
        in_order.sort_by_key(|(statement, _)| statement.at.line);
        let mut listed = BTreeSet::new();
        let mut rows = Vec::new();
        for (statement, _) in &in_order {
            if listed.insert(statement.name) {
                let namesakes: Vec<_> =
                    in_order.iter().copied().filter(|(it, _)| it.name == statement.name).collect();
                imported.findings.extend(
                    namesakes.iter().rev().find_map(|(it, how)| Self::approximation(it, how)),
                );
                rows.push(Self::row(statement.name, &namesakes));
            }
        }
        imported.totals.push(Totals {
            headings: vec!["Setting", "Line", "In the simulator"],
            rows,
            omitted: 0,
        });
        imported.findings.extend(self.unknown_names());
    }

    fn approximation(statement: &Statement, conversion: &Conversion) -> Option<Finding> {
        let (Conversion::Approximate(all, why) | Conversion::Clamped(all, why)) = conversion else {
            return None;
        };
        let finding =
            Finding::note(format!("The simulation only approximates your {}.", statement.name));
        Some(
            finding
                .because(format!("It uses “{}”, because {why}.", Self::shown(all)))
                .on([statement.at]),
        )
    }

    fn result(conversion: &Conversion) -> String {
        match conversion {
            Conversion::Exact(all) => Self::shown(all),
            Conversion::Approximate(all, _) | Conversion::Clamped(all, _) => {
                format!("{} (approximation)", Self::shown(all))
            }
            Conversion::Unused(why) | Conversion::Unmodelled(_, why) => format!("Not taken: {why}"),
            Conversion::Covered => String::new(),
            Conversion::Unreadable => "Not taken: the value is a variable, or unknown here".into(),
        }
    }

    /// One row for all statements of a name. If they fare differently, each result names its line.
    fn row(name: &str, namesakes: &[(&Statement, &Conversion)]) -> Vec<String> {
        let mut lines: Vec<String> =
            namesakes.iter().map(|(it, _)| it.at.line.to_string()).collect();
        lines.dedup();
        let mut results: Vec<(String, u32)> = Vec::new();
        for (statement, conversion) in namesakes {
            let result = Self::result(conversion);
            if results.iter().all(|(earlier, _)| *earlier != result) {
                results.push((result, statement.at.line));
            }
        }
        let cell = if let [(only, _)] = &results[..] {
            only.clone()
        } else {
            // The finding on two values has the overridden ones.
            results.retain(|(result, _)| !result.ends_with(OVERRIDDEN));
            let results: Vec<String> =
                results.iter().map(|(result, line)| format!("{result} (line {line})")).collect();
            results.join(". ")
        };
        vec![name.into(), lines.join(", "), cell]
    }

    fn unknown_names(&self) -> Option<Finding> {
        let entries = self.others.iter().map(|it| &it.entry).filter(|it| it.begins_line);
        let mut names: Vec<&str> =
            entries.map(|it| it.name.as_str()).collect::<BTreeSet<_>>().into_iter().collect();
        let mut spellings = BTreeSet::new();
        names.retain(|name| spellings.insert(spelling::joined(name)));
        if names.is_empty() {
            return None;
        }
        let others = count(names.len(), "other name");
        Some(Finding::limit(format!(
            "Not taken, and not judged: {others} ({}).",
            crate::proxy::listed(names)
        )))
    }
}
