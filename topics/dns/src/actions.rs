//! The reader's actions and their buttons.

use crate::model::{self, Name};
use crate::settings::{Action, MAX_TTL, MIN_TTL, Routing, Setting, Settings};
use crate::subjects;
use crate::words::{first_label, span};
use crate::world::walk::{HOP, Walk};
use crate::world::{self, Change, Server, World, clock};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Actions, Assignment, Tone};
use sim::{Micros, SECOND};

/// After a change, the run plays until the caches have followed, but at most this many seconds.
const MAX_PLAY_SECONDS: u32 = 3_700;
/// The seconds for which it plays on after that.
const AFTERMATH: u32 = 10;

const LOW_TTL: u32 = 10;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let event = self.events.len();
        self.apply(at, *action)?;
        self.latest_action = Some((*action, event));
        Ok(())
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!(
            (action, setting),
            (Action::Ttl(_), Setting::Ttl) | (Action::Weight(_), Setting::Weight)
        )
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Ttl.to(self.authority.ttl), Setting::Weight.to(self.authority.weight)]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let authority = &self.authority;
        let settings = &self.settings;
        let crash = |server: Server| {
            let verb = if authority.host(server).is_down { "Start" } else { "Crash" };
            ActionButton::new(
                &format!("{verb} server {}", server.letter()),
                Action::Crash(server.number()),
                server.pick('a', 'b'),
            )
        };
        let ask = |(name, (number, key)): (&model::Name, (u32, char))| {
            ActionButton::new(&format!("Look up {}", first_label(name)), Action::Ask(number), key)
        };

        // The first name's lookup is the first button. The others follow the changes.
        let mut lookups =
            self.site.names.iter().zip([(1, 'w'), (2, 'i'), (3, 'o'), (4, 'e')]).map(ask);
        let mut buttons: Vec<_> = lookups.next().into_iter().collect();
        buttons.push(if authority.exists {
            match settings.routing {
                Routing::Simple => ActionButton::new("Move the site", Action::Move, 'm'),
                Routing::Weighted if authority.weight < 100 => {
                    ActionButton::new("Send all to B", Action::Weight(100), 'm')
                }
                Routing::Weighted => ActionButton::new("Send all to A", Action::Weight(0), 'm'),
                Routing::Geo | Routing::Failover => crash(Server::A),
            }
        } else {
            ActionButton::new("Create the record", Action::Create, 'm')
        });
        buttons.push(ActionButton::new(
            if authority.is_down() { "End the outage" } else { "Name servers fail" },
            Action::Outage,
            'u',
        ));
        let ttl = if authority.ttl == LOW_TTL { 30 * LOW_TTL } else { LOW_TTL };
        buttons.push(ActionButton::new(
            &format!("Set the TTL to {}", span(ttl)),
            Action::Ttl(ttl),
            't',
        ));
        buttons.extend(lookups);

        // The remaining buttons belong to objects in the picture: servers and cache entries.
        for server in Server::BOTH {
            let button = crash(server);
            if buttons.iter().all(|other| other.act != button.act) {
                buttons.push(button.about(subjects::server(server)));
            }
        }
        let now = clock(self.history.len().saturating_sub(1) as Micros * SECOND);
        for (index, entry) in self.resolver.cache.entries().iter().enumerate() {
            if entry.is_fresh(now) {
                let expire =
                    ActionButton::new("Let it expire", Action::Expire(index as u32 + 1), 'x');
                buttons.push(expire.about(subjects::entry(index)));
            }
        }
        buttons
    }

    fn latest(_settings: &Settings) -> Micros {
        world::LATEST_ACTION
    }
}

impl World {
    fn apply(&mut self, at: Micros, action: Action) -> Result<(), String> {
        match action {
            Action::Ask(number) => return self.ask(at, number),
            Action::Expire(number) => return self.expire(at, number),
            Action::Move => self.move_site(at)?,
            Action::Create => self.create(at)?,
            Action::Ttl(ttl) => {
                self.authority.ttl = within(ttl, MIN_TTL..=MAX_TTL, "the TTL in seconds")?;
                let text = "A resolver learns this only when it next asks.".into();
                self.report(at, Tone::Plain, format!("The TTL is now {}", span(ttl)), text);
            }
            Action::Weight(weight) => self.set_weight(at, weight)?,
            Action::Outage => self.toggle_outage(at),
            Action::Crash(number) => self.crash(at, number)?,
        }

        // Play until the health checks have noticed the change, and all cached answers have
        // expired.
        let now = clock(at);
        let seconds_left =
            self.fleet.members.iter().map(|member| member.expires.saturating_sub(now));
        let cached = seconds_left.max().unwrap_or(0);
        let is_checked = matches!(action, Action::Crash(_)) && self.settings.has_health_checks();
        let noticing =
            if is_checked { self.settings.interval.0 as u32 * self.settings.threshold } else { 0 };
        let length = (noticing + cached.max(self.authority.ttl) + AFTERMATH).min(MAX_PLAY_SECONDS);
        self.play_until(at + Micros::from(length) * SECOND);
        Ok(())
    }

