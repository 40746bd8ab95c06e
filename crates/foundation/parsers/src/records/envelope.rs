//! Finds the records of a JSON text, which a reply may wrap in an envelope:
//! `{"took": 2, "hits": {"hits": […]}}`.

use super::json::{COLUMNS, ELEMENT, Json, MEMBER, Members};
use super::{moment, names};

/// This many records of each array are examined.
const EXAMINED_RECORDS: usize = 20;
const EXAMINED_MEMBERS: usize = 200;
/// Words in the names of arrays that hold what was asked for.
const LISTS: &str = "hits docs documents data items results result records rows elements edges \
                     nodes features value values entries events requests spans datapoints points \
                     content objects matches batch list logs";
/// Words in the names of arrays that stand beside it.
const ASIDES: &str =
    "errors warnings columns fields meta links included facet facets cause failures headers";
/// Words in the names of an envelope's own members.
const ABOUT_THE_REPLY: &str = "took timed shards total count page pages pagination next previous \
                               cursor offset limit more status success ok max scroll meta links \
                               hits query params index processing exhaustive header found start \
                               kind object token";

/// The whole documents, or the elements of one array.
#[derive(Default)]
struct Candidate {
    path: String,
    count: usize,
    names: Vec<String>,
    /// Whether the records have a time, a key or a delay.
    is_promising: bool,
    arrays: Vec<String>,
}

impl Candidate {
    fn of(path: &str, lines: &[&str], is_line_a_document: bool) -> Candidate {
        let mut json = Json::new(path);
        let mut found = Candidate { path: path.into(), ..Candidate::default() };
        for line in lines {
            if is_line_a_document {
                json.reset();
            }
            json.read(line, &mut |members| found.add(members));
            if !path.is_empty() && found.count > EXAMINED_RECORDS {
                break;
            }
        }
        json.finish(&mut |members| found.add(members));
        Candidate { arrays: json.arrays, ..found }
    }

    fn add(&mut self, members: &Members) {
        self.count += 1;
        for (name, value) in members.paths.iter().zip(members.values.iter()).take(EXAMINED_MEMBERS)
        {
            if self.count <= EXAMINED_RECORDS && !self.names.iter().any(|known| known == name) {
                self.names.push(name.into());
                self.is_promising |=
                    [names::TIME, names::KEY, names::DELAY].iter().any(|it| it.fits_well(name))
                        || moment::read(value).is_some()
                        || sim::decimal::parse(value).and_then(moment::unix_us).is_some();
            }
        }
    }

    fn is_named(&self, words: &str) -> bool {
        names::has_word(self.path.rsplit('.').next().unwrap_or_default(), words)
    }

    /// Scalars are named after their array.
    fn has_scalars(&self) -> bool {
        matches!(&self.names[..], [name] if self.path.trim_end_matches(ELEMENT).trim_start_matches('.') == name)
    }

    /// The path of the records, if nearly all of one document is an object that holds them by their
    /// ids.
    fn by_ids(&self) -> Option<String> {
        const FEWEST: usize = 3;
        const DEEPEST: usize = 3;
        let middle = self.names.get(self.names.len() / 2).filter(|_| self.count == 1)?;
        let outers =
            std::iter::once("").chain(middle.match_indices('.').map(|(at, _)| &middle[..=at]));
        let outer = outers.take(DEEPEST).find(|outer| {
            let inner: Vec<_> = self
                .names
                .iter()
                .filter_map(|name| name.strip_prefix(outer)?.split_once('.'))
                .collect();
            let records: Vec<_> =
                inner.chunk_by(|one, next| one.0 == next.0).map(|members| members[0]).collect();
            let is_alike = |(_, first): &(&str, &str)| {
                *first == records[0].1 && first.contains(char::is_alphabetic)
            };
            records.len() >= FEWEST
                && inner.len() * 3 > self.names.len() * 2
                && records.iter().all(is_alike)
        })?;
        Some(format!(".{outer}").trim_end_matches('.').to_string() + MEMBER)
    }

