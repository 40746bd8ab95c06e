//! Draws service discovery. On the left is the gateway with its list of instances, in the middle
//! are the three instances, and on the right is the source of the list: a registry with a countdown
//! for each lease, or a file that somebody must edit. A dashed arrow brings updates to the gateway.

use super::{Frame, Note, alarming, draw_panel, handle, panel_content, share_left, traffic};
use crate::actions::{lose, toggle_instance};
use crate::settings::List;
use crate::subjects::{SubjectKind, instance_name, nth};
use crate::world::discovery::{
    DEPLOY_TIME, Discovery, EDIT_TIME, HEARTBEAT, INSTANCES, Instance, retry_lane,
};
use draw::scene::Token;
use explainer::words::{count, duration, seconds};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, LINE_HEIGHT, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};

const GATEWAY_WIDTH: Em = Em(7.0);
const GATEWAY_HEIGHT: Em = Em(10.5);
const RACK: Em = Em(3.8);
const MAX_RING_SIZE: Em = Em(2.2);
const PULSE: Em = Em(1.5);
const PULSE_SHAPE: [(f32, f32); 4] = [(0.0, 0.5), (0.3, 0.0), (0.7, 1.0), (1.0, 0.5)];

pub fn draw(sketch: &mut Sketch, frame: Frame, discovery: &Discovery) -> Note {
    let settings = &frame.world.settings;
    let [gateway, _, racks, wires, source] = frame.area.columns(
        0.0,
        [
            Track::share(1.6).at_least(GATEWAY_WIDTH * sketch.em),
            Track::share(1.5),
            Track::fixed(RACK * sketch.em),
            Track::share(1.5),
            Track::share(2.2),
        ],
    );
    let has_registry = settings.list == List::Registry;
    let title = if has_registry {
        Text::name("Registry").then(Text::soft("of leases").optional())
    } else {
        Text::name("File")
    };
    let entries = draw_panel(sketch, source, title);
    let gateway =
        gateway.in_row(entries).flattened_to((GATEWAY_HEIGHT * sketch.em).min(entries.h * 0.8));
    let rows = entries.grid(1, INSTANCES, sketch.space.small);
    let list = panel_content(sketch, gateway);

    let mut routes = Vec::new();
    for (index, instance) in discovery.instances.iter().enumerate() {
        let row = rows.cell(index);
        let is_dead = instance.crashed_at.is_some();
        let rack = racks.in_row(row).flattened_to((RACK * sketch.em).min(0.8 * row.h));
        let from = gateway.in_row(list.row(index, INSTANCES)).right_middle();
        let route = traffic::sweep(from, rack.left_middle().left(THIN));
        let colour = if is_dead { Token::Red } else { Token::Blue };
        traffic::draw_lane(sketch, &route, instance.is_listed.then_some(colour));
        traffic::draw_requests(sketch, frame, index, &route, Token::Blue);

        sketch.hit_area(rack, nth(SubjectKind::Instance, index), &instance_name(index));
        sketch.server(rack, if is_dead { Look::Down } else { Look::Tinted(Token::Blue) });
        if is_dead {
            sketch.label(
                alarming("dead"),
                Place::left_in(wires.in_row(rack).padded(sketch.space.medium, 0.0)),
            );
        }
        routes.push(route);
        handle(sketch, rack, &toggle_instance(index, is_dead));

        if has_registry {
            draw_heartbeat(
                sketch,
                wires.in_row(rack).padded(sketch.space.small, 0.0),
                instance,
                index,
                frame.at,
            );
            draw_lease(sketch, Frame { area: row, ..frame }, discovery, index);
        } else {
            draw_line_of_file(sketch, Frame { area: row, ..frame }, discovery, index);
        }
    }
    draw_retries(sketch, frame, &routes);
    draw_list(sketch, gateway, discovery);
    draw_updates(sketch, frame, discovery, source, gateway);
    note(frame, discovery, gateway.point(0.2, 0.0), source.top_middle())
}

/// The gateway, with a line for each instance. A dead one that is still listed is red.
fn draw_list(sketch: &mut Sketch, gateway: Area, discovery: &Discovery) {
    let list = draw_panel(sketch, gateway, Text::name("Gateway’s list").or("Gateway"));
    sketch.hit_area(list, nth(SubjectKind::List, 0), "The gateway’s list");
    for (index, instance) in discovery.instances.iter().enumerate() {
        let line = list.row(index, INSTANCES).inset(sketch.space.tiny);
        let colour = if instance.crashed_at.is_some() { Token::Red } else { Token::Blue };
        let look = if instance.is_listed { Look::Tinted(colour) } else { Look::Ghost(Token::Line) };
        sketch.card(line, CELL_CORNER * sketch.em, look);
        if instance.is_listed {
            sketch.label(Text::new(&instance_name(index)).small(), Place::at(line.middle()));
        } else {
            sketch.label(Text::soft("dropped"), Place::at(line.middle()));
        }
    }
}

