//! A reliability block diagram of an availability such as `series(balancer; parallel(app; app))`.
//! Each part is a card with its availability. A request passes from left to right: parts in series
//! are drawn in a row, and parallel parts above each other.

use super::bars::{self, Bar, LOWEST_ROW};
use super::diagram::titled;
use crate::eval::Eval;
use crate::subjects::line_subject;
use draw::scene::Token;
use estimate::{Base, Call, Dim, Expr, Kind, number, percent};
use explainer::ShortNames;
use sketch::sizes::{CARD_CORNER, ICON, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded};

const MOST_DEPTH: usize = 4;
/// Nested parts are drawn as one if there would be more than this many.
const MOST_PARTS: usize = 60;
/// Among more parts than this, equal neighbours share one bar.
const MOST_EQUAL_BARS: usize = 2;
const MIN_CELL_WIDTH: Em = Em(5.0);
const MAX_CELL_WIDTH: Em = Em(16.0);
const MAX_CELL_HEIGHT: Em = Em(6.0);
const MAX_CARD_HEIGHT: Em = Em(3.6);
/// From this width, a part has room for a server beside its words.
const WIDE_PART: Em = Em(8.0);
const MIN_CELL_HEIGHT: Em = Em(2.2);
const YEAR_SECONDS: f64 = 365.0 * 86_400.0;

/// A single part, or a group of `parts` in series or in parallel.
#[derive(Default, PartialEq)]
pub struct Block {
    pub name: String,
    pub line: Option<usize>,
    /// The share of the time that it is down, unless the share is hidden or unknown.
    pub downtime: Option<f64>,
    /// How many of its parts must be up, if they are parallel.
    pub needed: Option<usize>,
    pub parts: Vec<Block>,
}

/// The room that a block needs, where a single part takes one cell.
struct GridSize {
    columns: usize,
    rows: usize,
}

/// Whether a line combines availabilities with `series`, `parallel` or `of`.
pub fn is_composed(eval: &Eval, line: usize) -> bool {
    eval.expression(line).is_some_and(|expr| {
        matches!(expr.kind, Kind::Call(Call::Series | Call::Parallel | Call::Of, _))
    })
}

/// The composed availability that a line is, or whose nines or downtime it gives.
pub fn behind(eval: &Eval, line: usize) -> Option<usize> {
    let converts =
        matches!(eval.expression(line)?.kind, Kind::Call(Call::Nines | Call::Downtime, _));
    let availability = if converts { *eval.uses(line).first()? } else { line };
    is_composed(eval, availability).then_some(availability)
}

/// The availability with the most parts; with `part`, among those that depend on this line.
pub fn largest(eval: &Eval, part: Option<usize>) -> Option<usize> {
    let has_part =
        |line: &usize| part.is_none_or(|part| eval.sheet.dependencies(*line).contains(&part));
    let lines =
        (0..eval.sheet.lines.len()).filter(|line| is_composed(eval, *line)).filter(has_part);
    lines.max_by_key(|line| Block::whole(eval, *line).count())
}

/// The parts, and under them a bar for the downtime of each. If the latest change has shortened the
/// downtime of the whole, one more bar shows what it was.
pub fn draw_with_downtimes(sketch: &mut Sketch, eval: &Eval, before: Option<&Eval>, line: usize) {
    let whole = Block::whole(eval, line);
    let earlier = before
        .filter(|before| is_composed(before, line))
        .map(|before| Block::of_line(before, line, 0))
        .filter(|block| {
            block.name == whole.name && whole.downtime.is_some() && block.downtime > whole.downtime
        })
        .map(|block| Block { name: "before".into(), ..block });
    let remark = whole
        .downtime
        .map(|down| format!("The whole is up {} of the time.", percent(1.0 - down, down)));
    let room = titled(sketch, &eval.title(line), Text::note(&remark.unwrap_or_default()));

    let mut compared = whole.downtime_bars(earlier.as_ref());
    let least_of_parts = (MIN_CELL_HEIGHT * sketch.em * whole.size().rows as f32).min(room.h);
    let room_for_bars = room.h - least_of_parts - sketch.space.medium;
    if earlier.is_some() && room_for_bars < LOWEST_ROW * sketch.em * compared.len() as f32 {
        compared.pop();
    }

    let least = LOWEST_ROW * sketch.em * compared.len() as f32;
    let parts = Track::share(2.0).at_least(least_of_parts);
    let [parts, downtimes] =
        room.rows(sketch.space.medium, [parts, Track::rest().at_least(least).optional()]);
    whole.draw_in_rows(sketch, parts);
    if !downtimes.is_empty() {
        bars::draw(sketch, downtimes, &compared);
    }
}

