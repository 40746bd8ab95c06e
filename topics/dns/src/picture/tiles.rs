//! Draws the many other resolvers as a grid of tiles. Each is a clock for the time that its cached
//! answer has left, in the colour of that answer. A line above counts the resolvers by answer.

use super::{Picture, colour, plain, strong};
use crate::settings::Routing;
use crate::world::{Gives, Member, Server, World};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Place, Style, Track};

/// The answers, in the order in which their resolvers are drawn from left to right.
pub const KINDS: [Gives; 5] = [
    Gives::Address(Server::A),
    Gives::Nothing,
    Gives::Missing,
    Gives::Failure,
    Gives::Address(Server::B),
];

/// A resolver with less room is a dot.
const MIN_CLOCK_SIZE: Em = Em(0.8);
/// The tiles of a region keep this height, even if its heading has to go.
const MIN_BLOCK_HEIGHT: Em = Em(3.0);

/// The resolvers that give the same answer.
pub struct Group {
    gives: Gives,
    /// Its label, in two lengths.
    pub long: String,
    short: String,
}

pub fn ink(gives: Gives) -> Token {
    match gives {
        Gives::Address(server) => colour(server),
        Gives::Missing => Token::Pink,
        Gives::Failure => Token::Red,
        Gives::Nothing => Token::Soft,
    }
}

pub fn groups_by_answer(world: &World) -> Vec<Group> {
    let group = |(gives, is_stale): (Gives, bool)| {
        let members =
            world.fleet.count(|member| member.gives == gives && member.is_stale == is_stale);
        let stale = if is_stale { ", stale" } else { "" };
        let [long, short] = match gives {
            Gives::Address(server) => server.pick(["server A", "to A"], ["server B", "to B"]),
            Gives::Missing => ["no such name", "“no such name”"],
            Gives::Failure => ["no address", "failing"],
            Gives::Nothing => ["entry expired", "expired"],
        };
        let long = format!("{}: {long}{stale}", count(members, "resolver"));
        let short = format!("{} {short}{stale}", number(members));
        (members > 0).then_some(Group { gives, long, short })
    };
    KINDS.into_iter().flat_map(|gives| [(gives, false), (gives, true)]).filter_map(group).collect()
}

/// The tile with this index, among `count` that fill an area column by column.
fn tile(area: Area, index: usize, count: usize) -> Area {
    const FILLED_SHARE: f32 = 0.8;
    // Enough rows for square cells, or one more if that fills the last column.
    let rows = ((count as f32 * area.h / area.w.max(1.0)).sqrt().round() as usize).max(1);
    let rows = (rows..rows + 2).find(|rows| count.is_multiple_of(*rows)).unwrap_or(rows);
    let cell = area.column(index / rows, count.div_ceil(rows)).row(index % rows, rows);
    cell.fitted(1.0).scaled(FILLED_SHARE)
}

impl Picture<'_> {
    /// The place of each resolver with this answer. Equal answers are adjacent, unless regions
    /// matter.
    pub(super) fn places(&self, grid: Area, gives: Gives) -> Vec<Area> {
        let fleet = &self.world.fleet;
        let total = fleet.members.len();
        let earlier_kinds = KINDS.into_iter().take_while(|kind| *kind != gives);
        let before: usize = earlier_kinds.map(|kind| fleet.giving(kind)).sum();
        let [west, east] = grid.columns(self.sketch.space.huge, [Track::rest(); 2]);

        let mut places = Vec::new();
        for (index, member) in fleet.members.iter().enumerate().rev() {
            if member.gives != gives {
                continue;
            }
            let place = if self.world.settings.routing == Routing::Geo {
                // The resolvers alternate between the two regions.
                tile(member.home.pick(west, east), index / 2, total.div_ceil(2))
            } else {
                tile(grid, before + places.len(), total)
            };
            places.push(place);
        }
        places
    }

    /// Draws the resolvers under their counts. Returns the area that they fill.
    pub(super) fn draw_resolvers(&mut self, grid: Area, counts: Area) -> Area {
        let grid = if self.world.settings.routing == Routing::Geo {
            self.draw_regions(grid)
        } else {
            grid
        };
        for gives in KINDS {
            let places = self.places(grid, gives);
            let Some(size) = places.first().map(|place| place.w) else { continue };
            if size < MIN_CLOCK_SIZE * self.sketch.em {
                self.sketch.dots(places.iter().map(|place| place.middle()), size / 2.0, ink(gives));
                continue;
            }
            let members = self.world.fleet.members.iter().rev();
            for (member, place) in members.filter(|member| member.gives == gives).zip(places) {
                self.draw_resolver(member, place);
            }
        }

        let groups = groups_by_answer(self.world);
        for (index, group) in groups.iter().enumerate() {
            let side =
                if groups.len() > 1 { index as f32 / (groups.len() - 1) as f32 } else { 0.5 };
            let text = strong(&group.long)
                .or(&group.short)
                .or(group.short.split(' ').next().unwrap_or_default())
                .ink(ink(group.gives));
            self.sketch
                .label(text, Place::aligned_in(counts.column(index, groups.len()), side, 0.5));
        }
        grid
    }

    /// With GeoDNS, the tiles are in two blocks, by the region of their clients. Returns their
    /// room.
    fn draw_regions(&mut self, grid: Area) -> Area {
        let blocks = Track::rest().at_least(MIN_BLOCK_HEIGHT * self.sketch.em);
        let [heading, blocks] = grid.rows(0.0, [self.sketch.lines(1).optional(), blocks]);
        if heading.is_empty() {
            return blocks;
        }
        for home in Server::BOTH {
            let text = plain(&format!("clients in {}", home.region())).or(home.region()).on_patch();
            self.sketch.label(text, Place::aligned_in(heading, home.pick(0.0, 1.0), 0.5));
        }
        blocks
    }

    /// The share of the entry's time that is left.
    fn share_left(&self, member: &Member) -> f32 {
        let whole = member.expires.saturating_sub(member.asked).max(1);
        if member.has_timer() {
            (member.expires.saturating_sub(self.now) as f32 / whole as f32).min(1.0)
        } else {
            0.0
        }
    }

    pub(super) fn draw_resolver(&mut self, member: &Member, place: Area) {
        let ink = ink(member.gives);
        let radius = place.w / 2.0;
        if member.gives == Gives::Failure {
            self.sketch.circle(place.middle(), radius, Style::filled(Token::Wash));
            self.sketch.cross(place.middle(), radius / 3.0);
        } else if member.is_stale {
            self.sketch.circle(place.middle(), radius, Look::Ghost(ink).style());
        } else {
            self.draw_clock(place, self.share_left(member), ink);
        }
        if member.is_remote && self.world.settings.routing == Routing::Geo {
            self.sketch.circle(
                place.middle(),
                radius / 2.0,
                Style::filled(Token::Ink).outlined(Token::Card, THIN),
            );
        }
    }
}
