//! Sets the simulation up from the reader's HLS playlist. A master playlist gives the ladder, which
//! is the bitrates (rungs) that a player can choose from. A media playlist gives the length of a
//! segment.

mod playlist;
mod rules;

use crate::settings::{MAX_SEGMENT_SECONDS, MOST_SEGMENTS_BEHIND, Setting};
use explainer::own_data::{
    Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge,
};
use explainer::words::count;
use playlist::Playlist;
use std::any::Any;
use std::ops::RangeInclusive;

const KEY: &str = "ladder";
const MOST_BYTES: usize = 8 << 20;
const MOST_RUNGS: usize = 16;
const BITRATES: RangeInclusive<u32> = 10_000..=1_000_000_000;

/// Rising bitrates, in bits a second. It is empty if the reader has given none.
#[derive(Clone, Default)]
pub struct OwnLadder(pub Vec<u32>);

impl OwnData for OwnLadder {
    const IMPORTS: &'static [Import] = &[Import {
        key: KEY,
        kind: "playlist",
        title: "An HLS playlist",
        hint: "The text of an .m3u8 file, up to 8 MB: a master playlist with renditions, or a \
               media playlist with segments. Nothing is fetched, and no address is kept.",
        example: "#EXTM3U\n#EXT-X-STREAM-INF:BANDWIDTH=1800000,RESOLUTION=960x540\n540p.m3u8\n\
                  #EXT-X-STREAM-INF:BANDWIDTH=2800000,RESOLUTION=1280x720\n720p.m3u8\n\
                  #EXT-X-STREAM-INF:BANDWIDTH=8000000,RESOLUTION=1920x1080\n1080p.m3u8\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: MOST_BYTES,
        read,
    }];
    const PLAYS_AT_ONCE: bool = true;

    fn adopt(&mut self, made: Box<dyn Any>) {
        // A media playlist has no ladder, and keeps the ladder of the master playlist before it.
        if let Some(ladder) =
            made.downcast::<OwnLadder>().ok().filter(|ladder| !ladder.0.is_empty())
        {
            *self = *ladder;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        if self.0.is_empty() {
            return (Vec::new(), None);
        }
        let bitrates: Vec<_> = self.0.iter().map(u32::to_string).collect();
        (vec![(KEY, bitrates.join(","))], None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != KEY {
            return None;
        }
        Some(from_link(value).map(|bitrates| self.0 = bitrates))
    }
}

fn from_link(text: &str) -> Result<Vec<u32>, String> {
    let bitrates: Option<Vec<u32>> = text.split(',').map(bitrate).collect();
    if let Some(bitrates) = bitrates
        && bitrates.len() <= MOST_RUNGS
        && bitrates.is_sorted_by(|lower, higher| lower < higher)
    {
        return Ok(bitrates);
    }
    Err("write up to 16 rising bitrates, from 10000 to 1000000000 bits a second, with commas"
        .into())
}

fn read(text: &Text) -> Result<Reading, String> {
    let playlist = Playlist::read(text)?;
    let mut limits = vec!["The video files themselves were not examined.".to_string()];
    let mut set = Vec::new();
    let mut ladder: Vec<_> = playlist.ladder().iter().map(|variant| variant.bitrate).collect();
    if !ladder.is_empty() {
        limits.push(
            "The run uses BANDWIDTH, which is the peak; most real segments are smaller.".into(),
        );
    }

    if ladder.len() > MOST_RUNGS {
        limits.push(format!("It shows {MOST_RUNGS} of the renditions, evenly spread."));
        ladder = (0..MOST_RUNGS)
            .map(|rung| ladder[rung * (ladder.len() - 1) / (MOST_RUNGS - 1)])
            .collect();
    }

    if let Some(usual) = playlist.usual_duration() {
        let length = (usual.round() as i64).clamp(1, MAX_SEGMENT_SECONDS);
        limits.push(format!(
            "The run uses segments of {length} s, the nearest that it has to the usual length."
        ));
        set.push((Setting::Segment.key(), length.to_string()));
        if let Some(reserve) = playlist.reserve() {
            let behind = ((reserve / length as f64).ceil() as i64).clamp(1, MOST_SEGMENTS_BEHIND);
            limits.push(format!(
                "It keeps {behind} of at most {MOST_SEGMENTS_BEHIND} segments in reserve, and has \
                 no partial ones."
            ));
            set.push((Setting::Behind.key(), behind.to_string()));
        }
    }

    let show = if playlist.is_live() { "live" } else { "film" };
    set.extend([(Setting::Show.key(), show.into()), (Setting::IsWhole.key(), "off".into())]);
    let mut findings = judge(&playlist, rules::RULES);
    findings.push(Finding::limit(limits.join(" ")));
    let parts = [(playlist.variants.len(), "video variant"), (playlist.durations.len(), "segment")];
    let parts: Vec<String> = parts
        .into_iter()
        .filter(|(many, _)| *many > 0)
        .map(|(many, what)| count(many, what))
        .collect();

    let has_sizes = playlist.variants.iter().any(|variant| variant.pixels.is_some());
    let has_segments = !playlist.durations.is_empty();
    let has_whole_window = playlist.reserve().is_some() && !playlist.skips_segments;
    let imported = Imported::new("Your playlist", parts.join(" and "), findings)
        .checked_for(["unreadable numbers", "missing quotation marks"])
        .checked_for(has_sizes.then_some("bitrates that do not fit the picture sizes"))
        .checked_for(has_segments.then_some("segments above the target duration"))
        .checked_for(has_whole_window.then_some("too short a live window"));
    Ok(Reading::Done(imported.playing(OwnLadder(ladder), set)))
}

fn bitrate(text: &str) -> Option<u32> {
    text.parse().ok().filter(|bitrate| BITRATES.contains(bitrate))
}

fn fit(text: &str) -> Fit {
    let tags = ["#EXT-X-STREAM-INF:", "#EXT-X-TARGETDURATION:", "#EXTINF:"];
    let begins_a_line =
        text.lines().any(|line| tags.iter().any(|tag| line.trim_start().starts_with(tag)));
    if begins_a_line {
        Fit::Certain
    } else {
        Fit::Likely.only_if(tags.iter().any(|tag| text.contains(tag)))
    }
}
