//! The picture of the threshold above which an account's posts are not copied. Its horizontal axis
//! is the number of followers. At the top, each account is a dot in a pile. Below are two curves
//! (*lanes*) of what a threshold at each point would cost: the longest fan-out, and the lists read
//! for a feed. The threshold is a vertical line, which the reader can drag.

use super::Picture;
use crate::people::{CELEBRITY, colour, label, subject};
use crate::settings::{Action, Design, Setting, Settings, Show};
use crate::tail::Cost;
use crate::world::{FRESH_WITHIN, World};
use draw::scene::Token;
use explainer::words::{count, duration, number, quantity};
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, HAIRLINE, MARK_ARM, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Style, Text, Track, WIRE, tint};

const COLUMNS: f32 = 16.0;
const CURVE_POINTS: u16 = 160;
const LEFT_MARGIN: Em = Em(1.0);
const RIGHT_MARGIN: Em = Em(2.4);
/// The height of the piles, as a multiple of a lane's.
const PILES_WEIGHT: f32 = 1.8;
const COPIED: Token = Token::Blue;
const MERGED: Token = Token::Pink;

/// Followers from left to right, on a logarithmic scale from 1.
#[derive(Clone, Copy)]
struct Scale {
    left: f32,
    width: f32,
    log_of_most: f64,
}

impl Scale {
    fn new(settings: &Settings, picture_width: f32, em: f32) -> Scale {
        let left = LEFT_MARGIN * em;
        Scale {
            left,
            width: (picture_width - left - RIGHT_MARGIN * em).max(1.0),
            log_of_most: libm::log(settings.users.into()),
        }
    }

    fn share(self, followers: u64) -> f32 {
        (libm::log(followers.max(1) as f64) / self.log_of_most).min(1.0) as f32
    }

    fn x(self, followers: u64) -> f32 {
        self.left + self.width * self.share(followers)
    }

    fn followers_at(self, x: f32) -> u32 {
        let share = ((x - self.left) / self.width).clamp(0.0, 1.0);
        (libm::exp(f64::from(share) * self.log_of_most).round() as u32).max(1)
    }
}

/// Turns a drag into a new threshold.
pub struct DraggedThreshold;

impl Strokes<World> for DraggedThreshold {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        _view: &View,
        _point: (f32, f32),
    ) -> Option<Gesture> {
        (world.settings.show == Show::Tail).then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        _from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let threshold =
            Scale::new(&world.settings, view.width, view.text).followers_at(Point::from(to).x);
        let changes = vec![Setting::Design.to(Design::Mixed), Setting::Threshold.to(threshold)];
        if world.settings.show == Show::Tail { Ok(Drawn::Set(changes)) } else { Err("") }
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.show == Show::Tail { "Drag the threshold to the left or right." } else { "" }
    }
}

