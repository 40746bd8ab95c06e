//! Requests and responses between the browser and the server, with time from left to right.
//!
//! From top to bottom: the keys that were pressed, their debounce timers, the browser's line and
//! the server's line. A request is an arrow down, and its response an arrow back up.

use super::{Note, short_quote};
use crate::model::{Arrival, Request};
use crate::service::{Network, Service};
use draw::motion::between;
use draw::scene::Token;

use sim::{MS, Micros};
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE, hue,
};

/// The time that fits into the picture, and of that the part after the present.
const SPAN_MS: u32 = 750;
const AHEAD_MS: u32 = 60;
const TO_SERVER_MS: u32 = 40;
const MOST_REQUESTS: usize = 12;
const TIMER_HEIGHT: Em = Em(1.15);
const MAX_TAG_WIDTH: Em = Em(7.0);

fn micros(ms: u32) -> Micros {
    Micros::from(ms) * MS
}

pub(super) fn draw(sketch: &mut Sketch, area: Area, service: &Service, network: &Network) -> Note {
    let em = sketch.em;
    let browser = Text::name("Browser");
    let [names, time] = area.columns(0.0, [Track::fixed(sketch.width_of(&browser)), Track::rest()]);
    let timers = Track::fixed(TIMER_HEIGHT * em);
    let tracks = [Track::fixed(PILL_HEIGHT * em), timers, Track::rest(), sketch.lines(1)];
    let [keys, timers, plot, _] = time.padded(em, 0.0).rows(sketch.space.small, tracks);
    let end_ms = (network.now_ms + AHEAD_MS).max(SPAN_MS);
    let scale =
        TimeScale { plot, from: micros(end_ms.saturating_sub(3 * SPAN_MS)), to: micros(end_ms) };

    sketch.label(Text::name("Keys"), Place::left_in(names.in_row(keys)));
    for (name, y) in [(browser, plot.y), (Text::name("Server"), plot.bottom())] {
        sketch.label(name, Place::starting_at(Point::new(names.x, y)));
        sketch.line(Point::new(plot.x, y), Point::new(plot.right(), y), Style::line(WIRE, MEDIUM));
    }

    let sign = names.in_row(plot).padded(0.0, em).narrowed_to(names.w / 2.0);
    sketch.phone(sign.top_part((sign.h / 2.0).min(1.6 * sign.w)), Token::Soft);
    sketch.server(sign.bottom_part((sign.h / 3.0).min(1.3 * sign.w)), Look::Plain);
    sketch.time_axis(scale);
    draw_keys(sketch, scale, keys, timers, network);
    let latest = network.client.requests.iter().rev().take(MOST_REQUESTS);
    for request in latest.filter(|request| scale.shows(micros(request.sent))) {
        draw_trip(sketch, scale, request, network.now_ms);
    }
    note(service, network, scale, em)
}

/// Points at the latest response once the typing is over. Until then it explains the arrows.
fn note(service: &Service, network: &Network, scale: TimeScale, em: f32) -> Note {
    let has_arrived =
        |request: &&Request| request.arrival.is_some() && scale.shows(micros(request.returns));
    let follows_last_key = |request: &&Request| {
        network.keys.last().is_some_and(|(typed_at, _)| typed_at + TO_SERVER_MS < request.returns)
    };
    let latest =
        network.client.requests.iter().filter(has_arrived).max_by_key(|request| request.returns);
    let last = match latest.filter(follows_last_key) {
        Some(last) if service.to_type.is_empty() => last,
        _ => return Note::plain(Text::note("Requests go down, responses come up.")),
    };

    let text = short_quote(&last.text);
    let (sentence, above) = match last.arrival {
        Some(Arrival::Overwrote) => (format!("The stale response for {text} takes over."), 0.0),
        Some(Arrival::Dropped) => {
            (format!("The stale response for {text} is dropped."), BADGE_RADIUS * em)
        }
        _ => {
            let requests = explainer::words::count(network.client.requests_sent, "request");
            (format!("{text} is answered after {requests}."), 0.0)
        }
    };
    let target = Point::new(scale.x(micros(last.returns)), scale.plot.y - above);
    Note::pointing_at(target, Text::note(&sentence))
}

/// Each key, and the debounce timer that runs from it until the next key.
fn draw_keys(sketch: &mut Sketch, scale: TimeScale, keys: Area, timers: Area, network: &Network) {
    for (index, (at, letter)) in network.keys.iter().enumerate() {
        if !scale.shows(micros(*at)) {
            continue;
        }
        let cap = Area::around(scale.point(micros(*at), keys), keys.h, keys.h);
        sketch.line(
            cap.bottom_middle(),
            cap.in_row(scale.plot).top_middle(),
            Style::line(Token::Line, HAIRLINE),
        );
        sketch.labelled_bar(cap, Look::Plain, Text::new(&letter.to_string()));

        let next = network.keys.get(index + 1).map_or(network.now_ms, |(typed_at, _)| *typed_at);
        let fires = at + network.client.debounce;
        let timer = scale.during(micros(*at), micros(next.min(fires)), timers);
        let is_cancelled = next < fires && index + 1 < network.keys.len();
        if is_cancelled {
            // A dashed outline of the round trip that the debounce saved.
            let way = timer.in_row(scale.plot);
            sketch.path(
                &Path::in_area(way, &[(0.0, 0.0), (0.3, 1.0), (0.7, 0.0)]),
                Style::line(Token::Line, MEDIUM).dashed(),
            );
            sketch
                .label(Text::soft("unsent").on_patch().optional(), Place::at(way.point(0.35, 0.4)));
        }

        if !timer.is_empty() {
            let look =
                if next >= fires { Look::Tinted(Token::Gold) } else { Look::Ghost(Token::Gold) };
            sketch.labelled_bar(timer, look, Text::new("debounce").or("wait").optional());
        }
    }
}

/// A request's way down and its answer's way up, as far as they have come. Its text labels the
/// later of them.
fn draw_trip(sketch: &mut Sketch, scale: TimeScale, request: &Request, now_ms: u32) {
    let colour = if request.arrival == Some(Arrival::Overwrote) {
        Token::Red
    } else {
        hue(request.number as usize - 1)
    };
    let is_dropped = request.arrival == Some(Arrival::Dropped);
    let sent = micros(request.sent);
    let turns = micros(request.sent + TO_SERVER_MS);
    let returns = micros(request.returns);
    let now = micros(now_ms);

    // A depth of 0 is at the browser, and 1 at the server.
    let point =
        |at: Micros, depth: f32| Point::new(scale.x(at.min(now)), scale.plot.point(0.0, depth).y);
    let start = point(sent, 0.0);
    let turn = point(turns, between(now, sent, turns));
    let end = if now > turns { point(returns, 1.0 - between(now, turns, returns)) } else { turn };

    let answer = Style::line(colour, THICK);
    sketch.arrow(start, turn, Style::line(colour, THIN));
    if is_dropped {
        let radius = BADGE_RADIUS * sketch.em;
        sketch.arrow(turn, end.towards(turn, radius + THIN), answer.dashed());
        sketch.failure_badge(end, radius);
    } else {
        sketch.arrow(turn, end, answer);
    }

    let from = if now > turns { turn } else { start };
    let at = |share: f32| Place::at(from.along(end, share));
    let tag =
        sketch.clipped(Text::tag(&request.text, Look::Solid(colour)), MAX_TAG_WIDTH * sketch.em);
    sketch.label(
        tag.optional_if(request.arrival.is_none()),
        at(0.82).or(at(0.7)).or(at(0.55)).or(at(0.4)).or(at(0.2)),
    );
}
