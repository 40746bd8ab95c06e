//! Draws the bandwidth over a train ride as a green line. Where it is weak, there is a tunnel. A
//! train marks the present moment, a dashed line is the player's estimate, and stalls are red.

use super::{Focus, Rooms, title};
use crate::settings::Rule;
use crate::subjects::{BANDWIDTH, megabits, span};
use crate::world::{RIDE, WEAK_KBPS, World};
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, TimeScale, faded, tint};

const TRAIN_LENGTH: Em = Em(2.8);
const WALL: Em = Em(0.4);
const STALL_HEIGHT: Em = Em(0.35);
/// The height of a tunnel, as a share of the plot's.
const TUNNEL_HEIGHT: f32 = 0.88;
const FUTURE_SHADE: Ink = Ink::with_alpha(Token::Green, 16);
const TUNNEL_SHADE: Ink = Ink::with_alpha(Token::Soft, 40);
/// The train's body and its front window, as shares of its area.
const BODY: [(f32, f32); 6] =
    [(0.0, 0.0), (0.72, 0.0), (0.84, 0.12), (1.0, 0.6), (0.97, 0.8), (0.0, 0.8)];
const WINDSCREEN: [(f32, f32); 4] = [(0.68, 0.17), (0.79, 0.17), (0.88, 0.45), (0.68, 0.45)];

/// The highest bandwidth that the plot shows.
pub fn peak_kbps(world: &World) -> u32 {
    world.line.iter().copied().fold(world.settings.bandwidth_mbps * 1_000, u32::max)
}

/// The part of the plot from no bandwidth to the peak. The rest is for the train and the names of
/// tunnels.
pub fn range(sketch: &Sketch, plot: Area) -> Area {
    let (_, below_train) = plot.split_top((TRAIN_LENGTH * sketch.em / 2.0).min(plot.h / 2.0));
    below_train
}

/// Returns the x of the train.
pub fn draw(sketch: &mut Sketch, world: &World, rooms: &Rooms) -> f32 {
    let plot = range(sketch, rooms.plot);
    let peak = peak_kbps(world);
    let scale = TimeScale { plot, from: 0, to: RIDE };
    let point = |at, kbps: u32| {
        Point::new(scale.x(at), plot.bottom() - plot.h * kbps.min(peak) as f32 / peak as f32)
    };
    let line_until = |end: Micros| {
        let spells =
            stretches(&world.line, |one, other| one == other).filter(|(from, ..)| *from <= end);
        Path::through(
            spells.flat_map(|(from, to, kbps)| [point(from, kbps), point(to.min(end), kbps)]),
        )
    };

    sketch.hit_area(rooms.plot, BANDWIDTH, "The bandwidth");
    title(sketch, rooms.bandwidth_title, "Bandwidth", "along the ride, in Mbit/s", "in Mbit/s");
    for (from, to, kbps) in
        stretches(&world.line, |one, other| (*one <= WEAK_KBPS) == (*other <= WEAK_KBPS))
    {
        if kbps <= WEAK_KBPS {
            let names = if rooms.focus == Focus::All {
                rooms.names
            } else {
                rooms.plot.top_part(plot.y - rooms.plot.y)
            };
            draw_tunnel(sketch, scale.during(from, to, plot), names, to - from);
        }
    }

    let past = line_until(world.now);
    let ground = past.clone().line_to(point(world.now, 0)).line_to(point(0, 0)).close();
    let whole = line_until(RIDE).line_to(point(RIDE, 0)).line_to(point(0, 0)).close();
    sketch.path(&whole, Style::filled(FUTURE_SHADE));
    sketch.path(&ground, Style::filled(tint(Token::Green)));
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Soft, HAIRLINE));
    sketch.path(&line_until(RIDE), Style::line(faded(Token::Green), THICK));
    sketch.path(&past, Style::line(Token::Green, THICK));

    let least = world.line.iter().copied().min().filter(|least| *least < peak / 2).unwrap_or(0);
    for kbps in [peak, least] {
        sketch.label(Text::soft(&megabits(kbps / 100 * 100_000)), Place::left_of(point(0, kbps)));
    }
    for stall in &world.playback.stalls {
        let band = scale.during(stall.from, stall.until, plot);
        sketch.rect(band, 0.0, Style::filled(tint(Token::Red)));
        sketch.rect(band.top_part(STALL_HEIGHT * sketch.em), 0.0, Style::filled(Token::Red));
    }

    let length = (TRAIN_LENGTH * sketch.em).min(plot.w / 6.0);
    let train = Area::around(
        point(world.now, world.bandwidth_kbps()).up(length / 5.0 + THIN),
        length,
        length / 2.5,
    );
    let train = train.moved(-length / 2.0, 0.0).moved_into(rooms.plot);
    if world.settings.rule == Rule::Throughput {
        let estimates = (0..)
            .zip(&world.playback.estimates_kbps)
            .map(|(second, kbps)| point(second * SECOND, *kbps));
        let style = Style::line(Token::Ink, THIN).dashed();
        sketch.path(&Path::through(estimates), style);
        draw_estimate_key(sketch, rooms.plot.top_part(plot.y - rooms.plot.y), train, style);
    }
    draw_train(sketch, train);
    train.middle().x
}

/// The start, the end and the first bandwidth of each run of seconds that belong together.
fn stretches(
    line: &[u32],
    together: fn(&u32, &u32) -> bool,
) -> impl Iterator<Item = (Micros, Micros, u32)> {
    line.chunk_by(together).scan(0, |end, seconds| {
        let from = *end;
        *end += seconds.len() as Micros * SECOND;
        Some((from, *end, *seconds.first()?))
    })
}

/// Names the dashed line, at the end of the row that the train leaves free.
fn draw_estimate_key(sketch: &mut Sketch, row: Area, train: Area, style: Style) {
    let text = Text::soft("estimate");
    let width = sketch.width_of(&text) + sketch.em + sketch.space.small;
    let key = if train.x < row.x + width { row.right_part(width) } else { row.left_part(width) };
    sketch.line(key.left_middle(), key.left_middle().right(sketch.em), style);
    sketch.label(text, Place::ending_at(key.right_middle()));
}

fn draw_tunnel(sketch: &mut Sketch, column: Area, names: Area, length: Micros) {
    let wall = (WALL * sketch.em).min(column.w / 8.0);
    let mouth = column.bottom_part(column.h * TUNNEL_HEIGHT).padded(wall, 0.0);
    let vault = mouth.top_part(mouth.w.min(1.5 * mouth.h));
    let arch = Path::at(mouth.bottom_left()).line_to(vault.left_middle()).arc(vault, -0.25, 0.25);
    let arch = arch.line_to(mouth.bottom_right());
    sketch.path(&arch, Style::filled(TUNNEL_SHADE).outlined(faded(Token::Soft), wall));
    let name = Text::name(&format!("tunnel {}", span(length))).small().optional();
    sketch.label(name, Place::at(column.in_row(names).middle()));
}

fn draw_train(sketch: &mut Sketch, area: Area) {
    sketch.path(&Path::in_area(area, &BODY).close(), Style::filled(Token::Ink));
    sketch.path(&Path::in_area(area, &WINDSCREEN).close(), Style::filled(Token::Card));
    for window in Area::between(area.point(0.07, 0.17), area.point(0.62, 0.45))
        .grid(3, 1, area.w / 18.0)
        .cells()
    {
        sketch.rect(window, 0.0, Style::filled(Token::Card));
    }
    sketch.dots([0.14, 0.3, 0.64, 0.8].map(|x| area.point(x, 0.86)), area.h / 7.0, Token::Ink);
}
