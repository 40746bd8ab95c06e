//! The picture of Netflix's failed region.
//!
//! A row of televisions at the top sends requests down to one region or two. Each region is a panel
//! with its load balancer on the upper edge, its servers in the middle, and its traffic and
//! capacity below them.

use super::replay::{Edges, Replay, machine_look, rate, share, within};
use designer::model::{Health, Key, WHOLE};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, CELL_CORNER, PILL_HEIGHT, THICK};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

// Each area is [left, top, right, bottom], in per cent.
const AUDIENCE: Edges = [0, 0, 100, 23];
const VIEWERS: Edges = [2, 3, 98, 18];
const WEST: Edges = [0, 44, 48, 87];
const EAST: Edges = [52, 44, 100, 87];
const ONLY_REGION: Edges = [5, 44, 95, 87];
const NOTE: Edges = [0, 93, 100, 100];

// These two are in per cent of a region.
const RACKS: Edges = [4, 32, 96, 66];
const CAPTION: Edges = [0, 68, 100, 99];

const TELEVISIONS: usize = 7;
const SCREEN_ASPECT: f32 = 1.5;
/// The corners of the triangle on a screen, and of the legs below it, as shares of the screen.
const PLAY_SIGN: [(f32, f32); 3] = [(0.4, 0.27), (0.66, 0.5), (0.4, 0.73)];
const LEGS: [(f32, f32); 3] = [(0.3, 1.15), (0.5, 1.0), (0.7, 1.15)];
/// The calls a second at which a stream is widest.
const MOST_CALLS: u64 = 280;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let has_west = !replay.world.machines("west-app").is_empty();
    let east = replay.place(if has_west { EAST } else { ONLY_REGION });
    let west = replay.place(WEST);
    draw_region(sketch, replay, east, "east-lb", "east-app");
    if has_west {
        draw_region(sketch, replay, west, "west-lb", "west-app");
    }
    draw_televisions(sketch, replay);

    let is_west_overloaded = replay.figures("west-app").load > WHOLE;
    let is_east_down = replay.is("east-lb", Health::Crashed);
    let is_east_evacuated = is_east_down && has_west && replay.figures("east-lb").calls == 0;
    let (text, target) = if is_west_overloaded {
        ("The west gets more than it can do.", west)
    } else if is_east_evacuated {
        ("The west now takes all viewers.", west)
    } else if is_east_down {
        ("No request reaches these servers.", east)
    } else {
        ("The servers share the requests.", east)
    };
    replay.note(sketch, replay.place(NOTE), text, Some(target.bottom_middle()));
}

/// The televisions on the right show a cross, in proportion to the requests that fail.
fn draw_televisions(sketch: &mut Sketch, replay: &Replay) {
    let row = replay.place(VIEWERS);
    let failing = replay.failing("viewers", TELEVISIONS);
    sketch.rect(replay.place(AUDIENCE), CARD_CORNER * sketch.em, Style::filled(Token::Wash));
    replay.part(sketch, row, "viewers");

    for (index, place) in row.grid(TELEVISIONS, 1, sketch.space.large).cells().enumerate() {
        let screen = place.fitted(SCREEN_ASPECT);
        sketch.path(&Path::in_area(screen, &LEGS), Style::line(Token::Soft, THICK));

        let is_playing = index + failing < TELEVISIONS;
        if is_playing {
            sketch.card(screen, CELL_CORNER * sketch.em, Look::Solid(Token::Blue));
            sketch.path(&Path::in_area(screen, &PLAY_SIGN).close(), Style::filled(Token::Card));
        } else {
            sketch.card(screen, CELL_CORNER * sketch.em, Look::Plain);
            sketch.cross(screen.middle(), screen.h / 5.0);
        }
    }
}

/// One region, and the requests that flow into it. `balancer` and `app` are names in the design.
fn draw_region(sketch: &mut Sketch, replay: &Replay, panel: Area, balancer: &str, app: &str) {
    let below_audience = panel.in_row(replay.place(AUDIENCE)).bottom_middle();
    let route = Path::at(below_audience).line_to(panel.top_middle());
    replay.stream(sketch, &route, share(replay.figures(balancer).calls, MOST_CALLS), Token::Blue);
    sketch.rect(panel, CARD_CORNER * sketch.em, Style::filled(Token::Wash));

    let pill = Area::around(panel.top_middle(), panel.w * 0.75, PILL_HEIGHT * sketch.em);
    let racks = within(panel, RACKS);
    let machines = replay.world.machines(app);
    let figures = replay.figures(app);
    // The servers are idle, busy or overloaded.
    let look = match figures.load {
        0 => Look::Plain,
        1..=WHOLE => Look::Tinted(Token::Blue),
        _ => Look::Solid(Token::Red),
    };

    replay.part(sketch, racks, app);
    let grid = racks.grid(machines.len(), 1, sketch.space.medium);
    for (machine, rack) in machines.iter().zip(grid.cells()) {
        sketch.wire(&Path::at(pill.bottom_middle()).sweep_upright_to(rack.top_middle()));
        sketch.server(rack.narrowed_to(rack.h), machine_look(machine, look));
    }
    draw_load_balancer(sketch, replay, pill, balancer);

    let capacity = replay.running(app) * SECOND / replay.world.option(app, Key::Work).max(1);
    let caption = rate(figures.calls, "requests", look.colour())
        .over(Text::soft(&format!("capacity {capacity}")));
    sketch.label(caption, Place::inside(within(panel, CAPTION)));
}

/// `name` is `east-lb` or `west-lb`.
fn draw_load_balancer(sketch: &mut Sketch, replay: &Replay, pill: Area, name: &str) {
    let region = name.strip_suffix("-lb").unwrap_or(name);
    let look = replay.look(name, Look::Solid(Token::Blue));

    replay.part(sketch, pill, name);
    sketch.pill(pill, look, Text::name(&format!("{region} balancer")));
    if replay.is(name, Health::Crashed) {
        sketch.failure_badge(pill.right_middle(), BADGE_RADIUS * sketch.em);
    }
}
