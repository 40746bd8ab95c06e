//! Finds the records in a JSON text. A reply often wraps them in an *envelope*: in
//! `{"took": 2, "hits": {"hits": […]}}`, they are at the path `.hits.hits[]`.
//!
//! The whole documents, and each array in them, are a [`Candidate`]. Candidates that are only
//! envelopes around others are dropped, and the most record-like of the rest wins. `json` explains
//! the notation of paths.

use super::json::{COLUMNS, ELEMENT, Json, MEMBER, Members};
use super::{moment, names};

/// This many records of each array are examined.
const EXAMINED_RECORDS: usize = 20;
const EXAMINED_MEMBERS: usize = 200;
/// Words in the names of arrays that hold what was asked for.
const RESULT_WORDS: &str = "hits docs documents data items results result records rows elements \
                            edges nodes features value values entries events requests spans \
                            datapoints points content objects matches batch list logs";
/// Words in the names of other arrays of a reply.
const METADATA_WORDS: &str =
    "errors warnings columns fields meta links included facet facets cause failures headers";
/// Words in the names of an envelope's own members.
const ENVELOPE_WORDS: &str = "took timed shards total count page pages pagination next previous \
                              cursor offset limit more status success ok max scroll meta links \
                              hits query params index processing exhaustive header found start \
                              kind object token";

/// How the documents are distributed over the lines.
#[derive(Clone, Copy, PartialEq)]
pub enum Documents {
    OnePerLine,
    AcrossLines,
}

/// What is found if the records are assumed to be at one path.
#[derive(Default)]
struct Candidate {
    /// Empty for the whole documents.
    path: String,
    record_count: usize,
    /// The paths of the members of the first records, each once.
    member_names: Vec<String>,
    /// Whether the records have a time, a key or a delay.
    has_useful_field: bool,
    /// The paths of the arrays in the examined text.
    arrays: Vec<String>,
}

impl Candidate {
    fn examine(path: &str, lines: &[&str], documents: Documents) -> Candidate {
        let mut json = Json::new(path);
        let mut candidate = Candidate { path: path.into(), ..Candidate::default() };
        for line in lines {
            if documents == Documents::OnePerLine {
                json.reset();
            }
            json.read(line, &mut |record| candidate.add(record));
            // The whole documents are read to the end, so that all their arrays are found.
            if !path.is_empty() && candidate.record_count > EXAMINED_RECORDS {
                break;
            }
        }
        json.finish(&mut |record| candidate.add(record));
        Candidate { arrays: json.arrays, ..candidate }
    }

    fn add(&mut self, record: &Members) {
        self.record_count += 1;
        if self.record_count > EXAMINED_RECORDS {
            return;
        }
        for (name, value) in record.iter().take(EXAMINED_MEMBERS) {
            if !self.member_names.iter().any(|seen| seen == name) {
                self.member_names.push(name.into());
                self.has_useful_field |= is_useful_field(name, value);
            }
        }
    }

    fn is_whole_documents(&self) -> bool {
        self.path.is_empty()
    }

    /// Whether the last key of the path has one of these words.
    fn is_named(&self, words: &str) -> bool {
        names::has_word(self.path.rsplit('.').next().unwrap_or_default(), words)
    }

    /// Whether the elements are numbers or strings. The parser names those after their array.
    fn has_scalars(&self) -> bool {
        let array_name = self.path.trim_end_matches(ELEMENT).trim_start_matches('.');
        self.member_names == [array_name]
    }

    /// If nearly all of a single document is an object that holds records by their ids, as in
    /// `{"visits": {"a1": {"user": …}, "b2": {"user": …}}}`, returns their path.
    fn path_of_records_by_id(&self) -> Option<String> {
        const MOST_DEPTH: usize = 3;
        if self.record_count != 1 {
            return None;
        }

        // Such an object would enclose the member in the middle, so try the objects around that.
        let middle = self.member_names.get(self.member_names.len() / 2)?;
        let nested_prefixes = middle.match_indices('.').map(|(dot, _)| &middle[..=dot]);
        let mut prefixes = std::iter::once("").chain(nested_prefixes).take(MOST_DEPTH);
        let prefix = prefixes.find(|prefix| self.has_records_by_id_after(prefix))?;

        let object_path = format!(".{prefix}");
        Some(format!("{}{MEMBER}", object_path.trim_end_matches('.')))
    }

