//! Checks the steps that show an algorithm's rules: the rules, the Rust beside them and the run must
//! use the same labels, and the rules must fit a screen.

use crate::screen::assert_none;
use crate::steps::{LessonStep, steps};
use explainer::Registration;
use explainer::algorithm::{LineStatus, Rules, Walkthrough, listing};

// What fits beside the picture in a window of 1280 × 720, including headings.
const MOST_LINES: usize = 38;
const MOST_LETTERS: usize = 58;

/// With `--nocapture`, this prints every step of each run.
pub fn rules_follow_the_run_and_its_source(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in steps(topic) {
        if let Some(rules) = at.step.rules() {
            wrong.extend(faults(&at, &rules).iter().map(|why| format!("{}: {why}", at.place)));
        }
    }
    assert_none(wrong);
}

fn faults(at: &LessonStep, rules: &Rules) -> Vec<String> {
    let mut faults = Vec::new();
    if rules.height() > MOST_LINES || rules.width() > MOST_LETTERS {
        faults.push(format!(
            "the rules have {} lines of up to {} letters; {MOST_LINES} of {MOST_LETTERS} fit",
            rules.height(),
            rules.width()
        ));
    }
    if !at.step.text.contains("Left out:") {
        faults.push("name what the rules omit, in a paragraph that begins with “Left out:”".into());
    }

    let run = at.ended();
    let walkthrough = Walkthrough::new(rules, &*run, run.now());
    print_steps(at, rules, &walkthrough);
    if walkthrough.steps(None).is_empty() || walkthrough.is_truncated {
        faults.push("the run must have steps, and few enough to record".into());
    }
    for actor in &walkthrough.actors {
        if run.subject_name(actor.subject).is_none() {
            faults.push(format!("{} takes a turn, but is not in the picture", actor.name));
        }
    }

    let mut labels_in_source = Vec::new();
    for include in &rules.includes {
        match listing::read(include) {
            Ok(lines) => labels_in_source.extend(lines.into_iter().flat_map(|line| line.labels)),
            Err(why) => faults.push(why),
        }
    }
    for label in rules.lines().filter_map(|line| line.label) {
        let is_variable = walkthrough.status(None, label) == LineStatus::Variable;
        if !is_variable && !labels_in_source.iter().any(|known| known == label) {
            faults.push(format!("“{label}” is no variable, and the included Rust never traces it"));
        }
    }
    faults
}

fn print_steps(at: &LessonStep, rules: &Rules, walkthrough: &Walkthrough) {
    println!("{}", at.place);
    let labels = rules.lines().filter_map(|line| line.label);
    let variables: Vec<&str> =
        labels.filter(|label| walkthrough.status(None, label) == LineStatus::Variable).collect();
    for step in walkthrough.steps(None) {
        let time = sim::time::with_unit(walkthrough.time_of(step).unwrap_or(0));
        let state: Vec<String> = variables
            .iter()
            .map(|label| format!("{label} = {}", walkthrough.value(Some(step), None, label)))
            .collect();
        println!("  {time}: {} [{}]", walkthrough.narrate(rules, step), state.join("; "));
    }
}
