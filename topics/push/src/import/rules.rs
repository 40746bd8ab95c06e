//! Diagnoses a pasted event stream: why a page gets no events, gets them late, or loses some.
//!
//! Each rule looks for one problem, and returns a finding or `None`. A finding is a fault, a risk,
//! a note or a limit of the diagnosis. `on` and `on_field` say which lines it highlights.

use super::body::{Block, is_error, is_whole_message};
use super::{Stream, short_quote};
use crate::settings::MAX_PAYLOAD_BYTES;
use explainer::own_data::Finding;
use explainer::words::{count, listed};
use std::collections::BTreeSet;

const MOST_NAMES: usize = 3;
const BYPASS_PROXY: &str =
    "`curl -iN URL`, sent straight to the application, shows whether a proxy is the cause.";
const SERVER_LOG: &str = "The server’s log for this request may name the cause.";
const RAW_LINES: &str =
    "`curl -sN URL | cat -e` shows the lines as they are sent, with $ at the end of each.";

pub const RULES: &[fn(&Stream) -> Option<Finding>] = &[
    wrong_status,
    wrong_type,
    wrong_origin,
    broke_off,
    second_response,
    written_line_ends,
    joined_events,
    reported_error,
    unusable_data,
    ignored_lines,
    name_without_data,
    held_back,
    no_events,
    cached_stream,
    named_events,
    unfinished_event,
    resuming,
    ends_and_repeats,
    retry,
    earlier_error,
    missing_evidence,
    size_in_lanes,
];

fn wrong_status(Stream { head, .. }: &Stream) -> Option<Finding> {
    let status = head.status?;
    let failure = Finding::fault(format!(
        "With status {status}, a browser gets no event and does not reconnect."
    ));
    let failure = failure.check(BYPASS_PROXY);
    let finding = match status {
        200 => return None,
        101 => Finding::note("Status 101 accepts another protocol, such as WebSocket.")
            .because("Only server-sent events are judged here."),
        301..=303 | 307 | 308 => {
            Finding::risk(format!("Status {status} is a redirect, and not the stream."))
                .check("`curl -iNL URL` follows it.")
        }
        204 => failure.because("A server sends this status to make a browser stop."),
        401 | 403 => failure.because(
            "EventSource cannot set Authorization. Cross-origin cookies need withCredentials.",
        ),
        400 | 404..=406 => failure
            .because("The URL may be wrong, or not accept GET with Accept: text/event-stream."),
        504 | 524 => failure
            .because("A proxy gave up waiting: the server is slow, or holds its headers back."),
        _ => failure,
    };
    Some(finding.on_field("Status"))
}

fn wrong_type(Stream { head, .. }: &Stream) -> Option<Finding> {
    if !head.is_stream() || head.response.is_empty() {
        return None;
    }
    let refusal = Finding::fault("EventSource refuses this response, and does not reconnect.");
    let finding = match head.media_type() {
        None if head.status.is_some() => {
            refusal.because("Content-Type is missing.").on_field("Status")
        }
        Some(kind) if head.has_other_type() => {
            refusal.because(format!("Content-Type is {}.", short_quote(kind)))
        }
        _ => return None,
    };
    Some(
        finding
            .remedy("If this route sends events, give it Content-Type: text/event-stream.")
            .on_field("Content-Type"),
    )
}

fn wrong_origin(Stream { head, .. }: &Stream) -> Option<Finding> {
    let allowed = head.value("access-control-allow-origin");
    let finding = if allowed == "*" && head.value("access-control-allow-credentials") == "true" {
        Finding::risk("A page from another origin that uses withCredentials gets no event.")
    } else {
        if !head.is_present() || !head.is_stream() {
            return None;
        }
        let origin = head.request.get("origin")?;
        let host = head.request.get("host").map(String::as_str);
        let is_same_origin = origin.rsplit('/').next() == host;
        if is_same_origin || allowed == "*" || allowed == *origin {
            return None;
        }
        Finding::fault(format!("A page from {} gets no event (CORS).", short_quote(origin)))
            .on_field("Origin")
    };

    let finding = finding.on_field("Access-Control-Allow-Origin").lesson("push/ways.4");
    Some(finding.check("The browser’s console names the origin that was refused.").decision(
        "Whether to name that origin in Access-Control-Allow-Origin.",
        "Its pages can then read your users’ streams. Echoing every Origin would open them to all \
         sites.",
        "https://developer.mozilla.org/en-US/docs/Web/Security/Practical_implementation_guides/CORS",
    ))
}

