//! The main picture, of the crawl. From the top: the web, the *seen set* (the URLs already found)
//! and the *frontier* (the URLs that wait to be fetched). Links fall from the web through the seen
//! set into the frontier. A one-sentence note is above or below it all.

use super::web::Layout;
use super::{Focus, draw_page_icon, frontier, hollow};
use crate::model::frontier::Seen;
use crate::model::web::{CART, HOME, Host, Link, Page};
use crate::notes;
use crate::settings::{Memory, Queues};
use crate::subjects::{SEEN, colour};
use crate::world::crawl::{Crawl, Fate, TICK};
use crate::world::elapsed_share;
use draw::scene::Token;
use explainer::words::count;
use hashes::bloom::Bloom;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track};

const LINK_RADIUS: Em = Em(0.35);
const MIN_SET_HEIGHT: Em = Em(3.8);
const MIN_FRONTIER_HEIGHT: Em = Em(4.0);
/// Where the note's line meets a box, as a share of its width: to the right of its caption.
const BESIDE_CAPTION: f32 = 0.85;

pub fn draw(sketch: &mut Sketch, crawl: &Crawl, focus: Focus, at: Micros) {
    let settings = &crawl.settings;
    let em = sketch.em;
    let has_set = settings.memory != Memory::None && matches!(focus, Focus::All | Focus::Seen);
    let has_frontier = !matches!(focus, Focus::Seen | Focus::Host(Host::Shop));
    let is_about_timers = focus == Focus::Queues && settings.queues == Queues::Hosts;
    let is_note_below =
        is_about_timers || matches!(focus, Focus::Seen | Focus::Host(Host::Shop | Host::Calendar));

    let note = sketch.note_row(if sketch.size == Size::Phone { 2 } else { 1 });
    let [above, web, set, queues, below] = sketch.stage().rows(
        sketch.space.large,
        [
            note.only_if(!is_note_below),
            Track::rest(),
            Track::share(if has_frontier { 0.2 } else { 0.55 })
                .at_least(MIN_SET_HEIGHT * em)
                .only_if(has_set),
            Track::share(if is_about_timers { 0.85 } else { 0.35 })
                .at_least(MIN_FRONTIER_HEIGHT * em)
                .only_if(has_frontier),
            note.only_if(is_note_below),
        ],
    );

    let layout = Layout::new(sketch, web, crawl, focus);
    layout.draw(sketch, crawl);
    if has_set {
        draw_memory(sketch, set, crawl, &layout);
    }

    // For each host, the box at which a note about it points.
    let has_budgets = Host::ALL.iter().all(|host| crawl.host(*host).budget.is_some());
    let boxes = if is_about_timers && has_budgets {
        frontier::draw_budgets(sketch, queues, crawl, &layout)
    } else if has_frontier {
        frontier::draw(sketch, queues, crawl, &layout, at)
    } else {
        [set; 4]
    };
    if has_set {
        draw_found_links(sketch, set, crawl, &layout, at);
    }

    let (words, target) = note_about_action(crawl, focus, &layout)
        .unwrap_or_else(|| note_about_crawl(crawl, focus, &layout, &boxes));
    let band = if is_note_below { below } else { above };
    match target {
        Some(target) => sketch.note(band, Text::note(&words), target),
        None => sketch.label(Text::note(&words), Place::inside(band)),
    }
}

/// The words of a note, and the point to which its line goes.
type Note = (String, Option<Point>);

/// Where a note points for a page. For a page of the calendar, it points at the whole site.
fn top_of_page(layout: &Layout, page: Page) -> Point {
    match Host::of(page) {
        Host::Calendar => layout.site(Host::Calendar).top_middle(),
        _ => layout.page_area(page).top_middle(),
    }
}

/// The note about what the reader has just done, if anything.
fn note_about_action(crawl: &Crawl, focus: Focus, layout: &Layout) -> Option<Note> {
    if let Some((words, page)) = notes::of_submission(crawl) {
        let target = if focus == Focus::All { Some(top_of_page(layout, page)) } else { None };
        return Some((words.into(), target));
    }
    notes::of_restriction(crawl).map(|words| (words, None))
}

