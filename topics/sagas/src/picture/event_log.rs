//! Draws event sourcing for a bank account.
//!
//! From top to bottom: cards for two concurrent servers, if there are any; a bar for the balance
//! after each event; the log as a row of cells, with the commands on its right; the projector, a
//! gear that moves along the log; and the read model, a database, with the query on its right.

use super::wire_style;
use crate::model::event_log::{Answer, Basis, EventLog, Progress, Query};
use crate::subjects::{LOG, PROJECTOR, READ_MODEL};
use crate::words::{change, dollars};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Entry, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

const FEWEST_CELLS: usize = 6;
const MIN_CELL_HEIGHT: Em = Em(2.8);
const MIN_PROJECTOR_HEIGHT: Em = Em(4.3);
const MIN_READ_MODEL_HEIGHT: Em = Em(3.8);
const MIN_SIDE_WIDTH: Em = Em(5.7);
const MAX_GEAR_SIZE: Em = Em(4.6);
const MAX_PERSON_SIZE: Em = Em(3.6);
/// A person's height, as a share of its row.
const PERSON_SHARE: f32 = 0.7;
/// The gear turns once while it applies this many events.
const EVENTS_FOR_A_TURN: f32 = 8.0;
/// The scale of the bars reaches at least this many dollars.
const LEAST_TOP_BALANCE: i32 = 100;

/// The row of the log's cells.
#[derive(Clone, Copy)]
struct Cells {
    row: Area,
    count: usize,
}

impl Cells {
    /// The x coordinate to the right of this many events.
    fn x_after(self, events: f32) -> f32 {
        self.row.x + self.row.w * events / self.count as f32
    }

    fn cell(self, sketch: &Sketch, index: usize) -> Area {
        self.row.column(index, self.count).inset(sketch.space.tiny)
    }
}

/// `position` places the projector, which glides from one event to the next.
pub fn draw(sketch: &mut Sketch, log: &EventLog, position: f32) {
    let [parts, band] =
        sketch.stage().rows(sketch.space.medium, [Track::rest(), sketch.note_row(1)]);
    let row = |weight: f32, least: Em| Track::share(weight).at_least(least * sketch.em);
    let [writers, head, bars, events, projector, bottom] = parts.rows(
        0.0,
        [
            sketch.lines(2).only_if(!log.writers.is_empty()),
            sketch.lines(1),
            Track::share(7.0),
            row(2.0, MIN_CELL_HEIGHT),
            row(4.0, MIN_PROJECTOR_HEIGHT),
            row(4.0, MIN_READ_MODEL_HEIGHT),
        ],
    );
    let [cells, commands] = events.columns(0.0, [Track::share(5.0), row(1.0, MIN_SIDE_WIDTH)]);
    let [name, model, query] =
        bottom.columns(0.0, [Track::share(3.0), row(2.0, MIN_SIDE_WIDTH), Track::share(4.0)]);
    let cells = Cells { row: cells, count: log.events.len().max(FEWEST_CELLS) };

    let remark = Text::soft("bars: the sum of the events so far").or("and its sum");
    sketch.label(Text::name("Event log").then(remark), Place::left_in(head));
    draw_writers(sketch, writers, log);
    draw_balances(sketch, bars, cells, log, position);
    draw_events(sketch, cells, log);
    draw_commands(sketch, commands, projector, log);
    draw_projector(sketch, projector, cells, model, log, position);
    draw_read_model(sketch, name, model, log);
    draw_query(sketch, query, log);
    if let Some(words) = note_words(log) {
        sketch.note(band, Text::note(&words), model.bottom_middle());
    }
}

