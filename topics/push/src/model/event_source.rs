//! How a browser reads an event stream, by the HTML standard's section on server-sent events.

/// An event as the page receives it.
#[derive(Debug, PartialEq)]
pub struct Dispatched {
    pub kind: String,
    pub data: String,
    pub last_event_id: String,
}

/// What a line has meant to the browser.
#[derive(Debug, PartialEq)]
pub enum Line {
    Field,
    Comment,
    /// An empty line, with the event that it ends.
    End(Option<Dispatched>),
    /// An unknown field, or a value that its field does not allow.
    Ignored,
}

#[derive(Default)]
pub struct EventSource {
    /// What a reconnection sends as `Last-Event-ID`.
    pub last_event_id: String,
    pub retry_ms: Option<u64>,
    id: String,
    kind: String,
    data: String,
}

impl EventSource {
    /// Reads a line without its line end.
    pub fn line(&mut self, line: &str) -> Line {
        if line.is_empty() {
            return Line::End(self.dispatch());
        }
        let (field, value) = line.split_once(':').unwrap_or((line, ""));
        let value = value.strip_prefix(' ').unwrap_or(value);
        match field {
            "" => return Line::Comment,
            "data" => self.data.extend([value, "\n"]),
            "event" => self.kind = value.into(),
            "id" if !value.contains('\0') => self.id = value.into(),
            "retry" if value.bytes().all(|byte| byte.is_ascii_digit()) => match value.parse() {
                Ok(retry_ms) => self.retry_ms = Some(retry_ms),
                Err(_) => return Line::Ignored,
            },
            _ => return Line::Ignored,
        }
        Line::Field
    }

    /// Whether an event still lacks its empty line. If the stream ends here, the browser discards
    /// that event.
    pub fn has_unfinished_event(&self) -> bool {
        !self.data.is_empty()
    }

    fn dispatch(&mut self) -> Option<Dispatched> {
        self.last_event_id.clone_from(&self.id);
        let kind = std::mem::take(&mut self.kind);
        let mut data = std::mem::take(&mut self.data);
        // Removes the last line end. A block without data is no event.
        data.pop()?;
        let kind = if kind.is_empty() { "message".into() } else { kind };
        Some(Dispatched { kind, data, last_event_id: self.last_event_id.clone() })
    }
}
