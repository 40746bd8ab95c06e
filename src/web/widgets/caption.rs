//! The latest event in words: under the picture, and for screen readers.

use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use crate::web::state::{PageState, Side};
use explainer::{Event, Tone};
use leptos::prelude::*;
use std::cell::Cell;

/// Milliseconds between two announcements to screen readers while a run plays.
const ANNOUNCE_INTERVAL_MS: f64 = 2_000.0;

/// The CSS class that colours an event.
pub fn tone(event: &Event) -> &'static str {
    match event.tone {
        Tone::Minor | Tone::Plain => "",
        Tone::Warn => "warn",
        Tone::Bad => "bad",
    }
}

/// The full stop after a headline, unless the headline ends with a punctuation mark of its own.
fn closing_stop(head: &str) -> &'static str {
    if head.trim_end_matches('”').ends_with(['.', '?', '!', ':']) { "" } else { "." }
}

/// Describes the latest event of each run.
#[component]
pub fn Caption() -> impl IntoView {
    let page = use_page();
    let events = page.memo(PageState::captions);
    let lines = |events: Vec<Event>| {
        let is_compared = events.len() > 1;
        let line = |(event, run)| view! { <CaptionLine event run=is_compared.then_some(run) /> };
        events.into_iter().zip(Side::BOTH.map(Side::name)).map(line).collect_view()
    };
    view! {
        <div class="caption">
            <Remount on=events children=lines />
        </div>
    }
}

#[component]
fn CaptionLine(event: Event, run: Option<&'static str>) -> impl IntoView {
    /// The number of characters that fit in three lines of the caption. A longer caption uses a
    /// smaller font.
    const ROOM: usize = 140;

    let letters = event.head.chars().count() + event.text.chars().count();
    let size = if letters > ROOM { "long" } else { "" };
    view! {
        <p class=[tone(&event), size].join(" ")>
            {run.map(|run| view! { <span class="which">{run}</span> })}
            <b>{format!("{}{}", event.head, closing_stop(&event.head))}</b>
            {format!(" {}", event.text)}
        </p>
    }
}

/// Announces the caption to screen readers: immediately when paused, and at most every
/// `ANNOUNCE_INTERVAL_MS` during playback. The announcement is removed shortly afterwards, because
/// it duplicates the caption.
#[component]
pub fn Announcer() -> impl IntoView {
    let page = use_page();
    let events = page.memo(PageState::captions);
    let announcement = State::new(String::new());
    let announced_at = StoredValue::new(f64::MIN);
    let delay = Timer::new();
    let removal = Timer::new();
    let announce = move || {
        let sentence =
            |event: &Event| format!("{}{} {}", event.head, closing_stop(&event.head), event.text);
        let sentences: Vec<_> = events.get_untracked().iter().map(sentence).collect();
        announcement.set(sentences.join(" "));
        announced_at.set_value(browser::now_ms());
        removal.start(ANNOUNCE_INTERVAL_MS as u32, move || _ = announcement.set(String::new()));
    };
    let is_first = Cell::new(true);
    effect(move || {
        // Subscribes to the events.
        events.with(|_| ());
        // A screen reader reads the first caption with the rest of the page, so it is not
        // announced.
        if is_first.replace(false) {
            return;
        }
        let passed = browser::now_ms() - announced_at.get_value();
        let wait = if page.is_playing() { (ANNOUNCE_INTERVAL_MS - passed).max(0.0) } else { 0.0 };
        delay.start(wait as u32, announce);
    });
    view! { <div class="heard" role="status" prop:textContent=move || announcement.get() /> }
}
