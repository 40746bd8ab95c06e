//! Warnings about a run that meets its goals: harm that no goal forbids, and traffic that was not
//! tested.

use super::run::Run;
use crate::model::choices::Delivery;
use crate::model::{Design, Figures, Key, Kind, Metric, Part, Unit};
use explainer::words::{count, listed};

/// All warnings, to be appended to the verdict. Each sentence begins with a space.
pub fn caveats(run: &Run) -> String {
    let mut text = String::new();
    if let Some(harm) = losses(&run.engine().totals()) {
        text += &format!(" But the goals let this pass: {harm}.");
    }
    text += &failed_calls(run).unwrap_or_default();
    text += &bypass(run.design()).unwrap_or_default();
    text + &stale_reads(run) + &unsampled_clients(run)
}

/// The harm that a run has done, such as “4 lost writes and 20 failed requests”.
pub fn losses(figures: &Figures) -> Option<String> {
    let all = [
        (figures.lost, "lost write"),
        (figures.duplicates, "duplicate write"),
        (figures.clashes, "lost update"),
        (figures.errors, "failed request"),
    ];
    let harms: Vec<_> = all
        .iter()
        .filter(|(number, _)| *number > 0)
        .map(|(number, noun)| count(*number as usize, noun))
        .collect();
    (!harms.is_empty()).then(|| listed(&harms))
}

/// The wire with the most failures, if a queue or retries hide some of them from the clients.
fn failed_calls(run: &Run) -> Option<String> {
    let failed = |wire: usize| {
        run.engine().seconds().iter().map(|second| second.wires[wire].failed).sum::<u64>()
    };
    let (index, wire) =
        run.design().wires.iter().enumerate().max_by_key(|(index, _)| failed(*index))?;
    (failed(index) > run.engine().totals().errors).then(|| {
        let calls = count(failed(index) as usize, "call");
        format!(
            " No goal counts the {calls} to “{}” that failed or timed out.",
            run.part_name(wire.to)
        )
    })
}

/// Warns of pools of workers that share a queue but call different parts, so that some messages
/// skip a step.
fn bypass(design: &Design) -> Option<String> {
    let is_shared =
        |part: &Part| part.kind == Kind::Queue && part.chosen::<Delivery>() == Delivery::ToOne;
    design.wires.iter().filter(|wire| is_shared(&design.parts[wire.from])).find_map(|pool| {
        let mut jobs = design.wires_from(pool.from).flat_map(|other| design.wires_from(other.to));
        let skipped = jobs.find(|job| design.wires_from(pool.to).all(|wire| wire.to != job.to))?;
        let [pool, skipped] = [pool.to, skipped.to].map(|part| &design.parts[part].name);
        Some(format!(
            " Each message goes to only one pool, and “{pool}” does not call “{skipped}”."
        ))
    })
}

/// Stale reads that no goal limits.
fn stale_reads(run: &Run) -> String {
    let has_goal = run.engine().goals().iter().any(|result| result.goal.metric == Metric::Stale);
    match run.engine().totals().get(Metric::Stale) {
        share if share == 0 || has_goal => String::new(),
        share => {
            format!(" {} of the reads are stale, which no goal forbids.", Unit::Share.show(share))
        }
    }
}

/// Clients so quiet that a sampled run has none of their requests.
fn unsampled_clients(run: &Run) -> String {
    let scale = run.engine().scale();
    let seconds = run.engine().seconds();
    let is_left_out = |(index, part): &(usize, &Part)| {
        part.get(Key::Rate) > 0 && seconds.iter().all(|second| second.parts[*index].calls == 0)
    };
    let left_out = run.design().parts.iter().enumerate().filter(is_left_out);
    let names: Vec<_> = left_out.map(|(_, part)| format!("“{}”", part.name)).collect();
    if scale == 1 || names.is_empty() {
        return String::new();
    }
    format!(
        " But this run simulates one request in {scale}, and none from {}. To test those, lower \
         the other traffic.",
        listed(&names)
    )
}
