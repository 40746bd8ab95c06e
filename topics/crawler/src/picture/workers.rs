//! The picture of several workers: on the left a hash ring with pages as dots around it, and on the
//! right a tray for each worker, into which its pages fly. The news site's pages are blue, to show
//! whether one worker or several fetch from that host.

use crate::settings::Split;
use crate::world::workers::{PAGES_OF_HOST, Placed, Workers};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, ICON, THIN};
use sketch::{Area, Em, Grid, Key, Place, Point, Sketch, Style, Text, Track, faded, tint};

const COLOURS: [Token; 5] = [Token::Orange, Token::Green, Token::Pink, Token::Ink, Token::Sky];
/// The ring's inner and outer edge, and the radius of a page, as shares of the room's radius.
const INNER: f32 = 0.6;
const OUTER: f32 = 0.68;
const PAGE: f32 = 0.036;
/// Pages that are closer than this part of the ring are stacked.
const PAGE_TURNS: f32 = 0.014;
const TRAY_HEIGHT: Em = Em(4.0);

/// A position on the ring as a fraction of a full turn.
fn turn(position: u64) -> f32 {
    position as f32 / u64::MAX as f32
}

pub fn draw(sketch: &mut Sketch, stage: Area, workers: &Workers, split: Split, progress: f32) {
    let [legend, body] = stage.rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
    let [ring, list] = body.columns(sketch.space.large, [Track::share(1.15), Track::rest()]);
    let news = Style::filled(Token::Blue);
    let other = Style::filled(faded(Token::Soft));
    let mut keys = vec![
        Key::dot(Text::soft("page of news"), news),
        Key::dot(Text::soft("of other hosts"), other),
    ];
    if workers.pages.iter().any(Placed::has_moved) {
        keys.push(Key::dot(Text::soft("moved"), Style::line(Token::Ink, THIN)));
    }

    sketch.legend(legend, keys);
    let centre = ring.middle();
    let room = ring.shorter_side() / 2.0;
    draw_ring(sketch, centre, room, workers);
    let key = if split == Split::Host { "by host" } else { "by URL" };
    sketch.label(Text::name("Hash ring").over(Text::soft(key)), Place::at(centre));

    let trays: Vec<_> = (0..workers.count)
        .map(|worker| draw_worker(sketch, list, workers, worker, progress >= 1.0))
        .collect();
    for (index, page) in workers.pages.iter().enumerate().rev() {
        // Pages at nearly the same position are stacked outwards.
        let is_below =
            |earlier: &&Placed| (turn(earlier.position) - turn(page.position)).abs() < PAGE_TURNS;
        let height = workers.pages[..index].iter().filter(is_below).count().min(PAGES_OF_HOST - 1);
        let distance = OUTER + PAGE * (1.3 + 2.1 * height as f32);
        let on_ring = centre.on_circle(distance * room, turn(page.position));
        let style = if index < PAGES_OF_HOST { news } else { other };
        let style = if page.has_moved() { style.outlined(Token::Ink, THIN) } else { style };
        sketch.circle(on_ring, PAGE * room, style);

        // A second dot flies to the worker's tray, unless the page was there already.
        let slot =
            workers.pages[..index].iter().filter(|earlier| earlier.worker == page.worker).count();
        let cell = trays[page.worker as usize].cell(slot);
        let flown = if page.before == Some(page.worker) { 1.0 } else { progress };
        if flown > 0.0 {
            sketch.circle(
                on_ring.along(cell.middle(), flown),
                (PAGE * room).min(0.45 * cell.shorter_side()),
                style,
            );
        }
    }
}

/// A worker owns the arcs that end at its points. The first point's arc also closes the ring.
fn draw_ring(sketch: &mut Sketch, centre: Point, room: f32, workers: &Workers) {
    let ends = workers.points.iter().map(|point| (turn(point.position), point.server));
    let mut start = 0.0;
    for (end, worker) in ends.chain(workers.points.first().map(|first| (1.0, first.server))) {
        sketch.sector(
            centre,
            INNER * room..OUTER * room,
            start..end,
            COLOURS[worker as usize].into(),
        );
        start = end;
    }
}

/// Draws a worker's name and tray, and returns the places for its pages.
fn draw_worker(
    sketch: &mut Sketch,
    list: Area,
    workers: &Workers,
    worker: u32,
    has_pages: bool,
) -> Grid {
    let row = list.row(worker as usize, workers.count as usize).padded(0.0, sketch.space.tiny);
    let [title, body] = row
        .rows(sketch.space.tiny, [sketch.lines(1), Track::rest().at_most(TRAY_HEIGHT * sketch.em)]);
    let [tray, timer] =
        body.columns(sketch.space.medium, [Track::rest(), Track::fixed(ICON * sketch.em)]);

    let colour = COLOURS[worker as usize];
    sketch.label(
        Text::name(&format!("Worker {}", char::from(b'A' + worker as u8))).ink(colour),
        Place::left_in(title),
    );
    sketch.rect(tray, CARD_CORNER * sketch.em, Style::filled(tint(colour)).outlined(colour, THIN));
    if has_pages && workers.has_news_pages(worker) {
        sketch.timer_ring(timer.middle(), timer.shorter_side() / 2.0, 0.7, Token::Blue);
        sketch.label(
            Text::soft("timer for news").or("timer").ink(Token::Blue),
            Place::right_in(title),
        );
    }

    let pages = workers.pages.iter().filter(|page| page.worker == worker).count();
    let columns = 3 * PAGES_OF_HOST;
    tray.inset(sketch.space.small).grid(columns, pages.div_ceil(columns).max(2), 0.0)
}
