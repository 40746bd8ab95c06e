//! The front page shows a system that grows from one server to many. This lays a link to an article
//! over each of its components, such as the cache or the queue. No two links overlap.

use crate::markup::{Html, address, link, tag};
use draw::scene::{Hit, Scene, Shape};
use explainer::map::{COMPONENTS, Component};
use sim::decimal::trimmed;

/// The clickable rectangle of a link, in the picture's pixels.
#[derive(Clone, Copy)]
struct Area {
    left: f32,
    top: f32,
    right: f32,
    bottom: f32,
}

/// The least width and height of a link that a finger can hit, in pixels.
const LEAST_SIDE: f32 = 30.0;

/// The topic that says most about a component. Other topics may name the component, too.
pub fn main_topic(component: Component) -> &'static str {
    match component {
        Component::Dns => "dns",
        Component::Users => "capacity",
        Component::Cdn => "cdn",
        Component::SecondSite => "cap",
        Component::Balancer => "load-balancing",
        Component::Monitoring => "gossip",
        Component::Sessions | Component::Web => "scale-out",
        Component::Queue => "queues",
        Component::Cache => "cache",
        Component::Database | Component::Functions => "databases",
        Component::Workers => "kafka",
        Component::Replicas => "replication",
        Component::Shards => "sharding",
    }
}

/// A link for each part in a picture of `scale-out`. `title_of` gives the title of a topic, if the
/// build has it.
pub fn over(scene: &Scene, title_of: fn(&str) -> Option<&'static str>) -> Html {
    let mut taken = Vec::new();
    let mut links = Vec::new();
    // The topmost shape comes first, and keeps all its room.
    for (shape, hit) in scene.hits() {
        let Some(component) = component_of(hit) else { continue };
        let topic = main_topic(component);
        let Some(title) = title_of(topic) else { continue };
        let Some(area) = taken.iter().try_fold(Area::around(shape), Area::without) else {
            continue;
        };
        taken.push(area);

        let label = format!("{}: read “{title}”", component.names()[0]);
        let tooltip = tag("title").text(&label);
        links.push(link(&address::article(topic)).label(&label).child(tooltip).child(area.rect()));
    }

    // The keyboard visits them in the order in which they were drawn.
    let size = format!("0 0 {} {}", number(scene.width), number(scene.height));
    tag("svg").class("doors").attr("viewBox", &size).children(links.into_iter().rev())
}

/// The component that a shape shows. `None` for a shape that is a button.
fn component_of(hit: &Hit) -> Option<Component> {
    if hit.act.is_some() {
        return None;
    }
    // Subjects count from 1.
    let index = (hit.subject?.id as usize).checked_sub(1)?;
    COMPONENTS.get(index).copied()
}

fn number(length: f32) -> String {
    trimmed(f64::from(length), 0)
}

impl Area {
    /// The bounds of a shape, enlarged until a finger can hit them.
    fn around(shape: &Shape) -> Area {
        let (left, top, right, bottom) = shape.bounds();
        let margin = |side: f32| ((LEAST_SIDE - side).max(0.0) / 2.0).ceil();
        let across = margin(right - left);
        let down = margin(bottom - top);
        Area { left: left - across, top: top - down, right: right + across, bottom: bottom + down }
    }

    fn width(self) -> f32 {
        self.right - self.left
    }

    fn height(self) -> f32 {
        self.bottom - self.top
    }

    /// The largest piece of this area that does not overlap `other`, if a finger can hit it.
    fn without(self, other: &Area) -> Option<Area> {
        let pieces = [
            Area { right: self.right.min(other.left), ..self },
            Area { bottom: self.bottom.min(other.top), ..self },
            Area { left: self.left.max(other.right), ..self },
            Area { top: self.top.max(other.bottom), ..self },
        ];
        pieces
            .into_iter()
            .filter(|piece| piece.width().min(piece.height()) >= LEAST_SIDE)
            .max_by_key(|piece| (piece.width() * piece.height()) as u32)
    }

    fn rect(self) -> Html {
        tag("rect")
            .attr("rx", "8")
            .attr("x", &number(self.left))
            .attr("y", &number(self.top))
            .attr("width", &number(self.width()))
            .attr("height", &number(self.height()))
    }
}
