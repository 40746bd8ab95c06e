//! A chart of probabilistically bounded staleness (PBS): how likely a read sees a write, by the
//! time since that write was acknowledged. `model::pbs` estimates it from random trials.
//!
//! A solid curve is for the current read quorum R and write quorum W. Dashed ones show other pairs
//! with R + W ≤ N. With a larger sum, no read is stale.

use crate::World;
use crate::model::pbs::{Config, Trials};
use crate::readouts::charts::axis;
use draw::chart::{Axis, Chart, Mark, Plot, Series};
use draw::scene::Token;
use explainer::words::percent_number;
use explainer::{Run, Study, grouped};
use sim::decimal::fixed;
use sim::{MS, digest};

const TRIALS: u32 = 1_000_000;
const TRIALS_PER_STEP: u32 = 4_000;
const TRIALS_PER_UPDATE: u32 = 20 * TRIALS_PER_STEP;

/// The number of points on a curve: one at 0 ms, and 61 from `MIN_DELAY_MS` to `MAX_DELAY_MS`.
const POINTS: usize = 62;
const POINTS_PER_DECADE: f64 = 15.0;
const MIN_DELAY_MS: f64 = 0.1;
const MAX_DELAY_MS: f64 = 1_000.0;
/// The share of reads that counts as “almost all”; the PBS paper uses it too.
const ALMOST_ALL: f64 = 0.999;

const COLOURS: [Token; 4] = [Token::Blue, Token::Orange, Token::Green, Token::Pink];

/// The time since the write, in ms, at a point of a curve. The spacing is logarithmic.
fn time_at(point: usize) -> f64 {
    if point == 0 {
        return 0.0;
    }
    MIN_DELAY_MS * libm::pow(10.0, (point - 1) as f64 / POINTS_PER_DECADE)
}

/// The results for one pair of R and W.
struct Curve {
    r: u8,
    w: u8,
    /// At each point, the probability that a read sees the write.
    probabilities: [f64; POINTS],
    /// When that probability reaches `ALMOST_ALL`.
    visible_after_ms: f64,
    /// The time within which almost all reads have their answers.
    read_latency_ms: f64,
    write_latency_ms: f64,
}

impl Curve {
    /// How many numbers `write_to` writes.
    const NUMBERS: usize = POINTS + 3;

    fn new(r: u8, w: u8) -> Curve {
        Curve {
            r,
            w,
            probabilities: [0.0; POINTS],
            visible_after_ms: 0.0,
            read_latency_ms: 0.0,
            write_latency_ms: 0.0,
        }
    }

    fn update(&mut self, trials: &Trials) {
        for (point, probability) in self.probabilities.iter_mut().enumerate() {
            *probability = trials.consistent(self.r, self.w, time_at(point));
        }
        self.visible_after_ms = trials.visible_after(self.r, self.w, ALMOST_ALL);
        self.read_latency_ms = trials.read_latency(self.r, ALMOST_ALL);
        self.write_latency_ms = trials.write_latency(self.w, ALMOST_ALL);
    }

    fn write_to(&self, numbers: &mut Vec<f64>) {
        numbers.extend(self.probabilities);
        numbers.extend([self.visible_after_ms, self.read_latency_ms, self.write_latency_ms]);
    }

    fn read_from(&mut self, numbers: &[f64; Curve::NUMBERS]) {
        let [probabilities @ .., visible_after_ms, read_latency_ms, write_latency_ms] = *numbers;
        self.probabilities = probabilities;
        self.visible_after_ms = visible_after_ms;
        self.read_latency_ms = read_latency_ms;
        self.write_latency_ms = write_latency_ms;
    }

    fn name(&self) -> String {
        format!("R = {}, W = {}", self.r, self.w)
    }

    /// Leaves out the point at 0 ms, which a logarithmic axis cannot show.
    fn series(&self, ink: Token, dashed: bool) -> Series {
        let point = |point: usize| (time_at(point), self.probabilities[point] * 100.0);
        Series { name: self.name(), ink, dashed, points: (1..POINTS).map(point).collect() }
    }

    /// Labels the curve at its left end.
    fn name_mark(&self, ink: Token) -> Mark {
        let y = self.probabilities[1] * 100.0;
        Mark { x: time_at(1), y, ink, label: self.name(), hollow: true, subject: None }
    }

    /// Marks where almost all reads see the write.
    fn visibility_mark(&self, ink: Token) -> Mark {
        let x = self.visible_after_ms.clamp(MIN_DELAY_MS, MAX_DELAY_MS);
        let label = format!("99.9% after {} ms", fixed(self.visible_after_ms, 2));
        Mark { x, y: ALMOST_ALL * 100.0, ink, label, hollow: false, subject: None }
    }
}

