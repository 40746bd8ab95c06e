//! Users choose a name (a custom alias) for their link, alone or at the same moment. If both
//! servers look the name up before either writes it, both find it free, and the second write
//! replaces the first.

use super::{Site, Stage, USERS, read_key, say};
use crate::model::{Guard, Key, Link, Verdict};
use crate::site::Invariant;
use explainer::Tone;
use sim::{MS, Micros};
use std::ops::Range;
use steps::Story;

const EXCHANGE: Micros = 1_200 * MS;
// Users, as indices into `USERS`.
const USER_A: usize = 0;
const USER_B: usize = 1;
const SOMEBODY_ELSE: usize = USERS.len();
const ADDRESS_OF_B: &str = "https://example.net/casino";

/// A request to the database, with its answer.
#[derive(Clone, Copy, Hash)]
pub struct Exchange {
    pub user: usize,
    pub is_write: bool,
    /// A lookup has `Taken`, or nothing if the name is free.
    pub verdict: Option<Verdict>,
}

#[derive(Clone, Hash)]
pub struct Naming {
    pub name: Key,
    pub users: Range<usize>,
    /// Who had the name before: A, B, or `SOMEBODY_ELSE`, which also stands for a link that has
    /// ended.
    pub first_owner: Option<usize>,
    pub exchanges: Vec<Exchange>,
    /// How many exchanges there are if nobody is refused early.
    pub most_exchanges: usize,
}

impl Naming {
    /// Whether a user was told that the name is theirs.
    pub fn is_granted(&self, user: usize) -> bool {
        self.exchanges.iter().any(|exchange| {
            exchange.user == user
                && exchange.verdict.is_some_and(|verdict| verdict != Verdict::Taken)
        })
    }
}

impl Site {
    pub fn belongs_to_b(&self, link: &Link) -> bool {
        *link.address == *ADDRESS_OF_B
    }

    fn owner_of(&self, link: &Link) -> usize {
        if !link.is_live(self.now) {
            SOMEBODY_ELSE
        } else if self.belongs_to_b(link) {
            USER_B
        } else if link.address == self.link.address {
            USER_A
        } else {
            SOMEBODY_ELSE
        }
    }

    /// These users ask for the alias `typed` at the same moment.
    /// Each user has a server of their own. All lookups come before the first write.
    pub fn claim(
        &mut self,
        typed: &str,
        users: Range<usize>,
        story: &mut Story<Site>,
    ) -> Result<(), String> {
        let name = read_key(typed)?;
        let first_owner = self.service.table().get(name).map(|link| self.owner_of(link));
        let looks_first = matches!(self.settings.guard, Guard::Lookup | Guard::Filter);
        let most_exchanges = users.len() * if looks_first { 2 } else { 1 };
        let mut naming = Naming {
            name,
            most_exchanges,
            first_owner,
            users: users.clone(),
            exchanges: Vec::new(),
        };

        let caption = say(
            Tone::Plain,
            format!("The alias “{}” is wanted", name.text()),
            "A custom alias is a key like any other.",
        );
        self.show_step(story, Stage::Naming(naming.clone()), 400 * MS, caption);

        // A user whose lookup finds the name taken does not go on to write.
        let mut writers: Vec<_> = users.clone().collect();
        if looks_first {
            for user in users {
                let is_free = self.service.look_up(name);
                writers.retain(|writer| is_free || *writer != user);
                naming.exchanges.push(Exchange {
                    user,
                    is_write: false,
                    verdict: (!is_free).then_some(Verdict::Taken),
                });
                let text = if is_free {
                    "It is free at this moment."
                } else {
                    "It is taken, so the request is refused."
                };
                let caption =
                    say(Tone::Plain, format!("{}’s server looks the alias up", USERS[user]), text);
                self.show_step(story, Stage::Naming(naming.clone()), EXCHANGE, caption);
            }
        }

        for user in writers {
            let address =
                if user == USER_A { self.link.address.clone() } else { ADDRESS_OF_B.into() };
            let verdict = self.service.write(name, None, &address, self.now)?;
            if user == USER_A && verdict != Verdict::Taken {
                self.adopt(name);
            }

            naming.exchanges.push(Exchange { user, is_write: true, verdict: Some(verdict) });
            let user = USERS[user];
            let name = name.text();
            let caption = match verdict {
                Verdict::Stored | Verdict::Known => {
                    say(Tone::Plain, format!("{user} gets “{name}”"), "The database has the row.")
                }
                Verdict::Taken => say(
                    Tone::Warn,
                    format!("{user} is refused"),
                    format!("The unique index already holds “{name}”."),
                ),
                Verdict::Overwrote => {
                    let why =
                        format!("“{name}” was given out twice, and now leads to {user}’s page.");
                    story.violate(Invariant::SamePage, why.clone());
                    say(Tone::Bad, format!("{user} overwrites a link"), why)
                }
            };
            self.show_step(story, Stage::Naming(naming.clone()), EXCHANGE, caption);
        }
        Ok(())
    }
}
