//! Plays stories in simulated time. A `Story` is the recorded steps of one operation. When a step
//! begins, its caption enters the event log, and the checks that it violates fail.

use crate::{Moment, Story, Structure};
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

#[derive(Clone)]
pub struct World<S: Structure> {
    /// The story that plays, or the last one.
    story: Rc<Story<S>>,
    /// How many of its steps have begun.
    begun: usize,
    /// Whether `Structure::work` had nothing to do after this story.
    is_resting: bool,
    now: Micros,
    events: Rc<Vec<Event>>,
    pub violations: Violations,
}

impl<S: Structure> Simulation for World<S> {
    type Settings = S::Settings;
    type Action = S::Operation;
    type Data = S::Data;
    const LATEST: Micros = 3_600 * SECOND;

    fn new(settings: &S::Settings, seed: u64, data: &S::Data) -> World<S> {
        let structure = S::new(settings, seed, data);
        let (head, text) = structure.introduction();
        World {
            story: Rc::new(Story::new(None, Rc::new(structure), 0)),
            begun: 0,
            is_resting: false,
            now: 0,
            events: Rc::new(vec![Event { at: 0, head, text, tone: Tone::Plain, subject: None }]),
            violations: Violations::default(),
        }
    }

    fn advance(&mut self, to: Micros) {
        self.begin_steps_until(to);
        // Work begins only after the story's last moment, at which a lesson may stop or an
        // operation may come.
        while !self.is_resting && self.story.ends < to {
            self.work();
            self.begin_steps_until(to);
        }
        self.now = self.now.max(to);
    }

    /// The moment at which the playing story and the work after it will have ended.
    fn settled(&self) -> Micros {
        self.story.ends.saturating_add(if self.is_resting { 0 } else { self.latest().work_left() })
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn is_resting(&self) -> bool {
        self.is_resting
    }

    fn bytes(&self, earlier: &World<S>) -> usize {
        let events = if Rc::ptr_eq(&self.events, &earlier.events) {
            0
        } else {
            sim::estimated_bytes(&self.events)
        };
        if Rc::ptr_eq(&self.story, &earlier.story) {
            return events;
        }
        let state = |steps: usize| self.story.state_after(steps);
        let steps = (0..self.story.steps.len()).map(|index| state(index + 1).bytes(state(index)));
        steps.fold(events.saturating_add(state(0).bytes(earlier.latest())), usize::saturating_add)
    }
}

impl<S: Structure> World<S> {
    /// The structure as the playing step leaves it.
    pub fn shown(&self) -> &S {
        self.story.state_after(self.begun)
    }

    /// The structure after the playing story, on which the next operation works. The buttons
    /// and text fields are about this state.
    pub fn latest(&self) -> &S {
        self.story.end()
    }

    pub fn moment(&self) -> Moment<'_, S> {
        Moment::new(&self.story, self.begun, self.now)
    }

    /// For `Actions::act`. `perform` runs the whole operation and records its steps, or says why it
    /// is impossible. The story before it ends at once, so that the reader never waits.
    pub fn apply(
        &mut self,
        operation: &S::Operation,
        perform: impl FnOnce(&mut S, &S::Operation, &mut Story<S>) -> Result<(), String>,
    ) -> Result<(), String> {
        let mut story = Story::new(Some(operation.clone()), self.story.end().clone(), self.now);
        let mut structure = self.latest().clone();
        perform(&mut structure, operation, &mut story)?;
        while self.begun < self.story.steps.len() {
            self.begin_step(self.now);
        }
        self.play(story, structure);
        self.begin_steps_until(self.now);
        Ok(())
    }

    fn work(&mut self) {
        let mut story = Story::new(None, self.story.end().clone(), self.story.ends);
        let mut structure = self.latest().clone();
        structure.work(&mut story);
        if story.steps.is_empty() {
            self.is_resting = true;
        } else {
            self.play(story, structure);
        }
    }

    fn play(&mut self, mut story: Story<S>, end: S) {
        for (claim, why) in story.conclude(end) {
            self.violations.add(claim, story.ends, why);
        }
        self.story = Rc::new(story);
        self.begun = 0;
        self.is_resting = false;
    }

    fn begin_steps_until(&mut self, to: Micros) {
        while let Some(next) = self.story.steps.get(self.begun)
            && next.begins <= to
        {
            self.begin_step(next.begins);
        }
    }

    fn begin_step(&mut self, at: Micros) {
        let Some(recorded) = self.story.steps.get(self.begun) else { return };
        self.begun += 1;
        if let Some(event) = recorded.step.event(at) {
            Rc::make_mut(&mut self.events).push(event);
        }
        for (claim, why) in &recorded.broken {
            self.violations.add(*claim, at, why.clone());
        }
    }
}

/// The states before the playing step are left out, because they follow from the same run.
impl<S: Structure> Hash for World<S> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.shown().hash(state);
        self.moment().trail().for_each(|step| step.hash(state));
        (self.story.ends, self.is_resting, self.now, &self.events, &self.violations).hash(state);
    }
}
