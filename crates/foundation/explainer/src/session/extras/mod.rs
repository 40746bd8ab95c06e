//! Implements [`Player`] for a session of any topic. The modules below implement its supertraits,
//! which document the methods. Only an [`Entry`] leads here, so a plain figure does not download
//! this code.

mod editors;
mod inspection;
mod results;
mod settings;
mod version;
mod workbench;

use super::{Session, SessionOpening};
use crate::{Entry, Explainer, Opened, Opening, Player, RelatedLink, SettingsSchema};
use link::Link;

/// Turns a session into a `Player`. The code that makes these pointers downloads the extras, so a
/// session cannot do that by itself.
pub(super) struct AsPlayer<E: Explainer> {
    pub shared: fn(&Session<E>) -> &dyn Player,
    pub exclusive: fn(&mut Session<E>) -> &mut dyn Player,
}

/// The type-erased entry points of a topic with its extras, for `register!`.
pub const fn entry<E: Explainer>() -> Entry {
    Entry {
        meta: &E::META,
        schema: E::Settings::SCHEMA,
        open: |link| begin::<E>(link).finish(),
        begin: begin::<E>,
        guess: || E::CALCULATOR?.guess(),
    }
}

fn begin<E: Explainer>(link: &Link) -> Box<dyn Opening> {
    Box::new(Session::<E>::begin_with_extras(link))
}

impl<E: Explainer> Session<E> {
    pub(super) fn begin_with_extras(link: &Link) -> SessionOpening<E> {
        let as_player = const { &AsPlayer { shared: |run| run, exclusive: |run| run } };
        SessionOpening::new(link, E::Data::default(), Some(as_player))
    }
}

impl<E: Explainer> Opening for SessionOpening<E> {
    fn finish(self: Box<Self>) -> Opened {
        let (session, complaints) = self.into_session();
        (Box::new(session), complaints)
    }
}

impl<E: Explainer> Player for Session<E> {
    fn entry(&self) -> &'static Entry {
        const { &entry::<E>() }
    }

    fn related(&self) -> Vec<RelatedLink> {
        self.world.related()
    }

    fn begin_beside(&self, link: &Link) -> Box<dyn Opening> {
        Box::new(self.opening_beside(link))
    }

    fn digest(&self) -> u64 {
        sim::digest(&self.world)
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
