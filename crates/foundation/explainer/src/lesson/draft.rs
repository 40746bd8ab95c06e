//! A lesson while it is read, written or edited. It owns its texts, and may be unfinished.

use super::{
    Control, Depth, Fact, Guess, IN_PRACTICE, Lesson, Own, Picture, Predict, RECAP, Step, StepKind,
    StepMetadata, Task,
};
use crate::prose::blocks::with_hard_breaks;
use link::Link;
use sim::Micros;

/// A line number and an error message.
pub type LineError = (usize, String);

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    pub title: String,
    pub author: String,
    /// A language tag, such as `de`. It may be empty.
    pub language: String,
    pub terms: String,
    pub steps: Vec<DraftStep>,
    pub opening: String,
    pub recap: String,
    pub in_practice: String,
    /// The author's own headings for the last two. Each may be empty.
    pub recap_title: String,
    pub in_practice_title: String,
    pub depth: Depth,
    pub successors: Vec<String>,
}

/// `Step` says what the fields mean.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DraftStep {
    pub line: usize,
    pub kind: StepKind,
    /// The lesson and the number of the built-in step of `topic` that this one stands for. Until it
    /// is resolved, the step has only a title, and perhaps notes and a question for its slide.
    pub reference: Option<(String, usize)>,
    pub title: String,
    pub topic: String,
    pub state: String,
    pub until: Micros,
    pub lead: String,
    pub question: Option<Question>,
    pub text: String,
    pub breaks: Vec<String>,
    pub charts: Vec<String>,
    pub parts: Vec<String>,
    pub picture: Picture,
    pub fact: Fact<String>,
    pub controls: Vec<Control>,
    pub task: Option<Task>,
    pub after_action: Option<Micros>,
    pub metadata: StepMetadata,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    pub text: String,
    pub choices: Vec<Choice>,
    /// The key of the readout that is the answer.
    pub readout: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    pub line: usize,
    pub label: String,
    /// The value of the readout for which this answer stands.
    pub value: f64,
    pub remark: String,
}

/// Finds an explainer's own way of reading typed answers, by its slug.
pub type Guesses<'a> = &'a dyn Fn(&str) -> Option<&'static Guess>;

impl Draft {
    /// What is still missing before the lesson can be shown.
    pub fn unfinished(&self) -> Vec<LineError> {
        let mut all = Vec::new();
        if self.title.is_empty() {
            all.push((1, "the lesson has no title".into()));
        }
        if self.steps.is_empty() {
            all.push((1, "the lesson has no step; begin one with “## Its title”".into()));
        } else if self.steps.iter().all(|step| step.metadata.is_retired) {
            all.push((1, "every step is retired; keep one, or retire the lesson instead".into()));
        }
        all.extend(self.steps.iter().flat_map(DraftStep::unfinished));
        for (earlier, step) in self.steps.iter().enumerate() {
            if step.metadata.follows.is_some_and(|number| number > earlier) {
                all.push((
                    step.line,
                    "“Follows” must name an earlier step, or 0 for the lesson’s start".into(),
                ));
            }
        }
        all
    }

    /// The finished lesson. It stays in memory until the program ends.
    pub(super) fn publish(
        self,
        file: &'static str,
        slug: &'static str,
        own: Option<Own>,
        guesses: Guesses,
    ) -> Lesson {
        let steps =
            self.steps.into_iter().map(|step| step.publish(guesses)).collect::<Vec<_>>().leak();
        let title_or = |title: String, usual| if title.is_empty() { usual } else { &*title.leak() };
        Lesson {
            file,
            slug,
            title: self.title.leak(),
            terms: self.terms.leak(),
            own,
            steps,
            opening: self.opening.leak(),
            recap: self.recap.leak(),
            in_practice: self.in_practice.leak(),
            recap_title: title_or(self.recap_title, RECAP),
            in_practice_title: title_or(self.in_practice_title, IN_PRACTICE),
            language: self.language.leak(),
            depth: self.depth,
            successors: self.successors.leak(),
        }
    }
}

impl DraftStep {
    pub fn has_run(&self) -> bool {
        self.kind.has_run()
    }

    /// The step's run, at the moment at which the step begins.
    pub fn link(&self) -> Link {
        super::run_link(&self.topic, &self.state)
    }

