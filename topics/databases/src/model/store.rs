//! How each of the seven layouts arranges the site's data: which collections it has, and which
//! cells (single values) their records hold. *Copies* are denormalisation: each post repeats its
//! author's city.

use super::run::{Run, Trace};
use super::site::{Field, Operation, Site, Value, WORDS};
use super::{columns, graph, nested, rows};

explainer::choice! {
    pub enum Layout {
        Tables = ("tables", "Tables"),
        Documents = ("documents", "Documents"),
        Keys = ("keys", "Key-value"),
        Wide = ("wide", "Wide-column"),
        Columns = ("columns", "Columns"),
        Graph = ("graph", "Graph"),
        Search = ("search", "Search index"),
    }
}

explainer::choice! {
    pub enum Indexes {
        None = ("none", "None"),
        Posts = ("posts", "For finding posts by author or id"),
        Words = ("words", "For posts, and for words"),
        Likes = ("likes", "For posts; in tables also for likes"),
    }
}

explainer::choice! {
    pub enum Copies {
        None = ("none", "None"),
        Updated = ("updated", "In each post"),
        Forgotten = ("forgotten", "In each post; a move forgets them"),
    }
}

impl Layout {
    pub const EVERY: [Layout; 7] = [
        Layout::Tables,
        Layout::Documents,
        Layout::Keys,
        Layout::Wide,
        Layout::Columns,
        Layout::Graph,
        Layout::Search,
    ];
}

/// A list of records of one kind: a table, a collection, a column or an index. Records are sorted
/// by their first cell, which is their key. Columns and edges have no key, and are found by their
/// position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Collection {
    Users,
    Posts,
    Follows,
    /// A document or a partition for each user, with that user's posts inside.
    Nests,
    /// An index from a user to their posts.
    ByAuthor,
    /// An index from a post to the nest that holds it.
    ById,
    /// An index from a word to the posts that contain it.
    ByWord,
    /// This and the next six are the columns of the column store.
    Cities,
    Authors,
    Likes,
    Texts,
    CopiedCities,
    Followers,
    Followed,
    /// The edges from each user to their posts.
    Wrote,
    /// An index on the id and the likes of each post. It covers the sum, which then needs no row.
    LikesById,
}

/// Where a cell is. Nothing is deleted and everything new is appended, so a place never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    pub collection: Collection,
    pub record: u32,
    pub cell: u32,
}

pub type Records = Vec<Vec<Value>>;

#[derive(Clone, Debug, Hash)]
pub struct Store {
    pub layout: Layout,
    pub copies: Copies,
    pub collections: Vec<(Collection, Records)>,
}

impl Store {
    pub fn new(layout: Layout, site: &Site, indexes: Indexes, copies: Copies) -> Store {
        let has_copies = copies != Copies::None && layout != Layout::Graph;
        let collections = collections_of(layout, indexes, copies)
            .into_iter()
            .map(|collection| (collection, fill(collection, layout, site, has_copies)))
            .collect();
        Store { layout, copies, collections }
    }

    pub fn has(&self, collection: Collection) -> bool {
        self.collections.iter().any(|(listed, _)| *listed == collection)
    }

    pub fn records(&self, collection: Collection) -> &[Vec<Value>] {
        self.collections
            .iter()
            .find(|(listed, _)| *listed == collection)
            .map_or(&[], |(_, records)| records)
    }

    pub fn value(&self, place: Place) -> Option<Value> {
        self.records(place.collection).get(place.record as usize)?.get(place.cell as usize).copied()
    }

    pub fn cell_count(&self) -> usize {
        self.collections.iter().flat_map(|(_, records)| records).map(Vec::len).sum()
    }

    /// Carries an operation out. The users and posts that it names must exist.
    pub fn run(&mut self, operation: Operation) -> Trace {
        let layout = self.layout;
        let has_words = self.has(Collection::ByWord);
        let mut run = Run::new(self);
        let answer = match (operation, layout) {
            (Operation::Word(word), _) if has_words => {
                // The first cell is the word itself.
                run.get(Collection::ByWord, Field::Word.of(word)).into_iter().skip(1).collect()
            }
            (_, Layout::Tables | Layout::Keys | Layout::Search) => rows::run(&mut run, operation),
            (_, Layout::Documents | Layout::Wide) => nested::run(&mut run, operation),
            (_, Layout::Columns) => columns::run(&mut run, operation),
            (_, Layout::Graph) => graph::run(&mut run, operation),
        };

        // A new post goes into every index. Writes to those that the store lacks do nothing.
        if let Operation::Publish { id, post } = operation {
            run.append(Collection::ByAuthor, post.author, &[Field::Post.of(id)]);
            run.insert(Collection::ById, &[Field::Post.of(id), Field::User.of(post.author)]);
            run.insert(Collection::LikesById, &[Field::Post.of(id), Field::Likes.of(post.likes)]);
            for word in post.words {
                run.append(Collection::ByWord, word, &[Field::Post.of(id)]);
            }
        }
        run.finish(answer)
    }
}

