//! Reads lists of commands that name a table before the key, as rows with the columns `NAMES`:
//!
//! - YCSB: `READ usertable user7 [ <all fields>]`
//! - HBase's shell: `put 't', 'row', 'column', 'value'`

use crate::records::Operation;
use crate::records::row::Texts;
use link::shorten;

pub const NAMES: [&str; 3] = ["operation", "table", "key"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Commands {
    /// Only the commands for this table are read.
    table: String,
}

struct Command<'a> {
    operation: &'a str,
    table: &'a str,
    /// Empty if there is none.
    key: &'a str,
}

impl Command<'_> {
    fn parse(line: &str) -> Option<Command<'_>> {
        let (operation, arguments) = line.trim_ascii().split_once([' ', '\t'])?;
        let operation = if operation == "deleteall" { "delete" } else { operation };
        if Operation::named(operation).is_none() && !is_scan(operation) {
            return None;
        }

        let (table, key) = if arguments.starts_with(['\'', '"']) {
            // Every second piece is between quotation marks.
            let mut strings = arguments.split(['\'', '"']).skip(1).step_by(2);
            (strings.next()?, strings.next())
        } else {
            let mut words = arguments.split_ascii_whitespace();
            (words.next()?, words.next())
        };
        Some(Command { operation, table, key: key.unwrap_or_default() })
    }
}

fn is_scan(operation: &str) -> bool {
    operation.eq_ignore_ascii_case("scan")
}

impl Commands {
    /// Recognises such a list by the first line that is unmistakably from YCSB or HBase.
    pub fn of(lines: &[&str]) -> Option<Commands> {
        for line in lines {
            let Some(Command { operation, table, key }) = Command::parse(line) else { continue };
            let is_ycsb = table == "usertable" || line.contains(&format!("{table} {key} [ "));
            let commas_after_strings = line.matches("',").count() + line.matches("\",").count();
            let is_hbase =
                operation == "put" && commas_after_strings > 2 && !line.contains(['{', '[']);
            if is_ycsb || is_hbase {
                return Some(Commands { table: table.into() });
            }
        }
        None
    }

    pub fn line(&self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        // Lines without a command are settings, progress and replies.
        let Some(Command { operation, table, key }) = Command::parse(line) else { return Ok(()) };
        if table != self.table {
            let table = shorten(&self.table);
            return Err(format!("only the table “{table}” is read, so this command is left out"));
        }
        if is_scan(operation) {
            return Err("a scan reads a range of keys, and is left out".into());
        }
        on_row(&Texts::of(&[operation, table, key]));
        Ok(())
    }
}
