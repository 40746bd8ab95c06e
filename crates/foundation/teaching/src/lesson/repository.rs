//! Reads the repository's text files, such as lessons and the source code that they quote. A path
//! starts at the repository's root, and has `/` on every system.
//!
//! A native program reads the clone in which it was compiled. In a browser, only the development
//! build has these files, which it gets as one download.

use std::io;

pub fn read(path: &str) -> io::Result<String> {
    source::read(path).map_err(|error| in_file(path, error))
}

/// The names of the files in a folder, in no particular order.
pub fn list(folder: &str) -> io::Result<Vec<String>> {
    source::list(folder).map_err(|error| in_file(folder, error))
}

pub use source::exists;
#[cfg(target_arch = "wasm32")]
pub use source::install;

fn in_file(path: &str, error: io::Error) -> io::Error {
    match error.kind() {
        io::ErrorKind::InvalidData => {
            io::Error::other(format!("{path}: this is not UTF-8; save it as that"))
        }
        _ => io::Error::other(format!("{path}: {error}")),
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod source {
    use explainer::repository_root;
    use std::{fs, io};

    pub fn read(path: &str) -> io::Result<String> {
        fs::read_to_string(repository_root().join(path))
    }

    pub fn list(folder: &str) -> io::Result<Vec<String>> {
        let files = fs::read_dir(repository_root().join(folder))?;
        files.map(|file| Ok(file?.file_name().to_string_lossy().into_owned())).collect()
    }

    /// Whether there is such a file or folder.
    pub fn exists(path: &str) -> bool {
        repository_root().join(path).exists()
    }
}

#[cfg(target_arch = "wasm32")]
mod source {
    use std::collections::BTreeMap;
    use std::io;
    use std::sync::OnceLock;

    /// Each file's text by its path.
    static FILES: OnceLock<BTreeMap<&str, &str>> = OnceLock::new();

    /// Makes these paths and texts the repository.
    pub fn install(files: impl Iterator<Item = (&'static str, &'static str)>) {
        FILES.get_or_init(|| files.collect());
    }

    fn text_of(path: &str) -> Option<&'static str> {
        FILES.get()?.get(path).copied()
    }

    /// The paths of all files below a folder, relative to it.
    fn below(folder: &str) -> Vec<&'static str> {
        let Some(files) = FILES.get() else { return Vec::new() };
        let prefix = format!("{folder}/");
        let paths = files.keys().copied().skip_while(|path| *path < prefix.as_str());
        paths.map_while(|path| path.strip_prefix(&prefix)).collect()
    }

    pub fn read(path: &str) -> io::Result<String> {
        text_of(path).map(String::from).ok_or(io::ErrorKind::NotFound.into())
    }

    pub fn list(folder: &str) -> io::Result<Vec<String>> {
        let names = below(folder).into_iter().filter(|path| !path.contains('/'));
        Ok(names.map(String::from).collect())
    }

    /// Whether there is such a file or folder.
    pub fn exists(path: &str) -> bool {
        text_of(path).is_some() || !below(path).is_empty()
    }
}
