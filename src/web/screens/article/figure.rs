//! One figure of an article, which shows one step of a lesson.
//!
//! A figure is simulated only while it is near the viewport. It shows the last frame of its run
//! until it is played. What the reader has done to it is kept in a `Memory`, so that the figure
//! looks the same when they scroll back to it.

use super::autoplay;
use super::chapter::Chapter;
use crate::markup::handle;
use crate::state::steps::attempt;
use crate::state::steps::described;
use crate::state::steps::figure::Left;
use crate::web::dom::bind::Bound;
use crate::web::dom::observers::in_window;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::visit::use_visit;
use crate::web::loading::{Lazy, Missing};
use crate::web::paint::canvas::Fit;
use crate::web::state::progress::note_guess;
use crate::web::state::{
    Host, PageContext, PageState, PaneKind, Place, Side, open_step, provide_page, use_page,
};
use crate::web::widgets::caption::Announcer;
use crate::web::widgets::computing::Computing;
use crate::web::widgets::fact::Fact;
use crate::web::widgets::notes::Notes;
use crate::web::widgets::run_marks::{self, MarkAnnouncer};
use crate::web::widgets::stage::{Diagram, Stage};
use crate::web::widgets::{algorithm, alternatives, controls, keys, transport, words};
use explainer::Entry;
use leptos::ev;
use leptos::prelude::*;
use std::rc::Rc;
use teaching::lesson::Variation;
use teaching::{Picture, Step};

/// A figure is simulated while it is within this CSS margin around the viewport.
const NEAR: &str = "60% 0px";

/// Identifies a figure by its position in the article. The step alone would not, because the
/// article's first screen may repeat a step of a chapter.
#[derive(Clone, Copy, PartialEq)]
pub enum Spot {
    FirstScreen(Place),
    InChapter(Place),
}

impl Spot {
    pub fn place(self) -> Place {
        let (Spot::FirstScreen(place) | Spot::InChapter(place)) = self;
        place
    }
}

/// The state that all figures of an article share.
#[derive(Clone, Copy)]
pub struct Article {
    pub entry: &'static Entry,
    /// The only figure that may move.
    pub playing: State<Option<Spot>>,
    /// The step that is being read, and the last one that was.
    pub reading: State<Option<Spot>>,
    pub last_read: State<Option<Spot>>,
}

/// What the reader has done to a figure.
#[derive(Clone, Default)]
pub struct Memory {
    /// The index of the answer that they have guessed.
    guess: Option<usize>,
    left: Left,
    pub has_played: bool,
}

/// The memories of all figures. They outlive a figure's run, and a detour to the Explore screen.
#[derive(Default)]
struct Memories(Vec<(Spot, Memory)>);

#[derive(Clone, Copy)]
pub struct Figure {
    pub article: Article,
    pub spot: Spot,
    memories: StoredValue<Memories, LocalStorage>,
}

impl Figure {
    pub fn new(article: Article, spot: Spot) -> Figure {
        Figure { article, spot, memories: use_visit() }
    }

    pub fn memory(self) -> Memory {
        self.memories.with_value(|Memories(memories)| {
            let found = memories.iter().find(|(spot, _)| *spot == self.spot);
            found.map(|(_, memory)| memory.clone()).unwrap_or_default()
        })
    }

    fn remember(self, memory: Memory) {
        self.memories.update_value(|Memories(memories)| {
            memories.retain(|(spot, _)| *spot != self.spot);
            memories.push((self.spot, memory));
        });
    }

    /// Whether the reader has met or skipped every task in this figure's chapter.
    fn are_tasks_done(self) -> bool {
        let lesson = self.spot.place().lesson;
        let mut tasks = lesson.article_steps().into_iter().filter(|step| step.task.is_some());
        tasks.all(|step| {
            let spot = Spot::InChapter(Place { lesson, step: step.name });
            Figure { spot, ..self }.memory().left.is_solved
        })
    }
}

/// Simulates a figure's run to its end, including the reader's changes; an algorithm waits at its
/// start. Then it builds `show`, with the run's `PageContext` as context.
#[component]
pub fn WithRun<V: IntoView + 'static, F: Fn() -> V + 'static>(
    figure: Figure,
    show: F,
) -> impl IntoView {
    let percent = State::new(None);
    let open = move || async move {
        let place = figure.spot.place();
        let step = place.get().ok_or(Missing)?;
        let link = figure.memory().left.link(step);
        open_step(figure.article.entry, place, &link, percent).await.ok_or(Missing)
    };
    let content = move |opened| {
        let page = PageContext::new(opened, Host::Article);
        page.update(|state| figure.memory().left.resume(state));
        provide_page(page);
        show()
    };
    view! {
        <div class="contents">
            <Lazy load=open children=content />
        </div>
    }
}

/// Puts a live figure into a prerendered passage whenever that passage is near the viewport.
pub fn bind(section: &Bound, figure: Figure, chapter: Option<Chapter>) {
    let Some(step) = figure.spot.place().get() else { return };
    let is_near = State::new(false);
    in_window(section, NEAR, Rc::new(move |now| _ = is_near.set(now)));
    // The keyboard focus may arrive before the browser has scrolled here.
    section.on(ev::focusin, move |_| _ = is_near.set(true));
    let place = section.find(handle::LIVE_PLACE);
    let section = section.clone();
    let show = move || view! { <LiveFigure section=section.clone() figure chapter step /> };
    let content =
        move |is_near: bool| is_near.then(|| view! { <WithRun figure show=show.clone() /> });
    place.fill(|| view! { <Remount on=Memo::new(move |_| is_near.get()) children=content /> });
}

