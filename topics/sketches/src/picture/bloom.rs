//! Draws a Bloom filter as a grid of cells (bits, or counters). Above it is a box for each hash
//! function, from which a line leads to a cell of the item that is being added or looked up: the
//! "followed" item. Below it are the earlier items that have set those cells.

use super::parts::{CHIP_HEIGHT, QUIET, Thinned, chip, fall, item_chip, thread};
use super::{FOLLOWED, Note, Stage};
use crate::experiment::{Verb, size_in_words};
use crate::settings::Method;
use draw::scene::{Ink, Token};
use explainer::words::{number, percent, shortened};
use sketch::sizes::{CELL_CORNER, HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Grid, Place, Sketch, Style, Text, Track, hue};
use std::rc::Rc;

/// With more cells than this, each is a dot.
const MOST_BOXES: u32 = 512;
/// With more cells than this, only the other items that matter now are shown.
const MOST_WITH_ALL_LINES: u32 = 64;
/// With more items than this, their lines would be a tangle.
const MOST_ITEMS_WITH_LINES: usize = 3;
const SMALLEST_PITCH_PX: f32 = 7.5;
/// Cells that can be this wide stand in one row.
const NARROWEST_IN_ROW: Em = Em(0.7);
const SINGLE_ROW_HEIGHT: Em = Em(4.6);
const SMALLEST_LIT_CELL: Em = Em(0.8);
const NARROWEST_CHIP: Em = Em(4.0);
const WIDEST_CHIP: Em = Em(6.5);
/// The most room that a hash function gets, with the gap to the next.
const WIDEST_HASH: Em = Em(8.0);
/// The most room for the lines above and below the cells.
const LONGEST_LINES: Em = Em(3.0);

/// The cells in rows of whole bytes.
struct Cells {
    grid: Grid,
    thinned: Thinned,
}

impl Cells {
    fn new(room: Area, count: u32, em: f32) -> Cells {
        const BYTES_IN_ROW: std::ops::Range<usize> = 2..40;
        let thinned =
            Thinned::new(count, room.w * room.h / (SMALLEST_PITCH_PX * SMALLEST_PITCH_PX));
        if room.w / count as f32 >= NARROWEST_IN_ROW * em {
            return Cells {
                grid: room.flattened_to(SINGLE_ROW_HEIGHT * em).grid(count as usize, 1, 0.0),
                thinned,
            };
        }

        // The fewest columns, and so the largest squares, with which all rows fit.
        let drawn = thinned.drawn as usize;
        let height = |columns: usize| drawn.div_ceil(columns) as f32 * room.w / columns as f32;
        let columns = BYTES_IN_ROW
            .map(|bytes| 8 * bytes)
            .find(|columns| height(*columns) <= room.h)
            .unwrap_or(drawn);
        Cells {
            grid: room.flattened_to(height(columns)).grid(columns, drawn.div_ceil(columns), 0.0),
            thinned,
        }
    }

    fn at(&self, place: u32) -> Area {
        const GAP_SHARE: f32 = 0.07;
        const WIDEST_GAP_PX: f32 = 1.6;
        let cell = self.grid.cell((place / self.thinned.stride) as usize);
        cell.inset((GAP_SHARE * cell.w).min(WIDEST_GAP_PX))
    }
}

/// An added item that is shown. It has a colour if it matters now.
#[derive(Clone)]
struct Shown {
    item: String,
    colour: Option<Token>,
    area: Area,
}

pub fn draw(sketch: &mut Sketch, stage: &Stage) -> Note {
    let summary = &*stage.now.summary;
    let has_all_lines = summary.cell_count() <= MOST_WITH_ALL_LINES;
    let chips = Track::fixed(CHIP_HEIGHT * sketch.em);
    let lines = |weight: f32| Track::share(weight).at_most(LONGEST_LINES * sketch.em);
    let lines_below = lines(1.0).only_if(has_all_lines);
    let [_, hashes, _, cells, _, items] = stage
        .area
        .rows(0.0, [lines(1.0), chips, lines(1.0), Track::share(6.0), lines_below, chips]);
    let cells = Cells::new(cells, summary.cell_count(), sketch.em);
    let shown = shown_items(sketch, stage, items);
    let places = stage.places();
    // The followed item's cells light up when its lines reach them.
    let lit = if stage.reach() >= 1.0 { &places[..] } else { &[] };

    let set = format!("{} set", number(summary.filter().map_or(0, |filter| filter.ones())));
    if stage.hides_size {
        stage.side_label(sketch, cells.grid.area, "bits", "how many?");
    } else {
        stage.side_label(
            sketch,
            cells.grid.area,
            &size_in_words(summary),
            &cells.thinned.remark().unwrap_or(set),
        );
    }

    draw_cells(sketch, stage, &cells, lit);
    draw_items(
        sketch,
        stage,
        &cells,
        &shown,
        has_all_lines && stage.now.truth.distinct() <= MOST_ITEMS_WITH_LINES,
    );
    draw_hashes(sketch, stage, hashes, &cells, &places);
    draw_lit_cells(sketch, stage, &cells, lit, &shown);
    note(stage, &cells, &places, &shown)
}

