//! Which lessons and steps a page offers, and in which order.

use crate::state::{Leaf, PageState, Place, place};
use link::frame::Show;
use teaching::lesson::{archive, default_of};
use teaching::{Lesson, StepName};

/// The lessons to list and to go through. An archived one is among them only while it is open.
pub fn offered_lessons(state: &PageState) -> Vec<&'static Lesson> {
    let mut offered: Vec<&Lesson> = state.lessons().iter().collect();
    if let Some(place) = state.lesson.place
        && let Some(entry) = state.topic.entry()
        && archive::lessons(entry).iter().any(|lesson| place.is_in(lesson))
    {
        archive::insert_in_order(&mut offered, place.lesson);
    }
    offered
}

/// An empty name means the first lesson.
pub fn lesson_named(state: &PageState, slug: &str) -> Option<&'static Lesson> {
    place::lesson_named(state.topic, state.lesson.own.as_ref(), slug)
}

/// The current lesson, or else the first.
pub fn lesson_here(state: &PageState) -> Option<&'static Lesson> {
    if state.lesson.own_figure.is_some() {
        return None;
    }
    if let Some(place) = state.lesson.place {
        return Some(place.lesson);
    }
    // An embedding page has stored the names of steps in the lesson that was first at its time.
    if state.lesson.own.is_some() || state.environment.is_embedded() {
        return lesson_named(state, "");
    }
    default_of(state.lessons())
}

/// The steps of a lesson that this page shows, in the order of their names.
pub fn steps_in_range(state: &PageState, lesson: &Lesson) -> Vec<StepName> {
    let StepName(highest) = lesson.highest_name();
    let (first, last) = state.environment.frame.steps.unwrap_or((1, highest));
    (first.min(highest)..=last.min(highest)).map(StepName).collect()
}

/// The steps through which Next leads.
pub fn step_order(state: &PageState, Place { lesson, step }: Place) -> Vec<StepName> {
    if state.environment.counts_through_steps() {
        steps_in_range(state, lesson)
    } else {
        lesson.order_around(step)
    }
}

/// The step with which this page begins a lesson.
pub fn start_of(state: &PageState, lesson: &'static Lesson) -> Place {
    let start = Place::start_of(lesson);
    step_order(state, start).first().map_or(start, |step| Place { lesson, step: *step })
}

/// The step that comes this many after another in its lesson, or before it.
pub fn step_beside(state: &PageState, place: Place, distance: isize) -> Option<Place> {
    let order = step_order(state, place);
    let position =
        order.iter().position(|step| *step == place.step)?.checked_add_signed(distance)?;
    Some(Place { step: *order.get(position)?, ..place })
}

/// Whether the current step has this page of text. An embedded figure of one of our lessons has
/// neither opening nor recap, because the author who embedded it expects only steps.
pub fn has_leaf(state: &PageState, leaf: Leaf) -> bool {
    let Some(Place { lesson, step }) = state.lesson.place else { return false };
    let is_whole = !state.environment.is_embedded()
        || (lesson.own.is_some() && state.environment.shows(Show::LESSON));
    match leaf {
        Leaf::Opening => is_whole && lesson.position_of(step) == 0 && !lesson.opening.is_empty(),
        Leaf::Step => true,
        Leaf::Recap => {
            let has_text = !lesson.recap.is_empty() || !lesson.in_practice.is_empty();
            is_whole && lesson.ends_with(step) && has_text
        }
    }
}