fn broke_off(stream: &Stream) -> Option<Finding> {
    let error = stream.curls_error.as_ref()?;
    let finding = if stream.has_begun() {
        Finding::fault("The stream broke off.")
            .check("If `time curl -N URL` always ends after the same time, a timeout is the cause.")
    } else {
        Finding::fault("The request failed.").check("`curl -vN URL` shows at which step.")
    };
    Some(finding.because(format!("Your curl says {error}.")).on_field("Error of curl"))
}

fn second_response(stream: &Stream) -> Option<Finding> {
    let finding = Finding::risk("A second response follows the events, and was not read.")
        .on([stream.second_response?]);
    Some(finding.because("The paste has two requests, or the server has sent its headers twice."))
}

/// Finds events on one line, because the server omits line ends or writes them as `\n`.
fn written_line_ends(Stream { body, .. }: &Stream) -> Option<Finding> {
    let holds_several_events = |text: &str| {
        (text.contains("\\ndata:") && !is_whole_message(text))
            || text.contains("}data:")
            || text.ends_with("}\\n\\n")
    };
    let unfinished_last_line =
        body.data().last().filter(|line| body.is_unfinished && line.value.ends_with("\\n"));
    let mut lines = body.data().chain(&body.names_without_data);
    let line = lines.find(|line| holds_several_events(line.value)).or(unfinished_last_line)?;

    let finding = Finding::fault("A browser cannot tell the events apart.").on([line.at]);
    Some(finding.because("Line ends are missing or written out as \\n.").check(RAW_LINES))
}

/// Finds events that lack the empty line between them, so that a browser takes them for one.
fn joined_events(Stream { body, .. }: &Stream) -> Option<Finding> {
    let is_joined = |Block { payload, repeats_field, .. }: &&Block| {
        let is_document =
            is_whole_message(payload) && !payload.lines().next().is_some_and(is_whole_message);
        let is_one_block = body.events.len() == 1 && body.is_unfinished && !is_document;
        is_one_block
            || *repeats_field
            || payload.lines().all(is_whole_message)
            || payload.contains("\n}\n{")
    };

    let joined: Vec<_> = body
        .events
        .iter()
        .filter(|event| event.data.len() > 1)
        .filter(is_joined)
        .flat_map(Block::data_spans)
        .collect();
    if joined.is_empty() {
        let only =
            body.events.first().filter(|only| only.data.len() > 1 && body.events.len() == 1)?;
        return Some(
            Finding::note("A browser joins all data lines to one event.").on(only.data_spans()),
        );
    }

    let finding = Finding::fault(format!(
        "{} have no empty line between them.",
        count(joined.len(), "data line")
    ))
    .because("A browser joins them to one event, and gets it only at the next empty line.");
    Some(
        finding
            .check(RAW_LINES)
            .remedy("If they are missing there too, end each event with an empty line.")
            .on(joined),
    )
}

fn reported_error(Stream { body, .. }: &Stream) -> Option<Finding> {
    let is_failure = |name: &str| name.ends_with("error") || name.ends_with("failed");
    let event = body.messages().find(|event| {
        event.name.is_some_and(|name| is_failure(name.value)) || is_error(&event.payload)
    })?;
    let finding =
        Finding::fault("The server reports an error in the stream.").on(event.data_spans());
    Some(finding.because(format!("It says {}.", short_quote(&event.payload))).check(SERVER_LOG))
}

