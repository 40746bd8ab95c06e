//! The layers that the user has chosen under “Show in the picture”, as a parameter of a shared
//! link.

use super::PageState;
use explainer::Parts;
use link::Link;

impl PageState {
    /// `None` if the picture has its usual layers.
    pub(super) fn layers_parameter(&self) -> Option<(String, String)> {
        if self.lesson.shown_step().is_some() || self.chosen_parts == self.run().first_parts() {
            return None;
        }
        let all = self.run().parts();
        let chosen = all.iter().filter(|part| self.chosen_parts.has_listed(all, part));
        let keys: Vec<_> = chosen.map(|part| part.key).collect();
        Some((Parts::LINK_KEY.into(), keys.join(",")))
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
}
