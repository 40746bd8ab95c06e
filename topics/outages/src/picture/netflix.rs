//! Televisions send their requests to the regions, each with a load balancer in front of its
//! servers.

use super::replay::{Edges, Replay, machine_look, rate, share, within};
use designer::model::{Health, Key, WHOLE};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, CELL_CORNER, PILL_HEIGHT, THICK};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

const AUDIENCE: Edges = [0, 0, 100, 23];
const VIEWERS: Edges = [2, 3, 98, 18];
const WEST: Edges = [0, 44, 48, 87];
const EAST: Edges = [52, 44, 100, 87];
const ONLY_REGION: Edges = [5, 44, 95, 87];
const NOTE: Edges = [0, 93, 100, 100];
/// Within a region.
const RACKS: Edges = [4, 32, 96, 66];
const CAPTION: Edges = [0, 68, 100, 99];
const TELEVISIONS: usize = 7;
const SCREEN_ASPECT: f32 = 1.5;
const PLAY_SIGN: [(f32, f32); 3] = [(0.4, 0.27), (0.66, 0.5), (0.4, 0.73)];
const MOST_CALLS: u64 = 280;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let has_west = !replay.world.machines("west-app").is_empty();
    let east = replay.place(if has_west { EAST } else { ONLY_REGION });
    let west = replay.place(WEST);
    region(sketch, replay, east, "east-lb", "east-app");
    if has_west {
        region(sketch, replay, west, "west-lb", "west-app");
    }
    televisions(sketch, replay);
    let (words, subject) = match replay.is("east-lb", Health::Crashed) {
        _ if replay.figures("west-app").load > WHOLE => {
            ("The west gets more than it can do.", west)
        }
        true if has_west && replay.figures("east-lb").calls == 0 => {
            ("The west now takes all viewers.", west)
        }
        true => ("No request reaches these servers.", east),
        false => ("The servers share the requests.", east),
    };
    replay.note(sketch, replay.place(NOTE), words, Some(subject.bottom_middle()));
}

fn televisions(sketch: &mut Sketch, replay: &Replay) {
    let row = replay.place(VIEWERS);
    let failing = replay.failing("viewers", TELEVISIONS);
    sketch.rect(replay.place(AUDIENCE), CARD_CORNER * sketch.em, Style::filled(Token::Wash));
    replay.part(sketch, row, "viewers");
    for (index, place) in row.grid(TELEVISIONS, 1, sketch.space.large).cells().enumerate() {
        let screen = place.fitted(SCREEN_ASPECT);
        sketch.path(
            &Path::in_area(screen, &[(0.3, 1.15), (0.5, 1.0), (0.7, 1.15)]),
            Style::line(Token::Soft, THICK),
        );
        if index + failing < TELEVISIONS {
            sketch.card(screen, CELL_CORNER * sketch.em, Look::Solid(Token::Blue));
            sketch.path(&Path::in_area(screen, &PLAY_SIGN).close(), Style::filled(Token::Card));
        } else {
            sketch.card(screen, CELL_CORNER * sketch.em, Look::Plain);
            sketch.cross(screen.middle(), screen.h / 5.0);
        }
    }
}

fn region(sketch: &mut Sketch, replay: &Replay, ground: Area, balancer: &str, app: &str) {
    let route = Path::at(ground.in_row(replay.place(AUDIENCE)).bottom_middle())
        .line_to(ground.top_middle());
    replay.stream(sketch, &route, share(replay.figures(balancer).calls, MOST_CALLS), Token::Blue);
    sketch.rect(ground, CARD_CORNER * sketch.em, Style::filled(Token::Wash));
    let door = Area::around(ground.top_middle(), ground.w * 0.75, PILL_HEIGHT * sketch.em);
    let racks = within(ground, RACKS);
    let machines = replay.world.machines(app);
    let figures = replay.figures(app);
    let look = match figures.load {
        0 => Look::Plain,
        1..=WHOLE => Look::Tinted(Token::Blue),
        _ => Look::Solid(Token::Red),
    };
    replay.part(sketch, racks, app);
    for (machine, rack) in
        machines.iter().zip(racks.grid(machines.len(), 1, sketch.space.medium).cells())
    {
        sketch.wire(&Path::at(door.bottom_middle()).sweep_upright_to(rack.top_middle()));
        sketch.server(rack.narrowed_to(rack.h), machine_look(machine, look));
    }
    replay.part(sketch, door, balancer);
    sketch.pill(
        door,
        replay.look(balancer, Look::Solid(Token::Blue)),
        Text::name(&format!("{} balancer", balancer.get(..4).unwrap_or_default())),
    );
    if replay.is(balancer, Health::Crashed) {
        sketch.failure_badge(door.right_middle(), BADGE_RADIUS * sketch.em);
    }
    let running = machines.iter().filter(|it| it.health != Health::Crashed).count() as u64;
    let capacity = Text::soft(&format!(
        "capacity {}",
        running * SECOND / replay.world.option(app, Key::Work).max(1)
    ));
    sketch.label(
        rate(figures.calls, "requests", look.colour()).over(capacity),
        Place::inside(within(ground, CAPTION)),
    );
}
