//! The state of the editor for embeddable figures, which all its components share.
//!
//! The `Draft` holds what the author has typed and chosen. From it and from the `Source`, the run
//! that was on the page, the `Editor` derives the figure's link, its frame options and its
//! mistakes.

use super::poster::Poster;
use super::source::{Pasted, Source};
use super::upload;
use crate::export::destinations::{DESTINATIONS, Destination, Form, MarkdownPicture};
use crate::export::draft::{CAPTION, Content, Draft, apply_renames};
use crate::export::hosted::Upload;
use crate::state::Topic;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::signal::State;
use crate::web::dom::visit::use_visit;
use crate::web::state::{OpenedLink, PageContext, open_link};
use crate::web::tools::export::Tab;
use crate::work::Item;
use draw::theme::Theme;
use leptos::html::{self, ElementType};
use leptos::prelude::*;
use link::Link;
use link::frame::{Frame, Show};
use teaching::{Lesson, figure};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// Runs are computed once the author has stopped typing for this long.
const DEBOUNCE_MS: u32 = 120;

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Pane {
    #[default]
    Edit,
    Export,
    Code,
    More,
}

#[derive(Clone, Copy)]
pub struct Editor {
    /// The page behind the dialog. The editor does not change its run.
    pub page: PageContext,
    pub is_playable: bool,
    pub has_note: bool,
    pub has_sliders: bool,
    /// Whether the editor has opened with a stored draft.
    pub is_continued: bool,
    pub source: State<Source>,
    pub draft: State<Draft>,
    /// The draft with the latest valid text of each field.
    pub valid: State<Draft>,
    /// `(default name, author's name)` for everything in the picture that the author has renamed.
    pub renames: State<Vec<(String, String)>>,
    /// Why one of the chosen controls does not work in this run.
    pub control_mistake: State<Option<String>>,
    pub readout_mistake: State<Option<String>>,
    /// What the author has to host: a copy of this site, or a download.
    pub upload: Upload,
    /// The address of the upload, as it was typed.
    pub address: State<String>,
    pub poster: Poster,
    pub pane: State<Pane>,
    pub export_tab: State<Tab>,
    pub markdown_picture: State<MarkdownPicture>,
    /// The message in the footer.
    pub status: State<String>,
    /// The figure as this editor has last saved it. `None` until the author changes something.
    stored: State<Option<Item>>,
    /// Each field with its key in `Draft::texts`. After a change of the run, the draft may have
    /// names without a field.
    pub text_fields: StoredValue<Vec<(String, HtmlElement)>, LocalStorage>,
    pub first_tab: NodeRef<html::Button>,
    /// The field for the code of an earlier figure.
    pub earlier_figure: NodeRef<html::Textarea>,
    focus_delay: Timer,
}

pub fn use_editor() -> Editor {
    expect_context()
}

impl Editor {
    pub fn new(page: PageContext) -> Editor {
        let source = page.with_untracked(Source::of);
        let pasted = use_visit::<Pasted>().write_value().0.take();
        let (mut draft, stored) = source.opening(pasted.as_ref());
        draft.moment = draft.moment.min(page.with_untracked(|state| state.runs.end()));
        let editor = Editor {
            page,
            is_playable: page.with_untracked(|state| state.run().is_playable()),
            has_note: page.pictures().has_note(),
            has_sliders: page.with_untracked(|state| state.has_sliders()),
            is_continued: stored.is_some(),
            source: State::new(source),
            draft: State::new(draft),
            valid: State::new(Draft::default()),
            renames: State::new(Vec::new()),
            control_mistake: State::new(None),
            readout_mistake: State::new(None),
            upload: upload::needed_upload(),
            address: State::new(upload::stored_address()),
            poster: Poster::new(),
            pane: State::new(Pane::Edit),
            export_tab: State::new(Tab::Picture),
            markdown_picture: State::new(pasted.as_ref().map(|it| it.picture).unwrap_or_default()),
            status: State::new(String::new()),
            stored: State::new(stored),
            text_fields: StoredValue::new_local(Vec::new()),
            first_tab: NodeRef::new(),
            earlier_figure: NodeRef::new(),
            focus_delay: Timer::new(),
        };
        // Derives `valid`.
        editor.edit(&|_| ());
        if let Some(pasted) = pasted {
            editor.take_address(&pasted.page);
            editor.take_poster(&pasted.poster);
        }
        editor
    }

    /// Changes and stores the draft, and updates `valid`.
    pub fn edit(self, change: &dyn Fn(&mut Draft)) {
        let mut draft = self.draft.get_untracked();
        change(&mut draft);
        // A text with a mistake keeps its last valid value, and a bad label is dropped.
        let earlier = self.valid.get_untracked();
        let mut valid = draft.clone();
        for (key, text) in &mut valid.texts {
            if self.text_mistake(&draft, key).is_some() {
                *text = earlier.text(key).into();
            }
        }
        for control in &mut valid.controls {
            if figure::label_error(&control.label).is_some() {
                control.label.clear();
            }
        }

        let has_changed = self.draft.set(draft);
        self.valid.set(valid);
        self.status.set(String::new());
        if has_changed {
            self.save();
        }
    }

