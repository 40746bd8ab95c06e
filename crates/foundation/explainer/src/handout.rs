//! Lessons as plain data, for printing and for the teacher's window. Each step has its text, its
//! computed values and its picture.

use super::fact::{Evidence, evidence};
use super::lesson::Input;
use super::{
    Check, Entry, Lesson, Parts, Picture, Player, Predict, Readout, Step, Study, Verdict, View,
    grouped, prose,
};
use crate::description;
use draw::chart::Chart;
use draw::scene::Scene;

/// The maximum number of `refine` calls for a picture based on random samples. More calls make no
/// visible difference.
const ROUNDS: usize = 64;

/// One lesson step in the handout. The picture shows the step's end, or its start if the step asks
/// a question.
pub struct Sheet {
    /// The number of the step in its lesson, counted from 1.
    pub number: usize,
    pub title: &'static str,
    pub text: String,
    pub question: Option<Question>,
    /// The solution of the step's task in words; empty without a task.
    pub solution: String,
    pub scene: Scene,
    /// The picture's alt text.
    pub describe: String,
    /// The readout or check of the step. `None` if it would give the answer away.
    pub fact: Option<String>,
    /// For a step with a question or a task: the picture at the end of the step, which shows the
    /// answer.
    pub result: Option<Scene>,
    /// The values for the step's texts.
    pub readouts: Vec<Readout>,
}

pub struct Question {
    pub words: String,
    /// The answers to choose from. Empty: the reader writes a number.
    pub options: Vec<&'static str>,
    pub answer: String,
}

/// The right answer to a question, computed by the model.
pub struct CorrectAnswer {
    pub value: f64,
    /// The right answer with its unit.
    pub shown: String,
    /// The index of the right option, if the question has options.
    pub right: Option<usize>,
}

impl Predict {
    /// The right answer to the question. `readouts` are those at the end of the step.
    pub fn correct_answer(&self, readouts: &[Readout]) -> Option<CorrectAnswer> {
        let readout = readouts.iter().find(|readout| readout.key == self.readout)?;
        let value = readout.value?;
        Some(CorrectAnswer { value, shown: prose::with_unit(readout), right: self.right(value) })
    }

    /// The feedback that states the correct answer after a wrong guess.
    pub fn words(&self, truth: &CorrectAnswer) -> String {
        let shown = &truth.shown;
        match truth.right.and_then(|i| self.options.get(i)) {
            Some((label, _)) if label == shown => format!("it is {shown}."),
            // The label of an option, such as “2: generation 3”, may contain the right value
            // already. Then the value is not repeated.
            Some((label, _)) if label.contains(shown.as_str()) => format!("“{label}” is right."),
            // For options such as “v0, the old value”, the numeric value is only an internal code,
            // so it is not shown.
            Some((label, _))
                if !self
                    .options
                    .iter()
                    .any(|(label, value)| label.contains(&grouped(*value as i64))) =>
            {
                format!("“{label}” is right.")
            }
            Some((label, _)) => format!("“{label}” is right: {shown}."),
            None => format!("it is {shown}."),
        }
    }
}

/// Creates a player at the beginning of a lesson step.
pub fn opened(entry: &Entry, step: &Step) -> Box<dyn Player> {
    (entry.open)(&step.link()).0
}

/// Creates a player for a lesson step and advances it to the step's end.
pub fn run(entry: &Entry, step: &Step) -> Box<dyn Player> {
    let mut player = opened(entry, step);
    player.seek(step.end().max(player.now()));
    player
}

/// The run that a step's explanation is about: the step's own at its end, or that of its task's
/// solution.
pub fn explained(entry: &Entry, step: &Step) -> Box<dyn Player> {
    step.solution(entry)
        .map_or_else(|| run(entry, step), |solved| (entry.open)(&solved.link_at(solved.until)).0)
}

/// Samples until a picture that rests on random samples stands still.
pub fn refine(player: &mut dyn Player) {
    for _ in 0..ROUNDS {
        if !player.refine() {
            break;
        }
    }
}

/// The size of pictures in CSS pixels.
#[derive(Clone, Copy)]
pub struct Room {
    pub width: f32,
    pub height: f32,
}

/// The picture that belongs to a lesson's step, at the current moment of the run.
pub fn picture(player: &mut dyn Player, step: &Step, view: &View) -> Scene {
    let diagram = if step.picture == Picture::Diagram { player.diagram_alone(view) } else { None };
    diagram.unwrap_or_else(|| player.scene(view))
}

