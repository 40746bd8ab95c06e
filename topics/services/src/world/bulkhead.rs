//! A gateway whose threads wait for two services, of which one may hang.
//!
//! Each call holds a thread until it is answered, so a hanging service can use up all of them. The
//! *bulkhead* prevents that: Photos may only use the first `limit` threads.

use super::log::Log;
use crate::readouts::Invariant;
use crate::settings::Settings;
use sim::{MS, Micros, SECOND};

pub const THREADS: usize = 12;
pub const SERVICES: [&str; 2] = ["Photos", "Orders"];
pub const PHOTOS: usize = 0;
pub const ORDERS: usize = 1;
pub const CALL_TIME: Micros = 500 * MS;
pub const TIMEOUT: Micros = 30 * SECOND;

#[derive(Clone, Copy, Hash)]
pub struct Call {
    pub service: usize,
    pub since: Micros,
    /// The number of its request in the log.
    request: usize,
}

#[derive(Clone, Default, Hash)]
pub struct Bulkhead {
    pub threads: [Option<Call>; THREADS],
    pub photos_hangs: bool,
    pub refused: [u32; 2],
    /// The requests for Photos that were refused while it worked.
    pub needlessly_refused: usize,
}

impl Bulkhead {
    pub fn held_by(&self, service: usize) -> usize {
        self.threads.iter().flatten().filter(|call| call.service == service).count()
    }

    pub fn hangs(&self, service: usize) -> bool {
        self.photos_hangs && service == PHOTOS
    }

    /// How long a call holds its thread.
    pub fn wait(&self, service: usize) -> Micros {
        if self.hangs(service) { TIMEOUT } else { CALL_TIME }
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        self.end_calls(now, log);
        self.send(now, settings, log);
    }

    /// Frees the threads whose calls are answered or have timed out.
    fn end_calls(&mut self, now: Micros, log: &mut Log) {
        for thread in 0..THREADS {
            let Some(call) = self.threads[thread] else { continue };
            if now < call.since + self.wait(call.service) {
                continue;
            }
            self.threads[thread] = None;
            if self.hangs(call.service) {
                log.fail(call.request, now, "A call to Photos times out.");
            }
        }
    }

    /// The next request arrives. The two services take turns.
    fn send(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        let service = log.requests.len() % SERVICES.len();
        let request = log.send(now, Some(service));

        // Orders takes threads from the end, to leave Photos those that it may use.
        let is_free = |thread: &usize| self.threads[*thread].is_none();
        let free = if service == PHOTOS {
            (0..settings.limit).find(is_free)
        } else {
            (0..THREADS).rfind(is_free)
        };
        if let Some(thread) = free {
            self.threads[thread] = Some(Call { service, since: now, request });
            return;
        }

        self.refused[service] += 1;
        log.fail(request, now, "A request finds no thread that it may use.");
        if service == ORDERS {
            log.violations.add_with(Invariant::Contained, now, || {
                "Orders is healthy, but the threads are waiting for Photos.".into()
            });
        } else if !self.photos_hangs {
            self.needlessly_refused += 1;
        }
    }
}
