//! Draws on the map: the outlines of the index's cells, tinted where the search has read them, a
//! dot for each place, the search's circle with its handle, and the cells' names.

use super::marks::{Mark, draw_marks, draw_star};
use super::{FEW_PLACES, Picture, read_colour};
use crate::model::{Cover, Method, Node, Read, Rect};
use crate::settings::Sharding;
use crate::town::{SHARDS, Town, length};
use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, faded, hue, tint};

const CIRCLE_CORNERS: u32 = 72;
/// More outlines than this would only make the map grey.
const MOST_OUTLINES: usize = 2_100;
const MIN_OUTLINE_WIDTH_PX: f32 = 5.0;
const GRID_LINE: Ink = Ink::with_alpha(Token::Soft, 80);
const BRANCH_LINE: Ink = Ink::with_alpha(Token::Soft, 45);
const LEAF_SHADE: Ink = Ink::with_alpha(Token::Soft, 16);
/// The radius of a place, as a share of the usual distance between two.
const PLACE_RADIUS: f32 = 0.12;
/// The radius of the star, as a share of the map's height.
const STAR_RADIUS: f32 = 0.022;
const MIN_STAR_RADIUS: Em = Em(0.4);
const GRIP: Em = Em(0.6);
const MAX_PLACE_RADIUS: Em = Em(0.42);
/// Cells have names on the map only if they are this few and this large.
const MOST_NAMED_CELLS: usize = 64;
const MIN_NAMED_CELL_SIZE: Em = Em(2.4);
/// In a larger cell that was read, the name stands on the read's colour, as it does under the
/// piles.
const MIN_CELL_SIZE_WITH_BADGE: Em = Em(4.0);
const BADGE_MARGIN: Em = Em(0.8);

/// The point of an area that is farthest from all places and from the disc of the search.
fn emptiest(area: Area, places: &[(Point, Mark)], search: Area) -> Point {
    const TRIES: usize = 12;
    let room = |at: Point| {
        let to_search = at.distance_to(search.middle()) - search.w / 2.0;
        places.iter().fold(to_search, |least, (place, _)| least.min(at.distance_to(*place)))
    };
    let points = area.grid(TRIES, TRIES, 0.0).cells().map(|cell| cell.middle());
    points.fold(area.top_right(), |best, at| if room(at) > room(best) { at } else { best })
}

fn with_outline(path: Path, area: Area) -> Path {
    let corners = [area.top_right(), area.bottom_right(), area.bottom_left(), area.top_left()];
    corners.into_iter().fold(path.jump_to(area.top_left()), Path::line_to)
}

/// The last character of a cell's geohash, or its rank in another order.
pub fn cell_name(town: &Town, rank: usize, cell: &Node) -> Option<String> {
    match town.index.method {
        Method::Geohash => {
            town.index.grid.cell(cell.area.middle()).geohash()?.pop().map(String::from)
        }
        Method::Grid | Method::Hilbert => Some(rank.to_string()),
        _ => None,
    }
}

