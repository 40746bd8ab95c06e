//! The reader's actions on a shopping list that a laptop and a phone share. Each word is one fixed
//! chunk of four bytes. After an action, each exchange with the server is recorded as one step of
//! the animation, with its caption.

use super::{Recorder, State};
use crate::model::service::{CHUNKS, Exchange, Progress, Row, Rules, Service};
use crate::readouts::Invariant;
use crate::settings::{Conflict, First, Settings};
use explainer::words::{count, no_such, within};
use steps::STEP;

pub const NAMES: [&str; 2] = ["laptop", "phone"];
pub const LAPTOP: usize = 0;
pub const PHONE: usize = 1;
/// The words that each place of the list goes through.
pub const WORDS: [[&str; 3]; CHUNKS] = [
    ["milk", "figs", "corn"],
    ["eggs", "tuna", "beef"],
    ["rice", "peas", "nuts"],
    ["soap", "kiwi", "oats"],
];
/// How many rows of the metadata the picture has room for.
pub const SHOWN_ROWS: usize = 3;
const MOST_ROWS: usize = 99;

/// The chunks that a device has moved since the reader's last action.
#[derive(Clone, Copy, Default, Hash)]
pub struct Traffic {
    pub uploaded: usize,
    pub downloaded: usize,
}

#[derive(Clone, Hash)]
pub struct Devices {
    pub service: Service,
    pub traffic: [Traffic; 2],
    /// What happens in this step, and to which device.
    pub exchange: Option<(usize, Exchange)>,
    /// The last version that was replaced by a device that had not seen it.
    pub overwritten: Option<u32>,
}

pub fn index_of(device: u32) -> Result<usize, String> {
    (device as usize)
        .checked_sub(1)
        .filter(|index| *index < NAMES.len())
        .ok_or_else(|| no_such("device", device, NAMES.len()))
}

impl Devices {
    pub fn new(settings: &Settings) -> Devices {
        let rules = Rules {
            records_first: settings.first == First::Version,
            checks_base: settings.conflict == Conflict::Copy,
        };
        let service = Service::new(WORDS.map(|words| words[0]), rules);
        Devices { service, traffic: Default::default(), exchange: None, overwritten: None }
    }

    pub fn change(
        &mut self,
        index: usize,
        word: u32,
        recorder: &mut Recorder,
    ) -> Result<(), String> {
        let slot = within(word, 1..=CHUNKS as u32, "the number of the word")? as usize - 1;
        self.check_room()?;
        let word = self.write_next(index, slot);
        self.begin(&format!("You write “{word}” on the {}.", NAMES[index]), recorder);
        self.settle(index, recorder);
        Ok(())
    }

    /// Changes every word on the laptop, and cuts its connection after `chunks` uploads.
    pub fn interrupt(&mut self, chunks: u32, recorder: &mut Recorder) -> Result<(), String> {
        let chunks =
            within(chunks, 1..=CHUNKS as u32 - 1, "the number of chunks that arrive")? as usize;
        self.check_room()?;
        for slot in 0..CHUNKS {
            self.write_next(LAPTOP, slot);
        }

        self.begin("You change every word on the laptop.", recorder);
        while self.traffic[LAPTOP].uploaded < chunks && self.play_exchange(LAPTOP, recorder) {}
        self.service.devices[LAPTOP].disconnect();
        self.exchange = None;
        recorder.say(
            self.state(),
            STEP,
            "The connection breaks",
            "The laptop has lost its connection.",
        );
        self.settle(PHONE, recorder);
        Ok(())
    }

    pub fn restore(&mut self, version: u32, recorder: &mut Recorder) -> Result<(), String> {
        self.check_room()?;
        let row = self.service.metadata.iter().find(|row| row.version == Some(version));
        let row = row.ok_or_else(|| no_such("version", version, self.service.newest.0 as usize))?;
        let laptop = &mut self.service.devices[LAPTOP];
        laptop.file = row.hashes;
        laptop.progress = Progress::Edited;
        self.begin(&format!("You restore version {version} on the laptop."), recorder);
        self.settle(LAPTOP, recorder);
        Ok(())
    }

    pub fn disconnect(&mut self, index: usize, recorder: &mut Recorder) {
        self.service.devices[index].disconnect();
        self.begin(&format!("The {} is offline.", NAMES[index]), recorder);
    }

