//! Two pictures of the birthday problem, by which random ids collide early. One has the newest id
//! in the middle of a ring of earlier ones, all of which it must miss. The other is a chart of the
//! chance of a duplicate over the number of ids, on a logarithmic axis.

use super::Picture;
use super::layout::Panel;
use crate::model::birthday::{chance, ids_for, values};
use crate::settings::Scheme;
use crate::words::amount;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, Track, WIRE, faded, tint};

const RING_SLOTS: usize = 22;
const BALL_RADIUS: Em = Em(1.2);
/// The number of line segments in the curve.
const POINTS: u32 = 160;
const EVEN_ODDS: f64 = 0.5;
/// Where along the axis the kind of its scale may be named.
const SCALE_NAME_SHARES: [f32; 3] = [0.2, 0.55, 0.8];

/// Where this many ids with this many random bits lie on the curve.
fn point_of(plot: Area, bits: u32, ids: f64) -> Point {
    plot.point(
        (libm::log2(ids) / f64::from(bits)).min(1.0) as f32,
        1.0 - chance(ids, values(bits)) as f32,
    )
}

impl Picture<'_> {
    /// The latest ids. Lines join the newest to each that it could equal.
    pub(super) fn draw_ring(&mut self) {
        let answers = &self.world.ledger.answers;
        let shown = &answers[answers.len().saturating_sub(RING_SLOTS)..];
        let Some(newest) = shown.last() else { return };
        let radius = BALL_RADIUS * self.sketch.em;
        let ring = self.bands.heading.union(self.bands.cards).inset(radius);
        let slot = |nth: usize| {
            let shares = Point::new(0.5, 0.5).on_circle(0.5, 0.5 + nth as f32 / RING_SLOTS as f32);
            ring.point(shares.x, shares.y)
        };

        // The pills get flatter if their neighbours at the side of the ring would touch them.
        let half_height =
            (slot(RING_SLOTS / 4).distance_to(slot(RING_SLOTS / 4 + 1)) / 2.0 - THIN).min(radius);
        for (index, answer) in shown.iter().enumerate() {
            let at = if index + 1 == shown.len() { ring.middle() } else { slot(index + 1) };
            let is_equal = answer.value == newest.value && newest.repeats.is_some();
            let look = if is_equal { Look::Solid(Token::Red) } else { Look::Tinted(Token::Blue) };
            let line = if is_equal {
                Style::line(Token::Red, THICK)
            } else {
                Style::line(faded(Token::Blue), HAIRLINE)
            };
            let text = Text::new(&self.labels(answer).concat()).small().optional();
            self.sketch.line(ring.middle(), at, line);
            self.sketch.pill(Area::around(at, 2.0 * radius, 2.0 * half_height), look, text);
        }

        let verdict = if newest.repeats.is_some() { "It hits one." } else { "It misses." };
        let words =
            format!("The newest id must miss {}. {verdict}", count(answers.len() - 1, "other"));
        self.sketch.note(self.bands.note, Text::note(&words), ring.middle().down(half_height));
    }

    /// Draws the chart's title and axes, and its curve once there is an id.
    pub(super) fn draw_birthday(&mut self, area: Area, bits: u32) {
        let sketch = &mut self.sketch;
        let gap = if self.bands.panel == Panel::Top { sketch.em / 2.0 } else { sketch.space.tiny };
        let area = area.split_top(sketch.space.medium + gap).1;
        let [heading, body, axis] =
            area.rows(gap, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
        let certain = Text::soft("100%");
        let [chances, plot] = body
            .columns(sketch.space.small, [Track::fixed(sketch.width_of(&certain)), Track::rest()]);
        let axis = plot.in_row(axis);

        let all = amount(values(bits));
        let fixed = if self.settings.scheme == Scheme::Uuid4 {
            " (the 6 yellow bits are fixed)"
        } else {
            ""
        };
        let title = Text::new(&format!(
            "{bits} random bits{fixed} give {all} values. The chance of a duplicate:"
        ))
        .or(&format!("{bits} random bits give {all} values. The chance of a duplicate:"))
        .or(&format!("{bits} random bits: the chance of a duplicate"));
        sketch.label(title.small(), Place::left_in(heading));
        let axes = Path::through([plot.top_left(), plot.bottom_left(), plot.bottom_right()]);
        sketch.path(&axes, Style::line(WIRE, HAIRLINE));
        sketch.label(certain, Place::aligned_in(chances, 1.0, 0.0));
        sketch.label(Text::soft("0%").optional(), Place::aligned_in(chances, 1.0, 1.0));
        sketch.label(Text::soft("1 id").optional(), Place::left_in(axis));
        sketch.label(Text::soft(&(all + " ids")).optional(), Place::right_in(axis));
        let [first, second, third] =
            SCALE_NAME_SHARES.map(|share| Place::aligned_in(axis, share, 0.5));
        sketch.label(Text::soft("log scale"), first.or(second).or(third));

        // The curve would answer a question that is asked before the first id.
        if self.world.ledger.made() > 0 || self.is_dragging {
            self.draw_curve(plot, axis, bits);
        }
    }

    /// Draws the curve, and marks where the chance is 50%. The full picture also marks the ids made
    /// so far.
    fn draw_curve(&mut self, plot: Area, axis: Area, bits: u32) {
        let sketch = &mut self.sketch;
        let ids_at = |point: u32| libm::exp2(f64::from(bits * point) / f64::from(POINTS));
        let curve = Path::through((0..=POINTS).map(|point| point_of(plot, bits, ids_at(point))));
        sketch.path(
            &curve.clone().line_to(plot.bottom_right()).close(),
            Style::filled(tint(Token::Red)),
        );
        sketch.path(&curve, Style::line(Token::Red, MEDIUM));

        let ids = ids_for(EVEN_ODDS, values(bits));
        let even = point_of(plot, bits, ids);
        sketch.line(
            even,
            Point { y: plot.bottom(), ..even },
            Style::line(Token::Red, THIN).dashed(),
        );
        if self.bands.panel == Panel::Top {
            sketch.circle(even, DOT_RADIUS * sketch.em, Style::filled(Token::Red));
            let words = format!("With {} ids, a duplicate is as likely as not.", amount(ids));
            sketch.label(Text::name("50%").ink(Token::Red), Place::left_of(even.left(sketch.em)));
            return sketch.note(
                self.bands.note,
                Text::note(&words),
                Point { y: plot.bottom(), ..even },
            );
        }

        let text = Text::name(&format!("50% with {} ids", amount(ids)))
            .or(&format!("50%: {}", amount(ids)));
        let over_curve = Area::between(plot.top_left().right(THIN), even.left(sketch.space.large));
        sketch.label(
            text.small(),
            Place::ending_at(over_curve.bottom_right().up(sketch.em / 2.0)).within(over_curve.w),
        );

        let made = self.world.ledger.made();
        let now = point_of(plot, bits, made.max(1) as f64);
        sketch.line(now, Point { y: plot.bottom(), ..now }, Style::line(Token::Ink, THIN));
        sketch.circle(now, DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
        let so_far = Text::name(&(count(made, "id") + " so far")).small();
        sketch.label(so_far, Place::at(Point { x: now.x, ..axis.middle() }));
    }
}
