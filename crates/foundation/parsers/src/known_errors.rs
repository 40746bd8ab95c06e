//! A topic's `errors.tsv`: the messages of real systems, what they mean, and the runs that produce
//! them. Pastes and the site's search both use it.

use crate::alarm::is_stack_frame;
use crate::metric;
use explainer::own_data::{Finding, Line, Rank, Span, Text};
use explainer::words::count;
use std::cmp::Reverse;

/// The field as which a message is marked.
pub(crate) const FIELD: &str = "Log message";
/// Before a phrase or a name that other systems use, too. It identifies a paste only beside the
/// product's name.
pub const AMBIGUOUS: char = '?';
pub const NOT_SIMULATED: &str = "The simulator does not produce this message.";

/// A row of the table, with its cells in this order. A line of a log belongs to the first row that
/// matches it.
#[derive(Clone, Copy)]
pub struct KnownError {
    /// Alternatives, with ` | ` between them. See [`Message::has`].
    pub phrases: &'static str,
    /// A cause is a `fault`, a symptom with several causes a `risk`, and a routine event a `note`.
    pub rank: Rank,
    pub head: &'static str,
    pub reason: &'static str,
    /// A [`Script`](crate::diagnosis::Script)'s query. Empty if the model cannot produce the error.
    pub run: &'static str,
    /// Words of the event that a test expects in that run.
    pub event: &'static str,
    pub lesson: &'static str,
    advice: &'static str,
}

impl KnownError {
    pub fn all_in(table: &'static str) -> impl Iterator<Item = KnownError> {
        table.lines().filter(|row| !row.starts_with('#')).map(|row| {
            let mut cells = row.splitn(8, '\t');
            let [phrases, rank, head, reason, run, event, lesson, advice] =
                [(); 8].map(|()| cells.next().unwrap_or_default());
            let rank = match rank {
                "fault" => Rank::Fault,
                "risk" => Rank::Risk,
                _ => Rank::Note,
            };
            KnownError { phrases, rank, head, reason, run, event, lesson, advice }
        })
    }

    /// The shortest message for each phrase. The first is the error's name.
    pub fn samples(&self) -> impl Iterator<Item = String> + use<> {
        self.phrases
            .split(" | ")
            .map(|it| it.trim_start_matches(AMBIGUOUS).replace(" & ", " … ").replace('#', "1"))
    }
}

/// A line of a log, or a query.
pub struct Message<'a> {
    line: &'a str,
    lower: String,
}

impl Message<'_> {
    pub fn new(line: &str) -> Message<'_> {
        Message { line, lower: line.to_ascii_lowercase() }
    }

    /// Whether it has all parts of a phrase, which ` & ` separates. A final `#` stands for a
    /// number. Case matters only in a code such as `MOVED`, which must also begin a word.
    pub fn has(&self, phrase: &str) -> bool {
        let Message { line, lower } = self;
        phrase.trim_start_matches(AMBIGUOUS).split(" & ").all(|part| {
            let words = part.trim_end_matches('#');
            let ends_well = |at: usize| {
                words == part
                    || line[at + words.len()..].starts_with(|it: char| it.is_ascii_digit())
            };
            if words.contains(char::is_lowercase) {
                lower.match_indices(&words.to_ascii_lowercase()).any(|(at, _)| ends_well(at))
            } else {
                line.match_indices(words)
                    .any(|(at, _)| ends_well(at) && !line[..at].ends_with(char::is_alphabetic))
            }
        })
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

/// The low bits of a byte that tell letters apart.
const LETTER_BITS: usize = 6;

/// A hash of every three bytes in a row.
fn trigrams(text: &str) -> impl Iterator<Item = usize> {
    let append =
        |hash: usize, byte: &u8| (hash << LETTER_BITS) + usize::from(*byte) % (1 << LETTER_BITS);
    text.as_bytes().windows(3).map(move |bytes| bytes.iter().fold(0, append))
}

/// Each row with its phrases that are somewhere in a text. Most are nowhere, and need not be looked
/// for in each line.
fn candidates(text: &Text, table: &'static str) -> Vec<(Vec<&'static str>, KnownError)> {
    let lower = text.as_str().to_ascii_lowercase();
    let mut has_trigram = vec![false; 1 << (3 * LETTER_BITS)];
    trigrams(&lower).for_each(|trigram| has_trigram[trigram] = true);
    let is_present = |phrase: &&str| {
        let mut parts = phrase
            .split(" & ")
            .map(|part| part.trim_matches([AMBIGUOUS, '#']).to_ascii_lowercase());
        parts.all(|part| {
            trigrams(&part).all(|trigram| has_trigram[trigram]) && lower.contains(&part)
        })
    };
    let row = |error: KnownError| {
        (error.phrases.split(" | ").filter(is_present).collect::<Vec<_>>(), error)
    };
    KnownError::all_in(table).map(row).filter(|(phrases, _)| !phrases.is_empty()).collect()
}

/// Marks the lines in which a known error is only the name of a metric whose value is 0.
pub fn metrics_at_zero(text: &Text, table: &'static str) -> Vec<Span> {
    let phrases: Vec<_> =
        candidates(text, table).into_iter().flat_map(|(phrases, _)| phrases).collect();
    let names_error = |name: Message| phrases.iter().any(|phrase| name.has(phrase));
    let lines = text
        .lines()
        .filter(|line| metric::name_at_zero(line.text).map(Message::new).is_some_and(names_error));
    lines.map(|line| line.mark(line.text, FIELD)).collect()
}

/// Marks the known errors in a text. Causes come before symptoms, and then the most frequent first.
pub fn find(text: &Text, table: &'static str) -> Vec<Occurrence> {
    let row = |(phrases, error)| {
        (phrases, Occurrence { error, lines: Vec::new(), is_distinctive: false })
    };
    let mut rows: Vec<(Vec<&str>, Occurrence)> =
        candidates(text, table).into_iter().map(row).collect();
    let is_message =
        |line: &Line| !is_stack_frame(line.text) && !line.text.trim_start().starts_with('#');
    for line in text.lines().filter(is_message) {
        let message = Message::new(line.text);
        let zero_metric = Message::new(metric::name_at_zero(line.text).unwrap_or_default());
        let is_in_line = |phrase: &&str| message.has(phrase) && !zero_metric.has(phrase);
        if let Some((phrases, found)) =
            rows.iter_mut().find(|(phrases, _)| phrases.iter().any(is_in_line))
        {
            found.is_distinctive |=
                phrases.iter().any(|it| !it.starts_with(AMBIGUOUS) && is_in_line(it));
            found.lines.push(line.mark(line.text, FIELD));
        }
    }
    let mut all: Vec<_> =
        rows.into_iter().map(|(_, found)| found).filter(|found| !found.lines.is_empty()).collect();
    if !all.is_empty() {
        text.lines()
            .filter(|line| is_stack_frame(line.text))
            .for_each(|line| _ = line.mark(line.text, FIELD));
    }
    all.sort_by_key(|found| (found.error.rank, Reverse(found.lines.len())));
    all
}
