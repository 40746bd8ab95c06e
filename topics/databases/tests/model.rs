//! What holds for every layout, whatever runs on it.

use crate::import::Task;
use crate::model::{Copies, Indexes, Layout, Place, Site, Store};
use explainer::settings::Choice;
use sim::random::stream;

fn places(store: &Store) -> Vec<Place> {
    let mut places = Vec::new();
    for (collection, records) in &store.collections {
        for (record, cells) in (0..).zip(records) {
            places.extend((0..cells.len() as u32).map(|cell| Place {
                collection: *collection,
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
            let mut random = stream(seed, "operations");
            let mut store = Store::new(layout, &site, indexes, copies);
            for _ in 0..80 {
                let operation =
                    Task::all().nth(random.below(8) as usize).unwrap().random(&site, &mut random);
                let before = store.clone();
                let trace = store.run(operation);
                assert_eq!(trace.answer, site.run(operation), "{layout:?}: {operation:?}");
                assert_eq!(
                    store.collections,
                    Store::new(layout, &site, indexes, copies).collections,
                    "{layout:?}: {operation:?}"
                );

                let is_changed = |place: &Place| store.value(*place) != before.value(*place);
                for place in places(&store).into_iter().filter(is_changed) {
                    assert!(
                        trace.touches.iter().any(|touch| touch.place == place && touch.is_write),
                        "{layout:?}: {place:?}"
                    );
                }
            }
        }
    }
}
