//! Keeps `Records`, the history for the picture and the readouts, up to date with the broker.

use super::{Broker, Message};
use crate::records::{Attempt, Incident, Mishap};
use flow::{Job, Request, RequestKind, System};

impl Broker {
    pub(super) fn record(&mut self, system: &System) {
        for worker in 0..self.unacked.len() {
            self.record_worker(system, worker);
        }
        let at_workers: usize =
            self.workers_of(0).map(|worker| system.stations[worker].queue.len()).sum();
        self.records
            .note_backlog(self.blocked.len() + self.queues[0].ready.len() + at_workers, system.now);
    }

    pub(super) fn report(
        &mut self,
        system: &System,
        mishap: Mishap,
        queue: usize,
        request: Request,
    ) {
        self.records.report(Incident { at: system.now, mishap, queue, request });
    }

    /// Records a worker's health, and its job if the job is new.
    fn record_worker(&mut self, system: &System, worker: usize) {
        let station = &system.stations[worker];
        let log = &mut self.records.workers[worker];
        log.note_health(station, system.now);
        let Some(&Some(Job { request, began, ends })) = station.jobs().first() else { return };
        let is_recorded = log
            .attempts
            .back()
            .is_some_and(|last| last.began == began && last.request.id == request.id);
        if is_recorded {
            return;
        }

        let queue = self.queue_of(worker);
        let Message { delivered_at, previous_worker, .. } = *self.message(queue, &request);
        self.records.workers[worker].begin(Attempt {
            request,
            delivered_at,
            began,
            ends,
            ending: None,
            acked_at: None,
            timed_out_at: None,
            previous_worker: previous_worker.map(usize::from),
        });
        if queue == 0 && request.kind == RequestKind::First {
            self.records.waits += 1;
            self.records.total_wait += began - request.born;
        }
    }
}
