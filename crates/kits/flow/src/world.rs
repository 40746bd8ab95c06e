//! The simulation state: one stream of requests, fed to one or more variants of a system (lanes).

use crate::arrivals::Arrivals;
use crate::stats::{TICK, Tick};
use crate::system::Due;
use crate::{
    Act, Common, HasTraffic, MAX_BURST_SIZE, Outcome, Own, RecentAction, Request, RequestKind,
    System, Timer, Topic,
};
use derive_where::derive_where;
use explainer::words::within;
use explainer::{Event, Simulation, Tone};
use sim::Micros;
use sim::time::ms;
use std::rc::Rc;

/// How long the picture's note describes the latest action.
pub const ACTION_NOTE_DURATION: Micros = 2_500 * sim::MS;

#[derive(Clone, Hash)]
pub struct Lane<T> {
    pub topic: T,
    pub system: System,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct World<T: Topic> {
    pub lanes: Vec<Lane<T>>,
    pub(crate) arrivals: Arrivals,
    /// The event log, which covers only the first simulated variant (lane).
    events: Rc<Vec<Event>>,
    last_action: Micros,
    /// The latest action, and the index of its event.
    #[derive_where(skip)]
    logged_action: Option<(T::Action, usize)>,
}

impl<T: Topic> Lane<T> {
    fn send(&mut self, request: Request) {
        if request.kind == RequestKind::First {
            self.system.stats.total.arrived += 1;
            self.system.stats.in_flight.add(self.system.now, 1);
        }
        let request = self.system.open(request);
        self.topic.arrive(&mut self.system, request);
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.system.agenda.pop(to) {
            let Lane { topic, system } = self;
            system.now = at;
            match due {
                Due::Tick => {
                    topic.tick(system);
                    let (_, level) = topic.level(system);
                    system.end_tick(level);
                }
                Due::Send(request) => self.send(request),
                Due::Timeout(request) => system.answer(request, Outcome::TimedOut),
                Due::Finish(station, slot) => system.finish(station, slot),
                Due::Served(station, request, outcome) => {
                    topic.served(system, station, request, outcome)
                }
                Due::Timer(id, request) => {
                    if let Some(timer) = T::Timer::from_id(id) {
                        topic.timer(system, timer, request);
                    }
                }
                Due::Answered(request, outcome) => {
                    match topic.retry_after(system, &request, outcome) {
                        Some(after) => {
                            let retry = Request {
                                kind: RequestKind::Retry,
                                retries: request.retries.saturating_add(1),
                                ..request
                            };
                            system.agenda.schedule(at + after.max(1), Due::Send(retry));
                        }
                        None => {
                            system.stats.given_up += 1;
                            system.stats.in_flight.subtract(at, 1);
                        }
                    }
                }
            }
        }
        self.system.now = to;
    }
}

impl System {
    /// Samples the statistics, and schedules the next tick.
    fn end_tick(&mut self, level: f64) {
        self.agenda.schedule(self.now + TICK, Due::Tick);
        self.note_trouble();
        let is_whole_second = self.is_whole_second();
        let stats = &mut self.stats;
        stats.ticks.push(Tick { total: stats.total, level: (level * 100.0) as u32 });
        if is_whole_second {
            let second = std::mem::take(&mut stats.latency_this_second);
            stats.percentiles.push([second.percentile(50), second.percentile(99)]);
        }
    }
}

impl<T: Topic> Simulation for World<T> {
    type Settings = T::Settings;
    type Action = T::Action;
    type Data = Own<T>;

