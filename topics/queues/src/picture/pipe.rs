//! Draws the queue as a pipe, with its heading, the messages that wait in it, and the tray of dead
//! letters.
//!
//! Messages enter at the *mouth* on the right, and wait in the straight *run*, with the oldest at
//! the *head* on the left. The pipe's height is its *bore*. A `Shelf` packs messages into an area.

use super::envelopes::{self, ASPECT, CELL_ASPECT, Front, Shelf};
use super::layout::{Arrangement, QueueLayout};
use super::{Extra, Moment};
use crate::broker::{Broker, DEAD_LETTERS};
use crate::settings::{Ack, Action};
use draw::motion::{ease, lerp};
use draw::scene::{Ink, Token};
use explainer::grouped;
use explainer::words::{count, seconds};
use flow::Request;
use sim::{MS, Micros};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Key, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// How long a new message takes to slide to the end of the line.
const SLIDING_IN: Micros = 260 * MS;
const MOVING_UP: Micros = 140 * MS;
const FALLING_OUT: Micros = 500 * MS;
/// The messages keep the size that the longest line of this many ticks needed, so that they do not
/// flicker.
const SIZE_HELD_TICKS: usize = 100;

/// How many messages fill the pipe once they are too many for their numbers. The scales are far
/// apart, so that a longer line is longer in the picture, and a change of scale cannot be
/// overlooked.
const SCALES: [usize; 7] = [30, 100, 500, 2_500, 10_000, 50_000, 250_000];

// How a close-up shows the waiting messages.
const MOST_NUMBERED: usize = 6;
const MOST_IN_TWO_ROWS: usize = 12;

/// The width that a customer's name needs with a price.
const PRICED_WIDTH: Em = Em(4.5);
/// The row for captions or a ruler, under the messages.
const CAPTION_HEIGHT: Em = Em(1.15);
/// Both walls of `Sketch::pipe` together.
const WALLS: f32 = 3.0;
const LEFTWARDS: f32 = 0.75;
const FAINT: Ink = Ink::with_alpha(Token::Soft, 80);

pub fn name(broker: &Broker, index: usize) -> String {
    if broker.queues.len() == 1 { "Queue".into() } else { format!("Queue {}", index + 1) }
}

/// “7 waiting, 3 unacked”.
pub fn state(broker: &Broker, index: usize, counts_unacked: bool) -> String {
    let waiting = broker.queues[index].ready.len() as i64;
    let kept: usize = broker.workers_of(index).map(|worker| broker.count_kept_for(worker)).sum();
    if counts_unacked && kept > 0 {
        format!("{} waiting, {} unacked", grouped(waiting), grouped(kept as i64))
    } else if waiting == 0 {
        "empty".into()
    } else {
        grouped(waiting) + " waiting"
    }
}

/// How long the oldest message has been in the queue. Urgent and normal messages are each in the
/// order of their age.
fn oldest_age(moment: Moment, index: usize) -> Option<Micros> {
    let ready = &moment.broker.queues[index].ready;
    let first_normal = ready.get(ready.partition_point(|request| request.is_urgent));
    ready.front().into_iter().chain(first_normal).map(|request| moment.now - request.born).max()
}

pub fn middle_line(queue: &QueueLayout, corners: &[Point]) -> Path {
    const BEND_RADIUS: f32 = 0.62;
    Path::rounded(corners, BEND_RADIUS * queue.run.h)
}

pub fn draw(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    sketch.hit_area(
        queue.run,
        flow::Place::Gate(queue.index).subject(),
        &name(moment.broker, queue.index),
    );
    draw_walls(sketch, moment, queue);
    draw_heading(sketch, moment, queue);
    draw_line(sketch, moment, queue);
    draw_dropped(sketch, moment, queue);
    if let Some(area) = queue.tray {
        draw_dead_letters(sketch, moment, queue, area);
    }
}

