//! Draws *tiles*. A tile holds the cells of one user, one post or one entry of an index, in the
//! colour of the user whose data it is.
//!
//! Each cell shows its value as text or as a small picture (a *sign*). Its background says what the
//! running operation has done with it: tinted if read, solid if written, grey if read in vain, and
//! red if it is a stale copy. A *mix* is a whole workload, as opposed to a single operation.

use super::direction::Direction;
use super::{meaning, signs};
use crate::model::{Collection, Field, Layout, Operation, Place, Store, Touch, Value};
use crate::stores::{Activity, Stores, Usage};
use crate::subjects;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Sketch, Style, Text, faded, hue, tint};

/// How far the highlight around a followed object reaches beyond it, in pixels.
pub const GLOW: f32 = 5.0;
const MIN_SIGN_SIZE: Em = Em(0.4);
const MIN_CELL_HEIGHT: Em = Em(0.9);
const MIN_HEIGHT_WITH_NAME: Em = Em(2.1);
const MAX_DETAIL_HEIGHT: Em = Em(2.0);
/// The share of its cell that a sign fills.
const SIGN_SHARE: f32 = 0.84;

/// A value, and where it is stored.
pub type Cell = (Place, Value);

#[derive(Clone, Copy, PartialEq)]
pub enum State {
    Untouched,
    InVain,
    Read,
    Written,
    Stale,
}

/// The colour of a collection during a mix, when it matters where the work is, and not whose data.
pub fn collection_colour(collection: Collection) -> Token {
    match collection {
        Collection::Users => Token::Soft,
        index if meaning::is_index(index) => Token::Green,
        _ => Token::Blue,
    }
}

