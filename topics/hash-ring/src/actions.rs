//! What changes a run: the reader's actions, and later events such as the failure of an overloaded
//! server.

use crate::cassandra::choose_tokens;
use crate::lookup::Lookup;
use crate::picture::FEW_KEYS;
use crate::points::{FULL_TURN, degrees_of};
use crate::settings::{Action, KeyPlacement, Setting};
use crate::world::{
    Cause, Edit, Failure, HANDOVER_TIME, MAX_SERVERS, NONE, OVERLOAD_GRACE, Pending, Server, State,
    World,
};
use crate::{model as hashing, subjects};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Actions, Assignment, TextAction, Tone, grouped, impossible};
use sim::{MS, Micros, SECOND};
use std::rc::Rc;

/// How far a button moves a point, clockwise.
const NUDGE_DEGREES: u32 = 20;
/// The weights through which buttons step, in per cent.
const WEIGHTS: [u32; 6] = [25, 50, 100, 200, 300, 400];
const MOST_NEWCOMERS: u32 = 20;
/// A hot product's share of all requests during a traffic spike, and after it, in per cent.
const SPIKE_SHARE: u32 = 35;
const CALM_SHARE: u32 = 10;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Look up a key",
        hint: "any text, such as user:8812",
        act: "lookup",
        is_main: false,
    }];

    fn contradicts(action: &Action, setting: Setting) -> bool {
        setting == Setting::Servers
            && matches!(
                action,
                Action::Add | Action::AddMany(_) | Action::Leave(_) | Action::Restart(_)
            )
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Servers.to(self.live.len())]
    }

    /// An action waits for the current handover, so that its keys are seen and counted alone.
    fn ready_at(&self, now: Micros, action: &Action) -> Micros {
        // Of a lookup and a change at the same moment, the picture shows the lookup.
        let now = self.lookup.as_ref().map_or(now, |lookup| now.max(lookup.at + MS));
        let Some(change) = self.change_under_way(now) else { return now };
        // In these two races, waiting would change the outcome.
        let races_repair = change.cause.is_crash() && matches!(action, Action::Crash(_));
        let races_overload = self.up().any(|(_, server)| server.fails_at.is_some());
        if races_repair || races_overload { now } else { self.busy_until }
    }

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let up = self.live.len();
        match action {
            Action::Add => self.join_new_servers(at, 1)?,
            Action::AddMany(count) => self.join_new_servers(at, *count)?,
            Action::AddAt(degrees) => {
                let position = self.chosen_position(*degrees)?;
                let id = self.add_servers(1)?;
                self.apply_change(at, Cause::Join(id), Some(Edit::Point { nth: 0, position }));
            }
            Action::Move(number, point, degrees) => {
                let id = self.server_id(*number)?;
                self.must_be_up(id)?;
                self.move_point(at, id, *point, *degrees)?;
            }
            Action::Restart(number) => {
                let id = self.server_id(*number)?;
                if !matches!(self.servers[usize::from(id)].state, State::Down | State::Left) {
                    return Err(format!(
                        "{} cannot be restarted, because it is not down",
                        self.server_name(id)
                    ));
                }
                let server = &mut self.servers[usize::from(id)];
                server.state = State::Up;
                server.returned = true;
                self.failures.retain(|failure| failure.id != id);
                choose_tokens(
                    &mut self.servers,
                    usize::from(id),
                    &self.setup.settings,
                    self.setup.seed,
                );
                self.join(at, id, 1);
            }
            Action::Leave(number) => {
                let id = self.server_id(*number)?;
                self.must_be_up(id)?;
                if up <= 1 {
                    return Err("the last server cannot leave, because no other could take its \
                                keys"
                        .into());
                }
                self.servers[usize::from(id)].state = State::Leaving(at + HANDOVER_TIME);
                self.servers[usize::from(id)].fails_at = None;
                self.queue.retain(
                    |_, pending| !matches!(pending, Pending::ServerFails(other) if *other == id),
                );
                let slots = self.has_slots().then(|| self.slots_after_leave(id));
                self.apply_change(at, Cause::Leave(id), slots.map(Edit::Slots));
            }
            Action::Crash(number) => {
                let id = self.server_id(*number)?;
                self.must_be_up(id)?;
                self.fail_servers(at, &[id], Cause::Crash(id));
            }
            Action::Weight(number, percent) => {
                let id = self.server_id(*number)?;
                self.must_be_up(id)?;
                if !(10..=1_000).contains(percent) {
                    return Err(format!(
                        "a weight must be from 10 to 1000 per cent, not {percent}"
                    ));
                }
                if !self.weighted() {
                    let placement = self.setup.settings.placement_label();
                    return Err(format!(
                        "the placement “{placement}” has no weights; choose “Ring with virtual \
                         nodes” to set one"
                    ));
                }
                self.servers[usize::from(id)].weight = *percent;
                self.apply_change(at, Cause::Weight(id), None);
            }
            Action::Hot(share) => self.make_hot(at, self.pick_hot_key(), *share)?,
            Action::HotKey(name, share) => {
                let key = self.setup.keys.iter().position(|key| key == name.as_bytes());
                let key =
                    key.ok_or_else(|| format!("the run has no key “{}”", link::shorten(name)))?;
                self.make_hot(at, key as u32, *share)?;
            }
            Action::Cool => {
                if self.hot.take().is_none() {
                    return Err("no key is hot, so none can cool down".into());
                }
                self.apply_change(at, Cause::HotKey, None);
            }
            Action::Lookup(key) => {
                if key.is_empty() {
                    return Err(
                        "the key is missing: write it in brackets, such as lookup(user:1)".into()
                    );
                }
                if key.len() > 250 {
                    return Err("this key is too long: shorten it to at most 250 bytes".into());
                }
                let lookup = Lookup::new(self, at, key);
                // The picture shows one lookup at a time, so the remaining events of an older
                // lookup are dropped.
                self.queue.retain(|_, pending| !matches!(pending, Pending::Narration(_)));
                for event in lookup.events(self) {
                    if event.at <= at {
                        Rc::make_mut(&mut self.events).push(event)
                    } else {
                        self.queue.schedule(event.at, Pending::Narration(event))
                    }
                }
                self.bump_revision(&(at, key));
                self.lookup = Some(Rc::new(lookup));
            }
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let offer = |label: String, act: Action, id: Option<u16>, key| ActionButton {
            label,
            act,
            subject: id.map(subjects::server),
            key,
        };
        let restart = |id: u16, subject| {
            let label = format!("{} comes back, empty", self.server_name(id));
            offer(label, Action::Restart(u32::from(id) + 1), subject, Some('r'))
        };
        let mut out = vec![offer("Add a server".into(), Action::Add, None, Some('a'))];
        match self.hot {
            None => out.push(offer("Make a key hot".into(), Action::Hot(25), None, Some('h'))),
            Some(_) => out.push(offer("Cool the hot key".into(), Action::Cool, None, Some('h'))),
        }
        for (id, server) in self.servers.iter().enumerate() {
            let (id, number) = (id as u16, id as u32 + 1);
            match server.state {
                State::Up => {
                    if self.live.len() > 1 {
                        out.push(offer(
                            format!("{} leaves", server.shown_name()),
                            Action::Leave(number),
                            Some(id),
                            Some('l'),
                        ));
                    }
                    out.push(offer(
                        format!("{} crashes", server.shown_name()),
                        Action::Crash(number),
                        Some(id),
                        Some('c'),
                    ));
                    if self.weighted() {
                        let heavier = WEIGHTS.iter().find(|weight| **weight > server.weight);
                        let lighter = WEIGHTS.iter().rfind(|weight| **weight < server.weight);
                        for (weight, key) in [(heavier, 'w'), (lighter, 'q')] {
                            let Some(weight) = weight else { continue };
                            let act = Action::Weight(number, *weight);
                            out.push(offer(
                                format!("{}: weight {weight}%", server.shown_name()),
                                act,
                                Some(id),
                                Some(key),
                            ));
                        }
                    }
                    if self.has_few_points() && self.setup.settings.has_movable_points() {
                        for (point, degrees) in
                            (1..).zip(self.points_of(id).into_iter().map(degrees_of))
                        {
                            let to = (degrees + NUDGE_DEGREES) % FULL_TURN;
                            let label =
                                format!("{} moves from {degrees}° to {to}°", server.shown_name());
                            out.push(offer(label, Action::Move(number, point, to), Some(id), None));
                        }
                    }
                }
                State::Down | State::Left => out.push(restart(id, Some(id))),
                State::Leaving(_) => {}
            }
        }
        if self.setup.settings.placement != KeyPlacement::Cassandra {
            out.push(offer("Add ten servers".into(), Action::AddMany(10), None, Some('t')));
        }
        if let Some(Failure { id, .. }) = self.failures.last() {
            out.push(restart(*id, None));
        }
        if let Some((key, share)) =
            self.hot.filter(|(key, _)| self.product(self.setup.keys.get(*key)).is_some())
        {
            let (label, share) = if share < SPIKE_SHARE {
                ("Start a traffic spike", SPIKE_SHARE)
            } else {
                ("End the spike", CALM_SHARE)
            };
            out.push(offer(label.into(), Action::HotKey(self.key_name(key), share), None, None));
        }
        out
    }
}

