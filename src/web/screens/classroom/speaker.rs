//! The teacher's second window during a presentation. It shows the current slide's notes, text and
//! answer, a preview of the next slide, and a clock.
//!
//! The presentation (`present.rs`) has opened this window and posts its state to it. This window
//! posts back the names of commands.
//!
//! A `Place` is a step of a lesson. A `Part` says which slide is meant: the lesson's opening, a
//! step or a closing slide. A `Position` has both, and a `Slide` is the content shown there.

use super::bar::Clock;
use super::commands::Command;
use super::paper::{Still, prose_html};
use super::present::{GO_TO, HELLO, link_of};
use super::slide_number::{TypedNumber, TypedNumberView};
use crate::learning::writing::byline_of_slide;
use crate::slides::{self, Kind, Part, Slide};
use crate::state::slideshow::Position;
use crate::state::steps::order;
use crate::web::dom::browser::{self, field, object};
use crate::web::dom::owned::{keep, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, Place, use_page};
use crate::web::widgets::notes::Notes;
use gloo_timers::callback::Interval;
use leptos::ev;
use leptos::prelude::*;
use teaching::{Step, StepName, handout};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Window;

/// The presentation sends at least one message a second. After this long without one, it is
/// considered closed.
const MAX_SILENCE_MS: f64 = 5_000.0;
/// The handshake is repeated, so that this window reconnects if the presentation is reloaded.
const HELLO_INTERVAL_MS: u32 = 2_000;
const TICK_MS: u32 = 1_000;

/// What the presentation has last said about itself.
#[derive(Clone, Copy)]
struct Report {
    position: State<Option<Position>>,
    /// What the “next” command will do, as the label of its button.
    next_label: State<String>,
    /// The event of an algorithm that the class sees, in words. Empty on other slides.
    event: State<String>,
    is_blank: State<bool>,
    /// The time on the presentation's clock.
    elapsed_seconds: State<u64>,
    /// A `browser::now_ms` timestamp.
    arrived_at: State<Option<f64>>,
}

#[component]
pub fn SpeakerScreen() -> impl IntoView {
    let page = use_page();
    browser::set_title("Notes · Moving Parts");
    let first_position =
        page.place().map(|place| Position::start_of(place.lesson, Part::Step(place.step)));
    let report = Report {
        position: State::new(first_position),
        next_label: State::new("…".into()),
        event: State::new(String::new()),
        is_blank: State::new(false),
        elapsed_seconds: State::new(0),
        arrived_at: State::new(None),
    };
    let has_opener = opener().is_some();
    let typed_number = TypedNumber::new();
    if has_opener {
        connect(page, report, typed_number);
    }
    let now_ms = State::new(browser::now_ms());
    let time = State::new(time_of_day());
    keep(Interval::new(TICK_MS, move || {
        now_ms.set(browser::now_ms());
        time.set(time_of_day());
    }));
    let hint = Memo::new(move |_| match report.arrived_at.get() {
        Some(at) if now_ms.get() - at > MAX_SILENCE_MS => {
            "The other window no longer presents a lesson."
        }
        Some(_) => "",
        None if has_opener => "Waiting for the window that the class sees…",
        None => {
            "These notes belong to a presentation in another window. Open a lesson there, choose \
             Present, then Notes."
        }
    });
    let position = Memo::new(move |_| report.position.get());
    let notes = |position| match position {
        Some(position) => view! { <SlideNotes position /> <NextSlide position /> }.into_any(),
        None => view! { <p>"Choose a lesson in the other window."</p> }.into_any(),
    };
    view! {
        <SpeakerBar report time />
        <p class="soft" role="status" prop:textContent=move || hint.get() />
        <p class="speaker-event" prop:textContent=move || report.event.get() />
        <TypedNumberView number=typed_number />
        <Notes />
        <main class="notes-page">
            <Remount on=position children=notes />
        </main>
    }
}

#[component]
fn SpeakerBar(report: Report, time: State<String>) -> impl IntoView {
    let handler = |command: Command| move |_| send(command.name());
    let next_label = move || report.next_label.get();
    let is_blank = move || report.is_blank.get().to_string();
    view! {
        <div class="speaker-bar" role="region" aria-label="Control the presentation">
            <button type="button" on:click=handler(Command::Back)>"← Back"</button>
            <button
                type="button"
                class="primary"
                prop:textContent=next_label
                on:click=handler(Command::Next)
            />
            <button type="button" on:click=handler(Command::Replay)>"Replay"</button>
            <button type="button" on:click=handler(Command::Slower)>"Slower"</button>
            <button type="button" on:click=handler(Command::Faster)>"Faster"</button>
            <button type="button" aria-pressed=is_blank on:click=handler(Command::Blank)>
                "Dark screen"
            </button>
            <button type="button" on:click=handler(Command::Clock)>"Set clock to zero"</button>
            <Clock seconds=report.elapsed_seconds />
            <span class="clock soft" aria-label="Time of day" prop:textContent=move || time.get() />
        </div>
    }
}

fn time_of_day() -> String {
    let date = js_sys::Date::new_0();
    format!("{}:{:0>2}", date.get_hours(), date.get_minutes())
}

/// The window that the class sees.
fn opener() -> Option<JsValue> {
    window().opener().ok().filter(JsValue::is_object)
}

fn send(what: &str) {
    if let Some(opener) = opener() {
        let message = object(&[("movingParts", 1.into()), ("speaker", what.into())]);
        let _ = opener.unchecked_ref::<Window>().post_message(&message, "*");
    }
}

