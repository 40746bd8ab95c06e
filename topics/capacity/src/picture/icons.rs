//! Draws a quantity as a grid of icons of what it counts, such as people or coins. A key below the
//! grid says what one icon is worth.

use super::heading::abbreviated;
use super::{Extra, Painter, baseline_style};
use crate::bottleneck::round_up;
use crate::eval::Eval;
use crate::quantity::Quantity;
use draw::scene::Token;
use estimate::number::{magnitude, ten};
use estimate::{Base, Dim};
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, tint};

const MOST_ICONS: f32 = 320.0;
/// A preset is drawn with this many icons, or up to ten times as many.
const USUAL_LEAST: f64 = 7.0;
const SMALLEST_CELL: Em = Em(0.6);
const LARGEST_CELL: Em = Em(5.5);
/// An icon's size, as a share of its cell.
const FILL: f32 = 0.84;
/// Lines of one dimension share a scale, unless one is more than this many times larger.
const COMPARABLE: f64 = 12.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Person,
    Picture,
    Video,
    Message,
    Page,
    Memory,
    Coin,
    Clock,
    Square,
}

impl Icon {
    pub fn of(eval: &Eval, line: usize) -> Icon {
        let noun = eval.noun(line).or_else(|| eval.noun(*eval.uses(line).first()?));
        // Renamed users are still people, but renamed pictures are no longer pictures.
        let shown =
            noun.map(|noun| if noun == "user" { noun.into() } else { eval.wording.shown(noun) });
        let is_media = eval.is_called(line, &["media"]) && shown.as_deref() == noun;
        match (eval.quantity(line), shown.as_deref().unwrap_or_default()) {
            (Quantity::Memory, _) => Icon::Memory,
            (Quantity::Money, _) => Icon::Coin,
            (Quantity::Duration, _) => Icon::Clock,
            (Quantity::Ratio | Quantity::Plain, _) => Icon::Square,
            (
                Quantity::Count,
                "user" | "customer" | "people" | "person" | "visitor" | "friend" | "connection",
            ) => Icon::Person,
            (_, "picture" | "photo" | "image" | "view") => Icon::Picture,
            (_, _) if is_media => Icon::Picture,
            (_, "video" | "stream") => Icon::Video,
            (_, "message" | "post" | "comment" | "tweet") => Icon::Message,
            _ => Icon::Page,
        }
    }

    /// Its width divided by its height.
    pub fn aspect(self) -> f32 {
        match self {
            Icon::Picture | Icon::Video | Icon::Message => 1.3,
            Icon::Memory => 2.2,
            Icon::Page => 0.85,
            _ => 1.0,
        }
    }

    pub fn draw(self, sketch: &mut Sketch, room: Area, colour: Token) {
        let area = room.fitted(self.aspect());
        let width = if area.h < sketch.em { HAIRLINE } else { THIN };
        let frame = Style::filled(tint(colour)).outlined(colour, width);
        let solid = Style::filled(colour);
        let line = Style::line(colour, width);
        let outline = |shares: &[(f32, f32)]| Path::in_area(area, shares);

        // First the outline.
        match self {
            Icon::Person => sketch.person(area.middle(), area.h, colour),
            Icon::Coin | Icon::Clock => sketch.circle(area.middle(), area.h / 2.0, frame),
            Icon::Message => {
                let bubble = [
                    (0.0, 0.0),
                    (1.0, 0.0),
                    (1.0, 0.78),
                    (0.42, 0.78),
                    (0.2, 1.0),
                    (0.2, 0.78),
                    (0.0, 0.78),
                ];
                sketch.path(&outline(&bubble).close(), frame);
            }
            _ => sketch.rect(area, area.h / 8.0, frame),
        }

        // Then the details: mountains, a play button, lines of text, chips, a rim or hands.
        match self {
            Icon::Picture => sketch.path(
                &outline(&[(0.1, 0.86), (0.36, 0.34), (0.55, 0.66), (0.69, 0.48), (0.9, 0.86)]),
                solid,
            ),
            Icon::Video => sketch.path(&outline(&[(0.38, 0.25), (0.7, 0.5), (0.38, 0.75)]), solid),
            Icon::Message | Icon::Page => {
                let first = outline(&[(0.22, 0.28), (0.78, 0.28)]);
                sketch.path(
                    &first.jump_to(area.point(0.22, 0.52)).line_to(area.point(0.6, 0.52)),
                    line,
                );
            }
            Icon::Memory => {
                for chip in 0..3 {
                    sketch.rect(area.scaled(FILL).column(chip, 3).scaled(0.65), 0.0, solid);
                }
            }
            Icon::Coin => sketch.circle(area.middle(), area.h / 3.0, line),
            Icon::Clock => sketch.path(&outline(&[(0.5, 0.2), (0.5, 0.5), (0.72, 0.62)]), line),
            Icon::Person | Icon::Square => {}
        }
    }
}

