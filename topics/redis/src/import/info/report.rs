//! Finds the fields of `INFO`, however a client or a log has printed them.
//!
//! `used_memory:1024`, `"used_memory": 1024` and `used_memory=1024i` are all the same field. So the
//! parser looks for known names among the words of a line, and takes the value that follows. The
//! known names are in the table `fields.tsv`.

use super::{FIELDS, NEARLY_FULL};
use crate::import::words;
use explainer::own_data::{Located, Meaning, Span, Text, offset_in};
use quantity::{Notation, Unit};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// If one of these were silently left out, the answer would mislead.
const ESSENTIAL_NUMBERS: [&str; 4] =
    ["used_memory", "used_memory_rss", "maxmemory", "evicted_keys"];
pub const MOST_FIELDS: usize = 5_000;
const MAX_VALUE_LENGTH: usize = 300;

/// Maps each spelling of a field to its name in the table.
static KINDS: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    Meaning::all_in(FIELDS)
        .flat_map(|meaning| meaning.names().map(move |name| (name, meaning.name())))
        .collect()
});

pub type Number = Located<u64>;

pub struct Field {
    /// Its name in the table, such as `dbN` for `db0`.
    pub kind: &'static str,
    pub name: String,
    pub value: String,
    pub at: Span,
}

impl Field {
    pub fn number(&self) -> Option<Number> {
        // Telegraf ends an integer with “i”, and Python 2 with “L”.
        let integer = self.value.trim_end_matches(['i', 'L']).parse().ok();
        let value = integer.or_else(|| human_bytes(&self.value))?;
        Some(Located { value, at: self.at })
    }

    /// Whether the value should be a number, but cannot be read as one.
    pub fn is_malformed(&self) -> bool {
        let must_be_number = ESSENTIAL_NUMBERS.contains(&self.kind) || self.value.contains(',');
        self.kind == self.name && must_be_number && self.number().is_none()
    }

    /// A number in a value such as `keys=5,expires=0`.
    pub fn subfield(&self, name: &str) -> Option<u64> {
        words(&self.value).skip_while(|word| *word != name).nth(1)?.parse().ok()
    }
}

/// One reply of one server.
pub struct Report(pub Vec<Field>);

impl Report {
    pub fn all(&self, kind: &'static str) -> impl Iterator<Item = &Field> {
        self.0.iter().filter(move |field| field.kind == kind)
    }

    /// The field of this kind. The exact one is preferred to its rounded `_human` twin.
    pub fn get(&self, kind: &'static str) -> Option<&Field> {
        self.all(kind).min_by_key(|field| field.name.ends_with("_human"))
    }

    /// Where a field is in the text, if it has this value.
    pub fn position_if(&self, kind: &'static str, value: &str) -> Option<Span> {
        self.get(kind).filter(|field| field.value == value).map(|field| field.at)
    }

    pub fn number(&self, kind: &'static str) -> Option<Number> {
        self.get(kind)?.number()
    }

    /// The field's number, if it exceeds `bound`.
    pub fn above(&self, kind: &'static str, bound: u64) -> Option<Number> {
        self.number(kind).filter(|number| number.value > bound)
    }

    /// The share of `maxmemory` that is in use.
    pub fn fill(&self) -> Option<f64> {
        let exempt = self.number("mem_not_counted_for_evict").unwrap_or_default().value;
        let used = self.number("used_memory")?.value.saturating_sub(exempt);
        let limit = self.above("maxmemory", 0)?.value;
        Some(used as f64 / limit as f64)
    }

    /// Whether there is no limit, or even the peak stayed well below it.
    pub fn has_always_had_room(&self) -> bool {
        let sizes = self.number("used_memory_peak").zip(self.number("maxmemory"));
        sizes.is_some_and(|(peak, limit)| {
            limit.value == 0 || (peak.value as f64) < NEARLY_FULL * limit.value as f64
        })
    }

    /// The sum of `keys` or `expires` over all databases. `None` without the section Keyspace.
    pub fn keyspace(&self, part: &str) -> Option<u64> {
        self.get("dbN").or(self.get("Keyspace"))?;
        Some(self.all("dbN").filter_map(|db| db.subfield(part)).fold(0, u64::saturating_add))
    }

    pub fn is_replica(&self) -> bool {
        self.get("master_link_status").is_some() || self.position_if("role", "slave").is_some()
    }
}

/// In the table, only the names of sections begin with a capital.
fn is_section(word: &str) -> bool {
    word.starts_with(char::is_uppercase) && KINDS.contains_key(word)
}

/// A “#” begins a comment, or a section of a report that has lost its line breaks.
fn without_comments(line: &str) -> impl Iterator<Item = &str> {
    let mut parts = line.split('#');
    parts.next().into_iter().chain(parts.filter(|part| words(part).next().is_some_and(is_section)))
}

/// Writes a size as the fields that end in `_human` do.
pub fn bytes(size: u64) -> String {
    let units = "KMGTP".chars().zip(1..).map(|(unit, power)| (unit, 1_024u64.pow(power)));
    match units.take_while(|(_, worth)| size >= *worth).last() {
        Some((unit, worth)) => format!("{:.2}{unit}", size as f64 / worth as f64),
        None => format!("{size}B"),
    }
}

