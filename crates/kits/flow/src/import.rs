//! Imports request traffic, and encodes it for URLs.

mod requests;
mod rules;
mod times;

use crate::arrivals::ImportedArrivals;
use crate::traffic::MAX_DURATION;
use sim::MS;
use std::rc::Rc;
pub use times::TIMES;

const MAX_DURATION_MS: u64 = MAX_DURATION / MS;
/// The maximum number of imported requests stored in a URL.
pub const MOST_IN_LINK: usize = 1_000;

/// Encodes requests for a URL, separated by dots: `500.20_1.0`. Each is the gap in ms since the
/// previous request, followed by `_<user>` unless the user is 0.
pub fn to_link(own: &ImportedArrivals) -> String {
    let mut before = 0;
    let request = |&(at, user): &(u32, u16)| {
        let gap = at - before;
        before = at;
        if user == 0 { gap.to_string() } else { format!("{gap}_{user}") }
    };
    let requests: Vec<String> = own.iter().map(request).collect();
    requests.join(".")
}

/// The inverse of `to_link`.
pub fn from_link(text: &str) -> Result<ImportedArrivals, String> {
    let mut at = 0u32;
    let request = |text: &str| {
        let (gap, user) = text.split_once('_').unwrap_or((text, "0"));
        at = at.checked_add(gap.parse().ok()?).filter(|at| u64::from(*at) <= MAX_DURATION_MS)?;
        Some((at, user.parse().ok()?))
    };
    let all: Option<Vec<_>> = text.split('.').map(request).collect();
    let why = "write the gaps between requests as whole milliseconds, separated by dots, such as \
               500.20.20. The limit is 1,000 requests and ten minutes";
    all.filter(|all| all.len() <= MOST_IN_LINK).map(Rc::new).ok_or(why.into())
}
