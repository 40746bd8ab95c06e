//! Checks and performs the user's actions. `buttons.rs` lists those that are available.
//!
//! An `Action` comes from a button or a link, and *numbers* clients, nodes and keys from 1. The
//! protocol's *ids* count from 0. An error is a message for the user.

mod buttons;

use crate::change::Step;
use crate::latest_action::LatestAction;
use crate::observer::{Count, LogLine};
use crate::protocol::{Initiator, Protocol};
use crate::settings::{Action, CapacityUnit, KeyPattern, MAX_CAPACITY, MAX_REQUESTS, Setting};
use crate::subjects::{self, DB};
use crate::types::*;
use crate::world::World;
use explainer::words::{entries, no_such};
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
const NO_CACHE: &str = "there is no cache in this run";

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

        if let Some(step) = Step::of(action)? {
            self.add_step(at, step)?;
        } else if self.is_changing() {
            self.perform_during_change(at, action)?;
        } else {
            self.perform_and_follow(at, action)?;
        }
        self.advance(at);
        Ok(())
    }

    /// A request waits for the user's previous one, so that it finds what that one has loaded or
    /// written. Nothing waits for a burst.
    fn ready_at(&self, now: Micros, action: &Action) -> Micros {
        let is_request = matches!(action, Action::Read(..) | Action::Write(..) | Action::Burst(..));
        if is_request
            && let Some(previous) = self.shown_action()
            && previous.requests.len() == 1
            && let Some(end) = previous.completes_at(self)
        {
            return end.max(now);
        }
        now
    }

    /// The picture shows one request of each client.
    fn reason_to_wait(&self, now: Micros, action: &Action) -> Option<String> {
        let (Action::Read(number, _) | Action::Write(number, _)) = *action else { return None };
        let previous = self.requests.iter().rev().find(|it| u32::from(it.client) + 1 == number)?;
        let mut messages = self.messages().iter().filter(|it| it.request == Some(previous.id));
        let is_under_way = previous.is_open() || messages.any(|message| message.arrives > now);
        let client = self.naming.client(previous.client);
        is_under_way.then(|| format!("the previous request of {client} is still under way"))
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!((action, setting), (Action::Resize(_), Setting::Capacity))
    }

    /// The values of the two settings that actions can change during a run.
    fn present_values(&self) -> Vec<Assignment> {
        if self.is_changing() {
            return Vec::new();
        }
        let settings = self.settings();
        let capacity_in_chosen_unit = settings.capacity * self.capacity / settings.node_capacity();
        let operation_ms = settings.operation_time.0 * u64::from(self.db.slowdown);
        vec![Setting::Capacity.to(capacity_in_chosen_unit), Setting::OperationTime.to(operation_ms)]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        self.available_buttons()
    }
}

/// The 0-based id of one of `count` objects that are numbered from 1.
fn id_of(number: u32, count: usize) -> Option<u32> {
    number.checked_sub(1).filter(|id| (*id as usize) < count)
}

impl Protocol {
    /// Performs an action, and lets the picture follow it to its result.
    fn perform_and_follow(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let first_request = self.requests.len() as RequestId;
        self.perform(at, action)?;
        let requests = first_request..self.requests.len() as RequestId;
        self.observer.note_action(LatestAction { at, action: action.clone(), requests });
        Ok(())
    }

    /// A change allows only the faults that its formulas cover, and single requests for the keys
    /// that it simulates.
    fn perform_during_change(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let is_allowed = match action {
            Action::Crash(_) | Action::Restart(_) | Action::Dbdown | Action::Dbup => true,
            Action::Read(..) | Action::Write(..) => self.writers.is_some(),
            Action::Slowdb(_) => self.cold_start.is_some(),
            _ => false,
        };
        if !is_allowed {
            return Err("this change has no such action; set change=none to use it".into());
        }
        self.catch_up(at);
        self.perform(at, action)?;
        self.react_to_action(at);
        Ok(())
    }

