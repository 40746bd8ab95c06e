//! How a small change to a large file is synced without uploading the whole file.
//!
//! A file is cut into chunks (`cuts`), each named by its hash (`store`), so a version is a list of
//! hashes. Only the chunks that the server lacks are uploaded (`delta`). The rsync algorithm
//! (`rolling`) instead looks for the old chunks at every position. `service` keeps two devices in
//! step this way, and detects an edit that is not based on the newest version.
//!
//! The server can always build the new version from a delta and the old version. Where versions are
//! compared, equal bytes stand for equal hashes. There are no folders, deletions or compression,
//! and the models know no time and no picture.

pub mod cuts;
pub mod delta;
mod gear;
pub mod rolling;
pub mod service;
pub mod store;
