//! The graph: a node for each user and post. An edge is a cell that points straight to another
//! node. The edge between a user and a post is kept at both ends.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::Shelf;

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer = run.get(Shelf::Posts, Field::Post.of(id));
            if let Some(author) = Field::User.first(&answer) {
                answer.extend(run.record(Shelf::Users, author).into_iter().skip(1));
            }
        }
        Operation::Profile(user) => {
            answer.extend(run.get(Shelf::Users, Field::User.of(user)).into_iter().skip(1));
            for id in Field::Post.all(&run.record(Shelf::Wrote, user)) {
                answer.extend(run.fields(
                    Shelf::Posts,
                    id,
                    &[Field::Post, Field::Likes, Field::Text],
                ));
            }
        }
        Operation::Total => answer
            .push(Field::Likes.of(Field::Likes.all(&run.scan(Shelf::Posts).concat()).iter().sum())),
        Operation::Word(word) => {
            let nodes = run.scan(Shelf::Posts);
            answer.extend(
                nodes
                    .iter()
                    .filter(|it| it.iter().any(|cell| cell.has_word(word)))
                    .filter_map(|it| it.first()),
            );
        }
        Operation::Friends(user) => {
            answer = two_hops(user, |user| Field::Followed.all(&run.record(Shelf::Follows, user)))
        }
        Operation::Publish { id, post } => {
            run.insert(Shelf::Posts, &post.row(id, None));
            run.append(Shelf::Wrote, post.author, &[Field::Post.of(id)]);
        }
        Operation::Like(id) => {
            let likes = Field::Likes
                .first(&run.fields(Shelf::Posts, id, &[Field::Post, Field::Likes]))
                .unwrap_or(0);
            run.set(Shelf::Posts, id, Field::Likes.of(likes + 1));
        }
        Operation::Move { user, city } => {
            run.get(Shelf::Users, Field::User.of(user));
            run.set(Shelf::Users, user, Field::City.of(city));
        }
    }
    answer
}
