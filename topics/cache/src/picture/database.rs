//! Draws the database as a cylinder. Inside, each key (a product) has a row with its value (a
//! price). If there are too many, only two rows that matter now are shown, with small symbols of
//! the other keys, the *stock*, between them. Rings at the bottom can show the operations in
//! progress.

use super::pieces::{self, GROUND, Plate};
use super::{Extra, Picture, key_of, road};
use crate::settings::Action;
use crate::subjects;
use crate::types::KeyId;
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track, tint};

const ROW_HEIGHT: Em = Em(2.5);
const LEAST_ROW_HEIGHT: Em = Em(1.6);
const LARGEST_PRODUCT: Em = Em(1.7);
const LEAST_STOCK_CELL: Em = Em(1.0);
/// The share of a row for the value, if the key is shown by its name, which gets the rest.
const VERSION_SHARE: f32 = 0.27;
/// An author's name may be this many times as wide as the database.
const NAME_REACH: f32 = 1.3;
const STOCK_ALPHA: u8 = 130;

/// Draws the database, and returns the row of `outdated`, a key that has another value in the
/// cache.
pub fn draw(sketch: &mut Sketch, picture: &Picture, outdated: Option<KeyId>) -> Area {
    let world = picture.world;
    let em = sketch.em;
    let inside = draw_drum(sketch, picture);
    if !world.db.up {
        sketch.cross(inside.middle(), inside.shorter_side() / 4.0);
        return inside;
    }

    let row = Track::fixed((ROW_HEIGHT * em).min(inside.h / 3.0));
    let has_slots = picture.has(Extra::Slots);
    let [stock, busy, slots] = inside
        .rows(0.0, [Track::rest(), sketch.lines(1).only_if(has_slots), row.only_if(has_slots)]);
    if has_slots {
        draw_slots(sketch, picture, busy, slots);
    }

    // The key that the database was last asked for, and the colour of that request.
    let asked =
        road::latest_to_database(picture).map(|message| (message.key, road::colour_of(message)));
    let asked_key = asked.map(|(key, _)| key);
    let highlight = |key| match world.entry(key) {
        Some(entry) if Some(key) == outdated => {
            Some(if world.stale_since(entry).is_some() { Token::Red } else { pieces::WRITE })
        }
        _ => asked.filter(|(asked_key, _)| *asked_key == key).map(|(_, colour)| colour),
    };

    let keys = world.setup.keys;
    if keys as f32 * (LEAST_ROW_HEIGHT * em) <= stock.h {
        let row_of =
            |key: KeyId| stock.row(key as usize, keys as usize).flattened_to(ROW_HEIGHT * em);
        (0..keys).for_each(|key| draw_row(sketch, picture, row_of(key), key, highlight(key)));
        return row_of(outdated.unwrap_or(0));
    }

    // Not every key can have a row, so choose two.
    let followed = picture.view.follow.and_then(|subject| key_of(world, subject));
    let users_request = if picture.hides_workload { picture.own.first() } else { None };
    let first = outdated.or(followed).or(users_request.map(|request| request.key)).unwrap_or(0);
    let any_other = if first == 0 { 1 } else { 0 };
    let second = asked_key.filter(|key| *key != first).unwrap_or(any_other);

    let is_bare = sketch.size == Size::Phone && !has_slots && !picture.has(Extra::Order);
    let others = Track::rest().at_least(em).optional().only_if(!is_bare);
    let row = if is_bare { Track::rest().at_most(ROW_HEIGHT * em) } else { row };
    let [upper, others, lower] =
        stock.rows(sketch.space.small, [row, others, row.only_if(!has_slots && keys > 1)]);
    if !others.is_empty() {
        draw_stock(sketch, picture, others);
    }
    draw_row(sketch, picture, upper, first, highlight(first));
    if !lower.is_empty() {
        draw_row(sketch, picture, lower, second, highlight(second));
    }
    upper
}

