//! Draws the *frontier*, the URLs that wait to be fetched, below the web. It is either one queue
//! with a gear for each fetcher, or a queue and a crawl-delay timer below each host. A fetch under
//! way is a dashed line up to its page.

use super::web::Layout;
use super::{draw_page_icon, heading, hollow};
use crate::actions::{limit, slow};
use crate::model::frontier::Waiting;
use crate::model::web::{Host, STORY};
use crate::notes;
use crate::settings::{Order, Queues};
use crate::subjects::{FRONTIER, colour};
use crate::world::crawl::{Crawl, FETCH_TIME, Fetch};
use crate::world::elapsed_share;
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, WIRE};

const MAX_ADDRESS_RADIUS: Em = Em(0.95);
/// In a lower frontier, a timer is drawn beside its queue, and not above it.
const HEIGHT_FOR_STACK: Em = Em(6.0);
/// A smaller timer has no room for its number.
const MIN_RADIUS_WITH_NUMBER: Em = Em(1.3);
const FEWEST_SLOTS: usize = 4;
const MOST_SLOTS: usize = 120;

/// Draws the frontier, and returns the area of each host's queue.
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
        let [timer, lane] = if room.h >= HEIGHT_FOR_STACK * sketch.em {
            room.rows(gap, [Track::share(0.8), Track::rest()])
        } else {
            room.columns(gap, [Track::share(0.7).at_most(room.h), Track::rest()])
        };
        let timer = timer.fitted(1.0);

        let caption = draw_host_queue(sketch, lane, crawl, host);
        let row =
            if lane.w > 2.0 * sketch.width_of(&caption) { lane } else { site }.in_row(captions);
        sketch.label(caption.ink(colour(host)), Place::left_in(row));

        draw_timer(sketch, timer, crawl, host, at);
        for fetch in crawl.fetching.iter().filter(|fetch| fetch.link.host() == host) {
            draw_fetch(sketch, timer.top_middle(), fetch, layout, at);
        }

        // A click on the timer delays the host, and one on the queue's last quarter gives up on it.
        for (area, button) in [(timer, slow(host, ' ')), (lane.column(3, 4), limit(host, ' '))] {
            sketch.action_button(area, &button.label, &button.act);
        }
        lanes[host as usize] = lane;
    }
    lanes
}

/// Draws the queues without their timers, to show each host's budget. Returns their areas.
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
    let x_of = |fetch: &Fetch| layout.page_area(fetch.link.page).x;
    let mut from_left: Vec<&Fetch> = Vec::new();
    for fetch in &crawl.fetching {
        let place = from_left.partition_point(|earlier| x_of(earlier) < x_of(fetch));
        from_left.insert(place, fetch);
    }

    for index in 0..fetchers {
        let gear = gears.column(index, fetchers).fitted(1.0).scaled(0.9);
        let fetch = from_left.get(index).copied();
        let (turns, look) = match fetch {
            Some(fetch) => (gear_turns(at), Look::Tinted(colour(fetch.link.host()))),
            None => (0.0, Look::Plain),
        };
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
    Fetch { link, began }: &Fetch,
    layout: &Layout,
    at: Micros,
) {
    let page = layout.page_area(link.page);
    let ink = colour(link.host());
    let to = if page.is_empty() {
        layout.site(link.host()).bottom_middle()
    } else {
        page.middle().towards(from, page.w / 2.0)
    };
    sketch.line_behind_labels(from, to, Style::line(ink, MEDIUM).dashed());
    sketch.circle(
        from.along(to, elapsed_share(at, *began, FETCH_TIME)),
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
    let slot = |cell: Area| {
        (cell.middle(), (0.35 * cell.shorter_side()).min(MAX_ADDRESS_RADIUS * sketch.em))
    };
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

    // Fetched pages are filled, accepted ones are outlined, and the unused budget is grey.
    let fetched = state.fetches as usize;
    let pending = waiting.len() + crawl.open_requests(host);
    for (index, (at, radius)) in slots(sketch, lane, budget as usize).into_iter().enumerate() {
        let style = if index < fetched {
            Style::filled(colour(host))
        } else if index < fetched + pending {
            Style::line(colour(host), THIN)
        } else {
            Style::filled(Token::Line)
        };
        draw_page_icon(sketch, host, at, radius, style);
    }
    Text::soft(&format!("{} of {budget}", state.accepted))
}

fn draw_waiting(sketch: &mut Sketch, lane: Area, waiting: &[Waiting], crawl: &Crawl) {
    for (entry, (at, radius)) in waiting.iter().zip(slots(sketch, lane, waiting.len())) {
        draw_page_icon(sketch, entry.link.host(), at, radius, hollow(entry.link.host()));
        // The news story is circled while the note is about it.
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

/// A ring that empties as the host's delay runs out. Inside is a gear during a fetch, a tick when
/// the host is ready, and otherwise the seconds that are left.
fn draw_timer(sketch: &mut Sketch, area: Area, crawl: &Crawl, host: Host, at: Micros) {
    let state = crawl.host(host);
    let middle = area.middle();
    let radius = area.w / 2.0;
    let wait = state.ready_at.saturating_sub(at);
    let left = if wait == 0 {
        0.0
    } else {
        1.0 - elapsed_share(at, state.paused_at, state.ready_at - state.paused_at)
    };
    sketch.timer_ring(middle, radius, left, colour(host));
    if crawl.open_requests(host) > 0 {
        sketch.gear(middle, 0.6 * radius, gear_turns(at), Look::Solid(colour(host)));
    } else if wait == 0 {
        sketch.tick(middle, radius / 3.0);
    } else if radius >= MIN_RADIUS_WITH_NUMBER * sketch.em {
        sketch
            .label(Text::name(&format!("{} s", wait.div_ceil(SECOND))).small(), Place::at(middle));
    }
}

fn gear_turns(at: Micros) -> f32 {
    const TURN: Micros = 4 * SECOND;
    elapsed_share(at % TURN, 0, TURN)
}
