//! The captions of a run.

use crate::amounts::{Unit, rate_text, time_text};
use crate::cassandra::rack_name;
use crate::settings::KeyPlacement;
use crate::subjects;
use crate::world::{Cause, Change, NONE, World, plural};
use explainer::words::{count, percent};
use explainer::{Tone, grouped, impossible};
use sim::Micros;

impl World {
    /// Logs an event describing the latest cluster change. `before` is the previous value of
    /// `holders`.
    pub(super) fn narrate(&mut self, at: Micros, cause: Cause, before: &[u16]) {
        let Some(change) = self.change.clone() else {
            return impossible!("a change is stored before it is told");
        };
        let id = cause.server();
        let name = self.server_name(cause.server());
        let (head, text, tone) = match cause {
            Cause::Join(_) if change.newcomers() > 1 => {
                (format!("{} servers join.", change.newcomers()), self.move_text(), Tone::Plain)
            }
            Cause::Join(_) => {
                let returned =
                    self.servers.get(usize::from(id)).is_some_and(|server| server.returned);
                let head = match (returned, self.has_racks()) {
                    (true, _) => format!("{name} comes back."),
                    (false, true) => format!("{name} joins {}.", rack_name(self.rack_of(id))),
                    (false, false) => format!("{name} joins."),
                };
                let text = if self.unit() == Unit::Keys {
                    self.join_text(&change, before)
                } else {
                    self.move_text()
                };
                let relieved = change
                    .only_relieved_rack
                    .map(|rack| format!(" Only {} is relieved.", rack_name(rack)));
                (head, text + &relieved.unwrap_or_default() + self.newcomer_caveat(id), Tone::Plain)
            }
            Cause::Leave(_) if self.live.len() < self.setup.settings.replication_factor => (
                format!("{name} leaves, and too few servers remain."),
                self.too_few_servers_text(),
                Tone::Warn,
            ),
            Cause::Leave(_) => {
                (format!("{name} leaves and hands its keys over."), self.move_text(), Tone::Plain)
            }
            Cause::Crash(_) | Cause::Overload(_) => {
                let head = match change.servers_before.saturating_sub(change.servers_after) {
                    _ if cause == Cause::Crash(id) => format!("{name} crashes."),
                    0 | 1 => format!("{name} fails under its load."),
                    n => format!(
                        "{name} and {} more fail under their load.",
                        grouped(i64::from(n) - 1)
                    ),
                };
                let is_bad = change.lost_keys > 0 || self.owner.contains(&NONE);
                (head, self.crash_text(&change), if is_bad { Tone::Bad } else { Tone::Warn })
            }
            Cause::Weight(_) => {
                let weight = self.servers.get(usize::from(id)).map_or(100, |server| server.weight);
                (format!("The weight of {name} is now {weight}%."), self.move_text(), Tone::Plain)
            }
            Cause::Move(_) => (format!("{name} moves on the ring."), self.move_text(), Tone::Plain),
            Cause::HotKey => match self.hot {
                Some((key, share)) => {
                    let name = self.key_name(key);
                    let owner = self
                        .rank_of(key)
                        .and_then(|rank| self.owner.get(rank))
                        .copied()
                        .unwrap_or(NONE);
                    let load =
                        self.servers.get(usize::from(owner)).map_or(0, |server| server.load) as i64;
                    let spread = if self.spilled.is_empty() {
                        format!(
                            "All of these requests go to {}, which now gets {} requests/s.",
                            self.server_name(owner),
                            grouped(load)
                        )
                    } else {
                        format!(
                            "{} takes as many as the bound allows, and the rest go to the next \
                             servers clockwise.",
                            self.server_name(owner)
                        )
                    };
                    (
                        format!("{name} becomes a hot key."),
                        format!(
                            "It gets {share}% of all {} requests/s. {spread}",
                            grouped(self.total_requests() as i64)
                        ),
                        Tone::Warn,
                    )
                }
                None => (
                    "The hot key cools down.".into(),
                    "Every key gets one request/s again.".into(),
                    Tone::Plain,
                ),
            },
        };
        self.log_event(at, head, text, tone, (id != NONE).then(|| subjects::server(id)));
    }

    fn too_few_servers_text(&self) -> String {
        let settings = &self.setup.settings;
        let replicas = count(self.replicas_per_key(), "replica");
        let mut text =
            format!("Each key has only {replicas} instead of {}.", settings.replication_factor);
        if settings.placement == KeyPlacement::Cassandra {
            text += " Cassandra refuses such a decommission unless you force it.";
        }
        text
    }

    fn others_text(&self) -> String {
        match self.total() - self.moved() {
            0 => "No key stays where it was.".into(),
            others => format!("The other {} stay where they are.", grouped(others as i64)),
        }
    }

    /// What the latest change moves.
    fn move_text(&self) -> String {
        let moved = self.unit().part_text(self.moved(), self.total());
        let (Some(ranges), Some(time)) = (&self.ranges, self.streaming_seconds().map(time_text))
        else {
            return match self.unit() {
                Unit::Keys => format!("{moved} change their owner. {}", self.others_text()),
                _ => format!("{moved} belong to another server now."),
            };
        };
        let Some((receiver, rate)) = self.inbound() else {
            return "Nothing has to be streamed.".into();
        };
        format!(
            "{moved} are streamed, from {}. At {}\u{a0}MiB/s for each sender, that takes at least \
             {time}, and longer if {} cannot receive {}.",
            count(ranges.senders(), "server"),
            grouped(i64::from(self.setup.settings.stream_limit)),
            self.server_name(receiver),
            rate_text(rate)
        )
    }

