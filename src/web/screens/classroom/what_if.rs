//! A student's “what if”, tried on the slide: by a click in the picture, or in a panel beside it.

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
use explainer::lesson::{Input, shortfall};
use explainer::{ActionButton, Player, Step};
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// With the step's own controls.
const MOST_SETTINGS: usize = 4;
/// The actions that a click on a thing takes. All topics use these names.
const ON_CLICK: [&str; 2] = ["crash", "restart"];
/// A click takes this action instead while the run waits for it. The run then offers it without a
/// selection, too.
const AWAITED: &str = "promote";
/// How far from a thing a click still hits it, in pixels.
const REACH: f32 = 7.0;

/// The step's own controls, the actions of the selected thing and of the topic, and its main
/// settings.
#[component]
pub fn WhatIfPanel(remote: Remote, step: &'static Step) -> impl IntoView {
    let page = remote.page;
    let own_controls = |words: Words| {
        markup::div("").children(words.run.map(|run| markup::controls::controls(step, run)))
    };
    let held = HeldOffers::new();
    let offers = Memo::new(move |_| {
        let mut all = if page.with(PageState::can_act) { held.offers.get() } else { Vec::new() };
        all.retain(|offer| step.controls.iter().all(|control| control.target != offer.button.act));
        if page.followed().is_none() {
            all.truncate(MOST_WHAT_IF_ACTIONS);
        }
        all
    });
    let indices = page.run().with_untracked(|run| main_settings(run, step)).unwrap_or_default();
    let verdict = move || match page
        .with(|state| state.lesson.attempt.as_ref().and_then(|_| state.meets_goal()))
    {
        Some(true) => "✓ This meets the goal.".into(),
        Some(false) => {
            let why = page.run().with(|run| shortfall::explain(step, run)).flatten();
            why.map_or("Not yet.".into(), |why| format!("Not yet: {why}"))
        }
        None => String::new(),
    };
    // A slider that kept the focus would take the arrow keys, which some remotes send.
    let leave_slider = |_| {
        if let Some(slider) = browser::focused_within("input[type=range]") {
            let _ = slider.unchecked_ref::<HtmlElement>().blur();
        }
    };
    view! {
        <aside class="slide-panel what-if-panel" aria-label="What if" tabindex="-1" on:pointerup=leave_slider>
            {about_run(&[], &own_controls, &|root| controls::bind(root, page, step))}
            <p class="goal" role="status" prop:textContent=verdict />
            <div class="row" on:pointerleave=move |_| held.release_soon()>
                <OfferButtons held offers />
                <FollowList />
            </div>
            <SettingRows indices />
            <button type="button" class="restore" on:click=move |_| remote.restore()>"Restore the slide"</button>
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
    let offered: Vec<_> =
        step.controls.iter().filter_map(|it| setting_of(it.input(run.schema()).ok()?)).collect();
    let is_main = |index: &usize| {
        !run.is_setting_folded(*index) && run.setting_matters(*index) && !offered.contains(index)
    };
    (0..run.schema().len())
        .filter(is_main)
        .take(MOST_SETTINGS.saturating_sub(offered.len()))
        .collect()
}

/// A click on a server selects it, so that the panel offers its actions. Without the panel, the
/// click acts at once.
pub fn act_on_click(remote: Remote, picture: NodeRef<Div>, pane: PaneHandle) {
    let page = remote.page;
    // The picture handles the release first, so this notes how things stood at the press.
    let pressed = StoredValue::new_local(None);
    let press = move |event: ev::PointerEvent| {
        if remote.panel.get_untracked() == Some(Panel::WhatIf) {
            return pressed.set_value(None);
        }
        let pointed =
            place(&event).and_then(|(x, y)| pane.at(x, y, REACH)).filter(|it| it.click.is_none());
        let action = pointed
            .and_then(|it| page.run().with_untracked(|run| action_on_click(run, it.subject?))?);
        pressed.set_value(action.map(|action| (action, page.followed(), page.attempt())));
    };
    let click = move |_| {
        let Some((action, followed, attempt)) = pressed.try_update_value(Option::take).flatten()
        else {
            return;
        };
        // A drag selects nothing, and may have been an action of its own.
        if page.followed() != followed && page.attempt() == attempt {
            page.update(|state| {
                state.follow(followed);
                state.act_named(&action.act, &action.label);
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

fn action_on_click(run: &dyn Player, subject: Subject) -> Option<ActionButton> {
    fn name(button: &ActionButton) -> &str {
        button.act.split('(').next().unwrap_or_default()
    }
    let all = run.action_buttons();
    let is_awaited = |button: &&ActionButton| {
        name(button) == AWAITED
            && all.iter().any(|general| general.subject.is_none() && general.act == button.act)
    };
    let mut own = all.iter().filter(|button| button.subject == Some(subject));
    own.clone()
        .find(is_awaited)
        .or_else(|| own.find(|button| ON_CLICK.contains(&name(button))))
        .cloned()
}