    /// The path of the rows, if this is an object with an array for each column, or one of its
    /// arrays.
    fn as_columns(&self, examine: impl Fn(&str) -> Candidate) -> Option<String> {
        /// Beside other members, shorter arrays may be equally long by chance, such as tags and
        /// authors.
        const FEWEST_ROWS: usize = 5;
        let is_list = self.is_named(LISTS) && self.count > 1 && !self.has_scalars();
        let outer = self.path.rsplit_once('.').map(|it| it.0).filter(|_| !is_list);
        outer.into_iter().chain([self.path.as_str()]).find_map(|path| {
            let rows =
                Some(examine(&format!("{path}{COLUMNS}"))).filter(|rows| rows.names.len() > 1)?;
            let objects = examine(path);
            let has_column = |words| rows.names.iter().any(|name| names::has_word(name, words));
            let is_array =
                |name: &String| objects.arrays.contains(&format!("{path}.{name}{ELEMENT}"));
            let is_table = objects.count <= 1
                && (rows.count >= FEWEST_ROWS || objects.names.iter().all(is_array));
            let are_rows =
                rows.count > objects.count.max(1) && !has_column("columns fields headers");
            (are_rows && (is_table || has_column("timestamps"))).then_some(rows.path)
        })
    }

    fn contains(&self, inner: &Candidate) -> bool {
        inner.path.len() > self.path.len() && inner.path.starts_with(&self.path)
    }

    /// Whether these are no records, but envelopes around those of `inner`.
    fn wraps(&self, inner: &Candidate) -> bool {
        if !self.contains(inner) || inner.path.contains("._source.") {
            return false;
        }
        let is_list = inner.is_named(LISTS) && !inner.path.ends_with("[][]");
        let are_many = inner.count > 1 && !inner.has_scalars();
        let is_reply = || {
            let known =
                self.names.iter().filter(|name| names::has_word(name, ABOUT_THE_REPLY)).count();
            known * 4 >= self.names.len() * 3
        };
        match (self.path.is_empty(), self.count) {
            (_, 0) => inner.count > 0,
            (true, _) if inner.path == ELEMENT => true,
            (true, 1) => is_list || are_many,
            (false, 1) => is_list && are_many,
            _ => is_list && are_many && (is_reply() || (inner.is_promising && !self.is_promising)),
        }
    }
}

/// Says why a text has no records, if it is one JSON document that reports an error or lists whole
/// columns.
pub fn refusal(lines: &[&str]) -> Option<&'static str> {
    const ERROR: &str = "This reply reports an error, and has no data: paste the reply to a \
                         request that succeeded.";
    const BY_COLUMN: &str = "This JSON lists columns, not rows: in pandas, export it with \
                             to_csv() or orient=\"records\".";
    const ABOUT_AN_ERROR: &str = "error errors status code message header success ok";
    lines.first().filter(|line| line.starts_with('{'))?;
    let Candidate { count: 0..=1, names, arrays, .. } = Candidate::of("", lines, false) else {
        return None;
    };
    let paths = || names.iter().chain(&arrays);
    if paths().any(|it| names::has_word(it, "error errors"))
        && paths().all(|it| names::has_word(it, ABOUT_AN_ERROR))
    {
        return Some(ERROR);
    }
    let is_cell =
        |name: &String| name.split_once('.').is_some_and(|it| it.1.parse::<u64>().is_ok());
    (names.len() > 1 && arrays.is_empty() && names.iter().all(is_cell)).then_some(BY_COLUMN)
}

/// The path of the records. They are neither envelopes nor parts of other records. Among such
/// arrays the name decides, then whether the elements have a time, a key or a delay, and then how
/// many members they have.
pub fn records_in(lines: &[&str], is_line_a_document: bool) -> String {
    let examine = |path: &str| Candidate::of(path, lines, is_line_a_document);
    let documents = examine("");
    let arrays: Vec<_> = documents.arrays.iter().map(|path| examine(path)).collect();
    let has_list = arrays.iter().any(|it| it.is_named(LISTS) && it.count > 1);
    if let Some(path) = documents.by_ids().filter(|_| !has_list) {
        return path;
    }
    let is_bare = |outer: &&Candidate| !arrays.iter().any(|inner| outer.wraps(inner));
    let bare: Vec<_> = [&documents].into_iter().chain(&arrays).filter(is_bare).collect();
    let score = |it: &&&Candidate| {
        let is_part = bare.iter().any(|outer| outer.count > 1 && outer.contains(it));
        let is_list = it.is_named(LISTS) && !it.has_scalars();
        let is_array = !it.path.is_empty();
        (
            !is_part,
            !it.is_named(ASIDES),
            it.count > 0,
            is_list,
            it.is_promising,
            is_array,
            it.names.len(),
        )
    };
    let Some(best) = bare.iter().rev().max_by_key(score) else { return String::new() };
    best.as_columns(examine).unwrap_or_else(|| best.path.clone())
}
