//! The strip under the network, which shows what a search costs on one machine: a small card for
//! each friend list that it reads, or a tree for the index in which it looks people up.

use super::{NetworkPicture, colour_of};
use crate::communities::{PEOPLE, home};
use crate::model::{Ends, lists_read};
use crate::settings::Query;
use draw::scene::{Ink, Token};
use explainer::words::count;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Path, Place, Style, Text, Track, faded};

pub const INDEX_COLOUR: Token = Token::Pink;
const CAPTION_WIDTH: Em = Em(10.4);
const MAX_LIST_WIDTH: Em = Em(1.1);
/// A list's card, as a share of its room.
const LIST_SIZE: f32 = 0.8;
/// The heights of the lines on a list's card, and their two ends, as shares of the card.
const LIST_LINES: [f32; 3] = [0.27, 0.5, 0.73];
const LIST_LINE_START: f32 = 0.22;
const LIST_LINE_END: f32 = 0.78;
/// The pages on each level of the index, from the root.
const INDEX_PAGES: [usize; 3] = [1, 4, 16];
/// A page of the index, as a share of a leaf's room.
const PAGE_SIZE: f32 = 0.55;

impl NetworkPicture<'_> {
    /// Draws a card for each list read. A search from both ends gets a second row, to compare with
    /// one end.
    pub(super) fn draw_lists(&mut self, area: Area) {
        let network = self.network;
        let line = LINE_HEIGHT * self.sketch.em;
        let read: Vec<_> =
            lists_read(network.levels()).map(|(side, _)| colour_of(side).into()).collect();
        match (self.settings.query, self.settings.ends) {
            (Query::Path, Ends::Both) => {
                let rows = area.flattened_to(2.0 * line + self.sketch.space.small);
                self.draw_cards(
                    rows.row(0, 2),
                    "one end",
                    &vec![faded(Token::Soft); network.lists_from_one_end],
                );
                self.draw_cards(rows.row(1, 2), "both ends", &read);
            }
            (Query::Path, Ends::One) => self.draw_cards(area.flattened_to(line), "one end", &read),
            _ => self.draw_cards(area.flattened_to(line), "read", &read),
        }
    }

    fn draw_cards(&mut self, row: Area, name: &str, inks: &[Ink]) {
        let em = self.sketch.em;
        let [caption, cards] = row.columns(0.0, [Track::fixed(CAPTION_WIDTH * em), Track::rest()]);
        let text = Text::soft(&format!("{name}:")).then(Text::name(&count(inks.len(), "list")));
        self.sketch.label(text, Place::starting_at(caption.left_middle()));
        let most = lists_read(&self.network.search.levels)
            .count()
            .max(self.network.lists_from_one_end)
            .max(1);
        let cards = cards.left_part(cards.w.min(most as f32 * (MAX_LIST_WIDTH * em)));
        let mut lines = Path::default();
        for (index, ink) in inks.iter().enumerate() {
            let card = cards.column(index, most).scaled(LIST_SIZE);
            self.sketch.rect(card, THIN, Style::filled(*ink));
            for y in LIST_LINES {
                lines = lines
                    .jump_to(card.point(LIST_LINE_START, y))
                    .line_to(card.point(LIST_LINE_END, y));
            }
        }

        if !inks.is_empty() {
            self.sketch.path(&lines, Style::line(Token::Card, HAIRLINE));
        }
    }

    /// A tree with its root at the bottom. Each lookup climbs through it to a person.
    pub(super) fn draw_index(&mut self, area: Area) {
        let [.., leaves] = INDEX_PAGES;
        let depth = INDEX_PAGES.len();

        // The page on this level that is on the way from the root to a leaf.
        let page = |level: usize, leaf: usize| {
            let room = area
                .row(depth - 1 - level, depth)
                .column(leaf * INDEX_PAGES[level] / leaves, INDEX_PAGES[level]);
            room.narrowed_to(area.w / leaves as f32).scaled(PAGE_SIZE)
        };

        // The people are sorted from left to right, so that few lookups cross each other.
        let across: Vec<_> = (0..PEOPLE).map(|person| home(person).0).collect();
        let leaf_of =
            |person| across.iter().filter(|x| **x < home(person).0).count() * leaves / across.len();
        let mut used = Vec::new();
        for person in self.network.index_lookups(self.settings.store) {
            let leaf = leaf_of(person);
            let end = self.place(person).down(self.radius);
            let wire = Path::at(page(depth - 1, leaf).top_middle()).sweep_upright_to(end);
            self.sketch.path(&wire, Style::line(INDEX_COLOUR, THIN));
            self.sketch.circle(end, THICK, Style::filled(INDEX_COLOUR));
            used.push(leaf);
        }

        // The whole tree in grey, and over it the paths that lookups have taken.
        let all = (0..leaves).map(|leaf| (leaf, Token::Line));
        for (leaf, colour) in all.chain(used.into_iter().map(|leaf| (leaf, INDEX_COLOUR))) {
            let pages = (0..depth).map(|level| page(level, leaf));
            self.sketch.path(
                &Path::through(pages.clone().map(|page| page.middle())),
                Style::line(colour, THIN),
            );
            for page in pages {
                self.sketch.rect(page, THIN, Style::filled(colour));
            }
        }

        self.sketch.label(
            Text::name("index").small().ink(INDEX_COLOUR),
            Place::aligned_in(area, 0.0, 1.0),
        );
    }
}
