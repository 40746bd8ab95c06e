//! Draws the large view of one storage layout: a cylinder (*drum*) with its name, the *strip* of
//! tiles that comes out of it, a caption for each collection, and the counts of seeks and cells.
//!
//! The strip's area is the `tape`, and the `air` beside it holds the arcs of the reading head. The
//! strip is horizontal, or upright on a phone.

use super::cells::{GLOW, Painter};
use super::direction::Direction;
use super::strip::Strip;
use super::{Extra, graph, is_chosen, meaning, note};
use crate::model::{Collection, Field, Layout};
use crate::stores::{Activity, Stores};
use crate::subjects;
use draw::scene::Token;
use explainer::View;
use explainer::settings::Choice;
use explainer::words::count;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track};

const DRUM_WIDTH: Em = Em(7.0);
const NARROW_DRUM_WIDTH: Em = Em(1.7);
const MAX_STRIP_HEIGHT: Em = Em(13.0);
const DRUM_HEIGHT: Em = Em(2.5);
const MIN_AIR_WIDTH: Em = Em(3.4);
const CAPTION_WIDTH: Em = Em(4.2);
const COUNT_SCALE: f32 = 1.25;

/// The collections that are drawn: posts and indexes, and whatever else is used.
pub fn collections(painter: &Painter, view: &View) -> Vec<Collection> {
    use Collection::*;
    const ORDER: [Collection; 16] = [
        Users,
        Follows,
        Wrote,
        ByAuthor,
        ById,
        Posts,
        Nests,
        Authors,
        Likes,
        Texts,
        CopiedCities,
        Cities,
        Followers,
        Followed,
        ByWord,
        LikesById,
    ];
    let is_shown = |collection: Collection| {
        let is_touched = painter.touches().iter().any(|touch| touch.place.collection == collection);
        if is_touched || is_chosen(view, Extra::All) {
            return true;
        }
        if is_chosen(view, Extra::Follows) {
            return matches!(collection, Users | Follows);
        }
        match collection {
            Users | Cities => painter.touches().is_empty(),
            Follows | Followers | Followed | Wrote => false,
            ById => !is_chosen(view, Extra::Lean),
            _ => true,
        }
    };
    let mut shown: Vec<Collection> =
        ORDER.into_iter().filter(|collection| is_shown(*collection)).collect();

    // An operation that begins at a post has the posts first, so that its arcs do not run back over
    // each other.
    if painter.touches().first().is_some_and(|touch| touch.place.collection == Posts) {
        shown.retain(|collection| *collection != Posts);
        shown.insert(0, Posts);
    }
    shown
}

pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    painter: &Painter,
    view: &View,
    note_band: Option<Area>,
) {
    match painter.direction {
        Direction::Across => draw_horizontal(sketch, area, painter, view, note_band),
        Direction::Down => draw_upright(sketch, area, painter, view, note_band),
    }
}

