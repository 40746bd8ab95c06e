//! The form beside the picture. It has tabs for the task, building, testing, examples and
//! challenges, and shows the verdict on the design.
//!
//! Each button has a key such as `page/Test` or `example/chat`, which `command` carries out.

mod challenge;
mod trials;

use crate::examples::EXAMPLES;
use crate::import::{Data, Start};
use crate::model::CHALLENGES;
use crate::picture::shown;
use crate::workbench::{self, Run};
use crate::world::World;
use draw::scene::Subject;
use explainer::form::{
    Button, Command, CommandContext, Control, Effect, Form, Reveal, Room, Select, TextStyle,
};
use explainer::{View, Workbench};
use sim::SECOND;
use trials::Trials;

pub use challenge::passes;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Page {
    Task,
    Build,
    Test,
    Examples,
    Challenges,
}

const PAGES: [(Page, &str); 5] = [
    (Page::Task, "Task"),
    (Page::Build, "Build"),
    (Page::Test, "Test"),
    (Page::Examples, "Examples"),
    (Page::Challenges, "Challenges"),
];

/// The state of the form that is not stored in the link.
#[derive(Default)]
pub struct FormState {
    /// `None` until the reader chooses.
    page: Option<Page>,
    shows_hint: bool,
    /// A copy of the run that is computed ahead to its end, so that the verdict does not change
    /// while the picture plays.
    forecast: Option<Run>,
    /// The last finished forecast. Its verdict stays while the next one is computed.
    finished_forecast: Option<Run>,
    trials: Trials,
}

impl FormState {
    fn page(&self, world: &World) -> Page {
        let has_task = world.challenge().is_some();
        match self.page.filter(|page| has_task || *page != Page::Task) {
            Some(page) => page,
            None if has_task && !world.is_edited => Page::Task,
            None => Page::Build,
        }
    }

    /// The run that the verdict describes: the finished forecast if there is one, else the playing
    /// run.
    fn judged<'a>(&'a self, run: &'a Run) -> &'a Run {
        let is_new = run.problems().is_empty() && run.engine().seconds().is_empty();
        self.finished_forecast
            .as_ref()
            .filter(|finished| is_new || finished.identity() == run.identity())
            .unwrap_or(run)
    }

    /// Advances the forecast by a step. Returns whether there was work to do.
    fn advance_forecast(&mut self, run: &Run) -> bool {
        self.forecast.take_if(|forecast| forecast.identity() != run.identity());
        if !run.can_run() {
            self.finished_forecast = None;
            return false;
        }
        let is_new = self.forecast.is_none();
        let forecast = self.forecast.get_or_insert_with(|| run.clone());
        if !is_new && forecast.engine().now() >= forecast.end() {
            return false;
        }
        forecast.advance((forecast.engine().now() + SECOND / 2).min(forecast.end()));
        if forecast.engine().now() >= forecast.end() {
            self.finished_forecast = Some(forecast.clone());
        }
        true
    }
}

fn examples() -> Vec<Control> {
    let buttons = |is_stage: bool| {
        let examples = EXAMPLES.iter().filter(|example| example.is_stage == is_stage);
        Control::Buttons(
            examples
                .map(|example| Button::new(&format!("example/{}", example.slug), example.title))
                .collect(),
        )
    };
    vec![
        TextStyle::Soft.text("An example replaces your design. Undo brings yours back."),
        buttons(false),
        Control::Heading("The stages of scaling out".into()),
        buttons(true),
    ]
}

fn challenges() -> Vec<Control> {
    let button = |(number, challenge): (u32, &crate::model::Challenge)| {
        Button::new(
            &format!("challenge/{}", challenge.slug),
            &format!("{number}. {}", challenge.title),
        )
    };
    vec![
        TextStyle::Soft.text(
            "Each gives a load, faults, goals and a budget of machines. They go from easy to hard.",
        ),
        Control::Menu((1..).zip(CHALLENGES).map(button).collect()),
    ]
}

/// Restarts the run with these actions.
fn play(actions: &str) -> Effect {
    Effect { select: Select::Nothing, play: Some(actions.into()), ..Effect::default() }
}

