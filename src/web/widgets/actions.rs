//! The bar of buttons with which the reader acts on a simulation, such as “Crash a server”.
//!
//! The buttons that a run currently offers ("offers") change while it plays. The bar keeps its
//! height, so that the picture does not move: rows that do not fit are behind “More”.

use super::follow::FollowList;
use super::typing::TextFields;
use crate::state::explore::action_buttons::{ButtonSlot, current_buttons, in_same_places};
use crate::state::explore::demonstration;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::rows::bind_rows;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PageState, use_page};
use draw::scene::Subject;
use explainer::{Gesture, TextAction};
use leptos::prelude::*;
use leptos::{ev, html};
use teaching::snapshots::Screen;

#[component]
pub fn Actions() -> impl IntoView {
    view! {
        <div class="contents">
            <TextFields />
            <div class="actions">
                <span class="what-if">"What if…"</span>
                <ActionRows />
                <AnotherSample />
                <FollowList />
                <StrokeHint />
            </div>
        </div>
    }
}

/// After a press, the buttons keep their places until the pointer has been gone for this long.
const HOLD_MS: u32 = 2_000;

/// The run's action buttons. After a press they are held in their positions, so that they do not
/// slide away under the pointer. They are also held while one has the keyboard's focus.
#[derive(Clone, Copy)]
pub struct HeldOffers {
    pub offers: Memo<Vec<ButtonSlot>>,
    page: PageContext,
    /// `Some` during a hold, with the subject that the reader followed when it began, if any.
    /// Following another subject ends the hold.
    held_for: State<Option<Option<Subject>>>,
    release: Timer,
}

impl HeldOffers {
    pub fn new() -> HeldOffers {
        let page = use_page();
        let held_for = State::new(None);
        let offers = Memo::new(move |shown: Option<&Vec<ButtonSlot>>| {
            let current = page.with(|state| current_buttons(state.run()));
            let is_held = held_for.get() == Some(page.followed());
            match shown {
                Some(shown) if is_held => {
                    in_same_places(shown, current, focused_label().as_deref())
                }
                _ => in_same_places(&[], current, None),
            }
        });
        HeldOffers { offers, page, held_for, release: Timer::new() }
    }

    fn hold(self) {
        self.held_for.set(Some(self.page.followed()));
        self.release.cancel();
    }

    /// Ends the hold after a while, unless a button has the keyboard's focus then.
    pub fn release_soon(self) {
        self.release.start(HOLD_MS, move || {
            if focused_label().is_none() {
                self.held_for.set(None);
            }
        });
    }
}

/// The label of the action's button to which the keyboard has moved the focus.
fn focused_label() -> Option<String> {
    browser::focused_within("[data-act]:focus-visible")?.get_attribute("data-label")
}

#[component]
pub fn OfferButtons(held: HeldOffers, offers: Memo<Vec<ButtonSlot>>) -> impl IntoView {
    let buttons = NodeRef::<html::Div>::new();
    let last_pressed = State::new(String::new());
    // A button that is rebuilt between press and release would lose the click.
    bind_rows(buttons, offers, move |offer| view! { <OfferButton offer last_pressed /> });
    // A pressed button may lose the focus while the pointer still rests on it.
    let release_after_keyboard = move |_| {
        if !browser::exists("[data-act]:hover") {
            held.release_soon();
        }
    };
    let hold_for_keyboard = move || {
        if focused_label().is_some() {
            held.hold();
        }
    };
    view! {
        <div
            class="contents"
            node_ref=buttons
            on:pointerup=move |_| held.hold()
            on:focusin=move |_| hold_for_keyboard()
            on:keydown=move |_| hold_for_keyboard()
            on:focusout=release_after_keyboard
        />
    }
}

/// The action buttons, the fields of actions that take a text, and the “More” button.
#[component]
fn ActionRows() -> impl IntoView {
    let page = use_page();
    let rows = NodeRef::<html::Div>::new();
    let held = HeldOffers::new();
    let offers = held.offers;
    let is_open = State::new(false);
    let overflows = watch_overflow(rows, offers, is_open);
    let text_actions = page.with_untracked(|state| state.run().text_actions());
    let (main, other): (Vec<_>, Vec<_>) = text_actions.iter().partition(|action| action.is_main);
    let form = |action| view! { <TextActionForm action /> };
    // Tabbing to a button in a hidden row scrolls the first row out of sight. So this opens the
    // bar.
    let open_if_scrolled = move |_| {
        if rows.get_untracked().is_some_and(|rows| rows.scroll_top() > 0) {
            is_open.set(true);
        }
    };
    view! {
        <div
            class="offers"
            data-open=move || is_open.get()
            node_ref=rows
            on:keyup=open_if_scrolled
            on:pointerleave=move |_| held.release_soon()
        >
            {main.into_iter().map(form).collect_view()}
            <OfferButtons held offers />
            {other.into_iter().map(form).collect_view()}
        </div>
        <button
            type="button"
            class="more"
            aria-expanded=move || is_open.get().to_string()
            hidden=move || !is_open.get() && !overflows.get()
            prop:textContent=move || if is_open.get() { "Fewer" } else { "More" }
            on:click=move |_| _ = is_open.set(!is_open.get_untracked())
        />
    }
}

