//! Keeps the reader's run and open dialog when the page reloads itself after a deploy.

use super::{Dialog, PageContext};
use crate::web::dom::browser;
use crate::web::dom::hosting::{self, Reload};
use link::Link;

const DIALOGS: [Dialog; 6] = [
    Dialog::Lessons,
    Dialog::Data,
    Dialog::Share,
    Dialog::Keys,
    Dialog::About,
    Dialog::FigureEditor,
];

/// The dialog that was open before the reload. It says so only once.
pub fn take_dialog() -> Option<Dialog> {
    hosting::take_note().and_then(|note| DIALOGS.into_iter().find(|dialog| *dialog as u8 == note))
}

pub(super) fn outlast(page: PageContext) {
    hosting::before_reload(move || {
        if page.run().with_untracked(|run| run.data_missing_from_link().is_some()) == Some(true) {
            return Reload::WouldLoseData;
        }
        page.borrow_mut(|state, devices| {
            if state.writes_address() {
                devices.timers.address = None;
                browser::replace_fragment(&link::write(&Link {
                    play: state.playback.is_playing(),
                    ..state.address()
                }));
            }
        });
        Reload::WithNote(page.layout.dialog.get_untracked().map(|dialog| dialog as u8))
    });
}
