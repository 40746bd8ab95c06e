//! The checks, readouts and charts of a replication run.

use crate::World;
use crate::clients::names;
use crate::record::{leaders, most_lag, time_without_leader};
use crate::settings::{Leaders, Settings};
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;

use explainer::{Check, Ranked, Readout, Readouts};
use sim::{MS, Micros};

explainer::checks! {
    pub enum Invariant {
        OneLeader = (
            "one-leader",
            "There is one leader at a time",
            "There were two leaders at once",
        ),
        Durable = ("durable", "No acknowledged write is lost", "An acknowledged write was lost"),
        OwnWrites = (
            "own-writes",
            "A client reads its own writes",
            "A client’s read missed its own write",
        ),
        Monotonic = (
            "monotonic",
            "A client’s reads never go back in time",
            "A client’s reads went back in time",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        // The mean leaves out the writes that wait for ever, so those are ranked too.
        Ranked::lower_is_better("latency", "mean wait, if acked"),
        Ranked::lower_is_better("lost", "lost writes"),
        Ranked::lower_is_better("waiting", "writes without an ack"),
        Ranked::lower_is_better("gap", "time without a leader"),
        Ranked::lower_is_better("stale", "stale reads"),
        Ranked::lower_is_better("failed", "failed requests"),
        Ranked::neutral("acknowledged", "writes acknowledged"),
        Ranked::lower_is_better("peak-lag", "most writes behind"),
        Ranked::lower_is_better("forwarded", "reads forwarded"),
        Ranked::neutral("most-leaders", "most leaders at once"),
        Ranked::neutral("answered", "reads answered"),
        Ranked::neutral("promotions", "failovers"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let record = &self.record;
        let done = latencies(self);
        let read = self.record.last_read.as_ref();
        let mean = done
            .iter()
            .map(|(_, latency)| latency)
            .sum::<Micros>()
            .checked_div(done.len() as Micros);
        let got = read
            .map(|read| (f64::from(read.values.last().copied().unwrap_or(0)), names(&read.values)));
        let lost = record.writes.iter().filter(|write| write.is_lost).count();
        vec![
            Readout::count("lost", lost, "acknowledged writes are lost"),
            Readout::ms("latency", mean, "is the average write latency"),
            Readout::ms("gap", Some(time_without_leader(self)), "without a leader"),
            Readout::ms("age", read.map(|read| read.age), "out of date: the age of the last read"),
            Readout::count("acknowledged", done.len(), "writes are acknowledged"),
            Readout::count("failed", record.failed, "requests found no leader"),
            Readout::count("lag", most_lag(self), "writes behind: the lag of the slowest follower"),
            Readout::word("got", got, "is what the last read returned"),
            // The page lists no readout without a label. Lessons and comparisons refer to these by
            // key.
            Readout::ms("last-latency", done.last().map(|(_, latency)| *latency), ""),
            Readout::count("waiting", record.writes.len() - done.len(), ""),
            Readout::count(
                "stale",
                record.reads.iter().filter(|read| read.is_done && read.is_stale()).count(),
                "",
            ),
            Readout::seconds(
                "catch-up",
                record.history.catch_up.map(|catch_up| catch_up.duration(self.now)),
                "",
            ),
            Readout::count("values", read.map_or(0, |read| read.values.len()), ""),
            Readout::count("leaders", leaders(self).count(), ""),
            Readout::count("promotions", record.promotions, ""),
            Readout::count("peak-lag", record.history.peak_lag, ""),
            Readout::count("most-leaders", record.most_leaders, ""),
            Readout::count(
                "forwarded",
                record
                    .reads
                    .iter()
                    .filter(|read| read.is_done && read.asked != read.answered_by)
                    .count(),
                "",
            ),
            Readout::count("answered", record.reads.iter().filter(|read| read.is_done).count(), ""),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        match self.settings.leaders {
            Leaders::One => self.violations.checks(Invariant::CLAIMS),
            Leaders::Two => {
                let invariants = [Invariant::Durable, Invariant::OwnWrites, Invariant::Monotonic];
                self.violations.checks(&invariants.map(Invariant::claim))
            }
        }
    }

    fn charts(&self) -> Vec<Chart> {
        let in_ms = |time: Micros| time as f64 / MS as f64;
        let points: Vec<_> = latencies(self)
            .into_iter()
            .map(|(sent, latency)| (in_ms(sent), in_ms(latency)))
            .collect();
        if points.len() < 2 {
            return Vec::new();
        }
        let series = vec![Series::measured("time until acknowledged", Token::Blue, points)];
        let x = Axis::from_zero("sent at, ms");
        let y = Axis::from_zero("ms");
        vec![Chart::lines("latency", "Write latency", "of each acknowledged write", x, y, series)]
    }
}

/// The send time and latency of each acknowledged write.
fn latencies(world: &World) -> Vec<(Micros, Micros)> {
    world
        .record
        .writes
        .iter()
        .filter_map(|write| Some((write.sent, write.acknowledged? - write.sent)))
        .collect()
}
