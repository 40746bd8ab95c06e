//! A lesson while it is parsed, written or edited.
//!
//! A [`Draft`] owns its texts, and may be unfinished. Publishing it leaks the texts, and gives a
//! [`Lesson`] whose `&'static str`s the page can copy freely. The fields of a draft mean the same
//! as the fields of `Lesson` and [`Step`], which document them.

use super::{
    Control, Depth, Fact, Guess, IN_PRACTICE, Lesson, Own, Picture, Predict, RECAP, Step, StepKind,
    StepMetadata, StepName, Task,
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
    /// The author's own headings for `recap` and `in_practice`. An empty one means the usual
    /// heading.
    pub recap_title: String,
    pub in_practice_title: String,
    pub depth: Depth,
}

/// The editable form of a [`Step`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DraftStep {
    /// The line `Name:`, which counts only in a built-in lesson.
    pub name: Option<StepName>,
    pub line: usize,
    pub kind: StepKind,
    /// Set if this step only refers to a built-in step of `topic`: the slug of its lesson, and its
    /// name. Until `resolved` fills it in, such a step has only a title, and perhaps notes and a
    /// text for its slide.
    pub reference: Option<(String, StepName)>,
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

/// One of the answers from which the reader chooses.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    pub line: usize,
    pub label: String,
    /// The value that this answer predicts for the question's readout.
    pub value: f64,
    /// The feedback for a reader who chooses this answer. It may be empty.
    pub remark: String,
}

/// Looks up a topic's own way of grading typed answers, by the topic's slug.
pub type Guesses<'a> = &'a dyn Fn(&str) -> Option<&'static Guess>;

impl Draft {
    /// What is still missing before the lesson can be shown.
    pub fn unfinished(&self) -> Vec<LineError> {
        let mut errors = Vec::new();
        if self.title.is_empty() {
            errors.push((1, "the lesson has no title".into()));
        }
        if self.steps.is_empty() {
            errors.push((1, "the lesson has no step; begin one with “## Its title”".into()));
        }
        errors.extend(self.steps.iter().flat_map(DraftStep::unfinished));
        errors
    }

