//! The names of steps, and the order in which a reader goes through them.
//!
//! Links, embeds, lectures and saved progress refer to a step by its name. A built-in step has that
//! name in its file (`- Name: 4`), so it can be moved without changing what they open.

use super::draft::{Draft, LineError};
use super::{Lesson, Step, archive};
use std::fmt;

/// The `4` of `lesson=logs.4`. It says nothing about a built-in step's position. In a teacher's own
/// lesson, it is the position, counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StepName(pub usize);

impl StepName {
    /// What a link means if it names only a lesson. In an article, it addresses the chapter's head.
    pub const DEFAULT: StepName = StepName(1);

    /// Reads a name that links can hold.
    pub fn read(text: &str) -> Option<StepName> {
        link::parse_step_number(text).map(StepName)
    }
}

impl fmt::Display for StepName {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(to)
    }
}

impl Lesson {
    /// The step with this name, if the lesson's file has it.
    pub fn live_step(&self, name: StepName) -> Option<&'static Step> {
        self.steps.iter().find(|step| step.name == name)
    }

    /// The step with this name, from the lesson's file or else from the archive.
    pub fn step(&self, name: StepName) -> Option<&'static Step> {
        self.live_step(name).or_else(|| Some(&archive::step_of(self, name)?.step))
    }

    /// All steps that the lesson has ever had, in the order of their names.
    pub fn steps_by_name(&self) -> Vec<&'static Step> {
        (1..=link::MAX_STEP).filter_map(|number| self.step(StepName(number))).collect()
    }

    /// The step that is read first.
    pub fn first_step(&self) -> StepName {
        self.steps.first().map_or(StepName::DEFAULT, |step| step.name)
    }

    /// The step that is read last.
    pub fn last_step(&self) -> StepName {
        self.steps.last().map_or(StepName::DEFAULT, |step| step.name)
    }

    /// Names have no gaps, so this is also the number of steps, including the archived ones.
    pub fn highest_name(&self) -> StepName {
        self.steps_by_name().last().map_or(StepName::DEFAULT, |step| step.name)
    }

    /// The reading order for a reader who is at the step `current`. If `current` is archived, it
    /// comes before its successor, or else last.
    pub fn order_around(&self, current: StepName) -> Vec<StepName> {
        let mut order: Vec<StepName> = self.steps.iter().map(|step| step.name).collect();
        if !order.contains(&current)
            && let Some(archived) = archive::step_of(self, current)
        {
            let successor = order.iter().position(|name| Some(*name) == archived.successor);
            order.insert(successor.unwrap_or(order.len()), current);
        }
        order
    }

    /// Whether no step is read after this one.
    pub fn ends_with(&self, step: StepName) -> bool {
        self.order_around(step).last() == Some(&step)
    }

    /// How many steps are read before this one.
    pub fn position_of(&self, step: StepName) -> usize {
        self.order_around(step).iter().position(|name| *name == step).unwrap_or(0)
    }
}

/// Checks that each step of a built-in lesson's file has a name of its own.
pub(super) fn check(draft: &Draft) -> Result<(), LineError> {
    for (index, step) in draft.steps.iter().enumerate() {
        let problem = if step.name.is_none() {
            "the step has no name"
        } else if draft.steps[..index].iter().any(|earlier| earlier.name == step.name) {
            "an earlier step has this name"
        } else {
            continue;
        };
        let how = "write “- Name: N” under its title, where N is the lowest number that neither \
                   this file nor the lesson’s file in archive/ has";
        return Err((step.line, format!("{problem}; {how}")));
    }
    Ok(())
}

/// Checks the names of a lesson's steps against the names of its `archived` steps. Together, they
/// must be 1, 2, 3 and so on, because an embedding page counts through them.
pub(super) fn faults(lesson: &Lesson, archived: &[Step]) -> Vec<LineError> {
    let used: Vec<StepName> = lesson.steps.iter().chain(archived).map(|step| step.name).collect();
    let lowest_unused = (1..).map(StepName).find(|name| !used.contains(name));
    let lowest_unused = lowest_unused.unwrap_or(StepName::DEFAULT);

    let mut faults = Vec::new();
    for Step { name, line, .. } in lesson.steps {
        if archived.iter().any(|step| step.name == *name) {
            let why =
                format!("an archived step has the name {name}; name this one {lowest_unused}");
            faults.push((*line, why));
        }
    }
    if let Some(higher) = used.iter().find(|name| **name > lowest_unused) {
        let why = format!(
            "no step has the name {lowest_unused}, but one has {higher}; move a released step to \
             archive/ instead of deleting it, and give a new step the lowest unused name"
        );
        faults.push((1, why));
    }
    faults
}
