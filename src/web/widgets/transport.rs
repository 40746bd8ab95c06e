//! The play bar: the timeline, and the buttons that play, pause or step through a run and change
//! its speed.

use super::overlays::Overlays;
use crate::state::steps::navigation;
use crate::web::dom::bind::Bound;
use crate::web::dom::frame;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::state::use_page;
use crate::web::state::{PageContext, PageState, Phase, SPEEDS};
use explainer::player::HistoryDirection;
use explainer::{Tone, Verdict};
use leptos::prelude::*;
use leptos::{ev, html};
use link::frame::Show;
use sim::{Micros, decimal, time};

/// The smallest distance between two event marks, in thousandths of the timeline. Marks that are
/// closer together are merged.
const MIN_GAP: u64 = 4;
/// The largest number of event marks on the timeline. If there are more, only the marks of bad
/// events are shown.
const MAX_MARKS: usize = 60;
/// How far an arrow key moves the time slider, in its units.
const SLIDER_STEP: u64 = 100;

/// The current moment, and the end of the timeline. A lesson's timeline ends with its step, because
/// the text speaks of that moment.
fn now_and_end(page: PageContext) -> (Micros, Micros) {
    let (now, end) = page.time();
    (now, timeline_end(page).unwrap_or(end))
}

fn timeline_end(page: PageContext) -> Option<Micros> {
    page.with(|state| state.timeline_end())
}

/// A tick on the timeline, for an event or a broken check.
#[derive(Clone, PartialEq)]
struct Mark {
    /// In thousandths of the timeline.
    permille: u64,
    is_bad: bool,
    headline: String,
}

/// The marks on the timeline. While a question is open, later events have none, because they may
/// give the answer away.
fn marks(page: PageContext) -> Vec<Mark> {
    let end = timeline_end(page).unwrap_or(page.with_untracked(|state| state.runs.end())).max(1);
    let is_question_open = page.phase() == Phase::Unanswered && !page.is_altered();
    let shown_until = if is_question_open {
        page.with_untracked(|state| state.runs.now())
    } else {
        timeline_end(page).unwrap_or(Micros::MAX)
    };

    let mut marks: Vec<Mark> = Vec::new();
    page.run().with(|player| {
        for event in
            player.all_events().iter().filter(|event| (1..=shown_until).contains(&event.at))
        {
            let permille = event.at.saturating_mul(1_000) / end;
            let is_bad = event.tone == Tone::Bad;
            match marks.last_mut() {
                Some(last) if permille.saturating_sub(last.permille) < MIN_GAP => {
                    last.is_bad |= is_bad
                }
                _ => marks.push(Mark { permille, is_bad, headline: event.head.clone() }),
            }
        }
        for check in player.all_checks() {
            if let Verdict::Broken(at, _) = check.verdict
                && at <= shown_until
            {
                marks.push(Mark {
                    permille: at.saturating_mul(1_000) / end,
                    is_bad: true,
                    headline: check.breach.into(),
                });
            }
        }
    });
    if marks.len() > MAX_MARKS {
        marks.retain(|mark| mark.is_bad);
        marks.truncate(MAX_MARKS);
    }
    marks
}

/// The unit of the time slider's values, in virtual microseconds. At normal speed, the page plays
/// one unit in a thousandth of a second.
fn slider_unit(page: PageContext) -> u64 {
    (page.pace() / 1_000).max(1)
}

// SVG paths in a square of 18 by 18.
const PLAY_ICON: &str = "M5 3l10 6-10 6z";
const PAUSE_ICON: &str = "M4 3h4v12H4zM10 3h4v12h-4z";
const AGAIN_ICON: &str = "M4 9a5 5 0 1 0 1.6-3.7M4 3v3.4h3.4";
const BACK_ICON: &str = "M13 3v12L5 9zM3 3h2v12H3z";
const NEXT_ICON: &str = "M5 3v12l8-6zM13 3h2v12h-2z";

/// The bar below a run's picture. In an embedded figure, it has only the controls that the author
/// has left on. On the screen “Explore”, “Play” and “Start over” are among the actions instead.
#[component]
pub fn PlayBar() -> impl IntoView {
    let back = || {
        let command = |page: PageContext| page.update(|state| state.step(HistoryDirection::Back));
        view! {
            <IconButton
                class="icon by-event"
                label="Back one event"
                key="←"
                path=BACK_ICON
                command
            />
        }
    };
    let next = || {
        let command =
            |page: PageContext| page.update(|state| state.step(HistoryDirection::Forward));
        view! {
            <IconButton class="icon by-event" label="Next event" key="→" path=NEXT_ICON command />
        }
    };
    let restart = || {
        let command = |page: PageContext| page.update(PageState::start_over);
        view! {
            <IconButton class="icon again" label="Start over" key="0" path=AGAIN_ICON command />
        }
    };
    view! {
        <div class="transport">
            {frame::shows(Show::STEP).then(back)}
            {(frame::embedded() && frame::shows(Show::PLAY)).then(PlayButton)}
            {frame::shows(Show::STEP).then(next)}
            {frame::shows(Show::SCRUB).then(|| view! { <TimeSlider /> <Moment /> })}
            <div class="pace">
                {frame::shows(Show::SPEED).then(SpeedButton)}
                {(frame::embedded() && frame::shows(Show::RESTART)).then(restart)}
            </div>
        </div>
    }
}

