//! The things that the reader can follow, and the picture in words.

use crate::model::versions::Meaning;
use crate::settings::Show;
use crate::words::brief;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{bytes, count};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Column = "column",
        Group = "group",
        Footer = "footer",
        Field = "field",
    }
}

const MOST_LISTED: usize = 5;

pub fn subject(kind: SubjectKind, index: usize) -> Subject {
    kind.subject(index as u32 + 1)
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
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let mut subjects = Vec::new();
        for kind in
            [SubjectKind::Column, SubjectKind::Group, SubjectKind::Footer, SubjectKind::Field]
        {
            let listed = self.count_of(kind).min(MOST_LISTED);
            subjects.extend((0..listed).map(|index| subject(kind, index)));
        }
        subjects
    }

    fn name(&self, subject: Subject) -> Option<String> {
        let index = self.index_of(subject)?;
        Some(match SubjectKind::of(subject) {
            Some(SubjectKind::Column) => {
                format!("Column “{}”", brief(&self.store.table.columns[index].name))
            }
            Some(SubjectKind::Group) => format!("Row group {}", subject.id),
            Some(SubjectKind::Footer) => "Footer".into(),
            _ if self.settings.show == Show::Versions => {
                format!("Field “{}”", self.exchange().writer.fields[index].name)
            }
            _ => format!("Field “{}”", brief(&self.record()[index].name)),
        })
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = self.index_of(subject)?;
        Some(match SubjectKind::of(subject) {
            Some(SubjectKind::Column) => bytes(self.store.column_bytes(index)),
            Some(SubjectKind::Footer) => bytes(self.store.cost(&self.query).footer_bytes),
            Some(SubjectKind::Group) => {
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
                    .map(|rank| brief(&column.written(column.value(*rank))));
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
        match SubjectKind::of(subject) {
            Some(SubjectKind::Column) => Some(sketch::hue(index)),
            Some(SubjectKind::Field) => self.field_colours().get(index).copied(),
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

    fn count_of(&self, kind: SubjectKind) -> usize {
        match (kind, self.settings.show) {
            (SubjectKind::Column, show) if !show.has_record() => self.store.table.columns.len(),
            (SubjectKind::Group, Show::Layouts | Show::File) => self.store.groups().count(),
            (SubjectKind::Footer, Show::File) => 1,
            (SubjectKind::Field, show) if show.has_record() => self.field_colours().len(),
            _ => 0,
        }
    }

    pub fn index_of(&self, subject: Subject) -> Option<usize> {
        let count = self.count_of(SubjectKind::of(subject)?);
        (subject.id as usize).checked_sub(1).filter(|index| *index < count)
    }
}
