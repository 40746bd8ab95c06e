//! A table that repeats the current run, with the user's actions, for every read quorum R and write
//! quorum W. There is a row for each R and a column for each W. Each cell shows the share of stale
//! reads, the latencies and the availability.

use crate::settings::{Action, ReadLevel, WriteLevel};
use crate::{OpKind, Settings, World, import};
use draw::chart::{Cell, Chart, Heads, Plot};
use explainer::words::percent_number;
use explainer::{Actions, LinkAction, Millis, Run, Simulation, Study};
use sim::decimal::fixed;
use sim::{MS, Micros, digest, quantile};

/// How many random operations each client does per second if the user's own run has none.
const DEFAULT_LOAD: u64 = 100;
const MIN_LOAD_DURATION: Millis = Millis(2_000);
/// A longer load is cut to this, unless the user's actions need more.
const MAX_LOAD_DURATION: Millis = Millis(5_000);
/// How much time one step of the study simulates at most.
const MAX_STEP_DURATION: Micros = 100 * MS;
/// How long a run goes on after its load and two timeouts are over.
const TAIL: Micros = 100 * MS;

/// The results of one run. A number is NaN if the run had nothing to measure it from.
#[derive(Clone, Copy, Default)]
struct Results {
    read_p99_ms: f64,
    write_p99_ms: f64,
    stale_rate: f64,
    availability: f64,
}

impl Results {
    fn of(world: &World) -> Results {
        let stats = world.stats();
        let p99_ms = |kind: OpKind| {
            let sorted = stats.sorted_latencies(kind);
            quantile::of_sorted(&sorted, 0.99).map_or(f64::NAN, |p99| p99 as f64 / MS as f64)
        };
        Results {
            read_p99_ms: p99_ms(OpKind::Read),
            write_p99_ms: p99_ms(OpKind::Write),
            stale_rate: stats.stale_rate().unwrap_or(f64::NAN),
            availability: stats.availability().unwrap_or(f64::NAN),
        }
    }

    fn to_numbers(self) -> [f64; 4] {
        [self.read_p99_ms, self.write_p99_ms, self.stale_rate, self.availability]
    }

    fn from_numbers(numbers: [f64; 4]) -> Results {
        let [read_p99_ms, write_p99_ms, stale_rate, availability] = numbers;
        Results { read_p99_ms, write_p99_ms, stale_rate, availability }
    }
}

/// The simulation of the cell that is being computed.
struct CellRun {
    world: World,
    now: Micros,
    actions_done: usize,
}

pub struct Grid {
    /// Row by row. Only the first `cells_done` have been computed.
    cells: Vec<Results>,
    cells_done: usize,
    cell_run: Option<CellRun>,
    /// The number of replicas, and so of rows and of columns.
    n: usize,
    /// The R and W of the user's own run, whose cell is outlined.
    current: Option<(usize, usize)>,
    settings: Settings,
    seed: u64,
    data: import::Data,
    actions: Vec<(Micros, Action)>,
    /// The simulated time at which each run ends.
    end: Micros,
}

impl Grid {
    pub fn new(run: &Run<World>) -> Grid {
        // With several data centres, a named consistency level has no equivalent R or W.
        let current = if run.settings.has_named_level() && run.settings.data_centres > 1 {
            None
        } else {
            let (r, w) = run.settings.read_and_write_quorum();
            Some((r.into(), w.into()))
        };

        let settings = settings_for_cells(run);
        let n = settings.replication_factor();
        let end = settings.load_duration.micros() + 2 * settings.timeout.micros() + TAIL;
        Grid {
            cells: vec![Results::default(); n * n],
            cells_done: 0,
            cell_run: None,
            n,
            current,
            settings,
            seed: run.seed,
            data: run.data.clone(),
            actions: run.actions.to_vec(),
            end,
        }
    }

    /// The R and W of the cell with this index.
    fn quorums_of(&self, index: usize) -> (usize, usize) {
        (index / self.n + 1, index % self.n + 1)
    }

    fn start_next_cell(&self) -> CellRun {
        let (read_quorum, write_quorum) = self.quorums_of(self.cells_done);
        let settings = Settings { read_quorum, write_quorum, ..self.settings.clone() };
        CellRun { world: World::new(&settings, self.seed, &self.data), now: 0, actions_done: 0 }
    }

    /// The user's next action, unless it comes after the end of the run.
    fn next_action(&self, run: &CellRun) -> Option<&(Micros, Action)> {
        self.actions.get(run.actions_done).filter(|(at, _)| *at <= self.end)
    }

    /// Simulates up to the user's next action and performs it, but stops after `MAX_STEP_DURATION`.
    fn advance(&self, run: &mut CellRun) {
        let step_end = (run.now + MAX_STEP_DURATION).min(self.end);
        let due_action = self.next_action(run).filter(|(at, _)| *at <= step_end);

        run.now = due_action.map_or(step_end, |(at, _)| *at);
        run.world.advance(run.now);
        if let Some((_, action)) = due_action {
            // An action may be impossible with another R and W. It is then skipped.
            let _ = run.world.act(run.now, action);
            run.actions_done += 1;
        }
    }