    /// Whether most member names are `prefix`, an id, a dot and a field, and each id has the same
    /// first field.
    fn has_records_by_id_after(&self, prefix: &str) -> bool {
        const FEWEST_RECORDS: usize = 3;
        let ids_and_fields: Vec<(&str, &str)> = self
            .member_names
            .iter()
            .filter_map(|name| name.strip_prefix(prefix)?.split_once('.'))
            .collect();
        let are_over_two_thirds = ids_and_fields.len() * 3 > self.member_names.len() * 2;

        let mut records = ids_and_fields;
        records.dedup_by_key(|(id, _)| *id);
        let Some(&(_, first_field)) = records.first() else { return false };
        are_over_two_thirds
            && records.len() >= FEWEST_RECORDS
            && first_field.contains(char::is_alphabetic)
            && records.iter().all(|(_, field)| *field == first_field)
    }

    /// If this is an object with an array for each column, or one of those arrays, returns the path
    /// of the rows.
    fn path_of_columns(&self, examine: impl Fn(&str) -> Candidate) -> Option<String> {
        let is_list_of_records =
            self.is_named(RESULT_WORDS) && self.record_count > 1 && !self.has_scalars();
        if !is_list_of_records
            && let Some((parent, _)) = self.path.rsplit_once('.')
            && let Some(path) = path_of_columns_in(parent, &examine)
        {
            return Some(path);
        }
        path_of_columns_in(&self.path, &examine)
    }

    fn encloses(&self, inner: &Candidate) -> bool {
        inner.path.len() > self.path.len() && inner.path.starts_with(&self.path)
    }

    /// Whether these are no records, but envelopes around the records of `inner`.
    fn is_envelope_of(&self, inner: &Candidate) -> bool {
        // Elasticsearch's `_source` is the content of a record.
        if !self.encloses(inner) || inner.path.contains("._source.") {
            return false;
        }
        if self.record_count == 0 {
            return inner.record_count > 0;
        }
        if self.is_whole_documents() && inner.path == ELEMENT {
            return true;
        }

        let is_named_as_result = inner.is_named(RESULT_WORDS) && !inner.path.ends_with("[][]");
        let has_several_records = inner.record_count > 1 && !inner.has_scalars();
        match self.record_count {
            1 if self.is_whole_documents() => is_named_as_result || has_several_records,
            1 => is_named_as_result && has_several_records,
            // These may be pages of a reply, or records that have a list each.
            _ => {
                let is_inner_more_useful = inner.has_useful_field && !self.has_useful_field;
                is_named_as_result
                    && has_several_records
                    && (is_inner_more_useful || self.has_mostly_envelope_members())
            }
        }
    }

    /// Whether at least three quarters of the members have names such as `page` or `total`.
    fn has_mostly_envelope_members(&self) -> bool {
        let typical = self.member_names.iter().filter(|name| names::has_word(name, ENVELOPE_WORDS));
        typical.count() * 4 >= self.member_names.len() * 3
    }
}

/// Whether a member is a time, a key or a delay.
fn is_useful_field(name: &str, value: &str) -> bool {
    [names::TIME, names::KEY, names::DELAY].iter().any(|meaning| meaning.fits_well(name))
        || moment::read(value).is_some()
        || sim::decimal::parse(value).and_then(moment::unix_us).is_some()
}