    fn perform(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match *action {
            Action::Read(client, key) => self.send_request(at, client, OpKind::Read, key),
            Action::Write(client, key) => self.send_request(at, client, OpKind::Write, key),
            Action::Burst(reads, key) => self.send_burst(at, reads, key),
            Action::Crash(node) => self.crash_node(at, node),
            Action::Restart(node) => self.restart_node(at, node),
            Action::Flush => self.empty_all_nodes(at),
            Action::Expire(key) => self.expire_key(at, key),
            Action::Pause(client, length_ms) => self.pause_client(at, client, length_ms),
            Action::Slowdb(factor) => self.slow_down_database(at, factor),
            Action::Dbdown => {
                if !self.db.up {
                    return Err("the database cannot crash, because it is down already".into());
                }
                self.stop_database(at);
                Ok(())
            }
            Action::Dbup => {
                if self.db.up {
                    return Err("the database is already running".into());
                }
                self.restart_database(at);
                Ok(())
            }
            Action::Resize(capacity) => self.set_capacity(at, capacity),
            Action::LoseDelete => self.lose_next_delete(at),
            Action::Shift => {
                if self.settings().key_pattern != KeyPattern::HotSpot {
                    let why =
                        "only the workload “Hot spot that shifts” (work=hotspot) has a hot spot";
                    return Err(why.into());
                }
                self.shift_hot_spot(at);
                Ok(())
            }
            Action::Deploy(_)
            | Action::Drain
            | Action::Route(_)
            | Action::Ramp
            | Action::Warm
            | Action::Retries(_)
            | Action::Shed(_) => Err("a step belongs in the plan of a change".into()),
        }
    }

    fn client_id(&self, number: u32) -> Result<ClientId, String> {
        let clients = self.clients.len();
        let id = id_of(number, clients).ok_or_else(|| no_such("client", number, clients))?;
        Ok(id as ClientId)
    }

    fn node_id(&self, number: u32) -> Result<NodeId, String> {
        let nodes = self.nodes.len();
        if nodes == 0 {
            return Err(NO_CACHE.into());
        }
        let id = id_of(number, nodes).ok_or_else(|| no_such("cache node", number, nodes))?;
        Ok(id as NodeId)
    }

    /// Only keys that exist in the database can be written.
    fn writable_key_id(&self, number: u32) -> Result<KeyId, String> {
        let keys = self.setup.keys;
        id_of(number, keys as usize)
            .ok_or_else(|| format!("there is no key {number}: the keys are numbered 1 to {keys}"))
    }

    /// Absent keys can be read, too.
    fn readable_key_id(&self, number: u32) -> Result<KeyId, String> {
        let all = self.all_keys();
        let existing = self.setup.keys;
        id_of(number, all as usize).ok_or_else(|| {
            format!(
                "there is no key {number}: choose one from 1 to {all}. Keys above {existing} \
                 simulate reads of missing rows"
            )
        })
    }

    fn send_request(
        &mut self,
        at: Micros,
        client_number: u32,
        kind: OpKind,
        key_number: u32,
    ) -> Result<(), String> {
        let client = self.client_id(client_number)?;
        let key = match kind {
            OpKind::Read => self.readable_key_id(key_number)?,
            OpKind::Write => self.writable_key_id(key_number)?,
        };
        self.make_request(at, client, kind, key, Initiator::User);
        Ok(())
    }

    fn send_burst(&mut self, at: Micros, reads: u32, key_number: u32) -> Result<(), String> {
        let key = self.readable_key_id(key_number)?;
        if !(1..=MAX_BURST).contains(&reads) {
            return Err(format!("a burst must have from 1 to {MAX_BURST} reads"));
        }
        let open: u32 = self.clients.iter().map(|client| client.open_requests).sum();
        if u64::from(open + reads) > MAX_REQUESTS {
            let limit = grouped(MAX_REQUESTS as i64);
            return Err(format!(
                "the simulator has room for {limit} open requests; wait until some have ended"
            ));
        }
        self.start_burst(at, reads, key, Initiator::User);
        Ok(())
    }

    fn crash_node(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let id = self.node_id(number)?;
        if !self.is_node_up(id) {
            let cache = self.naming.cache(id);
            return Err(format!("{cache} cannot crash, because it is down already"));
        }
        self.crash(at, id);
        Ok(())
    }

    fn restart_node(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let id = self.node_id(number)?;
        if self.is_node_up(id) {
            return Err(format!("{} is already running", self.naming.cache(id)));
        }
        self.restart(at, id);
        Ok(())
    }

    fn empty_all_nodes(&mut self, at: Micros) -> Result<(), String> {
        if self.nodes.is_empty() {
            return Err(NO_CACHE.into());
        }
        let mut removed = 0;
        for id in 0..self.nodes.len() as NodeId {
            removed += self.remove_all_entries(at, id, EntryState::Emptied);
        }

        let entries_were = if removed == 1 { "entry was" } else { "entries were" };
        let mut text = format!("{removed} {entries_were} deleted.");
        if self.dirty_count() > 0 {
            text += " Dirty values wait in the flush buffer.";
        }
        self.log(at, LogLine::new("The cache was emptied".into(), text).with_tone(Tone::Warn));
        Ok(())
    }