fn draw_walls(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    let bore = (queue.run.h - WALLS).max(1.0);
    let depth = (bore / 4.0).min(sketch.em);
    let upright = |at: Point| Area::around(at, depth, bore + THIN);
    let end = queue.route.last().copied().unwrap_or_default();
    let is_straight =
        moment.is_close_up() || (queue.arrangement == Arrangement::Columns && !queue.shows_acks);
    let far_opening = if is_straight {
        // The pipe ends at its head, and a wire leads on to the workers.
        let head = queue.run.left_middle().left(depth / 2.0);
        sketch.wire(&Path::rounded(&queue.route, CARD_CORNER * sketch.em));
        sketch.rect(
            upright(head).union(upright(queue.mouth())).padded(depth / 2.0, 0.0),
            0.0,
            Style::filled(Token::Wash).outlined(WIRE, THIN),
        );
        upright(head)
    } else {
        draw_bent_pipe(sketch, queue, bore);
        if queue.arrangement == Arrangement::Rows {
            Area::around(end, bore + THIN, depth)
        } else {
            upright(end)
        }
    };

    for opening in [upright(queue.mouth()), far_opening] {
        sketch.path(
            &Path::default().arc(opening, 0.0, 1.0).close(),
            Style::filled(Token::Card).outlined(WIRE, THIN),
        );
    }
}

/// A wide stroke counts as reaching half its width beyond its end, which may be outside the
/// picture. So the last piece of the pipe is a rectangle.
fn draw_bent_pipe(sketch: &mut Sketch, queue: &QueueLayout, bore: f32) {
    let [ref earlier @ .., bend, end] = queue.route[..] else { return };
    let length = bore / 2.0;
    let joint = end.towards(bend, length);
    sketch.pipe(&middle_line(queue, &[earlier, &[bend, joint]].concat()), bore);
    let piece = |width, length| match queue.arrangement {
        Arrangement::Rows => Area::around(joint.along(end, 0.5), width, length),
        Arrangement::Columns => Area::around(joint.along(end, 0.5), length, width),
    };
    sketch.rect(piece(bore + WALLS, length), 0.0, Style::filled(WIRE));
    sketch.rect(piece(bore, length + 2.0 * HAIRLINE), 0.0, Style::filled(Token::Wash));
}

/// Writes the queue's name and what is true of it, the most important first.
fn draw_heading(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    let Moment { broker, settings, .. } = moment;
    let state = Text::new(&state(broker, queue.index, queue.shows_acks)).small();
    let mut facts = vec![Text::name(&name(broker, queue.index))];
    if !(moment.is_close_up() && queue.shows_acks) {
        facts.push(state);
    }
    let mut add_count = |count: usize, fate: &str, ink: Token| {
        if count > 0 {
            facts.push(Text::soft(&(grouped(count as i64) + fate)).ink(ink));
        }
    };
    add_count(broker.queues[queue.index].dropped.count, " lost", Token::Red);
    // Here, the heap beside the producer has room only for its number.
    if queue.arrangement == Arrangement::Columns && !moment.is_close_up() {
        add_count(broker.queues[queue.index].refused.count, " refused", Token::Red);
        add_count(broker.blocked.len(), " held back", Token::Orange);
    }

    let mut remark = |text: Text| facts.push(text.optional());
    if settings.is_sqs() && settings.ack == Ack::AfterWork && queue.shows_acks {
        let timeout = format!("timeout {} s", settings.visibility_timeout.0);
        remark(Text::soft(&format!("visibility {timeout}")).or(&timeout));
    }
    if settings.has_limit() {
        remark(Text::soft(&format!("limit {}", settings.queue_limit)));
    }
    if !settings.is_sqs() && !settings.urgent_share.is_zero() {
        remark(Text::soft("urgent ones go first").or("urgent first").ink(envelopes::URGENT));
    }
    if settings.batch_size > 1 {
        remark(Text::soft(&format!("batches of {}", settings.batch_size)));
    }
    if let Some(age) = oldest_age(moment, queue.index) {
        remark(Text::soft(&format!("oldest: {}", seconds(age))));
    }
    sketch.legend(queue.heading, facts.into_iter().map(Key::words).collect());
}

/// Where the waiting messages are drawn. In a long line, only the first few, the `front`, are large
/// enough for their numbers.
struct Line {
    front: Shelf,
    front_count: usize,
    /// The small messages behind the front.
    rest: Option<Shelf>,
    has_captions: bool,
    has_ruler: bool,
}

