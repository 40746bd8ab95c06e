//! Imports the user's own keys and servers: from plain lists, from the output of tools for
//! Cassandra and Redis Cluster, and from the configuration of proxies.
//!
//! Each entry of [`IMPORTS`] is one format. Its `fit` says how sure it is that a pasted text has
//! that format. Its `read` parses the text, and returns *findings* (faults, risks and notes for the
//! user) with the data to simulate. The rest of this file is shared by the formats.

mod diagnosis;
mod keys;
mod link;
mod nodetool;
mod redis;
mod servers;
mod tables;
mod whole_lines;
mod wrapped;

use crate::KeySet;
use ::link::shorten;
use explainer::grouped;
use explainer::own_data::{Finding, Import, InputMode, Rank, Span};
use explainer::words::{listed, percent_number};
use parsers::cells::Separator;
use sim::decimal;
use std::any::Any;
use std::collections::BTreeSet;
use std::rc::Rc;
use xxhash_rust::xxh64::xxh64;

const MAX_SERVERS: usize = 1_000;
const MAX_NAME_BYTES: usize = 100;
const MAX_KEYS: usize = 1_000_000;
const MAX_KEY_BYTES: usize = 1_024;
/// A node with this many times its fair share is reported as overloaded.
const UNEVEN_RATIO: f64 = 1.15;
/// This many lines decide whether a text is a list of keys or servers.
const EXAMINED_LINES: usize = 50;

