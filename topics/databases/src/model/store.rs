//! How each layout arranges the site's cells.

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
pub enum Shelf {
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
    pub shelf: Shelf,
    pub record: u32,
    pub cell: u32,
}

pub type Records = Vec<Vec<Value>>;

#[derive(Clone, Debug, Hash)]
pub struct Store {
    pub layout: Layout,
    pub copies: Copies,
    pub shelves: Vec<(Shelf, Records)>,
}

impl Store {
    pub fn new(layout: Layout, site: &Site, indexes: Indexes, copies: Copies) -> Store {
        use Shelf::*;
        let index = indexes != Indexes::None;
        let copy = copies != Copies::None;
        let wanted: &[(Shelf, bool)] = match layout {
            Layout::Tables => &[
                (Users, true),
                (Posts, true),
                (Follows, true),
                (ByAuthor, index),
                (LikesById, indexes == Indexes::Likes),
            ],
            Layout::Documents => &[(Nests, true), (ById, index)],
            Layout::Keys => &[(Users, true), (Posts, true), (ByAuthor, index)],
            Layout::Wide => {
                &[(Nests, true), (Follows, true), (Posts, copy), (ById, index && !copy)]
            }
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
        let words = (ByWord, indexes == Indexes::Words && layout != Layout::Search);
        let shelves = wanted.iter().chain([&words]).filter(|(_, is_wanted)| *is_wanted);
        let has_copies = copy && layout != Layout::Graph;
        let shelves =
            shelves.map(|(shelf, _)| (*shelf, fill(*shelf, layout, site, has_copies))).collect();
        Store { layout, copies, shelves }
    }

    pub fn has(&self, shelf: Shelf) -> bool {
        self.shelves.iter().any(|(known, _)| *known == shelf)
    }

    pub fn records(&self, shelf: Shelf) -> &[Vec<Value>] {
        self.shelves.iter().find(|(known, _)| *known == shelf).map_or(&[], |(_, records)| records)
    }

    pub fn value(&self, place: Place) -> Option<Value> {
        self.records(place.shelf).get(place.record as usize)?.get(place.cell as usize).copied()
    }

    pub fn cell_count(&self) -> usize {
        self.shelves.iter().flat_map(|(_, records)| records).map(Vec::len).sum()
    }

    /// Carries an operation out. The users and posts that it names must exist.
    pub fn run(&mut self, operation: Operation) -> Trace {
        let layout = self.layout;
        let has_words = self.has(Shelf::ByWord);
        let mut run = Run::new(self);
        let answer = match (operation, layout) {
            (Operation::Word(word), _) if has_words => {
                run.get(Shelf::ByWord, Field::Word.of(word)).into_iter().skip(1).collect()
            }
            (_, Layout::Tables | Layout::Keys | Layout::Search) => rows::run(&mut run, operation),
            (_, Layout::Documents | Layout::Wide) => nested::run(&mut run, operation),
            (_, Layout::Columns) => columns::run(&mut run, operation),
            (_, Layout::Graph) => graph::run(&mut run, operation),
        };
        if let Operation::Publish { id, post } = operation {
            run.append(Shelf::ByAuthor, post.author, &[Field::Post.of(id)]);
            run.insert(Shelf::ById, &[Field::Post.of(id), Field::User.of(post.author)]);
            run.insert(Shelf::LikesById, &[Field::Post.of(id), Field::Likes.of(post.likes)]);
            for word in post.words {
                run.append(Shelf::ByWord, word, &[Field::Post.of(id)]);
            }
        }
        run.finish(answer)
    }
}

fn fill(shelf: Shelf, layout: Layout, site: &Site, has_copies: bool) -> Records {
    let mut records = Records::new();
    for (id, user) in (0..).zip(&site.users) {
        let key = Field::User.of(id);
        let city = Field::City.of(user.city);
        let follows: Vec<_> = user.follows.iter().map(|other| Field::Followed.of(*other)).collect();
        let own = || site.posts_with(|post| post.author == id);
        let ids: Vec<_> = own().map(|(id, _)| Field::Post.of(id)).collect();
        let entries: Vec<_> = own().flat_map(|(id, post)| post.entry(id)).collect();
        match (shelf, layout) {
            (Shelf::Users, Layout::Tables | Layout::Graph) => records.push(vec![key, city]),
            (Shelf::Users, _) => records.push([&[key, city], &*follows].concat()),
            (Shelf::Follows, Layout::Tables) => {
                records.extend(follows.iter().map(|other| vec![key, *other]))
            }
            (Shelf::Follows, Layout::Graph) => records.push(follows),
            (Shelf::Follows, _) => records.push([&[key], &*follows].concat()),
            (Shelf::Nests, Layout::Documents) => {
                records.push([&[key, city], &*follows, &*entries].concat())
            }
            (Shelf::Nests, _) => records.push([&[key, city], &*entries].concat()),
            (Shelf::ByAuthor, _) => records.push([&[key], &*ids].concat()),
            (Shelf::Wrote, _) => records.push(ids),
            (Shelf::Cities, _) => records.push(vec![city]),
            (Shelf::Followers, _) => records.extend(follows.iter().map(|_| vec![key])),
            (Shelf::Followed, _) => records.extend(follows.iter().map(|other| vec![*other])),
            _ => {}
        }
    }
    for (id, post) in (0..).zip(&site.posts) {
        let row = post.row(id, site.city_of(post.author).filter(|_| has_copies));
        let only = |fields: &[Field]| {
            row.iter().filter(|cell| fields.contains(&cell.field)).copied().collect()
        };
        records.push(match shelf {
            Shelf::Posts => row.clone(),
            Shelf::ById => only(&[Field::Post, Field::User]),
            Shelf::LikesById => only(&[Field::Post, Field::Likes]),
            Shelf::Authors => only(&[Field::User]),
            Shelf::Likes => only(&[Field::Likes]),
            Shelf::Texts => only(&[Field::Text]),
            Shelf::CopiedCities => only(&[Field::City]),
            _ => break,
        });
    }
    if shelf == Shelf::ByWord {
        for word in 0..WORDS.len() as u32 {
            let ids = site
                .posts_with(|post| post.words.contains(&word))
                .map(|(id, _)| Field::Post.of(id));
            records.push([Field::Word.of(word)].into_iter().chain(ids).collect());
        }
    }
    records
}
