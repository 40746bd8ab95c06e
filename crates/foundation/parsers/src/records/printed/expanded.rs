//! A field on each line: psql's `\x`, MySQL's `\G`, cqlsh's `EXPAND ON`, ClickHouse's `Vertical`,
//! sqlite's `.mode line`, PowerShell's `Format-List`.

use super::MOST_LINES_ABOVE;
use super::margin::{is_footer, is_margin, is_remark, is_rule};
use crate::records::row::Texts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expanded {
    pub names: Vec<String>,
    /// What stands between a name and its value.
    sign: char,
    /// The values of the current record so far.
    values: Texts,
    has_begun: bool,
}

/// `-[ RECORD 1 ]---`, `*** 1. row ***`, `@ Row 1` or `Row 1:`.
fn is_title(line: &str) -> bool {
    let title = line.trim_matches(|c| "-─┬+*[]@: ".contains(c));
    let number = title
        .strip_prefix("RECORD ")
        .or(title.strip_prefix("Row "))
        .or(title.strip_suffix(". row"));
    title.len() < line.trim().len() && number.is_some_and(|number| number.parse::<u64>().is_ok())
}

impl Expanded {
    pub fn of(lines: &[&str]) -> Option<Expanded> {
        let (sign, names) = Expanded::titled(lines)
            .or_else(|| Expanded::untitled(lines, '='))
            .or_else(|| Expanded::untitled(lines, ':'))?;
        let names = names.into_iter().map(String::from).collect();
        Some(Expanded { names, sign, values: Texts::default(), has_begun: false })
    }

    fn titled<'a>(lines: &[&'a str]) -> Option<(char, Vec<&'a str>)> {
        let title = lines.iter().take(MOST_LINES_ABOVE).position(|line| is_title(line))?;
        let record = || {
            lines[title + 1..]
                .iter()
                .take_while(|it| !is_title(it) && !is_footer(it))
                .filter(|it| !is_rule(it))
        };
        let sign = record().next()?.chars().find(|c| "|│:".contains(*c))?;
        let names = record()
            .filter_map(|line| Some(line.split_once(sign)?.0.trim()))
            .filter(|name| !name.is_empty());
        Some((sign, names.collect::<Vec<_>>())).filter(|found| !found.1.is_empty())
    }

    /// Without titles, the names must come round in the same order.
    fn untitled<'a>(lines: &[&'a str], sign: char) -> Option<(char, Vec<&'a str>)> {
        let name = |line: &&'a str| {
            Some(line.split_once(sign)?.0.strip_suffix(' ')?.trim())
                .filter(|name| !name.contains(' '))
        };
        let all: Vec<&str> = lines
            .iter()
            .filter(|line| !is_margin(line) && !is_remark(line))
            .map(name)
            .collect::<Option<_>>()?;
        let names = &all[..=all.iter().skip(1).position(|name| Some(name) == all.first())?];
        // fping and many logs also put a colon after the first word.
        let is_property =
            |name: &&str| name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
        (sign != ':' || (names.len() > 1 && names.iter().all(is_property))).then_some(())?;
        all.chunks(names.len())
            .all(|record| names.starts_with(record))
            .then(|| (sign, names.to_vec()))
    }

    pub fn is_open(&self) -> bool {
        !self.values.is_empty()
    }

    pub fn line(&mut self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let (name, value) =
            line.split_once(self.sign).map_or(("", line), |(name, value)| (name.trim(), value));
        let is_name = |at: usize| self.names.get(at).is_some_and(|known| known == name);
        let is_next = is_name(self.values.len());
        let is_cut_off = !is_next && !self.values.is_empty() && (is_name(0) || is_title(line));
        if is_cut_off {
            self.values.clear();
        }
        // psql ends a line with `+` if the value goes on.
        let goes_on = self.sign == '|' && value.ends_with('+') && !value.ends_with("++");
        let value = value.strip_suffix('+').filter(|_| goes_on).unwrap_or(value).trim();
        if is_next || is_name(0) {
            self.has_begun = true;
            self.values.push(value);
        } else if self.has_begun && !is_title(line) && !is_margin(line) && !is_remark(line) {
            if self.values.is_empty() || !name.is_empty() {
                return Err("this line is not the next field of a record, and is left out".into());
            }
            self.values.extend_last(" ");
            self.values.extend_last(value);
        }
        if self.values.len() == self.names.len() && !goes_on {
            take(&self.values);
            self.values.clear();
        }
        if is_cut_off {
            Err("the record above this line is incomplete, and is left out".into())
        } else {
            Ok(())
        }
    }
}
