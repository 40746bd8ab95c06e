//! One page, built in two ways side by side, in slow motion.

use super::log::Log;
use crate::model::calls::Trace;
use crate::settings::Settings;
use derive_where::derive_where;
use explainer::Tone;
use explainer::words::milliseconds;
use sim::{MS, Micros, SECOND};

pub const PLAYED_IN: Micros = 4 * SECOND;
const LOOKUP: Micros = MS;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Race {
    #[derive_where(skip)]
    pub parties: &'static [&'static str],
    pub ways: [Way; 2],
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Way {
    #[derive_where(skip)]
    pub name: &'static str,
    pub trace: Trace,
    /// The round trip between the first two parties.
    pub round_trip: Micros,
}

impl Way {
    fn new(name: &'static str, round_trip: Micros) -> Way {
        Way { name, trace: Trace::default(), round_trip }
    }
}

impl Race {
    pub fn of_calls(settings: &Settings) -> Race {
        let mut ways =
            [Way::new("Function calls", 0), Way::new("Network calls", settings.network.micros())];
        for (way, batch) in ways.iter_mut().zip([1, settings.batch]) {
            for done in (0..settings.lookups).step_by(batch as usize) {
                let lookups = batch.min(settings.lookups - done);
                way.trace
                    .call(way.round_trip, |trace| (0..lookups).for_each(|_| trace.work(LOOKUP)));
            }
        }
        Race { parties: &["Orders", "Photos"], ways }
    }

    pub fn of_joins(settings: &Settings) -> Race {
        let far = settings.distance.micros();
        let look_up =
            |trace: &mut Trace| trace.call(settings.network.micros(), |trace| trace.work(LOOKUP));
        let [mut apart, mut joined] =
            ["The phone asks each service", "The gateway joins"].map(|it| Way::new(it, far));
        (0..settings.lookups).for_each(|_| apart.trace.call(far, look_up));
        joined.trace.call(far, |trace| (0..settings.lookups).for_each(|_| look_up(trace)));
        Race { parties: &["Phone", "Gateway", "Services"], ways: [apart, joined] }
    }

    pub fn longest(&self) -> Micros {
        self.ways[0].trace.length().max(self.ways[1].trace.length())
    }

    /// How much of a way's time has been played at a moment of the run.
    pub fn elapsed(&self, way: usize, at: Micros) -> Micros {
        (self.longest() * at.min(PLAYED_IN) / PLAYED_IN).min(self.ways[way].trace.length())
    }

    pub fn tick(&self, now: Micros, log: &mut Log) {
        if now == PLAYED_IN {
            let times = self
                .ways
                .each_ref()
                .map(|way| format!("{}: {}.", way.name, milliseconds(way.trace.length())));
            log.tell(now, Tone::Plain, "Both pages are ready", &times.join(" "));
        }
    }
}
