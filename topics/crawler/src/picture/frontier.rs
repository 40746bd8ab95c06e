//! The frontier: one queue, or a queue and a timer for each host.

use super::web::Layout;
use super::{heading, hollow, page_sign};
use crate::actions::{limit, slow};
use crate::model::frontier::Waiting;
use crate::model::web::{Host, Link, STORY};
use crate::notes;
use crate::settings::{Order, Queues};
use crate::subjects::{FRONTIER, colour};
use crate::world::crawl::{Crawl, FETCH_TIME};
use crate::world::share;
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, WIRE};

const LARGEST_ADDRESS: Em = Em(0.95);
/// In a lower frontier, a timer stands beside its queue.
const HEIGHT_FOR_STACK: Em = Em(6.0);
/// A smaller timer has no room for its number.
const SMALLEST_WITH_NUMBER: Em = Em(1.3);
const FEWEST_SLOTS: usize = 4;
const MOST_SLOTS: usize = 120;

/// Returns the queue of each host.
pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    crawl: &Crawl,
    layout: &Layout,
    at: Micros,
) -> [Area; 4] {
    sketch.hit_area(area, FRONTIER, "The frontier");
    let [body, captions] = area.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    let mut lanes = [body; 4];
    if crawl.settings.queues == Queues::One {
        draw_shared(sketch, body, captions, crawl, layout, at);
        return lanes;
    }

    for (host, site) in layout.hosts() {
        let room = site.in_row(body);
        let gap = sketch.space.medium;
        let [timer, lane] = match room.h >= HEIGHT_FOR_STACK * sketch.em {
            true => room.rows(gap, [Track::share(0.8), Track::rest()]),
            false => room.columns(gap, [Track::share(0.7).at_most(room.h), Track::rest()]),
        };
        let timer = timer.fitted(1.0);
        let caption = draw_host_queue(sketch, lane, crawl, host);
        let row =
            if lane.w > 2.0 * sketch.width_of(&caption) { lane } else { site }.in_row(captions);
        sketch.label(caption.ink(colour(host)), Place::left_in(row));
        draw_timer(sketch, timer, crawl, host, at);
        for fetch in crawl.fetching.iter().filter(|fetch| fetch.0.host() == host) {
            draw_fetch(sketch, timer.top_middle(), fetch, layout, at);
        }

        for (area, offer) in [(timer, slow(host, ' ')), (lane.column(3, 4), limit(host, ' '))] {
            sketch.handle(area, &offer.label, &offer.act);
        }
        lanes[host as usize] = lane;
    }
    lanes
}

/// The queues without their timers.
pub fn draw_budgets(sketch: &mut Sketch, area: Area, crawl: &Crawl, layout: &Layout) -> [Area; 4] {
    sketch.hit_area(area, FRONTIER, "The frontier");
    let [body, captions] = area.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    for (host, site) in layout.hosts() {
        let caption = draw_host_queue(sketch, site.in_row(body), crawl, host);
        sketch.label(caption.ink(colour(host)), Place::left_in(site.in_row(captions)));
    }
    Host::ALL.map(|host| layout.site(host).in_row(body))
}

/// The fetchers and their one queue, which a close-up leaves out while it is empty.
fn draw_shared(
    sketch: &mut Sketch,
    body: Area,
    captions: Area,
    crawl: &Crawl,
    layout: &Layout,
    at: Micros,
) {
    let fetchers = crawl.settings.fetchers;
    let waiting = &crawl.frontier.waiting;
    let has_queue = !layout.is_close_up || !waiting.is_empty();
    let tracks =
        [Track::share(if fetchers > 1 { 0.9 } else { 0.3 }), Track::rest().only_if(has_queue)];
    let [gears, lane] = body.columns(sketch.space.huge, tracks);
    sketch.label(Text::name(&count(fetchers, "fetcher")), Place::inside(gears.in_row(captions)));

    // Fetches are matched to the gears from left to right, so that their lines do not cross.
    let mut from_left: Vec<&(Link, Micros)> = Vec::new();
    for fetch in &crawl.fetching {
        from_left.insert(
            from_left.partition_point(|it| layout.sign(it.0.page).x < layout.sign(fetch.0.page).x),
            fetch,
        );
    }

    for index in 0..fetchers {
        let gear = gears.column(index, fetchers).fitted(1.0).scaled(0.9);
        let fetch = from_left.get(index).copied();
        let (turns, look) = fetch
            .map_or((0.0, Look::Plain), |it| (gear_turns(at), Look::Tinted(colour(it.0.host()))));
        sketch.gear(gear.middle(), gear.w / 2.0, turns, look);
        if let Some(fetch) = fetch {
            draw_fetch(sketch, gear.top_middle(), fetch, layout, at);
        }

        if has_queue && index + 1 == fetchers {
            sketch.arrow(
                lane.left_middle(),
                gear.right_middle().right(sketch.space.small),
                Style::line(WIRE, MEDIUM),
            );
        }
    }

    if has_queue {
        sketch.card(lane, CARD_CORNER * sketch.em, Look::Plain);
        draw_waiting(sketch, lane, waiting, crawl);
        sketch.label(
            heading("Frontier", &format!("{} waiting", waiting.len())),
            Place::inside(lane.in_row(captions)),
        );
    }
}