fn draw_upright(
    sketch: &mut Sketch,
    area: Area,
    painter: &Painter,
    view: &View,
    note_band: Option<Area>,
) {
    let layout = painter.store.layout;
    let em = sketch.em;
    let [head, body, foot] =
        area.rows(0.0, [Track::fixed(DRUM_HEIGHT * em), Track::rest(), sketch.lines(1)]);
    let captions = Track::fixed(CAPTION_WIDTH * em).only_if(area.w >= sketch.stage().w - em);
    let tracks = [
        Track::rest().at_least(MIN_AIR_WIDTH * em),
        Track::share(2.4),
        Track::fixed(sketch.space.large),
        captions,
    ];
    let [air, tape, gutter, captions] = body.columns(0.0, tracks);

    let drum = tape.in_row(head);
    sketch.rect(
        drum.row(1, 2).union(tape),
        0.0,
        Style::filled(Token::Wash).outlined(sketch::WIRE, HAIRLINE),
    );
    sketch.hit_area(drum.inset(GLOW), subjects::layout(layout), layout.label());
    sketch.database(drum.padded(-sketch.space.tiny, 0.0), Look::Plain, "");
    sketch.label(Text::name(layout.label()).small(), Place::at(drum.point(0.5, 0.67)));
    draw_counts(sketch, air.union(tape).in_row(foot).moved(0.0, sketch.space.small), painter);

    let strip = draw_strip(sketch, [air, tape], drum.left_middle(), painter, view);
    if !captions.is_empty() {
        for (collection, span) in strip.collections() {
            let name = meaning::heading(layout, collection).rsplit(", ").next().unwrap_or_default();
            let room = captions.in_row(Direction::Down.area(span)).padded(0.0, -em);
            sketch.label(Text::soft(name).wrapping().optional(), Place::left_in(room));
        }
    }

    // The note's line runs up the gutter, and then turns to its cell.
    if let Some((band, (words, place))) = note_band.zip(note::of(painter))
        && let Some(slot) = strip.slot_of(place)
    {
        let target = Direction::Down.area(slot).right_middle();
        let corner = Point { y: target.y, ..gutter.middle() };
        sketch.label(Text::note(&words), Place::right_in(band));
        sketch.line(Point { y: band.y, ..corner }, corner, Style::line(Token::Ink, HAIRLINE));
        sketch.note_line(corner, target);
    }
}

/// Draws the strip, and beside it the path of the head from `start`, or for a whole mix of
/// operations the bars of their work.
fn draw_strip(
    sketch: &mut Sketch,
    [air, tape]: [Area; 2],
    start: Point,
    painter: &Painter,
    view: &View,
) -> Strip {
    let tape = draw_missing_index(sketch, tape, painter);
    let strip = Strip::new(sketch, tape, painter, &collections(painter, view));
    let air = painter.direction.area(air);
    strip.draw(sketch, painter);
    match painter.stores.activity {
        Activity::Mix { .. } => {
            strip.draw_work(sketch, painter, air.padded(0.0, sketch.space.small))
        }
        _ => strip.draw_head_path(sketch, painter, air, painter.direction.point(start)),
    }
    strip
}

/// During a mix, tables without an index get a placeholder for one. Returns the rest of the tape.
fn draw_missing_index(sketch: &mut Sketch, tape: Area, painter: &Painter) -> Area {
    let is_missing = painter.store.layout == Layout::Tables
        && painter.store.records(Collection::ByAuthor).is_empty();
    if !is_missing || !matches!(painter.stores.activity, Activity::Mix { .. }) {
        return tape;
    }
    let tape = painter.direction.area(tape);
    let (place, rest) = tape.split_left(tape.w / 6.0);
    let place = painter.direction.area(place).inset(sketch.space.small);
    sketch.card(place, sketch.space.small, Look::Ghost(Token::Green));
    sketch.label(
        Text::name("no index yet").small().ink(Token::Green).wrapping().optional(),
        Place::inside(place.padded(sketch.space.small, 0.0)),
    );
    painter.direction.area(rest)
}

fn draw_horizontal(
    sketch: &mut Sketch,
    area: Area,
    painter: &Painter,
    view: &View,
    note_band: Option<Area>,
) {
    let layout = painter.store.layout;
    // The graph is drawn as nodes and edges, unless the operation goes through the word index.
    let is_graph = layout == Layout::Graph
        && painter
            .touches()
            .first()
            .is_none_or(|touch| touch.place.collection != Collection::ByWord);
    let is_wide = sketch.size != Size::Phone && !is_graph;
    let (left, right) =
        area.split_left(if is_wide { DRUM_WIDTH } else { NARROW_DRUM_WIDTH } * sketch.em);
    let line = sketch.lines(1);

    let [head, air, tape, captions] = right.rows(
        0.0,
        [line, Track::rest(), Track::share(1.9).at_most(MAX_STRIP_HEIGHT * sketch.em), line],
    );
    let name = Text::name(layout.label()).shrinking();
    let drum =
        if is_graph { left.in_row(head) } else { left.in_row(tape).padded(0.0, -left.w / 8.0) };
    sketch.hit_area(drum.inset(GLOW), subjects::layout(layout), layout.label());
    sketch.database(drum, Look::Plain, "");
    let name_place = if is_wide {
        Place::at(drum.middle().down(sketch.space.medium))
    } else if is_graph {
        Place::left_in(head.padded(sketch.space.medium, 0.0))
    } else {
        Place::left_in(area.in_row(head))
    };
    sketch.label(name.small(), name_place);
    draw_counts(sketch, head, painter);
    if is_graph {
        return graph::draw(sketch, air.union(captions), painter, !is_chosen(view, Extra::Follows));
    }
    let strip =
        draw_strip(sketch, [air, tape], drum.top_middle().down(drum.w / 8.0), painter, view);
    let mut target = None;
    if let Some((band, (words, place))) = note_band.zip(note::of(painter))
        && let Some(slot) = strip.slot_of(place)
    {
        let at = slot.point(if meaning::is_stacked(place.collection) { 0.05 } else { 0.5 }, 1.0);
        sketch.note(band, Text::note(&words), at);
        target = Some(at);
    }
    draw_captions(sketch, captions, &strip, layout, target);
}

