//! The made-up network for graph queries, which is small enough to draw. It has four communities,
//! each a disc in which every member has a fixed position (a *seat*). Members who sit close
//! together are usually friends, and a few friendships (*bridges*) join different communities.

use crate::model::{Graph, User};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use sim::random::stream;

pub const COMMUNITIES: u32 = 4;
pub const MEMBERS: u32 = 20;
pub const PEOPLE: u32 = COMMUNITIES * MEMBERS;

const GOLDEN_ANGLE: f32 = 2.399_963;
/// The share of a disc's area that the middle seat has for itself.
const MIDDLE_ROOM: f32 = 0.07;
/// Members who sit closer than this, in radii of their community, may be friends.
const NEARBY: f32 = 0.63;
const FRIENDS_PERCENT: u32 = 90;
/// The distance between the middles of two communities, in radii.
const SPACING: f32 = 2.3;
/// A friendship between communities is the shortest of this many random ones, so that it passes few
/// other people.
const BRIDGE_CANDIDATES: u32 = 16;
/// The pairs of communities, in the order in which they get bridges.
const BRIDGED: [(u32, u32); 6] = [(0, 1), (2, 3), (0, 2), (1, 3), (0, 3), (1, 2)];

pub fn community(person: User) -> u32 {
    person / MEMBERS
}

pub fn subject(person: User) -> Subject {
    SubjectKind::Person.subject(person + 1)
}

/// One of `of` seats in a disc of radius 1, arranged like the seeds of a sunflower.
pub fn seat(place: u32, of: u32) -> (f32, f32) {
    if place == 0 {
        return (0.0, 0.0);
    }
    let radius = libm::sqrtf(MIDDLE_ROOM + (1.0 - MIDDLE_ROOM) * place as f32 / (of - 1) as f32);
    let (sine, cosine) = libm::sincosf(place as f32 * GOLDEN_ANGLE);
    (radius * sine, -radius * cosine)
}

/// A person's place on the map of all communities, as shares of its width and height.
pub fn home(person: User) -> (f32, f32) {
    let (x, y) = seat(person % MEMBERS, MEMBERS);
    let share = |offset: f32, nth: u32| (1.0 + offset + nth as f32 * SPACING) / (2.0 + SPACING);
    (share(x, community(person) % 2), share(y, community(person) / 2))
}

/// The friendships, each as two follows. `bridges` of them join different communities.
pub fn graph(bridges: usize, seed: u64) -> Graph {
    let homes: Vec<_> = (0..PEOPLE).map(home).collect();
    let distance = |(one, other): (User, User)| {
        let (one_x, one_y) = homes[one as usize];
        let (other_x, other_y) = homes[other as usize];
        libm::hypotf(one_x - other_x, one_y - other_y) * (2.0 + SPACING)
    };

    let mut graph = Graph::new(PEOPLE);
    let mut befriend = |(one, other)| graph.follow(one, other) && graph.follow(other, one);
    let mut chance = stream(seed, "friendships");
    for person in 0..PEOPLE {
        for other in community(person) * MEMBERS..person {
            if distance((person, other)) < NEARBY && chance.below(100) < FRIENDS_PERCENT {
                befriend((person, other));
            }
        }
    }

    // The bridges.
    let mut member = |community: u32| community * MEMBERS + chance.below(MEMBERS);
    for (one, other) in BRIDGED.into_iter().cycle().take(bridges) {
        loop {
            let candidates = (0..BRIDGE_CANDIDATES).map(|_| (member(one), member(other)));
            let shortest = candidates.min_by(|a, b| distance(*a).total_cmp(&distance(*b)));
            // Two who are friends already do not count, so the draw is repeated.
            if shortest.is_some_and(&mut befriend) {
                break;
            }
        }
    }
    graph
}
