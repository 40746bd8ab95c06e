//! The zone, and a ray that crosses its edges.

use super::{Picture, YOUR_RADIUS};
use crate::terrain::ZONE;
use crate::town::{MAP_PARTS, Stage};
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, MEDIUM};
use sketch::{Em, Path, Place, Style, Text, tint};

const CROSSING_RADIUS: Em = Em(0.75);
/// Where the zone's name may stand, in thousandths of the map east and north. The ray passes at
/// most one of them.
const NAME_SPOTS: [(f64, f64); 2] = [(420.0, 260.0), (420.0, 370.0)];
/// Where the ray ends, in thousandths of the map.
const RAY_END: f64 = 995.0;

impl Picture<'_> {
    pub(super) fn draw_zone(&mut self, motion: f32) {
        let Picture { town, layout, .. } = *self;
        let sketch = &mut self.sketch;
        let parts = f64::from(MAP_PARTS);
        let at = |east: f64, north: f64| layout.at((east / parts, north / parts));
        let corners = || ZONE.iter().map(|(east, north)| at(*east as f64, *north as f64));
        let style = Style::filled(tint(Token::Green)).outlined(Token::Green, MEDIUM);
        sketch.path(&Path::through(corners()).close(), style);
        sketch.dots(corners(), DOT_RADIUS * sketch.em, Token::Green);
        let [lower, upper] = NAME_SPOTS.map(|(east, north)| Place::at(at(east, north)));
        sketch.label(Text::name("delivery zone"), lower.or(upper));

        let on_ray =
            |east: f64| sketch.disc_inside(at(east, town.spot.1.into()), YOUR_RADIUS * sketch.em);
        let you = on_ray(town.spot.0.into());
        let crossings: Vec<_> = town.crossings().into_iter().map(on_ray).collect();
        let stop = |crossed: usize| {
            crossed.checked_sub(1).and_then(|last| crossings.get(last)).copied().unwrap_or(you)
        };
        let (tip, passed) = match town.stage {
            Stage::Casting(crossed) => {
                let crossed = crossed as usize;
                let before = crossed.saturating_sub(1);
                (
                    stop(before).along(stop(crossed), motion),
                    if motion < 1.0 { before } else { crossed },
                )
            }
            Stage::Answered => (on_ray(RAY_END), crossings.len()),
            _ => (you, 0),
        };
        if tip.x > you.x + sketch.em {
            sketch.arrow(you, tip, Style::line(Token::Ink, MEDIUM));
        }

        for (number, crossing) in (1_u32..).zip(crossings.iter().take(passed)) {
            sketch.circle(*crossing, CROSSING_RADIUS * sketch.em, Style::filled(Token::Orange));
            sketch.label(
                Text::name(&number.to_string()).ink(Token::Orange.text_on()),
                Place::at(*crossing),
            );
        }
        self.draw_you(you);
    }
}
