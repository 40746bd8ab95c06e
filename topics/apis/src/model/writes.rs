//! Requests that change something: HTTP's methods, idempotency keys and conditional updates.

use super::Status;

explainer::choice! {
    pub enum Method {
        Post = ("post", "POST"),
        Put = ("put", "PUT"),
        Patch = ("patch", "PATCH"),
        Delete = ("delete", "DELETE"),
        Get = ("get", "GET"),
    }
}

explainer::choice! {
    pub enum Keeping {
        None = ("none", "No key"),
        After = ("after", "Stored after the work"),
        Before = ("before", "Reserved before it"),
    }
}

/// What the server knows about an idempotency key.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum KeyState {
    Unknown,
    Reserved,
    Done(Status),
}

/// A server that gets the same request several times.
#[derive(Clone, Hash)]
pub struct Shop {
    /// The quantity of each order.
    pub orders: Vec<u32>,
    pub key: KeyState,
}

impl Shop {
    /// All methods but POST need an order to work on.
    pub fn before(method: Method) -> Shop {
        Shop {
            orders: if method == Method::Post { vec![] } else { vec![1] },
            key: KeyState::Unknown,
        }
    }

    /// Looks the key up. Returns an answer if the work must not be done.
    pub fn begin(&mut self, keeping: Keeping) -> Option<Status> {
        match self.key {
            KeyState::Done(saved) => return Some(saved),
            KeyState::Reserved => return Some(Status::Conflict),
            KeyState::Unknown if keeping == Keeping::Before => self.key = KeyState::Reserved,
            KeyState::Unknown => {}
        }
        None
    }

    /// Does the work and saves its answer, in one transaction.
    pub fn finish(&mut self, method: Method, keeping: Keeping) -> Status {
        let status = self.apply(method);
        if keeping != Keeping::None {
            self.key = KeyState::Done(status);
        }
        status
    }

    fn apply(&mut self, method: Method) -> Status {
        match (method, self.orders.first_mut()) {
            (Method::Post, _) => {
                self.orders.push(1);
                return Status::Created;
            }
            (_, None) => return Status::NotFound,
            (Method::Delete, _) => {
                self.orders.remove(0);
                return Status::NoContent;
            }
            (Method::Put, Some(quantity)) => *quantity = 3,
            (Method::Patch, Some(quantity)) => *quantity += 1,
            (Method::Get, _) => {}
        }
        Status::Ok
    }
}

/// A shopping list, whose version is its ETag.
#[derive(Clone, Default, Hash)]
pub struct List {
    pub items: Vec<&'static str>,
    pub version: u32,
}

impl List {
    pub fn put(&mut self, items: &[&'static str], if_match: Option<u32>) -> Status {
        if if_match.is_some_and(|version| version != self.version) {
            return Status::PreconditionFailed;
        }
        *self = List { items: items.to_vec(), version: self.version + 1 };
        Status::Ok
    }
}
