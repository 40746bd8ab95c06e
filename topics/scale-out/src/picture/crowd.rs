//! Draws the users as a round crowd that grows with their number. Its figures are spread like the
//! seeds of a sunflower. They are people while there are few, and dots after that.

use super::labels::alarming_if;
use super::{CELEBRITY, Extra, Picture, REQUESTS};
use crate::MOST_USERS;
use crate::world::users_in_words;
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::grouped;
use explainer::map::Component;
use explainer::words::{abbreviated, whole_percent};
use sketch::sizes::{BADGE_RADIUS, MEDIUM, THIN};
use sketch::{Area, Path, Point, Style, Text, hue};

/// The angle between two seeds of a sunflower, in turns. It spreads any number of figures evenly
/// over a disc.
const GOLDEN_ANGLE: f32 = 0.381_966;
/// The radius of the smallest crowd, as a share of the largest one's.
const MIN_CROWD_SHARE: f32 = 0.3;
/// The figures grow with this power of the users.
const FIGURES_EXPONENT: f32 = 0.42;
/// With fewer square pixels of the radius for each, the figures would melt into a disc.
const LEAST_ROOM_PER_FIGURE: f32 = 3.0;
/// A figure's size, as a share of the radius of its part of the disc.
const FIGURE_SHARE: f32 = 1.12;
/// The radius of a figure that is only a dot, as a share of its size.
const DOT_SHARE: f32 = 0.47;
/// The celebrity's radius, as a share of the crowd's.
const CELEBRITY_SHARE: f32 = 0.36;
/// Rates in this range are rounded to whole numbers, since a third digit would be false precision.
const WHOLE_RATES: std::ops::Range<f32> = 10.0..100.0;
const ZOOMED_SCALE: f32 = 1.38;
const LOGGED_OUT: Ink = Ink::with_alpha(Token::Soft, 80);

pub struct Crowd {
    centre: Point,
    radius: f32,
    figures: usize,
}

impl Crowd {
    /// The largest crowd fills the room.
    pub fn new(room: Area, users: f32) -> Crowd {
        let users = users.max(1.0);
        let largest = room.shorter_side() / 2.0;
        let magnitude = libm::log10f(users) / libm::log10f(MOST_USERS as f32);
        let figures = (libm::powf(users, FIGURES_EXPONENT) / 2.0)
            .min(largest * largest / LEAST_ROOM_PER_FIGURE);
        let radius = largest * lerp(MIN_CROWD_SHARE, 1.0, magnitude);
        Crowd { centre: room.middle(), radius, figures: figures.max(1.0) as usize }
    }

    /// The crowd, with the gap at which its streams begin.
    pub fn disc(&self) -> Area {
        Area::of_disc(self.centre, self.radius + MEDIUM)
    }

    /// The place of a figure, and its direction from the centre in turns.
    fn place(&self, figure: usize) -> (Point, f32) {
        let turn = (figure as f32 * GOLDEN_ANGLE).fract();
        let distance = (self.radius - self.figure_size() / 2.0)
            * ((figure as f32 + 0.5) / self.figures as f32).sqrt();
        let place =
            if self.figures == 1 { self.centre } else { self.centre.on_circle(distance, turn) };
        (place, turn)
    }

    fn figure_size(&self) -> f32 {
        FIGURE_SHARE * self.radius / (self.figures as f32).sqrt()
    }
}

impl Picture<'_> {
    /// The crowd on the continent of the first data centre.
    pub(super) fn near_crowd(&self) -> Crowd {
        let room = self.layout.on_axis(self.layout.users);
        let crowd = Crowd::new(room, self.animated("users"));
        let scale = if self.layout.is_zoomed() { ZOOMED_SCALE } else { 1.0 };
        Crowd { radius: (scale * crowd.radius).min(room.shorter_side() / 2.0), ..crowd }
    }

    pub(super) fn draw_near_users(&mut self) {
        let crowd = self.near_crowd();
        let disc = Area::of_disc(crowd.centre, crowd.radius);
        let badge = BADGE_RADIUS * self.em;
        self.mark_subject(Component::Users, self.with_caption(disc));
        let logged_out =
            if self.layout.shows(Extra::Sessions) { self.world.logged_out() as f32 } else { 0.0 };
        self.draw_crowd(&crowd, self.session_groups(), logged_out);

        if self.world.system.hot_percent > 0 {
            self.draw_celebrity(crowd.centre, (CELEBRITY_SHARE * crowd.radius).max(badge));
        }
        self.draw_users_caption(disc.bottom_middle(), logged_out);
    }

    /// The number of users, and their requests a second or the share that is logged out.
    fn draw_users_caption(&mut self, top: Point, logged_out: f32) {
        let layout = &self.layout;
        // The stream of distant users passes on the right.
        let right = if layout.shows(Extra::Ocean) {
            layout.internet.middle().x - self.sketch.space.medium
        } else {
            layout.site.x
        };
        let users = abbreviated(self.value("users"));
        let name = Text::name(&users_in_words(self.world.system.users))
            .or(&format!("{users} users"))
            .or(&users);
        let detail = if logged_out > 0.0 && self.world.unreachable() == 0.0 {
            let share = whole_percent(logged_out);
            alarming_if(
                true,
                Text::soft(&format!("{share} logged out")).or(&format!("{share} out")),
            )
        } else {
            let rate = self.value("requests");
            let long = if WHOLE_RATES.contains(&rate) {
                grouped(rate.round() as i64)
            } else {
                self.format_value("requests")
            };
            let short = abbreviated(rate);
            let words =
                Text::soft(&format!("{long} requests/s")).or(&format!("{short} requests/s"));
            words.or(&format!("{long}/s")).or(&format!("{short}/s"))
        };
        self.caption_under(top, right - layout.users.x - self.sketch.space.small, name, detail);
    }

    /// Draws a crowd in `groups` sectors of different colours. The share `faded` of it is grey.
    pub(super) fn draw_crowd(&mut self, crowd: &Crowd, groups: usize, faded: f32) {
        const MAX_PERSONS: usize = 140;
        const MIN_PERSON_SIZE_PX: f32 = 5.0;
        let size = crowd.figure_size();
        let ink_at = |turn: f32| -> Ink {
            if turn < faded {
                LOGGED_OUT
            } else if groups <= 1 {
                REQUESTS.into()
            } else {
                hue((turn * groups as f32) as usize).into()
            }
        };
        let places = (0..crowd.figures).map(|figure| crowd.place(figure));
        if crowd.figures <= MAX_PERSONS && size >= MIN_PERSON_SIZE_PX {
            for (at, turn) in places {
                self.sketch.person(at, size, ink_at(turn));
            }
            return;
        }

        // All dots of one colour are a single shape.
        let places: Vec<_> = places.collect();
        for ink in (0..groups.max(1)).map(|group| hue(group).into()).chain([LOGGED_OUT]) {
            let dots = places.iter().filter(|(_, turn)| ink_at(*turn) == ink).map(|(at, _)| *at);
            self.sketch.dots(dots, DOT_SHARE * size, ink);
        }
    }

    /// A star on a disc.
    pub(super) fn draw_celebrity(&mut self, centre: Point, radius: f32) {
        self.sketch.circle(centre, radius, Style::filled(CELEBRITY).outlined(Token::Card, THIN));
        // The star's ten corners alternate between its tips and its notches.
        let corner = |index: usize| {
            let reach = if index.is_multiple_of(2) { 0.68 } else { 0.29 };
            centre.on_circle(radius * reach, index as f32 / 10.0)
        };
        self.sketch.path(&Path::through((0..10).map(corner)).close(), Style::filled(Token::Card));
    }
}
