//! What the reader can set and do.

use crate::model::SEGMENT_BYTES;
use crate::model::tls::{Stranger, Tls};
use explainer::{Assignment, Kind, Millis, SettingRules};
use serde::{Deserialize, Serialize};

pub const MAX_KILOBYTES: i64 = 2_000;
pub const MAX_TRIP_MS: i64 = 600;
pub const MAX_WORK_MS: i64 = 5_000;
const CALL_PIECES: u32 = 16;

explainer::choice! {
    pub enum Show {
        Page = ("page", "Loading a page"),
        Call = ("call", "A voice call"),
        Pool = ("pool", "A connection pool"),
        Stranger = ("stranger", "A man in the middle"),
    }
}

explainer::choice! {
    pub enum Http {
        One = ("1.1", "HTTP/1.1"),
        Two = ("2", "HTTP/2"),
        Three = ("3", "HTTP/3 (QUIC)"),
    }
}

explainer::choice! {
    pub enum Connection {
        New = ("new", "New"),
        Kept = ("kept", "Keep-alive"),
    }
}

explainer::choice! {
    pub enum Transport {
        Tcp = ("tcp", "TCP"),
        Udp = ("udp", "UDP"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How long a message takes to the server and back, in ms. It grows with the distance.
        #[setting("rtt", "Round-trip time", Kind::linear(1, MAX_TRIP_MS))]
        rtt: Millis = 100,
        /// The size of all files of the page together.
        #[setting("size", "Page size", Kind::log(1, MAX_KILOBYTES).with_unit("kB"))]
        kilobytes: u32 = 100,
        /// Whether a connection stays open for the next request. A page then follows an earlier one
        /// of the same size.
        #[setting("connection", "Connection")]
        connection: Connection = Connection::New,
        /// What the picture shows.
        #[setting("show", "Scene")]
        show: Show = Show::Page,
        /// The speed of the slowest link between the server and the phone.
        #[setting("bandwidth", "Bandwidth", Kind::log(1, 1_000).with_unit("Mbit/s"))]
        megabits: u32 = 10,
        /// The version of TLS. QUIC always has TLS 1.3 built in.
        #[setting("tls", "Encryption")]
        tls: Tls = Tls::V13,
        /// The number of a segment that the network loses once; 0 for none.
        #[setting("lose", "Lost segment", Kind::linear(0, 200))]
        lose: u32 = 0,
        /// How the files share their one connection.
        #[setting("http", "Protocol")]
        http: Http = Http::Two,
        /// Into how many equal files the page is divided.
        #[setting("files", "Files", Kind::linear(1, 3))]
        files: u32 = 1,
        /// How long the server works before it can send the first file, in ms.
        #[setting("work", "Server’s work on the first file", Kind::linear(0, MAX_WORK_MS))]
        work: Millis = 0,
        /// How long the open connection was unused before this request, in ms.
        #[setting("idle", "Pause before the request", Kind::linear(0, 10_000))]
        idle: Millis = 0,
        /// Whether the window shrinks during a pause, as with Linux’s tcp_slow_start_after_idle.
        #[setting("restart", "Slow start after a pause")]
        restart: bool = true,
        /// How many segments a new connection may send before the first ack.
        #[setting("initial", "Initial window", Kind::linear(1, 100).with_unit("segments"))]
        initial: u32 = 10,
        /// How many segments the phone can hold until its application reads them.
        #[setting("buffer", "Receive buffer", Kind::log(2, 2_000).with_unit("segments"))]
        buffer: u32 = 2_000,
        /// How long the phone’s application takes to read one segment, in ms.
        #[setting("reading", "Time to read a segment", Kind::linear(0, 20))]
        reading: Millis = 0,
        /// How many segments can wait in front of the slowest link. Further ones are dropped.
        #[setting("queue", "Router’s queue", Kind::log(5, 2_000).with_unit("segments"))]
        queue: u32 = 2_000,
        /// TCP repairs a loss and keeps the order. UDP does neither.
        #[setting("transport", "Call over")]
        transport: Transport = Transport::Tcp,
        /// How long the phone holds sound back before it plays it, in ms: its jitter buffer.
        #[setting("delay", "Playback delay", Kind::linear(10, 300))]
        delay: Millis = 30,
        /// How many connections may be open at once.
        #[setting("pool", "Pool size", Kind::linear(1, 8))]
        pool: u32 = 3,
        /// What somebody between the phone and the server tries.
        #[setting("stranger", "The attacker")]
        stranger: Stranger = Stranger::Reads,
        /// Whether the phone refuses a certificate that no trusted authority has signed.
        #[setting("verify", "Check the certificate")]
        verify: bool = true,
        /// The time axis is at least this long, in ms, so that a faster run looks shorter.
        #[setting("span", "Shortest time axis", Kind::linear(0, 5_000))]
        span: Millis = 600,
    }
}

/// A round trip before the first request.
#[derive(Clone, Copy, PartialEq)]
pub enum Handshake {
    Connect,
    Keys,
    /// QUIC connects and agrees on keys at once.
    Both,
}

impl Settings {
    pub fn is_quic(&self) -> bool {
        self.show == Show::Page && self.http == Http::Three
    }

    pub fn is_call(&self) -> bool {
        self.show == Show::Call
    }

    pub fn is_udp(&self) -> bool {
        self.is_call() && self.transport == Transport::Udp
    }

    pub fn has_segments(&self) -> bool {
        matches!(self.show, Show::Page | Show::Call)
    }

    pub fn file_count(&self) -> u32 {
        if self.is_call() { 1 } else { self.files }
    }

    pub fn segments_per_file(&self) -> u32 {
        if self.is_call() {
            CALL_PIECES
        } else {
            (self.kilobytes * 1_000).div_ceil(SEGMENT_BYTES * self.files)
        }
    }

    /// What travels in one packet.
    pub fn unit(&self) -> &'static str {
        if self.is_call() { "packet" } else { "segment" }
    }

    /// The round trips before the first request.
    pub fn handshakes(&self) -> &'static [Handshake] {
        let is_kept_alive = self.show == Show::Page && self.connection == Connection::Kept;
        if self.is_call() || is_kept_alive {
            return &[];
        }
        if self.is_quic() {
            return &[Handshake::Both];
        }
        match self.tls {
            Tls::None => &[Handshake::Connect],
            Tls::V12 => &[Handshake::Connect, Handshake::Keys, Handshake::Keys],
            Tls::V13 => &[Handshake::Connect, Handshake::Keys],
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Show,
        Setting::Files,
        Setting::Work,
        Setting::Idle,
        Setting::Restart,
        Setting::Initial,
        Setting::Buffer,
        Setting::Reading,
        Setting::Queue,
        Setting::Span,
        Setting::Lose,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Connection.to(Connection::Kept)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let is_page = self.show == Show::Page;
        match setting {
            Setting::Show => true,
            Setting::Rtt | Setting::Span => self.show != Show::Stranger,
            Setting::Connection => is_page || self.show == Show::Pool,
            Setting::Tls => self.handshakes().contains(&Handshake::Connect),
            Setting::Lose => self.has_segments(),
            Setting::Idle | Setting::Restart => is_page && self.connection == Connection::Kept,
            Setting::Transport | Setting::Delay => self.is_call(),
            Setting::Pool => self.show == Show::Pool,
            Setting::Stranger | Setting::Verify => self.show == Show::Stranger,
            _ => is_page,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        // The seed only makes the cipher's key. All other options belong to the picture of a page.
        let scene = if name == "seed" { Show::Stranger } else { Show::Page };
        self.show == scene
    }
}

/// Each action plays the scene again from its start.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// The network also loses this segment, counted from 1, or no longer loses it.
    Lose(u32),
    /// The network loses nothing.
    Again,
}

impl explainer::LinkAction for Action {}
