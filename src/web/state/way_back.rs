//! Remembers where the reader has come from, so that the end of a lesson can lead them back to their
//! course, or to the list of missed questions.

use super::{NextAction, PageContext, Place};
use crate::learning::LessonRef;
use crate::state::steps::onward;
use crate::web::dom::browser;
use crate::web::dom::visit::use_visit;
use leptos::prelude::*;
use teaching::StepName;

/// Makes the Next button leave a lesson for another page.
pub struct WayBack {
    pub lesson: LessonRef,
    /// The only step that the reader has come for; `None` if it is the whole lesson.
    pub step: Option<StepName>,
    /// The page to return to.
    pub fragment: String,
}

pub fn set(way: Option<WayBack>) {
    use_visit::<Option<WayBack>>().set_value(way);
}

/// The fragment to which Next leads at this step, if it leaves the lesson.
pub fn from(place: Place) -> Option<String> {
    use_visit::<Option<WayBack>>().with_value(|way| {
        let way = way.as_ref()?;
        let is_final_step = way.step.map_or(place.is_last(), |step| step == place.step);
        let leaves_here = is_final_step && way.lesson == LessonRef::of(place.lesson);
        leaves_here.then(|| way.fragment.clone())
    })
}

/// What Next does now.
fn next_action(page: PageContext) -> Option<NextAction> {
    page.with(|state| onward::next_action(state, |place| from(place).is_some()))
}

/// Handles the Next button and its key.
pub fn go_on(page: PageContext) {
    match (next_action(page), page.place().and_then(from)) {
        (Some(NextAction::Return), Some(fragment)) => {
            set(None);
            browser::go_to(&fragment);
        }
        (Some(action), _) => page.update(|state| state.go_on(action)),
        (None, _) => {}
    }
}