/// What each of the concurrent servers has read, and what has become of its withdrawal.
fn draw_writers(sketch: &mut Sketch, row: Area, log: &EventLog) {
    for (index, (writer, name)) in log.writers.iter().zip(["A", "B"]).enumerate() {
        let (colour, outcome) = match writer.progress {
            Progress::Checked => (Token::Soft, "enough money".into()),
            Progress::Appended(event) => (Token::Pink, format!("appended event {event}")),
            Progress::Conflict => (Token::Orange, "refused: old version".into()),
            Progress::Rejected => (Token::Orange, "too little money".into()),
        };
        let card = row.column(index, log.writers.len()).padded(sketch.space.tiny, 0.0);
        let read = format!("{name} read {}", dollars(writer.balance));
        let in_full = format!("{read} at version {}", writer.version);
        sketch.rect(card, CELL_CORNER * sketch.em, Style::filled(tint(colour)));
        sketch.label(
            Text::new(&format!("Server {in_full}")).or(&in_full).or(&read).small(),
            Place::inside(card.row(0, 2)),
        );
        sketch.label(Text::name(&outcome).small(), Place::inside(card.row(1, 2)));
    }
}

fn draw_events(sketch: &mut Sketch, cells: Cells, log: &EventLog) {
    sketch.hit_area(cells.row, LOG, "The event log");
    for index in 0..cells.count {
        let cell = cells.cell(sketch, index);
        let Some(amount) = log.events.get(index).copied() else {
            sketch.log_cell(cell, None);
            continue;
        };

        // Events that the projector has applied are pale.
        let colour = if amount < 0 { Token::Pink } else { Token::Blue };
        let look =
            if index < log.position as usize { Look::Tinted(colour) } else { Look::Solid(colour) };
        sketch.log_cell(cell, Some(Entry { head: "", content: "", look }));

        let sign = if amount < 0 { "−" } else { "+" };
        let amount = change(amount);
        let amount =
            Text::name(&amount).or(&amount.replace('$', "")).or(sign).ink(look.text()).shrinking();
        let number = (index + 1).to_string();
        let number = Text::soft(&format!("event {number}")).or(&number).ink(look.text());
        let lines =
            cell.padded(sketch.space.small, 0.0).flattened_to(2.0 * (LINE_HEIGHT * sketch.em));
        sketch.label(amount.optional(), Place::inside(lines.row(0, 2)));
        sketch.label(number.optional(), Place::inside(lines.row(1, 2)));
    }
}

/// A bar for the balance after each event, and a line at the height of the read model's balance.
fn draw_balances(sketch: &mut Sketch, area: Area, cells: Cells, log: &EventLog, position: f32) {
    let balances: Vec<_> = (1..=log.version()).map(|version| log.balance_at(version)).collect();
    let highest = balances.iter().copied().fold(log.shown.max(LEAST_TOP_BALANCE), i32::max);
    let lowest = balances.iter().copied().fold(log.shown.min(0), i32::min);
    let [_, plot] = area.padded(0.0, sketch.space.tiny).rows(0.0, [sketch.lines(1), Track::rest()]);
    let y_of =
        |amount: i32| plot.y + plot.h * (highest - amount) as f32 / (highest - lowest) as f32;
    let level = y_of(log.shown);
    let line_height = LINE_HEIGHT * sketch.em;
    for (index, balance) in balances.iter().copied().enumerate() {
        let cell = cells.cell(sketch, index);
        let end = Area { y: y_of(balance), h: 0.0, ..cell };
        let bar = end.union(Area { y: y_of(0), ..end });
        let (ground, ink) =
            if balance < 0 { (Token::Red, Token::Red) } else { (Token::Soft, Token::Ink) };
        sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(tint(ground)));
        sketch.line(end.top_left(), end.top_right(), Style::line(ink, MEDIUM));

        let words = dollars(balance);
        let is_last = index + 1 == balances.len();
        let text = if is_last {
            Text::name(&words).ink(ink).shrinking()
        } else {
            Text::soft(&words).optional()
        };
        // The label moves above the read model's line if the line would cross it.
        let is_crossed =
            index >= log.position as usize && (bar.y - line_height..bar.y).contains(&level);
        let anchor = if is_crossed { Area { y: level, ..end } } else { bar };
        sketch.label(text, Place::above(anchor));
    }

    // The read model's balance is a dashed line from the projector's position to the right edge.
    if log.position > 0 {
        let colour = read_model_colour(log);
        let start = Point::new(cells.x_after(position), level);
        let end = Point::new(plot.right(), level);
        sketch.line(start, end, Style::line(colour, THICK).dashed());
        sketch.circle(start, DOT_RADIUS * sketch.em, Style::filled(colour));
        let name = Text::name(&format!("read model: {}", dollars(log.shown)))
            .or("read model")
            .small()
            .ink(colour);
        let above = Place::ending_at(end.up(line_height / 2.0));
        let below = Place::ending_at(end.down(line_height / 2.0));
        let free_width = end.x - cells.x_after(balances.len() as f32) + sketch.space.medium;
        sketch.label(name, above.or(below).within(free_width));
    }
}