impl World {
    fn make_hot(&mut self, at: Micros, key: u32, share: u32) -> Result<(), String> {
        if !(1..=90).contains(&share) {
            return Err(format!(
                "the share of a hot key must be from 1 to 90 per cent, not {share}"
            ));
        }
        self.hot = Some((key, share));
        self.apply_change(at, Cause::HotKey, None);
        Ok(())
    }

    fn record_failure(&mut self, at: Micros, id: u16) {
        let mut ranks = Vec::new();
        if self.setup.keys.len() <= FEW_KEYS {
            let keys =
                (0..).zip(self.confirmed_holders.chunks(self.setup.settings.replication_factor));
            let had =
                keys.filter(|(rank, holders)| holders.contains(&id) && !self.lost.contains(rank));
            ranks.extend(had.map(|(rank, _)| rank));
        }
        self.failures.push(Failure { id, at, ranks });
    }

    /// Schedules the failure of servers that are now above their capacity, and cancels it for those
    /// that no longer are.
    pub(super) fn schedule_overload_failures(&mut self, at: Micros) {
        // Without a capacity, no server is overloaded.
        let Some(capacity) = self.setup.capacity else { return };
        let mut overloaded = Vec::new();
        let mut relieved = false;
        for (id, server) in self.servers.iter_mut().enumerate() {
            let over = server.state == State::Up && server.load > capacity;
            match (over, server.fails_at) {
                (true, None) => {
                    server.fails_at = Some(at + OVERLOAD_GRACE);
                    overloaded.push(id as u16);
                }
                (false, Some(_)) => {
                    server.fails_at = None;
                    relieved = true;
                }
                _ => {}
            }
        }
        if relieved {
            let servers = &self.servers;
            let is_overloaded = |id: u16| {
                servers.get(usize::from(id)).is_some_and(|server| server.fails_at.is_some())
            };
            self.queue.retain(
                |_, pending| !matches!(pending, Pending::ServerFails(id) if !is_overloaded(*id)),
            );
        }
        for id in &overloaded {
            self.queue.schedule(at + OVERLOAD_GRACE, Pending::ServerFails(*id));
        }
        let grace = OVERLOAD_GRACE / SECOND;
        // More than three overloads at the same moment are logged as one event, so that the log
        // stays short.
        if overloaded.len() > 3 {
            let n = grouped(overloaded.len() as i64);
            let most = grouped(capacity as i64);
            let text = format!(
                "Each of them gets more than {most} requests/s, its capacity. A server fails \
                 after {grace} s of overload."
            );
            return self.log_event(
                at,
                format!("{n} servers are overloaded."),
                text,
                Tone::Warn,
                None,
            );
        }
        for id in overloaded {
            let load = self.servers.get(usize::from(id)).map_or(0, |server| server.load);
            let load = grouped(load as i64);
            let most = grouped(capacity as i64);
            let text = format!(
                "It gets {load} requests/s but can take only {most}. A server fails after {grace} \
                 s of overload."
            );
            self.log_event(
                at,
                format!("{} is overloaded.", self.server_name(id)),
                text,
                Tone::Warn,
                Some(subjects::server(id)),
            );
        }
    }

