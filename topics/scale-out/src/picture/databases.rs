//! Draws the databases as cylinders that their load fills. The primaries form a row, with their
//! replicas below them. Load above the limit piles up on top of a primary.
//!
//! Strings such as `"primaries"` name lines of the sheet (see `crate::sheet`). `"followers"` is the
//! number of replicas of each primary.

use super::labels::{down, is_over};
use super::machines::{Field, Machine};
use super::{Extra, Picture, REQUESTS, WRITES};
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;
use explainer::words::{count, whole_percent};
use sketch::sizes::{BADGE_RADIUS, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, faded};

/// Examples of features, with their colours. Orange and red are left out: they mean writes and
/// overload.
const FEATURES: [(&str, Token); 4] = [
    ("accounts", Token::Blue),
    ("posts", Token::Green),
    ("chats", Token::Pink),
    ("photos", Token::Gold),
];
const MIN_COLUMN_WIDTH_PX: f32 = 3.0;
/// A cylinder's size, as a share of its cell's.
const CYLINDER_SHARE: f32 = 0.84;
/// A cell's width, as a share of its height: of the only primary, and at most of one among several.
const SINGLE_ASPECT: f32 = 0.95;
const FLATTEST_PRIMARY: f32 = 1.35;
const FLATTEST_REPLICA: f32 = 1.8;
/// The height of a row of replicas, as a share of their primaries'.
const REPLICA_SHARE: f32 = 0.8;
/// The gap above the replicas, and its greatest share of the room.
const TIER_GAP: Em = Em(2.2);
const TIER_GAP_SHARE: f32 = 0.1;
/// More replicas of one primary get narrower, but no lower.
const MAX_SQUARE_REPLICAS: f32 = 5.0;
/// Where the streams enter a primary that has replicas, as shares of its height.
const WRITES_Y: f32 = 0.4;
const READS_Y: f32 = 0.8;
/// In a close-up with replicas: where the bottom of the primary is, as a share of the height.
const ZOOMED_FOOT: f32 = 0.58;
const STAR_RADIUS: Em = Em(0.7);

/// Where the databases are drawn, and where the streams enter them.
pub struct Plan {
    /// The row of primaries. It has one column for each, or as many as fit.
    primaries: Area,
    pub columns: usize,
    /// The room below the primaries. It is empty if there are no replicas.
    replicas: Area,
    pub writes_inlet: Point,
    pub reads_inlet: Point,
    /// Where the primaries get their share of the reads, if they have replicas.
    pub primary_reads_inlet: Option<Point>,
}

impl Plan {
    /// A replica in the row below the only primary.
    pub fn replica(&self, index: usize, followers: usize) -> Area {
        let cell = self.replicas.column(index, followers);
        cell.narrowed_to(CYLINDER_SHARE * cell.w)
    }

    fn primary(&self, index: usize) -> Area {
        let column = self.primaries.column(index, self.columns);
        if self.columns == 1 { column } else { column.narrowed_to(CYLINDER_SHARE * column.w) }
    }

    /// The column with the celebrity's row, and the one that crashes.
    fn busiest(&self) -> usize {
        self.columns * 3 / 5
    }
}

