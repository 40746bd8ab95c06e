//! Draws a channel with many readers.
//!
//! At the top, the authors post into the store. Under it is a row of servers, and under each server
//! a crowd of dots: its readers, coloured by the latest comment that they have received. On wide
//! screens, the phone of the reader who is served last is on the right. Comments count from 1.

use super::{draw_store_frame, phone};
use crate::model::Fanout;
use crate::world::channel::{Channel, SERVERS, Server};
use crate::world::{INNER_DELAY, server_name, server_subject};
use draw::motion::{between, lerp};
use draw::pen::fade;
use draw::scene::{Ink, Token};
use explainer::words::{count, number, seconds};
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, ICON, LINE_HEIGHT, PILL_HEIGHT, THIN};
use sketch::{
    Area, Em, Entry, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, hue,
};

/// The most dots that represent all readers together.
const MOST_DOTS: u32 = 1_000;
/// The width of the system, as a multiple of the last reader's phone.
const SYSTEM_WEIGHT: f32 = 3.9;
const MAX_PHONE_WIDTH: Em = Em(12.0);
/// The least width of the phone, as a share of its height.
const PHONE_ASPECT: f32 = 0.3;
// The heights of the rows, as multiples of the store's.
const SERVERS_WEIGHT: f32 = 1.6;
const CROWDS_WEIGHT: f32 = 2.6;
const MIN_STORE_HEIGHT: Em = Em(3.2);
const MIN_SERVERS_HEIGHT: Em = Em(4.8);
/// The store's width, as a multiple of the room for the authors.
const STORE_WEIGHT: f32 = 4.0;
const MIN_AUTHORS_WIDTH: Em = Em(6.0);
const MAX_AUTHOR_SIZE: Em = Em(2.6);
/// The greatest width of a rack, as a share of its column's.
const RACK_SHARE: f32 = 0.36;
const RACK_ASPECT: f32 = 1.25;
const COMMENT_WIDTH: Em = Em(3.2);
const COMMENT_PITCH: Em = Em(2.1);

/// The colour of a comment. The number 0 means that no comment has arrived yet, and is grey.
fn colour(comment: u32) -> Ink {
    match comment.checked_sub(1) {
        Some(index) => hue(index as usize).into(),
        None => Ink::with_alpha(Token::Soft, 90),
    }
}

fn comment_look(comment: u32) -> Look {
    Look::Solid(hue(comment.saturating_sub(1) as usize))
}

/// Draws the channel in `stage`, and a sentence about it in `note`.
pub fn draw(sketch: &mut Sketch, channel: &Channel, at: Micros, note: Area, stage: Area) {
    let em = sketch.em;
    let space = sketch.space;
    let phone = Track::rest().at_most(MAX_PHONE_WIDTH * em).only_if(sketch.size != Size::Phone);
    let [system, phone] = stage.columns(space.large, [Track::share(SYSTEM_WEIGHT), phone]);
    let [top, servers, crowds, legend] = system.rows(
        0.0,
        [
            Track::rest().at_least(MIN_STORE_HEIGHT * em),
            Track::share(SERVERS_WEIGHT).at_least(MIN_SERVERS_HEIGHT * em),
            Track::share(CROWDS_WEIGHT),
            sketch.lines(1),
        ],
    );
    let [authors, store] = top
        .columns(0.0, [Track::rest().at_least(MIN_AUTHORS_WIDTH * em), Track::share(STORE_WEIGHT)]);
    let per_dot = channel.settings.readers.div_ceil(MOST_DOTS);

    let inlet = draw_authors(sketch, channel, authors);
    draw_store(sketch, channel, at, store);

    let mut wires = Vec::new();
    for index in 0..channel.servers.len() {
        let column = system.grid(SERVERS, 1, space.medium).cell(index);
        let (crowd, caption) = column.in_row(crowds).split_bottom(LINE_HEIGHT * em);
        let rack = draw_server(sketch, channel, index, column.in_row(servers), crowd);
        let wire = Path::at(store.column(index, SERVERS).bottom_middle())
            .sweep_upright_to(rack.top_middle());
        sketch.wire(&wire);
        wires.push(wire);
        draw_crowd(sketch, channel, &channel.servers[index], at, crowd, per_dot);
        let readers = channel.servers[index].readers as usize;
        sketch.label(
            Text::soft(&count(readers, "reader")).or(&number(readers)),
            Place::inside(caption),
        );
    }

    draw_new_comments(sketch, channel, at, &inlet, &wires);
    draw_legend(sketch, legend, per_dot);

    let words = Text::note(&remark(channel, at));
    if phone.is_empty() {
        sketch.label(words, Place::aligned_in(note, 0.0, 0.0));
    } else {
        draw_last_reader(sketch, channel, phone.top_part(phone.w / PHONE_ASPECT));
        sketch.note(note, words, phone.top_middle());
    }
}

