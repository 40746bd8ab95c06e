//! Analyses that run a design several times: [`FindLimit`] searches for the highest load, and
//! [`BreakEach`] crashes each part in turn. A [`Trial`] is one such run.
//!
//! Each analysis works in steps of a few milliseconds, so that the page stays responsive. Shares
//! are in millionths: `WHOLE` is 100%.

use super::design::{Design, Fault, Metric, Target, Trouble};
use super::engine::Engine;
use super::kinds::Kind;
use super::options::Key;
use super::report::{Bottleneck, Figures, GoalResult, Standing, share};
use super::units::{Unit, WHOLE};
use derive_where::derive_where;
use sim::SECOND;

/// How much of a run one step computes.
const STEP: u64 = SECOND / 2;
/// When the crash happens in a run that tests one.
const CRASH_AT: u64 = 3 * SECOND;
/// By this share of the requests, the errors of two runs differ by chance.
const CHANCE_ERRORS: u64 = WHOLE / 500;

pub trait Analysis {
    /// Works for a few milliseconds. Returns whether the analysis is finished.
    fn step(&mut self) -> bool;

    /// About how much is done, from 0 to 1.
    fn progress(&self) -> f64;

    fn finish(&mut self) {
        while !self.step() {}
    }
}

/// A whole run and its results. `write(&outcome.design)` is a text that repeats it, with the same
/// seed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Outcome {
    pub design: Design,
    pub figures: Figures,
    pub goals: Vec<GoalResult>,
    /// In the worst second.
    pub bottleneck: Option<Bottleneck>,
    /// The share of errors in the last second, in millionths.
    pub last_errors: u64,
}

impl Outcome {
    pub fn meets_goals(&self) -> bool {
        self.goals.iter().all(|goal| goal.is_met)
    }
}

/// One run of a design, for `Design::length`.
#[derive(Clone)]
pub struct Trial {
    design: Design,
    seed: u64,
    engine: Option<Engine>,
    outcome: Option<Outcome>,
    /// Whether a sampled run that is too close to call is repeated without sampling.
    settles: bool,
    /// How much of the run one step computes.
    stride: u64,
}

impl Trial {
    pub fn new(design: &Design, seed: u64) -> Trial {
        Trial {
            design: design.clone(),
            seed,
            engine: None,
            outcome: None,
            settles: false,
            stride: STEP,
        }
    }

    /// A trial that is repeated without sampling if its result is too close to a goal, unless that
    /// would take too long.
    pub fn settling(design: &Design, seed: u64) -> Trial {
        const MAX_REQUESTS: u64 = 2_000_000;
        let peak = design.rate() * design.surges().fold(WHOLE, u64::max) / WHOLE;
        Trial {
            settles: peak * design.length() / SECOND <= MAX_REQUESTS,
            ..Trial::new(design, seed)
        }
    }

    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }
}

impl Analysis for Trial {
    fn step(&mut self) -> bool {
        if self.outcome.is_some() {
            return true;
        }

        let length = self.design.length();
        match &mut self.engine {
            None => self.engine = Some(Engine::new(&self.design, self.seed)),
            Some(engine) if engine.now() < length => {
                engine.advance((engine.now() + self.stride).min(length))
            }
            Some(engine) if self.settles && Standing::of(&engine.goals()) == Standing::TooClose => {
                // Start again and simulate every request, in shorter steps.
                self.stride = STEP.div_ceil(engine.scale());
                *engine = Engine::with_scale(&self.design, self.seed, 1);
            }
            Some(engine) => {
                self.outcome = Some(Outcome {
                    design: self.design.clone(),
                    figures: engine.totals(),
                    goals: engine.goals(),
                    bottleneck: engine.worst_bottleneck(),
                    last_errors: engine.recent().figures.get(Metric::Errors),
                });
                self.engine = None;
            }
        }
        self.outcome.is_some()
    }

    fn progress(&self) -> f64 {
        let running = self
            .engine
            .as_ref()
            .map_or(0.0, |engine| engine.now() as f64 / self.design.length() as f64);
        if self.outcome.is_some() { 1.0 } else { running }
    }
}

/// A fixed list of trials, which run one after the other.
#[derive(Clone)]
pub(super) struct Trials(pub Vec<Trial>);

impl Trials {
    /// Advances the first unfinished trial. Returns `true` if there is none.
    pub fn step(&mut self) -> bool {
        let Some(trial) = self.0.iter_mut().find(|trial| trial.outcome.is_none()) else {
            return true;
        };
        trial.step();
        false
    }

