//! The curve without the places: the cells around the reader are stops on the line, with their
//! names.

use super::map::cell_name;
use super::marks::draw_ring;
use super::{Picture, YOUR_RADIUS};
use crate::subjects;
use crate::town::Town;
use draw::scene::Token;
use sketch::sizes::{ICON, MEDIUM, THIN};
use sketch::{Area, Look, Path, Place, Point, Style, Text};

const MOST_STOPS: usize = 32;

pub fn suits(town: &Town) -> bool {
    town.index.method.has_cells() && town.index.nodes.len() <= MOST_STOPS
}

impl Picture<'_> {
    pub(super) fn draw_order(&mut self) {
        let Picture { town, layout, .. } = *self;
        let cells = &town.index.nodes;
        let colours = self.node_colours();
        let sketch = &mut self.sketch;
        for (cell, next) in cells.iter().zip(cells.iter().skip(1)) {
            let [from, to] = [cell, next].map(|end| layout.point(end.area.middle()));
            let line = Style::line(Token::Ink, MEDIUM);
            if cell.key + 1 == next.key {
                sketch.line(from, to, line);
            } else {
                let [exit, entry] =
                    [from, to].map(|end| Point { y: layout.map.y + sketch.space.small, ..end });
                sketch.path(&Path::through([from, exit, entry, to]), line.dashed());
            }
        }

        let you = layout.point(town.circle().centre);
        let own = cells
            .iter()
            .map(|cell| layout.area(cell.area))
            .find(|area| area.contains(you))
            .unwrap_or_default();
        let neighbourhood = own.padded(-own.w, -own.h);
        for (rank, (cell, colour)) in cells.iter().zip(colours).enumerate() {
            let area = layout.area(cell.area);
            let name = cell_name(town, rank, cell).unwrap_or_default();
            let text = match colour {
                Some(colour) => Text::tag(&name, Look::Solid(colour)),
                None if neighbourhood.contains(area.middle()) => {
                    Text::tag(&name, Look::Solid(Token::Soft))
                }
                None => continue,
            };
            sketch.label(text.optional(), Place::at(area.middle()));
        }

        let radius = YOUR_RADIUS * sketch.em;
        sketch.hit_area(
            sketch.inside(Area::of_disc(you, ICON * sketch.em / 2.0)),
            subjects::YOU,
            "You",
        );
        draw_ring(sketch, you, radius);
        let disc = Area::of_disc(you, radius + THIN);
        sketch.label(
            Text::name("you").small().on_patch().optional(),
            Place::below(disc).or(Place::above(disc)),
        );
    }
}
