//! Annotates the plot of windows: picks the most interesting event ("view") or moment, and writes a
//! short note near it, with a line that points at it.
//!
//! The note keeps clear of the watermarks, which are drawn as staircases ("stairs").

use super::plot::Plot;
use crate::model::windows::Fate;
use crate::settings::ms;
use crate::workload::Times;
use crate::world::windowing::{SECOND_PARTITION, Windowing};
use sketch::{Area, Em, Place, Point, Size, Sketch, Text};

const NOTE_WIDTH: Em = Em(15.0);
const PHONE_NOTE_WIDTH: Em = Em(11.0);
const LONGEST_SINGLE_LINE: Em = Em(12.0);
/// The width of a note that is wrapped onto two lines, as a share of its unwrapped width.
const TWO_LINES_SHARE: f32 = 0.66;
/// The share of the clearance that a view without a ring needs.
const WITHOUT_RING: f32 = 0.75;
const STAIRS_MARGIN: Em = Em(0.55);
/// The limits on the length of the line from a note to its target.
const SHORTEST_LINE: Em = Em(1.2);
const LONGEST_LINE: Em = Em(4.5);
/// The distance between the positions that a note tries.
const SEARCH_STEP: Em = Em(0.6);

struct Note {
    words: &'static str,
    target: Point,
}

/// Call it last, so that the note gives way to all other labels. Its line ends `clearance` from a
/// view's middle.
pub fn draw(sketch: &mut Sketch, run: &Windowing, plot: &Plot, clearance: f32) {
    let mut write = |note: Note, clearance: f32| {
        let stairs = stair_pieces(run, plot, STAIRS_MARGIN * sketch.em);
        let pointer = Pointer { room: plot.room, stairs, target: note.target, clearance };
        pointer.write(sketch, note.words);
    };

    if let Some(note) = from_the_future(run, plot) {
        write(note, clearance * WITHOUT_RING);
    }
    if let Some(note) = silent_partition(run, plot) {
        write(note, 0.0);
    } else if let Some(note) = notable_view(run, plot) {
        write(note, clearance);
    } else if let Some(note) = first_closing(run, plot) {
        write(note, 0.0);
    }
}

fn notable_view(run: &Windowing, plot: &Plot) -> Option<Note> {
    if run.settings.has_watermark() {
        delayed_by_user(run, plot).or_else(|| slowest_unusual(run, plot))
    } else {
        slowest(run, plot)
    }
}

/// Each level and upright piece of all watermarks, with a margin.
fn stair_pieces(run: &Windowing, plot: &Plot, margin: f32) -> Vec<Area> {
    let mut pieces = Vec::new();
    if !run.settings.has_watermark() {
        return pieces;
    }
    for stairs in run.partition_stairs.iter().chain([&run.stairs]) {
        let corners = plot.corners(stairs, run.now);
        pieces.extend(corners.windows(2).map(|ends| Area::between(ends[0], ends[1]).grown(margin)));
    }
    pieces
}

/// Puts words in the free room that is nearest to a mark, with a short line to it.
struct Pointer {
    room: Area,
    stairs: Vec<Area>,
    target: Point,
    clearance: f32,
}

impl Pointer {
    fn write(self, sketch: &mut Sketch, words: &str) {
        let text = Text::note(words).optional();
        let Some(place) = self.places(sketch, &text) else { return };
        sketch.label_then(text, place, move |sketch, area| {
            if let Some(area) = area {
                let start = self.nearest_in(area.grown(sketch.space.tiny));
                sketch.note_line(start, self.target.towards(start, self.clearance));
            }
        });
    }

    /// The point of `area` that is nearest to the target.
    fn nearest_in(&self, area: Area) -> Point {
        Area::of_disc(self.target, 0.0).moved_into(area).middle()
    }

