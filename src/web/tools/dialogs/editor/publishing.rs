//! The figure editor's footer, where the author chooses a destination and copies or saves the
//! result.
//!
//! A destination is a kind of site, such as a blog engine or a wiki. It determines the `Form` of
//! the code: an HTML element, a shortcode, Markdown with a picture, a plain link, and so on.

use super::edited_run::EditedRun;
use super::state::{Editor, Pane, use_editor};
use super::{figure_file, options};
use crate::export::destinations::{DESTINATIONS, Form, MarkdownPicture};
use crate::export::draft::{Content, Size};
use crate::export::file_name;
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::State;
use crate::web::dom::{browser, hosting};
use crate::web::state::use_page;
use crate::web::tools::drop_down::DropDown;
use crate::web::tools::export::{self, Tab};
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::snippet::Figure;

impl Editor {
    /// The figure's caption, or else the title of the author's own lesson, or the topic's question.
    pub fn title(self) -> String {
        let caption = self.valid.get().caption();
        if self.content() == Content::Figure && !caption.is_empty() {
            return caption;
        }
        let own_title =
            self.embedded_lesson().filter(|lesson| lesson.own.is_some()).map(|lesson| lesson.title);
        own_title.or(self.page.entry().map(|entry| entry.meta.question)).unwrap_or_default().into()
    }

    pub fn file_stem(self) -> String {
        let link = self.link();
        self.page.with_untracked(|state| file_name::stem(&link, state.run()))
    }

    /// The code that the author pastes into their site.
    pub fn code(self) -> String {
        let Size { width, height } = self.draft.get().options.size;
        let first_step = self.embedded_lesson().and_then(|lesson| lesson.steps.first());
        let figure = Figure {
            page: &self.hosted_page(),
            slug: first_step.map_or(self.page.topic(), |step| step.topic),
            fragment: &self.fragment(),
            title: &self.title(),
            frame: &self.frame(),
            parts: options::shown_parts(self),
            width,
            height,
        };
        let picture = self.markdown_picture.get();
        self.form().code(&figure, &self.placeholder(), picture, &self.file_stem())
    }

    pub fn copy(self, text: String) {
        if let Some(mistake) = self.address_mistake() {
            self.pane.set(Pane::Code);
            self.status.set(format!("Correct this first: {mistake}"));
            return;
        }
        let copied =
            self.address_warning().map_or("Copied.".into(), |warning| format!("Copied. {warning}"));
        spawn_local(async move {
            if browser::copy(text).await {
                self.status.set(copied);
            } else {
                self.pane.set(Pane::Code);
                self.status.set(
                    "The browser did not allow copying. Select the code and copy it by hand."
                        .into(),
                );
            }
        });
    }

    fn save_figure(self) {
        if !hosting::can_save_files() {
            self.status.set("Only a release build can save figures.".into());
            return;
        }
        let as_file = DESTINATIONS.iter().position(|destination| destination.form == Form::File);
        self.edit(&|draft| draft.destination = as_file.unwrap_or(0));
        self.status.set("Saving…".into());
        let saving = figure_file::save(self.file_stem() + ".html", self.saved_figure());
        spawn_local(async move {
            self.status.set(saving.await);
        });
    }
}

#[component]
pub fn Footer() -> impl IntoView {
    let editor = use_editor();
    let options: Vec<_> =
        DESTINATIONS.iter().map(|destination| destination.name.to_string()).enumerate().collect();
    let chosen = Memo::new(move |_| editor.draft.get().destination);
    let on_choose = move |index| {
        editor.edit(&|draft| draft.destination = index);
        if editor.form() == Form::Shortcode {
            editor.open(Pane::Code);
        }
    };
    let file_size = State::new(None);
    effect(move || {
        if editor.form() != Form::File || !hosting::can_save_files() {
            file_size.set(None);
            return;
        }
        let sizing = figure_file::size(editor.saved_figure());
        Tasks::new().spawn(async move { _ = file_size.set(sizing.await) });
    });
    let advice = Memo::new(move |_| match file_size.get() {
        Some(size) => format!("{} {size}", editor.advice()),
        None => editor.advice(),
    });
    view! {
        <div class="editor-foot">
            <label>
                <b>"Where it goes"</b>
                <DropDown label="Where it goes" options chosen=move || chosen.get() on_choose />
            </label>
            <div class="editor-advice">
                <p role="status" prop:textContent=move || editor.status.get() />
                <p aria-live="polite" prop:textContent=move || advice.get() />
            </div>
            <Results />
        </div>
    }
}

/// The buttons that save or copy the figure. Which are shown depends on the destination.
#[component]
fn Results() -> impl IntoView {
    let editor = use_editor();
    let is_live = move || editor.form().is_live();
    let has_no_file = move || !is_live();
    // A download has the poster in it.
    let has_no_poster = move || !editor.can_have_poster() || editor.needs_download();
    let tasks = Tasks::new();
    let is_saving_picture = State::new(false);
    let needs_svg = move || {
        editor.form() == Form::Markdown
            && editor.markdown_picture.get() == MarkdownPicture::AnimatedSvg
    };
    let make_film = move || {
        editor.export_tab.set(if needs_svg() { Tab::AnimatedSvg } else { Tab::Film });
        editor.open(Pane::Export);
    };
    let copy_label = Memo::new(move |_| match editor.form() {
        Form::Address | Form::PictureAndLink => "Copy the link",
        _ => "Copy the code",
    });
    let poster_label =
        move || if editor.drawn_poster().is_some() { "Save the poster" } else { "Make a poster" };
    let draw_or_save_poster = move || match editor.drawn_poster() {
        Some(svg) => editor.save_poster(&svg),
        None => editor.draw_poster(),
    };
    let copy = move || editor.copy(editor.code());
    view! {
        <div class="editor-results">
            <ResultButton
                label=poster_label
                on_press=draw_or_save_poster
                attr:hidden=has_no_poster
            />
            <ResultButton
                label="Save as a file"
                on_press=move || editor.save_figure()
                attr:hidden=has_no_file
            />
            <div class="contents" hidden=move || is_live() || needs_svg()>
                <ResultButton
                    label="Save the picture"
                    on_press=move || _ = is_saving_picture.set(true)
                />
                <Show when=move || is_saving_picture.get()>
                    <EditedRun>
                        <PictureDownload on_done=move || _ = is_saving_picture.set(false) />
                    </EditedRun>
                </Show>
            </div>
            <ResultButton
                label=move || if needs_svg() { "Make the SVG" } else { "Make a GIF" }
                on_press=make_film
                attr:hidden=move || is_live() || !editor.is_playable
            />
            <ResultButton
                label="Download the figure"
                on_press=move || editor.download(tasks)
                attr:hidden=move || !editor.needs_download()
            />
            <ResultButton label=move || copy_label.get() on_press=copy class:primary=true />
        </div>
    }
}

/// A button that acts only on a draft without mistakes.
#[component]
fn ResultButton(#[prop(into)] label: TextProp, on_press: impl Fn() + 'static) -> impl IntoView {
    let editor = use_editor();
    let press = move |_| {
        if editor.validate() {
            on_press();
        }
    };
    view! {
        <button type="button" prop:textContent=move || label.get().to_string() on:click=press />
    }
}

/// Saves the picture of the enclosing `EditedRun` as soon as it is mounted. It renders nothing.
#[component]
fn PictureDownload(on_done: impl FnOnce() + 'static) -> impl IntoView {
    let editor = use_editor();
    let saving = export::save_moment(use_page(), editor.file_stem() + ".png", editor.theme());
    spawn_local(async move {
        editor.status.set(saving.await);
        on_done();
    });
}
