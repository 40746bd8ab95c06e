//! What the picture needs to know about a store's collections and cells: their captions, whose data
//! a cell holds, and whether a query has any use for it.

use crate::model::{Collection, Field, Layout, Operation, Place, Site, Store};

pub fn is_index(collection: Collection) -> bool {
    matches!(
        collection,
        Collection::ByAuthor | Collection::ById | Collection::ByWord | Collection::LikesById
    )
}

/// Whether a collection's records are short, and drawn above each other.
pub fn is_stacked(collection: Collection) -> bool {
    !matches!(collection, Collection::Users | Collection::Posts | Collection::Nests)
}

pub fn heading(layout: Layout, collection: Collection) -> &'static str {
    match collection {
        Collection::Nests if layout == Layout::Documents => "documents, one per user",
        Collection::Nests => "partitions, one per user",
        Collection::Users => "users",
        Collection::Posts => "posts",
        Collection::Wrote => "edges",
        Collection::Follows | Collection::Followed => "follows",
        Collection::ByAuthor => "author index",
        Collection::ById => "id index",
        Collection::ByWord => "word index",
        Collection::LikesById => "likes index",
        Collection::Cities => "cities",
        Collection::Authors => "authors",
        Collection::Likes => "likes",
        Collection::Texts => "texts",
        Collection::CopiedCities => "copies",
        Collection::Followers => "followers",
    }
}

/// The post that a cell is a part of, or that it points to.
pub fn post_of(store: &Store, place: Place) -> Option<u32> {
    match place.collection {
        Collection::Posts
        | Collection::Authors
        | Collection::Likes
        | Collection::Texts
        | Collection::CopiedCities => Some(place.record),
        collection => {
            // Elsewhere, the cells of a post follow its id within a record.
            let cells = store
                .records(collection)
                .get(place.record as usize)?
                .get(..=place.cell as usize)?;
            cells.iter().rfind(|cell| cell.field == Field::Post).map(|cell| cell.number)
        }
    }
}

/// Whether a query has read a cell that is neither in its answer nor on the way to it.
pub fn is_in_vain(site: &Site, store: &Store, operation: Operation, place: Place) -> bool {
    if is_index(place.collection) {
        return false;
    }
    let Some(value) = store.value(place) else { return false };
    let id = post_of(store, place);
    let post = id.and_then(|id| site.posts.get(id as usize));
    let is_of_user = |user: u32| place.record == user && value.field != Field::Followed;
    let is_needed = match operation {
        Operation::Post(wanted) if id.is_some() => id == Some(wanted),
        Operation::Post(wanted) => {
            site.posts.get(wanted as usize).is_some_and(|post| is_of_user(post.author))
        }
        Operation::Profile(user) => {
            post.map_or(is_of_user(user), |post| post.author == user && value.field != Field::City)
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
