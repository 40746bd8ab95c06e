//! The form: how the design does, and below that one of a few pages.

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

/// What the form keeps outside the link.
#[derive(Default)]
pub struct Desk {
    /// `None` until the reader chooses.
    page: Option<Page>,
    shows_hint: bool,
    /// A copy of the run on its way to the end, so that the verdict stands still while the picture
    /// plays.
    forecast: Option<Run>,
    /// The last finished forecast. Its verdict stays for the moment that the next one takes.
    foreseen: Option<Run>,
    trials: Trials,
}

impl Desk {
    fn page(&self, world: &World) -> Page {
        let has_task = world.challenge().is_some();
        match self.page.filter(|page| has_task || *page != Page::Task) {
            Some(page) => page,
            None if has_task && !world.is_edited => Page::Task,
            None => Page::Build,
        }
    }

    /// The run of which the verdict tells.
    fn judged<'a>(&'a self, run: &'a Run) -> &'a Run {
        let is_new = run.problems().is_empty() && run.engine().seconds().is_empty();
        self.foreseen.as_ref().filter(|it| is_new || it.identity() == run.identity()).unwrap_or(run)
    }

    /// Returns whether there was work to do.
    fn foresee(&mut self, run: &Run) -> bool {
        self.forecast.take_if(|forecast| forecast.identity() != run.identity());
        if !run.can_run() {
            self.foreseen = None;
            return false;
        }
        let is_new = self.forecast.is_none();
        let forecast = self.forecast.get_or_insert_with(|| run.clone());
        if !is_new && forecast.engine().now() >= forecast.end() {
            return false;
        }
        forecast.advance((forecast.engine().now() + SECOND / 2).min(forecast.end()));
        if forecast.engine().now() >= forecast.end() {
            self.foreseen = Some(forecast.clone());
        }
        true
    }
}

fn examples() -> Vec<Control> {
    let buttons = |is_stage: bool| {
        let examples = EXAMPLES.iter().filter(|example| example.is_stage == is_stage);
        Control::Buttons(
            examples.map(|it| Button::new(&format!("example/{}", it.slug), it.title)).collect(),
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
    let button = |(number, it): (u32, &crate::model::Challenge)| {
        Button::new(&format!("challenge/{}", it.slug), &format!("{number}. {}", it.title))
    };
    vec![
        TextStyle::Soft.text(
            "Each gives a load, faults, goals and a budget of machines. They go from easy to hard.",
        ),
        Control::Menu((1..).zip(CHALLENGES).map(button).collect()),
    ]
}

fn play(actions: &str) -> Effect {
    Effect { select: Select::Nothing, play: Some(actions.into()), ..Effect::default() }
}

pub struct DesignForm;

impl Workbench<World> for DesignForm {
    fn label(&self) -> &'static str {
        "Design"
    }

    fn form(&self, world: &World, desk: &Desk, follow: Option<Subject>) -> Form {
        let run = &world.run;
        let page = desk.page(world);
        let task = world.challenge();
        let pages = PAGES.iter().filter(|(page, _)| task.is_some() || *page != Page::Task);
        let switch = |(it, label): &(Page, &str)| {
            Button::new(&format!("page/{label}"), label).switch(*it == page)
        };
        let mut controls: Vec<_> =
            task.map(|task| Control::Title(task.title.into())).into_iter().collect();
        controls.push(Control::Buttons(pages.map(switch).collect()));

        let judged = desk.judged(run);
        let mut status =
            if page == Page::Test { workbench::status(judged) } else { workbench::verdict(judged) };
        if let Some(task) = task {
            challenge::add_verdict(&mut status, judged, task, desk.trials.verdict(world));
        } else if page == Page::Build
            && matches!(status.first(), Some(Control::Text(it)) if it.text_style == TextStyle::Good)
        {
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
        // The status changes its length, so the buttons that are pressed in a row stand above it.
        let (above, below) =
            match (page, task) {
                (Page::Task, Some(task)) => (challenge::task(task, world, desk), Vec::new()),
                (Page::Task | Page::Build, _) => {
                    let mut overview = workbench::overview(run, follow);
                    overview.extend(task.is_none().then(|| {
                        Control::Buttons(vec![Button::new("nothing", "Start from nothing")])
                    }));
                    (Vec::new(), overview)
                }
                (Page::Test, _) => (Vec::new(), desk.trials.controls(world, follow)),
                (Page::Examples, _) => (examples(), Vec::new()),
                (Page::Challenges, _) => {
                    status.clear();
                    (challenges(), Vec::new())
                }
            };
        controls.extend([above, status, below].concat());
        Form { room: Room::Beside, controls, board: Some(workbench::board(run, follow)) }
    }

    fn dropped(&self, world: &World, view: &View, key: &str, point: (f32, f32)) -> Option<Command> {
        Some(workbench::dropped(&world.run, view, shown(world, view), key, point.into()))
    }

    fn command(&self, context: CommandContext<World>, command: &Command) -> Result<Effect, String> {
        let CommandContext { world, follow, data, view_cache: desk } = context;
        if workbench::owns(command) {
            let change = workbench::command(&world.run, follow, command)?;
            data.write(&change.text);
            // The task and the tests stay in sight while the reader builds.
            desk.page = Some(match desk.page(world) {
                Page::Examples | Page::Challenges => Page::Build,
                page => page,
            });
            return Ok(change.effect);
        }
        let (verb, object) = command.key.split_once('/').unwrap_or((&command.key, ""));
        if let Some(start) = Start::read(verb, object) {
            *data = Data::at(start?);
            desk.page = data.challenge().is_none().then_some(Page::Examples);
            desk.shows_hint = false;
            return Ok(play(""));
        }
        match verb {
            "page" => {
                desk.page = PAGES.iter().find(|(_, label)| *label == object).map(|(page, _)| *page);
                Ok(Effect { select: Select::Nothing, ..Effect::default() })
            }
            "nothing" => {
                *data = Data::default();
                data.write(workbench::NOTHING);
                desk.page = Some(Page::Build);
                Ok(play(""))
            }
            "hint" => {
                desk.shows_hint = !desk.shows_hint;
                Ok(Effect::default())
            }
            "play" => Ok(Effect { reveal: Reveal::Picture, ..play(object) }),
            _ => desk.trials.command(world, follow, verb, object),
        }
    }

    fn work(&self, world: &World, desk: &mut Desk) -> bool {
        desk.foresee(&world.run) || desk.trials.work(world)
    }
}
