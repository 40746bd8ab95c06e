//! Draws a deploy as three panels ("rooms"): the clients on the old server, the disconnected ones,
//! and those on the new server. Each client is a dot with a fixed seat in every room. It moves from
//! left to right, or bounces off the new server. A bar chart of the attempts is below.

use super::{Extra, SHORT_NOTE, draw_panel, note_and_stage, progress, write_note};
use crate::model::Ms;
use crate::model::herd::Client;
use crate::stage::deploy::{Deploy, SERVER};
use crate::stage::{micros, seconds};
use draw::scene::Token;
use explainer::View;
use explainer::words::{count, number};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Grid, Key, Look, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE};

/// How long a dot is shown on its way.
const MOVE: Ms = 500;
const LEAST_SECONDS: usize = 20;
/// The height of the rooms, as a multiple of the chart's.
const ROOMS_TO_CHART: f32 = 1.5;
/// The width of a room, as a multiple of a rack's.
const ROOM_TO_RACK: f32 = 3.4;
/// A rack's width, as a share of its height.
const RACK_ASPECT: f32 = 0.45;
/// The radius of a client, as a share of its seat.
const DOT_SHARE: f32 = 0.38;
const MIN_DOT_RADIUS_PX: f32 = 0.6;
/// The width of a bar, as a share of its second.
const BAR_SHARE: f32 = 0.88;

/// The seats of the clients in each room, and the point at which they try the new server.
struct Seats {
    old: Grid,
    waiting: Grid,
    new: Grid,
    entrance: Point,
}

pub fn draw(sketch: &mut Sketch, view: &View, deploy: &Deploy, now: Ms) {
    let has_chart = view.parts.has(Extra::Tries);
    let [note, stage] = note_and_stage(sketch, SHORT_NOTE);
    let [yard, chart] = stage
        .rows(sketch.space.small, [Track::share(ROOMS_TO_CHART), Track::rest().only_if(has_chart)]);
    let rack = Track::rest();
    let room = Track::share(ROOM_TO_RACK);
    let approach = Track::fixed(sketch.space.large);
    let [old_rack, old_room, waiting_room, _, new_rack, new_room] =
        yard.columns(sketch.space.small, [rack, room, room, approach, rack, room]);
    let new_rack = new_rack.fitted(RACK_ASPECT);

    let since = deploy.since(now);
    let clients = deploy.herd.clients.len();
    let away = since.map_or(0, |since| deploy.herd.away(since));
    let back = since.map_or(0, |since| deploy.herd.back(since));
    let old = clients - away - back;
    sketch.hit_area(new_rack, SERVER, "The new server");
    sketch.server(
        old_rack.fitted(RACK_ASPECT),
        if old > 0 { Look::Tinted(Token::Blue) } else { Look::Down },
    );
    sketch.server(new_rack, Look::Tinted(Token::Green));
    let seats = Seats {
        old: draw_room(
            sketch,
            old_room,
            Text::name("On the old server").or("Old server"),
            old,
            clients,
        ),
        waiting: draw_room(
            sketch,
            waiting_room,
            Text::name("Disconnected").or("Away"),
            away,
            clients,
        ),
        new: draw_room(
            sketch,
            new_room,
            Text::name("On the new server").or("New server"),
            back,
            clients,
        ),
        entrance: new_rack.left_middle(),
    };
    draw_clients(sketch, deploy, since, &seats);
    if has_chart {
        draw_tries(sketch, deploy, since, chart);
    }

    let is_waiting_after_refusal = |client: &&Client| {
        let Some(since) = since else { return false };
        since < client.accepted && client.refusals.first().is_some_and(|at| *at <= since)
    };
    let refused = deploy.herd.clients.iter().filter(is_waiting_after_refusal).count();
    let words = if back == clients {
        format!("All clients are back after {}.", seconds(deploy.herd.all_back()))
    } else if old == clients {
        "All clients are on the old server.".into()
    } else if refused == 0 {
        "Clients wait, and then try the new server.".into()
    } else {
        format!("Waiting after a refusal: {}.", count(refused, "client"))
    };
    write_note(sketch, note, &words);
}

/// A room with its name and the number of clients in it. Returns a seat for each of all clients.
fn draw_room(sketch: &mut Sketch, area: Area, name: Text, present: usize, all: usize) -> Grid {
    let [title, total, floor] =
        area.inset(sketch.space.small).rows(0.0, [sketch.lines(1), sketch.lines(1), Track::rest()]);
    draw_panel(sketch, area);
    sketch.label(name.small(), Place::inside(title));
    sketch.label(Text::new(&number(present)).small(), Place::inside(total));
    floor.packed(all, 1.0, 0.0)
}

