//! The verdict that the form shows on a run: whether the design meets its goals, why not, and what
//! to try next.

use super::caveats::caveats;
use super::commands::key;
use super::run::Run;
use crate::model::choices::{Commit, ReadFrom};
use crate::model::{
    Bottleneck, GoalResult, Health, Key, Kind, Metric, Part, Second, Standing, Symptom, Unit, WHOLE,
};
use explainer::form::{Button, Control, TextStyle};
use explainer::words::count;

/// The load that a suggested number of machines would have.
const SUGGESTED_LOAD: u64 = WHOLE * 7 / 10;

/// The `verdict`, and the main figures.
pub fn status(run: &Run) -> Vec<Control> {
    let mut controls = verdict(run);
    if let Some(Control::Text(text)) = controls.first()
        && matches!(text.text_style, TextStyle::Good | TextStyle::Bad)
    {
        controls.push(figures(run));
    }
    controls
}

/// A sentence on the run so far, with advice. For a verdict that does not change while the run
/// plays, pass a clone that has been advanced to its `end`.
pub fn verdict(run: &Run) -> Vec<Control> {
    if let Some(problem) = first_problem(run) {
        return vec![TextStyle::Doubtful.text(&problem)];
    }
    if run.engine().seconds().is_empty() {
        return vec![
            TextStyle::Soft.text("The run has only just begun, so there is no result yet."),
        ];
    }

    let goals = run.goals();
    if Standing::of(&goals) == Standing::TooClose
        && let Some(close) = goals.iter().find(|result| result.is_close)
    {
        let goal = close.describe();
        let scale = run.engine().scale();
        return vec![TextStyle::Doubtful.text(&format!(
            "Too close to call. {goal}. This run simulates one request in {scale}, so leave more \
             headroom."
        ))];
    }

    // Failures matter more than the latency of the requests that are left, so they come first.
    let mut missed: Vec<_> =
        goals.into_iter().filter(|goal| goal.standing() == Standing::Misses).collect();
    if let Some(errors) = missed.iter().position(|result| result.goal.metric == Metric::Errors) {
        missed[..=errors].rotate_right(1);
    }
    match missed.split_first() {
        None => vec![success(run)],
        Some((first, others)) => failure(run, *first, others),
    }
}

/// What is wrong with the text, or why it does not answer the task.
fn first_problem(run: &Run) -> Option<String> {
    let problem = match run.problems().first() {
        Some(problem) => problem.sentence.clone(),
        None => run.brief()?.objections(run.written()).into_iter().next()?,
    };

    let design = run.design();
    let has_only_clients =
        design.parts.iter().all(|part| part.kind == Kind::Clients) && design.rate() > 0;
    let has_no_stray_line = run.problems().iter().all(|problem| problem.part.is_some());
    if has_only_clients && has_no_stray_line {
        let start = "So far there are only clients. Add a service to answer them, then a database \
                     to keep the data.";
        return Some(start.into());
    }
    Some(problem)
}

fn success(run: &Run) -> Control {
    let rate = Unit::Count.show(run.design().rate());
    let mut text = format!("It meets its goals at {rate} requests a second.{}", caveats(run));
    if let Some(busiest) = run.engine().worst_bottleneck() {
        text += &format!(" {} (in the busiest second).", busiest.sentence.trim_end_matches('.'));
    }
    TextStyle::Good.text(&text)
}

/// Names the missed goals, with the cause of the first and advice on it.
fn failure(run: &Run, first: GoalResult, others: &[GoalResult]) -> Vec<Control> {
    let goals = if others.is_empty() { "a goal".into() } else { count(others.len() + 1, "goal") };
    let mut text = format!("It misses {goals}. {}.", first.describe());

    let worst = run.engine().worst_bottleneck();
    let cause = worst.filter(|worst| worst.is_trouble && is_about_load(first.goal.metric));
    text += &match &cause {
        Some(cause) => format!(" {} {}", cause.sentence, advice_on_part(run, cause)),
        None => format!(" {}", advice_on_goal(run, first)),
    };
    for other in others {
        text += &format!(" {}.", other.describe());
        if other.goal.metric == Metric::Lost {
            text += &format!(" {}", advice_on_goal(run, *other));
        }
    }

    let mut controls = vec![TextStyle::Bad.text(&text)];
    let buttons = cause.map(|cause| remedies(run, &cause)).unwrap_or_default();
    if !buttons.is_empty() {
        controls.push(Control::Buttons(buttons));
    }
    controls
}

