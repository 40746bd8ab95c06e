//! The map of a search by meaning. Each product is a dot, and similar products are close together.
//! The query is a ring, with a line to each product that it is compared with. If the index has
//! cells, each is the polygon of the points that are nearest to its centre (a Voronoi cell).

use super::{CENTRE, COMPARED, MISSED, RESULT, ShopPicture, draw_centre, result_colour};
use crate::settings::Show;
use crate::shop::catalogue::{INDEX, name, products, vector};
use crate::shop::{Lookup, Progress};
use crate::subjects::product_subject;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, faded, tint};

/// The products that are named to show what the regions of the map mean.
const LANDMARKS: &[&str] = &[
    "mug", "kettle", "desk", "chair", "bench", "book", "doormat", "rug", "sofa", "armchair",
    "mattress", "blanket", "pillow", "towel", "scarf",
];
/// The distances from its point at which a name may be placed.
const NAME_DISTANCES: [Em; 5] = [Em(1.3), Em(2.3), Em(3.2), Em(4.4), Em(6.0)];
/// How many of those distances a product's name may use.
const NEAR_DISTANCES: usize = 3;
const NAME_DIRECTIONS: u8 = 12;

/// The part of a polygon that is nearer to `own` than to `other`.
fn nearer_part(corners: &[Point], own: Point, other: Point) -> Vec<Point> {
    let middle = own.along(other, 0.5);

    // Positive on the side of `other`, and proportional to the distance from the border.
    let beyond = |point: Point| {
        (point.x - middle.x) * (other.x - own.x) + (point.y - middle.y) * (other.y - own.y)
    };
    let mut kept = Vec::new();
    for (from, to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
        let start = beyond(*from);
        let end = beyond(*to);
        let starts_inside = start <= 0.0;
        let ends_inside = end <= 0.0;
        if starts_inside {
            kept.push(*from);
        }
        if starts_inside != ends_inside {
            kept.push(from.along(*to, start / (start - end)));
        }
    }
    kept
}