/// Says what a dot means, in the longest wording that fits.
fn draw_legend(sketch: &mut Sketch, area: Area, per_dot: u32) {
    let dot = format!("A dot is {}", count(per_dot as usize, "reader"));
    let text = Text::soft(&format!("{dot}, in the colour of the latest comment received."))
        .or(&format!("{dot}. Colour: latest comment."))
        .or(&format!("{dot}."));
    sketch.label(text, Place::left_in(area));
}

/// The sentence above the picture, which says how long readers wait.
fn remark(channel: &Channel, at: Micros) -> String {
    match (channel.lag(at), channel.longest) {
        (Some(lag), Some(longest)) => {
            format!("The longest wait so far is {}.", seconds(longest.max(lag)))
        }
        (Some(lag), None) => {
            format!("The last reader has waited {} for #{}.", seconds(lag), channel.delivered + 1)
        }
        (None, Some(longest)) => format!("No reader has waited longer than {}.", seconds(longest)),
        (None, None) => "The readers wait for the first comment.".into(),
    }
}

/// The label for a number of queued comments, with shorter forms for narrow places.
fn waiting_words(waiting: u32) -> Text {
    let bare = waiting.to_string();
    let verb = if waiting == 1 { "waits" } else { "wait" };
    Text::name(&format!("{bare} waiting")).or(&format!("{bare} {verb}")).or(&bare).small()
}

/// Draws the authors, and returns the path from them to the store.
fn draw_authors(sketch: &mut Sketch, channel: &Channel, area: Area) -> Path {
    let size = (area.h / 2.0).min(MAX_AUTHOR_SIZE * sketch.em);
    let person = area.left_part(size + sketch.space.small).flattened_to(size);
    sketch.person(person.middle(), size, Token::Ink);
    sketch.label(
        Text::soft(if channel.settings.rate > 0 { "authors" } else { "A" }),
        Place::below(person),
    );
    sketch.arrow(person.right_middle(), area.right_middle(), Style::line(WIRE, THIN));

    // With inboxes, the store is the bottleneck, so the comments queue in front of it.
    let waiting = channel.servers.first().map_or(0, |server| server.backlog.waiting());
    if channel.settings.fanout == Fanout::Inbox && waiting > 0 {
        sketch
            .label(waiting_words(waiting), Place::starting_at(area.bottom_left().down(sketch.em)));
    }
    Path::at(person.right_middle()).line_to(area.right_middle())
}

/// The latest comments on their way to the store, and from there to the servers.
fn draw_new_comments(
    sketch: &mut Sketch,
    channel: &Channel,
    at: Micros,
    inlet: &Path,
    wires: &[Path],
) {
    const MOST_SHOWN: usize = 4;
    /// The share of a path at each end that a comment stays clear of.
    const MARGIN: f32 = 0.3;

    for (index, &posted) in channel.posted.iter().enumerate().rev().take(MOST_SHOWN) {
        let reaches_servers = posted + 2 * INNER_DELAY;
        if at >= reaches_servers {
            break;
        }

        // The first leg leads to the store, and the second to the servers.
        let legs_done = 2.0 * between(at, posted, reaches_servers);
        let paths: &[Path] = if legs_done < 1.0 {
            std::slice::from_ref(inlet)
        } else if channel.settings.fanout == Fanout::Inbox {
            &[]
        } else {
            wires
        };
        let comment = index as u32 + 1;
        for path in paths {
            let point = path.point_at(lerp(MARGIN, 1.0 - MARGIN, legs_done.fract()));
            sketch.message(point, &comment_name(comment), comment_look(comment));
        }
    }
}