fn draw_fetch(
    sketch: &mut Sketch,
    from: Point,
    (link, began): &(Link, Micros),
    layout: &Layout,
    at: Micros,
) {
    let page = layout.sign(link.page);
    let ink = colour(link.host());
    let to = if page.is_empty() {
        layout.site(link.host()).bottom_middle()
    } else {
        page.middle().towards(from, page.w / 2.0)
    };
    sketch.line_behind_labels(from, to, Style::line(ink, MEDIUM).dashed());
    sketch.circle(
        from.along(to, share(at, *began, FETCH_TIME)),
        DOT_RADIUS * sketch.em,
        Style::filled(ink),
    );
}

/// The middle and the radius of each of `count` addresses in a box.
pub fn slots(sketch: &Sketch, area: Area, count: usize) -> Vec<(Point, f32)> {
    let area = area.inset(sketch.space.small);
    let grid = if count <= FEWEST_SLOTS {
        area.grid(FEWEST_SLOTS, 1, 0.0)
    } else {
        area.packed(count.min(MOST_SLOTS), 1.0, 0.0)
    };
    let slot =
        |cell: Area| (cell.middle(), (0.35 * cell.shorter_side()).min(LARGEST_ADDRESS * sketch.em));
    grid.cells().take(count).map(slot).collect()
}

/// With a budget, the box has a place for each address that it allows. Returns the caption.
fn draw_host_queue(sketch: &mut Sketch, lane: Area, crawl: &Crawl, host: Host) -> Text {
    let state = crawl.host(host);
    let waiting: Vec<_> = crawl.frontier.queue(host).copied().collect();
    sketch.rect(lane, CARD_CORNER * sketch.em, Style::line(colour(host), THIN));
    let Some(budget) =
        state.budget.filter(|budget| (state.accepted..=MOST_SLOTS as u32).contains(budget))
    else {
        draw_waiting(sketch, lane, &waiting, crawl);
        return Text::soft(&format!("{} waiting", waiting.len())).or(&waiting.len().to_string());
    };

    let fetched = state.fetches as usize;
    for (index, (at, radius)) in slots(sketch, lane, budget as usize).into_iter().enumerate() {
        let style = match index.checked_sub(fetched) {
            None => Style::filled(colour(host)),
            Some(place) if place < waiting.len() + crawl.at_once(host) => {
                Style::line(colour(host), THIN)
            }
            Some(_) => Style::filled(Token::Line),
        };
        page_sign(sketch, host, at, radius, style);
    }
    Text::soft(&format!("{} of {budget}", state.accepted))
}

fn draw_waiting(sketch: &mut Sketch, lane: Area, waiting: &[Waiting], crawl: &Crawl) {
    for (entry, (at, radius)) in waiting.iter().zip(slots(sketch, lane, waiting.len())) {
        page_sign(sketch, entry.link.host(), at, radius, hollow(entry.link.host()));
        if entry.link.page == STORY
            && crawl.settings.queues == Queues::Hosts
            && notes::of_crawl(crawl).1 == Some(STORY)
        {
            sketch.circle(at, 1.4 * radius, Style::line(Token::Ink, THIN));
        }
        if crawl.settings.order == Order::Links {
            // One dot for each link to the page.
            let spread = if entry.priority > 1 { 0.4 * radius } else { 0.0 };
            let dots = (0..entry.priority)
                .map(|link| at.on_circle(spread, link as f32 / entry.priority as f32));
            sketch.dots(dots, 0.3 * radius, Token::Ink);
        }
    }
}

fn draw_timer(sketch: &mut Sketch, area: Area, crawl: &Crawl, host: Host, at: Micros) {
    let state = crawl.host(host);
    let middle = area.middle();
    let radius = area.w / 2.0;
    let wait = state.ready_at.saturating_sub(at);
    let left = if wait == 0 {
        0.0
    } else {
        1.0 - share(at, state.paused_at, state.ready_at - state.paused_at)
    };
    sketch.timer_ring(middle, radius, left, colour(host));
    if crawl.at_once(host) > 0 {
        sketch.gear(middle, 0.6 * radius, gear_turns(at), Look::Solid(colour(host)));
    } else if wait == 0 {
        sketch.tick(middle, radius / 3.0);
    } else if radius >= SMALLEST_WITH_NUMBER * sketch.em {
        sketch
            .label(Text::name(&format!("{} s", wait.div_ceil(SECOND))).small(), Place::at(middle));
    }
}

fn gear_turns(at: Micros) -> f32 {
    const TURN: Micros = 4 * SECOND;
    share(at % TURN, 0, TURN)
}
