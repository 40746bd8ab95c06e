//! Compresses its standard input to its standard output, for `xtask/src/packer.rs`.
//!
//! It is a program of its own, because `cargo xtask serve` needs no compressor, and because the
//! compressors are generic: inside the unoptimised `xtask`, they would be unoptimised, too.

use std::io::{self, Cursor, Read, Write};

use flate2::{Compression, write::GzEncoder};
use lzma_rust2::{LzmaOptions, LzmaWriter};
use zip::{ZipWriter, write::SimpleFileOptions};

/// A file's path in an archive, and its content.
type File<'a> = (&'a str, &'a [u8]);

fn main() -> io::Result<()> {
    let mut input = Vec::new();
    io::stdin().read_to_end(&mut input)?;
    let output = match std::env::args().nth(1).as_deref() {
        Some("brotli") => brotli(&input)?,
        Some("gzip-sizes") => gzip_sizes(&files(&input)?)?,
        Some("lzma") => lzma(&input)?,
        Some("tgz") => tgz(&files(&input)?)?,
        Some("zip") => zip(&files(&input)?)?,
        _ => return Err(io::Error::other("usage: packer brotli|gzip-sizes|lzma|tgz|zip")),
    };
    io::stdout().write_all(&output)
}

fn brotli(mut bytes: &[u8]) -> io::Result<Vec<u8>> {
    let options = brotli::enc::BrotliEncoderParams { quality: 11, lgwin: 22, ..Default::default() };
    let mut output = Vec::new();
    brotli::BrotliCompress(&mut bytes, &mut output, &options)?;
    Ok(output)
}

/// A line for each file, with its size at the level that hosts use.
fn gzip_sizes(files: &[File]) -> io::Result<Vec<u8>> {
    let mut lines = Vec::new();
    for (_, bytes) in files {
        let mut writer = GzEncoder::new(Vec::new(), Compression::default());
        writer.write_all(bytes)?;
        writeln!(lines, "{}", writer.finish()?.len())?;
    }
    Ok(lines)
}

/// Without a header: `xtask/src/single/lzma.js` knows the options.
fn lzma(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut options = LzmaOptions::with_preset(9);
    options.lc = 3;
    options.lp = 0;
    options.pb = 0;
    options.nice_len = 273;
    let mut writer = LzmaWriter::new_no_header(Vec::new(), &options, false)?;
    writer.write_all(bytes)?;
    writer.finish()
}

/// Reads the files of an archive. Each is a line with its length and path, followed by its content.
fn files(mut input: &[u8]) -> io::Result<Vec<File<'_>>> {
    let mut files = Vec::new();
    while !input.is_empty() {
        let (file, rest) =
            first_file(input).ok_or_else(|| io::Error::other("the list of files is damaged"))?;
        files.push(file);
        input = rest;
    }
    Ok(files)
}

fn first_file(input: &[u8]) -> Option<(File<'_>, &[u8])> {
    let line_end = input.iter().position(|byte| *byte == b'\n')?;
    let (length, path) = str::from_utf8(&input[..line_end]).ok()?.split_once(' ')?;
    let (content, rest) = input[line_end + 1..].split_at_checked(length.parse().ok()?)?;
    Some(((path, content), rest))
}

fn tgz(files: &[File]) -> io::Result<Vec<u8>> {
    let mut archive = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for (path, bytes) in files {
        let mut header = tar::Header::new_ustar();
        header.set_size(bytes.len() as u64);
        header.set_mode(if bytes.starts_with(b"#!") { 0o755 } else { 0o644 });
        archive.append_data(&mut header, path, *bytes)?;
    }
    archive.into_inner()?.finish()
}

fn zip(files: &[File]) -> io::Result<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        archive.start_file(*path, SimpleFileOptions::default())?;
        archive.write_all(bytes)?;
    }
    Ok(archive.finish()?.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_end_where_their_lengths_say() {
        let read = files(b"3 a b.txt\nx\ny0 empty\n").unwrap();
        assert_eq!(read, [("a b.txt", &b"x\ny"[..]), ("empty", b"")]);
        assert!(files(b"9 short\nx").is_err());
    }
}
