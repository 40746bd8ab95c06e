//! The graph: a node for each user and post. An edge is a cell that points straight to another
//! node. The edge between a user and a post is kept at both ends.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::Collection;

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) => {
            answer = run.get(Collection::Posts, Field::Post.of(id));
            if let Some(author) = Field::User.first(&answer) {
                // A user's node is its key, and then the city.
                answer.extend(run.record(Collection::Users, author).into_iter().skip(1));
            }
        }
        Operation::Profile(user) => {
            answer.extend(run.get(Collection::Users, Field::User.of(user)).into_iter().skip(1));
            for id in Field::Post.all(&run.record(Collection::Wrote, user)) {
                answer.extend(run.fields(
                    Collection::Posts,
                    id,
                    &[Field::Post, Field::Likes, Field::Text],
                ));
            }
        }
        Operation::Total => answer.push(run.total_likes(Collection::Posts)),
        Operation::Word(word) => answer = run.scan_posts_for(word),
        Operation::Friends(user) => {
            answer =
                two_hops(user, |user| Field::Followed.all(&run.record(Collection::Follows, user)))
        }
        Operation::Publish { id, post } => {
            run.insert(Collection::Posts, &post.row(id, None));
            run.append(Collection::Wrote, post.author, &[Field::Post.of(id)]);
        }
        Operation::Like(id) => {
            let cells = run.fields(Collection::Posts, id, &[Field::Post, Field::Likes]);
            let likes = Field::Likes.first(&cells).unwrap_or(0);
            run.set(Collection::Posts, id, Field::Likes.of(likes + 1));
        }
        Operation::Move { user, city } => {
            // The node has to be found before it is written, and that read is counted.
            run.get(Collection::Users, Field::User.of(user));
            run.set(Collection::Users, user, Field::City.of(city));
        }
    }
    answer
}
