//! A paste as it is shown back: lines of pieces, each of which is explained or visibly not judged.

use super::answer::Answer;
use explainer::own_data::{Evidence, Finding, Mark, Meaning, Span};
use std::collections::{BTreeMap, BTreeSet};

/// A report, or data, of up to so many lines is shown whole. Of a longer one, `FIRST_LINES` are.
const WHOLE_REPORT_LINES: u32 = 400;
const WHOLE_DATA_LINES: u32 = 40;
const FIRST_LINES: usize = 12;
/// How many later lines are shown for one finding, and how many that are not judged.
const LATER_LINES: usize = 12;
const MOST_CELLS_OF_A_FINDING: usize = 1_000;
/// Of a longer line, only what findings rest on is shown beyond this.
const LINE_BYTES: usize = 3_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sense {
    Value(Meaning),
    Heading(Meaning),
    NotJudged,
    /// In a line that could not be used.
    Rejected,
    /// Spaces, borders and other signs; and large data past the marks.
    Plain,
    /// It stands for a part of a long line.
    Omitted,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    pub text: String,
    pub sense: Sense,
    /// The indexes of the findings that rest on it, and of those that repeat its number.
    pub lit_by: Vec<usize>,
    pub quoted_by: Vec<usize>,
    /// What a finding writes under it.
    pub labels: Vec<(usize, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shown {
    /// The remark says why the line is not judged or could not be used.
    Line { number: u32, pieces: Vec<Piece>, remark: String },
    /// So many lines are not shown.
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

    pub fn meaning(&self) -> Option<Meaning> {
        match self.sense {
            Sense::Value(meaning) | Sense::Heading(meaning) => Some(meaning),
            _ => None,
        }
    }
}

/// A cell that a finding rests on.
struct Light<'a> {
    at: Span,
    finding: usize,
    evidence: &'a Evidence,
}

pub struct Echo<'a> {
    answer: &'a Answer,
    findings: &'a [Finding],
    marks: BTreeMap<u32, Vec<(Span, Mark)>>,
    lights: Vec<Light<'a>>,
    rejected: Vec<(u32, String)>,
}

fn has_words(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

fn lights_of((index, finding): (usize, &Finding)) -> impl Iterator<Item = Light<'_>> {
    let all = finding.evidence.iter().flat_map(move |evidence| {
        let cells = match evidence {
            Evidence::Cell(at) | Evidence::Label(at, _) => std::slice::from_ref(at),
            Evidence::Sum(cells) => cells,
            Evidence::Field(_) => &[],
        };
        cells.iter().map(move |at| Light { at: *at, finding: index, evidence })
    });
    all.take(MOST_CELLS_OF_A_FINDING)
}

