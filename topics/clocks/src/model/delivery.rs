//! Causal delivery of messages between any two machines (Raynal, Schiper and Toueg, 1991).

use super::{MAX_MACHINES, Machine};

/// What a message carries: for each receiver, how many messages each sender is known to have sent
/// to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Header([[u32; MAX_MACHINES]; MAX_MACHINES]);

/// What one machine needs to hold a message back until the messages before it have been delivered.
#[derive(Clone, Debug)]
pub struct CausalOrder {
    me: usize,
    known: Header,
    /// How many messages of each sender have been delivered here.
    delivered: [u32; MAX_MACHINES],
}

fn index(machine: Machine) -> usize {
    usize::from(machine) % MAX_MACHINES
}

impl CausalOrder {
    pub fn new(me: Machine) -> CausalOrder {
        CausalOrder { me: index(me), known: Header::default(), delivered: [0; MAX_MACHINES] }
    }

    /// Counts a message that goes to each of these machines, and returns the header that all of
    /// them get.
    pub fn send(&mut self, receivers: impl Iterator<Item = Machine>) -> Header {
        for receiver in receivers {
            self.known.0[index(receiver)][self.me] += 1;
        }
        self.known
    }

    /// Whether every other message to this machine that the header counts has been delivered.
    pub fn can_deliver(&self, sender: Machine, header: &Header) -> bool {
        // The header counts this message, too.
        let mut delivered = self.delivered;
        delivered[index(sender)] += 1;

        let sent_to_me = &header.0[self.me];
        (0..MAX_MACHINES).all(|from| sent_to_me[from] <= delivered[from])
    }

    pub fn deliver(&mut self, sender: Machine, header: &Header) {
        self.delivered[index(sender)] += 1;
        let known_counts = self.known.0.as_flattened_mut();
        for (known, in_header) in known_counts.iter_mut().zip(header.0.as_flattened()) {
            *known = (*known).max(*in_header);
        }
    }
}
