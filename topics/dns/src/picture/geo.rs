//! With GeoDNS, the latest query of one distant resolver: what it tells the name servers, and what
//! they answer.

use super::{Picture, colour, plain, strong};
use crate::settings::Routing;
use crate::world::{Gives, Member, World};
use draw::scene::Token;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Place, Style, Track};

/// A resolver that is far from its clients. It is the same one throughout a run.
pub fn distant_resolver(world: &World) -> Option<&Member> {
    if world.settings.routing != Routing::Geo {
        return None;
    }
    world.fleet.members.iter().find(|member| member.is_remote)
}

impl Picture<'_> {
    /// Draws the resolver and its client in `band`, which lies right under the name servers.
    pub(super) fn draw_geo_query(&mut self, band: Area, name_servers: Area, member: &Member) {
        let gap = self.sketch.space.small;
        let [messages, row] = band.rows(0.0, [Track::share(1.7), Track::rest()]);
        let resolver = name_servers.in_row(row).fitted(1.0);
        let client = resolver.moved(-2.0 * resolver.w, 0.0);
        let home = member.home.region();
        let abroad = member.home.other().region();
        self.draw_resolver(member, resolver);
        let sketch = &mut self.sketch;
        sketch.person(client.middle(), client.h, Token::Soft);
        sketch.arrow(
            client.right_middle(),
            resolver.left_middle().left(gap),
            Style::line(Token::Soft, THIN),
        );
        sketch.label(plain(&format!("client in {home}")).or(home), Place::left_of(client));
        sketch.label(plain(&format!("resolver in {abroad}")).or(abroad), Place::right_of(resolver));

        let lane = resolver.in_row(messages).inset(gap);
        let words = lane.padded(-gap, 0.0);
        let subnet = if self.world.settings.sends_subnet {
            strong(&format!("subnet: {home}")).ink(colour(member.home))
        } else {
            strong("client unknown")
        };
        sketch.arrow(lane.bottom_left(), lane.top_left(), Style::line(Token::Ink, MEDIUM));
        sketch.label(
            plain(&format!("query from {abroad}")).or("query").over(subnet),
            Place::left_of(words),
        );
        if let Gives::Address(server) = member.gives
            && !member.is_stale
        {
            let distance = if server == member.home { "near" } else { "far" };
            let answer =
                strong(&format!("server {} ({distance})", server.letter())).ink(colour(server));
            sketch.arrow(
                lane.top_right(),
                lane.bottom_right(),
                Style::line(colour(server), MEDIUM),
            );
            sketch.label(plain("answer").over(answer), Place::right_of(words));
        }
    }
}