    pub fn progress(&self) -> f64 {
        if self.0.is_empty() {
            1.0
        } else {
            self.0.iter().map(Trial::progress).sum::<f64>() / self.0.len() as f64
        }
    }
}

/// The highest load at which a design meets its goals.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Limit {
    /// The run with the highest load that met the goals. `None` if even the lowest load misses one.
    pub held: Option<Outcome>,
    /// The run with the lowest load that missed a goal. `None` if the highest possible load meets
    /// them.
    pub missed: Option<Outcome>,
}

impl Limit {
    /// Requests a second.
    pub fn rate(&self) -> u64 {
        self.held.as_ref().map_or(0, |held| held.design.rate())
    }

    pub fn sentence(&self) -> String {
        let rate = Unit::Count.show(self.rate());
        let Some(missed) = &self.missed else {
            return format!(
                "It meets its goals at {rate} requests a second, the most that can be tried."
            );
        };
        let goal = missed
            .goals
            .iter()
            .find(|goal| !goal.is_met)
            .map(GoalResult::describe)
            .unwrap_or_default();
        if self.held.is_none() {
            return format!("It misses a goal even under a light load. {goal}.");
        }
        let cause = missed.bottleneck.as_ref().map_or("", |bottleneck| &bottleneck.sentence);
        let more = Unit::Count.show(missed.design.rate());
        format!(
            "It meets its goals up to about {rate} requests a second. At {more}, it misses one. \
             {goal}. {cause}"
        )
    }
}

/// Multiplies the rates of all clients until a goal is missed, to within 4%. It leaves out the
/// design's faults and its goal for machines.
#[derive(Clone)]
pub struct FindLimit {
    design: Design,
    trial: Option<Trial>,
    limit: Limit,
    runs: u32,
}

impl FindLimit {
    const USUAL_RUNS: u32 = 9;
    /// The lightest load tried is the design's own divided by this.
    const LIGHTEST: u64 = 64;

    pub fn new(design: &Design, seed: u64) -> FindLimit {
        let mut design = Design { faults: Vec::new(), ..design.clone() };
        design.goals.retain(|goal| goal.metric != Metric::Machines);
        FindLimit {
            trial: Some(Trial::new(&design, seed)),
            design,
            limit: Limit::default(),
            runs: 0,
        }
    }

    pub fn limit(&self) -> Option<&Limit> {
        self.trial.is_none().then_some(&self.limit)
    }

    /// The next design to try, or `None` if the search is over. The load triples until a goal is
    /// missed, and then the range between the best pass and the first miss is bisected.
    fn next(&self) -> Option<Design> {
        let low = self.limit.rate();
        let high = self.limit.missed.as_ref().map(|missed| missed.design.rate());
        let rate = match high {
            None => low * 3,
            Some(high) if low == 0 => {
                let lighter = high / 4;
                if lighter * Self::LIGHTEST < self.design.rate() {
                    return None;
                }
                lighter
            }
            // The two bounds are within 4% of each other.
            Some(high) if high * 100 <= low * 104 => return None,
            Some(high) => (low * high).isqrt(),
        };

        // Round down to three significant digits.
        let step = 10u64.pow(rate.checked_ilog10()?.saturating_sub(2));
        let rate = rate / step * step;

        let mut design = self.design.clone();
        for part in design.parts.iter_mut().filter(|part| part.kind == Kind::Clients) {
            let scaled = part.get(Key::Rate) * rate / self.design.rate();
            part.set(Key::Rate, scaled.clamp(1, Kind::Clients.spec(Key::Rate)?.most));
        }
        let is_between_bounds = design.rate() > low && high.is_none_or(|high| design.rate() < high);
        is_between_bounds.then_some(design)
    }
}

impl Analysis for FindLimit {
    fn step(&mut self) -> bool {
        let Some(trial) = &mut self.trial else { return true };
        trial.step();
        if let Some(outcome) = trial.outcome.take() {
            let seed = trial.seed;
            let side =
                if outcome.meets_goals() { &mut self.limit.held } else { &mut self.limit.missed };
            *side = Some(outcome);
            self.runs += 1;
            self.trial = self.next().map(|design| Trial::new(&design, seed));
        }
        self.trial.is_none()
    }

    fn progress(&self) -> f64 {
        let runs = f64::from(Self::USUAL_RUNS.max(self.runs + 1));
        self.trial.as_ref().map_or(1.0, |trial| (f64::from(self.runs) + trial.progress()) / runs)
    }
}

/// What the crash of one machine does.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Breakage {
    pub part: usize,
    /// `edit::set_faults` with these repeats the run.
    pub faults: Vec<Fault>,
    pub outcome: Outcome,
    /// Whether requests still fail, or messages pile up, seconds after the crash, which they do not
    /// without it.
    pub is_single_point: bool,
    #[derive_where(skip)]
    pub sentence: String,
}

