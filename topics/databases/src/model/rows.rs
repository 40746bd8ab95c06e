//! Tables, key-value pairs and the search index: each has a record for a user and one for a post,
//! and reads it whole. They differ in where the follows are, and in how much an update writes.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Copies, Layout, Records, Shelf};

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer = run.get(Shelf::Posts, Field::Post.of(id));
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
            let shelf = if run.has(Shelf::LikesById) { Shelf::LikesById } else { Shelf::Posts };
            answer.push(Field::Likes.of(Field::Likes.all(&run.scan(shelf).concat()).iter().sum()))
        }
        Operation::Word(word) => {
            let rows = run.scan(Shelf::Posts);
            answer.extend(
                rows.iter()
                    .filter(|row| row.iter().any(|cell| cell.has_word(word)))
                    .filter_map(|it| it.first()),
            );
        }
        Operation::Friends(user) => {
            let shelf = if run.has(Shelf::Follows) { Shelf::Follows } else { Shelf::Users };
            answer =
                two_hops(user, |user| Field::Followed.all(&run.get(shelf, Field::User.of(user))));
        }
        Operation::Publish { id, post } => {
            let city = if run.copies() == Copies::None { None } else { city_of(run, post.author) };
            run.insert(Shelf::Posts, &post.row(id, city.map(|city| city.number)));
        }
        Operation::Like(id) => {
            let likes = Field::Likes.first(&run.get(Shelf::Posts, Field::Post.of(id))).unwrap_or(0);
            update(run, Shelf::Posts, id, Field::Likes.of(likes + 1));
            run.set(Shelf::LikesById, id, Field::Likes.of(likes + 1));
        }
        Operation::Move { user, city } => {
            update(run, Shelf::Users, user, Field::City.of(city));
            if run.copies() == Copies::Updated {
                for id in Field::Post.all(&posts_of(run, user).concat()) {
                    update(run, Shelf::Posts, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

fn city_of(run: &mut Run, user: u32) -> Option<Value> {
    run.get(Shelf::Users, Field::User.of(user)).into_iter().find(|cell| cell.field == Field::City)
}

fn posts_of(run: &mut Run, user: u32) -> Records {
    let author = Field::User.of(user);
    if run.has(Shelf::ByAuthor) {
        let ids = Field::Post.all(&run.get(Shelf::ByAuthor, author));
        return ids.into_iter().map(|id| run.get(Shelf::Posts, Field::Post.of(id))).collect();
    }
    run.scan(Shelf::Posts).into_iter().filter(|row| row.contains(&author)).collect()
}

/// A table changes one cell of a row. A key-value store does not look into a value, so all of it is
/// written. A search index replaces the document, and with it each posting.
fn update(run: &mut Run, shelf: Shelf, record: u32, value: Value) {
    let cells = run.record(shelf, record);
    if run.layout() != Layout::Tables {
        let skipped = usize::from(run.layout() == Layout::Keys);
        (0..)
            .zip(&cells)
            .skip(skipped)
            .for_each(|(cell, old)| run.write(shelf, record, cell, *old));
    }
    run.set(shelf, record, value);
    if run.layout() == Layout::Search && shelf == Shelf::Posts {
        let words =
            cells.iter().filter(|cell| cell.field == Field::Text).flat_map(|text| text.words());
        let author = Field::User.first(&cells).map(|author| (Shelf::ByAuthor, author));
        let id = Field::Post.of(record);
        for (index, term) in words.map(|word| (Shelf::ByWord, word)).chain(author) {
            for cell in run.positions(index, term, &|posting| posting == id) {
                run.write(index, term, cell, id);
            }
        }
    }
}
