//! The reader's own data: two versions of a file, one after the other or in one paste.

use crate::run::large::compare;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Text};
use explainer::words::{count, listed, shortened};
use std::any::Any;
use std::rc::Rc;

const MOST_BYTES: usize = 8_000_000;
const MAX_NAME_LENGTH: usize = 40;
const MIN_CHUNK_BYTES: usize = 256;

/// The old version and then the new one, as far as they have been read.
#[derive(Clone, Default)]
pub struct Versions(Vec<Rc<[u8]>>);

impl Versions {
    /// The old and the new version. If there is only one so far, the old one is empty.
    pub fn pair(&self) -> Option<[Rc<[u8]>; 2]> {
        let (new, earlier) = self.0.split_last()?;
        Some([earlier.last().cloned().unwrap_or_default(), new.clone()])
    }

    pub fn is_waiting(&self) -> bool {
        self.0.len() == 1
    }
}

impl OwnData for Versions {
    const IMPORTS: &'static [Import] = &[Import {
        key: "file-versions",
        kind: "file-versions",
        title: "Two versions of a file",
        hint: "Two steps: choose the old file, and show it. Then come back here, and choose the \
               new file. Any kind of file works, up to 8 MB. The example has both versions in one \
               text, as “tail -n +1 old new” prints them.",
        example: include_str!("example.txt"),
        fit: |text| {
            let first_line = text.trim_start().lines().next().unwrap_or_default();
            Fit::Likely.only_if(name_in(first_line.as_bytes()).is_some())
        },
        fields: "",
        input_mode: InputMode::File,
        most_bytes: MOST_BYTES,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(more) = made.downcast::<Versions>() {
            // Only a single file can complete a pair. Anything else begins the next one.
            if !(self.is_waiting() && more.is_waiting()) {
                self.0.clear();
            }
            self.0.extend(more.0);
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        (Vec::new(), self.pair().map(|_| "your file".into()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        setting.is(Setting::Change) && !self.0.is_empty()
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.is(Setting::Change) {
            self.0.clear();
        }
    }
}

/// The name in a heading such as `==> old.txt <==`.
fn name_in(line: &[u8]) -> Option<&[u8]> {
    line.trim_ascii().strip_prefix(b"==> ")?.strip_suffix(b" <==")
}

fn lines(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    text.split_inclusive(|byte| *byte == b'\n')
}

struct File {
    name: String,
    bytes: Vec<u8>,
}

/// The files that `tail` has printed. `None` unless the text begins with a heading, and has exactly
/// one more.
fn both_files(text: &[u8]) -> Option<[File; 2]> {
    let mut files: Vec<File> = Vec::new();
    for line in lines(text) {
        let Some(name) = name_in(line) else {
            files.last_mut()?.bytes.extend_from_slice(line);
            continue;
        };
        // The line break before a heading is tail's own.
        if let Some(file) = files.last_mut() {
            file.bytes.pop()?;
            file.bytes.pop_if(|byte| *byte == b'\r' && line.ends_with(b"\r\n"));
        }
        files.push(File {
            name: shortened(&String::from_utf8_lossy(name), MAX_NAME_LENGTH),
            bytes: Vec::new(),
        });
    }
    files.try_into().ok()
}

/// Whether the text has the start of a change in one of diff's formats: Git's, unified, context or
/// normal.
fn has_diff(text: &[u8]) -> bool {
    // A command of the normal format, such as `3,5c3`.
    let is_command = |line: &[u8]| {
        let mut letters =
            line.trim_ascii().iter().filter(|byte| !byte.is_ascii_digit() && **byte != b',');
        line.first().is_some_and(u8::is_ascii_digit)
            && matches!((letters.next(), letters.next()), (Some(b'a' | b'c' | b'd'), None))
    };
    lines(text).zip(lines(text).skip(1)).any(|(line, next)| {
        line.starts_with(b"diff --git ")
            || line.starts_with(b"@@ -")
            || (line.starts_with(b"*** ") && next.starts_with(b"--- "))
            || ((next.starts_with(b"< ") || next.starts_with(b"> ")) && is_command(line))
    })
}

fn read(text: &Text) -> Result<Reading, String> {
    let (imported, versions): (Imported, Vec<Rc<[u8]>>) = match both_files(&text.file) {
        Some([old, new]) => (about_both(&old, &new), vec![old.bytes.into(), new.bytes.into()]),
        None => (about_one(&text.file), vec![text.file[..].into()]),
    };
    if versions.iter().all(|version| version.is_empty()) {
        return Err("This is empty, so there is nothing to compare. Choose a file with at least \
                    one byte."
            .into());
    }

    let chunk = chunk_size(versions.last().map_or(0, |new| new.len()));
    let set = vec![
        (Setting::Stage.key(), "large".into()),
        (Setting::LargeChunk.key(), chunk.to_string()),
    ];
    Ok(Reading::Done(imported.playing(Versions(versions), set)))
}

/// Near the square root of the file's size, so that neither one chunk nor all hashes are large.
fn chunk_size(file_bytes: usize) -> usize {
    file_bytes.isqrt().next_power_of_two().max(MIN_CHUNK_BYTES)
}

fn about_one(file: &[u8]) -> Imported {
    let mut findings = vec![Finding::note("A comparison needs two versions.").remedy(
        "If this is the old one, play it, and then choose the new one under “Your data”. If it is \
         the new one, play it to compare the two.",
    )];
    if has_diff(file) {
        let advice = "Choose the two whole files instead, unless the diff itself is what you sync.";
        findings.push(
            Finding::risk("This looks like a diff, which lacks the unchanged bytes.")
                .remedy(advice),
        );
    } else if lines(file).any(|line| name_in(line).is_some()) {
        let reason = "That needs exactly two such headings, with nothing before the first.";
        findings.push(Finding::risk("This is not split at “==> name <==”.").because(reason));
    }
    Imported::new("Your file", format!("One file of {}", count(file.len(), "byte")), findings)
}

fn about_both(old: &File, new: &File) -> Imported {
    let chunk = chunk_size(new.bytes.len());
    let outcomes = compare(chunk, &old.bytes, &new.bytes);
    // The first outcome is for sending the whole file.
    let costs: Vec<String> = outcomes
        .iter()
        .skip(1)
        .map(|method| {
            format!("{} with {}", count(method.delta.uploaded_bytes(), "byte"), method.name)
        })
        .collect();
    let [from, to] =
        [old, new].map(|file| format!("“{}” ({})", file.name, count(file.bytes.len(), "byte")));

    let upload = Finding::note(format!("The upload is {}.", listed(&costs)))
        .because(format!("That is without hashes, at a chunk size of {}.", count(chunk, "byte")));
    let mut findings = vec![upload];
    if new.bytes.len() <= chunk {
        findings.push(Finding::note("The new version fits into one chunk, so try a larger file."));
    }
    Imported::new("Your two versions", format!("From {from} to {to}"), findings)
}
