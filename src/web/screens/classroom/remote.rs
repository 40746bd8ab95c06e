//! `Remote`, the handle through which components read and control a presentation's `Slideshow`.
//!
//! A “what if” is a change that the teacher makes to a slide's simulation, for example to answer a
//! student's question. It can be undone by restoring the slide.

use crate::state::slideshow::{Position, Slideshow};
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PageState, bookmark};
use leptos::prelude::on_cleanup;

/// A panel beside a slide's picture.
#[derive(Clone, Copy, PartialEq)]
pub enum Panel {
    /// Actions and settings that change the run.
    WhatIf,
    /// The step's explanation.
    Prose,
}

#[derive(Clone, Copy)]
pub struct Remote {
    pub page: PageContext,
    pub panel: State<Option<Panel>>,
    slideshow: State<Option<Slideshow>>,
}

impl Remote {
    pub fn new(page: PageContext) -> Remote {
        let remote = Remote { page, panel: State::new(None), slideshow: State::new(None) };
        let before_reload = bookmark::find(page);
        remote.begin();
        if let Some(position) = before_reload {
            remote.update(|slideshow, state| slideshow.show(state, position));
        }
        effect(move || {
            if let Some(position) = remote.position() {
                bookmark::save(page, position);
            }
        });
        on_cleanup(bookmark::forget);
        remote
    }

    /// Begins at the page's step.
    pub fn begin(self) {
        self.slideshow.set(self.page.try_update(Slideshow::begin).flatten());
    }

    pub fn position(self) -> Option<Position> {
        Some(self.slideshow.get()?.position)
    }

    /// Reads and subscribes like `PageContext::with`.
    pub fn with<T: Default>(self, read: impl FnOnce(&Slideshow, &PageState) -> T) -> T {
        self.slideshow
            .get()
            .map(|slideshow| self.page.with(|state| read(&slideshow, state)))
            .unwrap_or_default()
    }

    pub fn update(self, command: impl FnOnce(&mut Slideshow, &mut PageState)) {
        if let Some(mut slideshow) = self.slideshow.get_untracked() {
            self.page.update(|state| command(&mut slideshow, state));
            self.slideshow.set(Some(slideshow));
        }
    }

    pub fn toggle(self, panel: Panel) {
        self.panel.set(if self.panel.get_untracked() == Some(panel) { None } else { Some(panel) });
    }

    /// Whether the slide has a picture. Only then can it have a “what if”.
    pub fn has_run(self) -> bool {
        self.position().and_then(Position::step).is_some_and(|step| step.has_run())
    }

    /// Whether the “what if” panel is open, or the slide's run has been changed.
    pub fn is_in_what_if(self) -> bool {
        self.panel.get() == Some(Panel::WhatIf) || self.with(Slideshow::is_what_if)
    }

    pub fn close_what_if(self) {
        if self.panel.get_untracked() == Some(Panel::WhatIf) {
            self.panel.set(None);
        }
    }

    pub fn jump_to_number(self, number: usize) {
        self.close_what_if();
        self.update(|slideshow, state| {
            if let Err(why) = slideshow.jump_to_number(state, number) {
                state.messages.say(&format!("There is no slide {number}"), &why);
            }
        });
    }

    /// Undoes a “what if”.
    pub fn restore(self) {
        self.close_what_if();
        self.update(Slideshow::restore);
    }
}
