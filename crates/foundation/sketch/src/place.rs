//! Where a label may stand.

use crate::{Area, Path, Point};

/// One or several positions for a label, the best first.
#[derive(Clone, Debug)]
pub struct Place {
    pub(crate) spots: Vec<Spot>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Spot {
    pub anchor: Point,
    /// The share of the label's width that is left of the anchor.
    pub share_left: f32,
    /// The share of the label's height that is above the anchor.
    pub share_above: f32,
    pub most_width: f32,
    pub most_height: f32,
    pub relation: Relation,
}

/// How a label stands to the thing at its anchor.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Relation {
    At,
    /// A small gap away from it.
    Beside,
    /// It is the thing's own label, so it may stand there even if the thing is kept clear.
    Inside,
}

impl Place {
    fn new(anchor: Point, share_left: f32, share_above: f32, relation: Relation) -> Place {
        let spot = Spot {
            anchor,
            share_left,
            share_above,
            most_width: f32::MAX,
            most_height: f32::MAX,
            relation,
        };
        Place { spots: vec![spot] }
    }

    /// The label's middle is at the point.
    pub fn at(point: Point) -> Place {
        Place::new(point, 0.5, 0.5, Relation::At)
    }

    /// The label begins at the point.
    pub fn starting_at(point: Point) -> Place {
        Place::new(point, 0.0, 0.5, Relation::At)
    }

    /// The label ends at the point.
    pub fn ending_at(point: Point) -> Place {
        Place::new(point, 1.0, 0.5, Relation::At)
    }

    /// The label has to fit into the area. The shares say where: 0 is left or top, 0.5 the middle,
    /// and 1 right or bottom.
    pub fn aligned_in(area: Area, x_share: f32, y_share: f32) -> Place {
        let mut place =
            Place::new(area.point(x_share, y_share), x_share, y_share, Relation::Inside)
                .within(area.w);
        place.spots.iter_mut().for_each(|spot| spot.most_height = area.h);
        place
    }

    /// In the middle of an area, into which the label has to fit.
    pub fn inside(area: Area) -> Place {
        Place::aligned_in(area, 0.5, 0.5)
    }

    pub fn left_in(area: Area) -> Place {
        Place::aligned_in(area, 0.0, 0.5)
    }

    pub fn right_in(area: Area) -> Place {
        Place::aligned_in(area, 1.0, 0.5)
    }

    /// `hit_area` is an area or a point.
    pub fn above(thing: impl Into<Area>) -> Place {
        Place::new(thing.into().top_middle(), 0.5, 1.0, Relation::Beside)
    }

    pub fn below(thing: impl Into<Area>) -> Place {
        Place::new(thing.into().bottom_middle(), 0.5, 0.0, Relation::Beside)
    }

    pub fn left_of(thing: impl Into<Area>) -> Place {
        Place::new(thing.into().left_middle(), 1.0, 0.5, Relation::Beside)
    }

    pub fn right_of(thing: impl Into<Area>) -> Place {
        Place::new(thing.into().right_middle(), 0.0, 0.5, Relation::Beside)
    }

    /// Above, below, right or left, whichever is free first.
    pub fn around(thing: Area) -> Place {
        Place::above(thing)
            .or(Place::below(thing))
            .or(Place::right_of(thing))
            .or(Place::left_of(thing))
    }

    /// On a route, as near its middle as there is room. For a text with a ground of its own.
    pub fn along(route: &Path) -> Place {
        const SHARES: [f32; 7] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
        Place {
            spots: SHARES
                .iter()
                .flat_map(|share| Place::at(route.point_at(*share)).spots)
                .collect(),
        }
    }

    /// The label may be at most this wide, at each of the positions so far.
    pub fn within(mut self, width: f32) -> Place {
        self.spots.iter_mut().for_each(|spot| spot.most_width = spot.most_width.min(width));
        self
    }

    /// Another place to try.
    pub fn or(mut self, other: Place) -> Place {
        self.spots.extend(other.spots);
        self
    }
}
