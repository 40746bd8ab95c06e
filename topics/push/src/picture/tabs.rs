//! The tabs on the left, the host on the right, and the browser's connections between them.

use super::{SHORT_NOTE, draw_panel, note_and_stage, write_note};
use crate::model::Ms;
use crate::model::pool::HTTP1_CONNECTIONS;
use crate::settings::TabLink;
use crate::stage::tabs::{Browser, subject};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, CELL_CORNER, DOT_RADIUS, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Grid, Look, Path, Place, Point, Sketch, Style, Text, Track, hue};

/// How long an event takes from the host to a tab.
const CYCLE: Ms = 2_000;
const LEAST_ROWS: usize = 4;
/// How the browser, the bends of its streams, the connections and the host share the width.
const COLUMN_WEIGHTS: [f32; 4] = [7.0, 3.0, 7.0, 2.5];
/// The height of a connection with one stream, as a share of its row.
const PIPE_SHARE: f32 = 0.55;
const THICKEST_PIPE: Em = Em(2.4);
/// The height of a connection with many streams, as a share of all rows.
const BUNDLE_SHARE: f32 = 0.3;

pub fn draw(sketch: &mut Sketch, browser: &Browser, now: Ms) {
    let [note, stage] = note_and_stage(sketch, SHORT_NOTE);
    let [window, bends, pipes, host] = stage.columns(0.0, COLUMN_WEIGHTS.map(Track::share));
    let (titles, body) = stage.padded(0.0, sketch.space.small).split_top(PILL_HEIGHT * sketch.em);
    let used_slots =
        browser.pool.slots.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
    let rows = browser.tabs.len().max(used_slots).max(LEAST_ROWS);
    let cards =
        window.in_row(body).padded(sketch.space.medium, 0.0).grid(1, rows, sketch.space.small);

    draw_panel(sketch, window);
    sketch.label(Text::name("One browser"), Place::inside(window.in_row(titles)));
    sketch.label(link_name(browser.link), Place::inside(pipes.in_row(titles)));
    sketch.label(Text::name("Host"), Place::inside(host.in_row(titles)));
    let slots = draw_pipes(sketch, browser, pipes.in_row(body), rows);
    draw_streams(sketch, browser, cards, bends, slots, now);
    for (card, &tab) in cards.cells().zip(&browser.tabs) {
        draw_tab(sketch, card, tab, browser.pool.waiting.contains(&tab));
    }
    sketch.server(host.in_row(body), Look::Plain);
    write_note(sketch, note, &note_words(browser));
}

fn link_name(link: TabLink) -> Text {
    let (long, short) = match link {
        TabLink::Http1 | TabLink::Shared => ("HTTP/1.1 connections", "HTTP/1.1"),
        TabLink::Http2 => ("HTTP/2 connection", "HTTP/2"),
        TabLink::Ws => ("WebSocket connections", "WebSockets"),
    };
    Text::name(long).or(short)
}

fn colour_of(tab: u32) -> Token {
    hue(tab as usize - 1)
}

/// Draws the connections, and their limit if a tab waits. Returns a row for each slot of the pool.
fn draw_pipes(sketch: &mut Sketch, browser: &Browser, area: Area, rows: usize) -> Grid {
    let corner = CARD_CORNER * sketch.em;
    if browser.link == TabLink::Http2 {
        let bundle = area.flattened_to(BUNDLE_SHARE * area.h);
        sketch.rect(bundle, corner, Look::Plain.style());
        return bundle.padded(0.0, sketch.space.small).grid(1, rows, 0.0);
    }

    let slots = area.grid(1, rows, sketch.space.small);
    for slot in browser
        .tabs
        .iter()
        .filter_map(|tab| browser.pool.slot_of(*tab))
        .map(|index| slots.cell(index))
    {
        let pipe = slot.flattened_to((PIPE_SHARE * slot.h).min(THICKEST_PIPE * sketch.em));
        sketch.rect(pipe, corner, Look::Plain.style());
    }

    if !browser.pool.waiting.is_empty() {
        let beyond = slots.cell(HTTP1_CONNECTIONS);
        sketch.line(beyond.top_left(), beyond.top_right(), Style::line(Token::Red, MEDIUM));
        let limit = Text::name(&format!("limit: {HTTP1_CONNECTIONS}")).small().ink(Token::Red);
        sketch.label(limit, Place::below(beyond.top_middle()));
    }
    slots
}

/// Each tab's stream comes through a connection or from the first tab, or it waits.
fn draw_streams(
    sketch: &mut Sketch,
    browser: &Browser,
    cards: Grid,
    bends: Area,
    slots: Grid,
    now: Ms,
) {
    let phase = (now % CYCLE) as f32 / CYCLE as f32;
    for (card, &tab) in cards.cells().zip(&browser.tabs) {
        let port = card.right_middle();
        if browser.pool.waiting.contains(&tab) {
            let stop = bends.in_row(card).middle();
            sketch.line(port, stop, Style::line(Token::Red, MEDIUM).dashed());
            sketch.pause_badge(stop, BADGE_RADIUS * sketch.em);
            continue;
        }

        let route = match browser.pool.slot_of(tab).map(|index| slots.cell(index)) {
            Some(slot) => Path::at(port).sweep_to(slot.left_middle()).line_to(slot.right_middle()),
            None => {
                let leader = cards.cell(0).row(1, 2).right_middle();
                let bulge = |end: Point| Point { x: bends.right(), ..end };
                Path::at(port).curve_to(bulge(port), bulge(leader), leader)
            }
        };
        sketch.path(&route, Style::line(colour_of(tab), MEDIUM));
        sketch.circle(
            route.point_at(1.0 - phase),
            DOT_RADIUS * sketch.em + MEDIUM / 2.0,
            Style::filled(colour_of(tab)),
        );
    }

    if browser.link == TabLink::Shared && browser.tabs.len() > 1 {
        let beside = slots.cell(browser.tabs.len() / 2).left_middle();
        sketch.label(Text::soft("BroadcastChannel"), Place::starting_at(beside));
    }
}

fn draw_tab(sketch: &mut Sketch, area: Area, tab: u32, is_waiting: bool) {
    let name = format!("Tab {tab}");
    let look = if is_waiting { Look::Ghost(Token::Red) } else { Look::Tinted(colour_of(tab)) };
    let state = if is_waiting {
        Text::soft("loading…").ink(Token::Red)
    } else {
        Text::new("live").small()
    };
    let line = area.padded(sketch.space.medium, 0.0);
    sketch.hit_area(area, subject(tab), &name);
    sketch.card(area, CELL_CORNER * sketch.em, look);
    sketch.label(state, Place::right_in(line));
    sketch.label(Text::name(&name).or(&tab.to_string()).small(), Place::left_in(line));
}

fn note_words(browser: &Browser) -> String {
    let connections = count(browser.pool.connections(), "connection");
    if browser.pool.waiting.is_empty() {
        format!("The browser holds {connections} for {}.", count(browser.tabs.len(), "tab"))
    } else {
        format!("Endless streams hold all {connections}.")
    }
}
