//! Renames a folder, request by request. A file system changes one entry. An object store has no
//! folders, only keys that begin alike, so each object must be copied and then deleted.

use std::collections::BTreeSet;

pub const OLD: &str = "trip/";
pub const NEW: &str = "alps/";

pub fn key(folder: &str, file: u32) -> String {
    format!("{folder}{}.jpg", file + 1)
}

#[derive(Clone, Hash)]
pub enum Names {
    /// Each object has a whole key.
    Flat(BTreeSet<String>),
    /// The files hang under one entry.
    Tree { folder: &'static str },
}

#[derive(Clone, Hash)]
pub struct Folder {
    pub names: Names,
    pub files: u32,
    pub requests: u32,
    pub copied: u32,
}

impl Folder {
    pub fn tree(files: u32) -> Folder {
        Folder { names: Names::Tree { folder: OLD }, files, requests: 0, copied: 0 }
    }

    pub fn flat(files: u32) -> Folder {
        Folder {
            names: Names::Flat((0..files).map(|file| key(OLD, file)).collect()),
            ..Folder::tree(files)
        }
    }

    pub fn files_in(&self, name: &str) -> u32 {
        match &self.names {
            Names::Flat(keys) => keys.iter().filter(|key| key.starts_with(name)).count() as u32,
            Names::Tree { folder } if *folder == name => self.files,
            Names::Tree { .. } => 0,
        }
    }

    /// Makes the next request of the rename.
    pub fn request(&mut self) {
        match &mut self.names {
            Names::Tree { folder } => *folder = NEW,
            Names::Flat(keys) => {
                let Some(file) = (0..self.files).find(|file| keys.contains(&key(OLD, *file)))
                else {
                    return;
                };
                // The first request for a file copies it, and the second deletes the original.
                if keys.insert(key(NEW, file)) {
                    self.copied += 1;
                } else {
                    keys.remove(&key(OLD, file));
                }
            }
        }
        self.requests += 1;
    }
}
