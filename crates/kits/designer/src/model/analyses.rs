//! Questions that take many runs. Each is answered a few milliseconds at a time.

use super::brief::Brief;
use super::choices::{Commit, Durable};
use super::design::{Design, Fault, Goal, Metric, Op, Target, Trouble};
use super::engine::Engine;
use super::kinds::Kind;
use super::options::Key;
use super::report::{Bottleneck, Figures, GoalResult, Matter, Standing, share};
use super::units::{Unit, WHOLE};
use derive_where::derive_where;
use sim::SECOND;

/// How much of a run one step computes.
const STEP: u64 = SECOND / 2;
const CRASH_AT: u64 = 3 * SECOND;
/// By this share of the requests, the errors of two runs differ by chance.
const CHANCE_ERRORS: u64 = WHOLE / 500;
/// If more than this share of the requests fail for good, that is an outage.
const GRAVE_ERRORS: u64 = WHOLE / 100;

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
    /// Whether a sampled run that is too close to call is repeated in full.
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

    /// A trial that is repeated in full if it is too close to call, unless that would take too
    /// long.
    pub fn settling(design: &Design, seed: u64) -> Trial {
        const MOST_REQUESTS: u64 = 2_000_000;
        let load = design
            .faults
            .iter()
            .map(|fault| if let Trouble::Load(by) = fault.trouble { by } else { 0 });
        let peak = design.rate() * load.fold(WHOLE, u64::max) / WHOLE;
        Trial {
            settles: peak * design.length() / SECOND <= MOST_REQUESTS,
            ..Trial::new(design, seed)
        }
    }

    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }
}

