//! The state of a run. Each action changes it step by step, and records the steps in a `Story`,
//! which the page plays. One store has the state of all eight pictures, of which a run uses one.

mod client;
mod odds;
mod racks;

pub use client::{Answer, SignedLink};
pub use odds::{FIRE_CHANCE, NUMBERS, Sum, format_two_digits, one_in};
pub use racks::Flow;

use crate::model::{folder::Folder, object::Object, photo, upload::Upload};
use crate::settings::{Settings, Stage};
use derive_where::derive_where;
use explainer::Tone;
use std::rc::Rc;
use steps::{Step, Story, Structure, Touch};

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Store {
    pub settings: Settings,
    /// The sentence under the picture.
    #[derive_where(skip)]
    pub note: String,
    /// The original, for drawing and for checks. No download or rebuild uses it.
    pub photo: Rc<[u8]>,
    /// The shards as they were written, for drawing.
    pub written: Rc<[Vec<u8>]>,
    pub object: Object,
    pub flow: Flow,
    pub is_deleted: bool,
    pub rebuild_read_mb: u32,
    pub sum: Sum,
    pub race_hour: u32,
    pub counts_fire: bool,
    pub upload: Upload,
    pub is_disconnected: bool,
    pub link: SignedLink,
    pub folder: Folder,
    pub billed_gb: u32,
}

impl Structure for Store {
    type Settings = Settings;
    type Operation = crate::settings::Action;
    type Detail = ();
    type Data = ();

    fn new(settings: &Settings, _seed: u64, _data: &()) -> Store {
        let photo = photo::bytes();
        let mut store = Store {
            settings: settings.clone(),
            note: String::new(),
            written: settings.code().encode(&photo).into(),
            object: Object::new(settings.code(), &photo, settings.verifies_checksums),
            photo: photo.into(),
            flow: Flow::Idle,
            is_deleted: false,
            rebuild_read_mb: 0,
            sum: Sum::default(),
            race_hour: 0,
            counts_fire: false,
            upload: Upload::new(settings.upload_parts),
            is_disconnected: false,
            link: SignedLink::new(settings.valid_minutes),
            folder: settings.folder(),
            billed_gb: 0,
        };
        store.flow = store.download();
        store.note = match settings.stage {
            Stage::Racks => store.space_note(),
            Stage::Sum => "The parity is the sum of the four numbers.".into(),
            Stage::Race => store.race_note(),
            Stage::Nines => store.odds_note(),
            Stage::Upload => "The photo is still on your computer.".into(),
            Stage::Link => "Your server has signed a URL for one photo.".into(),
            Stage::Folder => "We want to rename trip/ to alps/.".into(),
            Stage::Prices => store.bill_note(),
        };
        store
    }

    fn introduction(&self) -> (String, String) {
        ("An object store".into(), self.note.clone())
    }

    /// A step computes at most one photo or shard, and shares the others.
    fn bytes(&self, _earlier: &Store) -> usize {
        size_of::<Store>() + self.photo.len()
    }
}

impl Store {
    /// Records a step, whose sentence is both its caption and the note in the picture.
    fn say(&mut self, story: &mut Story<Store>, tone: Tone, head: &str, note: String) {
        self.note = note;
        story.record(self, Step::new(Touch::Moved, ()).saying(head, &self.note).in_tone(tone));
    }

    /// Records a short step without a caption.
    fn tick(&self, story: &mut Story<Store>) {
        story.record(self, Step::new(Touch::Moved, ()).lasting(100 * sim::MS));
    }
}
