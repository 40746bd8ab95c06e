//! Turns a lesson into plain data, for printed handouts and for the teacher's window.
//!
//! Each step of the lesson becomes a [`Sheet`]. To make one, the step's simulation is run to its
//! end, which gives the picture, the readouts (metrics) that the text quotes, and the right answer
//! to the step's question.

use crate::description;
use crate::fact::{Evidence, evidence};
use crate::lesson::control::setting_in;
use crate::lesson::{Control, Input};
use crate::{Lesson, Picture, Predict, Step, prose};
use draw::chart::Chart;
use draw::scene::Scene;
use explainer::{
    Check, Entry, Parts, PlainPlayer, Player, Readout, SettingSpec, Study, Verdict, View, grouped,
};

/// The maximum number of `refine` calls for a picture based on random samples. More calls make no
/// visible difference.
pub(crate) const MOST_REFINEMENTS: usize = 64;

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
    /// The values of the placeholders, such as `{moved}`, in the step's texts.
    pub readouts: Vec<Readout>,
}

/// A step's question, without markup.
pub struct Question {
    pub words: String,
    /// The answers to choose from. Empty: the reader writes a number.
    pub options: Vec<&'static str>,
    /// A sentence with the right answer.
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
    pub fn words(&self, answer: &CorrectAnswer) -> String {
        let shown = &answer.shown;
        let Some((label, _)) = answer.right.and_then(|index| self.options.get(index)) else {
            return format!("it is {shown}.");
        };
        if label == shown {
            return format!("it is {shown}.");
        }

        // A label such as “2: generation 3” contains the right value already.
        let label_has_value = label.contains(shown.as_str());
        if label_has_value || self.has_coded_values() {
            format!("“{label}” is right.")
        } else {
            format!("“{label}” is right: {shown}.")
        }
    }

    /// Whether no option's label mentions its value. The values are then only internal codes, which
    /// mean nothing to the reader.
    fn has_coded_values(&self) -> bool {
        !self.options.iter().any(|(label, value)| label.contains(&grouped(*value as i64)))
    }
}

/// Creates a player at the beginning of a lesson step.
pub fn opened(entry: &Entry, step: &Step) -> Box<dyn Player> {
    let (player, _complaints) = (entry.open)(&step.link());
    player
}

/// Creates a player for a lesson step and advances it to the step's end.
pub fn run(entry: &Entry, step: &Step) -> Box<dyn Player> {
    let mut player = opened(entry, step);
    player.seek(step.end().max(player.now()));
    player
}

/// The run that a step's explanation is about, at its end. If the step has a task, that is the run
/// with the task's solution.
pub fn explained(entry: &Entry, step: &Step) -> Box<dyn Player> {
    match step.solution(entry) {
        Some(solution) => solution.open_at_end(entry),
        None => run(entry, step),
    }
}

/// The values of the placeholders in a step's texts. `explained` is the run that they are about.
pub fn quoted(entry: &Entry, step: &Step, explained: &dyn Player) -> Vec<Readout> {
    [explained.readouts(), step.quoted_cells(entry)].concat()
}

