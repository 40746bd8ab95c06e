//! The links that lie over the parts of the growing system.

use crate::markup::{Html, address, link, tag};
use draw::scene::{Hit, Scene, Shape};
use explainer::map::{COMPONENTS, Component};
use sim::decimal::trimmed;
use std::rc::Rc;

/// Left, top, right and bottom.
type Edges = (f32, f32, f32, f32);

/// The least width and height of a link that a finger can hit, in pixels.
const LEAST_SIDE: f32 = 30.0;

/// The topic that says most about a component. Others name it as their door, too.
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
    let number = |length: f32| trimmed(f64::from(length), 0);
    let mut opened = Vec::new();
    let door = |(shape, hit): (&Shape, &Rc<Hit>)| {
        let component = *COMPONENTS
            .get((hit.subject.filter(|_| hit.act.is_none())?.id as usize).checked_sub(1)?)?;

        let topic = main_topic(component);
        let label = format!("{}: read “{}”", component.names()[0], title_of(topic)?);
        let (left, top, right, bottom) =
            opened.iter().try_fold(large_enough(shape.bounds()), beside)?;
        opened.push((left, top, right, bottom));
        let edges = [("x", left), ("y", top), ("width", right - left), ("height", bottom - top)];
        let area = edges
            .iter()
            .fold(tag("rect").attr("rx", "8"), |area, (name, it)| area.attr(name, &number(*it)));
        Some(
            link(&address::article(topic))
                .label(&label)
                .child(tag("title").text(&label))
                .child(area),
        )
    };
    // The topmost part comes first, and keeps its room. The keyboard visits them as they were
    // drawn.
    let doors: Vec<_> = scene.hits().filter_map(door).collect();
    let size = format!("0 0 {} {}", number(scene.width), number(scene.height));
    tag("svg").class("doors").attr("viewBox", &size).children(doors.into_iter().rev())
}

fn large_enough((left, top, right, bottom): Edges) -> Edges {
    let [across, down] =
        [right - left, bottom - top].map(|side| ((LEAST_SIDE - side).max(0.0) / 2.0).ceil());
    (left - across, top - down, right + across, bottom + down)
}

/// The largest piece of an area that does not lie on another, if it is large enough.
fn beside((left, top, right, bottom): Edges, other: &Edges) -> Option<Edges> {
    let pieces = [
        (left, top, right.min(other.0), bottom),
        (left, top, right, bottom.min(other.1)),
        (left.max(other.2), top, right, bottom),
        (left, top.max(other.3), right, bottom),
    ];
    let usable = pieces.into_iter().filter(|it| (it.2 - it.0).min(it.3 - it.1) >= LEAST_SIDE);
    usable.max_by_key(|it| ((it.2 - it.0) * (it.3 - it.1)) as u32)
}
