//! The layout. From the top: one id's bits or a number line, the machines' lanes, the threads that
//! connect each id to its card, the sorted cards, and the note. The machines are in a gutter on the
//! left.

use super::{Extra, cards};
use crate::settings::Scheme;
use crate::world::World;
use explainer::{Parts, View};
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Size, Sketch, Track};

/// How the top, the lanes, the threads and each row of the cards share the height.
const NUMBER_LINE_WEIGHT: f32 = 1.8;
const FIELDS_WEIGHT: f32 = 2.9;
const CHART_WEIGHT: f32 = 4.8;
const LANES_WEIGHT: f32 = 2.8;
const THREADS_WEIGHT: f32 = 1.5;
const CARD_ROW_WEIGHT: f32 = 0.7;
const MIN_NUMBER_LINE_HEIGHT: Em = Em(5.2);
const MAX_NUMBER_LINE_HEIGHT: Em = Em(9.0);
const MIN_FIELDS_HEIGHT: Em = Em(6.1);
const MAX_FIELDS_HEIGHT: Em = Em(11.2);
const MIN_CHART_HEIGHT: Em = Em(8.0);
const MIN_CARD_ROW_HEIGHT: Em = Em(1.1);
const MAX_CARD_ROW_HEIGHT: Em = Em(2.4);
/// A card with one row is as high as this many.
const FEWEST_CARD_ROWS: f32 = 1.6;
/// The title and the bits each take at most this share of the picture's height.
const TOP_ROW_SHARE: f32 = 0.057;
/// The height of what is drawn under the bits, as a multiple of theirs.
const BELOW_TO_BITS: f32 = 2.7;
/// A narrower picture has two lines for its note.
const ONE_LINE_NOTE_WIDTH: Em = Em(50.0);
/// A short list of the reader's ids lets the fields grow by up to this factor.
const MOST_GROWTH: f32 = 1.7;
const AROUND_LIST: Em = Em(5.0);
pub const MAX_LIST_ROW_HEIGHT: Em = Em(2.9);

/// The widths of the gutter, a machine's icon, the narrowest column of a lane, and the waiting
/// requests.
#[derive(Clone, Copy)]
pub struct Widths {
    gutter: Em,
    pub rack: Em,
    pub column: Em,
    pub piles: Em,
}

const WIDE: Widths = Widths { gutter: Em(10.5), rack: Em(2.8), column: Em(2.5), piles: Em(7.0) };
const NARROW: Widths = Widths { gutter: Em(5.6), rack: Em(1.4), column: Em(1.75), piles: Em(4.2) };

/// Which half of the picture is drawn.
#[derive(Clone, Copy, PartialEq)]
pub enum Panel {
    Both,
    Top,
    Lanes,
}

/// The parts of the picture, from top to bottom.
#[derive(Clone, Copy)]
pub struct Bands {
    /// Whether the top says what the fields can hold, or how soon random ids repeat.
    pub has_limits: bool,
    pub panel: Panel,
    /// What the rows of a card hold.
    pub row_names: &'static [&'static str],
    pub top: Area,
    /// Where the milliseconds are named.
    pub heading: Area,
    pub lanes: Area,
    pub threads: Area,
    pub cards: Area,
    pub note: Area,
    /// The column on the left, with the machines and the names of the rows.
    pub gutter: Area,
    /// The column beside the gutter.
    pub stream: Area,
    pub widths: Widths,
}

