//! Small requests that wait for the connections of a pool. A connection carries one at a time.

use crate::settings::{Connection, Settings};
use sim::Micros;

pub const REQUESTS: u32 = 12;

/// The time during which one request occupies a connection.
#[derive(Clone, Copy, Hash)]
pub struct Turn {
    /// The index of the connection.
    pub lane: u32,
    pub begins: Micros,
    pub opens_connection: bool,
    pub ends: Micros,
}

/// Gives each request, in order, to the connection that is free first.
pub fn turns(settings: &Settings) -> Vec<Turn> {
    let mut free_from = vec![0; settings.pool as usize];
    let take_turn = |_| {
        let (lane, free) = (0..).zip(&mut free_from).min_by_key(|(_, free)| **free)?;
        let begins = *free;
        let opens_connection = begins == 0 || settings.connection == Connection::New;
        let handshakes = if opens_connection { settings.handshakes().len() as Micros } else { 0 };
        *free += (handshakes + 1) * settings.rtt.micros();
        Some(Turn { lane, begins, opens_connection, ends: *free })
    };
    (0..REQUESTS).filter_map(take_turn).collect()
}