/// A retried request is a ring. It goes to the dead instance, comes back, and goes to a running
/// one.
fn draw_retries(sketch: &mut Sketch, frame: Frame, routes: &[Path]) {
    const LEGS: f32 = 3.0;
    let pairs = (0..INSTANCES).flat_map(|dead| (0..INSTANCES).map(move |running| (dead, running)));
    for (dead, running) in pairs {
        let retries = traffic::travelling(frame, retry_lane(dead, running));
        for (number, (_, share)) in retries.enumerate() {
            let legs = share * LEGS;
            let at = if legs < 2.0 {
                routes[dead].point_at(1.0 - (legs - 1.0).abs())
            } else {
                routes[running].point_at(legs - 2.0)
            };
            sketch.circle(
                at,
                traffic::REQUEST_RADIUS * sketch.em,
                Style::filled(Token::Card).outlined(Token::Blue, MEDIUM),
            );
            if number == 0 {
                let under = |share: f32| routes[dead].point_at(share).down(sketch.em);
                let back = Path::through([0.7, 0.6, 0.5, 0.4, 0.3, 0.15].map(under));
                let words = under(0.7).moved(-sketch.em, sketch.em);
                sketch.arrow_along(&back, Style::line(Token::Blue, MEDIUM));
                sketch.label(
                    Text::soft("retry").ink(Token::Blue).optional(),
                    Place::at(words).or(Place::below(words)),
                );
            }
        }
    }
}

/// The arrow by which the list reaches the gateway.
fn draw_updates(
    sketch: &mut Sketch,
    Frame { world, at, .. }: Frame,
    discovery: &Discovery,
    source: Area,
    gateway: Area,
) {
    let start = source.top_left().down(LINE_HEIGHT * sketch.em / 2.0);
    let corner = Point::new(gateway.middle().x, start.y);
    let route = Path::rounded(&[start, corner, gateway.top_middle()], sketch.em);
    sketch.arrow_along(&route, Style::line(Token::Soft, THIN).dashed());
    let poll = world.settings.poll.micros();
    let words = match (world.settings.list, discovery.deploys.next_at()) {
        (List::Registry, _) => "reports each change".into(),
        (List::Polled, _) => {
            format!("poll every {}, next in {}", duration(poll), seconds(poll - at % poll))
        }
        (List::Deployed, Some(ends)) => {
            format!("deploy: {} left", seconds(ends.saturating_sub(at)))
        }
        (List::Deployed, None) => format!("a deploy takes {}", duration(DEPLOY_TIME)),
    };
    sketch.label(Text::soft(&words).on_patch(), Place::at(start.along(corner, 0.5)));
}

/// An arrow to the registry, along which a pulse travels until the next heartbeat is due.
fn draw_heartbeat(sketch: &mut Sketch, area: Area, instance: &Instance, index: usize, at: Micros) {
    let from = area.left_middle();
    let to = area.right_middle();
    let size = (PULSE * sketch.em).min(area.w / 3.0);
    if instance.crashed_at.is_some() {
        return;
    }
    let words = if instance.heartbeats_to_lose > 0 || instance.lost_last_heartbeat {
        sketch.line(from, to, Style::line(Token::Red, MEDIUM).dashed());
        sketch.cross(area.middle(), MARK_ARM * sketch.em);
        Some(alarming("lost"))
    } else {
        let middle = to
            .left(size * 1.2)
            .along(from.right(size * 0.6), share_left(instance.next_heartbeat, at, HEARTBEAT));
        let pulse = PULSE_SHAPE.map(|(x, y)| Area::around(middle, size, size).point(x, y));
        sketch.arrow_along(
            &Path::through([from].into_iter().chain(pulse).chain([to])),
            Style::line(Token::Green, MEDIUM),
        );
        (index == 0).then(|| Text::soft("heartbeat").ink(Token::Green))
    };
    if let Some(words) = words {
        sketch.label(words.optional(), Place::below(area.flattened_to(size)).within(area.w));
    }
}

