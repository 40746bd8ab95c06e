//! Finds out what an export of the page shows: the figure of its link, or else its pictures.

use super::slices::Slices;
use crate::export::Subject;
use crate::export::figure::{Describing, Description};
use crate::web::dom::hosting;
use crate::web::loading::topics;
use crate::web::state::{PageContext, PageState};
use std::cell::RefCell;
use std::rc::Rc;
use teaching::figure::Figure;

thread_local! {
    /// The latest figure with its link, because each change of an option asks for it again.
    static LATEST: RefCell<Option<(String, Rc<Description>)>> = const { RefCell::new(None) };
}

/// `room` is the greatest height of the page's own pictures. The error is a message for the user.
pub async fn of(page: PageContext, room: f32) -> Result<Subject, String> {
    match Figure::of(&page.link()) {
        Some(figure) => described(page, figure).await.map(Subject::Figure),
        None => Ok(Subject::Pictures { shown: page.pictures().shown(), parts: page.parts(), room }),
    }
}

async fn described(page: PageContext, figure: Figure) -> Result<Rc<Description>, String> {
    let link = link::write(&page.run().with_untracked(|run| run.link()).unwrap_or_default());
    if let Some((_, latest)) = LATEST.with_borrow(Clone::clone).filter(|(known, _)| *known == link)
    {
        return Ok(latest);
    }
    if let Some((card, chart)) = topics::find(page.topic()).zip(figure.chart)
        && card.load_with_chart(&chart).await.is_none()
    {
        return Err(hosting::recover().await.into());
    }

    // The page may have been closed meanwhile.
    let begin = |state: &PageState| state.extras().map(Describing::begin);
    let mut describing = page.with_untracked(begin).ok_or_else(String::new)?;
    let mut slices = Slices::begin();
    while describing.work(&|| slices.is_due()) {
        slices.pause_if_due().await;
    }
    let description = Rc::new(describing.finish());
    LATEST.set(Some((link, description.clone())));
    Ok(description)
}

/// The question that the page is about.
pub fn question(state: &PageState) -> &'static str {
    let of_step = state.lesson.step().map(|step| step.title);
    let title = state.question().map(|question| question.title).or(of_step);
    title.filter(|title| !title.is_empty()).unwrap_or(state.run().meta().question)
}
