//! Guesses the shape of pasted documents. `id,body` above `1,Backups run every night` is a table,
//! whose field with the text must be found. `Wait, then retry` is a sentence with a comma, and the
//! whole line is a document.

use explainer::Fit;
use parsers::cells::Separator;
use parsers::records::{Field, Format, Guess, Place, Sample, names};
use std::collections::BTreeSet;

/// Words in the names of fields that usually have a document's text.
const TEXT_NAMES: &str = "text body content contents description message title abstract summary \
                          overview answer question review comment passage sentence headline \
                          subject plot snippet documents";
/// Other usual names of columns, by which a header is recognised.
const OTHER_NAMES: &str = "name id url label category author date";
/// Words in the names of fields that describe a document, or repeat it with the matches marked.
const METADATA: &str = "id url uri link href slug path image email agent index highlight \
                        highlights formatted explanation";
/// How many lines may come before a header.
const MOST_TITLES: usize = 5;
const MOST_WORDS_OF_A_NAME: usize = 3;
const FEWEST_WORDS_OF_A_SENTENCE: usize = 4;

fn is_usual_name(name: &str) -> bool {
    names::has_word(name, TEXT_NAMES) || names::has_word(name, OTHER_NAMES)
}

/// Whether a line is only the name of a column, such as `title`.
pub fn is_title(line: &str) -> bool {
    !line.trim().contains([' ', ',', ';', '\t']) && names::has_word(line, TEXT_NAMES)
}

/// Splits a line at the separator that gives the most cells.
fn cells(line: &str) -> Vec<&str> {
    Separator::SIGNS.iter().map(|sign| sign.split(line)).max_by_key(Vec::len).unwrap_or_default()
}

/// Whether a line may name columns. A sentence has spaces after its commas, and longer parts
/// between them.
fn may_be_header(line: &str) -> bool {
    let cells = cells(line);
    let is_name = |name: &&str| {
        name.split(' ').count() <= MOST_WORDS_OF_A_NAME
            && !name.starts_with(|c: char| c.is_ascii_digit())
            && name.chars().all(|c| c.is_alphanumeric() || "_-. ".contains(c))
    };
    let is_spaced = line.contains(", ") || line.contains("; ");
    cells.len() > 1 && cells.iter().all(is_name) && (!is_spaced || has_usual_name(&cells))
}

fn has_usual_name(cells: &[impl AsRef<str>]) -> bool {
    cells.iter().any(|name| !name.as_ref().contains(' ') && is_usual_name(name.as_ref()))
}

pub fn is_only_a_header(lines: &[&str]) -> bool {
    matches!(lines, [line] if may_be_header(line) && has_usual_name(&cells(line)))
}

