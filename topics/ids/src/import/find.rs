//! Recognises ids in pasted text, and guesses which field of a table or of JSON has them. An id may
//! be bare (`1541815603606036480`), wrapped (`ObjectId('69b0…')`, `user_01KT…`) or the end of a
//! URL.
//!
//! A *long* id is one that is too large to be a counter: a Snowflake id, UUID, ULID or ObjectId.

use crate::model::Id;
use crate::pasted::LEAST_SNOWFLAKE;
use explainer::Fit;
use parsers::cells::bare_key;
use parsers::records::{Field, Guess, Sample, names};

/// Names of a record's own id, the surest last. `id_str` is the text of a number that a program may
/// have rounded.
const PRIMARY_ID_NAMES: [&str; 3] = ["id", "_id", "id_str"];

/// Reads an id as programs print it: `ObjectId('…')`, `0x…`, or after a type, as in `user_…`.
fn read_wrapped_id(text: &str) -> Option<Id> {
    let is_name = |name: &str| {
        name.chars().all(|letter| letter.is_ascii_alphabetic() || " .:_".contains(letter))
    };
    if let Some((name, argument)) = text.strip_suffix(')').and_then(|call| call.split_once('(')) {
        if name.is_empty() || !is_name(name) {
            return None;
        }
        return Id::parse(argument.trim_matches(['"', '\''])).ok();
    }
    let typed = text.rsplit_once('_').filter(|(name, _)| is_name(name)).map(|(_, id)| id);
    let bare = typed.or(text.strip_prefix("0x")).or(text.strip_prefix("\\x"))?;
    Id::parse(bare).ok().filter(|id| !matches!(id, Id::Number(_)))
}

/// Reads an id that may be in quotes, followed by a separator, or at the end of a URL.
pub fn read(text: &str) -> Result<Id, &'static str> {
    let text = bare_key(text).trim();
    let text = text.strip_suffix([',', ';']).unwrap_or(text);
    if !text.starts_with("https://") && !text.starts_with("http://") {
        return Id::parse(text.strip_prefix('\'').unwrap_or(text))
            .or_else(|why| read_wrapped_id(text).ok_or(why));
    }
    let path = text.split(['?', '#']).next().unwrap_or(text).trim_end_matches('/');

    // A number of up to 32 bits at the end of a URL more likely identifies a page or a photo.
    let id = Id::parse(path.rsplit('/').next().unwrap_or(path)).ok();
    id.filter(|id| id.bits() >> 32 > 0).ok_or("this link does not end in a long id")
}

pub fn is_id(text: &str) -> bool {
    read(text).is_ok()
}

fn is_long_id(text: &str) -> bool {
    read(text).is_ok_and(|id| id.bits() >= LEAST_SNOWFLAKE.into())
}

/// The long ids among the values of a line. Short ones are left out, because “1,234” is one number.
pub fn long_ids(line: &str) -> Vec<&str> {
    long_values(line).filter(|value| is_long_id(value)).collect()
}

/// The values of a line that are long ids, or may be damaged ones.
pub fn long_values(line: &str) -> impl Iterator<Item = &str> {
    const MIN_ID_LENGTH: usize = 16;
    let values = line.split([',', ';', '\t', ' ', '|', '(', ')', '[', ']']);
    values.filter(|value| {
        value.len() >= MIN_ID_LENGTH && value.contains(|c: char| c.is_ascii_digit())
    })
}

/// The value in a line such as `_id: ObjectId('…')`.
pub fn labelled_value(line: &str) -> Option<&str> {
    let (name, value) = line.split_once(':')?;
    if name.trim().trim_matches('"') == "_id" { value.split(',').next() } else { None }
}

pub fn has_id_name(name: &str) -> bool {
    names::has_word(name, "id ids uuid guid ulid oid objectid key snowflake")
}

/// Whether most values are ids. `1.5E+18` counts too: it is an id that a spreadsheet has rounded.
pub fn has_ids(field: &Field) -> bool {
    field.is_mostly(|text| is_id(text) || text.contains("E+"))
}

/// Whether most values are long ids, and not times in nanoseconds, which are just as long.
fn has_long_ids(field: &Field) -> bool {
    let is_time = names::TIME.fits(&field.name) && field.is_numeric();
    !is_time && field.is_mostly(|text| is_long_id(text) || text.contains("E+"))
}

/// How surely a field's name means the record's own id (higher is surer), if it does at all.
fn primary_id_rank(field: &Field) -> Option<usize> {
    PRIMARY_ID_NAMES.iter().position(|name| field.name.eq_ignore_ascii_case(name))
}

/// The field that most likely has the ids. A field whose values repeat rather refers to other
/// records.
pub fn likeliest<'a>(sample: &'a Sample) -> Guess<Option<&'a Field>> {
    let is_unique = |field: &Field| field.distinct() == field.filled().count();
    let is_primary =
        |field: &Field| primary_id_rank(field).is_some() && field.filled().next().is_some();
    let has_primary = sample.fields.iter().any(is_primary);

    // The criteria, the most important first. Of equal fields, the first one wins.
    let rank = |field: &&Field| {
        let is_reference = has_primary && !is_primary(field) && !is_unique(field);
        (
            has_long_ids(field) && !is_reference,
            is_primary(field),
            has_ids(field),
            primary_id_rank(field),
            has_id_name(&field.name),
            is_unique(field),
        )
    };

    let candidates: Vec<_> =
        sample.fields.iter().filter(|field| has_ids(field) || is_primary(field)).collect();
    let best = candidates.iter().copied().rev().max_by_key(rank);
    let is_sure = best.is_some_and(|best| {
        let is_long = has_long_ids(best);
        let is_alone =
            candidates.iter().filter(|field| has_long_ids(field) == is_long).count() == 1;
        let is_plausible = is_long || (has_id_name(&best.name) && is_unique(best));
        is_primary(best) || sample.fields.len() == 1 || (!has_primary && is_alone && is_plausible)
    });
    Guess::asking_if(!is_sure, best, "Is this the field with the ids?")
}

/// Whether one object lists ids under their positions, as the reply to MongoDB's `insertMany` does.
pub fn is_numbered(sample: &Sample) -> bool {
    let is_position = |field: &Field| {
        field.name.rsplit('.').next().is_some_and(|last| last.parse::<u32>().is_ok())
    };
    let long: Vec<_> = sample.fields.iter().filter(|field| has_long_ids(field)).collect();
    sample.len() == 1 && long.len() > 1 && long.into_iter().all(is_position)
}

/// How likely it is that a paste is a list of ids.
pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
    let is_majority = |matching: usize| 2 * matching > lines.len();
    let lines_that_are_ids = lines.iter().filter(|line| is_long_id(line)).count();
    if is_majority(lines_that_are_ids) || is_numbered(sample) {
        return Fit::Likely;
    }

    let Some(field) = likeliest(sample).value.filter(|field| has_ids(field)) else {
        let lines_with_ids = lines.iter().filter(|line| !long_ids(line).is_empty()).count();
        return Fit::Possible.only_if(is_majority(lines_with_ids));
    };
    let is_primary = primary_id_rank(field).is_some();
    if has_long_ids(field) {
        return if is_primary || sample.fields.len() <= 2 { Fit::Likely } else { Fit::Possible };
    }

    let is_counter = field.is_counter() && (sample.fields.len() == 1 || has_id_name(&field.name));
    Fit::Possible.only_if((sample.len() > 1 && is_primary) || is_counter)
}