pub fn draw(sketch: &mut Sketch, area: Area, eval: &Eval, line: usize) {
    Block::whole(eval, line).draw_in_rows(sketch, area);
}

fn yearly(downtime: f64) -> String {
    let mut shown = estimate::show(downtime * YEAR_SECONDS, &Dim::of(Base::Time));
    shown.number =
        number::words(number::to_digits(downtime * YEAR_SECONDS / estimate::unit_size(&shown), 3));
    format!("down {} a year", shown.text())
}

fn wire(sketch: &mut Sketch, points: &[Point]) {
    sketch.path(&Path::through(points.iter().copied()), Style::line(WIRE, MEDIUM));
}

impl Block {
    /// The block of a line, expanded as deep as `MOST_PARTS` allows.
    fn whole(eval: &Eval, line: usize) -> Block {
        let deeper = (1..=MOST_DEPTH).map(|depth| Block::of_line(eval, line, depth));
        deeper
            .take_while(|block| block.count() <= MOST_PARTS)
            .last()
            .unwrap_or_else(|| Block::of_line(eval, line, 0))
    }

    /// The block of a line, with `depth` levels of parts.
    fn of_line(eval: &Eval, line: usize, depth: usize) -> Block {
        let inner = match eval.expression(line) {
            Some(expr) if is_composed(eval, line) => Block::of(eval, expr, depth),
            _ => Block::default(),
        };
        let outcome = if eval.is_known(line) { eval.sheet.outcome(line) } else { None };
        let downtime = outcome.map(|outcome| outcome.downtime.unwrap_or(1.0 - outcome.value));
        Block { name: eval.title(line), line: eval.named(line).then_some(line), downtime, ..inner }
    }

    /// The block of an expression. At `depth` 0, a group counts as a single part.
    fn of(eval: &Eval, expr: &Expr, depth: usize) -> Block {
        let number = |expr: &Expr| match &expr.kind {
            Kind::Literal(literal) => Some(literal.at(0.5)),
            Kind::Name(name) => eval.sheet.find(name).map(|line| eval.number(line)),
            _ => None,
        };
        let (needed, arguments) = match &expr.kind {
            Kind::Name(name) => {
                return eval
                    .sheet
                    .find(name)
                    .map(|part| Block::of_line(eval, part, depth))
                    .unwrap_or_default();
            }
            Kind::Call(Call::Series, arguments) if depth > 0 => (None, &arguments[..]),
            Kind::Call(Call::Parallel, arguments) if depth > 0 => (Some(1), &arguments[..]),
            Kind::Call(Call::Of, arguments) if depth > 0 => {
                match arguments.first().and_then(number) {
                    Some(needed) => (Some(needed as usize), &arguments[1..]),
                    None => return Block::default(),
                }
            }
            _ => return Block { downtime: number(expr).map(|up| 1.0 - up), ..Block::default() },
        };

        let parts: Vec<_> = arguments.iter().map(|part| Block::of(eval, part, depth - 1)).collect();
        let downtimes: Option<Vec<f64>> = parts.iter().map(|part| part.downtime).collect();
        let downtime =
            downtimes.map(|all| estimate::availability::too_few(needed.unwrap_or(all.len()), &all));
        let alike = parts
            .first()
            .filter(|first| !first.name.is_empty() && parts.iter().all(|part| part == *first));
        let name = alike.map_or("group".into(), |part| estimate::plural(&part.name));
        Block { name, line: None, downtime, needed, parts }
    }

