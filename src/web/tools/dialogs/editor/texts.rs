//! The figure editor's text fields, for the caption, the note and lists of names. Each is bound to
//! one entry of `Draft::texts`, and has a line below it that shows a mistake.

use super::inputs::Mistake;
use super::state::{Editor, use_editor};
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use explainer::{NameGroup, overlay};
use leptos::html;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Event, HtmlElement, HtmlInputElement};

/// A field for names shows at most this many of their colours.
const MOST_DOTS: usize = 5;

/// One of the draft's texts, tied to its field.
#[derive(Clone, Copy)]
struct DraftText {
    editor: Editor,
    key: StoredValue<String>,
    mistake: Memo<Option<String>>,
}

impl DraftText {
    fn new(key: String, field: impl Fn() -> Option<HtmlElement> + Copy + 'static) -> DraftText {
        let editor = use_editor();
        let key = StoredValue::new(key);
        // Registers the field, so that `Editor::validate` can focus it.
        effect(move || {
            if let Some(field) = field() {
                editor.text_fields.update_value(|fields| fields.push((key.get_value(), field)));
            }
        });
        effect(move || {
            if let Some(field) = field() {
                set_value(&field, editor.draft.get().text(&key.get_value()));
            }
        });
        let mistake =
            Memo::new(move |_| editor.text_mistake(&editor.draft.get(), &key.get_value()));
        DraftText { editor, key, mistake }
    }

    fn set(self, text: String) {
        self.editor.edit(&|draft| _ = draft.texts.insert(self.key.get_value(), text.clone()));
    }

    fn mistake_id(self) -> String {
        format!("mistake-in-{}", self.key.get_value())
    }
}

/// Unlike `prop:value`, this leaves a field alone that has the text. Setting it may end an IME's
/// composition.
fn set_value(field: &HtmlElement, text: &str) {
    if browser::field(field, "value") != text {
        let _ = js_sys::Reflect::set(field, &"value".into(), &text.into());
    }
}

#[component]
pub fn TextArea(
    /// The key in `Draft::texts`.
    key: &'static str,
    label: &'static str,
    placeholder: &'static str,
    #[prop(optional)] id: Option<&'static str>,
    #[prop(optional)] node_ref: NodeRef<html::Textarea>,
) -> impl IntoView {
    let text = DraftText::new(key.into(), move || node_ref.get().map(Into::into));
    view! {
        <textarea
            node_ref=node_ref
            id=id
            rows="2"
            dir="auto"
            autocomplete="off"
            placeholder=placeholder
            aria-label=label
            aria-describedby=text.mistake_id()
            aria-invalid=move || text.mistake.get().map(|_| "true")
            on:input=move |event| text.set(event_target_value(&event))
        />
        <Mistake id=text.mistake_id() text=move || text.mistake.get() />
    }
}

/// The field for the names of one group of objects, such as the servers, with their colours.
#[component]
pub fn NamesField(group: NameGroup) -> impl IntoView {
    let node_ref = NodeRef::<html::Input>::new();
    let text =
        DraftText::new(overlay::names_key(group.key), move || node_ref.get().map(Into::into));
    let colours =
        group.colours.iter().take(MOST_DOTS).map(|&colour| browser::theme().css(colour.into()));
    let described = group.clone();
    let remark =
        Memo::new(move |_| described.remark(text.editor.draft.get().text(&text.key.get_value())));
    view! {
        <label class="editor-row">
            <span class="soft">{group.label}</span>
            <span class="editor-names">
                <input
                    node_ref=node_ref
                    dir="auto"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    placeholder=group.defaults.join(", ")
                    aria-label=group.label
                    aria-describedby=text.mistake_id()
                    aria-invalid=move || text.mistake.get().map(|_| "true")
                    on:input=move |event| text.set(event_target_value(&event))
                    on:paste=|event| _ = paste_lines_as_list(&event)
                />
                {colours.map(|colour| view! { <i style:background=colour /> }).collect_view()}
            </span>
        </label>
        <p
            class="soft"
            hidden=move || remark.get().is_none()
            prop:textContent=move || remark.get().unwrap_or_default()
        />
        <Mistake id=text.mistake_id() text=move || text.mistake.get() />
    }
}

/// Pastes several lines or table cells as a list with commas. A browser would join them with
/// spaces, which makes a single name. Returns `None` if it leaves the paste to the browser.
fn paste_lines_as_list(event: &ClipboardEvent) -> Option<()> {
    let text = event.clipboard_data()?.get_data("text").ok()?;
    let lines = text.split(['\n', '\t']).map(|line| line.trim().trim_end_matches(','));
    let names: Vec<_> = lines.filter(|name| !name.is_empty()).collect();
    if names.len() < 2 {
        return None;
    }

    let field = event.target()?.dyn_into::<HtmlInputElement>().ok()?;
    let start = field.selection_start().ok()??;
    let end = field.selection_end().ok()??;
    let list = names.join(", ");
    field.set_range_text_with_start_and_end(&list, start, end).ok()?;
    let caret = start + list.encode_utf16().count() as u32;
    let _ = field.set_selection_range(caret, caret);
    event.prevent_default();
    field.dispatch_event(&Event::new("input").ok()?).ok().map(drop)
}