impl<'a> Echo<'a> {
    pub fn new(answer: &'a Answer, findings: &'a [Finding]) -> Echo<'a> {
        let mut marks = BTreeMap::<u32, Vec<_>>::new();
        for (at, mark) in answer.text.marks().iter() {
            marks.entry(at.line).or_default().push((*at, *mark));
        }
        let lights = findings.iter().enumerate().flat_map(lights_of).collect();
        Echo { answer, findings, marks, lights, rejected: answer.text.rejected().lines }
    }

    /// Every line is among them, or counted in a gap.
    pub fn shown(&self) -> Vec<Shown> {
        let mut all = Vec::new();
        let mut last = 0;
        for line in self.numbers().into_iter().filter_map(|number| self.answer.text.line(number)) {
            all.extend((line.number > last + 1).then(|| Shown::Gap(line.number - last - 1)));
            all.push(self.line(line.number, line.text));
            last = line.number;
        }
        all.extend((last < self.answer.lines).then(|| Shown::Gap(self.answer.lines - last)));
        all
    }

    /// The lines with words, of which the reader has neither explained nor rejected any.
    pub fn unjudged_lines(&self) -> impl Iterator<Item = u32> {
        let lines = self.answer.text.lines().take_while(|line| !self.is_past_marks(line.whole()));
        let lines =
            lines.filter(|line| has_words(line.text) && self.rejection(line.number).is_none());
        lines.map(|line| line.number).filter(|line| !self.is_explained(*line))
    }

    fn is_explained(&self, line: u32) -> bool {
        self.marks_in(line)
            .iter()
            .any(|(at, _)| matches!(self.sense(*at), Sense::Value(_) | Sense::Heading(_)))
    }

    fn numbers(&self) -> BTreeSet<u32> {
        if self.answer.lines
            <= if self.answer.has_rows { WHOLE_DATA_LINES } else { WHOLE_REPORT_LINES }
        {
            return (1..=self.answer.lines).collect();
        }
        let mut all: BTreeSet<_> = (1..).take(FIRST_LINES).collect();
        all.extend(self.marks.keys().take(FIRST_LINES));
        all.extend(self.unjudged_lines().take(LATER_LINES));
        all.extend(self.rejected.iter().map(|(line, _)| line));
        for lights in self.lights.chunk_by(|one, next| one.finding == next.finding) {
            all.extend(lights.iter().map(|light| light.at.line).take(LATER_LINES));
        }
        all
    }

    fn marks_in(&self, line: u32) -> &[(Span, Mark)] {
        self.marks.get(&line).map_or(&[], Vec::as_slice)
    }

    fn rejection(&self, line: u32) -> Option<&str> {
        self.rejected.iter().find(|(number, _)| *number == line).map(|(_, why)| why.as_str())
    }

    fn is_past_marks(&self, at: Span) -> bool {
        self.answer
            .text
            .end_of_marks()
            .is_some_and(|end| (end.line, end.from) <= (at.line, at.from))
    }

    fn sense(&self, at: Span) -> Sense {
        let marks = self.marks_in(at.line).iter().filter(|(span, _)| span.covers(at));
        match marks
            .min_by_key(|(span, mark)| (!matches!(mark, Mark::Skipped(_)), span.to - span.from))
        {
            _ if self.rejection(at.line).is_some() => Sense::Rejected,
            Some((_, Mark::Value(meaning))) => Sense::Value(*meaning),
            Some((_, Mark::Heading(meaning))) => Sense::Heading(*meaning),
            None if self.is_past_marks(at) => Sense::Plain,
            _ => Sense::NotJudged,
        }
    }

    fn line(&self, number: u32, text: &str) -> Shown {
        let frame = self.answer.frames.iter().find(|frame| frame.line == number);
        let before = frame.map_or("", |frame| &frame.before);
        let (before, omitted) = before.split_at(before.floor_char_boundary(LINE_BYTES));
        let mut pieces = without_margins(Piece::new(before, Sense::NotJudged));
        pieces.extend((!omitted.is_empty()).then(|| Piece::new(" … ", Sense::Omitted)));
        pieces.extend(self.pieces(number, text));
        let skipped = self.marks_in(number).iter().find_map(|(_, mark)| match mark {
            Mark::Skipped(what) => Some(*what),
            _ => None,
        });
        let remark = match (self.rejection(number), skipped.or(frame.map(|frame| frame.what))) {
            (Some(why), _) => why.into(),
            (None, Some("") | None) => String::new(),
            (None, Some(what)) => format!("not judged: {what}"),
        };
        Shown::Line { number, pieces, remark }
    }

    fn pieces(&self, line: u32, text: &str) -> Vec<Piece> {
        let lights: Vec<_> = self.lights.iter().filter(|light| light.at.line == line).collect();
        let shown = text.floor_char_boundary(LINE_BYTES);
        let marked =
            self.marks_in(line).iter().map(|(at, _)| *at).filter(|at| (at.from as usize) < shown);
        let borders =
            marked.chain(lights.iter().map(|light| light.at)).flat_map(|at| [at.from, at.to]);
        let borders =
            borders.map(|at| text.floor_char_boundary(at as usize)).chain([0, shown, text.len()]);
        let mut pieces: Vec<Piece> = Vec::new();
        for pair in
            borders.into_iter().collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>().windows(2)
        {
            let at = Span { line, from: pair[0] as u32, to: pair[1] as u32 };
            let words = &text[pair[0]..pair[1]];
            let lights: Vec<_> =
                lights.iter().copied().filter(|light| light.at.covers(at)).collect();
            if pair[0] < shown || (!lights.is_empty() && words.len() < LINE_BYTES) {
                pieces.extend(without_margins(self.piece(at, words, &lights)));
            } else if pieces.last().is_none_or(|last| last.sense != Sense::Omitted) {
                pieces.push(Piece::new(" … ", Sense::Omitted));
            }
        }
        pieces
    }

    fn piece(&self, at: Span, words: &str, lights: &[&Light]) -> Piece {
        let mut piece = Piece::new(words, self.sense(at));
        for light in lights {
            piece.lit_by.push(light.finding);
            match light.evidence {
                Evidence::Sum(_) => piece.quoted_by.push(light.finding),
                Evidence::Label(under, label) if under.from == at.from => {
                    piece.labels.push((light.finding, label.clone()))
                }
                _ => {}
            }
        }
        if let Sense::Value(meaning) = piece.sense {
            let is_its_field =
                |it: &Evidence| matches!(it, Evidence::Field(name) if meaning.is_named(name));
            let findings = self
                .findings
                .iter()
                .enumerate()
                .filter(|(_, it)| it.evidence.iter().any(is_its_field));
            piece.lit_by.extend(findings.map(|(index, _)| index));
        }
        piece
    }
}

/// Spaces and borders around what is not judged are plain.
fn without_margins(piece: Piece) -> Vec<Piece> {
    if piece.sense != Sense::NotJudged {
        return vec![piece];
    }
    let is_margin = |letter: char| letter.is_whitespace() || "|│,;:=".contains(letter);
    let rest = piece.text.trim_start_matches(is_margin);
    let (words, after) = rest.split_at(rest.trim_end_matches(is_margin).len());
    let before = &piece.text[..piece.text.len() - rest.len()];
    let sense = if has_words(words) { Sense::NotJudged } else { Sense::Plain };
    let middle = Piece { text: words.into(), sense, ..piece.clone() };
    let all = [Piece::new(before, Sense::Plain), middle, Piece::new(after, Sense::Plain)];
    all.into_iter().filter(|piece| !piece.text.is_empty()).collect()
}