impl Picture<'_> {
    pub(super) fn draw_tail(&mut self, drag: Option<Drag>, shows_wait: bool, shows_costs: bool) {
        let world = self.world;
        let scale = Scale::new(&world.settings, self.sketch.frame().w, self.em);
        let dragged = drag.map(|drag| scale.followers_at(Point::from(drag.to).x));
        let threshold = dragged.unwrap_or(world.threshold());
        let has_piles = !shows_costs || self.sketch.size != Size::Phone;
        let tracks = [
            Track::fixed(PILL_HEIGHT * self.em),
            Track::share(if has_piles { PILES_WEIGHT } else { 0.0 }),
            self.sketch.lines(1),
            Track::rest().only_if(shows_wait),
            Track::rest().only_if(shows_costs),
        ];
        let [head, piles, axis, fan_out, lists] =
            Area { x: scale.left, w: scale.width, ..self.sketch.stage() }
                .rows(self.sketch.space.small, tracks);

        if has_piles {
            self.draw_piles(piles, scale, threshold);
        }
        self.draw_axis(piles.bottom_left(), axis, scale);
        let wait = |cost: &Cost| (cost.longest_fan_out as f64, duration(cost.longest_fan_out));
        if shows_costs {
            self.draw_promise(fan_out, scale);
        }

        if shows_wait {
            self.draw_lane(fan_out, scale, threshold, ("Longest fan-out", COPIED), &wait);
        } else {
            self.point_at_tail(piles, scale, threshold);
        }

        // Without timelines, there is none to read.
        let is_on_read = !world.settings.has_timelines() && dragged.is_none();
        let read = |cost: &Cost| {
            let words =
                if is_on_read { number(world.settings.follows + 1) } else { quantity(cost.lists) };
            (cost.lists, words)
        };
        if shows_costs {
            self.draw_lane(lists, scale, threshold, ("Lists per feed", MERGED), &read);
        }

        if dragged.is_some() || world.settings.design == Design::Mixed {
            let top = Point { x: scale.x(threshold.into()), ..head.middle() };
            let style = Style::line(Token::Ink, MEDIUM);
            // Labels among the piles avoid the line. Below them, it passes behind labels.
            self.sketch.line(top, Point { y: piles.bottom(), ..top }, style);
            if shows_wait {
                let lanes = Area::from(top).in_row(fan_out.union(lists));
                self.sketch.line_behind_labels(lanes.top_left(), lanes.bottom_left(), style);
            }
            let words = format!("threshold {}", number(threshold as usize));
            self.sketch
                .label(Text::tag(&words, Look::Solid(Token::Ink)).important(), Place::at(top));
        }
    }

    /// A note on the largest account that is still copied.
    fn point_at_tail(&mut self, piles: Area, scale: Scale, threshold: u32) {
        let Some(largest) =
            self.world.tail.followers.iter().rfind(|followers| **followers <= threshold.into())
        else {
            return;
        };
        let before_threshold =
            piles.row(2, 5).left_part(scale.x(threshold.into()) - piles.x - self.em);
        let (_, band) = before_threshold.split_left(piles.w / 2.0);
        let words = Text::note("Few accounts are this large.").or("Tail").optional();
        let above_dot = piles.bottom() - 3.0 * (DOT_RADIUS * self.em);
        self.sketch.note(band, words, Point::new(scale.x(*largest).min(band.right()), above_dot));
    }

    fn draw_axis(&mut self, origin: Point, numbers: Area, scale: Scale) {
        let style = Style::line(WIRE, THIN);
        self.sketch.line(origin, origin.right(scale.width), style);
        let users = self.world.settings.users as usize;
        for tick in [1, 10, 100, 1_000].into_iter().filter(|tick| *tick <= users) {
            let at = Point { x: scale.x(tick as u64), ..origin };
            self.sketch.line(at, Point { y: numbers.y, ..at }, style);
            let words = if tick == 1 {
                Text::soft("0–1 followers")
            } else {
                Text::soft(&number(tick)).optional()
            };
            self.sketch.label(words, Place::at(Point { y: numbers.middle().y, ..at }));
        }
    }

    /// Shades the thresholds with which no fan-out takes longer than `FRESH_WITHIN`.
    fn draw_promise(&mut self, lane: Area, scale: Scale) {
        let world = self.world;
        let is_kept = |followers: &u64| {
            world.tail.cost(*followers as u32, world.settings.workers).longest_fan_out
                <= FRESH_WITHIN
        };
        let Some(&too_many) =
            world.tail.followers.get(world.tail.followers.partition_point(is_kept))
        else {
            return;
        };
        let fast_enough = lane.left_part(scale.x(too_many.saturating_sub(1)) - lane.x);
        let (_, kept) = fast_enough.split_top(PILL_HEIGHT * self.em);
        self.sketch.rect(kept, 0.0, Style::filled(tint(Token::Green)));
        let words = Text::soft("within the promised 5 s").or("within 5 s");
        self.sketch.label(words, Place::inside(kept));
    }

    /// A dot for each account, in the column of its followers.
    fn draw_piles(&mut self, area: Area, scale: Scale, threshold: u32) {
        let em = self.em;
        let world = self.world;
        // Columns are counted from the threshold, so that each lies on one side of it.
        let edge = scale.x(threshold.into());
        let width = area.w / COLUMNS;
        let left_of =
            |followers: u64| edge + width * (((scale.x(followers) - edge) / width).ceil() - 1.0);
        let piles = || world.tail.followers.chunk_by(|a, b| a == b || left_of(*a) == left_of(*b));
        let highest = piles().map(<[u64]>::len).max().unwrap_or(1);

        // Alone in its column, the celebrity has only its star.
        for pile in piles().filter(|pile| **pile != [world.followers(CELEBRITY) as u64]) {
            let Some(&followers) = pile.last() else { continue };
            let room = self
                .sketch
                .inside(Area { x: left_of(followers), w: width, ..area })
                .inset(HAIRLINE);
            let is_merged = threshold == 0 || followers > threshold.into();
            self.sketch.pile(
                room,
                pile.len(),
                highest,
                DOT_RADIUS * em,
                if is_merged { MERGED } else { COPIED },
            );
        }

        let merged = if threshold == 0 {
            world.tail.followers.len()
        } else {
            world.tail.cost(threshold, 1).merged_accounts
        };
        let key = |accounts: usize, fate: &str, hue: Token| {
            Text::name(&(count(accounts, "account") + fate))
                .or(&(number(accounts) + fate))
                .small()
                .ink(hue)
        };

        let copied = world.tail.followers.len() - merged;
        let key = key(copied, " copied", COPIED).over(key(merged, " merged on read", MERGED));
        let before_line = area.left_part(edge - area.x - self.sketch.space.medium);
        let place = Place::aligned_in(area, 1.0, 0.0).or(Place::aligned_in(before_line, 1.0, 0.0));
        self.sketch.label(key, place.within(area.w / 2.0));

        let x = left_of(world.followers(CELEBRITY) as u64) + width / 2.0;
        let star = Area::of_disc(Point::new(x, area.bottom() - em), BADGE_RADIUS * em);
        self.sketch.hit_area(star, subject(CELEBRITY), &label(CELEBRITY));
        self.draw_author_symbol(star.middle(), star.w / 2.0 - THIN, CELEBRITY, colour(CELEBRITY));
        self.sketch
            .label(Text::soft("celebrity").on_patch(), Place::above(star.moved(star.w / 4.0, 0.0)));
    }

    /// Draws the curve of a cost over all thresholds, and marks the present one. `measure` gives
    /// the cost's value and its wording.
    fn draw_lane(
        &mut self,
        area: Area,
        scale: Scale,
        threshold: u32,
        (title, hue): (&str, Token),
        measure: &dyn Fn(&Cost) -> (f64, String),
    ) {
        let world = self.world;
        let (head, plot) = area.split_top(PILL_HEIGHT * self.em);
        let cost = |threshold: u32| measure(&world.tail.cost(threshold, world.settings.workers));
        let value_at = |threshold: u32| cost(threshold).0;
        let top = value_at(0).max(value_at(u32::MAX)).max(1.0);
        let point =
            |x: f32, value: f64| Point::new(x, plot.bottom() - plot.h * (value / top) as f32);
        let xs = (0..=CURVE_POINTS)
            .map(|point| plot.x + plot.w * f32::from(point) / f32::from(CURVE_POINTS));
        let curve = Path::through(xs.map(|x| point(x, value_at(scale.followers_at(x)))));
        let under_curve =
            curve.clone().line_to(plot.bottom_right()).line_to(plot.bottom_left()).close();
        self.sketch.path(&under_curve, Style::filled(tint(hue)));
        self.sketch.path(&curve, Style::line(hue, MEDIUM));

        let (value, words) = cost(threshold);
        let spot = Area::of_disc(point(scale.x(threshold.into()), value), MARK_ARM * self.em);
        self.sketch.circle(
            spot.middle(),
            spot.w / 2.0,
            Style::filled(hue).outlined(Token::Card, THIN),
        );
        let title = Text::name(&format!("{title}: {words}")).small().ink(hue);
        let is_left_free = spot.x > head.x + self.sketch.width_of(&title);
        self.sketch
            .label(title, if is_left_free { Place::left_in(head) } else { Place::right_in(head) });
    }
}