    /// Where each part's bar ends if the outages are laid end to end, and overlap for as long as
    /// they coincide. One bar for each part cannot show the overlaps of more than two parallel
    /// parts.
    fn outage_ends(&self) -> Option<Vec<f64>> {
        let is_series = self.needed.is_none() && self.parts.len() >= 2;
        let is_redundant_pair = self.needed == Some(1) && self.parts.len() == 2;
        if self.downtime.is_none() || !(is_series || is_redundant_pair) {
            return None;
        }
        let downtimes =
            self.parts.iter().map(|part| part.downtime).collect::<Option<Vec<f64>>>()?;
        Some(
            (1..=downtimes.len())
                .map(|count| estimate::availability::too_few(count, &downtimes[..count]))
                .collect(),
        )
    }

    /// The parts' outages, above the outages of the whole that they cause.
    pub fn downtime_bars(&self, earlier: Option<&Block>) -> Vec<Bar> {
        let ends = self.outage_ends().unwrap_or_default();
        let downtimes =
            self.parts.iter().chain([self]).chain(earlier).filter_map(|block| block.downtime);
        let longest = downtimes.chain(ends.last().copied()).fold(f64::MIN_POSITIVE, f64::max);
        let share = |time: f64| (time / longest) as f32;
        let bar = |block: &Block, end: Option<&f64>| {
            let length = block.downtime.unwrap_or(0.0);
            let end = end.copied().unwrap_or(length);
            Bar {
                line: None,
                name: if block.name.is_empty() { "part".into() } else { block.name.clone() },
                detail: String::new(),
                value: block.downtime.map_or("?".into(), yearly),
                span: share(end - length)..share(end),
                style: Style::filled(faded(Token::Red)),
                marks: Vec::new(),
            }
        };

        let mut bars = Vec::new();
        for (nth, part) in self.parts.iter().enumerate() {
            if self.parts.len() <= MOST_EQUAL_BARS || self.parts[..nth].last() != Some(part) {
                bars.push(bar(part, ends.get(nth)));
            }
        }

        let whole = match ends.split_last() {
            None => bar(self, None),
            Some(_) if self.needed.is_some() => {
                Bar { detail: "while both are down".into(), ..bar(self, ends.first()) }
            }
            Some((_, joints)) => Bar {
                detail: "while any part is down".into(),
                marks: joints.iter().copied().map(share).collect(),
                ..bar(self, None)
            },
        };
        bars.push(Bar { name: "the whole".into(), style: Style::filled(Token::Red), ..whole });
        bars.extend(earlier.map(|block| bar(block, None)));
        bars
    }

    /// The names of its single parts.
    fn names(&self) -> Vec<String> {
        if self.parts.is_empty() {
            vec![self.name.clone()]
        } else {
            self.parts.iter().flat_map(Block::names).collect()
        }
    }

    /// The number of its single parts.
    fn count(&self) -> usize {
        self.parts.iter().map(Block::count).sum::<usize>().max(1)
    }

    fn size(&self) -> GridSize {
        let join = |all: GridSize, part: GridSize| match self.needed {
            Some(_) => {
                GridSize { columns: all.columns.max(part.columns), rows: all.rows + part.rows }
            }
            None => GridSize { columns: all.columns + part.columns, rows: all.rows.max(part.rows) },
        };
        self.parts.iter().map(Block::size).reduce(join).unwrap_or(GridSize { columns: 1, rows: 1 })
    }