/// The gear under its position in the log, the events that it has yet to apply, and its wire to the
/// read model.
fn draw_projector(
    sketch: &mut Sketch,
    area: Area,
    cells: Cells,
    model: Area,
    log: &EventLog,
    position: f32,
) {
    let gear = Track::share(3.0).at_most(MAX_GEAR_SIZE * sketch.em);
    let [lag, gear, _] = area.rows(0.0, [sketch.lines(1), gear, Track::rest()]);
    let read_head = Point::new(cells.x_after(position), gear.middle().y);
    let gear = Area::around(read_head, gear.h, gear.h).moved_into(area);
    let feed = Path::at(gear.bottom_middle()).sweep_upright_to(model.top_middle());
    sketch.path(&feed, Style::line(Token::Green, THICK));
    sketch.line(Point { y: cells.row.y, ..read_head }, read_head, Style::line(Token::Ink, THICK));

    let look = if log.downtime.is_down() {
        Look::Down
    } else if log.has_bug {
        Look::Tinted(Token::Red)
    } else {
        Look::Plain
    };
    sketch.hit_area(gear, PROJECTOR, "The projector");
    sketch.circle(gear.middle(), gear.w / 2.0, Style::filled(Token::Card));
    sketch.gear(gear.middle(), gear.w / 2.0, position / EVENTS_FOR_A_TURN, look);
    let name = Text::name(if log.has_bug { "Projector with a bug" } else { "Projector" });
    let fits_right = Place::right_of(gear).within(cells.row.right() - gear.right());
    sketch.label(name, fits_right.or(Place::left_of(gear).within(gear.x)));

    if log.lag() > 0 {
        let lag =
            Area { x: read_head.x, w: cells.x_after(log.version() as f32) - read_head.x, ..lag };
        let words = Text::new(&format!("lag: {}", count(log.lag(), "event")))
            .or(&format!("lag: {}", log.lag()));
        // While the projector glides back for a rebuild, the bar is shorter than the lag.
        let words = words.or("lag").optional_if(position > log.position as f32);
        sketch.labelled_bar(
            lag.padded(sketch.space.small, 0.0),
            Look::Tinted(Token::Orange),
            words,
        );
    }
}

/// Green if the read model equals the sum of the events that it has applied, and red if not.
fn read_model_colour(log: &EventLog) -> Token {
    if log.shown == log.balance_at(log.position) { Token::Green } else { Token::Red }
}

/// Draws a person at the right end of a row, with its name at a place beside it. Returns the
/// person.
fn draw_person(sketch: &mut Sketch, row: Area, name: Text, place: fn(Area) -> Place) -> Area {
    let size = (PERSON_SHARE * row.h).min(MAX_PERSON_SIZE * sketch.em);
    let column = row.right_part(sketch.width_of(&name).max(size));
    let person = Area::around(column.middle(), size, size);
    sketch.person(person.middle(), size, Token::Soft);
    sketch.label(name, place(person));
    person
}

