//! The example site's data (users, posts and follows) apart from any storage layout, and the
//! queries and writes on it. `Site::run` gives the reference answer, as a list of *cells*: single
//! values that are tagged with their field.

use sim::random::{Stream, stream};

pub const CITIES: [&str; 4] = ["Oslo", "Lima", "Pune", "Rome"];
pub const WORDS: [&str; 8] = ["art", "bus", "cat", "fog", "ice", "jam", "sun", "tea"];
const WORD_COUNT: u32 = WORDS.len() as u32;
const FOLLOWS_EACH: usize = 2;
const MOST_FIRST_LIKES: u32 = 9;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Field {
    User,
    /// A user whom another one follows.
    Followed,
    City,
    Post,
    Likes,
    /// Two different words.
    Text,
    Word,
}

/// The content of one cell. Users, cities, posts and words are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value {
    pub field: Field,
    pub number: u32,
}

impl Field {
    pub fn of(self, number: u32) -> Value {
        Value { field: self, number }
    }

    /// The numbers in those cells that have this field.
    pub fn all(self, cells: &[Value]) -> Vec<u32> {
        cells.iter().filter(|cell| cell.field == self).map(|cell| cell.number).collect()
    }

    pub fn first(self, cells: &[Value]) -> Option<u32> {
        cells.iter().find(|cell| cell.field == self).map(|cell| cell.number)
    }
}

impl Value {
    /// A text of two words, which are packed into one number as its two digits in base
    /// `WORD_COUNT`.
    pub fn text(words: [u32; 2]) -> Value {
        Field::Text.of(words[0] * WORD_COUNT + words[1])
    }

    pub fn words(self) -> [u32; 2] {
        [self.number / WORD_COUNT, self.number % WORD_COUNT]
    }

    pub fn has_word(self, word: u32) -> bool {
        self.field == Field::Text && self.words().contains(&word)
    }

