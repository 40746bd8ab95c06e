//! The map, and under it the same places as they are stored.

mod dragging;
mod ground;
mod layout;
mod legend;
mod map;
mod marks;
mod order;
mod strip;
mod zone;

pub use dragging::Dragging;

use crate::model::{Cover, Method};
use crate::settings::{Settings, Sharding, Show};
use crate::town::{SHARDS, Stage, Town, length};
use crate::{World, subjects};
use draw::scene::{Scene, Token};
use explainer::words::{count, number};
use explainer::{Drawing, Part, Parts, View};
use layout::Layout;
use marks::{Mark, draw_ring, marks};
use sim::Micros;
use sketch::sizes::ICON;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, hue};

const NOTE_ALONG_EDGE: f32 = 0.25;
const NOTE_ABOVE_CROSS: Em = Em(0.65);
/// With at most this many places, a scan shows each distance that it measures.
const FEW_PLACES: usize = 32;
const YOUR_RADIUS: Em = Em(0.3);

struct Picture<'a> {
    sketch: Sketch,
    town: &'a Town,
    layout: Layout,
    /// By id.
    marks: Vec<Mark>,
    /// Otherwise only the cells that were read have names.
    names_all_cells: bool,
}

explainer::parts! {
    pub enum Extra {
        Names = Part::button("names", "Names of cells").shown_first(),
        Curve = Part::button("curve", "Key order"),
        Centre = Part::button("centre", "Close-up of a tree"),
        Order = Part::button("order", "Only the order of large cells"),
        Close = Part::for_steps("close"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let sketch = Sketch::new(view);
        let layout = Layout::new(&sketch, view, moment.after);
        let dragged = view.drag.and_then(|drag| {
            dragging::preview(moment.after, &layout, drag.from.into(), drag.to.into())
        });
        let town = dragged.as_ref().unwrap_or(moment.after);
        let names_all_cells = view.parts.has(Extra::Names) && sketch.size != Size::Phone;
        let mut picture = Picture { sketch, town, layout, marks: marks(town), names_all_cells };
        let has_only_order =
            view.parts.has(Extra::Order) && view.parts != Parts::ALL && order::suits(town);
        picture.draw_ground();
        if town.settings.show == Show::Zone {
            picture.draw_zone(moment.motion());
        } else if has_only_order {
            picture.draw_cells();
            picture.draw_order();
            picture.draw_strip();
            picture.draw_legend();
        } else {
            picture.draw_cells();
            if town.index.method.has_cells() && view.parts.has(Extra::Curve) {
                picture.draw_curve();
            }
            picture
                .draw_search(moment.before, if dragged.is_some() { 1.0 } else { moment.motion() });
            picture.draw_strip();
            picture.draw_legend();
        }
        picture.draw_note();
        picture.sketch.finish()
    }
}

/// The colour of the nth read. A tree has one colour. With shards, colours stand for those.
fn read_colour(town: &Town, number: usize) -> Token {
    if town.settings.sharding == Sharding::None {
        hue(if town.index.method.is_tree() { 0 } else { number })
    } else {
        Token::Soft
    }
}

/// The decisive fact of the moment, or nothing while it is open.
pub fn note(town: &Town) -> String {
    note_with(town, "")
}

/// `reach` follows the number of places that were found.
fn note_with(town: &Town, reach: &str) -> String {
    let index = &town.index;
    if town.settings.show == Show::Zone {
        return match (town.stage, town.crossings().len()) {
            (Stage::Answered, 0) => "No crossing: you are outside.".into(),
            (Stage::Answered, count) if count % 2 == 1 => {
                "An odd number of crossings: you are inside.".into()
            }
            (Stage::Answered, _) => "An even number of crossings: you are outside.".into(),
            _ => "Are you in the zone?".into(),
        };
    }

    if town.is_driving() {
        let round = town.rounds;
        return match town.stage {
            Stage::Driving => format!("Round {round}: the drivers move."),
            _ => format!(
                "Round {round}: {} of {} entries rewritten.",
                number(town.rewritten.len()),
                number(index.places.len())
            ),
        };
    }

    let Some(search) = town.answer() else {
        return format!("Which places are within {}?", length(town.radius.into()));
    };
    let read = count(search.reads.iter().map(|read| read.slots.len()).sum::<usize>(), "place");
    let found = number(search.found.len()) + reach;
    if let Some(id) = search.truly_nearest.filter(|id| search.nearest != Some(*id)) {
        format!("The nearest place, at {}, was not read.", length(search.metres_to(index, id)))
    } else if !search.missed.is_empty() {
        format!("The cells leave out {} in the circle.", count(search.missed.len(), "place"))
    } else if town.settings.sharding != Sharding::None {
        format!(
            "The search asks {} of {SHARDS} shards.",
            (0..SHARDS).filter(|shard| town.asks(*shard)).count()
        )
    } else if index.method == Method::Scan || index.method == Method::Latitude {
        format!("{read} read to find {found}.")
    } else if index.method.is_tree() {
        let nodes: usize = search.reads.iter().map(|read| read.nodes.len()).sum();
        format!("{} and {read} read to find {found}.", count(nodes, "node"))
    } else if index.method == Method::Geohash
        && town.settings.cover == Cover::Own
        && let Some(name) = index.grid.cell(search.circle.centre).geohash()
    {
        format!("All keys here begin with {name}.")
    } else {
        format!("{}: {read} read to find {found}.", count(search.reads.len(), "range scan"))
    }
}

impl Picture<'_> {
    /// The note points at the nearest place if the search has missed it, or else at the upper edge
    /// of what was read.
    fn draw_note(&mut self) {
        let Picture { town, layout, .. } = *self;
        let reach = format!(" within {}", length(town.radius.into()));
        let text = Text::note(&note_with(town, &reach)).or(&note(town));

        let search = if town.settings.show == Show::Zone { None } else { town.answer() };
        let missed =
            search.and_then(|search| search.truly_nearest.filter(|id| search.nearest != Some(*id)));
        let above_missed = missed
            .map(|id| layout.point(town.index.position(id)).up(NOTE_ABOVE_CROSS * self.sketch.em));
        let reads = search.iter().flat_map(|search| &search.reads);
        let areas = reads.flat_map(|read| self.areas_of(read));
        let highest = areas.reduce(|best, other| if other.y < best.y { other } else { best });

        match above_missed.or(highest.map(|area| area.point(NOTE_ALONG_EDGE, 0.0))) {
            Some(target) => self.sketch.note(layout.note, text, target),
            None => self.sketch.label(text, Place::left_in(layout.note)),
        }
    }

    /// On a phone, colours alone join nine cells to their piles.
    fn names_cells(&self) -> bool {
        self.sketch.size != Size::Phone
            || self.layout.is_whole()
            || self.town.settings.cover != Cover::Nine
    }

    fn draw_you(&mut self, at: Point) {
        let sketch = &mut self.sketch;
        let radius = YOUR_RADIUS * sketch.em;
        let at = sketch.disc_inside(at, radius);
        sketch.hit_area(
            sketch.inside(Area::of_disc(at, ICON * sketch.em / 2.0)),
            subjects::YOU,
            "You",
        );
        draw_ring(sketch, at, radius);
        sketch.keep_clear(Area::of_disc(at, radius));
        if self.town.settings.show == Show::Zone || self.town.is_driving() {
            sketch.label(
                Text::name("you").small().on_patch().important(),
                Place::left_of(at.left(radius)).or(Place::right_of(at.right(radius))),
            );
        }
    }
}