/// The bytes of one machine, if the sheet spreads this line's memory over machines.
fn memory_per_machine(eval: &Eval, line: usize) -> Option<f64> {
    if eval.quantity(line) != Quantity::Memory {
        return None;
    }
    let direct = &eval.used_by[line];
    let users = direct.iter().chain(direct.iter().flat_map(|user| &eval.used_by[*user]));
    users.flat_map(|user| eval.uses(*user)).find_map(|size| {
        let outcome = eval
            .sheet
            .outcome(*size)
            .filter(|outcome| outcome.value > 0.0 && eval.is_known(*size))?;
        match outcome.dim.parts() {
            [(Base::Data, 1), (machine, -1)] if Quantity::is_machine(machine) => {
                Some(outcome.value)
            }
            _ => None,
        }
    })
}

/// The outline of a memory module, of which this share is used.
fn draw_part_of_module(sketch: &mut Sketch, room: Area, share: f32, colour: Token) {
    let area = room.fitted(Icon::Memory.aspect());
    sketch.rect(area, area.h / 8.0, Look::Ghost(colour).style());
    let inside = area.inset(area.h / 8.0);
    sketch.rect(inside.left_part((inside.w * share).max(THICK)), 0.0, Style::filled(colour));
}

/// Draws a dashed outline around the first `cells` cells of a grid. Returns how many rows that is.
fn outline_cells(sketch: &mut Sketch, first_cell: Area, cells: f32, grid_columns: usize) -> f32 {
    let columns = cells.min(grid_columns as f32);
    let rows = (cells / columns).ceil();
    let in_last_row = cells - (rows - 1.0) * columns;
    let corners = [
        (0.0, 0.0),
        (columns, 0.0),
        (columns, rows - 1.0),
        (in_last_row, rows - 1.0),
        (in_last_row, rows),
        (0.0, rows),
    ];
    sketch.path(&Path::in_area(first_cell, &corners).close(), baseline_style());
    rows
}

