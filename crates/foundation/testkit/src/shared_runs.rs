//! Many invariants look at the runs of all lesson steps, and computing a run takes longer than most
//! of them. So they are one test, in which each run is computed once, and every invariant gets a
//! copy. Runs cannot be shared between the threads of several tests.

use crate::steps::steps;
use explainer::{Entry, Opened, Registration};
use link::Link;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::panic::{self, AssertUnwindSafe};

/// An invariant with its name.
pub type Invariant = (&'static str, fn(&Registration));

thread_local! {
    /// The topic under test. `Entry::open` is a plain function, so `open_copy` cannot capture it.
    static ENTRY: Cell<Option<&'static Entry>> = const { Cell::new(None) };
    /// The runs by their links. Only copies of them are changed or drawn.
    static RUNS: RefCell<BTreeMap<String, Opened>> = const { RefCell::new(BTreeMap::new()) };
}

/// Checks all invariants, also after one has failed, and names those that have.
pub fn check(topic: &Registration, invariants: &[Invariant]) {
    let entry = topic.entry;
    let empty = Link { slug: entry.meta.slug.into(), ..Link::default() };
    let links: BTreeMap<_, _> = steps(topic)
        .map(|at| at.step.link())
        .chain([empty])
        .map(|link| (key(&link), link))
        .collect();
    RUNS.set(links.into_iter().map(|(key, link)| (key, (entry.open)(&link))).collect());
    ENTRY.set(Some(entry));
    // The same topic, but opening a link copies one of these runs.
    let sharing =
        Registration { entry: Box::leak(Box::new(Entry { open: open_copy, ..*entry })), ..*topic };

    let mut broken = Vec::new();
    for (name, invariant) in invariants {
        if panic::catch_unwind(AssertUnwindSafe(|| invariant(&sharing))).is_err() {
            eprintln!("^ That is the invariant {name}.\n");
            broken.push(name);
        }
    }
    assert!(
        broken.is_empty(),
        "these invariants are broken, as the messages above say: {broken:?}"
    );
}

fn key(link: &Link) -> String {
    format!("{link:?}")
}

/// Copies the link's run if it is shared, and computes it otherwise.
fn open_copy(link: &Link) -> Opened {
    let copy = RUNS
        .with_borrow(|runs| runs.get(&key(link)).map(|(run, bad)| (run.duplicate(), bad.clone())));
    copy.unwrap_or_else(|| (ENTRY.get().expect("`check` has set the topic").open)(link))
}
