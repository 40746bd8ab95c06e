//! The trait objects through which the page uses a session of any explainer, so that the page is
//! compiled once rather than for each explainer.
//!
//! A browser downloads all methods of a trait object, whether it calls them or not. So there are
//! two. A [`PlainPlayer`] plays and draws, which is enough for a plain embedded figure. A
//! [`Player`] also has the topic's *extras*, such as readouts, charts and help texts. Only an
//! [`Entry`](crate::Entry) makes one, and the page gets that by loading the extras.
//!
//! Each is the sum of small traits, one for each kind of caller. All methods of those can be called
//! on the trait object.

mod extras;
mod plain;

pub use extras::*;
pub use plain::*;