/// The path of the rows, if the arrays of the object at `path` are the columns of a table.
fn path_of_columns_in(path: &str, examine: impl Fn(&str) -> Candidate) -> Option<String> {
    /// Beside other members, shorter arrays may be equally long by chance, such as tags and
    /// authors.
    const FEWEST_ROWS: usize = 5;
    let rows = examine(&format!("{path}{COLUMNS}"));
    if rows.member_names.len() <= 1 {
        return None;
    }
    let has_column = |words| rows.member_names.iter().any(|name| names::has_word(name, words));

    let objects = examine(path);
    let is_array = |name: &String| objects.arrays.contains(&format!("{path}.{name}{ELEMENT}"));
    let is_table = objects.record_count <= 1
        && (rows.record_count >= FEWEST_ROWS || objects.member_names.iter().all(is_array));
    let is_time_series = has_column("timestamps");
    // In `{"columns": […], "types": […]}`, the arrays describe a table that is elsewhere.
    let is_schema = has_column("columns fields headers");
    let has_more_rows_than_objects = rows.record_count > objects.record_count.max(1);

    let are_columns = has_more_rows_than_objects && !is_schema && (is_table || is_time_series);
    are_columns.then_some(rows.path)
}

/// Says why a text has no records, if it is one JSON document that reports an error or lists whole
/// columns.
pub fn refusal(lines: &[&str]) -> Option<&'static str> {
    const ONLY_AN_ERROR: &str = "This reply reports an error, and has no data: paste the reply to \
                                 a request that succeeded.";
    const BY_COLUMN: &str = "This JSON lists columns, not rows: in pandas, export it with \
                             to_csv() or orient=\"records\".";
    const ERROR_REPLY_WORDS: &str = "error errors status code message header success ok";
    if !lines.first()?.starts_with('{') {
        return None;
    }
    let Candidate { record_count, member_names, arrays, .. } =
        Candidate::examine("", lines, Documents::AcrossLines);
    if record_count > 1 {
        return None;
    }

    let paths = || member_names.iter().chain(&arrays);
    let has_error = paths().any(|path| names::has_word(path, "error errors"));
    if has_error && paths().all(|path| names::has_word(path, ERROR_REPLY_WORDS)) {
        return Some(ONLY_AN_ERROR);
    }

    // By default, pandas writes `{"user": {"0": "a", "1": "b"}}`.
    let is_numbered_cell =
        |name: &String| name.split_once('.').is_some_and(|(_, row)| row.parse::<u64>().is_ok());
    let is_by_column =
        member_names.len() > 1 && arrays.is_empty() && member_names.iter().all(is_numbered_cell);
    is_by_column.then_some(BY_COLUMN)
}

/// How much a candidate looks like the records. Earlier fields outweigh later ones.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    is_outside_other_records: bool,
    is_not_metadata: bool,
    has_records: bool,
    is_named_as_result: bool,
    has_useful_field: bool,
    is_array: bool,
    member_count: usize,
}

impl Score {
    fn of(candidate: &Candidate, all: &[&Candidate]) -> Score {
        let is_within_records =
            all.iter().any(|outer| outer.record_count > 1 && outer.encloses(candidate));
        Score {
            is_outside_other_records: !is_within_records,
            is_not_metadata: !candidate.is_named(METADATA_WORDS),
            has_records: candidate.record_count > 0,
            is_named_as_result: candidate.is_named(RESULT_WORDS) && !candidate.has_scalars(),
            has_useful_field: candidate.has_useful_field,
            is_array: !candidate.is_whole_documents(),
            member_count: candidate.member_names.len(),
        }
    }
}

/// The path of the records in the first lines of a JSON text.
pub fn records_path(lines: &[&str], documents: Documents) -> String {
    let examine = |path: &str| Candidate::examine(path, lines, documents);
    let whole = examine("");
    let arrays: Vec<Candidate> = whole.arrays.iter().map(|path| examine(path)).collect();

    let has_result_array =
        arrays.iter().any(|array| array.is_named(RESULT_WORDS) && array.record_count > 1);
    if !has_result_array && let Some(path) = whole.path_of_records_by_id() {
        return path;
    }

    let mut candidates: Vec<&Candidate> = std::iter::once(&whole).chain(&arrays).collect();
    candidates.retain(|outer| !arrays.iter().any(|inner| outer.is_envelope_of(inner)));
    // The order is reversed, so that the first of equal candidates wins.
    let best = candidates.iter().rev().max_by_key(|candidate| Score::of(candidate, &candidates));
    let Some(best) = best else { return String::new() };
    best.path_of_columns(examine).unwrap_or_else(|| best.path.clone())
}
