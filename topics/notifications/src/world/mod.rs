//! Runs the notification service as a discrete-event simulation.
//!
//! Each channel (push, SMS, email) has a [`Lane`]: a queue, workers and a provider. A campaign
//! fills the queues with marketing messages (*offers*), in batches. Only one user, A, is simulated
//! individually. `sending` moves jobs to the provider, and `phone` records what A receives.

mod lane;
mod phone;
mod sending;

pub use lane::{Answer, Call, Content, Job, JobId, Lane, Tally};
pub use phone::{CODE_DEADLINE, Code, Flaw, Notification};
pub use sending::{BACKOFF, LAST_MILE, TIMEOUT};

use crate::model::{Autoscaler, Cap, Channel};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::count;
use explainer::{Event, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{CowVec, Micros, Queue, SECOND};

/// No action is possible after this moment.
pub const LATEST: Micros = 3_600 * SECOND;
const SAMPLE_INTERVAL: Micros = 5 * SECOND;

/// How long a run with a campaign plays on after an action: long enough for a login code to become
/// overdue.
const PLAYED_AFTER_ACTION: Micros = 40 * SECOND;

/// A component of the service that the reader can point at, and that events are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Component {
    Queue(Channel),
    Workers(Channel),
    Provider(Channel),
    Phone,
}

impl Component {
    pub fn subject(self) -> Subject {
        let (kind, index) = match self {
            Component::Queue(channel) => (SubjectKind::Queue, channel as u32),
            Component::Workers(channel) => (SubjectKind::Workers, channel as u32),
            Component::Provider(channel) => (SubjectKind::Provider, channel as u32),
            Component::Phone => (SubjectKind::Phone, 0),
        };
        kind.subject(index + 1)
    }

    pub fn name(self) -> String {
        match self {
            Component::Queue(channel) => format!("The {} queue", channel.noun()),
            Component::Workers(channel) => format!("The {} workers", channel.noun()),
            Component::Provider(channel) => format!("The {} provider", channel.noun()),
            Component::Phone => "The phone of user A".into(),
        }
    }
}

/// A scheduled event of the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Due {
    /// The pacer has tokens again.
    Wake(Channel),
    /// The call of this worker reaches the provider.
    Reach(Channel, u32),
    /// This worker gets its answer, or times out.
    Return(Channel, u32),
    Retry(Channel, JobId),
    /// A job leaves the provider's own queue.
    Leave(Channel, JobId),
    /// A job reaches the phones.
    Arrive(Channel, JobId),
    /// The provider's outage ends.
    Recover(Channel),
    /// This login code becomes overdue.
    CodeDeadline(JobId),
    /// Somebody likes the post of user A.
    Like,
    /// The frequency cap has room for the likes that it has held back.
    Digest,
    /// The autoscaler looks at the queues.
    Scale,
    /// The charts get their next point.
    Sample,
}

#[derive(Clone, Copy, Hash)]
pub struct Campaign {
    pub began: Micros,
    pub ended: Option<Micros>,
}

/// What the charts know of a lane at one moment.
#[derive(Clone, Copy, Default, Hash)]
pub struct Sample {
    /// In batches.
    pub backlog: u32,
    pub workers: u32,
    pub busy: u32,
}

