//! The panel that measures operations on the reader's machine.
//!
//! A web worker does the work. First the page times round trips to it (ping and pong). Then the
//! worker measures the step of the clock and runs the topic's probes, which are small benchmarks,
//! and reports the quartiles of each.

use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, use_page};
use crate::web::worker::WorkerHandle;
use crate::web::worker::probes::{CLOCK_STEP, PONG, quartiles};
use draw::chart::figure;
use explainer::{Measured, Probe};
use leptos::prelude::*;

/// The number of timed round trips to the worker, after `WARM_UP` untimed ones.
const MESSAGES: usize = 400;
const WARM_UP: usize = 40;
/// Round trips to the worker are timed in batches of this size, because a single one may last only
/// about one clock tick.
const BATCH: usize = 20;

/// Writes a duration in nanoseconds as text, with a suitable unit.
fn nanoseconds(ns: f64) -> String {
    let (value, unit) = match ns {
        ns if !ns.is_finite() => return "not measured".into(),
        ns if ns < 1e3 => (ns, "ns"),
        ns if ns < 1e6 => (ns / 1e3, "µs"),
        ns => (ns / 1e6, "ms"),
    };
    format!("{} {unit}", figure(value))
}

/// The keys and titles of what is measured besides the topic's probes.
const BUILT_IN: [(&str, &str); 2] = [
    ("clock", "one step of the browser’s clock"),
    ("message", "a message to another thread and back"),
];

const ABOUT: &str = "This runs small programs on your machine for some seconds. The results stay \
                     in this page. Each is the median of 15 rounds, with the range of the middle \
                     half. Expect errors up to a factor of two: the programs are WebAssembly, \
                     your other tabs slow them down, and browsers round their clock on purpose.";

/// The button that starts measuring, the progress, and the results.
#[component]
pub fn MeasurementPanel() -> impl IntoView {
    let meter = Meter::new(use_page());
    let is_running = move || meter.phase.get() == Phase::Running;
    let done = move || meter.done.get().to_string();
    view! {
        <section class="panel">
            <h2 class="small">"Measured on this machine"</h2>
            <p class="soft">{ABOUT}</p>
            <div class="row">
                <Show when=is_running fallback=move || view! { <StartButton meter /> }>
                    <button type="button" on:click=move |_| meter.stop()>"Stop"</button>
                    <progress
                        max=meter.count().to_string()
                        value=done
                        aria-label="Measured so far"
                    />
                </Show>
                <Show when=move || meter.phase.get() == Phase::Failed>
                    <p class="soft">
                        "This browser gives the page no second thread here, so nothing can be \
                         measured."
                    </p>
                </Show>
            </div>
            <Results probes=meter.probes />
        </section>
    }
}

#[component]
fn StartButton(meter: Meter) -> impl IntoView {
    let is_first = meter.page.with_untracked(|state| state.calculator.measurements.is_empty());
    view! {
        <button type="button" class="primary" on:click=move |_| meter.start()>
            {if is_first { "Measure here" } else { "Measure again" }}
        </button>
    }
}

#[component]
fn Results(probes: &'static [Probe]) -> impl IntoView {
    let results = use_page().memo(move |state| {
        let titles =
            BUILT_IN.into_iter().chain(probes.iter().map(|probe| (probe.key, probe.title)));
        let with_result = |(key, title)| {
            let measurements = &state.calculator.measurements;
            let (_, measured) = measurements.iter().find(|(stored_key, _)| stored_key == key)?;
            Some((title, *measured))
        };
        titles.filter_map(with_result).collect::<Vec<_>>()
    });
    let line = |(title, Measured { low, middle, high })| {
        view! {
            <dt>{title}</dt>
            <dd>
                <b>{nanoseconds(middle)}</b>
                <span class="soft">
                    {format!(" ({} to {})", nanoseconds(low), nanoseconds(high))}
                </span>
            </dd>
        }
    };
    view! {
        <dl class="here">
            <Remount on=results let:results>{results.into_iter().map(line).collect_view()}</Remount>
        </dl>
    }
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Phase {
    #[default]
    Idle,
    Running,
    Failed,
}

/// Starts and stops the measurements, and stores their results in the page's state.
#[derive(Clone, Copy)]
struct Meter {
    page: PageContext,
    probes: &'static [Probe],
    phase: State<Phase>,
    /// The number of finished measurements.
    done: State<usize>,
    session: StoredValue<Option<Session>, LocalStorage>,
}

impl Meter {
    fn new(page: PageContext) -> Meter {
        let probes = page.extras().with_untracked(|run| run.probes()).unwrap_or_default();
        Meter {
            page,
            probes,
            phase: State::new(Phase::Idle),
            done: State::new(0),
            session: StoredValue::new_local(None),
        }
    }

    fn count(self) -> usize {
        self.probes.len() + BUILT_IN.len()
    }

    fn start(self) {
        let fail = move || _ = self.phase.set(Phase::Failed);
        let receive = move |number, values: &[f64]| self.receive(number, values);
        let Some(worker) = WorkerHandle::new(receive, fail) else { return fail() };
        worker.ping();
        self.session.try_set_value(Some(Session {
            worker,
            batch_start_ms: browser::now_ms(),
            trips: Vec::new(),
            pongs: 0,
        }));
        self.done.set(0);
        self.phase.set(Phase::Running);
    }

    fn stop(self) {
        self.session.try_set_value(None);
        self.phase.set(Phase::Idle);
    }

    /// Handles a message from the worker. `number` is `PONG`, `CLOCK_STEP` or a probe's index.
    fn receive(self, number: u32, values: &[f64]) {
        if number == PONG {
            self.receive_pong();
        } else if let [low, middle, high] = *values {
            let key = match number {
                CLOCK_STEP => Some("clock"),
                number => self.probes.get(number as usize).map(|probe| probe.key),
            };
            if let Some(key) = key {
                self.store(key, Measured { low, middle, high });
            }
        }
    }

    /// Counts a round trip. After the last one, stores the result and starts the probes.
    fn receive_pong(self) {
        let Some(measured) =
            self.session.try_update_value(|session| session.as_mut()?.count_pong()).flatten()
        else {
            return;
        };
        self.store("message", measured);
        let fragment = link::write(&self.page.link());
        self.session.try_with_value(|session| {
            if let Some(session) = session {
                session.worker.measure(&fragment);
            }
        });
    }

    fn store(self, key: &str, measured: Measured) {
        self.page.update(|state| state.store_measurement(key, measured));
        self.done.set(self.done.get_untracked() + 1);
        if self.done.get_untracked() >= self.count() {
            self.stop();
        }
    }
}

/// A measurement in progress.
struct Session {
    worker: WorkerHandle,
    /// When the current batch of pings started.
    batch_start_ms: f64,
    /// The mean round-trip time to the worker for each batch of pings, in nanoseconds.
    trips: Vec<f64>,
    /// The number of messages that were answered.
    pongs: usize,
}

impl Session {
    /// Records a reply from the worker and sends the next ping. Returns the result after the last
    /// reply.
    fn count_pong(&mut self) -> Option<Measured> {
        self.pongs += 1;
        if self.pongs.is_multiple_of(BATCH) {
            if self.pongs > WARM_UP {
                self.trips.push((browser::now_ms() - self.batch_start_ms) * 1e6 / BATCH as f64);
            }
            self.batch_start_ms = browser::now_ms();
        }
        if self.pongs >= MESSAGES + WARM_UP {
            return Some(quartiles(&self.trips));
        }
        self.worker.ping();
        None
    }
}
