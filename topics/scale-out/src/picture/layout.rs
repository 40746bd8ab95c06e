//! Divides the room. The layout of the whole site depends only on the view, so it stands still
//! while the system grows.

use super::Extra;
use crate::subjects::subject;
use crate::world::World;
use explainer::map::Component;
use explainer::{Parts, View};
use sketch::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// The picture's greatest height, as a share of its width.
const TALLEST: f32 = 1.1;
/// A lower overview leaves out the ruler of limits.
const LOWEST_OVERVIEW: Em = Em(24.0);
const RULER_HEIGHT: Em = Em(3.3);
/// From this width on, a note fits into one line.
const ONE_LINE_NOTE: Em = Em(52.0);
/// The least height for each unit of a row's weight. The footer of an overview gives way to it.
const LEAST_PER_WEIGHT: Em = Em(0.68);
const MAIN_WEIGHT: f32 = 10.0;
/// Where requests flow, as a share of the main row's height.
const AXIS: f32 = 0.58;
/// The main row is at least this many units wide and high.
const UNITS_ACROSS: f32 = 56.0;
const UNITS_DOWN: f32 = 16.0;
const SMALLEST_UNIT: Em = Em(0.4);

/// The stretch of a request's way that fills the picture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Zoom {
    WholeSite,
    /// The users and the only machine.
    Machine,
    /// From the users to the web servers and their sessions.
    Servers,
    /// From the web servers to the databases.
    Data,
    /// From the web servers to the shards, without the reads.
    Shards,
}

impl Zoom {
    fn of(parts: Parts, world: &World) -> Zoom {
        let shows = |part| parts.has(part);
        let has = |component| world.system.has(component);
        match (shows(Extra::Data), shows(Extra::Sessions)) {
            _ if !shows(Extra::Zoom)
                || [Extra::Files, Extra::Jobs, Extra::Ocean].into_iter().any(shows) =>
            {
                Zoom::WholeSite
            }
            (true, false) if has(Component::Shards) => Zoom::Shards,
            (true, false) if has(Component::Database) => Zoom::Data,
            (false, true) if has(Component::Balancer) => Zoom::Servers,
            (false, false) if !has(Component::Database) && !has(Component::Cache) => Zoom::Machine,
            _ => Zoom::WholeSite,
        }
    }
}

pub struct Layout {
    pub zoom: Zoom,
    parts: Parts,
    /// Whether so many parts are shown that none of them is the subject.
    pub is_overview: bool,
    pub note: Area,
    /// The first data centre.
    pub site: Area,
    /// The row of static files and sessions, above the main row.
    pub upper: Area,
    // The columns of the main row, without the room for their captions.
    pub users: Area,
    pub internet: Area,
    pub balancer: Area,
    pub web: Area,
    pub queries: Area,
    pub databases: Area,
    /// The height at which requests flow through the main row.
    pub axis: f32,
    pub captions: Area,
    pub jobs: Area,
    pub footer: Area,
    pub ocean: Area,
    pub continent: Area,
    pub limits: Area,
    /// The size of streams and signs in pixels: about that of the text on a desk, and less where
    /// room is short.
    pub unit: f32,
}

/// The parts that the view asks for, and the part that the highlighted thing is in.
fn wanted_parts(view: &View) -> Parts {
    let homes = [
        (Component::Sessions, Extra::Sessions),
        (Component::Cdn, Extra::Files),
        (Component::Queue, Extra::Jobs),
        (Component::Workers, Extra::Jobs),
        (Component::SecondSite, Extra::Ocean),
    ];
    let is_wanted = |part: Extra| {
        let is_lit = homes
            .iter()
            .any(|(component, home)| *home == part && view.lit() == Some(subject(*component)));
        is_lit || view.parts.has(part) || (part == Extra::Ocean && view.parts.has(Extra::Trips))
    };
    Extra::ALL.iter().fold(Parts::NONE, |parts, part| parts.with(*part, is_wanted(*part)))
}

/// The weights of the columns: users, internet, balancer, web, queries and databases. The part that
/// is shown close up gets more, and on a phone the columns with captions do.
fn column_weights(size: Size, close_up: Option<Extra>) -> [f32; 6] {
    match (size, close_up) {
        (Size::Phone, Some(Extra::Data)) => [5.0, 1.6, 1.8, 5.2, 5.4, 9.0],
        (Size::Phone, Some(Extra::Files)) => [5.2, 4.6, 2.2, 5.8, 4.2, 6.0],
        (Size::Phone, Some(Extra::Sessions)) => [5.2, 2.0, 5.2, 6.0, 3.8, 5.8],
        (Size::Phone, _) => [5.2, 2.6, 2.4, 6.4, 4.4, 7.0],
        (_, Some(Extra::Data)) => [9.0, 4.0, 5.6, 10.0, 10.0, 19.4],
        (_, Some(Extra::Files)) => [10.5, 11.0, 6.5, 11.0, 8.5, 10.5],
        _ => [10.5, 5.5, 6.5, 12.0, 9.5, 14.0],
    }
}

