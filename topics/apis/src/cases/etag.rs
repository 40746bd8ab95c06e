//! Lost updates. Ada and Ben both read a shopping list, add an item, and write the whole list back.
//! Ben's write erases Ada's item, unless it names the version that he read (`If-Match` with an
//! ETag), so that the server can refuse it.

use super::dialogue::Message;
use super::{Case, Script};
use crate::model::writes::List;
use crate::settings::Settings;

const ADA: usize = 0;
const SERVER: usize = 1;
const BEN: usize = 2;
pub const NAMES: [&str; 3] = ["Ada", "server", "Ben"];

#[derive(Clone, Hash)]
pub struct Writers {
    /// The list as each party has it.
    pub lists: [List; 3],
    pub messages: Vec<Message>,
    /// The items whose writes were confirmed.
    confirmed: Vec<&'static str>,
}

impl Writers {
    pub(super) fn new() -> Writers {
        let lists = [List::default(), List { items: vec!["milk"], version: 1 }, List::default()];
        Writers { lists, messages: Vec::new(), confirmed: Vec::new() }
    }

    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        self.read(ADA, settings, script);
        self.read(BEN, settings, script);
        self.add(ADA, "tea", settings, script);
        self.add(BEN, "jam", settings, script);
    }

    /// Ben reads the list again, and repeats his write.
    pub fn send(&mut self, settings: &Settings, script: &mut Script) {
        self.read(BEN, settings, script);
        self.add(BEN, "jam", settings, script);
    }

    pub fn stored(&self) -> &[&'static str] {
        &self.lists[SERVER].items
    }

    /// The first item whose write was confirmed, but which the server no longer has.
    pub fn lost(&self) -> Option<&'static str> {
        self.confirmed.iter().copied().find(|item| !self.stored().contains(item))
    }

    fn read(&mut self, reader: usize, settings: &Settings, script: &mut Script) {
        self.lists[reader] = self.lists[SERVER].clone();
        let words = if settings.if_match {
            format!("list, ETag v{}", self.lists[reader].version)
        } else {
            self.stored().join(", ")
        };
        self.record(
            Message::new(SERVER, reader, &words),
            format!("{} reads the list.", NAMES[reader]),
            script,
        );
    }

    fn add(&mut self, writer: usize, item: &'static str, settings: &Settings, script: &mut Script) {
        if !self.lists[writer].items.contains(&item) {
            self.lists[writer].items.push(item);
        }
        let List { items, version } = self.lists[writer].clone();
        let name = NAMES[writer];
        let words = if settings.if_match {
            format!("PUT If-Match v{version}")
        } else {
            format!("PUT {}", items.join(", "))
        };
        self.record(
            Message::new(writer, SERVER, &words),
            format!("{name} adds {item}, and sends the whole list."),
            script,
        );

        let status = self.lists[SERVER].put(&items, settings.if_match.then_some(version));
        let current = self.lists[SERVER].version;
        if status.is_success() {
            self.confirmed.push(item);
            self.lists[writer].version = current;
        }

        let note = match self.lost() {
            Some(lost) => format!("{name}’s list has replaced Ada’s. Her {lost} is gone."),
            None if status.is_success() => format!("The server stores {name}’s list."),
            None => {
                format!("{name} read v{version}, but the server has v{current}, so it refuses.")
            }
        };
        self.record(Message::answer(SERVER, writer, status), note, script);
    }

    /// Adds a message, and appends the resulting state to the script.
    fn record(&mut self, message: Message, note: String, script: &mut Script) {
        self.messages.push(message);
        script.push((Case::Etag(self.clone()), note));
    }
}
