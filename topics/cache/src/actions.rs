//! Performs user actions, and lists the actions that are currently available.

use crate::clients::MAX_OPEN_REQUESTS;
use crate::latest_action::LatestAction;
use crate::observer::Count;
use crate::picture::strategies;
use crate::protocol::Protocol;
use crate::settings::{Action, CapacityUnit, KeyPattern, Setting};
use crate::subjects::{DB, client, key, node};
use crate::types::*;
use crate::world::World;
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Assignment, Simulation, Tone, grouped};
use sim::{MS, Micros};

/// One burst has at most this many reads.
const MAX_BURST: u32 = 500;
/// The longest pause that one action can add.
pub const MAX_PAUSE_MS: u32 = 2_000;
/// The cap on a client's remaining pause time, however many pause actions are stacked.
const MAX_PAUSE_LEFT: Micros = 5_000 * MS;
/// The highest factor by which the database can be slowed down.
const MAX_SLOWDOWN: u32 = 10;
/// How many of the most popular keys the UI offers per-key actions for.
const OFFERED_KEYS: KeyId = 24;

impl Actions for World {
    /// Advances the simulation to time `at`, performs the action, and processes its immediate
    /// effects.
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        if self.settings().is_steady {
            return Err(
                "the steady state has no single requests; turn it off to act in a run".into()
            );
        }
        let first_request = self.requests.len() as RequestId;
        self.act_now(at, action)?;
        let requests = first_request..self.requests.len() as RequestId;
        self.observer.note_action(LatestAction { at, action: action.clone(), requests });
        self.advance(at);
        Ok(())
    }

    /// A request waits for the user's previous one, so that it meets what that one has loaded or
    /// written.
    fn ready_at(&self, now: Micros, action: &Action) -> Micros {
        let is_request = matches!(action, Action::Read(..) | Action::Write(..) | Action::Burst(..));
        let previous = self.shown_action().filter(|it| is_request && it.requests.len() == 1);
        previous.and_then(|it| it.completes_at(self)).map_or(now, |at| at.max(now))
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!((action, setting), (Action::Resize(_), Setting::Capacity))
    }

    fn present_values(&self) -> Vec<Assignment> {
        let settings = self.settings();
        vec![
            Setting::Capacity.to(settings.capacity * self.room / settings.room()),
            Setting::OperationTime.to(settings.operation_time.0 * u64::from(self.db.slow)),
        ]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let offer = |label: String, act, subject, key| ActionButton { label, act, subject, key };
        let mut out = Vec::new();
        if self.settings().is_steady {
            return out;
        }
        // The offered actions use the key of the reader's latest request, else the most popular
        // key.
        let at =
            self.own_request().and_then(|id| self.request(id)).map_or(0, |request| request.key) + 1;
        let written = if at <= self.setup.keys { at } else { 1 };
        for number in 1..=self.clients.len() as u32 {
            let subject = Some(client(number as ClientId - 1));
            out.push(offer(
                self.read_label(number, at),
                Action::Read(number, at),
                subject,
                Some('r'),
            ));
            out.push(offer(
                self.write_label(number, written),
                Action::Write(number, written),
                subject,
                Some('w'),
            ));
            let paused =
                self.clients.get(number as usize - 1).and_then(|client| client.paused).is_some();
            if !paused {
                let label =
                    format!("{} pauses for 60 ms", self.naming.client(number as ClientId - 1));
                out.push(offer(label, Action::Pause(number, 60), subject, Some('h')));
            }
        }
        for id in 0..self.nodes.len() as NodeId {
            let number = u32::from(id) + 1;
            let subject = Some(node(id));
            let name = self.naming.cache_head(id);
            match self.node(id).is_some_and(|node| node.up) {
                true => out.push(offer(
                    format!("{name} crashes"),
                    Action::Crash(number),
                    subject,
                    Some('c'),
                )),
                false => {
                    out.push(offer(
                        format!("{name} comes back"),
                        Action::Restart(number),
                        subject,
                        Some('s'),
                    ));
                }
            }
            if self.settings().sends_deletes() && !self.loses_next_delete {
                out.push(offer("Lose the next delete".into(), Action::LoseDelete, subject, None));
            }
        }
        for id in self.followed_keys() {
            let number = id + 1;
            let subject = Some(key(id));
            out.push(offer(
                self.read_label(1, number),
                Action::Read(1, number),
                subject,
                Some('r'),
            ));
            let second = self.clients.len().min(2) as u32;
            if !self.absent(id) {
                let label = self.write_label(second, number);
                out.push(offer(label, Action::Write(second, number), subject, Some('w')));
            }
            out.push(offer(
                format!("20 reads of {}", self.naming.key(id)),
                Action::Burst(20, number),
                subject,
                Some('b'),
            ));
            if self.entry(id).is_some() {
                out.push(offer(
                    format!("{} expires", self.naming.key_head(id)),
                    Action::Expire(number),
                    subject,
                    Some('x'),
                ));
            }
        }
        match self.db.up {
            true => {
                let (label, factor) = if self.db.slow > 1 {
                    (format!("{} is as fast as usual", self.naming.database_head()), 1)
                } else {
                    (format!("{} is 5 times as slow", self.naming.database_head()), 5)
                };
                out.push(offer(label, Action::Slowdb(factor), Some(DB), Some('l')));
                out.push(offer(
                    format!("{} goes down", self.naming.database_head()),
                    Action::Dbdown,
                    Some(DB),
                    Some('d'),
                ));
            }
            false => out.push(offer(
                format!("{} comes back", self.naming.database_head()),
                Action::Dbup,
                Some(DB),
                Some('d'),
            )),
        }
        self.add_general_offers(&mut out, at, written);
        if self.settings().compares_writes {
            out.retain(|button| {
                button.subject.is_none() && strategies::would_show(self, &button.act)
            });
        }
        out
    }
}

