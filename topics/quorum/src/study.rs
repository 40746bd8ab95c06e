//! Two long-running analyses: probabilistically bounded staleness (PBS) curves, and a grid that
//! repeats the current simulation with every combination of R and W.

use crate::model::pbs::{Config, Trials};
use crate::readouts::charts::axis;
use crate::settings::{Action, MessageDelays, ReadLevel, WriteLevel};
use crate::{OpKind, Settings, World, import};
use draw::chart::{Axis, Cell, Chart, Heads, Mark, Plot, Series};
use draw::scene::Token;
use explainer::words::percent_number;
use explainer::{Actions, LinkAction, Millis, Run, Simulation, Studies, Study, grouped};
use sim::decimal::fixed;
use sim::{MS, Micros, digest, quantile};

/// How many Monte-Carlo trials a staleness curve is computed from.
const TRIALS: u32 = 1_000_000;
/// How many trials are done in one step of the computation.
const SLICE: u32 = 4_000;
/// The number of points on a staleness curve: one at 0 ms, and 61 spaced logarithmically from 0.1
/// to 1,000 ms.
const TIMES: usize = 62;
const LONGEST_MS: f64 = 1_000.0;
/// The share of reads that counts as “almost all”; the PBS paper uses it too.
const ALMOST_ALL: f64 = 0.999;

/// The time since the write, in ms, at point `i` of a staleness curve.
fn time(i: usize) -> f64 {
    if i == 0 { 0.0 } else { 0.1 * libm::pow(10.0, (i - 1) as f64 / 15.0) }
}

/// A Monte Carlo estimate of the probability that a read sees a write, as a function of the time
/// since the write was acknowledged.
pub struct Staleness {
    config: Config,
    seed: u64,
    /// The (R, W) pairs to compare: the current settings first, then pairs with R + W ≤ N. With a
    /// larger sum, no read is stale.
    pairs: Vec<(u8, u8)>,
    here: (u8, u8),
    trials: Option<Trials>,
    done: u32,
    /// One row per (R, W) pair: `TIMES` probabilities that a read sees the write, the time at which
    /// that probability reaches `ALMOST_ALL`, and the 99.9th percentile read and write latencies in
    /// ms.
    found: Vec<[f64; TIMES + 3]>,
}

impl Staleness {
    fn new(run: &Run<World>) -> Staleness {
        let settings = run.settings;
        let n = settings.replication_factor() as u8;
        let here = settings.needs();
        let mut pairs = vec![here];
        for pair in [(1, 1), (1, n.saturating_sub(1).max(1)), (n.saturating_sub(1).max(1), 1)] {
            if !pairs.contains(&pair) && pair.0 + pair.1 <= n {
                pairs.push(pair);
            }
        }
        let config = Config {
            n,
            legs: settings.legs(run.data),
            far: settings.extra_delay() as f64 / MS as f64,
        };
        let found = vec![[0.0; TIMES + 3]; pairs.len()];
        Staleness { config, seed: run.seed, pairs, here, trials: None, done: 0, found }
    }

    fn update_curves(&mut self) {
        let Some(trials) = &self.trials else { return };
        self.done = trials.done();
        for ((r, w), found) in self.pairs.iter().zip(&mut self.found) {
            for (i, p) in found[..TIMES].iter_mut().enumerate() {
                *p = trials.consistent(*r, *w, time(i));
            }
            found[TIMES] = trials.visible_after(*r, *w, ALMOST_ALL);
            found[TIMES + 1] = trials.read_latency(*r, ALMOST_ALL);
            found[TIMES + 2] = trials.write_latency(*w, ALMOST_ALL);
        }
    }
}

impl Study for Staleness {
    fn step(&mut self) -> bool {
        let config = &self.config;
        let seed = self.seed;
        let trials = self.trials.get_or_insert_with(|| Trials::new(config.clone(), TRIALS, seed));
        let over = trials.step(SLICE);
        if over || trials.done().is_multiple_of(20 * SLICE) {
            self.update_curves();
        }
        !over
    }

    fn progress(&self) -> f64 {
        f64::from(self.done) / f64::from(TRIALS)
    }

    fn key(&self) -> u32 {
        digest(&(
            "staleness",
            self.config.n,
            &self.config.legs,
            self.config.far.to_bits(),
            self.here,
            self.seed,
        )) as u32
    }

    fn found(&self) -> Vec<f64> {
        std::iter::once(f64::from(self.done)).chain(self.found.iter().flatten().copied()).collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((done, rest)) = found.split_first() else { return };
        self.done = *done as u32;
        for (mine, found) in self.found.iter_mut().zip(rest.chunks_exact(TIMES + 3)) {
            mine.copy_from_slice(found);
        }
    }

