//! The readouts and checks.

use crate::World;
use crate::picture::plan::ESTIMATE;
use crate::run::State;
use crate::run::devices::{Devices, PHONE};
use crate::run::large::Large;
use crate::settings::{Settings, Stage};
use explainer::words::{bytes, count};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Kept = ("kept", "No edit is overwritten unseen", "An edit was overwritten unseen"),
        Complete = (
            "complete",
            "A device can download each version that it learns of",
            "A device learnt of a version that it could not download",
        ),
        Private = (
            "private",
            "No account learns what another has stored",
            "An account learnt what another had stored",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("sent", "bytes in last upload"),
        Ranked::neutral("uploaded", "chunks uploaded"),
        Ranked::neutral("chunks", "chunks in the file"),
        Ranked::neutral("downloaded", "chunks downloaded"),
        Ranked::neutral("stored", "chunks stored"),
        Ranked::lower_is_better("holes", "missing chunks"),
        Ranked::neutral("files", "files on the server"),
        Ranked::neutral("found", "“have it” answers"),
        Ranked::lower_is_better("fixed", "sent by fixed chunks"),
        Ranked::lower_is_better("fastcdc", "sent by FastCDC"),
        Ranked::lower_is_better("rsync", "sent by rsync"),
        Ranked::neutral("whole", "sent as a whole file"),
        Ranked::neutral("smallest", "least chunk, FastCDC"),
        Ranked::neutral("smallest-plain", "least chunk, by chance"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        match &self.shown().state {
            State::Text(editor) => {
                let so_far = |amount| if editor.has_uploaded() { amount } else { 0 };
                vec![
                    Readout::count(
                        "sent",
                        so_far(editor.delta.uploaded_bytes()),
                        "bytes are uploaded",
                    ),
                    Readout::count(
                        "uploaded",
                        so_far(editor.delta.uploads().count()),
                        "chunks are uploaded",
                    ),
                    Readout::count(
                        "chunks",
                        editor.delta.pieces.len(),
                        "chunks in the new version",
                    ),
                ]
            }
            State::Devices(devices) => of_devices(devices),
            State::Large(large) => of_large(large, self.shown().settings.stage),
            State::Accounts(accounts) => vec![
                Readout::count("stored", accounts.stored(), "chunks are stored"),
                Readout::count(
                    "found",
                    accounts.answers.iter().filter(|was_there| **was_there).count(),
                    "answers are “have it”",
                ),
            ],
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown().state {
            State::Devices(_) => const { &[Invariant::Kept.claim(), Invariant::Complete.claim()] },
            State::Accounts(_) => const { &[Invariant::Private.claim()] },
            State::Text(_) | State::Large(_) => &[],
        })
    }
}

fn of_devices(Devices { service, traffic, .. }: &Devices) -> Vec<Readout> {
    let (_, newest) = &service.newest;
    let changed =
        newest.iter().zip(&service.metadata[0].hashes).filter(|(now, first)| now != first);
    let copies = service.metadata.iter().filter(|row| row.version.is_none());
    vec![
        Readout::count(
            "uploaded",
            traffic.iter().map(|device| device.uploaded).sum(),
            "chunks are uploaded",
        ),
        Readout::count(
            "downloaded",
            traffic.iter().map(|device| device.downloaded).sum(),
            "chunks are downloaded",
        ),
        Readout::count("stored", service.store.chunks.len(), "chunks are stored"),
        Readout::count("changed", changed.count(), "words are new since version 1"),
        Readout::count("files", 1 + copies.count(), "files on the server"),
        Readout::count(
            "holes",
            service.devices[PHONE].holes().count(),
            "chunks are missing on the phone",
        ),
        ESTIMATE.readout("whole-files", "whole_files", "if ten million users upload whole files"),
        ESTIMATE.readout("one-chunk", "one_chunk", "if each save uploads one chunk"),
    ]
}

fn of_large(large: &Large, stage: Stage) -> Vec<Readout> {
    let readouts = large.outcomes.iter().enumerate().map(|(index, outcome)| {
        let (smallest, _) = outcome.extremes();
        let total = outcome.delta.total_bytes();
        let (value, text, label) = match stage {
            Stage::Sizes => (smallest, count(smallest, "byte"), "in the smallest chunk"),
            _ => (total, bytes(total as u64), "of data and hashes"),
        };
        let shown = (index < large.shown).then_some((value as f64, text));
        Readout::word(outcome.key, shown, &format!("{label}: {}", outcome.name))
    });
    readouts.collect()
}
