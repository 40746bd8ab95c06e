//! A tile: the cells of one user, one post or one entry of an index, in the colour of the user
//! whose data it is.

use super::direction::Direction;
use super::{meaning, signs};
use crate::model::{Field, Layout, Operation, Place, Shelf, Store, Touch, Value};
use crate::stores::{Activity, Stores, Usage};
use crate::subjects;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Sketch, Style, Text, faded, hue, tint};

/// How far the glow of a thing reaches beyond it, in pixels.
pub const GLOW: f32 = 5.0;
const SMALLEST_SIGN: Em = Em(0.4);
const LOWEST_CELL: Em = Em(0.9);
const LOWEST_WITH_NAME: Em = Em(2.1);
const LARGEST_DETAIL: Em = Em(2.0);
/// The share of its cell that a sign fills.
const SIGN_SHARE: f32 = 0.84;

pub type Cell = (Place, Value);

#[derive(Clone, Copy, PartialEq)]
pub enum State {
    Untouched,
    InVain,
    Read,
    Written,
    Stale,
}

/// In a mix, it matters where the work is, and not whose data it is.
pub fn shelf_colour(shelf: Shelf) -> Token {
    match shelf {
        Shelf::Users => Token::Soft,
        _ if meaning::is_index(shelf) => Token::Green,
        _ => Token::Blue,
    }
}

pub struct Painter<'a> {
    pub stores: &'a Stores,
    pub store: &'a Store,
    /// What a cell shows until the running operation reaches it.
    pub before: &'a Store,
    pub usage: Usage,
    pub direction: Direction,
    pub has_all_values: bool,
    /// A query whose data is lit while nothing runs.
    pub sample: Option<Operation>,
}