    fn new(settings: &T::Settings, seed: u64, own: &Own<T>) -> World<T> {
        let lane = |settings| {
            let (station_noun, _) = T::NOUNS;
            let mut system = System::new(seed, station_noun);
            system.agenda.schedule(TICK, Due::Tick);
            Lane { topic: T::new(settings, &own.setup, &mut system), system }
        };
        let lanes = T::lanes(settings).into_iter().map(lane).collect();
        let arrivals = Arrivals::new(settings.traffic(), own.times.clone(), seed);
        let mut world =
            World { lanes, arrivals, events: Rc::default(), last_action: 0, logged_action: None };
        world.advance(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        while self.arrivals.next <= to {
            let request = self.arrivals.take();
            self.send(request);
        }
        for (index, lane) in self.lanes.iter_mut().enumerate() {
            lane.advance(to);
            if index == 0 && !lane.system.news.is_empty() {
                Rc::make_mut(&mut self.events).append(&mut lane.system.news);
            }
            lane.system.news.clear();
        }
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    /// The moment at which the run stops, unless the reader acts again.
    fn settled(&self) -> Micros {
        let traffic = self.arrivals.traffic;
        let last_imported = self.arrivals.own.last().map_or(0, |&(at_ms, _)| ms(at_ms.into()));
        let run_length = traffic.run_length.micros().min(traffic.latest());
        last_imported.max(self.last_action + run_length)
    }
}

impl<T: Topic> World<T> {
    /// The primary simulated variant, which supplies the captions, the checks and most readouts.
    pub fn first(&self) -> &Lane<T> {
        &self.lanes[0]
    }

    pub fn now(&self) -> Micros {
        self.first().system.now
    }

    /// Whether the requests are the reader's own, so that the settings say nothing about their
    /// rate.
    pub fn has_imported_arrivals(&self) -> bool {
        !self.arrivals.own.is_empty()
    }

    /// The action that the note should describe, because the regular traffic would hide it. The
    /// actions at a run's start only set the scene.
    pub fn recent_action(&self) -> Option<RecentAction<'_, T::Action>> {
        let (action, index) = self.logged_action.as_ref()?;
        let has_traffic = self.arrivals.next != Micros::MAX;
        if !has_traffic
            || self.last_action == 0
            || self.now() >= self.last_action + ACTION_NOTE_DURATION
        {
            return None;
        }
        let event = self.events.get(*index).filter(|event| event.at == self.last_action)?;
        Some(RecentAction { action, event })
    }

    /// The new requests that will arrive within `span`, at most `most` of them. The network takes
    /// no time, so these are the only requests that a picture may show on their way before they
    /// arrive: nothing in the picture causes them.
    pub fn upcoming(&self, span: Micros, most: usize) -> Vec<Request> {
        let mut arrivals = self.arrivals.clone();
        let until = self.now() + span;
        let mut requests = Vec::new();
        while requests.len() < most && arrivals.next <= until {
            requests.push(arrivals.take());
        }
        requests
    }

    fn send(&mut self, request: Request) {
        for lane in &mut self.lanes {
            lane.advance(request.born);
            if sim::trace::may_begin_event(request.born) {
                lane.send(request);
            }
        }
    }

    fn send_burst(&mut self, size: u32) -> Result<(), String> {
        let size = within(size, 1..=MAX_BURST_SIZE, "the size of a burst")?;
        let (_, noun) = T::NOUNS;
        let (head, text) = if size > 1 {
            (format!("A burst of {size} {noun}s arrives."), "They all come in the same moment.")
        } else if self.arrivals.next == Micros::MAX {
            (format!("One {noun} arrives."), "There is no regular traffic.")
        } else {
            (format!("One {noun} arrives."), "It comes on top of the regular traffic.")
        };
        self.lanes[0].system.log_event(Tone::Plain, &head, text);

        let now = self.now();
        for _ in 0..size {
            let request = self.arrivals.request(now, None);
            self.send(request);
        }
        Ok(())
    }

    /// For `Actions::act`. `perform` applies the topic's own actions to one lane, or says why that
    /// is impossible. It also gets the `Common` actions, after they have been applied.
    pub fn apply(
        &mut self,
        action: &T::Action,
        perform: impl Fn(&mut T, &mut System, &T::Action) -> Result<(), String>,
    ) -> Result<(), String> {
        let now = self.now();
        if let Some(Common::Burst(size)) = action.common() {
            self.send_burst(size)?;
        }
        for (index, Lane { topic, system }) in self.lanes.iter_mut().enumerate() {
            let done = match action.common() {
                Some(Common::SetHealth(number, health)) => {
                    system.change_server_health(number, health)
                }
                Some(Common::Slow(number, factor)) => system.slow_down(number, factor),
                _ => Ok(()),
            };
            let done = done.and_then(|()| perform(topic, system, action));
            system.note_trouble();
            // Only an error in the first lane is reported. Other lanes skip an action that they
            // cannot apply.
            if index == 0 {
                done?;
            }
        }
        self.last_action = now;
        self.logged_action = Some((action.clone(), self.events.len()));
        self.advance(now);
        Ok(())
    }
}
