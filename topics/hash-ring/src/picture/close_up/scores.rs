//! The close-up of rendezvous hashing. The servers are in a row, and a bar above each grows to its
//! score for the key. Then the key appears on the highest bar of a server that is up.

use super::{COLUMN_SHARE, KEY_SHARE, draw_heading};
use crate::lookup::Lookup;
use crate::model::rendezvous_score;
use crate::picture::Picture;
use crate::picture::appearance::pale;
use crate::servers::NO_SERVER;
use crate::start::RENDEZVOUS_SEED;
use draw::motion::ease;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{LINE_HEIGHT, MEDIUM};
use sketch::{Area, Look, Place, Sketch, Style, Text, Track};

/// Scores are shown on a scale from 0 to this.
const TOP_SCORE: f32 = 100.0;

impl Picture<'_> {
    pub(super) fn draw_scores(&self, sketch: &mut Sketch, lookup: &Lookup) {
        let world = self.world;
        let key = lookup.key.as_bytes();
        // After a change, this may differ from the lookup's owner.
        let owner = world.placed_owner(key);
        let progress = ease(self.lookup_progress(lookup));
        let is_decided = progress >= 1.0;

        let winner = self.name_in_sentence(owner);
        let second_line = if !is_decided {
            "The highest score wins.".into()
        } else if owner == lookup.owner {
            format!("{winner} has the highest, and gets it.")
        } else {
            format!("No score changes, but now {winner} wins.")
        };
        let title = format!("Each server’s score for {}", world.key_phrase(key));
        let room = draw_heading(sketch, &title, &second_line);

        // Above the highest bar, there is room for its number and for the key.
        let radius = KEY_SHARE * room.h;
        let headroom = 2.0 * radius + LINE_HEIGHT * sketch.em + sketch.space.small;
        let tracks =
            [Track::fixed(headroom), Track::rest(), Track::fixed(2.0 * radius), sketch.lines(1)];
        let [_, plot, icons, names] = room.rows(sketch.space.small, tracks);
        let column = |row: Area, id: u16| row.column(id.into(), world.servers.len());
        let bar_width = (COLUMN_SHARE * column(plot, 0).w).min(3.0 * radius);
        let bar = |id: u16| {
            let height = plot.h * self.score(id, key) * progress;
            column(plot, id).narrowed_to(bar_width).bottom_part(height)
        };

        for id in 0..world.servers.len() as u16 {
            let style = if !world.live.contains(&id) {
                Look::Ghost(Token::Soft).style()
            } else if id == owner && is_decided {
                Style::filled(self.colour(id))
            } else {
                Style::filled(pale(self.colour(id)))
            };
            sketch.rect(bar(id), MEDIUM, style);

            let shown_score = (self.score(id, key) * progress * TOP_SCORE) as u32;
            sketch.label(Text::name(&number(shown_score)), Place::above(bar(id)));
            let icon = column(icons, id).narrowed_to(bar_width);
            self.draw_column_foot(sketch, icon, column(names, id), id);
        }

        if is_decided {
            let above_bar = |id: u16| bar(id).top_middle().up(headroom - radius);
            let old_owner = if lookup.owner == NO_SERVER { owner } else { lookup.owner };
            let at = self.key_in_handover(above_bar(old_owner), above_bar(owner));
            self.draw_disc(sketch, at, radius, key, self.colour(owner));
        }
    }

    /// A server's score for a key, from 0 to 1.
    fn score(&self, id: u16, key: &[u8]) -> f32 {
        rendezvous_score(self.world.hashed_name(id), key, RENDEZVOUS_SEED) as f32 / u32::MAX as f32
    }
}