    /// The finished lesson. It stays in memory until the program ends.
    pub(super) fn publish(
        self,
        file: &'static str,
        slug: &'static str,
        own: Option<Own>,
        guesses: Guesses,
    ) -> Lesson {
        let steps: Vec<Step> = self.steps.into_iter().map(|step| step.publish(guesses)).collect();
        let title_or = |title: String, usual| if title.is_empty() { usual } else { leak(title) };
        Lesson {
            file,
            slug,
            title: self.title.leak(),
            terms: self.terms.leak(),
            own,
            steps: steps.leak(),
            opening: self.opening.leak(),
            recap: self.recap.leak(),
            in_practice: self.in_practice.leak(),
            recap_title: title_or(self.recap_title, RECAP),
            in_practice_title: title_or(self.in_practice_title, IN_PRACTICE),
            language: self.language.leak(),
            depth: self.depth,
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

    /// What is still missing before the step can be shown.
    pub fn unfinished(&self) -> Vec<LineError> {
        let mut errors = Vec::new();
        if self.title.trim().is_empty() {
            errors.push((self.line, "the step has no title".into()));
        }
        if let Some(question) = &self.question {
            errors.extend(question.unfinished(self.line));
        }
        if let Some(task) = &self.task {
            errors.extend(self.unfinished_task(task));
        }
        errors
    }

    fn unfinished_task(&self, task: &Task) -> Vec<LineError> {
        let mut errors = Vec::new();
        let mut report = |why: &str| errors.push((self.line, why.into()));
        if task.text.trim().is_empty() {
            report("the task has no words");
        }
        if task.goal.is_empty() {
            report("the task has no goal; write one such as `refused = 3`");
        }
        if task.hint.trim().is_empty() {
            report("the task has no hint");
        }
        if task.solution.is_empty() {
            report("the task has no solution; write one such as `burst=9`");
        }
        if self.controls.is_empty() {
            report("a task needs a control with which the reader can solve it");
        }
        errors
    }

    /// The finished step. Its texts stay in memory until the program ends.
    pub fn publish(self, guesses: Guesses) -> Step {
        let ask = self.question.map(|question| question.publish(guesses(&self.topic)));
        // On a slide without a run, the line breaks are the author's layout.
        let text = if self.kind.has_run() { self.text } else { with_hard_breaks(&self.text) };
        Step {
            name: self.name.unwrap_or(StepName::DEFAULT),
            line: self.line,
            kind: self.kind,
            title: leak(self.title),
            text: leak(text),
            topic: leak(self.topic),
            state: leak(self.state),
            until: self.until,
            ask,
            breaks: leak_all(self.breaks),
            charts: leak_all(self.charts),
            parts: leak_all(self.parts),
            picture: self.picture,
            fact: self.fact.map(leak),
            lead: leak(self.lead),
            controls: self.controls,
            task: self.task,
            after_action: self.after_action,
            metadata: self.metadata,
        }
    }
}

impl Question {
    /// What is still missing or wrong. `step_line` is the line of the step's title.
    fn unfinished(&self, step_line: usize) -> Vec<LineError> {
        let mut errors = Vec::new();
        let mut report = |line: usize, why: &str| errors.push((line, why.into()));
        if self.text.trim().is_empty() {
            report(step_line, "the question has no words");
        }
        if self.readout.is_empty() {
            report(step_line, "the question names no readout as its answer");
        }
        if self.choices.len() == 1 {
            report(step_line, "one answer is no choice; add another, or remove it");
        }

        for (index, choice) in self.choices.iter().enumerate() {
            if choice.label.trim().is_empty() {
                report(choice.line, "an answer has no words");
            }
            if self.choices[..index].iter().any(|earlier| earlier.value == choice.value) {
                report(
                    choice.line,
                    "an earlier answer stands for the same number; give each its own",
                );
            }
        }
        errors
    }

    /// `topic_guess` is the topic's way of grading typed answers, if it has one.
    fn publish(self, topic_guess: Option<&'static Guess>) -> Predict {
        let is_typed = self.choices.is_empty();
        let guess = topic_guess.filter(|guess| is_typed && (guess.applies_to)(&self.readout));

        let mut options = Vec::new();
        let mut remarks = Vec::new();
        for choice in self.choices {
            options.push((leak(choice.label), choice.value));
            remarks.push(leak(choice.remark));
        }
        Predict {
            question: leak(self.text),
            options: options.leak(),
            remarks: remarks.leak(),
            readout: leak(self.readout),
            guess,
        }
    }

    /// The editable form of a published question, whose step's title is in this line.
    fn of(published: &Predict, line: usize) -> Question {
        let mut choices = Vec::new();
        for (&(label, value), &remark) in published.options.iter().zip(published.remarks) {
            choices.push(Choice { line, label: label.into(), value, remark: remark.into() });
        }
        Question { text: published.question.into(), choices, readout: published.readout.into() }
    }
}

fn leak(text: String) -> &'static str {
    text.leak()
}

fn leak_all(texts: Vec<String>) -> &'static [&'static str] {
    let leaked: Vec<&str> = texts.into_iter().map(leak).collect();
    leaked.leak()
}

impl From<&Step> for DraftStep {
    fn from(step: &Step) -> DraftStep {
        let to_strings = |keys: &[&str]| keys.iter().map(|key| key.to_string()).collect();
        DraftStep {
            name: None,
            line: step.line,
            kind: step.kind,
            reference: None,
            title: step.title.into(),
            topic: step.topic.into(),
            state: step.state.into(),
            until: step.until,
            question: step.ask.as_ref().map(|ask| Question::of(ask, step.line)),
            text: step.text.into(),
            breaks: to_strings(step.breaks),
            charts: to_strings(step.charts),
            parts: to_strings(step.parts),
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
