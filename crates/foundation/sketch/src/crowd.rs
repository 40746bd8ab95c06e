//! Keeps pictures with thousands of dots fast. A [`Swarm`] paints many dots as a few shapes, and a
//! [`Backdrop`] is a layer that is kept from one frame to the next.

use crate::{Point, Sketch};
use draw::scene::{Cloud, Hit, Ink, Layer, Picks, Scene, Shape, Subject};
use std::ops::Range;
use std::rc::Rc;

/// Dots of a few sizes and colours. They lie above the other shapes of their layer, or below them
/// as pixels.
#[derive(Default)]
pub struct Swarm {
    groups: Vec<Group>,
    /// The side of the square that represents each dot, if they are painted as pixels.
    pixel_size: Option<f32>,
}

/// The dots of one size and colour.
struct Group {
    radius: f32,
    ink: Ink,
    dots: Vec<(f32, f32)>,
}

impl Swarm {
    /// A swarm whose dots are equal squares in one pixel buffer. That is faster from a few thousand
    /// dots on.
    pub fn of_pixels(size: f32) -> Swarm {
        Swarm { groups: Vec::new(), pixel_size: Some(size) }
    }

    pub fn add(&mut self, at: Point, radius: f32, ink: Ink) {
        match self.groups.iter_mut().find(|group| group.ink == ink && group.radius == radius) {
            Some(group) => group.dots.push(at.into()),
            None => self.groups.push(Group { radius, ink, dots: vec![at.into()] }),
        }
    }

    fn paint(self, layer: &mut Layer) {
        if self.groups.is_empty() {
            return;
        }
        if let Some(size) = self.pixel_size {
            layer.cloud = Some(self.into_cloud(size));
            return;
        }
        for Group { radius, ink, dots } in self.groups {
            layer.add(Shape::Dots { at: dots.into(), r: radius, fill: ink });
        }
    }

    /// A cloud has at most 256 colours, so any further groups are left out.
    fn into_cloud(self, size: f32) -> Cloud {
        let mut xy = Vec::new();
        let mut ink_of_dot = Vec::new();
        let mut inks = Vec::new();
        for (ink_index, group) in (0..=u8::MAX).zip(self.groups) {
            xy.extend(group.dots.iter().flat_map(|(x, y)| [*x, *y]));
            ink_of_dot.resize(ink_of_dot.len() + group.dots.len(), ink_index);
            inks.push(group.ink);
        }
        Cloud { xy: Rc::new(xy), ink: Rc::new(ink_of_dot), inks, size }
    }
}

/// The part of a picture that seldom changes. Keep it in the `ViewCache`: it is painted once for
/// each revision.
#[derive(Default)]
pub struct Backdrop {
    layer: Rc<Layer>,
    picks: Option<Rc<Picks>>,
}

impl Backdrop {
    /// Whether the backdrop is up to date. Revision 0 counts as 1, because in a layer 0 means
    /// “always repaint”.
    pub fn has_revision(&self, revision: u64) -> bool {
        self.layer.revision == revision.max(1)
    }
}

impl Sketch {
    /// Turns the sketch into a backdrop. `revision` is a digest of all that it depends on, and
    /// `picks` are the dots that a reader can point at. Labels drawn over it do not avoid it.
    pub fn into_backdrop(self, revision: u64, swarm: Swarm, picks: Picks) -> Backdrop {
        let mut layer = Layer { revision: revision.max(1), ..self.finish().live };
        swarm.paint(&mut layer);
        let picks = if picks.at.is_empty() { None } else { Some(Rc::new(picks)) };
        Backdrop { layer: Rc::new(layer), picks }
    }

    /// Like `finish`, for a picture with a backdrop and with dots that move.
    pub fn finish_over(self, backdrop: &Backdrop, swarm: Swarm) -> Scene {
        let mut scene =
            Scene { base: backdrop.layer.clone(), picks: backdrop.picks.clone(), ..self.finish() };
        // `remove_words` expects the lines of the notes to be the last shape.
        let last = scene.live.items.pop();
        swarm.paint(&mut scene.live);
        scene.live.items.extend(last);
        scene
    }

    /// Many sectors of one ring, as one shape. Each span is from one angle to another.
    pub fn sectors(
        &mut self,
        Point { x, y }: Point,
        radii: Range<f32>,
        spans: &[(f32, f32)],
        fill: Ink,
    ) {
        self.add(Shape::Arcs {
            x,
            y,
            inner: radii.start.max(0.0),
            outer: radii.end.max(0.0),
            spans: spans.into(),
            fill,
        });
    }

    /// Lets the reader point at the shape that was drawn last, and follow its subject. Unlike a
    /// `hit_area`, it does not glow while it is highlighted.
    pub fn name_last_shape(&mut self, subject: Subject, name: &str) {
        if let Some(item) = self.items.last_mut() {
            item.hit = Some(Rc::new(Hit { subject: Some(subject), label: name.into(), act: None }));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::Token;

    fn painted(mut swarm: Swarm) -> Layer {
        for (x, colour) in [(1.0, Token::Blue), (2.0, Token::Green), (3.0, Token::Blue)] {
            swarm.add(Point::new(x, 9.0), 2.0, colour.into());
        }
        let mut layer = Layer::default();
        swarm.paint(&mut layer);
        layer
    }

    #[test]
    fn equal_dots_are_one_shape_and_pixels_keep_their_colours() {
        assert_eq!(painted(Swarm::default()).items.len(), 2, "one shape for each colour");
        let cloud = painted(Swarm::of_pixels(1.0)).cloud.unwrap();
        assert_eq!(*cloud.xy, [1.0, 9.0, 3.0, 9.0, 2.0, 9.0]);
        let colours: Vec<_> =
            cloud.ink.iter().map(|index| cloud.inks[usize::from(*index)].token).collect();
        assert_eq!(colours, [Token::Blue, Token::Blue, Token::Green]);
    }
}
