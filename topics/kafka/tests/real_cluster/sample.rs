//! Runs a script with the same records, but draws anew what a real run leaves to chance: member
//! ids, processing times, and the small delays that decide races.

use super::Script;
use explainer::{Actions, Simulation};
use kafka::settings::Action;
use kafka::system::MAX_CONSUMERS;
use kafka::system::cluster::ClusterMessage;
use kafka::system::consumer::{ConsumerMessage, Step};
use kafka::system::network::Message;
use kafka::system::producer::ProducerMessage;
use kafka::system::random::RandomStreams;
use kafka::{Data, World};
use sim::random::{Stream, stream};
use sim::{MS, Micros};
use std::rc::Rc;

/// How much earlier or later an action takes effect. Real timers drift, and a client needs time to
/// connect.
const ACTION_SHIFT: Micros = 300 * MS;
/// How late a client's timer or fetch can be. Its heartbeat thread and its poll loop each wake
/// every 100 ms.
const CLIENT_DELAY: Micros = 200 * MS;
/// A member that has lost its coordinator needs this many such delays to find it and to connect
/// again.
const RECONNECT_STEPS: u64 = 8;
/// How much a busy broker adds to the latency.
const BROKER_DELAY_MS: u32 = 30;
/// One poll in this many finds that the client's background thread was quicker.
const RACE_ODDS: u32 = 8;

struct Sample {
    world: World,
    random: Stream,
    /// For each consumer. Some are punctual while others are late.
    longest_delays: Vec<Micros>,
    /// The times to which tasks have been put off. No task is put off twice.
    delayed_to: Vec<Micros>,
}

/// `None` if an action is impossible at its shifted time.
pub fn run(script: &Script, number: u64) -> Option<World> {
    let mut random = stream(number, "jitter");
    let mut settings = script.inputs.settings.clone();
    settings.network_latency.0 += u64::from(random.below(BROKER_DELAY_MS));
    let mut world =
        World::new(&settings, script.inputs.seed.wrapping_add(number), &Data::default());

    // The records come from the link's own seed.
    let own = RandomStreams::new(script.inputs.seed);
    world.system.random.arrivals = own.arrivals;
    world.system.random.keys = own.keys;
    world.inject(Message::Producers(ProducerMessage::Start));

    // Half of the consumers have no delays at all.
    let longest_delays = (0..MAX_CONSUMERS)
        .map(|_| Micros::from(random.below(CLIENT_DELAY as u32) * random.below(2)))
        .collect();
    let mut sample = Sample { world, random, longest_delays, delayed_to: Vec::new() };

    for (at, action) in script.actions() {
        let decides_records = matches!(action, Action::Rate(_) | Action::Hot(_));
        let at = if decides_records {
            *at
        } else {
            (at + sample.up_to(2 * ACTION_SHIFT)).saturating_sub(ACTION_SHIFT)
        };
        sample.advance(at);
        sample.world.act(sample.world.now, action).ok()?;
    }
    sample.advance(script.until);
    Some(sample.world)
}

impl Sample {
    fn up_to(&mut self, most: Micros) -> Micros {
        self.random.below(most as u32 + 1).into()
    }

    /// Advances the world, but first puts off the tasks that are due at each moment.
    fn advance(&mut self, to: Micros) {
        while let Some(next) = self.world.system.net.queue.next_at().filter(|next| *next <= to) {
            if !self.delayed_to.contains(&next) {
                self.delay_tasks(next);
            }
            self.delayed_to.retain(|at| *at > next);
            self.world.advance(next);
        }
        self.world.advance(to.max(self.world.now));
    }

    /// `None` if the message is never late.
    fn longest_delay_of(&self, message: &Message) -> Option<Micros> {
        let (who, step) = match message {
            Message::Consumer(who, ConsumerMessage::Step { step, .. }) => (*who, step),
            // Real followers do not fetch in step.
            Message::Cluster(ClusterMessage::Fetched(..)) => {
                return Some(self.world.settings().follower_delay.micros());
            }
            _ => return None,
        };
        let longest = self.longest_delays[who.index()];
        match step {
            Step::Heartbeat(_) | Step::PollToCommit | Step::FetchArrived(_) => Some(longest),
            Step::CoordinatorFound(Some(_)) if self.world.consumer(who)?.epoch > 0 => {
                Some(RECONNECT_STEPS * longest)
            }
            _ => None,
        }
    }

    /// Takes the tasks that are due out of the queue, and schedules each again with a random delay.
    fn delay_tasks(&mut self, due: Micros) {
        let tasks: Vec<_> = std::iter::from_fn(|| self.world.system.net.queue.pop(due)).collect();
        for (_, task) in tasks {
            // Whether a poll bypasses the background thread is a race between two threads.
            if let Message::Consumer(who, ConsumerMessage::Step { step: Step::RecordDone(_), .. }) =
                task
                && self.random.below(RACE_ODDS) == 0
            {
                Rc::make_mut(&mut self.world.system.consumers[who.index()])
                    .process
                    .may_bypass_thread = false;
            }
            let at = due + self.longest_delay_of(&task).map_or(0, |most| self.up_to(most));
            self.delayed_to.push(at);
            self.world.system.net.queue.schedule(at, task);
        }
    }
}
