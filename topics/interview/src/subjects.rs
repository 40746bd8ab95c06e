//! The objects in the picture (its *subjects*): their names and states, the picture in words, and
//! what clicking or dragging them does.

use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::Step;
use crate::picture::{choice, running};
use crate::readouts;
use crate::settings::Action;
use crate::world::{World, problem_subject, quantity_subject, question_subject};
use designer::workbench;
use draw::scene::Subject;
use explainer::form::Command;
use explainer::{Drawn, Gesture, Strokes, Subjects, View};
use sim::Micros;
use sketch::{Point, Sketch};

explainer::subject_kinds! {
    pub enum SubjectKind {
        Problem = "problem",
        Answer = "answer",
        Estimate = "estimate",
    }
}

/// A subject with its name and its state in words.
pub struct DescribedSubject {
    pub subject: Subject,
    pub name: String,
    pub state: String,
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = &[
        SubjectKind::Problem.key(),
        SubjectKind::Answer.key(),
        SubjectKind::Estimate.key(),
        workbench::SubjectKind::Part.key(),
        workbench::SubjectKind::Request.key(),
        workbench::SubjectKind::Note.key(),
        workbench::SubjectKind::Wire.key(),
    ];

    fn followable(&self) -> Vec<Subject> {
        let parts = self.run.iter().flat_map(|run| run.live.followable());
        all(self).iter().map(|described| described.subject).chain(parts).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        match &self.run {
            Some(run) => run.live.name(subject),
            None => Some(find(self, subject)?.name),
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        match &self.run {
            Some(run) => run.live.state(subject),
            None => Some(find(self, subject)?.state),
        }
    }

    fn describe(&self, _at: Micros) -> String {
        let Some(facts) = &self.facts else {
            let titles = Problem::ALL.map(|problem| problem.profile().title).join(", ");
            return format!(
                "Nine cards show the problems: {titles}. The card “{}” is lit.",
                self.spotlight.profile().title
            );
        };
        if let Some(report) = &self.report {
            return format!("The report has a panel for each step. {}", report.summary());
        }
        if let Some(run) = &self.run {
            return run.live.describe();
        }
        if self.record.step != Step::Estimate {
            let notes = readouts::known(self, facts, &|_| true).join("; ");
            return format!(
                "The whiteboard for the requirements has {}.",
                if notes.is_empty() { "no notes yet" } else { &notes }
            );
        }
        let lines = self.estimates.iter().map(|estimate| {
            let verdict = if self.record.has_handed_in() {
                estimate.verdict()
            } else {
                "not judged yet".into()
            };
            format!("{}: {}, {verdict}.", estimate.quantity.label(), estimate.result())
        });
        let lines: Vec<_> = lines.collect();
        format!("Four logarithmic scales show the estimates. {}", lines.join(" "))
    }
}

/// The subjects of the current step. The parts of a design are left to its run.
pub fn all(world: &World) -> Vec<DescribedSubject> {
    let describe =
        |subject, name: &str, state: String| DescribedSubject { subject, name: name.into(), state };
    let Some(facts) = &world.facts else {
        let card = |problem: Problem| {
            describe(problem_subject(problem), problem.profile().title, "can be chosen".into())
        };
        return Problem::ALL.map(card).into();
    };
    let step = world.record.step;
    if world.run.is_some() || !matches!(step, Step::Ask | Step::Estimate | Step::Decide) {
        return Vec::new();
    }

    let mut subjects = Vec::new();
    for question in Question::useful(facts.rules) {
        if world.record.has_asked(question) {
            let name = question.words(facts.problem);
            subjects.push(describe(question_subject(question), &name, question.answer(facts)));
        }
    }
    if step == Step::Estimate {
        for estimate in world.estimates.iter() {
            let quantity = estimate.quantity;
            subjects.push(describe(
                quantity_subject(quantity),
                quantity.label(),
                estimate.result(),
            ));
        }
    }
    subjects
}

pub fn find(world: &World, subject: Subject) -> Option<DescribedSubject> {
    all(world).into_iter().find(|described| described.subject == subject)
}

fn problem_at(view: &View, point: Point) -> Option<Problem> {
    let (cards, _) = choice::layout(&Sketch::new(view));
    Problem::ALL
        .into_iter()
        .zip(cards.cells())
        .find(|(_, card)| card.contains(point))
        .map(|(problem, _)| problem)
}

/// Clicks on the cards of the problems, and drags on the board while the reader builds.
pub struct Pointer;

impl Strokes<World> for Pointer {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let point = Point::from(point);
        match world.step() {
            None => problem_at(view, point).map(|_| Gesture::Click),
            Some(Step::Build) => workbench::gesture(
                &world.run.as_ref()?.live,
                view,
                running::shown(&world.record),
                point,
            ),
            Some(_) => None,
        }
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let [from, to] = [from, to].map(Point::from);
        match world.step() {
            None => {
                let problem = problem_at(view, from).ok_or("")?;
                Ok(Drawn::Command(Command::new(&format!("start/{}", problem.profile().key), "")))
            }
            Some(Step::Build) => {
                let run = world.run.as_ref().ok_or("")?;
                workbench::stroke(&run.live, view, running::shown(&world.record), from, to)
                    .map(Drawn::Command)
            }
            Some(_) => Err(""),
        }
    }

    /// It is the same in every step. Without a hint, the page passes on no gesture.
    fn hint(&self, _settings: &crate::settings::Settings) -> &'static str {
        workbench::HINT
    }

    fn shows_hint(&self, world: &World) -> bool {
        world.step() == Some(Step::Build)
    }
}
