//! The tab that saves the current frame as PNG or SVG, or copies it.

use super::clipboard;
use super::fields::{Checkbox, ColoursField, ListField};
use super::state::{Choices, Export, Field, PictureSize, download_status, use_export};
use super::{moment, subject};
use crate::export::{LEAST, MOST};
use crate::web::dom::browser;
use crate::web::state::PageState;
use crate::web::tools::drop_down::options_of;
use draw::sheet::Sheet;
use leptos::prelude::*;
use leptos::task::spawn_local;
use sim::time;

const SIZES: [(PictureSize, &str); 5] = [
    (PictureSize::AsOnPage, "As on the page"),
    (PictureSize::Fixed(1280, 720), "Slide, 1280 × 720"),
    (PictureSize::Fixed(1920, 1080), "Full HD, 1920 × 1080"),
    (PictureSize::Fixed(1080, 1080), "Square, 1080 × 1080"),
    (PictureSize::Typed, "Another size"),
];

#[component]
pub fn PictureTab() -> impl IntoView {
    let export = use_export();
    view! {
        <div class="fields">
            <ListField
                label="Size"
                options=options_of(&SIZES)
                field=|choices| &mut choices.picture_size
            />
            <ColoursField />
            <Show when=move || export.choices.get().picture_size == PictureSize::Typed>
                <PixelsField label="Width" field=|choices| &mut choices.typed_width />
                <PixelsField label="Height" field=|choices| &mut choices.typed_height />
            </Show>
        </div>
        <div class="fields">
            <Checkbox
                label="Question, moment and link below the picture"
                field=|choices| &mut choices.has_caption
            />
            <Checkbox label="PNG twice as sharp" field=|choices| &mut choices.is_twice_as_sharp />
        </div>
        <div class="row">
            <button type="button" class="primary" on:click=move |_| save_png(export)>
                "Save PNG"
            </button>
            <button type="button" on:click=move |_| save_svg(export)>"Save SVG"</button>
            <button type="button" on:click=move |_| copy_png(export)>"Copy the picture"</button>
        </div>
    }
}

#[component]
fn PixelsField(label: &'static str, field: Field<u32>) -> impl IntoView {
    let export = use_export();
    let value = move || export.chosen(field).to_string();
    let change = move |event| match parse_pixels(&event_target_value(&event)) {
        Some(pixels) => export.choose(field, pixels),
        None => export.say(&format!("{label}: a whole number of pixels from {LEAST} to {MOST}.")),
    };
    view! {
        <label class="short">
            <span>{label}</span>
            <input
                class="text"
                inputmode="numeric"
                aria-label=label
                prop:value=value
                on:change=change
            />
        </label>
    }
}

fn parse_pixels(text: &str) -> Option<u32> {
    let digits = text.trim().trim_end_matches("px").trim_end();
    let number = quantity::integer(digits, quantity::Separators::Typed)?;
    u32::try_from(number).ok().filter(|pixels| (LEAST..=MOST).contains(pixels))
}

fn caption_lines(state: &PageState, address: String) -> Vec<String> {
    let moment = time::label(state.runs.now(), state.pace());
    let source = if state.run().is_playable() { format!("{moment} · {address}") } else { address };
    vec![subject::question(state).into(), source]
}

/// `None` if it cannot be drawn. The status line then says why.
async fn draw_as_chosen(export: Export, choices: &Choices) -> Option<Sheet> {
    let size = match choices.picture_size {
        PictureSize::AsOnPage => None,
        PictureSize::Fixed(width, height) => Some((width, height)),
        PictureSize::Typed => Some((choices.typed_width, choices.typed_height)),
    };
    let caption = if choices.has_caption {
        let address = export.address();
        export.page.with_untracked(|state| caption_lines(state, address))
    } else {
        Vec::new()
    };
    export.say("Drawing…");
    moment::draw(export.page, size, caption).await.inspect_err(|why| export.say(why)).ok()
}

fn save_svg(export: Export) {
    let choices = export.choices.get_untracked();
    let title = export.page.with_untracked(|state| state.run().meta().title);
    let name = export.file_name(".svg");
    spawn_local(async move {
        let Some(sheet) = draw_as_chosen(export, &choices).await else { return };
        let text = draw::svg::sheet(&sheet, choices.theme, title);
        export.say(&download_status(&name, browser::save(&name, "image/svg+xml", &text)));
    });
}

async fn draw_for_png(export: Export, choices: &Choices) -> Option<Sheet> {
    let sheet = draw_as_chosen(export, choices).await?;
    Some(if choices.is_twice_as_sharp { moment::at_double_resolution(sheet) } else { sheet })
}

fn copy_png(export: Export) {
    let choices = export.choices.get_untracked();
    let copying = clipboard::copy_png(async move {
        moment::png(&draw_for_png(export, &choices).await?, choices.theme).await
    });
    spawn_local(async move {
        export.say(if copying.await {
            "The picture is copied."
        } else {
            "The browser did not allow copying. Save the picture instead."
        });
    });
}

fn save_png(export: Export) {
    let choices = export.choices.get_untracked();
    let name = export.file_name(".png");
    // The file is saved even if the dialog closes meanwhile.
    spawn_local(async move {
        let Some(sheet) = draw_for_png(export, &choices).await else { return };
        let status = match moment::png(&sheet, choices.theme).await {
            Some(blob) => download_status(&name, browser::save_file(&name, &blob)),
            None => format!(
                "The browser has no room for a picture of {} × {} pixels. Choose a smaller size, \
                 or save an SVG.",
                sheet.width, sheet.height
            ),
        };
        export.say(&status);
    });
}
