//! Draws the time line: a lane for each server, in which time runs from left to right.
//!
//! While a server follows, its lane shows the time left on its election timer. That falls and is
//! restarted by each heartbeat, like the teeth of a saw. Where it reaches the bottom, the server
//! asks for votes. A candidate or a leader is a labelled bar, and a zigzag under a lane means that
//! the server is cut off. The latest period without a leader is shaded.

use super::{Frame, note, servers};
use crate::model::Role;
use crate::recent::{Phase, history_length};
use crate::subjects::term_colour;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{HAIRLINE, MARK_ARM, THIN};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, tint,
};

/// A narrower time line shows half as much time, so that its bars still have room for their labels.
const WIDE_TIME_LINE: Em = Em(16.0);
/// The room above and below a lane, as a share of its row.
const LANE_MARGIN: f32 = 0.12;
/// A bar is low, so that it is not mistaken for a full timer.
const MAX_BAR_HEIGHT: Em = Em(2.2);
const MIN_ZIGZAG_WIDTH_PX: f32 = 6.0;
const ZIGZAG_BELOW_LANE_PX: f32 = 3.5;

/// One server's lane.
struct Lane {
    scale: TimeScale,
    /// The longest that a timer runs, which is the lane's full height.
    longest_timeout: Micros,
}

/// A phase of a server, and when it ended. The current phase ends now.
struct Span<'a> {
    phase: &'a Phase,
    end: Micros,
}

/// The picture that has only the servers and their time line.
pub fn draw_alone(sketch: &mut Sketch, frame: &Frame) {
    servers::draw(sketch, frame, 0);
    let note_area = frame.layout.note;
    if let Some(leaderless_period) = draw(sketch, frame) {
        let text = "Without heartbeats, the timers fall. The first at zero starts an election.";
        sketch.note(note_area, Text::note(text), leaderless_period);
    } else {
        let note = note::choose(frame.world, frame.members);
        sketch.label(Text::note(&note.text), Place::inside(note_area));
    }
}

/// Draws the time line, if it is shown. Returns the point above the period without a leader, if one
/// is shaded.
pub fn draw(sketch: &mut Sketch, frame: &Frame) -> Option<Point> {
    let table = frame.layout.timeline?;
    let world = frame.world;
    let longest_timeout = 2 * world.settings.election_timeout.micros();
    let is_narrow = table.rows.w < WIDE_TIME_LINE * sketch.em;
    let shown_time = if is_narrow { history_length(world) / 2 } else { history_length(world) };
    let (all_lanes, _) = table.rows.split_right(sketch.space.tiny);
    let scale = TimeScale {
        plot: all_lanes,
        from: world.now.saturating_sub(shown_time),
        to: world.now.max(longest_timeout),
    };

    let leaderless_period = draw_leaderless_period(sketch, frame, scale, table.head);
    for (id, phases) in frame.ids().zip(&world.record.recent.phases) {
        let row = all_lanes.row(id.into(), world.count());
        let plot = row.padded(0.0, row.h * LANE_MARGIN);
        if !table.names.is_empty() {
            let name = Text::name(&world.name(id)).small();
            sketch.label(name, Place::left_of(room_for_bars(sketch, plot)));
        }
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Line, HAIRLINE));
        let lane = Lane { scale: TimeScale { plot, ..scale }, longest_timeout };
        lane.draw(sketch, phases, world.now);
    }

    // The label of the period without a leader shares the title's line, and matters more.
    let title = Text::soft("time left on the election timers").or("election timers").or("timers");
    sketch.label(title.optional_if(leaderless_period.is_some()), Place::left_in(table.head));
    sketch.time_axis(scale);
    leaderless_period
}

/// Shades the latest period without a leader, unless the period is at the start of the run, or too
/// short to be noticed. Returns the top of its label.
fn draw_leaderless_period(
    sketch: &mut Sketch,
    frame: &Frame,
    scale: TimeScale,
    head: Area,
) -> Option<Point> {
    let world = frame.world;
    let record = &world.record;
    let (from, to) = if let Some(since) = record.leaderless_since {
        (since, world.now)
    } else {
        let noticeable = world.settings.heartbeat_interval.micros();
        let duration = record.last_leaderless.filter(|duration| *duration >= noticeable)?;
        let end = record.recent.leaderless_until;
        (end.saturating_sub(duration), end)
    };
    if from == 0 || to <= scale.from {
        return None;
    }

    let band = scale.during(from, to, scale.plot);
    sketch.rect(band, 0.0, Style::filled(FAULT_SHADE));

    let so_far = if record.leaderless_since.is_some() { " so far" } else { "" };
    let label = format!("no leader: {}{so_far}", milliseconds(to - from));
    let text = Text::name(&label).small().ink(Token::Red);
    let label_area = Area::around(band.middle(), sketch.width_of(&text), head.h).moved_into(head);
    sketch.label(text, Place::at(label_area.middle()));
    Some(label_area.top_middle().up(sketch.space.tiny))
}

