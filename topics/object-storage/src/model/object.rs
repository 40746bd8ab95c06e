//! One object: its shards in their racks, and what the metadata knows about them.

use super::code::{Code, compute_shard};
use hashes::crc32;
use std::rc::Rc;

#[derive(Clone, Hash)]
pub struct Shard {
    pub rack: u32,
    /// As it was when the object was written.
    pub checksum: u32,
    /// What the disk holds. `None` if the shard is gone.
    pub bytes: Option<Rc<[u8]>>,
}

impl Shard {
    pub fn is_intact(&self) -> bool {
        self.bytes.as_ref().is_some_and(|bytes| crc32(bytes) == self.checksum)
    }
}

#[derive(Clone, Hash)]
pub struct Object {
    pub code: Code,
    pub shards: Vec<Shard>,
    /// There is a rack for each shard, and a spare one.
    pub is_rack_dead: Vec<bool>,
    verifies_checksums: bool,
}

impl Object {
    pub fn new(code: Code, file: &[u8], verifies_checksums: bool) -> Object {
        let place = |(rack, bytes): (u32, Vec<u8>)| Shard {
            rack,
            checksum: crc32(&bytes),
            bytes: Some(bytes.into()),
        };
        let shards: Vec<_> = (0..).zip(code.encode(file)).map(place).collect();
        Object { code, is_rack_dead: vec![false; shards.len() + 1], shards, verifies_checksums }
    }

    pub fn racks(&self) -> u32 {
        self.is_rack_dead.len() as u32
    }

    /// Neighbouring racks share a zone. The spare one is in the last.
    pub fn zone_of(&self, rack: u32, zones: u32) -> u32 {
        (rack * zones / self.code.total()).min(zones - 1)
    }

    pub fn shard_in(&self, rack: u32) -> Option<usize> {
        self.shards.iter().position(|shard| shard.rack == rack && shard.bytes.is_some())
    }

    pub fn intact(&self) -> u32 {
        self.shards.iter().filter(|shard| shard.is_intact()).count() as u32
    }

    pub fn destroy(&mut self, rack: u32) {
        self.is_rack_dead[rack as usize] = true;
        if let Some(shard) = self.shard_in(rack) {
            self.shards[shard].bytes = None;
        }
    }

    pub fn is_trusted(&self, shard: &Shard) -> bool {
        if self.verifies_checksums { shard.is_intact() } else { shard.bytes.is_some() }
    }

    /// The shards that a download or a rebuild uses: as few as possible, and data before parity.
    pub fn sources(&self) -> Vec<(u32, &[u8])> {
        let trusted = (0..).zip(&self.shards).filter(|(_, shard)| self.is_trusted(shard));
        let stored = trusted.filter_map(|(number, shard)| Some((number, shard.bytes.as_deref()?)));
        stored.take(self.code.data as usize).collect()
    }

    pub fn read(&self) -> Option<Vec<u8>> {
        self.code.decode(&self.sources())
    }

    /// Computes a shard anew, and returns its rack. A dead rack is replaced if its zone has no
    /// empty one running.
    pub fn rebuild(&mut self, shard_index: usize, zones: u32) -> Option<u32> {
        let bytes =
            compute_shard(shard_index as u32, self.sources().get(..self.code.data as usize)?);
        let old_rack = self.shards[shard_index].rack;
        let is_running = |rack: u32| !self.is_rack_dead[rack as usize];
        let mut same_zone = (0..self.racks())
            .filter(|rack| self.zone_of(*rack, zones) == self.zone_of(old_rack, zones));
        let spare = same_zone.find(|rack| is_running(*rack) && self.shard_in(*rack).is_none());
        let rack = if is_running(old_rack) { old_rack } else { spare.unwrap_or(old_rack) };
        self.is_rack_dead[rack as usize] = false;
        self.shards[shard_index].rack = rack;
        self.shards[shard_index].bytes = Some(bytes.into());
        Some(rack)
    }
}
