//! Compresses with the program `xtask/packer`, which is compiled when it is first needed.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::site::Files;
use crate::{commands, toolchain};

type File<'a> = (&'a String, &'a Vec<u8>);

/// The path of the compiled program.
pub struct Packer(PathBuf);

impl Packer {
    pub fn compile() -> Result<Packer> {
        commands::cargo(&["build", "--quiet", "--profile", "xtask", "--package", "packer"])?;
        Ok(Packer(toolchain::metadata().target_directory.join("xtask/packer").into()))
    }

    /// At quality 11, as a host sends a file.
    pub fn brotli(&self, bytes: &[u8]) -> Result<Vec<u8>> {
        self.run("brotli", bytes)
    }

    /// The size of each file after gzip.
    pub fn gzip_sizes<'a>(
        &self,
        files: impl IntoIterator<Item = File<'a>>,
    ) -> Result<BTreeMap<String, usize>> {
        let files: Vec<_> = files.into_iter().collect();
        let sizes = String::from_utf8(self.run("gzip-sizes", &listed("", files.clone()))?)?;
        files
            .into_iter()
            .zip(sizes.lines())
            .map(|((name, _), size)| Ok((name.clone(), size.parse()?)))
            .collect()
    }

    pub fn lzma(&self, bytes: &[u8]) -> Result<Vec<u8>> {
        self.run("lzma", bytes)
    }

    /// An archive that has the files in `folder`.
    pub fn tgz(&self, folder: &str, files: &Files) -> Result<Vec<u8>> {
        self.run("tgz", &listed(folder, files))
    }

    pub fn zip(&self, folder: &str, files: &Files) -> Result<Vec<u8>> {
        self.run("zip", &listed(folder, files))
    }

    fn run(&self, format: &str, input: &[u8]) -> Result<Vec<u8>> {
        let mut command = Command::new(&self.0);
        command.arg(format).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().with_context(|| format!("could not run `{command:?}`"))?;
        // The program reads all of its input before it writes, so neither pipe can block the other.
        child.stdin.take().context("the packer has no input")?.write_all(input)?;
        let output = child.wait_with_output()?;
        ensure!(output.status.success(), "`{command:?}` failed ({})", output.status);
        Ok(output.stdout)
    }
}

/// The packer's input: for each file, a line with its length and path, and then its content.
fn listed<'a>(folder: &str, files: impl IntoIterator<Item = File<'a>>) -> Vec<u8> {
    let mut list = Vec::new();
    for (path, bytes) in files {
        list.extend_from_slice(format!("{} {folder}/{path}\n", bytes.len()).as_bytes());
        list.extend_from_slice(bytes);
    }
    list
}
