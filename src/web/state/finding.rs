//! Finds one of a topic's settings, and moves the focus to its control. A setting is found by its
//! label, its key, or its *real name*, which is what a real product calls it.

use super::{PageContext, PageState, Tab};
use crate::front::setting_names::{asks_for, normalised};
use crate::state::explore::own_simulation;
use crate::web::dom::browser;
use explainer::{RealName, SettingSpec};

#[derive(Clone)]
pub struct FoundSetting {
    index: usize,
    pub spec: &'static SettingSpec,
    /// The real name by which it was found.
    pub real: Option<RealName>,
}

/// The settings whose names contain the query. Exact matches come first.
pub fn find_settings(state: &PageState, query: &str) -> Vec<FoundSetting> {
    let typed = normalised(query);
    if typed.is_empty() {
        return Vec::new();
    }
    let Some(run) = state.extras() else { return Vec::new() };
    let schema = run.schema();
    let names = run.real_names();
    let is_whole = |name: &str| normalised(name) == typed;
    let is_part = |name: &str| normalised(name).contains(&typed) || asks_for(query, name);

    let passes: [&dyn Fn(&str) -> bool; 2] = [&is_whole, &is_part];
    let mut found: Vec<FoundSetting> = Vec::new();
    for matches in passes {
        for (index, spec) in schema.iter().enumerate() {
            let real =
                names.iter().find(|real| real.key == spec.key && matches(real.name)).cloned();
            let is_new = found.iter().all(|earlier| earlier.index != index);
            if is_new && (real.is_some() || matches(spec.label) || matches(spec.key)) {
                found.push(FoundSetting { index, spec, real });
            }
        }
    }
    found
}

/// Opens the setting's fold, and gives its control the focus. If its real name applies only with
/// certain values of other settings (`RealName::needs`), those are set first.
pub fn go_to_setting(page: PageContext, FoundSetting { index, spec, real }: FoundSetting) {
    page.update(|state| state.show_tab(Tab::Settings));
    page.layout.column.set(true);
    page.update(|state| {
        own_simulation::open_with_this_run(state);
        state.set_settings(&real.map(|real| real.needs).unwrap_or_default());
        state.when_ready(move |state| {
            if state.edited_run().setting_matters(index) {
                // The form may have yet to build the row.
                browser::after_ms(0, move || focus_control(spec));
            } else {
                state
                    .messages
                    .refuse(spec.label, "it has no effect with the other settings of this run");
            }
        });
    });
}

pub fn focus_control(spec: &SettingSpec) {
    let control = format!("#knob-{}", spec.key);
    let enclosing_fold = format!("details:has({control})");
    if let Ok(Some(fold)) = leptos::prelude::document().query_selector(&enclosing_fold) {
        let _ = fold.set_attribute("open", "");
    }
    browser::focus(&control);
}

pub fn go_to_setting_named(page: PageContext, name: &str) {
    match page.with_untracked(|state| find_settings(state, name).into_iter().next()) {
        Some(found) => go_to_setting(page, found),
        None => page.update(|state| state.messages.refuse(name, "no setting here has this name")),
    }
}
