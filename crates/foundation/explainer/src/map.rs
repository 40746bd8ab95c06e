//! The components of a large web system. The topic `scale-out` builds that system step by step, and
//! each component links to the topics that explain it (`Listing::map_link`).

/// Do not reorder the variants: links name a component by its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Component {
    Dns,
    Users,
    Cdn,
    SecondSite,
    Balancer,
    Monitoring,
    Sessions,
    Web,
    Queue,
    Cache,
    Database,
    Workers,
    Replicas,
    Functions,
    Shards,
}
use Component::*;

pub const COMPONENTS: [Component; 15] = [
    Dns, Users, Cdn, SecondSite, Balancer, Monitoring, Sessions, Web, Queue, Cache, Database,
    Workers, Replicas, Functions, Shards,
];

impl Component {
    /// The name, and a shorter one for narrow screens.
    pub fn names(self) -> [&'static str; 2] {
        match self {
            Dns => ["DNS"; 2],
            Users => ["Users"; 2],
            Cdn => ["CDN"; 2],
            SecondSite => ["Second data centre", "2nd site"],
            Balancer => ["Load balancer", "Balancer"],
            Monitoring => ["Monitoring", "Monitor"],
            Sessions => ["Session store", "Sessions"],
            Web => ["Web servers", "Web"],
            Queue => ["Queue"; 2],
            Cache => ["Cache"; 2],
            Database => ["Database"; 2],
            Workers => ["Workers"; 2],
            Replicas => ["Read replicas", "Replicas"],
            Functions => ["Split by function", "Split DB"],
            Shards => ["Shards"; 2],
        }
    }
}
