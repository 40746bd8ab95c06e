//! Draws the picture. A note at the top says what is happening. Below it, the cluster is a ring of
//! nodes, on which one probe or one piece of news is highlighted. Optional panels beside the ring
//! show how that came about.
//!
//! Lessons can replace the ring with another picture: `pair`, `detections`, or the history alone.

mod accrual;
mod beliefs;
mod detections;
mod history;
mod lanes;
mod layout;
mod links;
mod lists;
mod load;
mod nodes;
mod note;
mod pair;
mod ring;
mod steps;
mod tags;
mod traffic;
mod tree;

use crate::{Settings, World};
use cluster::{NodeId, Places, SubjectKind};
use draw::scene::{Picks, Scene};
use explainer::{Drawing, Part, View};
use layout::{Layout, Panel};
use ring::{Formation, MAX_IN_MESH, Ring};
use sim::Micros;
use sketch::{Area, Place, Point, Sketch, Text, Track};
use std::rc::Rc;
use tree::Wave;

explainer::parts! {
    pub enum Extra {
        Probe = Part::button("probe", "Steps of a probe").shown_first(),
        History = Part::button("history", "Who told whom"),
        Curve = Part::button("curve", "Spread over time"),
        Table = Part::button("table", "Membership lists"),
        Phi = Part::button("phi", "Phi accrual"),
        Load = Part::button("load", "Messages per node"),
        Sequence = cluster::SEQUENCE,
        Pair = Part::button("pair", "Phi alone, if its panel is off"),
        HistoryAlone = Part::for_steps("history-alone"),
        Detections = Part::for_steps("detections"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        if pair::is_shown(self, view) {
            pair::draw(&mut sketch, self);
            return sketch.finish();
        }
        if detections::is_shown(self, view) {
            detections::draw(&mut sketch, self);
            return sketch.finish();
        }

        let layout = Layout::new(&sketch, self, view);
        let ring = Ring::new(&sketch, self, layout.cluster);
        let points_at_node = view.lit().is_some_and(|subject| SubjectKind::Node.includes(subject));
        let highlighted = if points_at_node { Some(self.chosen(view)) } else { None };
        let waves = tree::waves(self);
        let traced = traced_node(self, waves.last(), highlighted);

        if layout::is_history_alone(self, view) {
            let target = history::draw(&mut sketch, self, layout.cluster, true, &waves, traced);
            let (words, _) = note::on_tracked_update(self, &ring, waves.last());
            sketch.note(layout.note, Text::note(&words), target);
            return sketch.finish();
        }

        let mut phi_now = None;
        for &(panel, area) in &layout.panels {
            match panel {
                Panel::Steps => steps::draw(&mut sketch, self, area),
                Panel::History { has_axis } => {
                    history::draw(&mut sketch, self, area, has_axis, &waves, traced);
                }
                Panel::Curve => history::draw_curve(&mut sketch, self, area),
                Panel::Lists => lists::draw(&mut sketch, self, area, highlighted),
                Panel::Phi => {
                    phi_now = accrual::draw(&mut sketch, self, area, &accrual::verdicts(self))
                }
                Panel::Load => load::draw(&mut sketch, self, area),
            }
        }

        links::draw(&mut sketch, self, &ring);

        // The count in the middle of a crowd would hide the path, so it is only drawn on request.
        let traced = if ring.formation == Formation::Crowd { highlighted } else { traced };
        let captions = traffic::draw(&mut sketch, self, &ring, highlighted, waves.last(), traced);
        nodes::draw(&mut sketch, self, &ring, highlighted);
        tags::draw(&mut sketch, self, &ring);
        links::label_faults(&mut sketch, self, &ring);
        nodes::label_opinions(&mut sketch, self, &ring);
        for caption in captions {
            sketch.label(
                Text::tag(&caption.words, caption.look).optional(),
                at_one_of(&caption.places),
            );
        }
        note::draw(&mut sketch, self, &layout, &ring, phi_now, waves.last());
        Scene { picks: picks(&ring), ..sketch.finish() }
    }
}

pub fn places(world: &World, view: &View) -> Places {
    if pair::is_shown(world, view)
        || detections::is_shown(world, view)
        || layout::is_history_alone(world, view)
    {
        return vec![None; world.count()];
    }
    let sketch = Sketch::new(view);
    let ring = Ring::new(&sketch, world, Layout::new(&sketch, world, view).cluster);
    ring.homes.into_iter().map(|home| Some(home.into())).collect()
}

/// The node for which the path of the latest news is highlighted: the one that the user points at,
/// or else the last one to hear the news. While news spreads through a large cluster, the last one
/// changes too quickly to be shown.
fn traced_node(world: &World, wave: Option<&Wave>, highlighted: Option<NodeId>) -> Option<NodeId> {
    let is_steady = world.count() <= MAX_IN_MESH || world.record.tracked.known_by_all.is_some();
    let chosen = highlighted.or(beliefs::false_revival(world).map(|update| update.node));
    let last_to_hear = wave?.updates.last()?.node;
    if is_steady { chosen.or(Some(last_to_hear)) } else { chosen }
}

/// Lets the reader point at the dots of a crowd.
fn picks(ring: &Ring) -> Option<Rc<Picks>> {
    if ring.formation != Formation::Crowd {
        return None;
    }
    let at = ring.homes.iter().zip(1..).map(|(home, number)| (home.x, home.y, number)).collect();
    Some(Rc::new(Picks { kind: SubjectKind::Node.key(), at }))
}

/// Writes the title of a panel, and returns the rest of the panel.
fn draw_title(sketch: &mut Sketch, area: Area, text: Text) -> Area {
    let [line, rest] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    sketch.label(text.bold().small(), Place::left_in(line));
    rest
}

/// Places a label with its middle at the first of these points that has room.
fn at_one_of(points: &[Point]) -> Place {
    let first = Place::at(points.first().copied().unwrap_or_default());
    points.iter().skip(1).fold(first, |place, point| place.or(Place::at(*point)))
}

/// The width of the longest name of a node, in small bold letters.
fn longest_name(sketch: &Sketch, world: &World) -> f32 {
    sketch.width_of(&Text::name(&world.name(world.count() as NodeId - 1)).small())
}

/// A node's name where there is little room: “12” for “N12”.
fn short_name(name: &str) -> &str {
    name.strip_prefix('N').unwrap_or(name)
}