pub struct Staleness {
    config: Config,
    seed: u64,
    /// The R and W of the current settings.
    current: (u8, u8),
    /// The curve for the current settings comes first.
    curves: Vec<Curve>,
    /// Created by the first step, because an instance that only shows results needs none.
    trials: Option<Trials>,
    /// How many trials the curves are computed from.
    trials_shown: u32,
}

impl Staleness {
    pub fn new(run: &Run<World>) -> Staleness {
        let settings = run.settings;
        let n = settings.replication_factor() as u8;
        let current = settings.read_and_write_quorum();

        let mut pairs = vec![current];
        let all_but_one = n.saturating_sub(1).max(1);
        for (r, w) in [(1, 1), (1, all_but_one), (all_but_one, 1)] {
            if !pairs.contains(&(r, w)) && r + w <= n {
                pairs.push((r, w));
            }
        }
        let curves = pairs.into_iter().map(|(r, w)| Curve::new(r, w)).collect();

        let far = settings.extra_delay() as f64 / MS as f64;
        let config = Config { n, legs: settings.legs(run.data), far };
        Staleness { config, seed: run.seed, current, curves, trials: None, trials_shown: 0 }
    }

    fn can_be_stale(&self, curve: &Curve) -> bool {
        curve.r + curve.w <= self.config.n
    }

    /// The line under the chart's title, about the current settings.
    fn note(&self) -> String {
        let has_results = self.trials_shown > 0;
        match self.curves.first() {
            Some(current) if has_results && self.can_be_stale(current) => {
                let immediate = percent_number(current.probabilities[0]);
                let read_ms = fixed(current.read_latency_ms, 1);
                let write_ms = fixed(current.write_latency_ms, 1);
                let trials = grouped(i64::from(self.trials_shown));
                format!(
                    "{immediate}% of immediate reads see the write. Only 1 in 1,000 waits over \
                     {read_ms} ms for its replicas (writes: {write_ms} ms). From {trials} trials"
                )
            }
            Some(_) if has_results => String::from(
                "R + W > N: every read sees the write, whatever the delays. Dashed: with a \
                 smaller R or W",
            ),
            _ => "from many simulated writes and reads with the chosen delays".into(),
        }
    }
}

impl Study for Staleness {
    fn step(&mut self) -> bool {
        let trials =
            self.trials.get_or_insert_with(|| Trials::new(self.config.clone(), TRIALS, self.seed));
        let is_complete = trials.step(TRIALS_PER_STEP);

        if is_complete || trials.done().is_multiple_of(TRIALS_PER_UPDATE) {
            self.trials_shown = trials.done();
            for curve in &mut self.curves {
                curve.update(trials);
            }
        }
        !is_complete
    }

    fn progress(&self) -> f64 {
        f64::from(self.trials_shown) / f64::from(TRIALS)
    }

    fn key(&self) -> u32 {
        let Config { n, legs, far } = &self.config;
        digest(&("staleness", n, legs, far.to_bits(), self.current, self.seed)) as u32
    }

    /// The number of trials, then each curve.
    fn found(&self) -> Vec<f64> {
        let mut numbers = vec![f64::from(self.trials_shown)];
        for curve in &self.curves {
            curve.write_to(&mut numbers);
        }
        numbers
    }

    fn resume(&mut self, numbers: &[f64]) {
        let Some((trials_shown, rest)) = numbers.split_first() else { return };
        self.trials_shown = *trials_shown as u32;
        let (numbers_per_curve, _) = rest.as_chunks();
        for (curve, numbers) in self.curves.iter_mut().zip(numbers_per_curve) {
            curve.read_from(numbers);
        }
    }

    fn chart(&self) -> Chart {
        let mut series = Vec::new();
        let mut marks = Vec::new();
        if self.trials_shown > 0 {
            for (curve, ink) in self.curves.iter().zip(COLOURS) {
                let is_comparison = (curve.r, curve.w) != self.current;
                series.push(curve.series(ink, is_comparison));
                if is_comparison {
                    marks.push(curve.name_mark(ink));
                } else if self.can_be_stale(curve) {
                    marks.push(curve.visibility_mark(ink));
                }
            }
        }

        // The y axis begins five percentage points below the lowest curve.
        let lowest = self.curves.iter().map(|curve| curve.probabilities[0]).fold(1.0, f64::min);
        let y_min = (lowest * 100.0 - 5.0).clamp(0.0, 95.0);
        let time_axis = axis("ms since the acknowledgement");
        Chart {
            key: "staleness",
            title: "Reads that see a write, by the time since it was acknowledged".into(),
            note: self.note(),
            plot: Plot::Lines {
                x: Axis { min: MIN_DELAY_MS, max: MAX_DELAY_MS, log: true, ..time_axis },
                y: Axis { min: y_min, max: 100.5, ..axis("%") },
                series,
                marks,
            },
        }
    }
}
