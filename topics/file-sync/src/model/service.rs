//! Two devices keep a file of four chunks in step, through a server with metadata and a chunk
//! store. The metadata has a row of chunk hashes for each version.
//!
//! After an edit, a device asks which chunks the server lacks, uploads them, and has the version
//! recorded. The other device is then notified, and downloads the chunks that it lacks.

use super::store::{ChunkHash, Store};

pub const CHUNKS: usize = 4;
pub type Hashes = [ChunkHash; CHUNKS];

/// A row of the metadata.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct Row {
    /// The version of the file. `None` for a conflicted copy, which is a file of its own.
    pub version: Option<u32>,
    pub hashes: Hashes,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Progress {
    Saved,
    Edited,
    /// The server has said which chunks of the edited file it lacks.
    Asked,
}

#[derive(Clone, Debug, Hash)]
pub struct Device {
    pub is_online: bool,
    pub file: Hashes,
    /// The version on which `file` is based.
    pub base: u32,
    pub progress: Progress,
    pub conflicted_copies: Vec<Hashes>,
    pub store: Store,
    /// How many rows of the metadata it has read.
    cursor: usize,
    /// Chunks of versions that it has recorded before their upload.
    owed: Vec<ChunkHash>,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Exchange {
    Asked {
        missing: usize,
    },
    Uploaded(ChunkHash),
    Recorded(u32),
    /// The device has replaced this version, which it had never seen.
    Overwrote(u32),
    Conflicted,
    /// The device has learnt that this version is the newest.
    Notified(u32),
    Downloaded(ChunkHash),
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Rules {
    /// Whether a version is recorded before its chunks have arrived.
    pub records_first: bool,
    /// Whether an edit of an outdated version becomes a conflicted copy. Otherwise it overwrites.
    pub checks_base: bool,
}

#[derive(Clone, Debug, Hash)]
pub struct Service {
    pub devices: [Device; 2],
    pub metadata: Vec<Row>,
    pub store: Store,
    /// The newest version of the file, with its number.
    pub newest: (u32, Hashes),
    rules: Rules,
}

impl Device {
    pub fn write(&mut self, slot: usize, chunk: &'static str) {
        self.file[slot] = self.store.put(chunk);
        self.progress = Progress::Edited;
    }

    pub fn disconnect(&mut self) {
        self.is_online = false;
        if self.progress == Progress::Asked {
            self.progress = Progress::Edited;
        }
    }

    /// The chunks of its files that it does not have.
    pub fn holes(&self) -> impl Iterator<Item = ChunkHash> {
        self.file
            .iter()
            .chain(self.conflicted_copies.iter().flatten())
            .copied()
            .filter(|hash| !self.store.has(*hash))
    }
}

impl Service {
    pub fn new(chunks: [&'static str; CHUNKS], rules: Rules) -> Service {
        let mut store = Store::default();
        let file = chunks.map(|chunk| store.put(chunk));
        let device = Device {
            is_online: true,
            file,
            base: 1,
            progress: Progress::Saved,
            conflicted_copies: Vec::new(),
            store: store.clone(),
            cursor: 1,
            owed: Vec::new(),
        };
        let metadata = vec![Row { version: Some(1), hashes: file }];
        Service { devices: [device.clone(), device], metadata, store, newest: (1, file), rules }
    }

    /// Makes a device's next exchange with the server. `None` if it can do nothing more.
    pub fn exchange(&mut self, index: usize) -> Option<Exchange> {
        let device = self.devices.get_mut(index).filter(|device| device.is_online)?;
        let is_missing = |hash: &&ChunkHash| !self.store.has(**hash);
        if device.progress == Progress::Edited {
            device.progress = Progress::Asked;
            return Some(Exchange::Asked {
                missing: device.file.iter().filter(is_missing).count(),
            });
        }

        // The next chunk to upload.
        let next = device
            .file
            .iter()
            .chain(&device.owed)
            .filter(is_missing)
            .find_map(|hash| device.store.get(*hash));
        if device.progress == Progress::Asked && (next.is_none() || self.rules.records_first) {
            device.owed.extend(device.file.iter().filter(is_missing));
            return Some(self.record(index));
        }

        if let Some(chunk) = next {
            return Some(Exchange::Uploaded(self.store.put(chunk)));
        }
        device.owed.clear();
        if device.cursor < self.metadata.len() {
            return Some(self.notify(index));
        }
        let chunk = device.holes().find_map(|hash| self.store.get(hash))?;
        Some(Exchange::Downloaded(device.store.put(chunk)))
    }

    fn record(&mut self, index: usize) -> Exchange {
        let device = &mut self.devices[index];
        let (newest, hashes) = self.newest;
        device.progress = Progress::Saved;
        if device.file == hashes {
            return self.notify(index);
        }

        let is_stale = device.base != newest;
        if is_stale && self.rules.checks_base {
            self.metadata.push(Row { version: None, hashes: device.file });
            return Exchange::Conflicted;
        }
        self.newest = (newest + 1, device.file);
        self.metadata.push(Row { version: Some(newest + 1), hashes: device.file });
        self.notify(index);
        if is_stale { Exchange::Overwrote(newest) } else { Exchange::Recorded(newest + 1) }
    }

    /// Gives a device the newest version's hashes, and the hashes of any new conflicted copies.
    fn notify(&mut self, index: usize) -> Exchange {
        let device = &mut self.devices[index];
        let copies = self.metadata[device.cursor..].iter().filter(|row| row.version.is_none());
        device.conflicted_copies.extend(copies.map(|row| row.hashes));
        device.cursor = self.metadata.len();
        (device.base, device.file) = self.newest;
        Exchange::Notified(device.base)
    }
}
