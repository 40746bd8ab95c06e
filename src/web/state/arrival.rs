//! Lets a screen navigate to a topic's page and ask it to do something when it opens, such as
//! showing a dialog. The request waits here, because screens may not import each other.

use super::{Dialog, PageContext, Tab};
use crate::state::editor;
use crate::state::steps::navigation;
use crate::web::dom::browser;
use link::Link;
use std::cell::Cell;

/// What the next explainer's page does when it opens.
#[derive(Clone)]
pub enum Arrival {
    /// Opens the form in which a teacher edits a slide.
    Write,
    /// Starts presenting the lesson from its opening slide.
    Present,
    // These three open the dialog of the same name.
    Share,
    FigureEditor,
    Data,
    /// Gives the page's title the keyboard focus, which was lost when the article was removed.
    FromArticle,
    /// Replaces the editable text.
    Typed(String),
    /// Leads to the control of the setting with this name.
    Setting(String),
}

// These are thread-locals because every embedded figure includes this code, and `use_visit` would
// add to its download.
thread_local! {
    static ARRIVAL: Cell<Option<Arrival>> = const { Cell::new(None) };
    /// Whether the next link gets a new page, even if the open one could show it.
    static IS_ANEW: Cell<bool> = const { Cell::new(false) };
}

/// Follows a link and builds its page anew, even if it is the link that is open.
pub fn open_anew(fragment: &str, arrival: Option<Arrival>) {
    browser::push_fragment(fragment);
    rebuild(arrival);
}

/// Like `open_anew`, for a link to a topic that may be too long for a URL.
pub fn open_long(topic: &str, fragment: &str) {
    browser::push_fragment(&format!("#/{topic}"));
    browser::set_history_state(fragment);
    rebuild(None);
}

fn rebuild(arrival: Option<Arrival>) {
    ARRIVAL.set(arrival);
    IS_ANEW.set(true);
    if let (Some(window), Ok(event)) = (web_sys::window(), web_sys::Event::new("hashchange")) {
        let _ = window.dispatch_event(&event);
    }
}

/// Whether `open_anew` has made the latest change of the address. This resets the flag.
pub fn take_is_anew() -> bool {
    IS_ANEW.take()
}

/// Takes `find=` out of a link, for the page that it opens. Returns whether the link had it.
pub fn take_sought_setting(link: &mut Link) -> bool {
    let Some(index) = link.parts.iter().position(|(key, _)| key == link::FIND_KEY) else {
        return false;
    };
    let (_, name) = link.parts.remove(index);
    ARRIVAL.set(Some(Arrival::Setting(name)));
    true
}

/// Requests `Arrival::FromArticle`, unless something else has been requested.
pub fn leave_article() {
    ARRIVAL.set(ARRIVAL.take().or(Some(Arrival::FromArticle)));
}

/// Carries out the waiting request. Without one, this reopens the dialog that was open before the
/// page reloaded itself, if any.
pub fn arrive(page: PageContext) {
    match ARRIVAL.take() {
        Some(Arrival::Write) => open_editor(page),
        Some(Arrival::Present) => {
            page.update(|state| {
                state.pause();
                if let Some(place) = state.lesson.place {
                    state.enter(place);
                    navigation::turn_to(state, super::Leaf::Opening);
                }
            });
            page.present(true);
        }
        Some(Arrival::Share) => page.open_dialog(Dialog::Share),
        Some(Arrival::FigureEditor) => page.open_dialog(Dialog::FigureEditor),
        Some(Arrival::Data) => page.open_dialog(Dialog::Data),
        Some(Arrival::Typed(text)) => {
            let has_worksheet = page.try_update(|state| {
                navigation::leave_lesson(state);
                editor::set_text(state, &text);
                state.has_worksheet()
            });
            // A worksheet shows the text beside the picture. Otherwise the text is in a tab.
            if has_worksheet == Some(false) {
                page.update(|state| state.show_tab(Tab::Text));
            }
        }
        Some(Arrival::Setting(name)) => super::finding::go_to_setting_named(page, &name),
        Some(Arrival::FromArticle) => {
            browser::after_ms(0, || browser::focus("main [data-landing]"))
        }
        None => drop(page.layout.dialog.set(super::reload::take_dialog())),
    }
}

fn open_editor(page: PageContext) {
    page.update(|state| state.show_tab(Tab::Writing));
    page.layout.column.set(true);
    // On a phone, that also scrolls down to the form.
    browser::after_ms(0, || browser::focus("[data-tab=Slide]"));
}
