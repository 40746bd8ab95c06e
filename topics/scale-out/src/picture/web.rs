//! Draws the web servers. At first there is one machine that also runs the database. Later there
//! are a few racks behind a load balancer, and in the end a field of thousands of tiles.
//!
//! Strings such as `"web_servers"` name lines of the sheet (see `crate::sheet`).

use super::labels::down;
use super::layout::Zoom;
use super::machines::{Field, Machine, extent, side_share};
use super::streams::{STREAM_ALPHA, THINNEST};
use super::{Extra, Picture, REQUESTS};
use crate::world::{Failure, MAX_MACHINE_SIZE};
use draw::scene::{Ink, Token};
use explainer::map::Component;
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, Track, WIRE, hue};

/// Up to this many servers are drawn in one column, and each has a stream of its own.
pub const MAX_IN_A_COLUMN: usize = 5;
const MAX_RACKS: usize = 30;
/// In a close-up the column is narrow, and more tiles would shimmer.
const MAX_ZOOMED_SERVERS: usize = 120;
const RACK_ASPECT: f32 = 1.1;
const FLATTEST_RACK: f32 = 1.5;
const MIN_RACK_HEIGHT: Em = Em(1.2);
/// The gap around a rack, as a share of its height.
const RACK_MARGIN: f32 = 0.07;
/// The width of the smallest and of the largest rack, as shares of its column's width.
const SMALL_RACK: f32 = 0.75;
const LARGE_RACK: f32 = 0.95;
/// The most width of a rack, as a share of its column's height.
const RACK_TO_HEIGHT: f32 = 0.66;
/// The most height of a field, as a multiple of its column's width.
const MAX_FIELD_HEIGHT_TO_WIDTH: f32 = 2.2;

/// How much wider than its column the caption may be.
const OVERHANG: Em = Em(2.4);
const OVERHANG_BESIDE_CACHE: Em = Em(0.5);

const MACHINE_ASPECT: f32 = 1.4;
/// The largest machine takes this share of the row's height. In a low row it takes more, to be
/// `LEGIBLE_MACHINE` high.
const MACHINE_SHARE: f32 = 0.7;
const MACHINE_SHARE_IN_LOW_ROW: f32 = 0.82;
const LEGIBLE_MACHINE: Em = Em(9.0);
/// The side of a program's sign, as a share of its half of the machine.
const PROGRAM_SHARE: f32 = 0.6;

/// Where the streams to the servers part, as a share of the balancer's column.
const NECK_X: f32 = 0.8;