    /// The positions at which the text may be put, as alternatives with the best first.
    fn places(&self, sketch: &Sketch, text: &Text) -> Option<Place> {
        let em = sketch.em;
        let unwrapped = sketch.width_of(text);
        let needs_two_lines = unwrapped > LONGEST_SINGLE_LINE * em;
        let wanted = if needs_two_lines { TWO_LINES_SHARE * unwrapped } else { unwrapped + 1.0 };
        let max_width = if sketch.size == Size::Phone { PHONE_NOTE_WIDTH } else { NOTE_WIDTH };
        let w = wanted.min(max_width * em);
        let h = sketch.height_of(text, w);

        // Try a box of that size at every point of a grid.
        let step = SEARCH_STEP * em;
        let offsets =
            |spare: f32| (0..=(spare / step) as u32).map(move |index| index as f32 * step);
        let line_length =
            |area: &Area| self.nearest_in(*area).distance_to(self.target) - self.clearance;
        let first = Area { w, h, ..self.room };
        let areas = offsets(self.room.h - h)
            .flat_map(|down| offsets(self.room.w - w).map(move |right| first.moved(right, down)))
            .filter(|area| (SHORTEST_LINE * em..LONGEST_LINE * em).contains(&line_length(area)))
            .filter(|area| !self.stairs.iter().any(|piece| piece.overlaps(*area)));

        // Bands end above the stairs, so the plane is emptiest below and to the right.
        let distance = |area: &Area| {
            (line_length(area) + 2.0 * area.top_left().distance_to(self.target)) as u64
        };
        sim::order::sorted_by_key(areas, distance)
            .into_iter()
            .map(|area| Place::starting_at(area.left_middle()).within(w))
            .reduce(Place::or)
    }
}

fn silent_partition(run: &Windowing, plot: &Plot) -> Option<Note> {
    if !run.is_silent() || run.is_done() {
        return None;
    }
    let partition = run.watermarks.partitions.get(SECOND_PARTITION)?;
    let words = if partition.is_idle {
        "Partition 2 is idle."
    } else {
        "The watermark waits for partition 2."
    };
    let target = plot.at(run.now.midpoint(*run.switches.last()?), partition.watermark);
    Some(Note { words, target })
}

/// Points at the view whose clock is furthest ahead among those that lifted the watermark into the
/// future, or else at a view from the future that the user has added.
fn from_the_future(run: &Windowing, plot: &Plot) -> Option<Note> {
    let lifts_too_early = |view: &&Times| {
        let watermark = view.happened - ms(run.settings.lag);
        run.settings.has_watermark()
            && view.arrived <= run.now
            && run.reached(watermark).is_some_and(|at| at < watermark)
    };
    let added = run.edited.and_then(|view| run.views.get(view)).filter(|view| view.delay() < 0);
    let view =
        run.views.iter().filter(lifts_too_early).max_by_key(|view| -view.delay()).or(added)?;
    Some(Note { words: "Wrong clock", target: plot.of_view(*view, run.now)? })
}

/// Points at the most delayed view among those that were late or merged two sessions.
fn slowest_unusual(run: &Windowing, plot: &Plot) -> Option<Note> {
    let (view, fate) = *run
        .fates
        .iter()
        .filter(|(_, fate)| *fate != Fate::OnTime)
        .max_by_key(|(view, _)| run.views[*view as usize].delay())?;
    about_fate(run, plot, view as usize, Some(fate))
}

fn delayed_by_user(run: &Windowing, plot: &Plot) -> Option<Note> {
    let view = run.edited.filter(|view| run.views[*view].delay() > 0)?;
    about_fate(run, plot, view, run.fate(view))
}

/// Says what has become of a view. `fate` is `None` until it arrives.
fn about_fate(run: &Windowing, plot: &Plot, view: usize, fate: Option<Fate>) -> Option<Note> {
    let words = match fate {
        None => "Delayed: on its way.",
        Some(Fate::OnTime) => "Delayed, but in time.",
        Some(Fate::Merges) => "It fills a pause.",
        Some(Fate::Corrects) => "Late, but counted.",
        Some(Fate::Dropped) => "Too late: dropped.",
    };
    let target = plot.of_view(run.views[view], run.now)?;
    Some(Note { words, target })
}

fn slowest(run: &Windowing, plot: &Plot) -> Option<Note> {
    let view =
        run.views.iter().filter(|view| view.arrived <= run.now).max_by_key(|view| view.delay())?;
    Some(Note {
        words: "It happened early, but is counted here.",
        target: plot.of_view(*view, run.now)?,
    })
}

fn first_closing(run: &Windowing, plot: &Plot) -> Option<Note> {
    let sent = run.sent.first()?;
    let target = plot.at(sent.at, sent.pane.window.end);
    Some(Note { words: "Window closed.", target })
}