/// The bits over a hundred items that were never added, of which theory expects the red ones to get
/// a “maybe”.
pub fn draw_strangers(sketch: &mut Sketch, stage: &Stage) -> Note {
    const COLUMNS: usize = 20;
    const ROWS: usize = 5;
    let summary = &*stage.now.summary;
    let (_, rate) = stage.now.false_positive_rates()?;
    let tracks = [sketch.lines(1), Track::rest(), sketch.lines(2), Track::share(2.0)];
    let [title, bits, caption, crowd] =
        stage.area.union(stage.margin.in_row(stage.area)).rows(sketch.space.small, tracks);
    sketch.label(
        Text::name(&format!("A filter of {}", size_in_words(summary))),
        Place::left_in(title),
    );
    draw_cells(sketch, stage, &Cells::new(bits, summary.cell_count(), sketch.em), &[]);
    sketch.label(
        Text::name("We look up 100 names that never came"),
        Place::aligned_in(caption, 0.0, 1.0),
    );

    let grid = crowd.grid(COLUMNS, ROWS, sketch.space.tiny);
    let all = COLUMNS * ROWS;
    let expected = rate * all as f64;
    let wrong = expected.round() as usize;
    for (index, cell) in grid.cells().enumerate() {
        let is_wrong = all - index <= wrong;
        sketch.person(
            cell.middle(),
            cell.shorter_side(),
            if is_wrong { Token::Red.into() } else { QUIET },
        );
    }

    let words = if expected < 1.0 {
        "Under 1 in 100 is a false positive.".into()
    } else if wrong == 1 {
        "About 1 in 100 is a false positive.".into()
    } else {
        format!("About {wrong} in 100 are false positives.")
    };
    Some((Text::note(&words), grid.cell(all - 1).fitted(1.0).bottom_middle()))
}

/// The other items that have set the followed item's cells, each with that cell.
fn others<'a>(stage: &'a Stage) -> &'a [(u32, Rc<str>)] {
    stage.done().map_or(&[], |focus| &focus.others)
}

/// The items that matter now, in the order of their cells, or all of a very few.
fn shown_items(sketch: &Sketch, stage: &Stage, row: Area) -> Vec<Shown> {
    let truth = &stage.now.truth;
    let room = (row.w / (NARROWEST_CHIP * sketch.em + sketch.space.medium)) as usize;
    let new = |item: &str, colour| Shown { item: item.into(), colour, area: row };
    let is_removing = stage.done().is_some_and(|focus| focus.verb == Verb::Remove);

    let mut shown: Vec<Shown> = Vec::new();
    for (_, item) in sim::order::sorted_by_key(others(stage), |(place, _)| u64::from(*place)) {
        if shown.len() < room && shown.iter().all(|earlier| *earlier.item != **item) {
            // Hue 0 is the followed item's.
            let colour = if is_removing { Token::Red } else { hue(1 + shown.len() % 5) };
            shown.push(new(item, Some(colour)));
        }
    }

    let followed = stage.done().filter(|focus| shown.len() < room && truth.count(&focus.item) > 0);
    if shown.is_empty() && truth.distinct() <= MOST_ITEMS_WITH_LINES {
        for (item, _) in truth.items() {
            let is_followed = followed.is_some_and(|focus| *focus.item == *item);
            shown.push(new(&item, is_followed.then_some(FOLLOWED)));
        }
    } else if let Some(focus) = followed {
        shown.push(new(&focus.item, Some(FOLLOWED)));
    }

    let columns = row.grid(shown.len(), 1, sketch.space.small).cells();
    for (item, column) in shown.iter_mut().zip(columns) {
        item.area = column.narrowed_to(WIDEST_CHIP * sketch.em);
    }
    shown
}

