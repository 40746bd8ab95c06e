//! The settings and the actions.

use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

pub const MAX_THRESHOLD: i64 = 40;

explainer::choice! {
    pub enum Stage {
        Text = ("text", "A text, byte by byte"),
        Devices = ("devices", "Two devices and a server"),
        Large = ("large", "Four methods on a large file"),
        Sizes = ("sizes", "The sizes of chunks"),
        Accounts = ("accounts", "Two accounts"),
    }
}

explainer::choice! {
    pub enum Method {
        Whole = ("whole", "Whole file"),
        Fixed = ("fixed", "Fixed-size chunks"),
        Content = ("content", "Content-defined chunks"),
        Rsync = ("rsync", "rsync"),
    }
}

explainer::choice! {
    pub enum Change {
        Insert = ("insert", "One line inserted"),
        Append = ("append", "One line appended"),
        Scatter = ("scatter", "50 bytes replaced"),
        Encrypt = ("encrypt", "One line, then encrypted"),
    }
}

explainer::choice! {
    pub enum First {
        Chunks = ("chunks", "The chunks"),
        Version = ("version", "The version"),
    }
}

explainer::choice! {
    pub enum Conflict {
        Copy = ("copy", "Keep both"),
        Overwrite = ("overwrite", "Last write wins"),
    }
}

explainer::choice! {
    pub enum Scope {
        All = ("all", "All accounts"),
        Account = ("account", "Each account"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which side of file sync the picture shows.
        #[setting("show", "Show")]
        stage: Stage = Stage::Text,
        /// How the laptop finds the parts that the server has already.
        #[setting("method", "Method")]
        method: Method = Method::Content,
        /// The text is cut wherever the window's hash, from 0 to 99, is below this number.
        #[setting("line", "Threshold", Kind::linear(1, MAX_THRESHOLD))]
        cut_line: u32 = 10,
        /// The size of each fixed chunk of the text.
        #[setting("size", "Chunk size", Kind::linear(4, 20).with_unit("bytes"))]
        text_chunk: usize = 8,
        /// How the new version of the large file differs from the old one.
        #[setting("change", "Change")]
        change: Change = Change::Insert,
        /// The size of the large file's fixed chunks, and the size at which FastCDC aims.
        #[setting(
            "chunk",
            "Chunk size of the large file",
            Kind::log(256, 16_384).with_unit("bytes")
        )]
        large_chunk: usize = 2_000,
        /// What the server does with an edit that is not based on the newest version.
        #[setting("conflict", "Conflict resolution")]
        conflict: Conflict = Conflict::Copy,
        /// Whether a version is recorded only when its chunks have arrived, or before.
        #[setting("first", "The server stores first")]
        first: First = First::Chunks,
        /// Whether a chunk of one account saves another account its upload.
        #[setting("scope", "One chunk store for")]
        scope: Scope = Scope::All,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Method.to(Method::Fixed),
            Setting::Conflict.to(Conflict::Overwrite),
            Setting::Scope.to(Scope::Account),
            Setting::LargeChunk.to(500),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Method => self.stage == Stage::Text,
            Setting::CutLine => self.stage == Stage::Text && self.method == Method::Content,
            Setting::TextChunk => {
                self.stage == Stage::Text && matches!(self.method, Method::Fixed | Method::Rsync)
            }
            Setting::Change => self.stage == Stage::Large,
            Setting::LargeChunk => matches!(self.stage, Stage::Large | Stage::Sizes),
            Setting::Conflict | Setting::First => self.stage == Stage::Devices,
            Setting::Scope => self.stage == Stage::Accounts,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => matches!(self.stage, Stage::Large | Stage::Sizes),
            "letters" => self.stage == Stage::Text,
            "store" => self.stage == Stage::Devices,
            _ => true,
        }
    }
}

/// A position is the number of characters before it. Device 1 is the laptop, and 2 the phone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A keystroke in the new version: field 1, the position, how many characters are deleted, and
    /// the inserted text.
    Edit(u32, u32, u32, String),
    /// Begins with the old version, and inserts a text at a position.
    Insert(String, u32),
    /// Begins with the old version, and types over it at a position.
    Replace(String, u32),
    /// Makes the new version equal to the old one.
    Reset,
    /// Plays the comparison of the two versions.
    Sync,
    /// A device changes a word, counted from 1.
    Change(u32, u32),
    /// The laptop changes all words, and loses its connection after uploading this many chunks.
    Interrupt(u32),
    /// The laptop goes back to a version.
    Restore(u32),
    Offline(u32),
    Online(u32),
    /// A second account saves the same file.
    Duplicate,
    /// A second account asks for chunks that it has guessed.
    Guess,
}

impl explainer::LinkAction for Action {}
