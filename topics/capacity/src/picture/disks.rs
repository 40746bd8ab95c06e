//! Draws storage as piles of disks, growing from left to right: a group for each year, and in each
//! group a pile for each copy.

use super::plan::Form;
use super::{Painter, baseline_style};
use crate::eval::Eval;
use crate::formula::factors;
use crate::quantity::Quantity;
use draw::scene::{Ink, Token};
use estimate::{Base, Dim};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track, faded, tint};

const YEAR_SECONDS: f64 = 365.0 * 86_400.0;
const MOST_COPIES: usize = 10;
const MOST_YEARS: usize = 10;
/// The number of groups for a time that is not a few whole years.
const USUAL_GROUPS: usize = 5;
/// Through how many lines a time and a number of copies are looked for.
const MOST_STEPS: usize = 4;
const MAX_PILE_WIDTH: Em = Em(3.2);
const MAX_SINGLE_PILE_WIDTH: Em = Em(6.0);
const DISK_HEIGHT: Em = Em(0.3);
const MIN_PILE_HEIGHT: Em = Em(1.8);
const NEW_DATA: Ink = Ink::with_alpha(Token::Green, 130);

pub struct Piles {
    /// For how long data is collected.
    pub seconds: Option<f64>,
    pub copies: usize,
    /// The share of the disks that holds data.
    filled: f64,
}

/// The value as a whole number from 1 to `most`, if it is one.
fn as_whole(value: f64, most: usize) -> Option<usize> {
    (1..=most).find(|whole| (value - *whole as f64).abs() < 1e-6)
}

impl Piles {
    /// Guesses from the factors of a line such as `rate × 5 years × 3 / 80%`: a duration is the
    /// time, a small whole number the copies, and a divisor below 1 how full the disks are. It
    /// follows a factor that is itself an amount of storage.
    pub fn of(eval: &Eval, line: usize) -> Piles {
        let mut piles = Piles { seconds: None, copies: 1, filled: 1.0 };
        let mut next = Some(line);
        for _ in 0..MOST_STEPS {
            for factor in next.take().map(|line| factors(eval, line)).unwrap_or_default() {
                if factor.divides {
                    if factor.dim.is_plain() && (0.1..1.0).contains(&factor.value) {
                        piles.filled = factor.value;
                    }
                } else if *factor.dim == Dim::of(Base::Time) {
                    piles.seconds = Some(factor.value);
                } else if factor.dim.is_plain() {
                    piles.copies =
                        piles.copies.max(as_whole(factor.value, MOST_COPIES).unwrap_or(1));
                } else {
                    next = next
                        .or(factor.line.filter(|used| eval.quantity(*used) == Quantity::Storage));
                }
            }
        }
        piles
    }

    /// The time in years, if that is a small whole number.
    pub fn years(&self) -> Option<usize> {
        as_whole(self.seconds? / YEAR_SECONDS, MOST_YEARS)
    }
}

