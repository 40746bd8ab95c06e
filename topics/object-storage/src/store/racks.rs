//! The actions on the photo in its racks: storing, reading, damaging, repairing and deleting it.
//! `say` records each step with its caption, and `flow` says which bytes the picture moves in it.

use super::Store;
use crate::model::photo;
use crate::readouts::Invariant;
use explainer::Tone;
use explainer::words::{listed, no_such};
use std::rc::Rc;
use steps::{Story, Structure};

/// Where bytes go in the latest step. `sources` and `repaired` are numbers of shards.
#[derive(Clone, Hash)]
pub enum Flow {
    Idle,
    /// The shards have not left for their racks yet.
    Cut,
    Spread,
    Download {
        sources: Vec<u32>,
        file: Option<Rc<[u8]>>,
    },
    Rebuild {
        sources: Vec<u32>,
        rack: u32,
    },
    Scrub {
        repaired: Vec<u32>,
    },
}

impl Store {
    fn is_deleted_for_good(&self) -> bool {
        self.is_deleted && !self.settings.keeps_versions
    }

    /// The space that is set aside for the photo, including the space for shards that await their
    /// rebuild.
    pub fn space_mb(&self) -> u32 {
        if self.is_deleted_for_good() {
            0
        } else {
            self.object.code.total() * self.settings.shard_mb()
        }
    }

    pub(super) fn space_note(&self) -> String {
        let shards = self.settings.counted(self.object.code.total());
        let each = self.settings.shard_mb();
        format!("Disk space: {shards} × {each} MB = {} MB.", self.space_mb())
    }

    fn sources(&self) -> Vec<u32> {
        self.object.sources().iter().map(|(shard, _)| *shard).collect()
    }

    pub(super) fn download(&self) -> Flow {
        if self.is_deleted {
            return Flow::Download { sources: Vec::new(), file: None };
        }
        Flow::Download { sources: self.sources(), file: self.object.read().map(Rc::from) }
    }

    fn rack(&self, number: u32) -> Result<u32, String> {
        let racks = self.object.racks();
        number
            .checked_sub(1)
            .filter(|rack| *rack < racks)
            .ok_or_else(|| no_such("rack", number, racks as usize))
    }

    fn shards_left(&self) -> String {
        format!(
            "{} intact, {} needed",
            self.settings.counted(self.object.intact()),
            self.object.code.data
        )
    }

    fn report_damage(&mut self, story: &mut Story<Store>, head: &str, note: String) {
        if self.object.intact() < self.object.code.data {
            story.violate(Invariant::Kept, format!("{head}: {}.", self.shards_left()));
        }
        self.flow = Flow::Idle;
        self.say(story, Tone::Bad, head, note);
    }

    pub fn put(&mut self, story: &mut Story<Store>) {
        *self = Store {
            flow: Flow::Cut,
            note: "A new photo arrives.".into(),
            ..Store::new(&self.settings, 0, &())
        };
        self.say(story, Tone::Plain, "An upload", self.note.clone());
        self.flow = Flow::Spread;
        self.say(
            story,
            Tone::Plain,
            "Storing",
            format!("Each {} goes to a rack of its own.", self.settings.noun(1)),
        );
        self.flow = self.download();
        self.say(story, Tone::Plain, "The photo is stored", self.space_note());
    }

    /// “racks 1, 2 and 3”.
    pub fn holding_racks(&self) -> String {
        let racks = (0..self.object.racks())
            .filter(|rack| !self.is_deleted && self.object.shard_in(*rack).is_some());
        let numbers: Vec<String> = racks.map(|rack| (rack + 1).to_string()).collect();
        match numbers.as_slice() {
            [] => "no rack".into(),
            [only] => format!("rack {only}"),
            several => format!("racks {}", listed(several)),
        }
    }

    pub fn locate(&mut self, story: &mut Story<Store>) {
        self.flow = Flow::Idle;
        self.say(
            story,
            Tone::Plain,
            "A lookup",
            format!("Metadata: alps.jpg is in {}.", self.holding_racks()),
        );
    }

    pub fn get(&mut self, story: &mut Story<Store>) {
        self.flow = self.download();
        let left = self.shards_left();
        let (tone, note) = match self.object.read() {
            None if self.is_deleted_for_good() => {
                (Tone::Bad, "The photo is deleted, and no old version was kept.".into())
            }
            None => (Tone::Bad, format!("{left}: the photo is lost.")),
            Some(_) if self.is_deleted => {
                (Tone::Plain, "The photo is hidden, but its old version is kept.".into())
            }
            Some(file) if *file == *self.photo => {
                (Tone::Plain, format!("{left}: the photo is whole."))
            }
            Some(_) => {
                story.violate(
                    Invariant::Correct,
                    "Damaged bytes were used without a look at their checksum.".into(),
                );
                (Tone::Bad, "The download is damaged, and the store reports no error.".into())
            }
        };
        self.say(story, tone, "A download", note);
    }

