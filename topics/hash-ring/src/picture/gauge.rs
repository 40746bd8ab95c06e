//! The line under a ring that sets its fullest server against the typical range.

use super::Picture;
use crate::amounts::ratio_text;
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM};
use sketch::{Area, Place, Size, Sketch, Style, Text, Track, faded};

/// The scale begins at 1, and reaches at least this multiple of the mean.
const SHORTEST_SCALE: f64 = 2.0;

impl Picture<'_> {
    pub(super) fn draw_gauge(&self, sketch: &mut Sketch) {
        if self.stage.gauge.is_empty() {
            return;
        }
        let Some((typical, own)) = self.world.typical_peak().zip(self.world.balance(World::stored))
        else {
            return;
        };
        let peak = ratio_text(own.peak);
        let range = typical.range_text();
        let verb = if self.is_busy() { "will have" } else { "has" };
        let (long, short) = if self.world.has_weights() {
            ("Per weight, the fullest", "Per weight")
        } else {
            ("The fullest server", "Fullest")
        };
        let sample = Text::name(&format!("{long} {verb} {peak}× the mean"))
            .or(&format!("{short}: {peak}× the mean"))
            .or(&format!("{short}: {peak}×"));
        let others =
            Text::name(&format!("8 in 10 such rings: {range}")).or(&format!("typical: {range}"));
        let scale = Track::share(0.5).only_if(sketch.size != Size::Phone);
        let [left, scale, right] =
            self.stage.gauge.columns(sketch.space.medium, [Track::rest(), scale, Track::rest()]);
        sketch.label(sample.small(), Place::right_in(left));
        sketch.label(others.small().ink(Token::Blue), Place::left_in(right));
        if scale.is_empty() {
            return;
        }
        let radius = DOT_RADIUS * sketch.em;
        let end = typical.high.max(own.peak).max(SHORTEST_SCALE);
        let at =
            |ratio: f64| scale.padded(radius, 0.0).point(((ratio - 1.0) / (end - 1.0)) as f32, 0.5);
        let band = Area::between(at(typical.low).up(radius), at(typical.high).down(radius));
        sketch.line(at(1.0), at(end), Style::line(Token::Soft, HAIRLINE));
        sketch.rect(band.grown(MEDIUM), MEDIUM, Style::filled(faded(Token::Blue)));
        sketch.circle(at(own.peak), radius, Style::filled(Token::Ink));
    }
}