impl World {
    /// The label of `read(client, key)`. Both count from 1.
    fn read_label(&self, client: u32, key: u32) -> String {
        let verb = if self.naming.is_plain { "reads" } else { "asks for" };
        format!(
            "{} {verb} {}",
            self.naming.client(client as ClientId - 1),
            self.naming.key(key - 1)
        )
    }

    /// The label of `write(client, key)`. Both count from 1.
    fn write_label(&self, client: u32, key: u32) -> String {
        let who = self.naming.client(client as ClientId - 1);
        let what = self.naming.key(key - 1);
        if self.naming.is_plain {
            format!("{who} writes {what}")
        } else {
            format!("{who} raises {what}’s price")
        }
    }

    /// Adds the actions that are available regardless of which entity the user is following.
    fn add_general_offers(&self, out: &mut Vec<ActionButton<Action>>, at: u32, written: u32) {
        let mut add = |label: String, act, key| {
            out.push(ActionButton { label, act, subject: None, key: Some(key) })
        };
        let second = self.clients.len().min(2) as u32;
        add(self.read_label(1, at), Action::Read(1, at), 'r');
        add(self.write_label(second, written), Action::Write(second, written), 'w');
        add(format!("20 reads of {} at once", self.naming.key(at - 1)), Action::Burst(20, at), 'b');
        for id in 0..self.nodes.len() as NodeId {
            if self.nodes.len() < 2 {
                match self.node(id).is_some_and(|node| node.up) {
                    true => add(
                        format!("{} crashes", self.naming.cache_head(id)),
                        Action::Crash(1),
                        'c',
                    ),
                    false => add(
                        format!("{} comes back", self.naming.cache_head(id)),
                        Action::Restart(1),
                        's',
                    ),
                }
            }
        }
        if self.nodes.iter().any(|node| node.up) {
            add("Empty the cache".into(), Action::Flush, 'f');
        }
        if self.settings().key_pattern == KeyPattern::HotSpot {
            add("The hot spot shifts".into(), Action::Shift, 'i');
        }
    }

    /// The keys that the UI offers per-key actions for: the most popular keys, and the key that the
    /// user last requested.
    pub(super) fn followed_keys(&self) -> Vec<KeyId> {
        let mut keys: Vec<KeyId> = (0..self.setup.keys.min(OFFERED_KEYS)).collect();
        if let Some(last) =
            self.own_request().and_then(|id| self.request(id)).map(|request| request.key)
            && !keys.contains(&last)
        {
            keys.push(last);
        }
        keys
    }
}

