//! The captions and notes of a *pass* (one query, or one encoding of a record): what it sets out to
//! do, and how it has ended.

use crate::model::layout::{bytes_read, places_read};
use crate::model::record::read::Failure;
use crate::model::record::{Format, Role, Value};
use crate::model::shrink::{Shrunk, code_bits, plain_bytes};
use crate::model::table::Query;
use crate::model::versions::{Exchange, Fate};
use crate::settings::{Age, Show};
use crate::world::World;
use explainer::words::{bytes, capitalised, count, number, shortened};

/// A name or a value of the reader’s own, cut to fit a label.
pub fn brief(text: &str) -> String {
    const MAX_LENGTH: usize = 20;
    if text.is_empty() {
        "(empty)".into()
    } else {
        shortened(text, MAX_LENGTH).replace(char::is_control, " ")
    }
}

pub fn shown(value: &Value) -> String {
    match value {
        Value::Number(value) => number(*value),
        Value::Text(text) => brief(text),
        _ => "…".into(),
    }
}

impl World {
    pub fn question(&self) -> String {
        let start = if self.has_own_table { "count the rows" } else { "add up the prices" };
        match &self.query {
            Query::Total if self.has_own_table => "count all rows".into(),
            Query::Total => "add up all prices".into(),
            Query::Row(row) => format!("fetch all of row {}", number(row + 1)),
            Query::Where(column, value) => {
                let column = &self.store.table.columns[*column];
                format!("{start} of {} {}", brief(&column.name), brief(&column.written(value)))
            }
        }
    }

    /// The head and the text of the caption while a pass runs.
    pub fn task(&self) -> (String, String) {
        let rows = format!("The table has {}.", count(self.store.table.rows(), "row"));
        let format = format!("The format is {}.", self.settings.format.name());
        match self.settings.show {
            Show::Rows | Show::Layouts | Show::File | Show::Files => {
                (capitalised(&self.question()), rows)
            }
            Show::Column => (format!("The {} column is encoded", self.shrunk().0.name), rows),
            Show::Record => ("One sale becomes bytes".into(), format),
            Show::Formats => {
                ("One record becomes bytes".into(), "Each format writes the same values.".into())
            }
            Show::Versions if self.settings.reader == Age::Old => {
                ("New code writes, and old code reads".into(), format)
            }
            Show::Versions => ("Old code writes, and new code reads".into(), format),
        }
    }

    /// The same after the pass. The text is also the picture’s note.
    pub fn outcome(&self) -> (String, String) {
        let reads =
            |read| format!("The query reads {} of {}", bytes(read), bytes(self.store.bytes()));
        let takes = |format: Format| {
            format!("{} takes {}", format.name(), count(self.message(format).bytes.len(), "byte"))
        };
        match self.settings.show {
            Show::Rows => (reads(bytes_read(&self.by_rows())), self.layout_outcome()),
            Show::Layouts => (reads(bytes_read(&self.by_columns())), self.layout_outcome()),
            Show::File | Show::Files => {
                (reads(self.store.cost(&self.query).bytes()), self.parquet_outcome())
            }
            Show::Column => {
                let (column, shrunk) = self.shrunk();
                let head = format!(
                    "The column’s {} become {}",
                    bytes(plain_bytes(column)),
                    shrunk.bytes(column)
                );
                (head, encoding_outcome(&shrunk))
            }
            Show::Record => {
                (takes(self.settings.format), self.record_outcome(self.settings.format))
            }
            Show::Formats => (Format::ALL.map(takes).join(", "), self.record_outcome(Format::Json)),
            Show::Versions => {
                ("The reader has finished".into(), exchange_outcome(&self.exchange()))
            }
        }
    }

