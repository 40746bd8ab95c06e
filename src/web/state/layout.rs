//! The part of a page's state that only concerns its appearance, such as the open dialog and tab.
//! `PageState` does not depend on it.

use crate::state::OpenedLink;
use crate::web::dom::signal::State;
use draw::scene::Subject;
use explainer::Camera;
use teaching::snapshots::Screen;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Dialog {
    Lessons,
    Data,
    Share,
    Keys,
    About,
    FigureEditor,
}

/// The tabs of the side column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Tab {
    /// The explainer's form.
    Workbench,
    /// The editable text of a calculator.
    Text,
    #[default]
    Settings,

    /// The selected slide of the reader's lecture.
    Writing,
}

#[derive(Clone, Copy)]
pub struct Layout {
    pub dialog: State<Option<Dialog>>,
    pub tab: State<Tab>,
    /// The size of the picture’s text in pixels, where the size does not follow from the window.
    pub text: State<f32>,
    /// The zoom and position of a picture that the user can pan, such as a drawing board.
    pub camera: State<Option<Camera>>,
    /// The subject under the pointer, such as a server.
    pub focus: State<Option<Subject>>,
    /// Whether the user has opened the side column during a comparison, where it is hidden by
    /// default.
    pub column: State<bool>,
    /// Whether the search for failures is open.
    pub breaking: State<bool>,
}

impl Layout {
    pub fn new(opened: &OpenedLink) -> Layout {
        Layout {
            dialog: State::new(None),
            tab: State::new(first_tab(opened)),
            text: State::new(Screen::ARTICLE.text),
            camera: State::new(None),
            focus: State::new(None),
            column: State::new(false),
            breaking: State::new(false),
        }
    }
}

/// A topic with a form opens on the form. A calculator opens on its text, unless that is a
/// collapsed example or a prepared question is open. Everything else opens on its settings.
fn first_tab(opened: &OpenedLink) -> Tab {
    let run = opened.runs.first();
    let is_collapsed = run.is_text_collapsed() && !run.has_own_data();
    if run.extras().is_some_and(|run| !run.form_label().is_empty()) {
        Tab::Workbench
    } else if run.text_label().is_empty() || is_collapsed || opened.asked.is_some() {
        Tab::Settings
    } else {
        Tab::Text
    }
}
