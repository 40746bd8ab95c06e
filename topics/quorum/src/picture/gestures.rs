//! Interprets the user's drags on the main picture. Dragging the bar of W or R changes the size of
//! the write or read quorum. Any other drag draws a line that partitions the network.

use super::Picture;
use super::layout::Layout;
use super::rule::Rule;
use super::shown::Shown;
use crate::settings::{Action, Setting, Settings};
use crate::types::{NodeId, OpKind};
use crate::world::World;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::Sketch;

pub struct Gestures;

/// Lays the picture out again, to find what is under the pointer.
fn layout<'a>(world: &'a World, at: Micros, view: &'a View) -> (Layout<'a>, Rule) {
    let sketch = Sketch::new(view);
    let shown = Shown::new(world, at, view);
    let layout = Layout::new(&sketch, &shown);
    let rule = Rule::new(&sketch, &shown, layout.rule);
    (layout, rule)
}

impl Strokes<World> for Gestures {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        if Picture::of(view) != Picture::Cluster {
            return None;
        }
        let (_, rule) = layout(world, at, view);
        Some(if rule.bar_at(world, point.into()).is_some() { Gesture::Drag } else { Gesture::Line })
    }

    fn stroke(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let (layout, rule) = layout(world, at, view);
        if let Some(kind) = rule.bar_at(world, from.into()) {
            let setting =
                if kind == OpKind::Write { Setting::WriteQuorum } else { Setting::ReadQuorum };
            return Ok(Drawn::Set(vec![setting.to(rule.quorum_at(kind, to.0))]));
        }

        // The centre of each node that is drawn.
        let middles =
            (0..world.nodes.len() as NodeId).map(|node| Some(layout.disk(node)?.middle().into()));
        let side = cluster::side::cut_along(&middles.into_iter().collect::<Vec<_>>(), from, to)
            .ok_or("all nodes are on one side of it, so it cuts nothing")?;
        Ok(Drawn::Act(Action::Cut(side)))
    }

    fn hint(&self, _settings: &Settings) -> &'static str {
        "Drag the bars of W and R. Draw a line across the picture to partition the network. Press \
         a moving write to hold it up."
    }
}
