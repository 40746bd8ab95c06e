//! Messages between replicas. None is lost: a message waits at its sender while either end is
//! offline.

use crate::model::Author;
use crate::model::ot::Edit;
use crate::model::sequence::Update;
use crate::replica::Replica;
use sim::Micros;
use sim::network::{Flight, InFlight};
use std::rc::Rc;

const SITES: usize = Author::ALL.len();

#[derive(Debug, Hash)]
pub enum Content {
    /// A whole state, and the sender's `Replica::reference` for the checks.
    State {
        state: Replica,
        reference: Box<Replica>,
    },
    Update(Update),
    Edit(Edit),
}

pub type Message = Flight<Author, Cargo>;

#[derive(Clone, Hash)]
pub struct Cargo {
    /// The edits that have waited together, or one state.
    pub contents: Vec<Rc<Content>>,
    /// Later messages have higher numbers.
    number: u32,
}

impl Cargo {
    /// The content that the picture explains. Of several updates, the first insert has the
    /// neighbours that others may share. Of several edits by position, only the last one's position
    /// still holds afterwards.
    pub fn representative(&self) -> Option<&Content> {
        let contents = || self.contents.iter().map(|content| &**content);
        let inserts = |content: &&Content| match content {
            Content::Update(update) => !update.inserted.is_empty(),
            _ => false,
        };
        contents().find(inserts).or(contents().next_back())
    }
}

#[derive(Clone, Hash)]
pub struct Network {
    pub travelling: InFlight<Author, Cargo>,
    /// Messages that wait because an end is offline: at most one for each sender and receiver.
    pub held: Vec<Message>,
    is_offline: [bool; SITES],
    /// Indexed by sender, then receiver.
    delays: [[Micros; SITES]; SITES],
    /// What each sender last sent to each receiver, for `repeat`.
    latest: [[Option<Rc<Content>>; SITES]; SITES],
    sent: u32,
}

impl Network {
    pub fn new(delay: Micros) -> Network {
        Network {
            travelling: InFlight::default(),
            held: Vec::new(),
            is_offline: [false; SITES],
            delays: [[delay; SITES]; SITES],
            latest: Default::default(),
            sent: 0,
        }
    }

    pub fn is_offline(&self, site: Author) -> bool {
        self.is_offline[site.index()]
    }

    /// Whether every replica has received every edit.
    pub fn is_quiet(&self) -> bool {
        self.travelling.is_empty() && self.held.is_empty()
    }

    pub fn has_sent(&self, from: Author) -> bool {
        self.latest[from.index()].iter().any(Option::is_some)
    }

    pub fn longest_delay(&self) -> Micros {
        self.delays.as_flattened().iter().copied().max().unwrap_or(0)
    }

    pub fn set_delay(&mut self, from: Author, to: Author, delay: Micros) {
        self.delays[from.index()][to.index()] = delay;
    }

    pub fn send(&mut self, at: Micros, from: Author, to: Author, content: Rc<Content>) {
        self.sent += 1;
        self.latest[from.index()][to.index()] = Some(content.clone());
        let cargo = Cargo { contents: vec![content], number: self.sent };
        self.dispatch(at, Message { from, to, left: at, arrives: at, cargo });
    }

    pub fn repeat(&mut self, at: Micros, from: Author) {
        for (to, content) in Author::ALL.into_iter().zip(self.latest[from.index()].clone()) {
            if let Some(content) = content {
                self.send(at, from, to, content);
            }
        }
    }

    /// Messages that are cut off on their way go back to their sender.
    pub fn set_offline(&mut self, at: Micros, site: Author, is_offline: bool) {
        self.is_offline[site.index()] = is_offline;
        let is_affected = |message: &Message| message.from == site || message.to == site;
        let affected = if is_offline {
            self.travelling.take_if(is_affected)
        } else {
            self.held.extract_if(.., |message| is_affected(message)).collect()
        };
        for message in affected {
            self.dispatch(at, message);
        }
    }

    fn dispatch(&mut self, at: Micros, message: Message) {
        if self.is_offline(message.from) || self.is_offline(message.to) {
            return self.hold(message);
        }
        let arrives = at + self.delays[message.from.index()][message.to.index()];
        self.travelling.send(Message { left: at, arrives, ..message });
    }

    /// Edits pile up, but a newer state takes the place of an older one.
    fn hold(&mut self, message: Message) {
        let is_state = matches!(
            message.cargo.contents.first().map(|content| &**content),
            Some(Content::State { .. })
        );
        match self.held.iter_mut().find(|held| (held.from, held.to) == (message.from, message.to)) {
            None => self.held.push(message),
            Some(held) if !is_state => held.cargo.contents.extend(message.cargo.contents),
            Some(held) if held.cargo.number < message.cargo.number => *held = message,
            Some(_) => {}
        }
    }
}
