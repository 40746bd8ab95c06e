//! Draws the servers. Each has a *track*, the strip in which its queue is drawn, and a *card*, a
//! box with its name, speed and fault. A bar beside or below the card counts the requests that it
//! has received. `queues` draws the requests themselves.

use super::lane::{Lane, exclusion, letter};
use super::layout::{Form, ServerPlaces, TIGHT_LINE};
use super::queues::{draw_errors, free_room};
use crate::settings::Action;
use draw::scene::{Ink, Token};
use explainer::grouped;
use flow::Health;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, CELL_CORNER, ICON, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, hue};

/// The factor by which the speed handle slows a server, as the button does.
const SLOWDOWN: u32 = 5;

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    for (server, places) in lane.plan.server_places.iter().enumerate() {
        let subject = flow::Place::Station(server).subject();
        sketch.hit_area(
            places.track.union(places.card),
            subject,
            &lane.system.station_name(server),
        );
        draw_track(sketch, lane, server, places);
        draw_card(sketch, lane, server, places);
        match lane.plan.form {
            Form::Rows => draw_row_details(sketch, lane, server, places),
            Form::Columns { .. } => draw_column_details(sketch, lane, server, places),
        }
        if !places.count.is_empty() {
            draw_count(sketch, lane, server, places.count);
        }
    }
}

fn draw_track(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let track = places.track;
    let barrier = exclusion(lane.pool, server);
    let has_rows = lane.plan.form == Form::Rows;
    // In a row, the track's round end on the right is hidden under the card.
    let hidden = if has_rows { (track.h / 2.0).min(places.card.w) } else { 0.0 };
    let corner =
        if has_rows && barrier.is_none() { track.h / 4.0 } else { CELL_CORNER * sketch.em };
    let is_whole = !has_rows || lane.pool.settings.sends_probes();
    if is_whole || !lane.system.stations[server].queue.is_empty() {
        let used = if is_whole { track } else { track.split_left(free_room(lane, server).w).1 };
        sketch.rect(Area { w: used.w + hidden, ..used }, corner, Style::filled(Token::Wash));
    }

    // A bar across the entrance closes the track of a server that is out of rotation.
    if let Some((_, colour)) = barrier {
        let end = if has_rows { track.bottom_left() } else { track.top_right() };
        sketch.line(track.top_left(), end, Style::line(colour, THICK));
    }
}

fn draw_card(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let health = lane.system.stations[server].health;
    let ground = Style::filled(Token::Card);
    let style = match health {
        Health::Down | Health::Failing => ground.outlined(Token::Red, MEDIUM),
        Health::Up if lane.is_chosen(server) => ground.outlined(hue(server), MEDIUM),
        Health::Up => ground.outlined(Ink::with_alpha(Token::Soft, 90), THIN),
    };
    sketch.rect(
        places.card,
        (places.card.shorter_side() / 4.0).min(CARD_CORNER * sketch.em),
        style,
    );
    if health != Health::Up && !places.job_area.is_empty() {
        sketch.cross(
            places.job_area.middle(),
            (places.job_area.shorter_side() / 5.0).min(BADGE_RADIUS * sketch.em),
        );
    }
}

fn draw_row_details(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let has_stated_fault = draw_plate(sketch, lane, server, places.plate);
    draw_probe_results(sketch, lane, server, places);

    let excluded = exclusion(lane.pool, server).map(|(words, colour)| (words.to_string(), colour));
    let mut way_of_errors = places.waiting_room;
    let unstated_fault = if has_stated_fault { None } else { lane.system.fault(server) };
    if let Some((words, colour)) = excluded.or(unstated_fault) {
        let status = Text::name(&words).small().ink(colour);
        if places.caption.is_empty() {
            // Without a line of its own, the status gives way to the queue.
            way_of_errors = way_of_errors.split_left(sketch.width_of(&status)).1;
            let has_queue = !lane.system.stations[server].queue.is_empty();
            sketch.label(
                status.on_patch().optional_if(has_queue || lane.pool.draining == Some(server)),
                Place::left_in(free_room(lane, server).in_row(places.card)),
            );
        } else {
            sketch.label(status, Place::left_in(places.caption.padded(sketch.space.small, 0.0)));
        }
    }
    draw_errors(sketch, lane, server, way_of_errors);
}

