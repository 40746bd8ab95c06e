//! The middle of the picture, between the replicas' phones above and the slips of paper with the
//! merged results below: messages in flight, and arrows that show where each merged entry is from.

use super::colour;
use super::entries::{Entry, Status, entries};
use super::tiles::{Surface, TileGroup};
use crate::model::Author;
use crate::model::counter::CounterRule;
use crate::model::sequence::Item;
use crate::network::{self, Content};
use crate::replica::Replica;
use crate::words::{self, clip_text, glyphs};
use crate::world::World;
use draw::motion::{between, lerp};
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, WIRE};
use std::rc::Rc;

/// More messages than this cannot be told apart.
const MOST_MESSAGES: usize = 24;
// Where a message is, as shares of its wire.
const DEPARTURE: f32 = 0.14;
const ARRIVAL: f32 = 0.86;
const HELD: f32 = 0.28;
/// Where two messages meet, one gives way along its wire by one of these shares.
const SHIFTS: [f32; 6] = [-0.06, 0.06, -0.12, 0.12, -0.18, 0.18];
const MAX_MESSAGE_WIDTH: Em = Em(9.0);

/// Whether a message to this site has yet to arrive.
pub fn has_incoming(world: &World, site: Author) -> bool {
    world.network.travelling.iter().chain(&world.network.held).any(|message| message.to == site)
}

/// A downward curve. It ends with a straight piece, so that an arrow's head points down.
fn wire(from: Point, to: Point) -> Path {
    Path::at(from).sweep_upright_to(to.up((to.y - from.y) / 4.0)).line_to(to.up(THIN))
}

/// Draws an arrow to each entry of `slip` from the phone that contributed it. A phone without such
/// an arrow gets a plain one to its slip.
pub fn draw_flows(sketch: &mut Sketch, world: &World, phones: &[TileGroup], slip: &TileGroup) {
    let changed_last =
        world.note.as_ref().is_some_and(|(site, _)| slip.surface == Surface::Slip(*site));
    let is_final =
        slip.surface == Surface::SharedSlip || (changed_last && world.network.is_quiet());
    let are_single_rows = slip.is_one_row() && phones.iter().all(TileGroup::is_one_row);
    let traced_tiles = if is_final && are_single_rows { &slip.tiles[..] } else { &[] };

    for phone in phones {
        let Surface::Phone(site) = phone.surface else { continue };
        let mut needs_arrow = [Surface::Slip(site), Surface::SharedSlip].contains(&slip.surface);
        for (entry, tile) in traced_tiles {
            let Some(source) = source(world, phones, phone, entry) else { continue };
            let hue = if entry.status == Status::Tombstone { Token::Red } else { colour(site) };
            let from = source.in_row(phone.frame).bottom_middle();
            let goal = tile.in_row(slip.frame);
            let to = goal.point(if from.x < goal.x { 0.35 } else { 0.5 }, 0.0);
            sketch.arrow_along(&wire(from, to), Style::line(hue, THICK));
            sketch.circle(from, DOT_RADIUS * sketch.em, Style::filled(hue));
            needs_arrow = false;
        }

        if needs_arrow && !phone.tiles.is_empty() {
            let from = phone.frame.bottom_middle();
            let to = Point::new(
                from.x.max(slip.frame.x + sketch.em).min(slip.frame.right() - sketch.em),
                slip.frame.y,
            );
            sketch.arrow_along(&wire(from, to), Style::line(WIRE, THIN));
        }
    }
}

/// The tile on a phone from which a merged entry comes, unless all had it already.
fn source(world: &World, phones: &[TileGroup], phone: &TileGroup, entry: &Entry) -> Option<Area> {
    let has_ids = !matches!(world.replica(Author::A), Replica::Positions(_));
    let is_same = |own: &Entry| {
        if has_ids { own == entry } else { own.body == entry.body && own.author == entry.author }
    };
    let find =
        |phone: &TileGroup| phone.tiles.iter().find(|(own, _)| is_same(own)).map(|(_, tile)| *tile);

    // Adding the totals takes something from every phone.
    if world.settings.counter == CounterRule::Sum && entry.amount.is_some() {
        return Some(phone.frame);
    }

    let holders = phones.iter().filter_map(find).count();
    let is_author = entry.author.map(Surface::Phone) == Some(phone.surface);
    if holders == 1 || (holders < phones.len() && is_author) { find(phone) } else { None }
}

