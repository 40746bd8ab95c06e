//! The line under an answer's field: how the answer was read, the readings to choose from, or what
//! is wrong with it.
//!
//! A typed number can be obvious, interpreted (as when a unit is converted), or ambiguous. An
//! ambiguous one counts as an answer only after the reader has chosen one of its meanings.

use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use explainer::words::capitalised;
use leptos::html;
use leptos::prelude::*;
use practice::typed::{self, Field, Meaning, Reading};

/// Selects the fields whose text does not count as an answer yet.
pub const UNSETTLED: &str = "input[aria-invalid=true]";

#[derive(Clone, Copy)]
pub struct TypedAnswer {
    /// The `node_ref` of the answer's field.
    pub input: NodeRef<html::Input>,
    choices: NodeRef<html::P>,
    reading: State<Option<Reading>>,
    error: State<String>,
}

impl TypedAnswer {
    pub fn empty() -> TypedAnswer {
        TypedAnswer {
            input: NodeRef::new(),
            choices: NodeRef::new(),
            reading: State::new(None),
            error: State::new(String::new()),
        }
    }

    /// Reads a text that may be unfinished, and so shows no error.
    pub fn preview(self, text: &str, field: &Field) -> Option<f64> {
        self.error.set(String::new());
        self.reading.set(typed::read(text, field).ok());
        self.reading.get_untracked()?.value()
    }

    /// Reads a finished text. A reading that the reader has chosen for it stays.
    pub fn finish(self, text: &str, field: &Field) -> Option<f64> {
        match (typed::read(text, field), self.reading.get_untracked()) {
            (Ok(Reading::Ambiguous(meanings)), Some(Reading::Interpreted(chosen)))
                if meanings.contains(&chosen) =>
            {
                Some(chosen.value)
            }
            (Ok(_), _) => self.preview(text, field),
            (Err(why), _) => {
                self.error.set(capitalised(&why) + ".");
                None
            }
        }
    }

    /// For the field's `aria-invalid`.
    pub fn is_unsettled(self) -> bool {
        !self.error.get().is_empty() || matches!(self.reading.get(), Some(Reading::Ambiguous(_)))
    }

    /// Moves the keyboard's focus to the readings, if there are several. Their container takes it,
    /// so that a second Enter chooses none by accident.
    pub fn point_at_choices(self) {
        if let Some(Reading::Ambiguous(_)) = self.reading.get_untracked()
            && let Some(choices) = self.choices.get_untracked()
        {
            choices.set_tab_index(-1);
            let _ = choices.focus();
        }
    }

    fn choose(self, meaning: Meaning) {
        if let Some(input) = self.input.get_untracked() {
            let _ = input.focus();
        }
        self.reading.set(Some(Reading::Interpreted(meaning)));
    }
}

#[component]
pub fn AnswerReading(
    typed: TypedAnswer,
    /// Gets the reading that the reader presses.
    on_choice: impl Fn(f64) + Clone + 'static,
    hidden: impl Fn() -> bool + Send + 'static,
) -> impl IntoView {
    let meanings = Memo::new(move |_| meanings(typed.reading.get()));
    let choice = move |meaning: Meaning| {
        let on_choice = on_choice.clone();
        let words = meaning.words.clone();
        let choose = move |_| {
            typed.choose(meaning.clone());
            on_choice(meaning.value);
        };
        view! { <button type="button" on:click=choose>{words}</button> }
    };
    let content = move |meanings: Vec<Meaning>| match &meanings[..] {
        [] => ().into_any(),
        [only] => view! { <span>"Read as " <b>{only.words.clone()}</b></span> }.into_any(),
        _ => view! {
            <span>"Which do you mean?"</span>
            {meanings.into_iter().map(&choice).collect_view()}
        }
        .into_any(),
    };
    view! {
        <div class="answer-reading" hidden=hidden>
            <p role="status" node_ref=typed.choices>
                <Remount on=meanings children=content />
            </p>
            <p role="alert" prop:textContent=move || typed.error.get() />
        </div>
    }
}

/// The meanings that the line shows.
fn meanings(reading: Option<Reading>) -> Vec<Meaning> {
    match reading {
        None | Some(Reading::Obvious(_)) => Vec::new(),
        Some(Reading::Interpreted(meaning)) => vec![meaning],
        Some(Reading::Ambiguous(meanings)) => meanings,
    }
}
