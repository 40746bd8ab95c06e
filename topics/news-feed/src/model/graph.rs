//! The graph of who follows whom, stored as a list in each direction for every user.

use super::User;
use sim::CowVec;

#[derive(Clone, Default, Hash)]
pub struct Graph {
    follows: CowVec<Vec<User>>,
    followers: CowVec<Vec<User>>,
}

/// One level of a breadth-first search along “follows”.
#[derive(Clone, Debug, Default, Hash)]
pub struct Hop {
    /// The users that no earlier hop has reached.
    pub reached: Vec<Reached>,
    /// How many rows of the table of follows this hop has read.
    pub rows: usize,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Reached {
    pub user: User,
    /// The index, in the hop before, of the first user who follows this one.
    pub via: u32,
}

impl Graph {
    pub fn new(users: u32) -> Graph {
        let mut graph = Graph::default();
        for _ in 0..users {
            graph.follows.push(Vec::new());
            graph.followers.push(Vec::new());
        }
        graph
    }

    pub fn users(&self) -> u32 {
        self.follows.len() as u32
    }

    pub fn follows(&self, user: User) -> &[User] {
        self.follows.get(user as usize).map_or(&[], Vec::as_slice)
    }

    /// Every follow, as the user and the account.
    pub fn edges(&self) -> impl Iterator<Item = (User, User)> {
        (0..self.users())
            .flat_map(|user| self.follows(user).iter().map(move |account| (user, *account)))
    }

    /// The followers of an account, in the order in which they came.
    pub fn followers(&self, account: User) -> &[User] {
        self.followers.get(account as usize).map_or(&[], Vec::as_slice)
    }

    /// Returns `false` if the user follows the account already, is that account, or if either does
    /// not exist.
    pub fn follow(&mut self, user: User, account: User) -> bool {
        let is_new = user != account
            && user.max(account) < self.users()
            && !self.follows(user).contains(&account);
        if is_new {
            self.follows.entry(user as usize).push(account);
            self.followers.entry(account as usize).push(user);
        }
        is_new
    }

    /// Returns `false` if the user does not follow the account.
    pub fn unfollow(&mut self, user: User, account: User) -> bool {
        let was_following = self.follows(user).contains(&account);
        if was_following {
            self.follows.entry(user as usize).retain(|other| *other != account);
            self.followers.entry(account as usize).retain(|other| *other != user);
        }
        was_following
    }

    /// The accounts that a user follows, those that these follow, and so on: `depth` hops.
    pub fn hops(&self, start: User, depth: usize) -> Vec<Hop> {
        let mut is_known: Vec<_> = (0..self.users()).map(|user| user == start).collect();
        let mut frontier = vec![Reached { user: start, via: 0 }];
        let mut hops = Vec::new();
        for _ in 0..depth {
            let mut hop = Hop::default();
            for (via, from) in (0..).zip(&frontier) {
                for &user in self.follows(from.user) {
                    hop.rows += 1;
                    if let Some(is_known) = is_known.get_mut(user as usize)
                        && !*is_known
                    {
                        *is_known = true;
                        hop.reached.push(Reached { user, via });
                    }
                }
            }
            frontier.clone_from(&hop.reached);
            hops.push(hop);
        }
        hops
    }
}
