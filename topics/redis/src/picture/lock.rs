//! Draws the lock: client A on the left, client B on the right, and between them a padlock for each
//! server. A wide picture has a timeline of the leases at the bottom.

use super::make_clickable;
use crate::lab::items::Item;
use crate::lab::locking::Locking;
use crate::model::lock::{CLIENTS, KEY, LEASE_MS, command, owner};
use crate::model::server::Server;
use crate::subjects::client;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, PILL_HEIGHT, THICK};
use sketch::{Area, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, hue, tint};

const PADLOCK_ASPECT: f32 = 0.7;

/// Returns the top of a padlock.
pub fn draw(
    sketch: &mut Sketch,
    body: Area,
    locking: &Locking,
    items: &[Item],
    motion: f32,
) -> Point {
    let servers = &locking.lock.servers;
    let is_wide = sketch.size != Size::Phone;
    let footer = if is_wide { sketch.lines(4) } else { Track::fixed(PILL_HEIGHT * sketch.em) };
    let [field, footer] = body.rows(sketch.space.large, [Track::rest(), footer]);
    let middle = field.narrowed_to(0.46 * field.w);
    let locks = if servers.len() > 1 { middle } else { middle.fitted(PADLOCK_ASPECT) };
    let cells = locks.packed(servers.len(), PADLOCK_ASPECT, sketch.space.medium);
    let padlock = |index| cells.cell(index).fitted(PADLOCK_ASPECT);

    // The client that is still at work after the other one has released the lock.
    let working = locking.lock.is_working.iter().position(|is_working| *is_working);
    let robbed = if locking.releaser.is_some() { working } else { None };
    for (index, server) in servers.iter().enumerate() {
        make_clickable(sketch, padlock(index), items, (index + 1).to_string().as_bytes());
        draw_padlock(sketch, padlock(index), server, robbed);
    }

    // A client sits at the `rim` of the picture, and its arrow runs from `hand` to `keyhole`.
    for (index, side) in [0.0, 1.0].into_iter().enumerate() {
        let rim = field.in_row(locks).point(side, 0.7);
        let keyhole = locks.point(side, 0.7);
        let height = (field.w / if is_wide { 9.0 } else { 6.0 }).min(field.h / 4.0);
        let (seat, hand) = if is_wide {
            (rim.towards(keyhole, 0.6 * height), rim.towards(keyhole, 1.3 * height))
        } else {
            (rim.along(keyhole, 0.45).up(1.4 * height), rim.along(keyhole, 0.1))
        };
        draw_client(sketch, Area::around(seat, height, height), locking, index);
        draw_command(sketch, hand, keyhole, locking, index, motion);
    }

    if is_wide {
        draw_leases(sketch, footer, locking);
    }
    if locking.lock.holders() > 1 {
        // A link to the lesson about the remedy.
        let at = if is_wide { field.top_left().down(sketch.em) } else { footer.left_middle() };
        sketch.link_button(at, "Fencing tokens", crate::FENCING);
    }
    padlock(0).point(0.5, 0.08)
}

/// The client's request for the lock as an arrow, or its release as a dashed one.
fn draw_command(
    sketch: &mut Sketch,
    hand: Point,
    keyhole: Point,
    locking: &Locking,
    index: usize,
    motion: f32,
) {
    let middle = hand.along(keyhole, 0.5);
    let length = hand.distance_to(keyhole);
    let words = if locking.releaser == Some(index) {
        sketch.arrow(hand, hand.along(keyhole, motion), Style::line(hue(index), THICK).dashed());
        "DEL lock".into()
    } else if locking.votes.as_ref().is_some_and(|(asker, _)| *asker == index) {
        sketch.arrow(hand, hand.along(keyhole, motion), Style::line(hue(index), THICK));
        if !locking.lock.is_working[index] && motion >= 1.0 {
            sketch.failure_badge(middle, BADGE_RADIUS * sketch.em);
        }
        command(index)
    } else {
        return;
    };
    sketch.label(
        Text::name(&words).small().ink(hue(index)).wrapping(),
        Place::below(middle.down(sketch.em + THICK)).within(length),
    );
}

fn draw_client(sketch: &mut Sketch, seat: Area, locking: &Locking, index: usize) {
    let name = CLIENTS[index];
    let state = if locking.lock.is_working[index] { "works" } else { "is idle" };
    sketch.hit_area(seat, client(index), &format!("Client {name}"));
    sketch.person(seat.middle(), seat.h, hue(index));
    if locking.lock.is_working[index] {
        sketch.gear(seat.point(0.5, -0.3), seat.w / 4.0, 0.0, Look::Tinted(hue(index)));
    }
    sketch.label(Text::name(name).ink(hue(index)).then(Text::new(state)), Place::below(seat));
    let (label, action) = locking.button(index);
    sketch.action_button(seat, &label, &action);
}

