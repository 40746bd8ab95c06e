//! What the reader can set and do.

use crate::model::lane::Way;
use explainer::{Assignment, Kind, Measure, Millis, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_TABS: usize = 10;
pub const RETRY_MS: (i64, i64) = (500, 30_000);
pub const MAX_PAYLOAD_BYTES: i64 = 100_000;

explainer::choice! {
    pub enum Show {
        Lanes = ("lanes", "Ways to send events"),
        Tabs = ("tabs", "One browser, many tabs"),
        Deploy = ("deploy", "Reconnecting after a deploy"),
        Server = ("server", "Inside the server"),
        Relay = ("relay", "Clients on two servers"),
    }
}

explainer::choice! {
    pub enum Relay {
        Absent = ("none", "Nothing"),
        PubSub = ("pubsub", "A broker with pub/sub"),
        Stream = ("stream", "A broker with a stream"),
    }
}

explainer::choice! {
    pub enum Ways {
        All = ("all", "All five"),
        Polls = ("polls", "Short and long polling"),
        Held = ("held", "Long polling, SSE and WebSocket"),
        Streams = ("streams", "SSE and WebSocket"),
        Poll = ("poll", "Short polling"),
        Long = ("long", "Long polling"),
        Sse = ("sse", "Server-sent events"),
        Ws = ("ws", "WebSocket"),
        Hook = ("hook", "Webhook"),
    }
}

impl Ways {
    pub fn list(self) -> &'static [Way] {
        match self {
            Ways::All => &[Way::Poll, Way::LongPoll, Way::Sse, Way::WebSocket, Way::Webhook],
            Ways::Polls => &[Way::Poll, Way::LongPoll],
            Ways::Held => &[Way::LongPoll, Way::Sse, Way::WebSocket],
            Ways::Streams => &[Way::Sse, Way::WebSocket],
            Ways::Poll => &[Way::Poll],
            Ways::Long => &[Way::LongPoll],
            Ways::Sse => &[Way::Sse],
            Ways::Ws => &[Way::WebSocket],
            Ways::Hook => &[Way::Webhook],
        }
    }
}

explainer::choice! {
    pub enum TabLink {
        Http1 = ("http1", "SSE over HTTP/1.1"),
        Http2 = ("http2", "SSE over HTTP/2"),
        Ws = ("ws", "WebSocket"),
        Shared = ("shared", "One stream that all tabs share"),
    }
}

explainer::choice! {
    pub enum Backoff {
        Fixed = ("fixed", "After a fixed wait"),
        Jitter = ("jitter", "With backoff and jitter"),
    }
}

explainer::choice! {
    pub enum Design {
        Both = ("both", "Threads and an event loop"),
        Threads = ("threads", "A thread for each connection"),
        Loop = ("loop", "One event loop"),
    }
}