fn unusable_data(Stream { body, .. }: &Stream) -> Option<Finding> {
    let beginning = |starts: &[&str]| {
        body.data().find(|line| starts.iter().any(|start| line.value.starts_with(start)))
    };
    if let Some(line) = beginning(&["data: ", "data:{", "event: "]) {
        let finding = Finding::fault("The events are wrapped twice.")
            .remedy("Give your library only the payload.");
        return Some(
            finding.because("The data itself begins with “data:” or “event:”.").on([line.at]),
        );
    }

    if let Some(line) = beginning(&["{'", "[{'", "b'"]) {
        return Some(
            Finding::fault("JSON.parse fails on data with single quotes.")
                .remedy("Send JSON.")
                .on([line.at]),
        );
    }

    let is_empty = body
        .data()
        .all(|line| ["", "[DONE]", "[object Object]", "undefined"].contains(&line.value));
    if !is_empty || !body.has_data() {
        return None;
    }
    Some(Finding::fault("The events have no content.").check(SERVER_LOG).on_field("data"))
}

fn ignored_lines(Stream { head, body, .. }: &Stream) -> Option<Finding> {
    if !head.is_stream() || !body.has_data() {
        return None;
    }
    let remedy = match body.ignored.first()?.value {
        line if line.starts_with("retry:") => "Write the milliseconds of retry as digits only.",
        line if line.trim().is_empty() => {
            "Remove the spaces from the empty line, so that it ends the event."
        }
        line if line.starts_with([' ', '\t']) => {
            "Begin each line with data:, id:, event: or retry:, not with a space."
        }
        _ => {
            "Begin each line with data:, id:, event: or retry:, also after a line break in the \
             content."
        }
    };

    let head =
        format!("A browser ignores {}, whose content is lost.", count(body.ignored.len(), "line"));
    Some(
        Finding::fault(head)
            .check(RAW_LINES)
            .remedy(remedy)
            .on(body.ignored.iter().map(|line| line.at)),
    )
}

fn name_without_data(Stream { body, .. }: &Stream) -> Option<Finding> {
    let name = body.names_without_data.first()?;
    let finding = Finding::fault("An event without data never reaches the page.")
        .check(RAW_LINES)
        .on([name.at]);
    Some(finding.because(format!(
        "The event {} has no data line before its empty line.",
        short_quote(name.value)
    )))
}

/// Finds headers which show that something buffers the events.
fn held_back(Stream { head, body, .. }: &Stream) -> Option<Finding> {
    if !head.is_stream() || head.has_other_type() {
        return None;
    }
    let was_complete = head.response.contains_key("content-length")
        && (head.may_be_get() || body.events.len() != 1);
    let (field, reason) = if head.is_compressed() {
        ("Content-Encoding", "shows a compressor, which collects them unless it is flushed")
    } else if was_complete {
        (
            "Content-Length",
            "shows that the body was complete before it was sent, so the stream also ends",
        )
    } else if head.value("x-accel-buffering") == "yes" {
        ("X-Accel-Buffering", "lets nginx hold them back")
    } else {
        return None;
    };

    let finding = Finding::risk("The events may arrive late, and all at once.")
        .because(format!("{field} {reason}."));
    Some(
        finding
            .check(BYPASS_PROXY)
            .remedy("Turn compression and buffering off for this route only.")
            .on_field(field),
    )
}

fn no_events(stream: &Stream) -> Option<Finding> {
    let is_asked = stream.head.is_present() || stream.head.method.is_some();
    let is_silent = stream.body.messages().next().is_none() && (is_asked || stream.body.has_data());
    if !is_silent || !stream.head.is_stream() || stream.head.has_other_type() {
        return None;
    }
    Some(cause_of_silence(stream))
}

