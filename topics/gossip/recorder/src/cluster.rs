//! Members of the crate `foca` on a simulated network, in virtual time. Events of the same moment
//! happen in the order in which they were scheduled.

use foca::{
    AccumulatingRuntime, Config, Foca, Identity, Member, NoCustomBroadcast, PeriodicParams,
    PostcardCodec,
};
use foca::{State, Timer};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;
use std::num::{NonZeroU8, NonZeroUsize};
use std::time::Duration;

/// One protocol period.
pub const PERIOD: Duration = Duration::from_secs(1);
const MESSAGE_DELAY: Duration = Duration::from_millis(10);
const PING_TIMEOUT: Duration = Duration::from_millis(300);
const CONTACT_DEAD_EVERY: Duration = Duration::from_secs(10);
/// The member that crashes, or whose connection is bad.
pub const VICTIM: usize = 0;

#[derive(Clone, Copy)]
pub struct Settings {
    pub members: usize,
    pub suspicion_periods: u32,
    pub indirect_probes: usize,
    pub sends: NonZeroU8,
    /// Whether members contact those that they hold for down, which then come back under a new
    /// identity.
    pub rejoins: bool,
}

#[derive(Clone, Copy)]
pub enum Fault {
    None,
    Crash,
    /// This share of the victim's messages is lost, in both directions.
    Lossy(f64),
    /// The victim's messages take up to this many periods longer, in both directions.
    Slow(f64),
    /// This many members are cut off from the others.
    Cut(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Id {
    pub place: usize,
    /// How often the member has come back. `None` if it never does.
    life: Option<u32>,
}

impl Identity for Id {
    type Addr = usize;
    fn renew(&self) -> Option<Id> {
        Some(Id { life: Some(self.life? + 1), ..*self })
    }
    fn addr(&self) -> usize {
        self.place
    }
    fn win_addr_conflict(&self, other: &Id) -> bool {
        self.life > other.life
    }
}

type Node = Foca<Id, PostcardCodec, SmallRng, NoCustomBroadcast>;
type Runtime = AccumulatingRuntime<Id>;

enum Due {
    Timer(Timer<Id>),
    Message { from: usize, data: Vec<u8> },
}

pub struct Cluster {
    pub settings: Settings,
    pub fault: Fault,
    pub now: Duration,
    nodes: Vec<Node>,
    /// What is due for which member, by moment and by the number of the entry.
    queue: BTreeMap<(Duration, u64), (usize, Due)>,
    scheduled: u64,
    random: SmallRng,
}

fn config(settings: Settings) -> Config {
    let contact_dead =
        PeriodicParams { frequency: CONTACT_DEAD_EVERY, num_members: NonZeroUsize::MIN };
    let usual = Config::simple();
    Config {
        probe_period: PERIOD,
        probe_rtt: PING_TIMEOUT,
        // foca has no setting for “none”, so `Cluster::run` keeps it from asking.
        num_indirect_probes: NonZeroUsize::new(settings.indirect_probes)
            .unwrap_or(usual.num_indirect_probes),
        max_transmissions: settings.sends,
        suspect_to_down_after: settings.suspicion_periods * PERIOD,
        notify_down_members: settings.rejoins,
        periodic_announce_to_down_members: settings.rejoins.then_some(contact_dead),
        ..usual
    }
}

impl Cluster {
    /// A cluster whose members know each other, and have each probed for a few periods.
    pub fn new(settings: Settings, seed: u64) -> Cluster {
        let mut cluster = Cluster {
            settings,
            fault: Fault::None,
            now: Duration::ZERO,
            nodes: Vec::new(),
            queue: BTreeMap::new(),
            scheduled: 0,
            random: SmallRng::seed_from_u64(seed),
        };
        let all: Vec<Id> = (0..settings.members).map(|_| cluster.add_node()).collect();
        for id in &all {
            // Each member starts its periods at a moment of its own.
            cluster.now = PERIOD.mul_f64(cluster.random.random());
            let others = all.iter().filter(|other| *other != id).map(|other| Member::alive(*other));
            cluster.run(id.place, |node, runtime| node.apply_many(others, false, runtime));
        }
        let warm_up = cluster.random.random_range(5..=8) * PERIOD;
        cluster.now = Duration::ZERO;
        cluster.wait(warm_up);
        cluster
    }

    fn add_node(&mut self) -> Id {
        let id = Id { place: self.nodes.len(), life: self.settings.rejoins.then_some(0) };
        self.nodes.push(Foca::new(
            id,
            config(self.settings),
            SmallRng::from_rng(&mut self.random),
            PostcardCodec,
        ));
        id
    }

    /// Starts a new member, which announces itself to the first one. Returns its place.
    pub fn join(&mut self) -> usize {
        let first = *self.nodes[0].identity();
        let new = self.add_node().place;
        self.run(new, |node, runtime| node.announce(first, runtime));
        new
    }

    /// What member `holder` believes of the others.
    pub fn list(&self, holder: usize) -> impl Iterator<Item = &Member<Id>> {
        self.nodes[holder].iter_membership_state()
    }

    pub fn state(&self, holder: usize, of: usize) -> Option<State> {
        self.list(holder).find(|member| member.id().place == of).map(Member::state)
    }

    fn schedule(&mut self, after: Duration, place: usize, due: Due) {
        self.scheduled += 1;
        self.queue.insert((self.now + after, self.scheduled), (place, due));
    }

    fn is_cut(&self, from: usize, to: usize) -> bool {
        matches!(self.fault, Fault::Cut(side) if (from < side) != (to < side))
    }

    fn send(&mut self, from: usize, to: usize, data: Vec<u8>) {
        let is_hit = from == VICTIM || to == VICTIM;
        let extra_delay = match self.fault {
            _ if self.is_cut(from, to) => return,
            Fault::Lossy(share) if is_hit && self.random.random_bool(share) => return,
            Fault::Slow(most) if is_hit => PERIOD.mul_f64(most * self.random.random::<f64>()),
            _ => Duration::ZERO,
        };
        self.schedule(MESSAGE_DELAY + extra_delay, to, Due::Message { from, data });
    }

    /// Calls a member, and schedules the messages and timers that it asks for.
    fn run(
        &mut self,
        place: usize,
        call: impl FnOnce(&mut Node, &mut Runtime) -> Result<(), foca::Error>,
    ) {
        let mut runtime = Runtime::new();
        call(&mut self.nodes[place], &mut runtime).expect("a call that foca accepts");
        while let Some((to, data)) = runtime.to_send() {
            self.send(place, to.place, data.to_vec());
        }
        while let Some((after, mut timer)) = runtime.to_schedule() {
            if let Timer::SendIndirectProbe { probed_id, .. } = &mut timer
                && self.settings.indirect_probes == 0
            {
                // foca needs this timer to fire, but asks nobody if it names a member that is not
                // being probed.
                probed_id.place = place;
            }
            self.schedule(after, place, Due::Timer(timer));
        }
    }

    /// Runs until `is_over` or for `most`, and returns after how many periods it was over.
    /// `is_over` is asked after each event, and is given the member that has handled it.
    pub fn watch(
        &mut self,
        most: Duration,
        mut is_over: impl FnMut(&Cluster, usize) -> bool,
    ) -> Option<f64> {
        let began = self.now;
        while let Some(next) = self.queue.first_entry().filter(|next| next.key().0 <= began + most)
        {
            let ((at, _), (place, due)) = next.remove_entry();
            self.now = at;
            match due {
                _ if matches!(self.fault, Fault::Crash) && place == VICTIM => continue,
                Due::Message { from, .. } if self.is_cut(from, place) => continue,
                Due::Message { data, .. } => {
                    self.run(place, |node, runtime| node.handle_data(&data, runtime))
                }
                Due::Timer(timer) => {
                    self.run(place, |node, runtime| node.handle_timer(timer, runtime))
                }
            }
            if is_over(self, place) {
                return Some((at - began).div_duration_f64(PERIOD));
            }
        }
        self.now = began + most;
        None
    }

    pub fn wait(&mut self, time: Duration) {
        self.watch(time, |_, _| false);
    }
}