/// The design with the first machine of a part crashing for good at 3 s.
pub(super) fn with_crash(design: &Design, part: usize) -> Design {
    let target = Target { name: design.parts[part].name.clone(), machine: Some(0) };
    let mut design = design.clone();
    design.faults.push(Fault { at: CRASH_AT, trouble: Trouble::Crash(target), lasts: None });
    design
}

/// Crashes one machine of each part in turn, and each outside service. It leaves out the design's
/// own faults.
#[derive(Clone)]
pub struct BreakEach {
    parts: Vec<usize>,
    /// The first has no fault.
    trials: Trials,
}

impl BreakEach {
    pub fn new(design: &Design, seed: u64) -> BreakEach {
        let design = Design { faults: Vec::new(), ..design.clone() };
        let can_break = |kind: Kind| kind.has_machines() || kind == Kind::Outside;
        let parts: Vec<usize> =
            (0..design.parts.len()).filter(|part| can_break(design.parts[*part].kind)).collect();
        let mut trials = vec![Trial::new(&design, seed)];
        trials.extend(parts.iter().map(|part| Trial::new(&with_crash(&design, *part), seed)));
        BreakEach { parts, trials: Trials(trials) }
    }

    /// The results so far, in the order of the parts.
    pub fn results(&self) -> Vec<Breakage> {
        let mut outcomes = self.trials.0.iter().map_while(Trial::outcome);
        let Some(baseline) = outcomes.next() else { return Vec::new() };
        self.parts
            .iter()
            .zip(outcomes)
            .map(|(part, outcome)| breakage(*part, outcome, baseline))
            .collect()
    }
}

/// Whether a run with a crash ends with over a tenth more errors than `baseline`, the same run
/// without it.
pub(super) fn keeps_failing(outcome: &Outcome, baseline: &Outcome) -> bool {
    let by_chance = if baseline.figures.errors == 0 { 0 } else { CHANCE_ERRORS };
    outcome.last_errors > baseline.last_errors * 11 / 10 + by_chance
}

/// Whether a replica is going to take over, but too late for the run's last second.
pub(super) fn awaits_failover(design: &Design, part: usize) -> bool {
    let part = &design.parts[part];
    part.get(Key::Replicas) > 0 && CRASH_AT + part.get(Key::Failover) + SECOND > design.length()
}

/// Describes a run in which a machine of `part` has crashed, against the run without the crash.
fn breakage(part: usize, outcome: &Outcome, baseline: &Outcome) -> Breakage {
    let figures = &outcome.figures;
    let keeps_failing = keeps_failing(outcome, baseline);
    let awaits_failover = awaits_failover(&outcome.design, part);
    let piles_up = share(figures.backlog.saturating_sub(baseline.figures.backlog), figures.writes)
        > WHOLE / 20;
    let errors = figures.errors.saturating_sub(baseline.figures.errors);
    let mut sentence = if awaits_failover {
        let time = Unit::Time.show(outcome.design.parts[part].get(Key::Failover));
        format!(
            "A replica takes over only after {time}. Failed requests in this run: {}.",
            Unit::Count.show(errors)
        )
    } else if keeps_failing {
        let overloaded =
            outcome.bottleneck.as_ref().filter(|worst| worst.is_trouble && worst.load > WHOLE);
        let cause = overloaded.map_or(String::new(), |worst| format!(" {}", worst.sentence));
        format!(
            "{} of the requests still fail at the end of the run.{cause}",
            Unit::Share.show(outcome.last_errors)
        )
    } else if piles_up {
        format!("Requests succeed, but {} messages pile up.", Unit::Count.show(figures.backlog))
    } else if baseline.last_errors > WHOLE / 100 {
        "Requests fail even without the crash, so its effect does not show.".into()
    } else if errors > 0 {
        format!("Failed requests: {}. Then the design recovers.", Unit::Count.show(errors))
    } else {
        "No request fails.".into()
    };
    if baseline.figures.lost == 0 && figures.lost > 0 {
        sentence += &format!(" Lost writes: {}.", Unit::Count.show(figures.lost));
    }
    let faults = outcome.design.faults.clone();
    let is_single_point = (keeps_failing || piles_up) && !awaits_failover;
    Breakage { part, faults, outcome: outcome.clone(), is_single_point, sentence }
}

impl Analysis for BreakEach {
    fn step(&mut self) -> bool {
        self.trials.step()
    }

    fn progress(&self) -> f64 {
        self.trials.progress()
    }
}
