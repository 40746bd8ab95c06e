//! The form for a topic's settings, made from its schema.

mod number;
mod row;

use super::calculator::CalculatorSliders;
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
    /// Stands under the fold.
    #[prop(into)]
    footer: ViewFn,
) -> impl IntoView {
    let page = use_page();
    let (folded, main): (Vec<_>, Vec<_>) = page.with_untracked(|state| {
        (0..state.run().schema().len()).partition(|index| state.run().is_setting_folded(*index))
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
            .filter(|it| run.setting_matters(**it))
            .filter_map(|it| Row::new(run, *it))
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

/// Adds to a fold's name how many of its settings the user has changed.
pub fn fold_title(name: &'static str, indices: Vec<usize>) -> Memo<String> {
    use_page().input_memo(move |state| {
        // The first view is nothing that the reader has changed.
        let first = state.first_settings();
        let run = state.edited_run();
        let is_changed = |&(index, spec): &(usize, &'static SettingSpec)| {
            let value = run.setting_value(index);
            indices.contains(&index) && value != spec.default && !first.contains(&(spec, value))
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

#[component]
pub fn Caveats() -> impl IntoView {
    // We do not warn about values that we have chosen.
    let page = use_page();
    let ours =
        page.with_untracked(
            |state| if state.is_first_view() { state.run().caveats() } else { Vec::new() },
        );
    let caveats = page.input_memo(move |state| {
        caveats_of(state.edited_run())
            .into_iter()
            .filter(|caveat| !ours.contains(caveat))
            .collect::<Vec<_>>()
    });
    view! {
        <div class="caveats" aria-live="polite">
            <Remount on=caveats let:all>
                {all.into_iter().map(|caveat| view! { <p class="caveat">{caveat}</p> }).collect_view()}
            </Remount>
        </div>
    }
}

fn caveats_of(player: &dyn Player) -> Vec<String> {
    let mut all = player.caveats();
    match player.skipped_actions() {
        0 => {}
        1 => all.push("1 earlier action does not fit these settings, and is skipped.".into()),
        count => {
            all.push(format!("{count} earlier actions do not fit these settings, and are skipped."))
        }
    }
    all
}

/// Buttons for the optional parts of the picture.
#[component]
pub fn PartButtons() -> impl IntoView {
    let page = use_page();
    let all = page.with_untracked(|state| state.run().parts());
    if all.is_empty() {
        return None;
    }
    let offered = move || all.iter().filter(|part| part.has_button());
    let is_useful = move |part: &Part| page.with_input(|state| state.run().has_use_for(part.key));
    let button = move |part: &'static Part| {
        view! {
            <button
                type="button"
                aria-pressed=move || page.parts().has_listed(all, part).to_string()
                hidden=move || !is_useful(part)
                on:click=move |_| page.update(|state| state.set_parts(state.parts().toggled(all, part)))
            >
                {part.label}
            </button>
        }
    };
    Some(view! {
        <div class="parts" role="group" aria-label="Show in the picture" hidden=move || !offered().any(is_useful)>
            <p>"Show in the picture"</p>
            <div class="row">{offered().map(button).collect_view()}</div>
        </div>
    })
}
