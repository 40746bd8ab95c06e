//! The replicas as phones, each under its user and its signal.

use super::entries::entries;
use super::tiles::{Surface, Tray};
use super::{colour, signs, wires};
use crate::actions::switch;
use crate::model::Author;
use crate::model::counter::CounterRule;
use crate::network::Content;
use crate::replica::Replica;
use crate::words::{letter, name, times_of_day};
use crate::world::{World, subject};
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const HIGHEST_HEAD: Em = Em(2.2);
const NARROWEST_WITH_USER: Em = Em(10.0);

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, row: Area) -> Vec<Tray> {
    let sites = world.sites();
    let head = Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(HIGHEST_HEAD * sketch.em);
    let mut trays = Vec::new();
    for (site, column) in
        sites.iter().copied().zip(row.grid(sites.len(), 1, sketch.space.large).cells())
    {
        let [head, body] = column.rows(sketch.space.small, [head, Track::share(4.0)]);
        let merge = world
            .node(site)
            .latest
            .as_ref()
            .filter(|it| it.message.is_some() && !wires::awaits(world, site));
        sketch.hit_area(body, subject(site), name(site));
        let caption = caption(world, at, site, merge.is_some());
        draw_head(sketch, world, site, head.padded(sketch.space.small, 0.0), caption);
        let screen = draw_case(sketch, site, body);
        let held = entries(
            world,
            match (merge, world.node(site).sent.as_deref()) {
                // Among three, the state before the latest merge would already hide what this user
                // did.
                (Some(_), Some(Content::State { state, .. })) if sites.len() > 2 => state,
                (Some(change), _) => &change.before,
                (None, _) => world.replica(site),
            },
        );
        let tray = Tray::new(sketch, Surface::Phone(site), body, screen, held, None);
        tray.draw(sketch, world);
        trays.push(tray);
    }
    trays
}

/// A phone on its side, or the server's box. Returns the screen.
pub fn draw_case(sketch: &mut Sketch, site: Author, body: Area) -> Area {
    let rim = sketch.space.medium;
    if site == Author::Server {
        sketch.card(body, CARD_CORNER * sketch.em, Look::Plain);
    } else {
        sketch.rect(
            body,
            body.shorter_side() / 6.0,
            Style::filled(Token::Card).outlined(colour(site), THICK),
        );
        let speaker = body.flattened_to(body.h / 4.0).moved(rim, 0.0);
        sketch.line(speaker.top_left(), speaker.bottom_left(), Style::line(colour(site), THICK));
    }
    body.inset(rim).split_left(rim / 2.0).1
}

pub fn draw_head(sketch: &mut Sketch, world: &World, site: Author, head: Area, caption: Text) {
    let icon = Track::fixed(head.h);
    let has_user = head.w >= NARROWEST_WITH_USER * sketch.em && site != Author::Server;
    let [user, words, signal] =
        head.columns(sketch.space.tiny, [icon.only_if(has_user), Track::rest(), icon]);
    if has_user {
        sketch.person(user.middle(), user.h, colour(site));
    }
    let who =
        Text::name(if site == Author::Server { "Server" } else { letter(site) }).or(letter(site));
    sketch.label(who.ink(colour(site)).then(caption.optional()), Place::left_in(words));
    let (label, act) = switch(world, site);
    sketch.handle(signal, &label, &act);
    signs::signal(sketch, signal, world.network.is_offline(site));
}

pub fn caption(world: &World, at: Micros, site: Author, has_merged: bool) -> Text {
    match world.replica(site) {
        Replica::Counter(counter) if counter.rule == CounterRule::Bounded => {
            Text::soft(&format!("share {}", counter.share(site, world.sites().len())))
        }
        _ if world.settings.has_clocks() => {
            let [long, short] = times_of_day(world.clock(site, at));
            let is_behind = world.clock(site, at) < world.clock(Author::A, at);
            Text::soft(&format!("clock {long}")).or(&long).or(&short).ink(if is_behind {
                Token::Red
            } else {
                Token::Soft
            })
        }
        _ if has_merged => Text::soft("before merging").or("before"),
        _ if world.network.is_offline(site) => Text::soft("offline").ink(Token::Red),
        _ => Text::soft("online"),
    }
}