/// Lays out a lesson's step for the handout. `number` is the number of the step in its lesson,
/// counted from 1.
pub fn sheet(entry: &Entry, number: usize, step: &Step, room: Room) -> Sheet {
    let mut player = explained(entry, step);
    refine(&mut *player);
    let readouts = player.readouts();
    let parts = Parts::named(player.parts(), step.parts);
    let view = View { follow: player.followed(), parts, ..View::sized(room.width, room.height) };
    let mut scene = picture(&mut *player, step, &view);
    let mut describe = description::of_scene(&scene, &*player);
    let mut fact = fact(&*player, step);
    let mut result = None;
    if !step.prompt().is_empty() {
        // The picture beside a question must not show the answer, so it shows the beginning of the
        // step, not its end.
        let mut before = opened(entry, step);
        fact = None;
        result = Some(std::mem::replace(&mut scene, picture(&mut *before, step, &view)));
        describe = description::of_scene(&scene, &*before);
    }
    Sheet {
        number,
        title: step.title,
        text: prose::blocks::plain(step.text, &readouts),
        question: step.ask.as_ref().map(|ask| question(ask, &readouts)),
        solution: solution(step, player.schema()),
        scene,
        describe,
        fact,
        result,
        readouts,
    }
}

/// The charts at the end of a lesson's step. Charts that need long computations are computed in
/// small portions.
pub struct Plots {
    step: &'static Step,
    of_run: Vec<Chart>,
    studies: Vec<Box<dyn Study>>,
}

impl Plots {
    pub fn of(entry: &Entry, step: &'static Step) -> Plots {
        let mut plots = Plots { step, of_run: Vec::new(), studies: Vec::new() };
        if !step.charts.is_empty() {
            let player = run(entry, step);
            plots.of_run = player.charts();
            plots.studies = player.studies();
            plots.studies.retain(|study| step.charts.contains(&study.chart().key));
        }
        plots
    }

    /// Works on the charts for some milliseconds. `false`: all charts are complete.
    pub fn work(&mut self) -> bool {
        // Works on the first incomplete computation.
        self.studies.iter_mut().find(|study| study.progress() < 1.0).is_some_and(|study| {
            study.step();
            true
        })
    }

    /// The charts in the order in which the step names them.
    pub fn charts(&self) -> Vec<Chart> {
        let computed: Vec<Chart> = self.studies.iter().map(|study| study.chart()).collect();
        let find = |key: &&str| {
            self.of_run.iter().chain(&computed).find(|chart| chart.key == *key).cloned()
        };
        self.step.charts.iter().filter_map(find).collect()
    }
}

/// Formats a lesson step's featured readout or check as text.
fn fact(player: &dyn Player, step: &Step) -> Option<String> {
    Some(match evidence(player, step, &[]).filter(|_| step.has_run())? {
        Evidence::Readout(readout) => format!("{}: {}", prose::with_unit(&readout), readout.label),
        Evidence::Check(Check { claim, verdict: Verdict::Holds, .. }) => format!("✓ {claim}"),
        Evidence::Check(Check { breach, verdict: Verdict::Broken(..), .. }) => {
            format!("✕ {breach}")
        }
    })
}

/// Names each move by the label of its control. Moves that are made in the picture have no such
/// name.
fn solution(step: &Step, schema: &[crate::SettingSpec]) -> String {
    let Some(task) = &step.task else { return String::new() };
    let moves: Option<Vec<String>> =
        task.solution.iter().map(|change| move_in_words(change, step, schema)).collect();
    moves.map_or("As in the picture.".into(), |moves| moves.join("; then ") + ".")
}

fn move_in_words(change: &str, step: &Step, schema: &[crate::SettingSpec]) -> Option<String> {
    if let Some((key, value)) = crate::lesson::control::setting_in(change) {
        let spec = schema.iter().find(|spec| spec.key == key)?;
        return Some(format!("{}: {}", spec.label, spec.show(spec.read(value).ok()?)));
    }
    step.controls.iter().find_map(|control| {
        let label = prose::plain(&control.label, &[]);
        match control.input(schema) {
            Ok(Input::Stops(stops)) => {
                let position =
                    (0..=stops.last()).find(|position| stops.action(*position) == change)?;
                Some(format!("{label}: {}", stops.label(position)))
            }
            Ok(Input::Text { start }) => {
                let typed = change.strip_prefix(start)?.strip_suffix(')')?;
                Some(format!("{label}: {}", link::decode(typed)))
            }
            _ => (control.target == change).then_some(label),
        }
    })
}

fn question(ask: &Predict, readouts: &[Readout]) -> Question {
    let answer = ask.correct_answer(readouts).map(|truth| ask.words(&truth)).unwrap_or_default();
    // In the handout, the answer begins a sentence, so it gets a capital letter. On the page, it
    // continues a sentence.
    let mut letters = answer.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    Question {
        words: prose::plain(ask.question, readouts),
        options: ask.options.iter().map(|(label, _)| *label).collect(),
        answer: first.chain(letters).collect(),
    }
}

pub fn lesson(entry: &Entry, lesson: &Lesson, room: Room) -> Vec<Sheet> {
    let numbered = (1..).zip(lesson.steps);
    numbered.map(|(number, step)| sheet(entry, number, step, room)).collect()
}
