//! Each outermost JSON object is a row. A value at any depth is a cell, under the name that stands
//! before it.

use super::{Row, Table, mark_name};
use crate::json::{Dialect, Token, token};
use explainer::own_data::Line;

pub fn begins(line: &str) -> bool {
    let object = line.trim_start_matches(['[', ' ']).strip_prefix('{').map(str::trim_start);
    line == "[" || object.is_some_and(|rest| rest.is_empty() || rest.starts_with('"'))
}

#[derive(Default)]
pub struct Json {
    open_objects: usize,
    open_arrays: usize,
    column: String,
    is_after_value: bool,
}

impl Json {
    pub fn is_open(&self) -> bool {
        self.open_objects + self.open_arrays > 0
    }

    /// `None` if the line is damaged.
    pub fn read(&mut self, line: Line, table: &mut Table) -> Option<()> {
        let mut rest = line.text.trim();
        while let Some((found, after)) = token(rest, Dialect::Standard) {
            rest = after.trim_start();
            match found {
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
                _ if !self.is_open() => break,
                _ if self.is_after_value => return None,
                Token::Text(word) | Token::Bare(word) => {
                    // A damaged string may have only its closing quotation mark.
                    let word = word.trim_end_matches('"');
                    if rest.starts_with(':') {
                        self.column = mark_name(line, word);
                    } else {
                        table.rows.last_mut()?.push(line, &self.column, word);
                    }
                }
            }
            self.is_after_value = matches!(found, Token::Text(_) | Token::Bare(_));
        }
        Some(())
    }
}
