//! The fields of the whole lecture: its author, its opening and recap, and its language.

use super::super::desk::use_desk;
use super::super::fields::{TextArea, TextField};
use crate::web::dom::signal::State;
use leptos::prelude::*;
use teaching::lesson::draft::Draft;
use teaching::lesson::{IN_PRACTICE, RECAP, is_language_tag};

#[component]
pub fn LessonForm(draft: Draft) -> impl IntoView {
    let desk = use_desk();
    // Makes the input handler of a field. Typing under one `name` is undone as a whole.
    let setter = |name, set: fn(&mut Draft, String)| {
        Callback::new(move |text| {
            desk.update(|writing| writing.edit(Some(name), |draft| set(draft, text)))
        })
    };
    let set_author = setter("author", |draft, text| draft.author = text);
    let set_opening = setter("opening", |draft, text| draft.opening = text);
    let set_recap = setter("recap", |draft, text| draft.recap = text);
    let set_practice = setter("practice", |draft, text| draft.in_practice = text);
    let set_language = setter("language", |draft, text| draft.language = text);
    let set_recap_title = setter(RECAP, |draft, text| draft.recap_title = text);
    let set_practice_title = setter(IN_PRACTICE, |draft, text| draft.in_practice_title = text);
    let heading_for = |usual| format!("Your heading for “{usual}”");
    view! {
        <div class="contents">
            <TextField label="Your name" value=draft.author on_input=set_author />
            <details>
                <summary>"Opening and recap"</summary>
                <TextArea
                    label="Opening: the problem, in everyday words"
                    value=draft.opening
                    on_input=set_opening
                />
                <TextArea label=RECAP value=draft.recap on_input=set_recap />
                <TextArea label=IN_PRACTICE value=draft.in_practice on_input=set_practice />
            </details>
            <details>
                <summary>"In another language"</summary>
                <LanguageField value=draft.language on_input=set_language />
                <TextField
                    label=heading_for(RECAP)
                    value=draft.recap_title
                    on_input=set_recap_title
                />
                <TextField
                    label=heading_for(IN_PRACTICE)
                    value=draft.in_practice_title
                    on_input=set_practice_title
                />
                <p class="soft">
                    "For a value without its English unit, write {lost:number} in place of {lost}."
                </p>
            </details>
        </div>
    }
}

#[component]
fn LanguageField(value: String, on_input: Callback<String>) -> impl IntoView {
    let is_wrong = State::new(false);
    let on_input = Callback::new(move |typed: String| {
        let tag = typed.trim().to_ascii_lowercase();
        is_wrong.set(!tag.is_empty() && !is_language_tag(&tag));
        on_input.run(tag);
    });
    view! {
        <div class="contents">
            <TextField label="Language code, such as de or pt-BR" value on_input />
            <div class="soft" role="status">
                <Show when=move || is_wrong.get()>
                    <p>
                        "This is no language code, so it is not saved. Write de for German, or zh \
                         for Chinese."
                    </p>
                </Show>
            </div>
        </div>
    }
}
