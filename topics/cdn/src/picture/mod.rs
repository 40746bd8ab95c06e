//! Lays out the picture, and has the helpers that its modules share.
//!
//! From top to bottom there are the origin's headers, the signed URL if there is one, the caches on
//! a map or in a close-up, and slim charts. A *node* is a user, an edge server, the shield (a cache
//! in front of the origin) or the origin. A *crowd* is the visitors of a traffic spike.

mod answers;
mod atlas;
mod headers;
mod layout;
mod messages;
mod note;
mod popularity;
mod servers;
mod trips;
mod users;

use crate::model::{Entry, Reason, Time};
use crate::settings::{Page, Settings};
use crate::site::{Content, REGIONS, home_of};
use crate::world::{Outcome, Place as Node, Trip, Visit, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, Parts, View};
use layout::{Framing, Layout};
use sim::{Micros, SECOND};
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track};

/// What all parts of the map are drawn from.
struct Stage<'a> {
    world: &'a World,
    at: Micros,
    layout: Layout,
    /// Whether the file is presented as a web page, and not as a script that a page loads.
    is_page: bool,
}

impl Stage<'_> {
    fn nodes(&self) -> impl Iterator<Item = Node> {
        self.world.places().filter(|node| self.layout.shows(*node))
    }
}

const BARS_HEIGHT: Em = Em(3.4);
/// The height of the map, as a multiple of the chart of popularity.
const MAP_TO_CHART: f32 = 3.0;
/// A file icon above this height gets a larger label, and lines that suggest text.
const SMALL_FILE: Em = Em(3.0);
const FILE_ASPECT: f32 = 0.82;

