//! The form that leads through an interview. It has a title, a tab for each step, a clock, and the
//! page of the current step.

mod commands;
mod decisions;
mod report;
mod steps;
mod trials;

use crate::model::facts::Facts;
use crate::model::record::Step;
use crate::picture::running;
use crate::world::World;
use designer::model::Standing;
use designer::workbench;
use draw::scene::Subject;
use explainer::form::{Button, Command, CommandContext, Control, Effect, Form, Room, TextStyle};
use explainer::{View, Workbench};

pub struct InterviewForm;

impl Workbench<World> for InterviewForm {
    fn label(&self) -> &'static str {
        "Interview"
    }

    fn form(&self, world: &World, _view_cache: &(), follow: Option<Subject>) -> Form {
        let Some(facts) = &world.facts else {
            return Form {
                room: Room::Leading,
                controls: steps::choose(&world.record),
                board: None,
            };
        };
        let step = world.record.step;
        let mut controls = head(world, facts);
        controls.extend(page(world, facts, follow));
        let board = match &world.run {
            Some(run) if step == Step::Build => Some(workbench::board(&run.live, follow)),
            _ => None,
        };
        Form {
            room: if world.run.is_some() { Room::Beside } else { Room::Leading },
            controls,
            board,
        }
    }

    fn dropped(&self, world: &World, view: &View, key: &str, point: (f32, f32)) -> Option<Command> {
        Some(workbench::dropped(
            &world.run.as_ref()?.live,
            view,
            running::shown(&world.record),
            key,
            point.into(),
        ))
    }

    fn command(&self, context: CommandContext<World>, command: &Command) -> Result<Effect, String> {
        commands::carry_out(context, command)
    }
}

/// The controls of the current step.
fn page(world: &World, facts: &Facts, follow: Option<Subject>) -> Vec<Control> {
    let record = &world.record;
    if record.step == Step::Decide {
        return decisions::decide(record, facts, world.run.as_ref());
    }
    if let Some(run) = &world.run {
        // Only the step “Build” computes its run to the end in advance.
        return match &world.ended {
            Some(ended) => trials::build(record, facts, run, ended, follow),
            None => trials::predict(record, facts, run),
        };
    }
    if let Some(report) = &world.report {
        return report::controls(record, facts, report);
    }
    if record.step == Step::Ask { steps::ask(record, facts) } else { steps::estimate(world, facts) }
}

/// The title, the tabs and the clock.
fn head(world: &World, facts: &Facts) -> Vec<Control> {
    let present = world.record.step;
    let steps =
        Step::all(facts.rules).map(|step| go_to(step, step.title()).switch(step == present));
    let page =
        if present == Step::Decide { world.record.decision_kind.title() } else { present.title() };
    let mut controls = vec![
        Control::Title(format!("{}: {page}", facts.problem.profile().title)),
        Control::Buttons(steps.collect()),
    ];
    controls.extend(world.record.ends_s().map(|ends_s| Control::Clock { ends_s }));
    controls
}

fn go_to(step: Step, label: &str) -> Button {
    Button::new(&format!("step/{}", step.key()), label)
}

/// The button for the usual next step. Its key differs from that of the same step in the form's
/// head.
fn go_on(step: Step, label: &str) -> Button {
    Button::new(&format!("on/{}", step.key()), label).primary()
}

fn start_anew() -> [Button; 2] {
    [
        Button::new("another", "Same problem, other answers"),
        Button::new("leave", "Choose another problem"),
    ]
}

fn table(head: &[&str], rows: Vec<Vec<explainer::form::Cell>>) -> Control {
    Control::Table { head: head.iter().map(|title| title.to_string()).collect(), rows }
}

/// The style and the text for a measured result, depending on whether it meets its goal.
fn marked(standing: Standing, measured: &str) -> (TextStyle, String) {
    match standing {
        Standing::Meets => (TextStyle::Good, measured.into()),
        Standing::TooClose => (TextStyle::Doubtful, format!("{measured}, too close to call")),
        Standing::Misses => (TextStyle::Bad, measured.into()),
    }
}