impl Layout {
    pub fn of(sketch: &Sketch, view: &View, world: &World) -> Layout {
        let em = sketch.em;
        let parts = wanted_parts(view);
        let shows = |part| parts.has(part);
        let zoom = Zoom::of(parts, world);
        let is_whole = zoom == Zoom::WholeSite;
        let is_overview = [Extra::Sessions, Extra::Files, Extra::Jobs, Extra::Ocean]
            .into_iter()
            .filter(|part| shows(*part))
            .count()
            > 2;
        let room = sketch.frame().flattened_to(TALLEST * sketch.frame().w).inset(if is_whole {
            sketch.space.small
        } else {
            sketch.space.large
        });

        // A note about the lower rows stands below them, so that its line does not cross the main
        // row.
        let is_note_below = (shows(Extra::Trips) || shows(Extra::Jobs)) && !is_overview;
        let note = sketch.note_row(if sketch.size == Size::Post && room.w > ONE_LINE_NOTE * em {
            1
        } else {
            2
        });
        let gap = if !is_whole {
            em
        } else if is_note_below {
            sketch.space.medium
        } else {
            sketch.space.small
        };
        let [above, room, below] = room
            .rows(gap, [note.only_if(!is_note_below), Track::rest(), note.only_if(is_note_below)]);
        let system = Track::rest().at_least(if is_overview { LOWEST_OVERVIEW * em } else { 0.0 });
        let [system, limits] = room.rows(
            0.0,
            [system, Track::fixed(RULER_HEIGHT * em).optional().only_if(shows(Extra::Limits))],
        );

        let weight = |part, close_up: f32, overview: f32| match is_overview {
            _ if !shows(part) || !is_whole => 0.0,
            true => overview,
            false => close_up,
        };
        let least = if is_overview { LEAST_PER_WEIGHT * em } else { 0.0 };
        let row = |weight: f32| Track::share(weight).at_least(weight * least);
        let [upper, main, captions, jobs, footer, ocean, continent] = system.rows(
            0.0,
            [
                row(weight(Extra::Files, 7.5, 3.2).max(weight(Extra::Sessions, 2.4, 3.2))),
                row(MAIN_WEIGHT),
                Track::fixed(2.0 * (LINE_HEIGHT * em) + sketch.space.small),
                row(weight(Extra::Jobs, 8.0, 3.0)),
                Track::fixed(PILL_HEIGHT * em).optional().only_if(is_whole),
                row(weight(Extra::Trips, 10.0, 4.0).max(weight(Extra::Ocean, 3.5, 1.6))),
                row(weight(Extra::Ocean, 7.0, 3.4)),
            ],
        );

        let close_up = [Extra::Data, Extra::Files, Extra::Sessions]
            .into_iter()
            .find(|part| shows(*part) && (*part == Extra::Data || !is_overview));
        let columns = match zoom {
            Zoom::WholeSite => column_weights(sketch.size, close_up),
            Zoom::Machine => [9.0, 2.5, 0.0, 16.5, 0.0, 0.0],
            Zoom::Servers if world.system.has(Component::Sessions) => {
                [9.0, 0.0, 5.6, 7.6, 1.2, 4.6]
            }
            Zoom::Servers => [11.5, 0.0, 6.5, 10.0, 0.0, 0.0],
            Zoom::Data => [0.0, 0.0, 0.0, 6.5, 8.5, 13.0],
            Zoom::Shards => [0.0, 0.0, 0.0, 5.0, 5.0, 18.0],
        };
        let [users, internet, balancer, web, queries, databases] =
            main.left_part(main.w - sketch.space.medium).columns(0.0, columns.map(Track::share));
        let shore = if shows(Extra::Ocean) { sketch.space.tiny } else { 0.0 };
        let site = Area::between(Point::new(balancer.x, upper.y), footer.bottom_right().up(shore));
        Layout {
            zoom,
            parts,
            is_overview,
            note: if is_note_below { below } else { above },
            site,
            upper,
            users,
            internet,
            balancer,
            web,
            queries,
            databases,
            axis: main.point(0.0, if is_whole || zoom == Zoom::Machine { AXIS } else { 0.5 }).y,
            captions,
            jobs: site.in_row(jobs),
            footer: site.in_row(footer),
            ocean,
            continent,
            limits,
            unit: (main.w / if is_whole { UNITS_ACROSS } else { UNITS_ACROSS / 2.0 })
                .min(main.h / UNITS_DOWN)
                .max(SMALLEST_UNIT * em),
        }
    }

    pub fn is_zoomed(&self) -> bool {
        self.zoom != Zoom::WholeSite
    }

    pub fn shows(&self, part: Extra) -> bool {
        self.parts.has(part)
    }

    /// Where the axis passes the middle of a column.
    pub fn axis_in(&self, column: Area) -> Point {
        Point::new(column.middle().x, self.axis)
    }

    /// The tallest part of a column that has the axis in its middle.
    pub fn on_axis(&self, column: Area) -> Area {
        Area::around(self.axis_in(column), column.w, 2.0 * (column.bottom() - self.axis))
    }
}
