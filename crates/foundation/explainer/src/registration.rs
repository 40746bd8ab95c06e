//! How a topic's crate exports its simulation. `register!` defines statics with function pointers,
//! through which the page, the build tools and the shared tests use any topic without knowing its
//! types.

use crate::faults::Planner;
use crate::listing::Listing;
use crate::{Guess, Import, Meta, PlainPlayer, Player, SettingSpec};
use link::{Complaint, Link};

/// The result of opening a link: the simulation, and a complaint for each rejected URL parameter.
pub type Opened = (Box<dyn Player>, Vec<Complaint>);
/// The same without the topic's [extras](crate::player).
pub type PlainOpened = (Box<dyn PlainPlayer>, Vec<Complaint>);

/// A link whose run is being computed. The page does that in small steps, so that it stays
/// responsive and can show the progress.
pub trait PlainOpening {
    /// Computes a little of the run. Returns `false` when it is complete.
    fn step(&mut self) -> bool;
    /// From 0 to 1.
    fn progress(&self) -> f64;
    /// Computes what is left.
    fn finish_plain(self: Box<Self>) -> PlainOpened;
}

/// The same for a run with its topic's extras.
pub trait Opening: PlainOpening {
    /// Computes what is left.
    fn finish(self: Box<Self>) -> Opened;
}

/// The least that is needed to open and show a topic, which is all that a plain embedded figure
/// downloads.
pub struct PlainEntry {
    /// Its long texts are empty: `claim`, `sources`, `simplified` and `agreement`.
    pub meta: &'static Meta,
    /// The topic's settings.
    pub schema: &'static [SettingSpec],
    /// Begins to compute the run that a link describes.
    pub begin: fn(&Link) -> Box<dyn PlainOpening>,
}

/// A topic with its [extras](crate::player).
#[derive(Clone, Copy)]
pub struct Entry {
    pub meta: &'static Meta,
    /// The topic's settings.
    pub schema: &'static [SettingSpec],
    /// Computes the run that a link describes.
    pub open: fn(&Link) -> Opened,
    /// Like `open`, in steps.
    pub begin: fn(&Link) -> Box<dyn Opening>,
    /// See `Calculator::guess`.
    pub guess: fn() -> Option<&'static Guess>,
}

/// Everything about a topic, for native programs and tests. The page loads these things one by one.
pub struct Registration {
    pub entry: &'static Entry,
    pub listing: Listing,
    pub imports: &'static [Import],
    /// Set if the topic supports the search for failures.
    pub faults: Option<Planner>,
}

/// Makes a world that implements `Explainer` the topic of its crate. It defines `Registered`,
/// `PLAIN_ENTRY`, `ENTRY` and `REGISTRATION`.
#[macro_export]
macro_rules! register {
    ($explainer:ty, $listing:expr) => {
        $crate::register!($explainer, $listing, faults: None);
    };
    ($explainer:ty, $listing:expr, faults: $faults:expr) => {
        pub type Registered = $explainer;
        pub static PLAIN_ENTRY: $crate::PlainEntry = $crate::session::plain_entry::<Registered>();
        pub static ENTRY: $crate::Entry = $crate::session::entry::<Registered>();
        pub static REGISTRATION: $crate::Registration = $crate::Registration {
            entry: &ENTRY,
            listing: $listing,
            imports: <<Registered as $crate::Simulation>::Data as $crate::OwnData>::IMPORTS,
            faults: $faults,
        };
    };
}

/// The root of the repository in which this program was compiled.
#[cfg(not(target_arch = "wasm32"))]
pub fn repository_root() -> std::path::PathBuf {
    let this_crate = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    // Three folders up from `crates/foundation/explainer`.
    this_crate.ancestors().nth(3).unwrap_or(this_crate).to_path_buf()
}

#[cfg(not(target_arch = "wasm32"))]
pub fn topic_folder(slug: &str) -> std::path::PathBuf {
    repository_root().join("topics").join(slug)
}
