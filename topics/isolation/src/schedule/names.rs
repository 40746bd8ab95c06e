//! What the text says about its table, rows and sessions.

use super::SESSIONS;
use super::tokens::shortened;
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
    pub fn refusal(&self, names: &Names) -> String {
        let columns = self
            .columns
            .iter()
            .map(|column| names.schema.name(*column))
            .collect::<Vec<_>>()
            .join(", ");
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
        self.shown.iter().map(|column| self.schema.name(*column)).collect::<Vec<_>>().join(", ")
    }

    /// The values of the shown columns.
    pub fn content(&self, row: &[Datum]) -> String {
        let cells = self.shown.iter().filter_map(|column| row.get(*column));
        cells.map(|cell| shortened(&cell.to_string())).collect::<Vec<_>>().join(", ")
    }

    fn text_key(&self, id: Id) -> Option<String> {
        self.schema.key.filter(|key| self.schema.kind(*key).is_text())?;
        Some(shortened(&self.schema.texts.get(usize::try_from(id).ok()?)?.to_string()))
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