fn draw_lease(sketch: &mut Sketch, frame: Frame, discovery: &Discovery, index: usize) {
    let Some(ends) = discovery.registry.lease_end(index) else {
        let is_healthy = discovery.instances[index].crashed_at.is_none();
        let (colour, text) = if is_healthy {
            (Token::Red, Text::name("too short"))
        } else {
            (Token::Soft, Text::name("expired").or("ran out"))
        };
        return draw_countdown(
            sketch,
            frame.area,
            0.0,
            colour,
            text.small().ink(colour).wrapping(),
        );
    };
    let instance = &discovery.instances[index];
    let colour = if instance.crashed_at.is_some() || instance.lost_last_heartbeat {
        Token::Red
    } else {
        Token::Green
    };
    let lease = frame.world.settings.lease.micros();
    let words =
        Text::name(&seconds(ends.saturating_sub(frame.at))).ink(colour).over(Text::soft("lease"));
    draw_countdown(sketch, frame.area, share_left(ends, frame.at, lease), colour, words);
    handle(sketch, frame.area, &lose(index));
}

fn draw_line_of_file(
    sketch: &mut Sketch,
    Frame { at, area, .. }: Frame,
    discovery: &Discovery,
    index: usize,
) {
    let edits = discovery.edits.iter().filter(|(_, edit)| edit.instance == index);
    if let Some(due) = edits.map(|(due, _)| due).min() {
        let words = Text::soft("edit in").over(Text::name(&seconds(due.saturating_sub(at))));
        draw_countdown(sketch, area, share_left(due, at, EDIT_TIME), Token::Red, words);
    } else if discovery.instances[index].is_in_file {
        sketch.rect(
            area,
            CARD_CORNER * sketch.em,
            Style::filled(Token::Card).outlined(Token::Line, THIN),
        );
        sketch.label(Text::new(&instance_name(index)), Place::inside(area));
    } else {
        draw_gap(
            sketch,
            area,
            Text::soft("edited out").over(Text::soft(&format!("after {}", duration(EDIT_TIME)))),
        );
    }
}

fn draw_gap(sketch: &mut Sketch, area: Area, words: Text) {
    sketch.card(area, CARD_CORNER * sketch.em, Look::Ghost(Token::Soft));
    sketch.label(words, Place::inside(area));
}

/// A card with a ring, of which the share `left` is coloured, beside some text.
fn draw_countdown(sketch: &mut Sketch, area: Area, left: f32, colour: Token, words: Text) {
    let outline = if colour == Token::Red { colour } else { Token::Line };
    sketch.rect(
        area,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(outline, MEDIUM),
    );
    let (ring, text) = area.split_left(area.w * 0.48);
    let radius = (ring.shorter_side() / 2.0 - sketch.space.medium)
        .max(sketch.space.medium)
        .min(MAX_RING_SIZE * sketch.em);
    sketch.circle(ring.middle(), radius, Style::filled(Token::Line));
    sketch.sector(ring.middle(), 0.0..radius, 0.0..left, colour.into());
    sketch.circle(ring.middle(), radius * 0.66, Style::filled(Token::Card));
    sketch.label(words, Place::left_in(text.split_right(sketch.space.small).0));
}

fn note(frame: Frame, discovery: &Discovery, list: Point, source: Point) -> Note {
    let find = |is_wanted: fn(&Instance) -> bool| discovery.instances.iter().position(is_wanted);
    if find(|instance| instance.crashed_at.is_some() && instance.is_listed).is_some() {
        let words = match discovery.retried {
            0 => format!(
                "A dead instance is still on this list. In all, {} failed.",
                count(frame.world.log.failed, "request")
            ),
            saved => format!(
                "This list is out of date, but retries have saved {}.",
                count(saved, "request")
            ),
        };
        (words, Some(list))
    } else if let Some(index) = find(|instance| instance.wrongly_dropped > 0) {
        (format!("The registry has dropped the healthy instance {}.", index + 1), Some(source))
    } else if let Some(index) = find(|instance| instance.heartbeats_to_lose > 0) {
        (format!("The next heartbeat of instance {} will be lost.", index + 1), Some(source))
    } else if let Some(index) = find(|instance| instance.lingered.is_some()) {
        let time = seconds(discovery.instances[index].lingered.unwrap_or(0));
        (format!("Dead instance {} stayed on the list for {time}.", index + 1), Some(list))
    } else if frame.world.settings.list == List::Registry {
        (format!("Every {}, a heartbeat renews each lease.", duration(HEARTBEAT)), Some(source))
    } else {
        ("The instances on the list get requests in turn.".into(), Some(list))
    }
}
