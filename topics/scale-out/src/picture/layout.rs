//! Divides the picture into rows and columns. The layout of the whole site depends only on the
//! view, so nothing moves while the system grows.
//!
//! From the top, the rows are: a note, static files and sessions, the main row with its captions,
//! slow jobs, the data centre's footer, the ocean, the distant continent, and a ruler of limits.
//! Most can be switched off; these optional parts are the `Extra`s. In the main row, requests flow
//! from left to right along the *axis*.

use super::Extra;
use crate::subjects::subject;
use crate::world::World;
use explainer::map::Component;
use explainer::{Parts, View};
use sketch::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// The picture's greatest height, as a share of its width.
const MAX_HEIGHT_TO_WIDTH: f32 = 1.1;
/// A lower overview leaves out the ruler of limits.
const MIN_OVERVIEW_HEIGHT: Em = Em(24.0);
const RULER_HEIGHT: Em = Em(3.3);
/// From this width on, a note fits into one line.
const ONE_LINE_NOTE: Em = Em(52.0);
/// In an overview: the least height of a row for each unit of its weight. The footer is dropped to
/// keep that.
const LEAST_PER_WEIGHT: Em = Em(0.68);
const MAIN_WEIGHT: f32 = 10.0;
/// Where requests flow, as a share of the main row's height.
const AXIS: f32 = 0.58;
/// The main row is at least this many units wide and high.
const UNITS_ACROSS: f32 = 56.0;
const UNITS_DOWN: f32 = 16.0;
const MIN_UNIT_SIZE: Em = Em(0.4);

/// Which stretch of a request's path fills the picture.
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
        let needs_whole_site = [Extra::Files, Extra::Jobs, Extra::Ocean].into_iter().any(shows);
        if !shows(Extra::Zoom) || needs_whole_site {
            return Zoom::WholeSite;
        }

        let only_data = shows(Extra::Data) && !shows(Extra::Sessions);
        let only_sessions = shows(Extra::Sessions) && !shows(Extra::Data);
        let neither = !shows(Extra::Data) && !shows(Extra::Sessions);
        if only_data && has(Component::Shards) {
            Zoom::Shards
        } else if only_data && has(Component::Database) {
            Zoom::Data
        } else if only_sessions && has(Component::Balancer) {
            Zoom::Servers
        } else if neither && !has(Component::Database) && !has(Component::Cache) {
            Zoom::Machine
        } else {
            Zoom::WholeSite
        }
    }
}

pub struct Layout {
    pub zoom: Zoom,
    parts: Parts,
    /// Whether more than two optional parts are shown. None of them then gets a close-up.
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
    /// The size of streams and signs in pixels: about the size of the text on a desk, and less
    /// where room is short.
    pub unit: f32,
}

/// The optional parts that the view asks for, and the one that contains the highlighted component.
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

/// Which optional parts the picture shows, and how closely.
#[derive(Clone, Copy)]
struct Framing {
    parts: Parts,
    zoom: Zoom,
    is_overview: bool,
}

impl Framing {
    fn of(view: &View, world: &World) -> Framing {
        let parts = wanted_parts(view);
        let optional = [Extra::Sessions, Extra::Files, Extra::Jobs, Extra::Ocean];
        let shown = optional.into_iter().filter(|part| parts.has(*part)).count();
        Framing { parts, zoom: Zoom::of(parts, world), is_overview: shown > 2 }
    }

    fn is_whole(self) -> bool {
        self.zoom == Zoom::WholeSite
    }

    /// Divides the whole picture into the note, the system and the ruler of limits.
    fn bands(self, sketch: &Sketch) -> [Area; 3] {
        let em = sketch.em;
        let margin = if self.is_whole() { sketch.space.small } else { sketch.space.large };
        let room =
            sketch.frame().flattened_to(MAX_HEIGHT_TO_WIDTH * sketch.frame().w).inset(margin);

        // A note about the lower rows goes below them, so that its line does not cross the main
        // row.
        let is_note_below =
            (self.parts.has(Extra::Trips) || self.parts.has(Extra::Jobs)) && !self.is_overview;
        let fits_one_line = sketch.size == Size::Post && room.w > ONE_LINE_NOTE * em;
        let note = sketch.note_row(if fits_one_line { 1 } else { 2 });
        let gap = if !self.is_whole() {
            em
        } else if is_note_below {
            sketch.space.medium
        } else {
            sketch.space.small
        };
        let tracks = [note.only_if(!is_note_below), Track::rest(), note.only_if(is_note_below)];
        let [above, room, below] = room.rows(gap, tracks);

        let system =
            Track::rest().at_least(if self.is_overview { MIN_OVERVIEW_HEIGHT * em } else { 0.0 });
        let limits =
            Track::fixed(RULER_HEIGHT * em).optional().only_if(self.parts.has(Extra::Limits));
        let [system, limits] = room.rows(0.0, [system, limits]);
        [if is_note_below { below } else { above }, system, limits]
    }

