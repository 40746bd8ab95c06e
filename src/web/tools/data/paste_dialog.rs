//! The dialog that takes any data, on any screen, and offers it to the topics that read it.
//!
//! The start of the data is examined to recognise its kind. Each topic that can read it becomes an
//! `Offer`, shown as a button. Pressing one opens that topic and carries the data along. In this
//! file, a `Reading` describes a topic that reads data, and a `Way` is how the data enters it.

use super::source::{Source, SourceField, SourceInput};
use super::{PRIVACY, TITLE};
use crate::explainers::{READING, Reading};
use crate::markup::address::topic_thumbnail;
use crate::recognition::{self, Offer, Way};
use crate::web::dom::owned::{Tasks, Timer};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::site::Thumbnail;
use crate::web::dom::visit::use_visit;
use crate::web::dom::{browser, notice};
use crate::web::state::arrival::{Arrival, open_anew};
use crate::web::widgets::modal::{Modal, Sheet};
use explainer::Import;
use leptos::html;
use leptos::prelude::*;
use parsers::paste::HEAD;
use std::rc::Rc;

/// The data on its way to a topic.
pub struct Carried {
    /// The index of the import that will read it.
    pub kind: usize,
    pub source: Option<Rc<Source>>,
}

/// Takes data from one screen to the next.
#[derive(Clone, Copy)]
pub struct Carrier(StoredValue<Option<Carried>, LocalStorage>);

pub fn use_carrier() -> Carrier {
    Carrier(use_visit())
}

impl Carrier {
    pub fn take(self) -> Option<Carried> {
        self.0.write_value().take()
    }

    /// Opens a topic, and hands it the data as typed text or through one of its imports.
    pub fn carry(self, topic: &'static Reading, way: Way, source: Option<Rc<Source>>) {
        let arrival = match way {
            Way::Typed(text) => Arrival::Typed(text),
            Way::Import(kind) => {
                self.0.set_value(Some(Carried { kind, source }));
                Arrival::Data
            }
        };
        // A topic that is open already keeps its settings.
        let current = browser::fragment();
        let fragment =
            if slug_of(&current) == topic.slug { current } else { format!("#/{}", topic.slug) };
        open_anew(&fragment, Some(arrival));
    }
}

fn slug_of(fragment: &str) -> String {
    let (link, _complaints) = link::parse(fragment);
    link.slug
}

/// The topics that can read a source, best fit first. Only its first `HEAD` bytes are examined.
pub async fn offers_for(source: &Source) -> Result<Vec<Offer>, String> {
    let mut offers = recognition::of(&source.bytes(0, HEAD).await?);
    // Among equally good offers, the offers of the open topic come first.
    let open_slug = slug_of(&browser::fragment());
    offers.sort_by_key(|offer| {
        let is_open_topic = open_slug.split('/').next() == Some(offer.topic.slug);
        std::cmp::Reverse((offer.fit, is_open_topic))
    });
    Ok(offers)
}

pub fn open(source: Option<Source>) {
    let carrier = use_carrier();
    notice::mount(|| view! { <PasteDialog initial_source=source carrier /> });
}

/// A source, and the topics that can read it or why it could not be read.
#[derive(Clone)]
struct Examined {
    source: Rc<Source>,
    offers: Result<Vec<Offer>, String>,
}

#[component]
fn PasteDialog(initial_source: Option<Source>, carrier: Carrier) -> impl IntoView {
    let dialog = NodeRef::<html::Dialog>::new();
    let removal = Timer::new();
    // The browser gives the focus back only if the dialog closes before it is removed.
    let on_close = move || {
        if let Some(dialog) = dialog.try_get_untracked().flatten() {
            dialog.close();
            removal.start(0, notice::dismiss);
        }
    };
    // `version` counts the changes of `examined`, which is no signal itself.
    let examined = StoredValue::new_local(None::<Examined>);
    let version = State::new(0u64);
    let tasks = Tasks::new();
    let input = SourceInput::new(move |source| {
        tasks.spawn(async move {
            let offers = offers_for(&source).await;
            examined.set_value((source.size() > 0).then_some(Examined { source, offers }));
            version.set(version.get_untracked() + 1);
        });
    });
    input.area.on_load(move |area| {
        let _ = dialog.get_untracked().map(|dialog| dialog.show_modal());
        let _ = area.focus();
        if let Some(source) = initial_source {
            input.fill(Rc::new(source));
        }
    });
    let on_choose = move |topic, way| {
        on_close();
        carrier.carry(topic, way, examined.get_value().map(|examined| examined.source));
    };
    let answer = move |_| {
        examined.get_value().map(|examined| match examined.offers {
            Ok(offers) => view! { <Offers offers on_choose takes_focus=true /> }.into_any(),
            Err(why) => view! { <p>{why}</p> }.into_any(),
        })
    };
    let version = Memo::new(move |_| version.get());
    view! {
        <Modal node_ref=dialog label=TITLE on_close attr:class="data-door">
            <Sheet title=TITLE on_close>
                <div class="sheet-body">
                    <p class="soft">{PRIVACY}</p>
                    <SourceField
                        input
                        rows="5"
                        placeholder="What a command printed, a log, a table, some SQL…"
                    />
                    <div class="result" aria-live="polite">
                        <Remount on=version children=answer />
                    </div>
                    <EveryKind on_choose />
                </div>
            </Sheet>
        </Modal>
    }
}

/// A sentence, and a button for each offer.
#[component]
pub fn Offers(
    offers: Vec<Offer>,
    on_choose: impl Fn(&'static Reading, Way) + Copy + 'static,
    #[prop(optional)] takes_focus: bool,
) -> impl IntoView {
    let heading = recognition::heading(&offers);
    let item = |(index, Offer { topic, title, way, .. })| {
        let button = NodeRef::<html::Button>::new();
        if takes_focus && index == 0 {
            Timer::new().start(0, move || _ = button.get_untracked().map(|button| button.focus()));
        }
        view! {
            <li>
                <button
                    type="button"
                    node_ref=button
                    on:click=move |_| on_choose(topic, way.clone())
                >
                    <Thumbnail file=topic_thumbnail(topic.slug) />
                    <span>
                        <b>{topic.title}</b>
                        <span class="soft">{title}</span>
                    </span>
                </button>
            </li>
        }
    };
    view! {
        <p>{heading}</p>
        <ul class="bare data-offers">{offers.into_iter().enumerate().map(item).collect_view()}</ul>
    }
}

/// Lists all kinds of data by topic: for data that was not recognised, and for readers who wonder
/// what they could paste.
#[component]
fn EveryKind(on_choose: impl Fn(&'static Reading, Way) + Copy + 'static) -> impl IntoView {
    let row = |topic: &'static Reading| {
        let kind = |(index, import): (usize, &Import)| {
            let choose = move |_| on_choose(topic, Way::Import(index));
            view! { <button type="button" class="linkish" on:click=choose>{import.title}</button> }
        };
        view! {
            <dt>{topic.title}</dt>
            <dd>{topic.imports.iter().enumerate().map(kind).collect_view()}</dd>
        }
    };
    let rows = READING.iter().filter(|topic| !topic.imports.is_empty()).map(row).collect_view();
    view! {
        <details>
            <summary>"Choose the kind yourself"</summary>
            <dl class="data-kinds">{rows}</dl>
        </details>
    }
}
