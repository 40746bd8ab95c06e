//! Draws machines. A single machine fills from the bottom with its load, and load above its limit
//! piles up on top of it in red. Many machines are a [`Field`]: a grid of racks or small tiles.

use super::labels::is_over;
use super::{Picture, REQUESTS};
use crate::world::MAX_MACHINE_SIZE;
use draw::motion::lerp;
use draw::scene::{Ink, Stroke, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Grid, Look, Path, Place, Point, Style, Text, tint};

/// The opacity of the load inside a machine.
const LIQUID_ALPHA: u8 = 125;
/// The opacity of machines that are too small to show their load as a level.
const TILE_ALPHA: u8 = 200;
/// What does not fit into a machine or a link.
pub const EXCESS: Ink = Ink::with_alpha(Token::Red, 205);

#[derive(Clone, Copy)]
pub struct Machine {
    pub colour: Token,
    /// The share of its capacity that it needs. `None`: it is down.
    pub load: Option<f32>,
}

impl Machine {
    pub fn look(self) -> Look {
        if self.load.is_some() { Look::Tinted(self.shown_colour()) } else { Look::Down }
    }

    fn shown_colour(self) -> Token {
        if self.load.is_some_and(is_over) { Token::Red } else { self.colour }
    }

    pub fn fill(self) -> Style {
        Style::filled(Ink::with_alpha(self.shown_colour(), LIQUID_ALPHA))
    }

    /// The part of an area that the load fills.
    pub fn level(self, area: Area) -> Area {
        area.bottom_part(area.h * self.load.unwrap_or(0.0))
    }
}

/// Machines in the first `count` cells of a grid.
#[derive(Clone, Copy)]
pub struct Field {
    pub grid: Grid,
    pub count: usize,
}

impl Field {
    /// Cells have the proportion `aspect` of width to height, and are at most `widest` wide. Where
    /// `count` cells would be too small to tell apart, the field has fewer.
    pub fn new(room: Area, count: usize, aspect: f32, widest: f32) -> Field {
        const MIN_WIDTH_PX: f32 = 2.4;
        const SHRINK_STEP: f32 = 0.97;
        let columns_at = |width: f32| (room.w / width) as usize;
        let rows_at = |width: f32| (room.h * aspect / width) as usize;
        let mut width = widest.min(room.fitted(aspect).w).max(MIN_WIDTH_PX);
        while width > MIN_WIDTH_PX && columns_at(width) * rows_at(width) < count {
            width *= SHRINK_STEP;
        }
        // Make the rows about equally full.
        let most_columns = columns_at(width).max(1);
        let count = count.min(most_columns * rows_at(width).max(1)).max(1);
        let rows = count.div_ceil(most_columns);
        let columns = count.div_ceil(rows);
        let area =
            Area::around(room.middle(), columns as f32 * width, rows as f32 * width / aspect);
        Field { grid: area.grid(columns, rows, 0.0), count }
    }

    pub fn cells(self) -> impl Iterator<Item = Area> {
        self.grid.cells().take(self.count)
    }
}

/// How much of its room a field of machines takes, so that more machines are also a larger shape.
pub fn extent(count: f32) -> f32 {
    const OF_ONE: f32 = 0.5;
    const PER_DECADE: f32 = 0.145;
    (OF_ONE + PER_DECADE * libm::log10f(count.max(1.0))).min(1.0)
}

/// The side of a machine of this size, as a share of the largest machine's side.
pub fn side_share(size: f32) -> f32 {
    const GROWTH_EXPONENT: f32 = 0.17;
    libm::powf(size / MAX_MACHINE_SIZE as f32, GROWTH_EXPONENT)
}

/// The outline of what fills a share of a database's cylinder.
fn liquid_in_cylinder(area: Area, share: f32) -> Path {
    let bottom = area.bottom_part((area.w * 0.32).min(area.h * 0.4));
    let surface = bottom.moved(0.0, -(area.h - bottom.h) * share);
    Path::default().arc(surface, 0.75, 0.25).arc(bottom, 0.25, 0.75).close()
}

