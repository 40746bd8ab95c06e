//! Reads results that have one field on each line, such as those of psql's `\x`:
//!
//! ```text
//! -[ RECORD 1 ]-
//! id   | 7
//! ware | tea pot
//! ```
//!
//! MySQL's `\G`, cqlsh's `EXPAND ON`, ClickHouse's `Vertical`, sqlite's `.mode line` and
//! PowerShell's `Format-List` are similar. The last two print no title above each record.

use super::MOST_LINES_ABOVE;
use super::margin::{is_footer, is_margin, is_remark, is_rule};
use crate::records::row::Texts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expanded {
    pub names: Vec<String>,
    /// The character between a name and its value.
    separator: char,
    /// The values of the current record so far.
    values: Texts,
    /// Whether any field has been read. Lines above the first one are skipped silently.
    has_begun: bool,
}

/// `-[ RECORD 1 ]---`, `*** 1. row ***`, `@ Row 1` or `Row 1:`.
fn is_title(line: &str) -> bool {
    let words = line.trim_matches(|letter| "-─┬+*[]@: ".contains(letter));
    let has_ornament = words.len() < line.trim().len();
    let number = words
        .strip_prefix("RECORD ")
        .or(words.strip_prefix("Row "))
        .or(words.strip_suffix(". row"));
    has_ornament && number.is_some_and(|number| number.parse::<u64>().is_ok())
}

/// The name in a line such as `ware = tea pot`. It must be one word, followed by a space.
fn name_before(line: &str, separator: char) -> Option<&str> {
    let (before, _) = line.split_once(separator)?;
    let name = before.strip_suffix(' ')?.trim();
    if name.contains(' ') { None } else { Some(name) }
}

/// PowerShell names its properties like `ProcessName`.
fn is_property_name(name: &str) -> bool {
    name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase)
}

impl Expanded {
    /// Recognises such a result by its first lines.
    pub fn of(lines: &[&str]) -> Option<Expanded> {
        Expanded::with_titles(lines)
            .or_else(|| Expanded::without_titles(lines, '='))
            .or_else(|| Expanded::without_titles(lines, ':'))
    }

    fn new(names: &[&str], separator: char) -> Expanded {
        let names = names.iter().map(|name| name.to_string()).collect();
        Expanded { names, separator, values: Texts::default(), has_begun: false }
    }

    /// The lines below the first title show the names.
    fn with_titles(lines: &[&str]) -> Option<Expanded> {
        let title = lines.iter().take(MOST_LINES_ABOVE).position(|line| is_title(line))?;
        let below_title = lines[title + 1..].iter().copied();
        let first_record: Vec<&str> = below_title
            .take_while(|line| !is_title(line) && !is_footer(line))
            .filter(|line| !is_rule(line))
            .collect();

        let separator = first_record.first()?.chars().find(|letter| "|│:".contains(*letter))?;
        let fields = first_record.iter().filter_map(|line| line.split_once(separator));
        let names: Vec<&str> =
            fields.map(|(name, _)| name.trim()).filter(|name| !name.is_empty()).collect();
        if names.is_empty() { None } else { Some(Expanded::new(&names, separator)) }
    }

    /// Without titles, every line must have a name, and the names must repeat in the same order.
    fn without_titles(lines: &[&str], separator: char) -> Option<Expanded> {
        let field_lines = lines.iter().filter(|line| !is_margin(line) && !is_remark(line));
        let all_names: Vec<&str> =
            field_lines.map(|line| name_before(line, separator)).collect::<Option<_>>()?;
        let (first_name, later_names) = all_names.split_first()?;
        let fields_per_record = 1 + later_names.iter().position(|name| name == first_name)?;
        let names = &all_names[..fields_per_record];

        // fping and many logs also put a colon after the first word.
        let is_powershell = names.len() > 1 && names.iter().all(|name| is_property_name(name));
        if separator == ':' && !is_powershell {
            return None;
        }
        // The last record may be cut off.
        let do_names_repeat = all_names.chunks(names.len()).all(|record| names.starts_with(record));
        do_names_repeat.then(|| Expanded::new(names, separator))
    }

    /// Whether a record has begun and not ended.
    pub fn is_open(&self) -> bool {
        !self.values.is_empty()
    }

    fn is_name_at(&self, index: usize, name: &str) -> bool {
        self.names.get(index).is_some_and(|expected| expected == name)
    }

    pub fn line(&mut self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let (name, value) = line.split_once(self.separator).unwrap_or(("", line));
        let name = name.trim();
        let is_first_field = self.is_name_at(0, name);
        let is_next_field = self.is_name_at(self.values.len(), name);

        let interrupts_record =
            self.is_open() && !is_next_field && (is_first_field || is_title(line));
        if interrupts_record {
            self.values.clear();
        }

        // psql ends a line with `+` if the value goes on in the next one.
        let goes_on = self.separator == '|' && value.ends_with('+') && !value.ends_with("++");
        let value = if goes_on { value.trim_end_matches('+') } else { value };
        if is_next_field || is_first_field {
            self.has_begun = true;
            self.values.push(value.trim());
        } else if self.has_begun && !is_title(line) && !is_margin(line) && !is_remark(line) {
            let continues_value = self.is_open() && name.is_empty();
            if !continues_value {
                return Err("this line is not the next field of a record, and is left out".into());
            }
            self.values.extend_last(" ");
            self.values.extend_last(value.trim());
        }

        if self.values.len() == self.names.len() && !goes_on {
            on_row(&self.values);
            self.values.clear();
        }
        if interrupts_record {
            return Err("the record above this line is incomplete, and is left out".into());
        }
        Ok(())
    }
}