/// Follows the presentation, and passes the teacher's keys on to it.
fn connect(page: PageContext, report: Report, typed_number: TypedNumber) {
    listen(&window(), ev::message, move |event| {
        if event.source().is_some_and(|source| Some(source.into()) == opener()) {
            receive(page, report, &event.data());
        }
    });
    send(HELLO);
    keep(Interval::new(HELLO_INTERVAL_MS, || send(HELLO)));
    listen(&window(), ev::keydown, move |event| {
        typed_number.press(&event, |number| send(&format!("{GO_TO}{number}")));
        if let Some(command) = Command::of_key(&event)
            && !matches!(command, Command::Speaker | Command::Full)
        {
            event.prevent_default();
            send(command.name());
        }
    });
}

/// Reads a message that `Presenter::send_state` has posted. Its field `lesson` is the link of the
/// presented lesson, which this window opens unless it has that very text. `onward` is the label of
/// the “next” button, `passed` the seconds on the clock, and `slide` an index into the lesson's deck.
fn receive(page: PageContext, report: Report, data: &JsValue) {
    let number = |name: &str| field(data, name).as_f64().filter(|n| *n >= 0.0).map(|n| n as usize);
    let presented = field(data, "lesson").as_string().filter(|link| link.starts_with("#/"));
    let (Some(presented), Some(step)) = (presented, number("step").map(StepName)) else { return };
    let shown = page.with_untracked(|state| state.lesson.place.map(|place| place.lesson));
    let Some(lesson) = shown.filter(|lesson| link_of(lesson) == presented) else {
        return browser::redirect_to(&presented);
    };
    report.arrived_at.set(Some(browser::now_ms()));
    report.next_label.set(field(data, "onward").as_string().unwrap_or_default());
    report.event.set(field(data, "event").as_string().unwrap_or_default());
    report.is_blank.set(field(data, "blank").as_bool() == Some(true));
    report.elapsed_seconds.set(number("passed").unwrap_or(0) as u64);
    let deck = page.with_untracked(|state| {
        slides::deck_of(lesson, &order::step_order(state, Place { lesson, step }))
    });
    let part =
        number("slide").and_then(|index| deck.get(index)).copied().unwrap_or(Part::Step(step));
    report.position.set(Some(Position::start_of(lesson, part)));
}

fn slide_at(page: PageContext, position: Position) -> Option<Slide> {
    let Position { place, part, .. } = position;
    page.with_untracked(|state| {
        let step = place.get()?;
        Slide::of(place.lesson, part, state.entry_of(step))
    })
}

fn prose(text: &str) -> impl IntoView + use<> {
    view! { <div class="prose" inner_html=prose_html(text, &[]) /> }
}

/// Everything that the teacher may want to say about a slide.
#[component]
fn SlideNotes(position: Position) -> impl IntoView {
    let page = use_page();
    let lesson = position.place.lesson;
    let slide = slide_at(page, position)?;
    let number = page.with_untracked(|state| position.number(state));
    let last = page.with_untracked(|state| *position.numbers(state).end());
    let title = slide.title;
    let texts = match position.step() {
        Some(step) => view! { <StepNotes step slide /> }.into_any(),
        None if position.part == Part::Opening => prose(lesson.opening).into_any(),
        // A closing slide. Without a recap, the slide's own text is the section “in practice”.
        None => {
            let in_practice = (!lesson.recap.is_empty()).then(|| prose(lesson.in_practice));
            (prose(&slide.text), in_practice).into_any()
        }
    };
    let byline = byline_of_slide(lesson, position.step());
    Some(view! {
        <section>
            <p class="where">{format!("{} · slide {number} of {last}", lesson.title)}</p>
            <h1>{title}</h1>
            {byline.map(|byline| view! { <p class="where">{byline}</p> })}
            {texts}
        </section>
    })
}

#[component]
fn StepNotes(step: &'static Step, slide: Slide) -> impl IntoView {
    // The texts may quote numbers from the step's run.
    let readouts = match use_page().with_untracked(|state| state.entry_of(step)) {
        Some(entry) if step.has_run() => {
            handout::quoted(entry, step, &*handout::explained(entry, step))
        }
        _ => Vec::new(),
    };
    let html = |text| prose_html(text, &readouts);

    let notes = &step.metadata.notes;
    let show_notes = || view! { <div class="prose speaker-notes" inner_html=html(notes) /> };
    // A step with a question or a task shows its full prompt. Any other step shows the text that
    // its author wrote for the projector, which may be an open question for the class.
    let question_text = if slide.asks { step.prompt() } else { &step.metadata.slide };
    let question = (!question_text.is_empty()).then(|| {
        view! {
            <div class="predict">
                <div class="prose" inner_html=html(question_text) />
                <p class="verdict">{slide.verdict()}</p>
            </div>
        }
    });
    view! {
        {(!notes.is_empty()).then(show_notes)}
        <div class="prose" inner_html=html(step.lead) />
        {question}
        <div class="prose" inner_html=html(step.text) />
    }
}

/// A preview of the slide after `position`.
#[component]
fn NextSlide(position: Position) -> impl IntoView {
    let page = use_page();
    let next = page.with_untracked(|state| position.slide_beside(state, 1));
    let slide = next.and_then(|next| slide_at(page, next));
    let title = slide.as_ref().map_or("The end", |slide| slide.title);
    let picture = || {
        let step = next?.step()?;
        let entry = page.with_untracked(|state| state.entry_of(step))?;
        let scene = slides::asked_scene(entry, step);
        Some(view! { <Still scene alt=title /> })
    };
    let preview = |slide: Slide| match slide.kind {
        Kind::Picture => view! { {picture()} <p class="soft">{slide.prompt}</p> }.into_any(),
        Kind::Title | Kind::Text => prose(&slide.text).into_any(),
    };
    view! {
        <aside>
            <p class="where">"Next"</p>
            <h2>{title}</h2>
            {slide.map(preview)}
        </aside>
    }
}
