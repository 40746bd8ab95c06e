//! A lesson for printing: each step with its picture, its text and its question. The answers are at
//! the end, or left out.

use super::paper::{ChartQueue, PaperCharts, Printed, Still};
use crate::state::steps::order;
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, use_page};
use crate::web::tools::slide_export::{SlideDownloads, Source};
use crate::web::widgets::notes::Notes;
use crate::web::widgets::qr::{self, QrPicture};
use crate::web::widgets::words::language_of;
use explainer::{Entry, Meta};
use leptos::prelude::*;
use std::rc::Rc;
use teaching::handout::{self, Question, Room, Sheet};
use teaching::lesson::{Control, Input, StepKind};
use teaching::{Lesson, Step, prose};

/// The room for a picture, in CSS pixels. Pictures are printed a little smaller than on the screen:
/// text of 13 px becomes 8 pt.
const ROOM: Room = Room { width: 420.0, height: 290.0 };

/// A lesson's step, with the picture and the numbers that its simulation has produced.
#[derive(Clone)]
struct ComputedStep {
    entry: &'static Entry,
    lesson: &'static Lesson,
    step: &'static Step,
    sheet: Rc<Sheet>,
}

fn compute_steps(page: PageContext, lesson: &'static Lesson) -> Vec<ComputedStep> {
    let compute = |(step, number)| {
        let entry = page.with_untracked(|state| state.entry_of(step))?;
        let sheet = Rc::new(handout::sheet(entry, number, step, ROOM));
        Some(ComputedStep { entry, lesson, step, sheet })
    };
    lesson.steps.iter().zip(1..).filter_map(compute).collect()
}

/// Covers the lesson in the URL, or all lessons if the URL names none.
#[component]
pub fn Handout() -> impl IntoView {
    let page = use_page();
    let meta = page.entry()?.meta;
    let named_lesson = page.place().map(|place| place.lesson);
    let lessons = match named_lesson {
        Some(lesson) => vec![lesson],
        None => page.with_untracked(order::offered_lessons),
    };
    // A lesson is either built in, or a teacher's own.
    let built_in = named_lesson.filter(|lesson| lesson.own.is_none());
    let own = named_lesson.filter(|lesson| lesson.own.is_some());
    let title = own.map_or(meta.title, |lesson| lesson.title);
    browser::set_title(&format!("{title}: handout · Moving Parts"));

    let queue = ChartQueue::new();
    let with_answers = State::new(true);
    let steps: Vec<_> = lessons.iter().map(|lesson| compute_steps(page, lesson)).collect();
    let asks_something = |computed: &&ComputedStep| !computed.step.prompt().is_empty();
    let asked: Vec<_> = steps.iter().flatten().filter(asks_something).cloned().collect();
    let has_answers = !asked.is_empty();
    let names_lesson = lessons.len() > 1;

    let downloads = |lesson| view! { <SlideDownloads source=move || Source::Lesson(lesson) /> };
    let paper_step = move |computed| view! { <PaperStep computed queue /> };
    let chapter = |(&lesson, steps): (&&'static Lesson, Vec<ComputedStep>)| {
        view! {
            <h2 class="paper-lesson">{if own.is_some() { "Steps" } else { lesson.title }}</h2>
            <Printed lesson text=lesson.opening />
            {steps.into_iter().map(paper_step).collect_view()}
        }
    };
    let answer = |computed| view! { <PaperAnswer computed queue names_lesson /> };
    let answers = || {
        view! {
            <section class="paper-answers" hidden=move || !with_answers.get()>
                <h2>"Answers"</h2>
                <ol class="bare">{asked.into_iter().map(answer).collect_view()}</ol>
            </section>
        }
    };
    let language = own.and_then(language_of);
    Some(view! {
        <main class="paper" lang=language dir=language.and(Some("auto"))>
            <Notes />
            <PrintTools queue has_answers with_answers />
            {built_in.map(downloads)}
            <PaperHead meta own />
            {lessons.iter().zip(steps).map(chapter).collect_view()}
            {has_answers.then(answers)}
            {lessons.iter().map(|&lesson| view! { <Recap lesson with_answers /> }).collect_view()}
            <Sources meta />
        </main>
    })
}

