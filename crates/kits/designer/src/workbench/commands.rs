//! Carries out the commands of the editor and of dragging. Their keys begin with `design/`.

use super::run::{Run, part_subject};
use super::{arranging, placing};
use crate::model::{self, Design, Kind, Metric, Unit, Way, edit};
use draw::scene::Subject;
use explainer::form::{Command, Effect, Reveal, Select};

const PREFIX: &str = "design/";
/// Each way with its value in a command, and its label.
pub(super) const WAYS: [(Way, &str, &str); 5] = [
    (Way::Usual, "usual", "What makes sense"),
    (Way::Reads, "reads", "Only reads"),
    (Way::Writes, "writes", "Only writes"),
    (Way::Both, "both", "Reads and writes"),
    (Way::Named, "named", "Only the clients that are ticked"),
];

/// The result of a command.
pub struct Change {
    /// The design's text, which may be the same as before.
    pub text: String,
    pub effect: Effect,
}

pub(super) fn key(words: &[&str]) -> String {
    [PREFIX, &words.join("/")].concat()
}

pub(super) fn unknown() -> String {
    "There is no such command.".into()
}

/// Whether a command comes from the controls or the picture of this module.
pub fn owns(command: &Command) -> bool {
    command.key.starts_with(PREFIX)
}

/// `follow` is the selected thing. A changed design plays from its start.
pub fn command(run: &Run, follow: Option<Subject>, command: &Command) -> Result<Change, String> {
    let design = run.written();
    let value = command.value.as_str();
    let words: Vec<_> = command.key.strip_prefix(PREFIX).unwrap_or_default().split('/').collect();
    if let ["board", rest @ ..] = &words[..] {
        return arranging::command(run, rest, value);
    }
    let keeps_run = matches!(words[..], ["select" | "inspect", _]);
    let text = &if keeps_run || words == ["no-faults"] {
        run.text().into()
    } else {
        run.text_with_faults()?
    };
    let kind_of = |name: &str| design.find(name).map(|part| design.parts[part].kind);
    let unless_given = |is_given: bool| match is_given && run.brief().is_some() {
        true => Err("The task fixes this, so it cannot be changed.".to_string()),
        false => Ok(()),
    };
    let mut select = Select::Same;
    let mut select_named = |text: &str, name: &str| {
        select = model::read(text)
            .design
            .find(name)
            .map_or(Select::Nothing, |it| Select::Subject(part_subject(it)));
    };
    let changed = match words[..] {
        ["select", name] if design.find(name) == run.part(follow) => {
            select_named("", "");
            text.into()
        }
        ["select" | "inspect", name] => {
            select_named(text, name);
            text.into()
        }
        // A part that is dragged in names the part or the wire that it is dropped at.
        ["add", word, ref near @ ..] => {
            let kind = Kind::read(word).ok_or_else(unknown)?;
            unless_given(kind == Kind::Clients)?;
            let wire = run.wire(follow).filter(|_| near.is_empty());
            let ends = wire.map(|wire| [run.part_name(wire.from), run.part_name(wire.to)]);
            let (text, name) = match *ends.as_ref().map_or(near, |ends| ends) {
                [from, to] => edit::add_between(text, kind, from, to)
                    .or_else(|_| placing::add(text, design, kind, design.find(from))),
                [part] => placing::add(text, design, kind, design.find(part)),
                _ => placing::add(text, design, kind, run.part(follow)),
            }?;
            let text =
                if kind == Kind::Queue { placing::without_workers(&text, &name)? } else { text };
            select_named(&text, if near.is_empty() { &name } else { "" });
            arranging::place(run, &text, Some(&name), value)?
        }
        ["remove", name] => {
            unless_given(kind_of(name) == Some(Kind::Clients))?;
            select_named("", "");
            edit::remove(text, name)?
        }
        ["name", name] => {
            unless_given(kind_of(name) == Some(Kind::Clients))?;
            edit::rename(text, name, value)?
        }
        // A button has its value in its key.
        ["set", name, option, ref rest @ ..] => {
            let spec = kind_of(name).and_then(|kind| kind.option(option));
            unless_given(spec.is_some_and(|spec| spec.is_given))?;
            let value = rest.first().unwrap_or(&value);
            edit::set(text, name, option, &with_sign(spec.map(|spec| spec.unit), value))?
        }
        ["unjoin", from, to] => {
            select_named("", "");
            edit::unjoin(text, from, to)?
        }
        ["join", from, to] if value == "off" => edit::unjoin(text, from, to)?,
        ["join", from, to] => placing::join(text, design, from, to)?,
        ["for", clients, from, to] => edit::join_for(text, clients, from, to, value != "off")?,
        ["way", from, to] => {
            edit::join(text, from, to, WAYS.iter().find(|it| it.1 == value).ok_or_else(unknown)?.0)?
        }
        ["goal", word] => {
            unless_given(true)?;
            set_goal(text, design, Metric::read(word).ok_or_else(unknown)?, value)?
        }
        // A new goal begins at the figure of the run so far.
        ["new-goal"] => {
            unless_given(true)?;
            let metric = Metric::read(value).ok_or("Choose what the goal limits.")?;
            set_goal(text, design, metric, &metric.unit().write(run.engine().totals().get(metric)))?
        }
        ["no-fault", number] => {
            unless_given(true)?;
            let mut faults = run.faults();
            faults.remove(number.parse().ok().filter(|it| *it < faults.len()).ok_or_else(unknown)?);
            edit::set_faults(text, &faults)?
        }
        ["no-faults"] => {
            unless_given(true)?;
            edit::set_faults(text, &[])?
        }
        _ => return Err(unknown()),
    };
    // Wires are numbered in the order of the text, so another one may now have the selected one's
    // number.
    if run.wire(follow).is_some() && matches!(words[..], ["join", ..]) {
        select = Select::Nothing;
    }
    let play = (changed != run.text() || matches!(words[..], ["no-fault" | "no-faults", ..]))
        .then(String::new);
    let is_inspected =
        matches!((&words[..], select), (["select" | "inspect", _], Select::Subject(_)));
    let reveal = if is_inspected { Reveal::Options } else { Reveal::Nothing };
    Ok(Change { text: changed, effect: Effect { select, play, reveal } })
}

/// A field for a share shows a percentage, so a whole number in it is one too. A fraction could
/// mean either.
fn with_sign(unit: Option<Unit>, value: &str) -> String {
    let is_bare = unit == Some(Unit::Share) && value.trim().parse::<u8>().is_ok();
    [value, if is_bare { "%" } else { "" }].concat()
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
