//! Collects pasted ids. [`read`] looks at the first lines to decide where in a line the ids are (a
//! [`Source`]). [`IdReader`] then takes the paste line by line, and finally judges the ids and
//! chooses the settings that decode them.

use super::find::{self, has_id_name, is_id, long_ids};
use super::rules::{Ids, RULES};
use crate::model::{Id, Layout, uuid};
use crate::pasted::{Pasted, kind};
use crate::settings::{Epoch, Scheme, Setting, Settings};
use explainer::SettingsSchema;
use explainer::own_data::{Finding, Imported, Line, Reading, Rows, Span, Text, judge};
use explainer::settings::Choice;
use explainer::words::count;
use parsers::records::{self, Field, Format, Guess, Picker, Place, Records, Sample, names};

const MOST_IDS: usize = 100_000;
const NO_IDS: &str = "No ids were found: paste numbers in plain digits, UUIDs, ULIDs or \
                      ObjectIds, one per line or in a column.";
const NO_FIELD: &str = "No field is chosen: choose the one with the ids.";
/// The services that a Snowflake id can come from: the name in the menu, the epoch, and the fields.
/// The first entry stands for an unknown origin.
const ORIGINS: [(&str, Epoch, Layout); 5] = [
    ("not known", Epoch::Unknown, Layout::DISCORD),
    ("Twitter", Epoch::Twitter, Layout::TWITTER),
    ("Discord", Epoch::Discord, Layout::DISCORD),
    ("Instagram", Epoch::Instagram, Layout::INSTAGRAM),
    ("Unix", Epoch::Unix, Layout::DISCORD),
];

/// The index in `ORIGINS` of the site to which a line links, or 0.
fn linked_origin(line: &str) -> usize {
    let sites = [
        ("://x.com/", Epoch::Twitter),
        ("://twitter.com/", Epoch::Twitter),
        ("://discord.com/", Epoch::Discord),
    ];
    let epoch = sites.into_iter().find(|(site, _)| line.contains(site)).map(|(_, epoch)| epoch);
    ORIGINS.iter().position(|(_, origin_epoch, _)| Some(*origin_epoch) == epoch).unwrap_or(0)
}

/// The index in `ORIGINS` of the site to which all lines link, or 0.
fn common_origin(lines: &[&str]) -> usize {
    let Some(first) = lines.first() else { return 0 };
    let origin = linked_origin(first);
    if lines.iter().all(|line| linked_origin(line) == origin) { origin } else { 0 }
}

/// The kind of id that the settings show. Only Snowflake has fields to set.
fn scheme_of(pasted: &Pasted) -> Scheme {
    if pasted.has_snowflakes() {
        return Scheme::Snowflake;
    }
    match pasted.ids.first() {
        Some(Id::Number(_)) => Scheme::Increment,
        Some(Id::Ulid(_)) => Scheme::Ulid,
        Some(Id::Uuid(bits)) if uuid::version(*bits) == Some(4) => Scheme::Uuid4,
        Some(Id::Uuid(bits)) if uuid::version(*bits) == Some(7) => Scheme::Uuid7,
        _ => Scheme::Snowflake,
    }
}

enum Source {
    /// Each line is an id.
    List,
    /// Each long id counts, wherever it is in its line.
    Anywhere,
    /// Each field of a document has a line, and only the lines of `_id` count.
    Labelled,
    /// The ids are in one field of a table, a log or JSON.
    Field(Box<Records>, Place),
}

struct IdReader {
    source: Source,
    picker: Picker,
    /// An index into `ORIGINS`.
    origin: usize,
    ids: Vec<(Id, Span)>,
    /// Why the rest of the input is not read.
    stop: Option<Stop>,
    /// Whether no value was read yet. The first may be the name of the only column.
    is_at_start: bool,
    /// The label of a field with times, which may have another order than the list.
    time_field: Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
enum Stop {
    Limit,
    /// A heading such as `Sorted:` begins the same ids again, which are no duplicates.
    SortedCopy,
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let lines = &records::first_lines(text)?[..];
    let mut sample = Sample::of(lines);
    if sample.layout.format == Format::Log && lines.first().is_some_and(|line| is_header(line)) {
        sample = Sample::with_header(lines).unwrap_or(sample);
    }

