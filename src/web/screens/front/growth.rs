//! The front page's figure of a growing web system. A slider sets the number of users, and the
//! picture shows the architecture that they need. Its components are links to the topics that
//! explain them.

use super::figure;
use crate::front::component_links;
use crate::front::figures::GROWTH;
use crate::markup::handle;
use crate::web::dom::bind::Bound;
use crate::web::dom::markup;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::site;
use crate::web::loading::topics;
use crate::web::state::{PaneKind, Side, use_page};
use crate::web::widgets::slider::bind_word_slider;
use explainer::words::abbreviated;
use leptos::prelude::*;
use scale_out::Setting;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

pub fn bind(place: Bound) {
    // The HTML has one explanation for each stop of the slider, with its number of users.
    let reasons = place.find_all(handle::USERS);
    let users_of = |reason: &Bound| reason.data(handle::USERS).parse().unwrap_or(1);
    let stops: Vec<u32> = reasons.iter().map(users_of).collect();
    let slider = place.find(handle::CONTROL_INPUT);
    // The reader may have moved the slider before the program had arrived.
    let first_stop = slider
        .element()
        .and_then(|input| input.dyn_ref::<HtmlInputElement>()?.value().parse().ok());
    let stop = State::new(first_stop.unwrap_or(0));
    let words: Vec<_> = stops.iter().map(|users| abbreviated(*users)).collect();
    let words = move || words.clone();
    let word =
        bind_word_slider(&slider, words, move || stop.get(), move |wanted| _ = stop.set(wanted));
    place.find(handle::CONTROL_VALUE).text(move || word.get());
    for (index, reason) in reasons.iter().enumerate() {
        reason.flag("hidden", move || stop.get() != index);
    }
    let bind_controls = move |place: &Bound| {
        follow_slider(stops.clone(), stop);
        place.find(handle::TOPIC_LINKS).fill(TopicLinks);
    };
    figure::bind(place, &GROWTH, Rc::new(bind_controls));
}

/// `stops` has the number of users at each position of the slider.
fn follow_slider(stops: Vec<u32>, stop: State<usize>) {
    let page = use_page();
    effect(move || {
        let Some(users) = stops.get(stop.get()) else { return };
        untrack(|| {
            page.update(|state| state.set_settings(&[Setting::Users.to(*users)]));
            figure::play(page);
        });
    });
}

/// Links to topics, which lie over the parts of the picture.
#[component]
fn TopicLinks() -> impl IntoView {
    let page = use_page();
    let html = Memo::new(move |_| {
        page.pane(Side::First, PaneKind::Stage).with_scene(|_, scene| {
            component_links::over(scene, |topic| Some(topics::find(topic)?.label().title)).written()
        })
    });
    let show = |html: Option<String>| {
        let links = markup::parse(&html?);
        site::bind_local_links(&links);
        links.element().cloned().map(markup::adopt)
    };
    view! { <Remount on=html children=show /> }
}
