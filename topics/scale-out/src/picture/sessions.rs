//! Draws login sessions as keys in the colours of their users: on each web server that keeps them
//! in memory, or in a shared store.

use super::web::MAX_IN_A_COLUMN;
use super::{Extra, Picture};
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Style, Text, WIRE, hue};

/// The radius of a key's ring, as a share of its rack's height.
const RING_SHARE: f32 = 0.3;
const MAX_RING_RADIUS: Em = Em(1.2);
/// A key's length, as a multiple of its ring's radius.
const KEY_TO_RING: f32 = 1.35;
/// The store's width, as a share of its column.
const STORE_SHARE: f32 = 0.7;
const STORE_ASPECT: f32 = 3.0;

impl Picture<'_> {
    /// How many groups of users have a colour of their own: one group for each of a few web
    /// servers.
    pub(super) fn session_groups(&self) -> usize {
        let servers = self.animated_count("web_servers");
        if self.layout.shows(Extra::Sessions) && servers <= MAX_IN_A_COLUMN { servers } else { 1 }
    }

    /// The sessions on a web server. `None`: they are lost with the server.
    pub(super) fn draw_session_in_memory(&mut self, rack: Area, colour: Option<Token>) {
        let radius = (RING_SHARE * rack.h).min(MAX_RING_RADIUS * self.em);
        let at = rack.right_middle().left(self.sketch.space.tiny);
        let ring = Style::filled(Token::Card).outlined(colour.unwrap_or(Token::Red), THIN);
        self.sketch.circle(at, radius, if colour.is_some() { ring } else { ring.dashed() });
        self.sketch.key(at, KEY_TO_RING * radius, colour.unwrap_or(Token::Line));
    }

    /// The keys in the shared store: one for each group of users, or a few if there is only one
    /// group.
    fn draw_stored_keys(&mut self, store: Area) {
        const KEYS_OF_ONE_GROUP: usize = 4;
        let gap = self.sketch.space.small;
        let groups = self.session_groups();
        let count = if groups > 1 { groups } else { KEYS_OF_ONE_GROUP };
        let inside = store.padded(gap, 0.0);
        let keys = if self.layout.is_zoomed() {
            inside.inset(gap).grid(1, count, 0.0)
        } else {
            inside.grid(count, 1, gap)
        };

        let is_down = self.world.is_down(Component::Sessions);
        for (index, cell) in keys.cells().enumerate() {
            let colour = if is_down { Token::Line } else { hue(index % groups.max(1)) };
            self.sketch.key(cell.middle(), cell.shorter_side(), colour);
        }
    }

    pub(super) fn draw_session_store(&mut self, web: Area) {
        if !self.layout.shows(Extra::Sessions) {
            return;
        }
        let space = self.sketch.space;
        let (_, room) = self.layout.web.in_row(self.layout.upper).split_top(space.small);
        if !self.has(Component::Sessions) {
            return self.draw_empty_place(Component::Sessions, room);
        }
        // In a close-up, the store is upright beside the servers. Otherwise it lies above them.
        let is_beside = self.layout.is_zoomed();
        let store = if is_beside {
            self.layout.databases.scaled(STORE_SHARE).fitted(1.0 / STORE_ASPECT)
        } else {
            room.narrowed_to(STORE_SHARE * room.w).fitted(STORE_ASPECT)
        };
        if is_beside {
            let crashed = if self.has_failed(Failure::Web) { 1 } else { 0 };
            for server in self.web_field().cells().skip(crashed) {
                self.sketch.wire(
                    &Path::at(server.right_middle().left(space.small))
                        .sweep_to(store.left_middle()),
                );
            }
        } else {
            self.sketch.line(store.bottom_middle(), web.top_middle(), Style::line(WIRE, MEDIUM));
        }
        self.mark_subject(Component::Sessions, store);
        self.sketch.rect(
            store,
            store.shorter_side() / STORE_ASPECT,
            Style::filled(Token::Card).outlined(Token::Soft, THIN),
        );
        self.draw_stored_keys(store);
        self.set_note_target(Component::Sessions, store.top_middle());
        if is_beside {
            let place = Place::below(store).within(self.layout.databases.w + self.em);
            return self.sketch.label(Text::name("Session store").small().wrapping(), place);
        }
        let room = self.layout.databases.x + self.em - store.right();
        self.sketch.label(
            Text::name("Session store").or("Sessions").shrinking(),
            Place::right_of(store).within(room),
        );
    }
}
