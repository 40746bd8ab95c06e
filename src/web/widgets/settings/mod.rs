//! The form for a topic's settings, made from its schema: the list of its settings with their
//! kinds and ranges. Settings are identified by their index in that list.

mod number;
mod row;

use super::calculator::CalculatorSliders;
use crate::state::explore::demonstration;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{Side, use_page};
use explainer::{Part, Player, SettingSpec};
use leptos::prelude::*;
use row::{Row, SettingRow};

pub use row::SeedRow;

/// The form of a figure: the main settings, and the others under “More settings”.
#[component]
pub fn Settings(
    /// Is shown below “More settings”.
    #[prop(into)]
    footer: ViewFn,
) -> impl IntoView {
    let page = use_page();
    let (folded, main): (Vec<_>, Vec<_>) = page.with_untracked(|state| {
        let is_folded =
            |index: &usize| state.extras().is_some_and(|run| run.is_setting_folded(*index));
        (0..state.run().schema().len()).partition(is_folded)
    });
    view! {
        <section class="settings" aria-label="Settings">
            <SideChoice />
            <SettingRows indices=main />
            <CalculatorSliders />
            <details class="fold">
                <summary prop:textContent=fold_title("More settings", folded.clone()) />
                <SettingRows indices=folded.clone() />
                <SeedRow />
                <PartButtons />
            </details>
            <Caveats />
            {footer.run()}
        </section>
    }
}

/// A row for each of the settings with these indices that has an effect on the run.
#[component]
pub fn SettingRows(indices: Vec<usize>) -> impl IntoView {
    let rows = use_page().input_memo(move |state| {
        let run = state.edited_run();
        indices
            .iter()
            .filter(|index| run.setting_matters(**index))
            .filter_map(|index| Row::new(run.extras()?, *index))
            .collect::<Vec<_>>()
    });
    let last_input = State::new(None);
    view! {
        <div class="contents">
            <For each=move || rows.get() key=|row| (row.index, row.limit) let:row>
                <SettingRow row last_input />
            </For>
        </div>
    }
}

/// The title of a collapsible group: its name, and how many of its settings the user has changed.
pub fn fold_title(name: &'static str, indices: Vec<usize>) -> Memo<String> {
    use_page().input_memo(move |state| {
        // The values with which the topic first opens do not count as changed.
        let first = demonstration::first_settings(state);
        let has_question = state.latest_question().is_some();
        let run = state.edited_run();
        let is_changed = |&(index, spec): &(usize, &'static SettingSpec)| {
            let value = run.setting_value(index);
            // A question's own value takes the place of the default.
            let has_own_value = has_question && first.iter().any(|(known, _)| *known == spec);
            let is_default = value == spec.default && !has_own_value;
            indices.contains(&index) && !is_default && !first.contains(&(spec, value))
        };
        match run.schema().iter().enumerate().filter(is_changed).count() {
            0 => name.into(),
            count => format!("{name} ({count} changed)"),
        }
    })
}

/// Which of two compared runs the form changes.
#[component]
pub fn SideChoice() -> impl IntoView {
    let page = use_page();
    let button = move |label: &'static str, side| {
        let is_pressed = move || (page.edited_side() == side).to_string();
        let choose = move |_| page.update(|state| state.set_side(side));
        view! { <button type="button" aria-pressed=is_pressed on:click=choose>{label}</button> }
    };
    view! {
        <div class="contents">
            <Show when=move || page.is_comparing()>
                <div class="seg" role="group" aria-label="Settings for">
                    {button("Both runs", Side::First)}
                    {button("Only run 2", Side::Second)}
                </div>
            </Show>
        </div>
    }
}

/// The model's warnings about the current settings.
#[component]
pub fn Caveats() -> impl IntoView {
    let page = use_page();
    let caveats = page.input_memo(move |state| {
        let mut caveats = state.edited_extras().map(caveats_of).unwrap_or_default();
        // The reader has not chosen the settings with which the topic first opens.
        if demonstration::has_first_settings(state) {
            let about_settings = state.run().caveats();
            caveats.retain(|caveat| !about_settings.contains(caveat));
        }
        caveats
    });
    view! {
        <div class="caveats" aria-live="polite">
            <Remount on=caveats let:caveats>
                {caveats.into_iter().map(|caveat| view! {
                    <p class="caveat">{caveat}</p>
                }).collect_view()}
            </Remount>
        </div>
    }
}

fn caveats_of(player: &dyn Player) -> Vec<String> {
    let mut caveats = player.simulator_limits();
    caveats.extend(player.caveats());
    match player.skipped_actions() {
        0 => {}
        1 => caveats.push("1 earlier action does not fit these settings, and is skipped.".into()),
        count => caveats
            .push(format!("{count} earlier actions do not fit these settings, and are skipped.")),
    }
    caveats
}

/// Buttons for the optional parts of the picture.
#[component]
pub fn PartButtons() -> impl IntoView {
    let page = use_page();
    let parts = page.with_untracked(|state| state.run().parts());
    if parts.is_empty() {
        return None;
    }
    let offered = move || parts.iter().filter(|part| part.has_button());
    let is_useful =
        move |part: &Part| page.with_input(|state| demonstration::has_use_for(state, part.key));
    let button = move |part: &'static Part| {
        view! {
            <button
                type="button"
                aria-pressed=move || page.parts().has_listed(parts, part).to_string()
                hidden=move || !is_useful(part)
                on:click=move |_| {
                    page.update(|state| state.set_parts(state.parts().toggled(parts, part)))
                }
            >
                {part.label}
            </button>
        }
    };
    Some(view! {
        <div
            class="parts"
            role="group"
            aria-label="Show in the picture"
            hidden=move || !offered().any(is_useful)
        >
            <p>"Show in the picture"</p>
            <div class="row">{offered().map(button).collect_view()}</div>
        </div>
    })
}