/// What is needed to draw one store at this moment.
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
    /// Every cell that the single running operation touches, from its start to its end.
    pub fn touches(&self) -> &[Touch] {
        let Activity::One { traces, .. } = &self.stores.activity else { return &[] };
        traces.get(self.store.layout as usize).map_or(&[], |trace| &trace.touches)
    }

    pub fn cells(&self, collection: Collection, record: u32) -> Vec<Cell> {
        let values = self.store.records(collection).get(record as usize).into_iter().flatten();
        (0..)
            .zip(values)
            .map(|(cell, value)| (Place { collection, record, cell }, *value))
            .collect()
    }

    /// Whether a single operation has a use for the cell, now or later.
    pub fn needs(&self, place: Place) -> bool {
        let is_useful =
            |operation| !meaning::is_in_vain(&self.stores.site, self.store, operation, place);
        match self.stores.activity {
            Activity::One { operation, .. } => {
                self.touches().iter().any(|touch| touch.place == place) && is_useful(operation)
            }
            _ => !meaning::is_index(place.collection) && self.sample.is_some_and(is_useful),
        }
    }

    /// How many cells of a collection were read or written.
    pub fn work_on(&self, collection: Collection) -> u32 {
        self.usage
            .cells
            .iter()
            .filter(|(place, _)| place.collection == collection)
            .map(|(_, usage)| usage.times)
            .sum()
    }

    pub fn state(&self, (place, value): Cell) -> State {
        if self.stores.is_done && self.stores.is_stale(place, value) {
            return State::Stale;
        }
        match self.usage.cells.get(&place) {
            // A mix has no single operation, and shows all that it has used as read.
            Some(_) if self.touches().is_empty() => State::Read,
            Some(usage) if usage.is_written => State::Written,
            Some(_) if self.needs(place) => State::Read,
            Some(_) => State::InVain,
            None if self.sample.is_some() && self.needs(place) => State::Read,
            None => State::Untouched,
        }
    }

    pub fn colour(&self, (place, value): Cell) -> Token {
        if matches!(self.stores.activity, Activity::Mix { .. }) {
            return collection_colour(place.collection);
        }
        let post = meaning::post_of(self.store, place)
            .and_then(|id| self.stores.site.posts.get(id as usize));
        match value.field {
            Field::Word => Token::Soft,
            Field::User | Field::Followed => hue(value.number as usize),
            _ => hue(post.map_or(place.record, |post| post.author) as usize),
        }
    }

    pub fn tile(&self, sketch: &mut Sketch, area: Area, cells: &[Cell]) {
        let Some(&first) = cells.first() else { return };
        let (first_place, first_value) = first;
        if let Some(subject) = subjects::named_by(first_value) {
            sketch.hit_area(area, subject, &first_value.label());
        }

        // A sliver is only a tint, because the outlines of many slivers would flicker.
        let is_sliver = area.shorter_side() < MIN_SIGN_SIZE * sketch.em;
        if is_sliver && cells.iter().all(|cell| self.state(*cell) == State::Untouched) {
            return sketch.rect(area, 0.0, Style::filled(tint(self.colour(first))));
        }
        let corner = (CELL_CORNER * sketch.em).min(area.shorter_side() / 4.0);
        sketch.rect(area, corner, Style::filled(Token::Card));

        // The cells share the tile by their weights.
        let is_index = meaning::is_index(first_place.collection);
        let cells = self.representative(sketch, area, cells).map_or(cells, std::slice::from_ref);
        let weight = |cell: &Cell| if is_index { 1.0 } else { self.weight(*cell) };
        let total: f32 = cells.iter().map(weight).sum();
        let mut rest = area;
        for cell in cells {
            let share = weight(cell) / total;
            let (own, others) = match self.direction {
                Direction::Across => rest.split_top(share * area.h),
                Direction::Down => rest.split_left(share * area.w),
            };
            self.draw_cell(sketch, own, *cell);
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

    /// A cell's size within its tile, relative to the others.
    fn weight(&self, (place, value): Cell) -> f32 {
        let is_key = place.cell == 0;
        match (value.field, self.direction) {
            (Field::Post | Field::City, Direction::Down) => 2.6,
            (Field::Post | Field::City, Direction::Across) => 1.3,
            (Field::User, Direction::Down) if is_key => 1.8,
            (Field::User, Direction::Across) if is_key => 3.0,
            (Field::Text, _) => 2.0,
            _ => 1.0,
        }
    }

    /// The one cell that is drawn in place of all: in a mix, or if the tile is untouched or too low
    /// and its cells are in the same state.
    fn representative<'a>(
        &self,
        sketch: &Sketch,
        area: Area,
        cells: &'a [Cell],
    ) -> Option<&'a Cell> {
        let main = cells.iter().find(|(_, value)| value.field == Field::Text).or(cells.first())?;
        if matches!(self.stores.activity, Activity::Mix { .. }) {
            return Some(main);
        }

        let state = self.state(*main);
        let is_low = self.direction.area(area).h < MIN_CELL_HEIGHT * sketch.em * cells.len() as f32;
        let is_idle = state == State::Untouched && !self.has_all_values;
        let is_alike = |&(place, value): &Cell| {
            (value.field == Field::Followed && is_low) || self.state((place, value)) == state
        };
        let can_merge = (is_low || is_idle) && cells.iter().all(is_alike);
        can_merge.then_some(main)
    }

    /// Whether a cell should show its value as text, if the text fits.
    fn wants_text(&self, place: Place, value: Value, state: State) -> bool {
        let is_key_of_touched_record =
            || self.touches().iter().any(|touch| Place { cell: 0, ..touch.place } == place);
        let is_name = match value.field {
            Field::Word => is_key_of_touched_record(),
            Field::User => self.store.layout == Layout::Graph,
            _ => false,
        };
        is_name
            || self.has_all_values
            || state == State::Stale
            || (state != State::Untouched && self.needs(place))
    }

    fn draw_cell(&self, sketch: &mut Sketch, area: Area, cell: Cell) {
        let (place, _) = cell;
        let state = self.state(cell);
        let own = self.colour(cell);
        let store = if state == State::Untouched { self.before } else { self.store };
        let Some(value) = store.value(place) else { return };
        let (ground, colour) = match state {
            State::Untouched => (Token::Card.into(), own),
            State::InVain => (Token::Line.into(), Token::Soft),
            State::Read => (tint(own), own),
            State::Written => (own.into(), own.text_on()),
            State::Stale => (Token::Red.into(), Token::Card),
        };
        let inner = area.inset((area.shorter_side() / 4.0).min(HAIRLINE / 2.0));
        sketch.rect(inner, THIN, Style::filled(ground));
        if area.shorter_side() < MIN_SIGN_SIZE * sketch.em {
            return;
        }

        let text = Text::name(&value.label()).small().ink(colour).optional();
        let has_text = self.wants_text(place, value, state)
            && area.h >= sketch.em
            && sketch.width_of(&text) + 2.0 * MEDIUM <= area.w;
        if has_text && matches!(value.field, Field::Post | Field::City | Field::Word) {
            return sketch.label(text, sketch::Place::inside(area));
        }

        // A user's own record has a figure with the name, if there is room for both.
        let large = area.scaled(SIGN_SHARE);
        let is_users_record =
            value.field == Field::User && place.cell == 0 && !meaning::is_stacked(place.collection);
        let has_room = self.direction.area(large).h >= MIN_HEIGHT_WITH_NAME * sketch.em;
        if has_text && is_users_record && has_room {
            let (face, name) = match self.direction {
                Direction::Across => {
                    large.flattened_to(large.w + sketch.em).split_bottom(sketch.em)
                }
                Direction::Down => large.narrowed_to(large.h + sketch.em).split_right(sketch.em),
            };
            sketch.person(face.middle(), SIGN_SHARE * face.shorter_side(), colour);
            return sketch.label(text, sketch::Place::at(name.middle()));
        }

        self.draw_sign(sketch, area, (place, value), colour);
        if state == State::Untouched {
            signs::veil(sketch, inner);
        }
    }

    /// Draws a value as a small picture. A post is shown by its first word.
    fn draw_sign(&self, sketch: &mut Sketch, area: Area, (place, value): Cell, colour: Token) {
        let large = area.scaled(SIGN_SHARE);
        let small = large.flattened_to(MAX_DETAIL_HEIGHT * sketch.em);
        match value.field {
            Field::User if place.cell == 0 => {
                sketch.person(area.middle(), large.shorter_side(), colour)
            }
            Field::User | Field::Followed => {
                sketch.person(area.middle(), small.shorter_side(), colour)
            }
            Field::Post if meaning::is_index(place.collection) => {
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
    }
}
