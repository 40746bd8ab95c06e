//! The things that the reader can point at, click or drag, and the picture in words.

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

pub struct Thing {
    pub subject: Subject,
    pub name: String,
    pub state: String,
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = &[
        "problem",
        "answer",
        "estimate",
        workbench::KINDS[0],
        workbench::KINDS[1],
        workbench::KINDS[2],
        workbench::KINDS[3],
    ];

    fn followable(&self) -> Vec<Subject> {
        let parts = self.run.iter().flat_map(|run| run.live.followable());
        all(self).iter().map(|thing| thing.subject).chain(parts).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.run.as_ref().map_or_else(
            || find(self, subject).map(|thing| thing.name),
            |run| run.live.name(subject),
        )
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.run.as_ref().map_or_else(
            || find(self, subject).map(|thing| thing.state),
            |run| run.live.state(subject),
        )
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
        format!(
            "Four logarithmic scales show the estimates. {}",
            lines.into_iter().collect::<Vec<_>>().join(" ")
        )
    }
}

/// Without the parts of the design, which its run knows.
pub fn all(world: &World) -> Vec<Thing> {
    let thing = |subject, name: &str, state: String| Thing { subject, name: name.into(), state };
    let Some(facts) = &world.facts else {
        let card =
            |it: Problem| thing(problem_subject(it), it.profile().title, "can be chosen".into());
        return Problem::ALL.map(card).into();
    };
    match world.record.step {
        Step::Ask | Step::Estimate | Step::Decide if world.run.is_none() => {
            let asked =
                Question::useful(facts.format).filter(|question| world.record.has_asked(*question));
            let note = |it: Question| {
                thing(question_subject(it), &it.words(facts.problem), it.answer(facts))
            };
            let scales = world.estimates.iter().filter(|_| world.record.step == Step::Estimate);
            let scales = scales
                .map(|it| thing(quantity_subject(it.quantity), it.quantity.label(), it.result()));
            asked.map(note).chain(scales).collect()
        }
        _ => Vec::new(),
    }
}

pub fn find(world: &World, subject: Subject) -> Option<Thing> {
    all(world).into_iter().find(|thing| thing.subject == subject)
}

fn problem_at(view: &View, point: Point) -> Option<Problem> {
    let (cards, _) = choice::layout(&Sketch::new(view));
    Problem::ALL
        .into_iter()
        .zip(cards.cells())
        .find(|(_, card)| card.contains(point))
        .map(|(problem, _)| problem)
}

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
            Some(step) => workbench::gesture(
                &world.run.as_ref().filter(|_| step == Step::Build)?.live,
                view,
                running::shown(&world.record),
                point,
            ),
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
            Some(step) => {
                let run = world.run.as_ref().filter(|_| step == Step::Build).ok_or("")?;
                workbench::stroke(&run.live, view, running::shown(&world.record), from, to)
                    .map(Drawn::Command)
            }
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
