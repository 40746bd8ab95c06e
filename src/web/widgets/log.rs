//! The log of a run: its latest events, or the history ("story") of the one subject, such as a
//! server, that the reader follows. Each line has a button that goes to its moment.

use super::caption::tone;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::rows::bind_rows;
use crate::web::state::{PageState, use_page};
use draw::scene::Subject;
use explainer::Event;
use leptos::html;
use leptos::prelude::*;
use sim::{Micros, time};

const MAX_LINES: usize = 60;

/// All events so far, or the story of the subject that the reader follows.
#[component]
pub fn Log() -> impl IntoView {
    let page = use_page();
    // A story covers the whole run and is costly, so it is rebuilt when the run changes, but not
    // as time passes.
    let followed = page.memo(|state| {
        let run = state.run();
        Some((run.followed()?, run.all_events().len(), run.end()))
    });
    let story = Memo::new(move |_| {
        let (subject, ..) = followed.get()?;
        page.with_input(|state| {
            Some((state.run().subject_name(subject)?, state.extras()?.state_history(subject)))
        })
    });
    let content = |story| match story {
        Some((name, states)) => view! { <Story name states /> }.into_any(),
        None => view! { <EventList /> }.into_any(),
    };
    view! {
        <section aria-label="What happened">
            <div class="contents">
                <Remount on=story children=content />
            </div>
        </section>
    }
}

#[component]
fn Story(name: String, states: Vec<(Micros, String)>) -> impl IntoView {
    let line =
        |(at, state): (Micros, String)| view! { <li><SeekButton at /> <span>{state}</span></li> };
    view! {
        <p class="soft">"The story of " <b>{name}</b></p>
        <ol class="log">{states.into_iter().map(line).collect_view()}</ol>
    }
}

#[component]
fn SeekButton(at: Micros) -> impl IntoView {
    let page = use_page();
    view! {
        <button
            type="button"
            class="moment"
            on:click=move |_| page.update(|state| state.pause_at(at))
        >
            {time::label(at, page.pace())}
        </button>
    }
}

/// The events so far, the latest first.
#[component]
fn EventList() -> impl IntoView {
    let page = use_page();
    let list = NodeRef::<html::Ol>::new();
    let latest = page.memo(|state| {
        let events = state.run().events().iter().enumerate().rev().take(MAX_LINES);
        events.map(|(index, event)| (index, event.clone())).collect::<Vec<_>>()
    });
    // A run that plays adds lines all the time, so one effect highlights all of them.
    effect(move || {
        let highlighted = page.highlighted_subject();
        if let Some(list) = list.get() {
            page.with_untracked(|state| highlight_lines(&list, state, highlighted));
        }
    });
    bind_rows(list, latest, |(index, event)| view! { <EventLine index event /> });
    view! {
        <ol class="log" node_ref=list on:pointerleave=move |_| page.pictures().set_focus(None) />
    }
}

#[component]
fn EventLine(index: usize, event: Event) -> impl IntoView {
    let page = use_page();
    let class = line_class(&event, page.highlighted_subject());
    let Event { at, head, subject, .. } = event;
    view! {
        <li
            class=class
            data-n=index.to_string()
            on:pointerover=move |_| page.pictures().set_focus(subject)
        >
            <SeekButton at />
            <span>{head}</span>
        </li>
    }
}

fn line_class(event: &Event, highlighted: Option<Subject>) -> String {
    let is_lit = highlighted.is_some() && highlighted == event.subject;
    let lit = if is_lit { " lit" } else { "" };
    format!("{}{lit}", tone(event))
}

fn highlight_lines(list: &web_sys::Element, state: &PageState, highlighted: Option<Subject>) {
    let lines =
        std::iter::successors(list.first_element_child(), |line| line.next_element_sibling());
    for line in lines {
        let index = line.get_attribute("data-n").and_then(|index| index.parse::<usize>().ok());
        let Some(event) = index.and_then(|index| state.run().events().get(index)) else { continue };
        let class = line_class(event, highlighted);
        if class != line.class_name() {
            line.set_class_name(&class);
        }
    }
}
