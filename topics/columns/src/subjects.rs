//! The things that the reader can follow, and the picture in words.

use crate::model::versions::Meaning;
use crate::settings::Show;
use crate::words::brief;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{bytes, count};
use sim::Micros;

pub const COLUMN: &str = "column";
pub const GROUP: &str = "group";
pub const FOOTER: &str = "footer";
pub const FIELD: &str = "field";
const MOST_LISTED: usize = 5;

pub fn subject(kind: &'static str, index: usize) -> Subject {
    Subject { kind, id: index as u32 + 1 }
}

/// A field of the sale has the colour of its column in the table.
pub fn colour_of(meaning: Meaning) -> Token {
    match meaning {
        Meaning::Id => Token::Pink,
        Meaning::City => Token::Orange,
        Meaning::Price => Token::Green,
        Meaning::Tip => Token::Blue,
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = &[COLUMN, GROUP, FOOTER, FIELD];

    fn followable(&self) -> Vec<Subject> {
        let first = |kind: &&'static str| {
            (0..self.count_of(kind).min(MOST_LISTED))
                .map(|it| subject(kind, it))
                .collect::<Vec<_>>()
        };
        Self::KINDS.iter().flat_map(first).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        let index = self.index_of(subject)?;
        Some(match subject.kind {
            COLUMN => format!("Column “{}”", brief(&self.store.table.columns[index].name)),
            GROUP => format!("Row group {}", subject.id),
            FOOTER => "Footer".into(),
            _ if self.settings.show == Show::Versions => {
                format!("Field “{}”", self.exchange().writer.fields[index].name)
            }
            _ => format!("Field “{}”", brief(&self.record()[index].name)),
        })
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = self.index_of(subject)?;
        Some(match subject.kind {
            COLUMN => bytes(self.store.column_bytes(index)),
            FOOTER => bytes(self.store.cost(&self.query).footer_bytes),
            GROUP => {
                let group = self.store.groups().nth(index)?;
                let column = &self.store.table.columns[self.filter];
                let bounds = &group.chunks[self.filter].bounds;
                if bounds.is_empty() {
                    return Some(format!(
                        "{}, all without {}",
                        count(group.rows.len(), "row"),
                        brief(&column.name)
                    ));
                }
                let [least, most] = [bounds.start(), bounds.end()]
                    .map(|it| brief(&column.written(column.value(*it))));
                format!(
                    "{}, {} from {least} to {most}",
                    count(group.rows.len(), "row"),
                    brief(&column.name)
                )
            }
            _ => {
                let format = self.settings.format;
                let message = if self.settings.show == Show::Versions {
                    self.exchange().message
                } else {
                    self.message(format)
                };
                format!(
                    "{} as {}",
                    count(message.span_of(index).map_or(0, |span| span.len()), "byte"),
                    format.name()
                )
            }
        })
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let index = self.index_of(subject)?;
        match subject.kind {
            COLUMN => Some(sketch::hue(index)),
            FIELD => self.field_colours().get(index).copied(),
            _ => None,
        }
    }

    fn describe(&self, at: Micros) -> String {
        let (head, text) = self.task();
        if self.has_ended {
            let (result, why) = self.outcome();
            return format!("{head}. {text} {result}. {why}");
        }
        format!(
            "{head}. {text} {}",
            if at > self.pass_start { "It is under way." } else { "It has not begun." }
        )
    }
}

impl World {
    /// The colour of each field that is written.
    pub fn field_colours(&self) -> Vec<Token> {
        let version = match (&self.own_record, self.settings.show) {
            (Some(fields), _) => return (0..fields.len()).map(sketch::hue).collect(),
            (None, Show::Versions) => self.exchange().writer,
            (None, _) => self.sale.version(None),
        };
        version.meanings.into_iter().map(colour_of).collect()
    }

    fn count_of(&self, kind: &str) -> usize {
        match (kind, self.settings.show) {
            (COLUMN, show) if !show.has_record() => self.store.table.columns.len(),
            (GROUP, Show::Layouts | Show::File) => self.store.groups().count(),
            (FOOTER, Show::File) => 1,
            (FIELD, show) if show.has_record() => self.field_colours().len(),
            _ => 0,
        }
    }

    pub fn index_of(&self, subject: Subject) -> Option<usize> {
        (subject.id as usize).checked_sub(1).filter(|index| *index < self.count_of(subject.kind))
    }
}