    /// Draws the block. A series that is too long for one row continues in the next.
    fn draw_in_rows(&self, sketch: &mut Sketch, room: Area) {
        let GridSize { columns, rows } = self.size();
        let is_series = self.needed.is_none() && !self.parts.is_empty();
        let chain = if is_series { &self.parts[..] } else { std::slice::from_ref(self) };
        let breaks =
            (MIN_CELL_WIDTH * sketch.em * columns as f32 / room.w.max(1.0) * 1.05) as usize;
        let pieces = chain.chunks(chain.len().div_ceil(breaks + 1));
        let count = pieces.len();
        let room = room.narrowed_to(MAX_CELL_WIDTH * sketch.em * columns as f32);
        let room = room.flattened_to(MAX_CELL_HEIGHT * sketch.em * (rows * count) as f32);

        for (nth, piece) in pieces.enumerate() {
            let row = room.row(nth, count);
            draw_series(sketch, row, piece, &self.names());
            if nth + 1 < count {
                wire(
                    sketch,
                    &[
                        row.right_middle(),
                        row.bottom_right(),
                        row.bottom_left(),
                        row.left_middle().down(row.h),
                    ],
                );
            }
        }
    }

    /// Draws a single part, a series, or parallel parts between two forks.
    fn draw(&self, sketch: &mut Sketch, area: Area, names: &[String]) {
        let Some(needed) = self.needed else {
            return if self.parts.is_empty() {
                self.draw_part(sketch, area, names)
            } else {
                draw_series(sketch, area, &self.parts, names)
            };
        };

        let words = LINE_HEIGHT * sketch.em;
        let has_words = area.h >= words * (self.size().rows + 2) as f32;
        let inner = area.padded(area.w / 16.0, if has_words { words } else { 0.0 });
        let tracks = self.parts.iter().map(|part| Track::share(part.size().rows as f32)).collect();
        for (part, row) in self.parts.iter().zip(inner.rows_of(0.0, tracks)) {
            wire(sketch, &[area.left_middle(), inner.left_middle(), row.left_middle()]);
            wire(sketch, &[area.right_middle(), inner.right_middle(), row.right_middle()]);
            part.draw(sketch, row, names);
        }
        if has_words {
            let short = format!("{needed} of {}", self.parts.len());
            sketch.label(
                Text::soft(&format!("needs {short}")).or(&short).optional(),
                Place::inside(area.top_part(words)),
            );
        }
    }

    /// Draws a card with the part's availability and name, and a wire on each side.
    fn draw_part(&self, sketch: &mut Sketch, cell: Area, names: &[String]) {
        let card = cell.scaled(0.82).flattened_to(MAX_CARD_HEIGHT * sketch.em);
        wire(sketch, &[cell.left_middle(), card.left_middle()]);
        wire(sketch, &[cell.right_middle(), card.right_middle()]);
        let up = self.downtime.map_or("?".into(), |down| percent(1.0 - down, down));
        if let Some(index) = self.line {
            sketch.hit_area(
                card,
                line_subject(index),
                &format!("{}: {up}, {}", self.name, self.downtime.map_or("?".into(), yearly)),
            );
        }
        sketch.rect(card, CARD_CORNER * sketch.em, Look::Tinted(Token::Blue).style());
        let has_server = card.w >= WIDE_PART * sketch.em && card.h > ICON * sketch.em;
        let (server, words) =
            card.inset(MEDIUM).split_left(if has_server { card.w / 4.0 } else { 0.0 });
        if has_server {
            sketch.server(server.fitted(1.0).scaled(0.8), Look::Plain);
        }

        let up = Text::name(&up).shrinking();
        let has_two_lines = words.h >= LINE_HEIGHT * sketch.em + sketch.em;
        let room = if has_two_lines {
            words.w
        } else {
            words.w - sketch.width_of(&up) - sketch.space.medium
        };
        let name = ShortNames::among_alike(&self.name, names, &|form| {
            sketch.width_of(&Text::soft(form)) <= room
        });
        let name = Text::soft(&name).optional();
        let text = if has_two_lines { up.over(name) } else { up.then(name) };
        sketch.label(text.optional(), Place::inside(words));
    }
}

fn draw_series(sketch: &mut Sketch, area: Area, parts: &[Block], names: &[String]) {
    let tracks = parts.iter().map(|part| Track::share(part.size().columns as f32)).collect();
    for (part, column) in parts.iter().zip(area.columns_of(0.0, tracks)) {
        part.draw(sketch, column, names);
    }
}
