//! The part of a page's state that only concerns its appearance, such as the open dialog.
//! `PageState` does not depend on it.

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

#[derive(Clone, Copy)]
pub struct Layout {
    pub dialog: State<Option<Dialog>>,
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

impl Default for Layout {
    fn default() -> Layout {
        Layout {
            dialog: State::new(None),
            text: State::new(Screen::ARTICLE.text),
            camera: State::new(None),
            focus: State::new(None),
            column: State::new(false),
            breaking: State::new(false),
        }
    }
}