impl Bands {
    pub fn new(sketch: &Sketch, world: &World, view: &View) -> Bands {
        let em = sketch.em;
        let page = sketch.frame().padded(sketch.space.medium, sketch.space.small);
        let has_limits = view.parts.has(Extra::Limits);
        let panel = match world.pasted {
            None if is_chosen(view, Extra::Top) && world.servers.is_empty() => Panel::Top,
            None if is_chosen(view, Extra::Lanes) => Panel::Lanes,
            _ => Panel::Both,
        };

        let row_names = cards::row_names(&world.settings);
        let row_names = if is_chosen(view, Extra::Time) { &row_names[..1] } else { row_names };
        let card_rows = (row_names.len() as f32).max(FEWEST_CARD_ROWS);
        let cards = Track::share(CARD_ROW_WEIGHT * card_rows)
            .at_least(MIN_CARD_ROW_HEIGHT * em * card_rows);

        let has_servers_over_lanes = panel == Panel::Lanes && !world.servers.is_empty();
        let has_top = panel != Panel::Lanes || !world.servers.is_empty();
        let highest_threads = if has_servers_over_lanes { em } else { page.h };
        let tracks = [
            top_track(em, world, has_limits).only_if(has_top),
            Track::fixed(sketch.space.small),
            sketch.lines(if has_servers_over_lanes { 2 } else { 1 }),
            Track::share(LANES_WEIGHT).at_least(em * world.machines.len() as f32),
            Track::share(THREADS_WEIGHT).at_least(em).at_most(highest_threads),
            cards.at_most(MAX_CARD_ROW_HEIGHT * em * card_rows),
            Track::fixed(if panel == Panel::Both { sketch.space.large } else { sketch.space.huge }),
            sketch.note_row(if page.w < ONE_LINE_NOTE_WIDTH * em { 2 } else { 1 }),
        ];

        // If only the top is shown, it takes the room of all the other bands.
        let [mut top, _, heading, mut lanes, threads, cards, _, note] = page.rows(0.0, tracks);
        if panel == Panel::Top {
            top = top.union(cards);
            lanes = top;
        }

        // The top grows into the room that a short list of pasted ids leaves.
        if let Some(pasted) = &world.pasted {
            let list = AROUND_LIST * em + MAX_LIST_ROW_HEIGHT * em * pasted.ids.len() as f32;
            top.h = (page.h - list).min(MOST_GROWTH * top.h).max(top.h);
        }
        let widths = if sketch.size == Size::Phone { NARROW } else { WIDE };
        let (gutter, stream) = page.split_left(widths.gutter * em);
        Bands {
            has_limits,
            panel,
            row_names,
            top,
            heading,
            lanes,
            threads,
            cards,
            note,
            gutter,
            stream,
            widths,
        }
    }
}

/// Whether the view asks for an optional part that replaces others. `Parts::ALL` does not count.
pub fn is_chosen(view: &View, part: Extra) -> bool {
    view.parts.has(part) && view.parts != Parts::ALL
}

fn top_track(em: f32, world: &World, has_limits: bool) -> Track {
    let second_title = if has_second_title(world) { LINE_HEIGHT * em } else { 0.0 };
    let fields = Track::share(FIELDS_WEIGHT).at_least(MIN_FIELDS_HEIGHT * em + second_title);
    match world.settings.scheme {
        Scheme::Increment | Scheme::Ticket if world.pasted.is_none() => {
            Track::share(NUMBER_LINE_WEIGHT)
                .at_least(MIN_NUMBER_LINE_HEIGHT * em)
                .at_most(MAX_NUMBER_LINE_HEIGHT * em)
        }
        Scheme::Random | Scheme::Uuid4 if has_limits && world.pasted.is_none() => {
            Track::share(CHART_WEIGHT).at_least(MIN_CHART_HEIGHT * em)
        }
        _ => fields.at_most(MAX_FIELDS_HEIGHT * em + second_title),
    }
}

/// Whether the id is also written as JavaScript prints it.
fn has_second_title(world: &World) -> bool {
    world.settings.is_rounded() && world.pasted.is_none()
}

/// The rows of the top band.
pub struct Rows {
    pub title: Area,
    pub second_title: Area,
    pub bits: Area,
    pub below: Area,
}

impl Rows {
    pub fn new(sketch: &Sketch, world: &World, Bands { top, panel, .. }: Bands) -> Rows {
        let share = if panel == Panel::Top { 2.0 * TOP_ROW_SHARE } else { TOP_ROW_SHARE };
        let row = Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(share * sketch.frame().h);
        let second_title = sketch.lines(1).only_if(has_second_title(world));
        let [title, second_title, bits, below] =
            top.rows(0.0, [row, second_title, row, Track::share(BELOW_TO_BITS)]);
        // A grip at either end needs room.
        Rows { title, second_title, bits: bits.padded(sketch.space.small, 0.0), below }
    }
}
