//! A thousand pages, each of which needs an answer from every service. A call is *unlucky* if
//! it fails or is slow, as the settings say.

use super::TICK;
use super::log::Log;
use crate::readouts::Invariant;
use crate::settings::{Settings, Shape, Trouble};
use explainer::Tone;
use explainer::words::count;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};

pub const PAGES: usize = 1_000;
/// How long the run takes to load all pages.
pub const PLAYED_IN: Micros = 5 * SECOND;
pub const USUAL_CALL: Micros = 10 * MS;
pub const SLOW_CALL: Micros = SECOND;

/// Has a bit for each service whose call is unlucky.
#[derive(Clone, Copy, Default, Hash)]
pub struct Page(u32);

impl Page {
    fn random(luck: &mut Stream, settings: &Settings) -> Page {
        // Every possible service draws its luck, so that adding one leaves the others as they were.
        let mut bits = 0;
        for service in 0..u32::BITS as usize {
            let is_unlucky = u64::from(luck.below(100)) < settings.unlucky.0;
            if is_unlucky && service < settings.services {
                bits |= 1 << service;
            }
        }
        Page(bits)
    }

    pub fn is_unlucky_at(self, service: usize) -> bool {
        (self.0 >> service) & 1 == 1
    }

    pub fn first_unlucky(self) -> Option<usize> {
        (self.0 != 0).then_some(self.0.trailing_zeros() as usize)
    }

    /// The page's time if unlucky calls are slow.
    pub fn time(self, settings: &Settings) -> Micros {
        let calls = (0..settings.services)
            .map(|service| if self.is_unlucky_at(service) { SLOW_CALL } else { USUAL_CALL });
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
        let pages_per_tick = PAGES / (PLAYED_IN / TICK) as usize;
        for _ in 0..pages_per_tick {
            let page = Page::random(&mut self.luck, settings);
            if settings.trouble == Trouble::Failure
                && let Some(service) = page.first_unlucky()
            {
                log.violations.add_with(Invariant::Answered, now, || {
                    format!("A page fails with its call to service {}.", service + 1)
                });
            }
            self.loaded.push(page);
        }
        if now == PLAYED_IN {
            let text = format!("{} had an unlucky call.", count(self.unlucky(), "page"));
            log.report(now, Tone::Plain, "All pages have been requested", &text);
        }
    }
}
