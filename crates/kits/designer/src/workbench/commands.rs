//! Carries out the commands that the editor's controls and drags send, by editing the design's
//! text.
//!
//! A command has a key such as `design/set/app/machines`, which is a verb and its arguments, and a
//! value such as `3`.

use super::run::{Run, part_subject};
use super::{arranging, placing};
use crate::model::{self, Design, Kind, Metric, Unit, WireMode, edit};
use draw::scene::Subject;
use explainer::form::{Command, Effect, Reveal, Select};

const PREFIX: &str = "design/";
/// Each mode of a wire, with its value in a command and its label.
pub(super) const WIRE_MODES: [(WireMode, &str, &str); 5] = [
    (WireMode::Usual, "usual", "What makes sense"),
    (WireMode::Reads, "reads", "Only reads"),
    (WireMode::Writes, "writes", "Only writes"),
    (WireMode::Both, "both", "Reads and writes"),
    (WireMode::Named, "named", "Only the clients that are ticked"),
];

/// The result of a command.
pub struct Change {
    /// The design's text, which may be the same as before.
    pub text: String,
    pub effect: Effect,
}

/// Builds a command's key from its verb and arguments.
pub(super) fn key(words: &[&str]) -> String {
    format!("{PREFIX}{}", words.join("/"))
}

pub(super) fn unknown() -> String {
    "There is no such command.".into()
}

/// Whether a command comes from the controls or the picture of this module.
pub fn owns(command: &Command) -> bool {
    command.key.starts_with(PREFIX)
}

/// Carries out a command. `follow` is the selected object. A changed design plays from its start.
pub fn command(run: &Run, follow: Option<Subject>, command: &Command) -> Result<Change, String> {
    let value = command.value.as_str();
    let words: Vec<_> = command.key.strip_prefix(PREFIX).unwrap_or_default().split('/').collect();
    match words[..] {
        ["board", ref rest @ ..] => return arranging::command(run, rest, value),
        // Selecting the selected part again clears the selection.
        ["select", name] if run.written().find(name) == run.part(follow) => {
            return Ok(selection(run, Select::Nothing));
        }
        ["select" | "inspect", name] => return Ok(selection(run, select_part(run.text(), name))),
        _ => {}
    }

    // The faults that the reader has caused become part of the edited design.
    let text = if words == ["no-faults"] { run.text().into() } else { run.text_with_faults()? };
    let (text, select) = match words[..] {
        ["add", kind, ref near @ ..] => {
            let kind = Kind::read(kind).ok_or_else(unknown)?;
            add_part(run, &text, kind, near, follow, value)?
        }
        ["remove" | "unjoin", ..] => (edit_text(run, &text, &words, value)?, Select::Nothing),
        // Wires are numbered in the order of the text, so another one may now have the selected
        // one's number.
        ["join", ..] if run.wire(follow).is_some() => {
            (edit_text(run, &text, &words, value)?, Select::Nothing)
        }
        _ => (edit_text(run, &text, &words, value)?, Select::Same),
    };

    // Removing a fault that the reader has caused may leave the text as it was.
    let restarts = text != run.text() || matches!(words[..], ["no-fault" | "no-faults", ..]);
    let play = restarts.then(String::new);
    Ok(Change { text, effect: Effect { select, play, reveal: Reveal::Nothing } })
}

/// Changes only the selection, and shows the options of a selected part.
fn selection(run: &Run, select: Select) -> Change {
    let reveal = match select {
        Select::Subject(_) => Reveal::Options,
        _ => Reveal::Nothing,
    };
    Change { text: run.text().into(), effect: Effect { select, play: None, reveal } }
}

fn select_part(text: &str, name: &str) -> Select {
    match model::read(text).design.find(name) {
        Some(part) => Select::Subject(part_subject(part)),
        None => Select::Nothing,
    }
}

/// Fails if the run belongs to a task, which fixes the load, the hardware, the goals and the
/// faults.
fn refuse_under_brief(run: &Run) -> Result<(), String> {
    match run.brief() {
        Some(_) => Err("The task fixes this, so it cannot be changed.".into()),
        None => Ok(()),
    }
}

