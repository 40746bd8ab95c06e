//! The search field and its list of results. It is a combobox: the focus stays in the field, and
//! arrow keys select.
//!
//! The search's code and its index are loaded on first use. To quote the sentence that a result has
//! matched, the "bundle" of that result's topic is fetched too: one file with all its lessons.

use crate::front::search::{self, Found, Hit, Index};
use crate::markup::{address, handle, top_bar};
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::focus::has_focus;
use crate::web::dom::markup::markup;
use crate::web::dom::owned::{Tasks, Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::site::{self, Thumbnail};
use crate::web::loading::topics::lessons_file;
use crate::web::loading::{Lazy, Missing, load_once};
use explainer::words::count;
use leptos::ev;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::sync::{Mutex, OnceLock, PoisonError};
use teaching::lesson::library::is_bundle;
use wasm_bindgen::JsCast;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use web_sys::HtmlInputElement;

/// This many results show the sentence that matched. Each may need the download of its topic's
/// lessons.
const QUOTED_RESULTS: usize = 3;
/// Lessons are fetched after this pause in typing, so that half-typed words fetch none.
const TYPING_PAUSE_MS: u32 = 250;

/// Finds the pages for a query.
pub type Find = fn(&str) -> Found<'static>;

/// The entry points of the lazily loaded WebAssembly module that searches.
#[derive(Clone, Copy)]
struct Finder {
    read: fn(&'static str) -> Option<Index<'static>>,
    find: Find,
    sentence: fn(&Found, &Hit, &str) -> Option<String>,
}

static INDEX: OnceLock<Index> = OnceLock::new();
/// The bundles of lessons that have been fetched for their sentences, by topic.
static BUNDLES: Mutex<Vec<(&str, &str)>> = Mutex::new(Vec::new());

#[wasm_split(finder, fallible)]
fn search_module() -> Result<Finder, SplitLoaderError> {
    Ok(Finder {
        read: search::read,
        find: |query| INDEX.get().map(|index| search::search(index, query)).unwrap_or_default(),
        sentence: |found, hit, bundle| found.sentence(hit, bundle),
    })
}

async fn load_finder() -> Result<Finder, Missing> {
    let finder = search_module().await.map_err(|_| Missing)?;
    load_once(&INDEX, "search", finder.read).await.map(|_| finder)
}

/// Loads the search's module and its index.
pub async fn load() -> Result<Find, Missing> {
    Ok(load_finder().await?.find)
}

fn bundle(topic: &str) -> Option<&'static str> {
    let bundles = BUNDLES.lock().unwrap_or_else(PoisonError::into_inner);
    bundles.iter().find(|(slug, _)| *slug == topic).map(|(_, bundle)| *bundle)
}

/// If the file cannot be loaded, the topic's results show no sentence.
async fn load_bundle(topic: &'static str) {
    if bundle(topic).is_none()
        && let Some(text) =
            browser::text_of(&lessons_file(topic)).await.filter(|text| is_bundle(text))
    {
        BUNDLES.lock().unwrap_or_else(PoisonError::into_inner).push((topic, text.leak()));
    }
}

/// The state of one search field.
#[derive(Clone, Copy)]
struct Search {
    query: State<String>,
    is_open: State<bool>,
    /// The index of the result that Enter opens.
    selected: State<usize>,
    result_count: State<usize>,
}

impl Search {
    fn set_query(self, query: String) {
        self.is_open.set(!query.trim().is_empty());
        self.selected.set(0);
        self.query.set(query);
    }

    fn handle_key(self, event: &ev::Event) {
        let selected = self.selected.get_untracked();
        let result_count = self.result_count.get_untracked().max(1);
        // The browser's autofill sends a `keydown` that has no key.
        let step = match event.dyn_ref().map(ev::KeyboardEvent::key).as_deref() {
            Some("ArrowDown") => 1,
            // One step back, modulo the number of results.
            Some("ArrowUp") => result_count - 1,
            Some("Escape") => return self.set_query(String::new()),
            Some("Enter") => return spawn_local(open(self.query.get_untracked(), selected)),
            _ => return,
        };
        event.prevent_default();
        self.selected.set((selected + step) % result_count);
    }
}

#[component]
pub fn SearchField() -> impl IntoView {
    markup(top_bar::search_field(), bind)
}

/// Makes a field of `top_bar::search_field` work. The index is loaded when the reader enters it.
pub fn bind(field: &Bound) {
    let search = Search {
        query: State::new(String::new()),
        is_open: State::new(false),
        selected: State::new(0),
        result_count: State::new(0),
    };
    let has_list = move || search.is_open.get() && search.result_count.get() > 0;
    let input = field.find(handle::SEARCH_INPUT);
    input
        .set_attr("role", Some("combobox"))
        .set_attr("aria-controls", Some("results"))
        .attr("aria-expanded", move || Some(has_list().to_string()))
        .attr("aria-activedescendant", move || has_list().then(|| result_id(search.selected.get())))
        .on(ev::input, move |event| search.set_query(event_target_value(&event)))
        .on(ev::focus, move |event| {
            spawn_local(async { drop(load().await) });
            search.set_query(event_target_value(&event));
        })
        .on(ev::blur, move |_| _ = search.is_open.set(false))
        .on(ev::keydown, move |event| search.handle_key(&event));
    // The reader may have typed before the program had arrived.
    if let Some(input) = input.element().and_then(|element| element.dyn_ref::<HtmlInputElement>())
        && has_focus(input)
    {
        search.set_query(input.value());
    }
    field.mount(|| view! { <Popup search /> });
}

fn result_id(index: usize) -> String {
    format!("result-{index}")
}

#[component]
fn Popup(search: Search) -> impl IntoView {
    let is_open = Memo::new(move |_| search.is_open.get());
    let results = move || {
        view! {
            <div class="contents">
                <Lazy load=load_finder let:finder>
                    <Results search finder />
                </Lazy>
            </div>
        }
    };
    // A click on a result must not take the focus from the field, because the list would close
    // before the click ends.
    view! {
        <div class="matches" on:mousedown=|event| event.prevent_default()>
            <Remount on=is_open children=move |is_open: bool| is_open.then(results) />
        </div>
    }
}

/// What the list shows for a query.
#[derive(Clone, PartialEq)]
struct Matches {
    rows: Vec<Row>,
    /// The words of the query that the best topic does not mention.
    missing_words: Vec<String>,
}

#[derive(Clone, PartialEq)]
struct Row {
    address: String,
    topic: &'static str,
    title: &'static str,
    about: String,
}

impl Matches {
    fn new(found: Found<'static>) -> Matches {
        let row = |hit: &Hit<'static>| Row {
            address: hit.address(),
            topic: hit.page.topic,
            title: hit.page.title,
            about: hit.about(),
        };
        Matches { rows: found.hits.iter().map(row).collect(), missing_words: found.missing_words }
    }

    fn is_partial(&self) -> bool {
        !self.missing_words.is_empty()
    }

    fn status(&self) -> String {
        let results = count(self.rows.len(), "result");
        if self.rows.is_empty() {
            "No topic or lesson matches. Try other words; or it may not be taught here.".into()
        } else if self.is_partial() {
            format!(
                "{results}. The best topic does not mention “{}”.",
                self.missing_words.join("”, “")
            )
        } else {
            results
        }
    }
}

