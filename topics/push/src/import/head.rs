//! Reads the HTTP head that may precede a pasted event stream: the request line, the status line
//! (`HTTP/2 200`) and the headers of both request and response.

use super::is_stream_line;
use explainer::own_data::Line;
use parsers::http::{self, EVENT_STREAM};
use std::collections::BTreeMap;

/// Without a status line, one of these begins the response's headers.
const FIRST_HEADERS: [&str; 6] = [
    "content-type",
    "cache-control",
    "connection",
    "date",
    "server",
    "access-control-allow-origin",
];

/// Whose headers are being read.
#[derive(Clone, Copy, Default, PartialEq)]
enum Place {
    #[default]
    Outside,
    Request,
    Response,
}

/// Names are in lower case. The values of a repeated header are joined by commas.
type Headers = BTreeMap<String, String>;

#[derive(Default)]
pub struct Head {
    place: Place,
    pub method: Option<&'static str>,
    pub status: Option<u16>,
    /// The status of an earlier response in the paste, if that status was an error.
    pub earlier_error: Option<u16>,
    pub request: Headers,
    pub response: Headers,
}

/// People often write a request line without its protocol.
fn request_method(line: &str) -> Option<&'static str> {
    let (first, target) = line.split_once(' ')?;
    http::METHODS
        .into_iter()
        .find(|method| *method == first && (target.starts_with('/') || target.starts_with("http")))
}

impl Head {
    /// Reads a line if it belongs to the head of a request or a response, and returns whether it
    /// did.
    pub fn try_read(&mut self, whole: Line) -> bool {
        let line = whole.text.trim();
        // HTTP/2's pseudo-headers, such as `:status: 200`, begin with a colon.
        let header = line.strip_prefix(':').unwrap_or(line);
        let (name, value) = header.split_once(':').unwrap_or_default();
        let name = name.to_ascii_lowercase();
        let names_status = name == "status" || name == "status code";
        let labelled_status = if names_status { http::status_in(value) } else { None };

        if let Some(status) = http::status_line(line) {
            whole.mark(line, "Status");
            self.earlier_error =
                self.status.filter(|earlier| *earlier >= 400 && *earlier != status);
            self.status = Some(status);
            self.place = Place::Response;
            self.response = Headers::new();
        } else if let Some(method) = request_method(line) {
            whole.mark(line, "Request line");
            self.method = Some(method);
            self.place = Place::Request;
            self.request = Headers::new();
        } else if is_stream_line(line) {
            self.place = Place::Outside;
            return false;
        } else if line.is_empty() {
            let ends_head = self.is_open();
            self.place = Place::Outside;
            return ends_head;
        } else if line.starts_with(EVENT_STREAM) {
            // Chrome copies a header's name and its value on separate lines.
            self.response.insert("content-type".into(), line.into());
            whole.mark(line, "Content-Type");
        } else if labelled_status.is_some() && self.status.is_none() {
            self.status = labelled_status;
            self.place = Place::Response;
            whole.mark(line, "Status");
        } else if http::is_header_name(&name) && self.try_add_header(name.clone(), value.trim()) {
            whole.mark(line, &name);
        } else {
            return false;
        }
        true
    }

    /// Returns false if the header belongs to neither a request nor a response.
    fn try_add_header(&mut self, name: String, value: &str) -> bool {
        let begins_response =
            FIRST_HEADERS.contains(&name.as_str()) && !self.response.contains_key("content-type");
        if self.place == Place::Outside && begins_response {
            self.place = Place::Response;
        }

        let headers = match self.place {
            Place::Outside => return false,
            Place::Request => &mut self.request,
            Place::Response => &mut self.response,
        };
        headers
            .entry(name)
            .and_modify(|earlier| earlier.extend([", ", value]))
            .or_insert_with(|| value.into());
        true
    }

    /// Whether more headers may follow.
    pub fn is_open(&self) -> bool {
        self.place != Place::Outside
    }

    pub fn is_compressed(&self) -> bool {
        self.response
            .get("content-encoding")
            .is_some_and(|coding| !["identity", "none"].contains(&coding.as_str()))
    }

    pub fn is_present(&self) -> bool {
        self.status.is_some() || !self.response.is_empty()
    }

    pub fn may_be_get(&self) -> bool {
        self.method.is_none_or(|method| method == "GET")
    }

    /// Of several types, a browser takes the last.
    pub fn media_type(&self) -> Option<&str> {
        let last_type = self.response.get("content-type")?.rsplit(',').next()?;
        let without_parameters = last_type.split(';').next()?;
        Some(without_parameters.trim())
    }

    pub fn has_other_type(&self) -> bool {
        self.media_type().is_some_and(|kind| !kind.eq_ignore_ascii_case(EVENT_STREAM))
    }

    /// Whether the status allows a stream.
    pub fn is_stream(&self) -> bool {
        self.status.is_none_or(|status| status == 200)
    }

    /// A header of the response in lower case, or nothing.
    pub fn value(&self, name: &str) -> String {
        self.response.get(name).map(|value| value.to_ascii_lowercase()).unwrap_or_default()
    }
}
