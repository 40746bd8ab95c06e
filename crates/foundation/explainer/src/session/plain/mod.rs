//! Implements [`PlainPlayer`] for a session of any topic. The modules below implement its
//! supertraits, which document the methods.

mod editor;
mod log;
mod pictures;
mod settings;
mod timeline;

use super::{DEFAULT_SEED, LEFT_OUT, Session, SessionOpening, short_meta};
use crate::{
    Explainer, LinkAction, Meta, OwnData, PlainOpening, PlainPlayer, Player, SettingsSchema, pasted,
};
use draw::scene::Subject;
use link::Link;

impl<E: Explainer> PlainPlayer for Session<E> {
    fn meta(&self) -> &'static Meta {
        short_meta::<E>()
    }

    fn extras(&self) -> Option<&dyn Player> {
        Some((self.as_player?.shared)(self))
    }

    fn extras_mut(&mut self) -> Option<&mut dyn Player> {
        Some((self.as_player?.exclusive)(self))
    }

    fn link(&self) -> Link {
        Link {
            slug: E::META.slug.into(),
            parts: self.link_parameters(),
            seed: (self.seed != DEFAULT_SEED).then_some(self.seed),
            at: (self.now > 0).then_some(self.now),
            actions: self.actions.iter().map(|(at, action)| (*at, action.to_link())).collect(),
            follow: self.follow.filter(|subject| self.ever_has(*subject)).map(Subject::word),
            ..Link::default()
        }
    }

    fn begin_plain_beside(&self, link: &Link) -> Box<dyn PlainOpening> {
        Box::new(self.opening_beside(link))
    }
}

impl<E: Explainer> Session<E> {
    /// Another run with the same data, and the settings of `link`.
    pub(super) fn opening_beside(&self, link: &Link) -> SessionOpening<E> {
        let mut data = self.data.clone();
        // Treat each setting that differs in the comparison run as a user's choice, which may
        // discard user-supplied data in that run.
        for (index, spec) in E::Settings::SCHEMA.iter().enumerate() {
            let given = link.parts.iter().rfind(|(key, _)| key == spec.key);
            if given.is_some_and(|(_, value)| *value != spec.write(self.settings.get(index))) {
                data.setting_chosen(spec);
            }
        }

        // The link may still have the discarded data, and would bring it back.
        let (before, _) = self.data.to_link();
        let (after, _) = data.to_link();
        let mut link = link.clone();
        link.parts.retain(|(key, value)| {
            let is_our_data =
                before.iter().any(|(old_key, old_value)| old_key == key && old_value == value);
            let is_kept = after.iter().any(|(kept_key, _)| kept_key == key);
            !is_our_data || is_kept
        });
        SessionOpening::new(&link, data, self.as_player)
    }

    /// The `key=value` parameters of the run's link. Settings at their defaults are left out.
    fn link_parameters(&self) -> Vec<(String, String)> {
        let mut parameters = Vec::new();
        for (index, spec) in E::Settings::SCHEMA.iter().enumerate() {
            let value = self.settings.get(index);
            if value != spec.default {
                parameters.push((spec.key.to_string(), spec.write(value)));
            }
        }

        let (data, too_large) = self.data.to_link();
        parameters.extend(data.into_iter().map(|(key, value)| (key.to_string(), value)));
        if too_large.is_some() {
            parameters.push((LEFT_OUT.to_string(), "1".to_string()));
        }

        if let Some(value) = &self.pasted {
            parameters.push((pasted::KEY.into(), value.clone()));
        }
        parameters.extend(self.overlay.to_link());
        parameters.extend_from_slice(&self.figure_parts);
        parameters
    }
}
