//! The part of a lesson step's form in which the author adds controls and a task.
//!
//! A control lets the reader change a setting or trigger an action of the simulation. A task asks
//! the reader to reach a goal with these controls. The `checker` runs the task's solution.

use super::desk::{NewField, use_desk};
use super::fields::{Options, TextField, named_readouts};
use crate::learning::writing::question;
use crate::web::dom::signal::State;
use explainer::{Kind, Readout, SettingSpec};
use leptos::prelude::*;
use std::rc::Rc;
use teaching::lesson::draft::DraftStep;
use teaching::lesson::{Control, StepRun, Task, own};

#[component]
pub fn ControlsForm(run: Rc<StepRun>, step: DraftStep) -> impl IntoView {
    let desk = use_desk();
    let has_room = step.controls.len() < own::MOST_CONTROLS;
    let can_set_task = step.task.is_none() && step.question.is_none() && !step.controls.is_empty();
    let set_task = move |_| {
        desk.edit_step(|step| {
            let words = question::words(step).to_string();
            step.task = Some(Task::default());
            question::set_words(step, words);
        });
        desk.request_focus(NewField::Question);
    };
    let row = |(index, control)| view! { <ControlRow index control /> };
    view! {
        {step.controls.into_iter().enumerate().map(row).collect_view()}
        {has_room.then(|| view! { <AddControl options=possible_controls(&run) /> })}
        {step.task.map(|task| view! { <TaskForm run task /> })}
        <Show when=move || can_set_task>
            <div class="row">
                <button type="button" on:click=set_task>"Set a task"</button>
            </div>
        </Show>
    }
}

/// The settings that matter in this run, and the actions that are possible at its end, as
/// `(target, label)`.
fn possible_controls(run: &StepRun) -> Vec<(String, String)> {
    let player = &run.player;
    let mut controls = Vec::new();
    for (index, spec) in player.schema().iter().enumerate() {
        if player.setting_matters(index) {
            controls.push((target_of_setting(spec), spec.label.to_string()));
        }
    }
    for button in player.action_buttons() {
        controls.push((button.act, button.label));
    }
    controls.push((Control::HANDLES.into(), "Press a thing in the picture".into()));
    controls
}

/// How a control names a setting: by its key, with the range if it is a number on a linear scale.
fn target_of_setting(spec: &SettingSpec) -> String {
    match spec.kind {
        Kind::Number { min, max, log: false, .. } => format!("{}={min}..{max}", spec.key),
        _ => spec.key.to_string(),
    }
}

#[component]
fn AddControl(options: Vec<(String, String)>) -> impl IntoView {
    let desk = use_desk();
    let chosen = State::new(options.first().map(|(target, _)| target.clone()).unwrap_or_default());
    let choose = move |event| _ = chosen.set(event_target_value(&event));
    let controls = options.clone();
    let add = move |_| {
        let chosen = chosen.get_untracked();
        let control = controls.iter().find(|(target, _)| *target == chosen).cloned();
        desk.edit_step(|step| {
            if let Some((target, label)) = control {
                step.controls.push(Control { target, label });
            }
        });
    };
    view! {
        <div class="pair even">
            <select aria-label="A setting or an action for the reader" on:change=choose>
                <Options options chosen=chosen.get_untracked() />
            </select>
            <button type="button" on:click=add>"Add as a control"</button>
        </div>
    }
}

#[component]
fn ControlRow(index: usize, control: Control) -> impl IntoView {
    let desk = use_desk();
    let setter = |name, set: fn(&mut Control, String)| {
        desk.step_setter(name, move |step, text| {
            if let Some(control) = step.controls.get_mut(index) {
                set(control, text);
            }
        })
    };
    let set_target = setter("control", |control, text| control.target = text);
    let set_label = setter("label", |control, text| control.label = text);
    let remove = move |_| {
        desk.edit_step(|step| {
            if index < step.controls.len() {
                step.controls.remove(index);
            }
        })
    };
    view! {
        <div class="control-row">
            <TextField
                label=format!("Control {}", index + 1)
                value=control.target
                on_input=set_target
            />
            <TextField label="Its label" value=control.label on_input=set_label />
            <button
                type="button"
                aria-label=format!("Remove control {}", index + 1)
                on:click=remove
            >
                "✕"
            </button>
        </div>
    }
}

#[component]
fn TaskForm(run: Rc<StepRun>, task: Task) -> impl IntoView {
    let desk = use_desk();
    let setter = |name, set: fn(&mut Task, String)| {
        desk.step_setter(name, move |step, text| {
            if let Some(task) = &mut step.task {
                set(task, text);
            }
        })
    };
    let set_goal = setter("goal", |task, text| task.goal = items(&text));
    let set_hint = setter("hint", |task, text| task.hint = text);
    let set_solution = setter("solution", |task, text| task.solution = items(&text));
    let solution = task.solution.join("; ");
    let remove = move |_| {
        desk.edit_step(|step| {
            step.task = None;
            question::set_words(step, String::new());
        })
    };
    view! {
        <div class="asking tasking">
            <TextField
                label="Goal, such as “refused = 3; good > 5”"
                value=task.goal.join("; ")
                on_input=set_goal
            />
            <p class="soft">{names_for_goal(&run)}</p>
            <TextField label="Hint" value=task.hint on_input=set_hint />
            <TextField
                label="Solution, such as “burst=9; crash(2)”"
                value=solution
                on_input=set_solution
            />
            <button type="button" class="linkish" on:click=remove>"Remove the task"</button>
        </div>
    }
}

/// Tells the author which readouts and checks a goal can name.
fn names_for_goal(run: &StepRun) -> String {
    let with_value = |readout: Readout| format!("{} = {}", readout.key, readout.text);
    let readouts: Vec<_> = named_readouts(run, "").into_iter().map(with_value).collect();
    let readouts = readouts.join("; ");

    let checks: Vec<_> = run.player.checks().iter().map(|check| check.key).collect();
    let about_checks = if checks.is_empty() {
        String::new()
    } else {
        format!(" Its checks, for “holds” or “fails”: {}.", checks.join(", "))
    };
    format!("Before the reader acts, the run has {readouts}.{about_checks}")
}

/// The items of a list that is separated by semicolons.
fn items(list: &str) -> Vec<String> {
    list.split(';').map(str::trim).filter(|item| !item.is_empty()).map(String::from).collect()
}
