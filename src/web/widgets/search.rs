//! The search field and its list of results. It is a combobox: the focus stays in the field, and arrow keys select.

use crate::front::search::{self, Found, Hit, Page};
use crate::markup::{address, top_bar};

use crate::web::dom::signal::State;
use crate::web::dom::site;
use crate::web::dom::ui::{El, built, div, el, has_focus, key, p, value_of};
use crate::web::loading::{self, Missing, When, load_once};
use explainer::words::count;
use leptos::task::spawn_local;
use std::sync::OnceLock;
use wasm_bindgen::JsCast;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use web_sys::{Event, KeyboardEvent};

/// Finds the pages for a query.
type Find = fn(&str) -> Found<'static>;
type ReadIndex = fn(&'static str) -> Option<Vec<Page<'static>>>;

static PAGES: OnceLock<Vec<Page>> = OnceLock::new();

#[wasm_split(finder, fallible)]
fn search_module() -> Result<(ReadIndex, Find), SplitLoaderError> {
    Ok((search::read, |query| search::search(PAGES.get().map_or(&[], Vec::as_slice), query)))
}

async fn load() -> Result<Find, Missing> {
    let (read, find) = search_module().await.map_err(|_| Missing)?;
    load_once(&PAGES, "search", read).await.map(|_| find)
}

#[derive(Clone, Copy)]
struct Search {
    query: State<String>,
    is_open: State<bool>,
    /// The index of the result that Enter opens, and the number of results.
    selected: State<usize>,
    found: State<usize>,
}

pub fn field() -> El {
    bind(built(top_bar::search_field()))
}

/// Makes a field of `top_bar::search_field` work. The index is loaded when the reader enters it.
pub fn bind(field: El) -> El {
    let state = Search {
        query: State::new(String::new()),
        is_open: State::new(false),
        selected: State::new(0),
        found: State::new(0),
    };

    let has_list = move || state.is_open.get() && state.found.get() > 0;
    let input = field
        .find("input")
        .attr("role", "combobox")
        .attr("aria-controls", "results")
        .attr("aria-expanded", move || Some(has_list().to_string()))
        .attr("aria-activedescendant", move || has_list().then(|| format!("result-{}", state.selected.get())))
        .on("input", move |event| state.ask(value_of(&event)))
        .on("focus", |_| spawn_local(async { drop(load().await) }))
        .on("focus", move |event| state.ask(value_of(&event)))
        .on("blur", move |_| {
            state.is_open.set(false);
        })
        .on("keydown", move |event| state.press(&event));
    // A click on a result must not take the focus from the field, because the list would close before the click ends.
    let popup = div("matches").on("mousedown", |event| event.prevent_default()).live(
        move || u64::from(state.is_open.get()),
        move || {
            let list =
                || loading::load(div("contents"), When::Now, || Box::pin(load()), move |find| state.results(find));
            state.is_open.get_untracked().then(list).into_iter().collect()
        },
    );
    // The reader may have typed before the program had arrived.
    if input.node().is_some_and(|node| has_focus(node)) {
        state.ask(input.value());
    }
    field.child(popup)
}

impl Search {
    fn ask(self, query: String) {
        self.is_open.set(!query.trim().is_empty());
        self.selected.set(0);
        self.query.set(query);
    }

    fn press(self, event: &Event) {
        let (selected, found) = (self.selected.get_untracked(), self.found.get_untracked().max(1));
        let step = match event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).as_deref() {
            Some("ArrowDown") => 1,
            Some("ArrowUp") => found - 1,
            Some("Escape") => return self.ask(String::new()),
            Some("Enter") => return spawn_local(open(self.query.get_untracked(), selected)),
            _ => return,
        };
        event.prevent_default();
        self.selected.set((selected + step) % found);
    }

    fn results(self, find: Find) -> Vec<El> {
        let result = move |(i, hit): (usize, Hit)| {
            el("a")
                .attr("id", &format!("result-{i}"))
                .attr("href", &site::href(&hit.address()))
                .attr("role", "option")
                .attr("tabindex", "-1")
                .attr("aria-selected", move || Some((self.selected.get() == i).to_string()))
                .child(site::thumbnail(&address::topic_thumbnail(hit.page.topic)))
                .child(el("b").text(hit.page.title))
                .child(el("small").text(&hit.about()))
        };
        let ignored = State::new(String::new());
        let list = el("div").attr("id", "results").attr("role", "listbox").label("Results").live(
            move || key(&self.query.get()),
            move || {
                let found = find(&self.query.get_untracked());
                self.found.set(found.hits.len());
                ignored.set(found.ignored.join("”, “"));
                found.hits.into_iter().enumerate().map(result).collect()
            },
        );
        let status = p("").attr("role", "status").text(move || match self.found.get() {
            0 => "No topic or lesson matches. Try other words; or it may not be taught here.".into(),
            found if ignored.get().is_empty() => count(found, "result"),
            found => format!("Nothing has all these words. {} without “{}”:", count(found, "result"), ignored.get()),
        });
        vec![status.flag("data-partial", move || !ignored.get().is_empty()), list]
    }
}

/// Opens a result, even if the reader pressed Enter before the index had arrived.
async fn open(query: String, selected: usize) {
    let Ok(find) = load().await else { return };
    if let Some(hit) = find(&query).hits.get(selected) {
        site::follow(&site::href(&hit.address()));
    }
}
