//! Runs operations on the column store, which has a list for each field. Each record of a column is
//! one cell, and its position is the id of the user or the post.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Collection, Copies};

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer.push(Field::Post.of(id));
            for column in [
                Collection::Authors,
                Collection::Likes,
                Collection::Texts,
                Collection::CopiedCities,
            ] {
                answer.extend(run.cell(column, id, 0));
            }
            if !run.has(Collection::CopiedCities)
                && let Some(author) = Field::User.first(&answer)
            {
                answer.extend(run.cell(Collection::Cities, author, 0));
            }
        }
        Operation::Profile(user) => {
            answer.extend(run.cell(Collection::Cities, user, 0));
            for id in matching(run, Collection::Authors, &|author| author.number == user) {
                answer.push(Field::Post.of(id));
                answer.extend(run.cell(Collection::Likes, id, 0));
                answer.extend(run.cell(Collection::Texts, id, 0));
            }
        }
        Operation::Total => answer.push(run.total_likes(Collection::Likes)),
        Operation::Word(word) => {
            let ids = matching(run, Collection::Texts, &|text| text.has_word(word));
            answer.extend(ids.into_iter().map(|id| Field::Post.of(id)));
        }
        // The follows are sorted by follower, so one user's follows are neighbours in both columns.
        Operation::Friends(user) => {
            answer = two_hops(user, |user| {
                let range = run.range(Collection::Followers, Field::User.of(user));
                // The first column adds nothing to the answer, but reading it is counted.
                run.read_range(Collection::Followers, range.clone());
                Field::Followed.all(&run.read_range(Collection::Followed, range).concat())
            });
        }
        Operation::Publish { post, .. } => {
            run.insert(Collection::Authors, &[Field::User.of(post.author)]);
            run.insert(Collection::Likes, &[Field::Likes.of(post.likes)]);
            run.insert(Collection::Texts, &[Value::text(post.words)]);
            if run.has(Collection::CopiedCities) {
                let city = run.record(Collection::Cities, post.author);
                run.insert(Collection::CopiedCities, &city);
            }
        }
        Operation::Like(id) => run.add_like(Collection::Likes, id, 0),
        Operation::Move { user, city } => {
            run.set(Collection::Cities, user, Field::City.of(city));
            if run.copies() == Copies::Updated {
                for id in matching(run, Collection::Authors, &|author| author.number == user) {
                    run.set(Collection::CopiedCities, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

/// Scans a column, and returns the positions of the wanted cells.
fn matching(run: &mut Run, column: Collection, is_wanted: &dyn Fn(Value) -> bool) -> Vec<u32> {
    (0..)
        .zip(run.scan(column).concat())
        .filter(|(_, cell)| is_wanted(*cell))
        .map(|(position, _)| position)
        .collect()
}
