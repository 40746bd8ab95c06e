//! Simulates presence: user B's phone loses and regains its signal, a server decides whether B
//! counts as online, and B's friends get an update whenever that status changes.

use super::{END, Journal, OUTER_DELAY, belongs_elsewhere, device_subject};
use crate::model::{Detection, Status, Tracker};
use crate::readouts::Invariant;
use crate::settings::{Action, Audience, Settings};
use explainer::Tone;
use explainer::words::{count, seconds, within};
use sim::{MS, Micros, Queue, SECOND};

/// A shorter gap in the signal should not show B as offline.
const SHORT_GAP: Micros = 2 * SECOND;
/// After a gap of this length, B should no longer be shown as online.
const LONG_GAP: Micros = 5 * SECOND;
/// B's phone, as in a conversation.
pub const PHONE: usize = 1;
/// B's server, as in a conversation.
pub const SERVER: usize = 1;
/// One friend in this many has B on screen.
pub const FRIENDS_PER_WATCHER: u32 = 20;
const MOST_FLAPS: u32 = 20;
/// The shortest time between two changes of a flapping signal.
const MIN_FLAP_MS: u32 = 400;
/// The bound of the random time that is added to it.
const FLAP_SPREAD_MS: u32 = 1_000;

/// A scheduled event. `changes` is the number of signal changes when it was scheduled: a later
/// change cancels the event.
#[derive(Clone, Hash)]
enum Due {
    /// The phone sends a heartbeat.
    Beat { changes: u32 },
    /// A heartbeat or a new connection reaches the server.
    Heard,
    /// The server learns that the connection has broken.
    Broken,
    /// The heartbeat timeout may have run out.
    Expiry,
    /// A flapping signal comes back (`true`) or goes.
    Signal(bool),
    /// The phone has had no signal for `LONG_GAP`.
    LongGap { changes: u32 },
}

#[derive(Clone, Hash)]
pub struct Presence {
    pub settings: Settings,
    pub tracker: Tracker,
    /// When the signal has changed. The phone has one at first.
    pub signal_changes: Vec<Micros>,
    /// When the status has changed. B is online at first.
    pub status_changes: Vec<Micros>,
    /// When the phone has sent a heartbeat, or opened a connection.
    pub beats: Vec<Micros>,
    /// How long after the loss of the signal B last came to count as offline.
    pub noticed_after: Option<Micros>,
    pub journal: Journal,
    /// When the signal will stop flapping.
    flaps_until: Micros,
    seed: u64,
    agenda: Queue<Due>,
    now: Micros,
}

impl Presence {
    pub fn new(settings: &Settings, seed: u64) -> Presence {
        let mut presence = Presence {
            settings: settings.clone(),
            tracker: Tracker::new(settings.detection, settings.timeout.micros()),
            signal_changes: Vec::new(),
            status_changes: Vec::new(),
            beats: Vec::new(),
            noticed_after: None,
            journal: Journal::default(),
            flaps_until: 0,
            seed,
            agenda: Queue::default(),
            now: 0,
        };

        let text = format!("B has {}.", count(settings.friends as usize, "friend"));
        presence.journal.record(0, Tone::Plain, None, "B is online", &text);
        if presence.has_heartbeats() {
            presence.beat();
        }
        presence
    }

    pub fn has_heartbeats(&self) -> bool {
        self.settings.detection == Detection::Heartbeat
    }

    pub fn has_signal(&self) -> bool {
        self.signal_changes.len().is_multiple_of(2)
    }

    /// How many friends get an update when the status changes.
    pub fn audience(&self) -> usize {
        match self.settings.audience {
            Audience::All => self.settings.friends as usize,
            Audience::Watchers => self.settings.friends.div_ceil(FRIENDS_PER_WATCHER) as usize,
        }
    }

    pub fn updates(&self) -> usize {
        self.status_changes.len() * self.audience()
    }

    /// The latest change of the signal, which may still be to come.
    pub fn last_change(&self) -> Micros {
        self.flaps_until.max(self.signal_changes.last().copied().unwrap_or(0))
    }

    /// A time within which the friends know of a change.
    pub fn time_to_notice(&self) -> Micros {
        SECOND + if self.has_heartbeats() { self.settings.timeout.micros() } else { 0 }
    }