impl Protocol {
    fn client_of(&self, number: u32) -> Result<ClientId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.clients.len()) {
            Some(id) => Ok(id as ClientId),
            None => Err(no_such("client", number, self.clients.len())),
        }
    }

    fn node_of(&self, number: u32) -> Result<NodeId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.nodes.len()) {
            Some(id) => Ok(id as NodeId),
            None if self.nodes.is_empty() => Err("there is no cache in this run".into()),
            None => Err(no_such("cache node", number, self.nodes.len())),
        }
    }

    /// Converts a 1-based key number to a `KeyId`. Keys that are absent from the database are valid
    /// for reads, but not if `written` is set.
    fn key_numbered(&self, number: u32, written: bool) -> Result<KeyId, String> {
        let keys = if written { self.setup.keys } else { self.all_keys() };
        match number.checked_sub(1).filter(|id| *id < keys) {
            Some(id) => Ok(id),
            None if written => {
                Err(format!("there is no key {number}: the keys are numbered 1 to {keys}"))
            }
            None => Err(format!(
                "there is no key {number}: choose one from 1 to {keys}. Keys above {} simulate \
                 reads of missing rows",
                self.setup.keys
            )),
        }
    }

    fn check_open_requests(&self, client: ClientId, n: u32) -> Result<(), String> {
        let open = self.clients.get(usize::from(client)).map_or(0, |client| client.open);
        match open.saturating_add(n) > MAX_OPEN_REQUESTS {
            true => Err(format!(
                "{} cannot send more requests: it has {} open requests, and 1,000 is the limit",
                self.naming.client(client),
                grouped(open.into())
            )),
            false => Ok(()),
        }
    }

    fn act_now(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match *action {
            Action::Read(who, which) => {
                let who = self.client_of(who)?;
                let which = self.key_numbered(which, false)?;
                self.check_open_requests(who, 1)?;
                self.invoke(at, who, OpKind::Read, which, true);
            }
            Action::Write(who, which) => {
                let who = self.client_of(who)?;
                let which = self.key_numbered(which, true)?;
                self.check_open_requests(who, 1)?;
                self.invoke(at, who, OpKind::Write, which, true);
            }
            Action::Burst(n, which) => self.send_burst(at, n, which)?,
            Action::Crash(number) => {
                let id = self.node_of(number)?;
                if !self.node(id).is_some_and(|node| node.up) {
                    return Err(format!(
                        "{} cannot crash, because it is down already",
                        self.naming.cache(id)
                    ));
                }
                self.crash(at, id);
            }
            Action::Restart(number) => {
                let id = self.node_of(number)?;
                if self.node(id).is_some_and(|node| node.up) {
                    return Err(format!("{} is already running", self.naming.cache(id)));
                }
                self.restart(at, id);
            }
            Action::Flush => self.empty_all_nodes(at)?,
            Action::Expire(which) => self.expire_key(at, which)?,
            Action::Pause(number, lasts) => self.pause_client(at, number, lasts)?,
            Action::Slowdb(factor) => self.slow_down(at, factor)?,
            Action::Dbdown => {
                if !self.db.up {
                    return Err("the database cannot crash, because it is down already".into());
                }
                self.db_down(at);
            }
            Action::Dbup => {
                if self.db.up {
                    return Err("the database is already running".into());
                }
                self.db_up(at);
            }
            Action::Resize(capacity) => self.set_capacity(at, capacity)?,
            Action::LoseDelete => self.lose_next_delete(at)?,
            Action::Shift => {
                if self.settings().key_pattern != KeyPattern::HotSpot {
                    return Err("only the workload “Hot spot that shifts” (work=hotspot) has a \
                                hot spot"
                        .into());
                }
                self.shift(at);
            }
        }
        Ok(())
    }

    fn send_burst(&mut self, at: Micros, n: u32, which: u32) -> Result<(), String> {
        let which = self.key_numbered(which, false)?;
        if !(1..=MAX_BURST).contains(&n) {
            return Err(format!("a burst must have from 1 to {MAX_BURST} reads"));
        }
        let each = n.div_ceil(self.clients.len().max(1) as u32);
        (0..self.clients.len())
            .try_for_each(|id| self.check_open_requests(id as ClientId, each))?;
        self.report_burst(at, n, which, true);
        self.burst(at, n, which, false);
        Ok(())
    }

    fn empty_all_nodes(&mut self, at: Micros) -> Result<(), String> {
        if self.nodes.is_empty() {
            return Err("there is no cache in this run".into());
        }
        let gone: u32 =
            (0..self.nodes.len()).map(|id| self.empty(at, id as NodeId, EntryState::Emptied)).sum();
        let dirty = if self.dirty() > 0 { " Dirty values wait in the flush buffer." } else { "" };
        let gone =
            if gone == 1 { "1 entry was".to_string() } else { format!("{gone} entries were") };
        let text = format!("{gone} deleted, so every key has to be loaded again.{dirty}");
        self.log_event(at, "The cache was emptied".into(), text, Tone::Warn, None);
        Ok(())
    }

    fn expire_key(&mut self, at: Micros, which: u32) -> Result<(), String> {
        let which = self.key_numbered(which, false)?;
        let home = self.home(which).ok_or("there is no cache in this run")?;
        if self.entry(which).is_none() {
            return Err(format!(
                "{} stores no value of {} that could expire",
                self.naming.cache(home),
                self.naming.key(which)
            ));
        }
        for id in self.holders(which) {
            if self.drop_entry(at, id, which, EntryState::Expired) {
                self.observer.count(Count::Expiry);
            }
        }
        let text = format!("You let the entry expire, {}.", self.after_expiry(which));
        self.log_event(
            at,
            format!("{} expires", self.naming.key_head(which)),
            text,
            Tone::Plain,
            Some(key(which)),
        );
        Ok(())
    }

    fn lose_next_delete(&mut self, at: Micros) -> Result<(), String> {
        if !self.settings().sends_deletes() {
            return Err("with these settings, no delete crosses the network".into());
        }
        self.loses_next_delete = true;
        let text = "Its write will still be acknowledged, and nobody will try again.".into();
        self.log_event(at, "The network will lose the next delete".into(), text, Tone::Warn, None);
        Ok(())
    }

    fn pause_client(&mut self, at: Micros, number: u32, lasts: u32) -> Result<(), String> {
        let who = self.client_of(number)?;
        if !(1..=MAX_PAUSE_MS).contains(&lasts) {
            return Err(format!("a pause must last from 1 to {MAX_PAUSE_MS} ms"));
        }
        let lasts = Micros::from(lasts) * MS;
        let left = self
            .clients
            .get(usize::from(who))
            .and_then(|client| client.paused)
            .map_or(0, |it| it.1);
        if left.saturating_sub(at) + lasts > MAX_PAUSE_LEFT {
            return Err(format!(
                "{} is already paused, and pauses can last for {} ms in all",
                self.naming.client(who),
                MAX_PAUSE_LEFT / MS
            ));
        }
        self.pause(at, who, lasts);
        let text = format!(
            "The server does nothing for {} ms, as in a garbage collection. Messages to it wait, \
             and it does not notice that time passes.",
            lasts / MS
        );
        self.log_event(
            at,
            format!("{} is paused", self.naming.client(who)),
            text,
            Tone::Warn,
            Some(client(who)),
        );
        Ok(())
    }

    fn set_capacity(&mut self, at: Micros, capacity: u32) -> Result<(), String> {
        if self.nodes.is_empty() {
            return Err("there is no cache in this run".into());
        }
        if !(1..=4_000).contains(&capacity) {
            return Err("the capacity must be from 1 to 4,000".into());
        }
        let bytes = self.settings().capacity_unit == CapacityUnit::Kilobytes;
        let room = u64::from(capacity) * if bytes { 1_000 } else { 1 };
        let what = if bytes { "kB" } else { "entries" };
        let text = format!(
            "Each cache node has room for {} {what} from now on.",
            grouped(i64::from(capacity))
        );
        self.log_event(at, "The cache is resized".into(), text, Tone::Plain, None);
        self.resize(at, room);
        Ok(())
    }

    fn slow_down(&mut self, at: Micros, factor: u32) -> Result<(), String> {
        if !(1..=MAX_SLOWDOWN).contains(&factor) {
            return Err(format!(
                "the slowdown of the database must be a factor from 1 to {MAX_SLOWDOWN}"
            ));
        }
        if self.db.slow == factor {
            return Err("the database already has this speed".into());
        }
        self.db_mut().slow = factor;
        let (head, tone) = match factor {
            1 => (format!("{} is as fast as usual", self.naming.database_head()), Tone::Plain),
            _ => (format!("{} is {factor} times as slow", self.naming.database_head()), Tone::Warn),
        };
        let text = "This applies to all operations that begin from now on.".into();
        self.log_event(at, head, text, tone, Some(DB));
        Ok(())
    }
}
