//! What an embedded figure shows until it has loaded: a poster, in a box of the right height.
//!
//! The poster is an SVG picture of the figure, which the author saves and uploads. The heights are
//! measured at several widths, so that the author's page does not jump when the figure appears.
//! `assets/poster.js` takes both from the real figure, in a hidden iframe.

use super::inputs::Heading;
use super::state::{Editor, debounced_signal, use_editor};
use crate::export::destinations::Form;
use crate::export::draft::Size;
use crate::export::placeholder::{self, Placeholder};
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::storage::Store;
use crate::web::dom::{browser, hosting, site};
use draw::theme::Theme;
use js_sys::Array;
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::{self, Frame};
use wasm_bindgen::JsValue;

const FOLDER_KEY: &str = "moving-parts.poster-folder";

#[derive(Clone, Copy)]
pub struct Poster {
    /// The latest measurement, as `(width, height)`. It is a good estimate for a changed figure,
    /// too.
    heights: State<Vec<(u32, u32)>>,
    /// The `poster_name` of the figure that was measured last.
    measured: State<String>,
    /// The name and the SVG of a poster that has been drawn, until it is saved.
    drawn: State<Option<(String, String)>>,
    /// The file that was saved last.
    saved: State<String>,
    /// The folder on the author's site, as it was typed.
    folder: State<String>,
}

impl Poster {
    pub fn new() -> Poster {
        Poster {
            heights: State::new(Vec::new()),
            measured: State::new(String::new()),
            drawn: State::new(None),
            saved: State::new(String::new()),
            folder: State::new(Store::Tab.get(FOLDER_KEY).unwrap_or_default()),
        }
    }
}

impl Editor {
    /// The single-file build of this site makes no posters: its security policy allows no frames.
    pub fn can_have_poster(self) -> bool {
        matches!(self.form(), Form::Element | Form::Shortcode) && !site::is_single_file()
    }

    /// The URL of the figure without playback. A poster has both themes, whichever the figure has.
    fn still_address(self) -> String {
        self.address_with(&Frame {
            theme: Some(Theme::Light),
            autoplay: false,
            again: false,
            ..self.frame()
        })
    }

    /// The URL of the embedded page on this site.
    pub fn address_with(self, frame: &Frame) -> String {
        let page = browser::page_address();
        let folder = page.trim_end_matches(|letter| letter != '/');
        let query = frame::write(frame);
        let fragment = self.fragment();
        format!("{folder}app.html{query}{fragment}")
    }

    /// Each version of a figure has a name of its own, so that its code never shows the poster of
    /// another run.
    fn poster_name(self) -> String {
        let Size { width, height } = self.draft.get().options.size;
        let version = sim::digest(&(self.still_address(), width, height)) as u32;
        format!("{}-{version:08x}.svg", self.page.topic())
    }

    /// A `PosterRequest` of `.ci/types/site.d.ts`.
    fn poster_request(self) -> JsValue {
        let Size { width, height } = self.draft.get().options.size;
        let widths: Array = placeholder::widths(width).into_iter().map(JsValue::from).collect();
        browser::object(&[
            ("address", self.still_address().into()),
            ("title", self.title().into()),
            ("widths", widths.into()),
            ("height", height.unwrap_or(0).into()),
        ])
    }

    pub fn placeholder(self) -> Placeholder {
        let name = self.poster_name();
        let is_saved = self.poster.saved.get() == name;
        Placeholder {
            poster: is_saved.then(|| placeholder::url_in(&self.poster.folder.get(), &name)),
            heights: self.poster.heights.get(),
        }
    }

    /// What the author has to do about the poster.
    pub fn poster_advice(self) -> &'static str {
        let saved = self.poster.saved.get();
        if saved.is_empty() {
            "With a poster, readers see the figure at once."
        } else if saved == self.poster_name() {
            "Upload the poster beside your page, or name its folder under “Code”."
        } else {
            "The figure has changed, so make its poster again."
        }
    }

    pub fn is_measuring(self) -> bool {
        self.can_have_poster() && self.poster.measured.get() != self.poster_name()
    }

    /// Measures the figure whenever it has changed.
    pub fn follow_heights(self) {
        // The name changes with the figure, and is empty if there is nothing to measure.
        let current_name =
            move || if self.can_have_poster() { self.poster_name() } else { String::new() };
        let wanted = debounced_signal(current_name);
        effect(move || {
            let name = wanted.get();
            if name.is_empty() {
                return;
            }
            let request = untrack(|| self.poster_request());
            let widths = placeholder::widths(self.draft.get_untracked().options.size.width);
            Tasks::new().spawn(async move {
                let answer = hosting::ask("figureHeights", &request).await;
                let values = answer.map(|list| Array::from(&list).to_vec()).unwrap_or_default();
                let heights = values.iter().filter_map(|height| Some(height.as_f64()? as u32));
                self.poster.heights.set(widths.into_iter().zip(heights).collect());
                self.poster.measured.set(name);
            });
        });
    }

    /// The SVG of the poster that waits to be saved, unless the figure has changed since.
    pub fn drawn_poster(self) -> Option<String> {
        let (name, svg) = self.poster.drawn.get()?;
        (self.can_have_poster() && name == self.poster_name()).then_some(svg)
    }

    /// Draws the poster, which then covers the preview.
    pub fn draw_poster(self) {
        let name = self.poster_name();
        let request = self.poster_request();
        self.status.set("Drawing the poster…".into());
        spawn_local(async move {
            let svg = hosting::ask("figurePoster", &request).await.and_then(|svg| svg.as_string());
            let status = match svg {
                Some(_) => "This is the poster. Save it, if it looks right.",
                None => {
                    "The poster could not be drawn, because the figure did not load in a \
                         frame. The code works without it."
                }
            };
            self.poster.drawn.set(svg.map(|svg| (name, svg)));
            self.status.set(status.into());
        });
    }

    pub fn save_poster(self, svg: &str) {
        let name = self.poster_name();
        if !browser::save(&name, "image/svg+xml", svg) {
            self.status.set("The browser did not allow the download.".into());
            return;
        }
        self.status.set(format!("Saved {name}. Now copy the code."));
        self.poster.saved.set(name);
        self.poster.drawn.set(None);
    }
}

/// The poster that waits to be saved, in the page's theme.
#[component]
pub fn PosterPreview() -> impl IntoView {
    let editor = use_editor();
    let svg = Memo::new(move |_| editor.drawn_poster());
    let image = move |svg: Option<String>| {
        let theme = editor.frame().theme.unwrap_or_else(browser::theme);
        let fragment = if theme == Theme::Dark { "#dark" } else { "#light" };
        let address = site::svg_address(&svg?) + fragment;
        Some(view! { <img class="editor-poster" alt="The poster" src=address /> })
    };
    view! {
        <div class="contents">
            <Remount on=svg children=image />
        </div>
    }
}

#[component]
pub fn PosterFolderField() -> impl IntoView {
    const TITLE: &str = "Folder of your poster";

    let editor = use_editor();
    let edit = move |event| {
        let typed = event_target_value(&event);
        Store::Tab.set(FOLDER_KEY, &typed);
        editor.poster.folder.set(typed);
    };
    view! {
        <section hidden=move || !editor.can_have_poster() || editor.placeholder().poster.is_none()>
            <Heading title=TITLE remark="feeds need a full URL" />
            <input
                class="text"
                id="poster-folder"
                aria-label=TITLE
                inputmode="url"
                autocapitalize="off"
                spellcheck="false"
                placeholder="beside your page"
                value=editor.poster.folder.get_untracked()
                on:input=edit
            />
        </section>
    }
}