/// Draws a server's icon and name, with its speed or a remark. Returns whether these already state
/// its fault.
fn draw_plate(sketch: &mut Sketch, lane: &Lane, server: usize, plate: Area) -> bool {
    const MIN_WIDTH_WITH_WORDS: Em = Em(4.6);
    const MIN_WIDTH_BESIDE_RACK: Em = Em(5.2);
    let Sketch { em, space, .. } = *sketch;
    let station = &lane.system.stations[server];
    let is_letter = plate.w < MIN_WIDTH_WITH_WORDS * em && !lane.shown.speed;
    let words = if is_letter { TIGHT_LINE } else { MIN_WIDTH_BESIDE_RACK };
    let tracks = [Track::fixed(ICON * em).optional(), Track::rest().at_least(words * em)];
    let [rack, plate] = plate.columns(space.tiny, tracks);
    if !rack.is_empty() {
        let look =
            if station.health == Health::Down { Look::Down } else { Look::Tinted(hue(server)) };
        sketch.server(rack.padded(1.0, space.small).flattened_to(ICON * em), look);
    }

    let is_broken = station.health != Health::Up;
    let has_speed =
        !is_broken && !is_letter && (lane.shown.speed || lane.system.fault(server).is_some());
    let has_room_for_remark = !has_speed && plate.w >= MIN_WIDTH_WITH_WORDS * em;
    let remark = if has_room_for_remark { remark(lane, server) } else { None };

    // The speed or the remark goes on a second line. Without one, the speed shares the first.
    let line = Track::fixed(TIGHT_LINE * em);
    let [mut name, mut second] =
        plate.rows(0.0, [line, line.optional().only_if(has_speed || remark.is_some())]);
    let has_remark = !second.is_empty() && remark.is_some();
    if second.is_empty() && has_speed {
        (name, second) = name.split_left(TIGHT_LINE * em);
    }

    let text = Text::name(&lane.system.station_name(server)).or(&letter(server)).small();
    sketch.label(text, Place::left_in(name.split_left(space.tiny).1));
    let second = second.split_left(space.tiny).1;
    if has_remark && let Some((words, colour)) = remark {
        sketch.label(Text::new(&words).small().ink(colour), Place::left_in(second));
    }
    if has_speed { draw_speed(sketch, lane, server, second) } else { has_remark && is_broken }
}

/// What a card says under the server's name.
fn remark(lane: &Lane, server: usize) -> Option<(String, Token)> {
    let pool = lane.pool;
    if let Some(fault) = lane.system.fault(server) {
        return Some(fault);
    }
    let has_deploy = pool.draining.is_some() || pool.servers[0].deploys > 0;
    if has_deploy {
        let deploys = pool.servers[server].deploys;
        let colour = if deploys > 0 { Token::Green } else { Token::Soft };
        return Some((format!("version {}", deploys + 1), colour));
    }
    pool.is_weighted().then(|| (format!("weight {}", pool.weight_of(server)), Token::Soft))
}