pub const IMPORTS: &[Import] = &[
    Import {
        key: "keys",
        kind: "keys",
        title: "Keys",
        hint: "One key per line, up to 1,000,000 keys or 64 MB. You can paste the output of \
               “redis-cli --scan”.",
        example: "user:8812\nuser:1047\ncart:77\nsession:ab12",
        fit: keys::fit,
        fields: include_str!("keys/fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: parsers::records::MOST_BYTES,
        read: keys::read,
    },
    Import {
        key: "servers",
        kind: "servers",
        title: "Servers",
        hint: "One server per line: its name and, if you like, its weight (2 or 200% is twice the \
               normal weight). You can also paste the configuration of nginx, HAProxy or \
               twemproxy.",
        example: "cache-a 1\ncache-b 2\ncache-c 50%",
        fit: servers::fit,
        fields: include_str!("servers/fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: parsers::proxy::MOST_BYTES,
        read: servers::read,
    },
    Import {
        key: "nodetool",
        kind: "cassandra",
        title: "nodetool ring",
        hint: "The output of “nodetool status” or “nodetool ring” on any node of a Cassandra or \
               Scylla cluster.",
        example: "Datacenter: dc1\n\
             ==========\n\
             Address    Rack   Status State   Load        Owns    Token\n                                                     3074457345618258602\n\
             10.0.0.1   rack1  Up     Normal  105.94 KiB  33.3%   -9223372036854775808\n\
             10.0.0.2   rack1  Up     Normal  99.10 KiB   33.3%   -3074457345618258603\n\
             10.0.0.3   rack1  Up     Normal  101.7 KiB   33.3%   3074457345618258602",
        fit: nodetool::fit,
        fields: include_str!("nodetool/fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 16 << 20,
        read: nodetool::read,
    },
    Import {
        key: "redis",
        kind: "redis",
        title: "redis-cli cluster nodes",
        hint: "The output of “redis-cli cluster nodes” on any node of a Redis or Valkey cluster.",
        example: "e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460\n\
                  67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.0.2:6379@16379 master - 0 1426238316232 2 connected 5461-10922\n\
                  292f8b365bb7edb5e285caf0b7e6ddc7265d2f4f 10.0.0.3:6379@16379 master - 0 1426238318243 3 connected 10923-16383",
        fit: redis::fit,
        fields: include_str!("redis/fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 4 << 20,
        read: redis::read,
    },
    diagnosis::IMPORT,
];

/// A server imported from the user's data.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OwnServer {
    pub name: String,
    /// The weight of the server in per cent; 100 is the normal weight.
    pub weight: u32,
    /// The server's tokens in Cassandra; empty for other systems.
    pub tokens: Vec<i64>,
    /// The server's rack in Cassandra, counted from 0.
    pub rack: u16,
    /// Whether the server is down at the start of the run.
    pub down: bool,
}

/// The user's own keys, servers and Redis slots. They leave the browser only if the user shares a
/// link.
#[derive(Clone, Debug, Default)]
pub struct Data {
    pub keys: Option<Rc<KeySet>>,
    pub servers: Option<Rc<Vec<OwnServer>>>,
    /// For Redis Cluster: the index of each slot's server; `u16::MAX` for a slot without a server.
    pub slots: Option<Rc<Vec<u16>>>,
}

impl Data {
    /// The number of racks, if the user's servers are in more than one.
    pub fn rack_count(&self) -> Option<u16> {
        let last = self.servers.as_ref()?.iter().map(|server| server.rack).max()?;
        (last > 0).then_some(last + 1)
    }
}

/// The data that an import has produced.
enum ImportedData {
    Keys(Rc<KeySet>),
    Servers(Rc<Vec<OwnServer>>),
    Slots(Rc<Vec<OwnServer>>, Rc<Vec<u16>>),
}

/// Stores the result of an import, which is an [`ImportedData`], in `data`.
pub fn adopt(data: &mut Data, made: Box<dyn Any>) {
    match made.downcast::<ImportedData>().map(|made| *made) {
        Ok(ImportedData::Keys(keys)) => data.keys = Some(keys),
        Ok(ImportedData::Servers(servers)) => {
            data.servers = Some(servers);
            data.slots = None;
        }
        Ok(ImportedData::Slots(servers, slots)) => {
            data.servers = Some(servers);
            data.slots = Some(slots);
        }
        Err(_) => {}
    }
}

/// A list of keys in which none is repeated.
#[derive(Default)]
struct KeyList {
    keys: KeySet,
    /// The hashes of the keys.
    seen: BTreeSet<u64>,
    repeated: usize,
    /// Whether a key was refused because of the limit.
    is_full: bool,
}

impl KeyList {
    /// Adds a key, unless it is empty, too long or repeated.
    fn add(&mut self, key: &[u8]) -> Result<(), String> {
        if key.is_empty() {
            return Ok(());
        }
        if key.len() > MAX_KEY_BYTES {
            let length = grouped(key.len() as i64);
            return Err(format!(
                "the key has {length} bytes; shorten it to at most {}",
                grouped(MAX_KEY_BYTES as i64)
            ));
        }
        if self.keys.len() >= MAX_KEYS {
            self.is_full = true;
            return Err(format!(
                "{} keys were read; the rest was left out",
                grouped(MAX_KEYS as i64)
            ));
        }
        if self.seen.insert(xxh64(key, 0)) {
            self.keys.push(key);
        } else {
            self.repeated += 1;
        }
        Ok(())
    }
}

/// A list of servers in which no two have the same name.
#[derive(Default)]
struct ServerList {
    servers: Vec<OwnServer>,
    /// The hashes of the names.
    seen: BTreeSet<u64>,
    /// Whether a server was refused because of the limit.
    is_full: bool,
}

impl ServerList {
    fn has(&self, name: &str) -> bool {
        self.seen.contains(&xxh64(name.as_bytes(), 0))
    }

    fn add(&mut self, name: &str, weight: u32) -> Result<&mut OwnServer, String> {
        if name.len() > MAX_NAME_BYTES {
            return Err(format!("the name has more than {MAX_NAME_BYTES} bytes; shorten it"));
        }
        if self.has(name) {
            return Err(format!("the list already has a server with the name “{}”", shorten(name)));
        }
        let server = self.servers.len();
        if server >= MAX_SERVERS {
            self.is_full = true;
            return Err(format!(
                "this server is left out, because at most {} servers are allowed",
                grouped(MAX_SERVERS as i64)
            ));
        }
        self.seen.insert(xxh64(name.as_bytes(), 0));
        self.servers.push(OwnServer {
            name: name.to_string(),
            weight,
            tokens: Vec::new(),
            rack: 0,
            down: false,
        });
        Ok(&mut self.servers[server])
    }
}

/// “a”, “a and b”, or “a, b and 3 more”. `None` if there are no names.
fn list_names<'a>(names: impl IntoIterator<Item = &'a str>) -> Option<String> {
    let mut seen = BTreeSet::new();
    let mut all: Vec<_> =
        names.into_iter().filter(|name| seen.insert(*name)).map(shorten).collect();
    if all.len() > 3 {
        all.truncate(2);
        all.push(format!("{} more", grouped(seen.len() as i64 - 2)));
    }
    (!all.is_empty()).then(|| listed(&all))
}

/// The servers that a finding is about: their names as one phrase, and their places in the paste.
struct NamedServers {
    names: String,
    is_plural: bool,
    cells: Vec<Span>,
}

impl NamedServers {
    fn of<'a>(servers: impl Iterator<Item = (&'a str, Span)>) -> Option<NamedServers> {
        let (names, cells): (Vec<_>, _) = servers.unzip();
        Some(NamedServers {
            is_plural: names.iter().any(|name| *name != names[0]),
            names: list_names(names)?,
            cells,
        })
    }

    /// Makes a finding with the headline `head`, in which WHO is replaced by the names. An “is” or
    /// “has” after it is put into the plural if necessary.
    fn finding(self, rank: Rank, head: &str) -> Finding {
        let plural = head.replace("WHO is", "WHO are").replace("WHO has", "WHO have");
        let head = if self.is_plural { &plural } else { head };
        Finding::new(rank, head.replace("WHO", &self.names)).on(self.cells)
    }
}

/// Looks up why a text cannot be imported. Each line of `table` has some phrases and then the
/// message for a text that contains one of them, all separated by tabs.
fn refusal(text: &str, table: &'static str) -> Option<&'static str> {
    let mut entries = table.lines().filter_map(|line| line.rsplit_once('\t'));
    entries
        .find(|(signs, _)| signs.split('\t').any(|sign| text.contains(sign)))
        .map(|(_, answer)| answer)
}

/// Whether more than half of the first lines are of a kind.
fn is_mostly(text: &str, is_of_kind: impl Fn(&str) -> bool) -> bool {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty()).take(EXAMINED_LINES);
    2 * lines().filter(|line| is_of_kind(line)).count() > lines().count()
}

/// The first column separator, such as a comma or `|`, that occurs between or around the cells.
fn separator(line: &str) -> Option<Separator> {
    Separator::SIGNS.into_iter().find(|sign| sign.split(line) != Separator::None.split(line))
}

/// Formats a fraction as a percentage, without decimals from 10% upwards.
fn whole_percent(share: f64) -> String {
    (if share < 0.1 { percent_number(share) } else { decimal::fixed(share * 100.0, 0) }) + "%"
}
