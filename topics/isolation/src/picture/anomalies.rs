//! Draws the table of anomalies: a row for each anomaly, and a column for each isolation level,
//! with PostgreSQL's levels at the left and MariaDB's at the right. A sign in each cell says
//! whether the anomaly occurs, or what prevents it. The legend is at the bottom.

use super::icons;
use crate::schedule::Product;
use crate::settings::{Isolation, label_of};
use crate::subjects::SubjectKind;
use crate::table::{self, COLUMNS, Cell, ROWS};
use crate::world::World;
use draw::scene::{Scene, Subject, Token};
use explainer::View;
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Key, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, tint};

const SIGN_WIDTH: Em = Em(1.3);
/// A cell that is this large says in a word what its sign means.
const MIN_HEIGHT_WITH_WORD: Em = Em(2.6);
const MIN_WIDTH_WITH_WORD: Em = Em(4.4);
/// The levels are written in full above cells that are this wide, and otherwise as initials.
const MIN_WIDTH_WITH_FULL_NAME: Em = Em(5.2);
/// The least that the cells take of the width.
const SHARE_OF_CELLS: f32 = 0.58;

pub fn cell_subject(cell_index: usize) -> Subject {
    SubjectKind::Cell.subject(cell_index as u32 + 1)
}

/// The areas of the table.
struct Table {
    products: Area,
    levels: Area,
    names: Area,
    cells: Area,
    legend: Area,
    /// The space between the two products.
    gap: f32,
}

fn row_names() -> Vec<Text> {
    let name = |name: &str| Text::new(name).or(name.trim_start_matches("write ")).shrinking();
    ROWS.iter().map(|(anomaly, _)| name(anomaly.name())).collect()
}

impl Table {
    fn new(sketch: &Sketch) -> Table {
        let line = sketch.lines(1);
        let levels = if sketch.size == Size::Phone { line } else { sketch.lines(2) };
        let [products, levels, body, legend] =
            sketch.stage().rows(sketch.space.small, [line, levels, Track::rest(), line]);
        let cells = Track::rest().at_least(SHARE_OF_CELLS * body.w);
        let [names, cells] = body
            .columns(sketch.space.small, [sketch.column_for(&row_names()).at_least(0.0), cells]);
        Table { products, levels, names, cells, legend, gap: sketch.space.medium }
    }

    fn cell(&self, cell_index: usize) -> Area {
        let (row, column) = table::place(cell_index);
        let (without_gap, _) = self.cells.split_right(self.gap);
        let area = without_gap.row(row, ROWS.len()).column(column, COLUMNS.len());
        let is_second =
            COLUMNS.get(column).is_some_and(|(product, _)| *product == Product::MariaDb);
        area.moved(if is_second { self.gap } else { 0.0 }, 0.0)
    }
}

pub fn cell_at(sketch: &Sketch, point: Point) -> Option<usize> {
    let table = Table::new(sketch);
    (0..ROWS.len() * COLUMNS.len()).find(|cell| table.cell(*cell).contains(point))
}

pub fn scene(world: &World, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let table = Table::new(&sketch);
    draw_products(&mut sketch, &table);
    draw_levels(&mut sketch, &table);
    for (row, name) in row_names().into_iter().enumerate() {
        sketch.label(name, Place::right_in(table.names.row(row, ROWS.len())));
    }
    for (index, cell) in world.cells.iter().copied().enumerate() {
        draw_cell(&mut sketch, table.cell(index), index, cell);
    }
    let key = |cell: Cell, words: &str| {
        Key::drawn(Text::soft(words).or(cell.words()), SIGN_WIDTH, move |sketch, sign| {
            draw_sign(sketch, cell, sign.middle())
        })
    };
    let keys = vec![
        key(Cell::Occurs, "the anomaly occurs"),
        key(Cell::Snapshot, "a snapshot hides the change"),
        key(Cell::Wait, "a session waits"),
        key(Cell::Error, "a transaction fails"),
    ];
    sketch.legend(table.legend, keys);
    sketch.finish()
}

fn draw_products(sketch: &mut Sketch, table: &Table) {
    for product in [Product::Postgres, Product::MariaDb] {
        let columns = COLUMNS.iter().enumerate().filter(|(_, (owner, _))| *owner == product);
        let Some(cells) = columns.map(|(column, _)| table.cell(column)).reduce(Area::union) else {
            continue;
        };
        let head = cells.in_row(table.products).padded(sketch.space.tiny, 0.0);
        sketch.label(Text::name(label_of(product)).shrinking(), Place::inside(head));
        sketch.line(head.bottom_left(), head.bottom_right(), Style::line(WIRE, HAIRLINE));
    }
}

fn draw_levels(sketch: &mut Sketch, table: &Table) {
    for (column, (_, level)) in COLUMNS.into_iter().enumerate() {
        let head = table.cell(column).in_row(table.levels);
        // The name's two lines, a shorter second line, and the initials.
        let (first, second, short, initials) = match level {
            Isolation::ReadUncommitted => ("read", "uncommitted", "uncomm.", "RU"),
            Isolation::ReadCommitted => ("read", "committed", "comm.", "RC"),
            Isolation::RepeatableRead => ("repeatable", "read", "", "RR"),
            Isolation::Serializable => ("", "serializable", "serial.", "S"),
        };
        let in_full = Text::soft(first).over(Text::soft(second).or(short));
        let text = if head.w < MIN_WIDTH_WITH_FULL_NAME * sketch.em {
            Text::soft(initials)
        } else {
            in_full
        };
        sketch.label(text, Place::aligned_in(head, 0.5, 1.0));
    }
}

fn draw_cell(sketch: &mut Sketch, slot: Area, index: usize, cell: Cell) {
    let em = sketch.em;
    let area = slot.inset(sketch.space.tiny);
    sketch.hit_area(area.inset(sketch.space.small), cell_subject(index), cell.words());
    let ground =
        Style::filled(if cell == Cell::Occurs { tint(Token::Red) } else { Token::Wash.into() });
    let style = if sketch.is_lit(cell_subject(index)) {
        ground.outlined(Token::Orange, THICK)
    } else {
        ground
    };
    sketch.rect(area, CELL_CORNER * em, style);
    let has_word = area.h >= MIN_HEIGHT_WITH_WORD * em && area.w >= MIN_WIDTH_WITH_WORD * em;
    let line = Track::fixed(LINE_HEIGHT * em);
    let [sign, word] = area.rows(0.0, [line, line.only_if(has_word)]);
    draw_sign(sketch, cell, sign.middle());
    if has_word {
        sketch.label(Text::new(cell.words()).small().optional(), Place::inside(word));
    }
}

fn draw_sign(sketch: &mut Sketch, cell: Cell, at: Point) {
    let arm = MARK_ARM * sketch.em;
    let radius = BADGE_RADIUS * sketch.em;
    match cell {
        Cell::Occurs => sketch.circle(at, arm + HAIRLINE, Style::filled(Token::Red)),
        Cell::Snapshot => icons::eye(sketch, at, radius, Token::Green),
        Cell::Wait => icons::hourglass(sketch, at, arm + HAIRLINE, Token::Green),
        Cell::Error => {
            sketch.path(&Path::default().with_cross(at, arm), Style::line(Token::Green, MEDIUM))
        }
    }
}
