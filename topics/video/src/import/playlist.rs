//! Reads the tags of an HLS playlist (RFC 8216). A master playlist lists the variants of a video
//! (`#EXT-X-STREAM-INF:BANDWIDTH=2800000,RESOLUTION=1280x720`), and a media playlist lists the
//! segments of one variant (`#EXTINF:4.0,`).

use super::bitrate;
use explainer::own_data::{Line, Located, Span, Text};
use parsers::cells::Separator;
use sim::decimal;

const MOST_VARIANTS: usize = 1_000;
/// A player should begin this many target durations before the end of a live playlist.
const TARGETS_BEHIND: f64 = 3.0;
const MAX_SECONDS: f64 = 86_400.0;
const SOUND_CODECS: [&str; 7] = ["mp4a", "ac-3", "ec-3", "ac-4", "opus", "flac", "alac"];
const VARIANT_ATTRIBUTES: [&str; 4] = ["BANDWIDTH", "RESOLUTION", "CODECS", "AUDIO"];
/// Attributes whose value is a quoted string in every tag.
const QUOTED_ATTRIBUTES: [&str; 8] =
    ["URI", "BYTERANGE", "CODECS", "AUDIO", "SUBTITLES", "GROUP-ID", "LANGUAGE", "KEYFORMAT"];

pub struct Variant {
    pub bitrate: u32,
    /// Where the bitrate is in the paste.
    pub at: Span,
    pub pixels: Option<u64>,
    /// The family of its video codec, such as `avc`; empty if it names none.
    pub codec: String,
    /// Its group of sound tracks.
    pub sound: String,
}

/// All times are in seconds.
#[derive(Default)]
pub struct Playlist {
    pub variants: Vec<Variant>,
    /// How many variants have no video.
    pub sound_only: usize,
    /// The attributes that lack their quotation marks.
    pub unquoted: Vec<Located<&'static str>>,
    /// The segments of the first media playlist.
    pub durations: Vec<Located<f64>>,
    pub target: Option<Located<f64>>,
    pub hold_back: Option<f64>,
    pub part_hold_back: Option<f64>,
    pub is_finished: bool,
    /// An update of a live playlist may leave out the older segments.
    pub skips_segments: bool,
    pub has_more_playlists: bool,
    /// Why the paste cannot be used at all.
    refusal: Option<&'static str>,
    pub has_bad_tags: bool,
    /// Whether a playlist of this kind came before the present one in the paste.
    has_earlier_media: bool,
    has_earlier_master: bool,
}

/// The value of an attribute. A comma between quotation marks separates nothing.
fn attribute<'a>(list: &'a str, name: &str) -> Option<&'a str> {
    let pairs = Separator::Byte(b',').split(list).into_iter();
    let (_, value) =
        pairs.filter_map(|pair| pair.split_once('=')).find(|(key, _)| key.trim() == name)?;
    // An address may follow on the same line, and Markdown may stress a number.
    let value = value.trim_start_matches([' ', '\\', '*']);
    match value.strip_prefix('"') {
        Some(quoted) => quoted.split(['"', '\\']).next(),
        None => value.split([' ', '\t', '*', '\\', '"']).next(),
    }
}

fn seconds(text: &str) -> Option<f64> {
    let number = text.trim_start().split([',', ' ', '\t', '\\', '"']).next()?;
    decimal::parse(number).filter(|seconds| (0.0..=MAX_SECONDS).contains(seconds))
}

