//! Refuses the statements that parse, but that the chosen product cannot run, or whose locks the
//! model cannot reproduce at the chosen isolation level.

use super::{Command, Names, Product, Schedule, Step};
use crate::model::Level;
use crate::model::sql::{Query, Verb};
use explainer::ParseError;

/// Why a query cannot run, if it cannot.
fn refusal(
    query: &Query,
    names: &Names,
    product: Product,
    is_serializable: bool,
) -> Option<String> {
    let locks = query.verb != Verb::Read;
    let unsupported = match product {
        Product::Postgres if locks && query.aggregates() => {
            "PostgreSQL cannot lock rows for an aggregate; select the rows, or choose MariaDB"
        }
        Product::MariaDb if !query.assignments().is_empty() && !query.output.is_empty() => {
            "MariaDB has no UPDATE … RETURNING; add a SELECT, or choose PostgreSQL"
        }
        Product::MariaDb if (locks || is_serializable) && !query.order.is_empty() => {
            "MariaDB’s locks are modelled only in the order of the primary key; change the ORDER BY"
        }
        _ => {
            // In other cases, a statement gets the same rows and locks with any index.
            let indexes_matter = is_serializable || (locks && product == Product::MariaDb);
            return if indexes_matter { index_refusal(query, names) } else { None };
        }
    };
    Some(unsupported.into())
}

/// The error message if a query changes a column of a secondary index, or may search by one.
fn index_refusal(query: &Query, names: &Names) -> Option<String> {
    let is_lookup_by_key = query.wanted_key(&names.schema).is_some();
    let search = if is_lookup_by_key { None } else { query.filter.as_ref() };
    let is_used = |column: &usize| {
        query.assigns(*column) || search.is_some_and(|filter| filter.uses(*column))
    };
    let index = names.indexes.iter().find(|index| index.columns.iter().any(is_used))?;
    Some(index.refusal(names))
}

impl Schedule {
    /// Turns the steps that cannot run there into faults. `level` applies to every `BEGIN` that
    /// names no level.
    pub fn for_server(mut self, product: Product, level: Level) -> Schedule {
        let level_of = |step: &Step| {
            if let Command::Begin(own) = step.command { own.or(Some(level)) } else { step.level }
        };
        let is_serializable =
            self.steps.iter().any(|step| level_of(step) == Some(Level::Serializable));
        for step in std::mem::take(&mut self.steps) {
            let why = step
                .queries()
                .find_map(|query| refusal(query, &self.names, product, is_serializable));
            match why {
                Some(why) => self.add_fault(step.line as usize, ParseError { from: 0, to: 0, why }),
                None => self.steps.push(step),
            }
        }
        if product == Product::MariaDb {
            self.mysql_line = None;
            self.early_level_line = None;
        }
        self
    }
}