impl Painter<'_> {
    /// Draws coloured icons for the line's value. Grey icons continue up to the line `whole`, or to
    /// the high end of the 90% range.
    pub fn icons(
        &self,
        sketch: &mut Sketch,
        body: Area,
        line: usize,
        icon: Icon,
        whole: Option<usize>,
    ) {
        let eval = self.eval;
        let all = whole.unwrap_or(line);
        let [room, key] =
            body.rows(0.0, [Track::rest().at_least(sketch.em), sketch.lines(1).optional()]);

        // Choose what one icon is worth, so that the largest comparable line fits.
        let largest = self.largest_peer(all);
        let smallest = SMALLEST_CELL * sketch.em;
        let most =
            (room.w * room.h / (smallest * smallest * icon.aspect())).clamp(20.0, MOST_ICONS);
        let unit = self.icon_value(largest, most.into());
        let round = if icon == Icon::Memory { round_up } else { libm::round };
        let count = |value: f64| {
            let icons = round(value / unit).min(most.into()) as usize;
            if value > 0.0 { icons.max(1) } else { icons }
        };

        // The grid also has room for the range, the example's value and the earlier value, so that
        // icons keep their size when the value changes.
        let shows_range = self.view.parts.has(Extra::Ranges) && !eval.is_input(line);
        let spread = if shows_range { self.samples.spread(eval, line) } else { None };
        let reach = eval.number(all).max(spread.map_or(0.0, |spread| spread.high));
        let places = count(
            eval.number(largest)
                .max(reach)
                .max(self.usual(largest).unwrap_or(0.0).min(100.0 * unit)),
        )
        .max(1);
        let earlier = self
            .earlier(line)
            .map(|value| (value / unit) as f32)
            .filter(|icons| *icons <= most)
            .unwrap_or(0.0);
        let grid = room.packed(places.max(earlier.ceil() as usize), icon.aspect(), 0.0);
        let cell = grid.cell(0).narrowed_to(LARGEST_CELL * sketch.em).fitted(icon.aspect());

        let grey = if icon == Icon::Person { Token::Line } else { Token::Soft };
        let coloured = count(eval.number(line));
        let mut bottom = room.y;
        for nth in 0..count(reach) {
            let column = nth % grid.columns;
            let row = nth / grid.columns;
            let place = Area {
                x: room.x + cell.w * column as f32,
                y: room.y + cell.h * row as f32,
                ..cell
            };
            let colour = if nth < coloured { eval.colour(line) } else { grey };
            let filled = (reach / unit - nth as f64) as f32;
            if icon == Icon::Memory && filled < 1.0 {
                draw_part_of_module(sketch, place.scaled(FILL), filled, colour);
            } else {
                icon.draw(sketch, place.scaled(FILL), colour);
            }
            bottom = place.bottom();
        }

        if earlier > 0.0 {
            let first_cell = Area { x: room.x, y: room.y, ..cell };
            let rows = outline_cells(sketch, first_cell, earlier, grid.columns);
            bottom = bottom.max(room.y + cell.h * rows);
        }

        if !key.is_empty() && coloured > 0 {
            let (sample, words) = Area { y: bottom, ..key }.split_left(sketch.em * icon.aspect());
            let value = format!("= {}", self.icon_words(largest, unit));
            let text = Text::soft(&value).or(&abbreviated(&value)).optional();
            sketch.label_then(
                text,
                Place::left_in(words.split_left(sketch.space.tiny).1),
                move |sketch, found| {
                    if found.is_some() {
                        icon.draw(sketch, sample.scaled(FILL), Token::Soft);
                    }
                },
            );
        }
    }

    /// The largest drawn line that shares its scale with this one. It may be the line itself.
    fn largest_peer(&self, line: usize) -> usize {
        let eval = self.eval;
        let is_peer = |other: &usize| {
            eval.is_known(*other)
                && eval.quantity(*other) == eval.quantity(line)
                && eval.is_comparable(*other, line)
                && eval.number(*other) <= COMPARABLE * eval.number(line)
        };
        let peers: Vec<_> =
            self.panels.iter().map(|panel| panel.line).filter(is_peer).chain([line]).collect();
        eval.largest(&peers).unwrap_or(line)
    }

    /// The value of one icon, as text.
    fn icon_words(&self, line: usize, icon_value: f64) -> String {
        match memory_per_machine(self.eval, line) {
            Some(_) => estimate::show(icon_value, &Dim::of(Base::Data)).text(),
            None => self.eval.in_unit_of(line, icon_value),
        }
    }

    /// What one icon is worth: the memory of a machine, or a power of ten. It stays as in the
    /// preset for as long as it can, so that a slider adds and removes icons.
    fn icon_value(&self, line: usize, most_icons: f64) -> f64 {
        let value = self.eval.number(line);
        if let Some(bytes) = memory_per_machine(self.eval, line) {
            return bytes * ten((magnitude(value / bytes / most_icons) + 1).max(0));
        }

        let unit = estimate::shown(&self.eval.sheet, line)
            .map_or(1.0, |shown| estimate::unit_size(&shown));
        let usual = magnitude(self.usual(line).unwrap_or(value) / unit / USUAL_LEAST);
        let is_whole =
            matches!(self.eval.quantity(line), Quantity::Count | Quantity::Plain | Quantity::Rate);
        let power = if is_whole { usual.max(0) } else { usual };
        unit * ten(power.min(magnitude(value / unit)).max(magnitude(value / unit / most_icons) + 1))
    }
}