/// The print button and the choice of whether to print the answers.
#[component]
fn PrintTools(queue: ChartQueue, has_answers: bool, with_answers: State<bool>) -> impl IntoView {
    let about = move || {
        if queue.is_busy() {
            "The charts are still being computed…"
        } else if with_answers.get() {
            "Every step with its picture and its question; the answers are at the end."
        } else {
            "No answers, explanations of them, or recap. A later step may still build on an answer."
        }
    };
    let print = move |_| {
        if !queue.is_busy() {
            browser::print();
        }
    };
    let choose = move |event| _ = with_answers.set(event_target_checked(&event));
    let checkbox = || {
        view! {
            <label class="tick">
                <input type="checkbox" checked on:change=choose />"With answers"
            </label>
        }
    };
    view! {
        <div class="paper-tools" lang="en">
            <button
                type="button"
                class="primary"
                aria-disabled=move || queue.is_busy().then_some("true")
                on:click=print
            >
                "Print, or save as PDF"
            </button>
            {has_answers.then(checkbox)}
            <p class="soft" prop:textContent=about />
        </div>
    }
}

/// The title, and a QR code that opens the lesson on a phone.
#[component]
fn PaperHead(meta: &'static Meta, own: Option<&'static Lesson>) -> impl IntoView {
    let code = address(use_page(), meta).and_then(|address| qr::encode(&address).ok());
    // The three lines of the heading, from top to bottom.
    let [source, title, claim] = match own {
        Some(lesson) => [
            "Made with Moving Parts".into(),
            lesson.title.into(),
            lesson.byline().unwrap_or_default(),
        ],
        None => [format!("Moving Parts · {}", meta.title), meta.question.into(), meta.claim.into()],
    };
    view! {
        <div class="paper-head">
            {code.map(|modules| view! { <QrPicture modules /> })}
            <p class="where">{source}</p>
            <h1>{title}</h1>
            <p class="claim">{claim}</p>
        </div>
    }
}

/// A step's picture, and its text, question or task.
#[component]
fn PaperStep(computed: ComputedStep, queue: ChartQueue) -> impl IntoView {
    let ComputedStep { entry, lesson, step, sheet } = computed;
    let printed =
        |text: &'static str| view! { <Printed lesson text readouts=sheet.readouts.clone() /> };
    let body = match (&sheet.question, &step.task) {
        (Some(Question { words, options, .. }), _) => {
            view! { <PaperQuestion words=words.clone() options=options.clone() /> }.into_any()
        }
        (None, Some(task)) => view! {
            <div class="predict">
                {printed(&task.text)}
                {task_options(entry, step).map(|options| view! { <p class="soft">{options}</p> })}
                <p>"Your solution: ______________"</p>
            </div>
        }
        .into_any(),
        (None, None) => {
            // The line `Slide` of a teacher's step is their open question.
            let is_teachers = lesson.own.is_some() && step.kind != StepKind::BuiltIn;
            let question = is_teachers.then(|| printed(&step.metadata.slide));
            (printed(step.text), question).into_any()
        }
    };
    let attribution = || view! { <p class="soft">"A step by Moving Parts."</p> };
    let picture = || view! { <Still scene=sheet.scene.clone() alt=sheet.describe.clone() /> };
    view! {
        <section class="paper-step">
            <h3>{format!("{}. {}", sheet.number, sheet.title)}</h3>
            {step.has_run().then(picture)}
            <div class="paper-words">
                {(step.kind == StepKind::BuiltIn).then(attribution)}
                {printed(step.lead)}
                {body}
                {sheet.fact.clone().map(|fact| view! { <p class="soft paper-facts">{fact}</p> })}
            </div>
            {step.prompt().is_empty().then(|| view! { <PaperCharts entry step queue /> })}
        </section>
    }
}

