//! A browser follows a link, and links are deleted or expire.

use super::{Caption, Site, Stage, USERS, brief, say};
use crate::model::{Answerer, Browser, Key, State};
use crate::settings::DAY;
use crate::site::Invariant;
use derive_where::derive_where;
use explainer::Tone;
use explainer::words::{count, no_such, within};
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{STEP, Story};

const HOP: Micros = 600 * MS;

/// A wire of the server.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Leg {
    Browser(usize),
    Cache,
    Database,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Hop {
    pub leg: Leg,
    pub is_answer: bool,
    #[derive_where(skip)]
    pub words: String,
}

#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Following {
    pub key: Key,
    pub user: Option<usize>,
    pub hops: Vec<Hop>,
    /// Whether the latest hop is on its way in this step.
    pub is_moving: bool,
    /// What the outcome means, once there is one.
    #[derive_where(skip)]
    pub note: &'static str,
}

#[derive(Clone, Default, Hash)]
pub enum Page {
    #[default]
    Blank,
    Loading,
    NotFound,
    Shown(Rc<str>),
    /// A page to which the link should not lead.
    Wrong(Rc<str>),
}

#[derive(Clone, Default, Hash)]
pub struct Tab {
    pub browser: Browser,
    pub key: Key,
    pub page: Page,
}

impl Site {
    pub fn click(&mut self, browser: u32, key: Key, story: &mut Story<Site>) -> Result<(), String> {
        let user = (browser as usize).checked_sub(1).filter(|user| *user < USERS.len());
        let user = user.ok_or_else(|| no_such("browser", browser, USERS.len()))?;
        let name = USERS[user];
        self.clicks += u32::from(key == self.link.key);
        (self.tabs[user].key, self.tabs[user].page) = (key, Page::Loading);
        let mut trip = Following { key, user: Some(user), ..Following::default() };
        let caption = say(
            Tone::Plain,
            format!("{name} opens /{}", key.text()),
            "The browser has only the key, and needs the URL.",
        );
        self.tell(story, Stage::Following(trip.clone()), HOP, caption);

        let remembered = self.tabs[user].browser.recall(key, self.now);
        let (how, note) = match (&remembered, self.service.answerer(key, self.now)) {
            (Some(_), _) => (
                "The browser has cached the redirect, and does not ask.",
                "The browser has cached the 301. The server hears nothing.",
            ),
            (None, Answerer::Cache) => (
                "The cache has answered.",
                "The browser has asked the server, which counts the click.",
            ),
            (None, Answerer::Database) => (
                "The database has answered.",
                "The server only names the URL. The browser loads the page.",
            ),
        };
        if remembered.is_some() {
            story.violate(
                Invariant::Counted,
                format!("{name}’s browser follows a redirect that it has cached."),
            );
        }

        let address = remembered.or_else(|| self.ask_server(user, &mut trip, story));
        let fault = address.as_ref().and_then(|address| self.judge(key, address, story));
        let (page, caption) = match (address, fault) {
            (None, _) => (
                Page::NotFound,
                say(Tone::Plain, format!("{name} gets a 404"), "No live link has this key."),
            ),
            (Some(address), Some(fault)) => {
                (Page::Wrong(address), say(Tone::Bad, fault.trim_end_matches('.'), how))
            }
            (Some(address), None) => (
                Page::Shown(address.clone()),
                say(Tone::Plain, format!("{name} lands on {}", brief(&address)), how),
            ),
        };
        trip.note = match page {
            Page::NotFound => "No live link has this key.",
            _ => fault.filter(|_| !trip.hops.is_empty()).unwrap_or(note),
        };
        self.tabs[user].page = page;
        self.tell(story, Stage::Following(trip), HOP, caption);
        Ok(())
    }

    /// Says what is wrong if a click on this key lands on this address.
    pub(super) fn judge(
        &self,
        key: Key,
        address: &str,
        story: &mut Story<Site>,
    ) -> Option<&'static str> {
        if key == self.link.key && *address != *self.link.address {
            story.violate(
                Invariant::SamePage,
                format!("A’s link {} leads to {}.", key.text(), brief(address)),
            );
            return Some("A’s link now leads to somebody else’s page.");
        }

