//! The browser's side: when it sends a request, and which answers it shows. Times are in
//! milliseconds.

const REQUESTS_KEPT: u32 = 16;

#[derive(Clone, Debug, Hash)]
pub struct Request {
    /// Counts the requests, from 1.
    pub number: u32,
    pub text: String,
    /// When the request left the browser.
    pub sent: u32,
    /// When its response reaches the browser.
    pub returns: u32,
    /// What became of the response. `None` while it is under way.
    pub arrival: Option<Arrival>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Arrival {
    Shown,
    /// It was shown in place of the response to a later request.
    Overwrote,
    Dropped,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Client {
    /// How long the typing must pause before a request is sent.
    pub debounce: u32,
    pub drops_old_answers: bool,
    /// The text that waits for a pause in the typing, and when that pause will be long enough.
    pub waiting: Option<(String, u32)>,
    /// The latest requests, and all that are under way.
    pub requests: Vec<Request>,
    pub requests_sent: u32,
    /// The request whose answer is on the screen.
    pub shown: Option<Request>,
}

impl Client {
    pub fn keystroke(&mut self, text: &str, now: u32) {
        self.waiting = Some((text.into(), now.saturating_add(self.debounce)));
    }

    /// Sends the waiting text if its pause is over.
    pub fn send(&mut self, now: u32, round_trip: u32) -> Option<Request> {
        let (text, _) = self.waiting.take_if(|(_, due)| *due <= now)?;
        self.requests_sent += 1;
        let number = self.requests_sent;
        self.requests
            .retain(|request| request.arrival.is_none() || request.number + REQUESTS_KEPT > number);
        self.requests.push(Request {
            number,
            text,
            sent: now,
            returns: now.saturating_add(round_trip),
            arrival: None,
        });
        self.requests.last().cloned()
    }

    /// Takes the next answer that has arrived.
    pub fn receive(&mut self, now: u32) -> Option<Request> {
        let arrived = self
            .requests
            .iter_mut()
            .filter(|request| request.arrival.is_none() && request.returns <= now);
        let request = arrived.min_by_key(|request| request.returns)?;
        let is_old = self.shown.as_ref().is_some_and(|shown| shown.number > request.number);
        request.arrival = Some(match (is_old, self.drops_old_answers) {
            (false, _) => Arrival::Shown,
            (true, false) => Arrival::Overwrote,
            (true, true) => Arrival::Dropped,
        });
        if request.arrival != Some(Arrival::Dropped) {
            self.shown = Some(request.clone());
        }
        Some(request.clone())
    }

    /// When the last thing that is under way happens.
    pub fn busy_until(&self) -> Option<u32> {
        let returns = self
            .requests
            .iter()
            .filter(|request| request.arrival.is_none())
            .map(|request| request.returns);
        returns.chain(self.waiting.as_ref().map(|(_, due)| *due)).max()
    }
}
