//! The simulation of an exercise, and its picture. An exercise has up to two: the run that decides
//! the answer, and a still picture that is shown with the question.

use crate::bindings::{Bindings, Style};
use crate::exercise::{Exercise, Key};
use draw::scene::Scene;
use explainer::{Entry, Parts, PlainPlayer, Player, View, revision};
use teaching::lesson::draft::{DraftStep, LineError};
use teaching::lesson::{Attempt, properties};
use teaching::snapshots::Screen;
use teaching::{Picture, handout};

#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The link, and the time until which it plays.
    pub attempt: Attempt,
    pub picture: Picture,
    /// The keys of the picture's optional layers.
    parts: Vec<String>,
    /// The number of the line with the link, for error messages.
    line: usize,
}

impl Run {
    /// The run that decides the answer.
    pub(crate) fn deciding(
        exercise: &Exercise,
        numbers: &Bindings,
        entry: &Entry,
    ) -> Result<Run, LineError> {
        let lines = [
            (Key::Run, "run"),
            (Key::Until, "until"),
            (Key::Parts, "parts"),
            (Key::Picture, "picture"),
        ];
        Run::of_lines(exercise, &lines, numbers, entry)
    }

    /// The still beside the question, if there is one.
    pub(crate) fn before(
        exercise: &Exercise,
        numbers: &Bindings,
        entry: &Entry,
    ) -> Result<Option<Run>, LineError> {
        let run = match exercise.get(Key::Before) {
            Some(line) if line.code() == "none" => return Ok(None),
            Some(_) => Key::Before,
            // A run that contains the student's answer cannot be shown before it is given.
            None if exercise.require(Key::Run)?.text.contains("{tried") => return Ok(None),
            None => Key::Run,
        };
        Run::of_lines(exercise, &[(run, "run"), (Key::PartsBefore, "parts")], numbers, entry)
            .map(Some)
    }

    /// Builds the run as a lesson's step. `lines` pairs each of the exercise's keys with the name
    /// of the step's property that it sets. The first pair is for the link.
    fn of_lines(
        exercise: &Exercise,
        lines: &[(Key, &str)],
        numbers: &Bindings,
        entry: &Entry,
    ) -> Result<Run, LineError> {
        let mut step = DraftStep { topic: exercise.topic.clone(), ..DraftStep::default() };
        for (key, name) in lines {
            if let Some(line) = exercise.get(*key) {
                properties::set(&mut step, name, &numbers.fill(line, Style::Link)?)
                    .map_err(|why| line.error(why))?;
            }
        }
        let line = exercise.require(lines[0].0)?.line;
        let (_, complaints) = link::parse(&format!("#/?{}", step.state));
        refuse(&complaints, line)?;

        let (link, _notice) = revision::opened(entry.meta, &step.link());
        let mut attempt = Attempt::new(link, step.until);
        // Of two values for one setting, the later counts.
        for (key, value) in std::mem::take(&mut attempt.link.parts) {
            attempt.set(&key, &value);
        }
        Ok(Run { attempt, picture: step.picture, parts: step.parts, line })
    }

    /// The run at its end. It is a mistake if the explainer refuses any part of it.
    pub fn open(&self, entry: &Entry) -> Result<Box<dyn Player>, LineError> {
        let (mut player, complaints) = (entry.open)(&self.attempt.link);
        refuse(&complaints, self.line)?;
        if let Some(part) =
            self.parts.iter().find(|key| !Parts::keys(player.parts()).contains(&key.as_str()))
        {
            return Err((
                self.line,
                format!("this run’s picture has no part “{}”", link::shorten(part)),
            ));
        }
        player.seek(self.attempt.until.max(player.now()));
        handout::refine(&mut *player);
        Ok(player)
    }

    pub fn parts(&self, player: &dyn PlainPlayer) -> Parts {
        Parts::named(player.parts(), &self.parts.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// The picture of what `open` has returned.
    pub fn scene(&self, player: &mut dyn Player, screen: Screen) -> Scene {
        let view = View { follow: player.followed(), parts: self.parts(player), ..screen.view() };
        let diagram = if self.picture == Picture::Diagram { player.diagram(&view) } else { None };
        diagram.unwrap_or_else(|| player.scene(&view))
    }
}

/// Turns the first complaint about a link into an error of this line.
fn refuse(complaints: &[link::Complaint], line: usize) -> Result<(), LineError> {
    match complaints.first() {
        Some(first) => Err((line, format!("in the run, {}: {}", first.part, first.why))),
        None => Ok(()),
    }
}
