//! The sizes of messages in HTTP/1.1, in bytes, as Chromium and Node.js write them. TCP and TLS are
//! not counted.
//!
//! `common` is the size of the headers that describe the browser and the page, such as `User-Agent`
//! and `Cookie`.

const DATE: &str = "Date: Thu, 01 Jan 1970 00:00:00 GMT\r\n";
const KEEP_ALIVE: &str = "Connection: keep-alive\r\n";
const KEEP_ALIVE_TIMEOUT: &str = "Keep-Alive: timeout=5\r\n";
const JSON: &str = "Content-Type: application/json\r\n";
const NO_CACHE: &str = "Cache-Control: no-cache\r\n";
const PRAGMA: &str = "Pragma: no-cache\r\n";
const UPGRADE: &str = "Connection: Upgrade\r\nUpgrade: websocket\r\n";
const GET_AFTER: &str = "GET /events?after= HTTP/1.1\r\n";
const OK: &str = "HTTP/1.1 200 OK\r\n";
const LENGTH: &str = "Content-Length: \r\n";

fn size(text: &str) -> u32 {
    text.len() as u32
}

/// The lines, and the empty line after them.
fn head(lines: &[&str]) -> u32 {
    lines.iter().map(|line| size(line)).sum::<u32>() + 2
}

fn digits(number: u32) -> u32 {
    number.max(1).ilog10() + 1
}

/// A piece of a response of unknown length: its size in hexadecimal, its bytes, and two line ends.
fn chunk(bytes: u32) -> u32 {
    bytes.max(1).ilog(16) + 1 + bytes + 4
}

pub fn poll_request(common: u32, after: u32) -> u32 {
    head(&[GET_AFTER, KEEP_ALIVE, "Accept: */*\r\n"]) + digits(after) + common
}

/// The body is a JSON array of the events.
pub fn poll_answer(events: u32, payload: u32) -> u32 {
    let body = 2 + events * payload + events.saturating_sub(1);
    head(&[OK, JSON, DATE, KEEP_ALIVE, KEEP_ALIVE_TIMEOUT, LENGTH]) + digits(body) + body
}

pub fn sse_request(common: u32, last_event_id: Option<u32>) -> u32 {
    let resume = last_event_id.map_or(0, |id| size("Last-Event-ID: \r\n") + digits(id));
    head(&[
        "GET /events HTTP/1.1\r\n",
        KEEP_ALIVE,
        "Accept: text/event-stream\r\n",
        NO_CACHE,
        PRAGMA,
    ]) + resume
        + common
}

/// The head of the response, and the line that sets the reconnection time.
pub fn sse_accept(retry_ms: u32) -> u32 {
    let stream = "Content-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n";
    head(&[OK, stream, NO_CACHE, DATE, KEEP_ALIVE, KEEP_ALIVE_TIMEOUT])
        + chunk(size("retry: \n\n") + digits(retry_ms))
}

pub fn sse_event(id: Option<u32>, payload: u32) -> u32 {
    chunk(id.map_or(0, |id| size("id: \n") + digits(id)) + size("data: \n\n") + payload)
}

/// An empty comment.
pub fn sse_heartbeat() -> u32 {
    chunk(size(":\n\n"))
}

pub fn ws_request(common: u32, after: u32) -> u32 {
    const KEY_IN_BASE64: u32 = 24;
    let button = "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: \r\n";
    let extensions = "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n";
    head(&[GET_AFTER, UPGRADE, PRAGMA, NO_CACHE, button, extensions])
        + KEY_IN_BASE64
        + digits(after)
        + common
}

pub fn ws_accept() -> u32 {
    const SHA1_IN_BASE64: u32 = 28;
    head(&["HTTP/1.1 101 Switching Protocols\r\n", UPGRADE, "Sec-WebSocket-Accept: \r\n"])
        + SHA1_IN_BASE64
}

/// A frame from the server (RFC 6455, section 5.2).
pub fn ws_frame(payload: u32) -> u32 {
    match payload {
        ..=125 => payload + 2,
        126..=65_535 => payload + 4,
        _ => payload + 10,
    }
}

/// A frame from the client, which also carries a masking key.
pub fn ws_masked_frame(payload: u32) -> u32 {
    ws_frame(payload) + 4
}

/// A ping and its pong.
pub fn ws_heartbeat() -> u32 {
    ws_frame(0) + ws_masked_frame(0)
}

pub fn webhook_request(payload: u32) -> u32 {
    head(&["POST /hook HTTP/1.1\r\n", "Host: example.com\r\n", JSON, KEEP_ALIVE, LENGTH])
        + digits(payload)
        + payload
}

pub fn webhook_answer() -> u32 {
    head(&["HTTP/1.1 204 No Content\r\n", DATE, KEEP_ALIVE, KEEP_ALIVE_TIMEOUT])
}