impl Picture<'_> {
    /// The outline of the largest machine that could run the whole site.
    fn largest_machine(&self) -> Area {
        let layout = &self.layout;
        let room = if self.has(Component::Cache) {
            layout.web
        } else {
            layout.web.union(layout.databases)
        };
        let h = (MACHINE_SHARE * room.h)
            .max((LEGIBLE_MACHINE * self.em).min(MACHINE_SHARE_IN_LOW_ROW * room.h));
        Area::around(
            layout.axis_in(room),
            (MACHINE_ASPECT * h).min(room.w - self.sketch.space.large),
            h,
        )
    }

    /// The grid of the web servers: a column if they are few, and otherwise a block that grows with
    /// their number.
    pub(super) fn web_field(&self) -> Field {
        let room = self.layout.on_axis(self.layout.web).inset(self.layout.unit / 2.0);
        let most = if self.layout.is_zoomed() { MAX_ZOOMED_SERVERS } else { usize::MAX };
        let count = self.animated_count("web_servers").min(most).max(1);
        let widest = room.w * (SMALL_RACK * self.growth()).min(LARGE_RACK);
        let height_of_each = room.h / count as f32;
        if count <= MAX_IN_A_COLUMN && height_of_each >= MIN_RACK_HEIGHT * self.em {
            let w = widest.min(FLATTEST_RACK * height_of_each).min(RACK_TO_HEIGHT * room.h);
            let area = room.narrowed_to(w).flattened_to(w / RACK_ASPECT * count as f32);
            return Field { grid: area.grid(1, count, 0.0), count };
        }
        if self.layout.is_zoomed() {
            return Field::new(room, count, RACK_ASPECT, widest);
        }
        let share = extent(count as f32);
        let room = Area::around(
            room.middle(),
            room.w * share.sqrt(),
            room.h.min(MAX_FIELD_HEIGHT_TO_WIDTH * room.w) * share,
        );
        Field::new(room, count, RACK_ASPECT, widest)
    }

    fn machine_of_size(&self, size: f32) -> Area {
        let fills_room = self.layout.is_zoomed() && !self.layout.shows(Extra::RoomToGrow);
        self.largest_machine().scaled(if fills_room { 1.0 } else { side_share(size) })
    }

    /// The area that streams enter and leave.
    pub(super) fn web_area(&self) -> Area {
        if !self.has(Component::Database) {
            return self.machine_of_size(self.animated_size());
        }
        let padding = if self.has(Component::Balancer) { self.corner() } else { 0.0 };
        self.web_field().grid.area.grown(padding)
    }

    /// The corner radius of a machine or a pool, and the padding of a pool.
    fn corner(&self) -> f32 {
        self.layout.unit / 2.0
    }

    pub(super) fn draw_web_servers(&mut self, area: Area) {
        self.mark_subject(Component::Web, self.with_caption(area));
        let is_down = self.world.is_down(Component::Web);
        let machine = self.machine("web_load", is_down);
        let detail = if is_down { down() } else { self.load_detail("web_load") };
        if !self.has(Component::Database) {
            return self.draw_only_machine(area, machine, detail);
        }
        let name = if self.has(Component::Balancer) {
            self.draw_server_pool(area, machine);
            self.pool_name()
        } else {
            self.draw_rack(area, machine);
            self.draw_top_of_web_machine(area, machine, self.layout.queries.middle().x);
            Text::name("Web server").or("Web")
        };
        self.failure_handle(area, Failure::Web, "Crash a web server");
        let is_beside_cache = self.has(Component::Cache) && !self.layout.is_zoomed();
        let overhang = if is_beside_cache { OVERHANG_BESIDE_CACHE } else { OVERHANG };
        let [name, detail] = match self.layout.zoom {
            Zoom::Data | Zoom::Shards if self.has(Component::Balancer) => {
                [Text::name(&self.format_count("web_servers")), Text::soft("web servers")]
            }
            _ => [name, detail],
        };
        self.caption_under(
            area.bottom_middle(),
            self.layout.web.w + overhang * self.em,
            name,
            detail,
        );
    }

    /// The number of running servers.
    fn pool_name(&self) -> Text {
        let mut number = self.format_count("web_servers");
        if self.has_failed(Failure::Web) {
            number =
                format!("{} of {number}", explainer::grouped(self.value("web_servers") as i64 - 1));
        }
        Text::name(&format!("{number} web servers"))
            .or(&format!("{number} servers"))
            .or(&format!("{number} web"))
            .or(&number)
    }

    /// Draws the load that piles up on a single machine, and the line of its limit.
    fn draw_top_of_web_machine(&mut self, area: Area, machine: Machine, right_edge: f32) {
        let excess =
            self.draw_overflow(area, machine, self.layout.web.y + self.sketch.space.medium);
        let is_at_ceiling =
            self.world.system.machine_size == MAX_MACHINE_SIZE && !self.has(Component::Database);
        let has_pile_close_up = !excess.is_empty() && self.layout.is_zoomed();
        if machine.load.is_some() && !is_at_ceiling && !has_pile_close_up {
            self.draw_limit_line(
                area,
                right_edge,
                Text::soft("limit").optional_if(self.layout.is_overview),
            );
        }
        self.set_note_target(Component::Web, excess.top_middle());
    }

    /// The machine that runs both the web server and the database.
    fn draw_only_machine(&mut self, area: Area, machine: Machine, detail: Text) {
        let largest = self.largest_machine();
        let first = self.machine_of_size(1.0);
        self.sketch.rect(area, self.corner(), Style::filled(Token::Card));
        if machine.load.is_some() {
            self.sketch.rect(machine.level(area), self.corner(), machine.fill());
        }
        self.sketch.rect(area, self.corner(), Style { fill: None, ..machine.look().style() });
        self.draw_top_of_web_machine(
            area,
            machine,
            self.layout.site.right() - self.sketch.space.tiny,
        );
        // The programs keep their size, so that a larger machine has more room around them.
        let programs = self.draw_programs(first.inset(self.sketch.space.tiny), machine);

        let room = self.layout.web.union(self.layout.databases).narrowed_to(2.0 * largest.w).w;
        match self.world.system.machine_size {
            1 => self.caption_under(
                area.bottom_middle(),
                room,
                Text::name("One machine").or("Machine"),
                detail,
            ),
            size => {
                self.draw_first_machine(first, programs);
                self.draw_ceiling(largest, area);
                let name = Text::name(&format!("One machine, {size} times the capacity"))
                    .or(&format!("One machine, {size}× capacity"))
                    .or(&format!("{size}× machine"));
                self.caption_under(largest.bottom_middle().down(MEDIUM), room, name, detail)
            }
        };
    }

    /// The signs of the web server and the database, side by side. Returns their row.
    fn draw_programs(&mut self, area: Area, machine: Machine) -> Area {
        let look = if machine.load.is_some() { Look::Plain } else { Look::Down };
        let sign = Track::rest().at_most(PROGRAM_SHARE * area.w / 2.0);
        let padded = area.padded(0.0, self.sketch.space.tiny);
        let [signs, names] = padded.rows(self.sketch.space.tiny, [sign, self.sketch.lines(1)]);
        let [server, database] = [0, 1].map(|index| signs.column(index, 2).fitted(1.0));
        self.sketch.server(server, look);
        self.mark_subject(Component::Database, database);
        self.sketch.database(database, look, "");
        for (index, name) in [Text::new("web server").or("web"), Text::new("database").or("DB")]
            .into_iter()
            .enumerate()
        {
            let name = name.small().optional_if(self.layout.is_overview);
            self.sketch.label(name, Place::inside(names.column(index, 2)));
        }
        signs
    }

    /// The dashed outline of the first machine, for comparison with a larger one.
    fn draw_first_machine(&mut self, first: Area, programs: Area) {
        self.sketch.rect(
            first.grown(self.sketch.space.medium),
            self.corner(),
            Style::line(Token::Soft, HAIRLINE).dashed(),
        );
        let above = first.top_part(programs.y - first.y).inset(self.sketch.space.small);
        let place = Place::inside(above.top_part(LINE_HEIGHT * self.em));
        self.sketch.label(Text::new("the first machine").small().optional(), place);
    }

    /// The top of the largest machine, and its outline while there is room to grow.
    fn draw_ceiling(&mut self, largest: Area, machine: Area) {
        if machine.w < largest.w {
            self.sketch.rect(largest, self.corner(), Style::line(Token::Ink, MEDIUM).dashed());
        }
        let end = largest.top_left().left(self.em);
        self.sketch.line(end, largest.top_right(), Style::line(Token::Ink, 2.0 * MEDIUM));
        self.sketch.label(Text::name("ceiling"), Place::left_of(end).or(Place::above(end)));
    }

    /// The servers behind the load balancer.
    fn draw_server_pool(&mut self, area: Area, machine: Machine) {
        let field = self.web_field();
        if self.layout.zoom != Zoom::Servers {
            self.sketch.rect(
                area,
                self.corner(),
                Style::filled(Token::Card).outlined(WIRE, HAIRLINE),
            );
        }
        self.set_note_target(Component::Web, field.grid.cell(0).point(0.5, RACK_MARGIN));
        let has_crash = self.has_failed(Failure::Web);
        if machine.load.is_some() && !matches!(self.layout.zoom, Zoom::Data | Zoom::Shards) {
            self.draw_fan_out(area, field, has_crash);
        }
        let first = field.grid.cell(0);
        let is_too_small_for_racks = field.count > MAX_RACKS || first.w < self.em;
        let is_cache_close_up = self.layout.is_zoomed() && self.has(Component::Cache);
        if is_too_small_for_racks || is_cache_close_up {
            self.draw_tiles(field, machine);
            if has_crash {
                self.sketch.failure_badge(first.middle(), BADGE_RADIUS * self.em);
            }
            return;
        }
        // The first server is the one that crashes.
        let has_own_users = self.session_groups() > 1 && !self.has(Component::Sessions);
        for (index, cell) in field.cells().enumerate() {
            let colour = if has_own_users { hue(index) } else { REQUESTS };
            let load = if has_crash && index == 0 { None } else { machine.load };
            let rack = cell.inset(RACK_MARGIN * cell.h);
            self.draw_rack(rack, Machine { colour, load });
            if has_own_users {
                self.draw_session_in_memory(rack, load.is_some().then_some(colour));
            }
        }
    }

    /// The streams from the load balancer: one for each server of a column, or a funnel into many.
    fn draw_fan_out(&mut self, pool: Area, field: Field, has_crash: bool) {
        let from = self.layout.axis_in(self.layout.balancer);
        let neck = Point { x: self.layout.balancer.point(NECK_X, 0.0).x, ..from };
        let width = self.requests_width();
        if field.grid.columns == 1 {
            for (index, cell) in field.cells().enumerate() {
                let route = Path::through([from, neck])
                    .sweep_to(cell.inset(RACK_MARGIN * cell.h).left_middle());
                self.draw_stream_if(
                    !(has_crash && index == 0),
                    &route,
                    (width / field.count as f32).max(THINNEST),
                    REQUESTS,
                );
            }
            return;
        }
        let spout = Area::between(from.up(width / 2.0), neck.down(width / 2.0));
        let mouth = pool.padded(0.0, self.corner());
        let funnel =
            Path::through([spout.top_left(), spout.top_right()]).sweep_to(mouth.top_left());
        let funnel = funnel
            .line_to(mouth.bottom_left())
            .sweep_to(spout.bottom_right())
            .line_to(spout.bottom_left());
        self.sketch.path(&funnel.close(), Style::filled(Ink::with_alpha(REQUESTS, STREAM_ALPHA)));
    }
}