/// The person who sends commands to the log. Remarks about the commands go in the row `below`.
fn draw_commands(sketch: &mut Sketch, area: Area, below: Area, log: &EventLog) {
    let person = draw_person(sketch, area, Text::name("Commands").small(), Place::below);
    sketch.arrow(person.left_middle(), area.left_middle(), wire_style());
    let [_, rejected, basis] = area
        .in_row(below)
        .rows(0.0, [sketch.lines(1), sketch.lines(1).only_if(log.rejected > 0), Track::rest()]);

    // The card of a concurrent server already shows its own rejection.
    let on_cards = log
        .writers
        .iter()
        .filter(|writer| matches!(writer.progress, Progress::Conflict | Progress::Rejected));
    if log.rejected as usize > on_cards.count() {
        sketch.label(
            Text::name(&format!("{} rejected", log.rejected)).small().ink(Token::Red),
            Place::right_in(rejected),
        );
    }

    if log.rules.basis == Basis::ReadModel {
        let remark = Text::soft("checked against the read model").wrapping().optional();
        sketch.label(remark, Place::aligned_in(basis, 1.0, 0.0));
    }
}

fn draw_read_model(sketch: &mut Sketch, name: Area, model: Area, log: &EventLog) {
    /// The side of the cylinder under its lid, as a share of its height.
    const FACE: f32 = 0.6;
    const MAX_BALANCE_SCALE: f32 = 2.2;
    sketch.hit_area(model, READ_MODEL, "The read model");
    sketch.database(model, Look::Tinted(read_model_colour(log)), "");
    let face = model.bottom_part(FACE * model.h);
    let balance =
        Text::name(&dollars(log.shown)).scaled((face.h / 2.0 / sketch.em).min(MAX_BALANCE_SCALE));
    sketch.label(balance, Place::inside(face));
    let reach =
        if log.position == 0 { "empty".into() } else { format!("up to event {}", log.position) };
    let name = name.padded(sketch.space.medium, 0.0);
    sketch.label(Text::name("Read model").over(Text::soft(&reach)), Place::right_in(name));
}

fn draw_query(sketch: &mut Sketch, area: Area, log: &EventLog) {
    let Some(Query { version, answer }) = log.query else { return };
    let person = draw_person(sketch, area, Text::name("Query").small(), Place::above);
    let arrow_area = area.left_part(person.x - area.x);
    let tag = match answer {
        Some(Answer { balance, position }) if position < version => {
            Text::tag(&format!("{}, stale", dollars(balance)), Look::Solid(Token::Red))
        }
        Some(Answer { balance, .. }) => Text::tag(&dollars(balance), Look::Solid(Token::Green)),
        None => Text::tag(&format!("waits for {version}"), Look::Ghost(Token::Soft)),
    };
    sketch.arrow(arrow_area.left_middle(), arrow_area.right_middle(), wire_style());
    sketch.label(tag, Place::at(arrow_area.middle().left(sketch.space.small)));
    if log.rules.queries_wait && answer.is_some() {
        let waited =
            Text::soft(&format!("waited for event {version}")).or(&format!("waited for {version}"));
        sketch.label(
            waited,
            Place::below(arrow_area.flattened_to(PILL_HEIGHT * sketch.em)).within(arrow_area.w),
        );
    }
}

/// The sentence under the picture, which compares the read model with the log.
fn note_words(log: &EventLog) -> Option<String> {
    if log.events.is_empty() {
        return None;
    }
    let applied = log.balance_at(log.position);
    Some(if log.balance() < 0 && log.shown >= 0 {
        "The read model does not know of the overdraft.".into()
    } else if log.shown != applied {
        format!("The same events add up to {} in the log.", dollars(applied))
    } else if log.lag() == 0 {
        "The read model has caught up with the log.".into()
    } else {
        format!("The read model has {} of {} events.", log.position, log.version())
    })
}
