//! Fault injection for all cluster explainers, with shared action names, button labels and
//! captions.

use crate::condition::Condition;
use crate::side::{Side, side_of};
use crate::world::World;
use crate::{NodeId, Protocol, node};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Explainer, Tone};
use sim::{MS, Micros};

/// A fault to inject, or a repair. Node numbers are 1-based, as in URLs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    Crash(u32),
    /// A node restarts from its persisted state.
    Restart(u32),
    /// A node restarts with an empty disk.
    Wipe(u32),
    /// `(node, ms)`: freezes the node, as in a long garbage collection pause. The node is unaware
    /// of the pause.
    Pause(u32, u32),
    /// `(node, factor)`: multiplies the delay of messages to and from the node.
    Slow(u32, u32),
    /// `(node, ms)`: adds a random delay of up to `ms` to each message to or from the node.
    Jitter(u32, u32),
    /// `(node, percent)`: drops this percentage of the messages to and from the node.
    Lossy(u32, u32),
    /// `(node, ms)`: sets the node's wall clock ahead by `ms`.
    Skew(u32, u32),
    /// `(node, percent)`: runs the node's clock at this percentage of the true rate.
    Drift(u32, u32),
    /// Partitions the network in two. The string lists the nodes on one side.
    Cut(String),
    /// Cuts the link between two nodes.
    CutLink(u32, u32),
    /// Drops all of a node's outgoing messages. Incoming messages are not affected.
    Mute(u32),
    Heal,
}

/// A user action in a cluster explainer: either protocol-specific or a `Fault`.
pub trait Act: From<Fault> {
    fn fault(&self) -> Option<Fault>;
}

