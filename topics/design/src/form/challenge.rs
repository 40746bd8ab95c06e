//! The part of the form that belongs to a challenge: its task, and the verdict on the reader's
//! design.

use super::FormState;
use super::trials::play_button;
use crate::model::{
    Brief, CHALLENGES, Challenge, Goal, Key, Kind, Outcome, Standing, Unit, Verdict,
};
use crate::workbench::{Run, losses};
use crate::world::World;
use explainer::form::{Button, Cell, Control, Form, TextStyle};

const PASSED: &str = "Passed: the design meets every goal of the task, within the budget.";

/// Whether the form has the verdict that its design passes the challenge.
pub fn passes(form: &Form) -> bool {
    let is_verdict = |control: &Control| matches!(control, Control::Text(words) if words.text.starts_with(PASSED));
    form.controls.iter().any(is_verdict)
}

/// Amends `status`, which describes only the run that is playing, with the verdict on all the runs
/// that the challenge needs. `verdict` is `None` while it is being computed.
pub fn add_verdict(
    status: &mut Vec<Control>,
    run: &Run,
    task: &Challenge,
    verdict: Option<Verdict>,
) {
    // A run that is too close to call is settled by the verdict's full run.
    let looks_good = super::is_good(status)
        || (run.problems().is_empty() && Standing::of(&run.goals()) == Standing::TooClose);
    match verdict {
        Some(verdict) if verdict.passes => {
            if looks_good {
                status.remove(0);
            }
            status.insert(0, passed(&verdict));
            if let Some(next) = CHALLENGES.iter().skip_while(|other| other.slug != task.slug).nth(1)
            {
                let button = Button::new(&format!("challenge/{}", next.slug), "Next challenge");
                status.push(Control::Buttons(vec![button.primary()]));
            }
        }
        Some(verdict) if looks_good => status[0] = not_passed(run, task, &verdict),
        None if looks_good => status[0] = TextStyle::Soft.text(" The verdict is being computed."),
        _ => {}
    }
}

fn passed(verdict: &Verdict) -> Control {
    let mut text = PASSED.to_string();
    let figures = verdict.runs.iter().map(|run| &run.figures);
    let worst = figures.max_by_key(|figures| (figures.lost, figures.errors));
    if let Some(harm) = worst.and_then(losses) {
        text += &format!(" Its worst run still has {harm}, which this task allows.");
    }
    TextStyle::Good.text(&text)
}

/// Explains why a design fails although the run that is playing looks good.
fn not_passed(run: &Run, task: &Challenge, verdict: &Verdict) -> Control {
    let mut text = "Not passed. ".to_string();
    match verdict.runs.iter().find(|run| !run.meets_goals()) {
        Some(failed) => {
            if failed.design.length() < run.design().length() {
                let length = Unit::Time.show(failed.design.length());
                text +=
                    &format!("The goals must hold in the first {length}, without autoscaling. ");
            }
            text += &why_missed(task, failed);
        }
        None => text += &verdict.objections.join(" "),
    }
    TextStyle::Bad.text(&text)
}

/// Which goal a run misses, after which crash, and why.
fn why_missed(task: &Challenge, run: &Outcome) -> String {
    let crash = if task.brief().survives_any_crash { run.design.faults.last() } else { None };
    let fault = crash
        .map(|fault| format!("It must survive any crash. {} ", fault.describe()))
        .unwrap_or_default();
    let goal =
        run.goals.iter().find(|goal| !goal.is_met).map(|goal| goal.describe()).unwrap_or_default();
    let cause = run
        .bottleneck
        .as_ref()
        .filter(|bottleneck| bottleneck.is_trouble)
        .map_or("", |bottleneck| &bottleneck.sentence);
    format!("{fault}{goal}. {cause}")
}

/// The page “Task”: the story, the load and faults, and a table of goals and results.
pub fn task(task: &Challenge, world: &World, state: &FormState) -> Vec<Control> {
    let brief = task.brief();
    let verdict = state.trials.verdict(world);

    let result_head = if brief.survives_any_crash { "Your worst run" } else { "Your design" };
    let goals = Control::Table {
        head: ["Goal", "At most", result_head].map(String::from).to_vec(),
        rows: world
            .run
            .written()
            .goals
            .iter()
            .map(|goal| goal_row(goal, verdict.as_ref()))
            .collect(),
    };

    let mut buttons = vec![
        Button::new("page/Build", "Change the design"),
        Button::new("hint", "Hint").switch(state.shows_hint),
    ];
    let mut runs = verdict.iter().flat_map(|verdict| &verdict.runs);
    if let Some(failed) = runs.find(|run| !run.meets_goals()) {
        buttons.push(play_button(world, failed, "Play the run that fails"));
    }
    if world.is_edited {
        buttons.push(Button::new(&format!("challenge/{}", task.slug), "Start again"));
    }

    let mut controls = vec![
        TextStyle::Plain.text(task.story),
        TextStyle::Plain.text(&conditions(&brief, world)),
        goals,
        Control::Buttons(buttons),
    ];
    if state.shows_hint {
        controls.push(TextStyle::Plain.text(task.hint));
    }
    controls
}

/// The load and the faults of a challenge, in sentences.
fn conditions(brief: &Brief, world: &World) -> String {
    let mut sentences = Vec::new();
    for clients in brief.given.iter().filter(|part| part.kind == Kind::Clients) {
        let name = &clients.name;
        let rate = Unit::Count.show(clients.get(Key::Rate));
        let writes = Unit::Share.show(clients.get(Key::Writes));
        sentences
            .push(format!("Load from {name}: {rate} requests a second, {writes} of them writes."));
    }
    sentences.extend(brief.faults.iter().map(|fault| fault.describe()));

    let hits_several = world.run.written().faults.len() > brief.faults.len();
    if hits_several {
        sentences.push("That happens to each part of this kind.".into());
    }
    if brief.survives_any_crash {
        sentences.push("The goals must also hold when any one machine crashes.".into());
    }
    if brief.survives_any_crash || !brief.faults.is_empty() {
        sentences.push("By the end of the run, requests must succeed again.".into());
    }
    sentences.join(" ")
}

fn goal_row(goal: &Goal, verdict: Option<&Verdict>) -> Vec<Cell> {
    let unit = goal.metric.unit();
    let result =
        verdict.and_then(|verdict| verdict.goals.iter().find(|result| result.goal == *goal));
    let reached = match result {
        None => TextStyle::Soft.cell("–"),
        Some(result) if result.is_met => TextStyle::Good.cell(&result.reached()),
        Some(result) => TextStyle::Bad.cell(&result.reached()),
    };
    vec![
        TextStyle::Plain.cell(goal.metric.label()),
        TextStyle::Plain.cell(&unit.show(goal.most)),
        reached,
    ]
}