impl Sample {
    pub fn of(lane: &Lane) -> Sample {
        Sample {
            backlog: lane.backlog(),
            workers: lane.workers,
            busy: lane.calls.iter().flatten().count() as u32,
        }
    }
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    lanes: [Lane; 3],
    /// The scheduled events, in order of time.
    pub agenda: Queue<Due>,
    pub campaign: Option<Campaign>,
    /// The latest login code.
    pub code: Option<Code>,
    /// What the phone of user A has received, the oldest first.
    pub notifications: CowVec<Notification>,
    pub has_opted_out: bool,
    pub loses_next_answer: bool,
    /// The action at the moment `latest_action_at`.
    pub latest_action: Option<Action>,
    /// Whether the reader has ever had an answer lost.
    pub has_lost_answers: bool,
    pub cap: Option<Cap>,
    pub likes: u32,
    /// The start and the end of each outage of a provider.
    pub outages: Vec<(Micros, Micros)>,
    /// Each lane over time.
    pub samples: CowVec<(Micros, [Sample; 3])>,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
    pub latest_action_at: Micros,
    /// The random numbers that decide which calls time out.
    network: Stream,
    jitter: Stream,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    /// A world in which a batch is one second of its provider's limit.
    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        World::with_batches(settings, seed, Channel::limit)
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.agenda.pop(to) {
            match due {
                Due::Wake(channel) => {
                    self.lane_mut(channel).is_wake_scheduled = false;
                    self.dispatch(at, channel);
                }
                Due::Reach(channel, worker) => self.reach_provider(at, channel, worker),
                Due::Return(channel, worker) => self.end_call(at, channel, worker),
                Due::Retry(channel, job) => {
                    self.lane_mut(channel).put_back(job);
                    self.dispatch(at, channel);
                }
                Due::Leave(channel, job) => self.leave_provider(at, channel, job),
                Due::Arrive(channel, job) => self.arrive(at, channel, job),
                Due::Recover(channel) => {
                    let provider = Component::Provider(channel);
                    self.report(
                        at,
                        Tone::Plain,
                        provider.name() + " is back",
                        "It accepts calls again.",
                        provider,
                    );
                }
                Due::CodeDeadline(job) => self.miss_deadline(at, job),
                Due::Like => self.announce_likes(at, 1),
                Due::Digest => self.announce_likes(at, 0),
                Due::Scale => self.scale(at),
                Due::Sample => self.sample(at),
            }
            self.notice_end_of_campaign(at);
        }
    }

    fn settled(&self) -> Micros {
        let last_event = self.events.last().map_or(0, |event| event.at);
        self.agenda.last_at().unwrap_or(last_event).max(blueprint::Estimate::COMPLETE)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        self.is_sending_campaign().then_some(self.latest_action_at + PLAYED_AFTER_ACTION)
    }
}

impl World {
    /// A world with any size of batch. Tests use this to compare batches with single messages.
    pub fn with_batches(settings: &Settings, seed: u64, batch_size: fn(Channel) -> u32) -> World {
        let mut world = World {
            settings: settings.clone(),
            lanes: Channel::EACH.map(|channel| Lane::new(channel, batch_size(channel), settings)),
            agenda: Queue::default(),
            campaign: None,
            code: None,
            notifications: CowVec::default(),
            has_opted_out: false,
            loses_next_answer: false,
            latest_action: None,
            has_lost_answers: false,
            cap: (settings.cap > 0).then(|| Cap::new(settings.cap, settings.has_digest)),
            likes: 0,
            outages: Vec::new(),
            samples: CowVec::default(),
            events: Vec::new(),
            violations: Violations::default(),
            latest_action_at: 0,
            network: stream(seed, "network"),
            jitter: stream(seed, "jitter"),
        };

        let text = "Workers take messages from a queue and hand them to a provider.";
        world.report(
            0,
            Tone::Plain,
            "The service has started".into(),
            text,
            Component::Queue(settings.codes),
        );
        world
    }

    pub fn lane(&self, channel: Channel) -> &Lane {
        &self.lanes[channel as usize]
    }

    pub fn lane_mut(&mut self, channel: Channel) -> &mut Lane {
        &mut self.lanes[channel as usize]
    }

    /// The lanes that the settings use. There is at least one.
    pub fn lanes(&self) -> impl Iterator<Item = &Lane> {
        self.lanes.iter().filter(|lane| self.settings.uses(lane.channel))
    }

    /// The sum of one counter over all lanes.
    pub fn total(&self, counter: fn(&Tally) -> u64) -> u64 {
        self.lanes.iter().map(|lane| counter(&lane.tally)).sum()
    }

