//! Remembers where the reader has come from, so that the page can lead them back there: from the
//! end of a lesson to their course or to the list of missed questions, and from Explore to an
//! article.

use super::{NextAction, PageContext, Place};
use crate::learning::LessonRef;
use crate::state::steps::navigation;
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

/// Where the reader has come from.
#[derive(Default)]
struct Origin {
    way_back: Option<WayBack>,
    /// The step of an article whose run the reader has gone to explore.
    article_step: Option<Place>,
}

pub fn set(way: Option<WayBack>) {
    use_visit::<Origin>().update_value(|origin| origin.way_back = way);
}

/// The fragment to which Next leads at this step, if it leaves the lesson.
pub fn from(place: Place) -> Option<String> {
    use_visit::<Origin>().with_value(|origin| {
        let way = origin.way_back.as_ref()?;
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

/// Records the step of an article from which the reader goes to Explore. `None` if they do not come
/// from an article.
pub fn leave_article_at(place: Option<Place>) {
    use_visit::<Origin>().update_value(|origin| origin.article_step = place);
}

pub fn is_from_article(place: Place) -> bool {
    use_visit::<Origin>().with_value(|origin| origin.article_step == Some(place))
}

/// Leaves a step for Explore, whose way back then leads to that step.
pub fn explore_a_copy(page: PageContext) {
    leave_article_at(None);
    page.update(navigation::explore_a_copy);
}
