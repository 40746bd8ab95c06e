//! Computes the runs of a link before its page is built.

use super::lesson::LessonState;
use super::messages::Messages;
use super::place::{self, OwnLesson, Place};
use super::runs::Runs;
use super::{Asked, Environment, Topic, comparison, first_view};
use explainer::{Entry, PlainOpened, PlainOpening, revision};
use link::{Complaint, Link};

/// Everything that a link opens.
pub struct OpenedLink {
    pub topic: Topic,
    /// The link, or the first view if it only named the topic.
    pub link: Link,
    /// Only a page with Explore sets it, with `take_question`.
    pub asked: Option<Asked>,
    pub runs: Runs,
    pub lesson: LessonState,
    pub messages: Messages,
}

/// `compute` finishes each run, and may give the browser turns meanwhile. If it gives up, so does
/// this.
pub async fn open_link(
    topic: Topic,
    own: Option<OwnLesson>,
    link: &Link,
    mut complaints: Vec<Complaint>,
    environment: &Environment,
    mut compute: impl AsyncFnMut(Box<dyn PlainOpening>) -> Option<PlainOpened>,
) -> Option<OpenedLink> {
    let (link, earlier_model) = revision::opened(topic.meta(), link);
    let link = first_view::instead_of(topic.meta(), &link, environment).unwrap_or(link);
    let place = place::find(topic, own.as_ref(), ("lesson", &link.lesson), &mut complaints);
    let waiting = place::find(topic, own.as_ref(), ("back", &link.back), &mut complaints);

    let (mut first, more) = compute(topic.begin(&place::run_of(&link, place))).await?;
    place::hide_answer(&mut *first, place);
    complaints.extend(more);
    let mut lesson = LessonState::new(own, place, waiting);
    lesson.is_altered = place.is_some_and(|place| place::is_altered(topic, &link, &*first, place));
    let mut runs = Runs::new(first);
    if let Some(wanted) = &link.versus {
        runs.overrides =
            comparison::usable_overrides(runs.first(), wanted.clone(), &mut complaints);
        let (second, more) = compute(runs.begin_second()).await?;
        complaints.extend(more);
        runs.set_second(Some(second));
    }
    let mut messages = Messages::default();
    messages.extend(complaints);
    messages.earlier_model = earlier_model;
    Some(OpenedLink { topic, link, asked: None, runs, lesson, messages })
}

impl OpenedLink {
    /// One of our steps, whose run may have the user's changes.
    pub fn of_step(
        entry: &'static Entry,
        place: Place,
        (run, complaints): PlainOpened,
    ) -> OpenedLink {
        let mut messages = Messages::default();
        messages.extend(complaints);
        let link = place.lesson.link(place.step);
        let lesson = LessonState::new(None, Some(place), None);
        let topic = Topic::WithExtras(entry);
        OpenedLink { topic, link, asked: None, runs: Runs::new(run), lesson, messages }
    }
}
