//! The components of a large web system. The explainer of scaling out builds them, and they lead to
//! other explainers.

/// Links name a component by its place in this order.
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