impl Line {
    /// Chooses the most detailed form in which the line fits into the pipe.
    fn new(sketch: &Sketch, moment: Moment, queue: &QueueLayout) -> Line {
        const MIN_HEIGHT_WITH_CAPTIONS: Em = Em(3.9);
        /// The heights that a single row of envelopes may have, as shares of the pipe's.
        const ROW_SHARES: [f32; 4] = [1.0, 0.8, 0.62, 0.46];
        let em = sketch.em;
        let capacity = Line::capacity(moment, queue.index);
        let (inside, _) = queue.run.inset(queue.run.h / 11.0).split_right(em / 2.0);
        let is_high = inside.h >= MIN_HEIGHT_WITH_CAPTIONS * em;
        let (above_words, _) = inside.split_bottom(CAPTION_HEIGHT * em);
        let captioned = Shelf::holding(capacity, above_words, Front::Left);
        let whole = |front, has_captions| Line {
            front,
            front_count: capacity,
            rest: None,
            has_captions,
            has_ruler: false,
        };

        if moment.is_close_up() && capacity > MOST_NUMBERED {
            // A close-up with a backlog has only small messages. A few fill exactly two rows.
            let places =
                if moment.settings.has_limit() { capacity } else { envelopes::round_up(capacity) };
            let shelf = if places <= MOST_IN_TWO_ROWS {
                inside.flattened_to(
                    2.0 * (inside.w - HAIRLINE) / CELL_ASPECT / places.div_ceil(2) as f32,
                )
            } else {
                inside
            };
            let rest = Shelf::holding(places, shelf, Front::Left);
            return Line { front_count: 0, rest: Some(rest), ..whole(rest, false) };
        }

        // One row of envelopes, each with its customer below it.
        let customers_matter = moment.shows(Extra::Ledger) || moment.settings.is_fifo();
        if is_high && captioned.rows == 1 && customers_matter {
            let with_prices = (captioned.area.w / (PRICED_WIDTH * em)) as usize;
            let needs_spreading = capacity <= with_prices && captioned.step < PRICED_WIDTH * em;
            return whole(
                if needs_spreading { captioned.spread_for(with_prices) } else { captioned },
                true,
            );
        }

        // One row of numbered envelopes, made smaller until all fit. A queue with a limit is
        // exactly as long as its limit.
        let exact_share =
            ((inside.w - HAIRLINE) / (CELL_ASPECT * inside.h * capacity as f32)).min(1.0);
        let shares = if moment.settings.has_limit() { [exact_share; 4] } else { ROW_SHARES };
        let row =
            |share| Shelf::holding(capacity, inside.flattened_to(inside.h * share), Front::Left);
        let single_rows = shares.into_iter().map(row).filter(|shelf| shelf.rows == 1);
        if let Some(shelf) =
            single_rows.chain([row(1.0)]).find(|shelf| shelf.has_numbers(sketch, moment))
        {
            return whole(shelf, false);
        }

        // A long line: one or two numbered envelopes at the head, and small messages behind them.
        let front_count = if queue.arrangement == Arrangement::Rows { 2 } else { 1 };
        let area = if is_high { above_words } else { inside };
        let height = if is_high { ROW_SHARES[1] * area.h } else { area.h };
        let (front, rest) = area.split_left(front_count as f32 * CELL_ASPECT * height + HAIRLINE);
        let scale =
            SCALES.into_iter().find(|scale| *scale >= capacity && !moment.settings.has_limit());
        let behind = scale.unwrap_or(capacity).saturating_sub(front_count);
        Line {
            front: Shelf::holding(front_count, front.flattened_to(height), Front::Left),
            front_count,
            rest: Some(Shelf::holding(behind, rest, Front::Left).spread_for(behind)),
            has_captions: false,
            has_ruler: is_high,
        }
    }

    /// How many messages the pipe must have room for.
    fn capacity(moment: Moment, index: usize) -> usize {
        let Moment { broker, settings, system, .. } = moment;
        let waiting = broker.queues[index].ready.len();
        if settings.has_limit() {
            return settings.queue_limit.max(waiting);
        }
        let levels =
            system.stats.ticks.from(system.stats.ticks.len().saturating_sub(SIZE_HELD_TICKS));

        // A tick's level is in hundredths of a message.
        let longest = levels.map(|tick| tick.level as usize / 100).max().unwrap_or(0);
        let in_each_queue = longest.saturating_sub(system.queued()) / broker.queues.len();
        if moment.is_close_up() && in_each_queue <= MOST_NUMBERED {
            return waiting.max(MOST_NUMBERED / 2);
        }
        in_each_queue.max(waiting).max(1)
    }

