//! Makes a variant: draws the numbers, and runs the model to find the answer.
//!
//! There are three ways to find it. `Answer: formula` reads it off one run's readouts. `Answer:
//! smallest of 1..9` runs the model once for each value, which the link gets as `{tried}`, and
//! tests the `Goal`. Numbered answers are tried in the same way.

use crate::bindings::{Bindings, Style};
use crate::exercise::{Exercise, Key, Template};
use crate::variant::with_unit;
use crate::{Answer, Candidate, QuestionKind, Run, Variant, formatting};
use explainer::Entry;
use sim::random::stream;
use teaching::lesson::draft::LineError;
use teaching::lesson::properties::key_and_rest;

/// The most values that are tried. Each takes a simulation.
const MOST_TRIED: usize = 24;

/// Which of the candidates that meet the goal is right.
#[derive(Clone, Copy)]
enum Wanted {
    Smallest,
    Largest,
    Only,
}

const SEARCHES: [(&str, Wanted); 3] = [
    ("smallest of ", Wanted::Smallest),
    ("largest of ", Wanted::Largest),
    ("one of ", Wanted::Only),
];

/// A candidate answer, with the drawn numbers and the readouts at the end of its run.
type Trial = (Candidate, Bindings);

struct Solver<'a> {
    exercise: &'a Exercise,
    entry: &'a Entry,
    numbers: Bindings,
    label: String,
    unit: String,
}

impl Exercise {
    /// The same seed gives the same variant on every machine. `entry` is the explainer of the
    /// exercise's topic.
    pub fn variant(&self, entry: &Entry, seed: u64) -> Result<Variant, LineError> {
        let numbers = Bindings::draw(self, seed)?;
        let field = prose(self.get(Key::Control).or(self.get(Key::Field)), &numbers)?;
        let (label, unit) = field.split_once('_').unwrap_or((&field, ""));
        let solver = Solver {
            exercise: self,
            entry,
            numbers,
            label: label.trim().into(),
            unit: unit.trim().into(),
        };
        let mut variant = solver.solve()?;
        if variant.question_kind == QuestionKind::Choice && !variant.is_pointed_at() {
            // A Fisher–Yates shuffle, so that the right option is not always in the same place.
            let mut random = stream(seed, "options");
            for last in 1..variant.candidates.len() {
                variant.candidates.swap(last, random.below(last as u32 + 1) as usize);
            }
        }
        Ok(variant)
    }
}

/// An optional line with its gaps filled, or an empty text.
fn prose(line: Option<&Template>, numbers: &Bindings) -> Result<String, LineError> {
    line.map_or(Ok(String::new()), |line| numbers.fill(line, Style::Prose))
}

