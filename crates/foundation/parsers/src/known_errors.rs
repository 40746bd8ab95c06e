//! Recognises the error messages of real systems by a topic's table `errors.tsv`. Both pastes and
//! the site's search use it.
//!
//! Each row of the table is a [`KnownError`]: the phrases that identify a message, what it means,
//! and a simulation run that produces it. A *phrase* has this syntax:
//!
//! - `a & b` needs both parts in one line.
//! - A final `#` after a part matches a number.
//! - A leading `?` says that other products use the phrase, too.

use crate::alarm::is_stack_frame;
use crate::metric;
use explainer::own_data::{Finding, Rank, Span, Text};
use explainer::words::count;
use std::cmp::Reverse;

/// The field name with which a known message is marked in the paste.
pub(crate) const FIELD: &str = "Log message";
/// Precedes a phrase or a setting's name that other products use, too. Such a phrase identifies a
/// paste only if the product is named in it.
pub const AMBIGUOUS: char = '?';
pub const NOT_SIMULATED: &str = "The simulator does not produce this message.";

const PHRASE_SEPARATOR: &str = " | ";
const PART_SEPARATOR: &str = " & ";
const ANY_NUMBER: char = '#';

/// A row of the table, with its cells in this order. A line of a log belongs to the first row that
/// matches it.
#[derive(Clone, Copy)]
pub struct KnownError {
    /// Alternative phrases, with ` | ` between them.
    pub phrases: &'static str,
    /// A cause is a `fault`, a symptom with several causes a `risk`, and a routine event a `note`.
    pub rank: Rank,
    /// The first sentence of the finding.
    pub head: &'static str,
    pub reason: &'static str,
    /// A [`Script`](crate::diagnosis::Script)'s query. Empty if the model cannot produce the error.
    pub run: &'static str,
    /// Words of the event that a test expects in that run.
    pub event: &'static str,
    /// The lesson step that teaches it, such as `cache/stampede.1`. May be empty.
    pub lesson: &'static str,
    /// All remaining cells, with their tabs.
    advice: &'static str,
}

impl KnownError {
    /// The rows of a table. Lines that begin with `#` are comments.
    pub fn all_in(table: &'static str) -> impl Iterator<Item = KnownError> {
        table.lines().filter(|row| !row.starts_with('#')).map(KnownError::parse)
    }

    fn parse(row: &'static str) -> KnownError {
        const COLUMNS: usize = 8;
        let mut cells = row.splitn(COLUMNS, '\t');
        let mut next_cell = || cells.next().unwrap_or_default();
        KnownError {
            phrases: next_cell(),
            rank: match next_cell() {
                "fault" => Rank::Fault,
                "risk" => Rank::Risk,
                _ => Rank::Note,
            },
            head: next_cell(),
            reason: next_cell(),
            run: next_cell(),
            event: next_cell(),
            lesson: next_cell(),
            advice: next_cell(),
        }
    }

    /// For each phrase, the shortest message that matches it. The first serves as the error's name.
    pub fn samples(&self) -> impl Iterator<Item = String> + use<> {
        self.phrases.split(PHRASE_SEPARATOR).map(|phrase| {
            let phrase = phrase.trim_start_matches(AMBIGUOUS);
            phrase.replace(PART_SEPARATOR, " … ").replace(ANY_NUMBER, "1")
        })
    }
}

/// A line of a log, or a search query, that is prepared for matching phrases.
pub struct Message<'a> {
    line: &'a str,
    lowercase: String,
}

impl Message<'_> {
    pub fn new(line: &str) -> Message<'_> {
        Message { line, lowercase: line.to_ascii_lowercase() }
    }

    /// Whether the message contains all parts of a phrase.
    pub fn has(&self, phrase: &str) -> bool {
        let mut parts = phrase.trim_start_matches(AMBIGUOUS).split(PART_SEPARATOR);
        parts.all(|part| self.has_part(part))
    }

    /// Case matters only in an error code such as `MOVED`, which must also begin a word.
    fn has_part(&self, part: &str) -> bool {
        let literal = part.trim_end_matches(ANY_NUMBER);
        let needs_number = part.ends_with(ANY_NUMBER);
        let has_number_if_needed = |offset: usize| {
            let after = &self.line[offset + literal.len()..];
            !needs_number || after.starts_with(|letter: char| letter.is_ascii_digit())
        };

        let is_error_code = !literal.contains(char::is_lowercase);
        if is_error_code {
            let begins_word = |offset: usize| !self.line[..offset].ends_with(char::is_alphabetic);
            let mut matches = self.line.match_indices(literal);
            matches.any(|(offset, _)| has_number_if_needed(offset) && begins_word(offset))
        } else {
            let literal = literal.to_ascii_lowercase();
            self.lowercase.match_indices(&literal).any(|(offset, _)| has_number_if_needed(offset))
        }
    }
}

/// The lines of a paste that report one error.
pub struct Occurrence {
    pub error: KnownError,
    pub lines: Vec<Span>,
    /// Whether one of the lines can only be from this product.
    pub is_distinctive: bool,
}