/// Defines a protocol's action enum from the given variants plus the shared fault actions.
#[macro_export]
macro_rules! actions {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident { $($(#[$doc:meta])* $own:ident $(($($value:ty),*))?,)* }
    ) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case")]
        $vis enum $name {
            $($(#[$doc])* $own $(($($value),*))?,)*
            Crash(u32),
            Restart(u32),
            Wipe(u32),
            Pause(u32, u32),
            Slow(u32, u32),
            Jitter(u32, u32),
            Lossy(u32, u32),
            Skew(u32, u32),
            Drift(u32, u32),
            Cut(String),
            CutLink(u32, u32),
            Mute(u32),
            Heal,
        }
        impl ::explainer::LinkAction for $name {}
        impl From<$crate::Fault> for $name {
            fn from(fault: $crate::Fault) -> $name {
                use $crate::Fault;
                match fault {
                    Fault::Crash(id) => $name::Crash(id),
                    Fault::Restart(id) => $name::Restart(id),
                    Fault::Wipe(id) => $name::Wipe(id),
                    Fault::Pause(id, ms) => $name::Pause(id, ms),
                    Fault::Slow(id, factor) => $name::Slow(id, factor),
                    Fault::Jitter(id, ms) => $name::Jitter(id, ms),
                    Fault::Lossy(id, percent) => $name::Lossy(id, percent),
                    Fault::Skew(id, ms) => $name::Skew(id, ms),
                    Fault::Drift(id, percent) => $name::Drift(id, percent),
                    Fault::Cut(side) => $name::Cut(side),
                    Fault::CutLink(a, b) => $name::CutLink(a, b),
                    Fault::Mute(id) => $name::Mute(id),
                    Fault::Heal => $name::Heal,
                }
            }
        }
        impl $crate::Act for $name {
            fn fault(&self) -> Option<$crate::Fault> {
                use $crate::Fault;
                Some(match self {
                    $name::Crash(id) => Fault::Crash(*id),
                    $name::Restart(id) => Fault::Restart(*id),
                    $name::Wipe(id) => Fault::Wipe(*id),
                    $name::Pause(id, ms) => Fault::Pause(*id, *ms),
                    $name::Slow(id, factor) => Fault::Slow(*id, *factor),
                    $name::Jitter(id, ms) => Fault::Jitter(*id, *ms),
                    $name::Lossy(id, percent) => Fault::Lossy(*id, *percent),
                    $name::Skew(id, ms) => Fault::Skew(*id, *ms),
                    $name::Drift(id, percent) => Fault::Drift(*id, *percent),
                    $name::Cut(side) => Fault::Cut(side.clone()),
                    $name::CutLink(a, b) => Fault::CutLink(*a, *b),
                    $name::Mute(id) => Fault::Mute(*id),
                    $name::Heal => Fault::Heal,
                    _ => return None,
                })
            }
        }
    };
}

/// Converts a 1-based node number, as used in URLs, to a `NodeId`. Fails if there is no such node.
pub fn id_of(number: u32, nodes: usize) -> Result<NodeId, String> {
    match number.checked_sub(1).filter(|id| (*id as usize) < nodes) {
        Some(id) => Ok(id as NodeId),
        None => Err(no_such("node", number, nodes)),
    }
}

impl<P: Protocol> World<P> {
    pub(super) fn inject_fault(&mut self, fault: &Fault) -> Result<(), String> {
        match *fault {
            Fault::Crash(number) => self.crash_node(number)?,
            Fault::Restart(number) => self.restart_node(number)?,
            Fault::Wipe(number) => self.wipe_node(number)?,
            Fault::Pause(number, ms) => self.pause_node(number, ms)?,
            Fault::Slow(number, factor) => self.slow_down(number, factor)?,
            Fault::Jitter(number, ms) => self.add_jitter(number, ms)?,
            Fault::Lossy(number, percent) => self.make_lossy(number, percent)?,
            Fault::Skew(number, ms) => self.skew_clock(number, ms)?,
            Fault::Drift(number, percent) => self.drift_clock(number, percent)?,
            Fault::Cut(ref text) => self.cut_network(text)?,
            Fault::CutLink(a, b) => self.cut_link(a, b)?,
            Fault::Mute(number) => self.mute_node(number)?,
            Fault::Heal => self.heal_network()?,
        }
        self.lose_cut_messages();
        Ok(())
    }

    fn crash_node(&mut self, number: u32) -> Result<(), String> {
        let id = self.running_id(number)?;
        self.take_down(id);
        self.log_node_event(
            Tone::Bad,
            id,
            "crashes",
            "It sends and answers nothing, and forgets all that it had not stored.",
        );
        Ok(())
    }

    fn restart_node(&mut self, number: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        if self.is_up(id) {
            return Err(format!(
                "{} is already running; only a crashed node can restart",
                self.name(id)
            ));
        }
        let text = "It still has what it had stored on its disk, and has missed everything since.";
        self.log_node_event(Tone::Plain, id, "restarts", text);
        let with_disk = true;
        self.bring_up(id, with_disk);
        Ok(())
    }

    fn wipe_node(&mut self, number: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        self.take_down(id);
        let text = "It answers again, but has forgotten everything, even its promises.";
        self.log_node_event(Tone::Bad, id, "restarts with an empty disk", text);
        let with_disk = false;
        self.bring_up(id, with_disk);
        Ok(())
    }

    fn pause_node(&mut self, number: u32, ms: u32) -> Result<(), String> {
        let id = self.running_id(number)?;
        let ms = within(ms, 1..=60_000, "the length of a pause in ms")?;
        self.host_mut(id).paused_until = self.now + Micros::from(ms) * MS;
        let text = "When it goes on, it will not know that time has passed.";
        self.log_node_event(Tone::Warn, id, &format!("pauses for {ms} ms"), text);
        Ok(())
    }

    fn slow_down(&mut self, number: u32, factor: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        let factor = within(factor, 1..=100, "the factor for a node’s delays")?;
        self.network.connections[usize::from(id)].slow = factor;
        let (does, text) = match factor {
            1 => (
                "is as fast as the others again",
                "Messages to and from it take their usual time.".into(),
            ),
            _ => ("becomes slow", format!("Messages to and from it take {factor} times as long.")),
        };
        self.log_node_event(Tone::Warn, id, does, &text);
        Ok(())
    }

    fn add_jitter(&mut self, number: u32, ms: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        let ms = within(ms, 0..=2_000, "the longest extra delay in ms")?;
        self.network.connections[usize::from(id)].jitter_ms = ms;
        let text =
            "Each message to or from it waits for a random time, as on an overloaded machine.";
        self.log_node_event(Tone::Warn, id, &format!("delays its messages by up to {ms} ms"), text);
        Ok(())
    }

    fn make_lossy(&mut self, number: u32, percent: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        let percent = within(percent, 0..=100, "the percentage of lost messages")?;
        self.network.connections[usize::from(id)].loss_percent = percent;
        let text = "That holds for messages to it and from it. The node itself is healthy.";
        self.log_node_event(Tone::Warn, id, &format!("loses {percent}% of its messages"), text);
        Ok(())
    }

    fn skew_clock(&mut self, number: u32, ms: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        let ms = within(ms, 0..=10_000, "the error of a clock in ms")?;
        self.host_mut(id).clock.ahead = Micros::from(ms) * MS;
        let text = "That changes its timestamps, but not its timers.";
        self.log_node_event(Tone::Warn, id, &format!("has a clock that is {ms} ms ahead"), text);
        Ok(())
    }

    fn drift_clock(&mut self, number: u32, percent: u32) -> Result<(), String> {
        let id = id_of(number, self.count())?;
        let percent = within(percent, 10..=200, "a clock’s speed in per cent")?;
        let now = self.now;
        self.host_mut(id).clock.set_speed(now, percent);
        let text = format!("It measures {percent} ms while 100 ms pass.");
        self.log_node_event(
            Tone::Warn,
            id,
            &format!("has a clock that runs at {percent}% speed"),
            &text,
        );
        Ok(())
    }

    fn cut_network(&mut self, text: &str) -> Result<(), String> {
        let count = self.count();
        let side = Side::read(text, count)?;
        if self.network.side.as_ref() == Some(&side) {
            return Err("the network is already partitioned in this way".into());
        }
        let text = format!(
            "One side has {}, the other {}.",
            side.names(true, count),
            side.names(false, count)
        );
        self.network.side = Some(side);
        self.log_event(Tone::Bad, None, "The network is partitioned.", &text);
        Ok(())
    }

    fn cut_link(&mut self, a: u32, b: u32) -> Result<(), String> {
        let count = self.count();
        let a = id_of(a, count)?;
        let b = id_of(b, count)?;
        let both = format!("{} and {}", self.name(a), self.name(b));
        if a == b {
            return Err(
                "both ends of the link are the same node; choose two different nodes".into()
            );
        }
        if self.network.is_cut(a, b) && self.network.is_cut(b, a) {
            return Err(format!("{both} are cut off from each other already"));
        }
        self.network.cut_links.extend([(a, b), (b, a)]);
        let head = format!("The link between {both} is cut.");
        self.log_event(Tone::Bad, None, &head, "No other link is affected.");
        Ok(())
    }

    fn mute_node(&mut self, number: u32) -> Result<(), String> {
        let count = self.count();
        let id = id_of(number, count)?;
        let has_no_link =
            (0..count as NodeId).all(|to| to == id || self.network.cut_links.contains(&(id, to)));
        if has_no_link || self.network.connection(id).is_muted {
            return Err(format!("no node hears {} even now, so it cannot be muted", self.name(id)));
        }
        self.network.connections[usize::from(id)].is_muted = true;
        self.log_node_event(
            Tone::Bad,
            id,
            "is muted",
            "It still hears the others, but none of its messages arrive.",
        );
        Ok(())
    }

    fn heal_network(&mut self) -> Result<(), String> {
        if self.network.is_whole() {
            return Err("the network is not partitioned".into());
        }
        self.network.side = None;
        self.network.cut_links = Vec::new();
        for connection in &mut self.network.connections {
            connection.is_muted = false;
        }
        let text = "Lost messages stay lost, unless they are sent again.";
        self.log_event(Tone::Plain, None, "The network has healed.", text);
        Ok(())
    }

    /// A short description of the fault affecting a node, such as “down”.
    pub fn fault_label(&self, id: NodeId) -> Option<String> {
        self.condition(id).map(Condition::label)
    }

    /// The most serious fault affecting a node.
    pub fn condition(&self, id: NodeId) -> Option<Condition> {
        let host = self.hosts.get(usize::from(id))?;
        let connection = self.network.connection(id);
        if !host.is_up {
            Some(Condition::Down)
        } else if host.paused_until > self.now {
            Some(Condition::Paused)
        } else if connection.is_muted {
            Some(Condition::Muted)
        } else if connection.slow > 1 {
            Some(Condition::Slow { factor: connection.slow })
        } else if connection.jitter_ms > 0 {
            Some(Condition::Overloaded)
        } else if connection.loss_percent > 0 {
            Some(Condition::Lossy { percent: connection.loss_percent })
        } else if host.clock.speed_percent != 100 {
            Some(Condition::ClockSpeed { percent: host.clock.speed_percent })
        } else if host.clock.ahead > 0 {
            Some(Condition::ClockAhead(host.clock.ahead))
        } else {
            None
        }
    }

    /// Creates a button shown while node `id` is selected. `@` is replaced by the node's name in
    /// `label`.
    pub fn node_button(
        &self,
        id: NodeId,
        label: &str,
        action: P::Action,
        key: char,
    ) -> ActionButton<P::Action> {
        ActionButton::new(&label.replace('@', &self.name(id)), action, key).about(node(id))
    }

    /// Buttons for the faults that can currently be injected.
    pub fn fault_buttons(&self) -> Vec<ActionButton<P::Action>>
    where
        Self: Explainer,
    {
        let count = self.count();
        let pause_ms = (10 * Self::META.pace / MS) as u32;
        let mut out = Vec::new();

        // These buttons need no selected node.
        if let Some((id, _)) = self.nodes().find(|(id, _)| !self.is_up(*id)) {
            let restart =
                self.node_button(id, "Restart @", Fault::Restart(node(id).id).into(), 'b');
            out.push(ActionButton { subject: None, key: None, ..restart });
        }
        if !self.network.is_whole() {
            out.push(ActionButton::new("Heal the network", Fault::Heal.into(), 'h'));
        } else if count > 1 {
            let half: Vec<NodeId> = (0..count as NodeId / 2).collect();
            out.push(ActionButton::new(
                "Partition the network",
                Fault::Cut(side_of(&half, count)).into(),
                'd',
            ));
        }

        for id in 0..count as NodeId {
            let number = node(id).id;
            let mut add = |label: &str, fault: Fault, key| {
                out.push(self.node_button(id, label, fault.into(), key))
            };
            if self.is_up(id) {
                add("Crash @", Fault::Crash(number), 'c');
                add(&format!("Pause @ for {pause_ms} ms"), Fault::Pause(number, pause_ms), 'p');
                match self.network.connection(id).slow {
                    1 => add("Slow @ down", Fault::Slow(number, 10), 'l'),
                    _ => add("Speed @ up", Fault::Slow(number, 1), 'l'),
                }
            } else {
                add("Restart @", Fault::Restart(number), 'b');
            }
            add("Wipe the disk of @", Fault::Wipe(number), 'e');
            if count > 1 && self.network.side.is_none() {
                add("Cut @ off", Fault::Cut(side_of(&[id], count)), 'x');
            }
        }
        out
    }
}
