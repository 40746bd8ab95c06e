//! Draws a provider as a card. From the top, it has a radio mast, a name, and a status with a
//! caption. The status is the remaining quota, the provider's own queue, or a cross if it is down.

use super::count_label;
use super::layout::Places;
use super::queue::PipeContents;
use crate::model::Channel;
use crate::settings::Action;
use crate::world::{Component, Lane, World};
use draw::scene::{Ink, Token};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

const MIN_MAST_HEIGHT: Em = Em(2.4);
const MAX_MAST_HEIGHT: Em = Em(5.0);

pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) {
    let area = places.provider;
    let component = Component::Provider(lane.channel);
    let is_down = lane.is_down(at);
    sketch.hit_area(area, component.subject(), &component.name());
    let plain = Style::filled(Token::Card).outlined(Token::Soft, MEDIUM);
    sketch.rect(
        area,
        CARD_CORNER * sketch.em,
        if is_down { Look::Tinted(Token::Red).style() } else { plain },
    );

    let has_status = is_down || world.settings.has_campaign();
    let mast = Track::share(0.5)
        .at_least(MIN_MAST_HEIGHT * sketch.em)
        .at_most(MAX_MAST_HEIGHT * sketch.em)
        .optional();
    let status = Track::rest().at_least(sketch.em).only_if(has_status);
    let tracks = [mast, sketch.lines(1), status, sketch.lines(1).only_if(has_status)];
    let [mast, name, status, caption] = area.padded(THIN, sketch.space.medium).rows(0.0, tracks);
    if !mast.is_empty() {
        draw_mast(sketch, mast.inset(THIN).fitted(1.0));
    }

    let title = if world.lanes().count() > 1 { lane.channel.noun() } else { "Provider" };
    sketch.label(Text::name(title).small(), Place::inside(name));
    if lane.channel == world.settings.codes {
        let clickable = if has_status { status } else { name };
        sketch.action_button(clickable, "Stop the provider", &Action::Outage(60));
    }

    if has_status {
        let status = status.padded(sketch.space.medium, sketch.space.tiny);
        let words = draw_status(sketch, world, lane, at, status);
        sketch.label(words.small(), Place::inside(caption));
    }
}

fn draw_mast(sketch: &mut Sketch, area: Area) {
    const FRAME: [(f32, f32); 7] =
        [(0.3, 1.0), (0.5, 0.3), (0.7, 1.0), (0.36, 0.8), (0.64, 0.8), (0.41, 0.6), (0.59, 0.6)];
    let style = Style::line(Token::Soft, THIN);
    let top = area.point(0.5, 0.3);
    sketch.path(&Path::in_area(area, &FRAME), style);
    sketch.circle(top, 0.07 * area.w, Style::filled(Token::Soft));

    // Two radio waves on each side. Angles are in full turns.
    for (radius, turn) in [(0.2, 0.13), (0.34, 0.13), (0.2, 0.63), (0.34, 0.63)] {
        sketch.path(
            &Path::default().arc(Area::of_disc(top, radius * area.w), turn, turn + 0.24),
            style,
        );
    }
}

/// Draws the quota or the provider's own queue, and returns its caption.
fn draw_status(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, area: Area) -> Text {
    if lane.is_down(at) {
        sketch.cross(area.middle(), area.shorter_side() / 3.0);
        return Text::name("is down");
    }

    if lane.channel == Channel::Sms {
        let trail = world.late_code(lane.channel).map_or(0, |code| code.behind_at_provider);
        let pipe = PipeContents { jobs: lane.at_provider.iter().copied().collect(), trail };
        pipe.draw(sketch, world, lane, area);
        let waiting = lane.messages_in(lane.at_provider.iter().copied());
        return count_label(waiting, " waiting").or("queue").bold().ink(Token::Blue);
    }

    draw_quota(sketch, lane, at, area);
    match lane.provider.room(at) {
        0 => Text::new("no quota left").or("no quota").ink(Token::Red),
        _ => Text::new("quota").ink(Token::Green),
    }
}

/// A token for each batch that the provider would accept, and an empty place for each that is used
/// up.
fn draw_quota(sketch: &mut Sketch, lane: &Lane, at: Micros, area: Area) {
    const MAX_TOKEN_SIZE: Em = Em(1.2);
    let capacity = (lane.provider.capacity() / lane.channel.limit()) as usize;
    let left = lane.provider.room(at).div_ceil(lane.channel.limit()) as usize;
    for (count, ink) in [(capacity, Token::Line.into()), (left, Ink::with_alpha(Token::Green, 170))]
    {
        sketch.pile(area, count, capacity, MAX_TOKEN_SIZE * sketch.em, ink);
    }
}
