//! The section of the figure editor that chooses one of a topic's two pictures, and its layers.

use super::inputs::{Heading, Toggle};
use super::state::use_editor;
use crate::export::draft::Draft;
use explainer::Part;
use leptos::prelude::*;
use teaching::Picture;

#[component]
pub fn PictureChoice() -> impl IntoView {
    let editor = use_editor();
    let (has_diagram, layers) = editor.page.run().with_untracked(|run| {
        let layers = run.parts().iter().copied().filter(Part::has_button);
        (run.has_diagram(), layers.collect::<Vec<_>>())
    })?;
    if !has_diagram && layers.is_empty() {
        return None;
    }

    let figure = move |draft: &Draft| draft.figure(&editor.source.get_untracked().figure);
    let picture_button = |(picture, label): (Picture, &'static str)| {
        let is_on = move |draft: &Draft| figure(draft).picture == picture;
        view! { <Toggle label is_on toggle=move |draft| draft.picture = Some(picture) /> }
    };
    let pictures = [(Picture::Stage, "Main picture"), (Picture::Diagram, "Diagram")];
    let shown_layers = move |draft: &Draft| {
        editor.page.run().with_untracked(|run| figure(draft).parts_in(run)).unwrap_or_default()
    };
    let layer_button = |Part { key, label, .. }| {
        let toggle = move |draft: &mut Draft| {
            let mut keys = shown_layers(draft);
            if keys.extract_if(.., |shown| *shown == key).count() == 0 {
                keys.push(key);
            }
            draft.layers = Some(keys.into_iter().map(String::from).collect());
        };
        view! { <Toggle label is_on=move |draft| shown_layers(draft).contains(&key) toggle /> }
    };
    Some(view! {
        <section>
            <Heading title="Picture" remark="and what it shows" />
            <div class="editor-switch" role="group" aria-label="Picture" hidden=!has_diagram>
                {pictures.map(picture_button).collect_view()}
            </div>
            <div class="editor-parts editor-layers">
                {layers.into_iter().map(layer_button).collect_view()}
            </div>
        </section>
    })
}
