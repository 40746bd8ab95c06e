//! Replays what `recorder/record.py` has recorded of Chromium, Node.js, nginx and asyncio.

use super::runs;
use push::model::event_source::{EventSource, Line};
use push::model::lane::{Cargo, Fate, Lane, Rules, Script, Way};
use push::model::pool::{Pool, Transport};
use push::model::server::{Message, Readiness, event_loop};
use push::model::wire;
use serde_json::{Value, json};
use testkit::Json;

const LOOPBACK: Rules = Rules {
    latency: 0,
    poll_interval: 1_000,
    hold: 1_000,
    retry: 60_000,
    resumes: false,
    idle_timeout: None,
    heartbeat: None,
    payload_bytes: 1,
    header_bytes: 0,
};

fn replay(name: &str, what: &str, compare: impl Fn(&Value)) {
    let cases = runs::vectors(name);
    cases.iter().for_each(compare);
    runs::agrees(what, cases.len());
}

fn delivered(lane: &Lane, script: &Script) -> Value {
    lane.outcomes_until(script.end, Fate::Delivered).map(|outcome| outcome.event + 1).collect()
}

#[test]
fn messages_have_the_recorded_sizes() {
    replay(
        "bytes",
        "sets of messages: Chromium and Node.js with ws, on the bytes of requests, handshakes, \
         events and frames; the browser’s common headers are given, and TCP and TLS are left out",
        |case| {
            let id = case.u32("id");
            let payload = case.u32("payload");
            let common = |name: &str| case[name].u32("common");
            for (path, bytes) in [
                ("/poll_request/all", wire::poll_request(common("poll_request"), id)),
                ("/poll_answer", wire::poll_answer(case.u32("count"), payload)),
                ("/sse_request/all", wire::sse_request(common("sse_request"), None)),
                ("/sse_resume/all", wire::sse_request(common("sse_resume"), Some(id))),
                ("/sse_accept", wire::sse_accept(case.u32("retry"))),
                ("/sse_event", wire::sse_event(Some(id), payload)),
                ("/sse_heartbeat", wire::sse_heartbeat()),
                ("/ws_request/all", wire::ws_request(common("ws_request"), id)),
                ("/ws_accept", wire::ws_accept()),
                ("/ws_frame/written", wire::ws_frame(payload)),
                ("/ws_frame/read", wire::ws_masked_frame(payload)),
                ("/ws_heartbeat/read", wire::ws_heartbeat() - case["ws_heartbeat"].u32("written")),
                ("/webhook/read", wire::webhook_request(payload)),
                ("/webhook/written", wire::webhook_answer()),
            ] {
                assert_eq!(case.pointer(path), Some(&json!(bytes)), "{path} in {case}");
            }
        },
    );
}

#[test]
fn streams_give_the_recorded_events() {
    replay(
        "parsing",
        "event streams: Chromium, on the events and the last id that it reads from each",
        |case| {
            let text = case.text("stream").replace("\r\n", "\n").replace('\r', "\n");
            let mut source = EventSource::default();
            let mut events = Vec::new();
            for line in text.split_inclusive('\n').filter_map(|line| line.strip_suffix('\n')) {
                if let Line::End(Some(event)) = source.line(line) {
                    events.push([event.kind, event.data, event.last_event_id]);
                }
            }
            assert_eq!(
                json!([events, source.last_event_id]),
                json!([case["seen"], case["last_event_id"]]),
                "{case}"
            );
        },
    );
}

#[test]
fn reconnections_ask_for_and_get_the_recorded_events() {
    replay(
        "drops",
        "runs with dropped streams: Chromium, on the Last-Event-ID of each request and the events \
         that arrive; exact times are left out",
        |case| {
            let outages = case.list_of::<u32>("drops").into_iter().map(|at| at..at).collect();
            let script =
                Script { events: case.list_of::<u32>("events"), outages, end: case.u32("length") };
            let lane = Lane::run(
                Way::Sse,
                Rules { retry: case.u32("retry"), resumes: case["resume"] == true, ..LOOPBACK },
                &script,
            );
            let requests = lane.flights.iter().filter_map(|flight| match flight.cargo {
                Cargo::Request(after) => Some(after.unwrap_or(0)),
                _ => None,
            });
            assert_eq!(
                requests.into_iter().collect::<Vec<_>>(),
                case.list_of::<u32>("requests"),
                "{case}"
            );
            assert_eq!(delivered(&lane, &script), case["seen"], "{case}");
        },
    );
}

#[test]
fn the_proxy_closes_the_recorded_connections() {
    replay(
        "idle",
        "connections through a proxy: nginx, on which events arrive by SSE or WebSocket and \
         whether its idle timeout closes the connection; buffering is off, and only the server \
         sends heartbeats",
        |case| {
            let script = Script {
                events: case.list_of::<u32>("events"),
                outages: Vec::new(),
                end: case.u32("length"),
            };
            let heartbeat = Some(case.u32("heartbeat")).filter(|silence| *silence > 0);
            let rules = Rules { idle_timeout: Some(case.u32("timeout")), heartbeat, ..LOOPBACK };
            let lane = Lane::run(
                if case["way"] == "ws" { Way::WebSocket } else { Way::Sse },
                rules,
                &script,
            );
            let closed = lane.idle_timeouts(script.end).count() > 0;
            assert_eq!(
                json!({"events": delivered(&lane, &script), "closed": closed}),
                case["seen"],
                "{case}"
            );
        },
    );
}

#[test]
fn the_recorded_streams_get_a_connection() {
    replay(
        "pool",
        "sequences of opening and closing streams: Chromium, on which are connected after each \
         step, in HTTP/1.1, HTTP/2 and WebSocket; a stream that tabs share is left out",
        |case| {
            let mut pool = Pool::new(match case["transport"].as_str() {
                Some("h1") => Transport::Http1,
                Some("h2") => Transport::Http2,
                _ => Transport::WebSocket,
            });
            let steps = case.list_of::<u32>("steps");
            for (index, tab) in steps.iter().enumerate() {
                if steps[..index].contains(tab) {
                    pool.close(*tab);
                } else {
                    pool.open(*tab);
                }
                let mut open: Vec<_> = pool.slots.iter().flatten().copied().collect();
                open.sort();
                assert_eq!(open, case["seen"].list_of::<u32>(index), "step {index} of {case}");
            }
        },
    );
}

#[test]
fn handlers_run_at_the_recorded_times() {
    replay(
        "loop",
        "schedules of messages: Python’s asyncio on poll and epoll, on when each handler begins \
         and answers by a virtual clock; threads and memory are left out",
        |case| {
            let message = |recorded: &Value| Message {
                at: recorded.u32("at"),
                connection: recorded.u8("connection"),
                work: recorded.u32("work"),
                call: recorded.u32("call"),
            };
            let messages: Vec<_> = case.list("messages").iter().map(message).collect();
            let readiness =
                if case["epoll"] == true { Readiness::ReadyList } else { Readiness::Scan };
            let schedule = event_loop(&messages, readiness, case["awaits"] == true);
            let times: Value =
                schedule.handled.iter().map(|run| json!([run.began, run.answered])).collect();
            assert_eq!(times, case["times"], "{case}");
        },
    );
}