/// Adds a part. If it was dragged in, `near` names the part or the two ends of the wire that it was
/// dropped on, and `spots` may have new positions. Otherwise it goes next to the selected object.
fn add_part(
    run: &Run,
    text: &str,
    kind: Kind,
    near: &[&str],
    follow: Option<Subject>,
    spots: &str,
) -> Result<(String, Select), String> {
    if kind == Kind::Clients {
        refuse_under_brief(run)?;
    }

    let design = run.written();
    let add_between = |from: &str, to: &str| {
        edit::add_between(text, kind, from, to)
            .or_else(|_| placing::add(text, design, kind, design.find(from)))
    };
    let (mut text, name) = match (near, run.wire(follow)) {
        ([], Some(wire)) => add_between(run.part_name(wire.from), run.part_name(wire.to)),
        ([from, to], _) => add_between(from, to),
        ([part], _) => placing::add(text, design, kind, design.find(part)),
        _ => placing::add(text, design, kind, run.part(follow)),
    }?;
    if kind == Kind::Queue {
        text = placing::without_workers(&text, &name)?;
    }

    let select = if near.is_empty() { select_part(&text, &name) } else { Select::Nothing };
    Ok((arranging::place(run, &text, Some(&name), spots)?, select))
}

/// The text after a command that changes existing parts, wires, goals or faults.
fn edit_text(run: &Run, text: &str, words: &[&str], value: &str) -> Result<String, String> {
    let design = run.written();
    let kind_of = |name: &str| design.find(name).map(|part| design.parts[part].kind);
    let spec_of = |name: &str, option: &str| kind_of(name)?.option(option);

    let is_fixed_by_briefs = match *words {
        ["remove" | "name", name] => kind_of(name) == Some(Kind::Clients),
        ["set", name, option, ..] => spec_of(name, option).is_some_and(|spec| spec.is_given),
        ["goal" | "no-fault", _] | ["new-goal" | "no-faults"] => true,
        _ => false,
    };
    if is_fixed_by_briefs {
        refuse_under_brief(run)?;
    }

    match *words {
        ["remove", name] => edit::remove(text, name),
        ["name", name] => edit::rename(text, name, value),
        ["set", name, option, ref rest @ ..] => {
            // A button has its value in its key.
            let value = rest.first().unwrap_or(&value);
            let unit = spec_of(name, option).map(|spec| spec.unit);
            edit::set(text, name, option, &with_sign(unit, value))
        }
        ["unjoin", from, to] => edit::unjoin(text, from, to),
        ["join", from, to] if value == "off" => edit::unjoin(text, from, to),
        ["join", from, to] => placing::join(text, design, from, to),
        ["for", clients, from, to] => edit::join_for(text, clients, from, to, value != "off"),
        ["way", from, to] => {
            let (mode, ..) =
                WIRE_MODES.iter().find(|(_, word, _)| *word == value).ok_or_else(unknown)?;
            edit::join(text, from, to, *mode)
        }
        ["goal", word] => set_goal(text, design, Metric::read(word).ok_or_else(unknown)?, value),
        ["new-goal"] => {
            // A new goal begins at the figure of the run so far.
            let metric = Metric::read(value).ok_or("Choose what the goal limits.")?;
            let so_far = run.engine().totals().get(metric);
            set_goal(text, design, metric, &metric.unit().write(so_far))
        }
        ["no-fault", number] => {
            let mut faults = run.faults();
            let index = number.parse().ok().filter(|index| *index < faults.len());
            faults.remove(index.ok_or_else(unknown)?);
            edit::set_faults(text, &faults)
        }
        ["no-faults"] => edit::set_faults(text, &[]),
        _ => Err(unknown()),
    }
}

/// Adds `%` to a whole number in a field for a share, since the field shows a percentage. A
/// fraction could mean either, so it is left alone.
fn with_sign(unit: Option<Unit>, value: &str) -> String {
    let is_bare = unit == Some(Unit::Share) && value.trim().parse::<u8>().is_ok();
    if is_bare { format!("{value}%") } else { value.into() }
}

/// An empty value removes the goal. The usual goals are written out first, so that the others of
/// them stay.
fn set_goal(text: &str, design: &Design, metric: Metric, value: &str) -> Result<String, String> {
    const MOST: u64 = 1_000_000_000;
    let most = (!value.trim().is_empty())
        .then(|| metric.unit().read(&with_sign(Some(metric.unit()), value)))
        .transpose()?;
    let highest = if metric.unit() == Unit::Share { model::WHOLE } else { MOST };
    if most.is_some_and(|most| most > highest) {
        return Err(format!("Write at most {}.", metric.unit().show(highest)));
    }
    let mut text = text.to_string();
    for goal in design.goals_or_usual() {
        text = edit::set_goal(&text, goal.metric, Some(goal.most))?;
    }
    edit::set_goal(&text, metric, most)
}