    pub fn unfinished(&self) -> Vec<LineError> {
        let mut all = Vec::new();
        let mut lacks = |is_missing: bool, line: usize, why: &str| {
            all.extend(is_missing.then(|| (line, why.into())))
        };
        lacks(self.title.trim().is_empty(), self.line, "the step has no title");
        if let Some(Question { text, choices, readout }) = &self.question {
            lacks(text.trim().is_empty(), self.line, "the question has no words");
            lacks(readout.is_empty(), self.line, "the question names no readout as its answer");
            lacks(
                choices.len() == 1,
                self.line,
                "one answer is no choice; add another, or remove it",
            );
            for (index, choice) in choices.iter().enumerate() {
                lacks(choice.label.trim().is_empty(), choice.line, "an answer has no words");
                let is_repeated =
                    choices[..index].iter().any(|earlier| earlier.value == choice.value);
                lacks(
                    is_repeated,
                    choice.line,
                    "an earlier answer stands for the same number; give each its own",
                );
            }
        }
        if let Some(Task { text, goal, hint, solution }) = &self.task {
            lacks(text.trim().is_empty(), self.line, "the task has no words");
            lacks(
                goal.is_empty(),
                self.line,
                "the task has no goal; write one such as `refused = 3`",
            );
            lacks(hint.trim().is_empty(), self.line, "the task has no hint");
            lacks(
                solution.is_empty(),
                self.line,
                "the task has no solution; write one such as `burst=9`",
            );
            lacks(
                self.controls.is_empty(),
                self.line,
                "a task needs a control with which the reader can solve it",
            );
        }
        all
    }

    /// The finished step. Its texts stay in memory until the program ends.
    pub fn publish(self, guesses: Guesses) -> Step {
        let text = |text: String| &*text.leak();
        let keys = |keys: Vec<String>| &*keys.into_iter().map(text).collect::<Vec<_>>().leak();
        let ask = self.question.map(|question| Predict {
            guess: guesses(&self.topic).filter(|guess| {
                question.choices.is_empty() && (guess.applies_to)(&question.readout)
            }),
            question: text(question.text),
            remarks: keys(question.choices.iter().map(|it| it.remark.clone()).collect()),
            options: question
                .choices
                .into_iter()
                .map(|it| (text(it.label), it.value))
                .collect::<Vec<_>>()
                .leak(),
            readout: text(question.readout),
        });
        // On a slide without a run, the lines are the author's layout.
        let body = if self.kind.has_run() { self.text } else { with_hard_breaks(&self.text) };
        Step {
            line: self.line,
            kind: self.kind,
            title: text(self.title),
            text: text(body),
            topic: text(self.topic),
            state: text(self.state),
            until: self.until,
            ask,
            breaks: keys(self.breaks),
            charts: keys(self.charts),
            parts: keys(self.parts),
            picture: self.picture,
            fact: self.fact.map(text),
            lead: text(self.lead),
            controls: self.controls,
            task: self.task,
            after_action: self.after_action,
            metadata: self.metadata,
        }
    }
}

impl From<&Step> for DraftStep {
    fn from(step: &Step) -> DraftStep {
        let keys = |keys: &[&str]| keys.iter().map(|key| key.to_string()).collect();
        let choice = |(&(label, value), &remark): (&(&str, f64), &&str)| Choice {
            line: step.line,
            label: label.into(),
            value,
            remark: remark.into(),
        };
        let question = step.ask.as_ref().map(|ask| Question {
            text: ask.question.into(),
            choices: ask.options.iter().zip(ask.remarks).map(choice).collect(),
            readout: ask.readout.into(),
        });
        DraftStep {
            line: step.line,
            kind: step.kind,
            reference: None,
            title: step.title.into(),
            topic: step.topic.into(),
            state: step.state.into(),
            until: step.until,
            question,
            text: step.text.into(),
            breaks: keys(step.breaks),
            charts: keys(step.charts),
            parts: keys(step.parts),
            picture: step.picture,
            fact: step.fact.map(String::from),
            lead: step.lead.into(),
            controls: step.controls.clone(),
            task: step.task.clone(),
            after_action: step.after_action,
            metadata: step.metadata.clone(),
        }
    }
}
