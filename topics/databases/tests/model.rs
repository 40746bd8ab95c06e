//! What holds for every layout, whatever runs on it.

use crate::import::Task;
use crate::model::{Copies, Indexes, Layout, Place, Site, Store};
use explainer::settings::Choice;
use sim::random::stream;

fn places(store: &Store) -> Vec<Place> {
    let mut places = Vec::new();
    for (shelf, records) in &store.shelves {
        for (record, cells) in (0..).zip(records) {
            places.extend((0..cells.len() as u32).map(|cell| Place {
                shelf: *shelf,
                record,
                cell,
            }));
        }
    }
    places
}

#[test]
fn writes_are_all_counted_and_leave_a_store_as_if_it_were_built_anew() {
    let options =
        Indexes::all().flat_map(|indexes| [(indexes, Copies::None), (indexes, Copies::Updated)]);
    for (seed, (indexes, copies)) in (0..).zip(options) {
        for layout in Layout::all() {
            let mut site = Site::random(3 + seed as u32, 6, seed);
            let mut chance = stream(seed, "operations");
            let mut store = Store::new(layout, &site, indexes, copies);
            for _ in 0..80 {
                let operation =
                    Task::all().nth(chance.below(8) as usize).unwrap().random(&site, &mut chance);
                let before = store.clone();
                let trace = store.run(operation);
                assert_eq!(trace.answer, site.run(operation), "{layout:?}: {operation:?}");
                assert_eq!(
                    store.shelves,
                    Store::new(layout, &site, indexes, copies).shelves,
                    "{layout:?}: {operation:?}"
                );
                for place in places(&store)
                    .into_iter()
                    .filter(|place| store.value(*place) != before.value(*place))
                {
                    assert!(
                        trace.touches.iter().any(|it| it.place == place && it.is_write),
                        "{layout:?}: {place:?}"
                    );
                }
            }
        }
    }
}