/// The first records of a table or of JSON, or `None` if each line is a document.
pub fn records<'a>(lines: &'a [&'a str]) -> Option<Sample<'a>> {
    let sample = Sample::of(lines);
    let first = lines.first()?;
    let format = &sample.layout.format;
    let is_table = matches!(format, Format::Table(_))
        && (format.has_separator(b'\t') || lines.iter().all(|line| has_bare_separator(line)));
    if format.is_json() || format.is_printed() || has_usual_name(format.header()) || is_table {
        return Some(sample);
    }

    // A header of usual names may follow a few lines of title.
    let is_header = |line: &&str| {
        may_be_header(line) && cells(line).into_iter().all(|name| has_usual_name(&[name]))
    };
    let below_titles = lines.iter().take(MOST_TITLES + 1).position(is_header);
    if let Some(table) = below_titles.and_then(|at| Sample::with_header(&lines[at..])) {
        return Some(table);
    }

    let with_header = Sample::with_header(lines)?;
    if !may_be_header(first) {
        return None;
    }
    // Without usual names, a header differs from its rows by having single words above longer
    // texts.
    let is_above_text = !first.contains(' ')
        && with_header.fields.iter().any(|field| field.is_mostly(|text| text.contains(' ')));
    (is_above_text || cells(first).into_iter().any(is_usual_name)).then_some(with_header)
}

/// Whether a comma or a semicolon is directly followed by a word, which it is not in a sentence.
fn has_bare_separator(line: &str) -> bool {
    line.split([',', ';'])
        .skip(1)
        .any(|cell| cell.starts_with(|c: char| c.is_alphabetic() || c == '"'))
}

/// Whether a piece of text between spaces is a word, and no address, code or constant.
fn is_word(piece: &str) -> bool {
    let piece = piece.trim_matches(|c: char| !c.is_alphanumeric());
    let is_code =
        piece.is_ascii() && piece.contains(|c: char| c.is_ascii_digit() || "/@_=.".contains(c));
    !is_code && !piece.contains("://") && !["", "true", "false"].contains(&piece)
}

/// How many letters the words of a field have. A value that repeats, such as a category, counts
/// once.
fn letters(field: &Field) -> usize {
    let words = field.filled().collect::<BTreeSet<_>>().into_iter().flat_map(str::split_whitespace);
    words.filter(|piece| is_word(piece)).map(|word| word.chars().count()).sum()
}

/// Whether a field is a whole column or JSON member, and not a part of one.
pub fn is_whole(field: &Field) -> bool {
    matches!(field.place, Place::Column(_) | Place::Member(_))
}

/// Whether a field could be indexed. Names that begin with `_` are a search engine's metadata.
pub fn has_text(field: &Field) -> bool {
    let is_internal = field.name.starts_with('_') && !field.name.starts_with("_source.");
    is_whole(field) && !is_internal && !names::has_word(&field.name, METADATA) && letters(field) > 0
}

fn has_text_name_word(field: &Field) -> bool {
    names::has_word(&field.name, TEXT_NAMES) && !names::has_word(&field.name, "type status author")
}

/// Guesses the field to index: the one with the most text, or the first of equals.
pub fn text<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    /// A field with another name must have this many times as much text to be preferred.
    const NAME_WEIGHT: usize = 3;
    let texts: Vec<_> = sample.fields.iter().filter(|field| has_text(field)).collect();
    let weight =
        |field: &&Field| letters(field) * if has_text_name_word(field) { NAME_WEIGHT } else { 1 };
    let best = texts.iter().copied().rev().max_by_key(weight);
    let is_doubtful = best
        .is_some_and(|best| !has_text_name_word(best) && (texts.len() > 1 || sample.len() == 1));
    Guess::asking_if(is_doubtful, best, "Is this the field with the text?")
}

/// Whether a text has several words, which make up at least three quarters of it.
fn is_sentence(text: &str) -> bool {
    let words = text.split_whitespace().filter(|piece| is_word(piece)).count();
    words >= FEWEST_WORDS_OF_A_SENTENCE && 4 * words >= 3 * text.split_whitespace().count()
}

/// How likely it is that these lines are documents to search.
pub fn fit(lines: &[&str]) -> Fit {
    /// A wider table with short titles is more likely about something else.
    const MOST_FIELDS: usize = 4;
    /// Fewer sentences are a message or a question.
    const FEWEST_DOCUMENTS: usize = 3;
    let Some(sample) = records(lines) else {
        let sentences = lines.iter().filter(|line| is_sentence(line)).count();
        return Fit::Possible.only_if(sentences >= FEWEST_DOCUMENTS && 2 * sentences > lines.len());
    };
    let Some(field) = text(&sample).value else { return Fit::No };

    // The messages of a log are rarely what its owner asks about.
    let has_text_name = has_text_name_word(field) && !names::has_word(&field.name, "message");
    let has_sentences = field.is_mostly(is_sentence);
    if !has_text_name {
        return if has_sentences { Fit::Possible } else { Fit::No };
    }

    let is_narrow = sample.fields.len() <= MOST_FIELDS;
    if has_sentences || (is_narrow && field.is_mostly(|text| text.contains(' '))) {
        Fit::Likely
    } else {
        Fit::Possible
    }
}
