//! An operation as a list of steps, each with the state of the structure after it.

use crate::Structure;
use derive_where::derive_where;
use draw::scene::Subject;
use explainer::report::Claim;
use explainer::{Event, Tone};
use sim::{MS, Micros};
use std::rc::Rc;

/// How long a step takes, unless it says otherwise.
pub const STEP: Micros = 800 * MS;
/// Every step takes some time, so that endless work cannot stop the clock.
const MIN_STEP_DURATION: Micros = MS;

/// What a step does to the structure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Touch {
    Visited,
    Compared,
    Moved,
    Written,
}

/// One thing that a reader should see.
#[derive(Clone, Debug)]
#[derive_where(Hash; Detail)]
pub struct Step<Detail> {
    pub touch: Touch,
    /// How many things the step touches, for its `Cost`.
    pub count: u32,
    pub detail: Detail,
    pub duration: Micros,
    /// What happens, in a few words, and a sentence about it. Without these, the caption before
    /// stays.
    #[derive_where(skip)]
    pub caption: Option<(String, String)>,
    pub tone: Tone,
    pub subject: Option<Subject>,
}

impl<Detail> Step<Detail> {
    pub fn new(touch: Touch, detail: Detail) -> Self {
        Step {
            touch,
            count: 1,
            detail,
            duration: STEP,
            caption: None,
            tone: Tone::Plain,
            subject: None,
        }
    }

    /// Sets the caption.
    pub fn saying(self, head: impl Into<String>, text: impl Into<String>) -> Self {
        Step { caption: Some((head.into(), text.into())), ..self }
    }

    pub fn times(self, count: u32) -> Self {
        Step { count, ..self }
    }

    pub fn lasting(self, duration: Micros) -> Self {
        Step { duration, ..self }
    }

    pub fn in_tone(self, tone: Tone) -> Self {
        Step { tone, ..self }
    }

    pub fn about(self, subject: Subject) -> Self {
        Step { subject: Some(subject), ..self }
    }

    pub(crate) fn event(&self, at: Micros) -> Option<Event> {
        let (head, text) = self.caption.clone()?;
        Some(Event { at, head, text, tone: self.tone, subject: self.subject })
    }
}

/// A step in its place in a story.
pub(crate) struct RecordedStep<S: Structure> {
    pub step: Step<S::Detail>,
    pub begins: Micros,
    pub after: Rc<S>,
    /// The checks that this step breaks, each with its counterexample.
    pub broken: Vec<(Claim, String)>,
}

/// The steps of one operation, or of one piece of `Structure::work`.
pub struct Story<S: Structure> {
    pub(crate) operation: Option<S::Operation>,
    pub(crate) before: Rc<S>,
    pub(crate) steps: Vec<RecordedStep<S>>,
    pub(crate) ends: Micros,
    /// Broken checks that wait for the next step.
    broken: Vec<(Claim, String)>,
}

impl<S: Structure> Story<S> {
    pub(crate) fn new(operation: Option<S::Operation>, before: Rc<S>, begins: Micros) -> Story<S> {
        Story { operation, before, steps: Vec::new(), ends: begins, broken: Vec::new() }
    }

    /// The moment at which the next step begins.
    pub fn now(&self) -> Micros {
        self.ends
    }

    /// Adds a step that has led to this state.
    pub fn record(&mut self, after: &S, step: Step<S::Detail>) {
        let begins = self.ends;
        let broken = std::mem::take(&mut self.broken);
        self.ends = begins.saturating_add(step.duration.max(MIN_STEP_DURATION));
        self.steps.push(RecordedStep { step, begins, after: Rc::new(after.clone()), broken });
    }

    /// Reports that a check is broken by the step that is added next, or by the last one if none
    /// follows.
    pub fn violate(&mut self, claim: impl Into<Claim>, why: String) {
        let claim = claim.into();
        if self.broken.iter().all(|(known, _)| *known != claim) {
            self.broken.push((claim, why));
        }
    }

    /// Ends the story. What has changed or broken since the last step belongs to that step. Returns
    /// the broken checks that have no step.
    pub(crate) fn conclude(&mut self, end: S) -> Vec<(Claim, String)> {
        match self.steps.last_mut() {
            Some(last) => {
                last.after = Rc::new(end);
                last.broken.append(&mut self.broken);
            }
            None => self.before = Rc::new(end),
        }
        std::mem::take(&mut self.broken)
    }

    /// The structure after this many steps.
    pub(crate) fn state_after(&self, steps: usize) -> &Rc<S> {
        let last = steps.checked_sub(1).and_then(|index| self.steps.get(index));
        last.map_or(&self.before, |recorded| &recorded.after)
    }

    pub(crate) fn end(&self) -> &Rc<S> {
        self.state_after(self.steps.len())
    }
}