/// The sentence that each of the first results matched. It is empty until the topic's lessons have
/// arrived.
fn sentences(search: Search, finder: Finder) -> Memo<Vec<String>> {
    let arrived = Trigger::new();
    let timer = Timer::new();
    let tasks = Tasks::new();
    effect(move || {
        let query = search.query.get();
        let fetch = async move {
            let found = (finder.find)(&query);
            for hit in found.hits.iter().take(QUOTED_RESULTS).filter(|hit| hit.has_text()) {
                load_bundle(hit.page.topic).await;
                arrived.notify();
            }
        };
        timer.start(TYPING_PAUSE_MS, move || tasks.spawn(fetch));
    });
    Memo::new(move |_| {
        arrived.track();
        let found = (finder.find)(&search.query.get());
        let sentence = |hit: &Hit| (finder.sentence)(&found, hit, bundle(hit.page.topic)?);
        found
            .hits
            .iter()
            .take(QUOTED_RESULTS)
            .map(|hit| sentence(hit).unwrap_or_default())
            .collect()
    })
}

#[component]
fn Results(search: Search, finder: Finder) -> impl IntoView {
    let matches = Memo::new(move |_| Matches::new((finder.find)(&search.query.get())));
    let sentences = sentences(search, finder);
    let status = Memo::new(move |_| matches.with(Matches::status));
    effect(move || _ = search.result_count.set(matches.with(|matches| matches.rows.len())));
    let link =
        move |(index, row)| view! { <ResultLink row index selected=search.selected sentences /> };
    let links =
        move |matches: Matches| matches.rows.into_iter().enumerate().map(link).collect_view();
    view! {
        <p
            role="status"
            data-partial=move || matches.with(Matches::is_partial)
            prop:textContent=move || status.get()
        />
        <div id="results" role="listbox" aria-label="Results">
            <Remount on=matches children=links />
        </div>
    }
}

#[component]
fn ResultLink(
    row: Row,
    index: usize,
    selected: State<usize>,
    sentences: Memo<Vec<String>>,
) -> impl IntoView {
    let sentence =
        move || sentences.with(|sentences| sentences.get(index).cloned().unwrap_or_default());
    let is_selected = move || (selected.get() == index).to_string();
    view! {
        <a
            id=result_id(index)
            href=site::href(&row.address)
            role="option"
            tabindex="-1"
            aria-selected=is_selected
        >
            <Thumbnail file=address::topic_thumbnail(row.topic) />
            <b>{row.title}</b>
            <small>{row.about}</small>
            <span class="matched" prop:textContent=sentence />
        </a>
    }
}

/// Opens a result, even if the reader pressed Enter before the index had arrived.
async fn open(query: String, selected: usize) {
    let Ok(find) = load().await else { return };
    if let Some(hit) = find(&query).hits.get(selected) {
        site::follow(&site::href(&hit.address()));
    }
}
