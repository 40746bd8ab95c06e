//! One slide on the projector. From top to bottom: its title; its picture or text, with an optional
//! panel beside it; and under a picture, a question with its options or a line about the run.
//!
//! A “what if” is a change that the teacher has made to the slide's run (see `what_if.rs`).

use super::remote::{Panel, Remote};
use super::what_if::{WhatIfPanel, act_on_click};
use crate::markup::{Words, handle};
use crate::slides::{self, Kind, Part, Slide};
use crate::state::slideshow::Slideshow;
use crate::state::steps::playing;
use crate::state::steps::run_on;
use crate::web::dom::bind::Bound;
use crate::web::dom::observers::on_resize;
use crate::web::dom::owned::Timer;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::paint::canvas::Fit;
use crate::web::state::{PaneKind, Place, Side, use_page};
use crate::web::widgets::algorithm::{Algorithm, Extent};
use crate::web::widgets::alternatives::AlternativesTable;
use crate::web::widgets::caption::{Announcer, Caption};
use crate::web::widgets::charts::StepCharts;
use crate::web::widgets::checks::CheckFact;
use crate::web::widgets::computing::Computing;
use crate::web::widgets::readouts::ReadoutFact;
use crate::web::widgets::run_marks::MarkAnnouncer;
use crate::web::widgets::stage::StepPicture;
use crate::web::widgets::words::{Prose, about_run, language_of};
use explainer::Event;
use leptos::html::Div;
use leptos::prelude::*;
use teaching::fact::Evidence;
use teaching::prose::keep_formulas;
use teaching::{Picture, Step};

/// The sizes that a text slide tries until its text fits, because a clicker cannot scroll. A page
/// of text is made to fit at 0.6 (`slides::LEAST_TEXT_PX`). The last size is a reserve for a small
/// window, controls below the slide, or a title of several lines.
const TEXT_SCALES: [&str; 6] = ["1", "0.88", "0.76", "0.68", "0.6", "0.5"];

/// A question with more letters gets a smaller font, which leaves more room for the picture.
const LONG_PROMPT_LETTERS: usize = 150;

/// `place` is the lesson and its current step. `part` says which slide of that lesson to show: its
/// opening, a step, or a recap. `text_page` is the page of its text, counted from 0.
#[component]
pub fn SlideView(remote: Remote, place: Place, part: Part, text_page: usize) -> impl IntoView {
    let step = place.get()?;
    let slide =
        remote.page.with_untracked(|state| Slide::of(place.lesson, part, state.entry_of(step)))?;
    let language = language_of(place.lesson);
    let is_what_if = Memo::new(move |_| remote.with(Slideshow::is_what_if));
    let panel = Memo::new(move |_| remote.panel.get());
    let beside = move |panel| match (panel, part) {
        (Some(Panel::WhatIf), _) => view! { <WhatIfPanel remote step /> }.into_any(),
        (Some(Panel::Prose), Part::Step(_)) if step.has_run() => {
            view! { <StepProse remote step /> }.into_any()
        }
        (Some(Panel::Prose), Part::Opening) => {
            view! { <PlainProse text=place.lesson.opening /> }.into_any()
        }
        (Some(Panel::Prose), Part::Recap(_)) if !place.lesson.recap.is_empty() => {
            view! { <PlainProse text=place.lesson.in_practice /> }.into_any()
        }
        (None, Part::Step(_)) if step.has_run() && step.rules().is_some() => {
            view! { <StepRules remote step /> }.into_any()
        }
        _ => ().into_any(),
    };
    let title = slide.title;
    let pages = slide.pages();
    let text = pages.get(text_page)?.clone();
    let page_number = (pages.len() > 1).then(|| {
        view! { <p class="text-page">{format!("Page {} of {}", text_page + 1, pages.len())}</p> }
    });
    let has_subtitle = slide.kind == Kind::Title && !text.is_empty();
    let subtitle = has_subtitle.then(|| prose_of(&text));
    let (kind, body, foot) = match slide.kind {
        Kind::Title => ("title", ().into_any(), None),
        Kind::Text => ("text", view! { <FittedText text /> }.into_any(), None),
        Kind::Picture => (
            "picture",
            view! { <Pictures remote step /> }.into_any(),
            Some(view! { <Foot remote step slide /> }),
        ),
    };
    Some(view! {
        <section class="slide" data-slide=kind data-what-if=move || is_what_if.get()>
            <div class="slide-head">
                <h1 lang=language dir=language.and(Some("auto"))>{title}</h1>
                {subtitle}
                {page_number}
                <Show when=move || is_what_if.get()>
                    <div class="what-if-result"><b>"What if"</b> <WhatIfResult step /></div>
                </Show>
            </div>
            <div class="slide-body">
                {body}
                <div class="contents">
                    <Remount on=panel children=beside />
                </div>
            </div>
            {foot}
            <MarkAnnouncer is_marked=is_what_if />
        </section>
    })
}