/// The label of a message with a counter or a set: its entries, or a summary if they do not fit.
fn state_tag(world: &World, state: &Replica, look: Look) -> Text {
    let entries = entries(world, state);
    let word = |entry: &Entry| {
        let sign = if entry.status == Status::Tombstone { "−" } else { "" };
        format!("{sign}{}", entry.body)
    };
    let words: Vec<_> = entries.iter().map(word).collect();
    let summary = if matches!(state, Replica::Counter(_)) {
        format!("sum {}", clip_text(&state.value(), 6))
    } else if words.is_empty() {
        return Text::tag("empty", look);
    } else {
        explainer::words::entries(words.len() as u64)
    };
    Text::tag(&words.join(" | "), look).or(&words.join("|")).or(&summary)
}

/// What a message carries, in a few characters.
fn tag(world: &World, message: &network::Message, look: Look) -> Text {
    let characters = |sign: &str, items: &[Item]| {
        let text: String = items.iter().take(6).map(|item| item.character).collect();
        format!("{sign}{}", glyphs(&text))
    };
    let contents: Vec<&Content> = message.cargo.contents.iter().map(Rc::as_ref).collect();
    let words = match contents[..] {
        [Content::Edit(edit)] => words::operation(&edit.operation),
        [Content::Update(update)] if update.inserted.is_empty() => characters("−", &update.deleted),
        [Content::Update(update)] => characters("+", &update.inserted),
        [Content::State { state: Replica::Register(register), .. }] => {
            clip_text(&register.values().join(" "), 7)
        }
        [Content::State { state: Replica::Counter(counter), .. }]
            if matches!(counter.rule, CounterRule::Max | CounterRule::Sum) =>
        {
            clip_text(&counter.value().to_string(), 7)
        }
        [Content::State { state, .. }] => return state_tag(world, state, look),
        ref edits => format!("{} edits", edits.len()),
    };
    Text::tag(&words, look)
}

/// The wire from the sender's phone to the receiver's slip.
pub fn to_slip(
    phones: &[TileGroup],
    slips: Area,
    sender: Author,
    receiver: Author,
) -> Option<Path> {
    let frame = |site| {
        phones.iter().find(|phone| phone.surface == Surface::Phone(site)).map(|phone| phone.frame)
    };
    Some(wire(frame(sender)?.bottom_middle(), frame(receiver)?.in_row(slips).top_middle()))
}

/// `route` gives the wire from a sender to a receiver.
pub fn draw_messages(
    sketch: &mut Sketch,
    world: &World,
    at: Micros,
    route: &dyn Fn(Author, Author) -> Option<Path>,
) {
    let room = MAX_MESSAGE_WIDTH * sketch.em;
    let travelling = world.network.travelling.iter().take(MOST_MESSAGES).map(|message| {
        let share = lerp(DEPARTURE, ARRIVAL, between(at, message.left, message.arrives));
        (message, share, Look::Solid(colour(author(message))))
    });

    // Sets show what they will merge into instead.
    let shows_held = !matches!(world.replica(Author::A), Replica::Set(_));
    let held = if shows_held { &world.network.held[..] } else { &[] };
    let held = held.iter().map(|message| (message, HELD, Look::Ghost(colour(author(message)))));

    for (message, share, look) in travelling.chain(held) {
        let Some(path) = route(message.from, message.to) else { continue };
        sketch.path(&path, Style::line(WIRE, THIN).dashed());
        let at = path.point_at(share);
        let place = SHIFTS
            .iter()
            .fold(Place::at(at), |place, shift| place.or(Place::at(path.point_at(share + shift))));
        sketch.label_then(
            tag(world, message, look).optional(),
            place.within(room),
            move |sketch, pill| {
                // Without room for its words, a message is a dot.
                if pill.is_none() {
                    sketch.message(at, "", look);
                }
            },
        );
    }
}

/// A message has the colour of the edit's author, also when the server passes it on.
fn author(message: &network::Message) -> Author {
    match message.cargo.representative() {
        Some(Content::Edit(edit)) => edit.id.author,
        _ => message.from,
    }
}