impl Solver<'_> {
    fn solve(self) -> Result<Variant, LineError> {
        let exercise = self.exercise;
        let (question_kind, wanted, trials) = self.trials()?;
        let (right, mut solved) = self.right_one(&trials, wanted)?.clone();
        match right.answer {
            Answer::Number(value) => solved.set("answer", &formatting::exact(value)),
            Answer::Option(_) => solved.set("answer", &right.words),
        }
        Ok(Variant {
            question: self.numbers.fill(&exercise.question, Style::Prose)?,
            before: Run::before(exercise, &self.numbers, self.entry)?,
            question_kind,
            tolerance: self.tolerance(right.answer)?,
            on_paper: exercise
                .all(Key::OnPaper)
                .map(|line| self.worked_out(line))
                .collect::<Result<_, _>>()?,
            mistakes: self.mistakes(&trials, &solved)?,
            explanation: solved.fill(&exercise.explanation, Style::Prose)?,
            candidates: trials.into_iter().map(|(candidate, _)| candidate).collect(),
            right,
            label: self.label,
            unit: self.unit,
        })
    }

    fn trials(&self) -> Result<(QuestionKind, Wanted, Vec<Trial>), LineError> {
        let exercise = self.exercise;
        if !exercise.options.is_empty() {
            self.refuse(
                &[Key::Answer, Key::Field, Key::Control, Key::Within],
                "numbered answers, which “Goal” decides",
            )?;
            return Ok((QuestionKind::Choice, Wanted::Only, self.try_options()?));
        }
        let line = exercise.require(Key::Answer)?;
        let search = SEARCHES
            .iter()
            .find_map(|(words, wanted)| Some((*wanted, line.code().strip_prefix(words)?)));
        let Some((wanted, values)) = search else {
            self.refuse(
                &[Key::Goal, Key::Control],
                "this answer; it needs one such as “smallest of 1..9”",
            )?;
            return Ok((QuestionKind::Number, Wanted::Only, vec![self.read_off(line)?]));
        };
        let question_kind = if exercise.get(Key::Control).is_some() {
            QuestionKind::Slider
        } else {
            QuestionKind::Number
        };
        Ok((question_kind, wanted, self.try_values(&line.with_text(values))?))
    }

    /// Fails if the exercise has one of these lines, which would have no effect with `what`.
    fn refuse(&self, keys: &[Key], what: &str) -> Result<(), LineError> {
        let line = keys.iter().find_map(|key| self.exercise.get(*key));
        line.map_or(Ok(()), |line| Err(line.error(format!("this line does not go with {what}"))))
    }

    fn in_words(&self, value: f64) -> String {
        format!("{} {}", self.label, with_unit(value, &self.unit)).trim().into()
    }

    /// The answer that the one run's readouts give.
    fn read_off(&self, formula: &Template) -> Result<Trial, LineError> {
        let run = Run::deciding(self.exercise, &self.numbers, self.entry)?;
        let ended = self.numbers.with_run(&*run.open(self.entry)?);
        let value = ended.number(formula)?;
        let caption = prose(self.exercise.get(Key::Caption), &ended)?;
        let answer = Answer::Number(value);
        let words = self.in_words(value);
        Ok((Candidate { answer, words, run, caption, meets_goal: true }, ended))
    }

    fn try_values(&self, list: &Template) -> Result<Vec<Trial>, LineError> {
        let texts = self.numbers.values(list)?;
        let values: Vec<f64> = texts
            .iter()
            .map(|text| self.numbers.number(&list.with_text(text)))
            .collect::<Result<_, _>>()?;
        if values.len() > MOST_TRIED || !values.is_sorted() {
            return Err(
                list.error(format!("write at most {MOST_TRIED} values, the smallest first"))
            );
        }
        let mut trials = Vec::new();
        for value in values {
            let tried = formatting::exact(value);
            let trial = self.trial(Answer::Number(value), self.in_words(value), &tried, &trials)?;
            trials.push(trial);
        }
        Ok(trials)
    }

    fn try_options(&self) -> Result<Vec<Trial>, LineError> {
        let mut trials = Vec::new();
        for (index, (line, _)) in self.exercise.options.iter().enumerate() {
            let Some((words, tried)) =
                line.text.strip_suffix('`').and_then(|text| text.rsplit_once('`'))
            else {
                return Err(
                    line.error("end this answer with what {tried} stands for, between ` signs")
                );
            };
            let words = self.numbers.fill(&line.with_text(words), Style::Prose)?;
            let tried = self.numbers.fill(&line.with_text(tried), Style::Link)?;
            trials.push(self.trial(Answer::Option(index), words, &tried, &trials)?);
        }
        Ok(trials)
    }

    /// Runs the model with `tried` in place of `{tried}`, unless an earlier trial has the same run.
    fn trial(
        &self,
        answer: Answer,
        words: String,
        tried: &str,
        earlier: &[Trial],
    ) -> Result<Trial, LineError> {
        let mut numbers = self.numbers.clone();
        numbers.set("tried", tried);
        let run = Run::deciding(self.exercise, &numbers, self.entry)?;
        let mut ended = match earlier.iter().find(|(candidate, _)| candidate.run == run) {
            Some((_, ended)) => ended.clone(),
            None => self.numbers.with_run(&*run.open(self.entry)?),
        };
        ended.set("tried", tried);
        let meets_goal = ended.is_met(self.exercise.require(Key::Goal)?)?;
        let caption = prose(self.exercise.get(Key::Caption), &ended)?;
        Ok((Candidate { answer, words, run, caption, meets_goal }, ended))
    }

    fn right_one<'t>(&self, trials: &'t [Trial], wanted: Wanted) -> Result<&'t Trial, LineError> {
        let good: Vec<_> = trials.iter().filter(|(candidate, _)| candidate.meets_goal).collect();
        match (wanted, &good[..]) {
            (Wanted::Smallest, [right, ..])
            | (Wanted::Largest, [.., right])
            | (Wanted::Only, [right]) => Ok(right),
            _ => {
                let goal = self.exercise.require(Key::Goal)?;
                Err(goal.error(format!("{} answers meet the goal, and one must", good.len())))
            }
        }
    }

    /// Reads `Within: 2` or `Within: 10%`.
    fn tolerance(&self, right: Answer) -> Result<f64, LineError> {
        let (Some(line), Answer::Number(right)) = (self.exercise.get(Key::Within), right) else {
            return Ok(0.0);
        };
        let distance = match line.code().strip_suffix('%') {
            Some(percent) => right * self.numbers.number(&line.with_text(percent))? / 100.0,
            None => self.numbers.number(line)?,
        };
        Ok(distance.abs())
    }

    /// The answer that a formula gives without a run. For a choice, it gives the option's number.
    fn worked_out(&self, formula: &Template) -> Result<Answer, LineError> {
        let value = self.numbers.number(formula)?;
        if self.exercise.options.is_empty() {
            return Ok(Answer::Number(value));
        }
        let index = (0..self.exercise.options.len()).find(|index| (index + 1) as f64 == value);
        index
            .map(Answer::Option)
            .ok_or_else(|| formula.error("this must give the number of one of the answers"))
    }

    /// Each typical wrong answer with its remark: the lines `Mistake`, and the wrong options.
    fn mistakes(
        &self,
        trials: &[Trial],
        solved: &Bindings,
    ) -> Result<Vec<(Answer, String)>, LineError> {
        let mut all = Vec::new();
        for line in self.exercise.all(Key::Mistake) {
            let (formula, words) = key_and_rest(&line.text)
                .ok_or(line.error("begin with a formula between ` signs"))?;
            all.push((
                self.worked_out(&line.with_text(formula))?,
                solved.fill(&line.with_text(words), Style::Prose)?,
            ));
        }
        for ((_, remark), (candidate, ended)) in self.exercise.options.iter().zip(trials) {
            if remark.is_some() && !candidate.meets_goal {
                all.push((candidate.answer, prose(remark.as_ref(), ended)?));
            }
        }
        Ok(all)
    }
}
