//! The picture of DynamoDB's retry storm.
//!
//! The storage servers are at the top left. Their new requests flow down, in blue, into a wide
//! queue in front of the metadata service on the right. Requests that time out loop back below the
//! queue and join it again, as orange retries. A red line across the queue marks the timeout.

use super::replay::{BEND, Edges, Replay, rate, share};
use designer::model::{Key, PartFigures};
use draw::scene::Token;
use explainer::words::seconds;
use sketch::sizes::{CELL_CORNER, MEDIUM};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

// Each area is [left, top, right, bottom], in per cent.
const STORAGE: Edges = [0, 9, 44, 22];
const QUEUE: Edges = [14, 36, 82, 68];
const METADATA: Edges = [85, 36, 98, 68];
/// New requests come down its left edge, and retries go round its lower half.
const LOOP: Edges = [4, 23, 92, 86];
const NOTE: Edges = [50, 3, 100, 20];

/// How many storage servers are drawn.
const SERVERS: usize = 5;
/// The queue is a grid of dots with this many rows and columns.
const ROWS: usize = 7;
const COLUMNS: usize = 24;
/// The calls a second at which a stream is widest.
const MOST_CALLS: u64 = 450;

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let queue = replay.place(QUEUE);
    let sent = replay.figures("storage");

    draw_request_streams(sketch, replay, queue, &sent);
    draw_storage_servers(sketch, replay);
    draw_metadata_service(sketch, replay);
    draw_waiting_requests(sketch, replay, queue, share(sent.retries, sent.retries + sent.calls));
}

/// The new requests and the retries, on their way into the queue.
fn draw_request_streams(sketch: &mut Sketch, replay: &Replay, queue: Area, sent: &PartFigures) {
    let loop_area = replay.place(LOOP);
    let beside_queue = loop_area.in_row(queue);
    let new_corners = [loop_area.top_left(), beside_queue.point(0.0, 0.25), queue.point(0.0, 0.25)];
    let retry_corners = [
        beside_queue.bottom_right(),
        loop_area.bottom_right(),
        loop_area.bottom_left(),
        beside_queue.point(0.0, 0.7),
        queue.point(0.0, 0.7),
    ];

    let new_route = Path::rounded(&new_corners, BEND * sketch.em);
    let retry_route = Path::rounded(&retry_corners, BEND * sketch.em);
    replay.stream(sketch, &new_route, share(sent.calls, MOST_CALLS), Token::Blue);
    replay.stream(sketch, &retry_route, share(sent.retries, MOST_CALLS), Token::Orange);

    sketch.label(
        rate(sent.calls, "new", Token::Blue),
        Place::right_of(loop_area.point(0.0, 0.08).right(sketch.em)),
    );
    sketch.label(
        rate(sent.retries, "retries", Token::Orange),
        Place::below(loop_area.bottom_middle().down(sketch.em + sketch.space.small)),
    );
}

/// A row of servers. The share of them that is drawn as down is the share of requests that fail.
fn draw_storage_servers(sketch: &mut Sketch, replay: &Replay) {
    let storage = replay.place(STORAGE);
    replay.part(sketch, storage, "storage");
    let failing = replay.failing("storage", SERVERS);
    for (index, rack) in storage.grid(SERVERS, 1, sketch.space.medium).cells().enumerate() {
        sketch.server(rack, if index < failing { Look::Down } else { Look::Tinted(Token::Blue) });
    }
    sketch.label(Text::name("Storage servers"), Place::above(storage));
}

fn draw_metadata_service(sketch: &mut Sketch, replay: &Replay) {
    let metadata = replay.place(METADATA);
    replay.racks(sketch, metadata, "metadata");
    sketch.label(
        Text::name("Metadata"),
        Place::ending_at(replay.area.in_row(metadata).top_right().up(sketch.em)),
    );
}

/// The queue with its timeout line, and the note that compares the wait with the timeout.
fn draw_waiting_requests(sketch: &mut Sketch, replay: &Replay, queue: Area, retry_share: f32) {
    let option = |key| replay.world.option("metadata", key);
    let wait_when_full = option(Key::Queue) * option(Key::Work) / option(Key::Slots).max(1);
    let wait = replay.world.wait();
    let timeout = replay.world.option("storage", Key::Timeout);

    sketch.card(queue, CELL_CORNER * sketch.em, Look::Plain);
    let inside = queue.inset(sketch.space.small);
    draw_queue_dots(sketch, inside, share(wait, wait_when_full), retry_share);

    // A request that joins the queue to the left of this line times out before it is served.
    let (too_late, _in_time) = inside.split_right(inside.w * share(timeout, wait_when_full));
    let too_late = too_late.in_row(queue);
    sketch.line(too_late.top_right(), too_late.bottom_right(), Style::line(Token::Red, MEDIUM));
    sketch.label(
        Text::soft(&format!("timeout {}", seconds(timeout))).ink(Token::Red),
        Place::below(too_late.bottom_right()),
    );

    let (text, target) = if wait > timeout {
        ("The wait is longer than the timeout.", queue.point(0.7, 0.0))
    } else {
        ("The queue is short enough.", queue.point(0.88, 0.0))
    };
    replay.note(sketch, replay.place(NOTE), text, Some(target));
}

/// The dots fill the queue from the right, column by column. Both shares are from 0 to 1.
fn draw_queue_dots(sketch: &mut Sketch, area: Area, filled_share: f32, retry_share: f32) {
    /// The fractions of its multiples spread the retries evenly among the new requests.
    const GOLDEN_RATIO: f32 = 0.618;

    let filled_dots = (filled_share * (ROWS * COLUMNS) as f32).ceil() as usize;
    for dot in 0..ROWS * COLUMNS {
        let column = COLUMNS - 1 - dot / ROWS;
        let cell = area.column(column, COLUMNS).row(dot % ROWS, ROWS).scaled(0.8);
        let is_retry = (dot as f32 * GOLDEN_RATIO).fract() < retry_share;
        let colour = if dot >= filled_dots {
            Token::Card
        } else if is_retry {
            Token::Orange
        } else {
            Token::Blue
        };
        sketch.circle(cell.middle(), cell.shorter_side() / 2.0, Style::filled(colour));
    }
}
