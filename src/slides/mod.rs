//! A lesson as slides: what each one says, what it plays, and how large its picture is. The
//! projector, the speaker's window and the exported files all show this one description.

mod film;
mod notes;
mod pages;
mod recap;
#[cfg(test)]
mod tests;

pub use film::{Film, Timing, asked_scene};
pub use pages::pages;

use explainer::Entry;
use teaching::fact::Evidence;
use teaching::lesson::StepKind;
use teaching::prose;
use teaching::snapshots::Screen;
use teaching::{Lesson, Step, StepName, handout};

/// The width and height of the slide for which the other measures are given, in pixels.
/// `assets/slides.css` has the same proportions.
pub const SIZE: (f32, f32) = (1280.0, 720.0);
pub const PICTURE: Screen = Screen { name: "slide", width: 1168.0, height: 510.0, text: 20.0 };
/// The picture's top left corner.
pub const PICTURE_AT: (f32, f32) = (56.0, 86.0);
pub const TITLE_PX: f32 = 38.0;
pub const PROMPT_PX: f32 = 30.0;
pub const OPTION_PX: f32 = 26.0;
/// A text shrinks to this size, which is 18 points. A longer one gets more pages.
pub const LEAST_TEXT_PX: f32 = 24.0;
/// Other moves may meet a task's goal as well as ours do.
const ONE_SOLUTION: &str = "One solution";

/// The part of a lesson that a slide shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The lesson's title. The text before the first step is for the speaker.
    Opening,
    Step(StepName),
    /// A page of the summary, counted from 0.
    Recap(usize),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    #[default]
    Title,
    Text,
    Picture,
}

impl Kind {
    pub fn of(step: StepKind) -> Kind {
        match step {
            StepKind::Title => Kind::Title,
            StepKind::Text => Kind::Text,
            StepKind::Run | StepKind::BuiltIn => Kind::Picture,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slide {
    pub kind: Kind,
    pub title: &'static str,
    /// The Markdown of a text slide, or the text under the title of a title slide.
    pub text: String,
    /// The plain text under the picture, such as the question. It may be empty, or have several
    /// lines.
    pub prompt: String,
    pub options: Vec<&'static str>,
    /// The index of the right option.
    pub right: Option<usize>,
    /// What is revealed if there are no options: a number, or the solution of a task.
    pub answer: String,
    /// Whether the slide has a question or a task, and so something to reveal.
    pub asks: bool,
    /// Plain paragraphs for the speaker, with an empty line between them.
    pub notes: String,
}

/// All slides of a lesson, in their order.
pub fn deck(lesson: &Lesson) -> Vec<Part> {
    deck_of(lesson, &lesson.order_around(lesson.first_step()))
}

/// The slides for some steps of a lesson. The opening comes with its first step, and the summary
/// with its last.
pub fn deck_of(lesson: &Lesson, steps: &[StepName]) -> Vec<Part> {
    let mut parts = Vec::new();
    if !lesson.opening.is_empty()
        && steps.first().is_some_and(|first| lesson.position_of(*first) == 0)
    {
        parts.push(Part::Opening);
    }
    parts.extend(steps.iter().copied().map(Part::Step));
    if steps.last().is_some_and(|last| lesson.ends_with(*last)) {
        parts.extend((0..recap::pages(lesson).len()).map(Part::Recap));
    }
    parts
}

/// The letter before the option with this index.
pub fn letter(option: usize) -> char {
    ('A'..='Z').nth(option).unwrap_or('?')
}

/// Whether a result can begin a caption. A readout has a dash or a question mark until the run has
/// its number.
pub fn has_value(result: &Evidence) -> bool {
    match result {
        Evidence::Readout(readout) => !["", "–", "?"].contains(&readout.text.as_str()),
        Evidence::Check(_) => true,
    }
}

impl Slide {
    /// `entry` is the topic of a step. `None` if the lesson has no such part.
    pub fn of(lesson: &Lesson, part: Part, entry: Option<&Entry>) -> Option<Slide> {
        Some(match part {
            Part::Opening => Slide {
                title: lesson.title,
                notes: notes::plain(&[lesson.opening], &[]),
                ..Slide::default()
            },
            Part::Step(name) => Slide::of_step(lesson.step(name)?, entry),
            Part::Recap(page) => recap::slide(lesson, page)?,
        })
    }

    /// Runs the step to its end, for the right answer and the numbers in its texts.
    pub fn of_step(step: &Step, entry: Option<&Entry>) -> Slide {
        match entry {
            Some(entry) if step.has_run() => Slide::with_picture(step, entry),
            _ => Slide::without_picture(step),
        }
    }

    fn without_picture(step: &Step) -> Slide {
        let kind = if step.kind == StepKind::Title { Kind::Title } else { Kind::Text };
        let notes = notes::plain(&[&step.metadata.notes], &[]);
        Slide { kind, title: step.title, text: step.text.into(), notes, ..Slide::default() }
    }

    fn with_picture(step: &Step, entry: &Entry) -> Slide {
        let readouts = &handout::quoted(entry, step, &*handout::explained(entry, step));
        let options: Vec<_> =
            step.ask.iter().flat_map(|ask| ask.options).map(|(label, _)| *label).collect();
        let truth = step.ask.as_ref().and_then(|ask| ask.correct_answer(readouts));
        let right = truth.as_ref().and_then(|truth| truth.right);
        let answer = match truth {
            Some(truth) if right.is_none() => truth.shown,
            None if step.task.is_some() => solution(entry, step),
            _ => String::new(),
        };
        let asks = !step.prompt().is_empty();
        let prompt = prose::plain(prompt(step), readouts);
        let mut slide = Slide {
            kind: Kind::Picture,
            title: step.title,
            prompt,
            options,
            right,
            answer,
            asks,
            ..Slide::default()
        };
        slide.notes = notes::of_step(step, &slide, readouts);
        slide
    }

    /// The text of each page. A slide has several if its text is too long for one.
    pub fn pages(&self) -> Vec<String> {
        pages(self.kind, &self.text)
    }

    /// A sentence with the right option, the number or the solution. Empty if the slide asks
    /// nothing.
    pub fn verdict(&self) -> String {
        let right_option =
            self.right.and_then(|index| Some((letter(index), self.options.get(index)?)));
        if let Some((letter, words)) = right_option {
            format!("The answer is {letter}: {words}.")
        } else if self.answer.is_empty() {
            String::new()
        } else if self.answer.starts_with(ONE_SOLUTION) {
            format!("{}.", self.answer)
        } else {
            format!("The answer is {}.", self.answer)
        }
    }
}

/// The moves that solve a step's task, named by their controls.
fn solution(entry: &Entry, step: &Step) -> String {
    let room = handout::Room { width: PICTURE.width, height: PICTURE.height };
    let moves = handout::sheet(entry, 0, step, room).solution;
    format!("{ONE_SOLUTION} – {}", moves.trim_end_matches('.'))
}

/// The step's line `Slide`, or else its whole question or task.
fn prompt(step: &Step) -> &str {
    if step.metadata.slide.is_empty() { step.prompt() } else { &step.metadata.slide }
}
