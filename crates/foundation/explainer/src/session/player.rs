//! Implements [`Player`], the page's type-erased interface, for a session of any topic. The modules
//! below implement its supertraits.
//!
//! The traits in [`crate::player`] document the methods.

mod editors;
mod pictures;
mod results;
mod settings;
mod timeline;

use super::{DEFAULT_SEED, LEFT_OUT, Session, SessionOpening};
use crate::extras::{early_meta, if_loaded, query};
use crate::lesson::library;
use crate::player::Version;
use crate::{
    Explainer, Lesson, LinkAction, Meta, Opening, OwnData, Player, RelatedLink, SettingsSchema,
    pasted,
};
use draw::scene::Subject;
use link::Link;
use sim::Micros;

impl<E: Explainer> Player for Session<E> {
    fn meta(&self) -> &'static Meta {
        if_loaded::<E>().map_or(early_meta::<E>(), |extras| extras.meta)
    }

    fn has_extras(&self) -> bool {
        if_loaded::<E>().is_some()
    }

    fn lessons(&self) -> &'static [Lesson] {
        library::of::<E>()
    }

    fn related(&self) -> Vec<RelatedLink> {
        query::<E, _>(|extras| (extras.related)(&self.world))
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

    fn begin_beside(&self, link: &Link) -> Box<dyn Opening> {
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
        Box::new(SessionOpening::<E>::new(&link, data))
    }

    fn version(&self) -> Option<Version> {
        if_loaded::<E>().map(|extras| (extras.version)(self))
    }

    fn begin_restore(&mut self, version: &Version, at: Micros) {
        query::<E, _>(|extras| (extras.begin_restore)(self, version, at))
    }

    fn digest(&self) -> u64 {
        query::<E, _>(|extras| (extras.digest)(&self.world))
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn duplicate(&self) -> Box<dyn Player> {
        Box::new(Session::<E> {
            settings: self.settings.clone(),
            data: self.data.clone(),
            data_identity: self.data_identity.clone(),
            overlay: self.overlay.clone(),
            figure_parts: self.figure_parts.clone(),
            pasted: self.pasted.clone(),
            history: self.history.clone(),
            actions: self.actions.clone(),
            original_settings: self.original_settings.clone(),
            world: self.world.clone(),
            checkpoints: self.checkpoints.clone(),
            view_cache: E::ViewCache::default(),
            pending: None,
            ..*self
        })
    }
}

impl<E: Explainer> Session<E> {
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
