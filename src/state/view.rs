//! How the user looks at the run, as parameters of the page's link: the picture's layers, its
//! diagram, the side column's tab, the edited run of a comparison, and the way back to an article.

use super::{Changed, PageState, Side};
use explainer::Parts;
use link::Link;

/// A parameter that a link has or lacks, as its key and its only value.
type Switch = (&'static str, &'static str);

const DIAGRAM_CLOSED: Switch = ("explore.diagram", "closed");
const SECOND_SIDE: Switch = ("explore.side", "2");
const BACK_TO_ARTICLE: Switch = ("explore.back", "article");
const TEXT_TAB: Switch = ("explore.tab", "text");
const SETTINGS_TAB: Switch = ("explore.tab", "settings");

/// The tabs of the side column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Tab {
    /// The explainer's form.
    Workbench,
    /// The editable text of a calculator.
    Text,
    #[default]
    Settings,
    /// The selected slide of the reader's lecture. It is in no link.
    Writing,
}

pub(super) fn is_switch(part: &(String, String)) -> bool {
    [DIAGRAM_CLOSED, SECOND_SIDE, BACK_TO_ARTICLE, TEXT_TAB, SETTINGS_TAB]
        .contains(&(&part.0, &part.1))
}

fn parameter((key, value): Switch) -> (String, String) {
    (key.into(), value.into())
}

impl PageState {
    /// Empty if all is as usual. A step decides about its view itself.
    pub(super) fn view_parameters(&self) -> Vec<(String, String)> {
        let mut parameters = Vec::new();
        if self.lesson.shown_step().is_some() {
            return parameters;
        }
        if self.chosen_parts != self.run().first_parts() {
            let all = self.run().parts();
            let chosen = all.iter().filter(|part| self.chosen_parts.has_listed(all, part));
            let keys: Vec<_> = chosen.map(|part| part.key).collect();
            parameters.push((Parts::LINK_KEY.into(), keys.join(",")));
        }
        let other_tab = Some(self.tab).filter(|tab| *tab != self.usual_tab());
        for (switch, is_on) in [
            (TEXT_TAB, other_tab == Some(Tab::Text)),
            (SETTINGS_TAB, other_tab == Some(Tab::Settings)),
            (DIAGRAM_CLOSED, self.is_diagram_offered),
            (SECOND_SIDE, self.edited_side == Side::Second),
            (BACK_TO_ARTICLE, self.lesson.waits_in_article),
        ] {
            if is_on {
                parameters.push(parameter(switch));
            }
        }
        parameters
    }

    pub(super) fn read_view(&mut self, link: &Link) {
        let has = |switch| link.parts.contains(&parameter(switch));
        self.is_diagram_offered = has(DIAGRAM_CLOSED);
        self.lesson.waits_in_article = has(BACK_TO_ARTICLE);
        if has(SECOND_SIDE) && self.runs.are_compared() {
            self.edited_side = Side::Second;
        }
        self.tab = if has(TEXT_TAB) && self.has_text() {
            Tab::Text
        } else if has(SETTINGS_TAB) {
            Tab::Settings
        } else {
            self.usual_tab()
        };
        self.read_layers(link);
    }

    /// A topic with a form opens on the form. A calculator opens on its text, unless that is a
    /// collapsed example or the link has a question. Everything else opens on its settings.
    fn usual_tab(&self) -> Tab {
        let is_collapsed = self.run().is_text_collapsed() && !self.run().has_own_data();
        if self.has_form() {
            Tab::Workbench
        } else if !self.has_text() || is_collapsed || self.charted_question().is_some() {
            Tab::Settings
        } else {
            Tab::Text
        }
    }

    pub fn show_tab(&mut self, tab: Tab) {
        self.tab = tab;
        self.changes.add(&[Changed::Link]);
    }

    pub(super) fn read_layers(&mut self, link: &Link) {
        let Some((_, list)) = link.parts.iter().find(|(key, _)| key == Parts::LINK_KEY) else {
            return;
        };
        let all = self.run().parts();
        let keys: Vec<_> = list.split(',').filter(|key| !key.is_empty()).collect();
        if let Some(unknown) = keys.iter().find(|key| all.iter().all(|part| part.key != **key)) {
            self.messages
                .say(&format!("{}={unknown}", Parts::LINK_KEY), "this picture has no such layer");
        }
        self.chosen_parts = Parts::named(all, &keys);
    }

    /// Like `link_to_explore`, for a figure of an article.
    pub fn link_from_article(&self) -> Link {
        let mut link = self.link_to_explore();
        link.parts.push(parameter(BACK_TO_ARTICLE));
        link
    }
}