/// The bar below a lesson's picture. It has the play button and the timeline only if the picture
/// `moves`.
#[component]
pub fn LessonBar(moves: bool) -> impl IntoView {
    let page = use_page();
    let is_still =
        Memo::new(move |_| page.run().with(|player| player.is_playable()) == Some(false));
    let playback = || {
        view! {
            <div class="contents" hidden=move || is_still.get()>
                {frame::shows(Show::PLAY).then(PlayButton)}
                {frame::shows(Show::SCRUB).then(|| view! { <TimeSlider /> <Moment /> })}
            </div>
        }
    };
    let explore = || {
        view! {
            <button
                type="button"
                class="try"
                title="Explore a copy of this run"
                on:click=move |_| page.update(navigation::explore_a_copy)
            >
                "Open in Explore"
            </button>
        }
    };
    view! {
        <div class="transport">
            {moves.then(playback)}
            {(!frame::embedded()).then(explore)}
        </div>
    }
}

#[component]
fn IconButton(
    class: &'static str,
    label: &'static str,
    /// The keyboard shortcut.
    key: &'static str,
    path: &'static str,
    command: fn(PageContext),
) -> impl IntoView {
    let page = use_page();
    let title = format!("{label} ({key})");
    view! {
        <button
            type="button"
            class=class
            aria-label=label
            title=title
            on:click=move |_| command(page)
        >
            <Glyph path />
        </button>
    }
}

#[component]
fn Glyph(path: &'static str, #[prop(optional)] class: &'static str) -> impl IntoView {
    view! { <svg class=class viewBox="0 0 18 18" aria-hidden="true"><path d=path /></svg> }
}

/// The timeline with a mark for each event.
#[component]
fn TimeSlider() -> impl IntoView {
    let page = use_page();
    let slider = NodeRef::<html::Input>::new();
    let marks = Memo::new(move |_| marks(page));
    let spoken = move || {
        let (now, end) = now_and_end(page);
        format!("{} of {}", time::label(now, page.pace()), time::label(end, page.pace()))
    };
    let played = move || {
        let (now, end) = now_and_end(page);
        format!("{}%", decimal::fixed(now as f64 / end.max(1) as f64 * 100.0, 2))
    };
    // One effect sets the maximum and the value, because the browser limits a new value to the old
    // maximum.
    effect(move || {
        let Some(slider) = slider.get() else { return };
        let (now, end) = now_and_end(page);
        let max = (end / slider_unit(page)).to_string();
        if slider.max() != max {
            slider.set_max(&max);
        }
        // While a heavy seek is computed, the thumb stays where the reader has put it.
        if !page.with_untracked(|state| state.runs.is_busy()) {
            slider.set_value(&(now / slider_unit(page)).to_string());
        }
    });
    let seek = move |event: ev::Event| {
        let value = event_target_value(&event).parse::<u64>().unwrap_or(0);
        page.update(|state| state.pause());
        let unit = slider_unit(page);
        let (_, end) = untrack(|| now_and_end(page));
        // The slider moves in steps, so its last position may be a little before the end.
        let is_last = value.saturating_add(SLIDER_STEP) > end / unit;
        page.update(|state| state.seek(if is_last { end } else { value.saturating_mul(unit) }));
    };
    view! {
        <div class="scrub">
            <input
                type="range"
                min="0"
                step=SLIDER_STEP.to_string()
                aria-label="Moment"
                aria-valuetext=spoken
                style=("--done", played)
                node_ref=slider
                on:input=seek
            />
            <svg class="marks" aria-hidden="true">
                <Remount on=marks let:marks>
                    {marks.into_iter().map(|mark| view! { <EventMark mark /> }).collect_view()}
                </Remount>
            </svg>
            {use_context::<Overlays>().map(|overlays| overlays.timeline.run())}
        </div>
    }
}

#[component]
fn EventMark(mark: Mark) -> impl IntoView {
    let x = format!("{}%", decimal::fixed(mark.permille as f64 / 10.0, 1));
    let (class, width) = if mark.is_bad { ("bad", "3") } else { ("", "2") };
    view! { <rect class=class x=x width=width height="100%"><title>{mark.headline}</title></rect> }
}