impl Playlist {
    /// `tag` is what follows `#EXT`.
    fn read_tag(&mut self, tag: &str, line: Line) -> Result<(), &'static str> {
        let name_length = tag
            .find(|sign: char| !sign.is_ascii_alphanumeric() && sign != '-')
            .unwrap_or(tag.len());
        let (name, rest) = tag.split_at(name_length);
        let value = rest.trim_start_matches([':', ' ']);
        let located =
            || Some(Located { value: seconds(value)?, at: line.span(value.split(',').next()?) });
        match name {
            "M3U" => {
                self.has_earlier_media = !self.durations.is_empty();
                self.has_earlier_master = !self.variants.is_empty();
            }
            "-X-STREAM-INF" if self.has_earlier_master => self.skip_further_playlist(line),
            "-X-STREAM-INF" => self.read_variant(value, line)?,
            "INF" if self.has_earlier_media => self.skip_further_playlist(line),
            _ if self.has_earlier_media => {}
            "INF" if value.starts_with("-1") => {
                self.refusal =
                    Some("This is a list of channels. Paste the playlist of one channel.");
            }
            "INF" => self
                .durations
                .push(located().ok_or("a length in seconds was expected after #EXTINF")?),
            "-X-TARGETDURATION" => {
                self.target = Some(located().ok_or("a target duration in seconds was expected")?)
            }
            "-X-SKIP" => self.skips_segments = true,
            "-X-ENDLIST" => self.is_finished = true,
            "-X-PLAYLIST-TYPE" => self.is_finished |= value.starts_with("VOD"),
            "-X-I-FRAMES-ONLY" => {
                self.refusal = Some(
                    "This playlist has only single frames, for seeking. Paste the master playlist.",
                );
            }
            "-X-SERVER-CONTROL" => {
                self.hold_back = attribute(value, "HOLD-BACK").and_then(seconds);
                self.part_hold_back = attribute(value, "PART-HOLD-BACK").and_then(seconds);
            }
            _ => {}
        }
        Ok(())
    }

    fn mark_tag(&mut self, line: Line, tag: &str) {
        let (name, attributes) = tag.split_once([':', ' ', '\\']).unwrap_or((tag, ""));
        line.mark(tag, name);
        for pair in Separator::Byte(b',').split(attributes) {
            let (key, value) = pair.split_once('=').unwrap_or_default();
            line.mark(pair, key);
            let is_bare =
                name.starts_with("#EXT-X-") && !value.contains('"') && !value.starts_with("&quot;");
            let needs_quotes = QUOTED_ATTRIBUTES.into_iter().find(|name| *name == key.trim());
            if is_bare && let Some(name) = needs_quotes {
                self.unquoted.push(Located { value: name, at: line.span(pair) });
            }
        }
    }

    fn skip_further_playlist(&mut self, line: Line) {
        self.has_more_playlists = true;
        line.skip("a further playlist");
    }

    fn read_variant(&mut self, attributes: &str, line: Line) -> Result<(), &'static str> {
        let written = attribute(attributes, "BANDWIDTH").unwrap_or_default();
        let bitrate = bitrate(written)
            .ok_or("BANDWIDTH was expected in bits a second, from 10000 to 1000000000")?;

        let side = |text: &str| text.parse::<u32>().ok().map(u64::from);
        let size =
            attribute(attributes, "RESOLUTION").and_then(|size| size.split_once(['x', 'X', '×']));
        let pixels = size.and_then(|(width, height)| Some(side(width)? * side(height)?));

        let codecs = attribute(attributes, "CODECS").unwrap_or_default().to_ascii_lowercase();
        let is_sound = |codec: &str| SOUND_CODECS.iter().any(|sound| codec.starts_with(sound));
        let video = codecs.split(',').map(str::trim).find(|codec| !is_sound(codec));
        if video.is_none() && pixels.is_none() {
            self.sound_only += 1;
        } else if self.variants.len() == MOST_VARIANTS {
            self.refusal =
                Some("This playlist has more than 1,000 variants. Paste those of one codec.");
        } else {
            let codec = video.unwrap_or_default().chars().take(3).collect();
            let sound = attribute(attributes, "AUDIO").unwrap_or_default().into();
            self.variants.push(Variant { bitrate, at: line.span(written), pixels, codec, sound });
        }
        Ok(())
    }

    fn read_line(&mut self, line: Line) {
        if line.text.contains("<MPD") {
            self.refusal =
                Some("This is a DASH manifest. Paste an HLS playlist, which begins with #EXTM3U.");
        }

        // A log or a JSON string can have a whole playlist in one line.
        let mut tags = line.text.split("#EXT");
        let before_tags = tags.next().unwrap_or_default().trim_start();
        if before_tags.starts_with("# EXTM3U") {
            self.refusal = Some(
                "The tags have a space after #, which makes them comments. Remove those spaces.",
            );
        }

        if before_tags.starts_with('#') {
            return line.skip("a comment");
        }
        let has_attribute = |name: &&str| attribute(before_tags, name).is_some();
        if !self.variants.is_empty() && VARIANT_ATTRIBUTES.iter().any(has_attribute) {
            self.refusal = Some(
                "A tag continues on the next line, which HLS forbids. Put each tag on one line.",
            );
        }

        if !before_tags.contains(' ') && before_tags.contains(['.', '/']) {
            line.mark(before_tags, "address");
        }
        for ((start, prefix), tag) in line.text.match_indices("#EXT").zip(tags) {
            self.mark_tag(line, &line.text[start..start + prefix.len() + tag.len()]);
            if let Err(why) = self.read_tag(tag, line) {
                self.has_bad_tags = true;
                line.reject(why);
            }
        }
    }

    pub fn read(text: &Text) -> Result<Playlist, &'static str> {
        let mut playlist = Playlist::default();
        for line in text.lines() {
            playlist.read_line(line);
            if let Some(refusal) = playlist.refusal {
                return Err(refusal);
            }
        }

        if !playlist.variants.is_empty() || !playlist.durations.is_empty() {
            Ok(playlist)
        } else if playlist.has_bad_tags {
            Err("No rendition and no segment could be read.")
        } else if playlist.sound_only > 0 {
            Err("This playlist has only sound. Paste one with video.")
        } else {
            Err("No line has #EXT-X-STREAM-INF or #EXTINF. Paste the text of an .m3u8 file, not \
                 its address.")
        }
    }

    /// The variants among which a player switches: those with the first video codec. If the same
    /// picture comes with several groups of sound, the first group stands for all. The lowest
    /// bitrate comes first.
    pub fn ladder(&self) -> Vec<&Variant> {
        let codec =
            self.variants.iter().map(|variant| &variant.codec).find(|codec| !codec.is_empty());
        let mut kept: Vec<&Variant> = Vec::new();
        for variant in &self.variants {
            if !variant.codec.is_empty() && Some(&variant.codec) != codec {
                continue;
            }
            let repeats = |other: &&Variant| {
                let has_same_size = variant.pixels.is_some() && other.pixels == variant.pixels;
                other.bitrate == variant.bitrate || (has_same_size && other.sound != variant.sound)
            };
            if !kept.iter().any(repeats) {
                kept.insert(kept.partition_point(|lower| lower.bitrate < variant.bitrate), variant);
            }
        }
        kept
    }

    pub fn is_live(&self) -> bool {
        !self.durations.is_empty() && !self.is_finished
    }

    /// How long before the end of a live playlist a player should begin.
    pub fn reserve(&self) -> Option<f64> {
        if !self.is_live() {
            return None;
        }
        self.hold_back.or(self.target.map(|target| TARGETS_BEHIND * target.value))
    }

    /// The last segment does not count, because it may be only what was left over.
    pub fn usual_duration(&self) -> Option<f64> {
        let whole = &self.durations[..self.durations.len().checked_sub(1)?.max(1)];
        Some(whole.iter().map(|duration| duration.value).sum::<f64>() / whole.len() as f64)
    }
}
