//! Shared drawings for topics that design a whole system: its requirements, its capacity estimate,
//! and a map of its components. Each is an optional layer of the topic's second picture.
//!
//! A topic only describes these as data (`Plan`), so that all designs look alike. A *door* is a
//! small button that links to the topic which explains a component.

mod brief;
pub mod icons;
pub mod layout;
mod map;
mod sheet;
#[cfg(test)]
mod tests;

pub use brief::Brief;
pub use map::{Block, LINK_BADGE_RADIUS, Map, Sign, Wire, link_badge};
pub use sheet::{Estimate, Heap};
pub use sketch::Look;

use draw::scene::Scene;
use explainer::{Diagram, Explainer, Part, RelatedLink, View};
use sim::Micros;
use sketch::{Em, Place, Sketch, Text, Track};

pub const REQUIREMENTS: Part = Part::button("requirements", "Requirements");
pub const ESTIMATE: Part = Part::button("estimate", "Estimate");
pub const MAP: Part = Part::button("map", "Map of all parts");

/// A design's `DIAGRAM`, made from the function that gives its plan at a moment.
pub struct PlanPicture<E>(pub fn(&E, Micros) -> Plan);

impl<E: Explainer> Diagram<E> for PlanPicture<E> {
    fn draw(&self, world: &E, at: Micros, view: &View) -> Option<Scene> {
        let PlanPicture(plan_of) = self;
        plan_of(world, at).scene(at, view, E::PARTS)
    }
    fn placeholder(&self) -> &'static str {
        "Choose the requirements, the estimate or the map of all parts."
    }
    fn description(&self) -> &'static str {
        "The plan of the design."
    }
    fn caption(&self, parts: &[&str]) -> Option<(&'static str, &'static str)> {
        if parts.contains(&REQUIREMENTS.key) {
            Some((
                "The requirements",
                "They come first, because they decide what a good design is.",
            ))
        } else if parts.contains(&ESTIMATE.key) {
            Some(("The estimate", "A rough calculation shows what the design must cope with."))
        } else {
            None
        }
    }
}

/// The room that each of the three needs.
const LEAST_WIDTH: Em = Em(26.0);
const LEAST_HEIGHT: Em = Em(19.0);

pub struct Plan {
    pub brief: &'static Brief,
    pub estimate: &'static Estimate,
    pub map: Map,
}

impl Plan {
    /// The second picture, with each of the three parts that the view asks for and that has room.
    /// `parts` is the explainer's `PARTS`.
    pub fn scene(&self, at: Micros, view: &View, parts: &[Part]) -> Option<Scene> {
        let shown: Vec<_> = [REQUIREMENTS, ESTIMATE, MAP]
            .into_iter()
            .filter(|part| view.parts.has_listed(parts, part))
            .collect();

        // The panels go side by side or one above the other, whichever has room for more.
        let mut sketch = Sketch::new(view);
        let across = (sketch.frame().w / (LEAST_WIDTH * sketch.em)) as usize;
        let down = (sketch.frame().h / (LEAST_HEIGHT * sketch.em)) as usize;
        let count = shown.len().min(across.max(down).max(1));
        let hidden = shown.get(count);
        let [room, foot] =
            sketch.stage().rows(0.0, [Track::rest(), sketch.lines(1).only_if(hidden.is_some())]);
        if let Some((first, hidden)) = shown.first().zip(hidden) {
            let hint = format!("No room for “{}” beside “{}”.", hidden.label, first.label);
            sketch.label(
                Text::soft(&hint).or("No room for more: switch this off."),
                Place::inside(foot),
            );
        }

        let gap = sketch.space.large;
        let panels =
            if across >= down { room.grid(count, 1, gap) } else { room.grid(1, count, gap) };
        for (part, area) in shown.iter().zip(panels.cells()) {
            match *part {
                REQUIREMENTS => self.brief.draw(&mut sketch, area),
                ESTIMATE => self.estimate.draw(&mut sketch, area, at),
                _ => self.map.draw(&mut sketch, area, at),
            }
        }
        (!shown.is_empty()).then(|| sketch.finish())
    }

    /// For `Explainer::related`: the sheet, and each door of the map.
    pub fn links(&self) -> Vec<RelatedLink> {
        let mut links =
            vec![RelatedLink::Link("Open the estimate as a sheet".into(), self.estimate.link())];
        for block in &self.map.blocks {
            let Some(door) = &block.door else { continue };
            let is_same =
                |known: &RelatedLink| matches!(known, RelatedLink::Link(_, link) if link == door);
            if !links.iter().any(is_same) {
                let label = format!("How it works: {}", block.name);
                links.push(RelatedLink::Link(label, door.clone()));
            }
        }
        links
    }
}