/// The run's current time. It is as wide as the longest value, so that the timeline beside it never
/// resizes.
#[component]
fn Moment() -> impl IntoView {
    let page = use_page();
    let now = Memo::new(move |_| {
        let (now, _) = page.time();
        time::label(now, page.pace())
    });
    let width = move || {
        let (_, end) = page.time();
        format!("{}ch", time::label(end, page.pace()).chars().count())
    };
    // `textContent` would replace the text node ten times a second, and each time Chromium would
    // compute the style of the whole page anew, because of its `:has()` selectors. A reactive text
    // node is safe where nothing is translated.
    view! {
        <span class="t" aria-hidden="true" translate="no" style:min-width=width>
            {move || now.get()}
        </span>
    }
}

#[component]
fn SpeedButton() -> impl IntoView {
    let page = use_page();
    let speed = move || match page.speed_percent() {
        25 => "¼×".to_string(),
        50 => "½×".to_string(),
        percent => format!("{}×", percent / 100),
    };
    let next_speed = move |_| {
        page.update(|state| state.playback.set_speed((state.playback.speed() + 1) % SPEEDS.len()))
    };
    view! {
        <button
            type="button"
            class="speed"
            title="Speed ([ and ])"
            aria-label=move || format!("Speed {}; click for the next speed", speed())
            prop:textContent=speed
            on:click=next_speed
        />
    }
}

/// What pressing the play button would do: its name, and the path of its icon.
#[derive(Clone, Copy, PartialEq)]
struct PlayAction {
    name: &'static str,
    path: &'static str,
    /// How long the step waits for its words to be read.
    waits_ms: Option<u32>,
}

fn play_action(page: PageContext) -> Memo<PlayAction> {
    Memo::new(move |_| {
        let (now, _) = page.time();
        let (name, path) = if page.is_playing() {
            ("Pause", PAUSE_ICON)
        } else if has_finished_step(page, now) {
            ("Play this step again", AGAIN_ICON)
        } else {
            ("Play", PLAY_ICON)
        };
        PlayAction { name, path, waits_ms: page.wait_ms() }
    })
}

/// Whether a lesson's step has played to its end. An author's own figure just plays on.
fn has_finished_step(page: PageContext, now: Micros) -> bool {
    let step_end = page.with_untracked(|state| state.lesson.step_end());
    let is_own_figure = page.with_untracked(|state| state.lesson.own_figure).is_some();
    (1..=now).contains(&step_end) && !is_own_figure
}

#[component]
pub fn PlayButton() -> impl IntoView {
    let page = use_page();
    let action = play_action(page);
    view! {
        <button
            type="button"
            class="icon play"
            title="Play or pause (space)"
            aria-label=move || action.get().name.to_string()
            on:click=move |_| page.update(|state| state.toggle())
        >
            <PlaySign action label="" />
        </button>
    }
}

/// The play button's icon. While a step waits to be read, a ring around it shows the time passing.
#[component]
fn PlaySign(action: Memo<PlayAction>, label: &'static str) -> impl IntoView {
    let closing_ring = |ms| {
        view! {
            <svg
                class="wait"
                viewBox="0 0 40 40"
                aria-hidden="true"
                style:animation-duration=format!("{ms}ms")
            >
                <path d="M20 1a19 19 0 1 1-.01 0" pathLength="100" />
            </svg>
        }
    };
    view! {
        <Remount on=action let:action>
            <Glyph path=action.path class=if action.path == AGAIN_ICON { "stroked" } else { "" } />
            {(!label.is_empty()).then(|| view! { <span>{label}</span> })}
            {action.waits_ms.map(closing_ring)}
        </Remount>
    }
}

/// Makes a prerendered button play, pause, or play a step again. A `label` is shown beside the
/// sign.
pub fn bind_play_button(button: &Bound, page: PageContext, label: &'static str) {
    let action = play_action(page);
    button
        .attr("aria-label", move || {
            (label.is_empty() || page.is_playing()).then(|| action.get().name.into())
        })
        .on(ev::click, move |_| page.update(|state| state.toggle()))
        .fill(|| view! { <PlaySign action label /> });
}

/// Makes a button take the reader's changes out of a step. It then does nothing, and vanishes once
/// it has lost the keyboard's focus.
pub fn bind_reset_button(button: &Bound, page: PageContext) {
    let is_offered = move || page.attempt().is_some();
    button
        .flag("data-offered", is_offered)
        .attr("aria-disabled", move || Some((!is_offered()).to_string()))
        .on(ev::click, move |_| {
            if untrack(is_offered) {
                page.update(|state| state.restart_step(None));
            }
        });
}
