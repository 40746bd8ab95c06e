//! The members, keys, pages and servers that the reader can click in a picture, each with its
//! action.

use super::console::Console;
use super::{Lab, Stage};
use crate::model::Bytes;
use crate::model::persistence::PAGES;
use crate::model::protocol::printable;
use crate::model::value::Value;
use crate::settings::{Action, Show};
use explainer::words::shortened;

const MOST_ITEMS: usize = 100;

pub struct Item {
    /// The member or key, or the number of the page or server.
    pub id: Bytes,
    pub name: String,
    /// What the action's button says.
    pub label: String,
    pub act: Action,
}

impl Item {
    fn new(verb: &str, noun: &str, id: &[u8], act: Action) -> Item {
        let name = format!("{noun} {}", shortened(&word(id), 20));
        Item { id: id.to_vec(), label: format!("{verb} {name}"), name, act }
    }
}

impl Lab {
    pub fn items(&self) -> Vec<Item> {
        let numbered = |verb: &str, noun: &str, action: fn(u32) -> Action, count: u32| {
            (1..=count)
                .map(|number| Item::new(verb, noun, number.to_string().as_bytes(), action(number)))
                .collect()
        };
        match &self.stage {
            Stage::Console(console) => console_items(console, self.settings.show),
            Stage::Snapshot(..) => numbered("Change", "page", Action::Write, PAGES),
            Stage::Lock(locking) => {
                numbered("Restart", "server", Action::Restart, locking.lock.servers.len() as u32)
            }
            _ => Vec::new(),
        }
    }
}

fn console_items(console: &Console, chosen: Show) -> Vec<Item> {
    let player = |verb: &str, command: &str, member: &Bytes| {
        Item::new(verb, "player", member, Action::Run(format!("{command} {}", word(member))))
    };
    let read = |key: &Bytes| {
        let (verb, range) = match console.server.peek(key) {
            None | Some(Value::Text { .. }) => ("GET", ""),
            Some(Value::List(_)) => ("LRANGE", " 0 -1"),
            Some(Value::Hash(_)) => ("HGETALL", ""),
            Some(Value::Set(_)) => ("SMEMBERS", ""),
            Some(Value::Sorted(_)) => ("ZRANGE", " 0 -1"),
        };
        Item::new("Read", "key", key, Action::Run(format!("{verb} {}{range}", word(key))))
    };
    match (console.picture(chosen), console.sorted_set()) {
        (Show::Board, Some(set)) if set.list.count() <= MOST_ITEMS => {
            let find = format!("ZRANK {}", word(&console.key));
            set.list.iter().map(|node| player("Find", &find, &node.member)).collect()
        }
        (Show::Board | Show::Memory, _) => Vec::new(),
        (Show::Sets, _) => {
            let online = console.members("online");
            let offline =
                console.members("friends").iter().filter(|member| !online.contains(member));
            let leaving = online.iter().map(|member| player("Disconnect", "SREM online", member));
            leaving
                .chain(offline.map(|member| player("Connect", "SADD online", member)))
                .take(MOST_ITEMS)
                .collect()
        }
        (Show::Expiry, _) => console.sessions.iter().map(read).collect(),
        _ => console.server.keys.iter().take(MOST_ITEMS).map(|(key, _)| read(key)).collect(),
    }
}

/// A key or a member as a word of a command.
fn word(bytes: &[u8]) -> String {
    let is_plain = !bytes.is_empty() && bytes.iter().all(u8::is_ascii_alphanumeric);
    if is_plain { printable(bytes) } else { format!("\"{}\"", printable(bytes)) }
}
