//! A topic's article. The build has written it as HTML (`crate::article`); this brings it to life.

mod figure;
mod stills;

use crate::learning::LessonRef;
use crate::web::dom::observers::in_window;
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, button, div, effect, el};
use crate::web::dom::written::{self, Written};
use crate::web::dom::{browser, frame};
use crate::web::loading::topics::Card;
use crate::web::loading::{LoadingPart, Missing, When, load};
use crate::web::state::progress::{note_step, read_progress};
use crate::web::state::{Dialog, Place, reload};
use crate::web::tools::dialogs::dialogs;
use crate::web::widgets::{courses, terms, top_bar};
use explainer::lesson::by_depth;
use explainer::{Entry, Lesson};
use figure::{Article, Figure};
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// What crosses this band of the window is being read.
const READING_LINE: &str = "-40% 0px -59%";
/// A step counts as read when it has been there for this long.
const READ_MS: u32 = 1_500;

pub fn screen(card: &'static Card) -> Vec<El> {
    frame::set_screen("article");
    let loading = move || -> LoadingPart<_, Missing> {
        Box::pin(async move {
            let page = written::load(card.slug);
            let entry = card.load_with_lessons().await.ok_or(Missing)?;
            Ok((article_module().await.map_err(|_| Missing)?, entry, page.await.ok_or(Missing)?))
        })
    };
    vec![load(div("contents"), When::Now, loading, |(show, entry, page)| show(entry, page))]
}

type Show = fn(&'static Entry, Written) -> Vec<El>;

#[wasm_split(article, fallible)]
fn article_module() -> Result<Show, SplitLoaderError> {
    Ok(show)
}

fn show(entry: &'static Entry, page: Written) -> Vec<El> {
    browser::set_title(&format!("{} · Moving Parts", entry.meta.title));
    let root = page.show();
    terms::bind(&root);

    let article = Article { entry, playing: State::new(None), reading: State::new(None), last_read: State::new(None) };
    let mut figures = Vec::new();
    for (lesson, chapter) in (entry.lessons)().iter().zip(root.find_all(".part:not(.ending)")) {
        for ((step, _), section) in lesson.reading_order().into_iter().zip(chapter.find_all(".passage")) {
            let place = Place { lesson, step };
            let crosses = move |is_read: bool| {
                if is_read {
                    article.last_read.set(Some(place));
                }
                article
                    .reading
                    .set(is_read.then_some(place).or(article.reading.get_untracked().filter(|it| *it != place)));
            };
            in_window(&section, READING_LINE, Rc::new(crosses));
            figure::bind(&section, Figure::new(article, place));
            figures.push((place, section));
        }
        chapter.child(courses::after_chapter(lesson));
    }
    stills::bind(entry, figures);
    bind_contents(&root, entry, record_progress(article));
    vec![sharing(&root, article)]
}

/// Notes each step at which the reader stays. Returns the latest.
fn record_progress(article: Article) -> State<Option<Place>> {
    let (noted, timer) = (State::new(None), RefCell::new(None));
    effect(move || {
        let note = |place: Place| {
            Timeout::new(READ_MS, move || {
                note_step(place);
                noted.set(Some(place));
            })
        };
        timer.replace(article.reading.get().map(note));
    });
    noted
}

/// Marks the chapter that is being read, and those that are finished.
fn bind_contents(root: &El, entry: &'static Entry, noted: State<Option<Place>>) {
    let current = State::new(0);
    let (main, deeper) = by_depth((entry.lessons)());
    // The recap stands between them.
    let lessons = main.iter().map(Some).chain([None]).chain(deeper.iter().map(Some));
    let lists = [".toc-margin a", ".toc details a"].map(|list| root.find_all(list));
    for (index, (part, lesson)) in root.find_all(".part").iter().zip(lessons).enumerate() {
        let crosses = move |is_read| {
            if is_read {
                current.set(index);
            }
        };
        in_window(part, READING_LINE, Rc::new(crosses));
        let is_finished = move || {
            noted.get();
            lesson.is_some_and(|lesson| read_progress().has_finished(&LessonRef::of(lesson)))
        };
        for line in lists.iter().filter_map(|lines| lines.get(index).cloned()) {
            line.flag("data-finished", is_finished)
                .attr("aria-current", move || (current.get() == index).then(|| "true".into()));
        }
    }
}

/// The dialog behind Share and Embed. It has a run of its own, because the figure may be far out of sight by then.
fn sharing(root: &El, article: Article) -> El {
    let presses = State::new(u64::from(reload::take_dialog() == Some(Dialog::Share)));
    let share = move || {
        presses.set(presses.get_untracked() + 1);
    };
    for button in root.find_all(".to-share") {
        button.on("click", move |_| share());
    }
    let steps =
        |lesson: &Lesson| el("a").attr("href", &link::write(&lesson.link(lesson.first_step()))).text("Step by step");
    let more = [button("Share", share).class("only-small"), button("Print", browser::print)];
    top_bar::bind(
        &root.find(".top-bar"),
        more.into_iter().chain((article.entry.lessons)().first().map(steps)).collect(),
    );
    div("contents").live(
        move || presses.get(),
        move || {
            let place = article.last_read.get().or((article.entry.lessons)().first().map(Place::start_of));
            let dialog = |place| {
                Figure::new(article, place).with_run(|page| {
                    // A dialog can open only when it is in the page.
                    browser::after_ms(0, move || page.open_dialog(Dialog::Share));
                    vec![dialogs(page)]
                })
            };
            Vec::from_iter(place.filter(|_| presses.get() > 0).map(dialog))
        },
    )
}