/// Buttons that lead to a part in trouble. Under a brief, the reader works out the number of
/// machines.
fn remedies(run: &Run, bottleneck: &Bottleneck) -> Vec<Button> {
    let Some(part) = run.design().parts.get(bottleneck.part) else { return Vec::new() };
    let peak_load = run
        .engine()
        .seconds()
        .iter()
        .map(|second| second.parts[bottleneck.part].load)
        .max()
        .unwrap_or(0);
    let needed = (part.machines() * peak_load).div_ceil(SUGGESTED_LOAD);
    let can_grow = matches!(part.kind, Kind::Service | Kind::Balancer)
        && part.kind.spec(Key::Machines).is_some_and(|spec| needed <= spec.most);
    let grow = Button::new(
        &key(&["set", &part.name, "machines", &needed.to_string()]),
        &format!("Give {} {needed} machines", part.name),
    );
    let change = Button::new(&key(&["inspect", &part.name]), &format!("Change {}", part.name));
    if can_grow && peak_load > WHOLE && run.brief().is_none() {
        vec![grow, change]
    } else {
        vec![change]
    }
}

fn figures(run: &Run) -> Control {
    let engine = run.engine();
    let time = Unit::Time.show(run.engine().now());
    let totals = engine.totals();
    let show = |metric: Metric| metric.unit().show(totals.get(metric));
    let mut figures = format!(
        "In {time}: p50 {}, p95 {}, p99 {}, {} errors, {} stale reads, {}, {}, {} a month.",
        show(Metric::P50),
        show(Metric::P95),
        show(Metric::P99),
        show(Metric::Errors),
        show(Metric::Stale),
        count(totals.lost as usize, "lost write"),
        count(totals.machines as usize, "machine"),
        show(Metric::Cost),
    );
    if engine.overdue() > 0 {
        figures += &format!(
            " Still unanswered after over a second: {}.",
            count(engine.overdue() as usize, "request")
        );
    }
    if engine.scale() > 1 {
        figures +=
            &format!(" The run is scaled: one simulated request stands for {}.", engine.scale());
    }
    TextStyle::Soft.text(&figures)
}

fn is_about_load(metric: Metric) -> bool {
    !matches!(
        metric,
        Metric::Machines
            | Metric::Stale
            | Metric::Lost
            | Metric::Cost
            | Metric::Duplicates
            | Metric::Clashes
    )
}

fn fills_cache_from_replica(run: &Run) -> bool {
    let lags = |part: &Part| {
        part.get(Key::Replicas) > 0
            && part.chosen::<Commit>() == Commit::Local
            && part.chosen::<ReadFrom>() != ReadFrom::Primary
    };
    run.design().parts.iter().any(|part| part.kind == Kind::Cache)
        && run.design().parts.iter().any(lags)
}

/// Whether retries made up over a third of a part's calls in some second.
fn is_in_storm(run: &Run, part: usize) -> bool {
    let retries = |second: &Second| second.parts.iter().map(|figures| figures.retries).sum::<u64>();
    run.engine().seconds().iter().any(|second| {
        second.parts[part].load > WHOLE && retries(second) * 3 > second.parts[part].calls
    })
}

fn advice_on_goal(run: &Run, missed: GoalResult) -> &'static str {
    match missed.deciding_metric() {
        Metric::P50 | Metric::P95 | Metric::P99 => {
            "Follow a slow request to see where its time goes."
        }
        Metric::Errors => "Follow a failed request to see where it ends.",
        Metric::Stale if fills_cache_from_replica(run) => {
            "A cache can fetch an old value from a replica that lags, and keep it. Read from the \
             primary, replicate in sync, or let copies expire."
        }
        Metric::Stale => "Old values come from caches, CDNs, queued writes and replicas that lag.",
        Metric::Lost => {
            "Writes are safe in a database with sync replication, and in a durable queue."
        }
        Metric::Duplicates => {
            "A retry repeats a write whose response was only late. Give its target idempotency \
             keys."
        }
        Metric::Clashes => {
            "Two writes have read the same row before either changed it. Turn on row locking in \
             the database."
        }
        Metric::Cost => {
            "Take machines from the parts with the least load, and send large reads through a CDN."
        }
        Metric::Growth if run.design().parts.iter().all(|part| part.kind != Kind::Workers) => {
            "A part gets more work than it can do. Give the busiest one more machines."
        }
        Metric::Backlog | Metric::Growth => "Add workers, or speed up the parts that they call.",
        Metric::Machines => "Take machines from the parts with the least load.",
    }
}