/// The likeliest reason why a paste has no event.
pub fn cause_of_silence(Stream { head, body, has_ended, curls_error, .. }: &Stream) -> Finding {
    let is_logged = |line: &str| {
        ["'data:", "\"data:", "\\ndata:", "] data:", ": data:"]
            .iter()
            .any(|sign| line.contains(sign))
    };
    let needs_data = "An event needs a line that begins with “data:”.";
    let finding = if head.method.is_some() && !head.is_present() {
        Finding::risk("No response follows the request.")
            .because("The server or a proxy may hold the headers back.")
    } else if *has_ended && curls_error.is_none() {
        Finding::fault("The response ended without an event.").because(needs_data)
    } else if body.ignored.iter().any(|line| is_logged(line.value)) {
        Finding::risk("The events stand in quotes or behind a prefix.")
            .because("A logger may have added that. Otherwise a browser gets no event.")
    } else if body.ignored.is_empty() && body.comments + body.pings > 0 {
        Finding::risk("Only heartbeats arrived.")
            .because("They keep the stream open, but bring no message.")
            .on_field("data")
    } else if body.ignored.is_empty() && head.is_present() && body.names_without_data.is_empty() {
        Finding::risk("No event follows the headers.").because(
            "If the server has sent some, it has not flushed them, or a proxy or curl buffers \
             them.",
        )
    } else {
        Finding::fault("No event was found.").because(needs_data)
    };
    let finding = finding.check(if body.ignored.is_empty() { BYPASS_PROXY } else { RAW_LINES });
    ["Ignored line", "Request line", "Status", "Content-Type"]
        .into_iter()
        .fold(finding, Finding::on_field)
}

fn cached_stream(Stream { head, .. }: &Stream) -> Option<Finding> {
    if !head.is_stream() {
        return None;
    }
    let policy = head.value("cache-control");
    let has_lifetime = policy.split("age=").skip(1).any(|seconds| !seconds.starts_with('0'));
    let is_reusable = has_lifetime && !policy.contains("no-cache") && !policy.contains("no-store");
    let hit =
        ["x-cache", "cf-cache-status"].into_iter().find(|name| head.value(name).contains("hit"));
    let field = hit.or(is_reusable.then_some("Cache-Control"))?;
    Some(
        Finding::risk("A cache may replay old events.")
            .remedy("Add no-cache to Cache-Control for this route.")
            .on_field(field),
    )
}

fn is_smaller_number(id: &str, other: &str) -> bool {
    matches!((id.parse::<u64>(), other.parse::<u64>()), (Ok(id), Ok(other)) if id < other)
}

/// Judges whether the ids let a browser resume after a break, without losing or repeating events.
fn resuming(Stream { head, body, .. }: &Stream) -> Option<Finding> {
    if !body.has_data() || !head.is_stream() {
        return None;
    }
    if !body.has_ids() {
        let reason = "No event has an id, so a reconnecting browser cannot say what it has missed.";
        return Some(Finding::note("Events during a break would be lost.").because(reason));
    }

    let ids: Vec<_> = body.messages().filter_map(|event| event.id).collect();
    if let Some(last) = head.request.get("last-event-id")
        && let Some(id) =
            ids.iter().find(|id| id.value == last || is_smaller_number(id.value, last))
    {
        let fault =
            "The server did not resume after Last-Event-ID, so a browser gets events twice.";
        let check =
            "The application’s log of request headers shows whether Last-Event-ID reaches it.";
        return Some(Finding::fault(fault).check(check).on([id.at]));
    }
    if let Some(id) = body.events.iter().filter_map(|event| event.id).find(|id| id.value.is_empty())
    {
        let risk = "After an empty id, a browser reconnects without Last-Event-ID.";
        return Some(Finding::risk(risk).on([id.at]));
    }
    let mut seen = BTreeSet::new();
    if let Some(id) = ids.iter().find(|id| !seen.insert(id.value)) {
        let risk = "An id is used more than once, so it cannot tell a server where to resume.";
        return Some(Finding::risk(risk).on([id.at]));
    }
    let falling = ids.windows(2).find(|pair| is_smaller_number(pair[1].value, pair[0].value));
    if let Some([_, id]) = falling {
        let risk = "The ids do not rise, so a resuming server may repeat or skip events.";
        return Some(Finding::risk(risk).on([id.at]));
    }

    let without_id = body.messages().count() - ids.len();
    if without_id > 0 {
        let events = count(without_id, "event");
        let note = format!("A resuming server may repeat or skip {events} without an id.");
        return Some(Finding::note(note));
    }
    if ids.is_empty() || body.events.iter().any(|event| event.repeats_field) {
        return None;
    }
    Some(Finding::note("Each message has a new id, from which a server can resume.").on_field("id"))
}

