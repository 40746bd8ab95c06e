//! The lesson screen: the step's picture with one key metric below it, and the text, question and
//! navigation beside it. Buttons stay in the same position from step to step.

mod card;
mod navigation;
mod text;

pub use navigation::LessonList;
pub use text::LessonText;

use crate::web::dom::remount::Remount;
use crate::web::state::{Place, use_page};
use card::StepCard;
use leptos::prelude::*;
use teaching::Step;

/// The picture and the words.
#[component]
pub fn LessonScreen() -> impl IntoView {
    let page = use_page();
    // The card is rebuilt for each topic. A title slide and a text slide have no run, and no card.
    let topic = Memo::new(move |_| {
        let has_run = page.place().and_then(Place::get).is_none_or(Step::has_run);
        has_run.then(|| page.topic())
    });
    let card = |topic: Option<&str>| topic.map(|_| StepCard());
    view! {
        <div class="contents">
            <Remount on=topic children=card />
        </div>
        <LessonText />
    }
}
