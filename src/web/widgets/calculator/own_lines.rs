//! Remembers the lines that the reader has written into a calculator, so that they can be put back
//! after an example, a question or a lesson has replaced them.

use crate::web::dom::visit::use_visit;
use crate::web::state::{PageContext, PageState, Side, use_page};
use explainer::PlainPlayer;
use leptos::prelude::*;

/// A topic's slug, and the reader's lines there. A link opens a new page, which finds them here.
#[derive(Default)]
struct LinesByTopic(Vec<(&'static str, String)>);

#[derive(Clone, Copy)]
pub struct OwnLines {
    page: PageContext,
    kept: StoredValue<LinesByTopic, LocalStorage>,
}

impl OwnLines {
    pub fn new() -> OwnLines {
        OwnLines { page: use_page(), kept: use_visit() }
    }

    fn get(self) -> Option<String> {
        let topic = self.page.topic();
        self.kept.with_value(|LinesByTopic(by_topic)| {
            by_topic.iter().find(|(slug, _)| *slug == topic).map(|(_, text)| text.clone())
        })
    }

    /// Keeps what the reader has typed.
    pub fn keep(self, text: &str) {
        // A form changes the text all the time, and has a button for Undo.
        if text.trim().is_empty() || self.page.with_untracked(PageState::has_form) {
            return;
        }
        let topic = self.page.topic();
        self.kept.update_value(|LinesByTopic(by_topic)| {
            by_topic.retain(|(slug, _)| *slug != topic);
            by_topic.push((topic, text.into()));
        });
    }

    /// Notes a text that has replaced `before` without typing: by a link, a paste, a slider or a
    /// button in the picture. It counts as the reader's own if it continues their lines, or if they
    /// have none yet, unless it comes from a lesson or a question.
    pub fn note_change(self, before: &str, now: &str) {
        let is_in_lesson = self.page.place().is_some();
        if is_in_lesson || self.get().is_some_and(|kept| kept != before) {
            return;
        }
        let is_own = self.page.with_untracked(|state| {
            let run = state.edited_run();
            state.question().is_none() && run.has_own_data() && !is_from_lesson(run)
        });
        if is_own {
            self.keep(now);
        }
    }

    /// The reader's lines, unless the editor shows them or the other run of a comparison has them.
    pub fn replaced(self, shown: &str) -> Option<String> {
        let other_side = match self.page.edited_side() {
            Side::First => Side::Second,
            Side::Second => Side::First,
        };
        let other = self.page.run_on(other_side);
        let other_has = |text: &str| {
            other.with_untracked(|run| run.annotated_text().text == text) == Some(true)
        };
        self.get().filter(|text| text != shown && !other_has(text))
    }
}

/// Whether a run's text equals the text of a step in one of the topic's lessons.
fn is_from_lesson(player: &dyn PlainPlayer) -> bool {
    let text = player.link().parts.into_iter().find(|(key, _)| key == player.text_link_key());
    let lessons = player.extras().map_or(&[][..], |run| teaching::lessons_of(run.entry()));
    let mut steps = lessons.iter().flat_map(|lesson| lesson.steps);
    text.is_some_and(|text| steps.any(|step| step.link().parts.contains(&text)))
}
