//! The state that the tabs of the export panel share: the user's choices and the status line.

use super::film::Kind;
use super::range;
use crate::export::file_name;
use crate::learning::speaker_notes::link_for_students;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, download, frame};
use crate::web::state::{PageContext, PageState};
use draw::theme::Theme;
use leptos::prelude::*;
use link::Link;

#[derive(Clone, Copy, PartialEq)]
pub enum PictureSize {
    AsOnPage,
    /// Width and height in pixels.
    Fixed(u32, u32),
    Typed,
}

/// The user's choices. They outlast a change of the tab.
#[derive(Clone)]
pub struct Choices {
    pub theme: Theme,
    pub has_caption: bool,
    pub picture_size: PictureSize,
    pub typed_width: u32,
    pub typed_height: u32,
    pub is_twice_as_sharp: bool,
    /// An index in `range::spans`.
    pub span: usize,
    /// The film's start and end time, as the user typed them.
    pub typed_range: [String; 2],
    pub film_width: u32,
    pub film_kind: Kind,
    pub speed_percent: u64,
    pub has_semicolons: bool,
}

/// Selects one of the choices.
pub type Field<T> = fn(&mut Choices) -> &mut T;

#[derive(Clone, Copy)]
pub struct Export {
    pub page: PageContext,
    pub choices: RwSignal<Choices>,
    pub status: State<String>,
}

pub fn use_export() -> Export {
    expect_context()
}

impl Export {
    pub fn new(page: PageContext, theme: Theme) -> Export {
        let choices = Choices {
            theme,
            has_caption: false,
            picture_size: PictureSize::AsOnPage,
            typed_width: 1200,
            typed_height: 630,
            is_twice_as_sharp: false,
            span: 0,
            typed_range: page.with_untracked(range::default_range),
            film_width: 640,
            film_kind: Kind::GIF,
            speed_percent: 100,
            has_semicolons: false,
        };
        Export { page, choices: RwSignal::new(choices), status: State::new(String::new()) }
    }

    pub fn chosen<T: Clone>(self, field: Field<T>) -> T {
        field(&mut self.choices.get()).clone()
    }

    pub fn choose<T>(self, field: Field<T>, value: T) {
        self.choices.update(|choices| *field(choices) = value);
        self.say("");
    }

    /// Shows a message in the status line.
    pub fn say(self, message: &str) {
        self.status.set(message.into());
    }

    /// The address of the run, without speaker's notes.
    pub fn address(self) -> String {
        browser::address(&link::write(&link_for_students(self.page.link())))
    }

    /// `suffix` includes the file's extension.
    pub fn file_name(self, suffix: &str) -> String {
        let link = |state: &PageState| Link { at: Some(state.runs.now()), ..state.run().link() };
        self.page.with_untracked(|state| file_name::stem(&link(state), state.run())) + suffix
    }

    pub fn save_text(self, suffix: &str, mime_type: &str, text: &str) {
        let name = self.file_name(suffix);
        self.say(&download_status(&name, browser::save(&name, mime_type, text)));
    }
}

pub fn download_status(name: &str, is_saved: bool) -> String {
    if !is_saved {
        "The browser did not save the file. If this page is part of another one, open it in its \
         own tab."
            .into()
    } else if browser::origin() == "null" && frame::embedded() {
        // A sandboxed frame may block downloads, and the page cannot find out whether it does.
        format!(
            "If {name} is not among your downloads, this frame blocks them. Open the page in its \
             own tab."
        )
    } else {
        download::started(name)
    }
}