/// Writes what the operation has cost so far, such as “2 seeks, 6 cells”.
fn draw_counts(sketch: &mut Sketch, row: Area, painter: &Painter) {
    let stores = painter.stores;
    let layout = painter.store.layout;
    let cost = painter.usage.cost;
    if cost.cells == 0 {
        return;
    }

    let is_single_write = cost.written > 0 && !painter.touches().is_empty();
    let cells = if is_single_write {
        count(cost.written as usize, "cell") + " written"
    } else {
        count(cost.cells as usize, "cell")
    };
    let is_best = stores.settings.shown().len() > 1 && stores.cheapest() == [layout];
    let jumps = count(cost.jumps as usize, "seek");
    // Between two horizontal strips, counts without a name could belong to either.
    let is_stacked =
        matches!(painter.direction, Direction::Across) && stores.settings.shown().len() > 1;
    let needs_name = is_stacked && sketch.size != Size::Phone && layout != Layout::Graph;
    let name = if needs_name { format!("{}: ", layout.label()) } else { String::new() };
    let counts = Text::name(&format!("{name}{jumps}, {cells}")).or(&jumps);

    let ink = if is_best { Token::Green } else { Token::Ink };
    let text = wrong_answer(stores, layout).unwrap_or(counts.ink(ink));
    let scale = if sketch.size == Size::Phone { 1.0 } else { COUNT_SCALE };
    sketch.label(text.scaled(scale).shrinking(), Place::right_in(row));
}

/// The name of each collection, on the wider side of the note's line.
fn draw_captions(
    sketch: &mut Sketch,
    row: Area,
    strip: &Strip,
    layout: Layout,
    line: Option<Point>,
) {
    for (collection, span) in strip.collections() {
        let mut room = span.in_row(row).padded(-sketch.space.large, 0.0);
        if let Some(line) = line.filter(|line| (room.x..room.right()).contains(&line.x)) {
            let (left, right) = room.split_left(line.x - room.x);
            room = if left.w > right.w { left } else { right }.padded(sketch.space.small, 0.0);
        }
        let name = meaning::heading(layout, collection);
        let short = if meaning::is_index(collection) {
            "index"
        } else {
            name.split(',').next().unwrap_or(name)
        };
        sketch.label(Text::soft(name).or(short).optional(), Place::inside(room));
    }
}

/// The red label of a layout that has answered wrongly.
pub fn wrong_answer(stores: &Stores, layout: Layout) -> Option<Text> {
    if !stores.is_done || !stores.wrong.contains(&layout) {
        return None;
    }
    let city = match &stores.activity {
        Activity::One { traces, .. } => {
            traces.get(layout as usize).and_then(|trace| Field::City.first(&trace.answer))
        }
        _ => None,
    };
    let words = city.map_or("wrong answers".into(), |city| {
        format!("wrong: says {}", Field::City.of(city).label())
    });
    Some(Text::name(&words).or("wrong").ink(Token::Red))
}
