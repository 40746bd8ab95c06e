//! The graph on shards: a box for each shard with its people, and below them the app, with a wire
//! for each request that it has sent to a shard.

use super::NetworkPicture;
use crate::communities::{PEOPLE, community, seat};
use crate::model::Request;
use crate::world::SHARDS;
use draw::motion::ease;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, faded, hue};

/// People are this much smaller in a shard than on the map.
const SHRUNK: f32 = 0.85;
const APP_WIDTH: Em = Em(3.6);
/// The most room that one list has in a request.
const MAX_SLOT_WIDTH: Em = Em(1.1);
// Sizes, as shares of that room.
const REQUEST_GAP: f32 = 0.3;
const LIST_RADIUS: f32 = 0.3;

impl NetworkPicture<'_> {
    /// Draws the shards and the requests. It also updates `places`: in the first second, the people
    /// move from the map into their shards.
    pub(super) fn draw_shards(&mut self, area: Area, below: Area) {
        let network = self.network;
        let em = self.sketch.em;
        let moved = self.moved;
        let app = below.bottom_part(LINE_HEIGHT * em).narrowed_to(APP_WIDTH * em);
        self.radius *= SHRUNK;
        for place in &mut self.places {
            // The map makes room for the names of the shards.
            *place = place.down(LINE_HEIGHT * em * (area.bottom() - place.y) / area.h.max(1.0));
        }

        let columns = area.grid(SHARDS as usize, 1, self.sketch.space.medium);
        for (shard, column) in (0..).zip(columns.cells()) {
            let (name, room) = column.split_top(LINE_HEIGHT * em);
            let background = Style::filled(Token::Wash).outlined(Token::Line, THIN);
            let height = name.h + moved * room.h;
            self.sketch.rect(column.top_part(height), CARD_CORNER * em, background);
            self.sketch.label(
                Text::name(&format!("shard {}", shard + 1)).small(),
                Place::at(name.middle()),
            );
            let room = room.inset(self.radius + self.sketch.space.tiny);
            let people: Vec<_> =
                (0..PEOPLE).filter(|person| network.placement.shard(*person) == shard).collect();
            for (nth, person) in (0..).zip(&people) {
                let (x, y) = seat(nth, people.len() as u32);
                let seat = room.point((1.0 + x) / 2.0, (1.0 + y) / 2.0);
                self.places[*person as usize] = self.place(*person).along(seat, moved);
            }
            self.draw_requests(shard, column.in_row(below), app.top_middle());
        }

        self.sketch.pill(app, Look::Solid(Token::Ink), Text::new("app"));
        let sent = count(network.requests(self.settings.batching).len(), "request");
        self.sketch.label(Text::name(&sent), Place::right_of(app));
    }

    /// The requests to one shard, each with a dot for every list that it asks for.
    fn draw_requests(&mut self, shard: u32, tray: Area, app: Point) {
        let network = self.network;
        let mut requests: Vec<(usize, Request)> = Vec::new();
        for (hop, level) in network.search.levels.iter().enumerate() {
            for request in network.placement.requests(level, self.settings.batching) {
                if request.shard == shard {
                    requests.push((hop, request));
                }
            }
        }

        // A request is as wide as its lists, and all requests of the whole search must fit.
        let slots: f32 =
            requests.iter().map(|(_, request)| request.users.len() as f32 + REQUEST_GAP).sum();
        let slot = (tray.w / slots.max(1.0)).min(MAX_SLOT_WIDTH * self.sketch.em);
        let height = (tray.h / 4.0).min(MAX_SLOT_WIDTH * self.sketch.em);
        let mut rest = tray.top_part(height).narrowed_to(slots * slot);
        for (hop, request) in requests {
            let lists = request.users.len();
            let room;
            (room, rest) = rest.split_left((lists as f32 + REQUEST_GAP) * slot);

            // Requests of earlier hops have arrived, and those of later hops are not sent yet.
            let travelled = (network.levels().len() as f32 + self.progress - hop as f32).min(1.0);
            if travelled <= 0.0 {
                break;
            }

            let wire = Path::at(app).sweep_upright_to(room.bottom_middle());
            self.sketch.path(&wire, Style::line(faded(Token::Ink), HAIRLINE));
            let body = Area::around(
                wire.point_at(ease(travelled)).up(height / 2.0),
                lists as f32 * slot,
                height,
            );
            self.sketch.rect(
                body,
                LIST_RADIUS * slot,
                Style::filled(Token::Card).outlined(Token::Ink, HAIRLINE),
            );
            for (index, user) in request.users.into_iter().enumerate() {
                let style = Style::filled(hue(community(user) as usize));
                self.sketch.circle(
                    body.column(index, lists).middle(),
                    LIST_RADIUS * slot.min(height),
                    style,
                );
            }
        }
    }
}