/// Text that shrinks until it fits on the slide. On a screen that is too small even then, it says
/// that there is more.
#[component]
fn FittedText(text: String) -> impl IntoView {
    let room = NodeRef::<Div>::new();
    let is_cut_off = State::new(false);
    let fit = move || {
        let Some(room) = room.get_untracked() else { return };
        for scale in TEXT_SCALES {
            let _ = web_sys::HtmlElement::style(&room).set_property("--scale", scale);
            if room.scroll_height() <= room.client_height() {
                break;
            }
        }
        is_cut_off.set(room.scroll_height() > room.client_height());
    };
    let timer = Timer::new();
    // A change of size within the observer's own call would be an error.
    on_resize(room, move |_, _| timer.start(0, fit));
    view! {
        <div class="slide-text" node_ref=room>{prose_of(&text)}</div>
        <p class="text-more" hidden=move || !is_cut_off.get()>"Scroll for more ↓"</p>
    }
}

fn prose_of(markdown: &str) -> AnyView {
    let render = |words: Words| handle::PROSE.div().child(words.blocks(markdown));
    let bind_nothing = |_: &Bound| ();
    about_run(&[], &render, &bind_nothing).into_any()
}

/// The step's picture, and its charts and table once they give no answer away.
#[component]
fn Pictures(remote: Remote, step: &'static Step) -> impl IntoView {
    let page = remote.page;
    let room = NodeRef::<Div>::new();
    let room_height = State::new(0.0_f32);
    on_resize(room, move |_, height| _ = room_height.set(height as f32));
    let kind = if step.picture == Picture::Diagram { PaneKind::Diagram } else { PaneKind::Stage };
    let pane = page.pane(Side::First, kind);
    // A dense picture may need more height than it was given. It is then scaled down.
    let scale = move || {
        let scale = match pane.with_scene(|_, scene| scene.height) {
            Some(height) if height > room_height.get() + 1.0 => room_height.get() / height,
            _ => 1.0,
        };
        sim::decimal::fixed(f64::from(scale), 3)
    };
    act_on_click(remote, room, pane);
    // The charts are computed while the class is still guessing.
    if !step.charts.is_empty() {
        page.studies().keep_current();
    }
    let gives_no_answer_away =
        Memo::new(move |_| step.ask.is_none() || remote.with(Slideshow::is_revealed));
    view! {
        <div class="pictures" node_ref=room style=("--fit", scale)>
            <StepPicture picture=step.picture fit=Fit::Place />
        </div>
        <div class="contents">
            <Show when=move || !step.charts.is_empty() && gives_no_answer_away.get()>
                <StepCharts />
            </Show>
            <Show when=move || gives_no_answer_away.get()>
                <div class="contents" on:change=release_focus>
                    <AlternativesTable step />
                </div>
            </Show>
            <Computing />
            <Announcer />
        </div>
    }
}

/// A field that kept the focus would take the clicker's keys.
fn release_focus(event: leptos::ev::Event) {
    let _ = event_target::<web_sys::HtmlElement>(&event).blur();
}