    /// Without replication: what a joining server takes, and from whom. `before` has each key's
    /// previous owner.
    fn join_text(&self, change: &Change, before: &[u16]) -> String {
        let id = change.cause.server();
        let mut gave = vec![false; self.servers.len()];
        for (old, new) in before.iter().zip(self.owner.iter()) {
            if let Some(gave) = gave.get_mut(usize::from(*old)) {
                *gave |= old != new;
            }
        }
        let mine =
            self.owner.iter().zip(before).filter(|(new, old)| **new == id && old != new).count();
        let how = match self.point_count(id) {
            0 => String::new(),
            1 => "Its point takes over one arc: ".to_string(),
            n => format!("Each of its {} virtual nodes takes over an arc: ", grouped(n)),
        };
        let what = match gave.iter().filter(|gave| **gave).count() {
            _ if mine as u64 != self.moved() => {
                format!(
                    "change their owner, but only {} of them go to {}",
                    grouped(mine as i64),
                    self.server_name(id)
                )
            }
            // The server may take over keys whose only replica was lost in an earlier crash.
            _ if mine > 0 && change.transfers.is_empty() && !self.lost.is_empty() => {
                "belong to it now, but their values are lost".to_string()
            }
            0 => "move to it".to_string(),
            givers => format!("move to it from {}", count(givers, "server")),
        };
        format!(
            "{how}{} {what}. {}",
            Unit::Keys.part_text(self.moved(), self.total()),
            self.others_text()
        )
    }

    /// Whether the latest change moves what Cassandra moves only when an operator removes the
    /// crashed node.
    pub(super) fn shows_removenode(&self) -> bool {
        let is_crash =
            |change: &Change| matches!(change.cause, Cause::Crash(_) | Cause::Overload(_));
        self.setup.settings.placement == KeyPlacement::Cassandra
            && self.change.as_ref().is_some_and(is_crash)
            && !self.live.is_empty()
            && self.moved() > 0
    }

    fn crash_text(&self, change: &Change) -> String {
        let orphans = self.owner.iter().filter(|owner| **owner == NONE).count();
        let moved = count(self.moved(), "key");
        let mut text = match self.unit() {
            _ if self.live.is_empty() && self.unit() == Unit::Bytes => "No server is left.".into(),
            _ if orphans > 0 => format!("{} keys have no owner now.", grouped(orphans as i64)),
            Unit::Keys if change.lost_keys > 0 => format!("{moved} have another owner now."),
            Unit::Keys => format!("{moved} have another owner now. {}", self.others_text()),
            Unit::Replicas | Unit::Bytes => self.move_text(),
        };
        if orphans > 0 && self.setup.settings.placement == KeyPlacement::Redis {
            text += " Redis answers CLUSTERDOWN.";
        }
        if self.shows_removenode() {
            text = format!("Nothing moves by itself. After “nodetool removenode”, {text}");
        }
        match (self.unit(), self.lost_amount(), i64::from(change.lost_keys)) {
            (Unit::Bytes, 0, _) | (Unit::Keys | Unit::Replicas, _, 0) => text,
            (Unit::Bytes, lost, _) => {
                format!("{text} In all, {} are lost.", Unit::Bytes.text(lost))
            }
            (.., keys) => {
                format!("{text} The failure loses {} key{}.", grouped(keys), plural(keys))
            }
        }
    }

    pub(super) fn narrate_end_of_handover(&mut self, at: Micros) {
        let Some(change) = &self.change else {
            return impossible!("only a change starts a handover");
        };
        if self.copied() == 0 {
            return;
        }
        let all = grouped(self.total() as i64);
        let mut text = match (self.unit(), self.copied()) {
            (Unit::Keys, 1) => format!("1 of the {all} keys is now on its new server."),
            (Unit::Keys, keys) => {
                format!("{} of the {all} keys are now on their new servers.", grouped(keys as i64))
            }
            (Unit::Replicas, 1) => "1 replica is now on its new server.".into(),
            (Unit::Replicas, replicas) => {
                format!("{} are now on their new servers.", count(replicas, "replica"))
            }
            (Unit::Bytes, bytes) => format!("{} have arrived.", Unit::Bytes.text(bytes)),
        };
        if self.unit() == Unit::Bytes && matches!(change.cause, Cause::Join(_)) {
            text += " The senders free their disks only with “nodetool cleanup”.";
        }
        if self.setup.settings.placement == KeyPlacement::Redis
            && matches!(change.cause, Cause::Join(_))
        {
            text += " The old masters answer MOVED for them.";
        }
        self.log_event(at, "The handover is complete.".into(), text, Tone::Plain, None);
    }

    /// What a server stores. The share of the data is what “nodetool status” calls “Owns
    /// (effective)”.
    pub(super) fn holdings_text(&self, id: u16) -> String {
        let stored = self.unit().text(self.stored(id));
        let owned = self.servers.get(usize::from(id)).map_or(0, |server| server.keys);
        let text = match self.unit() {
            Unit::Keys => stored,
            Unit::Replicas => format!("owner of {}, {stored} in all", count(owned, "key")),
            Unit::Bytes => {
                format!(
                    "owns {stored}, {} of the data",
                    percent(self.stored(id) as f64 / self.unreplicated() as f64)
                )
            }
        };
        if self.has_racks() { format!("{}, {text}", rack_name(self.rack_of(id))) } else { text }
    }
}
