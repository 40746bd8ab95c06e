//! A graph on several shards. A user's whole list is on that user's shard.

use super::{Graph, Level, User};

explainer::choice! {
    pub enum Batching {
        PerList = ("list", "Each list"),
        PerShard = ("shard", "Each shard and hop"),
    }
}

/// The shard of each user, counted from 0.
#[derive(Clone, Hash)]
pub struct Placement(pub Vec<u32>);

pub struct Request {
    pub shard: u32,
    /// The users whose lists it asks for.
    pub users: Vec<User>,
}

impl Placement {
    pub fn shard(&self, user: User) -> u32 {
        self.0.get(user as usize).copied().unwrap_or(0)
    }

    /// How many follows lead to another shard. A friendship is two follows.
    pub fn crossing(&self, graph: &Graph) -> usize {
        graph.edges().filter(|(user, other)| self.shard(*user) != self.shard(*other)).count()
    }

    /// The requests of one hop. Hops cannot share one, because each needs the answers of the one
    /// before.
    pub fn requests(&self, level: &Level, batching: Batching) -> Vec<Request> {
        let mut requests: Vec<Request> = Vec::new();
        for &user in &level.read {
            let shard = self.shard(user);
            let batch = match batching {
                Batching::PerList => None,
                Batching::PerShard => requests.iter_mut().find(|request| request.shard == shard),
            };
            match batch {
                Some(request) => request.users.push(user),
                None => requests.push(Request { shard, users: vec![user] }),
            }
        }
        requests
    }
}