/// The live picture. While it exists, the prerendered text and controls of its section are bound to
/// its run.
#[component]
fn LiveFigure(
    section: Bound,
    figure: Figure,
    chapter: Option<Chapter>,
    step: &'static Step,
) -> impl IntoView {
    let page = use_page();
    let guess = State::new(figure.memory().guess);
    keys::follow_window(page);
    bind_guess(&section, figure, guess, step);
    words::bind_words(&section, page);
    run_marks::bind(&section, page, step);
    controls::bind(&section, page, step);
    if let Some(table) = section.try_find(handle::ALTERNATIVES) {
        alternatives::bind(&table, page, step);
    }
    if let Some(task) = section.try_find(handle::TASK) {
        controls::bind_task(&task, page);
        task.flag("data-solved", move || page.is_solved());
    }
    algorithm::bind(&section, page, step);
    bind_buttons(&section, step);
    if let Some(place) = section.try_find(handle::FACT_PLACE) {
        place.fill(Fact);
    }
    keep_memory(figure, guess, chapter);
    autoplay::play_when_read(&section, figure, page, step);
    autoplay::take_turns(&section, figure, page);

    let picture = match step.picture {
        Picture::Stage => view! { <Stage side=Side::First fit=Fit::Place /> }.into_any(),
        Picture::Diagram => {
            view! { <Diagram side=Side::First class="stage-side" fit=Fit::Place /> }.into_any()
        }
    };
    view! {
        {picture}
        <Notes />
        <Computing />
        <div class="contents">
            // A figure that plays by itself must not interrupt a screen reader.
            <Show when=move || page.attempt().is_some() && page.is_playing()>
                <Announcer />
            </Show>
        </div>
        <MarkAnnouncer is_marked=page.memo(described::has_left_start) />
        <Outcome picture=step.picture />
    }
}

/// Announces the picture's annotation to screen readers, once a run that the reader has changed
/// stops playing.
#[component]
fn Outcome(picture: Picture) -> impl IntoView {
    let page = use_page();
    let kind = if picture == Picture::Stage { PaneKind::Stage } else { PaneKind::Diagram };
    let pane = page.pane(Side::First, kind);
    let text = Memo::new(move |_| {
        if page.attempt().is_none() || page.is_playing() {
            return String::new();
        }
        pane.note().unwrap_or_else(|| page.with(|state| state.run().describe()))
    });
    view! { <div class="heard" role="status" prop:textContent=text /> }
}

/// Binds the buttons “Play”, “Start again” and “Open in Explore”, if the figure has them.
fn bind_buttons(section: &Bound, step: &'static Step) {
    let page = use_page();
    if let Some(play) = section.try_find(handle::PLAY) {
        let has_label = play.get_attr(handle::PLAY_LABEL.name()).is_some();
        let label = if has_label { &step.metadata.replay } else { "" };
        transport::bind_play_button(&play, page, label);
    }
    if let Some(reset) = section.find(handle::FIGURE).try_find(handle::RESET) {
        transport::bind_reset_button(&reset, page);
    }
    if let Some(explore) = section.try_find(handle::TO_RUN) {
        explore.clone().on(ev::click, move |_| {
            // The browser reads `href` after this handler, so the link opens the current run.
            let fragment = link::write(&page.with_untracked(PageState::link_from_article));
            explore.set_attr("href", Some(&fragment));
        });
    }
}

/// Remembers what the reader does, and ticks the chapter when they have done its last task.
fn keep_memory(figure: Figure, guess: State<Option<usize>>, chapter: Option<Chapter>) {
    let page = use_page();
    effect(move || {
        let before = figure.memory();
        let left = page.with(Left::of);
        let has_played = page.is_playing() || page.attempt().is_some() || before.has_played;
        figure.remember(Memory { guess: guess.get(), left, has_played });
        if let Some(chapter) = chapter
            && page.is_solved()
            && !before.left.is_solved
            && figure.are_tasks_done()
        {
            chapter.set_finished(true);
        }
    });
}

/// Binds a multiple-choice question that asks the reader to predict a variation of the run. Any
/// answer plays that variation. `chosen` keeps the index of the reader's first answer.
fn bind_guess(section: &Bound, figure: Figure, chosen: State<Option<usize>>, step: &'static Step) {
    let Some(strip) = section.try_find(handle::GUESS) else { return };
    let Ok(Some(Variation { question, .. })) = Variation::read(&step.metadata) else { return };
    let page = use_page();
    let options = strip.find_all(handle::GUESS_OPTION);
    let right =
        options.iter().position(|option| option.get_attr(handle::RIGHT_OPTION.name()).is_some());
    let play = move || page.update(attempt::play_guess);
    for (index, option) in options.into_iter().enumerate() {
        option.attr("aria-pressed", move || Some((chosen.get() == Some(index)).to_string()));
        option.on(ev::click, move |_| {
            if chosen.get_untracked().is_none() {
                chosen.set(Some(index));
                note_guess(figure.spot.place(), question, right == Some(index));
            }
            play();
        });
    }

    let frame = section.find(handle::FRAME);
    strip.find(handle::WATCH).on(ev::click, move |_| {
        if let Some(frame) = frame.element() {
            frame.scroll_into_view();
        }
        play();
    });
    strip
        .find(handle::GUESS_VERDICT)
        .text(move || if chosen.get() == right { "Right." } else { "Not quite." }.to_string());
    strip.flag("data-answered", move || chosen.get().is_some());
}
