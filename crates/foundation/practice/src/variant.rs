//! An exercise with its numbers and its answer. Its texts have a lesson's markup, and no gaps.

use crate::formula::is_equal;
use crate::{Run, formatting};
use explainer::Readout;
use teaching::prose::{Piece, pieces, plain};

#[derive(Clone, Debug, PartialEq)]
pub struct Variant {
    pub question: String,
    /// The still beside the question.
    pub before: Option<Run>,
    pub question_kind: QuestionKind,
    /// The words before and after a number: “R =”, and “replicas”. Either may be empty.
    pub label: String,
    pub unit: String,
    /// The answers that have been run: the options, or the values that were tried, or else the
    /// right number alone.
    pub candidates: Vec<Candidate>,
    pub right: Candidate,
    /// A number is right if it is at most this far from the right one.
    pub tolerance: f64,
    /// The results of the formulas that a student could use on paper. Each must be accepted.
    pub on_paper: Vec<Answer>,
    /// The usual mistakes, each with what the reader is told.
    pub mistakes: Vec<(Answer, String)>,
    pub explanation: String,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum QuestionKind {
    Number,
    /// A slider over the candidates. On paper, it is a number.
    Slider,
    /// One of the candidates.
    Choice,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Answer {
    Number(f64),
    /// An option's place in the file, from 0. The candidates may have another order.
    Option(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Candidate {
    pub answer: Answer,
    /// An option's words, or a number with its label and unit.
    pub words: String,
    pub run: Run,
    /// Says what has come of the run; may be empty.
    pub caption: String,
    pub meets_goal: bool,
}

impl Candidate {
    /// The name and the id of the thing in the picture that stands for this option: “Willow”,
    /// `server-2`.
    pub fn thing(&self) -> Option<(&str, &str)> {
        pieces(&self.words).into_iter().find_map(|piece| match piece {
            Piece::About(name, thing) => Some((name, thing)),
            _ => None,
        })
    }
}

impl Variant {
    pub fn accepts(&self, answer: Answer) -> bool {
        is_near(answer, self.right.answer, self.tolerance)
    }

    pub fn candidate(&self, answer: Answer) -> Option<&Candidate> {
        self.candidates.iter().find(|candidate| is_near(answer, candidate.answer, 0.0))
    }

    /// What a reader is told who has made one of the usual mistakes.
    pub fn remark(&self, answer: Answer) -> Option<&str> {
        if self.accepts(answer) {
            return None;
        }
        let is_made = |mistake: Answer| is_near(answer, mistake, self.tolerance_around(mistake));
        let (_, remark) = self.mistakes.iter().find(|(mistake, _)| is_made(*mistake))?;
        Some(remark)
    }

    /// The tolerance, scaled from the right number to a mistaken one.
    pub fn tolerance_around(&self, mistake: Answer) -> f64 {
        match (mistake, self.right.answer) {
            (Answer::Number(mistake), Answer::Number(right)) if right != 0.0 => {
                (self.tolerance * mistake / right).abs()
            }
            _ => self.tolerance,
        }
    }

    /// An answer as plain text, with its unit.
    pub fn in_words(&self, answer: Answer) -> String {
        match answer {
            Answer::Number(value) => with_unit(value, &self.unit),
            Answer::Option(_) => {
                self.candidate(answer).map(|option| plain(&option.words, &[])).unwrap_or_default()
            }
        }
    }

    /// Whether the options are things in the picture.
    pub fn is_pointed_at(&self) -> bool {
        self.question_kind == QuestionKind::Choice
            && self.candidates.iter().all(|candidate| candidate.thing().is_some())
    }

    /// Whether each candidate has a run of its own.
    pub fn runs_the_answer(&self) -> bool {
        self.candidates.iter().any(|candidate| candidate.run != self.right.run)
    }
}

pub(crate) fn with_unit(value: f64, unit: &str) -> String {
    followed_by_unit(formatting::shown(value), unit)
}

pub(crate) fn followed_by_unit(shown: String, unit: &str) -> String {
    let gap = if unit.starts_with(char::is_alphabetic) { " " } else { "" };
    let unit = if shown == "1" { singular(unit) } else { unit.into() };
    shown + gap + &unit
}

/// “key” for “keys”, by the rule of readouts' labels. A symbol such as “Gbit/s” stays as it is.
pub(crate) fn singular(unit: &str) -> String {
    let is_words = unit.chars().all(|letter| letter.is_lowercase() || letter == ' ');
    if is_words { Readout::count("", 1, unit).label } else { unit.into() }
}

fn is_near(one: Answer, other: Answer, tolerance: f64) -> bool {
    match (one, other) {
        (Answer::Number(one), Answer::Number(other)) => {
            let distance = (one - other).abs();
            is_equal(one, other) || distance < tolerance || is_equal(distance, tolerance)
        }
        _ => one == other,
    }
}
