//! The numbers that are shown beside each of the four scenes, and the checks that apply to it.
//! `story.rs` decides when a check is violated.

use crate::settings::Show;
use crate::transfer::Fate;
use crate::world::{AT_STRANGER, State, World};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Independent = (
            "independent",
            "No file waits for another file’s lost segment",
            "A file waited for another file’s lost segment",
        ),
        NoOverflow = (
            "no-overflow",
            "The router’s queue never overflows",
            "The router’s queue overflowed",
        ),
        Played = (
            "played",
            "Sound that arrives in time is played",
            "Sound arrived in time, but was not played",
        ),
        Private = (
            "private",
            "The attacker cannot read the message",
            "The attacker could read the message",
        ),
        Unchanged = (
            "unchanged",
            "The server accepts no changed message",
            "The server accepted a changed message",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("time", "total time"),
        Ranked::lower_is_better("resent", "retransmissions"),
        Ranked::neutral("trips", "round trips"),
        Ranked::lower_is_better("first", "time to first file"),
        Ranked::lower_is_better("dropped", "dropped by the router"),
        Ranked::lower_is_better("missed", "unplayed packets"),
        Ranked::neutral("handed", "delivered in all"),
        Ranked::lower_is_better("opened", "connections opened"),
        Ranked::lower_is_better("read", "leaked messages"),
        Ranked::neutral("accepted", "messages accepted"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let now = self.elapsed;
        let transfer = &self.transfer;
        let took = self.is_done().then_some(now);
        let sent = || transfer.packets.iter().filter(|packet| packet.leaves <= now);
        // The moments at which the complete files were completed.
        let files = || {
            (0..self.settings.files)
                .map(|file| transfer.file_ends(file))
                .filter(|ends| *ends <= now)
        };
        match self.settings.show {
            Show::Page => vec![
                Readout::ms("time", took, "until the page is complete"),
                Readout::number("trips", took.map(|_| self.round_trips() as f64), 0, "", "")
                    .labelled("round trips"),
                Readout::count(
                    "handed",
                    self.count(State::Delivered),
                    "segments are delivered to the page",
                ),
                Readout::count("waiting", self.count(State::Waiting), "segments wait in the phone"),
                Readout::count(
                    "resent",
                    sent().filter(|packet| packet.is_repeat).count(),
                    "segments were retransmitted",
                ),
                Readout::count(
                    "dropped",
                    sent().filter(|packet| packet.fate == Fate::Dropped).count(),
                    "segments were dropped",
                ),
                Readout::count("complete", files().count(), "files are complete"),
                Readout::ms("first", files().min(), "until a file is complete"),
            ],
            Show::Call => vec![
                Readout::count("missed", self.count(State::Missed), "packets are not played"),
                Readout::count("handed", self.count(State::Delivered), "packets are in time"),
            ],
            Show::Pool => vec![
                Readout::ms("time", took, "until all requests are answered"),
                Readout::count("opened", self.opened(), "connections were opened"),
            ],
            Show::Stranger => {
                let is_read = self.exchange.is_read && now >= AT_STRANGER;
                let is_accepted = self.exchange.accepted.is_some() && self.is_done();
                vec![
                    Readout::count("read", is_read.into(), "messages were read by the attacker"),
                    Readout::count(
                        "accepted",
                        is_accepted.into(),
                        "messages were accepted by the server",
                    ),
                ]
            }
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.check_each(match self.settings.show {
            Show::Page => &[Invariant::Independent, Invariant::NoOverflow],
            Show::Call => &[Invariant::Played],
            Show::Pool => &[],
            Show::Stranger => &[Invariant::Private, Invariant::Unchanged],
        })
    }
}