impl Picture<'_> {
    pub(super) fn draw_cells(&mut self) {
        let Picture { town, layout, .. } = *self;
        let index = &town.index;
        let outlined = index
            .nodes
            .iter()
            .filter(|node| layout.area(node.area).w > MIN_OUTLINE_WIDTH_PX)
            .take(MOST_OUTLINES);
        let outlines = |of_leaves: bool| {
            let nodes = outlined.clone().filter(|node| (node.below == 0) == of_leaves);
            nodes.fold(Path::default(), |path, node| with_outline(path, layout.area(node.area)))
        };
        if index.method == Method::RTree {
            self.sketch.path(&outlines(false), Style::line(BRANCH_LINE, HAIRLINE));
            self.sketch.path(&outlines(true), Style::filled(LEAF_SHADE));
        }

        let line = if index.method == Method::Quadtree { faded(Token::Soft) } else { GRID_LINE };
        self.sketch.path(&outlines(true), Style::line(line, HAIRLINE));

        for (number, read) in town.opened().iter().enumerate().take(MOST_OUTLINES) {
            let colour = read_colour(town, number);
            let shape = self
                .areas_of(read)
                .iter()
                .fold(Path::default(), |path, area| with_outline(path, area.inset(THIN / 2.0)));
            self.sketch.path(&shape, Style::filled(tint(colour)).outlined(colour, THIN));
        }

        if town.settings.sharding == Sharding::Region {
            for shard in 0..SHARDS {
                let region = layout.map.column(shard / 2, 2).row(1 - shard % 2, 2);
                self.sketch.rect(
                    region.inset(THICK / 2.0),
                    CELL_CORNER * self.sketch.em,
                    Style::line(hue(shard), THICK),
                );
            }
        }
    }

    /// The visible parts of the map that a read covers.
    pub(super) fn areas_of(&self, read: &Read) -> Vec<Area> {
        let index = &self.town.index;
        let Rect { south, north, .. } = self.town.circle().bounds();
        let band = match index.method {
            Method::Scan if !self.is_short_scan() => Some(index.grid.area),
            Method::Latitude => Some(Rect { south, north, ..index.grid.area }),
            _ => None,
        };
        let leaves = read
            .nodes
            .iter()
            .filter_map(|node| index.nodes.get(*node as usize))
            .filter(|node| node.below == 0);
        leaves
            .map(|leaf| leaf.area)
            .chain(band)
            .map(|rect| self.layout.area(rect))
            .filter(|area| !area.is_empty())
            .collect()
    }

    pub(super) fn is_short_scan(&self) -> bool {
        self.town.index.method == Method::Scan && self.marks.len() <= FEW_PLACES
    }

    /// The line through the cells in the order of their keys. It is dashed where it leaves the map
    /// in between.
    pub(super) fn draw_curve(&mut self) {
        let mut joined = Path::default();
        let mut interrupted = Path::default();
        let cells = &self.town.index.nodes;
        for (cell, next) in cells.iter().zip(cells.iter().skip(1)) {
            let path = if cell.key + 1 == next.key { &mut joined } else { &mut interrupted };
            let [from, to] = [cell, next].map(|end| self.layout.point(end.area.middle()));
            *path = std::mem::take(path).jump_to(from).line_to(to);
        }
        self.sketch.path(&joined, Style::line(faded(Token::Ink), MEDIUM));
        self.sketch.path(&interrupted, Style::line(faded(Token::Soft), HAIRLINE).dashed());
    }

    /// `motion` is how far the places have come from where they were `before`.
    pub(super) fn draw_search(&mut self, before: &Town, motion: f32) {
        let Picture { town, layout, .. } = *self;
        let has_circle = !town.is_driving();
        if has_circle {
            self.draw_circle();
        }

        let has_spokes = self.is_short_scan();
        let centre = layout.point(town.circle().centre);
        let sketch = &mut self.sketch;
        let at = |id: u32| {
            layout
                .point(before.index.position(id))
                .along(layout.point(town.index.position(id)), motion)
        };
        let visible =
            (0..).zip(&self.marks).filter(|(id, _)| layout.shows(town.index.position(*id)));
        let places: Vec<_> = visible.map(|(id, mark)| (at(id), *mark)).collect();
        let spacing = (layout.map.w * layout.map.h / places.len().max(1) as f32).sqrt();
        for (place, _) in places.iter().filter(|(_, mark)| has_spokes && *mark != Mark::Unread) {
            sketch.line(centre, *place, Style::line(faded(Token::Blue), THIN).dashed());
        }

        draw_marks(
            sketch,
            &places,
            (PLACE_RADIUS * spacing).min(MAX_PLACE_RADIUS * sketch.em).max(HAIRLINE),
        );

        let nearest = town.answer().and_then(|search| search.nearest);
        if layout.is_whole()
            && !has_spokes
            && let Some(nearest) = nearest
        {
            sketch.line(centre, at(nearest), Style::line(Token::Ink, THIN));
            draw_star(
                sketch,
                at(nearest),
                (STAR_RADIUS * layout.map.h).max(MIN_STAR_RADIUS * sketch.em),
            );
        }

        self.draw_you(centre);
        if has_circle {
            self.draw_grip();
        }
        if self.names_cells() {
            self.name_cells(&places);
        }
    }

    /// The circle, and the box around it if the search uses that.
    fn draw_circle(&mut self) {
        let Picture { town, layout, .. } = *self;
        let circle = town.circle();
        let corner = |number| {
            circle
                .centre
                .walked(circle.metres.into(), f64::from(number) / f64::from(CIRCLE_CORNERS))
        };
        let outline =
            Path::through((0..CIRCLE_CORNERS).map(|number| layout.point(corner(number)))).close();
        let veil =
            if town.index.method == Method::RTree { tint(Token::Card) } else { faded(Token::Card) };
        self.sketch.path(&outline, Style::filled(veil).outlined(Token::Ink, MEDIUM));
        let has_box = town.index.method.is_tree()
            || (town.index.method.has_cells() && town.settings.cover == Cover::Circle);
        if has_box && layout.is_whole() {
            self.sketch.rect(
                layout.area(circle.bounds()),
                0.0,
                Style::line(Token::Ink, HAIRLINE).dashed(),
            );
        }
    }

    /// The handle of the radius, with its length outside the circle. In a close-up, that would
    /// cover places.
    fn draw_grip(&mut self) {
        let circle = self.town.circle();
        let size = GRIP * self.sketch.em;
        let grip = Area::around(self.layout.grip(self.town), size, size);
        if self.sketch.has_buttons {
            self.sketch.rect(grip, THIN, Style::filled(Token::Card).outlined(Token::Ink, MEDIUM));
        }
        self.sketch.keep_clear(grip);
        if !self.layout.is_whole() {
            return;
        }

        let is_on_top = grip.middle().y < self.layout.point(circle.centre).y;
        // The note's line comes down to a missed place.
        let outside = if is_on_top && self.marks.contains(&Mark::Missed) {
            Place::ending_at(grip.top_middle().up(self.sketch.em))
        } else if is_on_top {
            Place::above(grip)
        } else {
            Place::below(grip)
        };
        let text = Text::name(&length(circle.metres.into())).small().on_patch().important();
        self.sketch.label(text, outside.or(Place::right_of(grip)).or(Place::left_of(grip)));
    }

    /// For each cell or node, the colour of the read that has opened it.
    pub(super) fn node_colours(&self) -> Vec<Option<Token>> {
        let mut colours = vec![None; self.town.index.nodes.len()];
        for (number, read) in self.town.opened().iter().enumerate() {
            for node in &read.nodes {
                colours[*node as usize] = Some(read_colour(self.town, number));
            }
        }
        colours
    }

    /// Places and lines lie all over the map, so every name has a background of its own.
    fn name_cells(&mut self, places: &[(Point, Mark)]) {
        let cells = &self.town.index.nodes;
        let you = self.layout.point(self.town.circle().centre);
        let search = Area::of_disc(you, you.distance_to(self.layout.grip(self.town)));
        for (rank, (cell, colour)) in cells.iter().zip(self.node_colours()).enumerate() {
            let area = self.layout.area(cell.area);
            if area.shorter_side() > MIN_NAMED_CELL_SIZE * self.sketch.em
                && cells.len() <= MOST_NAMED_CELLS
                && (self.names_all_cells || colour.is_some())
                && let Some(name) = cell_name(self.town, rank, cell)
            {
                let room =
                    area.padded(self.sketch.space.small + THIN, self.sketch.space.tiny + THIN);
                let corner =
                    |right: bool, low: bool| Place::aligned_in(room, right.into(), low.into());
                let text = match colour {
                    Some(colour) if !self.layout.is_whole() && !self.names_all_cells => {
                        Text::name(&name).ink(colour)
                    }
                    Some(colour)
                        if area.shorter_side() > MIN_CELL_SIZE_WITH_BADGE * self.sketch.em =>
                    {
                        Text::tag(&name, Look::Solid(colour))
                    }
                    Some(colour) => Text::name(&name).small().ink(colour).on_patch(),
                    None => Text::soft(&name).on_patch().optional(),
                };

                // Near the search, a name stands in the corner that is farthest from the reader.
                let is_near = colour.is_some() || search.contains(room.top_left());
                let right = area.middle().x > you.x;
                let low = area.middle().y > you.y;
                let farthest = corner(right, low).or(corner(right, !low)).or(corner(!right, low));
                let place = match colour {
                    Some(_) if !self.layout.is_whole() => Place::at(emptiest(
                        area.inset(BADGE_MARGIN * self.sketch.em),
                        places,
                        search,
                    ))
                    .or(farthest),
                    _ if is_near => farthest,
                    _ => corner(false, false),
                };
                self.sketch.label(text, place);
            }
        }
    }
}