    let format = &sample.layout.format;
    let mut picker = Picker::new(&sample, text);
    let lines_that_are_ids = lines.iter().filter(|line| is_id(line)).count();
    let has_header = !format.header().is_empty() && !lines.first().is_some_and(|line| is_id(line));
    let guess = find::likeliest(&sample);
    let is_bare = !has_header && !format.is_json();
    let is_one_line = is_bare && matches!(lines, [line] if long_ids(line).len() > 1);
    let is_list = is_bare && (is_one_line || 2 * lines_that_are_ids >= lines.len());
    let origin = if is_list { common_origin(lines) } else { 0 };

    let is_structured = format.is_json() || format.is_printed();
    let source = if is_one_line || find::is_numbered(&sample) {
        Source::Anywhere
    } else if !is_structured && lines.iter().any(|line| find::labelled_value(line).is_some()) {
        Source::Labelled
    } else if guess.value.is_none() && is_structured {
        return Err(NO_IDS.into());
    } else if is_list || guess.value.is_none() {
        Source::List
    } else {
        let chosen = picker.field("id", &sample, guess).ok_or(NO_FIELD)?;
        let has_no_ids = !chosen.filled().any(is_id) && !find::has_ids(chosen);
        if has_no_ids && let Some(Err(why)) = chosen.filled().next().map(find::read) {
            return Err(format!("The ids in {} are not read: {why}.", chosen.label));
        }
        let roles = vec![(common_field(chosen, text), chosen.place.clone())];
        Source::Field(Box::new(Records::new(&sample.layout, roles)), chosen.place.clone())
    };

    let is_other =
        |field: &Field| matches!(&source, Source::Field(_, place) if *place != field.place);
    let time_field = sample.best(&names::TIME, is_other).map(|field| field.label.clone());
    let reader = IdReader {
        source,
        picker,
        origin,
        ids: Vec::new(),
        stop: None,
        is_at_start: true,
        time_field,
    };
    Ok(Reading::Rows(Box::new(reader)))
}

fn is_header(text: &str) -> bool {
    !text.contains(|letter: char| letter.is_ascii_digit()) && has_id_name(text)
}

/// The name of an id's format in `fields.tsv`, which explains it to the reader.
fn field_of(id: Id, text: &Text) -> &'static str {
    let name = if Pasted::is_snowflake(id) { "long number".into() } else { kind(id) };
    text.field(&name).map_or("id", |field| field.name())
}

/// A column is explained by the format of its ids, if they all have one format.
fn common_field(column: &Field, text: &Text) -> &'static str {
    let mut fields = column.filled().flat_map(find::read).map(|id| field_of(id, text));
    fields.next().filter(|first| fields.all(|field| field == *first)).unwrap_or("id")
}

impl IdReader {
    /// Why some ids of the paste may not have been read. `None` if all were.
    fn gap(&self, text: &Text) -> Option<String> {
        let rejected = text.rejected().lines.len() as u64 + text.rejected().more;
        if self.stop == Some(Stop::Limit) {
            Some(format!("Only the first {} were read", count(MOST_IDS, "id")))
        } else if matches!(&self.source, Source::Field(records, _) if records.is_cut_off()) {
            Some("The text is cut off".into())
        } else if rejected > 0 {
            Some(format!("{} could not be read", count(rejected, "line")))
        } else {
            None
        }
    }

