//! Reads the zip file in which a learning platform gives a class's hand-ins to the teacher.

use super::received::{self, MOST_FILES, Received, TOO_LARGE, too_many_files};
use explainer::words;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord, ZipSliceArchive};

pub const MOST_BYTES: u64 = 100_000_000;
/// Files that are too large for a hand-in are never unpacked, and do not count towards this.
const MOST_UNPACKED_BYTES: u64 = 50_000_000;
const DAMAGED: &str = "the zip file is cut off or damaged; download it again";

/// The name decides, because documents such as `.docx` have a zip file's content, too.
pub fn is_archive(path: &str) -> bool {
    path.to_ascii_lowercase().ends_with(".zip")
}

pub fn too_large() -> String {
    format!(
        "a zip file may have at most {}; unpack it, and open its folder",
        words::bytes(MOST_BYTES)
    )
}

/// One result for each file in the archive, as if it were unpacked where it is. If the archive is
/// refused, the only result is the reason.
pub fn read(path: &str, bytes: &[u8]) -> Vec<Received> {
    let folder = path.trim_end_matches(|letter| letter != '/');
    files(folder, bytes).unwrap_or_else(|why| vec![Received::new(path, Err(&why))])
}

fn files(folder: &str, bytes: &[u8]) -> Result<Vec<Received>, String> {
    if bytes.len() as u64 > MOST_BYTES {
        return Err(too_large());
    }
    let archive = ZipArchive::from_slice(bytes).map_err(|_| DAMAGED)?;
    let receive = |entry: &ZipFileHeaderRecord| {
        let path = [folder, &String::from_utf8_lossy(entry.file_path().as_bytes())].concat();
        if is_archive(&path) {
            return Received::new(
                &path,
                Err("this is a zip file within the zip file; take it out, and add it"),
            );
        }
        Received::new(&path, unpack(&archive, entry).as_deref().map_err(|why| *why))
    };
    Ok(checked_entries(&archive)?.iter().map(receive).collect())
}

/// Checks the limits before anything is unpacked.
fn checked_entries<'a>(
    archive: &'a ZipSliceArchive<&[u8]>,
) -> Result<Vec<ZipFileHeaderRecord<'a>>, String> {
    let mut files = Vec::new();
    let mut entries_read = 0;
    for entry in archive.entries() {
        let entry = entry.map_err(|_| DAMAGED)?;
        entries_read += 1;
        if !entry.is_dir() || entry.uncompressed_size_hint() > 0 {
            files.push(entry);
        }
        if files.len() > MOST_FILES {
            return Err(too_many_files());
        }
    }
    if entries_read != archive.entries_hint() {
        return Err(DAMAGED.into());
    }
    if files.is_empty() {
        return Err("the zip file is empty".into());
    }
    if files.iter().filter_map(size_to_unpack).sum::<u64>() > MOST_UNPACKED_BYTES {
        let limit = words::bytes(MOST_UNPACKED_BYTES);
        return Err(format!(
            "the zip file unpacks to more than {limit}; take the hand-ins out, and open those"
        ));
    }
    Ok(files)
}

/// `None` if the entry is too large to be a hand-in. The packed size counts as well, because many
/// entries may point at the same long data.
fn size_to_unpack(entry: &ZipFileHeaderRecord) -> Option<u64> {
    let size = entry.uncompressed_size_hint().max(entry.compressed_size_hint());
    (size <= received::MOST_BYTES).then_some(size)
}

/// Stops at the size that the entry declares, so a false size cannot get around the limits.
fn unpack(
    archive: &ZipSliceArchive<&[u8]>,
    entry: &ZipFileHeaderRecord,
) -> Result<Vec<u8>, &'static str> {
    let size = size_to_unpack(entry).ok_or(TOO_LARGE)?;
    if entry.flags().is_encrypted() {
        return Err("this needs a password; unpack the zip file, and open its folder");
    }
    let packed = archive.get_entry(entry.wayfinder()).map_err(|_| DAMAGED)?.data();
    let bytes = match entry.compression_method() {
        CompressionMethod::STORE => packed.to_vec(),
        CompressionMethod::DEFLATE => {
            decompress_to_vec_with_limit(packed, size as usize).map_err(|_| DAMAGED)?
        }
        _ => {
            return Err(
                "this is not compressed with Deflate; unpack the zip file, and open its folder",
            );
        }
    };
    if rawzip::crc32(&bytes) == entry.crc32() { Ok(bytes) } else { Err(DAMAGED) }
}