fn comment_name(comment: u32) -> String {
    format!("#{comment}")
}

/// The log of the channel, or the inboxes of its readers.
fn draw_store(sketch: &mut Sketch, channel: &Channel, at: Micros, area: Area) {
    draw_store_frame(sketch, area);
    let [title, body] = area.inset(sketch.space.small).rows(0.0, [sketch.lines(1), Track::rest()]);
    let title = title.padded(sketch.space.tiny, 0.0);
    let name = match channel.settings.fanout {
        Fanout::Inbox => Text::name(&(number(channel.settings.readers as usize) + " inboxes")),
        Fanout::Log | Fanout::Batch => Text::name("Log of the channel").or("Log"),
    };
    sketch.label(
        name.small().then(Text::soft(&count(channel.writes(at) as usize, "write"))),
        Place::left_in(title),
    );
    if channel.settings.fanout == Fanout::Inbox {
        return draw_inboxes(sketch, channel, at, title, body);
    }

    let stored = channel.stored(at);
    let slots = ((body.w / (COMMENT_WIDTH * sketch.em)) as usize).max(1);
    for slot in 0..slots {
        let comment = (stored.saturating_sub(slots) + slot + 1) as u32;
        let entry =
            Entry { head: &comment_name(comment), content: "", look: comment_look(comment) };
        let content = if comment as usize <= stored { Some(entry) } else { None };
        sketch.log_cell(body.column(slot, slots).inset(THIN), content);
    }
}

/// A grid of inboxes, each in the colour of the latest comment that was written to it.
fn draw_inboxes(sketch: &mut Sketch, channel: &Channel, at: Micros, title: Area, area: Area) {
    const MIN_READER_WIDTH: Em = Em(0.9);
    const MIN_READER_HEIGHT: Em = Em(0.7);
    const MOST_ROWS: u32 = 4;
    const MOST_IN_ONE_ROW: u32 = 40;

    // With inboxes, all servers advance at the pace of the store, so any of them will do.
    let Some(server) = channel.servers.first() else { return };
    let readers = channel.settings.readers;
    let rows = ((area.h / (MIN_READER_HEIGHT * sketch.em)) as u32)
        .min(readers.div_ceil(MOST_IN_ONE_ROW))
        .clamp(1, MOST_ROWS);
    let columns =
        ((area.w / (MIN_READER_WIDTH * sketch.em)) as u32).min(readers.div_ceil(rows)).max(1);
    if readers >= 2 * rows * columns {
        sketch.label(Text::soft("a square is many inboxes").optional(), Place::right_in(title));
    }

    let grid = area.grid(columns as usize, rows as usize, 0.0);
    let written = (server.progress(at) * (rows * columns) as f32) as u32;
    for inbox in 0..rows * columns {
        let latest =
            if inbox < written { server.backlog.round().end } else { server.backlog.delivered() };
        let square = grid.at((inbox / rows) as usize, (inbox % rows) as usize).inset(HAIRLINE);
        sketch.rect(square, THIN, Style::filled(colour(latest)));
    }
}