    /// Saves the figure in the store of the author's work.
    fn save(self) {
        untrack(|| {
            let before = self.stored.get();
            self.stored.set(self.source.get().save(&self.draft.get(), &self.fragment(), before));
        });
    }

    pub fn text_mistake(self, draft: &Draft, key: &str) -> Option<String> {
        let text = draft.text(key).trim();
        if text.is_empty() {
            return None;
        }
        if key == CAPTION {
            return figure::caption_error(&draft.caption());
        }
        self.page.run().with_untracked(|player| player.parameter_error(key, text))?
    }

    /// Whether the draft has no mistake. If it has one, this shows it and focuses its field.
    pub fn validate(self) -> bool {
        let draft = self.draft.get_untracked();
        let fields = self.text_fields.try_get_value().unwrap_or_default();
        let (in_text, field) = fields
            .into_iter()
            .filter(|(key, _)| draft.uses_text(key))
            .find_map(|(key, field)| Some((self.text_mistake(&draft, &key)?, field)))
            .unzip();
        let in_figure = if draft.options.content == Content::Figure {
            self.control_mistake.get_untracked().or(self.readout_mistake.get_untracked())
        } else {
            None
        };
        let Some(mistake) = in_text.or(in_figure) else { return true };
        self.status.set(format!("Correct this first: {mistake}"));
        self.pane.set(Pane::Edit);
        if let Some(field) = field {
            self.focus_delay.start(0, move || _ = field.focus());
        }
        false
    }

    /// Focuses an element after the pending updates, which may create or reveal it.
    pub fn focus_soon<E: ElementType<Output: JsCast + Clone> + 'static>(self, target: NodeRef<E>) {
        self.focus_delay.start(0, move || {
            if let Some(element) = target.try_get_untracked().flatten() {
                let _ = element.unchecked_into::<HtmlElement>().focus();
            }
        });
    }

    /// Switches to a pane. Those that show results open only if the draft has no mistake.
    pub fn open(self, pane: Pane) {
        if matches!(pane, Pane::Edit | Pane::More) || self.validate() {
            self.pane.set(pane);
        }
    }

    pub fn content(self) -> Content {
        self.draft.get().options.content
    }

    pub fn destination(self) -> &'static Destination {
        DESTINATIONS.get(self.draft.get().destination).unwrap_or(&DESTINATIONS[0])
    }

    pub fn form(self) -> Form {
        self.destination().form
    }

    /// The lesson of the page behind the dialog.
    pub fn open_lesson(self) -> Option<&'static Lesson> {
        self.page.with_untracked(|state| Some(state.lesson.place?.lesson))
    }

    /// The open lesson, if the whole of it is embedded.
    pub fn embedded_lesson(self) -> Option<&'static Lesson> {
        let lesson = self.open_lesson()?;
        (self.content() == Content::Lesson).then_some(lesson)
    }

    /// The slugs of the figure's topics, with spaces between them. A teacher's own lesson may have
    /// steps in several.
    pub fn topics(self) -> String {
        let steps = self.embedded_lesson().into_iter().flat_map(|lesson| lesson.steps);
        let mut topics = vec![self.page.topic()];
        topics.extend(steps.map(|step| step.topic));
        topics.dedup();
        topics.join(" ")
    }

    /// The link that the embedded page opens.
    pub fn link(self) -> Link {
        let source = self.source.get();
        let mut draft = self.valid.get();
        for control in &mut draft.controls {
            let label = apply_renames(control.label.trim(), &self.renames.get());
            control.label =
                if figure::label_error(&label).is_none() { label } else { String::new() };
        }
        match draft.options.content {
            Content::Figure => draft.figure_link(&source.run, &source.figure),
            Content::Simulator => draft.run_link(&source.run),
            Content::Lesson => {
                let mut link = source.lesson.unwrap_or_default();
                // The lesson has to open within the chosen range of steps.
                if let Some((_, step)) = &mut link.lesson
                    && let Some((first, last)) = draft.options.frame.steps
                    && !(first..=last).contains(step)
                {
                    *step = first;
                }
                link
            }
        }
    }

    pub fn fragment(self) -> String {
        link::write(&self.link())
    }

    /// The frame's options, without those that the chosen content ignores.
    pub fn frame(self) -> Frame {
        let options = self.draft.get().options;
        Frame {
            show: if options.content == Content::Figure { Show::USUAL } else { options.frame.show },
            steps: if options.content == Content::Lesson { options.frame.steps } else { None },
            fit: options.size.height.is_some(),
            ..options.frame
        }
    }

    /// The theme that the author has chosen for the figure, or else the page's.
    pub fn theme(self) -> Theme {
        self.frame().theme.unwrap_or_else(browser::theme)
    }

    /// Computes a run in slices. It stops when `progress` is disposed.
    pub async fn compute(self, link: &Link, progress: State<Option<u8>>) -> Option<OpenedLink> {
        open_link(Topic::WithExtras(self.page.entry()?), None, link, Vec::new(), progress).await
    }
}

/// A signal that follows `text` whenever `text` has stopped changing.
pub fn debounced_signal(text: impl Fn() -> String + 'static) -> State<String> {
    let settled = State::new(untrack(&text));
    let timer = Timer::new();
    effect(move || {
        let text = text();
        timer.start(DEBOUNCE_MS, move || _ = settled.set(text));
    });
    settled
}
