//! A balancer's *face*: the drawing inside its housing that shows how it made its latest decision.
//!
//! Each family of policies has its own: a `wheel` for round robin, `dice` for random choices, a
//! `tally` of the servers' loads, or a `hash`. A *chip* is a small square with a server's letter.

mod dice;
mod hash;
mod tally;
mod wheel;

use super::lane::{Lane, draw_chip, letter, look_of};
use crate::policy::{Balancer, Family};
use crate::trail::{Decision, Reason};
use draw::motion::{between, ease};
use draw::scene::{Ink, Token};
use sim::{MS, Micros};
use sketch::sizes::{BADGE_RADIUS, MEDIUM};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, hue};

/// How long a pointer or a beam moves after a decision.
const SETTLES_IN: Micros = 110 * MS;

/// What is needed to draw one balancer's face.
struct Face<'a> {
    lane: &'a Lane<'a>,
    balancer: &'a Balancer,
    decision: Option<&'a Decision>,
    centre: Point,
    /// The room for round faces.
    radius: f32,
    /// The room for rectangular faces.
    area: Area,
}

impl Face<'_> {
    fn servers(&self) -> usize {
        self.balancer.known.len()
    }

    fn chosen(&self) -> Option<usize> {
        self.decision.map(|decision| decision.server)
    }

    fn look_of(&self, server: usize) -> Look {
        look_of(server, self.chosen() == Some(server), self.balancer.uses(server))
    }

    /// A server's load as the balancer saw it when it decided.
    fn load(&self, server: usize) -> u64 {
        self.decision
            .and_then(|decision| decision.loads.get(server).copied())
            .unwrap_or_else(|| self.balancer.load(server))
    }

    /// How far the movement after the latest decision has come, from 0 to 1.
    fn progress(&self) -> f32 {
        let Some(decision) = self.decision else { return 1.0 };
        ease(between(self.lane.now(), decision.at, decision.at + SETTLES_IN))
    }

    /// The point that is these multiples of the radius to the right of the centre, and below it.
    fn at(&self, right: f32, down: f32) -> Point {
        self.centre.moved(right * self.radius, down * self.radius)
    }
}

pub fn draw(sketch: &mut Sketch, lane: &Lane, balancer_id: usize) {
    let Sketch { em, space, .. } = *sketch;
    let housing = lane.housing_of(balancer_id);
    let settings = &lane.pool.settings;
    let centre = housing.area.middle();
    let height = housing.area.h;
    let area = if housing.is_disc() {
        Area::around(centre, height * 0.74, height * 0.64)
    } else {
        let timer_width = if lane.report_age().is_some() { 2.0 * (BADGE_RADIUS * em) } else { 0.0 };
        housing.area.inset(space.small).split_left(timer_width).1
    };
    if settings.keeps_connections() {
        // The connections that run through the housing are its face.
        let title = Text::soft("open connections").or("connections").optional();
        return sketch.label(title, Place::at(area.top_middle()).within(area.w));
    }
    let balancer = &lane.pool.balancers[balancer_id];
    let decision = lane.decision(balancer_id);
    // Scales are lower than they are wide, so a panel has room for larger ones than a disc of its
    // height.
    let has_wide_scales = !housing.is_disc() && settings.policy.family() == Family::TwoDice;
    let radius = (height * if has_wide_scales { 0.58 } else { 0.5 }).min(housing.area.w / 2.0);
    let face = Face { lane, balancer, decision, centre, radius, area };

    match decision {
        Some(decision) if decision.reason == Reason::Cookie => draw_sticky(sketch, &face, decision),
        Some(decision) if decision.reason == Reason::Path => draw_path_rule(sketch, &face),
        _ => {
            let is_cramped = !housing.is_disc() && lane.report_age().is_some();
            draw_policy(sketch, &face, settings.policy.family(), is_cramped);
        }
    }
}

/// `is_cramped` says that the face shares a low housing with the timer of the load reports.
fn draw_policy(sketch: &mut Sketch, face: &Face, family: Family, is_cramped: bool) {
    match family {
        Family::FewestOpen | Family::TwoDice if is_cramped => draw_pick(sketch, face),
        Family::Turns => wheel::draw(sketch, face),
        Family::OneDie => dice::draw_one(sketch, face),
        Family::TwoDice => dice::draw_scales(sketch, face),
        Family::HashTable => hash::draw_table(sketch, face),
        Family::HashRing => hash::draw_ring(sketch, face),
        Family::FewestOpen | Family::FirstFree | Family::Fastest | Family::FewestBytes => {
            tally::draw(sketch, face, family)
        }
    }
}

/// The latest pick in words, for a panel that is too low for scales or counts beside its timer.
fn draw_pick(sketch: &mut Sketch, face: &Face) {
    const MAX_CHIP_SIZE: Em = Em(1.8);
    let Some(decision) = face.decision else { return };
    let text = match decision.pair {
        Some((first, second)) => {
            let [first, second] = [first, second].map(letter);
            Text::new(&format!("better of {first}, {second}:")).or(&format!("{first}, {second}:"))
        }
        None => Text::new("lowest report:").or("best:"),
    };
    let (words, chip) = face.area.split_right(face.area.h.min(MAX_CHIP_SIZE * sketch.em));
    sketch.label(text.small().optional(), Place::inside(words));
    draw_chip(sketch, chip.fitted(1.0), decision.server, face.look_of(decision.server));
}

fn draw_sticky(sketch: &mut Sketch, face: &Face, decision: &Decision) {
    const MIN_RADIUS_WITH_WORDS: Em = Em(3.0);
    let has_words = face.radius >= MIN_RADIUS_WITH_WORDS * sketch.em;
    draw_cookie(
        sketch,
        face.at(0.0, if has_words { -0.2 } else { 0.0 }),
        face.radius / 2.0,
        decision.server,
    );
    if has_words {
        let text =
            Text::soft(&format!("cookie of user {}", u32::from(decision.user) + 1)).or("cookie");
        sketch.label(text, Place::at(face.at(0.0, 0.52)).within(face.area.w));
    }
}

/// A cookie that names a server.
pub fn draw_cookie(sketch: &mut Sketch, centre: Point, radius: f32, server: usize) {
    /// Each crumb's angle in turns, and its distance from the centre as a share of the radius.
    const CRUMBS: [(f32, f32); 7] = [
        (0.02, 0.74),
        (0.17, 0.68),
        (0.3, 0.76),
        (0.45, 0.7),
        (0.6, 0.75),
        (0.73, 0.68),
        (0.88, 0.72),
    ];
    sketch.circle(centre, radius, Look::Tinted(hue(server)).style());
    // A small cookie has room only for its letter.
    if radius >= sketch.em {
        let crumbs = CRUMBS.map(|(turn, out)| centre.on_circle(radius * out, turn));
        sketch.dots(crumbs, radius * 0.09, Ink::with_alpha(hue(server), 220));
    }
    let text = Text::name(&letter(server)).scaled(0.8 * radius / sketch.em).optional();
    sketch.label(text, Place::inside(Area::of_disc(centre, radius)));
}

/// Shows that the request went to server A because of its path.
fn draw_path_rule(sketch: &mut Sketch, face: &Face) {
    sketch.label(
        Text::name("/reports").shrinking(),
        Place::at(face.at(0.0, -0.45)).within(face.area.w),
    );
    sketch.arrow(face.at(0.0, -0.2), face.at(0.0, 0.2), Style::line(Token::Ink, MEDIUM));
    draw_chip(sketch, Area::of_disc(face.at(0.0, 0.48), face.radius * 0.22), 0, face.look_of(0));
}