fn named_events(Stream { head, body, .. }: &Stream) -> Option<Finding> {
    let names: BTreeSet<&str> = body
        .messages()
        .filter_map(|event| event.name)
        .map(|name| name.value)
        .filter(|name| !["", "message"].contains(name))
        .collect();
    if names.is_empty() || !head.may_be_get() {
        return None;
    }

    let examples: Vec<_> = names.into_iter().take(MOST_NAMES).map(short_quote).collect();
    let advice = format!("Use addEventListener for names such as {}.", listed(&examples));
    Some(Finding::note("Named events do not reach onmessage.").on_field("event").remedy(advice))
}

fn unfinished_event(Stream { body, .. }: &Stream) -> Option<Finding> {
    if !body.is_unfinished {
        return None;
    }
    let last = body.events.last()?;
    let finding = Finding::note("No empty line follows the last event.").on(last.data_spans());
    Some(
        finding
            .because("A browser delivers it only after one. Copying may have removed that line."),
    )
}

fn ends_and_repeats(Stream { head, body, has_ended, curls_error, .. }: &Stream) -> Option<Finding> {
    if let Some(method) = head.method.filter(|method| *method != "GET") {
        let finding =
            Finding::note(format!("EventSource cannot send {method}.")).on_field("Request line");
        return Some(finding.because(
            "Your own code has to read this stream. A retry may repeat the request’s effect.",
        ));
    }
    if !has_ended || !body.has_data() || curls_error.is_some() {
        return None;
    }
    Some(
        Finding::risk("The response has ended, so EventSource asks again.")
            .on_field("End of the response")
            .remedy("If the stream is meant to end, call close() after the last event."),
    )
}

fn retry(stream: &Stream) -> Option<Finding> {
    let (wanted, used) = stream.body.retry_ms()?;
    let finding =
        Finding::note(format!("The stream asks a browser to reconnect after {wanted} ms."))
            .on_field("retry");
    Some(if used == wanted {
        finding
    } else {
        finding.because(format!("The lanes use {used} ms."))
    })
}

fn earlier_error(Stream { head, .. }: &Stream) -> Option<Finding> {
    Some(
        Finding::risk(format!("An earlier response failed with status {}.", head.earlier_error?))
            .check(SERVER_LOG)
            .on_field("Status"),
    )
}

/// Says what the paste does not show, so that no finding is not taken for "all is well".
fn missing_evidence(Stream { head, body, .. }: &Stream) -> Option<Finding> {
    let words = match (head.status, head.media_type()) {
        (Some(_), None) if head.response.is_empty() => {
            "Content-Type is not judged: “curl -iN” shows it."
        }
        (Some(_), _) => {
            "Buffering on the way is not judged, because a paste does not show when events arrived."
        }
        (None, Some(_)) => "The status is not judged: “curl -iN” shows it.",
        (None, None) => "The status and Content-Type are not judged: “curl -iN” shows them.",
    };
    body.has_data().then(|| Finding::limit(words))
}

fn size_in_lanes(stream: &Stream) -> Option<Finding> {
    let words = format!(
        "The lanes use the largest size that they allow, {}.",
        count(MAX_PAYLOAD_BYTES, "byte")
    );
    (stream.body.mean_bytes() > MAX_PAYLOAD_BYTES).then(|| Finding::limit(words))
}