/// Draws more random samples until a picture that is based on them no longer changes.
pub fn refine(player: &mut dyn PlainPlayer) {
    for _ in 0..MOST_REFINEMENTS {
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

/// The picture that a lesson's step shows, at the current moment of the run.
pub fn picture(player: &mut dyn Player, step: &Step, view: &View) -> Scene {
    if step.picture == Picture::Diagram
        && let Some(diagram) = player.diagram_alone(view)
    {
        return diagram;
    }
    player.scene(view)
}

/// Lays out a lesson's step for the handout. `number` is the number of the step in its lesson,
/// counted from 1.
pub fn sheet(entry: &Entry, number: usize, step: &Step, room: Room) -> Sheet {
    let mut player = explained(entry, step);
    refine(&mut *player);
    let readouts = quoted(entry, step, &*player);
    let parts = Parts::named(player.parts(), step.parts);
    let view = View { follow: player.followed(), parts, ..View::sized(room.width, room.height) };
    let final_scene = picture(&mut *player, step, &view);

    let sheet = Sheet {
        number,
        title: step.title,
        text: prose::blocks::plain(step.text, &readouts),
        question: step.ask.as_ref().map(|ask| question(ask, &readouts)),
        solution: solution_text(step, player.schema()),
        describe: description::of_scene(&final_scene, &*player),
        scene: final_scene,
        fact: fact_text(&*player, step),
        result: None,
        readouts,
    };
    if step.prompt().is_empty() {
        return sheet;
    }

    // The picture beside a question or a task must not show the answer, so it shows the beginning
    // of the step.
    let mut at_start = opened(entry, step);
    let first_scene = picture(&mut *at_start, step, &view);
    Sheet {
        describe: description::of_scene(&first_scene, &*at_start),
        scene: first_scene,
        fact: None,
        result: Some(sheet.scene),
        ..sheet
    }
}

/// The charts at the end of a lesson's step. Charts that need long computations are computed in
/// small portions.
pub struct Plots {
    step: &'static Step,
    /// The charts that the run gives at once.
    finished: Vec<Chart>,
    /// The charts that `work` computes.
    studies: Vec<Box<dyn Study>>,
}

impl Plots {
    pub fn of(entry: &Entry, step: &'static Step) -> Plots {
        let mut plots = Plots { step, finished: Vec::new(), studies: Vec::new() };
        if !step.charts.is_empty() {
            let player = run(entry, step);
            plots.finished = player.charts();
            plots.studies = player.studies();
            plots.studies.retain(|study| step.charts.contains(&study.chart().key));
        }
        plots
    }

    /// Works on the first incomplete chart for some milliseconds. Returns `false` if all charts
    /// were complete.
    pub fn work(&mut self) -> bool {
        let Some(study) = self.studies.iter_mut().find(|study| study.progress() < 1.0) else {
            return false;
        };
        study.step();
        true
    }

    /// The charts in the order in which the step names them.
    pub fn charts(&self) -> Vec<Chart> {
        let computed: Vec<Chart> = self.studies.iter().map(|study| study.chart()).collect();
        let chart_with_key = |key: &&str| {
            self.finished.iter().chain(&computed).find(|chart| chart.key == *key).cloned()
        };
        self.step.charts.iter().filter_map(chart_with_key).collect()
    }
}

/// Formats a lesson step's featured readout or check as text.
fn fact_text(player: &dyn Player, step: &Step) -> Option<String> {
    if !step.has_run() {
        return None;
    }
    let text = match evidence(player, step, &[])? {
        Evidence::Readout(readout) => format!("{}: {}", prose::with_unit(&readout), readout.label),
        Evidence::Check(Check { claim, verdict: Verdict::Holds, .. }) => format!("✓ {claim}"),
        Evidence::Check(Check { breach, verdict: Verdict::Broken(..), .. }) => {
            format!("✕ {breach}")
        }
    };
    Some(text)
}

/// The solution of a step's task in words. Each move (a changed setting or an action) is named by
/// the label of its control. A move that is made by clicking the picture has no such label.
fn solution_text(step: &Step, schema: &[SettingSpec]) -> String {
    let Some(task) = &step.task else { return String::new() };
    let moves: Option<Vec<String>> =
        task.solution.iter().map(|change| move_in_words(change, step, schema)).collect();
    match moves {
        Some(moves) => moves.join("; then ") + ".",
        None => "As in the picture.".into(),
    }
}

/// Describes a setting such as `burst=9`, or an action such as `crash(2)`.
fn move_in_words(change: &str, step: &Step, schema: &[SettingSpec]) -> Option<String> {
    if let Some((key, value)) = setting_in(change) {
        let spec = schema.iter().find(|spec| spec.key == key)?;
        let value = spec.read(value).ok()?;
        return Some(format!("{}: {}", spec.label, spec.show(value)));
    }
    step.controls.iter().find_map(|control| action_in_words(change, control, schema))
}

/// Describes an action by the label of a control. `None` if that control does not perform it.
fn action_in_words(action: &str, control: &Control, schema: &[SettingSpec]) -> Option<String> {
    let label = prose::plain(&control.label, &[]);
    match control.input(schema) {
        Ok(Input::Stops(stops)) => {
            let position = stops.position_of(action)?;
            Some(format!("{label}: {}", stops.label(position)))
        }
        Ok(Input::Text { start }) => {
            let typed = action.strip_prefix(start)?.strip_suffix(')')?;
            Some(format!("{label}: {}", link::decode(typed)))
        }
        _ => (control.target == action).then_some(label),
    }
}

fn question(ask: &Predict, readouts: &[Readout]) -> Question {
    let answer = ask.correct_answer(readouts).map(|truth| ask.words(&truth)).unwrap_or_default();
    // In the handout, the answer begins a sentence, so it gets a capital letter. On the page, it
    // continues a sentence.
    let mut letters = answer.chars();
    let capital = letters.next().into_iter().flat_map(char::to_uppercase);
    Question {
        words: prose::plain(ask.question, readouts),
        options: ask.options.iter().map(|(label, _)| *label).collect(),
        answer: capital.chain(letters).collect(),
    }
}

/// A sheet for each step of a lesson.
pub fn lesson(entry: &Entry, lesson: &Lesson, room: Room) -> Vec<Sheet> {
    let numbered = (1..).zip(lesson.steps);
    numbered.map(|(number, step)| sheet(entry, number, step, room)).collect()
}