    fn expire_key(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let key = self.readable_key_id(number)?;
        let home = self.home(key).ok_or(NO_CACHE)?;
        if self.entry(key).is_none() {
            let cache = self.naming.cache(home);
            let key = self.naming.key(key);
            return Err(format!("{cache} stores no value of {key} that could expire"));
        }

        for id in self.holders(key) {
            if self.remove_entry(at, id, key, EntryState::Expired) {
                self.observer.count(Count::Expiry);
            }
        }

        let head = format!("{} expires", self.naming.key_capitalised(key));
        let text = "You have ended the entry’s life early.".into();
        self.log(at, LogLine::new(head, text).about(subjects::key(key)));
        Ok(())
    }

    fn lose_next_delete(&mut self, at: Micros) -> Result<(), String> {
        if !self.settings().sends_deletes() {
            return Err("with these settings, no delete crosses the network".into());
        }
        self.loses_next_delete = true;

        let head = "The network will lose the next delete".into();
        let text = "The writer will not notice, and nobody will try again.".into();
        self.log(at, LogLine::new(head, text).with_tone(Tone::Warn));
        Ok(())
    }

    fn pause_client(&mut self, at: Micros, number: u32, length_ms: u32) -> Result<(), String> {
        let id = self.client_id(number)?;
        let name = self.naming.client(id);
        if !(1..=MAX_PAUSE_MS).contains(&length_ms) {
            return Err(format!("a pause must last from 1 to {MAX_PAUSE_MS} ms"));
        }
        let length = Micros::from(length_ms) * MS;
        let current_pause = self.client(id).and_then(|client| client.pause);
        let time_left = current_pause.map_or(0, |pause| pause.until.saturating_sub(at));
        if time_left + length > MAX_PAUSE_LEFT {
            let limit_ms = MAX_PAUSE_LEFT / MS;
            return Err(format!(
                "{name} is already paused, and pauses can last for {limit_ms} ms in all"
            ));
        }

        self.pause(at, id, length);

        let head = format!("{name} is paused");
        let total_ms = (time_left + length) / MS;
        let text = format!(
            "The server does nothing for {total_ms} ms, as in a garbage collection. Messages to \
             it wait, and it does not notice that time passes."
        );
        self.log(at, LogLine::new(head, text).with_tone(Tone::Warn).about(subjects::client(id)));
        Ok(())
    }

    /// `capacity` is in the unit of the settings: entries or kilobytes.
    fn set_capacity(&mut self, at: Micros, capacity: u32) -> Result<(), String> {
        if self.nodes.is_empty() {
            return Err(NO_CACHE.into());
        }
        if !(1..=MAX_CAPACITY).contains(&i64::from(capacity)) {
            return Err("the capacity must be from 1 to 4,000".into());
        }

        let unit = self.settings().capacity_unit;
        let amount = match unit {
            CapacityUnit::Entries => entries(u64::from(capacity)),
            CapacityUnit::Kilobytes => format!("{} kB", grouped(i64::from(capacity))),
        };
        let text = format!("Each cache node has room for {amount} from now on.");
        self.log(at, LogLine::new("The cache is resized".into(), text));

        self.resize(at, unit.in_entries_or_bytes(u64::from(capacity)));
        Ok(())
    }

    fn slow_down_database(&mut self, at: Micros, factor: u32) -> Result<(), String> {
        if !(1..=MAX_SLOWDOWN).contains(&factor) {
            return Err(format!(
                "the slowdown of the database must be a factor from 1 to {MAX_SLOWDOWN}"
            ));
        }
        if self.db.slowdown == factor {
            return Err("the database already has this speed".into());
        }
        self.db_mut().slowdown = factor;

        let text = "This applies to all operations that begin from now on.".into();
        let tone = if factor == 1 { Tone::Plain } else { Tone::Warn };
        self.log(at, LogLine::new(self.slowdown_in_words(factor), text).with_tone(tone).about(DB));
        Ok(())
    }

    fn slowdown_in_words(&self, factor: u32) -> String {
        let database = self.naming.database_capitalised();
        match factor {
            1 => format!("{database} is as fast as usual"),
            _ => format!("{database} is {factor} times as slow"),
        }
    }
}
