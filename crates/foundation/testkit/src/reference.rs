//! Writes a topic's `REFERENCE.md` from its code: everything that a link or a lesson can name.

use crate::files;
use crate::steps::{open, steps};
use explainer::player::Change;
use explainer::{Kind, Player, Registration};
use std::collections::BTreeMap;

/// Names, each with its label.
type Labels = Vec<(&'static str, String)>;

pub fn the_reference_is_up_to_date(topic: &Registration) {
    files::assert_approved(topic, "REFERENCE.md", &reference(topic), "reference");
}

/// Nothing, if there are no rows.
fn table(title: &str, head: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let line = |cells: Vec<String>| format!("| {} |\n", cells.join(" | "));
    let escaped =
        |row: Vec<String>| line(row.iter().map(|cell| cell.replace('|', "\\|")).collect());
    let rows: String = rows.into_iter().map(escaped).collect();
    let rule = line(vec!["---".into(); head.len()]);
    if rows.is_empty() {
        rows
    } else {
        format!("\n## {title}\n\n| {} |\n{rule}{rows}", head.join(" | "))
    }
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn reference(topic: &Registration) -> String {
    let meta = topic.entry.meta;
    let mut text = format!("# {}\n\n*{}* {}\n\n", meta.title, meta.question, meta.claim);
    text += &format!("Its links begin with `#/{}?`. This page is written by `", meta.slug);
    text += &format!("{}`.\n", files::update_command(topic, "reference"));
    let lessons = teaching::lessons_of(topic.entry).iter().map(|lesson| {
        let title = format!("[{}](lessons/{})", lesson.title, lesson.file);
        let link = code(&format!("lesson={}.{}", lesson.slug, lesson.first_step()));
        let names: Vec<_> = lesson.steps.iter().map(|step| step.name.to_string()).collect();
        vec![link, title, names.join(", ")]
    });
    text += &table("Lessons", &["link", "lesson", "steps"], lessons);
    let (mut first, _) = open(topic, "");
    text += &settings(&*first);
    let words = crate::walks::vocabulary(&mut *first);
    // Readouts, checks and charts may depend on the settings, so they are collected from the runs
    // of all lessons.
    let runs: Vec<_> = [first].into_iter().chain(steps(topic).map(|at| at.ended())).collect();
    text += &actions(topic, &words, &runs);
    // A table of the names that `of` finds in any run, each with its first label.
    let named = |title: &str, head: &[&str], of: &dyn Fn(&dyn Player) -> Labels| {
        let mut all: BTreeMap<&str, String> = BTreeMap::new();
        for (key, label) in runs.iter().flat_map(|run| of(&**run)) {
            let known = all.entry(key).or_default();
            if known.is_empty() {
                *known = label;
            }
        }
        table(title, head, all.into_iter().map(|(key, label)| vec![code(key), label]))
    };
    text += &named("Readouts", &["name", "label in one run"], &|run| {
        run.readouts().into_iter().map(|readout| (readout.key, readout.label)).collect()
    });
    text += &named("Checks", &["name", "claim"], &|run| {
        run.checks().into_iter().map(|check| (check.key, check.claim.into())).collect()
    });
    text += &named("Charts", &["name", "title in one run"], &|run| {
        let charts =
            run.charts().into_iter().chain(run.studies().into_iter().map(|study| study.chart()));
        charts.map(|chart| (chart.key, chart.title)).collect()
    });
    text += &named("Optional parts of the picture", &["name", "label"], &|run| {
        run.parts()
            .iter()
            .map(|part| {
                (part.key, if part.has_button() { part.label } else { "only for steps" }.into())
            })
            .collect()
    });
    let mut things = BTreeMap::new();
    for run in &runs {
        for subject in run.followable() {
            things.entry(subject.kind).or_insert_with(|| {
                vec![code(&subject.word()), run.subject_name(subject).unwrap_or_default()]
            });
        }
    }
    text += &table("Things in the picture", &["example", "name"], things.into_values());
    let imports = topic
        .imports
        .iter()
        .map(|import| vec![code(import.kind), import.title.into(), import.hint.into()]);
    text + &table("Your own data", &["kind", "name", "format"], imports)
}

fn settings(player: &dyn Player) -> String {
    let rows = player.schema().iter().enumerate().map(|(i, spec)| {
        let values = match spec.kind {
            Kind::Number { min, max, unit, .. } => {
                format!("{} to {} {}", spec.write(min), spec.write(max), unit.trim()).trim().into()
            }
            Kind::Choice(options) => {
                options.iter().map(|(word, _)| code(word)).collect::<Vec<_>>().join(", ")
            }
        };
        let names: Vec<_> = player
            .real_names()
            .iter()
            .filter(|real| real.key == spec.key)
            .map(|real| code(real.name))
            .collect();
        let names =
            if names.is_empty() { String::new() } else { format!(" ({})", names.join(", ")) };
        vec![
            code(spec.key),
            values,
            code(&spec.write(spec.default)),
            format!("**{}{names}.** {}", spec.label, player.setting_help(i)),
        ]
    });
    table("Settings", &["key", "values", "default", "meaning"], rows)
}

/// An action's example is a button of some run, or else from a released link, or else found by
/// trying. An action without any is left out: a kit defines it, and this topic refuses it.
fn actions(topic: &Registration, words: &[(String, usize)], runs: &[Box<dyn Player>]) -> String {
    let buttons =
        runs.iter().flat_map(|run| run.action_buttons()).map(|button| (button.act, button.label));
    let links = files::read(topic, "tests/released_links.txt");
    let in_links = links
        .lines()
        .flat_map(|line| link::parse(line).0.actions)
        .map(|(_, act)| (act, String::new()));
    let examples: Vec<_> = buttons.chain(in_links).collect();
    let rows = words.iter().filter_map(|(word, values)| {
        let example = examples.iter().find(|(act, _)| act.split('(').next() == Some(word));
        let (act, button) = example
            .cloned()
            .or_else(|| Some((accepted_call(word, *values, runs)?, String::new())))?;
        Some(vec![code(word), values.to_string(), code(&act), button])
    });
    table("Actions", &["name", "values", "example", "its button"], rows)
}

/// Guesses arguments for an action that takes this many, such as `cut(1,2)`, until a run accepts
/// it.
fn accepted_call(word: &str, values: usize, runs: &[Box<dyn Player>]) -> Option<String> {
    let call = |last: u32| match values {
        0 => word.to_string(),
        _ => format!("{word}({}{last})", "1,".repeat(values - 1)),
    };
    let is_accepted =
        |call: &String| runs.iter().any(|run| run.duplicate().begin(Change::Act(call)).is_ok());
    [50, 2, 1].map(call).into_iter().find(is_accepted)
}