    fn cell(&self, index: usize, results: &Results) -> Cell {
        let (r, w) = self.quorums_of(index);
        let here = self.current == Some((r, w));
        if index >= self.cells_done {
            return Cell { lines: vec!["…".into()], heat: 0.0, here, name: String::new() };
        }

        let stale = percentage(results.stale_rate);
        let succeeded = percentage(results.availability);
        let lines = vec![
            format!("{stale} stale"),
            format!("{} / {} ms", number(results.read_p99_ms, 0), number(results.write_p99_ms, 0)),
            format!("{succeeded} done"),
        ];

        let read_ms = number(results.read_p99_ms, 1);
        let write_ms = number(results.write_p99_ms, 1);
        let name = format!(
            "R = {r}, W = {w}: {stale} of reads stale, 99th percentile of reads {read_ms} ms, of \
             writes {write_ms} ms, {succeeded} succeeded"
        );

        // A heat of 1 is the darkest colour, which thus means 10% stale reads or more.
        let heat = results.stale_rate * 10.0;
        Cell { lines, heat, here, name }
    }
}

/// The user's settings, with levels that R and W decide, and with a random load that lasts beyond
/// the last action if it can.
fn settings_for_cells(run: &Run<World>) -> Settings {
    let mut settings = run.settings.clone();
    settings.write_level = WriteLevel::Count;
    settings.read_level = ReadLevel::Count;
    if settings.load == 0 {
        settings.load = DEFAULT_LOAD;
        settings.load_duration = Millis(0);
    }

    let last_action_ms = run.actions.last().map_or(0, |(at, _)| *at / MS);
    let past_last_action = Millis(last_action_ms + MIN_LOAD_DURATION.0 / 2);
    settings.load_duration =
        settings.load_duration.clamp(MIN_LOAD_DURATION, MAX_LOAD_DURATION).max(past_last_action);
    settings.load_duration = settings.capped_load_duration();
    settings
}

fn number(value: f64, decimals: u32) -> String {
    if value.is_nan() { "–".into() } else { fixed(value, decimals) }
}

fn percentage(share: f64) -> String {
    if share.is_nan() { "–".into() } else { format!("{}%", percent_number(share)) }
}

impl Study for Grid {
    fn step(&mut self) -> bool {
        if self.cells_done >= self.cells.len() {
            return false;
        }

        let mut run = self.cell_run.take().unwrap_or_else(|| self.start_next_cell());
        self.advance(&mut run);
        if run.now < self.end || self.next_action(&run).is_some() {
            self.cell_run = Some(run);
            return true;
        }

        if let Some(cell) = self.cells.get_mut(self.cells_done) {
            *cell = Results::of(&run.world);
        }
        self.cells_done += 1;
        self.cells_done < self.cells.len()
    }

    fn progress(&self) -> f64 {
        self.cells_done as f64 / self.cells.len().max(1) as f64
    }

    fn key(&self) -> u32 {
        let actions: Vec<(Micros, String)> =
            self.actions.iter().map(|(at, action)| (*at, action.to_link())).collect();
        let delays = self.settings.legs(&self.data);
        digest(&("grid", &self.settings, self.seed, actions, delays)) as u32
    }

    /// The number of computed cells, then the results of each cell.
    fn found(&self) -> Vec<f64> {
        let mut numbers = vec![self.cells_done as f64];
        for results in &self.cells {
            numbers.extend(results.to_numbers());
        }
        numbers
    }

    fn resume(&mut self, numbers: &[f64]) {
        let Some((cells_done, rest)) = numbers.split_first() else { return };
        self.cells_done = *cells_done as usize;
        self.cell_run = None;
        let (numbers_per_cell, _) = rest.as_chunks();
        for (results, numbers) in self.cells.iter_mut().zip(numbers_per_cell) {
            *results = Results::from_numbers(*numbers);
        }
    }

    fn chart(&self) -> Chart {
        let heads = Heads {
            across: (1..=self.n).map(|w| format!("W = {w}")).collect(),
            down: (1..=self.n).map(|r| format!("R = {r}")).collect(),
        };
        let cells = self.cells.iter().enumerate().map(|(index, results)| self.cell(index, results));

        let seconds = fixed(self.settings.load_duration.0 as f64 / 1_000.0, 1);
        let load = self.settings.load;
        let load_ends = self.settings.load_duration.micros();
        let misses_action = self.actions.last().is_some_and(|(at, _)| *at >= load_ends);
        let limit = if misses_action {
            ". The simulator’s limit ends it before your last action"
        } else {
            ""
        };
        Chart {
            key: "grid",
            title: "The same run with every R and W".into(),
            note: format!(
                "Each cell has the stale reads, the p99 latency (read / write) and the successful \
                 operations. Each run lasts {seconds} s, at {load} operations/s per client{limit}"
            ),
            plot: Plot::Grid { heads, cells: cells.collect() },
        }
    }
}