impl Painter<'_> {
    pub fn piles(&self, sketch: &mut Sketch, body: Area, line: usize, piles: &Piles) {
        let axis = sketch.lines(1).optional().only_if(piles.seconds.is_some());
        let [room, axis] = body
            .rows(0.0, [Track::rest().at_least((MIN_PILE_HEIGHT * sketch.em).min(body.h)), axis]);
        let groups = piles.years().or(piles.seconds.map(|_| USUAL_GROUPS)).unwrap_or(1);
        let widest = if groups == 1 { MAX_SINGLE_PILE_WIDTH } else { MAX_PILE_WIDTH } * sketch.em;

        // Half a pile's width separates two groups.
        let step = piles.copies as f32 + 0.5;
        let width =
            (room.w / (step * groups as f32 - 0.5)).min(widest.max(room.h / 2.5)).min(room.h);
        let [height, earlier_height] = self.pile_heights(line, piles).map(|share| room.h * share);

        let mut group = room;
        for nth in 0..groups {
            let grown =
                room.bottom_part((height * (nth + 1) as f32 / groups as f32).max(width / 2.0));
            group = Area {
                x: room.x + width * step * nth as f32,
                w: width * piles.copies as f32,
                ..grown
            };
            for copy in 0..piles.copies {
                let pile = group.column(copy, piles.copies).padded(width / 24.0, 0.0);
                draw_pile(sketch, pile, piles.filled as f32, 1.0 / (nth + 1) as f32);
            }
        }

        if earlier_height > 0.0 && (earlier_height - height).abs() > HAIRLINE {
            sketch.rect(group.in_row(room.bottom_part(earlier_height)), 0.0, baseline_style());
        }

        if let Some(seconds) = piles.seconds
            && !axis.is_empty()
        {
            let after = || format!("after {}", estimate::count(seconds, &Dim::of(Base::Time)));
            let last =
                Text::soft(&piles.years().map_or_else(after, |years| format!("year {years}")))
                    .optional();
            let place = Area::around(group.middle(), sketch.width_of(&last), 0.0)
                .in_row(axis)
                .moved_into(axis);
            sketch.label(last, Place::inside(place));
            if piles.years().is_some_and(|years| years > 1) {
                sketch.label(Text::soft("year 1").optional(), Place::left_in(axis));
            }
        }
    }

    /// The bytes of one copy, now and in the baseline.
    fn bytes_per_copy(&self, line: usize, piles: &Piles) -> [f64; 2] {
        let earlier = self
            .baseline_line(line)
            .map(|(eval, line)| eval.number(line) / Piles::of(eval, line).copies as f64);
        [self.eval.number(line) / piles.copies as f64, earlier.unwrap_or(0.0)]
    }

    /// The height of the last pile as a share of the room, now and in the baseline. All piles of a
    /// picture have the scale of the highest.
    fn pile_heights(&self, line: usize, piles: &Piles) -> [f32; 2] {
        let one_copy = |(line, piles)| {
            self.bytes_per_copy(line, piles).into_iter().fold(f64::MIN_POSITIVE, f64::max)
        };
        let mut highest = (line, piles);
        for panel in self.panels {
            if let Form::Piles(other) = &panel.form
                && one_copy((panel.line, other)) > one_copy(highest) * (1.0 + 1e-9)
            {
                highest = (panel.line, other);
            }
        }

        let usual_copies = self
            .usual_line(highest.0)
            .map_or(1, |line| Piles::of(&self.world.example, line).copies);
        let reach = one_copy(highest);
        let fullness = self.fullness(highest.0, reach * usual_copies as f64);
        self.bytes_per_copy(line, piles).map(|bytes| fullness * (bytes / reach).max(0.0) as f32)
    }
}

/// Draws a cylinder with a rim for each disk. `filled` is the share of it that holds data, and
/// `new` the share of that data which the last year has added.
fn draw_pile(sketch: &mut Sketch, pile: Area, filled: f32, new: f32) {
    let lid = pile.bottom_part(pile.w / 3.0);
    let rise = pile.h - lid.h;
    let level = |share: f32| lid.moved(0.0, -rise * share);
    let wall = |from: f32, to: f32| {
        Path::default().arc(level(from), 0.25, 0.75).arc(level(to), 0.75, 0.25).close()
    };

    let edge = faded(Token::Green);
    sketch.path(&wall(0.0, filled), Style::filled(tint(Token::Green)));
    sketch.path(&wall(filled * (1.0 - new), filled), Style::filled(NEW_DATA));
    let disks = (rise / (DISK_HEIGHT * sketch.em)) as usize;
    let rims = (1..disks).map(|disk| level(disk as f32 / disks as f32));
    let lines = rims
        .fold(wall(0.0, 1.0), |path, rim| path.jump_to(rim.right_middle()).arc(rim, 0.25, 0.75));
    sketch.path(&lines, Style::line(edge, HAIRLINE));

    let top = if filled < 1.0 { Token::Card.into() } else { tint(Token::Green) };
    sketch.path(
        &Path::default().arc(level(1.0), 0.0, 1.0).close(),
        Style::filled(top).outlined(edge, HAIRLINE),
    );
    sketch.circle(level(1.0).middle(), lid.h / 8.0, Style::filled(Token::Green));
}
