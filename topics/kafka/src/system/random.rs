//! The random numbers of a run.

use sim::random::{Stream, stream};
use std::hash::{Hash, Hasher};

/// One random stream per purpose, so that drawing from one stream does not affect the others.
#[derive(Clone, Debug)]
pub struct RandomStreams {
    /// The times at which producers make records.
    pub arrivals: Stream,
    /// The topic and the key of each record.
    pub keys: Stream,
    /// How long a consumer takes for each record.
    pub processing: Stream,
    /// The partitions for records without a key, and the member ids of KIP-848 consumers.
    pub sticky: Stream,
    /// Which records can never be processed.
    pub poison: Stream,
}

/// Hashes each stream's next value as a proxy for its internal state.
impl Hash for RandomStreams {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let streams = [&self.arrivals, &self.keys, &self.processing, &self.sticky, &self.poison];
        for stream in streams {
            stream.clone().next_u64().hash(state);
        }
    }
}

impl RandomStreams {
    pub fn new(seed: u64) -> RandomStreams {
        RandomStreams {
            arrivals: stream(seed, "kafka arrivals"),
            keys: stream(seed, "kafka keys"),
            processing: stream(seed, "kafka processing"),
            sticky: stream(seed, "kafka sticky partitions"),
            poison: stream(seed, "kafka poison"),
        }
    }
}
