//! Requests and responses on their way, in slow motion. The browser's clock stands still while
//! nothing is under way. `story.record` records a step of the animation.

use super::{Detail, Service, Stage, free_step};
use crate::model::{Arrival, Client, Request, Typos};
use crate::service::Invariant;
use crate::settings::Settings;
use explainer::Tone;
use sim::{MS, Micros};
use steps::Story;

const SLOWDOWN: u32 = 4;
const TICK_MS: u32 = 10;
const TYPING_GAP_MS: u32 = 150;
const MIN_TRIP_MS: u32 = 80;
const JITTER_TICKS: u32 = 5;
const HOLD_UP_MS: u32 = 700;
/// Bounds the history that each step keeps.
const MOST_KEYS_KEPT: usize = 30;

#[derive(Clone, Hash)]
pub struct Network {
    pub client: Client,
    pub now_ms: u32,
    /// The latest keystrokes: the time in ms, and the letter that the text then ended with.
    pub keys: Vec<(u32, char)>,
    pub is_next_slow: bool,
    seed: u64,
}

impl Network {
    pub(super) fn new(settings: &Settings, seed: u64) -> Network {
        let debounce = (settings.debounce.micros() / MS) as u32;
        let drops_old_answers = settings.drops_old_answers;
        let client = Client { debounce, drops_old_answers, ..Client::default() };
        Network { client, now_ms: 0, keys: Vec::new(), is_next_slow: false, seed }
    }

    pub(super) fn keystroke(&mut self, text: &str) {
        self.client.keystroke(text, self.now_ms);
        if self.keys.len() == MOST_KEYS_KEPT {
            self.keys.remove(0);
        }
        self.keys.push((self.now_ms, text.chars().last().unwrap_or(' ')));
    }

    /// An estimate of the playing time until all is answered, with `letters` still to be typed.
    pub(super) fn time_left(&self, letters: u32) -> Micros {
        let is_sending = letters > 0 || self.client.waiting.is_some();
        let hold_up = if self.is_next_slow { HOLD_UP_MS } else { 0 };
        let trip = MIN_TRIP_MS + JITTER_TICKS * TICK_MS + hold_up;
        let to_send =
            if is_sending { letters * TYPING_GAP_MS + self.client.debounce + trip } else { 0 };
        let under_way =
            self.client.busy_until().map_or(0, |end| end.saturating_sub(self.now_ms) + TICK_MS);
        Micros::from(to_send.max(under_way) * SLOWDOWN) * MS
    }

    fn send(&mut self) -> Option<Request> {
        let jitter = sim::random::stream(self.seed ^ u64::from(self.now_ms), "round trip")
            .below(JITTER_TICKS);
        let hold_up = if self.is_next_slow { HOLD_UP_MS } else { 0 };
        let request = self.client.send(self.now_ms, MIN_TRIP_MS + jitter * TICK_MS + hold_up)?;
        self.is_next_slow = false;
        Some(request)
    }
}

impl Service {
    pub fn slow_down(&mut self, story: &mut Story<Service>) -> Result<(), String> {
        let Stage::Network(network) = &mut self.stage else {
            return Err(
                "only a response can be slow; set “Picture” to “Requests and responses”".into()
            );
        };
        network.is_next_slow = true;
        let text = format!("It will take {HOLD_UP_MS} ms longer than the others.");
        story.record(
            self,
            free_step(Detail::Time).lasting(MS).saying("The next response will be slow", text),
        );
        Ok(())
    }

    /// Handles one event that is due (a request, a response or a keystroke), or lets a tick pass.
    pub(super) fn tick(&mut self, story: &mut Story<Service>) {
        let Stage::Network(network) = &mut self.stage else { return };
        let is_typing = !self.to_type.is_empty();
        if let Some(request) = network.send() {
            let head = format!("The browser asks for “{}”", request.text);
            story.record(
                self,
                free_step(Detail::Ask).lasting(MS).saying(head, "The request is on its way."),
            );
        } else if let Some(request) = network.client.receive(network.now_ms) {
            self.handle_arrival(&request, story);
        } else if is_typing
            && network.keys.last().is_none_or(|(at, _)| at + TYPING_GAP_MS <= network.now_ms)
        {
            self.type_next(story);
        } else if is_typing || network.client.busy_until().is_some() {
            network.now_ms += TICK_MS;
            story.record(
                self,
                free_step(Detail::Time).lasting(Micros::from(TICK_MS * SLOWDOWN) * MS),
            );
        }
    }

    fn handle_arrival(&mut self, request: &Request, story: &mut Story<Service>) {
        let head = format!("The response for “{}” arrives", request.text);
        let (text, tone) = match request.arrival {
            Some(Arrival::Dropped) => {
                ("A newer response is on the screen, so the browser drops this one.", Tone::Plain)
            }
            Some(Arrival::Overwrote) => {
                story
                    .violate(Invariant::InOrder, format!("{head} last, and replaces a newer one."));
                ("It replaces the response to a later request.", Tone::Bad)
            }
            _ => ("The browser shows it.", Tone::Plain),
        };
        if request.arrival != Some(Arrival::Dropped) {
            self.suggestions = Some(self.trie.lookup(&request.text, Typos::default()).suggestions);
        }
        story.record(self, free_step(Detail::Answer).lasting(MS).saying(head, text).in_tone(tone));
    }
}