impl Analysis for Trial {
    fn step(&mut self) -> bool {
        let length = self.design.length();
        match &mut self.engine {
            _ if self.outcome.is_some() => {}
            None => self.engine = Some(Engine::new(&self.design, self.seed)),
            Some(engine) if engine.now() < length => {
                engine.advance((engine.now() + self.stride).min(length))
            }
            Some(engine) if self.settles && Standing::of(&engine.goals()) == Standing::TooClose => {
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

/// Runs that are known in advance.
#[derive(Clone)]
struct Trials(Vec<Trial>);

impl Trials {
    fn step(&mut self) -> bool {
        self.0.iter_mut().find(|trial| trial.outcome.is_none()).map(Trial::step).is_none()
    }

    fn progress(&self) -> f64 {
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

    /// The next design to try, if another can tell more.
    fn next(&self) -> Option<Design> {
        let low = self.limit.rate();
        let high = self.limit.missed.as_ref().map(|missed| missed.design.rate());
        let rate = match high {
            None => low * 3,
            Some(high) if low == 0 => {
                Some(high / 4).filter(|rate| rate * Self::LIGHTEST >= self.design.rate())?
            }
            Some(high) if high * 100 <= low * 104 => return None,
            Some(high) => (low * high).isqrt(),
        };
        let step = 10u64.pow(rate.checked_ilog10()?.saturating_sub(2));
        let mut design = self.design.clone();
        for part in design.parts.iter_mut().filter(|part| part.kind == Kind::Clients) {
            let own = part.get(Key::Rate) * (rate / step * step) / self.design.rate();
            part.set(Key::Rate, own.clamp(1, Kind::Clients.spec(Key::Rate)?.most));
        }
        (design.rate() > low && high.is_none_or(|high| design.rate() < high)).then_some(design)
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
fn with_crash(design: &Design, part: usize) -> Design {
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
        let Some(whole) = outcomes.next() else { return Vec::new() };
        self.parts
            .iter()
            .zip(outcomes)
            .map(|(part, outcome)| breakage(*part, outcome, whole))
            .collect()
    }
}

/// Whether a run with a crash ends with over a tenth more errors than `whole`, the same run without
/// it.
fn keeps_failing(outcome: &Outcome, whole: &Outcome) -> bool {
    let by_chance = if whole.figures.errors == 0 { 0 } else { CHANCE_ERRORS };
    outcome.last_errors > whole.last_errors * 11 / 10 + by_chance
}

/// Whether a replica is going to take over, but too late for the run's last second.
fn awaits_failover(design: &Design, part: usize) -> bool {
    let part = &design.parts[part];
    part.get(Key::Replicas) > 0 && CRASH_AT + part.get(Key::Failover) + SECOND > design.length()
}

fn breakage(part: usize, outcome: &Outcome, whole: &Outcome) -> Breakage {
    let figures = &outcome.figures;
    let keeps_failing = keeps_failing(outcome, whole);
    let awaits_failover = awaits_failover(&outcome.design, part);
    let piles_up =
        share(figures.backlog.saturating_sub(whole.figures.backlog), figures.writes) > WHOLE / 20;
    let errors = figures.errors.saturating_sub(whole.figures.errors);
    let mut sentence = if awaits_failover {
        let time = Unit::Time.show(outcome.design.parts[part].get(Key::Failover));
        format!(
            "A replica takes over only after {time}. Failed requests in this run: {}.",
            Unit::Count.show(errors)
        )
    } else if keeps_failing {
        let victim = outcome.bottleneck.as_ref().filter(|it| it.is_trouble && it.load > WHOLE);
        let cause = victim.map_or(String::new(), |it| format!(" {}", it.sentence));
        format!(
            "{} of the requests still fail at the end of the run.{cause}",
            Unit::Share.show(outcome.last_errors)
        )
    } else if piles_up {
        format!("Requests succeed, but {} messages pile up.", Unit::Count.show(figures.backlog))
    } else if whole.last_errors > WHOLE / 100 {
        "Requests fail even without the crash, so its effect does not show.".into()
    } else if errors > 0 {
        format!("Failed requests: {}. Then the design recovers.", Unit::Count.show(errors))
    } else {
        "No request fails.".into()
    };
    if whole.figures.lost == 0 && figures.lost > 0 {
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

#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Verdict {
    /// Why the design was not run, or why it fails although it meets every goal.
    #[derive_where(skip)]
    pub objections: Vec<String>,
    /// The run under the brief, one without autoscaling if it has any, and one for each crash if
    /// the brief asks.
    pub runs: Vec<Outcome>,
    /// Each goal with its worst result in any run.
    pub goals: Vec<GoalResult>,
    pub passes: bool,
}

/// Objects to a run that stays within its goal for errors by giving up on the reads or the writes.
fn neglect(run: &Outcome) -> Option<String> {
    /// Among fewer requests, chance decides.
    const FEWEST: u64 = 200;
    let figures = &run.figures;
    let write_rate: u64 =
        run.design.parts.iter().map(|part| part.get(Key::Rate) * part.get(Key::Writes)).sum();
    let writes = figures.requests() * (write_rate / run.design.rate().max(1)) / WHOLE;
    let usual = share(figures.reads + figures.writes, figures.requests());
    let sorts = [
        (Op::Read, figures.requests() - writes, figures.reads),
        (Op::Write, writes, figures.writes),
    ];
    sorts.into_iter().find_map(|(op, sent, done)| {
        let succeeded = share(done, sent);
        let is_neglected = succeeded < usual * 2 / 3;
        (sent >= FEWEST && is_neglected).then(|| {
            let succeeded = Unit::Share.show(succeeded);
            let requests = op.plural();
            format!(
                "The goals are met, but only about {succeeded} of the {requests} succeed. Serve \
                 the {requests} too."
            )
        })
    })
}

/// Objects to confirming writes that nothing keeps, although no machine crashes.
fn drops_writes(run: &Outcome) -> Option<String> {
    let has_crash = run
        .design
        .faults
        .iter()
        .any(|fault| matches!(fault.trouble, Trouble::Crash(_) | Trouble::Cut(_)));
    (!has_crash && run.figures.lost > 0)
        .then(|| "Some confirmed writes reach no part that keeps them.".into())
}

/// Objects to spending the errors that are allowed for a fault on ordinary times.
fn never_recovers(run: &Outcome) -> Option<String> {
    (run.last_errors > GRAVE_ERRORS).then(|| {
        let errors = Unit::Share.show(run.last_errors);
        format!(
            "{errors} of the requests still fail at the end of the run. Errors are allowed only \
             for a short time."
        )
    })
}

/// Objects to a crash whose errors stay within the goal only because the run ends. `whole` has no
/// such crash.
fn stays_broken(run: &Outcome, whole: &Outcome) -> Option<String> {
    let index = run.design.find(&run.design.faults.last()?.trouble.target()?.name)?;
    let part = &run.design.parts[index];
    let loses_keys = part.kind == Kind::Database && part.get(Key::Replicas) == 0;
    let is_grave = loses_keys || run.last_errors > whole.last_errors + GRAVE_ERRORS;
    (is_grave && keeps_failing(run, whole) && !awaits_failover(&run.design, index)).then(|| {
        let name = &part.name;
        let errors = Unit::Share.show(run.last_errors);
        let victim = run.bottleneck.as_ref().filter(|it| it.matter == Matter::Overloaded);
        let advice = victim.map_or("Let another take over.", |it| &it.sentence);
        format!(
            "After a machine of “{name}” crashes, {errors} of the requests go on failing. {advice}"
        )
    })
}

/// Objects to a run that must lose no write, and has lost none only by luck.
fn risks_writes(run: &Outcome) -> Option<String> {
    let design = Some(&run.design)
        .filter(|it| it.goals.contains(&Goal { metric: Metric::Lost, most: 0 }))?;
    let crashes = |part: usize| {
        design
            .faults
            .iter()
            .any(|fault| matches!(&fault.trouble, Trouble::Crash(it) if design.hits(it, part, 0)))
    };
    design.parts.iter().enumerate().find_map(|(index, part)| {
        let cure = match part.kind {
            Kind::Queue if part.chosen::<Durable>() == Durable::Off => "Make it durable",
            Kind::Database if crashes(index) && part.chosen::<Commit>() == Commit::Local => {
                "Give it sync replication"
            }
            _ => return None,
        };
        Some(format!("This run has lost no write, but a crash of “{}” can. {cure}.", part.name))
    })
}

/// Objects to autoscaling that may order more machines than the goal allows.
fn outgrows_budget(run: &Outcome) -> Option<String> {
    let budget = run.design.goals.iter().find(|goal| goal.metric == Metric::Machines)?.most;
    let added: u64 =
        run.design.parts.iter().map(|part| part.most_machines() - part.machines()).sum();
    let most = run.design.machines() + added;
    (most > budget).then(|| {
        format!("Autoscaling may go up to {most} machines in all, and the budget is {budget}.")
    })
}

/// Objects to a copy of an outside service, which would do the same work again or double its
/// capacity for nothing.
fn invents_partner(run: &Outcome) -> Option<String> {
    let second = run.design.parts.iter().filter(|part| part.kind == Kind::Outside).nth(1)?;
    Some(format!("The task has no second outside service. Remove “{}”.", second.name))
}

/// Why runs that meet every goal do not pass.
fn objection(runs: &[Outcome]) -> Option<String> {
    let (whole, others) = runs.split_first()?;
    neglect(whole)
        .or_else(|| never_recovers(whole))
        .or_else(|| others.iter().find_map(|run| stays_broken(run, whole).or_else(|| neglect(run))))
        .or_else(|| drops_writes(whole))
        .or_else(|| runs.iter().find_map(risks_writes))
        .or_else(|| outgrows_budget(whole))
        .or_else(|| invents_partner(whole))
}

/// Autoscaling makes a run longer, which would thin out the errors of a fault.
fn without_autoscaling(design: &Design) -> Design {
    let mut design = design.clone();
    design.parts.iter_mut().for_each(|part| part.options.retain(|option| option.0 != Key::GrowTo));
    design
}

/// Judges a design against a brief.
#[derive(Clone)]
pub struct Judge {
    objections: Vec<String>,
    trials: Trials,
}

impl Judge {
    pub fn new(design: &Design, brief: &Brief, seed: u64) -> Judge {
        let objections = brief.objections(design);
        let design = brief.impose(design);
        let mut trials = Vec::new();
        if objections.is_empty() {
            trials.push(Trial::settling(&design, seed));
            let fixed = without_autoscaling(&design);
            trials
                .extend((fixed.length() < design.length()).then(|| Trial::settling(&fixed, seed)));
            let crashes =
                |part: &usize| brief.survives_any_crash && design.parts[*part].kind.has_machines();
            trials.extend(
                (0..design.parts.len())
                    .filter(crashes)
                    .map(|it| Trial::settling(&with_crash(&fixed, it), seed)),
            );
        }
        Judge { objections, trials: Trials(trials) }
    }

    /// `None` until it is finished.
    pub fn verdict(&self) -> Option<Verdict> {
        let runs: Vec<Outcome> =
            self.trials.0.iter().map(|trial| trial.outcome.clone()).collect::<Option<_>>()?;
        let results = || runs.iter().flat_map(|run| &run.goals);
        let worst = |metric| {
            results()
                .filter(|it| it.goal.metric == metric)
                .max_by_key(|it| (!it.is_met, it.value))
                .copied()
        };
        let asked = runs.first().map_or(Vec::new(), |run| run.design.goals_or_usual());
        let goals: Vec<_> = asked
            .iter()
            .map(|goal| goal.metric)
            .chain([Metric::Growth])
            .filter_map(worst)
            .collect();
        let mut objections = self.objections.clone();
        let meets_goals = goals.iter().all(|goal| goal.is_met);
        if meets_goals {
            objections.extend(objection(&runs));
        }
        Some(Verdict { passes: meets_goals && objections.is_empty(), objections, runs, goals })
    }
}

impl Analysis for Judge {
    fn step(&mut self) -> bool {
        self.trials.step()
    }

    fn progress(&self) -> f64 {
        self.trials.progress()
    }
}