#[component]
fn PaperQuestion(words: String, options: Vec<&'static str>) -> impl IntoView {
    let space = if options.is_empty() {
        view! { <p>"Your guess: ______________"</p> }.into_any()
    } else {
        let boxes = options.into_iter().map(|option| view! { <li>{option}</li> });
        view! { <ul class="boxes">{boxes.collect_view()}</ul> }.into_any()
    };
    view! { <div class="predict"><p>{words}</p> {space}</div> }
}

/// The answer to a question or task, with the step's text and charts, which would have given it
/// away.
#[component]
fn PaperAnswer(computed: ComputedStep, queue: ChartQueue, names_lesson: bool) -> impl IntoView {
    let ComputedStep { entry, lesson, step, sheet } = computed;
    let number = sheet.number;
    let place = if names_lesson {
        format!("{}, step {number}: ", lesson.title)
    } else {
        format!("Step {number}: ")
    };
    let answer =
        sheet.question.as_ref().map_or(&sheet.solution, |question| &question.answer).clone();
    view! {
        <li class="paper-step">
            {sheet.result.clone().map(|scene| view! { <Still scene alt="" /> })}
            <div class="paper-words">
                <p><b>{place}</b> {answer}</p>
                <Printed lesson text=step.text readouts=sheet.readouts.clone() />
            </div>
            <PaperCharts entry step queue />
        </li>
    }
}

/// A lesson's closing sections. They give answers away, so they are hidden with the answers.
#[component]
fn Recap(lesson: &'static Lesson, with_answers: State<bool>) -> impl IntoView {
    let parts =
        [(lesson.recap_title, lesson.recap), (lesson.in_practice_title, lesson.in_practice)];
    let section = |(title, text): (&'static str, &'static str)| {
        view! {
            <section hidden=move || !with_answers.get()>
                <h3>{title}</h3>
                <Printed lesson text />
            </section>
        }
    };
    parts.into_iter().filter(|(_, text)| !text.is_empty()).map(section).collect_view()
}

/// What the reader may change to solve a task. On the screen, the controls show that.
fn task_options(entry: &Entry, step: &Step) -> Option<String> {
    let player = handout::opened(entry, step);
    let in_words = |control: &Control| {
        let label = prose::plain(&control.label, &[]);
        let with_values = |default_label: &str, values: String| {
            let label = if label.is_empty() { default_label } else { &label };
            format!("{label} ({values})")
        };
        Some(match control.input(player.schema()).ok()? {
            Input::Slider { index, spec } => {
                with_values(spec.label, format!("now {}", spec.show(player.setting_value(index))))
            }
            Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. } => {
                let names: Vec<_> = options.into_iter().map(|(_, name)| name).collect();
                with_values(spec.label, names.join(" / "))
            }
            Input::Stops(stops) => with_values("", format!("now {}", stops.label(stops.own))),
            Input::SheetNumber { name } if label.is_empty() => name.into(),
            Input::Button { .. } | Input::Text { .. } | Input::SheetNumber { .. } => label,
            Input::Handles => return None,
        })
    };
    let options: Vec<_> = step.controls.iter().filter_map(in_words).collect();
    if options.is_empty() {
        return None;
    }
    Some(format!("Your options: {}.", options.join("; ")))
}

/// The shortest address of the lesson, for readers who have to type it. A teacher's own lesson has
/// none.
fn address(page: PageContext, meta: &Meta) -> Option<String> {
    let query = match page.place().map(|place| place.lesson) {
        Some(lesson) if lesson.own.is_some() => return None,
        Some(lesson) => format!("?lesson={}", lesson.slug),
        None => String::new(),
    };
    Some(browser::address(&format!("#/{}{query}", meta.slug)))
}

#[component]
fn Sources(meta: &'static Meta) -> impl IntoView {
    let lines = meta
        .sources
        .iter()
        .map(|source| view! { <li>{format!("{}: {}", source.what, source.url)}</li> });
    let how_to_open = address(use_page(), meta)
        .unwrap_or_else(|| format!("drop the lesson’s file on {}", browser::public_address()));
    view! {
        <footer class="paper-sources" lang="en">
            <p><b>"To run this yourself: "</b> {how_to_open}</p>
            <ul>{lines.collect_view()}</ul>
        </footer>
    }
}
