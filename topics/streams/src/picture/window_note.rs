//! Chooses what the plane of times points at, and writes a note beside it.

use super::plot::Plot;
use crate::model::windows::Fate;
use crate::settings::ms;
use crate::workload::Times;
use crate::world::windowing::{SECOND_PARTITION, Windowing};
use sketch::{Area, Em, Place, Point, Size, Sketch, Text};

const NOTE_WIDTH: Em = Em(15.0);
const PHONE_NOTE_WIDTH: Em = Em(11.0);
const LONGEST_SINGLE_LINE: Em = Em(12.0);
const TWO_LINES_SHARE: f32 = 0.66;
/// The share of the clearance that a view without a ring needs.
const WITHOUT_RING: f32 = 0.75;
const STAIRS_MARGIN: Em = Em(0.55);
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
    let about_view = || match run.settings.has_watermark() {
        true => delayed_by_user(run, plot).or_else(|| slowest_unusual(run, plot)),
        false => slowest(run, plot),
    };
    let note = silent_partition(run, plot)
        .map(|note| (note, 0.0))
        .or_else(|| Some((about_view()?, clearance)))
        .or_else(|| Some((first_closing(run, plot)?, 0.0)));
    let wrong_clock = from_the_future(run, plot).map(|note| (note, clearance * WITHOUT_RING));
    for (Note { words, target }, clearance) in wrong_clock.into_iter().chain(note) {
        let pointer = Pointer {
            room: plot.room,
            stairs: stair_pieces(run, plot, STAIRS_MARGIN * sketch.em),
            target,
            clearance,
        };
        pointer.write(sketch, words);
    }
}

/// Each level and upright piece of all watermarks, with a margin.
fn stair_pieces(run: &Windowing, plot: &Plot, margin: f32) -> Vec<Area> {
    let mut pieces = Vec::new();
    for stairs in
        run.partition_stairs.iter().chain([&run.stairs]).filter(|_| run.settings.has_watermark())
    {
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

    fn nearest_in(&self, area: Area) -> Point {
        Area::of_disc(self.target, 0.0).moved_into(area).middle()
    }

    fn places(&self, sketch: &Sketch, text: &Text) -> Option<Place> {
        let em = sketch.em;
        let step = SEARCH_STEP * sketch.em;
        let whole = sketch.width_of(text);
        let w =
            if whole > LONGEST_SINGLE_LINE * em { TWO_LINES_SHARE * whole } else { whole + 1.0 }
                .min(if sketch.size == Size::Phone { PHONE_NOTE_WIDTH } else { NOTE_WIDTH } * em);
        let h = sketch.height_of(text, w);
        let offsets =
            |spare: f32| (0..=(spare / step) as u32).map(move |index| index as f32 * step);
        let line = |area: &Area| self.nearest_in(*area).distance_to(self.target) - self.clearance;
        let first = Area { w, h, ..self.room };
        let mut areas: Vec<Area> = offsets(self.room.h - h)
            .flat_map(|down| offsets(self.room.w - w).map(move |right| first.moved(right, down)))
            .filter(|area| (SHORTEST_LINE * em..LONGEST_LINE * em).contains(&line(area)))
            .filter(|area| !self.stairs.iter().any(|piece| piece.overlaps(*area)))
            .collect();

        // Bands end above the stairs, so the plane is emptiest below and to the right.
        areas.sort_by_key(|area| {
            (line(area) + 2.0 * area.top_left().distance_to(self.target)) as u32
        });
        areas
            .into_iter()
            .map(|area| Place::starting_at(area.left_middle()).within(w))
            .reduce(Place::or)
    }
}

fn silent_partition(run: &Windowing, plot: &Plot) -> Option<Note> {
    let partition = run
        .watermarks
        .partitions
        .get(SECOND_PARTITION)
        .filter(|_| run.is_silent() && !run.is_done())?;
    let words = if partition.is_idle {
        "Partition 2 is idle."
    } else {
        "The watermark waits for partition 2."
    };
    let target = plot.at(run.now.midpoint(*run.switches.last()?), partition.watermark);
    Some(Note { words, target })
}

fn from_the_future(run: &Windowing, plot: &Plot) -> Option<Note> {
    let lifts = |view: &&Times| {
        let watermark = view.happened - ms(run.settings.lag);
        run.settings.has_watermark()
            && view.arrived <= run.now
            && run.reached(watermark).is_some_and(|at| at < watermark)
    };
    let added = run.edited.and_then(|view| run.views.get(view)).filter(|view| view.delay() < 0);
    let view = run.views.iter().filter(lifts).max_by_key(|view| -view.delay()).or(added)?;
    Some(Note { words: "Wrong clock", target: plot.of_view(*view, run.now)? })
}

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
    let fate =
        run.fates.iter().find(|(arrived, _)| *arrived as usize == view).map(|(_, fate)| *fate);
    about_fate(run, plot, view, fate)
}

/// A view has no fate until it arrives.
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
