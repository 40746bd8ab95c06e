//! Generates the users of a run, their follows and their earlier posts. Users 0 to 4 have a
//! [`Role`]. The next eleven are the author's other followers, which the picture calls A to K. All
//! others are the *crowd*, in which a few accounts have many followers and most have few.

use crate::model::{Graph, Post, User};
use crate::settings::Settings;
use crate::subjects::SubjectKind;
use draw::scene::{Subject, Token};
use serde::{Deserialize, Serialize};
use sim::random::stream;
use std::ops::Range;
use unique_ids::{Layout, Rollback, Snowflake};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", try_from = "String")]
pub enum Role {
    Author,
    Celebrity,
    Friend,
    Colleague,
    Reader,
}

pub const ROLES: [Role; 5] =
    [Role::Author, Role::Celebrity, Role::Friend, Role::Colleague, Role::Reader];
pub const AUTHOR: User = Role::Author as User;
pub const CELEBRITY: User = Role::Celebrity as User;
pub const READER: User = Role::Reader as User;
/// The followers A to K.
pub const LETTERED: Range<User> = 5..16;
/// A run begins at 9:40 on the clock that posts show, in minutes and seconds.
pub const START_MS: u64 = 580_000;
/// The last posts before the run, with their seconds on that clock. All posts of the crowd are
/// older.
const LAST_POSTS: [(u64, Role); 11] = [
    (482, Role::Friend),
    (490, Role::Celebrity),
    (502, Role::Reader),
    (510, Role::Author),
    (521, Role::Colleague),
    (530, Role::Celebrity),
    (545, Role::Friend),
    (552, Role::Author),
    (560, Role::Colleague),
    (567, Role::Celebrity),
    (572, Role::Friend),
];
const CROWD_UNTIL_MS: u64 = 480_000;
const CROWD_POSTS_EACH: u32 = 3;
/// An account of rank r in the crowd is followed in proportion to 1 / (r + this).
const RANK_OFFSET: f64 = 10.0;

impl TryFrom<String> for Role {
    type Error = &'static str;

    fn try_from(word: String) -> Result<Role, Self::Error> {
        let role = ROLES.into_iter().find(|role| label(*role as User) == word);
        role.ok_or("there is no such account; write author, celebrity, friend, colleague or reader")
    }
}

pub fn role(user: User) -> Option<Role> {
    ROLES.get(user as usize).copied()
}

/// “author”, “C” or “#217”.
pub fn label(user: User) -> String {
    match ["author", "celebrity", "friend", "colleague", "reader"].get(user as usize) {
        Some(word) => (*word).into(),
        None if LETTERED.contains(&user) => char::from(b'A' + (user - LETTERED.start) as u8).into(),
        None => format!("#{}", user + 1),
    }
}

/// “the author”, “follower C” or “user #217”.
pub fn name(user: User) -> String {
    let before = match role(user) {
        Some(_) => "the ",
        None if LETTERED.contains(&user) => "follower ",
        None => "user ",
    };
    format!("{before}{}", label(user))
}

pub fn colour(user: User) -> Token {
    *[Token::Blue, Token::Pink, Token::Green, Token::Orange, Token::Ink]
        .get(user as usize)
        .unwrap_or(&Token::Soft)
}

pub fn subject(user: User) -> Subject {
    SubjectKind::User.subject(user + 1)
}

/// The time in a post's id, on the clock that posts show.
pub fn clock_ms(post: Post) -> u64 {
    Layout::TWITTER.split(post.id).unix_ms - Layout::TWITTER.epoch_ms
}

/// The time in a post's id, such as “9:41”.
pub fn time_of(post: Post) -> String {
    let seconds = clock_ms(post) / 1_000;
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

pub fn id_generator() -> Snowflake {
    let generator = Snowflake::new(Layout::TWITTER, 1);
    let overflow = generator.overflow;
    generator.with_rules(overflow, Rollback::Hold)
}

/// A post at a time of the posts' clock. `None` if that millisecond has no more ids.
pub fn new_post(ids: &mut Snowflake, clock_ms: u64, author: User) -> Option<Post> {
    Some(Post { id: ids.generate(Layout::TWITTER.epoch_ms + clock_ms).ok()?, author })
}

pub fn graph(settings: &Settings, seed: u64) -> Graph {
    let mut graph = Graph::new(settings.users);

    // The reader and the last few of A to K follow each account with a role.
    let lettered_followers =
        [(Role::Author, 11), (Role::Friend, 8), (Role::Colleague, 5), (Role::Reader, 6)];
    for (account, followers) in lettered_followers {
        for follower in [READER].into_iter().chain(LETTERED.rev().take(followers)) {
            graph.follow(follower, account as User);
        }
    }

    // The users in the picture are spread over the celebrity's followers, so that they get their
    // copies one by one.
    let fans = settings.users * 9 / 10;
    let mut pictured = [READER].into_iter().chain(LETTERED.rev());
    let mut crowd = LETTERED.end..;
    for place in 0..fans {
        // One of the 12 pictured users is in the middle of each twelfth of the fans.
        let is_for_pictured = place % (fans / 12) == fans / 24;
        let next_pictured = if is_for_pictured { pictured.next() } else { None };
        graph.follow(next_pictured.or_else(|| crowd.next()).unwrap_or(READER), CELEBRITY);
    }

    // Everybody fills up with accounts of the crowd. The rank is drawn by inverting the integral of
    // the popularity 1 / (rank + `RANK_OFFSET`).
    let mut chance = stream(seed, "follows");
    let ranks = settings.users - LETTERED.end;
    let span = libm::log(1.0 + f64::from(ranks) / RANK_OFFSET);
    for user in 0..settings.users {
        while graph.follows(user).len() < settings.follows {
            let rank = RANK_OFFSET * (libm::exp(chance.unit() * span) - 1.0);
            graph.follow(user, LETTERED.end + rank as u32);
        }
    }
    graph
}

/// The posts before the run, oldest first.
pub fn history(users: u32, seed: u64, ids: &mut Snowflake) -> Vec<Post> {
    let mut chance = stream(seed, "history");
    let crowd = users - LETTERED.start;
    let count = u64::from(crowd * CROWD_POSTS_EACH);
    // Each account posts once in the first round. Later posts have random authors.
    let mut author =
        |index: u64| if index < crowd.into() { index as User } else { chance.below(crowd) };
    let earlier =
        (0..count).map(|post| (post * CROWD_UNTIL_MS / count, LETTERED.start + author(post)));
    let last = LAST_POSTS.map(|(seconds, role)| (seconds * 1_000, role as User));
    earlier.chain(last).filter_map(|(clock_ms, author)| new_post(ids, clock_ms, author)).collect()
}

/// All users in the order in which they have last opened the app. The reader is the last.
pub fn by_last_visit(users: u32) -> Vec<User> {
    // Multiples of the golden ratio spread evenly, so any share of the users has about that share
    // of A to K.
    let recency =
        |user: User| if user == READER { u64::MAX } else { user.wrapping_mul(0x9E37_79B9).into() };
    sim::order::sorted_by_key(0..users, |user| recency(*user))
}
