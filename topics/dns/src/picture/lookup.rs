//! Draws one lookup: the client and its resolver on the left, the name servers on the right, and
//! the messages between them.

use super::{Picture, note, or_truncated, plain, strong};
use crate::model::Name;
use crate::words::{outcome, span};
use crate::world::HOP;
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Area, Em, Place, Style, Text, Track};

/// After this many seconds, the client's answer is shown with its age.
const RECENT: u32 = 10;
const CLIENT_HEIGHT: Em = Em(2.5);
/// The arrows between the client and the resolver.
const MIN_ARROW_LENGTH: Em = Em(1.0);
/// The cache keeps this height, even if the note has to go.
const MIN_CACHE_HEIGHT: Em = Em(12.0);
const MIN_LAST_ROW_HEIGHT: Em = Em(4.8);

impl<'a> Picture<'a> {
    pub(super) fn draw_lookup(&mut self, area: Area, action_note: Option<Text>) {
        let em = self.sketch.em;
        let space = self.sketch.space;
        let name = self.shown_name();
        // After an alias, the note goes beside the alias's entry, and needs no row of its own.
        let is_alias = self.world.walk.as_ref().is_some_and(|walk| walk.name != *name);
        let [client, arrows, body, _, note] = area.rows(
            0.0,
            [
                Track::fixed(CLIENT_HEIGHT * em),
                Track::rest().at_least(MIN_ARROW_LENGTH * em),
                Track::share(11.0).at_least(MIN_CACHE_HEIGHT * em),
                Track::fixed(em).optional().only_if(!is_alias),
                self.sketch.note_row(1).optional().only_if(!is_alias),
            ],
        );
        let [cache, lane, tree] = body.columns(0.0, [0.35, 0.35, 0.3].map(Track::share));
        let [head, rows] =
            cache.inset(space.small).rows(space.tiny, [self.sketch.lines(1), Track::rest()]);

        self.draw_client(client, arrows);
        self.sketch.rect(
            cache,
            CARD_CORNER * em,
            Style::filled(Token::Wash).outlined(Token::Soft, THIN),
        );
        self.sketch.label(strong("resolver’s cache").or("resolver"), Place::inside(head));
        let first_row = self.draw_levels(rows, lane, tree);
        if is_alias {
            let (_, beside) =
                lane.union(tree).in_row(head.union(first_row)).split_left(2.0 * space.huge);
            return self.draw_alias_note(beside, first_row, action_note);
        }

        let over_tree =
            if self.other_entry(name).is_some() { first_row.bottom_part(head.h) } else { head };
        self.sketch.label(strong("name servers"), Place::inside(tree.in_row(over_tree)));
        if note.is_empty() {
            return;
        }
        if let Some(text) = action_note {
            self.sketch.label(text, Place::inside(note));
        } else if let Some(words) = note::of_lookup(self.world, self.now) {
            self.sketch.note(note, Text::note(words), rows.bottom_middle());
        }
    }

    /// The note about the latest action, or else one that points at the alias's entry.
    fn draw_alias_note(&mut self, area: Area, entry: Area, action_note: Option<Text>) {
        if let Some(text) = action_note {
            return self.sketch.label(text, Place::left_in(area));
        }
        let name = self.shown_name();
        let text = Text::note(&format!("The alias starts a new search, for {name}."))
            .or("The alias starts a new search.");
        let from = area.left_middle().left(self.sketch.space.medium);
        self.sketch.note_line(from, entry.right_middle());
        self.sketch.label(text, Place::left_in(area));
    }

    /// Draws a row for each zone from the root to the name: the cache entry that its reply fills,
    /// the messages, and the zone. An entry about another name goes above them. Returns the area of
    /// the topmost entry.
    fn draw_levels(&mut self, cache: Area, lane: Area, tree: Area) -> Area {
        let name = self.shown_name();
        let zones: Vec<_> = self.world.authority.zones.path(name).collect();
        let Some((answering, above)) = zones.split_last() else { return cache };
        let above = if self.is_focused { &[] } else { above };
        let other = self.other_entry(name);
        let first = if other.is_some() { 1 } else { 0 };
        let count = first + above.len();
        let last = Track::share(2.0).at_least(MIN_LAST_ROW_HEIGHT * self.sketch.em);
        let [upper, last] = cache.rows(0.0, [Track::share(count as f32).only_if(count > 0), last]);
        let gap = self.sketch.space.small;
        let row = |index| upper.row(index, count).split_bottom(gap).0;

        if other.is_some() {
            self.draw_entry(row(0), other);
        }
        for (index, (zone, below)) in above.iter().zip(zones.iter().skip(1)).enumerate() {
            let row = row(first + index);
            self.draw_entry(row, self.referral_to(&below.name));
            self.draw_parent_zone(tree.in_row(row), zone);
            self.draw_exchange(lane.in_row(row), zone, name);
        }
        self.draw_entry(last, self.answer_for(name));
        self.draw_answering_zone(tree.in_row(last), answering, name);
        self.draw_exchange(lane.in_row(last), answering, name);
        if count > 0 { row(0) } else { last }
    }

    /// The name that is being resolved: after an alias, its target.
    fn shown_name(&self) -> &'a Name {
        let Some(walk) = &self.world.walk else { return &self.world.site.name };
        walk.exchanges.last().map_or(&walk.name, |exchange| &exchange.question.name)
    }

    fn draw_client(&mut self, row: Area, arrows: Area) {
        let walk = self.world.walk.as_ref();
        let [person, words] =
            row.columns(self.sketch.space.medium, [Track::fixed(1.5 * row.h), Track::rest()]);
        let name = walk.map_or(&self.world.site.name, |walk| &walk.name);
        self.sketch.person(person.middle(), person.h, Token::Soft);
        self.sketch.label(
            or_truncated(plain(&format!("Where is {name}?")), name).over(self.client_status()),
            Place::left_in(words),
        );
        let Some(walk) = walk else { return };
        let gap = person.in_row(arrows).padded(self.sketch.em, THIN);
        self.draw_message(gap.top_left(), gap.bottom_left(), walk.began, Token::Soft);
        if let Some((answer, sent)) = &walk.answer {
            let ink = answer.outcome().map_or(Token::Red, |data| self.colour_of(data));
            self.draw_message(gap.bottom_right(), gap.top_right(), *sent, ink);
        }
    }

    fn client_status(&self) -> Text {
        let Some(walk) = &self.world.walk else {
            return Text::soft("the client needs an address").or("the client");
        };
        let Some(answer) = walk.delivered() else {
            return Text::soft("the client waits for an address").or("the client waits");
        };
        let got = outcome(answer);
        let sent = walk.answer.as_ref().map_or(self.at, |(_, sent)| *sent);
        let age = (self.at.saturating_sub(sent + HOP) / SECOND) as u32;
        let long = match age {
            0..RECENT if answer.outcome().is_none() => format!("The client got an error: {got}"),
            0..RECENT => format!("The client got {got}, TTL {}", span(answer.ttl())),
            RECENT.. => format!("{got}, {} ago", span(age)),
        };
        or_truncated(strong(&long).or(&format!("got {got}")).or(&got), &got)
    }
}
