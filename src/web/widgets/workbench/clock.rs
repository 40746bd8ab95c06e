//! The clock that a form's commands and its countdown use. It runs only while the page is open.
//!
//! An interview's link has the time at which its present step began (`since`). This clock reads that
//! time plus the seconds for which the step has been open, which the browser's storage remembers.

use crate::web::dom::browser;
use crate::web::dom::storage::Store;
use crate::web::dom::visit::use_visit;
use crate::web::state::PageContext;
use leptos::prelude::*;

/// Its value has a line for each recent step, the latest first: its `since`, and its open seconds.
const KEY: &str = "moving-parts.clocks.1";
const MOST_STEPS: usize = 50;
/// A background tab still ticks once a minute. A longer gap means that the computer has slept.
const LONGEST_TICK_S: u64 = 90;

/// The step whose time is being counted.
struct Stopwatch {
    since_s: u64,
    open_s: u64,
    /// By the computer's clock.
    read_at_s: u64,
}

fn remembered() -> Vec<(u64, u64)> {
    let read = |line: &str| {
        let (since_s, open_s) = line.split_once(' ')?;
        Some((since_s.parse().ok()?, open_s.parse().ok()?))
    };
    Store::Lasting.get(KEY).unwrap_or_default().lines().filter_map(read).collect()
}

/// In seconds since 1970. Outside an interview, this is the computer's clock.
pub fn read(page: PageContext) -> u64 {
    let now_s = browser::clock_s();
    let parts = page.run().with_untracked(|run| run.link().parts).unwrap_or_default();
    let since = parts.into_iter().find(|(key, _)| key == "since");
    let Some(since_s) = since.and_then(|(_, value)| value.parse().ok()) else { return now_s };

    let mut watch = use_visit::<Option<Stopwatch>>().write_value();
    watch.take_if(|watch| watch.since_s != since_s);
    let watch = watch.get_or_insert_with(|| {
        let earlier = remembered().into_iter().find(|(known, _)| *known == since_s);
        Stopwatch { since_s, open_s: earlier.map_or(0, |(_, open_s)| open_s), read_at_s: now_s }
    });
    let gap_s = now_s.saturating_sub(watch.read_at_s);
    if gap_s <= LONGEST_TICK_S {
        watch.open_s = watch.open_s.saturating_add(gap_s);
    }
    watch.read_at_s = now_s;
    since_s.saturating_add(watch.open_s)
}

/// Stops the clock until it is read again, and stores how far it has got.
pub fn stop() {
    let Some(Stopwatch { since_s, open_s, .. }) =
        use_visit::<Option<Stopwatch>>().write_value().take()
    else {
        return;
    };
    let mut steps = remembered();
    steps.retain(|(known, _)| *known != since_s);
    steps.insert(0, (since_s, open_s));
    let lines =
        steps.iter().take(MOST_STEPS).map(|(since_s, open_s)| format!("{since_s} {open_s}\n"));
    Store::Lasting.set(KEY, &lines.collect::<String>());
}
