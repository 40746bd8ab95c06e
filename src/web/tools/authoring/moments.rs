//! The part of a lesson step's form that shows and changes which span of simulated time it plays.
//! The author types the end, or takes the beginning or the whole run from the simulation on screen.

use super::checker::Checker;
use super::commands::{step_on_screen, tell_author};
use super::desk::use_desk;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use explainer::Parts;
use leptos::prelude::*;
use link::Link;
use sim::{Micros, time};
use teaching::lesson::draft::DraftStep;
use teaching::lesson::{StepRun, authoring, properties};

#[component]
pub fn Moments(topic: String, until: Micros) -> impl IntoView {
    let page = use_page();
    let desk = use_desk();
    let is_playable = page.with_untracked(|state| state.run().is_playable());
    let span = Memo::new(move |_| {
        desk.with(|writing| writing.step().as_ref().map(span_in_words)).unwrap_or_default()
    });
    let begin = move |_| {
        page.update(|state| state.pause());
        let now = page.with_untracked(|state| state.runs.now());
        let step_end = desk.with_untracked(|writing| writing.step().map_or(0, |step| step.until));
        if topic != page.topic() {
            tell_author(page, "this step’s run is of another topic");
        } else if now > step_end {
            tell_author(page, "the step ends before this moment; go back on the time line");
        } else {
            desk.edit_step(|step| step.begin_at(now));
        }
    };
    let end = move |_| {
        if let Some(run) = step_on_screen(page) {
            desk.edit_step(|step| step.take_run(run));
        }
    };
    let end_hint = "Replaces the step’s run by the one on the screen, up to this moment";
    view! {
        <div class="moments">
            <p class="soft">
                "Changes to the settings or the picture reach the slide when you press “Use this \
                 run”."
            </p>
            <p class="soft" prop:textContent=move || span.get() />
            {is_playable.then(|| view! { <UntilField until /> })}
            <div class="row">
                {is_playable.then(|| view! {
                    <button type="button" on:click=begin>"Begin at this moment"</button>
                })}
                <button type="button" title=end_hint on:click=end>
                    "Use this run, up to here"
                </button>
            </div>
        </div>
    }
}

/// Moves the step's end, and keeps its run and its beginning.
#[component]
fn UntilField(until: Micros) -> impl IntoView {
    let desk = use_desk();
    let checker = expect_context::<Checker>();
    let refusal = State::new(String::new());
    let version = desk.form_version();
    let changed = move |event| {
        // Chrome also sends this event when it removes the field. By then another step may be
        // selected.
        if desk.form_version() != version {
            return;
        }
        let result = match checker.selected() {
            Some((run, step)) => ending_at(&event_target_value(&event), step, &run),
            None => Err("the step’s run is still being computed; try again".into()),
        };
        match result {
            Ok(changed) => desk.update(|writing| writing.edit_step(None, |step| *step = changed)),
            Err(why) => _ = refusal.set(format!("Not changed: {why}.")),
        }
    };
    view! {
        <div class="until">
            <label class="field">
                <span>"Until: when the step ends"</span>
                <input
                    class="text"
                    autocomplete="off"
                    prop:value=time::with_unit(until)
                    on:input=move |_| _ = refusal.set(String::new())
                    on:change=changed
                />
            </label>
            <p class="warning" role="status" prop:textContent=move || refusal.get() />
        </div>
    }
}

/// The step with the end that the author has typed, and with the checks that fail by then.
fn ending_at(typed_moment: &str, mut step: DraftStep, run: &StepRun) -> Result<DraftStep, String> {
    properties::set(&mut step, "until", typed_moment.trim())?;
    if step.until < step.begins() {
        let beginning = time::with_unit(step.begins());
        return Err(format!("the step begins at {beginning}; write a later moment"));
    }
    if step.until > run.player.end() {
        let end = time::with_unit(run.player.end());
        return Err(format!("the run ends at {end}; write an earlier moment"));
    }

    // A step lists the checks that it breaks, and these depend on where it ends.
    let (at_end, _) = run.player.open_beside(&Link { at: Some(step.until), ..step.link() });
    step.breaks = authoring::step_of_run(&*at_end, Parts::default()).breaks;
    Ok(step)
}

fn span_in_words(step: &DraftStep) -> String {
    // Moments are rounded down to whole milliseconds.
    let at = |moment: Micros| time::with_unit(moment / sim::MS * sim::MS);
    if step.until > step.begins() {
        format!("The step plays from {} to {}.", at(step.begins()), at(step.until))
    } else {
        "The step is a still picture.".into()
    }
}
