//! Reads headers as curl, wget and browsers print them.
//!
//! ```text
//! > GET / HTTP/2
//! > accept: */*
//! < HTTP/2 200
//! < cache-control: max-age=60
//! ```
//!
//! That is `curl -v`, which *marks* sent lines with `>` and received ones with `<`. Other pastes
//! have no marks, and may lack the status line, so the reader must infer where a message begins,
//! and whether it is a request. `Transcript` is a state machine that takes one line at a time. It
//! collects headers in a *block*, and gives them to the request or the response when that ends.

use super::exchange::{Exchange, Responses};
use super::fields::{self, Field, Section};
use super::report::reports;
use super::{lifetime, notations};
use explainer::own_data::{Line, Span, Text, offset_in};
use explainer::words::shortened;
use parsers::http::{self, METHODS, Printed};
use parsers::margin::Margin;

const MOST_RESPONSES: usize = 20;
const MOST_HEADERS: usize = 500;
const MAX_SEARCHED_LINE_LENGTH: u32 = 4_000;
const NO_RESPONSE: &str = "No response headers were found. Paste what curl -I prints, from the \
                           line HTTP/… on; a request’s headers alone are not enough.";

#[derive(Default)]
struct Transcript {
    done: Vec<Exchange>,
    current: Exchange,
    section: Section,
    /// The headers since the last blank line or heading. Their neighbours show whether they are of
    /// the request.
    block: Vec<Field>,
    /// Whether a heading, a status or a request line has said what the block is.
    is_announced: bool,
    /// Chrome copies a header's name and its value on separate lines.
    pending_name: Option<Field>,
    /// Whether the text is from `curl -v`, in which only marked lines are headers.
    is_verbose: bool,
    /// Whether a name has been on a line of its own.
    has_split_lines: bool,
    has_status_line: bool,
    is_double_spaced: bool,
    follows_blank_line: bool,
    /// Whether the last marked line had `>`.
    follows_sent_line: bool,
    /// The text of the last marked line, which `curl -vI` prints again without its mark.
    last_marked: String,
    unread: Vec<Span>,
    mentions_policy: bool,
    /// What a log has put before each line, such as a timestamp.
    margin: Margin,
    curl_error: Option<String>,
    /// The error message, if the paste cannot be used.
    refusal: Option<String>,
}

/// Whether a text begins like a line of an HTTP client, so that what precedes it is a margin.
fn is_output(line: &str) -> bool {
    let (name, _) = line.split_once(':').unwrap_or_default();
    let name = name.to_ascii_lowercase();
    http::is_of_head(line)
        || fields::suggests_response(&name)
        || ["reply", "header"].contains(&&*name)
}

/// Whether a line is a header in a Markdown list, such as `* Age: 45`.
fn is_listed_header(line: &str) -> bool {
    let item = line.trim().strip_prefix("* ").and_then(|item| item.split_once(':'));
    item.is_some_and(|(name, _)| {
        fields::suggests_response(&name.trim_matches(['*', '`']).to_ascii_lowercase())
    })
}

impl Transcript {
    fn close_exchange(&mut self) {
        let exchange = std::mem::take(&mut self.current);
        if !exchange.is_response() {
            // The request still awaits its final response, as after `100 Continue`.
            self.current.request = exchange.request;
            self.current.method = exchange.method;
        } else if self.done.len() < MOST_RESPONSES {
            self.done.push(exchange);
        } else {
            self.refusal = Some(format!(
                "This has more than {MOST_RESPONSES} responses. Paste those of one URL."
            ));
        }
    }

    /// Gives each header of the block to the request or to the response.
    fn close_block(&mut self) {
        let block = std::mem::take(&mut self.block);
        if block.is_empty() {
            return;
        }
        // Some servers send a single header with a request's name, such as Host.
        let request_headers =
            block.iter().filter(|field| field.section() == Some(Section::Request)).count();
        let is_all_response = self.is_in_head() && !self.has_split_lines && request_headers <= 1;
        let section_of = |field: &Field| if is_all_response { None } else { field.section() };

        // Without an announcement, the first telling header decides what the block is. If it
        // repeats a header of the current response, it is the next response.
        if !std::mem::take(&mut self.is_announced) {
            self.section = block.iter().find_map(section_of).unwrap_or(self.section);
            let is_repeated =
                |field: &Field| self.current.response.has(&field.name) && field.is_known();
            let is_same_list =
                self.is_double_spaced || (block.len() == 1 && self.current.status.is_some());
            if self.section == Section::Response && !is_same_list && block.iter().any(is_repeated) {
                self.close_exchange();
            }
        }

        // A header that fits both sections stays in the section of the header before it.
        for field in block {
            let is_second_policy = field.name == "cache-control"
                && self.current.request.has("cache-control")
                && !self.current.has_response_headers();
            if let Some(section) = section_of(&field) {
                self.section = section;
            } else if is_second_policy {
                self.section = Section::Response;
            }
            self.store(&field);
        }
    }

