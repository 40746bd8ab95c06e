//! The panel "Consumers over time". The top row has a dot for each message that was sent. Below it,
//! each worker (consumer) has a row with a bar for each job. A slanted line from a dot to its bar
//! shows how long the message waited.

use super::Moment;
use super::envelopes;
use crate::records::{Attempt, Ending};
use crate::settings::Ack;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, THIN};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE,
    faded,
};

/// About this many service times are shown, unless they are very long.
const JOBS_SHOWN: Micros = 16;
const MAX_SPAN: Micros = 8 * SECOND;
const MAX_BAR_HEIGHT: Em = Em(1.7);
const MOST_WAITING_SHOWN: usize = 100;

pub fn draw(sketch: &mut Sketch, moment: Moment, area: Area) {
    let Moment { broker, now, .. } = moment;
    let length = (JOBS_SHOWN * moment.settings.service_time.micros()).min(MAX_SPAN);
    // Above each worker's lane is an empty one, for the lines that lead to its jobs.
    let mut lanes = vec![(Text::soft("sent"), Track::fixed(sketch.em))];
    for worker in broker.workers_of(0) {
        let name = Text::soft(&moment.system.station_name(worker))
            .or(&flow::Place::letter(worker).to_string());
        let jobs = Track::share(1.6).at_least(sketch.em).at_most(MAX_BAR_HEIGHT * sketch.em);
        lanes.extend([(Text::new(""), Track::share(1.0)), (name, jobs)]);
    }
    let lanes = sketch.lanes(
        area.split_right(sketch.em).0,
        now.saturating_sub(length),
        now.max(length),
        lanes,
    );
    let scale = lanes.scale;
    let arrivals = lanes.row(0);
    sketch.line(
        arrivals.left_middle(),
        arrivals.right_middle(),
        Style::line(Token::Line, HAIRLINE),
    );

    let mut sent = Vec::new();
    let mut waits = Path::default();
    for (nth, worker) in broker.workers_of(0).enumerate() {
        let row = lanes.row(2 * nth + 2);
        sketch.rect(row, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
        let log = &broker.records.workers[worker];
        for attempt in log.attempts.iter().filter(|attempt| attempt.ends > scale.from) {
            draw_attempt(sketch, moment, scale, row, attempt);
            if attempt.request.born >= scale.from && !envelopes::is_redelivered(&attempt.request) {
                let born = scale.point(attempt.request.born, arrivals);
                sent.push(born);
                waits = waits.jump_to(born).line_to(Point::new(scale.x(attempt.began), row.y));
            }
            draw_timeout(sketch, moment, scale, row, attempt);
        }
        if let Some(outage) =
            log.outage.filter(|outage| outage.until.is_none_or(|until| until > scale.from))
        {
            let down = scale.during(outage.from, outage.until.unwrap_or(now), row);
            sketch.rect(down, 0.0, Style::filled(FAULT_SHADE));
            sketch.cross(down.left_middle(), row.h / 4.0);
            sketch.label(
                Text::soft("down").ink(Token::Red).optional(),
                Place::inside(down.padded(row.h / 2.0, 0.0)),
            );
        }
    }

    let waiting = broker.queues[0]
        .ready
        .iter()
        .rev()
        .take(MOST_WAITING_SHOWN)
        .filter(|request| request.born >= scale.from);
    sent.extend(waiting.map(|request| scale.point(request.born, arrivals)));
    sketch.path(&waits, Style::line(faded(Token::Blue), HAIRLINE));
    sketch.dots(sent, DOT_RADIUS * sketch.em, Token::Blue);
    sketch.moment_line(scale, now, Style::line(WIRE, HAIRLINE));
}

fn draw_attempt(
    sketch: &mut Sketch,
    moment: Moment,
    scale: TimeScale,
    row: Area,
    attempt: &Attempt,
) {
    let bar = scale.during(attempt.began, attempt.ends.min(moment.now), row);
    let radius = (DOT_RADIUS * sketch.em).min(row.h / 4.0);
    sketch.card(
        bar,
        CELL_CORNER * sketch.em,
        Look::Tinted(envelopes::colour(moment.settings, &attempt.request)),
    );
    let mut words = bar.padded(THIN, 0.0);
    if attempt.ending == Some(Ending::Failed) {
        let end;
        (words, end) = words.split_right(4.0 * radius);
        sketch.cross(end.middle(), radius);
    }

    let is_slow = moment.settings.service_time.micros() >= SECOND;
    // Only long jobs have room to name their outcome and their ack.
    let named_ending = if is_slow { attempt.ending } else { None };
    let outcome = match named_ending {
        Some(Ending::Charged) => ": charged",
        Some(Ending::ChargedAgain) => ": charged again",
        Some(Ending::Skipped) => ": skipped",
        Some(Ending::Crashed) => ": not finished",
        Some(Ending::Failed) | None => "",
    };
    if moment.is_easy_to_follow() {
        let number = attempt.request.id.to_string();
        sketch.label(
            Text::new(&format!("{number}{outcome}")).or(&number).small().optional(),
            Place::inside(words),
        );
    }

    if is_slow
        && moment.settings.ack == Ack::AfterWork
        && let Some(at) = attempt.acked_at
    {
        let dot = Area::of_disc(scale.point(at, row), radius);
        let is_refused = moment.settings.is_fifo() && attempt.timed_out_at.is_some();
        let ink = if is_refused { Token::Red } else { Token::Green };
        sketch.circle(dot.middle(), radius, Style::filled(ink));
        sketch.label(
            Text::soft("ack").ink(ink).optional(),
            Place::right_of(dot).within(row.right() - dot.right()),
        );
    }
}

/// A bracket over a job whose visibility timeout ran out, and a line from its end down to the
/// redelivery.
fn draw_timeout(
    sketch: &mut Sketch,
    moment: Moment,
    scale: TimeScale,
    row: Area,
    attempt: &Attempt,
) {
    let Some(ended) = attempt.timed_out_at.filter(|ended| *ended > scale.from) else { return };
    let span = scale.during(
        attempt.delivered_at,
        ended,
        row.top_part(sketch.space.small).moved(0.0, -sketch.space.small),
    );
    let bracket =
        Path::through([span.bottom_left(), span.top_left(), span.top_right(), span.bottom_right()]);
    let under_job = Point::new(span.right(), row.bottom());
    let foot = Point { y: scale.plot.bottom(), ..under_job };
    sketch.path(&bracket.jump_to(under_job).line_to(foot), Style::line(Token::Red, THIN));
    let words = format!("timeout, {} s", moment.settings.visibility_timeout.0);
    sketch.label(Text::soft(&words).ink(Token::Red).optional(), Place::above(span).within(span.w));
}
