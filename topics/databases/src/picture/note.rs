//! What is worth saying about a finished operation, and the cell that shows it.

use super::cells::Painter;
use super::meaning::is_index;
use crate::model::{Layout, Operation, Place, Shelf};
use crate::stores::Activity;
use explainer::words::count;

pub fn of(painter: &Painter) -> Option<(String, Place)> {
    let stores = Some(painter.stores).filter(|stores| stores.is_done)?;
    let Activity::One { operation, .. } = stores.activity else {
        let place = Place { shelf: Shelf::Posts, record: 0, cell: 0 };
        let work = painter.work_on(Shelf::Posts);
        return Some((format!("The posts take {} of work.", count(work as usize, "cell")), place));
    };
    let places = || painter.touches().iter().map(|touch| touch.place);
    let first = places().next()?;
    let last = places().next_back()?;
    let index = places().find(|place| is_index(place.shelf));
    let wasted = places().filter(|place| !painter.needs(*place)).count();
    let (words, place) = match (operation, painter.store.layout) {
        _ if stores.wrong.contains(&painter.store.layout) => {
            ("This copy of the city is stale.", last)
        }
        (Operation::Publish { .. }, _) if index.is_some() => {
            ("Every index must list the post.", last)
        }
        _ if !stores.is_query() => ("The solid cells are written.", last),
        (Operation::Profile(_), Layout::Documents | Layout::Wide) => {
            ("The posts lie beside their author.", last)
        }
        _ if wasted > 0 => {
            let words = format!("The query reads {} in vain.", count(wasted, "grey cell"));
            return Some((words, places().rfind(|place| !painter.needs(*place))?));
        }
        (Operation::Total, _) => ("All likes lie together.", first),
        (Operation::Post(_), Layout::Columns) => ("Each field lies in another column.", first),
        (Operation::Friends(_), _) => ("A user’s follows lie together.", first),
        _ if index.is_some() => ("The index says where to look.", index?),
        _ if last.shelf == Shelf::Users => ("The city is in the author’s row.", last),
        _ => ("Only what the page needs is read.", last),
    };
    Some((words.into(), place))
}
