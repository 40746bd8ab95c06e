//! Draws the sliding window log and the sliding window counter. A box (`Pane`) slides along a time
//! axis (`Belt`), with its right edge at the present. Each request in it is a dot in a row of its
//! own, so a full window reaches its top.

use super::belt::{Belt, Stops};
use super::{Detail, Joints, current_box, reading_with};
use crate::picture::counter::CounterView;
use crate::picture::marks::{self, user_colour};
use crate::settings::NANOS_PER_MICRO;
use crate::trail::Verdict;
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::grouped;
use explainer::words::seconds;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// Of a longer log, only a sample is drawn.
const MOST_STAMPS: usize = 100;
const MAX_STAMP_SIZE: Em = Em(0.6);
const HEADING_SCALE: f32 = 1.25;
const HEADING_HEIGHT: Em = Em(1.5);
/// A heading in turns, clockwise from up.
const RIGHTWARDS: f32 = 0.25;

/// The window that ends now.
struct Pane {
    /// Empty if the mechanism is bare.
    heading: Area,
    frame: Area,
    rows: Area,
    capacity: usize,
    radius: f32,
}

impl Pane {
    fn new(sketch: &Sketch, belt: &Belt, row: Area, counter: &CounterView, detail: Detail) -> Pane {
        const PADDING_SHARE: f32 = 0.03;
        const STAMP_SHARE: f32 = 0.42;
        let column = Area { x: belt.now_x - belt.window_width, w: belt.window_width, ..row };
        let heading = Track::fixed(HEADING_HEIGHT * sketch.em).only_if(detail == Detail::Labelled);
        let [heading, frame] = column.rows(0.0, [heading, Track::rest()]);
        let rows = frame.inset((PADDING_SHARE * frame.h).max(MEDIUM));
        let radius = (STAMP_SHARE * rows.h / counter.capacity as f32)
            .min(MAX_STAMP_SIZE * sketch.em)
            .max(MEDIUM);
        Pane { heading, frame, rows, capacity: counter.capacity, radius }
    }

    fn row_height(&self) -> f32 {
        self.rows.h / self.capacity as f32
    }

    /// A point in a row, counted from the bottom.
    fn at(&self, x: f32, row: usize) -> Point {
        Point::new(
            x,
            (self.rows.bottom() - self.row_height() * (row as f32 + 0.5)).max(self.rows.y),
        )
    }

    /// `words` follow the count above the window.
    fn draw(&self, sketch: &mut Sketch, counter: &CounterView, words: Text) {
        const MIN_RULED_ROW_HEIGHT_PX: f32 = 6.0;
        const MIN_WIDTH_WITH_CHEVRON: Em = Em(8.0);
        let Pane { heading, frame, rows, .. } = *self;
        sketch.rect(frame, CELL_CORNER * sketch.em, current_box(frame));
        if self.row_height() >= MIN_RULED_ROW_HEIGHT_PX {
            let rule = |path: Path, row| {
                path.jump_to(self.at(rows.x, row)).line_to(self.at(rows.right(), row))
            };
            sketch.path(
                &(0..self.capacity).fold(Path::default(), rule),
                Style::line(Token::Line, HAIRLINE),
            );
        }
        if heading.is_empty() {
            return;
        }
        sketch
            .label(reading_with(counter, HEADING_SCALE, words.optional()), Place::left_in(heading));
        if frame.w >= MIN_WIDTH_WITH_CHEVRON * sketch.em {
            let ahead = frame.right_middle().right(self.radius + sketch.space.medium);
            sketch.chevron(ahead, MARK_ARM * sketch.em, RIGHTWARDS, WIRE);
        }
    }

    fn top(&self) -> Point {
        self.frame.point(0.97, 0.0)
    }
}

/// The log, with a dot for each timestamp.
pub fn draw_log(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    const MIN_WIDTH_WITH_TIMES: Em = Em(12.0);
    let belt = Belt::new(sketch, area, counter, Stops { first: 1.0, last: 1.5, end: 1.64 }, detail);
    let pane = Pane::new(sketch, &belt, belt.area, counter, detail);
    let has_times =
        pane.row_height() >= sketch.em && pane.frame.w >= MIN_WIDTH_WITH_TIMES * sketch.em;
    let limit = format!("of {}", grouped(counter.capacity as i64));
    let last = format!("in the last {} s", counter.settings.window.0);
    pane.draw(
        sketch,
        counter,
        Text::soft(&format!("{limit} timestamps {last}")).or(&format!("{limit} {last}")).or(&limit),
    );
    let outlet = belt.draw_axis(sketch);

    // The log has only timestamps. The matching verdicts say whose they are, and whether they were
    // refused. Both are walked from the newest.
    let is_logged =
        |verdict: &&Verdict| verdict.refusal.is_none() || counter.settings.counts_refused;
    let mut verdicts = counter.verdicts(2 * counter.window()).filter(is_logged).peekable();
    let log = counter.limiter.log();
    let mut focus = pane.top();
    for (row, stamp) in log.iter().enumerate().rev() {
        let at = stamp / NANOS_PER_MICRO;
        let verdict = verdicts.next_if(|verdict| verdict.at == at);
        let place = pane.at(belt.x(at), row);
        let is_newest = row + 1 == log.len();
        let is_oldest = row == 0;
        let is_in_sample = row % log.len().div_ceil(MOST_STAMPS) == 0;
        if is_newest {
            focus = place.up(pane.radius);
        }
        if is_in_sample {
            draw_stamp(sketch, place, pane.radius, verdict, counter);
        }
        if has_times && (is_oldest || is_newest) {
            write_timestamp(sketch, &pane, place, &seconds(at));
        }
    }

    // The verdicts that are left are older than the log.
    draw_dropped_stamps(sketch, &belt, &pane, &mut verdicts);
    Joints { outlet, focus, top: pane.top() }
}