/// Reads a size such as 1.50G, in which each unit is 1,024 of the one before.
fn human_bytes(text: &str) -> Option<u64> {
    let units = [
        ("B", Unit::BYTE),
        ("K", Unit::KIBIBYTE),
        ("M MB", Unit::MEBIBYTE),
        ("G GB", Unit::GIBIBYTE),
        ("T", Unit::TEBIBYTE),
    ];
    let text = text.to_ascii_uppercase();
    let size =
        Notation::strict(&units).parse(&text).ok().filter(|size| size.number.value >= 0.0)?;
    Some(size.unit?.convert(size.number.value, Unit::BYTE)? as u64)
}

/// The table's name for a field of which there is one for each database, replica, command or error.
fn family(word: &str) -> Option<&'static str> {
    let (stem, _) = word.split_once(|c: char| c == '_' || c.is_ascii_digit())?;
    match stem {
        "cmdstat" => Some("cmdstat"),
        "errorstat" => Some("errorstat"),
        "db" if !word.contains('_') => Some("dbN"),
        "slave" if !word.contains('_') => Some("slaveN"),
        "master" if !word.contains('_') => Some("masterN"),
        _ => None,
    }
}

/// The value in what follows a name. `None` if a sentence only mentions the field.
fn value_after<'a>(name: &str, rest: &'a str) -> Option<&'a str> {
    let rest = &rest[..rest.floor_char_boundary(MAX_VALUE_LENGTH)];
    let word = words(rest).next()?;
    let next = words(rest).nth(1);
    let (gap, value) = rest.split_at(offset_in(rest, word)?);

    // Values such as `keys=5,expires=0` and `1,024` consist of several words.
    let has_thousands = next.is_some_and(|group| group.len() == 3 && group.parse::<u32>().is_ok());
    if family(name).is_some() || has_thousands {
        let terminator = if gap.contains('{') { '}' } else { ' ' };
        let compound = value.split(terminator).next()?;
        return compound.contains([',', '=']).then_some(compound);
    }

    let is_assigned = gap.contains([':', '=']);
    let ends_line = next.is_none() && name.contains('_');
    let is_number = word.parse::<u64>().is_ok();
    (is_assigned || ends_line || is_number).then_some(word)
}

/// The name at the start of a text. Since Redis 7, it can have two parts, as in
/// `cmdstat_config|get`.
fn with_subcommand(text: &str) -> &str {
    text.split(|c: char| !c.is_alphanumeric() && !"_|-.".contains(c)).next().unwrap_or(text)
}

/// Reads the field or section heading that begins with `name`, which is a word within `line`.
fn read_field(text: &Text, line: &str, name: &str) -> Option<Field> {
    let start = offset_in(line, name)?;
    let is_heading = is_section(name);
    let kind = family(name).or_else(|| KINDS.get(name.trim_end_matches("_human")).copied())?;
    let name = if kind == "cmdstat" { with_subcommand(&line[start..]) } else { name };
    let value = if is_heading { name } else { value_after(name, &line[start + name.len()..])? };

    if is_heading {
        let begins_line = line[..start].trim_end().is_empty();
        // Valkey’s section “Cluster Info” follows “Cluster” within one report.
        if !begins_line || line[start..].starts_with("Cluster Info") {
            return None;
        }
    }

    let end = offset_in(line, value)? + value.len();
    text.mark(&line[start..end], kind);
    Some(Field { kind, name: name.into(), value: value.into(), at: text.span(value) })
}

/// All known fields of a text. It stops after `MOST_FIELDS + 1`, so the caller sees the excess.
pub fn fields(text: &Text) -> Vec<Field> {
    // A log may have escaped the line breaks. A line with `grep` is the reader's shell command.
    let lines = text
        .as_str()
        .split(['\n', '\r'])
        .flat_map(|line| line.split("\\n"))
        .flat_map(without_comments)
        .filter(|line| !line.contains("grep "));

    let mut fields = Vec::new();
    // Valkey lists each scripting engine, such as `engine_0`, with a `used_memory` of its own.
    let mut is_in_engine = false;
    for line in lines {
        for word in words(line) {
            if word.strip_prefix("engine_").is_some_and(|index| index.parse::<u8>().is_ok()) {
                is_in_engine = true;
            }
            if is_in_engine && word == "used_memory" {
                is_in_engine = false;
                continue;
            }
            fields.extend(read_field(text, line, word));
            if fields.len() > MOST_FIELDS {
                return fields;
            }
        }
    }
    fields
}

/// Splits the fields into reports. A field that comes again begins the next report, together with
/// the heading of its section.
pub fn reports(fields: Vec<Field>) -> Vec<Report> {
    let mut reports = Vec::new();
    let mut current = Vec::<Field>::new();
    for field in fields {
        if let Some(earlier) = current.iter().position(|seen| seen.name == field.name) {
            let last_heading = current.iter().rposition(|seen| is_section(seen.kind));
            let end = match last_heading {
                Some(heading) if heading > earlier && !is_section(field.kind) => heading,
                _ => current.len(),
            };
            reports.push(Report(current.drain(..end).collect()));
        }
        current.push(field);
    }
    reports.push(Report(current));
    reports
}
