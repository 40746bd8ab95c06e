//! What a browser makes of a stream's lines.

use crate::model::event_source::{self, EventSource};
use crate::settings::{LARGEST_PAYLOAD, RETRY_MS, Setting};
use explainer::own_data::{Line, Located, Span};

/// The names and data of heartbeats, in lower case and without punctuation.
const HEARTBEATS: [&str; 5] = ["ping", "pong", "heartbeat", "keepalive", "hb"];

/// The fields up to an empty line. With data, they are an event.
#[derive(Default)]
pub struct Block<'a> {
    pub name: Option<Located<&'a str>>,
    pub id: Option<Located<&'a str>>,
    pub data: Vec<Located<&'a str>>,
    pub repeats_field: bool,
    pub payload: String,
    pub is_heartbeat: bool,
}

#[derive(Default)]
pub struct Body<'a> {
    source: EventSource,
    open: Block<'a>,
    pub events: Vec<Block<'a>>,
    pub ignored: Vec<Located<&'a str>>,
    pub names_without_data: Vec<Located<&'a str>>,
    pub comments: usize,
    /// Heartbeat events, with or without data.
    pub pings: usize,
    pub is_unfinished: bool,
}

fn is_heartbeat(text: &str) -> bool {
    let first_member = text.split(',').next().unwrap_or_default();
    let letters = first_member
        .chars()
        .filter(char::is_ascii_alphabetic)
        .collect::<String>()
        .to_ascii_lowercase();
    HEARTBEATS.contains(&letters.trim_start_matches("type").trim_start_matches("event"))
}

pub fn is_error(data: &str) -> bool {
    let json = data.replace([' ', '\n'], "");
    let begins_so = [r#"{"error":{"#, r#"{"error":""#, r#"{"type":"error""#]
        .iter()
        .any(|start| json.starts_with(start));
    let has_member =
        [r#""error":{"code""#, r#""error":{"message""#].iter().any(|member| json.contains(member));
    (begins_so && !json.starts_with(r#"{"error":"""#)) || has_member
}

pub fn is_whole_message(line: &str) -> bool {
    (line.starts_with('{') && line.trim_end().ends_with('}')) || line.trim() == "[DONE]"
}

impl Block<'_> {
    pub fn cells(&self) -> impl Iterator<Item = Span> {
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
            self.open.repeats_field |= self.open.id.replace(located(field)).is_some();
            return;
        }

        match (self.source.line(line.text), field) {
            (event_source::Line::Ignored, _) => self.ignore(line),
            (_, "data") => self.open.data.push(located(field)),
            (_, "event") => {
                self.open.repeats_field |= self.open.name.replace(located(field)).is_some()
            }
            (_, "retry") => _ = line.mark(line.text, field),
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
            self.pings += usize::from(is_heartbeat);
            self.events.push(Block { is_heartbeat, payload: event.data, ..block });
        } else if is_ping {
            self.pings += 1;
        } else {
            self.names_without_data.extend(block.name.filter(|name| !name.value.is_empty()));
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

    /// The time that the stream asks for, and the nearest that the lanes allow.
    pub fn retry_ms(&self) -> Option<(u64, u64)> {
        self.source
            .retry_ms
            .map(|wanted| (wanted, wanted.clamp(RETRY_MS.0 as u64, RETRY_MS.1 as u64)))
    }

    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let resume = if self.has_ids() { "on" } else { "off" };
        let payload = self.mean_bytes().clamp(1, LARGEST_PAYLOAD);
        let mut set = vec![
            (Setting::Show.key(), "lanes".into()),
            (Setting::Payload.key(), payload.to_string()),
            (Setting::Resume.key(), resume.into()),
        ];
        set.extend(self.retry_ms().map(|(_, retry)| (Setting::Retry.key(), retry.to_string())));
        set
    }
}
