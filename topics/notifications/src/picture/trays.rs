//! Draws the trays below a lane, which hold the messages that were set aside: batches that wait for
//! a retry or were given up, offers (marketing messages) dropped after an opt-out, and pushes to
//! the dead tokens of uninstalled apps. Also draws the frequency cap, with its own tray for likes.

use super::layout::Places;
use super::plan::cap_link;
use super::{count_label, draw_job, draw_link_around, short, with_price_tag};
use crate::model::{Cap, Channel};
use crate::settings::{Consent, MOST_WORKERS};
use crate::world::{Content, Due, Job, JobId, Lane, World};
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MARK_ARM, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};

const MOST_IN_TRAY: usize = 150;
/// How many batches fill a tray for failed calls.
const BATCHES_IN_TRAY: usize = 10;

/// Whether calls of this lane have failed, or are bound to.
pub fn expects_failures(world: &World, lane: &Lane) -> bool {
    let has_failed = world.has_lost_answers || lane.down_until > 0 || lane.tally.throttled > 0;
    has_failed || world.settings.timeouts.0 > 0 || outruns_limit(world, lane)
}

/// Whether the workers of a campaign can call faster than a provider without a queue allows.
fn outruns_limit(world: &World, lane: &Lane) -> bool {
    let settings = &world.settings;
    let workers = if settings.scale > 0 { MOST_WORKERS } else { settings.workers };
    let is_unchecked =
        lane.pacer.is_none() && lane.channel != Channel::Sms && settings.audience(lane.channel) > 0;
    is_unchecked && Micros::from(workers) * SECOND > settings.call.micros()
}

pub fn has_dead_tokens(world: &World, lane: &Lane) -> bool {
    lane.channel == Channel::Push && world.settings.push > 0 && world.settings.dead.0 > 0
}

/// Whether the workers of this lane look for A's opt-out before they send an offer.
pub fn checks_opt_outs(world: &World, lane: &Lane) -> bool {
    let is_checked =
        world.settings.consent == Consent::Sent && world.settings.audience(lane.channel) > 0;
    is_checked && (world.has_opted_out || lane.tally.withdrawn > 0)
}

pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) {
    if let Some(cap) = &world.cap
        && !places.cap.is_empty()
    {
        draw_cap(sketch, world, cap, at, places.cap);
    }
    if places.trays.is_empty() {
        return;
    }

    let retrying: Vec<_> = world
        .agenda
        .iter()
        .filter_map(|(_, due)| match *due {
            Due::Retry(channel, job) if channel == lane.channel => Some(job),
            _ => None,
        })
        .collect();

    let lost: Vec<_> = lane.dead_letters.iter().copied().collect();

    // Once batches have been given up and nothing is under way, the tray for retries goes away.
    let is_over = !lost.is_empty() && retrying.is_empty() && lane.calls.iter().all(Option::is_none);
    let tracks = [
        Track::rest().only_if(places.has_retry_trays && !is_over),
        Track::rest().only_if(places.has_retry_trays && !lost.is_empty()),
        Track::rest().only_if(checks_opt_outs(world, lane)),
        Track::rest().only_if(has_dead_tokens(world, lane)),
    ];
    let [retries, given_up, dropped, dead] = places.trays.columns(sketch.space.small, tracks);

    if !retries.is_empty() {
        draw_jobs(sketch, lane, retries, &retrying, " to retry", Token::Blue);
    }
    if !given_up.is_empty() {
        draw_jobs(sketch, lane, given_up, &lost, " given up", Token::Red);
    }
    if checks_opt_outs(world, lane) {
        draw_dropped_offer(sketch, lane, dropped, places);
    }
    if has_dead_tokens(world, lane) {
        draw_dead_tokens(sketch, world, lane, dead);
    }
}

/// A tray over its caption. Returns the tray.
fn draw_tray(sketch: &mut Sketch, area: Area, caption: Text) -> Area {
    let (tray, row) = area.split_bottom(LINE_HEIGHT * sketch.em);
    sketch.label(caption, Place::inside(row));
    sketch.tray(tray);
    tray
}

/// The room between a tray's slanted sides.
fn inside_of(tray: Area) -> Area {
    const WALL_PX: f32 = 2.5;
    tray.padded((tray.h / 5.0).min(tray.w / 4.0) + WALL_PX, WALL_PX)
}

/// Draws a tray with a price tag for each batch, and on top the last job that is not a batch.
fn draw_jobs(sketch: &mut Sketch, lane: &Lane, area: Area, jobs: &[JobId], name: &str, ink: Token) {
    let messages = lane.messages_in(jobs.iter().copied());
    let tray = draw_tray(sketch, area, count_label(messages, name).or(name).ink(ink));
    let is_batch = |id: &&JobId| lane.job(**id).content == Content::Offer;
    let batches = jobs.iter().filter(is_batch).count().min(MOST_IN_TRAY);
    let cells = inside_of(tray).packed(batches.max(BATCHES_IN_TRAY), 1.2, 0.0);
    let tags = cells.cells().take(batches).map(|cell| cell.fitted(1.0));
    let path = tags.fold(Path::default(), |path, cell| {
        with_price_tag(path, cell.middle(), cell.right_middle())
    });
    sketch.path(&path, Style::filled(ink));
    if let Some(id) = jobs.iter().rfind(|id| !is_batch(id)) {
        draw_job(sketch, tray.middle(), lane.job(*id));
    }
}

