//! Commands that name a table before the key: YCSB's `READ usertable user7 [ … ]`, and
//! `put 't', 'row', …` of HBase.

use crate::records::Operation;
use crate::records::row::Texts;
use link::shorten;

pub const NAMES: [&str; 3] = ["operation", "table", "key"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Commands {
    table: String,
}

/// The operation, the table and the key.
fn command(line: &str) -> Option<[&str; 3]> {
    let (name, rest) = line.trim_ascii().split_once([' ', '\t'])?;
    let name = if name == "deleteall" { "delete" } else { name };
    (Operation::named(name).is_some() || name.eq_ignore_ascii_case("scan")).then_some(())?;
    if rest.starts_with(['\'', '"']) {
        let mut strings = rest.split(['\'', '"']).skip(1).step_by(2);
        return Some([name, strings.next()?, strings.next().unwrap_or_default()]);
    }
    let mut words = rest.split_ascii_whitespace();
    Some([name, words.next()?, words.next().unwrap_or_default()])
}

impl Commands {
    pub fn of(lines: &[&str]) -> Option<Commands> {
        let table = lines.iter().find_map(|line| {
            let [name, table, key] = command(line)?;
            let is_ycsb = table == "usertable" || line.contains(&format!("{table} {key} [ "));
            let is_hbase = name == "put"
                && line.matches("',").count() + line.matches("\",").count() > 2
                && !line.contains(['{', '[']);
            (is_ycsb || is_hbase).then_some(table)
        })?;
        Some(Commands { table: table.into() })
    }

    /// Lines without a command are settings, progress and replies.
    pub fn line(&self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let Some(cells @ [name, table, _]) = command(line) else { return Ok(()) };
        if table != self.table {
            return Err(format!(
                "only the table “{}” is read, so this command is left out",
                shorten(&self.table)
            ));
        } else if name.eq_ignore_ascii_case("scan") {
            return Err("a scan reads a range of keys, and is left out".into());
        }
        take(&cells.into_iter().collect());
        Ok(())
    }
}
