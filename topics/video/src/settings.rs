//! What the reader can set and do.

use crate::world::RIDE;
use explainer::{Assignment, Kind, Seconds, SettingRules};
use serde::{Deserialize, Serialize};
use sim::Micros;

pub const MAX_SEGMENT_SECONDS: i64 = 12;
pub const MOST_SEGMENTS_BEHIND: i64 = 5;
pub const LEAST_ROOM_SECONDS: i64 = 8;
pub const MOST_ROOM_SECONDS: i64 = 60;

explainer::choice! {
    pub enum Show {
        Film = ("film", "A video on a train"),
        Live = ("live", "A live broadcast"),
        Upload = ("upload", "Transcoding an upload"),
        Catalogue = ("catalogue", "The catalogue and its bill"),
    }
}

explainer::choice! {
    pub enum Rule {
        Throughput = ("throughput", "By throughput"),
        Buffer = ("buffer", "By buffer"),
        Best = ("best", "Always the best"),
        Lowest = ("lowest", "Always the lowest"),
    }
}

explainer::choice! {
    pub enum Network {
        Weak = ("weak", "A tunnel with a weak signal"),
        Dead = ("dead", "A tunnel without a signal"),
        Steady = ("steady", "Steady"),
        Shaky = ("shaky", "Up and down at random"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which side of the design the picture shows.
        #[setting("show", "Picture")]
        show: Show = Show::Film,
        /// How the player chooses each segment’s rendition. Throughput is the measured speed of its
        /// downloads.
        #[setting("rule", "Choice of rendition")]
        rule: Rule = Rule::Throughput,
        /// How many seconds of video the player may load ahead. There is always room for two
        /// segments.
        #[setting("buffer", "Buffer size", Kind::linear(LEAST_ROOM_SECONDS, MOST_ROOM_SECONDS))]
        buffer: Seconds = 28,
        /// The bandwidth line, before you draw on it. A weak signal carries 1 Mbit/s.
        #[setting("network", "Network")]
        network: Network = Network::Weak,
        /// How many megabits a second the network carries at its best.
        #[setting("bandwidth", "Bandwidth", Kind::linear(2, 30).with_unit("Mbit/s"))]
        bandwidth_mbps: u32 = 12,
        /// How long the train is in the tunnel, which it enters after 40 seconds.
        #[setting("tunnel", "Time in the tunnel", Kind::linear(2, 60))]
        tunnel: Seconds = 40,
        /// How many seconds of video are in one segment.
        #[setting("segment", "Length of a segment", Kind::linear(1, MAX_SEGMENT_SECONDS))]
        segment: Seconds = 4,
        /// Whether the video is one file, which plays only when all of it has arrived.
        #[setting("whole", "Download the whole video first")]
        is_whole: bool = false,
        /// The least time between two choices by throughput. Shaka Player waits 8 seconds.
        #[setting("interval", "Time between choices", Kind::linear(0, 20))]
        interval: Seconds = 8,
        /// Whether the player drops a download that would use up half the buffer, once it has
        /// chosen a smaller rendition.
        #[setting("abandon", "Give up slow downloads")]
        abandons: bool = true,
        /// With how many finished segments of a broadcast the player begins.
        #[setting("behind", "Segments in reserve", Kind::linear(1, MOST_SEGMENTS_BEHIND))]
        behind: u32 = 3,
        /// Whether a broadcast plays 10% faster until the time lost in stalls is made up.
        #[setting("catch-up", "Catch up after a stall")]
        catches_up: bool = false,
        /// How many machines transcode at the same time.
        #[setting("workers", "Workers", Kind::linear(1, 8))]
        workers: usize = 8,
        /// Into how many chunks the upload is cut. Each job takes one second to set up.
        #[setting("pieces", "Chunks", Kind::linear(1, 30))]
        pieces: usize = 8,
        /// How many of the 100 videos the CDN keeps, the most popular first.
        #[setting("kept", "Videos in the CDN", Kind::linear(0, 100))]
        kept: u32 = 20,
        /// At 0%, all videos are equally popular. At 100%, the tenth has a tenth of the views of
        /// the first.
        #[setting("skew", "Popularity skew", Kind::linear(0, 150).with_unit("%"))]
        skew_percent: u32 = 100,
        /// The mean bitrate of all views. The stored videos grow and shrink with it.
        #[setting("bitrate", "Mean bitrate", Kind::linear(1_000, 6_000).with_unit("kbit/s"))]
        mean_kbps: u32 = 3_000,
    }
}

impl Settings {
    pub fn has_player(&self) -> bool {
        matches!(self.show, Show::Film | Show::Live)
    }

    pub fn is_live(&self) -> bool {
        self.show == Show::Live
    }

    pub fn is_one_file(&self) -> bool {
        self.is_whole && self.show == Show::Film
    }

    pub fn segment_length(&self) -> Micros {
        if self.is_one_file() { RIDE } else { self.segment.micros() }
    }

    /// How much video the buffer can hold.
    pub fn room(&self) -> Micros {
        if self.is_one_file() { RIDE } else { self.buffer.micros().max(2 * self.segment_length()) }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::BandwidthMbps,
        Setting::Tunnel,
        Setting::IsWhole,
        Setting::Interval,
        Setting::Abandons,
        Setting::CatchesUp,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Rule.to(Rule::Best)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Show => true,
            Setting::Workers | Setting::Pieces => self.show == Show::Upload,
            Setting::Kept | Setting::SkewPercent | Setting::MeanKbps => {
                self.show == Show::Catalogue
            }
            Setting::Behind | Setting::CatchesUp => self.is_live(),
            Setting::IsWhole => self.show == Show::Film,
            _ if !self.has_player() => false,
            Setting::Buffer | Setting::Segment => !self.is_one_file(),
            Setting::Tunnel => matches!(self.network, Network::Weak | Network::Dead),
            Setting::Interval | Setting::Abandons => self.rule == Rule::Throughput,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.has_player() && self.network == Network::Shaky,
            "ladder" => self.has_player() && self.rule == Rule::Best,
            "score" | "simple" => self.has_player(),
            "bill" => self.show == Show::Catalogue,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_raised = self.matters(Setting::Buffer) && self.room() > self.buffer.micros();
        if !is_raised {
            return Vec::new();
        }
        vec![(Setting::Buffer, "The buffer is enlarged, so that it holds two segments.".into())]
    }
}

/// Both actions ask “what if”: the run so far is computed anew with the change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Draws a straight piece of the bandwidth line: from a second, to a second, and the kbit/s at
    /// both ends.
    Draw(u32, u32, u32, u32),
    /// Makes a worker slow, or quick again. Workers are counted from 1.
    Slow(u32),
}

impl explainer::LinkAction for Action {}