    pub fn components(&self) -> impl Iterator<Item = Component> {
        let of_lane = |&Lane { channel, .. }: &Lane| {
            [Component::Queue(channel), Component::Workers(channel), Component::Provider(channel)]
        };
        self.lanes().flat_map(of_lane).chain([Component::Phone])
    }

    pub fn component(&self, subject: Subject) -> Option<Component> {
        self.components().find(|component| component.subject() == subject)
    }

    /// How many users a campaign is meant for, and to how many the latest one has been sent.
    pub fn campaign_progress(&self) -> (u64, u64) {
        let users = Channel::EACH.map(|channel| u64::from(self.settings.audience(channel)));
        (users.iter().sum(), self.lanes.iter().map(|lane| lane.offers_sent).sum())
    }

    pub fn is_sending_campaign(&self) -> bool {
        self.campaign.is_some_and(|campaign| campaign.ended.is_none())
    }

    /// Schedules an event, unless the same one is already scheduled for any time.
    pub fn schedule_once(&mut self, at: Micros, due: Due) {
        if self.agenda.iter().all(|(_, scheduled)| *scheduled != due) {
            self.agenda.schedule(at, due);
        }
    }

    pub fn record_sample(&mut self, at: Micros) {
        self.samples.push((at, self.lanes.each_ref().map(Sample::of)));
    }

    fn sample(&mut self, at: Micros) {
        if self.is_sending_campaign() {
            self.record_sample(at);
            self.agenda.schedule(at + SAMPLE_INTERVAL, Due::Sample);
        }
    }

    /// Makes sure that the autoscaler looks at the queues at the next multiple of its period.
    pub fn wake_autoscaler(&mut self, at: Micros) {
        if self.settings.scale > 0 {
            self.schedule_once((at + 1).next_multiple_of(Autoscaler::PERIOD), Due::Scale);
        }
    }

    fn scale(&mut self, at: Micros) {
        // A sample before and one after make a step in the chart.
        self.record_sample(at);
        for channel in Channel::EACH {
            let lane = self.lane_mut(channel);
            let before = lane.workers;
            let waiting = lane.waiting().len();
            let after = lane.autoscaler.decide(at, before, waiting as u32);
            lane.workers = after;
            if after != before {
                let verb = if after > before { "adds" } else { "removes" };
                let head = format!("The autoscaler {verb} {} workers", channel.noun());
                let text = format!("It goes from {before} to {}.", count(after as usize, "worker"));
                self.report(at, Tone::Plain, head, &text, Component::Workers(channel));
                self.dispatch(at, channel);
            }
        }

        self.record_sample(at);
        let may_change = |lane: &Lane| lane.workers > self.settings.workers || lane.backlog() > 0;
        if self.lanes.iter().any(may_change) {
            self.wake_autoscaler(at);
        }
    }

    pub fn notice_end_of_campaign(&mut self, at: Micros) {
        if self.is_sending_campaign() && self.lanes.iter().all(|lane| lane.open_offers == 0) {
            self.campaign = self.campaign.map(|campaign| Campaign { ended: Some(at), ..campaign });
            self.record_sample(at);
            let text = "No offer is waiting any more.";
            self.report(
                at,
                Tone::Plain,
                "The campaign has ended".into(),
                text,
                Component::Queue(self.settings.codes),
            );
        }
    }

    /// Adds an entry to the event log that the reader sees.
    pub fn report(
        &mut self,
        at: Micros,
        tone: Tone,
        head: String,
        text: &str,
        component: Component,
    ) {
        // A caption that only repeats the one before it says nothing new.
        if self.events.last().is_none_or(|last| last.head != head || last.text != text) {
            self.events.push(Event {
                at,
                head,
                text: text.into(),
                tone,
                subject: Some(component.subject()),
            });
        }
    }
}
