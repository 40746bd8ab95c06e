//! Draws the nodes of the ring. A node's colour shows what it believes, and a ring around it shows
//! a running timer. Large nodes also spell out their *opinion*, such as "C dead". In a *crowd* (a
//! large cluster), nodes are dots, and the middle counts those that have heard the news.

use super::beliefs::{self, ALIVE, DEAD, Focus, HELP, RUMOUR, SUSPECT, focus};
use super::ring::{Disc, Formation, Ring};
use super::traffic::shown_request;
use super::{longest_name, short_name};
use crate::World;
use crate::actions::REQUEST_TIMEOUT;
use crate::member::{Detector, Node, Timer};
use crate::model::State;
use crate::settings::Method;
use crate::trace::Belief;
use crate::trace::probes::{self, Outcome, ProbeTrail};
use cluster::{MOST_LETTERED, NodeId};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::grouped;
use explainer::words::seconds;
use sim::Micros;
use sketch::sizes::{HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, WIRE};

const MIN_RADIUS_WITH_OPINION: Em = Em(1.4);
/// An opinion that names a member, such as “C dead”, is longer.
const MIN_RADIUS_WITH_VERDICT: Em = Em(2.0);
/// A smaller node has no room for its name beside the badge of a crash.
const MIN_RADIUS_WITH_BADGE: Em = Em(1.15);
/// Between a dot of a crowd and the circle that marks it.
const MARK_GAP_PX: f32 = 2.0;

/// A timer that runs around a node.
pub struct Countdown {
    /// The share of its time that is left.
    left: f32,
    pub colour: Token,
    pub words: String,
}

pub fn draw(sketch: &mut Sketch, world: &World, ring: &Ring, highlighted: Option<NodeId>) {
    if ring.formation == Formation::Crowd {
        draw_crowd(sketch, world, ring, highlighted);
    }
    for (id, node) in world.nodes().filter(|(id, _)| ring.is_large(*id)) {
        draw_node(sketch, world, ring, id, node);
    }
}

fn draw_node(sketch: &mut Sketch, world: &World, ring: &Ring, id: NodeId, node: &Node) {
    /// Shares of the node's radius, or of the square around it.
    const TIMER_WIDTH: f32 = 0.2;
    const CROSS_ARM: f32 = 0.4;
    const RACK: f32 = 0.66;
    const KEPT_CLEAR: f32 = 0.75;
    let Disc { centre, radius } = ring.disc(id);
    let area = Area::of_disc(centre, radius);
    let look = beliefs::look(world, id, node);
    sketch.hit_area(area, cluster::node(id), &world.name(id));
    sketch.keep_clear(area.scaled(KEPT_CLEAR));
    if let Some(timer) = countdown(world, ring, id) {
        sketch.timer_ring(
            centre,
            radius + (radius * TIMER_WIDTH).clamp(3.5, 7.5),
            timer.left,
            timer.colour,
        );
    }

    sketch.circle(centre, radius, Style::filled(Token::Card));
    if ring.hub == Some(id) {
        sketch.server(area.scaled(RACK), look);
    } else if look == Look::Down && !has_name(sketch, ring, id) {
        sketch.circle(centre, radius, look.style());
        sketch.cross(centre, radius * CROSS_ARM);
    } else {
        sketch.node(centre, radius, look, "", "");
        label_node(sketch, world, ring, id, node, look);
    }
}