/// A rack with a fan of wires to its crowd, and beside it the pile of the comments that wait.
/// Returns the rack.
fn draw_server(
    sketch: &mut Sketch,
    channel: &Channel,
    index: usize,
    area: Area,
    crowd: Area,
) -> Area {
    const RAYS: usize = 9;
    let em = sketch.em;
    let backlog = &channel.servers[index].backlog;
    let wires = Track::rest().at_least(em);
    let [_, row, _] = area.rows(0.0, [wires, Track::share(2.0), wires]);
    let [rack, beside] =
        row.columns(sketch.space.tiny, [Track::share(RACK_SHARE), Track::share(1.0 - RACK_SHARE)]);
    let rack = rack.bottom_part(rack.w / RACK_ASPECT).fitted(RACK_ASPECT);
    let mut fan = Path::default();
    for ray in 0..RAYS {
        fan = fan
            .jump_to(rack.bottom_middle())
            .sweep_upright_to(crowd.column(ray, RAYS).top_middle());
    }

    let round = backlog.round();
    let fan_ink = if round.is_empty() { Token::Line.into() } else { colour(round.end) };
    sketch.path(&fan, Style::line(fan_ink, HAIRLINE));

    sketch.hit_area(rack, server_subject(index), &server_name(index));
    sketch.server(rack, Look::Plain);
    if channel.settings.fanout != Fanout::Inbox && backlog.waiting() > 0 {
        let most = channel.servers.iter().map(|server| server.backlog.waiting()).max().unwrap_or(0);
        let (pile, caption) = beside.split_bottom(em + sketch.space.tiny);
        sketch.pile(pile, backlog.waiting() as usize, most as usize, DOT_RADIUS * em, Token::Ink);
        sketch.label(waiting_words(backlog.waiting()), Place::aligned_in(caption, 0.5, 1.0));
    }
    rack
}

/// The readers of one server. The dots change colour one by one as the current round reaches them.
fn draw_crowd(
    sketch: &mut Sketch,
    channel: &Channel,
    server: &Server,
    at: Micros,
    area: Area,
    per_dot: u32,
) {
    /// A dot's radius, as a share of its cell's shorter side.
    const DOT_SHARE: f32 = 0.36;
    const REPLACED_OPACITY: f32 = 0.35;

    // All crowds use the grid of the largest, so that their sizes can be compared.
    let dots = server.readers.div_ceil(per_dot) as usize;
    let most_readers = channel.servers.iter().map(|server| server.readers).max().unwrap_or(0);
    let most = most_readers.div_ceil(per_dot) as usize;

    let columns = ((most as f32 * area.w / area.h.max(1.0)).sqrt().ceil() as usize).max(1);
    let grid = area.grid(columns, most.div_ceil(columns), 0.0);
    let place = |dot: usize| grid.cell(dot).middle();
    let radius = (DOT_SHARE * grid.cell(0).shorter_side()).min(ICON * sketch.em / 2.0);

    let round = server.backlog.round();
    let reached = (server.progress(at) * dots as f32) as usize;
    let earlier = colour(server.backlog.delivered());
    let is_replaced = !round.is_empty() && round.start > 0;
    sketch.dots((0..reached).map(place), radius, colour(round.end));
    let unreached_ink = if is_replaced { fade(earlier, REPLACED_OPACITY) } else { earlier };
    sketch.dots((reached..dots).map(place), radius, unreached_ink);

    // A tag with the comments of the round moves down the crowd.
    if !round.is_empty() {
        let words = match round.len() {
            1 => comment_name(round.end),
            _ => format!("#{}–{}", round.start + 1, round.end),
        };
        let y = place(reached).y.min(area.bottom() - PILL_HEIGHT * sketch.em / 2.0);
        sketch.message(Point { y, ..area.middle() }, &words, comment_look(round.end));
    }
}

/// The phone of the reader whom each comment reaches last.
fn draw_last_reader(sketch: &mut Sketch, channel: &Channel, area: Area) {
    let screen =
        phone::draw(sketch, area, Text::name("last reader").or("last"), Token::Ink, true).screen;
    let (list, foot) = screen.split_bottom(PILL_HEIGHT * sketch.em);
    let rows = ((list.h / (COMMENT_PITCH * sketch.em)) as u32).max(1);
    let first_shown = channel.delivered.saturating_sub(rows) + 1;
    for (row, comment) in (first_shown..=channel.delivered).enumerate() {
        let name = comment_name(comment);
        let words = Text::new(&format!("comment {name}")).or(&name);
        let pill = list.row(row, rows as usize).padded(0.0, sketch.space.tiny);
        sketch.pill(pill, Look::Tinted(hue(comment as usize - 1)), words);
    }

    let behind = channel.posted.len() - channel.delivered as usize;
    if behind > 0 {
        sketch.pill(foot, Look::Ghost(Token::Soft), Text::new(&(number(behind) + " to come")));
    }
}