/// Draws the empty cylinder under its name and state, and returns the area inside it.
fn draw_drum(sketch: &mut Sketch, Picture { world, layout, .. }: &Picture) -> Area {
    let [name, drum] = layout.database.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    let slowdown = world.db.slowdown;
    let state = if !world.db.up {
        Text::soft("is down").ink(Token::Red)
    } else if slowdown == 1 {
        let keys = number(world.setup.keys);
        Text::soft(&format!("holds all {keys}")).or(&format!("holds {keys}"))
    } else {
        Text::soft(&format!("{slowdown}× as slow")).or("slow").ink(Token::Red)
    };

    sketch.hit_area(drum, subjects::DB, &world.naming.database());
    let custom_name = world.naming.custom_database.small_form(sketch, 0, NAME_REACH * name.w);
    match custom_name.map(|words| Text::name(&words).small()) {
        Some(long) if sketch.width_of(&long) > name.w => {
            sketch.label(long.on_patch(), Place::ending_at(name.right_middle()))
        }
        custom => {
            let title = custom.unwrap_or(Text::name("Database"));
            sketch.label(title.then(state.optional()), Place::inside(name));
        }
    }

    let lid = drum.top_part((drum.w / 5.0).min(drum.h / 9.0));
    let body =
        Path::default().arc(lid, -0.25, 0.25).arc(drum.bottom_part(lid.h), 0.25, 0.75).close();
    sketch.path(&body, Style::filled(GROUND).outlined(Token::Soft, MEDIUM));
    sketch.path(
        &Path::default().arc(lid, 0.0, 1.0),
        Style::filled(Token::Wash).outlined(Token::Soft, MEDIUM),
    );

    let (_, under_lid) = drum.split_top(lid.h);
    let (inside, _) = under_lid.split_bottom(lid.h / 3.0);
    inside.padded(sketch.space.medium, sketch.space.small)
}

fn draw_row(
    sketch: &mut Sketch,
    picture: &Picture,
    row: Area,
    key: KeyId,
    highlight: Option<Token>,
) {
    let world = picture.world;
    sketch.hit_area(row, subjects::key(key), &world.naming.key(key));
    if let Some(colour) = highlight {
        sketch.rect(
            row,
            CARD_CORNER * sketch.em,
            Style::filled(tint(colour)).outlined(colour, THIN),
        );
    }
    let inner = row.inset(sketch.space.tiny);
    let (shape, price) = if world.naming.is_plain {
        inner.split_right(VERSION_SHARE * row.w)
    } else {
        inner.split_left(0.4 * row.w)
    };
    let version = world.row(key).version;
    match Plate::fitting(sketch, world, key, shape.padded(sketch.space.tiny, 0.0)) {
        Some(plate) => plate.draw(sketch),
        None => pieces::product(sketch, world, key, shape.middle(), 0.85 * shape.shorter_side()),
    }
    let look = if highlight == Some(Token::Red) {
        Look::Solid(pieces::WRITE)
    } else {
        pieces::price_look(world, version)
    };
    pieces::tag(sketch, world, price, &pieces::price(world, key, version), look);

    // A click on the key reads it, and one on the value writes it.
    pieces::read_handle(sketch, picture, shape.fitted(1.0), key);
    if picture.offered.contains(&key) && !world.is_absent(key) {
        let act = Action::Write(world.clients.len().min(2) as u32, key + 1);
        sketch.action_button(
            price.scaled(0.6),
            if world.naming.is_plain { "Write this key" } else { "Raise this price" },
            &act,
        );
    }
}

/// Draws the symbols of as many keys as fit.
fn draw_stock(sketch: &mut Sketch, picture: &Picture, area: Area) {
    let step = LEAST_STOCK_CELL * sketch.em;
    let keys = picture.world.setup.keys.min((area.w / step) as u32 * (area.h / step) as u32);
    let grid = area.packed(keys as usize, 1.0, 0.0);
    let size = (0.8 * grid.cell(0).shorter_side()).min(LARGEST_PRODUCT * sketch.em);
    for (key, cell) in (0..keys).zip(grid.cells()) {
        sketch.hit_area(cell, subjects::key(key), &picture.world.naming.key(key));
        pieces::sign(
            sketch,
            picture.world,
            key,
            cell.middle(),
            size,
            Ink::with_alpha(picture.world.naming.colour(key), STOCK_ALPHA),
        );
        pieces::read_handle(sketch, picture, cell.scaled(0.5), key);
    }
}

/// A ring for each operation that the database can work on at once.
fn draw_slots(sketch: &mut Sketch, Picture { world, at, .. }: &Picture, caption: Area, area: Area) {
    let db = &world.db;
    let busy = format!("{} of {}", db.serving.len(), db.slots);
    let text = Text::soft(&format!("{busy} slots busy")).or(&format!("{busy} busy"));
    sketch.label(text.optional(), Place::inside(caption));
    let grid = area.packed(db.slots, 1.0, 1.0);
    if pieces::is_dot(grid.cell(0)) {
        return sketch.meter(
            area.scaled(0.8).row(1, 3),
            db.serving.len() as f32 / db.slots as f32,
            pieces::MISS,
        );
    }
    for (index, cell) in grid.cells().take(db.slots).enumerate() {
        let middle = cell.middle();
        let size = cell.shorter_side();
        let job = db.serving.get(index);
        let done = job.map_or(0.0, |job| between(*at, job.begun, job.ends));
        sketch.timer_ring(
            middle,
            size / 2.0,
            done,
            job.map_or(Token::Soft, |job| road::colour_of(&job.message)),
        );
        if let Some(job) = job {
            pieces::product(sketch, world, job.message.key, middle, size / 2.0);
        }
    }
}
