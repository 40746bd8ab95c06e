//! Which step of which lesson, and the explainers that a lesson needs.

use super::Topic;
use explainer::player::Timeline;
use explainer::revision::names_run;
use explainer::{Entry, PlainPlayer};
use link::{Complaint, Link};
use std::hash::{Hash, Hasher};
use teaching::lesson::archive;
use teaching::{Lesson, Step, StepName};

/// A step of a lesson.
#[derive(Clone, Copy)]
pub struct Place {
    pub lesson: &'static Lesson,
    pub step: StepName,
}

impl PartialEq for Place {
    fn eq(&self, other: &Place) -> bool {
        self.is_in(other.lesson) && self.step == other.step
    }
}

impl Eq for Place {}

impl Hash for Place {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.lesson.slug, self.step).hash(state);
    }
}

impl Place {
    pub fn start_of(lesson: &'static Lesson) -> Place {
        Place { lesson, step: lesson.first_step() }
    }

    pub fn is_last(self) -> bool {
        self.lesson.ends_with(self.step)
    }

    pub fn is_in(self, lesson: &Lesson) -> bool {
        std::ptr::eq(self.lesson, lesson)
    }

    pub fn get(self) -> Option<&'static Step> {
        self.lesson.step(self.step)
    }

    /// The names of the lesson and the step, as links have them.
    pub fn named(self) -> (String, usize) {
        (self.lesson.slug.into(), self.step.0)
    }
}

/// A teacher's own lesson, ready to be shown.
#[derive(Clone)]
pub struct OwnLesson {
    pub lesson: &'static Lesson,
    /// The explainers of its steps.
    pub entries: Vec<&'static Entry>,
    /// Complains of everything that a step refers to, but its run does not have. Our own lessons
    /// are tested for that.
    pub faults: fn(&Entry, &Step) -> Vec<Complaint>,
}

/// The lesson with this name. An empty name means the first one.
pub fn lesson_named(topic: Topic, own: Option<&OwnLesson>, slug: &str) -> Option<&'static Lesson> {
    match own {
        Some(own) if slug.is_empty() || slug == own.lesson.slug => Some(own.lesson),
        _ => archive::lesson_named(topic.entry()?, slug),
    }
}

/// The step that the link's parameter `key` names. If there is no such step, a complaint is added
/// to `notes`.
pub fn find(
    topic: Topic,
    own: Option<&OwnLesson>,
    (key, named): (&str, &Option<(String, usize)>),
    notes: &mut Vec<Complaint>,
) -> Option<Place> {
    let (slug, number) = named.as_ref()?;
    let place =
        lesson_named(topic, own, slug).map(|lesson| Place { lesson, step: StepName(*number) });
    let place = place.filter(|place| place.get().is_some());
    if place.is_none() {
        let why = "this lesson or step does not exist, so the link opens without it";
        notes.push(Complaint::new(format!("{key}={slug}.{number}"), why));
    }
    place
}

/// The run that a link opens. A link that only names a step opens that step's run.
pub fn run_of(link: &Link, place: Option<Place>) -> Link {
    match place.and_then(Place::get) {
        Some(step) if !names_run(link) => step.link(),
        _ => link.clone(),
    }
}

/// A link to a step asks the step's question again, so the run must not show the answer yet.
pub fn hide_answer(player: &mut dyn Timeline, place: Option<Place>) {
    let Some(step) = place.and_then(Place::get) else { return };
    if step.ask.is_some() && step.end() > 0 {
        let step_start = step.link().at.unwrap_or(0);
        player.seek(player.now().min(step_start));
    }
}

/// Whether the run that `link` has opened differs from the step's, so that the step's text no
/// longer applies.
pub fn is_altered(topic: Topic, link: &Link, player: &dyn PlainPlayer, place: Place) -> bool {
    let Some(step) = place.get() else { return false };
    if !names_run(link) {
        return false;
    }
    if step.topic != topic.meta().slug {
        return true;
    }
    let (steps_run, _) = topic.begin(&step.link()).finish_plain();
    !is_same_run(&steps_run.link(), &player.link())
}

pub fn is_same_run(one: &Link, other: &Link) -> bool {
    one.parts == other.parts && one.actions == other.actions && one.seed == other.seed
}
