//! Carries out the commands of the form's controls, by changing the record of the interview.
//!
//! A command's key is a verb and an argument, such as `ask/users` or `step/build`. Most commands
//! are valid only in one step. The returned `Effect` tells the page how to restart the picture.

use crate::import::{Data, MAX_SHEET_BYTES, read_variant, within_limit};
use crate::model::decisions::{DecisionKind, Pick};
use crate::model::estimates::{Quantity, with_line};
use crate::model::named;
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{LAST_VARIANT, Record, Seen, Step};
use crate::model::trial::{Harm, Trial};
use crate::model::versions;
use crate::settings::Action;
use crate::world::World;
use designer::workbench;
use draw::scene::Subject;
use explainer::LinkAction;
use explainer::form::{Command, CommandContext, Effect, Reveal, Select};

pub fn carry_out(context: CommandContext<World>, command: &Command) -> Result<Effect, String> {
    let mut record = context.data.record.clone();
    let effect = match context.world.facts {
        None => choose(&mut record, command),
        Some(_) => take_step(&mut record, context.world, command, context.follow),
    }?;
    *context.data = Data::of(record);
    Ok(effect)
}

/// Plays the run from its start, with these actions.
fn play(actions: &str) -> Effect {
    Effect { select: Select::Nothing, play: Some(actions.into()), ..Effect::default() }
}

/// Plays the run from its start, where this action happens.
fn play_with(action: &Action) -> Effect {
    play(&format!("0s:{}", action.to_link()))
}

/// Plays the run from its start, and scrolls to the picture.
fn watch() -> Effect {
    Effect { reveal: Reveal::Picture, ..play("") }
}

fn unknown() -> String {
    "this step has no such control; use those that the form shows".into()
}

/// The verb and the argument of a command.
fn split(command: &Command) -> (&str, &str) {
    command.key.split_once('/').unwrap_or((&command.key, ""))
}

/// Carries out a command of the page on which the reader chooses a problem.
fn choose(record: &mut Record, command: &Command) -> Result<Effect, String> {
    match split(command) {
        ("start", key) => {
            let problem = Some(Problem::read(key)?);
            let sheet = std::mem::take(&mut record.sheet);
            *record = Record {
                rules: versions::TODAY,
                problem,
                sheet,
                since_s: command.clock_s,
                ..record.blank()
            };
            return Ok(play(""));
        }
        ("clock", "") => record.shows_clock = command.value == "on",
        ("variant", "") => record.variant = read_variant(&command.value)?,
        _ => return Err(unknown()),
    }
    Ok(Effect::default())
}

/// Carries out a command during an interview. `follow` is the selected object in the picture.
fn take_step(
    record: &mut Record,
    world: &World,
    command: &Command,
    follow: Option<Subject>,
) -> Result<Effect, String> {
    let sheet_fits = within_limit(&record.sheet, MAX_SHEET_BYTES, "a sheet");
    match (split(command), record.step) {
        (("step" | "on", key), _) => {
            sheet_fits?;
            record.go_to(Step::read(key, record.rules)?, command.clock_s);
        }
        (("another", ""), _) => {
            let variant = record.variant % LAST_VARIANT + 1;
            *record = Record {
                rules: versions::TODAY,
                problem: record.problem,
                variant,
                since_s: command.clock_s,
                ..record.blank()
            };
        }
        (("leave", ""), _) => {
            *record = Record { variant: record.variant % LAST_VARIANT + 1, ..record.blank() }
        }
        (("ask", key), Step::Ask) => {
            record.ask(Question::read(key, record.rules)?)?;
            return Ok(play_with(&Action::Ask(key.into())));
        }
        (("estimate", key), Step::Estimate) if !record.has_handed_in() => {
            let quantity = named(key, &Quantity::ALL, Quantity::key)?;
            record.sheet = with_line(&record.sheet, quantity, &command.value);
            within_limit(&record.sheet, MAX_SHEET_BYTES, "a sheet")?;
            return Ok(Effect::default());
        }
        (("hand-in", ""), Step::Estimate) => {
            sheet_fits?;
            record.seen = record.seen.max(Seen::Estimates);
            return Ok(play_with(&Action::HandIn));
        }
        (("decision" | "next", key), Step::Decide) => {
            record.decision_kind = DecisionKind::read(key)?;
            record.trying = None;
        }
        (("pick", key), Step::Decide) => {
            record.pick(Pick::read(key)?);
            return Ok(watch());
        }
        (("trial" | "next", key), Step::Break) => record.trial = Trial::read(key)?,
        (("predict", key), Step::Break) => {
            if let Some(objection) = world.run.as_ref().and_then(|run| run.objections.first()) {
                return Err(format!("finish the design first. {objection}"));
            }
            record.predict(record.trial, Harm::read(key)?)?;
            return Ok(watch());
        }
        (("again", ""), Step::Break) => return Ok(watch()),
        (_, Step::Build) if workbench::owns(command) => {
            let run = &world.run.as_ref().ok_or_else(unknown)?.live;
            let change = workbench::command(run, follow, command)?;
            if change.text != run.text() {
                record.set_design(&change.text);
            }
            return Ok(change.effect);
        }
        _ => return Err(unknown()),
    }
    Ok(play(""))
}
