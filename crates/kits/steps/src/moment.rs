//! What a picture is drawn from: a step, and the structure before and after it.
//!
//! A *story* is the list of steps that one operation has recorded, and its *trail* is those that
//! have been played so far.

use crate::story::RecordedStep;
use crate::{Glide, Layout, Step, Story, Structure, Touch};
use draw::motion::{between, ease};
use sim::Micros;

/// The share of a step in which things move. For the rest they stand still, so that the reader can
/// look.
const MOVING_SHARE: f32 = 0.7;

/// A moment in a story. When the story is over, its last step stays, with its trail.
pub struct Moment<'a, S: Structure> {
    pub before: &'a S,
    /// The structure as the playing step leaves it.
    pub after: &'a S,
    /// How much of the step has passed, from 0 to 1.
    pub progress: f32,
    pub now: Micros,
    story: &'a Story<S>,
    begun: &'a [RecordedStep<S>],
}

/// How many things the steps of a story have touched.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    pub visited: u32,
    pub compared: u32,
    pub moved: u32,
    pub written: u32,
}

impl<'a, S: Structure> Moment<'a, S> {
    pub(crate) fn new(story: &'a Story<S>, steps_begun: usize, now: Micros) -> Self {
        let begun = story.steps.get(..steps_begun).unwrap_or_default();
        let step_ends = story.steps.get(steps_begun).map_or(story.ends, |next| next.begins);
        Moment {
            before: story.state_after(steps_begun.saturating_sub(1)),
            after: story.state_after(steps_begun),
            progress: begun.last().map_or(1.0, |recorded| between(now, recorded.begins, step_ends)),
            now,
            story,
            begun,
        }
    }

    /// The reader's operation that the story belongs to. `None` for `Structure::work`.
    pub fn operation(&self) -> Option<&'a S::Operation> {
        self.story.operation.as_ref()
    }

    pub fn step(&self) -> Option<&'a Step<S::Detail>> {
        self.begun.last().map(|recorded| &recorded.step)
    }

    /// The steps of the story so far, with the playing one.
    pub fn trail(
        &self,
    ) -> impl DoubleEndedIterator<Item = &'a Step<S::Detail>> + ExactSizeIterator + use<'a, S> {
        self.begun.iter().map(|recorded| &recorded.step)
    }

    pub fn is_last_step(&self) -> bool {
        self.begun.len() == self.story.steps.len()
    }

    /// How far things have moved in this step, from 0 to 1.
    pub fn motion(&self) -> f32 {
        ease(self.progress / MOVING_SHARE)
    }

    /// The cost of the story so far.
    pub fn cost(&self) -> Cost {
        let mut cost = Cost::default();
        for step in self.trail() {
            let counter = match step.touch {
                Touch::Visited => &mut cost.visited,
                Touch::Compared => &mut cost.compared,
                Touch::Moved => &mut cost.moved,
                Touch::Written => &mut cost.written,
            };
            *counter = counter.saturating_add(step.count);
        }
        cost
    }

    /// Lays out the states before and after the step, and moves each shape from its old place to
    /// its new one.
    pub fn glide<Key: Ord>(&self, layout: impl Fn(&S) -> Layout<Key>) -> Glide<Key> {
        let motion = self.motion();
        let from = if motion < 1.0 { layout(self.before) } else { Layout::new() };
        Glide::new(from, layout(self.after), motion)
    }
}