impl ShopPicture<'_> {
    pub(super) fn draw_map(&mut self, motion: f32) {
        let mut centres = Vec::new();
        if self.settings.show == Show::Cells {
            centres.extend(INDEX.centres.iter().map(|centre| self.layout.point(centre)));
            self.draw_cells(&centres);
        } else {
            self.draw_axes();
        }

        if let Some(lookup) = self.lookup {
            self.draw_distances(lookup, &centres, motion);
        }
        for centre in centres {
            let area = self.emphasised(centre).grown(THIN);
            draw_centre(self.sketch, area);
            self.sketch.keep_clear(area);
        }

        for product in products() {
            self.draw_product(product);
        }
        if let Some(lookup) = self.lookup {
            self.draw_query(lookup);
        }
    }

    fn point_of(&self, product: u32) -> Point {
        self.layout.point(&INDEX.vectors[product as usize])
    }

    fn draw_axes(&mut self) {
        let map = self.layout.map;
        self.sketch.rect(map, 0.0, Style::line(Token::Line, HAIRLINE));
        for (words, x, y) in [("larger", 0.0, 0.0), ("softer", 1.0, 1.0)] {
            self.sketch.arrow(map.point(0.0, 1.0), map.point(x, y), Style::line(Token::Soft, THIN));
            if self.lookup.is_none() {
                let text = Text::tag(words, Look::Plain).important();
                self.sketch
                    .label(text, Place::aligned_in(map.inset(self.sketch.space.medium), x, y));
            }
        }
    }

    fn draw_cells(&mut self, centres: &[Point]) {
        let whole = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)]
            .map(|(x, y)| self.layout.map.point(x, y));
        let outline = |own: Point| {
            let mut corners = whole.to_vec();
            for other in centres {
                corners = nearer_part(&corners, own, *other);
            }
            Path::through(corners).close()
        };
        for (centre, list) in centres.iter().zip(&INDEX.lists) {
            self.sketch.path(
                &outline(*centre),
                Style::filled(Token::Wash).outlined(faded(Token::Soft), HAIRLINE),
            );
            if self.lookup.is_none() {
                let spoke = Style::line(faded(CENTRE), HAIRLINE);
                for product in list {
                    self.sketch.line(*centre, self.point_of(*product), spoke);
                }
            }
        }

        for cell in self.lookup.map(Lookup::open_cells).unwrap_or_default() {
            self.sketch.path(&outline(centres[*cell as usize]), Style::filled(Token::Card));
            let style = Style::filled(tint(COMPARED)).outlined(COMPARED, MEDIUM);
            self.sketch.path(&outline(centres[*cell as usize]), style);
        }
    }

    fn draw_distances(&mut self, lookup: &Lookup, centres: &[Point], motion: f32) {
        let query = self.layout.point(&vector(lookup.position));
        if lookup.progress == Progress::Centres {
            for centre in centres {
                self.sketch.line(query, query.along(*centre, motion), Style::line(CENTRE, THIN));
            }
        }

        // Only the lines into the newest cell are animated.
        let earlier_cells =
            lookup.open_cells().split_last().map_or(&[][..], |(_, earlier)| earlier);
        let measured = INDEX.members(earlier_cells).count();
        for (index, product) in self.compared.iter().enumerate() {
            let is_growing = lookup.progress != Progress::Done && index >= measured;
            let (share, ink) =
                if is_growing { (motion, faded(COMPARED)) } else { (1.0, tint(COMPARED)) };
            self.sketch.line(
                query,
                query.along(self.point_of(*product), share),
                Style::line(ink, THIN),
            );
        }

        for product in lookup.results() {
            self.sketch.line(query, self.point_of(*product), Style::line(RESULT, THICK));
        }
        for product in lookup.missed() {
            self.sketch.line(query, self.point_of(product), Style::line(MISSED, MEDIUM).dashed());
        }
    }

    fn draw_product(&mut self, product: u32) {
        let at = self.point_of(product);
        let area = self.emphasised(at);
        self.sketch.hit_area(area, product_subject(product), name(product));
        let is_highlighted = result_colour(self.lookup, product).is_some();
        self.sketch.circle(
            at,
            if is_highlighted { area.w / 2.0 } else { self.layout.dot_radius },
            self.style_of(product),
        );
        let shows_landmarks = self.settings.show == Show::Points && self.compared.is_empty();
        let dot = Area::of_disc(at, self.layout.dot_radius);
        if is_highlighted {
            self.sketch.keep_clear(area);
        } else if self.sketch.is_lit(product_subject(product)) {
            self.sketch
                .label(Text::tag(name(product), Look::Plain).optional(), Place::around(area));
        } else if shows_landmarks && LANDMARKS.contains(&name(product)) {
            self.sketch.circle(
                at,
                dot.w / 2.0,
                self.style_of(product).outlined(Token::Ink, MEDIUM),
            );
            self.sketch.keep_clear(dot);
            self.sketch
                .label(Text::new(name(product)).small().on_patch().optional(), Place::around(dot));
        }
    }

    /// Draws the query's ring, and names it and the products that were found or missed.
    fn draw_query(&mut self, lookup: &Lookup) {
        let query = self.layout.point(&vector(lookup.position));
        let area = self.emphasised(query);
        self.sketch.circle(
            area.middle(),
            area.w / 2.0,
            Style::filled(Token::Card).outlined(Token::Ink, THICK),
        );
        self.sketch.keep_clear(area);
        for product in lookup.exact.iter().chain(&lookup.found.results) {
            let at = self.point_of(*product);
            self.sketch.keep_clear(self.emphasised(at));
        }

        let title = Text::tag(&lookup.title(), Look::Solid(Token::Ink)).important();
        let mut named: Vec<_> = lookup.missed().chain(lookup.results().iter().copied()).collect();
        if self.settings.show == Show::Cells && lookup.progress != Progress::Done {
            named.extend(lookup.exact.first());
        }

        let beside = Place::left_of(area).or(Place::right_of(area));
        let place = self
            .name_places(query, query.right(1.0), &title, &NAME_DISTANCES)
            .fold(beside, Place::or);
        self.draw_name_with_line(query, title, place);
        for product in named {
            let colour = result_colour(self.lookup, product).unwrap_or(Token::Soft);
            let text = Text::name(name(product)).small().ink(colour).on_patch();
            // In a crowd, a result goes without its name, which would mislead from far away.
            let text = if colour == MISSED { text.important() } else { text.optional() };
            let at = self.point_of(product);
            let place = self
                .name_places(at, query, &text, &NAME_DISTANCES[..NEAR_DISTANCES])
                .reduce(Place::or);
            self.draw_name_with_line(at, text, place.unwrap_or(Place::above(at)));
        }
    }

    /// The places for the name of a point: the nearest first, and of those, the ones that face away
    /// from `crowd`.
    fn name_places(
        &self,
        at: Point,
        crowd: Point,
        text: &Text,
        distances: &[Em],
    ) -> impl Iterator<Item = Place> {
        let away = crowd.turn_to(at);
        let em = self.sketch.em;
        let room = self.layout.map.padded(self.sketch.width_of(text) / 2.0, em / 2.0);
        let turns =
            (0..=NAME_DIRECTIONS / 2).map(|step| f32::from(step) / f32::from(NAME_DIRECTIONS));
        let turns = turns.flat_map(move |turn| [away + turn, away - turn]);
        let name_places = distances
            .iter()
            .flat_map(move |far| turns.clone().map(move |turn| at.on_circle(*far * em, turn)));
        name_places.filter(move |spot| room.contains(*spot)).map(Place::at)
    }

    /// Draws a name, and a thin line from its point to wherever it ends up.
    fn draw_name_with_line(&mut self, at: Point, text: Text, place: Place) {
        let mark = self.emphasised(at);
        self.sketch.label_then(text, place, move |sketch, area| {
            if let Some(area) = area {
                let from = at.towards(area.middle(), mark.w / 2.0);
                sketch.line_behind_labels(from, area.middle(), Style::line(Token::Soft, HAIRLINE));
            }
        });
    }
}