/// The tray into which a worker drops the offer for A, and the offer's way there.
fn draw_dropped_offer(sketch: &mut Sketch, lane: &Lane, area: Area, places: &Places) {
    let dropped = count(lane.tally.withdrawn as usize, "offer") + " dropped";
    let tray = draw_tray(
        sketch,
        area,
        Text::soft(&format!("{dropped} after an opt-out")).or(&dropped).or("dropped"),
    );
    if lane.tally.withdrawn == 0 {
        return;
    }

    // An arrow is drawn only if it can go straight down from the workers to the tray's middle.
    let from = places.workers.bottom_middle().down(places.foot.h);
    let mut offer = tray.middle();
    let middle_third = tray.column(1, 3);
    if (middle_third.x..middle_third.right()).contains(&from.x) {
        offer = Point { x: from.x, ..offer };
        sketch.arrow(from, offer.up(sketch.em), Style::line(Token::Blue, MEDIUM));
    }
    draw_job(sketch, offer, Job { content: Content::Offer, is_for_a: true, ..Job::default() });
}

fn draw_dead_tokens(sketch: &mut Sketch, world: &World, lane: &Lane, area: Area) {
    let dead = short(lane.tally.dead);
    let plain = format!("{dead} to dead tokens");
    let fate = if world.settings.prunes { ", which are deleted" } else { ", which are kept" };
    let caption = Text::soft(&format!("{plain}{fate}")).or(&plain).or(&(dead + " dead")).or("dead");
    let tray = draw_tray(sketch, area, caption);

    let batches = |messages: u64| (messages / u64::from(lane.batch_size)) as usize;
    let all_dead = u64::from(world.settings.push) * world.settings.dead.0 / 100;
    sketch.pile(
        inside_of(tray),
        batches(lane.tally.dead),
        batches(all_dead),
        MARK_ARM * sketch.em,
        Token::Soft,
    );
}

/// Draws the frequency cap, and below it a tray with the likes that it has held back or dropped.
fn draw_cap(sketch: &mut Sketch, world: &World, cap: &Cap, at: Micros, area: Area) {
    const LIKES_IN_TRAY: usize = 12;
    const MAX_LIKE_SIZE: Em = Em(0.7);
    const MIN_TRAY_HEIGHT: Em = Em(2.2);
    let gate = Track::rest().at_least(LINE_HEIGHT * sketch.em);
    let tray = Track::share(1.15).at_least(MIN_TRAY_HEIGHT * sketch.em).optional();
    let [gate, tray] = area.rows(sketch.space.medium, [gate, tray]);
    draw_gate(sketch, world, cap.room(at) as usize, gate);
    if tray.is_empty() {
        return;
    }

    let (likes, long_fate, short_fate, ink) = if world.settings.has_digest {
        (cap.held() as usize, " held for a digest", " held", Token::Pink)
    } else {
        (cap.dropped() as usize, " dropped", " dropped", Token::Soft)
    };
    let long = count(likes, "like") + long_fate;
    let brief = count(likes, "like") + short_fate;
    let tray = draw_tray(sketch, tray, Text::soft(&long).or(&brief).or(short_fate));
    sketch.pile(inside_of(tray), likes, LIKES_IN_TRAY, MAX_LIKE_SIZE * sketch.em, ink);
}

/// Draws the cap as a box with a circle (a seat) for each notification that it allows in a minute.
/// All but the `free` ones are filled.
fn draw_gate(sketch: &mut Sketch, world: &World, free: usize, gate: Area) {
    const MAX_SEAT_SIZE: Em = Em(1.3);
    const SEAT_SHARE: f32 = 0.4;
    let seats = world.settings.cap as usize;
    sketch.rect(
        gate,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Pink, MEDIUM),
    );

    // The title is a link above the seats if it fits there, and otherwise a plain label beside
    // them.
    let inner = gate.inset(sketch.space.small);
    let words = format!("cap: {seats} a minute");
    let link = sketch.link_button_area(inner.middle(), &words);
    let row = if inner.h > link.h + sketch.em && link.w <= inner.w {
        let (head, row) = inner.split_top(link.h);
        draw_link_around(sketch, head.middle(), &words, &cap_link(&world.settings));
        row
    } else {
        let name = Text::name(&words).or(&format!("cap: {}/min", seats)).or("cap").small();
        let row =
            Track::rest().at_least((MAX_SEAT_SIZE * sketch.em * seats as f32).max(inner.w / 3.0));
        let [head, row] = inner.columns(0.0, [sketch.column_for(std::slice::from_ref(&name)), row]);
        sketch.label(name, Place::left_in(head.in_row(gate)));
        row
    };

    for seat in 0..seats {
        let cell = row.column(seat, seats);
        let look =
            if seat + free < seats { Look::Solid(Token::Pink) } else { Look::Ghost(Token::Pink) };
        sketch.circle(
            cell.middle(),
            (SEAT_SHARE * cell.shorter_side()).min(MAX_SEAT_SIZE * sketch.em),
            look.style(),
        );
    }
}
