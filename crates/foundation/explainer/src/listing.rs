//! A topic's entry on the front page: its category, thumbnail and search terms. Each topic has a
//! constant `LISTING` in its module `listing`.

pub use crate::map::Component;

#[derive(Clone, Copy)]
pub struct Listing {
    pub category: Category,
    /// The front page draws a large web system. This is the component of it that links to the
    /// topic, and the text of that link.
    pub map_link: Option<(Component, &'static str)>,
    pub thumbnail: Thumbnail<'static>,
    /// Terms that people search for, separated by commas. Each lesson has its own in its file.
    pub terms: &'static str,
}

/// A topic's small picture, without text. The command `native thumbnail` draws one to try it out.
#[derive(Clone, Copy)]
pub struct Thumbnail<'a> {
    /// Settings, actions and the moment, as in a link.
    pub run: &'a str,
    /// The keys of the picture's optional layers to draw.
    pub parts: &'a [&'a str],
    /// The left, top, right and bottom edge of the crop, in per cent of an article's figure.
    pub edges: [u8; 4],
}

/// The edges that crop nothing.
pub const WHOLE: [u8; 4] = [0, 0, 100, 100];

/// A theme in the gallery of all topics, in the gallery's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Category {
    Traffic,
    Replication,
    Placement,
    Messaging,
    Coordination,
    Storage,
    Transactions,
    Network,
    Services,
    Finding,
    Planning,
    Designs,
    Workshop,
}

impl Category {
    pub fn title(self) -> &'static str {
        match self {
            Category::Traffic => "Traffic and overload",
            Category::Replication => "Replicas and consistency",
            Category::Placement => "Sharding and caching",
            Category::Messaging => "Messages and order",
            Category::Coordination => "Consensus and membership",
            Category::Storage => "Storage and indexes",
            Category::Transactions => "Transactions",
            Category::Network => "The way to the server",
            Category::Services => "Running services",
            Category::Finding => "Finding things",
            Category::Planning => "Planning a system",
            Category::Designs => "Whole designs",
            Category::Workshop => "Make one yourself",
        }
    }

    /// The sentence under the category's title.
    pub fn about(self) -> &'static str {
        match self {
            Category::Traffic => "More arrives than one machine can take.",
            Category::Replication => "Copies keep data safe, until they disagree.",
            Category::Placement => "Where a key lives, and where its copy waits.",
            Category::Messaging => "Queues, streams, and what came first.",
            Category::Coordination => "Many machines, one decision.",
            Category::Storage => "What one database does with your rows.",
            Category::Transactions => "All of it happens, or none of it.",
            Category::Network => "Between a user and your code.",
            Category::Services => "Many programs that must act as one.",
            Category::Finding => "Ten answers out of a billion.",
            Category::Planning => "The numbers to know before you build.",
            Category::Designs => "The parts, put together.",
            Category::Workshop => "Send traffic through your own design, and break it.",
        }
    }
}
