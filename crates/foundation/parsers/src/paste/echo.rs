//! Prepares a paste to be shown back to the user, below its findings.
//!
//! Each line is cut into [`Piece`]s. A piece is either a value that the parser has *marked* as a
//! known field, and that the page explains, or it is visibly "not judged". Pieces that are the
//! evidence of a finding are highlighted with that finding. Of a long paste, only the first lines
//! and the interesting ones are shown.

use super::answer::Answer;
use explainer::own_data::{Evidence, Finding, Mark, Meaning, Span};
use std::collections::{BTreeMap, BTreeSet};

/// A tool's report of up to this many lines is shown whole.
const WHOLE_REPORT_LINES: u32 = 400;
/// Data, whose lines are all alike, is shown whole up to this many lines.
const WHOLE_DATA_LINES: u32 = 40;
/// Of a longer paste, this many lines are shown from the start, and as many from the first mark.
const FIRST_LINES: usize = 12;
/// How many further lines are shown for each finding, and how many that are not judged.
const LATER_LINES: usize = 12;
const MOST_CELLS_OF_A_FINDING: usize = 1_000;
/// Beyond this many bytes of a line, only the evidence of findings is shown.
const SHOWN_BYTES_OF_A_LINE: usize = 3_000;

/// What a piece of a line is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sense {
    /// A value of a known field.
    Value(Meaning),
    /// The heading of a known field's column.
    Heading(Meaning),
    /// Text that the parser has not understood, or has skipped.
    NotJudged,
    /// Part of a line that could not be used.
    Rejected,
    /// Spaces, borders and punctuation. Also the part of large data that is no longer marked.
    Plain,
    /// An ellipsis, in place of a part of a long line.
    Omitted,
}

/// A part of a line that is displayed in one style.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    pub text: String,
    pub sense: Sense,
    /// The indexes of the findings that highlight it as their evidence.
    pub lit_by: Vec<usize>,
    /// The indexes of the findings that repeat its number, alone or in a sum.
    pub quoted_by: Vec<usize>,
    /// The labels below it, each with the index of its finding.
    pub labels: Vec<(usize, String)>,
}

/// A row of the display.
#[derive(Clone, Debug, PartialEq)]
pub enum Shown {
    /// The remark says why the line is not judged or could not be used. It may be empty.
    Line { number: u32, pieces: Vec<Piece>, remark: String },
    /// This many lines are not shown.
    Gap(u32),
}

impl Piece {
    fn new(text: &str, sense: Sense) -> Piece {
        Piece {
            text: text.into(),
            sense,
            lit_by: Vec::new(),
            quoted_by: Vec::new(),
            labels: Vec::new(),
        }
    }

    fn ellipsis() -> Piece {
        Piece::new(" … ", Sense::Omitted)
    }

    /// The field of which it is a value or the heading.
    pub fn meaning(&self) -> Option<Meaning> {
        match self.sense {
            Sense::Value(meaning) | Sense::Heading(meaning) => Some(meaning),
            _ => None,
        }
    }
}

/// A place in the paste that is evidence for a finding.
struct Highlight<'a> {
    at: Span,
    /// The index of the finding.
    finding: usize,
    evidence: &'a Evidence,
}

fn highlights_of(finding: &Finding, index: usize) -> impl Iterator<Item = Highlight<'_>> {
    let highlights = finding.evidence.iter().flat_map(move |evidence| {
        let cells = match evidence {
            Evidence::Cell(at) | Evidence::Label(at, _) => std::slice::from_ref(at),
            Evidence::Sum(cells) => cells,
            // `Echo::piece` finds the values of a whole field by their marks.
            Evidence::Field(_) => &[],
        };
        cells.iter().map(move |at| Highlight { at: *at, finding: index, evidence })
    });
    highlights.take(MOST_CELLS_OF_A_FINDING)
}

/// A paste with its marks and findings, arranged for display.
pub struct Echo<'a> {
    answer: &'a Answer,
    findings: &'a [Finding],
    marks_by_line: BTreeMap<u32, Vec<(Span, Mark)>>,
    /// In the order of their findings.
    highlights: Vec<Highlight<'a>>,
    /// The numbers of the lines that could not be used, with the reasons.
    rejected: Vec<(u32, String)>,
}

impl<'a> Echo<'a> {
    pub fn new(answer: &'a Answer, findings: &'a [Finding]) -> Echo<'a> {
        let mut marks_by_line = BTreeMap::<u32, Vec<_>>::new();
        for (at, mark) in answer.text.marks().iter() {
            marks_by_line.entry(at.line).or_default().push((*at, *mark));
        }