    /// Marks all leaving servers as gone, after they have handed over their keys.
    pub(super) fn remove_leavers(&mut self) {
        for server in
            self.servers.iter_mut().filter(|server| matches!(server.state, State::Leaving(_)))
        {
            server.state = State::Left;
        }
    }

    pub fn finish_handover(&mut self, at: Micros) {
        self.confirmed_holders = self.holders.clone();
        self.remove_leavers();
        self.bump_revision(&at);
        self.is_handing_over = false;
        self.handed_over += self.change.as_ref().map_or(0, |change| change.transfers.len());
        self.narrate_end_of_handover(at);
    }

    pub fn fail_servers(&mut self, at: Micros, ids: &[u16], cause: Cause) {
        for id in ids {
            self.record_failure(at, *id);
            match self.servers.get_mut(usize::from(*id)) {
                Some(server) => (server.state, server.fails_at) = (State::Down, None),
                None => impossible!("a server that fails exists"),
            }
        }
        self.queue.retain(
            |_, pending| !matches!(pending, Pending::ServerFails(other) if ids.contains(other)),
        );
        let slots = self.has_slots().then(|| self.slots_after_failover(ids));
        self.apply_change(at, cause, slots.map(Edit::Slots));
    }

    fn has_slots(&self) -> bool {
        self.setup.settings.placement == KeyPlacement::Redis
    }

