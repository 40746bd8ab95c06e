//! The form beside the picture. The user describes a site by its *mix* (how often each query and
//! write runs) and its needs, and is recommended a store. The rules of thumb are listed below.
//!
//! Each control has a key such as `times/post` or `need/size/many`, which comes back in `command`.

use crate::choice::{Comparison, Needs, Question, product};
use crate::import::{MOST_TIMES, Mix, Requirements, Task};
use crate::model::Layout;
use crate::rules::{RULES, Rule};
use crate::settings::Action;
use crate::stores::{Activity, Stores};
use draw::scene::Subject;
use explainer::form::{
    Button, Cell, Command, CommandContext, Control, Effect, Form, Input, Reveal, TextStyle,
};
use explainer::settings::Choice;
use explainer::words::number;
use explainer::{LinkAction, Workbench};
use steps::World;

/// Ready mixes, as (label, mix).
const READY: [(&str, &str); 5] = [
    ("Profile pages", "like-5.profile-40"),
    ("Single posts", "publish-2.post-40"),
    ("Reports", "publish-2.total-20"),
    ("A search box", "publish-2.word-30"),
    ("Suggestions", "like-5.friends-30"),
];

/// How many of the tasks are writes. They come first.
const WRITES: usize = 3;

pub struct MixForm;

impl Workbench<steps::World<Stores>> for MixForm {
    fn label(&self) -> &'static str {
        "Choose"
    }

    fn form(&self, world: &World<Stores>, _view_cache: &(), _follow: Option<Subject>) -> Form {
        let stores = world.shown();
        let ready = READY.map(|(label, mix)| {
            Button::new(&format!("ready/{mix}"), label).switch(Mix::read(mix) == Ok(stores.mix))
        });
        let field = |task: Task| {
            Input::field(
                &format!("times/{}", task.word()),
                task.label(),
                &stores.mix.times(task).to_string(),
            )
        };
        let mut controls = vec![
            Control::Heading("Your mix".into()),
            TextStyle::Soft.text(&format!(
                "How often does each write and query run? Choose a ready mix, or type counts up \
                 to {MOST_TIMES}."
            )),
            Control::Buttons(ready.to_vec()),
            Control::Inputs(Task::all().take(WRITES).map(field).collect()),
            Control::Inputs(Task::all().skip(WRITES).map(field).collect()),
            Control::Heading("Your needs".into()),
        ];
        controls.extend(Question::all().flat_map(|question| ask(question, stores.needs)));
        controls.push(Control::Buttons(vec![
            Button::new("choose", "Choose a store").primary(),
            Button::new("run", "Run the mix"),
        ]));

        if let Some(comparison) = stores.finished_comparison() {
            controls.extend(verdict(&comparison));
        }
        if matches!(stores.activity, Activity::Mix { .. }) {
            controls.push(costs(stores));
            controls.push(TextStyle::Soft.text(&format!(
                "Cost = cells + {} × seeks. Change indexes, copies and the price of a seek in the \
                 settings.",
                stores.settings.jump
            )));
        }

        controls.push(Control::Heading("Thirty rules of thumb".into()));
        controls.push(TextStyle::Soft.text(
            "The links open a run in which the rule works, and one in which it is not enough.",
        ));
        let head = ["Rule", "It works", "It fails"].map(String::from).to_vec();
        controls.push(Control::Table { head, rows: RULES.iter().map(row).collect() });
        Form { controls, ..Form::default() }
    }

    fn command(
        &self,
        context: CommandContext<steps::World<Stores>>,
        command: &Command,
    ) -> Result<Effect, String> {
        // The form shows the answers of the run, which an action may have changed.
        context.data.needs = context.world.shown().needs;
        let Requirements { mix, needs } = context.data;

        let key: Vec<&str> = command.key.split('/').collect();
        let (action, reveal) = match key[..] {
            ["ready", ready] => {
                *mix = Mix::read(ready)?;
                (Action::Choose, Reveal::Picture)
            }
            ["times", task] => {
                mix.set(task, &command.value)?;
                (Action::Choose, Reveal::Nothing)
            }
            ["need", question, answer] => {
                needs.set(question, answer)?;
                (Action::Choose, Reveal::Nothing)
            }
            ["run" | "choose"] if mix.tasks().next().is_none() => {
                return Err(crate::import::EMPTY.into());
            }
            ["run"] => (Action::Mix, Reveal::Picture),
            ["choose"] => (Action::Choose, Reveal::Picture),
            _ => return Err("this form has no such command".into()),
        };
        let has_tasks = mix.tasks().next().is_some();
        let play = has_tasks.then(|| format!("0s:{}", action.to_link()));
        Ok(Effect { play, reveal, ..Effect::default() })
    }
}

/// A question, with a button for each answer.
fn ask(question: Question, needs: Needs) -> [Control; 2] {
    let buttons = question.answers().iter().map(|(word, label)| {
        Button::new(&format!("need/{}/{word}", question.word()), label)
            .switch(needs.answer(question).word == *word)
    });
    [TextStyle::Plain.text(question.in_full()), Control::Buttons(buttons.collect())]
}

/// The chosen store, the reason, and a table of why the others drop out.
fn verdict(comparison: &Comparison) -> [Control; 3] {
    let rows = Layout::all().filter_map(|layout| {
        let (_, reason) = comparison.exit(layout)?;
        Some(vec![
            TextStyle::Plain.cell(&format!("{} ({})", layout.label(), product(layout))),
            TextStyle::Plain.cell(&reason.long),
        ])
    });
    [
        TextStyle::Good.text(&comparison.verdict()),
        TextStyle::Plain.text(
            format!(
                "The reason: {}. {}",
                comparison.winning_reason().long,
                comparison.advice().join(" ")
            )
            .trim_end(),
        ),
        Control::Table {
            head: ["Store", "Why it drops out"].map(String::from).to_vec(),
            rows: rows.collect(),
        },
    ]
}

/// The table of what the mix has cost in each store.
fn costs(stores: &Stores) -> Control {
    let row = |layout: Layout| {
        let cost = stores.cost(layout, 1.0);
        let name = if stores.wrong.contains(&layout) {
            TextStyle::Bad.cell(&format!("{}: wrong answers", layout.label()))
        } else {
            TextStyle::Plain.cell(layout.label())
        };
        let mut cells = vec![name];
        for figure in [cost.cells, cost.jumps, cost.total(stores.settings.jump)] {
            cells.push(TextStyle::Plain.cell(&number(figure as usize)));
        }
        cells
    };
    let head = ["Layout", "Cells", "Seeks", "Cost"].map(String::from).to_vec();
    Control::Table { head, rows: Layout::EVERY.map(row).to_vec() }
}

/// A rule of thumb, with links to the lesson steps in which it works and fails.
fn row(rule: &Rule) -> Vec<Cell> {
    let cell = |run: Option<(&str, &str)>| match run {
        Some((text, step)) => {
            Cell::Links(vec![(text.into(), format!("#/{}", step.replace(' ', "?lesson=")))])
        }
        None => TextStyle::Soft.cell("No topic shows this."),
    };
    vec![TextStyle::Plain.cell(rule.says), cell(rule.works), cell(rule.fails)]
}