    /// Without a request line, `>` may mark a quote. A following `<` shows that it has marked a
    /// request.
    fn close_request(&mut self) {
        self.close_block();
        if self.current.status.is_none() {
            for (name, value) in std::mem::take(&mut self.current.response).iter() {
                self.current.request.add(name, value);
            }
        }
    }

    fn store(&mut self, field: &Field) {
        let is_request = self.section == Section::Request;
        if !is_request && self.current.is_restarted_by(&field.name) {
            self.close_exchange();
        }
        let headers =
            if is_request { &mut self.current.request } else { &mut self.current.response };
        if headers.iter().count() < MOST_HEADERS {
            headers.add(&field.name, &field.value);
            if !is_request {
                self.current.places.push((field.name.clone(), field.at));
            }
        } else {
            self.refusal = Some(format!(
                "This has more than {MOST_HEADERS} headers. Paste only one response’s."
            ));
        }
    }

    /// Whether the lines follow a status line, so that a blank line ends them.
    fn is_in_head(&self) -> bool {
        self.has_status_line && self.section == Section::Response
    }

    /// Starts a section, and also a new exchange if the current one already has such a section.
    fn begin(&mut self, section: Section) {
        self.close_block();
        let has_request = self.current.request.iter().next().is_some();
        let is_next = match section {
            Section::Response => self.current.has_response_headers(),
            Section::Request => self.current.is_response() && (self.is_verbose || has_request),
            Section::Ignored => false,
        };
        if is_next {
            self.close_exchange();
        }
        self.section = section;
        self.is_announced = true;
        self.has_status_line = false;
        self.pending_name = None;
    }

    fn status_line(&mut self, line: Line) {
        let Some(status) = http::status_line(line.text) else {
            self.refusal = Some(
                "A status line has no status from 100 to 599. It should look like HTTP/2 200."
                    .into(),
            );
            return;
        };
        self.begin(Section::Response);
        if self.current.status.is_some_and(|earlier| earlier != status) {
            self.close_exchange();
        }
        let is_proxy_tunnel = line.text.to_ascii_lowercase().contains("connection established");
        if is_proxy_tunnel {
            self.section = Section::Ignored;
        } else {
            self.current.status = Some(status);
            self.has_status_line = true;
            self.current.places.push(("status".into(), line.paste.mark_at(place(line), "Status")));
        }
    }

    fn field(&mut self, field: Field, line: Line) {
        field.mark(line);
        if field.name == "request url" {
            self.begin(Section::Response);
        }
        if matches!(&*field.name, "request method" | ":method") {
            self.current.method = METHODS.contains(&&*field.value).then(|| field.value.clone());
        }

        if let Some(status) = field.status() {
            // A `Status` header is the origin's, and a cache may have answered otherwise.
            if field.name != "status" || self.current.status.is_none() {
                self.current.status = Some(status);
            }
            // A network panel writes "200 OK (from disk cache)".
            self.current.is_from_browser |= field.value.contains("(from ");
            self.current.places.push(("status".into(), field.at));
        } else if let Some(last) = self.block.last_mut()
            && last.name == "name"
            && field.name == "value"
        {
            // HAR files and Firefox write each header as an object with a name and a value.
            *last = Field { name: last.value.to_ascii_lowercase(), ..field };
            last.mark(line);
        } else if !field.is_label() {
            self.block.push(field);
        }
        if self.block.len() > MOST_HEADERS {
            self.close_block();
        }
    }

    /// Reads a header, or its name alone, or the value that belongs to such a name.
    fn header_line(&mut self, part: Line) {
        let line = part.text;
        self.current.is_cut |=
            self.section == Section::Response && (http::is_ellipsis(line) || line.ends_with("..."));
        let field = Field::of(line).map(|field| Field { at: place(part), ..field });
        // A lone word before a whole header was a title, and not a name.
        let is_whole = field
            .as_ref()
            .is_some_and(|field| field.is_known() && !field.value.is_empty() && line.contains(':'));
        let pending_name = self.pending_name.take();
        if !is_whole && let Some(name) = pending_name {
            name.mark(part);
            return self.field(Field { value: line.into(), at: place(part), ..name }, part);
        }
        if fields::is_decoration(line) || line.starts_with("Connected to ") {
            return;
        }
        let Some(field) = field else {
            return self.unread.push(place(part));
        };
        // After a status line, a header without a value is an empty header.
        let may_continue = !self.has_status_line || !line.contains(':') || self.has_split_lines;
        if field.value.is_empty() && may_continue {
            self.pending_name = Some(field);
            self.has_split_lines = true;
        } else {
            self.field(field, part);
        }
    }

    /// Reads a line without its mark. In some notations, it holds several lines of HTTP.
    fn message_line(&mut self, whole: Line, line: &str) {
        // Packet dumps write the line ends out.
        let line = line.trim_end_matches("\\r\\n");
        if self.pending_name.is_some() {
            return self.single_line(whole.with_text(line));
        }
        let rewritten = notations::rewritten(line);
        let parts =
            rewritten.as_deref().unwrap_or(line).split('\n').flat_map(fields::split_headers);
        for part in parts {
            self.single_line(whole.with_text(part));
        }
    }