        let is_current = self
            .service
            .table()
            .get(key)
            .is_some_and(|row| row.is_live(self.now) && *row.address == *address);
        (!is_current).then(|| {
            story.violate(
                Invariant::Gone,
                format!("The link {} is gone, but a stored copy still redirects.", key.text()),
            );
            "The link is gone, but a copy of it still redirects."
        })
    }

    fn ask_server(
        &mut self,
        user: usize,
        trip: &mut Following,
        story: &mut Story<Site>,
    ) -> Option<Rc<str>> {
        let key = trip.key;
        let redirect = self.settings.redirect();
        let answerer = self.service.answerer(key, self.now);
        let mut after = self.service.clone();
        let address = after.follow(key, self.now);
        let row = match after.table().get(key) {
            _ if address.is_some() => "URL",
            Some(link) if link.state == State::Stored => "expired",
            Some(_) => "deleted",
            None => "no row",
        };

        let mut hops = vec![(Leg::Browser(user), false, format!("GET /{}", key.text()))];
        let question = format!("{}?", key.text());
        if self.settings.cache > 0 {
            let answer = if answerer == Answerer::Cache { "hit" } else { "miss" };
            hops.extend([(Leg::Cache, false, question.clone()), (Leg::Cache, true, answer.into())]);
        }

        if answerer == Answerer::Database {
            hops.extend([(Leg::Database, false, question), (Leg::Database, true, row.into())]);
        }
        for (leg, is_answer, words) in hops {
            self.tell_hop(trip, Hop { leg, is_answer, words }, None, story);
        }

        self.service = after;
        let words =
            if address.is_some() { format!("{} + URL", redirect.status) } else { "404".into() };
        self.tell_hop(trip, Hop { leg: Leg::Browser(user), is_answer: true, words }, None, story);
        address.inspect(|address| {
            self.tabs[user].browser.receive(key, redirect, address.clone(), self.now)
        })
    }

    fn tell_hop(
        &mut self,
        trip: &mut Following,
        hop: Hop,
        caption: Option<Caption>,
        story: &mut Story<Site>,
    ) {
        trip.hops.push(hop);
        self.tell(
            story,
            Stage::Following(Following { is_moving: true, ..trip.clone() }),
            HOP,
            caption,
        );
    }

    pub fn delete(&mut self, story: &mut Story<Site>) -> Result<(), String> {
        if self.stored_link().state != State::Stored {
            return Err("A’s link is no longer in the database; shorten another URL first".into());
        }
        let mut trip = Following { key: self.link.key, ..Following::default() };
        let hop = |leg| Hop { leg, is_answer: false, words: "delete".into() };
        let caption = say(Tone::Plain, "A deletes the link", "The server tells the database.");
        self.tell_hop(&mut trip, hop(Leg::Database), caption, story);
        if self.settings.cache > 0 && self.settings.invalidates {
            self.tell_hop(&mut trip, hop(Leg::Cache), None, story);
        }

        self.service.delete(trip.key);
        trip.note = match self.service.answerer(trip.key, self.now) {
            Answerer::Cache => "Nobody has told the cache.",
            Answerer::Database => self.fate_of_keys(),
        };
        let caption = say(Tone::Plain, "The link is deleted", trip.note);
        self.tell(story, Stage::Following(trip), HOP, caption);
        Ok(())
    }

    pub fn wait(&mut self, days: u32, story: &mut Story<Site>) -> Result<(), String> {
        let days = u64::from(within(days, 1..=3_650, "the number of days")?);
        self.day += days;
        self.now += days * DAY;
        let expired = self.service.expired(self.now).len();
        let text = format!("The database holds {}.", count(expired, "expired link"));
        let note = if expired == 0 {
            "Time passes. No stored link has expired."
        } else {
            "Time passes. Expired links stay stored."
        };
        let stage =
            Stage::Following(Following { key: self.link.key, note, ..Following::default() });
        self.tell(story, stage, STEP, say(Tone::Plain, format!("It is day {}", self.day), text));
        Ok(())
    }

    pub fn sweep(&mut self, story: &mut Story<Site>) -> Result<(), String> {
        let mut trip = Following { key: self.link.key, ..Following::default() };
        let caption = say(Tone::Plain, "A cleanup job begins", "It looks for expired links.");
        self.tell_hop(
            &mut trip,
            Hop { leg: Leg::Database, is_answer: false, words: "delete".into() },
            caption,
            story,
        );

        let expired = self.service.expired(self.now);
        expired.iter().for_each(|key| self.service.delete(*key));
        trip.note =
            if expired.is_empty() { "No stored link has expired." } else { self.fate_of_keys() };
        let caption = say(
            Tone::Plain,
            format!("The cleanup job deletes {}", count(expired.len(), "link")),
            trip.note,
        );
        self.tell(story, Stage::Following(trip), HOP, caption);
        Ok(())
    }

    fn fate_of_keys(&self) -> &'static str {
        if self.settings.reuses_keys {
            "A deleted link’s key is free again."
        } else {
            "A deleted link’s key stays taken."
        }
    }
}