    pub fn crash(&mut self, number: u32, story: &mut Story<Store>) -> Result<(), String> {
        let rack = self.rack(number)?;
        if self.object.is_rack_dead[rack as usize] {
            return Err(format!("rack {number} is already dead; choose one that is running"));
        }
        self.object.destroy(rack);
        self.report_damage(story, "A rack dies", format!("Everything in rack {number} is gone."));
        self.get(story);
        Ok(())
    }

    pub fn flood(&mut self, number: u32, story: &mut Story<Store>) -> Result<(), String> {
        let zones = self.settings.zones;
        if !(1..=zones).contains(&number) {
            return Err(no_such("zone", number, zones as usize));
        }

        let racks: Vec<_> = (0..self.object.racks())
            .filter(|rack| self.object.zone_of(*rack, zones) + 1 == number)
            .collect();
        if racks.is_empty() {
            return Err(format!("zone {number} has no racks; choose another one"));
        }

        for rack in racks {
            self.object.destroy(rack);
        }
        self.report_damage(story, "A flood", format!("Every rack in zone {number} is dead."));
        self.get(story);
        Ok(())
    }

    pub fn rot(&mut self, number: u32, story: &mut Story<Store>) -> Result<(), String> {
        let shard = self.object.shard_in(self.rack(number)?);
        let shard =
            shard.ok_or_else(|| format!("rack {number} holds nothing; choose another one"))?;
        let bytes = &mut self.object.shards[shard].bytes;
        *bytes = bytes.as_deref().map(|bytes| photo::with_noise_patch(bytes).into());

        let stored = self.object.shards.iter().filter(|shard| shard.bytes.is_some());
        let damaged = stored.filter(|shard| !shard.is_intact()).count() as u32;
        self.report_damage(
            story,
            "Bit rot",
            format!("Nobody notices the damage in {}.", self.settings.counted(damaged)),
        );
        Ok(())
    }

    pub fn rebuild(&mut self, story: &mut Story<Store>) {
        let missing: Vec<_> = (0..self.written.len())
            .filter(|shard| self.object.shards[*shard].bytes.is_none())
            .collect();
        if missing.is_empty() {
            self.flow = Flow::Idle;
            let note =
                format!("No {} is missing. To look for damage, scrub.", self.settings.noun(1));
            self.say(story, Tone::Plain, "Nothing to rebuild", note);
        }
        self.rebuild_each(&missing, story);
    }

    fn rebuild_each(&mut self, shards: &[usize], story: &mut Story<Store>) {
        for shard in shards {
            let sources = self.sources();
            let Some(rack) = self.object.rebuild(*shard, self.settings.zones) else {
                return self.get(story);
            };
            let each = self.settings.shard_mb();
            let read = sources.len() as u32 * each;
            self.rebuild_read_mb += read;
            self.flow = Flow::Rebuild { sources, rack };
            self.note = format!("To rebuild {each} MB, the store reads {read} MB.");
            let step = steps::Step::new(steps::Touch::Written, ()).saying("A rebuild", &self.note);
            story.record(self, step.lasting(3 * steps::STEP));
        }
    }

    pub fn scrub(&mut self, story: &mut Story<Store>) {
        let is_damaged = |index: &usize| {
            let shard = &self.object.shards[*index];
            shard.bytes.is_some() && !self.object.is_trusted(shard)
        };
        let damaged: Vec<_> = (0..self.written.len()).filter(is_damaged).collect();
        let note = if self.settings.verifies_checksums {
            format!(
                "The scrub finds {} with a wrong checksum.",
                self.settings.counted(damaged.len() as u32)
            )
        } else {
            "Without checksums, this scrub cannot tell what is damaged.".into()
        };
        self.flow = Flow::Scrub { repaired: Vec::new() };
        self.say(story, Tone::Plain, "A scrub", note);
        self.rebuild_each(&damaged, story);
        if matches!(self.flow, Flow::Rebuild { .. }) {
            self.flow =
                Flow::Scrub { repaired: damaged.iter().map(|shard| *shard as u32).collect() };
            let note =
                format!("The scrub has repaired {}.", self.settings.counted(damaged.len() as u32));
            self.say(story, Tone::Plain, "The scrub ends", note);
        }
    }

    pub fn delete(&mut self, story: &mut Story<Store>) {
        self.is_deleted = true;
        if !self.settings.keeps_versions {
            for shard in &mut self.object.shards {
                shard.bytes = None;
            }
        }
        self.report_damage(
            story,
            "A delete",
            "The store deletes the photo, as it was told to.".into(),
        );
        self.get(story);
    }

    /// Brings the photo back if an old version was kept.
    pub fn restore(&mut self, story: &mut Story<Store>) {
        self.is_deleted = self.is_deleted_for_good();
        self.get(story);
    }
}