impl Picture<'_> {
    /// The capacity of each machine, animated from what it was before the latest action.
    pub(super) fn animated_size(&self) -> f32 {
        let before = self.world.before.as_ref().map_or(&self.world.system, |before| &before.system);
        lerp(before.machine_size as f32, self.world.system.machine_size as f32, self.progress)
    }

    /// The side of each machine, as a multiple of the smallest machine's side.
    pub(super) fn growth(&self) -> f32 {
        side_share(self.animated_size()) / side_share(1.0)
    }

    pub(super) fn draw_rack(&mut self, area: Area, machine: Machine) {
        let inside = area.inset(THIN);
        let corner = CELL_CORNER * self.em;
        self.sketch.rect(inside, corner, Style::filled(Token::Card));
        if machine.load.is_some() {
            self.sketch.rect(machine.level(inside), 2.0 * corner, machine.fill());
        }
        self.sketch.server(area, machine.look());
    }

    /// Whether a cylinder has room for the badge of a crash.
    pub(super) fn holds_badge(&self, cylinder: Area) -> bool {
        cylinder.w >= LINE_HEIGHT * self.em
    }

    /// Draws a database machine. One that is too small for a cylinder becomes a rectangle.
    pub(super) fn draw_cylinder(&mut self, area: Area, machine: Machine) {
        const MIN_CYLINDER_WIDTH_PX: f32 = 8.0;
        if area.shorter_side() < MIN_CYLINDER_WIDTH_PX
            || (machine.load.is_none() && !self.holds_badge(area))
        {
            let ground =
                if machine.load.is_some() { tint(machine.colour) } else { Token::Line.into() };
            self.sketch.rect(area, THIN, Style::filled(ground));
            let level = Style::filled(Ink::with_alpha(machine.shown_colour(), TILE_ALPHA));
            return self.sketch.rect(machine.level(area), THIN, level);
        }
        if let Some(load) = machine.load {
            self.sketch.path(&liquid_in_cylinder(area, load.min(1.0)), machine.fill());
        }
        self.sketch.database(area, machine.look(), "");
    }

    /// Draws the load that does not fit into a machine as a column on top of it, to the same scale.
    /// A column that would rise above `highest` is cut off, with a break mark. Returns the column,
    /// which has no height if the machine copes.
    pub(super) fn draw_overflow(&mut self, area: Area, machine: Machine, highest: f32) -> Area {
        let Some(load) = machine.load.filter(|load| is_over(*load)) else {
            return area.top_part(0.0);
        };
        let wanted = area.h * (load - 1.0);
        let h = wanted.min(area.y - highest).max(0.0);
        let column = Area { y: area.y - h, h, ..area };
        if self.layout.is_zoomed() {
            self.draw_waiting_requests(column);
            return column;
        }
        self.sketch.rect(column, CELL_CORNER * self.em, Style::filled(EXCESS));
        if wanted > h + HAIRLINE && h > self.em {
            let tear = column.top_part(self.em).padded(-HAIRLINE, MARK_ARM * self.em);
            self.sketch.line(tear.bottom_left(), tear.top_right(), Style::line(Token::Card, THICK));
        }
        column
    }

    /// Close up, the excess is a pile of the dots that flow in the streams.
    fn draw_waiting_requests(&mut self, pile: Area) {
        const PITCH: Em = Em(0.7);
        let pitch = PITCH * self.em;
        self.sketch.rect(pile, CELL_CORNER * self.em, Style::filled(tint(Token::Red)));
        let [columns, rows] = [pile.w, pile.h].map(|side| (side / pitch) as usize);
        let cells =
            pile.inset(THIN).grid(columns.max(1), rows.max(1), 0.0).cells().take(columns * rows);
        self.sketch.dots(cells.map(Area::middle).collect::<Vec<_>>(), pitch / 3.0, Token::Red);
    }

    /// Draws the dashed line at which machines are full, along the top of an area, with a label
    /// beside or above its end.
    pub(super) fn draw_limit_line(&mut self, area: Area, right_edge: f32, word: Text) {
        let overhang = MARK_ARM * self.em;
        let end = Point::new((area.right() + overhang).min(right_edge), area.y);
        self.sketch.line(
            area.top_left().left(overhang),
            end,
            Style::line(Token::Ink, THIN).dashed(),
        );
        let beside = Place::right_of(end).within(right_edge - end.x - overhang);
        self.sketch.label(word, beside.or(Place::ending_at(end.up(LINE_HEIGHT * self.em / 2.0))));
    }

    /// Many machines as small tiles. Each row is one dashed line, so thousands of machines cost
    /// some dozen shapes.
    pub(super) fn draw_tiles(&mut self, Field { grid, count }: Field, machine: Machine) {
        const TILE_SHARE: f32 = 0.72;
        let cell = grid.cell(0);
        let gap = cell.w * (1.0 - TILE_SHARE);
        let ink = if machine.load.is_some() {
            Ink::with_alpha(machine.shown_colour(), TILE_ALPHA)
        } else {
            Token::Line.into()
        };
        let stroke = Stroke::dashed(ink, cell.h * TILE_SHARE, cell.w * TILE_SHARE, gap);
        for row in 0..grid.rows {
            let tiles = count.saturating_sub(row * grid.columns).min(grid.columns);
            let start = grid.at(0, row).left_middle().right(gap / 2.0);
            let end = start.right((cell.w * tiles as f32 - gap / 2.0).max(0.0));
            self.sketch.line(start, end, Style { fill: None, stroke: Some(stroke) });
        }
    }

    /// A machine whose load is a line of the sheet.
    pub(super) fn machine(&self, line: &str, is_down: bool) -> Machine {
        Machine { colour: REQUESTS, load: (!is_down).then(|| self.animated(line)) }
    }
}
