//! Storage servers queue for the metadata service. Requests that time out come round again as
//! retries.

use super::replay::{BEND, Edges, Replay, rate, share};
use designer::model::Key;
use draw::scene::Token;
use explainer::words::seconds;
use sketch::sizes::{CELL_CORNER, MEDIUM};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

const STORAGE: Edges = [0, 9, 44, 22];
const QUEUE: Edges = [14, 36, 82, 68];
const METADATA: Edges = [85, 36, 98, 68];
/// New requests come down its left edge, and retries go round its lower half.
const LOOP: Edges = [4, 23, 92, 86];
const NOTE: Edges = [50, 3, 100, 20];
const SERVERS: usize = 5;
const ROWS: usize = 7;
const COLUMNS: usize = 24;
const MOST_CALLS: u64 = 450;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let [storage, queue, metadata, round] =
        [STORAGE, QUEUE, METADATA, LOOP].map(|edges| replay.place(edges));
    let sent = replay.figures("storage");
    let beside = round.in_row(queue);
    let new = [round.top_left(), beside.point(0.0, 0.25), queue.point(0.0, 0.25)];
    let again = [
        beside.bottom_right(),
        round.bottom_right(),
        round.bottom_left(),
        beside.point(0.0, 0.7),
        queue.point(0.0, 0.7),
    ];
    replay.stream(
        sketch,
        &Path::rounded(&new, BEND * sketch.em),
        share(sent.calls, MOST_CALLS),
        Token::Blue,
    );
    replay.stream(
        sketch,
        &Path::rounded(&again, BEND * sketch.em),
        share(sent.retries, MOST_CALLS),
        Token::Orange,
    );
    sketch.label(
        rate(sent.calls, "new", Token::Blue),
        Place::right_of(round.point(0.0, 0.08).right(sketch.em)),
    );
    sketch.label(
        rate(sent.retries, "retries", Token::Orange),
        Place::below(round.bottom_middle().down(sketch.em + sketch.space.small)),
    );

    replay.part(sketch, storage, "storage");
    let failing = replay.failing("storage", SERVERS);
    for (index, rack) in storage.grid(SERVERS, 1, sketch.space.medium).cells().enumerate() {
        sketch.server(rack, if index < failing { Look::Down } else { Look::Tinted(Token::Blue) });
    }
    sketch.label(Text::name("Storage servers"), Place::above(storage));
    replay.racks(sketch, metadata, "metadata");
    sketch.label(
        Text::name("Metadata"),
        Place::ending_at(replay.area.in_row(metadata).top_right().up(sketch.em)),
    );
    waiting(sketch, replay, queue, share(sent.retries, sent.retries + sent.calls));
}

/// The queue fills from the right. `retried` is the share of its requests that are retries.
fn waiting(sketch: &mut Sketch, replay: &Replay, queue: Area, retried: f32) {
    /// Steps of this size spread the retries evenly among the new requests.
    const GOLDEN_RATIO: f32 = 0.618;
    let option = |key| replay.world.option("metadata", key);
    let longest = option(Key::Queue) * option(Key::Work) / option(Key::Slots).max(1);
    let wait = replay.world.wait();
    let timeout = replay.world.option("storage", Key::Timeout);
    sketch.card(queue, CELL_CORNER * sketch.em, Look::Plain);
    let inside = queue.inset(sketch.space.small);
    let late = inside.split_right(inside.w * share(timeout, longest)).0;
    let taken = (share(wait, longest) * (ROWS * COLUMNS) as f32).ceil() as usize;
    for index in 0..ROWS * COLUMNS {
        let place =
            inside.column(COLUMNS - 1 - index / ROWS, COLUMNS).row(index % ROWS, ROWS).scaled(0.8);
        let colour = if (index as f32 * GOLDEN_RATIO).fract() < retried {
            Token::Orange
        } else {
            Token::Blue
        };
        sketch.circle(
            place.middle(),
            place.shorter_side() / 2.0,
            Style::filled(if index < taken { colour } else { Token::Card }),
        );
    }
    let limit = late.in_row(queue);
    sketch.line(limit.top_right(), limit.bottom_right(), Style::line(Token::Red, MEDIUM));
    sketch.label(
        Text::soft(&format!("timeout {}", seconds(timeout))).ink(Token::Red),
        Place::below(limit.bottom_right()),
    );
    let (words, target) = match wait > timeout {
        true => ("The wait is longer than the timeout.", queue.point(0.7, 0.0)),
        false => ("The queue is short enough.", queue.point(0.88, 0.0)),
    };
    replay.note(sketch, replay.place(NOTE), words, Some(target));
}
