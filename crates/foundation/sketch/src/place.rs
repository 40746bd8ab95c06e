//! Describes the positions at which a label may be drawn. The module `labels` chooses among them.

use crate::{Area, Path, Point};

/// One or several positions for a label, the best first.
#[derive(Clone, Debug)]
pub struct Place {
    pub(crate) spots: Vec<Spot>,
}

/// One position for a label, relative to an anchor point, and the size that it may have there.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spot {
    pub anchor: Point,
    /// The share of the label's width that is left of the anchor.
    pub share_left: f32,
    /// The share of the label's height that is above the anchor.
    pub share_above: f32,
    pub max_width: f32,
    pub max_height: f32,
    pub relation: Relation,
}

/// How a label is positioned relative to the object at its anchor.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Relation {
    /// Directly at the anchor.
    At,
    /// A small gap away from it.
    Beside,
    /// Inside the object. It is the object's own label, so it may be there even if the object is
    /// kept clear of labels.
    Inside,
}

impl Place {
    fn new(anchor: Point, share_left: f32, share_above: f32, relation: Relation) -> Place {
        let spot = Spot {
            anchor,
            share_left,
            share_above,
            max_width: f32::MAX,
            max_height: f32::MAX,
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
        let anchor = area.point(x_share, y_share);
        let mut place = Place::new(anchor, x_share, y_share, Relation::Inside).within(area.w);
        for spot in &mut place.spots {
            spot.max_height = area.h;
        }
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

    /// Centred above an area or a point, with a small gap.
    pub fn above(target: impl Into<Area>) -> Place {
        Place::new(target.into().top_middle(), 0.5, 1.0, Relation::Beside)
    }

    pub fn below(target: impl Into<Area>) -> Place {
        Place::new(target.into().bottom_middle(), 0.5, 0.0, Relation::Beside)
    }

    pub fn left_of(target: impl Into<Area>) -> Place {
        Place::new(target.into().left_middle(), 1.0, 0.5, Relation::Beside)
    }

    pub fn right_of(target: impl Into<Area>) -> Place {
        Place::new(target.into().right_middle(), 0.0, 0.5, Relation::Beside)
    }

    /// Above, below, right or left, whichever is free first.
    pub fn around(target: Area) -> Place {
        Place::above(target)
            .or(Place::below(target))
            .or(Place::right_of(target))
            .or(Place::left_of(target))
    }

    /// On a route, as near its middle as there is room. For a text with a background.
    pub fn along(route: &Path) -> Place {
        const SHARES: [f32; 7] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
        let spots = SHARES.iter().flat_map(|share| Place::at(route.point_at(*share)).spots);
        Place { spots: spots.collect() }
    }

    /// The label may be at most this wide, at each of the positions so far.
    pub fn within(mut self, width: f32) -> Place {
        for spot in &mut self.spots {
            spot.max_width = spot.max_width.min(width);
        }
        self
    }

    /// Another place to try.
    pub fn or(mut self, other: Place) -> Place {
        self.spots.extend(other.spots);
        self
    }
}
