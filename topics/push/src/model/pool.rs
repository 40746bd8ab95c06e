//! A browser's connections to one host, which all its tabs share.

#[derive(Clone, Copy, Debug, Hash, PartialEq)]
pub enum Transport {
    Http1,
    Http2,
    WebSocket,
}

/// Chromium's limit for connections to one host in HTTP/1.1.
pub const HTTP1_CONNECTIONS: usize = 6;

#[derive(Clone, Hash)]
pub struct Pool {
    transport: Transport,
    /// The tab that holds each connection, or each stream of HTTP/2.
    pub slots: Vec<Option<u32>>,
    /// The tabs without a connection, the oldest first.
    pub waiting: Vec<u32>,
}

impl Pool {
    pub fn new(transport: Transport) -> Pool {
        let slots =
            if transport == Transport::Http1 { vec![None; HTTP1_CONNECTIONS] } else { Vec::new() };
        Pool { transport, slots, waiting: Vec::new() }
    }

    pub fn open(&mut self, tab: u32) {
        match self.slots.iter_mut().find(|slot| slot.is_none()) {
            Some(slot) => *slot = Some(tab),
            None if self.transport == Transport::Http1 => self.waiting.push(tab),
            None => self.slots.push(Some(tab)),
        }
    }

    /// Returns the tab that takes over the connection.
    pub fn close(&mut self, tab: u32) -> Option<u32> {
        self.waiting.retain(|waiting| *waiting != tab);
        let slot = self.slots.iter_mut().find(|slot| **slot == Some(tab))?;
        *slot = if self.waiting.is_empty() { None } else { Some(self.waiting.remove(0)) };
        *slot
    }

    pub fn slot_of(&self, tab: u32) -> Option<usize> {
        self.slots.iter().position(|slot| *slot == Some(tab))
    }

    pub fn streams(&self) -> usize {
        self.slots.iter().flatten().count()
    }

    pub fn connections(&self) -> usize {
        if self.transport == Transport::Http2 { self.streams().min(1) } else { self.streams() }
    }
}
