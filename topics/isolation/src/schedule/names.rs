//! What a schedule's text says about its table, rows and sessions, and the names that the picture
//! uses for them.

use super::SESSIONS;
use super::tokens::shorten_name;
use crate::model::Id;
use crate::model::sql::{Datum, Schema};

#[derive(Clone, Debug, Default)]
pub struct Names {
    pub(super) table: Option<String>,
    pub schema: Schema,
    /// Whether the text has `CREATE TABLE`. Otherwise, the first use of the second column gives it
    /// its name.
    pub(super) is_declared: bool,
    pub(super) is_value_named: bool,
    /// The secondary indexes. They are not modelled, so a statement that depends on one is refused.
    pub(super) indexes: Vec<Index>,
    /// The columns with `ON UPDATE CURRENT_TIMESTAMP`, which no statement may name.
    pub(super) clocks: Vec<usize>,
    /// The names of the rows that have one, such as “mugs”.
    pub(super) rows: Vec<(Id, String)>,
    /// The columns that stand for a row's content in the picture.
    pub shown: Vec<usize>,
    /// What each session does, such as “sells 3 mugs”.
    pub roles: [String; SESSIONS],
}

#[derive(Clone, Debug)]
pub struct Index {
    pub columns: Vec<usize>,
    pub is_unique: bool,
}

impl Index {
    /// The error message for a statement that depends on this index.
    pub fn refusal(&self, names: &Names) -> String {
        let columns = names.column_list(&self.columns);
        format!(
            "this depends on the index on {columns}, which is not modelled; use the primary key \
             instead"
        )
    }
}

impl Names {
    pub fn table(&self) -> &str {
        self.table.as_deref().unwrap_or("t")
    }

    /// The names of the shown columns.
    pub fn value(&self) -> String {
        self.column_list(&self.shown)
    }

    fn column_list(&self, columns: &[usize]) -> String {
        let names: Vec<&str> = columns.iter().map(|column| self.schema.name(*column)).collect();
        names.join(", ")
    }

    /// The values of the shown columns.
    pub fn content(&self, row: &[Datum]) -> String {
        let cells = self.shown.iter().filter_map(|column| row.get(*column));
        let values: Vec<String> = cells.map(|cell| shorten_name(&cell.to_string())).collect();
        values.join(", ")
    }

    /// A row's key, if the key column holds texts.
    fn text_key(&self, id: Id) -> Option<String> {
        if !self.schema.kind(self.schema.key?).is_text() {
            return None;
        }
        let key = self.schema.texts.get(usize::try_from(id).ok()?)?;
        Some(shorten_name(&key.to_string()))
    }

    pub fn has_name(&self, id: Id) -> bool {
        self.rows.iter().any(|(known, _)| *known == id)
    }

    pub fn row(&self, id: Id) -> String {
        let named = self.rows.iter().find(|(known, _)| *known == id).map(|(_, name)| name.clone());
        named.or_else(|| self.text_key(id)).unwrap_or_else(|| format!("row {id}"))
    }

    /// A row's name for a narrow column.
    pub fn short_row(&self, id: Id) -> String {
        self.text_key(id).map_or_else(|| id.to_string(), |key| key.chars().take(3).collect())
    }
}
