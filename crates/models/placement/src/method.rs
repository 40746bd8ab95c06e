//! The two inputs of a [`Placement`](crate::Placement): the servers, and the method that places
//! keys on them.

use hashes::functions::HashFn;
use std::rc::Rc;

/// The properties of a server that decide which keys it gets.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The server's name, which is hashed for its points, scores or permutation.
    pub name: String,
    /// The server's weight in per cent: 100 is normal, and a server with 0 gets no keys. Weights
    /// other than 0 matter only to the plain ring, weighted ketama and weighted rendezvous.
    pub weight: u32,
    /// The tokens of a Cassandra node; other methods ignore them.
    pub tokens: Vec<i64>,
}

/// A server whose weight is above 0, with its index among all servers.
pub(super) type Eligible<'a> = (u32, &'a Server);

/// A way of placing keys on servers. Sizes are limited to [`MAX_POINTS`](super::MAX_POINTS) points
/// in all, and to [`MAX_TABLE`](super::MAX_TABLE) entries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Method {
    /// The plain ring (Karger et al. 1997). Point j of a server is at the hash of `name#j`. A
    /// server has `vnodes` × weight % points, rounded, but at least one. If points collide, the
    /// earlier server owns the position.
    Ring {
        /// The function that hashes the points of the ring and the keys.
        hash: HashFn,
        /// The number of points on the ring for a server of normal weight.
        vnodes: u32,
    },
    /// libmemcached 1.1.4, `MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED`: 160 points per server at equal
    /// weight, four per MD5 digest, in single-precision proportion to the weights. Server names are
    /// used as its `host:port` strings. If points collide, the earlier server owns the position.
    /// (libmemcached itself reads weight 0 as 1.)
    KetamaWeighted,
    /// libmemcached 1.1.4, `MEMCACHED_BEHAVIOR_KETAMA` with MD5: 100 points per server, one per
    /// digest; no weights.
    Ketama,
    /// golang/groupcache `consistenthash` (8c9f03a) with its default CRC-32. If points collide, the
    /// later server owns the position. No weights.
    Groupcache {
        /// Points per server; groupcache's HTTP pool uses 50.
        replicas: u32,
    },
    /// Apache Cassandra's Murmur3Partitioner with the tokens of the servers. Weights other than 0
    /// are ignored.
    Cassandra,
    /// Redis Cluster: a key belongs to a slot, and a table has the owner of each slot. Weights are
    /// ignored.
    RedisSlots {
        /// The server index of each of the 16,384 slots. A slot has no owner if its entry is
        /// missing, is `u16::MAX`, or is no index of a server.
        owner: Rc<Vec<u16>>,
    },
    /// The key's hash modulo the number of servers.
    ModN {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Jump consistent hash (Lamping and Veach 2014) of the key's hash. A 32-bit hash is used as it
    /// is, and not scaled to 64 bits.
    Jump {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Guava's `Hashing.consistentHash` of the key's hash. A 32-bit hash is used as it is, and not
    /// scaled to 64 bits.
    Guava {
        /// The function that hashes the keys.
        hash: HashFn,
    },
    /// Rendezvous hashing as in the Python package clandestined 1.1.0: MurmurHash3_x86_32 of
    /// `name-key`. A tie goes to the greater name, then to the earlier server.
    Rendezvous {
        /// MurmurHash3's seed.
        seed: u32,
    },
    /// Rendezvous with weights: the hash h of `name-key` gives a server the score −w / ln(h)
    /// (Schindelhauer and Schomaker 2005).
    WeightedRendezvous {
        /// MurmurHash3's seed.
        seed: u32,
    },
    /// dgryski/go-maglev (8961b9b). Its `Lookup` takes a `u64`: here that is the SipHash-2-4 of the
    /// key, with the SipHash key that go-maglev uses for names.
    MaglevSip {
        /// The number of entries in the lookup table; the caller must give a prime.
        size: u32,
    },
    /// kkdai/maglev (750c761): xxHash64, servers take turns in the order of their names.
    MaglevXx {
        /// The number of entries in the lookup table; the caller must give a prime.
        size: u32,
    },
}