impl Occurrence {
    pub fn finding(&self) -> Finding {
        let KnownError { rank, head, reason, lesson, advice, .. } = self.error;
        let head = match self.lines.len() {
            1 => head.into(),
            lines => format!("{} ({}).", head.trim_end_matches('.'), count(lines, "line")),
        };
        let finding = Finding::new(rank, head)
            .because(reason)
            .advice_in(advice)
            .on(self.lines.iter().copied());
        if lesson.is_empty() { finding } else { finding.lesson(lesson) }
    }
}

/// How many low bits of each byte go into a trigram's hash. They suffice to tell letters apart.
const BITS_PER_BYTE: usize = 6;
const TRIGRAM_HASHES: usize = 1 << (3 * BITS_PER_BYTE);

/// A hash, below `TRIGRAM_HASHES`, of every three consecutive bytes.
fn trigram_hashes(text: &str) -> impl Iterator<Item = usize> {
    let append = |hash: usize, byte: &u8| {
        let low_bits = usize::from(*byte) % (1 << BITS_PER_BYTE);
        (hash << BITS_PER_BYTE) + low_bits
    };
    text.as_bytes().windows(3).map(move |bytes| bytes.iter().fold(0, append))
}

/// A whole paste, with an index that rules out most phrases without searching the text for them.
struct IndexedText {
    lowercase: String,
    has_trigram: Vec<bool>,
}

impl IndexedText {
    fn new(text: &Text) -> IndexedText {
        let lowercase = text.as_str().to_ascii_lowercase();
        let mut has_trigram = vec![false; TRIGRAM_HASHES];
        for hash in trigram_hashes(&lowercase) {
            has_trigram[hash] = true;
        }
        IndexedText { lowercase, has_trigram }
    }

    /// Whether each part of a phrase is somewhere in the text, though perhaps not in one line.
    fn may_have(&self, phrase: &str) -> bool {
        phrase.split(PART_SEPARATOR).all(|part| {
            let literal = part.trim_matches([AMBIGUOUS, ANY_NUMBER]).to_ascii_lowercase();
            let has_all_trigrams = trigram_hashes(&literal).all(|hash| self.has_trigram[hash]);
            has_all_trigrams && self.lowercase.contains(&literal)
        })
    }
}

/// An error that may be in a paste.
struct Candidate {
    /// Those of its phrases that are worth looking for in each line.
    phrases: Vec<&'static str>,
    occurrence: Occurrence,
}

/// The errors that may be in a text, in the order of the table and still without any lines.
fn candidates(text: &Text, table: &'static str) -> Vec<Candidate> {
    let index = IndexedText::new(text);
    let mut candidates = Vec::new();
    for error in KnownError::all_in(table) {
        let phrases: Vec<&str> =
            error.phrases.split(PHRASE_SEPARATOR).filter(|phrase| index.may_have(phrase)).collect();
        if !phrases.is_empty() {
            let occurrence = Occurrence { error, lines: Vec::new(), is_distinctive: false };
            candidates.push(Candidate { phrases, occurrence });
        }
    }
    candidates
}

/// Marks and returns the lines in which a known error is only the name of a metric whose value is
/// 0, such as `UnderMinIsrPartitionCount 0`.
pub fn metrics_at_zero(text: &Text, table: &'static str) -> Vec<Span> {
    let phrases: Vec<&str> =
        candidates(text, table).into_iter().flat_map(|candidate| candidate.phrases).collect();

    let mut lines = Vec::new();
    for line in text.lines() {
        let Some(name) = metric::name_at_zero(line.text) else { continue };
        let name = Message::new(name);
        if phrases.iter().any(|phrase| name.has(phrase)) {
            lines.push(line.mark(line.text, FIELD));
        }
    }
    lines
}

/// Marks and returns the known errors in a text. Causes come before symptoms, and within a rank the
/// most frequent come first.
pub fn find(text: &Text, table: &'static str) -> Vec<Occurrence> {
    let mut candidates = candidates(text, table);
    for line in text.lines() {
        let is_comment = line.text.trim_start().starts_with('#');
        if is_comment || is_stack_frame(line.text) {
            continue;
        }

        // A phrase in the name of a metric that is 0 reports no error.
        let message = Message::new(line.text);
        let zero_metric = Message::new(metric::name_at_zero(line.text).unwrap_or_default());
        let is_reported = |phrase: &&str| message.has(phrase) && !zero_metric.has(phrase);
        let first_match =
            candidates.iter_mut().find(|candidate| candidate.phrases.iter().any(is_reported));
        if let Some(Candidate { phrases, occurrence }) = first_match {
            occurrence.is_distinctive |=
                phrases.iter().any(|phrase| !phrase.starts_with(AMBIGUOUS) && is_reported(phrase));
            occurrence.lines.push(line.mark(line.text, FIELD));
        }
    }

    let mut occurrences: Vec<Occurrence> =
        candidates.into_iter().map(|candidate| candidate.occurrence).collect();
    occurrences.retain(|occurrence| !occurrence.lines.is_empty());
    if !occurrences.is_empty() {
        mark_stack_frames(text);
    }
    occurrences.sort_by_key(|occurrence| (occurrence.error.rank, Reverse(occurrence.lines.len())));
    occurrences
}

/// Stack traces count as part of the known errors, so that they are not shown as unexplained.
fn mark_stack_frames(text: &Text) {
    for line in text.lines().filter(|line| is_stack_frame(line.text)) {
        line.mark(line.text, FIELD);
    }
}