impl Lane {
    fn draw(&self, sketch: &mut Sketch, phases: &[Phase], now: Micros) {
        let ends = phases.iter().skip(1).map(|next| next.since).chain([now]);
        let spans: Vec<Span> = phases
            .iter()
            .zip(ends)
            .map(|(phase, end)| Span { phase, end })
            .filter(|span| span.end > self.scale.from)
            .collect();

        let has_same_role =
            |a: &Span, b: &Span| a.phase.role == b.phase.role && a.phase.term == b.phase.term;
        for stretch in spans.chunk_by(has_same_role) {
            self.draw_role(sketch, stretch);
        }
        for stretch in spans.chunk_by(|a, b| a.phase.is_cut_off == b.phase.is_cut_off) {
            self.underline_if_cut_off(sketch, stretch);
        }
    }

    /// Draws consecutive spans with one role in one term.
    fn draw_role(&self, sketch: &mut Sketch, stretch: &[Span]) {
        let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else { return };
        let Phase { role, term, votes, members, .. } = *last.phase;
        let colour = term_colour(term);
        let bar =
            self.scale.during(first.phase.since, last.end, room_for_bars(sketch, self.scale.plot));

        // A label is optional, because a new bar has no width yet.
        let mut draw_bar = |look, label: &str, shorter: &str| {
            sketch.labelled_bar(bar, look, Text::new(label).or(shorter).optional());
        };
        match role {
            Some(Role::Leader) => {
                draw_bar(
                    Look::Solid(colour),
                    &format!("leads term {term}"),
                    &format!("term {term}"),
                );
            }
            Some(Role::PreCandidate) => {
                draw_bar(
                    Look::Ghost(colour),
                    &format!("pre-vote, still in term {term}"),
                    "pre-vote",
                );
            }
            Some(Role::Candidate) => {
                let tally = format!("{term}: {votes}/{members}");
                draw_bar(Look::Ghost(colour), &format!("term {tally} votes"), &format!("t{tally}"));
            }
            Some(Role::Follower) => self.draw_timer(sketch, stretch, colour),
            None => draw_downtime(sketch, bar),
        }
    }

    /// The saw-tooth curve of a follower's election timer, with a tinted area under it.
    fn draw_timer(&self, sketch: &mut Sketch, stretch: &[Span], colour: Token) {
        let plot = self.scale.plot;
        let mut corners = Vec::new();
        for Span { phase, end } in stretch {
            let Some(deadline) = phase.deadline else { continue };
            for at in [phase.since.max(self.scale.from), *end] {
                let share_left = between(deadline.saturating_sub(at), 0, self.longest_timeout);
                corners.push(Point::new(self.scale.x(at), plot.bottom() - plot.h * share_left));
            }
        }

        let (Some(&first), Some(&last)) = (corners.first(), corners.last()) else { return };
        let curve = Path::through(corners);
        let y = plot.bottom();
        let area_under = curve.clone().line_to(Point { y, ..last }).line_to(Point { y, ..first });
        sketch.path(&area_under.close(), Style::filled(tint(colour)));
        sketch.path(&curve, Style::line(colour, THIN));
    }

    /// The spans are either all cut off, or none is.
    fn underline_if_cut_off(&self, sketch: &mut Sketch, stretch: &[Span]) {
        let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else { return };
        let area = self.scale.during(first.phase.since, last.end, self.scale.plot);
        if last.phase.is_cut_off && area.w > MIN_ZIGZAG_WIDTH_PX {
            let start = area.bottom_left().down((LANE_MARGIN * area.h).min(ZIGZAG_BELOW_LANE_PX));
            sketch.zigzag(start, start.right(area.w));
        }
    }
}

fn room_for_bars(sketch: &Sketch, lane: Area) -> Area {
    lane.bottom_part(MAX_BAR_HEIGHT * sketch.em)
}

/// A cross and the word "down", at the start of the time for which a server is down.
fn draw_downtime(sketch: &mut Sketch, bar: Area) {
    let arm = (MARK_ARM * sketch.em).min(bar.h / 2.0);
    let padded_arm = arm + sketch.space.small;
    sketch.cross(sketch.disc_inside(bar.left_middle().right(padded_arm), arm), arm);
    let (_, after_cross) = bar.split_left(2.0 * padded_arm);
    sketch.label(Text::soft("down").optional(), Place::left_in(after_cross));
}
