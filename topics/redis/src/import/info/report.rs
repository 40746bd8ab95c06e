//! Finds the fields of `INFO`, however a client or a log has printed them.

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
const LONGEST_VALUE: usize = 300;

static KINDS: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    Meaning::all_in(FIELDS).flat_map(|it| it.names().map(move |name| (name, it.name()))).collect()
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
        let value = self
            .value
            .trim_end_matches(['i', 'L'])
            .parse()
            .ok()
            .or_else(|| human_bytes(&self.value))?;
        Some(Located { value, at: self.at })
    }

    pub fn is_malformed(&self) -> bool {
        let must_be_number = ESSENTIAL_NUMBERS.contains(&self.kind) || self.value.contains(',');
        self.kind == self.name && must_be_number && self.number().is_none()
    }

    /// A number in a value such as `keys=5,expires=0`.
    pub fn part(&self, name: &str) -> Option<u64> {
        words(&self.value).skip_while(|word| *word != name).nth(1)?.parse().ok()
    }
}

/// One reply of one server.
pub struct Report(pub Vec<Field>);

impl Report {
    pub fn all(&self, kind: &'static str) -> impl Iterator<Item = &Field> {
        self.0.iter().filter(move |field| field.kind == kind)
    }

    pub fn get(&self, kind: &'static str) -> Option<&Field> {
        self.all(kind).min_by_key(|field| field.name.ends_with("_human"))
    }

    /// Where a field stands, if it has this value.
    pub fn says(&self, kind: &'static str, value: &str) -> Option<Span> {
        self.get(kind).filter(|field| field.value == value).map(|field| field.at)
    }

    pub fn number(&self, kind: &'static str) -> Option<Number> {
        self.get(kind)?.number()
    }

    pub fn above(&self, kind: &'static str, bound: u64) -> Option<Number> {
        self.number(kind).filter(|number| number.value > bound)
    }

    /// The share of `maxmemory` that is in use.
    pub fn fill(&self) -> Option<f64> {
        let exempt = self.number("mem_not_counted_for_evict").unwrap_or_default().value;
        Some(
            self.number("used_memory")?.value.saturating_sub(exempt) as f64
                / self.above("maxmemory", 0)?.value as f64,
        )
    }

    pub fn has_always_had_room(&self) -> bool {
        let sizes = self.number("used_memory_peak").zip(self.number("maxmemory"));
        sizes.is_some_and(|(peak, limit)| {
            limit.value == 0 || (peak.value as f64) < NEARLY_FULL * limit.value as f64
        })
    }

    /// The sum of `keys` or `expires` over all databases. `None` without the section Keyspace.
    pub fn keyspace(&self, part: &str) -> Option<u64> {
        self.get("dbN").or(self.get("Keyspace"))?;
        Some(self.all("dbN").filter_map(|db| db.part(part)).fold(0, u64::saturating_add))
    }

    pub fn is_replica(&self) -> bool {
        self.get("master_link_status").is_some() || self.says("role", "slave").is_some()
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
    match word.split_once(|sign: char| sign == '_' || sign.is_ascii_digit())?.0 {
        "cmdstat" => Some("cmdstat"),
        "errorstat" => Some("errorstat"),
        _ if word.contains('_') => None,
        "db" => Some("dbN"),
        "slave" => Some("slaveN"),
        "master" => Some("masterN"),
        _ => None,
    }
}

/// The value in what follows a name. `None` if a sentence only mentions the field.
fn value_after<'a>(name: &str, rest: &'a str) -> Option<&'a str> {
    let rest = &rest[..rest.floor_char_boundary(LONGEST_VALUE)];
    let word = words(rest).next()?;
    let next = words(rest).nth(1);
    let (gap, value) = rest.split_at(offset_in(rest, word)?);
    let has_thousands = next.is_some_and(|group| group.len() == 3 && group.parse::<u32>().is_ok());
    if family(name).is_some() || has_thousands {
        return value
            .split(if gap.contains('{') { '}' } else { ' ' })
            .next()
            .filter(|it| it.contains([',', '=']));
    }
    (gap.contains([':', '='])
        || (next.is_none() && name.contains('_'))
        || word.parse::<u64>().is_ok())
    .then_some(word)
}

/// The name at the start of a text. Since Redis 7, it can have two parts, as in
/// `cmdstat_config|get`.
fn with_subcommand(text: &str) -> &str {
    text.split(|sign: char| !sign.is_alphanumeric() && !"_|-.".contains(sign))
        .next()
        .unwrap_or(text)
}

pub fn fields(text: &Text) -> Vec<Field> {
    let field = |line: &str, name: &str| {
        let start = offset_in(line, name)?;
        let is_section = is_section(name);
        let kind = family(name).or_else(|| KINDS.get(name.trim_end_matches("_human")).copied())?;
        let name = if kind == "cmdstat" { with_subcommand(&line[start..]) } else { name };
        let value = if is_section { name } else { value_after(name, &line[start + name.len()..])? };
        // Valkey’s section “Cluster Info” follows “Cluster” within one report.
        if is_section
            && (!line[..start].trim_end().is_empty() || line[start..].starts_with("Cluster Info"))
        {
            return None;
        }
        text.mark(&line[start..offset_in(line, value)? + value.len()], kind);
        Some(Field { kind, name: name.into(), value: value.into(), at: text.span(value) })
    };
    let lines = text
        .as_str()
        .split(['\n', '\r'])
        .flat_map(|line| line.split("\\n"))
        .flat_map(without_comments);
    let names = lines
        .filter(|line| !line.contains("grep "))
        .flat_map(|line| words(line).map(move |name| (line, name)));
    // Valkey lists each scripting engine, such as `engine_0`, with a `used_memory` of its own.
    let mut is_in_engine = false;
    let names = names.filter(|(_, name)| {
        is_in_engine |=
            name.strip_prefix("engine_").is_some_and(|index| index.parse::<u8>().is_ok());
        *name != "used_memory" || !std::mem::take(&mut is_in_engine)
    });
    names.filter_map(|(line, name)| field(line, name)).take(MOST_FIELDS + 1).collect()
}

/// A field that comes again begins the next report, together with the heading of its section.
pub fn reports(fields: Vec<Field>) -> Vec<Report> {
    let mut reports = Vec::new();
    let mut open = Vec::<Field>::new();
    for field in fields {
        if let Some(earlier) = open.iter().position(|it| it.name == field.name) {
            let is_heading = |it: &Field| is_section(it.kind);
            let heading =
                open.iter().rposition(is_heading).filter(|at| *at > earlier && !is_heading(&field));
            reports.push(Report(open.drain(..heading.unwrap_or(open.len())).collect()));
        }
        open.push(field);
    }
    reports.push(Report(open));
    reports
}