    fn chart(&self) -> Chart {
        let n = self.config.n;
        let inks = [Token::Blue, Token::Orange, Token::Green, Token::Pink];
        let mut series = Vec::new();
        let mut marks = Vec::new();
        for (((r, w), found), ink) in self.pairs.iter().zip(&self.found).zip(inks) {
            if self.done == 0 {
                break;
            }
            let points = (1..TIMES).map(|i| (time(i), found[i] * 100.0)).collect();
            let name = format!("R = {r}, W = {w}");
            series.push(Series { name: name.clone(), ink, dashed: (*r, *w) != self.here, points });
            if (*r, *w) != self.here {
                let at = found[1] * 100.0;
                marks.push(Mark {
                    x: time(1),
                    y: at,
                    ink,
                    label: name,
                    hollow: true,
                    subject: None,
                });
            } else if r + w <= n {
                let at = found[TIMES].clamp(0.1, LONGEST_MS);
                let label = format!("99.9% after {} ms", fixed(found[TIMES], 2));
                marks.push(Mark {
                    x: at,
                    y: ALMOST_ALL * 100.0,
                    ink,
                    label,
                    hollow: false,
                    subject: None,
                });
            }
        }
        let (r, w) = self.here;
        let own = self.found.first().copied().unwrap_or([0.0; TIMES + 3]);
        let note = match r + w > n {
            _ if self.done == 0 => {
                "from many simulated writes and reads with the chosen delays".into()
            }
            true => "R + W > N: every read sees the write, whatever the delays. Dashed: with a \
                     smaller R or W"
                .into(),
            false => format!(
                "{}% of immediate reads see the write. Only 1 in 1,000 waits over {} ms for its \
                 replicas (writes: {} ms). From {} trials",
                percent_number(own[0]),
                fixed(own[TIMES + 1], 1),
                fixed(own[TIMES + 2], 1),
                grouped(i64::from(self.done)),
            ),
        };
        let low = self.found.iter().map(|found| found[0]).fold(1.0, f64::min) * 100.0;
        Chart {
            key: "staleness",
            title: "Reads that see a write, by the time since it was acknowledged".into(),
            note,
            plot: Plot::Lines {
                x: Axis { min: 0.1, max: LONGEST_MS, ..axis("ms since the acknowledgement", true) },
                y: Axis { min: (low - 5.0).clamp(0.0, 95.0), max: 100.5, ..axis("%", false) },
                series,
                marks,
            },
        }
    }
}

/// Repeats the current simulation with every combination of R and W.
pub struct Grid {
    /// The results of each run, ordered by R and then by W.
    cells: Vec<[f64; FIGURES]>,
    done: usize,
    settings: Settings,
    seed: u64,
    data: import::Data,
    actions: Vec<(Micros, Action)>,
    n: usize,
    to: Micros,
    cell_run: Option<(World, Micros, usize)>,
    own: (usize, usize),
}

/// The number of results for each combination of R and W: the 99th percentiles of the latencies of
/// reads and writes in ms, the share of stale reads, and the share of operations that succeeded.
const FIGURES: usize = 4;
/// With more replicas, the grid has too many cells to read.
const LARGEST_GRID: usize = 9;
/// How many random operations each client does per second if the reader's own run has none.
const DEFAULT_LOAD: u64 = 100;
/// The shortest duration of the load for one combination of R and W.
const SHORTEST_LOAD: Millis = Millis(2_000);
/// The longest duration of the load for one combination of R and W.
const LONGEST_LOAD: Millis = Millis(5_000);

impl Grid {
    fn new(run: &Run<World>) -> Grid {
        let mut settings = run.settings.clone();
        let last_action_ms = run.actions.last().map_or(0, |(at, _)| *at / MS);
        if settings.load == 0 {
            settings.load = DEFAULT_LOAD;
            settings.load_duration = Millis(0);
        }
        // A per-data-centre consistency level has no equivalent (R, W) pair, so no grid cell
        // matches the current settings.
        let own = if settings.has_named_level() && settings.data_centres > 1 {
            (0, 0)
        } else {
            settings.needs()
        };
        let past_last_action = Millis(last_action_ms + SHORTEST_LOAD.0 / 2);
        settings.load_duration =
            settings.load_duration.max(past_last_action).clamp(SHORTEST_LOAD, LONGEST_LOAD);
        settings.write_level = WriteLevel::Count;
        settings.read_level = ReadLevel::Count;
        let n = settings.replication_factor();
        let to = settings.load_duration.micros() + 2 * settings.timeout.micros() + 100 * MS;
        Grid {
            cells: vec![[0.0; FIGURES]; n * n],
            done: 0,
            seed: run.seed,
            data: run.data.clone(),
            actions: run.actions.to_vec(),
            n,
            to,
            cell_run: None,
            own: (own.0.into(), own.1.into()),
            settings,
        }
    }

    fn pair(&self, i: usize) -> (usize, usize) {
        (i / self.n + 1, i % self.n + 1)
    }