/// Whether a status begins by saying that the design meets its goals.
fn is_good(status: &[Control]) -> bool {
    matches!(status.first(), Some(Control::Text(text)) if text.text_style == TextStyle::Good)
}

pub struct DesignForm;

impl Workbench<World> for DesignForm {
    fn label(&self) -> &'static str {
        "Design"
    }

    fn form(&self, world: &World, state: &FormState, follow: Option<Subject>) -> Form {
        let run = &world.run;
        let page = state.page(world);
        let task = world.challenge();
        let pages = PAGES.iter().filter(|(page, _)| task.is_some() || *page != Page::Task);
        let switch = |(tab, label): &(Page, &str)| {
            Button::new(&format!("page/{label}"), label).switch(*tab == page)
        };
        let mut controls = Vec::new();
        if let Some(task) = task {
            controls.push(Control::Title(task.title.into()));
        }
        controls.push(Control::Buttons(pages.map(switch).collect()));

        let judged = state.judged(run);
        let mut status =
            if page == Page::Test { workbench::status(judged) } else { workbench::verdict(judged) };
        if let Some(task) = task {
            challenge::add_verdict(&mut status, judged, task, state.trials.verdict(world));
        } else if page == Page::Build && is_good(&status) {
            status.push(
                TextStyle::Soft.text("Next, find its limit and its weak spots under “Test”."),
            );
        }
        if world.load_percent != 100 {
            status.push(
                TextStyle::Doubtful
                    .text(&format!("The setting “Load” is at {}%.", world.load_percent)),
            );
        }
        // The status changes its length, so buttons that are pressed several times in a row go
        // above it.
        let (above, below) = match (page, task) {
            (Page::Task, Some(task)) => (challenge::task(task, world, state), Vec::new()),
            (Page::Task | Page::Build, _) => {
                let mut overview = workbench::overview(run, follow);
                if task.is_none() {
                    let button = Button::new("nothing", "Start from nothing");
                    overview.push(Control::Buttons(vec![button]));
                }
                (Vec::new(), overview)
            }
            (Page::Test, _) => (Vec::new(), state.trials.controls(world, follow)),
            (Page::Examples, _) => (examples(), Vec::new()),
            (Page::Challenges, _) => {
                status.clear();
                (challenges(), Vec::new())
            }
        };
        controls.extend(above);
        controls.extend(status);
        controls.extend(below);
        Form { room: Room::Beside, controls, board: Some(workbench::board(run, follow)) }
    }

    fn dropped(&self, world: &World, view: &View, key: &str, point: (f32, f32)) -> Option<Command> {
        Some(workbench::dropped(&world.run, view, shown(world, view), key, point.into()))
    }

    fn command(&self, context: CommandContext<World>, command: &Command) -> Result<Effect, String> {
        let CommandContext { world, follow, data, view_cache: state } = context;
        if workbench::owns(command) {
            let change = workbench::command(&world.run, follow, command)?;
            data.write(&change.text);
            // The task and the tests stay in sight while the reader builds.
            state.page = Some(match state.page(world) {
                Page::Examples | Page::Challenges => Page::Build,
                page => page,
            });
            return Ok(change.effect);
        }
        let (verb, object) = command.key.split_once('/').unwrap_or((&command.key, ""));
        if let Some(start) = Start::read(verb, object) {
            *data = Data::at(start?);
            state.page = data.challenge().is_none().then_some(Page::Examples);
            state.shows_hint = false;
            return Ok(play(""));
        }
        match verb {
            "page" => {
                state.page =
                    PAGES.iter().find(|(_, label)| *label == object).map(|(page, _)| *page);
                Ok(Effect { select: Select::Nothing, ..Effect::default() })
            }
            "nothing" => {
                *data = Data::default();
                data.write(workbench::NOTHING);
                state.page = Some(Page::Build);
                Ok(play(""))
            }
            "hint" => {
                state.shows_hint = !state.shows_hint;
                Ok(Effect::default())
            }
            "play" => Ok(Effect { reveal: Reveal::Picture, ..play(object) }),
            _ => state.trials.command(world, follow, verb, object),
        }
    }

    fn work(&self, world: &World, state: &mut FormState) -> bool {
        state.advance_forecast(&world.run) || state.trials.work(world)
    }
}
