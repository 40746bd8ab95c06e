//! Pasted text or a file, and the field that takes either.

use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use leptos::{ev, html};
use parsers::paste::HEAD;
use std::borrow::Cow;
use std::rc::Rc;
use web_sys::HtmlInputElement;

pub enum Source {
    Text(String),
    File(gloo_file::File),
}

impl Source {
    pub fn size(&self) -> u64 {
        match self {
            Source::Text(text) => text.len() as u64,
            Source::File(file) => file.size(),
        }
    }

    /// Up to `length` bytes. The error is a sentence for the reader.
    pub async fn bytes(&self, from: u64, length: usize) -> Result<Cow<'_, [u8]>, String> {
        let to = (from + length as u64).min(self.size());
        match self {
            Source::Text(text) => {
                Ok(text.as_bytes().get(from as usize..to as usize).unwrap_or_default().into())
            }
            Source::File(file) => {
                let read = gloo_file::futures::read_as_bytes(&file.slice(from, to)).await;
                read.map(Cow::Owned).map_err(|why| format!("The file could not be read: {why}."))
            }
        }
    }
}

/// Connects a `SourceField` with its parent. The text stays in the text area until it is read,
/// because it may have megabytes.
#[derive(Clone, Copy)]
pub struct SourceInput {
    pub area: NodeRef<html::Textarea>,
    /// The name of a source whose text is not shown in the area, such as a file.
    name: State<String>,
    on_source: Callback<Rc<Source>>,
}

impl SourceInput {
    pub fn new(on_source: impl Fn(Rc<Source>) + Send + Sync + 'static) -> SourceInput {
        SourceInput {
            area: NodeRef::new(),
            name: State::new(String::new()),
            on_source: Callback::new(on_source),
        }
    }

    /// Shows a source that was not typed here, such as a dropped file, and passes it to the parent.
    pub fn fill(self, source: Rc<Source>) {
        let name = match (&*source, self.area.get_untracked()) {
            // A browser needs seconds to lay out megabytes.
            (Source::Text(text), Some(area)) if text.len() <= HEAD => {
                area.set_value(text);
                String::new()
            }
            (Source::Text(_), _) => "A long pasted text".into(),
            (Source::File(file), _) => file.name(),
        };
        self.name.set(name);
        self.on_source.run(source);
    }

    /// Passes the text of the area to the parent.
    fn take_typed(self) {
        if let Some(area) = self.area.get_untracked() {
            self.name.set(String::new());
            self.on_source.run(Rc::new(Source::Text(area.value())));
        }
    }
}

/// A text area, and the row of buttons under it.
#[component]
pub fn SourceField(
    input: SourceInput,
    rows: &'static str,
    #[prop(into)] placeholder: TextProp,
    /// Further buttons.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let dropped = move |event: ev::DragEvent| {
        if let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0)) {
            event.prevent_default();
            input.fill(Rc::new(Source::File(file.into())));
        }
    };
    let picked = move |event: ev::Event| {
        if let Some(file) =
            event_target::<HtmlInputElement>(&event).files().and_then(|files| files.get(0))
        {
            input.fill(Rc::new(Source::File(file.into())));
        }
    };
    // The area has the pasted text only after the event.
    let after_paste = Timer::new();
    view! {
        <textarea
            class="mono"
            data-no-draft=""
            rows=rows
            spellcheck="false"
            aria-label="Paste here"
            // Otherwise the browser may write the text to its disk, to restore the tab.
            autocomplete="off"
            placeholder=move || placeholder.get().to_string()
            node_ref=input.area
            on:dragover=|event| event.prevent_default()
            on:drop=dropped
            on:paste=move |_| after_paste.start(0, move || input.take_typed())
        />
        <div class="row">
            <button type="button" class="primary" on:click=move |_| input.take_typed()>
                "Read"
            </button>
            <label class="filepick">"Choose a file…" <input type="file" on:change=picked /></label>
            <span class="soft source-name" prop:textContent=move || input.name.get() />
            {children.map(|children| children())}
        </div>
    }
}
