//! Lets the teacher answer a student's “what if…?” by changing the simulation on the current slide.
//!
//! A panel beside the picture offers actions and settings. Without the panel, a click on a server
//! in the picture crashes or restarts it. A *subject* is such a clickable element of the picture.

use super::remote::{Panel, Remote};
use crate::markup::{self, Words};
use crate::state::slideshow::MOST_WHAT_IF_ACTIONS;
use crate::web::dom::browser;
use crate::web::dom::owned::{effect, listen};
use crate::web::paint::canvas::place;
use crate::web::state::{PageState, PaneHandle};
use crate::web::widgets::actions::{HeldOffers, OfferButtons};
use crate::web::widgets::controls;
use crate::web::widgets::follow::FollowList;
use crate::web::widgets::settings::SettingRows;
use crate::web::widgets::words::about_run;
use draw::scene::Subject;
use explainer::{ActionButton, PlainPlayer, Player};
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use teaching::Step;
use teaching::lesson::{Attempt, Input};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// The most settings that the panel shows, including those among the step's own controls.
const MOST_SETTINGS: usize = 4;
/// The actions that a click on a subject performs. All topics use these names.
const ON_CLICK: [&str; 2] = ["crash", "restart"];
/// A click performs this action instead while the run is waiting for it. The sign of that is that
/// the run also offers the action without a selected subject.
const AWAITED: &str = "promote";
/// How far from a subject a click still hits it, in pixels.
const REACH: f32 = 7.0;

/// The step's own controls, the actions of the selected subject and of the topic, and its main
/// settings.
#[component]
pub fn WhatIfPanel(remote: Remote, step: &'static Step) -> impl IntoView {
    let page = remote.page;
    let own_controls = |words: Words| {
        markup::div("").children(words.run.map(|run| markup::controls::controls(step, run)))
    };
    // The buttons for actions, without those that the step already has a control for.
    let held = HeldOffers::new();
    let offers = Memo::new(move |_| {
        let mut offers = if page.with(PageState::can_act) { held.offers.get() } else { Vec::new() };
        offers
            .retain(|offer| step.controls.iter().all(|control| control.target != offer.button.act));
        if page.followed().is_none() {
            offers.truncate(MOST_WHAT_IF_ACTIONS);
        }
        offers
    });
    let indices = page.extras().with_untracked(|run| main_settings(run, step)).unwrap_or_default();

    let verdict = controls::verdict_text(page, "✓ This meets the goal.");
    // A slider that kept the focus would take the arrow keys, which some clickers send.
    let leave_slider = |_| {
        if let Some(slider) = browser::focused_within("input[type=range]") {
            let _ = slider.unchecked_ref::<HtmlElement>().blur();
        }
    };
    view! {
        <aside
            class="slide-panel what-if-panel"
            aria-label="What if"
            tabindex="-1"
            on:pointerup=leave_slider
        >
            {about_run(&[], &own_controls, &|root| controls::bind(root, page, step))}
            <p class="goal" role="status" prop:textContent=verdict />
            <div class="row" on:pointerleave=move |_| held.release_soon()>
                <OfferButtons held offers />
                <FollowList />
            </div>
            <SettingRows indices />
            <button type="button" class="restore" on:click=move |_| remote.restore()>
                "Restore the slide"
            </button>
        </aside>
    }
}

/// The indices of the settings that Explore shows first, without those that the step has a control
/// for.
fn main_settings(run: &dyn Player, step: &Step) -> Vec<usize> {
    let setting_of = |input| match input {
        Input::Slider { index, .. } | Input::Choice { index, .. } | Input::Toggle { index, .. } => {
            Some(index)
        }
        _ => None,
    };
    let offered: Vec<_> = step
        .controls
        .iter()
        .filter_map(|control| setting_of(control.input(run.schema()).ok()?))
        .collect();
    let is_main = |index: &usize| {
        !run.is_setting_folded(*index) && run.setting_matters(*index) && !offered.contains(index)
    };
    (0..run.schema().len())
        .filter(is_main)
        .take(MOST_SETTINGS.saturating_sub(offered.len()))
        .collect()
}

/// The action that a click will perform, and the page's state when the pointer went down. The
/// picture handles the release first, and changes that state.
struct Press {
    action: ActionButton,
    followed: Option<Subject>,
    attempt: Option<Attempt>,
}

/// Makes a click on a subject act at once while the panel is closed. With the panel open, the click
/// only selects the subject, and the panel offers its actions.
pub fn act_on_click(remote: Remote, picture: NodeRef<Div>, pane: PaneHandle) {
    let page = remote.page;
    let action_at = move |event: &ev::PointerEvent| {
        let (x, y) = place(event)?;
        // An element that has a click action of its own keeps it.
        let subject = pane.at(x, y, REACH).filter(|hit| hit.click.is_none())?.subject?;
        page.run().with_untracked(|run| action_on_click(run, subject))?
    };

    let pressed = StoredValue::new_local(None);
    let press = move |event: ev::PointerEvent| {
        let is_panel_open = remote.panel.get_untracked() == Some(Panel::WhatIf);
        let action = if is_panel_open { None } else { action_at(&event) };
        pressed.set_value(action.map(|action| Press {
            action,
            followed: page.followed(),
            attempt: page.attempt(),
        }));
    };

    let click = move |_| {
        let Some(before) = pressed.try_update_value(Option::take).flatten() else { return };
        // A plain click changes the selection, but not the run. A drag selects nothing, and may
        // have been an action of its own.
        let was_plain_click =
            page.followed() != before.followed && page.attempt() == before.attempt;
        if was_plain_click {
            page.update(|state| {
                state.follow(before.followed);
                state.act_named(&before.action.act, &before.action.label);
            });
        }
    };

    effect(move || {
        if let Some(picture) = picture.get() {
            listen(&picture, ev::pointerdown, press);
            listen(&picture, ev::click, click);
        }
    });
}

fn action_on_click(run: &dyn PlainPlayer, subject: Subject) -> Option<ActionButton> {
    /// `crash` for the action `crash(2)`.
    fn name(button: &ActionButton) -> &str {
        button.act.split('(').next().unwrap_or_default()
    }

    let buttons = run.action_buttons();
    let of_subject = || buttons.iter().filter(|button| button.subject == Some(subject));
    let is_offered_without_subject = |button: &ActionButton| {
        buttons.iter().any(|general| general.subject.is_none() && general.act == button.act)
    };
    let awaited =
        of_subject().find(|button| name(button) == AWAITED && is_offered_without_subject(button));
    awaited.or_else(|| of_subject().find(|button| ON_CLICK.contains(&name(button)))).cloned()
}