    pub fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match *action {
            Action::Offline(device) | Action::Online(device) => {
                if device as usize != PHONE + 1 {
                    return Err(format!(
                        "presence has only B’s phone, which is device {}",
                        PHONE + 1
                    ));
                }
                let has_signal = matches!(action, Action::Online(_));
                if has_signal == self.has_signal() {
                    let article = if has_signal { "a" } else { "no" };
                    return Err(format!("B’s phone has {article} signal already"));
                }
                self.stop_flapping(at);
                self.set_signal(has_signal);
                Ok(())
            }
            Action::Flap(gaps) => {
                let gaps = within(gaps, 1..=MOST_FLAPS, "the number of gaps")?;
                self.start_flapping(at, gaps);
                Ok(())
            }
            _ => Err(belongs_elsewhere(action)),
        }
    }

    /// Interrupts the signal `gaps` times. The first gap begins now.
    fn start_flapping(&mut self, at: Micros, gaps: u32) {
        self.stop_flapping(at);
        let mut random = sim::random::stream(self.seed ^ at, "flaps");
        for change in 1..2 * gaps {
            self.flaps_until += u64::from(MIN_FLAP_MS + random.below(FLAP_SPREAD_MS)) * MS;
            let comes_back = change % 2 == 1;
            self.agenda.schedule(self.flaps_until, Due::Signal(comes_back));
        }

        if self.has_signal() {
            self.set_signal(false);
        } else {
            self.record(Tone::Plain, "B’s signal will come and go", "It is gone at the moment.");
        }
    }

    pub fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.agenda.pop(to.min(END)) {
            self.now = at;
            let before = self.tracker.status();
            let changes_so_far = self.signal_changes.len() as u32;
            match due {
                Due::Beat { changes } => {
                    if changes == changes_so_far {
                        self.beat();
                    }
                }
                Due::LongGap { changes } => {
                    if changes == changes_so_far && before == Status::Online {
                        let gap = seconds(LONG_GAP);
                        let why = format!("B has been gone for {gap}, and is shown as online.");
                        self.violate(Invariant::Fresh, &why);
                    }
                }
                Due::Heard => {
                    self.tracker.hear(at);
                    if let Some(deadline) = self.tracker.deadline() {
                        self.agenda.schedule(deadline, Due::Expiry);
                    }
                }
                Due::Broken => self.tracker.disconnect(),
                Due::Expiry => self.tracker.expire(at),
                Due::Signal(has_signal) => self.set_signal(has_signal),
            }

            if self.tracker.status() != before {
                self.announce();
            }
        }
    }

    fn stop_flapping(&mut self, at: Micros) {
        self.agenda.retain(|_, due| !matches!(due, Due::Signal(_)));
        self.now = at;
        self.flaps_until = at;
    }

    fn beat(&mut self) {
        self.beats.push(self.now);
        self.agenda.schedule(self.now + OUTER_DELAY, Due::Heard);
        if self.has_heartbeats() {
            let changes = self.signal_changes.len() as u32;
            self.agenda.schedule(self.now + self.settings.beat.micros(), Due::Beat { changes });
        }
    }

    fn set_signal(&mut self, has_signal: bool) {
        let lasted = self.now - self.signal_changes.last().copied().unwrap_or(0);
        self.signal_changes.push(self.now);
        if has_signal {
            self.record(
                Tone::Plain,
                "B’s phone has a signal again",
                &format!("The gap lasted {}.", seconds(lasted)),
            );
            self.beat();
            if lasted < SHORT_GAP && self.tracker.status() == Status::Offline {
                self.violate(
                    Invariant::Steady,
                    &format!("A gap of {} has shown B as offline.", seconds(lasted)),
                );
            }
        } else {
            self.record(Tone::Warn, "B’s phone loses its signal", "Its connection breaks.");
            self.agenda.schedule(self.now + OUTER_DELAY, Due::Broken);
            self.agenda.schedule(
                self.now + LONG_GAP,
                Due::LongGap { changes: self.signal_changes.len() as u32 },
            );
        }
    }

    /// Sends B's new status to the friends, and checks that an offline status is justified.
    fn announce(&mut self) {
        self.status_changes.push(self.now);
        let is_online = self.tracker.status() == Status::Online;
        let head = if is_online { "B counts as online" } else { "B counts as offline" };
        self.record(
            Tone::Plain,
            head,
            &format!("An update goes to {}.", count(self.audience(), "friend")),
        );
        if is_online {
            return;
        }

        let since = self.signal_changes.last().copied();
        let server_could_know = since.is_none_or(|since| since + OUTER_DELAY < self.now);
        if !self.has_signal() {
            self.noticed_after = since.map(|since| self.now - since);
        } else if server_could_know {
            self.violate(
                Invariant::Steady,
                "B is shown as offline, although the phone has a signal.",
            );
        }
    }

    fn violate(&mut self, claim: Invariant, why: &str) {
        if !self.journal.violations.contains(claim) {
            self.record(Tone::Bad, "The status misleads", why);
            self.journal.violations.add_with(claim, self.now, || why.into());
        }
    }

    fn record(&mut self, tone: Tone, head: &str, text: &str) {
        self.journal.record(self.now, tone, Some(device_subject(PHONE)), head, text);
    }
}
