//! A lane for each server, in which time runs from left to right. A follower's timer falls and is
//! restarted, like the teeth of a saw. Where it reaches the bottom, the server asks for votes.

use super::{Frame, note, servers};
use crate::model::Role;
use crate::subjects::term_colour;
use crate::trail::{Phase, remembered_time};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{HAIRLINE, MARK_ARM, THIN};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, tint,
};

/// A narrower time line shows half as much time, so that its bars still have room for words.
const WIDE_TIME_LINE: Em = Em(16.0);
/// The room above and below a lane, as a share of its row.
const LANE_MARGIN: f32 = 0.12;
/// A bar is low, so that it is not mistaken for a full timer.
const HIGHEST_BAR: Em = Em(2.2);
const SHORTEST_CUT_PX: f32 = 6.0;
const CUT_BELOW_LANE_PX: f32 = 3.5;

/// One server's lane.
struct Lane {
    scale: TimeScale,
    /// The longest that a timer runs, which is the lane's full height.
    longest_timeout: Micros,
}

pub fn draw_alone(sketch: &mut Sketch, frame: &Frame) {
    servers::draw(sketch, frame, 0);
    let band = frame.layout.note;
    match draw(sketch, frame) {
        Some(gap) => sketch.note(
            band,
            Text::note(
                "Without heartbeats, the timers fall. The first at zero starts an election.",
            ),
            gap,
        ),
        None => sketch.label(
            Text::note(&note::choose(frame.world, frame.members).words),
            Place::inside(band),
        ),
    }
}

/// Returns the top of the time without a leader, if one is shaded.
pub fn draw(sketch: &mut Sketch, frame: &Frame) -> Option<Point> {
    let table = frame.layout.timeline?;
    let world = frame.world;
    let longest_timeout = 2 * world.settings.election_timeout.micros();
    let length =
        remembered_time(world) / if table.rows.w < WIDE_TIME_LINE * sketch.em { 2 } else { 1 };
    let plot = table.rows.split_right(sketch.space.tiny).0;
    let scale = TimeScale {
        plot,
        from: world.now.saturating_sub(length),
        to: world.now.max(longest_timeout),
    };
    let gap = draw_gap(sketch, frame, scale, table.head);
    for (id, phases) in frame.ids().zip(&world.record.trail.phases) {
        let row = plot.row(id.into(), world.count());
        let plot = row.padded(0.0, row.h * LANE_MARGIN);
        if !table.names.is_empty() {
            sketch.label(Text::name(&world.name(id)).small(), Place::left_of(bar_of(sketch, plot)));
        }
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Line, HAIRLINE));
        draw_lane(
            sketch,
            &Lane { scale: TimeScale { plot, ..scale }, longest_timeout },
            phases,
            world.now,
        );
    }
    // The length of a gap shares the title's line, and matters more.
    let title = Text::soft("time left on the election timers").or("election timers").or("timers");
    sketch.label(title.optional_if(gap.is_some()), Place::left_in(table.head));
    sketch.time_axis(scale);
    gap
}

/// Shades the latest time without a leader, unless that is the start of the run, or too short to be
/// noticed. Returns the top of its label.
fn draw_gap(sketch: &mut Sketch, frame: &Frame, all: TimeScale, head: Area) -> Option<Point> {
    let record = &frame.world.record;
    let ended = record.trail.gap_ended;
    let (from, to) = match (record.without_leader, record.gap) {
        (Some(since), _) => (since, frame.world.now),
        (None, Some(gap)) if gap >= frame.world.settings.heartbeat_interval.micros() => {
            (ended.saturating_sub(gap), ended)
        }
        (None, _) => return None,
    };
    if from == 0 || to <= all.from {
        return None;
    }
    let band = all.during(from, to, all.plot);
    sketch.rect(band, 0.0, Style::filled(FAULT_SHADE));
    let so_far = if record.without_leader.is_some() { " so far" } else { "" };
    let words = format!("no leader: {}{so_far}", milliseconds(to - from));
    let text = Text::name(&words).small().ink(Token::Red);
    let room = Area::around(band.middle(), sketch.width_of(&text), head.h).moved_into(head);
    sketch.label(text, Place::at(room.middle()));
    Some(room.top_middle().up(sketch.space.tiny))
}

