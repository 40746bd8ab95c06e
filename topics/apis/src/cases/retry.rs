//! Retries and idempotency keys. An app sends the same request again, because the response was lost
//! or the server is slow. Whether it takes effect twice depends on the HTTP method, and on when the
//! server stores the request's idempotency key.

use super::dialogue::{Fate, Message};
use super::{Case, Script};
use crate::model::Status;
use crate::model::writes::{Keeping, KeyState, Method, Shop};
use crate::settings::{Settings, Trouble};

pub const MOST_TRIES: u32 = 4;
pub const KEY: &str = "key 8f3";
const APP: usize = 0;
const SERVER: usize = 1;

#[derive(Clone, Hash)]
pub struct Retry {
    pub shop: Shop,
    pub messages: Vec<Message>,
    pub tries: u32,
    /// How many tries have changed the orders.
    pub effects: usize,
    /// Whether a message already has the remark that the key is stored.
    has_shown_stored_key: bool,
}

impl Retry {
    pub fn new(settings: &Settings) -> Retry {
        Retry {
            shop: Shop::before(settings.method),
            messages: Vec::new(),
            tries: 0,
            effects: 0,
            has_shown_stored_key: false,
        }
    }

    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        self.request(settings, "The server begins to work on the request.", script);
        if settings.trouble == Trouble::Lost {
            let answer = Message::answer(SERVER, APP, self.work(settings));
            self.record(
                Message { fate: Fate::Lost, ..answer },
                "The work is done, but the response is lost.",
                script,
            );
            return self.send(settings, script);
        }

        // The server is slow, so the two attempts overlap.
        let note = "The retry arrives while the first attempt is still at work.";
        if let Some(status) = self.request(settings, note, script) {
            self.answer(status, "The key is reserved, so the retry is turned away.", script);
            let status = self.work(settings);
            self.answer(status, "Only the attempt that reserved the key did the work.", script);
        } else {
            let status = self.work(settings);
            self.answer(status, "The first attempt is done. The retry is already at work.", script);
            self.repeat_work(settings, script);
        }
    }

    /// Sends the request again, after the earlier attempts have ended.
    pub fn send(&mut self, settings: &Settings, script: &mut Script) {
        match self.request(settings, "The app sends the same request again.", script) {
            Some(saved) => self.answer(
                saved,
                "The server knows the key, and repeats its saved response.",
                script,
            ),
            None => self.repeat_work(settings, script),
        }
    }

    /// Executes a retry that no idempotency key has stopped, and answers it.
    fn repeat_work(&mut self, settings: &Settings, script: &mut Script) {
        let status = self.work(settings);
        let note = if self.effects <= 1 {
            "The request ran again, and changed nothing more."
        } else if settings.keeping == Keeping::None {
            "Ada pressed once, but every attempt took effect."
        } else {
            "Both attempts looked for the key before it was stored."
        };
        self.answer(status, note, script);
    }

    /// Sends one attempt. Returns a status if the server answers at once because it knows the key,
    /// or `None` if it begins to work.
    fn request(&mut self, settings: &Settings, note: &str, script: &mut Script) -> Option<Status> {
        let request = match settings.method {
            Method::Post => "POST new order",
            Method::Put => "PUT quantity = 3",
            Method::Patch => "PATCH add one",
            Method::Delete => "DELETE order 1",
            Method::Get => "GET order 1",
        };
        let words = if settings.keeping == Keeping::None {
            request.into()
        } else {
            [request, KEY].join(", ")
        };

        self.tries += 1;
        let answer = self.shop.begin(settings.keeping);
        let finding = match (settings.keeping, answer) {
            (Keeping::None, _) => "",
            (_, Some(_)) => ": key found",
            (Keeping::After, None) => ": key not found",
            (Keeping::Before, None) => ": reserves the key",
        };
        let attempt = if self.tries == 1 { "first attempt" } else { "retry" };
        let remark = format!("{attempt}{finding}");
        self.record(Message { remark, ..Message::new(APP, SERVER, &words) }, note, script);
        answer
    }

    /// Lets the server finish one attempt, and counts it if it changed the orders.
    fn work(&mut self, settings: &Settings) -> Status {
        let before = self.shop.orders.clone();
        let status = self.shop.finish(settings.method, settings.keeping);
        if self.shop.orders != before {
            self.effects += 1;
        }
        status
    }

    fn answer(&mut self, status: Status, note: &str, script: &mut Script) {
        self.record(Message::answer(SERVER, APP, status), note, script);
    }

    /// Adds a message, and appends the resulting state to the script.
    fn record(&mut self, mut message: Message, note: &str, script: &mut Script) {
        if !self.has_shown_stored_key && matches!(self.shop.key, KeyState::Done(_)) {
            self.has_shown_stored_key = true;
            message.remark = "first attempt done: key stored".into();
        }
        self.messages.push(message);
        script.push((Case::Retry(self.clone()), note.into()));
    }
}
