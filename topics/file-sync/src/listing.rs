//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail {
        run: "do=0s:insert(stone%20,19)&t=5.1",
        parts: &[],
        edges: [0, 8, 100, 100],
    },
    terms: "file sync, file synchronization, design Dropbox, design Google Drive, OneDrive, \
            Syncthing, cloud drive, delta sync, block-level sync, rsync algorithm, rdiff, \
            chunking, FastCDC, incremental backup, restic, Borg",
};