    /// The settings that decode the ids. For Snowflake ids, it asks the reader for their origin.
    fn settings(&mut self) -> Settings {
        if self.ids.iter().any(|(id, _)| Pasted::is_snowflake(*id)) {
            let options = ORIGINS.iter().map(|&(name, ..)| name.into()).collect();
            let guess = Guess::asking_if(true, self.origin, "Whose epoch do these numbers have?");
            self.origin = self.picker.option("epoch", options, guess);
        }
        let (_, epoch, layout) = ORIGINS.get(self.origin).copied().unwrap_or(ORIGINS[0]);
        let width = layout.width();
        let machine_bits = layout.machine_bits();
        let sequence_bits = layout.sequence_bits();
        Settings { epoch, width, machine_bits, sequence_bits, ..Settings::new() }
    }
}

impl Rows for IdReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let text = line.text.trim();
        let is_heading = text.ends_with(':') && long_ids(text).is_empty();
        if is_heading && matches!(self.source, Source::List) {
            let is_copy = !self.ids.is_empty() && names::has_word(text, "sorted sorting expected");
            self.stop = is_copy.then_some(Stop::SortedCopy);
            return Ok(());
        }

        let mut push = |value: &str, at: Span| {
            if std::mem::take(&mut self.is_at_start) && is_header(value) {
                line.paste.mark_heading(at, "id");
            } else if self.ids.len() == MOST_IDS {
                self.stop = Some(Stop::Limit);
            } else {
                let id = find::read(value)?;
                self.ids.push((id, line.paste.mark_at(at, field_of(id, line.paste))));
            }
            Ok(())
        };

        let mut push_slice = |value: &str| push(value, line.span(value.trim()));
        match &mut self.source {
            Source::Anywhere => {
                // Every value is read, even after an error. The first error is returned.
                find::long_values(text).map(push_slice).reduce(Result::and).unwrap_or(Ok(()))
            }
            Source::Labelled => find::labelled_value(text).map_or(Ok(()), push_slice),
            Source::List if text.is_empty() || records::is_decoration(text) => Ok(()),
            Source::List => match long_ids(text)[..] {
                [] => push_slice(text),
                [id] => push_slice(id),
                _ => Err("this line has several ids; paste only the column that you mean".into()),
            },
            Source::Field(records, place) => records.line(line, &mut |row| {
                row.unless_total()?;
                let at = row.span(place);
                let value = row.find(place).filter(|text| !records::is_missing(text));
                push(value.ok_or("the id is missing")?, at)?;
                row.further(place).try_for_each(|value| push(value, at))
            }),
        }
    }

    fn has_stopped(&self) -> bool {
        self.stop.is_some()
    }

    fn finish(mut self: Box<Self>, text: &Text) -> Result<Imported, String> {
        if self.ids.is_empty() {
            return Err(NO_IDS.into());
        }
        let settings = self.settings();
        let gap = self.gap(text);
        let (all, cells) = self.ids.into_iter().unzip();
        let ids =
            Ids { pasted: Pasted::new(all), cells, settings, gap, time_field: self.time_field };
        let mut findings = judge(&ids, RULES);
        if self.stop == Some(Stop::SortedCopy) {
            findings.push(Finding::note("The second, sorted list was not read."));
        }

        // A text that is cut off has a finding already.
        if let Source::Field(records, _) = &self.source
            && !records.is_cut_off()
        {
            findings.extend(records.shortfall());
        }
        let Ids {
            pasted,
            settings: Settings { epoch, width, machine_bits, sequence_bits, .. },
            ..
        } = ids;
        let mut settings = vec![(Setting::Scheme.key(), scheme_of(&pasted).word().to_string())];
        if pasted.has_snowflakes() {
            let fields = [
                (Setting::Width, width),
                (Setting::MachineBits, machine_bits),
                (Setting::SequenceBits, sequence_bits),
            ];
            settings.extend(fields.map(|(setting, bits)| (setting.key(), bits.to_string())));
            settings.push((Setting::Epoch.key(), epoch.word().into()));
        }
        Ok(Imported::new("Your ids", pasted.kinds(), findings).playing(pasted, settings))
    }
}
