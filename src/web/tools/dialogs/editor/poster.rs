//! What an embedded figure shows until it has loaded: a poster, in a box of the right height.
//!
//! The poster is an SVG picture of the figure, still or moving, which the author saves and uploads.
//! The heights are measured at several widths, so that the author's page does not jump when the
//! figure appears. `assets/poster.js` takes both from the real figure, in a hidden iframe.

use super::inputs::{Heading, Row, Switch};
use super::state::{Editor, debounced_signal, use_editor};
use crate::export::destinations::Form;
use crate::export::draft::{Content, Draft, SavedPoster, Size};
use crate::export::hosted;
use crate::export::placeholder::{self, Placeholder};
use crate::web::dom::download;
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
    /// The `version` of the figure that was measured last.
    measured: State<String>,
    /// The `version` and the SVG of a poster that has been drawn, until it is saved.
    drawn: State<Option<(u32, String)>>,
    /// The folder on the author's site, as it was typed.
    folder: State<String>,
}

impl Poster {
    pub fn new() -> Poster {
        Poster {
            heights: State::new(Vec::new()),
            measured: State::new(String::new()),
            drawn: State::new(None),
            folder: State::new(Store::Tab.get(FOLDER_KEY).unwrap_or_default()),
        }
    }
}

impl Editor {
    fn needs_heights(self) -> bool {
        matches!(self.form(), Form::Element | Form::Shortcode | Form::Iframe | Form::File)
    }

    pub fn can_have_poster(self) -> bool {
        matches!(self.form(), Form::Element | Form::Shortcode)
    }

    fn has_moving_poster(self) -> bool {
        self.draft.get().has_moving_poster && self.content() == Content::Figure
    }

    /// The figure's options without playback. A poster has both themes, whichever the figure has.
    fn still_frame(self) -> Frame {
        Frame { theme: Some(Theme::Light), autoplay: false, again: false, ..self.frame() }
    }

    /// The URL of the embedded page on this site.
    pub fn address_with(self, frame: &Frame) -> String {
        let page = browser::page_address();
        let folder = hosted::folder_of(&page);
        let query = frame::write(frame);
        let fragment = self.fragment();
        format!("{folder}app.html{query}{fragment}")
    }

    /// A digest of all that a poster shows. It is in the poster's name, so that a code never shows
    /// the poster of another run.
    pub fn version(self) -> u32 {
        let Size { width, height } = self.draft.get().options.size;
        let address = frame::write(&self.still_frame()) + &self.fragment();
        sim::digest(&(address, width, height, self.has_moving_poster())) as u32
    }

    /// Takes over the poster of a pasted code. It lasts until the figure changes.
    pub fn take_poster(self, url: &str) {
        if url.is_empty() {
            return;
        }
        let (folder, file) = url.split_at(url.rfind('/').map_or(0, |slash| slash + 1));
        self.set_poster_folder(folder.into());
        let poster = SavedPoster { file: file.into(), version: untrack(|| self.version()) };
        self.draft.set(Draft { poster: Some(poster), ..self.draft.get_untracked() });
    }

    fn set_poster_folder(self, typed: String) {
        Store::Tab.set(FOLDER_KEY, &typed);
        self.poster.folder.set(typed);
    }

    /// A `PosterRequest` of `.ci/types/site.d.ts`.
    fn poster_request(self) -> JsValue {
        let Size { width, height } = self.draft.get().options.size;
        let widths: Array = placeholder::widths(width).into_iter().map(JsValue::from).collect();
        browser::object(&[
            ("address", self.address_with(&self.still_frame()).into()),
            ("title", self.title().into()),
            ("widths", widths.into()),
            ("height", height.unwrap_or(0).into()),
            ("isMoving", self.has_moving_poster().into()),
        ])
    }

    pub fn placeholder(self) -> Placeholder {
        let saved = self.draft.get().poster.filter(|poster| poster.version == self.version());
        let folder =
            if self.needs_download() { self.hosted_folder() } else { self.poster.folder.get() };
        Placeholder {
            poster: saved.map(|it| placeholder::url_in(&folder, &it.file)),
            is_moving: self.has_moving_poster(),
            heights: self.poster.heights.get(),
        }
    }

    /// What the author has to do about the poster.
    pub fn poster_advice(self) -> &'static str {
        match self.draft.get().poster {
            None => "With a poster, readers see the figure at once.",
            Some(poster) if poster.version == self.version() => {
                "Upload the poster beside your page, or name its folder under “Code”."
            }
            Some(_) => "The figure has changed, so make its poster again.",
        }
    }

    pub fn is_measuring(self) -> bool {
        self.needs_heights() && self.poster.measured.get() != self.version().to_string()
    }

    /// Measures the figure whenever it has changed.
    pub fn follow_heights(self) {
        // The name changes with the figure, and is empty if there is nothing to measure.
        let current_name =
            move || if self.needs_heights() { self.version().to_string() } else { String::new() };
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
        let (version, svg) = self.poster.drawn.get()?;
        (self.can_have_poster() && version == self.version()).then_some(svg)
    }

    /// Draws the poster as an SVG. `None` if the figure does not load in a frame.
    pub fn poster_svg(self) -> impl Future<Output = Option<String>> + use<> {
        let request = self.poster_request();
        async move { hosting::ask("figurePoster", &request).await?.as_string() }
    }

    /// The name of the poster's file.
    pub fn poster_file(self) -> SavedPoster {
        let version = self.version();
        SavedPoster { file: format!("{}-{version:08x}.svg", self.file_stem()), version }
    }

    /// Draws the poster, which then covers the preview.
    pub fn draw_poster(self) {
        let version = self.version();
        let drawing = self.poster_svg();
        self.status.set("Drawing the poster…".into());
        spawn_local(async move {
            let svg = drawing.await;
            let status = match svg {
                Some(_) => "This is the poster. Save it, if it looks right.",
                None => {
                    "The poster could not be drawn, because the figure did not load in a \
                         frame. The code works without it."
                }
            };
            self.poster.drawn.set(svg.map(|svg| (version, svg)));
            self.status.set(status.into());
        });
    }

    pub fn save_poster(self, svg: &str) {
        let poster = self.poster_file();
        if !browser::save(&poster.file, "image/svg+xml", svg) {
            self.status.set("The browser did not allow the download.".into());
            return;
        }
        self.edit(&|draft| draft.poster = Some(poster.clone()));
        self.status.set(download::started(&poster.file) + " Now copy the code.");
        self.poster.drawn.set(None);
    }
}

#[component]
pub fn PosterKind() -> impl IntoView {
    let editor = use_editor();
    let choices = &[(false, "Still"), (true, "Plays once")];
    view! {
        <Row title="Poster" attr:hidden=move || !editor.can_have_poster()>
            <Switch label="Poster" choices field=|draft| &mut draft.has_moving_poster />
        </Row>
    }
}

/// The poster that waits to be saved, in the page's theme.
#[component]
pub fn PosterPreview() -> impl IntoView {
    let editor = use_editor();
    let svg = Memo::new(move |_| editor.drawn_poster());
    let image = move |svg: Option<String>| {
        let fragment = if editor.theme() == Theme::Dark { "#dark" } else { "#light" };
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
    let edit = move |event| editor.set_poster_folder(event_target_value(&event));
    let has_own_file = move || {
        editor.can_have_poster()
            && !editor.needs_download()
            && editor.placeholder().poster.is_some()
    };
    view! {
        <section hidden=move || !has_own_file()>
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
