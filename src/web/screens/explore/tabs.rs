//! The tabs of Explore's side column. Most topics have only settings, and then no tabs are shown.
//! More tabs appear if the topic has a form or an editable text, or while a teacher writes a slide.

use super::column::Column;
use crate::web::dom::owned::effect;
use crate::web::state::work::with_work_untracked;
use crate::web::state::{PageState, Tab, use_page};
use crate::web::tools::authoring::WritingPanel;
use crate::web::widgets::calculator::CalculatorEditor;
use crate::web::widgets::workbench::Workbench;
use leptos::prelude::*;
use leptos::{ev, html};

/// The store's name for the form of a slide. Once that has a lecture open, its tab stays, also in
/// other topics.
const SLIDE_FORM: &str = "slide-form";

/// The tabs that this topic can have, with their labels. An empty label leaves a tab out.
fn labelled_tabs(state: &PageState) -> Vec<(Tab, &'static str)> {
    // The label of a tab has room for one word only, and a worksheet needs no tab.
    let text = if state.has_worksheet() {
        ""
    } else {
        state.run().text_label().split(' ').next().unwrap_or_default()
    };
    let settings = if state.has_sliders() {
        "Sliders"
    } else if state.has_settings() {
        "Settings"
    } else {
        "Readouts"
    };
    let all = [
        (Tab::Workbench, state.extras().map_or("", |run| run.form_label())),
        (Tab::Settings, settings),
        (Tab::Text, text),
        (Tab::Writing, "Slide"),
    ];
    all.into_iter().filter(|(_, label)| !label.is_empty()).collect()
}

#[component]
pub fn Tabs() -> impl IntoView {
    let tabs = use_page().with_untracked(labelled_tabs);
    view! {
        <div class="side">
            <TabList tabs=tabs.clone() />
            {tabs.into_iter().map(|(tab, label)| view! { <TabPanel tab label /> }).collect_view()}
        </div>
    }
}

#[derive(Clone, Copy)]
struct TabButton {
    tab: Tab,
    label: &'static str,
    node_ref: NodeRef<html::Button>,
}

/// The row of tab buttons. It is hidden unless there is a choice.
#[component]
fn TabList(tabs: Vec<(Tab, &'static str)>) -> impl IntoView {
    let page = use_page();
    effect(move || {
        if page.tab() == Tab::Writing {
            with_work_untracked(|store| store.set_open_in(SLIDE_FORM, store.open_lecture()));
        }
    });
    let has_slide_form =
        || with_work_untracked(|store| store.open_in(SLIDE_FORM).and_then(|id| store.get(id)));
    let is_visible =
        move |tab| tab != Tab::Writing || page.tab() == tab || has_slide_form().is_some();

    let new_button = |(tab, label)| TabButton { tab, label, node_ref: NodeRef::new() };
    let buttons: StoredValue<Vec<_>> = StoredValue::new(tabs.into_iter().map(new_button).collect());
    let visible = move || -> Vec<TabButton> {
        buttons.get_value().into_iter().filter(|button| is_visible(button.tab)).collect()
    };

    let move_by_arrow = move |event: ev::KeyboardEvent| {
        let visible = visible();
        let here = visible
            .iter()
            .position(|button| button.tab == page.with_untracked(|state| state.tab))
            .unwrap_or(0);
        // The tabs wrap around, so one step to the left is all but one step to the right.
        let distance = match &*event.key() {
            "ArrowRight" => 1,
            "ArrowLeft" => visible.len().saturating_sub(1),
            _ => return,
        };
        event.prevent_default();
        if let Some(TabButton { tab, node_ref, .. }) = visible.iter().cycle().nth(here + distance)
            && let Some(button) = node_ref.get_untracked()
        {
            page.update(|state| state.show_tab(*tab));
            let _ = button.focus();
        }
    };
    let button = move |TabButton { tab, label, node_ref }| {
        view! {
            <button
                type="button"
                role="tab"
                data-tab=label
                aria-selected=move || (page.tab() == tab).to_string()
                tabindex=move || if page.tab() == tab { "0" } else { "-1" }
                hidden=move || !is_visible(tab)
                node_ref=node_ref
                on:click=move |_| page.update(|state| state.show_tab(tab))
            >
                {label}
            </button>
        }
    };
    let has_no_choice = move || visible().len() < 2;
    view! {
        <div
            class="tabs"
            role="tablist"
            aria-label="About this run"
            hidden=has_no_choice
            on:keydown=move_by_arrow
        >
            {buttons.get_value().into_iter().map(button).collect_view()}
        </div>
    }
}

/// A panel is hidden and not removed, so it keeps its scroll position and whatever the reader has
/// opened in it. It is focusable, so that the keyboard can scroll it.
#[component]
fn TabPanel(tab: Tab, label: &'static str) -> impl IntoView {
    let page = use_page();
    let content = match tab {
        Tab::Workbench => view! { <Workbench /> }.into_any(),
        Tab::Text => view! { <CalculatorEditor /> }.into_any(),
        Tab::Settings => view! { <Column /> }.into_any(),
        Tab::Writing => view! { <WritingPanel /> }.into_any(),
    };
    view! {
        <div
            class="panel"
            role="tabpanel"
            tabindex="0"
            aria-label=label
            hidden=move || page.tab() != tab
        >
            {content}
        </div>
    }
}
