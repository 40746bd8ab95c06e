//! The picture of friends of friends. The reader is in the middle of a disc, with a ring of dots
//! for each hop of the search, and an outer ring of all users who are not reached yet. A table on
//! the right has the numbers of each hop.

use super::Picture;
use super::posts::GOLDEN_TURN;
use crate::people::{READER, subject};
use crate::world::MOST_HOPS;
use draw::motion::{ease, lerp};
use draw::scene::{Ink, Token};
use explainer::words::{count, number, percent_number};
use sketch::sizes::{DOT_RADIUS, LINE_HEIGHT, MARK_ARM};
use sketch::{Area, Em, Path, Place, Point, Size, Style, Text, Track, faded, hue};

/// The inner and outer edge of a ring, as shares of the radius.
#[derive(Clone, Copy)]
struct Ring {
    inner: f32,
    outer: f32,
}

const fn ring(inner: f32, outer: f32) -> Ring {
    Ring { inner, outer }
}

/// The ring of each hop, after one to four hops.
const RINGS: [&[Ring]; MOST_HOPS] = [
    &[ring(0.55, 0.55)],
    &[ring(0.32, 0.32), ring(0.62, 0.78)],
    &[ring(0.18, 0.18), ring(0.36, 0.48), ring(0.58, 0.81)],
    &[ring(0.14, 0.14), ring(0.25, 0.32), ring(0.38, 0.6), ring(0.64, 0.84)],
];
const UNREACHED: Ring = ring(0.88, 0.99);
/// A prime above the number of users. Its multiples spread the popular accounts around the outer
/// ring.
const SHUFFLE: usize = 7_919;
/// A ring with more users than this has no lines to the ring before.
const MOST_LINES: usize = 1_200;
const LINE_WIDTH_PX: f32 = 0.8;
/// The opacity of the lines of the first hop, and of the second. Later ones are fainter still.
const FIRST_LINES_ALPHA: f32 = 170.0;
const SECOND_LINES_ALPHA: f32 = 80.0;

// Radii, as shares of the disc's. The radius of a user's dot is divided by the root of their
// number.
const READER_RADIUS: f32 = 0.085;
const FRIEND_RADIUS: f32 = 0.018;
const USER_RADIUS: f32 = 0.3;
const MIN_DOT_RADIUS_PX: f32 = 0.8;
const SECOND_HOP_GROWTH: f32 = 1.4;

const MIN_TABLE_WIDTH: Em = Em(9.6);
const MAX_TABLE_WIDTH: Em = Em(13.5);
const MAX_TABLE_HEIGHT: Em = Em(24.0);
/// The disc's width, as a multiple of the table's.
const DISC_WEIGHT: f32 = 2.2;

impl Ring {
    /// The position of one of `of` users in this ring of a disc.
    fn place(self, disc: Area, place: usize, of: usize) -> Point {
        // The golden ratio spreads the users evenly over the ring's width.
        let distance = lerp(self.inner, self.outer, (place as f32 * GOLDEN_TURN).fract());
        disc.middle().on_circle(distance * disc.w / 2.0, (place as f32 + 0.5) / of as f32)
    }
}

