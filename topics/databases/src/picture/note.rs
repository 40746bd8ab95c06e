//! Chooses the sentence below a store's strip that explains a finished operation, and the cell at
//! which it points.

use super::cells::Painter;
use super::meaning::is_index;
use crate::model::{Collection, Layout, Operation, Place};
use crate::stores::Activity;
use explainer::words::count;

pub fn of(painter: &Painter) -> Option<(String, Place)> {
    let stores = painter.stores;
    if !stores.is_done {
        return None;
    }
    let Activity::One { operation, .. } = stores.activity else {
        let place = Place { collection: Collection::Posts, record: 0, cell: 0 };
        let work = painter.work_on(Collection::Posts);
        return Some((format!("The posts take {} of work.", count(work as usize, "cell")), place));
    };

    let places = || painter.touches().iter().map(|touch| touch.place);
    let first = places().next()?;
    let last = places().next_back()?;
    let index = places().find(|place| is_index(place.collection));
    let wasted = places().filter(|place| !painter.needs(*place)).count();
    let layout = painter.store.layout;
    let note = |words: &str, place| Some((words.into(), place));

    // The first remark that applies is the most important one.
    if stores.wrong.contains(&layout) {
        return note("This copy of the city is stale.", last);
    }
    if matches!(operation, Operation::Publish { .. }) && index.is_some() {
        return note("Every index must list the post.", last);
    }
    if !stores.is_query() {
        return note("The solid cells are written.", last);
    }
    if let (Operation::Profile(_), Layout::Documents | Layout::Wide) = (operation, layout) {
        return note("The posts lie beside their author.", last);
    }
    if wasted > 0 {
        let words = format!("The query reads {} in vain.", count(wasted, "grey cell"));
        return note(&words, places().rfind(|place| !painter.needs(*place))?);
    }
    match (operation, layout, index) {
        (Operation::Total, ..) => note("All likes lie together.", first),
        (Operation::Post(_), Layout::Columns, _) => {
            note("Each field lies in another column.", first)
        }
        (Operation::Friends(_), ..) => note("A user’s follows lie together.", first),
        (.., Some(index)) => note("The index says where to look.", index),
        (.., None) if last.collection == Collection::Users => {
            note("The city is in the author’s row.", last)
        }
        (.., None) => note("Only what the page needs is read.", last),
    }
}