    /// Advances the simulation of the current grid cell to the next user action, by at most 100 ms
    /// of simulated time. Returns the cell's results once its simulation has finished.
    fn advance_cell(&mut self) -> Option<[f64; FIGURES]> {
        let (r, w) = self.pair(self.done);
        let fresh = || {
            let settings = Settings { read_quorum: r, write_quorum: w, ..self.settings.clone() };
            (World::new(&settings, self.seed, &self.data), 0, 0)
        };
        let (mut world, at, mut acted) = self.cell_run.take().unwrap_or_else(fresh);
        let due = self.actions.get(acted).filter(|(due, _)| *due <= self.to);
        let next = (at + 100 * MS).min(self.to).min(due.map_or(Micros::MAX, |(due, _)| *due));
        world.advance(next);
        if let Some((due, action)) = due
            && *due == next
        {
            // An action of the reader may be impossible with another R and W. It is then skipped.
            let _ = world.act(next, action);
            acted += 1;
        }
        if next < self.to || self.actions.get(acted).is_some_and(|(due, _)| *due <= self.to) {
            self.cell_run = Some((world, next, acted));
            return None;
        }
        let stats = world.stats();
        let p99 = |kind: OpKind| {
            let list = match kind {
                OpKind::Read => &stats.read_latency,
                OpKind::Write => &stats.write_latency,
            };
            let sorted = quantile::sorted_latest(list, list.len());
            quantile::of_sorted(&sorted, 0.99).map_or(f64::NAN, |v| v as f64 / MS as f64)
        };
        let stale = stats.stale_rate().unwrap_or(f64::NAN);
        Some([
            p99(OpKind::Read),
            p99(OpKind::Write),
            stale,
            stats.availability().unwrap_or(f64::NAN),
        ])
    }

    /// The (R, W) of the current settings. The grid outlines this cell.
    fn current_r_w(&self) -> (usize, usize) {
        self.own
    }
}

impl Study for Grid {
    fn step(&mut self) -> bool {
        if self.done >= self.cells.len() {
            return false;
        }
        if let Some(found) = self.advance_cell() {
            if let Some(cell) = self.cells.get_mut(self.done) {
                *cell = found;
            }
            self.done += 1;
        }
        self.done < self.cells.len()
    }

    fn progress(&self) -> f64 {
        self.done as f64 / self.cells.len().max(1) as f64
    }

    fn key(&self) -> u32 {
        let actions: Vec<(Micros, String)> =
            self.actions.iter().map(|(at, action)| (*at, action.to_link())).collect();
        digest(&("grid", &self.settings, self.seed, actions, self.settings.legs(&self.data))) as u32
    }

    fn found(&self) -> Vec<f64> {
        std::iter::once(self.done as f64).chain(self.cells.iter().flatten().copied()).collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((done, cells)) = found.split_first() else { return };
        self.done = *done as usize;
        self.cell_run = None;
        for (mine, found) in self.cells.iter_mut().zip(cells.chunks_exact(FIGURES)) {
            mine.copy_from_slice(found);
        }
    }

    fn chart(&self) -> Chart {
        let figure =
            |v: f64, decimals: u32| if v.is_nan() { "–".to_string() } else { fixed(v, decimals) };
        let share =
            |v: f64| if v.is_nan() { "–".to_string() } else { format!("{}%", percent_number(v)) };
        let cell = |(i, [reads, writes, stale, answered]): (usize, &[f64; FIGURES])| {
            let (r, w) = self.pair(i);
            let known = i < self.done;
            let lines = match known {
                true => vec![
                    format!("{} stale", share(*stale)),
                    format!("{} / {} ms", figure(*reads, 0), figure(*writes, 0)),
                    format!("{} done", share(*answered)),
                ],
                false => vec!["…".into()],
            };
            let name = format!(
                "R = {r}, W = {w}: {} of reads stale, 99th percentile of reads {} ms, of writes \
                 {} ms, {} succeeded",
                share(*stale),
                figure(*reads, 1),
                figure(*writes, 1),
                share(*answered)
            );
            // In the table, the darkest colour stands for 10% stale reads and more.
            let heat = if known { stale * 10.0 } else { 0.0 };
            Cell {
                lines,
                heat,
                here: (r, w) == self.current_r_w(),
                name: if known { name } else { String::new() },
            }
        };
        let heads = Heads {
            across: (1..=self.n).map(|w| format!("W = {w}")).collect(),
            down: (1..=self.n).map(|r| format!("R = {r}")).collect(),
        };
        Chart {
            key: "grid",
            title: "The same run with every R and W".into(),
            note: format!(
                "Each cell has the stale reads, the p99 latency (read / write) and the successful \
                 operations. Each run lasts {} s, at {} operations/s per client",
                fixed(self.settings.load_duration.0 as f64 / 1_000.0, 1),
                self.settings.load
            ),
            plot: Plot::Grid { heads, cells: self.cells.iter().enumerate().map(cell).collect() },
        }
    }
}

pub struct StalenessStudies;

impl Studies<World> for StalenessStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        let mut all: Vec<Box<dyn Study>> = Vec::new();
        if run.settings.replication_factor() <= LARGEST_GRID {
            all.push(Box::new(Grid::new(run)));
        }
        // The PBS trials simulate random delays in a single data centre, so other runs have no
        // staleness curve.
        if run.settings.data_centres <= 1 && run.settings.delays != MessageDelays::WorstCase {
            all.push(Box::new(Staleness::new(run)));
        }
        all
    }
}
