//! A challenge's task, and the verdict on the reader's design.

use super::Desk;
use super::trials::play_button;
use crate::model::{
    CHALLENGES, Challenge, Goal, Key, Kind, Outcome, Part, Standing, Unit, Verdict,
};
use crate::workbench::{Run, losses};
use crate::world::World;
use explainer::form::{Button, Control, TextStyle};

/// The status tells of one run. The verdict has the last word, because it may need several.
pub fn add_verdict(
    status: &mut Vec<Control>,
    run: &Run,
    task: &Challenge,
    verdict: Option<Verdict>,
) {
    // A run that is too close to call is settled by the verdict's full run.
    let is_good = matches!(status.first(), Some(Control::Text(words)) if words.text_style == TextStyle::Good)
        || (run.problems().is_empty() && Standing::of(&run.goals()) == Standing::TooClose);
    match verdict {
        Some(verdict) if verdict.passes => {
            let next = CHALLENGES.iter().skip_while(|it| it.slug != task.slug).nth(1);
            let button = |it: &Challenge| {
                Button::new(&format!("challenge/{}", it.slug), "Next challenge").primary()
            };
            status.drain(..usize::from(is_good));
            let worst =
                verdict.runs.iter().map(|run| &run.figures).max_by_key(|it| (it.lost, it.errors));
            let harm = worst
                .and_then(losses)
                .map(|it| format!(" Its worst run still has {it}, which this task allows."));
            let passed = "Passed: the design meets every goal of the task, within the budget.";
            status.insert(0, TextStyle::Good.text(&[passed, &harm.unwrap_or_default()].concat()));
            status.extend(next.map(|next| Control::Buttons(vec![button(next)])));
        }
        Some(verdict) if is_good => {
            let failed = verdict.runs.iter().find(|run| !run.meets_goals());
            let words =
                failed.map_or_else(|| verdict.objections.join(" "), |it| why_missed(task, it));
            let shorter = failed
                .map(|it| it.design.length())
                .filter(|length| *length < run.design().length());
            let when = shorter.map_or(String::new(), |length| {
                format!(
                    "The goals must hold in the first {}, without autoscaling. ",
                    Unit::Time.show(length)
                )
            });
            status.splice(..1, [TextStyle::Bad.text(&format!("Not passed. {when}{words}"))]);
        }
        None if is_good => status[0] = TextStyle::Soft.text(" The verdict is being computed."),
        _ => {}
    }
}

/// Which goal a run misses, after which crash, and why.
fn why_missed(task: &Challenge, run: &Outcome) -> String {
    let crash = run.design.faults.last().filter(|_| task.brief().survives_any_crash);
    let fault = crash
        .map(|fault| format!("It must survive any crash. {} ", fault.describe()))
        .unwrap_or_default();
    let goal =
        run.goals.iter().find(|goal| !goal.is_met).map(|goal| goal.describe()).unwrap_or_default();
    let cause = run.bottleneck.as_ref().filter(|it| it.is_trouble).map_or("", |it| &it.sentence);
    format!("{fault}{goal}. {cause}")
}

pub fn task(task: &Challenge, world: &World, desk: &Desk) -> Vec<Control> {
    let brief = task.brief();
    let verdict = desk.trials.verdict(world);
    let load = |clients: &Part| {
        let rate = Unit::Count.show(clients.get(Key::Rate));
        let writes = Unit::Share.show(clients.get(Key::Writes));
        format!("Load from {}: {rate} requests a second, {writes} of them writes.", clients.name)
    };
    let mut facts: Vec<_> =
        brief.given.iter().filter(|part| part.kind == Kind::Clients).map(load).collect();
    facts.extend(brief.faults.iter().map(|fault| fault.describe()));
    let hits_several = world.run.written().faults.len() > brief.faults.len();
    facts.extend(hits_several.then(|| "That happens to each part of this kind.".into()));
    facts.extend(
        brief
            .survives_any_crash
            .then(|| "The goals must also hold when any one machine crashes.".into()),
    );
    let has_trouble = brief.survives_any_crash || !brief.faults.is_empty();
    facts.extend(has_trouble.then(|| "By the end of the run, requests must succeed again.".into()));

    let row = |goal: &Goal| {
        let unit = goal.metric.unit();
        let result =
            verdict.iter().flat_map(|verdict| &verdict.goals).find(|result| result.goal == *goal);
        let reached = result.map_or(TextStyle::Soft.cell("–"), |result| match result.is_met {
            true => TextStyle::Good.cell(&unit.show(result.value)),
            false if result.value <= goal.most => TextStyle::Bad.cell("no responses"),
            false => TextStyle::Bad.cell(&unit.show(result.value)),
        });
        vec![
            TextStyle::Plain.cell(goal.metric.label()),
            TextStyle::Plain.cell(&unit.show(goal.most)),
            reached,
        ]
    };
    let mut buttons = vec![
        Button::new("page/Build", "Change the design"),
        Button::new("hint", "Hint").switch(desk.shows_hint),
    ];
    let failed = verdict.iter().flat_map(|verdict| &verdict.runs).find(|run| !run.meets_goals());
    buttons.extend(failed.map(|run| play_button(world, run, "Play the run that fails")));
    buttons.extend(
        world.is_edited.then(|| Button::new(&format!("challenge/{}", task.slug), "Start again")),
    );
    let mut controls = vec![
        TextStyle::Plain.text(task.story),
        TextStyle::Plain.text(&facts.join(" ")),
        Control::Table {
            head: [
                "Goal",
                "At most",
                if brief.survives_any_crash { "Your worst run" } else { "Your design" },
            ]
            .map(String::from)
            .to_vec(),
            rows: world.run.written().goals.iter().map(row).collect(),
        },
        Control::Buttons(buttons),
    ];
    controls.extend(desk.shows_hint.then(|| TextStyle::Plain.text(task.hint)));
    controls
}
