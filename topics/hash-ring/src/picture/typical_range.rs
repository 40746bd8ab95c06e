//! The line under a ring that compares it with other rings of the same settings. From left to
//! right, it has this ring's *peak* (the fullest server's amount as a multiple of the mean), a
//! scale, and the typical range of peaks.

use super::Picture;
use crate::amounts::ratio_text;
use crate::typical::TypicalPeak;
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM};
use sketch::{Area, Place, Size, Sketch, Style, Text, Track, faded};

/// The scale begins at 1, and reaches at least this multiple of the mean.
const SHORTEST_SCALE: f64 = 2.0;

impl Picture<'_> {
    pub(super) fn draw_typical_range(&self, sketch: &mut Sketch) {
        let line = self.layout.typical_range;
        if line.is_empty() {
            return;
        }
        let Some(typical) = self.world.typical_peak() else { return };
        let Some(balance) = self.world.balance(World::stored) else { return };

        let scale = Track::share(0.5).only_if(sketch.size != Size::Phone);
        let [left, scale, right] =
            line.columns(sketch.space.medium, [Track::rest(), scale, Track::rest()]);
        sketch.label(self.peak_text(balance.peak).small(), Place::right_in(left));

        let range = typical.range_text();
        let range_text =
            Text::name(&format!("8 in 10 such rings: {range}")).or(&format!("typical: {range}"));
        sketch.label(range_text.small().ink(Token::Blue), Place::left_in(right));

        if !scale.is_empty() {
            draw_scale(sketch, scale, typical, balance.peak);
        }
    }

    /// “The fullest server has 1.31× the mean”, with shorter forms.
    fn peak_text(&self, peak: f64) -> Text {
        let peak = ratio_text(peak);
        let verb = if self.is_handing_over() { "will have" } else { "has" };
        let (long, short) = if self.world.has_weights() {
            ("Per weight, the fullest", "Per weight")
        } else {
            ("The fullest server", "Fullest")
        };
        Text::name(&format!("{long} {verb} {peak}× the mean"))
            .or(&format!("{short}: {peak}× the mean"))
            .or(&format!("{short}: {peak}×"))
    }
}

/// A line with a band for the typical range, and a dot for this ring's peak.
fn draw_scale(sketch: &mut Sketch, area: Area, typical: TypicalPeak, peak: f64) {
    let radius = DOT_RADIUS * sketch.em;
    let end = typical.high.max(peak).max(SHORTEST_SCALE);
    let point_for = |ratio: f64| {
        let share = (ratio - 1.0) / (end - 1.0);
        area.padded(radius, 0.0).point(share as f32, 0.5)
    };

    let band =
        Area::between(point_for(typical.low).up(radius), point_for(typical.high).down(radius));
    sketch.line(point_for(1.0), point_for(end), Style::line(Token::Soft, HAIRLINE));
    sketch.rect(band.grown(MEDIUM), MEDIUM, Style::filled(faded(Token::Blue)));
    sketch.circle(point_for(peak), radius, Style::filled(Token::Ink));
}