/// The collections that a layout has with these settings.
fn collections_of(layout: Layout, indexes: Indexes, copies: Copies) -> Vec<Collection> {
    use Collection::*;
    let index = indexes != Indexes::None;
    let copy = copies != Copies::None;

    // Each collection that the layout can have, and whether it has it.
    let candidates: &[(Collection, bool)] = match layout {
        Layout::Tables => &[
            (Users, true),
            (Posts, true),
            (Follows, true),
            (ByAuthor, index),
            (LikesById, indexes == Indexes::Likes),
        ],
        Layout::Documents => &[(Nests, true), (ById, index)],
        Layout::Keys => &[(Users, true), (Posts, true), (ByAuthor, index)],
        Layout::Wide => &[(Nests, true), (Follows, true), (Posts, copy), (ById, index && !copy)],
        Layout::Columns => &[
            (Cities, true),
            (Authors, true),
            (Likes, true),
            (Texts, true),
            (CopiedCities, copy),
            (Followers, true),
            (Followed, true),
        ],
        Layout::Graph => &[(Users, true), (Posts, true), (Follows, true), (Wrote, true)],
        Layout::Search => &[(ByWord, true), (ByAuthor, true), (Posts, true), (Users, true)],
    };

    let present = candidates.iter().filter(|(_, is_present)| *is_present);
    let mut collections: Vec<Collection> = present.map(|(collection, _)| *collection).collect();
    if indexes == Indexes::Words && layout != Layout::Search {
        collections.push(ByWord);
    }
    collections
}

/// The records of a collection. They come from the users, the posts or the words.
fn fill(collection: Collection, layout: Layout, site: &Site, has_copies: bool) -> Records {
    if collection == Collection::ByWord {
        return word_records(site);
    }
    let mut records = user_records(collection, layout, site);
    records.extend(post_records(collection, site, has_copies));
    records
}

/// The records that the users give a collection. It is empty for a collection of posts.
fn user_records(collection: Collection, layout: Layout, site: &Site) -> Records {
    let mut records = Records::new();
    for (id, user) in (0..).zip(&site.users) {
        let key = Field::User.of(id);
        let city = Field::City.of(user.city);
        let follows: Vec<_> = user.follows.iter().map(|other| Field::Followed.of(*other)).collect();
        let own = || site.posts_with(|post| post.author == id);
        let ids: Vec<_> = own().map(|(id, _)| Field::Post.of(id)).collect();
        let entries: Vec<_> = own().flat_map(|(id, post)| post.entry(id)).collect();
        match (collection, layout) {
            (Collection::Users, Layout::Tables | Layout::Graph) => records.push(vec![key, city]),
            (Collection::Users, _) => records.push([&[key, city], &*follows].concat()),
            (Collection::Follows, Layout::Tables) => {
                records.extend(follows.iter().map(|other| vec![key, *other]))
            }
            (Collection::Follows, Layout::Graph) => records.push(follows),
            (Collection::Follows, _) => records.push([&[key], &*follows].concat()),
            (Collection::Nests, Layout::Documents) => {
                records.push([&[key, city], &*follows, &*entries].concat())
            }
            (Collection::Nests, _) => records.push([&[key, city], &*entries].concat()),
            (Collection::ByAuthor, _) => records.push([&[key], &*ids].concat()),
            (Collection::Wrote, _) => records.push(ids),
            (Collection::Cities, _) => records.push(vec![city]),
            (Collection::Followers, _) => records.extend(follows.iter().map(|_| vec![key])),
            (Collection::Followed, _) => records.extend(follows.iter().map(|other| vec![*other])),
            _ => {}
        }
    }
    records
}

/// A record for each post, or none if the collection is not one of posts.
fn post_records(collection: Collection, site: &Site, has_copies: bool) -> Records {
    let mut records = Records::new();
    for (id, post) in (0..).zip(&site.posts) {
        let copied_city = if has_copies { site.city_of(post.author) } else { None };
        let row = post.row(id, copied_city);
        let only = |fields: &[Field]| {
            row.iter().filter(|cell| fields.contains(&cell.field)).copied().collect()
        };
        records.push(match collection {
            Collection::Posts => row.clone(),
            Collection::ById => only(&[Field::Post, Field::User]),
            Collection::LikesById => only(&[Field::Post, Field::Likes]),
            Collection::Authors => only(&[Field::User]),
            Collection::Likes => only(&[Field::Likes]),
            Collection::Texts => only(&[Field::Text]),
            Collection::CopiedCities => only(&[Field::City]),
            _ => break,
        });
    }
    records
}

/// A record for each word: the word, and the ids of the posts that contain it.
fn word_records(site: &Site) -> Records {
    let mut records = Records::new();
    for word in 0..WORDS.len() as u32 {
        let mut record = vec![Field::Word.of(word)];
        for (id, _) in site.posts_with(|post| post.words.contains(&word)) {
            record.push(Field::Post.of(id));
        }
        records.push(record);
    }
    records
}