    /// Where a line of this many messages ends.
    fn end_of(&self, count: usize) -> f32 {
        match self.rest {
            Some(rest) if count > self.front_count => rest.end_of(count - self.front_count),
            _ => self.front.end_of(count),
        }
    }
}

/// The upper edge of the last column of messages, or of the pipe if none waits.
pub fn top_of_tail(sketch: &Sketch, moment: Moment, queue: &QueueLayout) -> Point {
    let line = Line::new(sketch, moment, queue);
    let Some(last) = moment.broker.queues[queue.index].ready.len().checked_sub(1) else {
        return queue.run.top_middle();
    };
    Point { y: line.front.place(0).y, ..line.front.place(last) }
        .up(line.front.envelope_height() / 2.0)
}

/// The lower edge of the pipe, under the last message that waits.
pub fn tail(sketch: &Sketch, moment: Moment, queue: &QueueLayout) -> Point {
    let waiting = moment.broker.queues[queue.index].ready.len();
    Point::new(Line::new(sketch, moment, queue).end_of(waiting), queue.run.bottom())
}

/// Draws the line of waiting messages.
fn draw_line(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    let Moment { broker, settings, .. } = moment;
    let ready = &broker.queues[queue.index].ready;
    let line = Line::new(sketch, moment, queue);

    // Chevrons show the direction of an empty pipe.
    if ready.is_empty() && !(moment.is_close_up() && queue.shows_acks) {
        for share in [0.25, 0.5, 0.75] {
            sketch.chevron(queue.run.point(share, 0.5), queue.run.h / 10.0, LEFTWARDS, FAINT);
        }
    }
    if settings.has_limit() {
        draw_limit(sketch, moment, queue, line.end_of(settings.queue_limit));
    }

    let height = line.front.envelope_height();
    // A message stays clear of the one that slides in behind it.
    let mut furthest = f32::MAX;
    for (nth, request) in ready.iter().take(line.front_count).enumerate().rev() {
        let mut at = line.front.place(nth);
        if line.front.rows == 1 && line.rest.is_none() {
            at.x = sliding_x(moment, queue, &line.front, at.x, request).min(furthest);
            furthest = at.x - line.front.step;
        }
        envelopes::draw(sketch, at, height, envelopes::look(settings, request), request.id);
        if line.has_captions {
            let customer = envelopes::customer(request);
            let caption = Text::soft(&format!("{customer} {}", envelopes::price(request)))
                .or(&customer)
                .optional();
            let under =
                Point { y: line.front.area.bottom(), ..at }.down(CAPTION_HEIGHT * sketch.em / 2.0);
            sketch.label(caption, Place::at(under).within(line.front.step - sketch.space.small));
        }
    }
    if let Some(rest) = line.rest {
        let behind = ready.len().saturating_sub(line.front_count);
        let mut colours =
            ready.iter().skip(line.front_count).map(|request| envelopes::colour(settings, request));
        rest.fill_small(sketch, behind, &mut colours);
        if line.has_ruler && behind > 0 {
            draw_ruler(sketch, &line, &rest);
        }
    }
}

/// A bar across the pipe at its length limit, which turns red while the queue is full.
fn draw_limit(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout, x: f32) {
    const FULL_BAR_WIDTH: f32 = 4.0;
    let bar = Area { x: x + FULL_BAR_WIDTH / 2.0, ..queue.run.inset(THIN) };
    let is_full = moment.broker.is_full(&moment.broker.queues[queue.index]);
    let style = if is_full {
        Style::line(Token::Red, FULL_BAR_WIDTH)
    } else {
        Style::line(Token::Soft, THIN).dashed()
    };
    sketch.line(bar.top_left(), bar.bottom_left(), style);
}

/// A message slides in from the mouth, and moves up when the one at the head has left.
fn sliding_x(moment: Moment, queue: &QueueLayout, shelf: &Shelf, x: f32, request: &Request) -> f32 {
    if envelopes::is_redelivered(request) {
        return x;
    }
    let far_end = if moment.settings.has_limit() {
        shelf.end_of(moment.settings.queue_limit)
    } else {
        shelf.area.right()
    };
    let entrance = (far_end - shelf.step / 2.0).max(x);
    let advanced_at = moment.broker.queues[queue.index].advanced_at;
    let behind = if advanced_at > request.born {
        1.0 - ease(moment.progress(advanced_at, MOVING_UP))
    } else {
        0.0
    };
    lerp(
        entrance,
        (x + behind * shelf.step).min(entrance),
        ease(moment.progress(request.born, SLIDING_IN)),
    )
}

