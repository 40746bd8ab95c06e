//! Reads rows from JSON, line by line. Each outermost object is a row. A value at any depth is a
//! cell, whose column is the nearest key before it: `{"id": 7, "lag": {"bytes": 0}}` has the
//! columns `id` and `bytes`.

use super::{Row, Table, mark_name};
use crate::json::{Dialect, Token, token};
use explainer::own_data::Line;

/// Whether a trimmed line begins an object, or an array of objects.
pub fn begins_document(line: &str) -> bool {
    if line == "[" {
        return true;
    }
    let Some(content) = line.trim_start_matches(['[', ' ']).strip_prefix('{') else { return false };
    let content = content.trim_start();
    content.is_empty() || content.starts_with('"')
}

/// The state of the parser between two lines.
#[derive(Default)]
pub struct JsonReader {
    open_objects: usize,
    open_arrays: usize,
    /// The column that the last key has named.
    column: String,
    /// Whether the last token was a key or a value, so that punctuation must follow.
    expects_punctuation: bool,
}

impl JsonReader {
    /// Whether a document has begun and not ended.
    pub fn is_open(&self) -> bool {
        self.open_objects + self.open_arrays > 0
    }

    /// Adds the values in a line to the table. Returns `None` if the line is damaged.
    pub fn read(&mut self, line: Line, table: &mut Table) -> Option<()> {
        let mut rest = line.text.trim();
        while let Some((current, after)) = token(rest, Dialect::Standard) {
            rest = after.trim_start();
            match current {
                Token::OpenObject => {
                    if self.open_objects == 0 {
                        table.rows.push(Row::default());
                    }
                    self.open_objects += 1;
                }
                Token::OpenArray => self.open_arrays += 1,
                Token::CloseObject => self.open_objects = self.open_objects.checked_sub(1)?,
                Token::CloseArray => self.open_arrays = self.open_arrays.checked_sub(1)?,
                Token::Comma | Token::Colon => {}
                Token::UnclosedText(_) => return None,
                Token::Text(word) | Token::Bare(word) => {
                    if !self.is_open() {
                        // Text after the end of the document is ignored.
                        break;
                    }
                    if self.expects_punctuation {
                        return None;
                    }

                    // A damaged string may have only its closing quotation mark.
                    let word = word.trim_end_matches('"');
                    let is_key = rest.starts_with(':');
                    if is_key {
                        self.column = mark_name(line, word);
                    } else {
                        table.rows.last_mut()?.push(line, &self.column, word);
                    }
                }
            }
            self.expects_punctuation = matches!(current, Token::Text(_) | Token::Bare(_));
        }
        Some(())
    }
}