impl Picture<'_> {
    pub(super) fn draw_friends(&mut self) {
        let em = self.em;
        let world = self.world;
        let is_phone = self.sketch.size == Size::Phone;
        let note = self.sketch.note_row(if is_phone { 2 } else { 1 });

        // All hops are worded alike.
        let unit = if is_phone { "" } else { " new" };
        let [note, body] = self.sketch.stage().rows(self.sketch.space.tiny, [note, Track::rest()]);
        let table = Track::rest().at_least(MIN_TABLE_WIDTH * em).at_most(MAX_TABLE_WIDTH * em);
        let [disc, table] =
            body.columns(self.sketch.space.medium, [Track::share(DISC_WEIGHT), table]);
        let entries = table.flattened_to(MAX_TABLE_HEIGHT * em).grid(1, MOST_HOPS + 1, 0.0);

        let unreached = self.draw_rings(disc.fitted(1.0));
        for (index, hop) in world.hops.iter().enumerate() {
            let head = format!("hop {}: {}{unit}", index + 1, number(hop.reached.len()));
            self.draw_entry(
                entries.cell(index),
                hue(index),
                &head,
                &(count(hop.rows, "row") + " read"),
            );
        }

        self.draw_entry(
            entries.cell(world.hops.len()),
            Token::Soft,
            &count(unreached, "user"),
            "not reached",
        );

        let users = world.settings.users as usize;
        let reached = users - 1 - unreached;
        let share = percent_number(reached as f64 / users as f64);
        let words = match world.hops.len() {
            0 => "The reader, amid a dot for each other user.".into(),
            hops => format!(
                "Within {}: {}, {share}% of all.",
                count(hops, "hop"),
                count(reached, "user")
            ),
        };
        self.note(note, &words, None);
    }

    /// Returns the number of users who are not reached.
    fn draw_rings(&mut self, disc: Area) -> usize {
        let world = self.world;
        let centre = disc.middle();
        let radius = disc.w / 2.0;
        let users = world.settings.users as usize;

        // Each user's place in the outer ring. It is taken away once the user is reached.
        let mut outside: Vec<_> = (0..users)
            .map(|user| Some(UNREACHED.place(disc, user * SHUFFLE % users, users)))
            .collect();
        if let Some(reader) = outside.get_mut(READER as usize) {
            *reader = None;
        }
        let mut rings: Vec<Vec<Point>> = Vec::new();
        let moved = ease(self.shown_since(world.last_action));
        let ring_after =
            |hops: usize, index: usize| RINGS.get(hops.checked_sub(1)?)?.get(index).copied();
        for (index, hop) in world.hops.iter().enumerate() {
            let Some(ring) = ring_after(world.hops.len(), index) else { continue };
            // The earlier rings shrink to make room, and the users of the new one come from
            // outside.
            let (ring, progress) = match ring_after(world.hops.len() - 1, index) {
                Some(earlier) => {
                    let inner = lerp(earlier.inner, ring.inner, moved);
                    let outer = lerp(earlier.outer, ring.outer, moved);
                    (Ring { inner, outer }, 1.0)
                }
                None => (ring, moved),
            };

            let before = rings.last().map_or(std::slice::from_ref(&centre), Vec::as_slice);
            let mut lines = Path::default();
            let mut places = Vec::new();
            for (place, reached) in hop.reached.iter().enumerate() {
                let home =
                    outside.get_mut(reached.user as usize).and_then(Option::take).unwrap_or(centre);
                let at = home.along(ring.place(disc, place, hop.reached.len()), progress);
                if hop.reached.len() <= MOST_LINES
                    && let Some(from) = before.get(reached.via as usize)
                {
                    lines = lines.jump_to(*from).line_to(at);
                }
                places.push(at);
            }

            let full_alpha =
                if index == 0 { FIRST_LINES_ALPHA } else { SECOND_LINES_ALPHA / index as f32 };
            let alpha = full_alpha * progress;
            self.sketch
                .path(&lines, Style::line(Ink::with_alpha(hue(index), alpha as u8), LINE_WIDTH_PX));
            rings.push(places);
        }

        let size = (USER_RADIUS * radius / (users as f32).sqrt())
            .min(DOT_RADIUS * self.em)
            .max(MIN_DOT_RADIUS_PX);
        self.sketch.dots(outside.iter().flatten().copied(), size, faded(Token::Soft));
        for (index, places) in rings.into_iter().enumerate() {
            let size = match index {
                0 => FRIEND_RADIUS * radius,
                1 => SECOND_HOP_GROWTH * size,
                _ => size,
            };
            self.sketch.dots(places, size, hue(index));
        }

        let reader = READER_RADIUS * radius;
        self.sketch.hit_area(Area::of_disc(centre, reader), subject(READER), "The reader");
        self.sketch.circle(centre, reader, Style::filled(Token::Ink));
        self.sketch.person(centre, reader, Token::Card);
        outside.iter().flatten().count()
    }

    /// Draws a row of the table: a coloured dot, a heading and a remark under it.
    fn draw_entry(&mut self, row: Area, colour: Token, head: &str, remark: &str) {
        let line = LINE_HEIGHT * self.em;
        let (bullet, words) = row.flattened_to(2.0 * line).split_left(line);
        self.sketch.circle(bullet.row(0, 2).middle(), MARK_ARM * self.em, Style::filled(colour));
        self.sketch.label(Text::name(head).shrinking(), Place::left_in(words.row(0, 2)));
        self.sketch.label(Text::soft(remark), Place::starting_at(words.row(1, 2).left_middle()));
    }
}
