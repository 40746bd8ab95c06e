//! Marks a student's homework. The file has only the answers, so each question is generated again
//! from the exam's seed and the student's name.

use super::class::{Problem, Submission};
use super::hand_in::Reply;
use super::name::Name;
use super::{Runnable, question_id, seeds};
use practice::{Answer, QuestionKind, Variant, formatting};
use quantity::{Number, Separators};
use sim::decimal;

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    Right,
    Wrong,
    Blank,
    /// With the reason.
    NotMarked(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub seed: u64,
    pub verdict: Verdict,
    /// The student's answer and the right one, in words.
    pub given: String,
    pub right: String,
    /// Why the teacher should check this mark.
    pub doubt: Option<String>,
}

impl Mark {
    pub fn of(exam_seed: u64, runnable: &Runnable, name: &Name, reply: &Reply) -> Mark {
        let seed = seeds::of_homework(exam_seed, &runnable.exercise, name);
        let not_marked = |why| Mark {
            seed,
            verdict: Verdict::NotMarked(why),
            given: "".into(),
            right: "".into(),
            doubt: None,
        };
        let variant = match runnable.variant(seed) {
            Ok(variant) if question_id::matches(&reply.question, &runnable.exercise, &variant) => {
                variant
            }
            Ok(_) => return not_marked("the exercise has changed since the student saw it".into()),
            Err(why) => return not_marked(why),
        };
        let verdict = match reply.answer {
            Some(answer) if variant.accepts(answer) => Verdict::Right,
            Some(_) => Verdict::Wrong,
            None => Verdict::Blank,
        };
        let given = match reply.answer {
            // Rounded, a wrong answer could look like the right one.
            Some(Answer::Number(value)) => formatting::exact(value),
            Some(option) => variant.in_words(option),
            None => String::new(),
        };
        let doubt = match (reply.answer, &verdict, variant.question_kind) {
            (Some(Answer::Number(value)), Verdict::Wrong, QuestionKind::Number) => {
                doubt_about(value, &variant)
            }
            _ => None,
        };
        let correction = question_id::correction_since(
            &reply.question,
            &runnable.exercise,
            runnable.entry.meta,
            &variant,
        );
        let doubt = doubt.or_else(|| {
            let what = reply.answer.and(correction)?;
            Some(format!("This may have been answered before a correction of the model: {what}"))
        });
        Mark { seed, verdict, given, right: variant.in_words(variant.right.answer), doubt }
    }

    pub fn in_words(&self) -> String {
        let doubt = self.doubt.as_ref().map(|doubt| format!(". {doubt}")).unwrap_or_default();
        match &self.verdict {
            Verdict::Right => format!("Right: {}{doubt}", self.given),
            Verdict::Wrong => {
                format!("Wrong: {}. The answer is: {}{doubt}", self.given, self.right)
            }
            Verdict::Blank => format!("Not answered. The answer is: {}", self.right),
            Verdict::NotMarked(why) => format!("Not marked: {why}"),
        }
    }
}

/// Whether a wrong number may be the right one with a misread separator. A file has only the value
/// of an answer, and may come from a page that read `1.700` as 1.7 without asking.
fn doubt_about(value: f64, variant: &Variant) -> Option<String> {
    let spellings = [decimal::fixed(value, 3), decimal::grouped(value as i64)];
    spellings.iter().find_map(|typed| {
        let number =
            Number::parse(typed, Separators::Typed).ok().filter(|number| number.value == value)?;
        let meant = number.alternative.filter(|meant| variant.accepts(Answer::Number(*meant)))?;
        Some(format!(
            "The student may have typed “{typed}” for {}, which would be right",
            formatting::exact(meant)
        ))
    })
}

/// One student's marks.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub submission: Submission,
    pub marks: Vec<Mark>,
}

impl Row {
    /// Sentences about everything that the teacher should check.
    pub fn doubts(&self) -> Vec<String> {
        let doubtful = self.marks.iter().zip(1..).filter(|(mark, _)| mark.doubt.is_some());
        let about_marks =
            doubtful.map(|(mark, number)| format!("Question {number}. {}.", mark.in_words()));
        self.submission.warnings.iter().cloned().chain(about_marks).collect()
    }

    pub fn problems(&self) -> impl Iterator<Item = Problem> {
        self.marks.iter().zip(1..).filter_map(|(mark, number)| match &mark.verdict {
            Verdict::NotMarked(why) => Some(Problem::new(
                &self.submission.file,
                format!("question {number} is not marked: {why}. The others count"),
            )),
            _ => None,
        })
    }
}

/// How many marks are right, and how many could be marked.
pub fn score<'a>(marks: impl IntoIterator<Item = &'a Mark>) -> (usize, usize) {
    let marked: Vec<_> =
        marks.into_iter().filter(|mark| !matches!(mark.verdict, Verdict::NotMarked(_))).collect();
    (marked.iter().filter(|mark| mark.verdict == Verdict::Right).count(), marked.len())
}
