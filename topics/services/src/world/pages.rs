//! A thousand pages, each of which needs an answer from every service.

use super::TICK;
use super::log::Log;
use crate::readouts::ANSWERED;
use crate::settings::{Settings, Shape, Trouble};
use explainer::Tone;
use explainer::words::count;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};

pub const PAGES: usize = 1_000;
pub const PLAYED_IN: Micros = 5 * SECOND;
pub const USUAL_CALL: Micros = 10 * MS;
pub const SLOW_CALL: Micros = SECOND;

/// Has a bit for each service whose call is unlucky.
#[derive(Clone, Copy, Default, Hash)]
pub struct Page(u32);

impl Page {
    pub fn is_unlucky_at(self, service: usize) -> bool {
        self.0 >> service & 1 == 1
    }

    pub fn first_unlucky(self) -> Option<usize> {
        (self.0 != 0).then_some(self.0.trailing_zeros() as usize)
    }

    /// The page's time if unlucky calls are slow.
    pub fn time(self, settings: &Settings) -> Micros {
        let calls = (0..settings.services)
            .map(|it| if self.is_unlucky_at(it) { SLOW_CALL } else { USUAL_CALL });
        match settings.shape {
            Shape::Chain => calls.sum(),
            Shape::FanOut => calls.max().unwrap_or(0),
        }
    }
}

#[derive(Clone, Hash)]
pub struct Pages {
    pub loaded: Vec<Page>,
    luck: Stream,
}

impl Pages {
    pub fn new(seed: u64) -> Pages {
        Pages { loaded: Vec::new(), luck: stream(seed, "calls") }
    }

    pub fn unlucky(&self) -> usize {
        self.loaded.iter().filter_map(|page| page.first_unlucky()).count()
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        if now > PLAYED_IN {
            return;
        }
        for _ in 0..PAGES / (PLAYED_IN / TICK) as usize {
            // Every possible service draws its luck, so that adding one leaves the others as they
            // were.
            let unlucky =
                (0..u32::BITS).filter(|_| u64::from(self.luck.below(100)) < settings.unlucky.0);
            let page = Page(
                unlucky.fold(0, |bits, service| bits | 1 << service)
                    & ((1 << settings.services) - 1),
            );
            if let Some(service) =
                page.first_unlucky().filter(|_| settings.trouble == Trouble::Failure)
            {
                log.violations.add(
                    ANSWERED,
                    now,
                    format!("A page fails with its call to service {}.", service + 1),
                );
            }
            self.loaded.push(page);
        }
        if now == PLAYED_IN {
            let text = format!("{} had an unlucky call.", count(self.unlucky(), "page"));
            log.tell(now, Tone::Plain, "All pages have been requested", &text);
        }
    }
}
