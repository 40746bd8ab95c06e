//! Reads a pasted stream of server-sent events, as `curl -N`, `-i` or `-v` prints it.
//!
//! `head` reads the status and headers, `body` the events, and `rules` diagnoses both. The
//! simulation then runs with the stream's use of ids, its retry time and its events' size.

mod body;
mod head;
mod rules;

use body::Body;
use explainer::own_data::{
    Finding, Fit, Import, Imported, InputMode, Line, OwnData, Reading, Span, Text, judge,
};
use explainer::words::{count, shortened};
use head::Head;
use parsers::http::{self, Printed};
use parsers::margin::Margin;

const MAX_QUOTE_LENGTH: usize = 100;
/// How curl's error begins when its own `--max-time` or a closed pipe has ended the stream.
const ENDED_BY_CURL: [&str; 2] = ["(28) Operation", "(23)"];
/// How the line ends in which `curl -v` logs a complete response.
const COMPLETE: &str = "left intact";
/// Parts of the lines in which `curl -v` logs a broken stream.
const BREAKS: [&str; 3] = ["transfer closed with", "was not closed cleanly", "Recv failure"];

/// A stream only changes settings, so the run holds no data.
#[derive(Clone, Default)]
pub struct EventStream;

impl OwnData for EventStream {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "stream",
        kind: "event-stream",
        title: "Event stream",
        hint: "Server-sent events as “curl -N” prints them, up to 8 MB. With -i or -v, the status \
               and the headers are checked too.",
        example: "retry: 5000\n\n\
                  id: 41\n\
                  data: {\"price\":102.5}\n\n\
                  : ping\n\n\
                  id: 42\n\
                  data: {\"price\":102.75}\n\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 8 << 20,
        read,
    }];
}

fn short_quote(text: &str) -> String {
    format!("“{}”", shortened(text, MAX_QUOTE_LENGTH))
}

fn is_stream_line(line: &str) -> bool {
    ["data:", "id:", "event:", "retry:", ":"].iter().any(|start| line.starts_with(start))
        && !line.starts_with(":status")
}

/// How sure it is that a pasted text is an event stream.
fn fit(text: &str) -> Fit {
    if !http::concerns_event_stream(text) {
        return Fit::No;
    }
    let lines = || {
        text.lines()
            .filter_map(|line| Printed::of(line).text())
            .filter(|line| !line.trim().is_empty())
    };

    // YAML has `data:` too, but without a value or among other keys. Keys such as `data:17` have no
    // blank lines.
    let has_data = |start| {
        lines().any(|line| line.strip_prefix(start).is_some_and(|value| !value.trim().is_empty()))
    };
    let has_gaps = text.trim().lines().any(str::is_empty);
    let has_events = has_data("data: ") || has_data("data:{") || (has_data("data:") && has_gaps);
    let has_status = lines().any(|line| http::status_line(line).is_some());
    if has_status || (has_events && lines().all(is_stream_line)) {
        Fit::Certain
    } else {
        Fit::Likely.only_if(has_events || text.contains(http::EVENT_STREAM))
    }
}

fn refusal(finding: &Finding) -> String {
    format!("{} {}", finding.head, finding.reason).trim_end().into()
}

fn read(text: &Text) -> Result<Reading, String> {
    let stream = Stream::of(text);
    let Stream { head, body, .. } = &stream;
    if stream.is_raw && body.has_data() {
        return Err("The body seems to have the sizes of its chunks, which a browser removes. \
                    Paste what “curl -iN” prints; if they remain, the server chunks twice."
            .into());
    }

    let has_nothing_to_diagnose = !stream.has_begun()
        && head.method.is_none()
        && stream.curls_error.is_none()
        && body.names_without_data.is_empty();
    if has_nothing_to_diagnose {
        return Err(refusal(&rules::cause_of_silence(&stream)));
    }

    let mut imported = Imported::new("Your event stream", "No event", judge(&stream, rules::RULES));
    if body.has_data() {
        let size = count(body.mean_bytes(), "byte");
        imported.summary =
            format!("{} with {size} of data on average", count(body.events.len(), "event"));
        let has_status_and_type = head.status.is_some() && head.media_type().is_some();
        imported = imported
            .playing(EventStream, body.settings())
            .checked_for(has_status_and_type.then_some("a wrong status or Content-Type"))
            .checked_for([
                "events that run together",
                "lines that a browser ignores",
                "errors in the stream",
            ])
            .checked_for(body.has_ids().then_some("repeated or falling ids"));
    } else if head.status.is_some() && !http::concerns_event_stream(text.as_str()) {
        // It is an ordinary response, which the page offers to another topic.
        let reasons: Vec<String> = imported.findings.iter().map(refusal).collect();
        return Err(reasons.join(" "));
    }
    Ok(Reading::Done(imported))
}