fn note_about_crawl(crawl: &Crawl, focus: Focus, layout: &Layout, boxes: &[Area; 4]) -> Note {
    let settings = &crawl.settings;
    let has_timers = settings.queues == Queues::Hosts;
    let (words, page) = notes::of_crawl(crawl);
    let with_fetchers = format!("{words} We have {}.", count(settings.fetchers, "fetcher"));
    let box_of = |host: Host| boxes[host as usize].point(BESIDE_CAPTION, 1.0);

    match focus {
        Focus::Seen if settings.memory == Memory::Exact => {
            let links = count(crawl.seen_before, "link");
            (format!("The seen set has stopped {links} to known pages."), Some(box_of(Host::News)))
        }
        Focus::Seen => (words, page.map(|_| box_of(Host::News))),
        Focus::Host(Host::Calendar) => (words, page.map(|_| box_of(Host::Calendar))),
        Focus::Host(Host::Shop) => {
            let cart = page.filter(|page| *page == CART);
            (words, cart.map(|cart| layout.page_area(cart).point(0.5, 0.95)))
        }
        Focus::Queues if has_timers => match notes::of_queues(crawl) {
            Some((words, host)) => (words, Some(box_of(host))),
            None => (with_fetchers, None),
        },
        _ => {
            if page.is_none() && has_timers {
                return (with_fetchers, None);
            }
            match layout.hosts().find(|(host, _)| crawl.open_requests(*host) > 1) {
                Some((_, flooded_site)) => (words, Some(flooded_site.top_middle())),
                None => (words, page.map(|page| top_of_page(layout, page))),
            }
        }
    }
}

/// Links fall from their page onto the seen set, where those that it stops are crossed out.
fn draw_found_links(sketch: &mut Sketch, set: Area, crawl: &Crawl, layout: &Layout, at: Micros) {
    let radius = LINK_RADIUS * sketch.em;
    let gate = |link: &Link| layout.page_area(link.page).in_row(set).top_middle();
    for (from, link) in &crawl.found {
        let place =
            layout.page_area(*from).middle().along(gate(link), elapsed_share(at, crawl.now, TICK));
        draw_page_icon(sketch, link.host(), place, radius, hollow(link.host()));
    }
    for (link, _) in crawl.examined.iter().filter(|(_, fate)| *fate != Fate::Accepted) {
        sketch.cross(gate(link), radius);
    }
}

/// The seen set, with the addresses of each host below that host.
fn draw_memory(sketch: &mut Sketch, set: Area, crawl: &Crawl, layout: &Layout) {
    sketch.hit_area(set, SEEN, "The seen set");
    sketch.card(set, CARD_CORNER * sketch.em, Look::Plain);
    let [inner, title] = set
        .padded(sketch.space.medium, sketch.space.small)
        .rows(0.0, [Track::rest(), sketch.lines(1)]);
    if let Seen::Filter(filter) = &crawl.seen {
        draw_bits(sketch, inner, filter, crawl);
        return sketch.label(
            Text::name(&format!("Bloom filter of {} bits", filter.shape().bits())),
            Place::inside(title),
        );
    }

    for (host, site) in layout.hosts() {
        let entries = crawl.host(host).accepted as usize;
        for (at, radius) in frontier::slots(sketch, site.in_row(inner), entries) {
            draw_page_icon(sketch, host, at, radius, Style::filled(colour(host)));
        }
    }
    sketch.label(Text::name("Seen set"), Place::inside(title));
}

/// The bits of the filter. The bits of the page in the note are coloured: red if it is lost.
fn draw_bits(sketch: &mut Sketch, area: Area, filter: &Bloom, crawl: &Crawl) {
    let grid = area.packed(filter.shape().bits() as usize, 1.0, HAIRLINE);
    for (cell, is_set) in grid.cells().zip(filter.bits()) {
        sketch.rect(
            cell,
            THIN,
            Style::filled(if is_set { Token::Soft } else { Token::Card })
                .outlined(Token::Line, HAIRLINE),
        );
    }

    let (_, page_in_note) = notes::of_crawl(crawl);
    let highlighted = match crawl.with_fate(Fate::Lost).next() {
        Some(lost) => Some((lost, Token::Red)),
        None if page_in_note == Some(HOME) => Some((HOME, colour(Host::News))),
        None => None,
    };
    if let Some((page, ink)) = highlighted {
        for bit in filter.shape().positions(crawl.key(Link::to(page)).as_bytes()) {
            sketch.rect(grid.cell(bit as usize), THIN, Style::filled(ink));
        }
    }
}