fn advice_on_part(run: &Run, bottleneck: &Bottleneck) -> &'static str {
    let Some(part) = run.design().parts.get(bottleneck.part) else { return "" };
    match bottleneck.symptom {
        Symptom::OutOfThreads if !part.kind.has_machines() || bottleneck.load < SUGGESTED_LOAD => {
            return "Limit the calls that may wait for it: a shorter timeout, a pool that fails \
                    at once, or a queue.";
        }
        Symptom::OutOfConnections => {
            return "A pool needs as many connections as calls arrive while one is answered.";
        }
        Symptom::Contended => {
            return "One row takes one write at a time, however many machines there are. Hold it \
                    for less time, or queue its writes.";
        }
        Symptom::Overloaded if is_in_storm(run, bottleneck.part) => {
            return "Retries add to its load, even with backoff. Retry less, refuse calls that \
                    would wait too long, or give it more machines.";
        }
        Symptom::Unreachable => return "Keep what a request needs in its own region.",
        _ => {}
    }
    let is_hit = |part: usize| {
        run.engine().machines(part).iter().any(|machine| machine.health == Health::Crashed)
    };
    let has_crash = is_hit(bottleneck.part);
    let design = run.design();
    let kind_of = |part: usize| design.parts[part].kind;
    let incoming = || design.wires_to(bottleneck.part);
    let is_balanced = incoming().any(|wire| kind_of(wire.from) == Kind::Balancer);
    // The caches that the part's callers use too.
    let neighbours = incoming().flat_map(|wire| design.wires_from(wire.from)).map(|wire| wire.to);
    let caches: Vec<_> = neighbours.filter(|other| kind_of(*other) == Kind::Cache).collect();
    // Whether all its writes come through a queue.
    let mut writers = incoming().filter(|wire| wire.writes).peekable();
    let is_queued =
        writers.peek().is_some() && writers.all(|wire| kind_of(wire.from) == Kind::Workers);

    match part.kind {
        Kind::Outside | Kind::Store if is_queued && has_crash => {
            "The queue keeps the messages until it is back. Restart it, and see whether the \
             workers catch up."
        }
        Kind::Outside | Kind::Store if is_queued => {
            "The queue only buys time. Call it less often, or let the workers wait longer for its \
             answers."
        }
        Kind::Database if has_crash && is_queued && part.get(Key::Replicas) > 0 => {
            "Its reads fail for a second, which retries can bridge. The queue keeps the writes \
             until a replica takes over."
        }
        Kind::Database if has_crash && part.get(Key::Replicas) == 0 => {
            "Give it a replica that can take over."
        }
        Kind::Database if has_crash => {
            "Its reads fail for a second, and its writes until a replica takes over. Retries can \
             save the reads, and a queue the writes."
        }
        Kind::Database if caches.iter().any(|cache| is_hit(*cache)) => {
            "A machine of the cache is down, so its reads land here. With more cache machines a \
             crash loses fewer keys, and replicas can take the rest."
        }
        Kind::Database if !caches.is_empty() => {
            "A larger cache or replicas take more reads off it, and shards split its writes."
        }
        Kind::Database => {
            "A cache or replicas take reads off a database, and shards split its writes."
        }
        Kind::Service if has_crash && !is_balanced => {
            "Give it a redundant machine, and a load balancer that avoids the crashed one."
        }
        Kind::Balancer | Kind::Limiter | Kind::Queue if has_crash && part.machines() > 1 => {
            "Callers need a second to notice the crash. Retries can bridge that."
        }
        Kind::Queue if !has_crash => "Add workers, or speed up the parts that they call.",
        Kind::Limiter if !has_crash => "Raise its limit, if the parts behind it can do more.",
        Kind::Outside | Kind::Store => {
            "Call it less often, or through a queue, so that nobody waits for it."
        }
        Kind::Cdn | Kind::Clients => "",
        _ => "Give it more machines.",
    }
}