    /// Reads one line of HTTP, or a heading.
    fn single_line(&mut self, part: Line) {
        let line = part.text;
        let follows_blank_line = std::mem::replace(&mut self.follows_blank_line, line.is_empty());
        let may_be_status =
            self.pending_name.is_none() && line.to_ascii_lowercase().starts_with("http/");
        if line.is_empty() {
            if self.has_status_line {
                self.pending_name = None;
            }
            self.close_block();
        } else if may_be_status || http::status_line(line).is_some() {
            self.status_line(part);
        } else if let Some(method) = http::request_line(line) {
            self.begin(Section::Request);
            self.current.method = Some(method.into());
            part.paste.mark_at(place(part), "Request Method");
        } else if line.starts_with("CONNECT ") {
            self.begin(Section::Ignored);
        } else if !self.is_body(line)
            && let Some(section) = fields::heading(line)
        {
            self.begin(section);
        } else if self.section != Section::Ignored {
            let ends_head = follows_blank_line && self.is_in_head();
            // Some editors put a blank line after every line.
            self.is_double_spaced |= ends_head && self.current.response.iter().next().is_none();
            if !ends_head || self.is_double_spaced {
                return self.header_line(part);
            }
            self.section = Section::Ignored;
        }
    }

    /// A body in JSON or HTML can have lines that look like headings.
    fn is_body(&self, line: &str) -> bool {
        self.section == Section::Ignored && line.starts_with(['"', '<'])
    }

    /// Reads a line that has none of curl's marks.
    fn unmarked_line(&mut self, whole: Line, text: &str) {
        if self.is_verbose {
            // In `curl -v`, this is the body, unless the output of another command begins.
            let begins_response = self.follows_blank_line && http::status_line(text).is_some();
            if begins_response {
                self.is_verbose = false;
                self.message_line(whole, text.trim());
            } else if http::is_ellipsis(text) && !self.follows_blank_line {
                self.current.is_cut |= self.is_in_head();
            }
            return;
        }
        let is_echo = !self.last_marked.is_empty() && text.trim() == self.last_marked;
        if !is_echo {
            self.message_line(whole, text.trim());
        }
    }

    /// Reads the next line of the paste.
    fn line(&mut self, whole: Line) {
        let line = self.margin.strip(whole.text, is_output);
        let printed = Printed::of(line);
        self.mentions_policy |= printed.text().is_some_and(fields::mentions_policy);
        match printed {
            Printed::Failure(error) => {
                whole.mark(line, "Error of curl");
                self.curl_error = Some(shortened(error, lifetime::MAX_QUOTE_LENGTH));
            }
            Printed::Sent(text) | Printed::Received(text) => {
                let is_sent = matches!(printed, Printed::Sent(_));
                let follows_sent_line = std::mem::replace(&mut self.follows_sent_line, is_sent);
                if follows_sent_line && !is_sent {
                    self.close_request();
                }
                self.last_marked = text.into();
                self.is_verbose |= text.contains("HTTP/");
                self.message_line(whole, text);
            }
            Printed::Plain(text) => self.unmarked_line(whole, text),
            Printed::Remark if line.contains("upload completely sent off") => {
                self.current.method.get_or_insert_with(|| "POST or PUT".into());
            }
            // An item of a list in Markdown looks like a line of curl's log.
            Printed::Remark if !self.is_verbose && is_listed_header(line) => {
                self.message_line(whole, line.trim())
            }

            Printed::Remark => whole.skip("the client’s log"),
        }
    }
}

/// Where a part of a line is in the pasted text. A rewritten part must be searched for, which is
/// done only in a short line. If it is not found, its place is the whole line.
fn place(part: Line) -> Span {
    let is_slice = offset_in(part.paste.as_str(), part.text).is_some();
    if is_slice || part.whole().to < MAX_SEARCHED_LINE_LENGTH {
        let found = part.span(part.text);
        if found != Span::default() {
            return found;
        }
    }
    part.whole()
}

pub fn responses(text: &Text) -> Result<Responses, String> {
    let mut transcript = Transcript::default();
    text.lines().for_each(|line| transcript.line(line));
    transcript.close_block();
    transcript.close_exchange();
    let Transcript { mut done, curl_error, unread, refusal, mentions_policy, .. } = transcript;
    if let Some(refusal) = refusal {
        return Err(refusal);
    }
    let has_unread_policy = mentions_policy && !done.iter().any(Exchange::has_policy);
    let mut last = done.pop().ok_or_else(|| match &curl_error {
        Some(error) => format!("There is no response to judge, because curl failed: {error}."),
        None => NO_RESPONSE.into(),
    })?;
    last.is_cut |= has_unread_policy;
    Ok(Responses { reports: reports(&last.response), last, earlier: done, curl_error, unread })
}