    fn layout_outcome(&self) -> String {
        let table = &self.store.table;
        let columns = count(
            (0..table.columns.len())
                .filter(|column| table.needs_column(&self.query, *column))
                .count(),
            "column",
        );
        let read = self.store.cost(&self.query).groups;
        let all = self.store.groups().count();
        match (&self.query, self.settings.show) {
            (Query::Row(_), Show::Rows) => "The whole row lies in one place.".into(),
            (_, Show::Rows) => format!("The query needs only {columns}, but reads every cell."),
            (Query::Row(_), _) => {
                format!(
                    "One row is collected from {}.",
                    count(places_read(&self.by_columns()), "place")
                )
            }
            _ if read == 0 => "No row group can hold this value, so none is read.".into(),
            _ if all == 1 => format!("The query reads just {columns} of {}.", table.columns.len()),
            (Query::Where(..), _) if read == all => {
                "Each row group may hold the value: none is skipped.".into()
            }
            _ => format!("Only this is read: {columns} in {read} of {all} row groups."),
        }
    }

    fn parquet_outcome(&self) -> String {
        let cost = self.store.cost(&self.query);
        format!(
            "It reads {} of footer, and {} from {} of {}.",
            bytes(cost.footer_bytes),
            bytes(cost.chunk_bytes),
            cost.groups,
            count(self.store.groups().count(), "row group")
        )
    }

    fn record_outcome(&self, format: Format) -> String {
        let spent = |role| count(self.message(format).bytes_for(role), "byte");
        match format {
            Format::Json => format!("JSON spends {} on names, in every record.", spent(Role::Name)),
            Format::Protobuf | Format::Thrift => {
                format!("Tags take {}. The names stay in the schema.", spent(Role::Tag))
            }
            Format::Avro => "No names and no tags: only the order tells the fields apart.".into(),
        }
    }
}

fn encoding_outcome(shrunk: &Shrunk) -> String {
    match shrunk {
        Shrunk::Dictionary { entries, codes } if entries.len() == codes.len() => {
            "No value repeats, so the codes only add bytes.".into()
        }
        Shrunk::Dictionary { entries, .. } => {
            format!(
                "The dictionary has each value once. A row needs just {}.",
                count(code_bits(entries.len()), "bit")
            )
        }
        Shrunk::Runs(runs) => {
            format!("Each of {} stores one value and one count.", count(runs.len(), "run"))
        }
        Shrunk::Deltas(_) => "Only the first number is stored in full.".into(),
        Shrunk::Unchanged => "Texts cannot be subtracted, so they stay plain.".into(),
    }
}

/// The reader’s field that fared worst, unless all are right.
pub fn worst_field(exchange: &Exchange) -> Option<(usize, Fate)> {
    exchange
        .fates()
        .into_iter()
        .enumerate()
        .max_by_key(|(_, fate)| *fate)
        .filter(|(_, fate)| *fate != Fate::Right)
}

fn exchange_outcome(exchange: &Exchange) -> String {
    let wanted = &exchange.reader.fields;
    let sent = &exchange.writer.fields;
    let slots = match exchange.result {
        Err(Failure::Malformed) => {
            return "Error: the bytes do not fit the reader’s schema.".into();
        }
        Err(Failure::NoDefault(field)) => {
            return format!("Error: no {} was sent, and it has no default.", wanted[field].name);
        }
        Err(Failure::OtherType(field)) => {
            return format!("Error: the {} has another type.", wanted[field].name);
        }
        Ok(ref slots) => slots,
    };

    let Some((field, fate)) = worst_field(exchange) else {
        return match (0..sent.len()).find(|field| exchange.skips(*field)) {
            Some(field) => {
                format!("The reader knows no {}, and skips its bytes.", sent[field].name)
            }
            None => "Every value arrives in its own field.".into(),
        };
    };
    let name = &wanted[field].name;
    match (slots[field].source, &slots[field].value) {
        (Some(source), _) => {
            format!("No error, but the {} is read as the {name}.", sent[source].name)
        }
        _ if fate == Fate::Lost => format!("No error, but the {name} is lost."),
        (None, Some(default)) => {
            format!("No {name} was sent, so the reader takes {}.", shown(default))
        }
        (None, None) => format!("No {name} was sent, so the field stays unset."),
    }
}