/// Writes a node's name on it, and its opinion if there is room.
fn label_node(
    sketch: &mut Sketch,
    world: &World,
    ring: &Ring,
    id: NodeId,
    node: &Node,
    look: Look,
) {
    let names_only_first_node = ring.formation == Formation::Circle
        && world.settings.method == Method::AllToAll
        && focus(world) == Focus::Routine;
    if names_only_first_node && id > 0 {
        return;
    }

    let Disc { centre, radius } = ring.disc(id);
    let area = Area::of_disc(centre, radius);
    let shows_opinion =
        ring.formation == Formation::Mesh && has_opinion_inside(sketch, world, radius);
    let (text, room) = if shows_opinion {
        let text = large_name(sketch, world, id, radius).over(opinion(world, id, node));
        (text, area.padded(radius / 8.0, radius / 4.0))
    } else {
        (small_name(sketch, world, id, radius), area.grown(sketch.space.small))
    };
    sketch.label(text.ink(look.text()).important(), Place::inside(room));
}

fn has_opinion_inside(sketch: &Sketch, world: &World, radius: f32) -> bool {
    let names_member = focus(world) == Focus::Member && world.count() <= MOST_LETTERED;
    let min_radius = if names_member { MIN_RADIUS_WITH_VERDICT } else { MIN_RADIUS_WITH_OPINION };
    radius >= min_radius * sketch.em
}

/// Writes an opinion beside each node that is too small to hold it, unless the node still has its
/// initial belief.
pub fn label_opinions(sketch: &mut Sketch, world: &World, ring: &Ring) {
    if ring.formation != Formation::Mesh || focus(world) != Focus::Member {
        return;
    }
    for (id, node) in world.nodes() {
        let Disc { centre, radius } = ring.disc(id);
        if !has_opinion_inside(sketch, world, radius)
            && beliefs::look(world, id, node) != Look::Plain
        {
            let area = Area::of_disc(centre, radius);
            let outside =
                if centre.x < ring.centre.x { Place::left_of(area) } else { Place::right_of(area) };
            // A verdict may hide an arrow.
            let is_verdict = Belief::about(world.record.tracked.subject, node) == Belief::Dead;
            let text = opinion(world, id, node);
            sketch.label(
                if is_verdict { text.on_patch() } else { text },
                Place::below(area).or(outside).or(Place::above(area)),
            );
        }
    }
}

fn large_name(sketch: &Sketch, world: &World, id: NodeId, radius: f32) -> Text {
    const LETTERS_OF_RADIUS: f32 = 0.6;
    const MAX_TEXT_SCALE: f32 = 1.55;
    Text::name(&world.name(id)).scaled((LETTERS_OF_RADIUS * radius / sketch.em).min(MAX_TEXT_SCALE))
}

/// In small discs, all names have the size and the form in which the longest fits.
fn small_name(sketch: &Sketch, world: &World, id: NodeId, radius: f32) -> Text {
    const WIDTH_OF_RADIUS: f32 = 1.5;
    const LETTERS_OF_RADIUS: f32 = 0.8;
    const MAX_TEXT_SCALE: f32 = 1.2;
    let name = world.name(id);
    let longest = longest_name(sketch, world);
    let scale = (WIDTH_OF_RADIUS * radius / longest)
        .min(LETTERS_OF_RADIUS * radius / sketch.em)
        .min(MAX_TEXT_SCALE);
    Text::name(if longest < 2.0 * radius { &name } else { short_name(&name) }).scaled(scale)
}

/// Whether a node has its name on it, even when it is down.
pub fn has_name(sketch: &Sketch, ring: &Ring, id: NodeId) -> bool {
    ring.is_large(id) && ring.disc(id).radius >= MIN_RADIUS_WITH_BADGE * sketch.em
}

/// What a node believes, for the line under its name. Its colour says the same.
fn opinion(world: &World, id: NodeId, node: &Node) -> Text {
    let subject = world.record.tracked.subject;
    let name = world.name(subject);
    if !world.is_up(id) {
        return Text::new("").optional();
    }
    let text = match focus(world) {
        Focus::Member if id != subject && world.count() <= MOST_LETTERED => {
            match Belief::about(subject, node) {
                Belief::Suspect(_) => {
                    Text::soft(&format!("{name} suspect")).or(&format!("{name} dead?")).or("unsure")
                }
                Belief::Nothing => Text::soft(&format!("forgot {name}")).or(&format!("no {name}")),
                belief => Text::soft(&format!("{name} {}", beliefs::word(belief))),
            }
        }
        Focus::Partition => Text::soft(&format!("lists {}", beliefs::listed_count(world, node))),
        _ => Text::new(""),
    };
    text.optional()
}