explainer::choice! {
    pub enum Syscall {
        Epoll = ("epoll", "epoll"),
        Select = ("select", "select or poll"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The part of the system that the picture shows.
        #[setting("show", "Scene")]
        show: Show = Show::Lanes,
        /// The ways that get a lane. All lanes carry the same events.
        #[setting("ways", "Lanes")]
        ways: Ways = Ways::All,
        /// How often short polling asks, in seconds.
        #[setting("interval", "Polling interval", Kind::linear(1, 60))]
        interval: Seconds = 5,
        /// Whether a client that comes back names the last event that it has, so that the server
        /// can send the rest. Short polling always does.
        #[setting("resume", "Resume from the last event id")]
        resume: bool = true,
        /// A proxy closes a connection after this many seconds without data from the server. 0
        /// means no proxy.
        #[setting("timeout", "Proxy’s idle timeout", Kind::linear(0, 120))]
        timeout: Seconds = 0,
        /// The server sends an SSE comment or a WebSocket ping after this many seconds of silence.
        /// 0 means never.
        #[setting("heartbeat", "Heartbeat interval", Kind::linear(0, 120))]
        heartbeat: Seconds = 0,
        /// The mean time between random events, in seconds. With 0, only your own events happen.
        #[setting("gap", "Time between events", Kind::linear(0, 120))]
        gap: Seconds = 4,
        /// How long the server holds a long poll before it answers with nothing, in seconds.
        #[setting("hold", "Long poll’s timeout", Kind::linear(1, 120))]
        hold: Seconds = 30,
        /// How long a client waits after a failure, in ms. A webhook’s sender doubles the wait
        /// after each try.
        #[setting("retry", "Wait before reconnecting", Kind::log(RETRY_MS.0, RETRY_MS.1))]
        retry: Millis = 3_000,
        /// How long a message takes in one direction, in ms.
        #[setting("latency", "Network delay", Kind::linear(10, 1_000))]
        latency: Millis = 200,
        /// The size of one event’s data.
        #[setting("payload", "Event size", Kind::log(1, MAX_PAYLOAD_BYTES).with_unit("bytes"))]
        payload: u32 = 50,
        /// The headers that a browser adds to every request, such as User-Agent and Cookie.
        #[setting("headers", "Browser’s headers", Kind::log(100, 8_000).with_unit("bytes"))]
        headers: u32 = 500,
        /// How many seconds the lanes show at once.
        #[setting("span", "Time shown", Kind::linear(10, 180))]
        span: Seconds = 20,
        /// How many tabs open by themselves, one each second.
        #[setting("tabs", "Tabs", Kind::linear(1, MOST_TABS as i64))]
        tabs: u32 = 6,
        /// How the tabs get their events from the host.
        #[setting("transport", "Tabs connect by")]
        transport: TabLink = TabLink::Http1,
        /// How many clients are connected before the deploy.
        #[setting("clients", "Clients", Kind::log(100, 2_000))]
        clients: u32 = 1_200,
        /// How many clients the new server can accept in each second. It refuses the rest.
        #[setting(
            "capacity",
            "Handshakes a second",
            Kind::log(100, 2_000).measuring(Measure::PerSecond)
        )]
        capacity: u32 = 200,
        /// When a client tries again. The random wait is up to 5 s; that limit doubles after each
        /// refusal, up to 40 s.
        #[setting("backoff", "Clients reconnect")]
        backoff: Backoff = Backoff::Fixed,
        /// The old server closes its connections evenly over this many seconds.
        #[setting("drain", "Drain time", Kind::linear(0, 60))]
        drain: Seconds = 0,
        /// How the server waits for its connections. Both designs get the same messages, and have
        /// one core.
        #[setting("design", "Server design")]
        design: Design = Design::Both,
        /// How many connections are open. Eight of them send messages, and the rest are idle.
        #[setting("connections", "Open connections", Kind::log(10, 1_000_000))]
        connections: u32 = 10_000,
        /// The system call with which the event loop finds the connections that have a message.
        #[setting("syscall", "Event loop waits with")]
        syscall: Syscall = Syscall::Epoll,
        /// Whether a handler gives the event loop back during a slow call, in place of blocking it.
        #[setting("await", "Slow calls are awaited")]
        awaits: bool = false,
        /// The memory that a thread really uses, for its stack and in the kernel. This is an
        /// assumption: measure yours.
        #[setting("stack", "Memory for a thread", Kind::log(16, 8_000).with_unit("kB"))]
        stack: u32 = 100,
        /// The memory for a socket and the state of its connection. This is an assumption: measure
        /// yours.
        #[setting("socket", "Memory for a connection", Kind::log(1, 1_000).with_unit("kB"))]
        socket: u32 = 10,
        /// What carries messages from one server to the other. Pub/sub forgets each message at
        /// once, and a stream keeps it.
        #[setting("relay", "Between the servers")]
        relay: Relay = Relay::Absent,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Gap,
        Setting::Hold,
        Setting::Retry,
        Setting::Latency,
        Setting::Payload,
        Setting::Headers,
        Setting::Span,
        Setting::Stack,
        Setting::Socket,
    ];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Interval.to(1),
            Setting::Transport.to(TabLink::Http2),
            Setting::Backoff.to(Backoff::Jitter),
            Setting::Awaits.to(true),
            Setting::Relay.to(Relay::PubSub),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        let has = |ways: &[Way]| {
            self.show == Show::Lanes && self.ways.list().iter().any(|way| ways.contains(way))
        };
        match setting {
            Setting::Show => true,
            Setting::Interval => has(&[Way::Poll]),
            Setting::Hold => has(&[Way::LongPoll]),
            Setting::Resume | Setting::Timeout => has(Ways::Held.list()),
            Setting::Heartbeat => has(Ways::Streams.list()),
            Setting::Headers => self.show == Show::Lanes && self.ways != Ways::Hook,
            Setting::Retry if self.show == Show::Deploy => self.backoff == Backoff::Fixed,
            Setting::Retry => self.show == Show::Lanes && self.ways != Ways::Poll,
            Setting::Relay => self.show == Show::Relay,
            Setting::Tabs | Setting::Transport => self.show == Show::Tabs,
            Setting::Clients | Setting::Capacity | Setting::Backoff | Setting::Drain => {
                self.show == Show::Deploy
            }
            Setting::Design | Setting::Connections | Setting::Socket => self.show == Show::Server,
            Setting::Syscall | Setting::Awaits => {
                self.show == Show::Server && self.design != Design::Threads
            }
            Setting::Stack => self.show == Show::Server && self.design != Design::Loop,
            _ => self.show == Show::Lanes,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match (name, self.show) {
            ("seed", Show::Lanes) => self.gap.0 > 0,
            ("seed", Show::Deploy) => self.backoff == Backoff::Jitter,
            ("tries", show) => show == Show::Deploy,
            _ => self.show == Show::Server,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_too_many = self.matters(Setting::Syscall)
            && self.syscall == Syscall::Select
            && self.connections > 1_024;
        if !is_too_many {
            return Vec::new();
        }
        let warning =
            "select cannot watch descriptors from 1,024 up. poll can, and also checks every one.";
        vec![(Setting::Syscall, warning.into())]
    }
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// An event happens on the server.
    Event,
    /// The client's network is down for this many ms.
    Offline(u32),
    /// Opens another tab.
    Open,
    /// Closes the tab with this number.
    Close(u32),
    /// Replaces the server.
    Deploy,
    /// A connection, counted from 1, sends a message whose handler makes a slow call.
    Slow(u32),
    /// Every busy connection sends a message.
    Burst,
    /// Ann sends a message to the chat room.
    Say,
    /// The second server has no connection to the broker for this many ms.
    Cut(u32),
}

impl explainer::LinkAction for Action {}
