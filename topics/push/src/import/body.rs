//! Collects the body of a pasted event stream, as a browser's `EventSource` would read it.
//!
//! A body is lines such as `id: 41` and `data: {"price":102.5}`. An empty line ends an event.
//! Every value keeps its place in the paste, so that a finding can point at it.

use crate::model::event_source::{self, EventSource};
use crate::settings::{MAX_PAYLOAD_BYTES, RETRY_MS, Setting};
use explainer::own_data::{Line, Located, Span};

/// The names and data of heartbeats, in lower case and without punctuation.
const HEARTBEATS: [&str; 5] = ["ping", "pong", "heartbeat", "keepalive", "hb"];

/// The fields up to an empty line. With data, they are an event.
#[derive(Default)]
pub struct Block<'a> {
    pub name: Option<Located<&'a str>>,
    pub id: Option<Located<&'a str>>,
    pub data: Vec<Located<&'a str>>,
    /// Whether `id` or `event` occurs twice, which suggests two events that have run together.
    pub repeats_field: bool,
    /// The data lines joined, as the page receives them.
    pub payload: String,
    pub is_heartbeat: bool,
}

#[derive(Default)]
pub struct Body<'a> {
    source: EventSource,
    /// The block that is being read.
    open: Block<'a>,
    pub events: Vec<Block<'a>>,
    /// The lines that a browser ignores.
    pub ignored: Vec<Located<&'a str>>,
    /// The `event:` lines of blocks without data, which a browser drops.
    pub names_without_data: Vec<Located<&'a str>>,
    pub comments: usize,
    /// Heartbeat events, with or without data.
    pub pings: usize,
    /// Whether the last event lacks its empty line.
    pub is_unfinished: bool,
}

/// Whether a name or payload is a heartbeat, such as `ping` or `{"type":"ping","at":17}`.
fn is_heartbeat(text: &str) -> bool {
    let first_member = text.split(',').next().unwrap_or_default();
    let letters = first_member
        .chars()
        .filter(char::is_ascii_alphabetic)
        .collect::<String>()
        .to_ascii_lowercase();
    HEARTBEATS.contains(&letters.trim_start_matches("type").trim_start_matches("event"))
}

/// Whether a payload is JSON that reports an error.
pub fn is_error(data: &str) -> bool {
    let json = data.replace([' ', '\n'], "");
    let begins_with_error = [r#"{"error":{"#, r#"{"error":""#, r#"{"type":"error""#]
        .iter()
        .any(|start| json.starts_with(start));
    let error_is_empty = json.starts_with(r#"{"error":"""#);
    let has_error_object =
        [r#""error":{"code""#, r#""error":{"message""#].iter().any(|member| json.contains(member));
    (begins_with_error && !error_is_empty) || has_error_object
}

/// Whether a line is a complete JSON object, or the `[DONE]` with which many APIs end a stream.
pub fn is_whole_message(line: &str) -> bool {
    (line.starts_with('{') && line.trim_end().ends_with('}')) || line.trim() == "[DONE]"
}

impl Block<'_> {
    /// Where the data lines are in the paste.
    pub fn data_spans(&self) -> impl Iterator<Item = Span> {
        self.data.iter().map(|line| line.at)
    }
}

impl<'a> Body<'a> {
    pub fn read(&mut self, line: Line<'a>) {
        let (field, value) = line.text.split_once(':').unwrap_or((line.text, ""));
        let located = |field| Located { value: value.trim(), at: line.mark(line.text, field) };
        if line.text.is_empty() {
            return self.end_block();
        }

        // The model would copy a long id into every later event.
        if field == "id" && !value.contains('\0') {
            self.open.repeats_field |= self.open.id.is_some();
            self.open.id = Some(located(field));
            return;
        }

        match (self.source.line(line.text), field) {
            (event_source::Line::Ignored, _) => self.ignore(line),
            (_, "data") => self.open.data.push(located(field)),
            (_, "event") => {
                self.open.repeats_field |= self.open.name.is_some();
                self.open.name = Some(located(field));
            }
            (_, "retry") => {
                line.mark(line.text, field);
            }
            _ => {
                line.mark(line.text, "Comment");
                self.comments += 1;
            }
        }
    }

    fn ignore(&mut self, line: Line<'a>) {
        if self.is_in_event() || !line.text.trim().is_empty() {
            let at = line.paste.mark_at(line.span(line.text), "Ignored line");
            self.ignored.push(Located { value: line.text, at });
        }
    }

    pub fn end_block(&mut self) {
        let block = std::mem::take(&mut self.open);
        let is_ping = block.name.is_some_and(|name| is_heartbeat(name.value));
        if let event_source::Line::End(Some(event)) = self.source.line("") {
            let is_heartbeat = is_ping || is_heartbeat(&event.data);
            if is_heartbeat {
                self.pings += 1;
            }
            self.events.push(Block { is_heartbeat, payload: event.data, ..block });
        } else if is_ping {
            self.pings += 1;
        } else if let Some(name) = block.name.filter(|name| !name.value.is_empty()) {
            self.names_without_data.push(name);
        }
    }

    pub fn is_in_event(&self) -> bool {
        self.source.has_unfinished_event()
    }

    pub fn has_data(&self) -> bool {
        !self.events.is_empty() || self.is_in_event()
    }

    pub fn data(&self) -> impl Iterator<Item = &Located<&'a str>> {
        self.events.iter().flat_map(|event| &event.data)
    }

    /// The events without the heartbeats.
    pub fn messages(&self) -> impl Iterator<Item = &Block<'a>> {
        self.events.iter().filter(|event| !event.is_heartbeat)
    }

    pub fn has_ids(&self) -> bool {
        self.events.iter().filter_map(|event| event.id).any(|id| !id.value.is_empty())
    }

    pub fn mean_bytes(&self) -> i64 {
        let bytes: usize = self.events.iter().map(|event| event.payload.len()).sum();
        bytes.checked_div(self.events.len()).unwrap_or(0) as i64
    }

    /// The reconnection time that the stream asks for, and the nearest that the settings allow.
    pub fn retry_ms(&self) -> Option<(u64, u64)> {
        let wanted = self.source.retry_ms?;
        let (shortest, longest) = RETRY_MS;
        Some((wanted, wanted.clamp(shortest as u64, longest as u64)))
    }

    /// The settings that make the simulation behave like this stream.
    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let resume = if self.has_ids() { "on" } else { "off" };
        let payload = self.mean_bytes().clamp(1, MAX_PAYLOAD_BYTES);
        let mut settings = vec![
            (Setting::Show.key(), "lanes".into()),
            (Setting::Payload.key(), payload.to_string()),
            (Setting::Resume.key(), resume.into()),
        ];
        if let Some((_, allowed)) = self.retry_ms() {
            settings.push((Setting::Retry.key(), allowed.to_string()));
        }
        settings
    }
}