/// The suspicion timer of a node, as its start and its end, unless the suspicion is settled.
pub fn suspicion_timer(world: &World, id: NodeId, suspect: NodeId) -> Option<(Micros, Micros)> {
    let Detector::Swim(member) = &world.node(id)?.detector else { return None };
    let is_pending = |timer| match timer {
        Timer::Suspicion(of, version, _) => of == suspect && member.version(of) == version,
        _ => false,
    };
    world.timers(id).find(|(timer, ..)| is_pending(*timer)).map(|(_, from, until)| (from, until))
}

impl Countdown {
    fn running(
        now: Micros,
        (from, until): (Micros, Micros),
        colour: Token,
        name: &str,
    ) -> Countdown {
        let words = if now < until {
            format!("{name} {}", seconds(until - now))
        } else {
            "timed out".into()
        };
        Countdown { left: 1.0 - between(now, from, until), colour, words }
    }
}

/// The timer to draw around a node, if any. It is for a request, a probe or a missing heartbeat.
pub fn countdown(world: &World, ring: &Ring, id: NodeId) -> Option<Countdown> {
    if let Some(request) = shown_request(world) {
        let is_waiting = id == request.entry && world.record.requests.last() == Some(&false);
        let span = (request.at, request.at + REQUEST_TIMEOUT);
        return is_waiting.then(|| Countdown::running(world.now, span, Token::Blue, "timeout"));
    }
    if !world.is_up(id) {
        return None;
    }
    match probes::shown(world) {
        Some(trail) if trail.probe.origin == id => probe_countdown(world, trail),
        Some(_) => None,
        None => heartbeat_countdown(world, ring, id),
    }
}

/// The timer of the node that started a probe. After a refutation, it shows the time that was left.
fn probe_countdown(world: &World, trail: &ProbeTrail) -> Option<Countdown> {
    let now = world.now;
    let verdict_due = trail.ends + world.settings.suspicion_time.micros();
    Some(match trail.outcome {
        Outcome::Open if now < trail.ping_ends => {
            Countdown::running(now, (trail.began, trail.ping_ends), Token::Ink, "timeout")
        }
        Outcome::Open => Countdown::running(now, (trail.ping_ends, trail.ends), HELP, "timeout"),
        Outcome::Suspected => {
            let span = suspicion_timer(world, trail.probe.origin, trail.probe.target)?;
            Countdown::running(now, span, SUSPECT, "timeout in")
        }
        Outcome::Refuted(at) if at < verdict_due => {
            let words = format!("{} to spare", seconds(verdict_due - at));
            Countdown { left: 1.0 - between(at, trail.ends, verdict_due), colour: SUSPECT, words }
        }
        _ => return None,
    })
}

/// How long a node will still wait for the member's next heartbeat. In a large cluster, only the
/// monitor shows that.
fn heartbeat_countdown(world: &World, ring: &Ring, id: NodeId) -> Option<Countdown> {
    let Detector::Heartbeats(table) = &world.node(id)?.detector else { return None };
    let subject = world.record.tracked.subject;
    let is_shown = ring.hub.map_or(world.count() <= MOST_LETTERED, |hub| hub == id);
    let is_waiting =
        focus(world) == Focus::Member && id != subject && table.state(subject) == State::Alive;
    if !is_shown || !is_waiting {
        return None;
    }

    let age = table.ages.get(usize::from(subject))?;
    let left = beliefs::timeout_share_left(world, *age);
    Some(Countdown { left, colour: SUSPECT, words: format!("timeout for {}", world.name(subject)) })
}

