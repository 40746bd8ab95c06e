//! Documents and wide-column partitions: both keep a user's posts with the user. A document is read
//! whole. A partition is sorted inside, so one of its rows can be read alone, and a write needs no
//! read.

use super::run::Run;
use super::site::{Field, Operation, Value, two_hops};
use super::store::{Copies, Layout, Shelf};

/// The cells of a post in a nest: id, likes and text.
const ENTRY_CELLS: u32 = 3;

pub fn run(run: &mut Run, operation: Operation) -> Vec<Value> {
    let mut answer = Vec::new();
    match operation {
        Operation::Post(id) if run.has(Shelf::Posts) => {
            answer = run.get(Shelf::Posts, Field::Post.of(id))
        }
        Operation::Post(id) => {
            if let Some((author, start)) = find(run, id) {
                let city = run.fields(Shelf::Nests, author, &[Field::City]);
                answer.extend(
                    (start..start + ENTRY_CELLS)
                        .filter_map(|cell| run.cell(Shelf::Nests, author, cell)),
                );
                answer.insert(answer.len().min(1), Field::User.of(author));
                answer.extend(city);
            }
        }
        Operation::Profile(user) => {
            answer = run.get(Shelf::Nests, Field::User.of(user));
            answer.retain(|cell| !matches!(cell.field, Field::User | Field::Followed));
        }
        Operation::Total => answer
            .push(Field::Likes.of(Field::Likes.all(&run.scan(Shelf::Nests).concat()).iter().sum())),
        Operation::Word(word) => {
            for cells in run.scan(Shelf::Nests).concat().windows(ENTRY_CELLS as usize) {
                if let [id, _, text] = cells
                    && text.has_word(word)
                {
                    answer.insert(answer.partition_point(|earlier| earlier < id), *id);
                }
            }
        }
        Operation::Friends(user) => {
            let shelf = if run.has(Shelf::Follows) { Shelf::Follows } else { Shelf::Nests };
            answer =
                two_hops(user, |user| Field::Followed.all(&run.get(shelf, Field::User.of(user))));
        }
        Operation::Publish { id, post } => {
            open(run, post.author);
            run.append(Shelf::Nests, post.author, &post.entry(id));
            if run.has(Shelf::Posts) {
                let city =
                    Field::City.first(&run.fields(Shelf::Nests, post.author, &[Field::City]));
                run.insert(Shelf::Posts, &post.row(id, city));
            }
        }
        Operation::Like(id) => {
            if let Some((author, start)) = find(run, id) {
                run.add_like(Shelf::Nests, author, start + 1);
            }
            if let Some(cell) =
                run.positions(Shelf::Posts, id, &|cell| cell.field == Field::Likes).first()
            {
                run.add_like(Shelf::Posts, id, *cell);
            }
        }
        Operation::Move { user, city } => {
            open(run, user);
            run.set(Shelf::Nests, user, Field::City.of(city));
            if run.has(Shelf::Posts) && run.copies() == Copies::Updated {
                for id in Field::Post.all(&run.record(Shelf::Nests, user)) {
                    run.set(Shelf::Posts, id, Field::City.of(city));
                }
            }
        }
    }
    answer
}

/// Goes to a user's nest: reads the whole document, or the key of the partition.
fn open(run: &mut Run, user: u32) {
    match run.layout() {
        Layout::Documents => run.record(Shelf::Nests, user),
        _ => run.fields(Shelf::Nests, user, &[Field::User]),
    };
}

/// Opens the nest that holds a post. Returns its author, and where in the nest the post begins.
fn find(run: &mut Run, id: u32) -> Option<(u32, u32)> {
    let key = Field::Post.of(id);
    let cells = match [Shelf::ById, Shelf::Posts].into_iter().find(|shelf| run.has(*shelf)) {
        Some(shelf) => run.get(shelf, key),
        None => run
            .read_on(Shelf::Nests, 0..run.length(Shelf::Nests), &|nest| nest.contains(&key))
            .pop()?,
    };
    let author = Field::User.first(&cells)?;
    open(run, author);
    Some((author, *run.positions(Shelf::Nests, author, &|cell| cell == key).first()?))
}
