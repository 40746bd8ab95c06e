//! Writes zip archives.

use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::{self, Write};

const NO_COMPRESSION: u8 = 0;
const FASTEST_COMPRESSION: u8 = 1;

/// A path in an archive, and its content.
pub type File = (String, Vec<u8>);

pub fn write(files: &[File]) -> Result<Vec<u8>, String> {
    archive(files).map_err(|error| format!("the archive could not be written: {error}"))
}

fn archive(files: &[File]) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (path, bytes) in files {
        let is_compressed = path.ends_with(".gif") || path.ends_with(".png");
        let level = if is_compressed { NO_COMPRESSION } else { FASTEST_COMPRESSION };
        let (mut entry, config) = archive
            .new_file(path.as_str())
            .compression_method(CompressionMethod::DEFLATE)
            .start()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, level))?;
        let mut checksum = config.wrap(io::sink());
        checksum.write_all(bytes)?;
        entry.finish(checksum.finish()?.1)?;
    }
    archive.finish()
}

/// The text of each file in an archive.
#[cfg(test)]
pub fn read_texts(bytes: &[u8]) -> std::collections::BTreeMap<String, String> {
    let archive = rawzip::ZipArchive::from_slice(bytes).unwrap();
    let mut entries = archive.entries();
    let mut files = std::collections::BTreeMap::new();
    while let Some(entry) = entries.next_entry().unwrap() {
        let packed = archive.get_entry(entry.wayfinder()).unwrap();
        let bytes = miniz_oxide::inflate::decompress_to_vec(packed.data()).unwrap();
        let text = std::io::read_to_string(packed.verifying_reader(&bytes[..])).unwrap();
        files.insert(entry.file_path().try_normalize().unwrap().as_ref().to_string(), text);
    }
    files
}