/// Draws each node as a dot, and circles those that are faulty, enlarged or highlighted.
fn draw_crowd(sketch: &mut Sketch, world: &World, ring: &Ring, highlighted: Option<NodeId>) {
    let ink_of = |look: Look| match look {
        Look::Solid(colour) => colour.into(),
        Look::Tinted(colour) => Ink::with_alpha(colour, 200),
        Look::Plain => Ink::with_alpha(Token::Soft, 80),
        Look::Ghost(_) | Look::Down => Token::Line.into(),
    };

    // Dots of the same colour are drawn as one shape, which keeps the scene small.
    let mut groups: Vec<(Ink, Vec<Point>)> = Vec::new();
    let mut troubled = Vec::new();
    for (id, node) in world.nodes().filter(|(id, _)| ring.hub != Some(*id)) {
        let ink = ink_of(beliefs::look(world, id, node));
        let Disc { centre: at, radius } = ring.home(id);
        match groups.iter_mut().find(|(known, _)| *known == ink) {
            Some((_, dots)) => dots.push(at),
            None => groups.push((ink, vec![at])),
        }
        let has_fault = world.fault_label(id).is_some();
        if has_fault || highlighted == Some(id) {
            sketch.hit_area(Area::around(at, radius, radius), cluster::node(id), &world.name(id));
        }
        if has_fault {
            troubled.push(at);
        }
    }

    for (ink, dots) in groups {
        sketch.dots(dots, ring.radius, ink);
    }
    for &(id, at) in &ring.close_up {
        sketch.line(
            ring.home(id).centre,
            at,
            Style::line(Ink::with_alpha(Token::Soft, 70), HAIRLINE).dashed(),
        );
        sketch.circle(ring.home(id).centre, ring.radius + MARK_GAP_PX, Style::line(WIRE, THIN));
    }
    for at in troubled {
        sketch.circle(at, ring.radius + MARK_GAP_PX, Style::line(Token::Red, MEDIUM));
    }
    if let Some(id) = highlighted {
        sketch.circle(
            ring.home(id).centre,
            ring.radius + MARK_GAP_PX,
            Style::line(Token::Ink, MEDIUM),
        );
    }
    if ring.close_up.is_empty() && ring.hub.is_none() && world.network.is_whole() {
        draw_headcount(sketch, world, ring);
    }
}

/// How many know the news, in the middle of a crowd.
fn draw_headcount(sketch: &mut Sketch, world: &World, ring: &Ring) {
    /// The number's height, as a share of the cluster's shorter side, and its limits in text sizes.
    const NUMBER_OF_RING: f32 = 0.095;
    const MIN_TEXT_SCALE: f32 = 1.4;
    const MAX_TEXT_SCALE: f32 = 2.2;
    let tracked = &world.record.tracked;
    let of_all = |verb: &str| format!("of {} {verb}", grouped(tracked.audience as i64));
    let (count, colour, words) = match focus(world) {
        Focus::Rumour => (tracked.informed_count(), RUMOUR, of_all("know")),
        Focus::Newcomer => (tracked.informed_count(), ALIVE, of_all("know")),
        Focus::Member => (tracked.informed_count(), DEAD, of_all("say dead")),
        Focus::Routine | Focus::Partition => (world.count(), Token::Ink, "nodes".into()),
    };
    let scale = (NUMBER_OF_RING * ring.area.shorter_side() / sketch.em)
        .clamp(MIN_TEXT_SCALE, MAX_TEXT_SCALE);
    let text =
        Text::name(&grouped(count as i64)).scaled(scale).ink(colour).over(Text::soft(&words));
    let plate = sketch.inside(sketch.area_of(&text, ring.centre).grown(sketch.space.medium));
    sketch.rect(plate, sketch.em, Style::filled(Ink::with_alpha(Token::Card, 225)));
    sketch.label(text, Place::at(ring.centre));
}