/// The items, with thick lines to the cells that they share with the followed one.
fn draw_items(
    sketch: &mut Sketch,
    stage: &Stage,
    cells: &Cells,
    shown: &[Shown],
    has_all_lines: bool,
) {
    let way = |from: Area, place: u32, share| {
        fall(from.top_middle(), cells.at(place).bottom_middle(), share)
    };
    let has_few_cells = stage.now.summary.cell_count() <= MOST_WITH_ALL_LINES;
    for Shown { item, colour, area } in shown {
        let has_lines = has_all_lines || (*colour == Some(FOLLOWED) && has_few_cells);
        if !has_lines {
            continue;
        }
        let style = Style::line(Ink { token: colour.unwrap_or(Token::Soft), ..QUIET }, THIN);
        for place in stage.now.summary.places(item) {
            sketch.path(&way(*area, place, 1.0), style);
        }
    }

    for Shown { item, colour, area } in shown {
        for (place, _) in others(stage).iter().filter(|(_, other)| **other == **item) {
            sketch.path(
                &way(*area, *place, stage.motion),
                Style::line(colour.unwrap_or(FOLLOWED), THICK),
            );
        }
        item_chip(sketch, *area, *colour, item);
    }

    if let Some(first) = shown.first() {
        let name =
            if shown.len() == stage.now.truth.distinct() { "added items" } else { "some items" };
        stage.side_label(sketch, first.area, name, "not stored");
    }
}

fn draw_cells(sketch: &mut Sketch, stage: &Stage, cells: &Cells, lit: &[u32]) {
    const DOT_SHARE: f32 = 0.46;
    if cells.thinned.drawn <= MOST_BOXES {
        for place in cells.thinned.places().filter(|place| !lit.contains(place)) {
            draw_cell(sketch, stage, cells.at(place), place, None);
        }
        return;
    }
    for (is_set, ink) in [(false, Token::Line), (true, Token::Soft)] {
        let places =
            cells.thinned.places().filter(|place| (stage.now.summary.cell(*place) > 0) == is_set);
        sketch.dots(places.map(|place| cells.at(place).middle()), DOT_SHARE * cells.at(0).w, ink);
    }
}

/// The cells that matter now. A bit that another item has set has that item's colour.
fn draw_lit_cells(sketch: &mut Sketch, stage: &Stage, cells: &Cells, lit: &[u32], shown: &[Shown]) {
    let least = SMALLEST_LIT_CELL * sketch.em;
    // Two functions may choose the same cell, which is drawn once.
    for (_, place) in lit.iter().enumerate().filter(|(index, place)| !lit[..*index].contains(place))
    {
        let owner = others(stage).iter().find(|(shared, _)| shared == place);
        let colour =
            owner.and_then(|(_, owner)| shown.iter().find(|other| *other.item == **owner)?.colour);
        let cell = cells.at(*place);
        draw_cell(
            sketch,
            stage,
            cell.union(Area::around(cell.middle(), least, least)),
            *place,
            colour.or(Some(FOLLOWED)),
        );
    }
}

fn draw_cell(sketch: &mut Sketch, stage: &Stage, cell: Area, place: u32, colour: Option<Token>) {
    let value = stage.now.summary.cell(place);
    let empty = Style::filled(Token::Card);
    let style = match (value, colour) {
        (0, None) => empty.outlined(QUIET, HAIRLINE),
        (0, Some(colour)) => empty.outlined(colour, THICK),
        (_, None) => Style::filled(Token::Soft),
        (_, Some(colour)) => Style::filled(colour).outlined(Token::Card, HAIRLINE),
    };
    sketch.rect(cell, CELL_CORNER * sketch.em, style);
    if colour.is_some() || (value > 0 && stage.now.settings.method == Method::Counting) {
        let ink = if value == 0 { Token::Ink } else { colour.map_or(Token::Card, Token::text_on) };
        sketch.label(
            Text::name(&number(value)).small().ink(ink).optional(),
            Place::inside(cell.inset(HAIRLINE)),
        );
    }
}

