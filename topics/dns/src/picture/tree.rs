//! Draws the tree of name servers. The zones on the way to the name are cards, and the last one
//! shows its record.

use super::{Detail, Picture, RACK_ASPECT, REFERRAL, colour, or_truncated, plain, strong};
use crate::model::Zone;
use crate::settings::Routing;
use crate::subjects;
use crate::words::{span, value, zone_name};
use crate::world::{Server, World};
use draw::scene::{Ink, Token};
use sketch::sizes::{
    BADGE_RADIUS, CARD_CORNER, CELL_CORNER, DOT_RADIUS, HAIRLINE, ICON, MARK_ARM, THICK, THIN,
};
use sketch::{Area, Em, Look, Path, Place, Style, Text, Track, WIRE, tint};

const MIN_PARENT_HEIGHT: Em = Em(1.3);
const MAX_RACK_HEIGHT: Em = Em(13.0);
/// A line through an address, which leaves it legible.
const STRIKE: Ink = Ink::with_alpha(Token::Ink, 95);

impl Picture<'_> {
    fn draw_zone_card(&mut self, card: Area, zone: &Zone) {
        let outline = if zone.is_down { Token::Red } else { Token::Soft };
        self.sketch.hit_area(
            card,
            subjects::zone(self.world, &zone.name),
            &subjects::zone_title(&zone.name),
        );
        self.sketch.rect(
            card,
            CARD_CORNER * self.sketch.em,
            Style::filled(Token::Card).outlined(outline, THIN),
        );
    }

    /// A zone that refers to others. The branch towards the name is green; the others are
    /// decoration.
    pub(super) fn draw_parent_zone(&mut self, row: Area, zone: &Zone) {
        const LEAVES: [f32; 6] = [0.06, 0.2, 0.34, 0.66, 0.8, 0.94];
        let em = self.sketch.em;
        let (card, twigs) = row.split_top((row.h / 2.0).max(MIN_PARENT_HEIGHT * em));
        let fork = card.bottom_middle();
        let has_room = twigs.h > em && self.detail == Detail::Full;
        let leaves: &[f32] = if has_room { &LEAVES } else { &[] };
        for &share in leaves {
            let leaf = twigs.point(share, 0.75);
            self.sketch.path(&Path::at(fork).sweep_upright_to(leaf), Style::line(WIRE, HAIRLINE));
            self.sketch.circle(
                leaf,
                DOT_RADIUS * em,
                Style::filled(Token::Wash).outlined(WIRE, HAIRLINE),
            );
        }
        self.sketch.line(
            fork,
            row.bottom_middle().down(self.sketch.space.small),
            Style::line(REFERRAL, THICK),
        );
        self.draw_zone_card(card, zone);
        let name = zone_name(&zone.name);
        self.sketch.label(or_truncated(strong(name), name), Place::inside(card));
    }

    /// The zone that holds the record.
    pub(super) fn draw_answering_zone(&mut self, card: Area, zone: &Zone, name: &str) {
        let em = self.sketch.em;
        let World { authority, settings, moved, .. } = self.world;
        let is_site = *authority.target == *name && authority.exists;
        // Whether the card lists the address of server B, too.
        let has_two = is_site
            && (moved.is_some()
                || settings.routing != Routing::Simple
                || self.sketch.is_lit(subjects::server(Server::B)));
        let record = authority.zones.record(name);
        let ttl = match record {
            Some(record) => record.ttl,
            None if is_site => authority.ttl,
            None => settings.negative_ttl.0 as u32,
        };
        let rack = Track::share(3.0).at_least(ICON * em).at_most(MAX_RACK_HEIGHT * em).optional();
        let margin = Track::fixed(self.sketch.space.medium).optional();
        let line = Track::rest().at_least(em + THIN).at_most(ICON * em);
        let [rack, title, first, second, timer, _] = card
            .padded(self.sketch.space.medium, THIN)
            .rows(0.0, [rack, line, line, line.only_if(has_two), line, margin]);

        self.draw_zone_card(card, zone);
        if !rack.is_empty() {
            self.sketch.server(
                rack.scaled(0.75).fitted(RACK_ASPECT),
                if zone.is_down { Look::Down } else { Look::Plain },
            );
        }
        self.sketch
            .label(or_truncated(strong(zone_name(&zone.name)), &zone.name), Place::inside(title));
        self.sketch.label(Text::soft(&format!("TTL {}", span(ttl))), Place::inside(timer));
        if !is_site {
            let what = record.map_or("no record", |record| value(&record.data));
            return self.sketch.label(or_truncated(plain(what), what), Place::inside(first));
        }
        self.draw_address(first, Server::A);
        if has_two {
            self.draw_address(second, Server::B);
        }
    }

    /// An address of the site. It is struck through while no answer names it.
    fn draw_address(&mut self, row: Area, server: Server) {
        let em = self.sketch.em;
        let host = self.world.authority.host(server);
        let is_used = self.world.authority.hands_out(server);
        let dot = Track::fixed(em).only_if(self.detail == Detail::Full);
        let gap = self.sketch.space.tiny;
        let [dot, words] = row.padded(gap, 0.0).columns(gap, [dot, Track::rest()]);

        self.sketch.hit_area(row, subjects::server(server), &subjects::server_name(server));
        if is_used {
            self.sketch.rect(row, CELL_CORNER * em, Style::filled(tint(colour(server))));
        }
        let address = or_truncated(
            if is_used { strong(&host.address) } else { Text::soft(&host.address) },
            &host.address,
        );
        let place = if dot.is_empty() { Place::inside(words) } else { Place::left_in(words) };
        self.sketch.label_then(address, place, move |sketch, text| {
            if !is_used && let Some(text) = text {
                sketch.line(text.left_middle(), text.right_middle(), Style::line(STRIKE, THIN));
            }
        });
        if !dot.is_empty() {
            self.sketch.circle(dot.middle(), MARK_ARM * em, Style::filled(colour(server)));
            let name = Text::soft(&format!("server {}", server.letter())).or(server.letter());
            self.sketch.label(name, Place::right_in(words));
        }
        if host.is_down {
            self.sketch.failure_badge(
                if dot.is_empty() { row.right_middle() } else { dot.middle() },
                BADGE_RADIUS * em,
            );
        }
    }
}
