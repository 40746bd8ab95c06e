//! The top row of the picture: a phone for each replica. The line above a phone (its head) has a
//! user's icon, the replica's name, a caption, and a signal icon that takes it offline or online.

use super::entries::entries;
use super::tiles::{Surface, TileGroup};
use super::{colour, signs, wires};
use crate::actions::toggle_online;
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

const MAX_HEAD_HEIGHT: Em = Em(2.2);
const MIN_WIDTH_WITH_USER: Em = Em(10.0);

/// Draws the phones, and returns where their tiles are. After a merge a phone still shows its
/// earlier state, because the result is drawn below it.
pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, row: Area) -> Vec<TileGroup> {
    let sites = world.sites();
    let head = Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(MAX_HEAD_HEIGHT * sketch.em);
    let mut groups = Vec::new();
    for (site, column) in
        sites.iter().copied().zip(row.grid(sites.len(), 1, sketch.space.large).cells())
    {
        let [head, body] = column.rows(sketch.space.small, [head, Track::share(4.0)]);
        let merge = world
            .node(site)
            .latest
            .as_ref()
            .filter(|change| change.message.is_some() && !wires::has_incoming(world, site));
        sketch.hit_area(body, subject(site), name(site));
        let caption = caption(world, at, site, merge.is_some());
        draw_head(sketch, world, site, head.padded(sketch.space.small, 0.0), caption);
        let screen = draw_case(sketch, site, body);

        let shown = match (merge, world.node(site).sent.as_deref()) {
            // With three replicas, the state before the latest merge may include an earlier merge,
            // which would hide this user's own edit.
            (Some(_), Some(Content::State { state, .. })) if sites.len() > 2 => state,
            (Some(change), _) => &change.before,
            (None, _) => world.replica(site),
        };
        let held = entries(world, shown);
        let group = TileGroup::new(sketch, Surface::Phone(site), body, screen, held, None);
        group.draw(sketch, world);
        groups.push(group);
    }
    groups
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
    let has_user = head.w >= MIN_WIDTH_WITH_USER * sketch.em && site != Author::Server;
    let [user, words, signal] =
        head.columns(sketch.space.tiny, [icon.only_if(has_user), Track::rest(), icon]);
    if has_user {
        sketch.person(user.middle(), user.h, colour(site));
    }
    let who =
        Text::name(if site == Author::Server { "Server" } else { letter(site) }).or(letter(site));
    sketch.label(who.ink(colour(site)).then(caption.optional()), Place::left_in(words));
    let (label, act) = toggle_online(world, site);
    sketch.action_button(signal, &label, &act);
    signs::signal(sketch, signal, world.network.is_offline(site));
}

/// The text beside a replica's name: its share of a counter, its clock, or its status.
pub fn caption(world: &World, at: Micros, site: Author, has_merged: bool) -> Text {
    if let Replica::Counter(counter) = world.replica(site)
        && counter.rule == CounterRule::Bounded
    {
        return Text::soft(&format!("share {}", counter.share(site, world.sites().len())));
    }

    if world.settings.has_clocks() {
        let [long, short] = times_of_day(world.clock(site, at));
        let is_behind = world.clock(site, at) < world.clock(Author::A, at);
        let ink = if is_behind { Token::Red } else { Token::Soft };
        return Text::soft(&format!("clock {long}")).or(&long).or(&short).ink(ink);
    }

    if has_merged {
        Text::soft("before merging").or("before")
    } else if world.network.is_offline(site) {
        Text::soft("offline").ink(Token::Red)
    } else {
        Text::soft("online")
    }
}