    /// The value as it is shown, such as “A”, “Oslo”, “#7”, “3” or “cat tea”.
    pub fn label(self) -> String {
        let name = |names: &[&'static str], number: u32| {
            names.get(number as usize).copied().unwrap_or("?")
        };
        match self.field {
            Field::User | Field::Followed => char::from(b'A' + (self.number % 26) as u8).into(),
            Field::City => name(&CITIES, self.number).into(),
            Field::Post => format!("#{}", self.number + 1),
            Field::Likes => self.number.to_string(),
            Field::Text => self.words().map(|word| name(&WORDS, word)).join(" "),
            Field::Word => name(&WORDS, self.number).into(),
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub struct User {
    pub city: u32,
    /// In ascending order.
    pub follows: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Post {
    pub author: u32,
    pub likes: u32,
    pub words: [u32; 2],
}

impl Post {
    /// A post without likes.
    pub fn random(author: u32, random: &mut Stream) -> Post {
        let first = random.below(WORD_COUNT);
        // The offset makes the second word differ from the first.
        let second = (first + 1 + random.below(WORD_COUNT - 1)) % WORD_COUNT;
        Post { author, likes: 0, words: [first, second] }
    }

    /// Its id, likes and text: what a profile shows of it.
    pub fn entry(&self, id: u32) -> [Value; 3] {
        [Field::Post.of(id), Field::Likes.of(self.likes), Value::text(self.words)]
    }

    /// Its id, author, likes and text, and perhaps a copy of the author's city.
    pub fn row(&self, id: u32, city: Option<u32>) -> Vec<Value> {
        let [id, likes, text] = self.entry(id);
        let mut row = vec![id, Field::User.of(self.author), likes, text];
        if let Some(city) = city {
            row.push(Field::City.of(city));
        }
        row
    }
}

/// A query or a write. The doc comment of a query names the cells of its answer; a write answers
/// with none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// The post's id, author, likes and text, and its author's city.
    Post(u32),
    /// The user's city, and the id, likes and text of each of their posts.
    Profile(u32),
    /// The sum of all likes.
    Total,
    /// The posts that contain the word.
    Word(u32),
    /// The other users who are followed by somebody whom the user follows.
    Friends(u32),
    /// `id` is the number of posts so far.
    Publish {
        id: u32,
        post: Post,
    },
    Like(u32),
    Move {
        user: u32,
        city: u32,
    },
}

/// The answer to `Operation::Friends`, from a function that returns whom a user follows.
pub(super) fn two_hops(user: u32, mut follows: impl FnMut(u32) -> Vec<u32>) -> Vec<Value> {
    let mut found: Vec<u32> = Vec::new();
    for other in follows(user).into_iter().flat_map(follows).filter(|other| *other != user) {
        if let Err(place) = found.binary_search(&other) {
            found.insert(place, other);
        }
    }
    found.into_iter().map(|other| Field::User.of(other)).collect()
}

/// Removes a random element, and returns it.
fn take_random(from: &mut Vec<u32>, random: &mut Stream) -> Option<u32> {
    if from.is_empty() {
        return None;
    }
    Some(from.remove(random.below(from.len() as u32) as usize))
}

#[derive(Clone, Debug, Hash)]
pub struct Site {
    pub users: Vec<User>,
    pub posts: Vec<Post>,
}

impl Site {
    /// Users take turns to write, in a new random order in each round.
    pub fn random(users: u32, posts: u32, seed: u64) -> Site {
        let mut site = Site { users: Vec::new(), posts: Vec::new() };
        let mut random = stream(seed, "users");
        for user in 0..users {
            let mut others: Vec<_> = (0..users).filter(|other| *other != user).collect();
            let chosen: Vec<_> =
                (0..FOLLOWS_EACH).filter_map(|_| take_random(&mut others, &mut random)).collect();
            let follows = (0..users).filter(|other| chosen.contains(other)).collect();
            site.users.push(User { city: user % CITIES.len() as u32, follows });
        }

        let mut random = stream(seed, "posts");
        let mut waiting = Vec::new();
        for _ in 0..posts {
            if waiting.is_empty() {
                waiting.extend(0..users);
            }
            let Some(author) = take_random(&mut waiting, &mut random) else { break };
            site.posts.push(Post {
                likes: random.below(MOST_FIRST_LIKES),
                ..Post::random(author, &mut random)
            });
        }
        site
    }

    pub fn city_of(&self, user: u32) -> Option<u32> {
        self.users.get(user as usize).map(|user| user.city)
    }

    /// The wanted posts, each with its id.
    pub fn posts_with(
        &self,
        is_wanted: impl Fn(&Post) -> bool,
    ) -> impl Iterator<Item = (u32, &Post)> {
        (0..).zip(&self.posts).filter(move |(_, post)| is_wanted(post))
    }

    /// Carries an operation out, and returns the answer that every layout must give.
    pub fn run(&mut self, operation: Operation) -> Vec<Value> {
        let mut answer = Vec::new();
        match operation {
            Operation::Post(id) => {
                if let Some(post) = self.posts.get(id as usize) {
                    answer = post.row(id, self.city_of(post.author));
                }
            }
            Operation::Profile(user) => {
                answer.extend(self.city_of(user).map(|city| Field::City.of(city)));
                answer.extend(
                    self.posts_with(|post| post.author == user)
                        .flat_map(|(id, post)| post.entry(id)),
                );
            }
            Operation::Total => {
                answer.push(Field::Likes.of(self.posts.iter().map(|post| post.likes).sum()))
            }
            Operation::Word(word) => {
                answer.extend(
                    self.posts_with(|post| post.words.contains(&word))
                        .map(|(id, _)| Field::Post.of(id)),
                );
            }
            Operation::Friends(user) => {
                let follows =
                    |user: u32| self.users.get(user as usize).map(|user| user.follows.clone());
                answer = two_hops(user, |user| follows(user).unwrap_or_default());
            }
            Operation::Publish { post, .. } => self.posts.push(post),
            Operation::Like(id) => {
                if let Some(post) = self.posts.get_mut(id as usize) {
                    post.likes += 1;
                }
            }
            Operation::Move { user, city } => {
                if let Some(user) = self.users.get_mut(user as usize) {
                    user.city = city;
                }
            }
        }
        answer
    }
}