/// Marks round numbers of messages along the pipe.
fn draw_ruler(sketch: &mut Sketch, line: &Line, rest: &Shelf) {
    const LEAST_SPACING: Em = Em(4.2);
    const LEAST_STEP: usize = 10;
    let most = line.front_count + (rest.area.w / rest.step).round() as usize;
    let step =
        envelopes::round_up((LEAST_SPACING * sketch.em / rest.step) as usize).max(LEAST_STEP);
    for number in (step..=most).step_by(step) {
        let top = Point::new(rest.x_after((number - line.front_count) as f32), rest.area.bottom());
        let bottom = top.down(LINE_HEIGHT * sketch.em);
        sketch.line(top, bottom, Style::line(WIRE, HAIRLINE));
        sketch.label(
            Text::soft(&grouped(number as i64)).optional(),
            Place::left_of(top.along(bottom, 0.5)),
        );
    }
}

/// A message that the queue has just lost falls out at its head.
fn draw_dropped(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    const MAX_HEIGHT: Em = Em(2.0);
    let Some((at, request)) = moment.broker.queues[queue.index].dropped.latest else { return };
    let height = (queue.run.h / 2.5).min(MAX_HEIGHT * sketch.em);
    let outside = queue.run.top_left().moved(-queue.run.h / 3.0, height / 3.0);
    let place = queue.run.left_middle().along(outside, ease(moment.progress(at, FALLING_OUT)));
    let envelope = envelopes::draw(sketch, place, height, Look::Ghost(Token::Red), request.id);
    sketch.cross(envelope.bottom_right(), height / 6.0);
}

/// The tray itself, and the row for its name.
pub fn tray_and_name(sketch: &Sketch, area: Area) -> [Area; 2] {
    let [name, _, tray] = area.rows(0.0, [sketch.lines(1), Track::fixed(sketch.em), Track::rest()]);
    [tray, name]
}

fn draw_dead_letters(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout, area: Area) {
    const MOST_SHOWN: usize = 4;
    const MOST_CROSSES: usize = 3;
    const MAX_LETTER_HEIGHT: Em = Em(4.5);
    let dead = &moment.broker.queues[queue.index].dead_letters;
    let [tray, name] = tray_and_name(sketch, area);
    sketch.hit_area(area, DEAD_LETTERS.subject(), "Dead letters");
    sketch.tray(tray);

    let inside = tray.padded(tray.h / 4.0, sketch.space.small);
    let (pile, crosses) = inside.split_left(inside.w / 2.0);
    let height = (pile.w / ASPECT).min(MAX_LETTER_HEIGHT * sketch.em).min(area.h / 2.0);
    let mut top = pile.bottom_middle().up(height / 2.0);
    for _ in 1..dead.len().min(MOST_SHOWN) {
        sketch.envelope(Area::around(top, ASPECT * height, height), Look::Plain, "");
        top = top.moved(height / 14.0, -height / 8.0);
    }
    if let Some(latest) = dead.last() {
        let envelope = envelopes::draw(sketch, top, height, Look::Solid(Token::Red), latest.id);
        if moment.is_close_up() {
            let fall = Point { y: queue.run.bottom(), x: envelope.middle().x };
            sketch.arrow(
                fall,
                Point { y: envelope.y - THIN, ..fall },
                Style::line(Token::Red, THIN).dashed(),
            );
        }
        sketch.action_button(envelope, "Resend this dead letter", &Action::Redrive);

        // A cross for each failed delivery.
        let cells = crosses.split_left(sketch.space.medium).1.grid(MOST_CROSSES, 1, 0.0).cells();
        for cell in cells.take(latest.retries.into()) {
            sketch.cross(cell.in_row(envelope).middle(), cell.w / 4.0);
        }
    }

    let counted =
        if dead.is_empty() { "Dead letters".into() } else { count(dead.len(), "dead letter") };
    let text = Text::name(&counted).or(&(grouped(dead.len() as i64) + " dead")).small();
    if moment.is_close_up() {
        let beside =
            name.split_left(top.x + sketch.space.medium - name.x).1.moved(0.0, sketch.em / 2.0);
        return sketch.label(text, Place::starting_at(beside.left_middle()));
    }
    sketch.label(text, Place::right_in(name));
}