impl Painter<'_> {
    /// All that a single operation touches, from its start to its end.
    pub fn touches(&self) -> &[Touch] {
        let Activity::One { traces, .. } = &self.stores.activity else { return &[] };
        traces.get(self.store.layout as usize).map_or(&[], |trace| &trace.touches)
    }

    pub fn cells(&self, shelf: Shelf, record: u32) -> Vec<Cell> {
        let values = self.store.records(shelf).get(record as usize).into_iter().flatten();
        (0..).zip(values).map(|(cell, value)| (Place { shelf, record, cell }, *value)).collect()
    }

    /// Whether a single operation has a use for the cell, now or later.
    pub fn needs(&self, place: Place) -> bool {
        let is_useful =
            |operation| !meaning::is_in_vain(&self.stores.site, self.store, operation, place);
        match self.stores.activity {
            Activity::One { operation, .. } => {
                self.touches().iter().any(|it| it.place == place) && is_useful(operation)
            }
            _ => !meaning::is_index(place.shelf) && self.sample.is_some_and(is_useful),
        }
    }

    /// How many cells of a shelf were read or written.
    pub fn work_on(&self, shelf: Shelf) -> u32 {
        self.usage
            .cells
            .iter()
            .filter(|(it, _)| it.shelf == shelf)
            .map(|(_, heat)| heat.times)
            .sum()
    }

    pub fn state(&self, (place, value): Cell) -> State {
        match self.usage.cells.get(&place) {
            _ if self.stores.is_done && self.stores.is_stale(place, value) => State::Stale,
            Some(_) if self.touches().is_empty() => State::Read,
            Some(heat) if heat.is_written => State::Written,
            Some(_) if self.needs(place) => State::Read,
            Some(_) => State::InVain,
            None if self.sample.is_some() && self.needs(place) => State::Read,
            None => State::Untouched,
        }
    }

    pub fn colour(&self, (place, value): Cell) -> Token {
        let post = meaning::post_of(self.store, place)
            .and_then(|id| self.stores.site.posts.get(id as usize));
        match value.field {
            _ if matches!(self.stores.activity, Activity::Mix { .. }) => shelf_colour(place.shelf),
            Field::Word => Token::Soft,
            Field::User | Field::Followed => hue(value.number as usize),
            _ => hue(post.map_or(place.record, |post| post.author) as usize),
        }
    }

    pub fn tile(&self, sketch: &mut Sketch, area: Area, cells: &[Cell]) {
        let Some(&first) = cells.first() else { return };
        if let Some(subject) = subjects::named_by(first.1) {
            sketch.hit_area(area, subject, &first.1.label());
        }
        // The outlines of many slivers would flicker.
        if area.shorter_side() < SMALLEST_SIGN * sketch.em
            && cells.iter().all(|cell| self.state(*cell) == State::Untouched)
        {
            return sketch.rect(area, 0.0, Style::filled(tint(self.colour(first))));
        }
        let corner = (CELL_CORNER * sketch.em).min(area.shorter_side() / 4.0);
        sketch.rect(area, corner, Style::filled(Token::Card));
        let is_index = meaning::is_index(first.0.shelf);
        let emblem = self.emblem(sketch, area, cells);
        let cells = emblem.map_or(cells, std::slice::from_ref);
        let weight = |(place, value): &Cell| match value.field {
            _ if is_index => 1.0,
            Field::Post | Field::City if self.direction == Direction::Down => 2.6,
            Field::User if place.cell == 0 && self.direction == Direction::Down => 1.8,
            Field::Text => 2.0,
            Field::User if place.cell == 0 => 3.0,
            Field::Post | Field::City => 1.3,
            _ => 1.0,
        };
        let total: f32 = cells.iter().map(weight).sum();
        let mut rest = area;
        for cell in cells {
            let share = weight(cell) / total;
            let (own, others) = match self.direction {
                Direction::Across => rest.split_top(share * area.h),
                Direction::Down => rest.split_left(share * area.w),
            };
            self.cell(sketch, own, *cell);
            rest = others;
        }
        let is_lit =
            cells.iter().any(|cell| matches!(self.state(*cell), State::Read | State::Written));
        let colour = if !is_lit && self.state(first) == State::InVain {
            Token::Soft
        } else {
            self.colour(first)
        };
        sketch.rect(
            area,
            corner,
            if is_lit { Style::line(colour, MEDIUM) } else { Style::line(faded(colour), HAIRLINE) },
        );
    }

    /// The one cell that stands for a tile which is untouched, or too low for all its cells.
    fn emblem<'a>(&self, sketch: &Sketch, area: Area, cells: &'a [Cell]) -> Option<&'a Cell> {
        let main = cells.iter().find(|cell| cell.1.field == Field::Text).or(cells.first())?;
        let state = self.state(*main);
        let is_low = self.direction.area(area).h < LOWEST_CELL * sketch.em * cells.len() as f32;
        let is_idle = state == State::Untouched && !self.has_all_values;
        let is_alike =
            |cell: &Cell| (cell.1.field == Field::Followed && is_low) || self.state(*cell) == state;
        let is_mix = matches!(self.stores.activity, Activity::Mix { .. });
        (is_mix || ((is_low || is_idle) && cells.iter().all(is_alike))).then_some(main)
    }

    fn cell(&self, sketch: &mut Sketch, area: Area, cell: Cell) {
        let place = cell.0;
        let state = self.state(cell);
        let own = self.colour(cell);
        let Some(value) =
            (if state == State::Untouched { self.before } else { self.store }).value(place)
        else {
            return;
        };
        let (ground, colour) = match state {
            State::Untouched => (Token::Card.into(), own),
            State::InVain => (Token::Line.into(), Token::Soft),
            State::Read => (tint(own), own),
            State::Written => (own.into(), own.text_on()),
            State::Stale => (Token::Red.into(), Token::Card),
        };
        let inner = area.inset((area.shorter_side() / 4.0).min(HAIRLINE / 2.0));
        sketch.rect(inner, THIN, Style::filled(ground));
        if area.shorter_side() < SMALLEST_SIGN * sketch.em {
            return;
        }
        let text = Text::name(&value.label()).small().ink(colour).optional();
        let is_name = (value.field == Field::Word
            && self.touches().iter().any(|it| Place { cell: 0, ..it.place } == place))
            || (value.field == Field::User && self.store.layout == Layout::Graph);
        let is_wanted = is_name
            || self.has_all_values
            || state == State::Stale
            || (state != State::Untouched && self.needs(place));
        let has_words =
            is_wanted && area.h >= sketch.em && sketch.width_of(&text) + 2.0 * MEDIUM <= area.w;
        let large = area.scaled(SIGN_SHARE);
        let small = large.flattened_to(LARGEST_DETAIL * sketch.em);
        match value.field {
            Field::Post | Field::City | Field::Word if has_words => {
                return sketch.label(text, sketch::Place::inside(area));
            }
            Field::User
                if has_words
                    && place.cell == 0
                    && self.direction.area(large).h >= LOWEST_WITH_NAME * sketch.em
                    && !meaning::is_stacked(place.shelf) =>
            {
                let (face, name) = match self.direction {
                    Direction::Across => {
                        large.flattened_to(large.w + sketch.em).split_bottom(sketch.em)
                    }
                    Direction::Down => {
                        large.narrowed_to(large.h + sketch.em).split_right(sketch.em)
                    }
                };
                sketch.person(face.middle(), SIGN_SHARE * face.shorter_side(), colour);
                return sketch.label(text, sketch::Place::at(name.middle()));
            }
            Field::User if place.cell == 0 => {
                sketch.person(area.middle(), large.shorter_side(), colour)
            }
            Field::User | Field::Followed => {
                sketch.person(area.middle(), small.shorter_side(), colour)
            }
            Field::Post if meaning::is_index(place.shelf) => {
                let post = self.stores.site.posts.get(value.number as usize);
                signs::draw(
                    sketch,
                    large,
                    post.map_or(signs::LINE, |post| signs::of_word(post.words[0])),
                    colour,
                );
            }
            Field::Post => signs::draw(sketch, small, signs::LINE, colour),
            Field::City => signs::draw(sketch, small, signs::HOUSE, colour),
            Field::Likes => signs::draw(sketch, small, signs::HEART, colour),
            Field::Word => signs::draw(sketch, large, signs::of_word(value.number), colour),
            Field::Text => signs::draw(sketch, large, signs::of_word(value.words()[0]), colour),
        }
        if state == State::Untouched {
            signs::veil(sketch, inner);
        }
    }
}