    fn slots_after_leave(&self, id: u16) -> Vec<u16> {
        let alive: Vec<u16> = self.up().map(|(id, _)| id).collect();
        hashing::slots_leave(&self.slots, id, &alive)
    }

    fn slots_after_failover(&self, ids: &[u16]) -> Vec<u16> {
        let copies = self.setup.settings.replication_factor;
        // In Redis Cluster, a replica takes over the slots of its failed master. In this model, the
        // replicas of a master run on the next servers of the list, skipping servers that were down
        // already.
        let n = self.servers.len() as u16;
        let up = |id: &u16| {
            self.servers.get(usize::from(*id)).is_some_and(|server| server.state == State::Up)
        };
        ids.iter().fold(self.slots.to_vec(), |slots, id| {
            let next = (1..n).map(|step| (id + step) % n).filter(|it| up(it) || ids.contains(it));
            let promoted = next.take(copies - 1).find(up);
            hashing::slots_failover(&slots, *id, promoted)
        })
    }

    fn server_id(&self, number: u32) -> Result<u16, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.servers.len()) {
            Some(id) => Ok(id as u16),
            None => Err(no_such("server", number, self.servers.len())),
        }
    }

    /// Returns the id of the first new server.
    fn add_servers(&mut self, count: u32) -> Result<u16, String> {
        let first = self.servers.len();
        if first + count as usize > MAX_SERVERS {
            return Err(format!("no server can join: a run has {MAX_SERVERS} servers at most"));
        }
        for id in first..first + count as usize {
            let server = Server::new(self.new_server_name(), 100, Vec::new(), self.emptiest_rack());
            self.servers.push(Server { alias: self.naming.alias(id), ..server });
            choose_tokens(&mut self.servers, id, &self.setup.settings, self.setup.seed);
        }
        Ok(first as u16)
    }

    fn join_new_servers(&mut self, at: Micros, count: u32) -> Result<(), String> {
        within(count, 1..=MOST_NEWCOMERS, "the number of new servers")?;
        if count > 1 && self.setup.settings.placement == KeyPlacement::Cassandra {
            return Err("Cassandra’s nodes cannot join together: add one at a time".into());
        }
        let first = self.add_servers(count)?;
        self.join(at, first, count as u16);
        Ok(())
    }

    fn join(&mut self, at: Micros, first: u16, count: u16) {
        let slots = self.has_slots().then(|| self.slots_after_join(first, count));
        self.apply_change(at, Cause::Join(first + count - 1), slots.map(Edit::Slots));
    }

    /// The `count` servers from `id` on have joined.
    fn slots_after_join(&self, id: u16, count: u16) -> Vec<u16> {
        let waits_for_it = |owner: u16, last_master: u16| owner == NONE && last_master == id;
        let slots = || self.slots.iter().copied().zip(self.last_masters.iter().copied());
        if slots().any(|(owner, last)| waits_for_it(owner, last)) {
            // The restarted server gets back its former slots, unless a replica has taken them
            // over.
            return slots()
                .map(|(owner, last)| if waits_for_it(owner, last) { id } else { owner })
                .collect();
        }
        // A joining server takes slots only from live servers, so servers that are down are not
        // counted.
        (0..count).fold(self.slots.to_vec(), |slots, nth| {
            hashing::slots_join_at(&slots, id + nth, self.live.len() as u32 + u32::from(nth) + 1)
        })
    }

    fn must_be_up(&self, id: u16) -> Result<(), String> {
        match self.servers[usize::from(id)].state {
            State::Up => Ok(()),
            State::Leaving(_) => Err(format!(
                "this action needs a running server, but {} is leaving",
                self.server_name(id)
            )),
            State::Down => Err(format!(
                "this action needs a running server, but {} is down",
                self.server_name(id)
            )),
            State::Left => Err(format!(
                "this action needs a running server, but {} has left",
                self.server_name(id)
            )),
        }
    }

    pub fn weighted(&self) -> bool {
        matches!(
            self.setup.settings.placement,
            KeyPlacement::Ring | KeyPlacement::KetamaWeighted | KeyPlacement::Bounded
        )
    }

    fn new_server_name(&self) -> Rc<str> {
        let mut index = self.servers.len();
        loop {
            let name = self.setup.settings.server_name(index);
            if self.servers.iter().all(|server| *server.name != *name) {
                return name.into();
            }
            index += 1;
        }
    }

    /// Picks the key that becomes hot. It depends only on the seed, so that runs with different
    /// placements have the same hot key.
    fn pick_hot_key(&self) -> u32 {
        (self.setup.seed % (self.setup.keys.len() as u64).max(1)) as u32
    }
}
