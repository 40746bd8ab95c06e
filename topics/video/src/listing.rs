//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail { run: "t=60s", parts: &[], edges: [0, 0, 100, 91] },
    terms: "video streaming, design YouTube, design Netflix, Twitch, video on demand, VOD, HLS, \
            MPEG-DASH, m3u8, adaptive bitrate, ABR, buffering, transcoding, live stream delay, \
            Shaka Player, hls.js",
};