    /// The rows of the system, from the top.
    fn row_tracks(self, sketch: &Sketch) -> [Track; 7] {
        let em = sketch.em;
        // The weight of an optional part's row, in a close-up or in an overview.
        let weight = |part, close_up: f32, overview: f32| {
            if !self.parts.has(part) || !self.is_whole() {
                0.0
            } else if self.is_overview {
                overview
            } else {
                close_up
            }
        };
        let least = if self.is_overview { LEAST_PER_WEIGHT * em } else { 0.0 };
        let row = |weight: f32| Track::share(weight).at_least(weight * least);

        let upper = row(weight(Extra::Files, 7.5, 3.2).max(weight(Extra::Sessions, 2.4, 3.2)));
        let captions = Track::fixed(2.0 * (LINE_HEIGHT * em) + sketch.space.small);
        let jobs = row(weight(Extra::Jobs, 8.0, 3.0));
        let footer = Track::fixed(PILL_HEIGHT * em).optional().only_if(self.is_whole());
        let ocean = row(weight(Extra::Trips, 10.0, 4.0).max(weight(Extra::Ocean, 3.5, 1.6)));
        let continent = row(weight(Extra::Ocean, 7.0, 3.4));
        [upper, row(MAIN_WEIGHT), captions, jobs, footer, ocean, continent]
    }

    /// The weights of the main row's columns: users, internet, balancer, web, queries and
    /// databases.
    fn columns(self, size: Size, world: &World) -> [f32; 6] {
        let is_close_up =
            |part: &Extra| self.parts.has(*part) && (*part == Extra::Data || !self.is_overview);
        let close_up = [Extra::Data, Extra::Files, Extra::Sessions].into_iter().find(is_close_up);
        match self.zoom {
            Zoom::WholeSite => column_weights(size, close_up),
            Zoom::Machine => [9.0, 2.5, 0.0, 16.5, 0.0, 0.0],
            Zoom::Servers if world.system.has(Component::Sessions) => {
                [9.0, 0.0, 5.6, 7.6, 1.2, 4.6]
            }
            Zoom::Servers => [11.5, 0.0, 6.5, 10.0, 0.0, 0.0],
            Zoom::Data => [0.0, 0.0, 0.0, 6.5, 8.5, 13.0],
            Zoom::Shards => [0.0, 0.0, 0.0, 5.0, 5.0, 18.0],
        }
    }
}

impl Layout {
    pub fn of(sketch: &Sketch, view: &View, world: &World) -> Layout {
        let framing = Framing::of(view, world);
        let Framing { parts, zoom, is_overview } = framing;
        let is_whole = framing.is_whole();

        let [note, system, limits] = framing.bands(sketch);
        let [upper, main, captions, jobs, footer, ocean, continent] =
            system.rows(0.0, framing.row_tracks(sketch));
        let columns = framing.columns(sketch.size, world).map(Track::share);
        let [users, internet, balancer, web, queries, databases] =
            main.left_part(main.w - sketch.space.medium).columns(0.0, columns);

        let shore = if parts.has(Extra::Ocean) { sketch.space.tiny } else { 0.0 };
        let site = Area::between(Point::new(balancer.x, upper.y), footer.bottom_right().up(shore));
        let units_across = if is_whole { UNITS_ACROSS } else { UNITS_ACROSS / 2.0 };
        let unit = (main.w / units_across).min(main.h / UNITS_DOWN).max(MIN_UNIT_SIZE * sketch.em);
        Layout {
            zoom,
            parts,
            is_overview,
            note,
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
            unit,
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
