//! Draws the shards close up: a grid of databases, each with a person for its own users. The stream
//! of writes branches into a *lane* under each row, from which a short line leads up to each shard.

use super::machines::Machine;
use super::{CELEBRITY, Picture, WRITES};
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;
use sketch::sizes::{ICON, THICK};
use sketch::{Area, Path, Place, Point, Style, Text, faded, hue};

const MAX_SHARDS: usize = 50;
/// A cylinder's sides, as a share of its cell's.
const CYLINDER_SHARE: f32 = 0.74;
/// The rows make room for this much load above the limit.
const MAX_EXCESS: f32 = 3.5;
/// Where the writes flow under a row, as a share of its height.
const LANE_Y: f32 = 0.87;

impl Picture<'_> {
    pub(super) fn draw_shards(&mut self, web: Area) {
        let room = self.layout.databases;
        let count = self.animated_count("primaries").clamp(1, MAX_SHARDS);
        let rows = (count / 2).isqrt().max(1);
        let excess = CYLINDER_SHARE * (self.animated("database_load") - 1.0).clamp(0.0, MAX_EXCESS);
        // Leave room above the grid for the load that piles up on the busiest shard.
        let grid_height = room.h * rows as f32 / (rows as f32 + excess);
        let grid = room.bottom_part(grid_height).grid(count.div_ceil(rows), rows, 0.0);
        let width = self.query_widths().writes / rows as f32;
        self.mark_subject(Component::Shards, grid.area);
        self.mark_subject(Component::Database, grid.area);
        for (index, cell) in grid.cells().take(count).enumerate() {
            let tap = cell.point(0.5, LANE_Y);
            let ends_row = index + 1 == count || (index + 1) % grid.columns == 0;
            if ends_row {
                let lane = Path::at(web.right_middle())
                    .sweep_to(room.in_row(cell).point(0.0, LANE_Y))
                    .line_to(tap);
                self.draw_stream(&lane, width.min(cell.h * (1.0 - LANE_Y)), WRITES);
            }
            let area = cell.top_part(CYLINDER_SHARE * cell.h).narrowed_to(CYLINDER_SHARE * cell.w);
            self.sketch.line(tap, area.bottom_middle(), Style::line(faded(WRITES), THICK));
            if index == grid.columns / 2 {
                self.draw_busiest_shard(area, web, index);
            } else {
                self.draw_shard(area, self.machine(self.other_load_line(), false), index);
            }
        }
        let first_lane = grid.cell(0).point(0.0, LANE_Y);
        let fork =
            Point { y: first_lane.y.min(self.layout.axis), ..first_lane }.up(width / 2.0 + self.em);
        self.sketch
            .label(Text::name("writes").small().ink(WRITES).optional(), Place::ending_at(fork));
        let name = Text::name(&(self.format_count("primaries") + " shards"));
        self.caption_under(room.bottom_middle(), room.w, name, self.database_detail());
    }

    fn draw_shard(&mut self, area: Area, machine: Machine, index: usize) {
        self.draw_cylinder(area, machine);
        let badge = area.point(0.5, 0.68);
        let radius = (0.3 * area.w).min(0.25 * area.h);
        if self.has_spread_hot_row() {
            self.draw_celebrity(badge, radius);
        } else if machine.load.is_some() {
            self.sketch.circle(badge, radius, Style::filled(Token::Card));
            self.sketch.person(badge, 1.3 * radius, hue(index + index / 6));
        }
    }

    /// Draws the shard that has the celebrity's row and that crashes, with a stream of likes if
    /// those overload it.
    fn draw_busiest_shard(&mut self, area: Area, web: Area, index: usize) {
        let machine = self.machine("database_load", self.has_failed(Failure::Database));
        self.draw_shard(area, machine, index);
        let excess = self.draw_overflow(area, machine, self.layout.databases.y);
        if self.is_hot_row_overloaded() {
            let star = Area::of_disc(
                web.in_row(excess).right_middle().along(excess.left_middle(), 0.5),
                ICON * self.em,
            );
            let likes = Path::through([web.in_row(excess).right_middle(), excess.left_middle()]);

            self.sketch.label(
                Text::name("likes for one post").small().ink(CELEBRITY).optional(),
                Place::above(star),
            );
            self.draw_stream(
                &likes,
                (self.query_widths().writes / 2.0).min(excess.h / 2.0),
                CELEBRITY,
            );
            self.draw_celebrity(star.middle(), star.w.min(excess.h) / 2.0);
            self.sketch.label(
                self.load_detail("database_load"),
                Place::right_of(excess).within(self.layout.site.right() - excess.right()),
            );
        }
        self.failure_handle(area, Failure::Database, "Crash a database");
        self.set_note_target(Component::Database, excess.top_middle());
    }

    /// Whether the latest action has spread the celebrity's row over all shards.
    pub(super) fn has_spread_hot_row(&self) -> bool {
        self.world.system.hot_percent == 0
            && self.world.before.as_ref().is_some_and(|before| before.system.hot_percent > 0)
    }
}