    pub fn connect(&mut self, index: usize, recorder: &mut Recorder) {
        self.service.devices[index].is_online = true;
        self.begin(&format!("The {} is online again.", NAMES[index]), recorder);
        self.settle(index, recorder);
    }

    pub fn latest_rows(&self) -> &[Row] {
        &self.service.metadata[self.service.metadata.len().saturating_sub(SHOWN_ROWS)..]
    }

    fn check_room(&self) -> Result<(), String> {
        if self.service.metadata.len() >= MOST_ROWS {
            return Err(format!("this run keeps {MOST_ROWS} versions; start a new one"));
        }
        Ok(())
    }

    /// Replaces a word by the next of its `WORDS`, and returns that.
    fn write_next(&mut self, index: usize, slot: usize) -> &'static str {
        let device = &mut self.service.devices[index];
        let words = WORDS[slot];
        let current =
            words.iter().position(|word| device.store.get(device.file[slot]) == Some(word));
        let word = words[current.map_or(0, |at| at + 1) % words.len()];
        device.write(slot, word);
        word
    }

    fn state(&self) -> State {
        State::Devices(self.clone().into())
    }

    fn begin(&mut self, note: &str, recorder: &mut Recorder) {
        self.traffic = Default::default();
        self.exchange = None;
        recorder.say(self.state(), STEP, "On a device", note);
    }

    /// Lets one device and then the other do all that they can.
    fn settle(&mut self, first: usize, recorder: &mut Recorder) {
        let overwritten_before = self.overwritten;
        for index in [first, 1 - first] {
            while self.play_exchange(index, recorder) {}
        }

        self.exchange = None;
        let devices = &self.service.devices;
        if let Some(index) =
            devices.iter().position(|device| device.is_online && device.holes().next().is_some())
        {
            let note = format!("The {} needs a chunk that has never arrived.", NAMES[index]);
            recorder.fail(self.state(), Invariant::Complete, "A version cannot be read", &note);
        } else if self.overwritten != overwritten_before
            && let Some(version) = self.overwritten
        {
            let note =
                format!("Version {version} was overwritten by a device that had never seen it.");
            recorder.fail(self.state(), Invariant::Kept, "An edit is overwritten", &note);
        } else if devices.iter().all(|device| device.is_online) {
            let copy =
                if devices[first].conflicted_copies.is_empty() { "" } else { " and the copy" };
            recorder.say(
                self.state(),
                STEP,
                "In sync",
                &format!("Both devices have version {}{copy}.", self.service.newest.0),
            );
        }
    }

    /// Returns whether the device had something to do.
    fn play_exchange(&mut self, index: usize, recorder: &mut Recorder) -> bool {
        let Some(exchange) = self.service.exchange(index) else { return false };
        self.exchange = Some((index, exchange));
        let name = NAMES[index];
        let service = &self.service;
        let word = |hash| service.store.get(hash).unwrap_or_default();
        let (head, note) = match exchange {
            Exchange::Asked { missing } => (
                "Hashes go first",
                format!(
                    "The {name} sends its hashes. The server lacks {}.",
                    count(missing, "chunk")
                ),
            ),
            Exchange::Uploaded(hash) => {
                self.traffic[index].uploaded += 1;
                ("An upload", format!("The {name} uploads “{}”.", word(hash)))
            }
            Exchange::Downloaded(hash) => {
                self.traffic[index].downloaded += 1;
                ("A download", format!("The {name} downloads “{}”.", word(hash)))
            }
            Exchange::Recorded(version) => {
                ("A new version", format!("The server records version {version}."))
            }
            Exchange::Overwrote(version) => {
                self.overwritten = Some(version);
                (
                    "A new version",
                    format!("The server takes the {name}’s file as version {}.", version + 1),
                )
            }
            Exchange::Conflicted => {
                let base = service.devices[index].base;
                let newest = service.newest.0;
                (
                    "A conflict",
                    format!("The {name} has edited version {base}, but the newest is {newest}."),
                )
            }
            Exchange::Notified(_) => {
                ("A notification", format!("The server tells the {name} what is new."))
            }
        };
        recorder.say(self.state(), STEP, head, &note);
        true
    }
}
