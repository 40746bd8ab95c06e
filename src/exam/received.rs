//! The files that a teacher opens for marking, and the text in which the browser keeps them.

use super::hand_in::{HEAD, HandIn};
use parsers::encoding::document_text;

pub const MOST_FILES: usize = 2_000;
/// Enough for homework that consists of own exercises of the largest size.
pub const MOST_BYTES: u64 = 1_000_000;
pub const TOO_LARGE: &str = "this is too large for a file that the homework page has saved";
const NO_TEXT: &str =
    "this is not the text file that the homework page saves; ask the student for that one";
const MOST_PATH_LETTERS: usize = 400;
/// Separates the stored fields. No path and no hand-in contains it.
const SEPARATOR: &str = "\t";

#[derive(Clone, Debug, PartialEq)]
pub struct Received {
    /// With its folders.
    pub file: String,
    pub content: Result<HandIn, String>,
}

impl Received {
    /// `bytes` is the file's content, or the reason why that could not be read.
    pub fn new(path: &str, bytes: Result<&[u8], &str>) -> Received {
        let text = bytes.and_then(|bytes| match bytes.len() as u64 {
            0..=MOST_BYTES => document_text(bytes).map_err(|_| NO_TEXT),
            _ => Err(TOO_LARGE),
        });
        let content =
            text.map_err(String::from).and_then(|text| HandIn::read(&text).map_err(|(_, why)| why));
        let path: String = path.chars().take(MOST_PATH_LETTERS).collect();
        Received { file: path.replace(char::is_control, " ").replace('\\', "/"), content }
    }

    pub fn is_for(&self, code: &str) -> bool {
        self.content.as_ref().is_ok_and(|hand_in| hand_in.code() == code)
    }

    /// Whether macOS or Windows has put this file into a folder or an archive.
    pub fn is_system_file(&self) -> bool {
        let name = self.file.rsplit('/').next().unwrap_or_default();
        self.content.is_err()
            && (name.starts_with("._") || [".DS_Store", "Thumbs.db", "desktop.ini"].contains(&name))
    }
}

/// The hand-ins in these files, if all that can be read have the same name, and there is one.
pub fn of_one_student(files: &[Received]) -> Option<Vec<HandIn>> {
    let hand_ins: Vec<_> = files.iter().filter_map(|file| file.content.clone().ok()).collect();
    let name = hand_ins.first()?.name.key();
    hand_ins.iter().all(|hand_in| hand_in.name.key() == name).then_some(hand_ins)
}

pub fn too_many_files() -> String {
    format!("a table holds at most {MOST_FILES} files; mark the class in parts")
}

/// The text to store: each file's path, and then its hand-in or the reason why it has none.
pub fn write(files: &[Received]) -> String {
    let mut fields = Vec::new();
    for Received { file, content } in files {
        fields.push(file.clone());
        fields.push(content.as_ref().map_or_else(String::clone, HandIn::write));
    }
    fields.join(SEPARATOR)
}

pub fn read(stored: &str) -> Vec<Received> {
    let restore = |[path, text]: &[&str; 2]| {
        Received::new(path, if text.starts_with(HEAD) { Ok(text.as_bytes()) } else { Err(text) })
    };
    let fields: Vec<_> = stored.split(SEPARATOR).collect();
    let (pairs, _) = fields.as_chunks();
    pairs.iter().map(restore).collect()
}