    fn play_until(&mut self, end: Micros) {
        self.played_until = end;
        self.busy_until = self.busy_until.max(end);
    }

    /// How long the messages of a lookup will travel, by a trial on a copy of the resolver.
    fn lookup_length(&self, name: &Name, at: Micros) -> Micros {
        let mut chance = self.chance.clone();
        let mut round_trips = 1;
        self.resolver.clone().resolve(name, clock(at + HOP), |question| {
            round_trips += 1;
            self.authority.reply(question, Server::A, &mut chance)
        });
        2 * round_trips * HOP
    }

    fn ask(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let name =
            number.checked_sub(1).and_then(|index| self.site.names.get(index as usize)).cloned();
        let name = name.ok_or_else(|| no_such("name", number, self.site.names.len()))?;
        let text = "It asks its resolver, which does all the work.".into();
        self.report(at, Tone::Plain, format!("The client looks up {name}"), text);
        self.play_until(at + self.lookup_length(&name, at) + SECOND);
        self.totals.client_lookups += 1;
        self.walk = Some(Walk::new(name, at));
        Ok(())
    }

    fn expire(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let entry =
            number.checked_sub(1).and_then(|index| self.resolver.expire(index as usize, clock(at)));
        let entry = entry.ok_or_else(|| {
            format!("the cache has no fresh entry {number}; look a name up first")
        })?;
        let text = "The next lookup that needs it must ask for it again.".into();
        self.report(at, Tone::Plain, format!("The entry for {} expires", entry.name), text);
        self.play_until(at + SECOND);
        Ok(())
    }

    fn move_site(&mut self, at: Micros) -> Result<(), String> {
        if !self.authority.exists {
            return Err("the site has no record yet; create it first".into());
        }
        if self.settings.routing != Routing::Simple {
            return Err("the routing policy chooses the address; set it to “One address” to move \
                        the site"
                .into());
        }
        let server = self.authority.primary.other();
        self.authority.primary = server;
        self.moved = Some((at, self.authority.ttl));
        self.change = Some(Change::new(at, "move"));
        let text = format!(
            "The record now says {}. No resolver is told.",
            self.authority.host(server).address
        );
        self.report(at, Tone::Plain, format!("The site moves to server {}", server.letter()), text);
        Ok(())
    }

    fn create(&mut self, at: Micros) -> Result<(), String> {
        if self.authority.exists {
            return Err("the record exists already; switch “The record exists at first” off to \
                        begin without it"
                .into());
        }
        self.authority.exists = true;
        self.change = Some(Change::new(at, "change"));
        let text = format!("The name servers now have an address for {}.", self.site.target);
        self.report(at, Tone::Plain, "The record is created".into(), text);
        Ok(())
    }

    fn set_weight(&mut self, at: Micros, weight: u32) -> Result<(), String> {
        if self.settings.routing != Routing::Weighted {
            return Err(
                "only weighted routing has weights; set the routing policy to “By weight”".into()
            );
        }
        self.authority.weight = within(weight, 0..=100, "the weight in percent")?;
        // There is a change to wait for only if one server should now get no traffic.
        let uses_both = Server::BOTH.iter().all(|server| self.authority.hands_out(*server));
        self.change = if uses_both { None } else { Some(Change::new(at, "change")) };
        let text = "Each resolver keeps its answer until the TTL runs out.".into();
        self.report(at, Tone::Plain, format!("Server B now has a weight of {weight}%"), text);
        Ok(())
    }

    fn toggle_outage(&mut self, at: Micros) {
        self.authority.toggle_outage();
        let zone = &self.authority.zone;
        if self.authority.is_down() {
            self.outages.push((at, None));
            let head = format!("All name servers of {zone} fail");
            self.report(at, Tone::Bad, head, "The web servers are not affected.".into());
        } else {
            if let Some((_, end)) = self.outages.last_mut() {
                *end = Some(at);
            }
            let head = format!("The name servers of {zone} work again");
            self.report(at, Tone::Plain, head, "Each resolver notices when it next asks.".into());
        }
    }

    /// Crashes a web server, or starts it if it is down.
    fn crash(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let server = Server::numbered(number)
            .ok_or_else(|| no_such("server", number, Server::BOTH.len()))?;
        let host = self.authority.host_mut(server);
        host.is_down = !host.is_down;
        let (tone, verb) =
            if host.is_down { (Tone::Bad, "crashes") } else { (Tone::Plain, "runs again") };
        self.change = host.is_down.then(|| Change::new(at, "crash"));
        let text = if self.settings.has_health_checks() {
            "Only the health checks can tell the name servers."
        } else {
            "Without health checks, the name servers do not notice."
        };
        self.report(at, tone, format!("Server {} {verb}", server.letter()), text.into());
        Ok(())
    }
}
