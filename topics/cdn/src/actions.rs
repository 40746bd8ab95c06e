//! The reader's actions and their buttons.

use crate::model::SignedLink;
use crate::settings::Action;
use crate::site::{self, Content, NAMED_USERS, REGIONS};
use crate::world::{Due, Payload, Place, Requester, World};
use explainer::words::{count, no_such, within};
use explainer::{ActionButton, Actions, Tone};
use sim::{MS, Micros, SECOND};

/// The key that the site shares with its edges.
pub const SECRET: &[u8] = b"example";
const LAST_VERSION: u16 = 99;
const CROWD_ARRIVES_WITHIN: Micros = 100 * MS;
const MOST_UNDER_WAY: u32 = 1_000;
const EXTENSION_SECONDS: u64 = 60;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match *action {
            Action::Get(number) => self.get(at, number),
            Action::Deploy => self.deploy(at),
            Action::Purge => self.purge(at),
            Action::Crowd(size) => self.crowd(at, size),
            Action::Fail => self.set_origin_down(at, true),
            Action::Recover => self.set_origin_down(at, false),
            Action::Sign => self.sign(at),
            Action::Extend => self.extend(at),
        }?;
        self.last_action = at;
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = vec![
            ActionButton::new("Ask as A", Action::Get(1), 'a'),
            ActionButton::new("Deploy", Action::Deploy, 'd'),
            ActionButton::new("Send a traffic spike", Action::Crowd(25), 'c'),
            ActionButton::new("Ask as B", Action::Get(2), 'b'),
        ];
        buttons.retain(|button| button.act != Action::Deploy || !self.is_origin_down);
        if self.settings.has_edges() {
            buttons.push(ActionButton::new("Purge", Action::Purge, 'p'));
            buttons.push(if self.is_origin_down {
                ActionButton::new("Start the origin", Action::Recover, 'o')
            } else {
                ActionButton::new("Stop the origin", Action::Fail, 'o')
            });
        }
        if self.settings.needs_link() {
            buttons.push(ActionButton::new("Sign a URL", Action::Sign, 's'));
        }
        if self.link.is_some() {
            buttons.push(ActionButton::new("Edit the URL", Action::Extend, 'e'));
        }

        // A and B have their buttons above. The other users get one that belongs to their figure.
        let ask = |user| {
            ActionButton::new("Ask for the file", Action::Get(user + 1), 'g')
                .about(Place::User(user).subject())
        };
        buttons.extend((2..site::NAMED_USERS).map(ask));
        buttons
    }
}

impl World {
    /// The current version of the most popular file, which the named users ask for.
    fn first_file(&self) -> Content {
        Content { file: 1, version: self.version, audience: 0 }
    }

    fn get(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let user = number.checked_sub(1).filter(|user| *user < NAMED_USERS);
        let user = user.ok_or_else(|| no_such("user", number, NAMED_USERS as usize))?;
        let name = site::user_name(user);
        let region = site::home_of(user);
        let head = format!("{name} asks for {}", self.first_file().url(&self.settings));
        let text = format!("{name} is in {}.", site::region(region).name);
        self.report(at, Tone::Plain, head, text, Some(Place::User(user)));
        self.begin(at, Requester::NamedUser(user), region, 1);
        Ok(())
    }

    fn deploy(&mut self, at: Micros) -> Result<(), String> {
        if self.version == LAST_VERSION {
            return Err(format!("a run has at most {LAST_VERSION} versions; start a new run"));
        }
        if self.is_origin_down {
            return Err("the origin is down; bring it back first".into());
        }
        self.version += 1;
        let text = if self.settings.is_pushed() {
            for region in 0..REGIONS.len() as u32 {
                self.send(
                    at,
                    Place::Origin,
                    Place::Edge(region),
                    region,
                    Payload::Upload { version: self.version },
                );
            }
            "It uploads all files to every edge.".into()
        } else {
            format!(
                "Users now ask for {}. No cache is told.",
                self.first_file().url(&self.settings)
            )
        };
        self.report(
            at,
            Tone::Warn,
            format!("The origin has version {}", self.version),
            text,
            Some(Place::Origin),
        );
        Ok(())
    }

    fn purge(&mut self, at: Micros) -> Result<(), String> {
        if !self.settings.has_edges() {
            return Err("there is no CDN to purge; choose one in the settings".into());
        }
        self.shield.purge("/");
        for region in 0..REGIONS.len() as u32 {
            self.send(at, Place::Origin, Place::Edge(region), region, Payload::Purge);
        }
        self.report(
            at,
            Tone::Warn,
            "A purge is sent".into(),
            "Each edge drops its copies when it arrives.".into(),
            None,
        );
        Ok(())
    }

    fn set_origin_down(&mut self, at: Micros, is_down: bool) -> Result<(), String> {
        if !self.settings.has_edges() {
            return Err(
                "an outage is only modelled behind a CDN; choose one in the settings".into()
            );
        }
        if self.is_origin_down == is_down {
            return Err(format!("the origin is already {}", if is_down { "down" } else { "up" }));
        }
        self.is_origin_down = is_down;
        let (tone, head, text) = if is_down {
            (
                Tone::Warn,
                "The origin is down",
                "It refuses new requests. The caches keep their copies.",
            )
        } else {
            (Tone::Plain, "The origin is back", "It answers requests again.")
        };
        self.report(at, tone, head.into(), text.into(), Some(Place::Origin));
        Ok(())
    }

    /// A traffic spike: `size` visitors in each region ask for the same file.
    fn crowd(&mut self, at: Micros, size: u32) -> Result<(), String> {
        let size = within(size, 1..=100, "the number of visitors in each region")?;
        let all = size * REGIONS.len() as u32;
        if self.crowd_unanswered + all > MOST_UNDER_WAY {
            return Err(format!(
                "traffic spikes may have at most {MOST_UNDER_WAY} requests under way; wait for \
                 their answers"
            ));
        }
        self.crowd_unanswered += all;
        for member in 0..all {
            let delay = CROWD_ARRIVES_WITHIN * u64::from(member + 1) / u64::from(all);
            self.agenda
                .schedule(at + delay, Due::CrowdMember { region: member % REGIONS.len() as u32 });
        }
        let text = format!(
            "In each region, {} asked for the same URL within 0.1 s.",
            count(size as usize, "visitor")
        );
        self.report(at, Tone::Warn, "A traffic spike has come".into(), text, None);
        Ok(())
    }

    fn sign(&mut self, at: Micros) -> Result<(), String> {
        if !self.settings.needs_link() {
            return Err("this site needs no signed URLs; set how long they last".into());
        }
        let expires = (at + self.settings.link_lifetime.micros()) / SECOND;
        self.link = Some(SignedLink::new(SECRET, &self.first_file().url(&self.settings), expires));
        let text = format!("The signature covers the path and the expiry time, second {expires}.");
        self.report(at, Tone::Plain, "The site signs a URL".into(), text, Some(Place::Origin));
        Ok(())
    }

    /// A user puts a later expiry time into the signed URL, and keeps its signature.
    fn extend(&mut self, at: Micros) -> Result<(), String> {
        let link = self.link.as_mut().ok_or("there is no signed URL yet; sign one first")?;
        link.expires += EXTENSION_SECONDS;
        let text = format!("It now says expires={}, beside the old signature.", link.expires);
        self.report(at, Tone::Warn, "A user edits the URL".into(), text, None);
        Ok(())
    }
}