/// The area under the picture: the slide's question, with its options and answer. A slide without a
/// question has a caption there, or the step's key number if the picture has its own annotation.
#[component]
fn Foot(remote: Remote, step: &'static Step, slide: Slide) -> impl IntoView {
    let page = remote.page;
    if slide.prompt.is_empty() {
        let has_note = step.picture == Picture::Stage && page.pictures().has_note();
        let line =
            if has_note { view! { <LiveFact step /> }.into_any() } else { Caption().into_any() };
        return view! { <div class="slide-foot">{line}</div> }.into_any();
    }
    let language = page.place().and_then(|place| language_of(place.lesson));
    let is_revealed = Memo::new(move |_| remote.with(Slideshow::is_revealed));
    let verdict = slide.verdict();
    let right = slide.right;
    let option = |(index, label): (usize, &'static str)| {
        let is_right = move || is_revealed.get() && right == Some(index);
        let sign = move || if is_right() { '✓' } else { slides::letter(index) }.to_string();
        view! { <li class:right=is_right><b prop:textContent=sign /> <span>{label}</span></li> }
    };
    let options = slide.options.into_iter().enumerate().map(option);
    let announcement = move || if is_revealed.get() { verdict.clone() } else { String::new() };
    let answer = (!slide.answer.is_empty())
        .then(|| view! { <li class="right answer"><b>"✓"</b> <span>{slide.answer}</span></li> });
    // The style sheet uses the length to break the question into two lines, if that leaves room for
    // the options beside it.
    let letters = slide.prompt.chars().count();
    view! {
        <div
            class="slide-foot"
            lang=language
            dir=language.and(Some("auto"))
            data-revealed=move || is_revealed.get()
        >
            <WhatIfMark remote />
            <p
                class="prompt"
                class:long={letters > LONG_PROMPT_LETTERS}
                style=("--letters", letters.to_string())
            >
                {keep_formulas(&slide.prompt)}
            </p>
            <ul class="bare options">{options.collect_view()} {answer}</ul>
            <p class="heard" role="status" prop:textContent=announcement />
        </div>
    }
    .into_any()
}

/// Says during a “what if” that the words after it are about the slide's own run.
#[component]
fn WhatIfMark(remote: Remote) -> impl IntoView {
    view! {
        <div class="run-mark" lang="en">
            <span>"The words below are about the starting settings"</span>
            <button type="button" class="linkish" on:click=move |_| remote.restore()>"Go back"</button>
        </div>
    }
}

/// The number or check that the step is about, as the run has it now. Nothing is shown until it is
/// known.
#[component]
fn LiveFact(step: &'static Step) -> impl IntoView {
    let shown = use_page().memo(move |state| {
        let found = run_on::shown_evidence(state, step, &[])?;
        let current = if state.is_at_end_of_step() { found } else { found.pending() };
        slides::has_value(&current).then_some(current)
    });
    let content = |evidence| match evidence {
        Some(Evidence::Readout(readout)) => view! { <ReadoutFact readout /> }.into_any(),
        Some(Evidence::Check(check)) => view! { <CheckFact check /> }.into_any(),
        None => ().into_any(),
    };
    view! {
        <div class="slide-fact">
            <Remount on=shown children=content />
        </div>
    }
}

/// The step's number once the latest action has changed it, and until then the latest event.
#[component]
fn WhatIfResult(step: &'static Step) -> impl IntoView {
    let latest_event = use_page().memo(move |state| {
        if run_on::is_evidence_outdated(state, step) {
            state.captions().into_iter().next()
        } else {
            None
        }
    });
    let content = move |event: Option<Event>| match event {
        Some(event) => {
            view! { <div class="slide-fact"><div class="l">{event.head}</div></div> }.into_any()
        }
        None => view! { <LiveFact step /> }.into_any(),
    };
    view! {
        <div class="contents">
            <Remount on=latest_event children=content />
        </div>
    }
}

/// An algorithm's rules. They belong to the explanation, so they wait for a question's answer.
#[component]
fn StepRules(remote: Remote, step: &'static Step) -> impl IntoView {
    let is_explained =
        Memo::new(move |_| step.prompt().is_empty() || remote.with(Slideshow::is_revealed));
    view! {
        <div class="contents" on:change=release_focus>
            <Show when=move || is_explained.get()>
                <Algorithm step extent=Extent::Rules />
            </Show>
        </div>
    }
}

/// The step's whole text, for a student who reads alone. If the step asks a question, only that is
/// shown until the answer has been revealed.
#[component]
fn StepProse(remote: Remote, step: &'static Step) -> impl IntoView {
    let readouts = move || remote.page.with_untracked(playing::outcome);
    let is_explained =
        Memo::new(move |_| step.prompt().is_empty() || remote.with(Slideshow::is_revealed));
    let text = move |is_explained| {
        let text = if is_explained { step.text } else { step.prompt() };
        view! { <Prose text readouts=readouts() /> }
    };
    view! {
        <aside class="slide-panel slide-prose" aria-label="The step’s text" tabindex="0">
            <WhatIfMark remote />
            <Prose text=step.lead readouts=readouts() />
            <div class="contents">
                <Remount on=is_explained children=text />
            </div>
        </aside>
    }
}

#[component]
fn PlainProse(text: &'static str) -> impl IntoView {
    view! {
        <aside class="slide-panel slide-prose" aria-label="The lesson’s text" tabindex="0">
            <Prose text />
        </aside>
    }
}