/// `since` is the time since the deploy began, or `None` before it.
fn draw_clients(sketch: &mut Sketch, deploy: &Deploy, since: Option<Ms>, seats: &Seats) {
    let [mut on_old, mut waiting, mut refused, mut on_new] = [const { Vec::new() }; 4];
    for (index, client) in deploy.herd.clients.iter().enumerate() {
        let old_seat = seats.old.cell(index).middle();
        let Some(since) = since.filter(|since| *since >= client.dropped) else {
            on_old.push(old_seat);
            continue;
        };
        let moved =
            |from: Point, to, began: Ms| from.along(to, progress(since, began, began + MOVE));
        if since >= client.accepted {
            on_new.push(moved(seats.entrance, seats.new.cell(index).middle(), client.accepted));
            continue;
        }

        let seat = seats.waiting.cell(index).middle();
        let next_try =
            client.refusals.iter().copied().find(|at| *at > since).unwrap_or(client.accepted);
        let last_refusal = client.refusals.iter().copied().rfind(|at| *at <= since);
        let crowd = if last_refusal.is_some() { &mut refused } else { &mut waiting };
        let is_about_to_try = since + MOVE / 2 > next_try;
        let position = if is_about_to_try {
            seat.along(seats.entrance, progress(since + MOVE / 2, next_try, next_try + MOVE / 2))
        } else if let Some(refused_at) = last_refusal {
            moved(seats.entrance, seat, refused_at)
        } else {
            moved(old_seat, seat, client.dropped)
        };
        crowd.push(position);
    }

    let radius = (DOT_SHARE * seats.old.cell(0).shorter_side()).max(MIN_DOT_RADIUS_PX);
    for (crowd, colour) in [
        (on_old, Token::Blue),
        (waiting, Token::Soft),
        (refused, Token::Red),
        (on_new, Token::Green),
    ] {
        sketch.dots(crowd, radius, colour);
    }
}

/// A bar for the tries of each second since the deploy began.
fn draw_tries(sketch: &mut Sketch, deploy: &Deploy, since: Option<Ms>, area: Area) {
    let capacity = deploy.rules.capacity;
    let limit = Text::soft("limit").over(Text::soft(&number(capacity as usize)));
    let line = sketch.lines(1);
    let [legend, _, bars, _] = area.rows(0.0, [line, line, Track::rest(), line]);
    let tracks =
        [Track::fixed(sketch.space.small), Track::rest(), Track::fixed(sketch.width_of(&limit))];
    let [_, plot, _] = bars.columns(sketch.space.medium, tracks);
    let accepted = Style::filled(Token::Green);
    let refused = Style::filled(Token::Red);
    let title = Key::words(
        Text::name("Attempts in each second since the deploy").or("Attempts a second").small(),
    );
    let keys = vec![
        title,
        Key::square(Text::soft("accepted"), accepted),
        Key::square(Text::soft("refused"), refused),
    ];
    sketch.legend(legend, keys);

    let tries = since.map(|since| deploy.herd.per_second(since)).unwrap_or_default();
    let columns = tries.len().max(LEAST_SECONDS);
    // The scale fits the whole deploy, so that it stays still while the bars come.
    let whole = deploy.herd.per_second(deploy.herd.all_back());
    let highest = whole.iter().map(|tries| tries.accepted + tries.refused).fold(capacity, u32::max);
    let height = |count: u32| plot.h * count as f32 / highest as f32;
    for (second, tries) in tries.iter().enumerate().filter(|(_, tries)| tries.accepted > 0) {
        let total = tries.accepted + tries.refused;
        let column = plot.column(second, columns);
        let bar = column.left_part(BAR_SHARE * column.w).bottom_part(height(total));
        sketch.rect(bar.bottom_part(height(tries.accepted)), 0.0, accepted);
        sketch.rect(bar.top_part(height(tries.refused)), 0.0, refused);
        // The limit has its own number, and only a second with refusals may take its neighbours'
        // room.
        if total != capacity {
            let room = if tries.refused > 0 { plot.w } else { column.w - sketch.space.medium };
            sketch.label(
                Text::soft(&number(total as usize)).optional(),
                Place::above(bar).within(room),
            );
        }
    }

    let allowed = plot.bottom_part(height(capacity));
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.line(
        allowed.top_left(),
        allowed.top_right(),
        Style::line(Token::Ink, HAIRLINE).dashed(),
    );
    let beside_line = Point::new(plot.right(), allowed.y.min(plot.bottom() - sketch.em));
    sketch.label(limit, Place::right_of(beside_line));
    sketch.time_axis(TimeScale { plot, from: 0, to: micros(columns as Ms * 1_000) });
}