/// Whether the closed bar has rows that it has no room for.
fn watch_overflow(
    rows: NodeRef<html::Div>,
    offers: Memo<Vec<ButtonSlot>>,
    is_open: State<bool>,
) -> State<bool> {
    let page = use_page();
    let overflows = State::new(false);
    let is_laid_out = State::new(true);
    effect(move || {
        page.track_theme();
        // Subscribes to the buttons.
        offers.with(|_| ());
        if !is_laid_out.get() {
            // The bar is not on the page yet, so the next event measures it again.
            page.track();
        }
        let Some(rows) = rows.get() else { return };
        // An open bar never overflows. Measuring it would hide “More”, with the focus, when the bar
        // closes.
        if is_open.get() {
            return;
        }
        request_animation_frame(move || {
            is_laid_out.set(rows.client_height() > 0);
            overflows.set(rows.scroll_height() > rows.client_height() + 1);
        });
    });
    overflows
}

#[component]
fn OfferButton(offer: ButtonSlot, last_pressed: State<String>) -> impl IntoView {
    let page = use_page();
    let ButtonSlot { button: offer, is_possible } = offer;
    let label = offer.label.clone();
    let title = offer.key.map_or(label.clone(), |key| format!("{label} ({key})"));
    let action = offer.act.clone();
    let act = move |event: ev::MouseEvent| {
        // The second half of a double click is not meant for a button that has just taken this
        // place.
        let is_single_click = event.detail() <= 1;
        let is_meant = is_single_click || last_pressed.get_untracked() == offer.label;
        if is_possible && is_meant {
            last_pressed.set(offer.label.clone());
            page.update(|state| state.act_named(&offer.act, &offer.label));
        }
    };
    // A button with `disabled` could not keep the focus. `data-label` is safe from translation.
    view! {
        <button
            type="button"
            title=title
            data-act=action
            data-label=label.clone()
            aria-disabled=(!is_possible).then_some("true")
            on:click=act
        >
            {label.clone()}
        </button>
    }
}

/// The field for an action that takes a text argument.
#[component]
pub fn TextActionForm(action: &'static TextAction) -> impl IntoView {
    let page = use_page();
    let TextAction { act, label, hint, .. } = *action;
    let draft = State::new(String::new());
    let submit = move |event: ev::SubmitEvent| {
        event.prevent_default();
        let typed = draft.get_untracked();
        let text = typed.trim();
        page.update(|state| {
            if text.is_empty() {
                state.messages.refuse(label, hint);
            } else if let Err(why) = super::field::check_length(text) {
                state.messages.refuse(label, why);
            } else {
                let call = format!("{act}({})", link::encode(text));
                state.act_named(&call, &format!("{label}: {text}"));
            }
        });
    };
    view! {
        <form
            class="give"
            hidden=move || page.with_input(|state| !demonstration::has_use_for(state, act))
            on:submit=submit
        >
            <input
                class="text"
                aria-label=label
                placeholder=label
                title=hint
                autocomplete="off"
                spellcheck="false"
                on:input=move |event| _ = draft.set(event_target_value(&event))
            />
            <button type="submit" aria-label=label>"→"</button>
        </form>
    }
}

#[component]
pub fn AnotherSample() -> impl IntoView {
    let page = use_page();
    let take = move |_| page.update(PageState::take_another_sample);
    let is_one_sample = |state: &PageState| state.extras().is_some_and(|run| run.is_one_sample());
    view! {
        <div class="contents">
            <Show when=move || page.with_input(is_one_sample)>
                <button type="button" class="another-sample" on:click=take>"Another sample"</button>
            </Show>
        </div>
    }
}

/// Says that the reader can draw or drag in the picture. The style sheet adds how a finger draws
/// lines.
#[component]
pub fn StrokeHint() -> impl IntoView {
    let page = use_page();
    // A hint that no longer applies keeps its room, so that the buttons stay in place.
    let current = page.input_memo(|state| state.run().stroke_hint().to_string());
    let hint = Memo::new(move |last: Option<&String>| {
        let hint = current.get();
        if hint.is_empty() { last.cloned().unwrap_or_default() } else { hint }
    });
    let is_stale = move || current.with(String::is_empty);
    let draws_lines = move || {
        page.with_input(|state| {
            state.run().gesture(&Screen::DESK.view(), (0.0, 0.0)) == Some(Gesture::Line)
        })
    };
    view! {
        <p
            class="stroke-hint soft"
            data-lines=draws_lines
            data-stale=is_stale
            prop:textContent=move || hint.get()
        />
    }
}
