//! The pane “Code” of the editor for embeddable figures: the code to paste into one's own site, the
//! figure's download size ("weight"), and a field that reopens an earlier figure from its code.

use super::inputs::{Mistake, Row};
use super::poster::PosterFolderField;
use super::source::Pasted;
use super::state::use_editor;
use super::upload::AddressField;
use super::{figure_file, html_parser};
use crate::export::destinations::{Form, MarkdownPicture};
use crate::export::hosted::Upload;
use crate::export::pasted_code;
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::State;
use crate::web::dom::visit::use_visit;
use crate::web::loading::topics;
use crate::web::state::arrival::{self, Arrival};
use crate::web::tools::drop_down::{DropDown, options_of};
use leptos::prelude::*;
use link::snippet::HUGO_SHORTCODE_BODY;

const FROM_A_FILE: &str = "This code has the whole lesson in it. To keep the lesson in a file on \
                           your site, write lesson-src=\"my-lesson.md\" in place of params. \
                           Anybody can read that file, so use one without speaker’s notes.";

#[component]
pub fn CodePane() -> impl IntoView {
    let editor = use_editor();
    let mut options = options_of(&[(MarkdownPicture::Png, "this moment, saved as a file")]);
    if editor.is_playable {
        options.push((MarkdownPicture::AnimatedSvg, "an animated SVG".into()));
    }
    if editor.upload == Upload::Site {
        options.push((MarkdownPicture::Card, "the topic’s card".into()));
    }
    let chosen = move || editor.markdown_picture.get();
    let on_choose = move |picture| _ = editor.markdown_picture.set(picture);
    let has_own_lesson = move || {
        editor.form() == Form::Element
            && editor.embedded_lesson().is_some_and(|lesson| lesson.own.is_some())
    };
    let is_busy = move || editor.is_measuring().to_string();
    view! {
        <AddressField />
        <PosterFolderField />
        <section>
            <h3>"Your code"</h3>
            <CodeField label="Code" rows=7 code=move || editor.code() attr:aria-busy=is_busy />
            <Row title="Picture" attr:hidden=move || editor.form() != Form::Markdown>
                <DropDown label="Picture" options chosen on_choose />
            </Row>
            <p class="soft" hidden=move || !has_own_lesson()>{FROM_A_FILE}</p>
            <Weight />
        </section>
        <HugoFile />
        <EarlierFigure />
    }
}

#[component]
fn CodeField(
    label: &'static str,
    rows: u32,
    code: impl Fn() -> String + Send + 'static,
) -> impl IntoView {
    view! {
        <textarea
            class="mono"
            aria-label=label
            rows=rows
            spellcheck="false"
            readonly
            prop:value=code
        />
    }
}

/// Says how much the figure downloads.
#[component]
fn Weight() -> impl IntoView {
    let editor = use_editor();
    let has_extras =
        Memo::new(move |_| topics::figure_needs_extras(editor.frame().show, &editor.link()));
    let sentence = State::new(String::new());
    effect(move || {
        let weighing = figure_file::weight(editor.page, has_extras.get());
        sentence.set(String::new());
        Tasks::new().spawn(async move { _ = sentence.set(weighing.await.unwrap_or_default()) });
    });
    view! {
        <div
            class="contents"
            hidden=move || !editor.form().is_live() || editor.form() == Form::File
        >
            <p class="soft weight" prop:textContent=move || sentence.get() />
        </div>
    }
}

/// The file that defines the shortcode for the site generator Hugo.
#[component]
fn HugoFile() -> impl IntoView {
    let editor = use_editor();
    let code = move || {
        let folder = editor.hosted_folder();
        format!("<script src=\"{folder}embed.js\"></script>\n{HUGO_SHORTCODE_BODY}")
    };
    view! {
        <section hidden=move || editor.form() != Form::Shortcode>
            <h3>"Once for your Hugo site"</h3>
            <p class="soft">"Save this as layouts/shortcodes/moving-parts.html."</p>
            <CodeField label="The shortcode’s file" rows=3 code />
            <div class="row">
                <button type="button" on:click=move |_| editor.copy(code())>
                    "Copy the file’s text"
                </button>
            </div>
        </section>
    }
}

#[component]
fn EarlierFigure() -> impl IntoView {
    let editor = use_editor();
    let mistake = State::new(None);
    let open = move |_| {
        if let Some(field) = editor.earlier_figure.get() {
            mistake.set(reopen(&field.value()).err());
        }
    };
    view! {
        <section>
            <h3>"Edit an earlier figure"</h3>
            <textarea
                node_ref=editor.earlier_figure
                class="mono"
                id="earlier-figure"
                rows="2"
                spellcheck="false"
                aria-label="Link or code of an earlier figure"
                placeholder="Paste its link or its code"
                on:input=move |_| _ = mistake.set(None)
            />
            <Mistake text=move || mistake.get() />
            <div class="row">
                <button type="button" on:click=open>"Open it"</button>
            </div>
        </section>
    }
}

/// Goes to the run of a pasted figure, and opens the editor there.
fn reopen(text: &str) -> Result<(), String> {
    let (link, published) = pasted_code::read(text, &html_parser::find_tag, topics::corrections)?;
    if topics::find(&link.slug).is_none() {
        let slug = link::shorten(&link.slug);
        return Err(format!("This site has no topic “{slug}”. Paste the link of a figure."));
    }
    use_visit::<Pasted>().set_value(Pasted(Some(published)));
    arrival::open_anew(&link::write(&link), Some(Arrival::FigureEditor));
    Ok(())
}
