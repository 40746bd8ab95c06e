//! One simulation run of an explainer: its settings, actions, checkpoints and playback position.

mod change;
mod checkpoints;
mod experiment;
mod lists;
mod opening;
mod player;
mod replay;
mod version;
mod workbench;

use self::checkpoints::Checkpoints;
use self::opening::SessionOpening;
use crate::extras::early_meta;
use crate::lesson::library;
use crate::{Entry, Explainer, Opening, Overlay, OwnData};
use draw::scene::Subject;
use link::{Complaint, Link};
use sim::history::History;
use sim::{Micros, time};
use std::rc::Rc;

/// The minimum length of a run, in seconds of playback at normal speed. Even a run without events
/// needs a timeline on which the user can add actions.
const SHORTEST: u64 = 10;
/// The maximum interval between checkpoints, in seconds of playback at normal speed. A short
/// interval keeps seeking fast.
const STRIDE: u64 = 5;
const SEED: u64 = 7;
/// Marks a link that omits user-supplied data because the data did not fit.
pub const LEFT_OUT: &str = "own-data-left-out";

pub struct Session<E: Explainer> {
    settings: E::Settings,
    seed: u64,
    data: E::Data,
    /// Replaced with each paste or edit. Its address tells data apart that is too large to be
    /// compared as a link.
    data_identity: Rc<()>,
    /// The parts of the link that make the run an author's figure. The session only writes them
    /// back.
    figure_parts: Vec<(String, String)>,
    /// The value of the link's part [`pasted`](crate::pasted), which is only written back, too.
    pasted: Option<String>,
    overlay: Overlay,
    history: History<E::Action>,
    /// The actions of the history's current branch, without those that the run skips.
    actions: Vec<(Micros, E::Action)>,
    /// The settings for which the history was made. `None` until the user changes a setting or the
    /// seed.
    original_settings: Option<E::Settings>,
    follow: Option<Subject>,
    /// Whether the run that is being computed may have lost the followed subject.
    is_follow_unchecked: bool,
    now: Micros,
    world: E,
    checkpoints: Checkpoints<E>,
    view_cache: E::ViewCache,
    pending: Option<change::Pending<E>>,
}

pub const fn entry<E: Explainer>() -> Entry {
    Entry {
        meta: early_meta::<E>(),
        schema: <E::Settings as crate::SettingsSchema>::SCHEMA,
        open: |link| begin::<E>(link).finish(),
        begin: begin::<E>,
        lessons: library::of::<E>,
    }
}

fn owned<E: Explainer>(data: &E::Data) -> bool {
    let (parts, out) = data.to_link();
    out.is_some() || !parts.is_empty()
}

fn begin<E: Explainer>(link: &Link) -> Box<dyn Opening> {
    Box::new(SessionOpening::<E>::new(link, E::Data::default()))
}

impl<E: Explainer> Session<E> {
    pub fn open(link: &Link) -> (Self, Vec<Complaint>) {
        SessionOpening::new(link, E::Data::default()).into_session()
    }

    /// Whether `subject` exists now or at any checkpoint. A message, for instance, exists for only
    /// part of the run.
    fn has(&self, subject: Subject) -> bool {
        let worlds = self.checkpoints.iter().map(|checkpoint| &checkpoint.world);
        worlds.chain([&self.world]).any(|world| world.name(subject).is_some())
    }

    fn replace_history(&mut self, history: History<E::Action>) {
        self.history = history;
        self.original_settings = None;
    }

    fn last(&self) -> &E {
        &self.checkpoints.last().world
    }

    /// Fails if `at` is past the latest time at which the run accepts actions.
    fn check_moment(&self, at: Micros) -> Result<(), String> {
        let latest = E::latest(&self.settings);
        if at <= latest {
            Ok(())
        } else {
            Err(format!(
                "this run takes actions in its first {} s only; choose an earlier moment",
                time::seconds(latest)
            ))
        }
    }

    /// The number of user actions at or before `at`.
    fn actions_by(&self, at: Micros) -> usize {
        self.actions.partition_point(|(then, _)| *then <= at)
    }
}