/// A padlock whose face is a timer, with the holder's name. `robbed` is a client that works on
/// after another's release.
fn draw_padlock(sketch: &mut Sketch, area: Area, server: &Server, robbed: Option<usize>) {
    let case = area.bottom_part(0.6 * area.h);
    let holder = owner(server);

    // The shackle of an open padlock is raised, and lacks its left leg.
    let bow = Area::around(
        area.point(0.5, if holder.is_some() { 0.3 } else { 0.25 }),
        0.6 * area.w,
        0.4 * area.h,
    );
    let legs = bow.in_row(case);
    let start = if holder.is_some() { legs.top_left() } else { bow.left_middle() };
    if holder.is_none() && robbed.is_some() {
        sketch.circle(
            start.along(legs.top_left(), 0.5),
            area.w / 5.0,
            Style::filled(tint(Token::Red)),
        );
    }
    let shackle = Path::at(start).arc(bow, -0.25, 0.25).line_to(legs.top_right());
    sketch.path(&shackle, Style::line(Token::Ink, area.w / 8.0 + THICK));
    sketch.path(&shackle, Style::line(Token::Line, area.w / 8.0));
    sketch.rect(case, area.w / 10.0, Style::filled(Token::Card));
    let Some(client) = holder.or(robbed) else {
        sketch.card(case, area.w / 10.0, Look::Plain);
        return sketch.label(Text::name("free"), Place::inside(case));
    };

    let ms_left = if holder.is_some() { server.ms_left(KEY) } else { None };
    sketch.card(
        case,
        area.w / 10.0,
        if holder.is_some() { Look::Tinted(hue(client)) } else { Look::Ghost(hue(client)) },
    );
    sketch.circle(case.middle(), 0.44 * case.h, Style::filled(Token::Card));
    sketch.timer_ring(
        case.middle(),
        0.44 * case.h,
        ms_left.unwrap_or(0) as f32 / LEASE_MS as f32,
        hue(client),
    );
    let name =
        Text::name(CLIENTS[client]).ink(hue(client)).scaled((case.h / sketch.em / 4.0).max(1.0));
    let state = match ms_left {
        Some(ms) => Text::soft(&format!("{} s left", ms / 1_000)),
        None => Text::name("lock gone").ink(Token::Red),
    };
    sketch
        .label(name.over(state.optional()), Place::inside(case.padded(case.w / 4.0, case.h / 5.0)));
}

/// A timeline in seconds. Each client's lease is a wedge that narrows until it expires, and a bar
/// above shows how long the earlier client has been at work.
fn draw_leases(sketch: &mut Sketch, area: Area, locking: &Locking) {
    let shown = (0..CLIENTS.len())
        .filter(|client| locking.lock.is_working[*client] || locking.releaser == Some(*client));
    let now = shown.clone().map(|client| locking.worked_seconds[client]).max().unwrap_or(0) as f32;
    let lease = LEASE_MS as f32 / 1_000.0;
    let [work, plot, names] =
        area.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    let at = |second: f32, depth| plot.point(second / (now + lease), depth);
    for index in shown {
        let begun = now - locking.worked_seconds[index] as f32;
        let is_held = locking.lock.servers.iter().any(|server| owner(server) == Some(index));
        let look = if is_held { Look::Tinted(hue(index)) } else { Look::Ghost(hue(index)) };
        sketch.path(
            &Path::through([at(begun, 0.0), at(begun + lease, 1.0), at(begun, 1.0)]).close(),
            look.style(),
        );
        if begun == 0.0 && now > 0.0 {
            let words = Text::soft(&format!(
                "{} at work for {} s",
                CLIENTS[index], locking.worked_seconds[index]
            ));
            let bar = Area::between(at(begun, 0.0), at(now, 0.0)).in_row(work);
            sketch.labelled_bar(
                bar,
                Look::Solid(hue(index)),
                words.ink(Look::Solid(hue(index)).text()).optional(),
            );
        }

        let fate = if is_held {
            "lasts 10 s"
        } else if now - begun >= lease {
            "ran out at 10 s"
        } else {
            "is gone"
        };
        let text = Text::soft(&format!("{}’s lock {fate}", CLIENTS[index])).ink(hue(index));
        sketch.label(
            text.optional(),
            Place::starting_at(at(begun, 1.0).down(names.middle().y - plot.bottom())),
        );
    }
}
