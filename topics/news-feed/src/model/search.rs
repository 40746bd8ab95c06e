//! Breadth-first searches, and what they ask of a database. A hop reads all its lists before it
//! looks at any of them, as a client does that sends its requests at the same time.

use super::{Graph, User};

explainer::choice! {
    pub enum Ends {
        One = ("one", "One end"),
        Both = ("both", "Both ends"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Side {
    /// From the start, along “follows”.
    Start,
    /// From the target, against “follows”.
    Target,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Found {
    pub user: User,
    /// The owner of the first list that names this user.
    pub via: User,
    /// How many lists of the level name this user. In the second level, that is the number of
    /// mutual friends.
    pub mentions: u32,
}

/// One hop of one side.
#[derive(Clone, Debug, Hash)]
pub struct Level {
    pub side: Side,
    /// The users whose lists are read.
    pub read: Vec<User>,
    /// The users who are new to this side.
    pub found: Vec<Found>,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Search {
    pub levels: Vec<Level>,
    /// A shortest path with both its ends. It is empty if there is none, or if the search has no
    /// target.
    pub path: Vec<User>,
}

/// The state of a breadth-first search from one end.
struct Wave {
    side: Side,
    /// For each known user, the one before. The origin has itself.
    via: Vec<Option<User>>,
    /// The users whose lists the next hop reads.
    frontier: Vec<User>,
}

impl Wave {
    fn new(graph: &Graph, origin: User, side: Side) -> Wave {
        let via = (0..graph.users()).map(|user| (user == origin).then_some(user)).collect();
        Wave { side, via, frontier: vec![origin] }
    }

    fn before(&self, user: User) -> Option<User> {
        *self.via.get(user as usize)?
    }

    /// Reads the lists of the frontier. The users who are new in them become the next frontier.
    fn hop(&mut self, graph: &Graph) -> Level {
        let read = std::mem::take(&mut self.frontier);
        let mut mentions = vec![0; self.via.len()];
        let mut found = Vec::new();
        for &via in &read {
            let neighbours = match self.side {
                Side::Start => graph.follows(via),
                Side::Target => graph.followers(via),
            };
            for &user in neighbours {
                mentions[user as usize] += 1;
                if let Some(unknown @ None) = self.via.get_mut(user as usize) {
                    *unknown = Some(via);
                    self.frontier.push(user);
                    found.push(Found { user, via, mentions: 0 });
                }
            }
        }

        for found in &mut found {
            found.mentions = mentions[found.user as usize];
        }
        Level { side: self.side, read, found }
    }

    /// The path from a known user back to the origin, with both ends.
    fn way_back(&self, from: User) -> impl Iterator<Item = User> {
        std::iter::successors(Some(from), |user| self.before(*user).filter(|before| before != user))
    }
}

impl Search {
    /// Finds everybody within this many hops.
    pub fn around(graph: &Graph, start: User, hops: usize) -> Search {
        let mut wave = Wave::new(graph, start, Side::Start);
        let levels =
            (0..hops).map(|_| wave.hop(graph)).take_while(|level| !level.read.is_empty()).collect();
        Search { levels, path: Vec::new() }
    }

    /// Finds a shortest path. From both ends, the side with fewer lists to read makes the next hop.
    pub fn between(graph: &Graph, start: User, target: User, ends: Ends) -> Search {
        let mut forward = Wave::new(graph, start, Side::Start);
        let mut backward = Wave::new(graph, target, Side::Target);
        let mut search = Search::default();
        let mut meeting = (start == target).then_some(start);
        while meeting.is_none() && !forward.frontier.is_empty() && !backward.frontier.is_empty() {
            let goes_backward =
                ends == Ends::Both && backward.frontier.len() < forward.frontier.len();
            let (wave, other) =
                if goes_backward { (&mut backward, &forward) } else { (&mut forward, &backward) };
            search.levels.push(wave.hop(graph));
            meeting = wave.frontier.iter().copied().find(|user| other.before(*user).is_some());
        }

        if let Some(meeting) = meeting {
            search.path.extend(forward.way_back(meeting));
            search.path.reverse();
            search.path.extend(backward.way_back(meeting).skip(1));
        }
        search
    }
}

/// The users whose lists these levels read, in order.
pub fn lists_read(levels: &[Level]) -> impl Iterator<Item = (Side, User)> {
    levels.iter().flat_map(|level| level.read.iter().map(|user| (level.side, *user)))
}
