//! Laws that hold for the page's state in every topic, whatever the user has pressed before.
//! `tests/browser/src/tests/walks.rs` checks the first two on the real page.
//!
//! `WALK_SEED=7` takes other walks, and `WALK_TOPICS=kafka,raft` leaves out the other topics.

mod algorithm_figures;
mod clicked_equals_loaded;
mod live_equals_prerendered;
mod only_deleting_loses_work;
mod walk;

use explainer::Entry;
use moving_parts::explainers::REGISTRY;
use sim::random::{Stream, stream};

fn topics() -> impl Iterator<Item = &'static Entry> {
    let wanted = std::env::var("WALK_TOPICS").ok();
    REGISTRY.iter().filter(move |entry| {
        wanted.as_ref().is_none_or(|list| list.split(',').any(|slug| slug == entry.meta.slug))
    })
}

/// The random numbers of the walk with this name.
fn random_for(name: &str) -> Stream {
    let seed = std::env::var("WALK_SEED").map_or(1, |text| text.parse().unwrap());
    stream(seed, name)
}

fn pick<T>(random: &mut Stream, items: impl IntoIterator<Item = T>) -> Option<T> {
    let items: Vec<T> = items.into_iter().collect();
    let index = random.below(items.len().max(1) as u32);
    items.into_iter().nth(index as usize)
}

fn assert_no_faults(faults: &[String]) {
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}
