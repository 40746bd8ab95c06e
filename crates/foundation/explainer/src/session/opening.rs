//! Makes a session from a link such as `#/raft?servers=5&do=1s:crash(2)&t=2`, and computes its run
//! in small steps.
//!
//! Opening never fails. Each part of the link that cannot be used gets a complaint for the user,
//! and the rest applies.

use super::checkpoints::Checkpoints;
use super::extras::AsPlayer;
use super::{DEFAULT_SEED, LEFT_OUT, Session, action_complaint, is_user_supplied, no_such_setting};
use crate::overlay::{self, Overlay};
use crate::settings::SettingKey;
use crate::{
    Explainer, OwnData, Parts, PlainOpened, PlainOpening, PlainPlayer, SettingRules, SettingSpec,
    SettingsSchema, link_parsers, pasted, revision,
};
use link::{Complaint, Link, call, shorten};
use sim::Micros;
use sim::history::History;
use std::rc::Rc;

/// A session whose run is still being computed.
pub(super) struct SessionOpening<E: Explainer> {
    session: Session<E>,
    /// The link's `follow=`, the id of the object to select. It can be checked only when the run is
    /// complete.
    follow: Option<String>,
    complaints: Vec<Complaint>,
}

impl<E: Explainer> SessionOpening<E> {
    /// `data` is the user's own data, if there is some that the link may be too small for.
    pub fn new(link: &Link, mut data: E::Data, as_player: Option<&'static AsPlayer<E>>) -> Self {
        let mut complaints = Vec::new();
        let mut overlay = Overlay::default();
        let settings = read_parameters::<E>(link, &mut data, &mut overlay, &mut complaints);
        let history = History::of(read_actions::<E>(link, &mut complaints));
        let seed = link.seed.unwrap_or(DEFAULT_SEED);
        let figure_parts = link.parts.iter().filter(|(key, _)| link::figure::is_key(key));
        let pasted = link.parts.iter().rfind(|(key, _)| key == pasted::KEY);

        let world = E::named(&settings, seed, &data, &overlay.names);
        let mut session = Session {
            pending: None,
            as_player,
            settings,
            seed,
            data,
            data_identity: Rc::default(),
            overlay,
            figure_parts: figure_parts.cloned().collect(),
            pasted: pasted.map(|(_, value)| value.clone()),
            actions: history.actions().to_vec(),
            history,
            original_settings: None,
            follow: None,
            is_follow_unchecked: false,
            now: 0,
            stop: None,
            world: world.clone(),
            checkpoints: Checkpoints::starting_with(world),
            view_cache: E::ViewCache::default(),
        };
        session.begin_replay(link.at.unwrap_or(0));
        SessionOpening { session, follow: link.follow.clone(), complaints }
    }

    /// Opens a session whose replay has begun.
    pub fn of(session: Session<E>) -> Self {
        SessionOpening { session, follow: None, complaints: Vec::new() }
    }

    /// Computes the rest of the run, and selects the object that the link names.
    pub fn into_session(mut self) -> (Session<E>, Vec<Complaint>) {
        while self.step() {}
        let SessionOpening { mut session, follow, mut complaints } = self;

        session.follow =
            follow.as_deref().and_then(E::subject).filter(|subject| session.ever_has(*subject));
        if let Some(id) = follow
            && session.follow.is_none()
        {
            let followable = session.extras().map(|run| run.followable()).unwrap_or_default();
            let example = match followable.first() {
                Some(first) => format!(", such as {}", first.word()),
                None => String::new(),
            };
            let why = format!("write the name of something in the picture{example}");
            complaints.push(Complaint::new(format!("follow={id}"), why));
        }
        (session, complaints)
    }
}

impl<E: Explainer> PlainOpening for SessionOpening<E> {
    fn step(&mut self) -> bool {
        self.session.step(&mut self.complaints)
    }

    fn progress(&self) -> f64 {
        self.session.stage_progress()
    }

