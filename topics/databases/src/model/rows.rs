//! Runs operations on tables, key-value pairs and the search index. Each has a record for a user
//! and one for a post, and reads it whole. They differ in where the follows are, and in how much an
//! update writes.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Collection, Copies, Layout, Records};

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer = run.get(Collection::Posts, Field::Post.of(id));
            if run.copies() == Copies::None {
                answer.extend(Field::User.first(&answer).and_then(|author| city_of(run, author)));
            }
        }
        Operation::Profile(user) => {
            answer.extend(city_of(run, user));
            let is_shown = |cell: &Value| !matches!(cell.field, Field::User | Field::City);
            answer.extend(posts_of(run, user).into_iter().flatten().filter(is_shown));
        }
        Operation::Total => {
            let collection = if run.has(Collection::LikesById) {
                Collection::LikesById
            } else {
                Collection::Posts
            };
            answer.push(run.total_likes(collection));
        }
        Operation::Word(word) => answer = run.scan_posts_for(word),
        Operation::Friends(user) => {
            let collection =
                if run.has(Collection::Follows) { Collection::Follows } else { Collection::Users };
            answer = two_hops(user, |user| {
                Field::Followed.all(&run.get(collection, Field::User.of(user)))
            });
        }
        Operation::Publish { id, post } => {
            let city = if run.copies() == Copies::None { None } else { city_of(run, post.author) };
            run.insert(Collection::Posts, &post.row(id, city.map(|city| city.number)));
        }
        Operation::Like(id) => {
            let likes =
                Field::Likes.first(&run.get(Collection::Posts, Field::Post.of(id))).unwrap_or(0);
            update(run, Collection::Posts, id, Field::Likes.of(likes + 1));
            run.set(Collection::LikesById, id, Field::Likes.of(likes + 1));
        }
        Operation::Move { user, city } => {
            update(run, Collection::Users, user, Field::City.of(city));
            if run.copies() == Copies::Updated {
                for id in Field::Post.all(&posts_of(run, user).concat()) {
                    update(run, Collection::Posts, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

fn city_of(run: &mut Run, user: u32) -> Option<Value> {
    run.get(Collection::Users, Field::User.of(user))
        .into_iter()
        .find(|cell| cell.field == Field::City)
}

fn posts_of(run: &mut Run, user: u32) -> Records {
    let author = Field::User.of(user);
    if run.has(Collection::ByAuthor) {
        let ids = Field::Post.all(&run.get(Collection::ByAuthor, author));
        return ids.into_iter().map(|id| run.get(Collection::Posts, Field::Post.of(id))).collect();
    }
    run.scan(Collection::Posts).into_iter().filter(|row| row.contains(&author)).collect()
}

/// A table changes one cell of a row. A key-value store does not look into a value, so all of it is
/// written. A search index replaces the document, and with it each posting.
fn update(run: &mut Run, collection: Collection, record: u32, value: Value) {
    let cells = run.record(collection, record);
    if run.layout() != Layout::Tables {
        // A key-value store does not write the key again.
        let skipped = if run.layout() == Layout::Keys { 1 } else { 0 };
        for (cell, old) in (0..).zip(&cells).skip(skipped) {
            run.write(collection, record, cell, *old);
        }
    }
    run.set(collection, record, value);

    // Write the post's entry again in the list of each of its words, and in the list of its author.
    if run.layout() == Layout::Search && collection == Collection::Posts {
        let words =
            cells.iter().filter(|cell| cell.field == Field::Text).flat_map(|text| text.words());
        let author = Field::User.first(&cells).map(|author| (Collection::ByAuthor, author));
        let id = Field::Post.of(record);
        for (index, term) in words.map(|word| (Collection::ByWord, word)).chain(author) {
            for cell in run.positions(index, term, &|posting| posting == id) {
                run.write(index, term, cell, id);
            }
        }
    }
}
