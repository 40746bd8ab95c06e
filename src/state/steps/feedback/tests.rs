//! Makes attempts at every built-in task, and reads the feedback.

use super::advice::{self, Trial};
use super::*;
use crate::state::steps::feedback;
use crate::state::tests::open;
use explainer::Entry;
use sim::random::{self, Stream};
use teaching::lesson::{Attempt, Input};

/// A sentence that begins like this, or contains one of `ADVISING_PHRASES`, tells the reader what
/// to do.
const IMPERATIVES: [&str; 20] = [
    "Add ", "Aim ", "Ask ", "Bring ", "Cut ", "Exclude ", "Keep ", "Let ", "Look ", "Lower ",
    "Make ", "Move ", "Promote ", "Put ", "Raise ", "Send ", "Shorten ", "Take ", "Try ", "Use ",
];
const ADVISING_PHRASES: [&str; 4] = ["You need", "would do", "does it, too", "room for more"];

fn tasks() -> impl Iterator<Item = (String, &'static Entry, &'static Step)> {
    crate::explainers::REGISTRY.iter().flat_map(|entry| {
        teaching::lessons_of(entry).iter().flat_map(move |lesson| {
            let steps = lesson.steps.iter().filter(|step| step.task.is_some());
            steps.map(move |step| {
                (format!("#/{}/{}.{}", entry.meta.slug, lesson.slug, step.name), entry, step)
            })
        })
    })
}

/// The moves that each of the step's sliders, choices and buttons can make.
fn moves_by_control(entry: &Entry, step: &Step) -> Vec<Vec<String>> {
    let inputs = step.controls.iter().map(|control| control.input(entry.schema).unwrap());
    let moves = inputs.map(|input| match input {
        Input::Slider { spec, .. } => {
            let (lowest, highest) = spec.range();
            (lowest..=highest)
                .step_by(spec.scale() as usize)
                .map(|value| format!("{}={}", spec.key, spec.write(value)))
                .collect()
        }
        Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. } => options
            .iter()
            .map(|(value, _)| format!("{}={}", spec.key, spec.write(*value)))
            .collect(),
        Input::Stops(stops) => (0..=stops.last()).map(|stop| stops.action(stop)).collect(),
        Input::Button { action } => vec![action.into()],
        Input::Text { .. } | Input::Handles | Input::SheetNumber { .. } => Vec::new(),
    });
    moves.filter(|moves| !moves.is_empty()).collect()
}

/// The start, each control at both its ends, and a few random combinations.
fn attempts(entry: &Entry, step: &Step, random: &mut Stream) -> Vec<Attempt> {
    let controls = moves_by_control(entry, step);
    let mut scripts = vec![Vec::new()];
    for moves in &controls {
        scripts.extend([vec![moves[0].clone()], vec![moves[moves.len() - 1].clone()]]);
    }
    for _ in 0..2 * controls.len() {
        let mut any =
            |moves: &Vec<String>| moves[random.below(moves.len() as u32) as usize].clone();
        scripts.push(controls.iter().map(&mut any).collect());
    }
    scripts.dedup();
    scripts.iter().filter_map(|moves| step.with_moves(entry, moves)).collect()
}

/// Whether the reader can come nearer to the goal by these moves, with any position of a slider
/// that lies in the named direction. Unlike the page, this knows only what the controls offer.
fn can_help(trial: &Trial, moves: &str) -> bool {
    let controls = moves_by_control(trial.entry, trial.step);
    let mut scripts = vec![Vec::new()];
    for change in moves.split(" and ") {
        let choices = match change.rsplit_once(' ') {
            Some((name, direction @ ("up" | "down"))) => {
                let start = name.trim_end_matches("_)");
                let all = controls.iter().find(|moves| moves[0].starts_with(start)).unwrap();
                let link = trial.run.link();
                let setting = trial.entry.schema.iter().position(|spec| spec.key == name);
                let here = match setting {
                    Some(index) => {
                        let value = trial.entry.schema[index].write(trial.run.setting_value(index));
                        all.iter().position(|other| *other == format!("{name}={value}"))
                    }
                    None => link
                        .actions
                        .iter()
                        .rev()
                        .find_map(|(_, action)| all.iter().position(|other| other == action)),
                };
                match (here, direction) {
                    (Some(here), "up") => all[here + 1..].to_vec(),
                    (Some(here), _) => all[..here].iter().rev().cloned().collect(),
                    (None, _) => all.clone(),
                }
            }
            _ => vec![change.to_string()],
        };
        let longer = |script: &Vec<String>| -> Vec<Vec<String>> {
            choices.iter().map(|next| script.iter().chain([next]).cloned().collect()).collect()
        };
        scripts = scripts.iter().flat_map(longer).collect();
    }
    let mut runs = scripts.iter().filter_map(|script| trial.run_after(script));
    runs.any(|run| advice::is_nearer(trial.step, &*run, trial.run))
}

#[test]
fn every_miss_is_explained_and_its_advice_helps() {
    let mut wrong = Vec::new();
    for (name, entry, step) in testkit::tier::sample(tasks()) {
        let lines = step.metadata.not_yet.iter();
        let written: Vec<_> = lines.flat_map(|(_, line)| advice::split(line).1).collect();
        let mut has_helped = vec![false; written.len()];
        let tried = attempts(entry, step, &mut random::stream(1, &name));
        for attempt in &tried {
            let (run, _) = (entry.open)(&attempt.link_at(attempt.until));
            if step.task.as_ref().unwrap().is_solved(&*run) {
                continue;
            }
            let trial = Trial { entry, step, attempt, run: &*run };
            let link = link::write(&run.link());
            let Some(feedback) = explain(&trial) else {
                wrong.push(format!("{name}: add a line “Not yet” for {link}"));
                continue;
            };
            for (advice, has_helped) in written.iter().zip(&mut has_helped) {
                *has_helped = *has_helped || trial.is_helped_by(advice.moves);
                let is_given = feedback.ends_with(&plain(advice.text, &run.readouts()));
                if is_given && !can_help(&trial, advice.moves) {
                    wrong.push(format!("{name}: “{}” does not help in {link}", advice.text));
                }
            }
        }
        for (advice, _) in written.iter().zip(has_helped).filter(|(_, has_helped)| !has_helped) {
            wrong.push(format!("{name}: “try: {}” never helps", advice.moves));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn built_in_advice_names_its_moves() {
    let mut wrong = Vec::new();
    for (name, _, step) in tasks() {
        for (_, line) in &step.metadata.not_yet {
            let (statement, _) = advice::split(line);
            let is_order = |sentence: &str| IMPERATIVES.iter().any(|it| sentence.starts_with(it));
            if statement.split(". ").any(is_order)
                || ADVISING_PHRASES.iter().any(|phrase| statement.contains(phrase))
            {
                wrong.push(format!("{name}: write `try: …` before the advice in “{statement}”"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn more_consumers_are_advised_only_if_they_would_have_a_partition() {
    let feedback = |partitions, consumers| {
        let mut state = open("#/kafka?lesson=shop.4");
        state.attempt_setting("partitions", partitions);
        state.attempt_setting("consumers", consumers);
        feedback::feedback_on_miss(&state)
    };
    assert!(feedback("4", "1").ends_with("pile up. You need more consumers."));
    assert!(feedback("1", "1").ends_with("pile up. Add partitions, and a consumer for each."));
}

#[test]
fn a_line_without_moves_is_shown_as_it_is_written() {
    let line = "Set `burst=9`, and try again.";
    let (statement, advice) = advice::split(line);
    assert_eq!((statement, advice.len()), (line, 0));
}