impl Picture<'_> {
    pub(super) fn database_plan(&self) -> Plan {
        let room = self.layout.databases;
        let columns =
            self.animated_count("primaries").min((room.w / MIN_COLUMN_WIDTH_PX) as usize).max(1);
        // A tiered layout has a row for replicas below the primaries.
        let is_tiered = self.has(Component::Replicas) || self.layout.shows(Extra::Data);
        let h = (self.primary_height(is_tiered, columns) * self.growth()).min(room.h / 2.0);
        let aspect = if columns == 1 { SINGLE_ASPECT } else { FLATTEST_PRIMARY };
        let w = (h * aspect * columns as f32).min(room.w - self.sketch.space.small);
        let centre = if !self.layout.is_zoomed() {
            self.layout.axis_in(room).up(if is_tiered { h / 2.0 } else { 0.0 })
        } else if self.has(Component::Replicas) {
            room.point(0.5, ZOOMED_FOOT).up(h / 2.0)
        } else {
            room.bottom_middle().up(h / 2.0)
        };
        let primaries = Area::around(centre, w, h);

        let top = primaries.bottom() + (TIER_GAP_SHARE * room.h).min(TIER_GAP * self.em);
        let below = room.bottom_part(room.bottom() - top);
        let followers = self.animated_count("followers") as f32;
        let replicas = if columns == 1 {
            let side = w.min(below.h).min(room.w / followers.clamp(1.0, MAX_SQUARE_REPLICAS));
            below.top_part(side).narrowed_to(side * followers)
        } else {
            below
                .top_part(REPLICA_SHARE * h.min(2.0 * w / columns as f32) * followers)
                .narrowed_to(w)
        };
        // With replicas, most reads go to them. Without, both streams enter the primary side by
        // side.
        let widths = self.query_widths();
        let primary_reads_inlet = (followers > 0.0).then(|| primaries.point(0.0, READS_Y));
        let [writes_inlet, reads_inlet] = match primary_reads_inlet {
            Some(_) => {
                let side_by_side = if columns == 1 { followers } else { columns as f32 };
                [
                    primaries.point(0.0, WRITES_Y),
                    replicas.point((1.0 - CYLINDER_SHARE) / 2.0 / side_by_side, 0.5),
                ]
            }
            None => [
                widths.writes_at(primaries.left_middle()),
                widths.reads_at(primaries.left_middle()),
            ],
        };
        Plan { primaries, columns, replicas, writes_inlet, reads_inlet, primary_reads_inlet }
    }

    /// The height of a primary of the smallest size. In a tier, it leaves room for the load that
    /// may pile up on it.
    fn primary_height(&self, is_tiered: bool, columns: usize) -> f32 {
        struct Limits {
            /// The highest load that must fit above the axis, as a multiple of the height.
            tallest_load: f32,
            least_height: Em,
            /// The share of the room that `least_height` may take.
            room_share: f32,
        }
        const FEW: Limits = Limits { tallest_load: 3.45, least_height: Em(2.6), room_share: 0.32 };
        const MANY: Limits = Limits { tallest_load: 4.3, least_height: Em(1.8), room_share: 0.2 };
        /// The most height of a primary without replicas, as shares of the room's width and height.
        const ALONE_TO_WIDTH: f32 = 0.55;
        const ALONE_TO_HEIGHT: f32 = 0.45;
        let room = self.layout.databases;
        if self.layout.is_zoomed() {
            let foot = if self.has(Component::Replicas) { ZOOMED_FOOT } else { 1.0 };
            let load = self.animated("database_load").clamp(1.0, FEW.tallest_load);
            return ((foot * room.h - self.em) / load).min(ALONE_TO_WIDTH * room.w);
        }
        if !is_tiered {
            return (ALONE_TO_WIDTH * room.w).min(ALONE_TO_HEIGHT * room.h);
        }
        let limits = if columns <= FEATURES.len() { FEW } else { MANY };
        let least = (limits.least_height * self.em).min(limits.room_share * room.h);
        ((self.layout.axis - self.highest_overflow()) / limits.tallest_load).max(least)
    }

    fn highest_overflow(&self) -> f32 {
        self.layout.site.y + self.em
    }

    /// The sheet's line for the load of all databases but the busiest. Beside a hot shard, it is
    /// their load from writes, so that the two can be compared.
    pub(super) fn other_load_line(&self) -> &'static str {
        if self.is_hot_row_overloaded() { "other_write_load" } else { "other_load" }
    }

    /// Whether a celebrity's row overloads one of several databases with its writes.
    pub(super) fn is_hot_row_overloaded(&self) -> bool {
        let is_limit = self.value("write_load") >= self.value("database_load");
        self.world.system.hot_percent > 0
            && self.value("primaries") > 1.0
            && is_limit
            && is_over(self.value("write_load"))
    }

    fn feature_count(&self) -> usize {
        self.value("primaries").min(self.value("features")) as usize
    }

    /// A machine of a column. Replicas repeat every write, so they have the load of their primary.
    fn database_machine(&self, plan: &Plan, column: usize) -> Machine {
        let line = if column == plan.busiest() { "database_load" } else { self.other_load_line() };
        let mut machine = self.machine(line, self.world.is_down(Component::Database));
        if self.world.is_down(Component::Web) {
            machine.load = machine.load.map(|_| 0.0);
        }
        let feature = column * self.feature_count() / plan.columns;
        let is_by_feature = plan.columns > 1 && !self.has(Component::Shards);
        Machine {
            colour: if is_by_feature { FEATURES[feature % FEATURES.len()].1 } else { REQUESTS },
            ..machine
        }
    }

    pub(super) fn draw_databases(&mut self, plan: &Plan) {
        if !self.has(Component::Database) {
            return;
        }
        let has_replicas = self.has(Component::Replicas);
        let lowest = if has_replicas { plan.replicas } else { plan.primaries };
        let caption = self.with_caption(self.layout.databases.in_row(lowest.bottom_part(0.0)));
        self.mark_subject(Component::Database, caption);
        for component in [Component::Database, Component::Functions, Component::Shards] {
            if self.has(component) {
                self.mark_subject(component, plan.primaries);
            }
        }
        if has_replicas {
            self.mark_subject(Component::Replicas, plan.replicas);
            if plan.columns == 1 {
                self.draw_replicas_in_a_row(plan)
            } else {
                self.draw_replicas_in_columns(plan)
            }
        }
        self.draw_primaries(plan);
        if has_replicas && plan.columns > 1 && !self.layout.is_overview {
            self.draw_split_names(plan);
        }
        // The badges of a crash reach below the cylinders.
        let gap =
            if self.world.is_down(Component::Database) { self.sketch.space.small } else { 0.0 };
        self.caption_under(
            caption.top_middle().down(gap),
            caption.w - self.sketch.space.small,
            self.database_name(),
            self.database_detail(),
        );
    }

    fn draw_primaries(&mut self, plan: &Plan) {
        let is_down = self.world.is_down(Component::Database);
        let has_crown = plan.columns == 1 && self.has(Component::Replicas);
        let has_crash = self.has_failed(Failure::Database);
        let busiest = plan.primary(plan.busiest());
        let mut excess = busiest;
        for column in 0..plan.columns {
            let area = plan.primary(column);
            let mut machine = self.database_machine(plan, column);
            if has_crash && !has_crown && column == plan.busiest() {
                machine.load = None;
            }
            self.draw_cylinder(area, machine);
            let overflow = self.draw_overflow(area, machine, self.highest_overflow());
            if column == plan.busiest() {
                excess = overflow;
            }
        }
        if has_crown && !is_down {
            self.draw_crown_on(busiest);
        }
        if has_crash && has_crown {
            self.draw_replaced_primary(busiest);
        } else if has_crash && !self.holds_badge(busiest) {
            self.sketch.failure_badge(busiest.middle(), BADGE_RADIUS * self.em);
        }
        let note_target = self.draw_busiest_load(excess);
        let is_calm_close_up = self.layout.is_zoomed() && excess.is_empty();
        if !is_down && !is_calm_close_up {
            let right_edge = self.layout.site.right() - self.sketch.space.small;
            self.draw_limit_line(plan.primaries, right_edge, Text::soft("limit").optional());
        }
        self.failure_handle(busiest, Failure::Database, "Crash a database");
        self.set_note_target(Component::Database, note_target);
    }

    fn draw_crown_on(&mut self, cylinder: Area) {
        let centre = cylinder.point(0.5, 0.62);
        self.sketch.circle(centre, 0.24 * cylinder.w, Style::filled(Token::Card));
        self.sketch.crown(centre, 0.32 * cylinder.w, WRITES);
    }

    /// Draws the crashed primary beside the replica that has taken its place.
    fn draw_replaced_primary(&mut self, successor: Area) {
        const SIZE: f32 = 0.7;
        let corner = successor.bottom_right().right(self.sketch.space.small);
        let side = (SIZE * successor.w)
            .min(self.layout.databases.right() - corner.x)
            .max(MIN_COLUMN_WIDTH_PX);
        self.draw_cylinder(
            Area::between(corner, corner.moved(side, -side)),
            Machine { colour: REQUESTS, load: None },
        );
    }

    /// Labels the busiest primary with its load, and with the celebrity's star if it has the hot
    /// row. `excess` is the pile on top of it. Returns the point for a note.
    fn draw_busiest_load(&mut self, excess: Area) -> Point {
        let load = Text::name(&whole_percent(self.value("database_load")));
        if self.world.system.hot_percent > 0 {
            let star = Area::of_disc(excess.top_middle(), STAR_RADIUS * self.em);
            self.draw_celebrity(star.middle(), star.w / 2.0);
            if self.is_hot_row_overloaded() {
                self.sketch
                    .label(load.ink(Token::Red), Place::left_of(star.union(excess).in_row(star)));
            }
            return star.top_middle();
        }
        if !excess.is_empty() && !self.layout.is_zoomed() {
            // Keep clear of the break mark at the top and of the limit's line at the bottom.
            let room = excess.padded(self.sketch.space.tiny, self.em / 2.0).bottom_part(self.em);
            self.sketch.label(load.ink(Token::Red.text_on()).optional(), Place::inside(room));
        }
        excess.top_middle()
    }

    /// How the data is split, on the lines between the primaries and their replicas.
    fn draw_split_names(&mut self, plan: &Plan) {
        let gap = Area::between(plan.primaries.bottom_left(), plan.replicas.top_right());
        if self.has(Component::Shards) {
            return self
                .sketch
                .label(Text::soft("sharded by user id").on_patch().optional(), Place::inside(gap));
        }
        for (column, (name, colour)) in FEATURES.into_iter().enumerate().take(plan.columns) {
            // The names lean outwards, because they may be wider than their columns.
            let overhang = self.sketch.space.medium;
            let room =
                gap.padded(-overhang, 0.0).column(column, plan.columns).padded(-overhang, 0.0);
            self.sketch.label(
                Text::new(name).small().ink(colour).on_patch().optional_if(plan.columns > 2),
                Place::inside(room),
            );
        }
    }

    /// The replicas of the only primary. After a crash, the first one has moved up into the
    /// primary's place.
    fn draw_replicas_in_a_row(&mut self, plan: &Plan) {
        let machine = self.database_machine(plan, 0);
        let followers = self.animated_count("followers");
        let from = plan.primaries.bottom_middle();
        for index in 0..followers {
            let area = plan.replica(index, followers);
            if index + 1 == followers && self.has_failed(Failure::Database) {
                self.sketch.database(area, Look::Ghost(Token::Soft), "");
                self.sketch.arrow(
                    area.middle(),
                    from.right(self.sketch.space.small),
                    Style::line(Token::Ink, MEDIUM),
                );
                continue;
            }
            let route = Path::at(from).sweep_upright_to(area.top_middle());
            self.draw_stream_if(
                machine.load.is_some(),
                &route,
                self.query_widths().writes / followers.max(2) as f32,
                WRITES,
            );
            self.draw_cylinder(area, machine);
        }
        self.set_note_target(Component::Replicas, plan.primaries.top_middle());
    }

    /// The replicas of several primaries, in a column under each.
    fn draw_replicas_in_columns(&mut self, plan: &Plan) {
        const MAX_CYLINDERS: usize = 80;
        let grid = plan.replicas.grid(plan.columns, self.animated_count("followers"), 0.0);
        let field = Field { grid, count: grid.rows * grid.columns };
        let mut copies = Path::default();
        for column in 0..plan.columns {
            copies = copies
                .jump_to(plan.primary(column).bottom_middle())
                .line_to(grid.cell(column).top_middle());
        }
        let colour = if self.world.is_down(Component::Database) { Token::Line } else { WRITES };
        self.sketch.path(&copies, Style::line(faded(colour), THIN));
        if field.count > MAX_CYLINDERS {
            self.draw_tiles(field, self.database_machine(plan, 0));
        } else {
            for (index, cell) in field.cells().enumerate() {
                let area = cell.narrowed_to(FLATTEST_REPLICA * cell.h).scaled(CYLINDER_SHARE);
                self.draw_cylinder(area, self.database_machine(plan, index % plan.columns));
            }
        }
        if self.has_failed(Failure::Database) {
            let promoted = grid.cell(plan.busiest()).middle();
            self.sketch.circle(
                promoted,
                BADGE_RADIUS * self.em,
                Style::filled(Token::Card).outlined(WRITES, THIN),
            );
            self.sketch.crown(promoted, STAR_RADIUS * self.em, WRITES);
        }
        self.set_note_target(Component::Replicas, plan.replicas.top_right());
    }

    fn database_name(&self) -> Text {
        let mut replicas = self.value("replicas") as usize;
        if self.has_failed(Failure::Database) {
            // One of them has become a primary.
            replicas = replicas.saturating_sub(1);
        }
        let replicas = count(replicas, "replica");
        let has_replicas = self.has(Component::Replicas);
        let primaries = self.format_count("primaries");
        let several = |what: &str| {
            let short = format!("{primaries} {what}");
            if has_replicas {
                Text::name(&format!("{short}, {replicas}")).or(&short)
            } else {
                Text::name(&short)
            }
        };
        if self.has(Component::Shards) {
            several("shards").or("Shards")
        } else if self.has(Component::Functions) {
            several(if has_replicas { "primaries" } else { "databases" })
                .or(&format!("{primaries} DBs"))
        } else if has_replicas {
            let name =
                Text::name(&format!("Primary and {replicas}")).or(&format!("Primary, {replicas}"));
            name.or("Database").or("DB")
        } else {
            Text::name("Database").or("DB")
        }
    }

    pub(super) fn database_detail(&self) -> Text {
        if self.world.is_down(Component::Database) {
            down()
        } else if self.world.is_down(Component::Web) {
            Text::soft("running, but idle").or("idle")
        } else if self.is_hot_row_overloaded() {
            let others = format!("others: {}", whole_percent(self.value("other_write_load")));
            Text::soft(&format!("the {others} load from writes"))
                .or(&format!("the {others}"))
                .or(&others)
        } else {
            self.load_detail("database_load")
        }
    }
}