explainer::parts! {
    pub enum Extra {
        RoundTrips = Part::button("way", "Round trips"),
        Popularity = Part::button("tail", "Hits by popularity"),
        Cities = Part::button("cities", "Unused cities").shown_first(),
        Tokyo = Part::button("tokyo", "Tokyo"),
        Page = Part::button("page", "Visits to a page"),
        Distance = Part::for_steps("distance"),
        Sydney = Part::for_steps("sydney"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let has = |part| view.parts.has(part);
        let has_popularity = has(Extra::Popularity) && self.settings.rate > 0;
        let has_room_for_both = sketch.size != Size::Phone;
        let is_page = has(Extra::Page)
            && view.parts != Parts::ALL
            && self.settings.page == Page::File
            && !self.settings.is_versioned;
        let has_trips =
            (has(Extra::RoundTrips) || is_page) && (!has_popularity || has_room_for_both);

        let has_funnel = crowd_size(self) > 0 && !has_trips;
        let has_headers = !has(Extra::Distance) || view.parts == Parts::ALL;

        let link = sketch.lines(1).only_if(self.link.is_some());
        let bars = Track::fixed(BARS_HEIGHT * sketch.em).only_if(has_trips || has_funnel);
        let charts = if has_popularity { Track::rest() } else { bars };
        let rows = [
            headers::row(&sketch, self).only_if(has_headers),
            link,
            Track::share(MAP_TO_CHART),
            charts,
        ];
        let page = sketch.frame().padded(sketch.space.medium, sketch.space.small);
        let [headers, link, map, charts] = page.rows(sketch.space.small, rows);
        let columns = [Track::rest().only_if(has_trips), Track::rest().only_if(has_popularity)];
        let [trips, popularity] = charts.columns(sketch.space.large, columns);

        if has_headers {
            headers::draw(&mut sketch, self, headers);
        }
        headers::draw_link(&mut sketch, self, at, link);
        let layout = Layout::new(&sketch, map, framing(self, view));
        draw_stage(&mut sketch, &Stage { world: self, at, layout, is_page });
        if has_trips && is_page {
            answers::draw(&mut sketch, self, trips);
        } else if has_trips {
            trips::draw(&mut sketch, self, at, trips);
        } else if has_funnel {
            trips::draw_funnel(&mut sketch, self, charts);
        }
        if has_popularity {
            popularity::draw(&mut sketch, self, popularity);
        }
        sketch.finish()
    }
}

/// The closest framing that shows all that is in use, asked for, or pointed at.
fn framing(world: &World, view: &View) -> Framing {
    let has = |part| view.parts.has(part);
    let mut regions = if has(Extra::Sydney) {
        1
    } else {
        world.regions_in_use.max(if has(Extra::Tokyo) { 2 } else { 1 })
    };
    for node in world.places() {
        if [view.focus, view.follow].contains(&Some(node.subject())) {
            regions = regions.max(region_of(node) + 1);
        }
    }
    if world.settings.rate > 0 && world.settings.has_edges() {
        Framing::Shelves
    } else if has(Extra::Cities)
        || regions > 2
        || world.settings.rate > 0
        || world.settings.is_shielded()
    {
        Framing::World
    } else if has(Extra::Distance) || regions > 1 || !world.settings.has_edges() {
        Framing::East { regions }
    } else {
        Framing::CloseUp
    }
}

fn draw_stage(sketch: &mut Sketch, stage: &Stage) {
    match stage.layout.framing {
        Framing::CloseUp => sketch.ocean(stage.layout.sea),
        _ => atlas::draw(sketch, stage.layout.sheet, stage.layout.sea),
    }
    messages::draw_wires(sketch, stage);
    users::draw(sketch, stage);
    servers::draw(sketch, stage);
    note::draw(sketch, stage);
    messages::draw(sketch, stage);
}

fn region_of(node: Node) -> u32 {
    match node {
        Node::User(user) => home_of(user),
        Node::Edge(region) => region,
        Node::Shield | Node::Origin => 0,
    }
}

fn region_colour(region: u32) -> Token {
    [Token::Green, Token::Pink, Token::Orange, Token::Blue][region as usize % REGIONS.len()]
}

/// The number of visitors in a run that has only crowds.
fn crowd_size(world: &World) -> u32 {
    if world.settings.rate == 0 && world.trips.is_empty() {
        world.totals.begun.max(world.crowd_unanswered)
    } else {
        0
    }
}

/// The request that the latest action has made, once it has its answer. A page for the wrong user
/// goes first.
fn latest_answer(world: &World) -> Option<(Visit, Outcome)> {
    let trip = world.trips.last().filter(|trip| trip.visit.began >= world.last_action)?;
    let is_leak = |trip: &&Trip| {
        let content = trip.outcome.and_then(|outcome| outcome.content);
        content.is_some_and(|content| content.audience != trip.visit.wanted.audience)
    };
    let trip = world.trips.iter().rfind(is_leak).unwrap_or(trip);
    Some((trip.visit, trip.outcome?))
}

/// Neighbouring versions, languages and users differ in colour.
fn colour(settings: &Settings, content: Content) -> Token {
    let index =
        if settings.page == Page::File { u32::from(content.version) + 1 } else { content.audience };
    if index.is_multiple_of(2) { Token::Blue } else { Token::Orange }
}

/// The share of an entry's lifetime that is left, and that time in words.
fn time_left(entry: &Entry, at: Micros) -> (f32, String) {
    let left = entry.stale_at - at as Time;
    if entry.terms.reason == Reason::Pushed {
        (1.0, "pushed".into())
    } else if left <= 0 {
        (0.0, "stale".into())
    } else {
        let words = match (left as Micros).div_ceil(SECOND) {
            seconds @ 0..=120 => format!("{seconds} s"),
            seconds @ 0..=7_200 => format!("{} min", seconds.div_ceil(60)),
            seconds @ 0..=172_800 => format!("{} h", seconds.div_ceil(3_600)),
            seconds => format!("{} days", seconds.div_ceil(86_400)),
        };
        let share = (left as f32 / entry.terms.lifetime.max(1) as f32).min(1.0);
        (share, words + " left")
    }
}

/// A sheet with a folded corner, in the colour of its content. A stale one is dashed.
fn draw_file(
    sketch: &mut Sketch,
    room: Area,
    settings: &Settings,
    content: Content,
    is_fresh: bool,
) {
    const OUTLINE: [(f32, f32); 5] = [(0.0, 0.0), (0.72, 0.0), (1.0, 0.22), (1.0, 1.0), (0.0, 1.0)];
    let area = room.fitted(FILE_ASPECT);
    let colour = colour(settings, content);
    let look = if is_fresh { Look::Solid(colour) } else { Look::Ghost(colour) };
    sketch.path(&Path::in_area(area, &OUTLINE).close(), look.style());
    let tag = Text::name(&content.tag(settings)).ink(look.text()).optional();
    if area.h < SMALL_FILE * sketch.em {
        return sketch.label(tag.small(), Place::inside(area));
    }
    sketch.label(tag.scaled(1.3).shrinking(), Place::inside(area.top_part(0.75 * area.h)));
    for (length, depth) in [(0.8, 0.72), (0.6, 0.84)] {
        sketch.line(
            area.point(0.2, depth),
            area.point(length, depth),
            Style::line(look.text(), THIN),
        );
    }
}
