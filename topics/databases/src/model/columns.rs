//! The column store: a list for each field. The position in a list is the id of the user or the
//! post.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Copies, Shelf};

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer.push(Field::Post.of(id));
            for column in [Shelf::Authors, Shelf::Likes, Shelf::Texts, Shelf::CopiedCities] {
                answer.extend(run.cell(column, id, 0));
            }
            if !run.has(Shelf::CopiedCities) {
                answer.extend(
                    Field::User
                        .first(&answer)
                        .and_then(|author| run.cell(Shelf::Cities, author, 0)),
                );
            }
        }
        Operation::Profile(user) => {
            answer.extend(run.cell(Shelf::Cities, user, 0));
            for id in matching(run, Shelf::Authors, &|author| author.number == user) {
                answer.push(Field::Post.of(id));
                answer.extend(
                    [Shelf::Likes, Shelf::Texts]
                        .into_iter()
                        .filter_map(|column| run.cell(column, id, 0)),
                );
            }
        }
        Operation::Total => answer
            .push(Field::Likes.of(Field::Likes.all(&run.scan(Shelf::Likes).concat()).iter().sum())),
        Operation::Word(word) => {
            let ids = matching(run, Shelf::Texts, &|text| text.has_word(word));
            answer.extend(ids.into_iter().map(|id| Field::Post.of(id)));
        }
        // The follows are sorted by follower, so those of one user are neighbours in both columns.
        Operation::Friends(user) => {
            answer = two_hops(user, |user| {
                let range = run.range(Shelf::Followers, Field::User.of(user));
                run.read_on(Shelf::Followers, range.clone(), &|_| false);
                Field::Followed.all(&run.read_on(Shelf::Followed, range, &|_| false).concat())
            });
        }
        Operation::Publish { post, .. } => {
            run.insert(Shelf::Authors, &[Field::User.of(post.author)]);
            run.insert(Shelf::Likes, &[Field::Likes.of(post.likes)]);
            run.insert(Shelf::Texts, &[Value::text(post.words)]);
            if run.has(Shelf::CopiedCities) {
                let city = run.record(Shelf::Cities, post.author);
                run.insert(Shelf::CopiedCities, &city);
            }
        }
        Operation::Like(id) => run.add_like(Shelf::Likes, id, 0),
        Operation::Move { user, city } => {
            run.set(Shelf::Cities, user, Field::City.of(city));
            if run.copies() == Copies::Updated {
                for id in matching(run, Shelf::Authors, &|author| author.number == user) {
                    run.set(Shelf::CopiedCities, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

/// Scans a column, and returns the positions of the wanted cells.
fn matching(run: &mut Run, column: Shelf, is_wanted: &dyn Fn(Value) -> bool) -> Vec<u32> {
    (0..)
        .zip(run.scan(column).concat())
        .filter(|(_, cell)| is_wanted(*cell))
        .map(|(position, _)| position)
        .collect()
}
