//! Shows the bar of `markup::top_bar`, and makes its menus work.

use super::search::SearchField;
use crate::learning::writing;
use crate::markup::top_bar::{Slots, Topic, more_menu, search_menu, to_my_work, to_practice};
use crate::markup::{address, handle};
use crate::web::dom::bind::{Bound, body, target_of};
use crate::web::dom::markup::markup;
use crate::web::dom::observers::Target;
use crate::web::dom::owned::{Timer, keep, listen};
use crate::web::dom::signal::State;
use crate::web::dom::site;
use crate::web::loading::topics::{CARDS, Card};
use gloo_events::{EventListener, EventListenerOptions};
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

/// A topic as the bar's menus list it.
pub fn listed(card: &Card) -> Topic {
    Topic { slug: card.slug, title: card.label().title, category: card.label().category }
}

pub fn all_topics() -> Vec<Topic> {
    CARDS.iter().map(listed).collect()
}

/// The bar of a screen that is about no single topic. Its children are its commands.
#[component]
pub fn TopBar(
    slots: Slots,
    /// A view for the slot `middle`.
    #[prop(optional)]
    middle: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    let slots =
        if middle.is_some() { Slots { middle: handle::BAR_MIDDLE.div(), ..slots } } else { slots };
    markup(slots.top_bar(address::FRONT), |bar| {
        // A fragment leads to the front page without loading the app again.
        bar.find(handle::LOGO).set_attr("href", Some("#/"));
        site::bind_local_links(bar);
        if let Some(middle) = middle {
            bar.find(handle::BAR_MIDDLE).replace(|| middle);
        }
        bar.find(handle::BAR_TOOLS).mount(children);
    })
}

/// Binds a `topic_bar`, and puts `more` into its last menu.
pub fn bind_topic_bar<V: IntoView + 'static>(bar: &Bound, more: impl FnOnce() -> V) {
    bar.find(handle::MORE_MENU).find(handle::MENU_LIST).fill(|| view! { {more()} <SiteLinks /> });
    bind_search_menu(&bar.find(handle::SEARCH_MENU));
    for menu in bar.find_all(handle::MENU) {
        close_when_done(&menu);
    }
}

#[component]
pub fn MoreMenu(children: Children) -> impl IntoView {
    markup(more_menu(), |menu| {
        menu.find(handle::MENU_LIST).fill(children);
        close_when_done(menu);
    })
}

#[component]
fn SiteLinks() -> impl IntoView {
    let offline = || view! { <a href=address::on_front_page(address::OFFLINE)>"Keep offline"</a> };
    view! {
        {markup(to_my_work(), |_| ())}
        <a href=format!("#/{}", writing::SLUG)>"My lecture"</a>
        {markup(to_practice(), |_| ())}
        {(!site::is_single_file()).then(offline)}
    }
}

#[component]
pub fn SearchMenu() -> impl IntoView {
    markup(search_menu(), |menu| {
        bind_search_menu(menu);
        close_when_done(menu);
    })
}

/// The search field exists only while its menu is open, and takes the focus then.
fn bind_search_menu(menu: &Bound) {
    let is_open = State::new(false);
    let timer = Timer::new();
    let list = menu.find(handle::MENU_LIST);
    list.fill(|| {
        view! {
            <Show when=move || is_open.get()>
                <SearchField />
            </Show>
        }
    });
    menu.on(ev::toggle, move |event| {
        is_open.set(target_of(&event, "[open]").is_some());
        let list = list.clone();
        timer.start(0, move || {
            if let Some(input) = list.try_find(handle::SEARCH_INPUT) {
                input.focus();
            }
        });
    });
}

/// A menu closes at Esc, when one of its lines is chosen, and when the reader goes elsewhere. A
/// line within `data-keeps-menu` leaves it open, to show its progress there.
pub fn close_when_done(menu: impl Target) {
    menu.with_element(Box::new(|menu| {
        close_when_left(menu.clone().into());
        close_at(&menu, "click", |event| {
            target_of(event, "a, button").is_some()
                && target_of(event, "[data-keeps-menu]").is_none()
        });
        close_at(&menu, "keydown", |event| {
            event.dyn_ref::<KeyboardEvent>().is_some_and(|press| press.key() == "Escape")
        });
    }));
}

fn close_when_left(menu: Bound) {
    let close_if_outside = move |event: &Event| {
        if !menu.contains_target(event) {
            menu.set_attr("open", None);
        }
    };
    let on_pointer = close_if_outside.clone();
    let on_focus = close_if_outside.clone();
    body()
        .on(ev::pointerup, move |event| on_pointer(&event))
        .on(ev::focusin, move |event| on_focus(&event));
    listen(&window(), ev::hashchange, move |event| close_if_outside(&event));
}

/// Closes the menu and focuses its button at each event for which `is_done` holds. This runs before
/// the chosen line's own handler, so that a dialog that opens later gives the focus back to the
/// menu.
fn close_at(menu: &Element, event_name: &'static str, is_done: fn(&Event) -> bool) {
    let bound = Bound::from(menu.clone());
    let close = move |event: &Event| {
        if is_done(event) {
            bound.set_attr("open", None).find(handle::MENU_BUTTON).focus();
        }
    };
    keep(EventListener::new_with_options(
        menu,
        event_name,
        EventListenerOptions::run_in_capture_phase(),
        close,
    ));
}
