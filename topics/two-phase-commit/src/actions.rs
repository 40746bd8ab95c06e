//! What the reader can do besides the faults of the cluster kit.

use crate::model::{COORDINATOR, Input, Outcome, Point, Variant};
use crate::settings::{Action, Setting, Settings};
use crate::{World, record, server};
use explainer::settings::Choice;
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone};
use sim::{Micros, SECOND};

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[cluster::CUT_OFF];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let again_at = |point: Point| Action::Again(point.word().into());
        let mut buttons =
            vec![ActionButton::new("Run without a crash", again_at(Point::Never), 'a')];
        if self.settings.variant != Variant::OnePhase {
            buttons.push(ActionButton::new("Crash A after the votes", again_at(Point::Voted), 'v'));
        }

        buttons.push(match self.settings.variant {
            Variant::Percolator => {
                ActionButton::new("Crash A after the primary", again_at(Point::Decided), 't')
            }
            _ => ActionButton::new("Crash A and B together", again_at(Point::Together), 't'),
        });

        // Each crash point also has a button on the node that would crash.
        for (point, _, label) in self.settings.points().filter(|(point, ..)| *point != Point::Never)
        {
            let id = if point.is_of_participant() {
                self.settings.setup().participants
            } else {
                COORDINATOR
            };
            let label = format!("Crash {}", label.replace("Last participant", &self.name(id)));
            buttons.push(ActionButton {
                label,
                act: again_at(point),
                subject: Some(cluster::node(id)),
                key: None,
            });
        }

        // In these labels, `@` is replaced by the node's name.
        for id in record::blocked_participants(self) {
            let number = u32::from(id) + 1;
            buttons.push(self.node_button(
                id,
                "Commit on @ by hand",
                Action::CommitPrepared(number),
                'y',
            ));
            buttons.push(self.node_button(
                id,
                "Roll back on @ by hand",
                Action::RollbackPrepared(number),
                'u',
            ));
        }
        buttons.extend(self.fault_buttons());
        buttons
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!((action, setting), (Action::Again(_), Setting::Crash))
    }

    fn present_values(&self) -> Vec<Assignment> {
        self.record.crash.map(|point| Setting::Crash.to(point)).into_iter().collect()
    }

    fn latest(_settings: &Settings) -> Micros {
        60 * SECOND
    }
}

pub(crate) fn perform(world: &mut World, action: &Action) -> Result<(), String> {
    match action {
        Action::Again(word) => again(world, word),
        Action::CommitPrepared(number) => resolve(world, *number, Outcome::Commit),
        Action::RollbackPrepared(number) => resolve(world, *number, Outcome::Abort),
        _ => Ok(()),
    }
}

/// Begins a new transaction, with a crash at the point that a link calls `word`.
fn again(world: &mut World, word: &str) -> Result<(), String> {
    let Some((point, ..)) = world.settings.points().find(|(_, known, _)| *known == word) else {
        let words: Vec<_> = world.settings.points().map(|(_, word, _)| word).collect();
        return Err(format!(
            "this protocol has no such crash point; choose one of {}",
            words.join(", ")
        ));
    };
    record::begin(world, point);
    Ok(())
}

/// An operator ends a prepared transaction by hand.
fn resolve(world: &mut World, number: u32, outcome: Outcome) -> Result<(), String> {
    let id = world.running_id(number)?;
    if !record::blocked_participants(world).contains(&id) {
        return Err(format!(
            "{} has no prepared transaction; choose a database that is in doubt",
            world.name(id)
        ));
    }

    let verb = if outcome == Outcome::Commit { "commits" } else { "rolls back" };
    let head = format!("An operator {verb} the transaction on {}.", world.name(id));
    world.log_event(
        Tone::Warn,
        Some(id),
        &head,
        "The database does not check what the coordinator has decided.",
    );
    world.record.note_incident(id, record::Incident::EndedByOperator);
    world.run(id, |context| server::handle(context, Input::Resolve(outcome)));
    Ok(())
}
