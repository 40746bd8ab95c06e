//! Runs operations on documents and on wide-column partitions. Both keep a user's posts in one
//! record with the user, which is called a *nest* here. A document is read whole. A partition is
//! sorted inside, so one of its rows can be read alone, and a write needs no read.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Collection, Copies, Layout};

/// The cells of a post in a nest: id, likes and text.
const ENTRY_CELLS: u32 = 3;

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        // With copies, the wide-column store has a second table of whole posts.
        Operation::Post(id) if run.has(Collection::Posts) => {
            answer = run.get(Collection::Posts, Field::Post.of(id))
        }
        Operation::Post(id) => {
            if let Some((author, start)) = find(run, id) {
                let city = run.fields(Collection::Nests, author, &[Field::City]);
                answer.extend(
                    (start..start + ENTRY_CELLS)
                        .filter_map(|cell| run.cell(Collection::Nests, author, cell)),
                );
                // The answer has the author after the post's id.
                answer.insert(answer.len().min(1), Field::User.of(author));
                answer.extend(city);
            }
        }
        Operation::Profile(user) => {
            answer = run.get(Collection::Nests, Field::User.of(user));
            answer.retain(|cell| !matches!(cell.field, Field::User | Field::Followed));
        }
        Operation::Total => answer.push(run.total_likes(Collection::Nests)),
        Operation::Word(word) => {
            for cells in run.scan(Collection::Nests).concat().windows(ENTRY_CELLS as usize) {
                if let [id, _, text] = cells
                    && text.has_word(word)
                {
                    answer.insert(answer.partition_point(|earlier| earlier < id), *id);
                }
            }
        }
        Operation::Friends(user) => {
            let collection =
                if run.has(Collection::Follows) { Collection::Follows } else { Collection::Nests };
            answer = two_hops(user, |user| {
                Field::Followed.all(&run.get(collection, Field::User.of(user)))
            });
        }
        Operation::Publish { id, post } => {
            open(run, post.author);
            run.append(Collection::Nests, post.author, &post.entry(id));
            if run.has(Collection::Posts) {
                let city =
                    Field::City.first(&run.fields(Collection::Nests, post.author, &[Field::City]));
                run.insert(Collection::Posts, &post.row(id, city));
            }
        }
        Operation::Like(id) => {
            if let Some((author, start)) = find(run, id) {
                let likes_cell = start + 1;
                run.add_like(Collection::Nests, author, likes_cell);
            }
            if let Some(cell) =
                run.positions(Collection::Posts, id, &|cell| cell.field == Field::Likes).first()
            {
                run.add_like(Collection::Posts, id, *cell);
            }
        }
        Operation::Move { user, city } => {
            open(run, user);
            run.set(Collection::Nests, user, Field::City.of(city));
            if run.has(Collection::Posts) && run.copies() == Copies::Updated {
                for id in Field::Post.all(&run.record(Collection::Nests, user)) {
                    run.set(Collection::Posts, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

/// Goes to a user's nest: reads the whole document, or the key of the partition.
fn open(run: &mut Run, user: u32) {
    match run.layout() {
        Layout::Documents => run.record(Collection::Nests, user),
        _ => run.fields(Collection::Nests, user, &[Field::User]),
    };
}

/// Opens the nest that holds a post. Returns its author, and where in the nest the post begins.
fn find(run: &mut Run, id: u32) -> Option<(u32, u32)> {
    let key = Field::Post.of(id);
    // Without an index or a table of posts, the nests are scanned until one has the post.
    let cells = match [Collection::ById, Collection::Posts]
        .into_iter()
        .find(|collection| run.has(*collection))
    {
        Some(collection) => run.get(collection, key),
        None => run
            .read_on(Collection::Nests, 0..run.length(Collection::Nests), &|nest| {
                nest.contains(&key)
            })
            .pop()?,
    };
    let author = Field::User.first(&cells)?;
    open(run, author);
    let start = *run.positions(Collection::Nests, author, &|cell| cell == key).first()?;
    Some((author, start))
}
