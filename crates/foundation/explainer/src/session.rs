//! One simulation run of a topic: its settings, actions, checkpoints and playback position.
//!
//! A session simulates its whole run ahead, and keeps copies of the *world* (the simulation's
//! state) as checkpoints. To show a time, it clones the checkpoint before it, and simulates on from
//! there. After any change of its input, it simulates the affected part of the run again.
//!
//! | module | job |
//! | --- | --- |
//! | `opening` | makes a session from a link |
//! | `change` | begins a change, and computes it in small steps |
//! | `replay` | simulates the run to its end |
//! | `checkpoints` | keeps copies of the world, within a memory limit |
//! | `experiment` | decides which actions still apply after a change of settings |
//! | `plain`, `extras` | implement `PlainPlayer` and `Player`, the page's interfaces |

mod change;
mod checkpoints;
mod experiment;
mod extras;
mod opening;
mod plain;
mod replay;

pub use extras::entry;

use self::checkpoints::Checkpoints;
use self::extras::AsPlayer;
use self::opening::SessionOpening;
use crate::player::Stop;
use crate::settings::SettingKey;
use crate::{Explainer, Meta, Overlay, OwnData, PlainEntry, SettingsSchema};
use draw::scene::Subject;
use link::{Complaint, Link};
use sim::history::History;
use sim::{Micros, time};
use std::rc::Rc;

/// The usual interval between checkpoints, in seconds of playback at normal speed. A short interval
/// keeps seeking fast.
const CHECKPOINT_SECONDS: u64 = 5;
/// The seed of a link that names none.
const DEFAULT_SEED: u64 = 7;
/// Marks a link that omits user-supplied data because the data did not fit.
pub const LEFT_OUT: &str = "own-data-left-out";

/// A run of the topic whose world is `E`.
pub struct Session<E: Explainer> {
    settings: E::Settings,
    seed: u64,
    data: E::Data,
    /// Replaced with each paste or edit. Data is compared by its encoding in a link; if it is too
    /// large for that, the address of this `Rc` is compared instead.
    data_identity: Rc<()>,
    /// The link's parameters that make the run an author's figure. The session only writes them
    /// back.
    figure_parts: Vec<(String, String)>,
    /// The value of the link's parameter [`pasted`](crate::pasted), which is only written back,
    /// too.
    pasted: Option<String>,
    overlay: Overlay,
    /// All of the user's actions. Acting after a rewind begins a new branch.
    history: History<E::Action>,
    /// The actions of the history's current branch, without those that the run skips.
    actions: Vec<(Micros, E::Action)>,
    /// The settings for which the history was made. `None` until the user changes a setting or the
    /// seed.
    original_settings: Option<E::Settings>,
    /// The object that the user has selected in the picture.
    follow: Option<Subject>,
    /// Whether the run that is being computed may no longer have the selected object.
    is_follow_unchecked: bool,
    now: Micros,
    /// The state at the time `now`.
    world: E,
    /// Set if `world` is the state after one step of an algorithm. It may then lack other events of
    /// the time `now`, so no simulation goes on from it.
    stop: Option<Stop>,
    checkpoints: Checkpoints<E>,
    view_cache: E::ViewCache,
    /// The change that is being computed. Until it is complete, `now` and `world` are the old ones.
    pending: Option<change::Pending<E>>,
    /// `None` without the topic's extras.
    as_player: Option<&'static AsPlayer<E>>,
}

/// The type-erased entry point of a topic without its extras, for `register!`.
pub const fn plain_entry<E: Explainer>() -> PlainEntry {
    PlainEntry {
        meta: short_meta::<E>(),
        schema: E::Settings::SCHEMA,
        begin: |link| Box::new(SessionOpening::<E>::new(link, E::Data::default(), None)),
    }
}

/// See `PlainEntry::meta`.
const fn short_meta<E: Explainer>() -> &'static Meta {
    // The `const` block makes the value static, and keeps the omitted texts out of the module.
    const { &Meta { claim: "", sources: &[], simplified: &[], agreement: "", ..E::META } }
}

/// Whether the user has supplied any data, whether or not it fits into a link.
fn is_user_supplied(data: &impl OwnData) -> bool {
    let (parameters, too_large) = data.to_link();
    too_large.is_some() || !parameters.is_empty()
}

/// The message for a link's parameter that the topic does not know.
fn no_such_setting(key: &str) -> String {
    format!("there is no setting called “{key}” here")
}

/// A complaint about an action, which names it as a link does.
fn action_complaint(at: Micros, action: &str, why: String) -> Complaint {
    Complaint::new(format!("do={}:{}", time::with_unit(at), link::shorten(action)), why)
}

/// The variant of the topic's enum `Setting` for an index in its schema.
fn setting_at<E: Explainer>(index: usize) -> Option<<E::Settings as SettingsSchema>::Setting> {
    <E::Settings as SettingsSchema>::Setting::ALL.get(index).copied()
}

impl<E: Explainer> Session<E> {
    /// Computes the run of a link. Also returns a complaint for each part of the link that was
    /// rejected.
    pub fn open(link: &Link) -> (Self, Vec<Complaint>) {
        Self::begin_with_extras(link).into_session()
    }

    /// Whether `subject` exists now or at any checkpoint. A message, for instance, exists for only
    /// part of the run.
    fn ever_has(&self, subject: Subject) -> bool {
        self.worlds().any(|world| world.name(subject).is_some())
    }

    /// The worlds of all checkpoints, and the present one.
    fn worlds(&self) -> impl Iterator<Item = &E> {
        self.checkpoints.iter().map(|checkpoint| &checkpoint.world).chain([&self.world])
    }

    /// Starts over with these actions, which belong to the current settings.
    fn replace_history(&mut self, history: History<E::Action>) {
        self.history = history;
        self.original_settings = None;
    }

    /// The world at the end of the run.
    fn final_world(&self) -> &E {
        &self.checkpoints.last().world
    }

    /// Fails if `at` is past the latest time at which the run accepts actions.
    fn check_moment(&self, at: Micros) -> Result<(), String> {
        let latest = E::latest(&self.settings);
        if at <= latest {
            return Ok(());
        }
        let seconds = time::seconds(latest);
        Err(format!(
            "this run takes actions in its first {seconds} s only; choose an earlier moment"
        ))
    }

    /// The number of user actions at or before `at`.
    fn action_count_at(&self, at: Micros) -> usize {
        self.actions.partition_point(|(time, _)| *time <= at)
    }
}