/// Chevrons for a server's speed, which the user can click to change it. Returns whether there was
/// room to state the speed as a number.
fn draw_speed(sketch: &mut Sketch, lane: &Lane, server: usize, area: Area) -> bool {
    const CHEVRONS: u32 = 4;
    const CHEVRON_WIDTH: Em = Em(0.65);
    const MIN_CHEVRON_WIDTH_PX: f32 = 3.0;
    const FIGURE_WIDTH: Em = Em(2.0);
    let em = sketch.em;
    let slow = lane.system.stations[server].slow.max(1);
    let colour = if slow > 1 { Token::Orange } else { Token::Soft };
    let tracks = [
        Track::fixed(FIGURE_WIDTH * em).optional().only_if(lane.shown.speed),
        Track::rest().at_least(FIGURE_WIDTH * em),
    ];
    let [figure, chevrons] = area.split_right(sketch.space.small).0.columns(0.0, tracks);
    let text = if slow > 1 {
        Text::name(&format!("1/{slow}")).small().ink(colour)
    } else {
        Text::soft("1×")
    };
    sketch.label(text.optional(), Place::starting_at(figure.left_middle()).within(2.0 * figure.w));

    let step = (chevrons.w / CHEVRONS as f32).min(CHEVRON_WIDTH * em);
    if step >= MIN_CHEVRON_WIDTH_PX {
        for index in 0..CHEVRONS {
            let ink = if index < (CHEVRONS / slow).max(1) { colour } else { Token::Line };
            sketch.chevron(
                chevrons.left_middle().right(step * (index as f32 + 0.5)),
                step / 2.0,
                0.25,
                ink,
            );
        }
        let (label, factor) =
            if slow > 1 { ("Speed it up", 1) } else { ("Slow it down", SLOWDOWN) };
        sketch.action_button(area, label, &Action::Slow(server as u32 + 1, factor));
    }
    !figure.is_empty()
}

/// A tick or a cross for each of the latest probes, at the entrance of the track.
fn draw_probe_results(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let (before_queue, _) = places.track.split_right(places.waiting_room.w);
    let (_, area) = before_queue.split_left(sketch.space.small);
    let results = lane.pool.servers[server].probes;
    for (index, result) in results.into_iter().enumerate() {
        let cell = area.column(index, results.len());
        let arm = cell.shorter_side() * 0.3;
        match result {
            Some(true) => sketch.tick(cell.middle(), arm),
            Some(false) => sketch.cross(cell.middle(), arm),
            None => {}
        }
    }
}

fn draw_column_details(sketch: &mut Sketch, lane: &Lane, server: usize, places: &ServerPlaces) {
    let is_busy = lane.system.stations[server].load() > 0;
    let look = match lane.system.fault(server) {
        Some((_, colour)) => Some(Look::Solid(colour)),
        // Without room for its jobs, only the colour of the card can say that the server is busy.
        None if places.job_area.is_empty() && is_busy => Some(Look::Tinted(hue(server))),
        None => None,
    };
    if let Some(look) = look {
        sketch.rect(places.plate, CELL_CORNER * sketch.em, look.style());
    }
    let text = Text::name(&letter(server)).small().ink(look.map_or(Token::Ink, Look::text));
    sketch.label(text, Place::inside(places.plate));
    draw_errors(sketch, lane, server, places.track);
}

/// How many requests a server has received, as a number and as a bar whose red part has failed.
fn draw_count(sketch: &mut Sketch, lane: &Lane, server: usize, area: Area) {
    const BAR_HEIGHT: Em = Em(0.4);
    let Sketch { em, space, .. } = *sketch;
    let received = lane.system.stations[server].received;
    let errors = lane.pool.servers[server].errors;
    let [number, bar] = area.rows(
        space.tiny,
        [Track::fixed(TIGHT_LINE * em), Track::fixed(BAR_HEIGHT * em).optional()],
    );
    let ink = if 2 * errors > received { Token::Red } else { Token::Ink };
    sketch.label(Text::name(&grouped(received as i64)).ink(ink).shrinking(), Place::inside(number));
    if !bar.is_empty() {
        let most =
            lane.system.stations.iter().map(|station| station.received).fold(1, usize::max) as f32;
        let bar = bar.padded(bar.w / 7.0, 0.0);
        sketch.meter(bar, received as f32 / most, Token::Soft);
        if errors > 0 {
            sketch.rect(
                bar.left_part(bar.w * errors as f32 / most),
                bar.h,
                Style::filled(Token::Red),
            );
        }
    }
}
