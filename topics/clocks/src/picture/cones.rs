//! Draws the causal past and future of the selected event (the *spotlight*) as two shaded regions
//! that meet in it, like light cones. Events outside both are concurrent with it.

use super::Picture;
use crate::model::{Event, Machine, Relation};
use draw::scene::{Ink, Token};
use sketch::{Area, Path, Place, Point, Style, Text};

const SHADE_ALPHA: u8 = 54;

impl Picture<'_> {
    /// Where the past ends on a machine's line, or where the future begins.
    fn border(&self, selected: &Event, machine: Machine, relation: Relation) -> f32 {
        let layout = &self.layout;
        let reach = layout.radius + self.sketch.space.small;
        let is_inside = |event: &&Event| {
            event.machine == machine && event.vector.relation(&selected.vector) == relation
        };
        let mut inside =
            self.run.events.iter().filter(is_inside).map(|event| layout.x(event.at as f32));
        if machine == selected.machine {
            layout.x(selected.at as f32)
        } else if relation == Relation::Before {
            inside.next_back().map_or(layout.plot.x, |x| x + reach)
        } else {
            inside.next().map_or(layout.plot.right(), |x| x - reach)
        }
    }

    pub(super) fn draw_cones(&mut self) {
        let Some(selected) = self.spotlight else { return };
        let plot = self.layout.plot.padded(0.0, self.sketch.space.medium);
        let last = self.world.plan.machines() - 1;
        let bottom = self.layout.y(last) + self.layout.y(0) - plot.y;
        let sides = [
            (Relation::Before, plot.x, Token::Sky),
            (Relation::After, self.layout.x(self.exact_now), Token::Orange),
        ];
        for (relation, edge, colour) in sides {
            let border = |machine| self.border(selected, machine, relation);
            let outline =
                (0..=last).map(|machine| Point::new(border(machine), self.layout.y(machine)));
            let top = [edge, border(0)].map(|x| Point::new(x, plot.y));
            let bottom = [border(last), edge].map(|x| Point::new(x, bottom));
            let corners: Vec<_> = top.into_iter().chain(outline).chain(bottom).collect();
            let region = Path::through(cut_off(&corners, self.layout.x(self.exact_now))).close();
            self.sketch.path(&region, Style::filled(Ink::with_alpha(colour, SHADE_ALPHA)));
        }
    }

    pub(super) fn label_cones(&mut self) {
        let Some(selected) = self.spotlight else { return };
        let event = self.layout.point(selected.machine, selected.at);
        // The name, the x of the outer edge, and that edge as a share of the region's width.
        let regions =
            [("past", self.layout.plot.x, 0.0), ("future", self.layout.x(self.exact_now), 1.0)];
        for (word, edge, side) in regions {
            let line = Area::between(event, Point { x: edge, ..event })
                .padded(self.sketch.space.medium, 0.0);
            let room = line.w - self.layout.radius;
            let [below, above] =
                [1.0, -1.0].map(|down| line.point(side, 0.0).down(down * self.sketch.em));
            let at = if side == 0.0 { Place::starting_at } else { Place::ending_at };
            // A region that is narrower than its name has only just begun.
            let text = Text::new(&format!("{word} of {}", selected.name())).or(word).optional();
            self.sketch.label(text, at(below).or(at(above)).within(room));
        }

        // One label beside any of the concurrent events is enough.
        let is_concurrent =
            |event: &&Event| event.vector.relation(&selected.vector) == Relation::Concurrent;
        let beside = self.run.events_until(self.now).filter(is_concurrent).map(|event| {
            let disc = self.layout.disc(self.layout.point(event.machine, event.at));
            let shifted = disc.moved(disc.w, 0.0);
            Place::above(disc)
                .or(Place::below(disc))
                .or(Place::below(shifted))
                .or(Place::above(shifted))
        });
        if let Some(place) = beside.reduce(Place::or) {
            self.sketch.label(Text::soft("concurrent").optional(), place);
        }
    }
}

/// The part of a polygon that lies left of `right`.
fn cut_off(corners: &[Point], right: f32) -> Vec<Point> {
    let mut kept = Vec::new();
    for (&from, &to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
        if from.x <= right {
            kept.push(from);
        }
        if (from.x <= right) != (to.x <= right) {
            kept.push(from.along(to, (right - from.x) / (to.x - from.x)));
        }
    }
    kept
}
