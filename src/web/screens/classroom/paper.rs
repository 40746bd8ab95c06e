//! Static versions of a lesson's text, pictures and charts, for the printed handout and for the
//! window with the teacher's notes.

use crate::markup::{self, Words, paper};
use crate::web::dom::owned::Tasks;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, site};
use draw::chart::{self, Chart};
use draw::scene::Scene;
use draw::svg;
use draw::theme::Theme;
use explainer::{Entry, Readout};
use gloo_timers::future::TimeoutFuture;
use leptos::prelude::*;
use teaching::handout::Plots;
use teaching::{Lesson, Step};

/// The width of the text on paper, in CSS pixels.
const PAPER_WIDTH: f32 = 690.0;
/// How long chart computation runs before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 16.0;

/// A lesson's Markdown as HTML, with the values of `readouts` filled in. Whatever its author wrote
/// is escaped.
pub fn prose_html(text: &str, readouts: &[Readout]) -> String {
    Words { readouts, run: None }.blocks(text).written()
}

/// A lesson's text for printing. The text of a built-in lesson is adapted to paper, and the text of
/// a teacher's own lesson is printed as it is.
#[component]
pub fn Printed(
    lesson: &'static Lesson,
    text: &'static str,
    #[prop(optional)] readouts: Vec<Readout>,
) -> impl IntoView {
    let html = if lesson.own.is_some() {
        prose_html(text, &readouts)
    } else {
        let words = Words { readouts: &readouts, run: None };
        markup::fragment()
            .children(paper::blocks_on_paper(text).iter().map(|block| words.block(block)))
            .written()
    };
    view! { <div class="prose" inner_html=html /> }
}

/// A scene as a static SVG image, in the light theme.
#[component]
pub fn Still(scene: Scene, #[prop(into)] alt: String) -> impl IntoView {
    let address = site::svg_address(&svg::svg(&scene, Theme::Light, &alt));
    let size = |length: f32| sim::decimal::fixed(f64::from(length), 0);
    view! {
        <img
            class="paper-picture"
            src=address
            alt=alt
            width=size(scene.width)
            height=size(scene.height)
        />
    }
}

/// The charts of one step that are still to be computed, and the signal that receives them.
struct Job {
    plots: Plots,
    result: RwSignal<Vec<Chart>>,
}

/// Computes the charts of a page's steps one after the other, once the page is complete.
#[derive(Clone, Copy)]
pub struct ChartQueue {
    jobs: StoredValue<Vec<Job>, LocalStorage>,
    is_busy: State<bool>,
}

impl ChartQueue {
    pub fn new() -> ChartQueue {
        let queue =
            ChartQueue { jobs: StoredValue::new_local(Vec::new()), is_busy: State::new(false) };
        Tasks::new().spawn(queue.work());
        queue
    }

    pub fn is_busy(self) -> bool {
        self.is_busy.get()
    }

    /// The task starts after the page's components have been built, so all jobs are queued by then.
    async fn work(self) {
        let jobs = self.jobs.try_update_value(std::mem::take).unwrap_or_default();
        for Job { mut plots, result } in jobs {
            let mut begun = browser::now_ms();
            while plots.work() {
                if browser::now_ms() - begun >= SLICE_MS {
                    TimeoutFuture::new(0).await;
                    begun = browser::now_ms();
                }
            }
            result.set(plots.charts());
        }
        self.is_busy.set(false);
    }
}

/// A step's table of alternatives, and its charts side by side.
#[component]
pub fn PaperCharts(entry: &'static Entry, step: &'static Step, queue: ChartQueue) -> impl IntoView {
    let result = RwSignal::new(Vec::new());
    if !step.charts.is_empty() {
        queue.jobs.update_value(|jobs| jobs.push(Job { plots: Plots::of(entry, step), result }));
        queue.is_busy.set(true);
    }
    let charts = move || {
        let charts = result.get();
        let width = PAPER_WIDTH / charts.len().max(1) as f32 - 10.0;
        charts.into_iter().map(|chart| view! { <PaperChart chart width /> }).collect_view()
    };
    let table = step.alternatives().map(|table| {
        let html = prose_html(&table.markdown(entry, &step.attempt()), &[]);
        view! { <div class="prose paper-table" inner_html=html /> }
    });
    view! { <div class="paper-charts">{table} {charts}</div> }
}

#[component]
fn PaperChart(chart: Chart, width: f32) -> impl IntoView {
    let scene = chart::draw(&chart, width, chart::height(&chart), None);
    view! {
        <figure aria-label=chart.title.clone()>
            <p><b>{chart.title.clone()}</b> {format!(" {}", chart.note)}</p>
            <Still scene alt=chart::describe(&chart) />
        </figure>
    }
}