/// All that a paste says about one request and its response.
#[derive(Default)]
struct Stream<'a> {
    head: Head,
    body: Body<'a>,
    /// Whether the text is from `curl -v`, whose log can stand anywhere.
    is_verbose: bool,
    curls_error: Option<String>,
    /// Where another response begins, at which reading stops.
    second_response: Option<Span>,
    /// Whether curl has logged that the server completed the response.
    has_ended: bool,
    /// Whether the line before was part of a command that goes on.
    is_in_command: bool,
    /// Whether the body has the sizes of its chunks, as nc and `curl --raw` show them.
    is_raw: bool,
}

/// Whether a line is a heading or a sentence that a person wrote above the paste.
fn is_prose(line: &str) -> bool {
    line.starts_with("# ")
        || (line.starts_with(char::is_uppercase)
            && line.trim().contains(' ')
            && !line.contains(": "))
}

impl<'a> Stream<'a> {
    fn of(text: &'a Text) -> Stream<'a> {
        let mut stream = Stream::default();
        let mut margin = Margin::default();
        for line in text.lines() {
            let unindented =
                margin.strip(line.text, |rest| http::is_of_head(rest) || is_stream_line(rest));
            stream.read(line.with_text(unindented));
            if stream.second_response.is_some() {
                break;
            }
        }
        // Copying often loses the last empty line, so the last event counts, with a warning.
        stream.body.is_unfinished = stream.body.is_in_event();
        stream.body.end_block();
        stream
    }

    fn has_begun(&self) -> bool {
        self.head.is_present() || self.body.has_data()
    }

    fn read(&mut self, line: Line<'a>) {
        let printed = if self.is_in_command { Printed::Remark } else { Printed::of(line.text) };
        self.is_in_command = printed == Printed::Remark && line.text.trim_end().ends_with('\\');

        // Text that has lost its `data:` can look like curl's log, as a list in Markdown does.
        let only_resembles_log =
            !self.is_verbose && self.body.is_in_event() && line.text.starts_with(['*', '>', '<']);
        match printed {
            Printed::Failure(error) => {
                let curl_ended_it = ENDED_BY_CURL.iter().any(|start| error.starts_with(start));
                if self.has_begun() && curl_ended_it {
                    self.has_ended = false;
                } else {
                    self.fail(line, error);
                }
            }
            Printed::Plain(text) => self.read_plain(line, text),
            _ if only_resembles_log => self.read_message(line),
            Printed::Sent(text) | Printed::Received(text) => {
                self.is_verbose = true;
                self.read_message(line.with_text(text));
            }
            Printed::Remark if BREAKS.iter().any(|part| line.text.contains(part)) => {
                self.fail(line, line.text)
            }
            Printed::Remark if line.text.ends_with(COMPLETE) => {
                line.mark(line.text, "End of the response");
                self.has_ended = true;
            }
            Printed::Remark => line.skip("the client’s log"),
        }
    }

    /// Reads `text`, the content of a line that is no part of curl's log.
    fn read_plain(&mut self, line: Line<'a>, text: &'a str) {
        let is_omission = http::is_ellipsis(text) && !text.contains(char::is_alphanumeric);
        let is_interrupt = text.trim() == "^C";
        if is_omission {
            // The lines that somebody has left out include the end of the event.
            self.body.end_block();
        } else if self.head.is_compressed() && text.starts_with("Warning: ") {
            // curl warns that the compressed body is binary.
            line.mark(text, "Content-Encoding");
        } else if !is_interrupt {
            self.read_message(line.with_text(text));
        }
    }

    fn fail(&mut self, line: Line, error: &str) {
        line.mark(line.text, "Error of curl");
        self.curls_error = Some(short_quote(error.trim_start_matches(['*', ' '])));
    }

    /// Reads a line of the HTTP exchange itself, into the head or the body.
    fn read_message(&mut self, line: Line<'a>) {
        let begins_head =
            http::status_line(line.text).is_some() || http::request_line(line.text).is_some();
        if begins_head {
            self.has_ended = false;
            if !self.body.has_data() {
                self.body = Body::default();
            } else if self.head.is_present() {
                self.second_response = Some(line.whole());
                return;
            }
        }

        let may_be_head = begins_head || self.head.is_open() || !self.body.has_data();
        if may_be_head && self.head.try_read(line) {
            return;
        }
        if !self.has_begun() && is_prose(line.text) {
            return;
        }

        let is_chunked = self.head.response.contains_key("transfer-encoding");
        let is_chunk_size = u16::from_str_radix(line.text, 16).is_ok();
        self.is_raw |= is_chunked && is_chunk_size && !self.body.has_data();
        // A carriage return alone also ends a line.
        for piece in line.text.split('\r') {
            self.body.read(line.with_text(piece));
        }
    }
}