        let mut highlights = Vec::new();
        for (index, finding) in findings.iter().enumerate() {
            highlights.extend(highlights_of(finding, index));
        }
        Echo { answer, findings, marks_by_line, highlights, rejected: answer.text.rejected().lines }
    }

    /// The rows of the display. Every line of the paste is among them, or is counted in a gap.
    pub fn shown(&self) -> Vec<Shown> {
        let mut rows = Vec::new();
        let mut last_shown = 0;
        for number in self.shown_line_numbers() {
            let Some(line) = self.answer.text.line(number) else { continue };
            if number > last_shown + 1 {
                rows.push(Shown::Gap(number - last_shown - 1));
            }
            rows.push(self.shown_line(number, line.text));
            last_shown = number;
        }

        if last_shown < self.answer.lines {
            rows.push(Shown::Gap(self.answer.lines - last_shown));
        }
        rows
    }

    /// The numbers of the lines with words that the parser has neither explained nor rejected.
    pub fn unjudged_lines(&self) -> impl Iterator<Item = u32> {
        let lines = self.answer.text.lines();
        lines
            .take_while(|line| !self.is_past_marks(line.whole()))
            .filter(|line| has_words(line.text))
            .map(|line| line.number)
            .filter(|number| self.rejection(*number).is_none() && !self.is_explained(*number))
    }

    fn is_explained(&self, line: u32) -> bool {
        let mut senses = self.marks_in(line).iter().map(|(at, _)| self.sense(*at));
        senses.any(|sense| matches!(sense, Sense::Value(_) | Sense::Heading(_)))
    }

    fn shown_line_numbers(&self) -> BTreeSet<u32> {
        let most_lines = if self.answer.has_rows { WHOLE_DATA_LINES } else { WHOLE_REPORT_LINES };
        if self.answer.lines <= most_lines {
            return (1..=self.answer.lines).collect();
        }

        let mut numbers: BTreeSet<u32> = (1..).take(FIRST_LINES).collect();
        numbers.extend(self.marks_by_line.keys().take(FIRST_LINES));
        numbers.extend(self.unjudged_lines().take(LATER_LINES));
        numbers.extend(self.rejected.iter().map(|(number, _)| number));
        for of_finding in self.highlights.chunk_by(|left, right| left.finding == right.finding) {
            numbers.extend(of_finding.iter().map(|highlight| highlight.at.line).take(LATER_LINES));
        }
        numbers
    }

    fn marks_in(&self, line: u32) -> &[(Span, Mark)] {
        self.marks_by_line.get(&line).map_or(&[], Vec::as_slice)
    }

    /// Why a line could not be used.
    fn rejection(&self, line: u32) -> Option<&str> {
        let (_, why) = self.rejected.iter().find(|(number, _)| *number == line)?;
        Some(why)
    }

    /// Large data is marked only at its start, so beyond that, a missing mark means nothing.
    fn is_past_marks(&self, at: Span) -> bool {
        let end_of_marks = self.answer.text.end_of_marks();
        end_of_marks.is_some_and(|end| (end.line, end.from) <= (at.line, at.from))
    }

    fn sense(&self, at: Span) -> Sense {
        if self.rejection(at.line).is_some() {
            return Sense::Rejected;
        }

        // `Skipped` overrides the other marks. Among those, the innermost wins.
        let covering_marks = self.marks_in(at.line).iter().filter(|(span, _)| span.covers(at));
        let deciding_mark = covering_marks.min_by_key(|(span, mark)| {
            let is_skipped = matches!(mark, Mark::Skipped(_));
            (!is_skipped, span.to - span.from)
        });
        match deciding_mark {
            Some((_, Mark::Value(meaning))) => Sense::Value(*meaning),
            Some((_, Mark::Heading(meaning))) => Sense::Heading(*meaning),
            None if self.is_past_marks(at) => Sense::Plain,
            Some((_, Mark::Skipped(_))) | None => Sense::NotJudged,
        }
    }

    /// A line as it was pasted: the prefix that the parser has not seen, and then `text`.
    fn shown_line(&self, number: u32, text: &str) -> Shown {
        let removed = self.answer.removed_prefixes.iter().find(|prefix| prefix.line == number);
        let prefix = removed.map_or("", |prefix| &prefix.text);
        let shown_prefix = &prefix[..prefix.floor_char_boundary(SHOWN_BYTES_OF_A_LINE)];

        let mut pieces = split_off_margins(Piece::new(shown_prefix, Sense::NotJudged));
        if shown_prefix.len() < prefix.len() {
            pieces.push(Piece::ellipsis());
        }
        pieces.extend(self.pieces(number, text));

        let skipped_as = self.marks_in(number).iter().find_map(|(_, mark)| match mark {
            Mark::Skipped(description) => Some(*description),
            _ => None,
        });
        let description = skipped_as.or(removed.and_then(|prefix| prefix.description));
        let remark = match (self.rejection(number), description) {
            (Some(why), _) => why.into(),
            (None, Some("") | None) => String::new(),
            (None, Some(description)) => format!("not judged: {description}"),
        };
        Shown::Line { number, pieces, remark }
    }

    /// Cuts a line wherever a mark or a highlight begins or ends.
    fn pieces(&self, line: u32, text: &str) -> Vec<Piece> {
        let highlights: Vec<&Highlight> =
            self.highlights.iter().filter(|highlight| highlight.at.line == line).collect();
        let shown_bytes = text.floor_char_boundary(SHOWN_BYTES_OF_A_LINE);

        let marked = self.marks_in(line).iter().map(|(at, _)| *at);
        let marked = marked.filter(|at| (at.from as usize) < shown_bytes);
        let mut cuts = BTreeSet::from([0, shown_bytes, text.len()]);
        for at in marked.chain(highlights.iter().map(|highlight| highlight.at)) {
            cuts.insert(text.floor_char_boundary(at.from as usize));
            cuts.insert(text.floor_char_boundary(at.to as usize));
        }

        let mut pieces: Vec<Piece> = Vec::new();
        for (&from, &to) in cuts.iter().zip(cuts.iter().skip(1)) {
            let at = Span { line, from: from as u32, to: to as u32 };
            let covering: Vec<&Highlight> =
                highlights.iter().copied().filter(|highlight| highlight.at.covers(at)).collect();

            let is_short_evidence = !covering.is_empty() && to - from < SHOWN_BYTES_OF_A_LINE;
            if from < shown_bytes || is_short_evidence {
                pieces.extend(split_off_margins(self.piece(at, &text[from..to], &covering)));
            } else if pieces.last().is_none_or(|last| last.sense != Sense::Omitted) {
                pieces.push(Piece::ellipsis());
            }
        }
        pieces
    }

    /// `highlights` are those that cover the piece.
    fn piece(&self, at: Span, text: &str, highlights: &[&Highlight]) -> Piece {
        let mut piece = Piece::new(text, self.sense(at));
        for highlight in highlights {
            piece.lit_by.push(highlight.finding);
            match highlight.evidence {
                Evidence::Sum(_) => piece.quoted_by.push(highlight.finding),
                // Only the first piece of a labelled cell gets the label.
                Evidence::Label(cell, label) if cell.from == at.from => {
                    piece.labels.push((highlight.finding, label.clone()));
                }
                _ => {}
            }
        }

        if let Sense::Value(meaning) = piece.sense {
            for (index, finding) in self.findings.iter().enumerate() {
                if cites_whole_field(finding, meaning) {
                    piece.lit_by.push(index);
                }
            }
        }
        piece
    }
}

/// Whether all values of a field are evidence for a finding.
fn cites_whole_field(finding: &Finding, field: Meaning) -> bool {
    let mut evidence = finding.evidence.iter();
    evidence.any(|evidence| matches!(evidence, Evidence::Field(name) if field.is_named(name)))
}

fn has_words(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

/// Splits the spaces and borders off a piece that is not judged, so that only its words look so.
fn split_off_margins(piece: Piece) -> Vec<Piece> {
    if piece.sense != Sense::NotJudged {
        return vec![piece];
    }

    let is_margin = |letter: char| letter.is_whitespace() || "|│,;:=".contains(letter);
    let rest = piece.text.trim_start_matches(is_margin);
    let left_margin = &piece.text[..piece.text.len() - rest.len()];
    let (content, right_margin) = rest.split_at(rest.trim_end_matches(is_margin).len());

    let sense = if has_words(content) { Sense::NotJudged } else { Sense::Plain };
    let mut pieces = vec![
        Piece::new(left_margin, Sense::Plain),
        Piece { text: content.into(), sense, ..piece.clone() },
        Piece::new(right_margin, Sense::Plain),
    ];
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}