fn draw_lane(sketch: &mut Sketch, lane: &Lane, phases: &[Phase], now: Micros) {
    let ends = phases.iter().skip(1).map(|next| next.since).chain([now]);
    let spans: Vec<_> = phases.iter().zip(ends).filter(|(_, end)| *end > lane.scale.from).collect();
    for stretch in spans.chunk_by(|a, b| (a.0.role, a.0.term) == (b.0.role, b.0.term)) {
        let (Some((first, _)), Some((last, end))) = (stretch.first(), stretch.last()) else {
            continue;
        };
        let bar = lane.scale.during(first.since, *end, bar_of(sketch, lane.scale.plot));
        let term = last.term;
        let colour = term_colour(term);
        let short = format!("t{term}");
        let long = format!("term {term}");
        let (look, text) = match last.role {
            None => {
                draw_downtime(sketch, bar);
                continue;
            }
            Some(Role::Follower) => {
                draw_timer(sketch, lane, stretch, colour);
                continue;
            }
            Some(Role::Leader) => {
                (Look::Solid(colour), Text::new(&format!("leads {long}")).or(&long))
            }
            Some(Role::PreCandidate) => (
                Look::Ghost(colour),
                Text::new(&format!("pre-vote, still in {long}")).or("pre-vote"),
            ),
            Some(Role::Candidate) => {
                let votes = format!(": {}/{}", last.votes, last.members);
                let text =
                    Text::new(&format!("{long}{votes} votes")).or(&[&*short, &votes].concat());
                (Look::Ghost(colour), text)
            }
        };
        // A bar begins with no width at all.
        sketch.labelled_bar(bar, look, text.optional());
    }
    for stretch in spans.chunk_by(|a, b| a.0.is_cut_off == b.0.is_cut_off) {
        if let (Some((first, _)), Some((last, end))) = (stretch.first(), stretch.last())
            && last.is_cut_off
        {
            let area = lane.scale.during(first.since, *end, lane.scale.plot);
            if area.w > SHORTEST_CUT_PX {
                let start = area.bottom_left().down((LANE_MARGIN * area.h).min(CUT_BELOW_LANE_PX));
                sketch.zigzag(start, start.right(area.w));
            }
        }
    }
}

fn draw_timer(sketch: &mut Sketch, lane: &Lane, stretch: &[(&Phase, Micros)], colour: Token) {
    let mut corners = Vec::new();
    for (phase, end) in stretch {
        let Some(deadline) = phase.deadline else { continue };
        corners.extend([phase.since.max(lane.scale.from), *end].map(|at| {
            let left = between(deadline.saturating_sub(at), 0, lane.longest_timeout);
            Point::new(lane.scale.x(at), lane.scale.plot.bottom() - lane.scale.plot.h * left)
        }));
    }
    let (Some(first), Some(last)) = (corners.first().copied(), corners.last().copied()) else {
        return;
    };
    let line = Path::through(corners);
    let y = lane.scale.plot.bottom();
    let under = line.clone().line_to(Point { y, ..last }).line_to(Point { y, ..first });
    sketch.path(&under.close(), Style::filled(tint(colour)));
    sketch.path(&line, Style::line(colour, THIN));
}

/// The part of a lane that a bar takes.
fn bar_of(sketch: &Sketch, lane: Area) -> Area {
    lane.bottom_part(HIGHEST_BAR * sketch.em)
}

fn draw_downtime(sketch: &mut Sketch, bar: Area) {
    let arm = (MARK_ARM * sketch.em).min(bar.h / 2.0);
    let half_sign = arm + sketch.space.small;
    sketch.cross(sketch.disc_inside(bar.left_middle().right(half_sign), arm), arm);
    sketch.label(Text::soft("down").optional(), Place::left_in(bar.split_left(2.0 * half_sign).1));
}
