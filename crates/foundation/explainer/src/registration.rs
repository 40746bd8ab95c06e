//! What the page, the build and the laws know of a topic.

use crate::faults::Planner;
use crate::listing::Listing;
use crate::{Guess, Import, Lesson, Meta, Player, SettingSpec};
use link::{Complaint, Link};

/// The result of opening a link: the simulation, and a complaint for each rejected URL parameter.
pub type Opened = (Box<dyn Player>, Vec<Complaint>);

/// A link whose run is being computed. A page does that in steps, so that it stays alive and can
/// show the progress.
pub trait Opening {
    /// Computes a little of the run. Returns `false` when it is complete.
    fn step(&mut self) -> bool;
    /// From 0 to 1.
    fn progress(&self) -> f64;
    /// Computes what is left.
    fn finish(self: Box<Self>) -> Opened;
}

/// What a figure needs of an explainer.
#[derive(Clone, Copy)]
pub struct Entry {
    pub meta: &'static Meta,
    pub schema: &'static [SettingSpec],
    pub open: fn(&Link) -> Opened,
    /// Like `open`, in steps.
    pub begin: fn(&Link) -> Box<dyn Opening>,
    pub lessons: fn() -> &'static [Lesson],
}

/// Everything about a topic, for native programs and tests. The page loads these things one by one.
pub struct Registration {
    pub entry: &'static Entry,
    pub listing: Listing,
    pub imports: &'static [Import],
    pub guess: Option<&'static Guess>,
    pub faults: Option<Planner>,
}

/// Makes a world that implements `Explainer` the topic of its crate. It defines `Registered`,
/// `ENTRY` and `REGISTRATION`.
#[macro_export]
macro_rules! register {
    ($explainer:ty, $listing:expr) => {
        $crate::register!($explainer, $listing, faults: None);
    };
    ($explainer:ty, $listing:expr, faults: $faults:expr) => {
        pub type Registered = $explainer;
        pub static ENTRY: $crate::Entry = $crate::session::entry::<Registered>();
        pub static REGISTRATION: $crate::Registration = $crate::Registration {
            entry: &ENTRY,
            listing: $listing,
            imports: <<Registered as $crate::Simulation>::Data as $crate::OwnData>::IMPORTS,
            guess: <Registered as $crate::Explainer>::GUESS,
            faults: $faults,
        };
    };
}

/// The clone from which this program was compiled.
#[cfg(not(target_arch = "wasm32"))]
pub fn clone_folder() -> std::path::PathBuf {
    let this_crate = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    // Three folders up from `crates/foundation/explainer`.
    this_crate.ancestors().nth(3).unwrap_or(this_crate).to_path_buf()
}

#[cfg(not(target_arch = "wasm32"))]
pub fn topic_folder(slug: &str) -> std::path::PathBuf {
    clone_folder().join("topics").join(slug)
}
