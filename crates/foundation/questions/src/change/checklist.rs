//! A plan as Markdown, for a design review.

use super::cost_chart::peak;
use super::{describe_other_actions, spoken_time};
use crate::{Question, Scale};
use explainer::Player;
use explainer::rehearsal::{Rehearsal, Step};
use explainer::words::listed;

/// `question` is the one that the plan has come from, and `address` opens the plan.
pub fn checklist(
    rehearsal: &Rehearsal,
    run: &dyn Player,
    question: Option<&'static Question>,
    address: &str,
) -> String {
    let change = question.map_or("A change", |question| question.change);
    let mut lines = vec![format!("# {}: {change}", run.meta().title), String::new()];
    lines.push(rehearsal.conclusion.clone());
    lines.extend([String::new(), format!("The guarantee: {}", rehearsal.guarantee)]);

    let faults = describe_other_actions(&run.link(), rehearsal);
    section(&mut lines, "What else happens in this run", faults.iter().map(|it| format!("- {it}")));
    section(&mut lines, "Sizes", question.into_iter().flat_map(|it| sizes(it, run)));
    section(&mut lines, "Steps", rehearsal.steps.iter().zip(1..).flat_map(step_lines));
    section(&mut lines, "Expected cost", costs(rehearsal));

    let mut remarks = run.simulator_limits();
    remarks.push(format!("These are the results of one simulated run: <{address}>"));
    section(&mut lines, "The rehearsal", remarks.into_iter());
    lines.join("\n").replace('\u{a0}', " ") + "\n"
}

fn section(lines: &mut Vec<String>, heading: &str, content: impl Iterator<Item = String>) {
    let content: Vec<_> = content.collect();
    if !content.is_empty() {
        lines.extend([String::new(), format!("## {heading}"), String::new()]);
        lines.extend(content);
    }
}

fn sizes(question: &'static Question, run: &dyn Player) -> Vec<String> {
    let size = |setting| {
        let scale = Scale::of(question, setting, run)?;
        Some(format!("- {}: {}", scale.label, scale.stops[scale.position(run)?].label))
    };
    question.settings.iter().filter_map(size).collect()
}

fn step_lines((step, number): (&Step, usize)) -> Vec<String> {
    let mut lines = vec![format!("- [ ] **{number}. {}**", step.title)];
    if !step.command.is_empty() {
        lines.push("  ```".into());
        lines.extend(step.command.lines().map(|line| format!("  {line}")));
        lines.push("  ```".into());
    }
    let way_back: Vec<_> = step.way_back.iter().map(|offer| format!("“{}”", offer.label)).collect();
    let took = step.span.filter(|(began, ended)| began < ended);
    let facts = [
        ("**Breaks the guarantee**", step.breach.as_ref().map(|breach| breach.why.clone())),
        ("Takes", took.map(|(began, ended)| spoken_time(ended - began))),
        ("Watch", Some(step.watch.clone()).filter(|watch| !watch.is_empty())),
        ("Way back", Some(if way_back.is_empty() { "none".into() } else { listed(&way_back) })),
    ];
    lines.extend(facts.into_iter().filter_map(|(name, it)| Some(format!("  - {name}: {}", it?))));
    lines
}

fn costs(rehearsal: &Rehearsal) -> impl Iterator<Item = String> {
    let highest = format!("- {}: {}", rehearsal.cost.label, peak(&rehearsal.cost));
    let totals = rehearsal.totals.iter().map(|(name, value)| format!("- {name}: {value}"));
    let spans = || rehearsal.steps.iter().filter_map(|step| step.span);
    let took = spans().next().zip(spans().next_back()).map(|((began, _), (_, ended))| {
        format!("- All steps, with the waits between them: {}", spoken_time(ended - began))
    });
    std::iter::once(highest).chain(totals).chain(took)
}