/// A box for each hash function, in the order of their bits from left to right, so that the lines
/// do not cross.
fn draw_hashes(sketch: &mut Sketch, stage: &Stage, row: Area, cells: &Cells, places: &[u32]) {
    let count = stage.now.summary.filter().map_or(0, |filter| filter.shape().hashes() as usize);
    stage.side_label(
        sketch,
        row,
        &if count == 1 { "1 hash".into() } else { number(count) + " hashes" },
        "of the item",
    );
    let boxes =
        row.narrowed_to(WIDEST_HASH * sketch.em * count as f32).grid(count, 1, sketch.space.small);
    let from_left = sim::order::sorted_by_key(places.iter(), |place| cells.at(**place).x as u64);

    // The first half of the way leads to the boxes, and the second half to the cells.
    let reach = 2.0 * stage.reach();
    let name = |place: u32| format!("{} {}", stage.now.cell_noun(), number(place));
    // All boxes have the same wording: the longest that fits the last cell.
    let last = stage.now.summary.cell_count();
    let room = boxes.cell(0).narrowed_to(WIDEST_CHIP * sketch.em).w - THIN;
    let has_names = sketch.width_of(&Text::soft(&name(last))) <= room;
    let has_numbers = sketch.width_of(&Text::soft(&number(last))) <= room;
    for slot in 0..count {
        let area = boxes.cell(slot).narrowed_to(WIDEST_CHIP * sketch.em);
        let Some(&&place) = from_left.get(slot) else {
            chip(
                sketch,
                area,
                None,
                Text::new(&format!("hash {}", slot + 1)).or(&format!("h{}", slot + 1)).optional(),
            );
            continue;
        };
        thread(sketch, stage.origin, area.top_middle(), reach);
        thread(sketch, area.bottom_middle(), cells.at(place).top_middle(), reach - 1.0);
        let words = if has_names { name(place) } else { number(place) };
        let text = Text::new(if reach >= 1.0 && has_numbers { &words } else { "" });
        chip(sketch, area, (reach >= 1.0).then_some(FOLLOWED), text);
    }
}

fn note(stage: &Stage, cells: &Cells, places: &[u32], shown: &[Shown]) -> Note {
    let now = stage.now;
    let noun = now.cell_noun();
    let Some(focus) = stage.done() else {
        let filter = now
            .summary
            .filter()
            .filter(|filter| now.summary.cell_count() > MOST_WITH_ALL_LINES && filter.ones() > 0)?;
        let share = percent(f64::from(filter.ones()) / f64::from(filter.shape().bits()));
        return Some((
            Text::note(&format!("{share} of the {noun}s are set.")),
            cells.grid.area.bottom_middle(),
        ));
    };

    let name = shortened(&focus.item, 10);
    let first = cells.at(*places.first()?);
    let clear =
        places.iter().find(|place| now.summary.cell(**place) == 0).map(|place| cells.at(*place));

    // A line to a cell would pass the items, and look like one of theirs.
    let own = shown.iter().find(|item| item.colour == Some(FOLLOWED)).map(|item| item.area);
    let other = shown.iter().find(|item| item.colour.is_some_and(|colour| colour != FOLLOWED));
    let at = |words: &str, target: Area| Some((Text::note(words), target.bottom_middle()));
    match (focus.verb, clear, other) {
        (Verb::Add, ..) => {
            at(&format!("Of {name}, only its {noun}s are kept."), own.unwrap_or(first))
        }
        (Verb::Ask, Some(clear), _) if now.truth.count(&focus.item) > 0 => {
            at(&format!("“No”, although {name} was added."), own.unwrap_or(clear))
        }
        (Verb::Ask, Some(clear), _) => {
            at(&format!("A single 0 proves that {name} is not there."), clear)
        }
        (Verb::Ask, None, Some(other)) => {
            let text = Text::note(&format!("“Maybe”, but other items set the {noun}s of {name}."));
            Some((
                text.or(&format!("“Maybe”, but other items set its {noun}s.")),
                other.area.bottom_middle(),
            ))
        }
        (Verb::Ask, None, None) => {
            at(&format!("“Maybe”: all {noun}s of {name} are set."), own.unwrap_or(first))
        }
        (Verb::Remove, _, Some(other)) => {
            let loser = shortened(&other.item, 10);
            let text = Text::note(&format!("Now {loser} has lost a {noun}, and gets a “no”."));
            Some((
                text.or(&format!("{loser} lost a {noun}, and gets a “no”.")),
                other.area.bottom_middle(),
            ))
        }
        (Verb::Remove, _, None) => {
            let kept = places.iter().find(|place| now.summary.cell(**place) > 0);
            let has_fallen =
                |place: &&u32| now.summary.cell(**place) < stage.before.summary.cell(**place);
            at("This counter falls, but stays above 0.", cells.at(*kept.filter(has_fallen)?))
        }
    }
}
