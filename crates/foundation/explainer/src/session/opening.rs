//! Opens a link as a session, step by step.

use super::checkpoints::Checkpoints;

use super::{LEFT_OUT, SEED, Session};
use crate::overlay::{self, Overlay};
use crate::player::SubjectAccess;
use crate::settings::SettingKey;
use crate::{
    Explainer, Opened, Opening, OwnData, SettingRules, SettingsSchema, link_parsers, pasted,
    revision,
};
use link::{Complaint, Link, call, shorten};
use sim::history::History;
use sim::time;
use std::rc::Rc;

pub(super) struct SessionOpening<E: Explainer> {
    session: Session<E>,

    follow: Option<String>,
    bad: Vec<Complaint>,
}

impl<E: Explainer> SessionOpening<E> {
    /// `data` is the reader's own data, if there is some that the link may not carry.
    pub fn new(link: &Link, mut data: E::Data) -> Self {
        let mut bad = Vec::new();
        let mut overlay = Overlay::default();
        let settings = read_parts::<E>(link, &mut data, &mut overlay, &mut bad);
        let mut actions = Vec::new();
        for (at, text) in &link.actions {
            match call::read::<E::Action>(text) {
                Ok(action) => actions.push((*at, action)),
                Err(why) => bad.push(Complaint::new(
                    format!("do={}:{}", time::with_unit(*at), shorten(text)),
                    why,
                )),
            }
        }
        let history = History::of(actions);
        let seed = link.seed.unwrap_or(SEED);
        let world = E::named(&settings, seed, &data, &overlay.names);
        let mut session = Session {
            pending: None,
            settings,
            seed,
            data,
            data_identity: Rc::default(),
            overlay,
            figure_parts: link
                .parts
                .iter()
                .filter(|(key, _)| link::figure::is_key(key))
                .cloned()
                .collect(),
            pasted: link
                .parts
                .iter()
                .rfind(|(key, _)| key == pasted::KEY)
                .map(|(_, value)| value.clone()),
            actions: history.actions().to_vec(),
            history,
            original_settings: None,
            follow: None,
            is_follow_unchecked: false,
            now: 0,
            world: world.clone(),
            checkpoints: Checkpoints::starting_with(world),
            view_cache: E::ViewCache::default(),
        };
        session.begin_replay(link.at.unwrap_or(0));
        SessionOpening { session, follow: link.follow.clone(), bad }
    }

    /// Opens a session whose replay has begun.
    pub fn of(session: Session<E>) -> Self {
        SessionOpening { session, follow: None, bad: Vec::new() }
    }

    pub fn into_session(mut self) -> (Session<E>, Vec<Complaint>) {
        while self.step() {}
        let SessionOpening { mut session, follow, mut bad } = self;
        session.follow =
            follow.as_deref().and_then(E::subject).filter(|subject| session.has(*subject));
        if let (Some(word), None) = (follow, session.follow) {
            let example =
                session.followable().first().map(|first| format!(", such as {}", first.word()));
            let why = format!(
                "write the name of something in the picture{}",
                example.unwrap_or_default()
            );
            bad.push(Complaint::new(format!("follow={word}"), why));
        }
        (session, bad)
    }
}

impl<E: Explainer> Opening for SessionOpening<E> {
    fn step(&mut self) -> bool {
        self.session.step(&mut self.bad)
    }
    fn progress(&self) -> f64 {
        self.session.share_done()
    }
    fn finish(self: Box<Self>) -> Opened {
        let (session, bad) = self.into_session();
        (Box::new(session), bad)
    }
}

/// Reads a link's settings, and adds its own data to `data` and an author's choices to `overlay`.
fn read_parts<E: Explainer>(
    link: &Link,
    data: &mut E::Data,
    overlay: &mut Overlay,
    bad: &mut Vec<Complaint>,
) -> E::Settings {
    let mut settings = E::Settings::new();
    let (own, kept) = data.to_link();
    let bereft = own.is_empty() && kept.is_none();
    for (key, value) in &link.parts {
        if link::figure::is_key(key)
            || [crate::Parts::LINK_KEY, link::QUESTION_KEY, pasted::KEY].contains(&&**key)
        {
            continue;
        }
        if key == LEFT_OUT {
            if bereft {
                let why = "it was too large for this link, so it is missing here: paste it again";
                bad.push(Complaint::new("Your data", why));
            }
            continue;
        }
        let part = || format!("{}={}", shorten(key), shorten(value));
        if overlay::is_key(key) {
            let read = (link_parsers::installed().overlay)(overlay, key, value, E::NAME_GROUPS);
            bad.extend(read.err().map(|why| Complaint::new(part(), why)));
            continue;
        }
        if key == revision::KEY {
            bad.extend(revision::read(value).err().map(|why| Complaint::new(part(), why)));
            continue;
        }
        match E::Settings::SCHEMA.iter().position(|spec| spec.key == key) {
            Some(i) => match E::Settings::SCHEMA[i].read(value) {
                Ok(value) => settings.set(i, value),
                Err((nearest, why)) => {
                    if let Some(value) = nearest {
                        settings.set(i, value);
                    }
                    bad.push(Complaint::new(part(), why));
                }
            },
            None => match data.read_link(key, value) {
                Some(Ok(())) => {}
                Some(Err(why)) => bad.push(Complaint::new(part(), why)),
                None => bad.push(Complaint::new(
                    part(),
                    format!("there is no setting called “{key}” here"),
                )),
            },
        }
    }
    for (setting, why) in settings.caveats() {
        let start = format!("{}=", setting.key());
        if let Some(told) = bad.iter_mut().find(|told| told.part.starts_with(&start)) {
            // Only the range is kept, because `why` names the value that is really used.
            let spec = E::Settings::SCHEMA.iter().find(|spec| spec.key == setting.key());
            let mut given = link.parts.iter().filter(|(key, _)| key == setting.key());
            let range =
                given.find_map(|(_, value)| (link_parsers::installed().range_error)(spec?, value));
            told.why = format!("{}. {why}", range.as_ref().unwrap_or(&told.why));
        }
    }
    settings
}
