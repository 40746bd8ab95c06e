//! One page, built in two ways side by side, in slow motion. Both traces are computed at the
//! start, and then played back, so that the slower one takes `PLAYED_IN`.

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
    pub designs: [Design; 2],
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Design {
    #[derive_where(skip)]
    pub name: &'static str,
    pub trace: Trace,
    /// The round trip between the first two parties.
    pub round_trip: Micros,
}

impl Design {
    fn new(name: &'static str, round_trip: Micros) -> Design {
        Design { name, trace: Trace::default(), round_trip }
    }
}

impl Race {
    /// Lookups as function calls, against lookups over the network in batches.
    pub fn of_calls(settings: &Settings) -> Race {
        let mut designs = [
            Design::new("Function calls", 0),
            Design::new("Network calls", settings.network.micros()),
        ];
        for (design, batch) in designs.iter_mut().zip([1, settings.batch]) {
            for done in (0..settings.lookups).step_by(batch as usize) {
                let lookups = batch.min(settings.lookups - done);
                design
                    .trace
                    .call(design.round_trip, |trace| (0..lookups).for_each(|_| trace.work(LOOKUP)));
            }
        }
        Race { parties: &["Orders", "Photos"], designs }
    }

    /// A distant phone that makes each lookup itself, against one call to a gateway that makes
    /// them.
    pub fn of_joins(settings: &Settings) -> Race {
        let far = settings.distance.micros();
        let look_up =
            |trace: &mut Trace| trace.call(settings.network.micros(), |trace| trace.work(LOOKUP));

        let mut apart = Design::new("The phone asks each service", far);
        for _ in 0..settings.lookups {
            apart.trace.call(far, look_up);
        }
        let mut joined = Design::new("The gateway joins", far);
        joined.trace.call(far, |trace| (0..settings.lookups).for_each(|_| look_up(trace)));
        Race { parties: &["Phone", "Gateway", "Services"], designs: [apart, joined] }
    }

    pub fn longest(&self) -> Micros {
        self.designs[0].trace.length().max(self.designs[1].trace.length())
    }

    /// How much of a design's time has been played at a moment of the run.
    pub fn elapsed(&self, design: usize, at: Micros) -> Micros {
        (self.longest() * at.min(PLAYED_IN) / PLAYED_IN).min(self.designs[design].trace.length())
    }

    pub fn tick(&self, now: Micros, log: &mut Log) {
        if now == PLAYED_IN {
            let times = self
                .designs
                .each_ref()
                .map(|design| format!("{}: {}.", design.name, milliseconds(design.trace.length())));
            log.report(now, Tone::Plain, "Both pages are ready", &times.join(" "));
        }
    }
}