    fn finish_plain(self: Box<Self>) -> PlainOpened {
        let (session, complaints) = self.into_session();
        (Box::new(session), complaints)
    }
}

/// Parses a link's actions. Whether they are possible shows only when the run is computed.
fn read_actions<E: Explainer>(
    link: &Link,
    complaints: &mut Vec<Complaint>,
) -> Vec<(Micros, E::Action)> {
    let mut actions = Vec::new();
    for (at, text) in &link.actions {
        match call::read::<E::Action>(text) {
            Ok(action) => actions.push((*at, action)),
            Err(why) => complaints.push(action_complaint(*at, text, why)),
        }
    }
    actions
}

/// Reads a link's `key=value` parameters. Returns its settings, and adds the user's data to `data`,
/// and an author's names and note to `overlay`.
fn read_parameters<E: Explainer>(
    link: &Link,
    data: &mut E::Data,
    overlay: &mut Overlay,
    complaints: &mut Vec<Complaint>,
) -> E::Settings {
    let mut settings = E::Settings::new();
    let came_with_data = is_user_supplied(data);
    for (key, value) in &link.parts {
        if is_read_elsewhere(key) {
            continue;
        }
        if key == LEFT_OUT {
            if !came_with_data {
                let why = "it was too large for this link, so it is missing here: paste it again";
                complaints.push(Complaint::new("Your data", why));
            }
            continue;
        }

        let result = if overlay::is_key(key) {
            (link_parsers::installed().overlay)(overlay, key, value, E::NAME_GROUPS)
        } else if key == revision::KEY {
            revision::read(value).map(drop).map_err(String::from)
        } else if let Some(index) = E::Settings::SCHEMA.iter().position(|spec| spec.key == key) {
            read_setting(&mut settings, index, value)
        } else {
            data.read_link(key, value).unwrap_or_else(|| Err(no_such_setting(key)))
        };
        if let Err(why) = result {
            complaints.push(Complaint::new(format!("{}={}", shorten(key), shorten(value)), why));
        }
    }

    for (setting, caveat) in settings.simulator_limits().into_iter().chain(settings.caveats()) {
        add_caveat_to_complaint(complaints, link, E::Settings::SCHEMA, setting.key(), &caveat);
    }
    settings
}

/// Whether a parameter has no effect on the run, and is read by other code.
fn is_read_elsewhere(key: &str) -> bool {
    link::figure::is_key(key)
        || link::is_of_estimate(key)
        || link::is_of_explore(key)
        || [Parts::LINK_KEY, pasted::KEY].contains(&key)
}

/// A value that is out of range is an error, but still sets the nearest valid one.
fn read_setting<S: SettingsSchema>(
    settings: &mut S,
    index: usize,
    text: &str,
) -> Result<(), String> {
    match S::SCHEMA[index].read(text) {
        Ok(value) => {
            settings.set(index, value);
            Ok(())
        }
        Err((nearest, why)) => {
            if let Some(value) = nearest {
                settings.set(index, value);
            }
            Err(why)
        }
    }
}

/// If there is a complaint about the setting `key`, adds the topic's warning about that setting to
/// it.
fn add_caveat_to_complaint(
    complaints: &mut [Complaint],
    link: &Link,
    schema: &[SettingSpec],
    key: &str,
    caveat: &str,
) {
    let prefix = format!("{key}=");
    let Some(complaint) =
        complaints.iter_mut().find(|complaint| complaint.part.starts_with(&prefix))
    else {
        return;
    };

    // A complaint about a range ends with the value that is used instead. The caveat names the one
    // that is really used, so only the range is kept.
    let spec = schema.iter().find(|spec| spec.key == key);
    let mut given = link.parts.iter().filter(|(given_key, _)| given_key == key);
    let range_only =
        given.find_map(|(_, value)| (link_parsers::installed().range_error)(spec?, value));
    complaint.why = format!("{}. {caveat}", range_only.as_ref().unwrap_or(&complaint.why));
}
