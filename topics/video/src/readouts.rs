//! The readouts and checks.

use crate::picture::plan::ESTIMATE;
use crate::settings::Show;
use crate::subjects::{megabits, seconds_number};
use crate::world::World;
use explainer::report::Violations;
use explainer::words::number;
use explainer::{Check, Ranked, Readout, Readouts};
use sim::{Micros, SECOND};

explainer::checks! {
    pub enum Invariant {
        Smooth = ("smooth", "The picture never stalls", "The picture stalled"),
        Quick = ("quick", "The video starts within 3 s", "The video took more than 3 s to start"),
    }
}

const QUICK_START: Micros = 3 * SECOND;

pub fn dollars(amount: u32) -> String {
    format!("${}", number(amount))
}

/// A time, written as the picture writes it.
fn time(key: &'static str, time: Option<Micros>, label: &str) -> Readout {
    let seconds = time.map(|time| time as f64 / SECOND as f64);
    let readout = Readout::number(key, seconds, 1, "s", label);
    Readout { text: time.map_or(readout.text, seconds_number), ..readout }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("delay", "live delay"),
        Ranked::lower_is_better("stalled", "total stall time"),
        Ranked::higher_is_better("mean", "whole ride’s bitrate"),
        Ranked::lower_is_better("start", "startup time"),
        Ranked::lower_is_better("switches", "switches in all"),
        Ranked::lower_is_better("ready", "time to encode"),
        Ranked::neutral("jobs", "encoding jobs"),
        Ranked::lower_is_better("bill", "monthly bill"),
        Ranked::higher_is_better("hits", "CDN hit ratio"),
        Ranked::lower_is_better("origin", "origin cost"),
        Ranked::lower_is_better("storage", "storage cost"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = match self.settings.show {
            Show::Film | Show::Live => of_player(self),
            Show::Upload => vec![
                time("ready", self.is_over().then(|| self.end()), "until all renditions are ready"),
                Readout::count("jobs", self.jobs.len(), "jobs"),
            ],
            Show::Catalogue => {
                let bill = self.bill();
                let money = |key, amount: u32, label| {
                    Readout::word(key, Some((amount.into(), dollars(amount))), label)
                };
                vec![
                    Readout::number(
                        "hits",
                        Some(100.0 * bill.hit_ratio),
                        0,
                        "%",
                        "of the views need only the CDN",
                    ),
                    money("bill", bill.total(), "is the month’s bill"),
                    money("delivery", bill.delivery, "for delivery to viewers"),
                    money("origin", bill.origin, "for fetching from the origin"),
                    money("storage", bill.storage, "for storage in the CDN"),
                ]
            }
        };
        readouts.push(ESTIMATE.readout("servers", "servers", ""));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let mut violations = Violations::default();
        if let Some(stall) = self.playback.stalls.first() {
            violations.add(
                Invariant::Smooth,
                stall.from,
                "[The buffer](buffer-1) ran empty before the next segment came.".into(),
            );
        }

        if self.playback.started.unwrap_or(self.playback.now) > QUICK_START {
            violations.add(
                Invariant::Quick,
                QUICK_START,
                "[The player](player-1) still waited for its first download.".into(),
            );
        }
        violations.checks(if self.settings.has_player() { Invariant::CLAIMS } else { &[] })
    }
}

fn of_player(world: &World) -> Vec<Readout> {
    let playback = &world.playback;
    let chosen =
        (playback.bitrate(playback.rung) as f64 / 1e6, megabits(playback.bitrate(playback.rung)));
    let mut readouts = vec![
        time("start", playback.started, "until the video started"),
        time("stalled", Some(playback.stalled()), "of stalls"),
        Readout::number("mean", playback.mean_mbps(), 1, "Mbit/s", "is the mean bitrate"),
        Readout::count("switches", playback.switches(), "changes of rendition"),
        time("level", Some(playback.buffer()), "of video are in the buffer"),
        Readout { unit: "Mbit/s", ..Readout::word("chosen", Some(chosen), "") },
    ];
    if world.settings.is_live() {
        readouts.insert(
            0,
            time("delay", playback.started.map(|_| playback.delay()), "behind the camera"),
        );
    }
    readouts
}
