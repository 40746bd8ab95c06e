//! A browser follows a link, and links are deleted or expire.
//!
//! Each action runs on the model and appends animation steps to a `Story`: one step for each hop,
//! which is a request or an answer between the server and a browser, the cache or the database.

use super::{Caption, Site, Stage, USERS, abbreviate, say};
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
/// The progress of one click or deletion, as the picture shows it.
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
    /// Opens a key in browser 1 (user A's) or 2 (user B's).
    pub fn click(
        &mut self,
        browser_number: u32,
        key: Key,
        story: &mut Story<Site>,
    ) -> Result<(), String> {
        let user = (browser_number as usize).checked_sub(1).filter(|user| *user < USERS.len());
        let user = user.ok_or_else(|| no_such("browser", browser_number, USERS.len()))?;
        let name = USERS[user];
        if key == self.link.key {
            self.clicks += 1;
        }
        self.tabs[user].key = key;
        self.tabs[user].page = Page::Loading;
        let mut trip = Following { key, user: Some(user), ..Following::default() };
        let caption = say(
            Tone::Plain,
            format!("{name} opens /{}", key.text()),
            "The browser has only the key, and needs the URL.",
        );
        self.show_step(story, Stage::Following(trip.clone()), HOP, caption);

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
        let fault =
            address.as_ref().and_then(|address| self.check_destination(key, address, story));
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
                say(Tone::Plain, format!("{name} lands on {}", abbreviate(&address)), how),
            ),
        };

        let asked_server = !trip.hops.is_empty();
        trip.note = match (&page, fault) {
            (Page::NotFound, _) => "No live link has this key.",
            (_, Some(fault)) if asked_server => fault,
            _ => note,
        };
        self.tabs[user].page = page;
        self.show_step(story, Stage::Following(trip), HOP, caption);
        Ok(())
    }

    /// If a click on this key must not land on this address, records the violation and returns why.
    pub(super) fn check_destination(
        &self,
        key: Key,
        address: &str,
        story: &mut Story<Site>,
    ) -> Option<&'static str> {
        if key == self.link.key && *address != *self.link.address {
            story.violate(
                Invariant::SamePage,
                format!("A’s link {} leads to {}.", key.text(), abbreviate(address)),
            );
            return Some("A’s link now leads to somebody else’s page.");
        }

        let is_current = self
            .service
            .table()
            .get(key)
            .is_some_and(|row| row.is_live(self.now) && *row.address == *address);
        if is_current {
            return None;
        }
        let why = format!("The link {} is gone, but a stored copy still redirects.", key.text());
        story.violate(Invariant::Gone, why);
        Some("The link is gone, but a copy of it still redirects.")
    }

    /// Sends a click to the server, with a step for each hop. Returns `None` for a 404.
    fn ask_server(
        &mut self,
        user: usize,
        trip: &mut Following,
        story: &mut Story<Site>,
    ) -> Option<Rc<str>> {
        let key = trip.key;
        let redirect = self.settings.redirect();
        let answerer = self.service.answerer(key, self.now);

        // The click runs on a copy, so that its effects appear only with the last hop.
        let mut after = self.service.clone();
        let address = after.follow(key, self.now);
        let row = if address.is_some() {
            "URL"
        } else {
            match after.table().get(key) {
                Some(link) if link.state == State::Stored => "expired",
                Some(_) => "deleted",
                None => "no row",
            }
        };

        let request = |leg, words: String| Hop { leg, is_answer: false, words };
        let answer = |leg, words: &str| Hop { leg, is_answer: true, words: words.into() };
        let mut hops = vec![request(Leg::Browser(user), format!("GET /{}", key.text()))];
        let question = format!("{}?", key.text());
        if self.settings.cache > 0 {
            let result = if answerer == Answerer::Cache { "hit" } else { "miss" };
            hops.extend([request(Leg::Cache, question.clone()), answer(Leg::Cache, result)]);
        }
        if answerer == Answerer::Database {
            hops.extend([request(Leg::Database, question), answer(Leg::Database, row)]);
        }
        for hop in hops {
            self.show_hop(trip, hop, None, story);
        }

        self.service = after;
        let words =
            if address.is_some() { format!("{} + URL", redirect.status) } else { "404".into() };
        self.show_hop(trip, Hop { leg: Leg::Browser(user), is_answer: true, words }, None, story);
        if let Some(address) = &address {
            self.tabs[user].browser.receive(key, redirect, address.clone(), self.now);
        }
        address
    }

    fn show_hop(
        &mut self,
        trip: &mut Following,
        hop: Hop,
        caption: Option<Caption>,
        story: &mut Story<Site>,
    ) {
        trip.hops.push(hop);
        self.show_step(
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
        self.show_hop(&mut trip, hop(Leg::Database), caption, story);
        if self.settings.cache > 0 && self.settings.invalidates {
            self.show_hop(&mut trip, hop(Leg::Cache), None, story);
        }

        self.service.delete(trip.key);
        trip.note = match self.service.answerer(trip.key, self.now) {
            Answerer::Cache => "Nobody has told the cache.",
            Answerer::Database => self.key_reuse_note(),
        };
        let caption = say(Tone::Plain, "The link is deleted", trip.note);
        self.show_step(story, Stage::Following(trip), HOP, caption);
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
        self.show_step(
            story,
            stage,
            STEP,
            say(Tone::Plain, format!("It is day {}", self.day), text),
        );
        Ok(())
    }

    /// Runs the cleanup job, which deletes all expired links.
    pub fn sweep(&mut self, story: &mut Story<Site>) -> Result<(), String> {
        let mut trip = Following { key: self.link.key, ..Following::default() };
        let caption = say(Tone::Plain, "A cleanup job begins", "It looks for expired links.");
        self.show_hop(
            &mut trip,
            Hop { leg: Leg::Database, is_answer: false, words: "delete".into() },
            caption,
            story,
        );

        let expired = self.service.expired(self.now);
        for key in &expired {
            self.service.delete(*key);
        }
        trip.note =
            if expired.is_empty() { "No stored link has expired." } else { self.key_reuse_note() };
        let caption = say(
            Tone::Plain,
            format!("The cleanup job deletes {}", count(expired.len(), "link")),
            trip.note,
        );
        self.show_step(story, Stage::Following(trip), HOP, caption);
        Ok(())
    }

    fn key_reuse_note(&self) -> &'static str {
        if self.settings.reuses_keys {
            "A deleted link’s key is free again."
        } else {
            "A deleted link’s key stays taken."
        }
    }
}
