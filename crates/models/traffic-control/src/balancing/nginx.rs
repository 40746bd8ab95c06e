//! Models server selection in an nginx 1.22 `upstream` group. Times are in whole seconds.
//!
//! nginx calls a server a *peer*. After `max_fails` failures, it leaves a peer out for
//! `fail_timeout` seconds (the *passive check*). The constants of the hash methods are nginx's, so
//! that a key goes to the same peer as there.

use hashes::crc32;
use sim::order;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Method {
    RoundRobin,
    LeastConn,
    IpHash,
    Hash,
    ConsistentHash,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Peer {
    weight: i64,
    pub is_down: bool,
    pub is_backup: bool,
    pub connections: i64,
    /// For both `max_conns` and `max_fails`, 0 means no limit.
    pub max_conns: i64,
    pub max_fails: i64,
    pub fail_timeout: u64,
    /// The weight used by smooth weighted round robin. Failures lower it, and it gradually recovers
    /// to `weight`.
    effective: i64,
    /// The peer's credit in smooth weighted round robin.
    current: i64,
    fails: i64,
    failed_at: u64,
    /// The start of the current `fail_timeout` period.
    checked_at: u64,
}

impl Peer {
    pub fn new(weight: i64) -> Peer {
        Peer { weight, effective: weight, max_fails: 1, fail_timeout: 10, ..Peer::default() }
    }

    pub fn set_weight(&mut self, weight: i64) {
        if weight != self.weight {
            self.weight = weight;
            self.effective = weight;
        }
    }

    /// Whether the passive check keeps the peer out.
    pub fn is_suspended(&self, now: u64) -> bool {
        let has_failed_too_often = self.max_fails > 0 && self.fails >= self.max_fails;
        has_failed_too_often && now - self.checked_at <= self.fail_timeout
    }

    pub fn is_full(&self) -> bool {
        self.max_conns > 0 && self.connections >= self.max_conns
    }

    pub fn is_usable(&self, now: u64) -> bool {
        !self.is_down && !self.is_suspended(now) && !self.is_full()
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Upstream {
    method: Method,
    pub peers: Vec<Peer>,
    /// For `ConsistentHash`, the sorted points as (hash, peer index).
    ring: Rc<Vec<(u64, u32)>>,
}

/// How many times a hash method rehashes to find a usable peer before it falls back to round robin.
const MOST_MISSES: usize = 20;

impl Upstream {
    /// `address` maps a peer's index to its `host:port`, which is hashed to place the peer on the
    /// hash ring.
    pub fn new(method: Method, peers: Vec<Peer>, address: &dyn Fn(usize) -> String) -> Upstream {
        let mut ring = Vec::new();
        if method == Method::ConsistentHash {
            for (index, peer) in peers.iter().enumerate() {
                let name = address(index).replace(':', "\0");
                let mut point = 0u32;
                for _ in 0..160 * peer.weight {
                    point = crc32(&[name.as_bytes(), &point.to_le_bytes()].concat());
                    ring.push((point.into(), index as u32));
                }
            }
            order::sort(&mut ring);
        }
        Upstream { method, peers, ring: Rc::new(ring) }
    }

    /// Picks a peer for a request. `key` is the client's IP address or the hash key. `tried` is a
    /// bit mask of the peers that the request has already tried.
    pub fn choose(&mut self, key: &[u8], tried: u32, now: u64) -> Option<usize> {
        let is_tried = |index: usize| (tried >> index) & 1 == 1;
        let all = (0..self.peers.len())
            .filter(|index| !is_tried(*index) && self.peers[*index].is_usable(now));
        let (backups, usable): (Vec<usize>, Vec<usize>) =
            all.partition(|index| self.peers[*index].is_backup);
        let mut usable = if usable.is_empty() { backups } else { usable };

        let mut chosen = self.hashed(key, &usable);
        if self.method == Method::LeastConn {
            // Compares connections per weight by cross-multiplying. Round robin breaks a tie.
            let load = |a: usize, per: usize| self.peers[a].connections * self.peers[per].weight;
            let least = usable.iter().copied().min_by(|a, b| load(*a, *b).cmp(&load(*b, *a)))?;
            usable.retain(|other| load(*other, least) == load(least, *other));
            chosen = (usable.len() == 1).then_some(least);
        }
        let chosen = chosen.or_else(|| self.round_robin(&usable))?;

        let peer = &mut self.peers[chosen];
        if now - peer.checked_at > peer.fail_timeout {
            peer.checked_at = now;
        }
        Some(chosen)
    }

    /// Smooth weighted round robin: every peer gains its weight as credit, and the one with the
    /// most credit is chosen and pays the total.
    fn round_robin(&mut self, among: &[usize]) -> Option<usize> {
        let mut total = 0;
        for index in among {
            let peer = &mut self.peers[*index];
            peer.current += peer.effective;
            total += peer.effective;
            peer.effective = peer.weight.min(peer.effective + 1);
        }
        let best = *among.iter().min_by_key(|index| -self.peers[**index].current)?;
        self.peers[best].current -= total;
        Some(best)
    }

    /// The first usable peer that the key's hashes lead to. `None` for methods that do not hash.
    fn hashed(&self, key: &[u8], usable: &[usize]) -> Option<usize> {
        let by_weight = |hash: u32| {
            let mut left =
                i64::from(hash).checked_rem(self.peers.iter().map(|peer| peer.weight).sum())?;
            self.peers.iter().position(|peer| {
                left -= peer.weight;
                left < 0
            })
        };
        let candidate = |(miss, hash): (usize, u32)| match self.method {
            Method::IpHash | Method::Hash => by_weight(hash),
            Method::ConsistentHash => self.on_ring(hash, miss),
            Method::RoundRobin | Method::LeastConn => None,
        };
        self.hashes(key).enumerate().map_while(candidate).find(|peer| usable.contains(peer))
    }

    /// The hash of a key, and then the hashes to try if it leads to a peer that is not usable.
    pub fn hashes(&self, key: &[u8]) -> impl Iterator<Item = u32> {
        let mut hash = if self.method == Method::IpHash { 89 } else { 0 };
        (0..=MOST_MISSES).map(move |miss| {
            match self.method {
                Method::IpHash => {
                    // Only the first three bytes of an IPv4 address count.
                    let network = if key.len() == 4 { &key[..3] } else { key };
                    hash = network
                        .iter()
                        .fold(hash, |hash, byte| (113 * hash + u32::from(*byte)) % 6271);
                }
                Method::Hash => {
                    let prefix = if miss == 0 { String::new() } else { miss.to_string() };
                    hash += (crc32(&[prefix.as_bytes(), key].concat()) >> 16) & 0x7fff;
                }
                Method::ConsistentHash => hash = crc32(key),
                Method::RoundRobin | Method::LeastConn => {}
            }
            hash
        })
    }

    /// The peer of the first point at or after `hash` on the ring, once `skipped` points are passed
    /// over.
    pub fn on_ring(&self, hash: u32, skipped: usize) -> Option<usize> {
        let first = self.ring.partition_point(|(point, _)| *point < hash.into());
        let (_, peer) = self.ring[(first + skipped).checked_rem(self.ring.len())?];
        Some(peer as usize)
    }

    /// Records the outcome of a request to peer `index`. Failures are ignored if the group has only
    /// one peer.
    pub fn report(&mut self, index: usize, has_failed: bool, now: u64) {
        let is_alone = self.peers.len() == 1;
        let peer = &mut self.peers[index];
        if has_failed && !is_alone {
            peer.fails += 1;
            peer.failed_at = now;
            peer.checked_at = now;
            if peer.max_fails != 0 {
                peer.effective -= peer.weight / peer.max_fails;
            }
            peer.effective = peer.effective.max(0);
        } else if peer.failed_at < peer.checked_at {
            peer.fails = 0;
        }
    }
}
