//! Diagnoses a pasted HLS playlist. Each rule returns one finding, or `None` if it has nothing to
//! say. `on` and `quoting` point a finding at places in the paste.

use super::playlist::{Playlist, Variant};
use crate::subjects::megabits;
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, listed};
use sim::decimal::trimmed;

pub const RULES: &[Rule<Playlist>] = &[
    unquoted_value,
    target_duration,
    doubtful_bitrate,
    short_window,
    loose_target,
    range,
    delay,
    segments,
    left_out,
];

/// A live target duration of more than this many times the longest segment is named.
const LOOSE_TARGET: f64 = 2.0;

fn seconds(value: f64) -> String {
    trimmed(value, 2) + " s"
}

fn unquoted_value(Playlist { unquoted, .. }: &Playlist) -> Option<Finding> {
    let finding = Finding::fault(format!(
        "The value of {} lacks its quotation marks.",
        unquoted.first()?.value
    ))
    .because("HLS requires them, so a strict player may ignore the value or refuse the playlist.")
    .remedy("Put the value between straight double quotes, unless only copying has removed them.");
    Some(finding.on(unquoted.iter().map(|attribute| attribute.at)).lesson("video/buffer.2"))
}

fn range(playlist: &Playlist) -> Option<Finding> {
    let ladder = playlist.ladder();
    let ends = [ladder.first()?, ladder.last()?];
    let [lowest, best] = ends.map(|variant| megabits(variant.bitrate));
    let finding = match ladder.len() {
        1 => Finding::risk(format!(
            "There is one rendition, of {best} Mbit/s, so a player cannot step down."
        )),
        rungs => Finding::note(format!(
            "Your ladder has {rungs} renditions, from {lowest} to {best} Mbit/s."
        )),
    };
    Some(
        finding
            .because(format!("A viewer with less than {lowest} Mbit/s risks stalls."))
            .quoting(ends[0].at)
            .quoting(ends[1].at),
    )
}

fn doubtful_bitrate(playlist: &Playlist) -> Option<Finding> {
    // Whether `other` has a larger picture than `variant`, with no higher bitrate.
    let outdoes = |other: &Variant, variant: &Variant| {
        let is_comparable = other.codec == variant.codec
            && (other.sound == variant.sound || other.bitrate == variant.bitrate);
        is_comparable && other.bitrate <= variant.bitrate && other.pixels > variant.pixels
    };
    let all = &playlist.variants;
    let odd = all.iter().find(|variant| {
        variant.pixels.is_some() && all.iter().any(|other| outdoes(other, variant))
    })?;

    let head = format!(
        "A variant claims {} Mbit/s, and one with a larger picture claims no more.",
        megabits(odd.bitrate)
    );
    let finding = Finding::risk(head)
        .because("A player chooses by BANDWIDTH, which may be wrong.")
        .quoting(odd.at);
    Some(finding.check(
        "The size of its largest segment in bits, divided by its seconds, is about the real peak.",
    ))
}

fn total_seconds(playlist: &Playlist) -> f64 {
    playlist.durations.iter().map(|duration| duration.value).sum()
}

fn segments(playlist: &Playlist) -> Option<Finding> {
    let longest =
        playlist.durations.iter().max_by(|one, other| one.value.total_cmp(&other.value))?;
    let head = format!(
        "The segments last up to {}, and {} in all.",
        seconds(longest.value),
        seconds(total_seconds(playlist))
    );
    Some(Finding::note(head).quoting(longest.at))
}

fn target_duration(playlist: &Playlist) -> Option<Finding> {
    let Some(target) = playlist.target else {
        return Some(
            Finding::risk("It lacks #EXT-X-TARGETDURATION, which HLS requires.")
                .on([playlist.durations.first()?.at]),
        );
    };
    let too_long: Vec<_> =
        playlist.durations.iter().filter(|length| length.value.round() > target.value).collect();
    let head = format!(
        "The target duration of {} is exceeded by {}.",
        seconds(target.value),
        count(too_long.len(), "segment")
    );
    let finding = Finding::fault(head)
        .because("HLS forbids that. Segments are cut at keyframes, which may be too far apart.")
        .check(
            "`ffprobe -select_streams v -show_entries packet=pts_time,flags -of csv SEGMENT.ts` \
             marks keyframes with K.",
        );
    Some(finding.quoting(target.at).on([too_long.first()?.at]))
}

fn delay(playlist: &Playlist) -> Option<Finding> {
    if !playlist.is_live() {
        return None;
    }
    let mut reasons = Vec::new();
    if let Some(reserve) = playlist.reserve().map(seconds) {
        reasons.push(format!("A live player should begin at least {reserve} before its end."));
    }
    if let Some(reserve) = playlist.part_hold_back.map(seconds) {
        reasons.push(format!("A low-latency player needs only {reserve}."));
    }
    Some(
        Finding::note("There is no #EXT-X-ENDLIST, so it is live, or your paste is cut off.")
            .on_field("#EXT-X-TARGETDURATION")
            .because(reasons.join(" ")),
    )
}

fn short_window(playlist: &Playlist) -> Option<Finding> {
    let reserve = playlist.reserve()?;
    if playlist.skips_segments || total_seconds(playlist).round() >= reserve {
        return None;
    }
    Some(
        Finding::risk(format!(
            "Less than {} is listed, so a live player risks stalls.",
            seconds(reserve)
        ))
        .check("`curl -s URL`, a minute later, shows whether the stream had only just begun.")
        .on_field("#EXTINF"),
    )
}

fn loose_target(playlist: &Playlist) -> Option<Finding> {
    if !playlist.is_live() {
        return None;
    }
    let target = playlist.target?;
    let is_loose = playlist
        .durations
        .iter()
        .all(|duration| LOOSE_TARGET * duration.value.max(1.0) < target.value);
    let head = format!(
        "The target duration of {} is far above every listed segment, which adds latency.",
        seconds(target.value)
    );
    is_loose.then(|| Finding::risk(head).quoting(target.at))
}

fn left_out(playlist: &Playlist) -> Option<Finding> {
    let others = playlist.variants.len() - playlist.ladder().len();
    let mut parts = Vec::new();
    if others > 0 {
        parts.push(
            count(others, "variant") + " with another codec, other sound, or a repeated bitrate",
        );
    }
    if playlist.sound_only > 0 {
        parts.push(count(playlist.sound_only, "variant") + " with sound only");
    }
    if playlist.has_bad_tags {
        parts.push("lines that were not understood".into());
    }
    if playlist.has_more_playlists {
        parts.push("all but the first playlist of each kind".into());
    }
    if playlist.skips_segments {
        parts.push("the older segments, which this update skips".into());
    }

    if parts.is_empty() {
        return None;
    }
    Some(
        Finding::note("Not everything is counted.")
            .because(format!("Left out: {}.", listed(&parts))),
    )
}
