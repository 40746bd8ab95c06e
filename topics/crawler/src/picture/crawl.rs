//! The loop: links go from the web through the seen set to the frontier, and fetches go back.

use super::web::Layout;
use super::{Focus, frontier, hollow, page_sign};
use crate::model::frontier::Seen;
use crate::model::web::{CART, HOME, Host, Link};
use crate::notes;
use crate::settings::{Memory, Queues};
use crate::subjects::{SEEN, colour};
use crate::world::crawl::{Crawl, Fate, TICK};
use crate::world::share;
use draw::scene::Token;
use explainer::words::count;
use hashes::bloom::Bloom;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Place, Size, Sketch, Style, Text, Track};

const LINK_RADIUS: Em = Em(0.35);
const LOWEST_SET: Em = Em(3.8);
const LOWEST_FRONTIER: Em = Em(4.0);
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
                .at_least(LOWEST_SET * em)
                .only_if(has_set),
            Track::share(if is_about_timers { 0.85 } else { 0.35 })
                .at_least(LOWEST_FRONTIER * em)
                .only_if(has_frontier),
            note.only_if(is_note_below),
        ],
    );

    let layout = Layout::new(sketch, web, crawl, focus);
    layout.draw(sketch, crawl);
    if has_set {
        draw_memory(sketch, set, crawl, &layout);
    }

    let lanes =
        if is_about_timers && Host::ALL.iter().all(|host| crawl.host(*host).budget.is_some()) {
            frontier::draw_budgets(sketch, queues, crawl, &layout)
        } else if has_frontier {
            frontier::draw(sketch, queues, crawl, &layout, at)
        } else {
            [set; 4]
        };
    if has_set {
        draw_found_links(sketch, set, crawl, &layout, at);
    }

    let (words, page) = notes::of_crawl(crawl);
    let with_fetchers = format!("{words} We have {}.", count(settings.fetchers, "fetcher"));
    let lane = |host: Host| Some(lanes[host as usize].point(BESIDE_CAPTION, 1.0));
    let subject = |page| {
        if Host::of(page) == Host::Calendar {
            layout.site(Host::Calendar)
        } else {
            layout.sign(page)
        }
    };

    let flooded = layout.hosts().find(|(host, _)| crawl.at_once(*host) > 1);
    let (words, target) = match focus {
        Focus::Seen if settings.memory == Memory::Exact => (
            format!(
                "The seen set has stopped {} to known pages.",
                count(crawl.seen_before, "link")
            ),
            lane(Host::News),
        ),
        Focus::Seen => (words, page.and(lane(Host::News))),
        Focus::Host(Host::Calendar) => (words, page.and(lane(Host::Calendar))),
        Focus::Host(Host::Shop) => (
            words,
            page.filter(|page| *page == CART).map(|page| layout.sign(page).point(0.5, 0.95)),
        ),
        _ if is_about_timers => match notes::of_queues(crawl) {
            Some((words, host)) => (words, lane(host)),
            None => (with_fetchers, None),
        },
        _ if page.is_none() && settings.queues == Queues::Hosts => (with_fetchers, None),
        _ => (words, flooded.map(|it| it.1).or(page.map(subject)).map(|area| area.top_middle())),
    };

    let (words, target) = match notes::of_submission(crawl) {
        Some((words, page)) if focus == Focus::All => {
            (words.into(), Some(subject(page).top_middle()))
        }
        Some((words, _)) => (words.into(), None),
        None => notes::of_restriction(crawl).map_or((words, target), |words| (words, None)),
    };
    let band = if is_note_below { below } else { above };
    match target {
        Some(target) => sketch.note(band, Text::note(&words), target),
        None => sketch.label(Text::note(&words), Place::inside(band)),
    }
}

/// Links fall from their page onto the seen set, where those that it stops are crossed out.
fn draw_found_links(sketch: &mut Sketch, set: Area, crawl: &Crawl, layout: &Layout, at: Micros) {
    let radius = LINK_RADIUS * sketch.em;
    let gate = |link: &Link| layout.sign(link.page).in_row(set).top_middle();
    for (from, link) in &crawl.found {
        let place = layout.sign(*from).middle().along(gate(link), share(at, crawl.now, TICK));
        page_sign(sketch, link.host(), place, radius, hollow(link.host()));
    }
    for (link, _) in crawl.sifted.iter().filter(|(_, fate)| *fate != Fate::Accepted) {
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
            page_sign(sketch, host, at, radius, Style::filled(colour(host)));
        }
    }
    sketch.label(Text::name("Seen set"), Place::inside(title));
}

/// The bits of the filter. Those of the page in the note are coloured: red if it is lost.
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

    let lost = crawl.with_fate(Fate::Lost).next().map(|page| (page, Token::Red));
    let home = (notes::of_crawl(crawl).1 == Some(HOME)).then_some((HOME, colour(Host::News)));
    if let Some((page, ink)) = lost.or(home) {
        for bit in filter.shape().positions(crawl.key(Link::to(page)).as_bytes()) {
            sketch.rect(grid.cell(bit as usize), THIN, Style::filled(ink));
        }
    }
}
