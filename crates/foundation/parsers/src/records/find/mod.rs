//! Guesses which field of a log or table has which *role*, such as the time, the client or the key
//! of a request.
//!
//! The guesses go by the names of the fields and by their values in a
//! [`Sample`](super::Sample). Most return a [`Guess`](super::Guess), which has a question for the
//! user if it is doubtful.

mod client;
mod count;
mod delay;
mod key;
mod time;
mod totals;

pub use client::client;
pub use count::{count, is_rate};
pub use delay::{delay, delay_unit, unit_of_tool};
pub use key::{KeyFields, key};
pub use time::{date, has_rounded_times, time, why_no_time};
pub use totals::totals;
