//! Whose data a cell holds, and whether a query has any use for it.

use crate::model::{Field, Layout, Operation, Place, Shelf, Site, Store};

pub fn is_index(shelf: Shelf) -> bool {
    matches!(shelf, Shelf::ByAuthor | Shelf::ById | Shelf::ByWord | Shelf::LikesById)
}

/// Whether a shelf's records are short, and drawn above each other.
pub fn is_stacked(shelf: Shelf) -> bool {
    !matches!(shelf, Shelf::Users | Shelf::Posts | Shelf::Nests)
}

pub fn heading(layout: Layout, shelf: Shelf) -> &'static str {
    match shelf {
        Shelf::Nests if layout == Layout::Documents => "documents, one per user",
        Shelf::Nests => "partitions, one per user",
        Shelf::Users => "users",
        Shelf::Posts => "posts",
        Shelf::Wrote => "edges",
        Shelf::Follows | Shelf::Followed => "follows",
        Shelf::ByAuthor => "author index",
        Shelf::ById => "id index",
        Shelf::ByWord => "word index",
        Shelf::LikesById => "likes index",
        Shelf::Cities => "cities",
        Shelf::Authors => "authors",
        Shelf::Likes => "likes",
        Shelf::Texts => "texts",
        Shelf::CopiedCities => "copies",
        Shelf::Followers => "followers",
    }
}

/// The post that a cell is a part of, or that it points to.
pub fn post_of(store: &Store, place: Place) -> Option<u32> {
    match place.shelf {
        Shelf::Posts | Shelf::Authors | Shelf::Likes | Shelf::Texts | Shelf::CopiedCities => {
            Some(place.record)
        }
        shelf => {
            let cells =
                store.records(shelf).get(place.record as usize)?.get(..=place.cell as usize)?;
            cells.iter().rfind(|cell| cell.field == Field::Post).map(|cell| cell.number)
        }
    }
}

/// Whether a query has read a cell that is neither in its answer nor on the way to it.
pub fn is_in_vain(site: &Site, store: &Store, operation: Operation, place: Place) -> bool {
    let Some(value) = store.value(place).filter(|_| !is_index(place.shelf)) else { return false };
    let id = post_of(store, place);
    let post = id.and_then(|id| site.posts.get(id as usize));
    let is_of_user = |user: u32| place.record == user && value.field != Field::Followed;
    let is_needed = match operation {
        Operation::Post(wanted) if id.is_some() => id == Some(wanted),
        Operation::Post(wanted) => {
            site.posts.get(wanted as usize).is_some_and(|post| is_of_user(post.author))
        }
        Operation::Profile(user) => {
            post.map_or(is_of_user(user), |it| it.author == user && value.field != Field::City)
        }
        Operation::Total => value.field == Field::Likes,
        Operation::Word(word) => {
            matches!(value.field, Field::Post | Field::Text)
                && post.is_some_and(|post| post.words.contains(&word))
        }
        Operation::Friends(_) => matches!(value.field, Field::User | Field::Followed),
        Operation::Publish { .. } | Operation::Like(_) | Operation::Move { .. } => true,
    };
    !is_needed
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Copies, Indexes};

    #[test]
    fn every_layout_needs_the_same_cells_for_a_sum_and_the_same_texts_for_a_profile() {
        let site = Site::random(5, 20, 3);
        for layout in Layout::EVERY {
            let mut store = Store::new(layout, &site, Indexes::None, Copies::None);
            let mut needed = |operation| {
                let places = store.run(operation).touches.into_iter().map(|touch| touch.place);
                let places = places.filter(|place| !is_in_vain(&site, &store, operation, *place));
                places.filter_map(|place| store.value(place)).collect::<Vec<_>>()
            };
            assert_eq!(needed(Operation::Total).len(), 20, "{layout:?}");
            assert_eq!(Field::Text.all(&needed(Operation::Profile(1))).len(), 4, "{layout:?}");
        }
    }
}
