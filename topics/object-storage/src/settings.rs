//! What the reader can set and do.

use crate::model::code::Code;
use crate::model::durability::Race;
use crate::model::folder::Folder;
use crate::model::photo::MEGABYTES;
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Stage {
        Racks = ("racks", "A photo in racks"),
        Sum = ("sum", "Parity as a sum"),
        Race = ("race", "Rebuilds against failures"),
        Nines = ("nines", "The odds of a loss"),
        Upload = ("upload", "An upload"),
        Link = ("link", "A presigned URL"),
        Folder = ("folder", "Renaming a folder"),
        Prices = ("prices", "Storage classes"),
    }
}

explainer::choice! {
    pub enum Scheme {
        Copies = ("copies", "Replication"),
        Code = ("code", "Erasure coding"),
    }
}

explainer::choice! {
    pub enum System {
        S3 = ("s3", "S3"),
        Hdfs = ("hdfs", "HDFS"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which side of the object store the picture shows.
        #[setting("show", "Show")]
        stage: Stage = Stage::Racks,
        /// How long a lost shard is missing, until its rebuild has ended.
        #[setting("hours", "Rebuild time", Kind::linear(1, 168).with_unit("hours"))]
        rebuild_hours: u32 = 48,
        /// How many further shards are computed. This many may be lost at once.
        #[setting("parity", "Parity shards", Kind::linear(0, 3))]
        parity: u32 = 2,
        /// How many racks hold the whole photo.
        #[setting("copies", "Replicas", Kind::linear(1, 4))]
        copies: u32 = 3,
        /// Whether racks hold full replicas, or the shards of a Reed–Solomon code.
        #[setting("scheme", "Protection")]
        scheme: Scheme = Scheme::Code,
        /// Into how many shards the photo is cut. This many are needed to read it.
        #[setting("shards", "Data shards", Kind::linear(2, 6))]
        data: u32 = 4,
        /// Over how many separate sites the racks are spread.
        #[setting("zones", "Zones", Kind::linear(1, 3))]
        zones: u32 = 1,
        /// Whether the store compares a shard with its checksum before using it.
        #[setting("checksums", "Verify checksums")]
        verifies_checksums: bool = true,
        /// Whether a delete only hides the photo, so that it can be restored.
        #[setting("versioning", "Versioning")]
        keeps_versions: bool = false,
        /// How many of a hundred disks die in a year.
        #[setting("failures", "Disks that die in a year", Kind::linear(1, 20).with_unit("%"))]
        failure_percent: u32 = 2,
        /// Into how many parts the upload is cut.
        #[setting("pieces", "Parts of the upload", Kind::linear(1, 6))]
        upload_parts: u32 = 6,
        /// How long a presigned URL works.
        #[setting("valid", "The URL is valid for", Kind::linear(5, 60).with_unit("minutes"))]
        valid_minutes: u32 = 15,
        /// S3 has a flat list of keys. HDFS, Hadoop's file system, has a tree of folders.
        #[setting("system", "System")]
        system: System = System::S3,
        /// How many photos the folder holds.
        #[setting("files", "Photos in the folder", Kind::linear(2, 6))]
        files: u32 = 4,
        /// How many gigabytes the button “Read for a month” reads. 1,000 are stored.
        #[setting("reads", "Read in a month", Kind::linear(0, 2_000).with_unit("GB"))]
        read_gb: u32 = 2_000,
    }
}

impl Settings {
    pub fn code(&self) -> Code {
        match self.scheme {
            Scheme::Copies => Code { data: 1, parity: self.copies - 1 },
            Scheme::Code => Code { data: self.data, parity: self.parity },
        }
    }

    pub fn race(&self) -> Race {
        Race { code: self.code(), rebuild_hours: self.rebuild_hours }
    }

    pub fn yearly_chance(&self, dead: u32) -> f64 {
        self.race().yearly_chance(dead, f64::from(self.failure_percent) / 100.0)
    }

    pub fn folder(&self) -> Folder {
        match self.system {
            System::S3 => Folder::flat(self.files),
            System::Hdfs => Folder::tree(self.files),
        }
    }

    pub fn shard_mb(&self) -> u32 {
        MEGABYTES / self.code().data
    }

    /// What racks hold, in the singular or plural.
    pub fn noun(&self, count: u32) -> &'static str {
        match (self.scheme, count) {
            (Scheme::Copies, 1) => "replica",
            (Scheme::Copies, _) => "replicas",
            (Scheme::Code, 1) => "shard",
            (Scheme::Code, _) => "shards",
        }
    }

    /// “1 replica”, “4 shards”.
    pub fn counted(&self, count: u32) -> String {
        format!("{count} {}", self.noun(count))
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Data,
        Setting::Zones,
        Setting::VerifiesChecksums,
        Setting::KeepsVersions,
        Setting::FailurePercent,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Scheme.to(Scheme::Copies)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let has_code = matches!(self.stage, Stage::Racks | Stage::Race | Stage::Nines);
        match setting {
            Setting::Scheme => has_code,
            Setting::Data | Setting::Parity => has_code && self.scheme == Scheme::Code,
            Setting::Copies => has_code && self.scheme == Scheme::Copies,
            Setting::Zones | Setting::VerifiesChecksums | Setting::KeepsVersions => {
                self.stage == Stage::Racks
            }
            Setting::RebuildHours => matches!(self.stage, Stage::Race | Stage::Nines),
            Setting::FailurePercent => self.stage == Stage::Nines,
            Setting::UploadParts => self.stage == Stage::Upload,
            Setting::ValidMinutes => self.stage == Stage::Link,
            Setting::System | Setting::Files => self.stage == Stage::Folder,
            Setting::ReadGb => self.stage == Stage::Prices,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        name != "seed" && self.stage == Stage::Racks
    }
}

/// Racks, zones and numbers are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Stores the photo anew, in new racks.
    Put,
    Get,
    /// Looks the photo up in the metadata.
    Locate,
    /// Destroys a rack.
    Crash(u32),
    /// Destroys a zone.
    Flood(u32),
    /// Changes bytes in a rack, and tells nobody.
    Rot(u32),
    Rebuild,
    Scrub,
    Delete,
    Restore,
    /// Loses one number of the sum.
    Lose(u32),
    Race,
    /// Adds the risk of a fire to the odds, or takes it out again.
    Fire,
    /// Begins an upload, whose connection breaks.
    Upload,
    Resume,
    Abort,
    /// Signs a new URL, and opens it.
    Sign,
    /// Changes the key in the URL, or changes it back, and opens it.
    Tamper,
    /// Opens the URL ten minutes later.
    Wait,
    Rename,
    /// Renames the folder with a program that crashes after a few requests.
    Interrupt,
    /// Adds a month's reads to the bill.
    Bill,
}

impl explainer::LinkAction for Action {}

impl Action {
    pub fn stage(&self) -> Stage {
        use Action::*;
        match self {
            Put | Get | Locate | Crash(_) | Flood(_) | Rot(_) | Rebuild | Scrub | Delete
            | Restore => Stage::Racks,
            Lose(_) => Stage::Sum,
            Race => Stage::Race,
            Fire => Stage::Nines,
            Upload | Resume | Abort => Stage::Upload,
            Sign | Tamper | Wait => Stage::Link,
            Rename | Interrupt => Stage::Folder,
            Bill => Stage::Prices,
        }
    }
}