fn draw_stamp(
    sketch: &mut Sketch,
    at: Point,
    radius: f32,
    verdict: Option<&Verdict>,
    counter: &CounterView,
) {
    match verdict {
        Some(Verdict { refusal: Some(_), .. }) => sketch.cross(at, 0.7 * radius),
        _ => {
            let user = verdict.map_or(counter.user, |verdict| verdict.user.into());
            sketch.circle(at, radius, Style::filled(user_colour(user)));
        }
    }
}

/// Writes a time in a gap of the row's line, left of its dot as long as the window has room
/// there.
fn write_timestamp(sketch: &mut Sketch, pane: &Pane, dot: Point, words: &str) {
    let text = Text::soft(words).optional();
    let width = sketch.width_of(&text);
    let distance = pane.radius + sketch.space.small + width / 2.0;
    let middle = if dot.x - distance - width / 2.0 > pane.rows.x {
        dot.left(distance)
    } else {
        dot.right(distance)
    };
    sketch.rect(Area::around(middle, width, THICK), 0.0, Style::filled(Token::Wash));
    sketch.label(text, Place::at(middle));
}

/// Outlines of the timestamps that have slid out of the window.
fn draw_dropped_stamps(
    sketch: &mut Sketch,
    belt: &Belt,
    pane: &Pane,
    verdicts: &mut dyn Iterator<Item = &Verdict>,
) {
    let mut row = 0;
    let mut last_x = f32::MAX;
    for verdict in verdicts.take(pane.capacity.min(MOST_STAMPS / 4) * 2) {
        let x = belt.x(verdict.at);
        // Stack outlines that would overlap.
        row = if last_x - x < pane.radius { row + 1 } else { 0 };
        last_x = x;
        if x - pane.radius >= belt.area.x && x < pane.frame.x {
            marks::empty_place(sketch, pane.at(x, row), pane.radius / 2.0, WIRE);
        }
    }
}

/// Two fixed windows, of which the sliding one covers a part. The algorithm knows only their
/// counts, so their requests are drawn evenly spread.
pub fn draw_counter(
    sketch: &mut Sketch,
    area: Area,
    counter: &CounterView,
    detail: Detail,
) -> Joints {
    let belt = Belt::new(sketch, area, counter, Stops { first: 1.0, last: 2.0, end: 2.45 }, detail);
    let line = LINE_HEIGHT * sketch.em;
    let least = if detail == Detail::Labelled { line } else { 0.0 };
    let boxes = Track::share(0.16).at_least(least).at_most(line + sketch.space.medium);
    let [above, boxes] = belt.area.rows(HAIRLINE, [Track::rest(), boxes]);
    let pane = Pane::new(sketch, &belt, above, counter, detail);

    let (previous, current) = counter.limiter.window_counts();
    // The boundary between the previous and the current fixed window.
    let edge = belt.x(counter.deadline()) - belt.window_width;
    // How much of the previous window the sliding one still covers.
    let overlap = counter.deadline().saturating_sub(counter.now);
    let weighted = previous * overlap / counter.window();
    let colour = user_colour(counter.user);
    let previous_count = grouped(previous as i64);
    let current_count = grouped(current as i64);
    let weighted_count = grouped(weighted as i64);

    let limit = format!("of {}", grouped(counter.capacity as i64));
    let sum = format!("{weighted_count} + {current_count}");
    pane.draw(
        sketch,
        counter,
        Text::soft(&format!("{limit}, estimated as {sum}"))
            .or(&format!("{limit} ({sum})"))
            .or(&limit),
    );
    let focus = Point::new(edge, pane.frame.y);
    sketch.line(focus, Point::new(edge, boxes.y), Style::line(Token::Soft, THIN).dashed());

    // Dots: grey for requests that no longer count, pale for the rest of the previous window, and
    // solid for the current one.
    let left_behind = (previous - weighted) as usize;
    let sample =
        |count: u64| (0..count as usize).step_by((count as usize).div_ceil(MOST_STAMPS).max(1));
    let previous_x = |nth| edge - belt.window_width * (1.0 - nth as f32 / previous as f32);
    let current_x = |nth| lerp(edge, belt.now_x, (nth as f32 + 0.5) / current as f32);
    let outside =
        sample(previous).filter(|nth| *nth < left_behind).map(|nth| pane.at(previous_x(nth), 0));
    let inside = sample(previous)
        .filter(|nth| *nth >= left_behind)
        .map(|nth| pane.at(previous_x(nth), nth - left_behind));
    sketch.dots(outside, pane.radius, Token::Line);
    sketch.dots(inside, pane.radius, Ink::with_alpha(colour, 120));
    sketch.dots(
        sample(current).map(|nth| pane.at(current_x(nth), weighted as usize + nth)),
        pane.radius,
        colour,
    );

    // A labelled box on the axis for each fixed window.
    let share = format!("{previous_count} × {}%", (overlap * 100).div_ceil(counter.window()));
    let windows =
        [(edge - belt.window_width, "previous", share, 36), (edge, "current", current_count, 84)];
    for (x, age, count, alpha) in windows {
        let window = belt.window_at(x).in_row(boxes).inset(HAIRLINE);
        sketch.rect(window, CELL_CORNER * sketch.em, Style::filled(Ink::with_alpha(colour, alpha)));
        if detail == Detail::Labelled {
            let text = Text::new(&format!("{age} window: {count}"))
                .or(&format!("{age}: {count}"))
                .or(&count);
            sketch.label(text.small(), Place::inside(window));
        }
    }
    Joints { outlet: belt.draw_axis(sketch), focus, top: pane.top() }
}
