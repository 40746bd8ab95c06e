//! The table of all latency numbers, in one or two columns. Each row has a name, a time, the year
//! of its source, and a bar on a logarithmic axis.

use super::{Extra, Frame, ViewCache, buttons};
use crate::actions::look_button;
use crate::model::table::NUMBERS;
use crate::settings::Action;
use crate::subjects::number;
use crate::trips::Trip;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, PILL_HEIGHT};
use sketch::{Area, Em, Grid, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

const MIN_ROW_HEIGHT: Em = Em(1.0);
/// With lower rows than this, the table has two columns.
const EASY_ROW: Em = Em(1.15);
/// In a narrower column, the bars lie behind the words.
const NARROW: Em = Em(21.0);
const NAME_WIDTH: Em = Em(7.8);
const TIME_WIDTH: Em = Em(7.0);
/// The axis has a line for each of these powers of ten, in ns.
const POWERS: std::ops::RangeInclusive<u32> = 0..=9;

pub struct Table<'a> {
    frame: Frame<'a>,
    head: Area,
    columns: Grid,
    rows: usize,
    /// The parts of the first column.
    names: Area,
    times: Area,
    years: Area,
    bars: Area,
    /// Whether the bars are drawn behind the words.
    is_narrow: bool,
}

impl<'a> Table<'a> {
    pub fn new(sketch: &Sketch, area: Area, frame: Frame<'a>) -> Table<'a> {
        let [head, body, _] =
            area.rows(0.0, [Track::fixed(PILL_HEIGHT * sketch.em), Track::rest(), sketch.lines(1)]);
        let column_count = if body.h < EASY_ROW * sketch.em * NUMBERS.len() as f32 { 2 } else { 1 };
        let rows = ((body.h / (MIN_ROW_HEIGHT * sketch.em)) as usize)
            .clamp(1, NUMBERS.len().div_ceil(column_count));
        let columns = body.grid(column_count, 1, sketch.space.large);

        let first = columns.cell(0);
        let is_narrow = first.w < NARROW * sketch.em;
        let time = if frame.has(Extra::Human) {
            TIME_WIDTH * sketch.em
        } else {
            sketch.width_of(&Text::name("150 ms"))
        };
        let name =
            Track::share(0.55).at_least(if is_narrow { 0.0 } else { NAME_WIDTH * sketch.em });
        let year = Track::fixed(
            sketch.width_of(&Text::soft(if is_narrow { "’00" } else { "2000" })) + HAIRLINE,
        );
        let [names, times, years, bars] = first.columns(
            sketch.space.medium,
            [name, Track::fixed(time), year, Track::rest().only_if(!is_narrow)],
        );
        Table {
            frame,
            head,
            columns,
            rows,
            names,
            times,
            years,
            bars: if is_narrow { first } else { bars },
            is_narrow,
        }
    }

    /// The x coordinate of a time in the first column.
    pub fn x(&self, ns: f64) -> f32 {
        let (from, to) = self.frame.world.setup.settings.axis();
        self.bars.x
            + self.bars.w * (libm::log(ns.max(from).min(to) / from) / libm::log(to / from)) as f32
    }

    /// The times in ns at two x coordinates, on the axis of the column that contains `left`.
    pub fn times_between(&self, left: f32, right: f32) -> [f64; 2] {
        let (from, to) = self.frame.world.setup.settings.axis();
        let shift = self
            .columns
            .cells()
            .filter(|column| column.x <= left)
            .last()
            .map_or(0.0, |column| column.x - self.head.x);
        [left, right].map(|x| {
            from * libm::pow(
                to / from,
                f64::from((x - shift - self.bars.x) / self.bars.w).clamp(0.0, 1.0),
            )
        })
    }

    pub fn draw(&self, sketch: &mut Sketch, view_cache: &ViewCache) {
        let world = self.frame.world;
        let head = if world.is_table_open {
            buttons::pill(sketch, self.head, "Close", Action::Table)
        } else {
            self.head
        };
        let hint = Text::soft("each grey line is ten times the one before")
            .or("× 10 at each line")
            .optional();
        sketch.label(Text::name("Latency numbers").then(hint), Place::left_in(head));
        // If not all numbers fit, the table turns to the page of the current one.
        let page = self.rows * self.columns.cells().count();
        let first = (world.current_index / page * page).min(NUMBERS.len().saturating_sub(page));
        let mut number_indices = world.setup.order.iter().skip(first);
        for column in self.columns.cells() {
            self.draw_axis(sketch, column);
            for (row, number_index) in (0..self.rows).zip(&mut number_indices) {
                self.draw_row(sketch, column.row(row, self.rows), *number_index, view_cache);
            }
        }
    }

    fn draw_axis(&self, sketch: &mut Sketch, column: Area) {
        let (from, to) = self.frame.world.setup.settings.axis();
        for (power, ns) in POWERS
            .map(|power| (power, f64::from(10_u32.pow(power))))
            .filter(|(_, ns)| (from..=to).contains(ns))
        {
            let foot = Point::new(self.x(ns) + column.x - self.head.x, column.bottom());
            sketch.line(foot.up(column.h), foot, Style::line(faded(Token::Line), HAIRLINE));
            if power % 3 == 0 || ns == from || ns == to {
                sketch.label(Text::soft(&self.frame.time(ns)).optional(), Place::below(foot));
            }
        }
    }

    fn draw_row(
        &self,
        sketch: &mut Sketch,
        row: Area,
        number_index: usize,
        view_cache: &ViewCache,
    ) {
        let Some(entry) = &self.frame.world.number(number_index) else { return };
        let world = self.frame.world;
        let trip = Trip::of(number_index);
        let shift = row.x - self.head.x;
        let [name, time, year, bar] = [self.names, self.times, self.years, self.bars]
            .map(|part| part.moved(shift, 0.0).in_row(row));
        let at = |ns: f64| Point::new(self.x(ns) + shift, row.middle().y);
        let is_current = number_index == world.current_number();
        let is_shown = world.is_revealed(number_index);
        let colour = trip.site.colour();

        let (label, act) = look_button(number_index);
        sketch.hit_area(buttons::touchable(row), number(number_index), entry.name);
        sketch.action_button(buttons::touchable(row), &label, &act);
        if is_shown {
            let (ink, height) = match (self.is_narrow, is_current) {
                (true, _) => (tint(colour), 0.9),
                (false, true) => (colour.into(), 0.7),
                (false, false) => (faded(colour), 0.55),
            };
            let bar = bar.left_part(at(entry.ns).x - bar.x).flattened_to(height * row.h);
            sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(ink));
        }

        if is_shown && !self.is_narrow {
            let radius = DOT_RADIUS * sketch.em;
            // A ring marks each source's time, and a triangle the time on the reader's machine.
            if is_current || self.frame.has(Extra::Sources) {
                let ring = Style::filled(Token::Card).outlined(Token::Ink, HAIRLINE);
                for figure in entry.said {
                    sketch.circle(at(figure.ns), radius, ring);
                }
            }
            if let Some(found) = view_cache.measurement(entry) {
                let mark = Path::in_area(
                    Area::of_disc(at(found.middle), 1.4 * radius),
                    &[(0.0, 0.0), (1.0, 0.0), (0.5, 1.0)],
                );
                sketch.path(&mark.close(), Style::filled(Token::Ink));
            }
        }

        let text =
            |words: &str| if is_current { Text::name(words) } else { Text::new(words) }.small();
        let words = if sketch.width_of(&text(entry.name).bold()) <= name.w {
            entry.name
        } else {
            trip.name
        };
        sketch.label(sketch.clipped(text(words), name.w), Place::left_in(name));
        sketch.label(
            text(&if is_shown { self.frame.time(entry.ns) } else { "?".into() }),
            Place::right_in(time),
        );
        if let Some(published) = world.number_set().year(number_index) {
            let short = format!("’{:02}", published % 100);
            sketch.label(Text::soft(&published.to_string()).or(&short), Place::right_in(year));
        }
    }
}
