//! The picture of rounding. All ids form one bar, which is cut into the stretches that JavaScript
//! reads as the same number. A funnel leads from each stretch to a dot for that number.

use super::Picture;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, THIN};
use sketch::{Path, Place, Style, Text, Track, tint};
use std::collections::BTreeMap;

/// More stretches than this are too narrow to tell apart.
const MOST_STRETCHES: usize = 48;

impl Picture<'_> {
    pub(super) fn draw_stretches(&mut self) {
        // How many ids were rounded to each value.
        let mut stretches = BTreeMap::<u128, usize>::new();
        for answer in self.world.ledger.answers.iter().filter(|answer| answer.result.is_ok()) {
            *stretches.entry(answer.value).or_default() += 1;
        }

        if stretches.len() > MOST_STRETCHES {
            return self.draw_stream();
        }
        let sketch = &mut self.sketch;
        let made: usize = stretches.values().sum();
        let area = self.bands.heading.union(self.bands.note).inset(sketch.space.medium);
        let tracks = [sketch.lines(2), sketch.lines(2), Track::rest(), sketch.lines(3)];
        let [head, mut rest, funnels, foot] = area.rows(0.0, tracks);
        sketch.label(
            Text::name(&format!("On the server: {}", count(made, "id"))),
            Place::left_in(head),
        );

        for ids in stretches.values() {
            let stretch;
            (stretch, rest) = rest.split_left(area.w * *ids as f32 / made as f32);
            let stretch = stretch.narrowed_to((stretch.w - THIN).max(HAIRLINE));
            let tip = stretch.in_row(funnels).bottom_middle();
            let funnel =
                Path::through([stretch.bottom_left(), stretch.bottom_right(), tip]).close();
            sketch.path(&funnel, Style::filled(tint(Token::Blue)));
            sketch.rect(stretch, 0.0, Style::filled(Token::Blue));
            sketch.circle(tip, DOT_RADIUS * sketch.em + THIN, Style::filled(Token::Red));
        }
        let left = format!("In JavaScript: {}", count(stretches.len(), "number"));
        sketch.label(Text::name(&left).ink(Token::Red), Place::left_in(foot));
    }
}
