//! Draws a follower's *markers*: three tags above its log that point at how far it has received,
//! flushed and applied the entries. A bracket below the log shows its lag.

use super::strips::Strips;
use super::{Extra, Server, Stage, gate};
use crate::history::Positions;
use crate::model::Commit;
use crate::record::{lag, newest_leader};
use draw::scene::{Ink, Token};
use sketch::sizes::{HAIRLINE, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE};
use std::ops::Range;

/// The markers, in their order from left to right.
#[derive(Clone, Copy, PartialEq)]
pub enum Marker {
    Applied,
    OnDisk,
    Received,
}

impl Marker {
    const ALL: [Marker; 3] = [Marker::Applied, Marker::OnDisk, Marker::Received];

    /// The marker that a commit waits for in this mode. `None` if it waits for no follower.
    pub fn of(commit: Commit) -> Option<Marker> {
        match commit {
            Commit::Off | Commit::Local => None,
            Commit::RemoteWrite | Commit::AfterSync | Commit::AfterCommit => Some(Marker::Received),
            Commit::On => Some(Marker::OnDisk),
            Commit::RemoteApply => Some(Marker::Applied),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Marker::Applied => "applied",
            Marker::OnDisk => "on disk",
            Marker::Received => "received",
        }
    }

    pub fn position(self) -> fn(Positions) -> u32 {
        match self {
            Marker::Applied => |positions| positions.applied,
            Marker::OnDisk => |positions| positions.on_disk,
            Marker::Received => |positions| positions.received,
        }
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage, strips: &Strips) {
    let deciders: Vec<_> = stage
        .servers()
        .filter(Server::has_ack_lane)
        .filter_map(|leader| Some(gate::deciding_follower(stage, leader)?.id))
        .collect();
    for server in stage.servers().filter(|server| !server.has_led()) {
        let decides_commits = deciders.contains(&server.id);
        let decisive =
            if decides_commits { Marker::of(stage.world.settings.commit()) } else { None };
        draw_markers(sketch, stage, server, decisive, strips.free_from(server));
        if stage.shows(Extra::Lag) && server.is_up {
            draw_lag(sketch, stage, server);
        }
    }
}

pub fn tag_height(sketch: &Sketch, server: Server) -> f32 {
    const SHARE_OF_STRIP: f32 = 0.66;
    (SHARE_OF_STRIP * server.row.strip.h).max(sketch.em).min(PILL_HEIGHT * sketch.em)
}

/// Draws the markers, right of the x `left`. The decisive one is black, and is drawn even if the
/// others are not.
fn draw_markers(
    sketch: &mut Sketch,
    stage: &Stage,
    server: Server,
    decisive: Option<Marker>,
    left: f32,
) {
    let is_shown = |marker: &Marker| {
        server.is_up && (stage.shows(Extra::Markers) || Some(*marker) == decisive)
    };
    let markers: Vec<_> = Marker::ALL.into_iter().filter(is_shown).collect();
    let tips: Vec<_> =
        markers.iter().map(|marker| stage.gliding_x(server.id, marker.position())).collect();

    // The pointers stay exact, but the tags move apart so that they do not overlap.
    let width = sketch.width_of(&Text::name(Marker::Received.name()).small()) + sketch.space.medium;
    let anchor =
        markers.iter().position(|marker| Some(*marker) == decisive).unwrap_or(markers.len() / 2);
    let leftmost = left.max(server.row.log.x) + width / 2.0;
    let rightmost = stage.layout.trunk.x - width / 2.0;
    let middles = spread(&tips, anchor, width + sketch.space.tiny, leftmost..rightmost);
    for ((marker, tip), middle) in markers.into_iter().zip(tips).zip(middles) {
        let tag = Area::around(server.row.on_lane(middle), width, tag_height(sketch, server));
        draw_marker(
            sketch,
            tag,
            Point::new(tip, server.row.log.y),
            marker,
            Some(marker) == decisive,
        );
    }
}

/// A tag with a pointer.
fn draw_marker(sketch: &mut Sketch, tag: Area, tip: Point, marker: Marker, is_decisive: bool) {
    const CORNER: Em = Em(0.4);
    let corner = CORNER * sketch.em;
    let (ink, style, text): (Ink, _, _) = if is_decisive {
        let text = Text::name(marker.name()).small().ink(Token::Card);
        (Token::Ink.into(), Style::filled(Token::Ink), text)
    } else {
        (WIRE, Style::filled(Token::Card).outlined(WIRE, HAIRLINE), Text::soft(marker.name()))
    };
    let base = Area::from(tip).moved_into(tag.padded(2.0 * corner, HAIRLINE)).middle();
    sketch.path(
        &Path::through([base.left(corner), tip, base.right(corner)]).close(),
        Style::filled(ink),
    );
    sketch.rect(tag, corner, style);
    sketch.label(text, Place::inside(tag));
    sketch.keep_clear(tag.inset(THICK));
}

/// Moves places apart until they are `step` from each other, away from the one at `anchor` and
/// within `room`.
fn spread(wanted: &[f32], anchor: usize, step: f32, room: Range<f32>) -> Vec<f32> {
    let mut places = wanted.to_vec();
    let count = places.len();

    // Leave each place enough room for those before and after it.
    for (index, place) in places.iter_mut().enumerate() {
        *place = place
            .max(room.start + step * index as f32)
            .min(room.end - step * (count - 1 - index) as f32);
    }

    // Then push the others outwards from the anchor.
    for index in (0..anchor).rev() {
        places[index] = places[index].min(places[index + 1] - step);
    }
    for index in anchor + 1..count {
        places[index] = places[index].max(places[index - 1] + step);
    }
    places
}

/// A bar from what the follower has applied to what the leader shows.
fn draw_lag(sketch: &mut Sketch, stage: &Stage, server: Server) {
    let lag = lag(stage.world, &server.node.replica);
    if lag <= 1 {
        return;
    }
    let Some((leader, _)) = newest_leader(stage.world) else { return };
    let applied = |id| stage.gliding_x(id, Marker::Applied.position());
    let log = server.row.log;
    let y = log.bottom()
        + (server.row.area.bottom() - log.bottom()).max(THICK).min(sketch.space.medium);
    let bar =
        Area::between(Point::new(applied(server.id), y - THICK), Point::new(applied(leader), y));
    let bracket =
        Path::through([bar.top_left(), bar.bottom_left(), bar.bottom_right(), bar.top_right()]);
    sketch.path(&bracket, Style::line(Token::Orange, THICK));

    // The label is centred on the bar, and must not reach into the log.
    let room = Area::around(bar.bottom_middle(), bar.w - sketch.em, 2.0 * (y - log.bottom()));
    let text = Text::name(&format!("{lag} behind")).small().ink(Token::Orange);
    sketch.label(text.on_patch().optional(), Place::inside(room));
}
