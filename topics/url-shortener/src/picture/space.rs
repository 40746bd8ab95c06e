//! A square of 62 × 62 keys, which differ only in their last two characters.
//!
//! The second-last character picks the row, and the last one the column. Taken keys are grey,
//! collisions are red, and user A's key has a ring.

use super::Context;
use super::parts::COLOUR_OF_A;
use crate::model::base62::{BASE, keys_of_length};
use crate::model::{Guard, Scheme, State};
use crate::site::{Site, Space};
use crate::subjects::SQUARE;
use draw::scene::{Ink, Token};
use explainer::words::count;
use sim::decimal::grouped;
use sketch::sizes::{BADGE_RADIUS, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Key, Look, Path, Place, Sketch, Style, Text, Track};

const KEYS: u64 = BASE * BASE;
/// With more cells than this, neighbours in a row are joined, which keeps the path short.
const MOST_SINGLE_CELLS: usize = 1_500;
/// Lower cells have no gaps between them.
const MIN_SINGLE_CELL_HEIGHT_PX: f32 = 5.0;
/// The digits that are written beside the square, the most important first.
const TICKS: [u64; 6] = [0, 10, 35, 61, 23, 48];
const TAKEN: Ink = Ink::with_alpha(Token::Soft, 190);

/// The square that holds A's key.
struct Square {
    area: Area,
    /// Which of all squares it is.
    index: u64,
}

impl Square {
    fn cell(&self, number: u64) -> Area {
        let side = BASE as usize;
        self.area.row((number % KEYS / BASE) as usize, side).column((number % BASE) as usize, side)
    }

    /// Fills the cells of those keys that lie in this square.
    fn paint(&self, sketch: &mut Sketch, numbers: &mut dyn Iterator<Item = u64>, ink: Ink) {
        let mut is_marked = [false; KEYS as usize];
        for number in numbers.filter(|number| number / KEYS == self.index) {
            is_marked[(number % KEYS) as usize] = true;
        }

        let has_gaps = self.cell(0).h >= MIN_SINGLE_CELL_HEIGHT_PX;
        let marked = is_marked.iter().filter(|marked| **marked).count();
        let joins_neighbours = !has_gaps || marked > MOST_SINGLE_CELLS;
        let inset = if has_gaps { 0.5 } else { 0.0 };

        // One rectangle for each run of joined cells in a row.
        let mut path = Path::default();
        let mut run_start = None;
        for place in (0..KEYS).filter(|place| is_marked[*place as usize]) {
            let first = *run_start.get_or_insert(place);
            let ends_row = place % BASE + 1 == BASE;
            if joins_neighbours && !ends_row && is_marked[place as usize + 1] {
                continue;
            }

            let run = self.cell(first).union(self.cell(place)).inset(inset);
            path = path
                .jump_to(run.top_left())
                .line_to(run.top_right())
                .line_to(run.bottom_right())
                .line_to(run.bottom_left())
                .close();
            run_start = None;
        }
        sketch.path(&path, Style::filled(ink));
    }
}

pub fn draw(sketch: &mut Sketch, context: &Context, space: &Space) {
    let site = context.site;
    let key = space.centre.key.text();
    let squares = keys_of_length(key.len().max(2) as u32) / KEYS;
    let tracks = [sketch.lines(1), sketch.lines(1), Track::rest(), sketch.lines(1)];
    let [title, top_ticks, body, legend] = context.stage.rows(sketch.space.tiny, tracks);
    let (left_ticks, area) = body.split_left(LINE_HEIGHT * sketch.em);
    let square = Square { area, index: space.centre.number / KEYS };

    sketch.label(title_of(key, squares).small(), Place::left_in(title));
    sketch.hit_area(area, SQUARE, "A square of keys");
    sketch.rect(area, 0.0, Style::filled(Token::Wash));
    for digit in TICKS {
        let tick =
            Text::soft(&site.service.design.alphabet.character(digit).to_string()).optional();
        let diagonal = square.cell(digit * BASE + digit);
        let beside =
            sketch.area_of(&tick, left_ticks.in_row(diagonal).middle()).moved_into(left_ticks);
        if !top_ticks.is_empty() {
            sketch.label(tick.clone(), Place::at(diagonal.in_row(top_ticks).middle()));
        }
        sketch.label(tick, Place::inside(beside));
    }

    let stored = site.service.table().history().iter().filter(|link| link.state == State::Stored);
    square.paint(sketch, &mut stored.filter_map(|link| link.number), TAKEN);
    square.paint(sketch, &mut space.collisions.iter().copied(), Token::Red.into());
    let radius = BADGE_RADIUS * sketch.em;
    let own = sketch.disc_inside(square.cell(space.centre.number).middle(), radius);
    sketch.circle(own, radius, Style::line(COLOUR_OF_A, MEDIUM));
    sketch.legend(legend, legend_entries(site, space));
    context.note(sketch, about(site, space, squares), None);
}

fn title_of(key: &str, squares: u64) -> Text {
    if squares == 1 {
        return Text::name("All 3,844 keys of two characters").or("All 3,844 keys");
    }
    let prefix = key.get(..key.len().saturating_sub(2)).unwrap_or_default();
    let squares = grouped(squares as i64);
    Text::name(&format!("The 3,844 keys {prefix}··: one of {squares} such squares"))
        .or(&format!("Keys {prefix}··: one square of {squares}"))
}

/// `Key` here is an entry of a legend, not the key of a link.
fn legend_entries(site: &Site, space: &Space) -> Vec<Key<'static>> {
    let mut keys = Vec::new();
    let mut add = |words: &str, ink: Ink| {
        keys.push(Key::square(Text::new(words).small(), Style::filled(ink)))
    };
    add("taken", TAKEN);
    if space.added > 0 {
        add(&count(space.collisions.len(), "collision"), Token::Red.into());
    }
    if space.added > 0 && matches!(site.settings.guard, Guard::Lookup | Guard::Filter) {
        keys.push(Key::words(Text::name(&count(site.service.tally.lookups, "lookup")).small()));
    }
    let own = Text::new(&format!("A’s key {}", space.centre.key.text())).or("A’s key").small();
    keys.push(Key::dot(own, Style { fill: None, ..Look::Tinted(COLOUR_OF_A).style() }));
    keys
}

/// The note that explains the pattern of taken keys. It is empty until links have been added.
fn about(site: &Site, space: &Space, squares: u64) -> &'static str {
    if space.added == 0 {
        return "";
    }
    if site.settings.scheme == Scheme::Counter {
        return "A counter fills the keys in order, without gaps.";
    }
    if space.collisions.is_empty() {
        return if squares > 1 {
            "The other links lie scattered over the other squares."
        } else {
            "The links lie scattered over all possible keys."
        };
    }
    match site.settings.guard {
        Guard::Filter => "A key is looked up only if the filter says “maybe taken”.",
        Guard::Nothing => "At each red key, one link has replaced another.",
        Guard::Unique | Guard::Lookup => "Each red key was chosen by more than one link.",
    }
}
