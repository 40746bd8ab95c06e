//! Draws the leaderboard as a skip list.
//!
//! Each member is a *tower* with a block for each of its levels, above its score and name. Arrows
//! are the links, and a search is drawn over them in blue. At the bottom, a bar for each link that
//! the search has followed shows how their spans add up to the member's *place*, counted from 1.
//! With many members, towers shrink to lines, and the crowded lower levels become solid *bands*.

use super::{PointedNote, draw_tile, make_clickable};
use crate::lab::console::Console;
use crate::lab::items::Item;
use crate::model::numbers::score_text;
use crate::model::protocol::printable;
use crate::model::skip_list::Node;
use crate::model::sorted_set::SortedSet;
use draw::scene::Token;
use explainer::words::{count, number, shortened};
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track, faded};

const MAX_LEVEL_HEIGHT: Em = Em(6.5);
const HEAD_WIDTH: Em = Em(2.0);
const SCORE_HEIGHT: Em = Em(2.5);
const BAR_HEIGHT: Em = Em(0.55);
/// In a narrower column, a tower is only a line.
const MIN_COLUMN_WIDTH: Em = Em(1.0);
/// Towers that would be closer than this merge into a band.
const LEAST_GAP: Em = Em(0.3);
/// The player who is highlighted until the first command.
const FIRST_PLAYER: &[u8] = b"owl";
const TOWER_SHARE: f32 = 0.58;

pub struct Board<'a> {
    pub console: &'a Console,
    pub set: &'a SortedSet,
    pub items: &'a [Item],
    /// Without this, only the player of the command has its name.
    pub has_names: bool,
    pub highlights_first_player: bool,
}

impl Board<'_> {
    fn is_highlighted(&self, node: &Node) -> bool {
        self.highlights_first_player && node.member == FIRST_PLAYER
    }
}

/// Where the towers are drawn. The list's head has place 0.
struct Towers {
    head: Area,
    members: Area,
    count: usize,
    levels: usize,
}

impl Towers {
    fn column(&self, place: usize) -> Area {
        if place == 0 {
            self.head
        } else if place > self.count {
            // Where a link after the last member ends.
            self.members.right_part(0.0)
        } else {
            self.members.column(place - 1, self.count)
        }
    }

    fn block(&self, place: usize, level: usize) -> Area {
        let cell = self.column(place).row(self.levels - 1 - level, self.levels);
        cell.narrowed_to(cell.w.min(self.head.w * 1.5) * TOWER_SHARE).padded(0.0, HAIRLINE)
    }

    fn link(&self, from: usize, to: usize, level: usize) -> (Point, Point) {
        (self.block(from, level).middle(), self.block(to, level).left_middle())
    }
}

pub fn draw(sketch: &mut Sketch, body: Area, board: &Board, motion: f32) -> PointedNote {
    let Board { console, set, .. } = *board;
    let em = sketch.em;
    let count = set.list.count();
    let levels = set.list.head().links.len();
    let column_width = (body.w - HEAD_WIDTH * em) / count as f32;
    let is_detailed = column_width >= MIN_COLUMN_WIDTH * em;
    // On average, each level has a quarter of the nodes of the level below.
    let gap_on = |level: usize| column_width * (1_u64 << (2 * level.min(16))) as f32;
    let bands = (0..levels).take_while(|level| gap_on(*level) < LEAST_GAP * em).count();
    let tracks = [
        Track::rest().at_most(MAX_LEVEL_HEIGHT * em * levels as f32),
        Track::fixed((SCORE_HEIGHT * em).min(column_width)).only_if(is_detailed),
        sketch.lines(1).only_if(is_detailed),
        Track::fixed(BAR_HEIGHT * em).only_if(!console.line.is_empty()),
        sketch.lines(1).only_if(!console.line.is_empty()),
    ];
    let [field, scores, names, bars, footer] = body.rows(sketch.space.small, tracks);
    let (head, members) = field.split_left(HEAD_WIDTH * em);
    let towers = Towers { head, members, count, levels };

    for level in 0..bands {
        let band = members.in_row(towers.block(0, level));
        sketch.rect(band, THICK, Style::filled(if level == 0 { Token::Line } else { Token::Wash }));
    }
    for (place, node) in std::iter::once(set.list.head()).chain(set.list.iter()).enumerate() {
        if is_detailed && place > 0 {
            let rows = [field, scores, names].map(|row| towers.column(place).in_row(row));
            draw_member(sketch, rows, place, node, board);
        }
        if is_detailed || place == 0 {
            draw_tower(sketch, &towers, place, node, board);
        } else if node.links.len() > bands {
            let top = towers.block(place, node.links.len() - 1).top_middle();
            sketch.line(
                top,
                towers.block(place, bands).bottom_middle(),
                Style::line(faded(Token::Soft), THIN),
            );
        }
    }
    if bands > 0 {
        draw_level_sizes(sketch, &towers, set, bands);
    }

    draw_search(sketch, &towers, console, motion);
    if !is_detailed
        && let Some(place) = console.place()
        && let Some(node) = node_at(set, place)
    {
        let name = Text::tag(&shortened(&printable(&node.member), 6), Look::Solid(Token::Blue));
        sketch.label(name.optional(), Place::at(towers.block(place, 0).middle()));
    }
    for jump in console.jumps() {
        let bar = towers.column(jump.from + 1).union(towers.column(jump.to)).in_row(bars);
        sketch.rect(
            bar.padded(THIN.min(bar.w / 4.0), 0.0),
            bar.h.min(bar.w) / 2.0,
            Style::filled(Token::Blue),
        );
    }
    draw_sum(sketch, footer, console);
    note(&towers, console, set)
}

fn node_at(set: &SortedSet, place: usize) -> Option<&Node> {
    set.list.iter().nth(place.checked_sub(1)?)
}

/// Labels the levels of a crowded list with their numbers of nodes.
fn draw_level_sizes(sketch: &mut Sketch, towers: &Towers, set: &SortedSet, bands: usize) {
    // The top level is left free for the search's longest jump.
    for level in 0..bands.max(towers.levels.saturating_sub(1)) {
        let nodes = set.list.iter().filter(|node| node.links.len() > level).count();
        let label = count(nodes, if level == 0 { "player" } else { "node" });
        let row = towers.members.in_row(towers.block(0, level)).padded(sketch.em, 0.0);
        sketch.label(Text::tag(&label, Look::Plain).optional(), Place::left_in(row));
    }
}

/// Points at the leader before the first command, at the new node after `ZADD`, and otherwise at
/// the search's longest jump.
fn note(towers: &Towers, console: &Console, set: &SortedSet) -> PointedNote {
    let top_of = |place: usize, node: &Node| towers.block(place, node.links.len() - 1).top_middle();
    if console.line.is_empty() {
        let leader = set.list.iter().last()?;
        let score = score_text(leader.score());
        let text = format!("The last node leads: {score} is the score to beat.");
        return Some((text, top_of(towers.count, leader)));
    }
    if console.line.starts_with("ZADD")
        && let Some(place) = console.place()
    {
        let text = format!("This node now stands at place {}.", number(place));
        return Some((text, top_of(place, node_at(set, place)?)));
    }

    let jump = console.jumps().max_by_key(|jump| jump.to - jump.from)?;
    let span = jump.to - jump.from;
    if span <= 1 {
        return None;
    }
    let (from, to) = towers.link(jump.from, jump.to, jump.level);
    let text = format!("This link spans {} places. The search adds up the spans.", number(span));
    Some((text, from.along(to, 0.8)))
}

/// A node's blocks, and those of its links that the search has not looked at.
fn draw_tower(sketch: &mut Sketch, towers: &Towers, place: usize, node: &Node, board: &Board) {
    for (level, link) in node.links.iter().enumerate() {
        let mut on_level = board.console.probes.iter().filter(|probe| probe.level == level);
        let is_probed = on_level.clone().any(|probe| probe.from == place);
        let is_visited = is_probed || on_level.any(|probe| probe.is_taken && probe.to == place);
        let is_blue = is_visited || board.is_highlighted(node);
        let look = if is_blue { Look::Tinted(Token::Blue) } else { Look::Plain };
        draw_tile(sketch, towers.block(place, level), look);
        let (from, to) = towers.link(place, place + link.span, level);
        sketch.dots([from], THICK, faded(Token::Ink));
        if link.next.is_some() && !is_probed {
            sketch.arrow(from, to, Style::line(faded(Token::Ink), HAIRLINE));
        }
    }
}

/// A member's score in a circle, and its name below.
fn draw_member(
    sketch: &mut Sketch,
    [tower, score, name]: [Area; 3],
    place: usize,
    node: &Node,
    board: &Board,
) {
    let console = board.console;
    make_clickable(sketch, tower.union(name), board.items, &node.member);
    let is_found = console.place() == Some(place) || board.is_highlighted(node);
    let look = if is_found {
        Look::Solid(Token::Blue)
    } else if console.jumps().any(|jump| jump.to == place) {
        Look::Tinted(Token::Blue)
    } else {
        Look::Plain
    };
    let member = shortened(&printable(&node.member), 6);

    // A phone has room only for the scores that the search has compared, or for every second one.
    let is_passed_over = if console.probes.is_empty() {
        place % 2 == 1
    } else {
        console.probes.iter().all(|probe| probe.to != place)
    };
    if sketch.size == Size::Phone && is_passed_over && !is_found {
        return sketch.dots([score.middle()], THICK, faded(Token::Soft));
    }
    sketch.circle(score.middle(), score.h / 2.0 - HAIRLINE, look.style());
    sketch.label(
        Text::new(&score_text(node.score())).or("…").small().ink(look.text()).optional(),
        Place::inside(score),
    );

    let shows_all_names = board.has_names && sketch.size != Size::Phone;
    if shows_all_names || is_found || console.line.ends_with(&member) {
        let ink = if is_found { Token::Blue } else { Token::Soft };
        let text = Text::soft(&member).or(&shortened(&member, 2)).ink(ink);
        sketch.label(text.optional(), Place::at(name.middle()));
    }
}

/// A link that the search follows is a blue arrow with its span. One that leads too far is dashed,
/// and the search goes one level down instead.
fn draw_search(sketch: &mut Sketch, towers: &Towers, console: &Console, motion: f32) {
    let taken = Style::line(Token::Blue, THICK);
    let first_overshoot = console.probes.iter().position(|probe| !probe.is_taken && probe.from > 0);
    for (index, probe) in console.probes.iter().enumerate() {
        let is_moving = console.reply.is_none() && index + 1 == console.probes.len();
        let share = if is_moving { motion } else { 1.0 };
        let (from, to) = towers.link(probe.from, probe.to, probe.level);
        if probe.is_taken {
            sketch.arrow(from, from.along(to, share), taken);
            let span =
                Text::name(&format!("+{}", probe.to - probe.from)).ink(Token::Blue).optional();
            let gap = Area::between(towers.block(probe.from, probe.level).right_middle(), to);
            if gap.w > sketch.width_of(&span) + sketch.space.medium {
                sketch.label(span.on_patch(), Place::above(gap).or(Place::below(gap)));
            }
        } else {
            let to = if probe.to > towers.count {
                towers.block(probe.from.max(towers.count.saturating_sub(1)), probe.level).middle()
            } else {
                to
            };
            sketch.line(from, to, Style::line(Token::Orange, THIN).dashed());
            if first_overshoot == Some(index) {
                let words =
                    Text::soft("too far: go down").or("too far").ink(Token::Orange).optional();
                sketch.label(words, Place::above(from.along(to, 0.5)).within(to.x - from.x));
            }
            let below = towers.block(probe.from, probe.level.saturating_sub(1)).middle();
            sketch.line(from, from.along(below, share), taken);
        }
        sketch.dots([from], THICK + THIN, Token::Blue);
    }
}

/// Writes a sum such as "8 + 3 + 1 = place 12".
fn draw_sum(sketch: &mut Sketch, row: Area, console: &Console) {
    let Some(last) = console.jumps().last() else { return };
    let spans: Vec<_> = console.jumps().map(|jump| number(jump.to - jump.from)).collect();
    let place = number(last.to);
    let sum = if spans.len() > 6 {
        format!("{} to place {place}", count(spans.len(), "hop"))
    } else {
        format!("{} = place {place}", spans.join(" + "))
    };
    let remark = if console.line.starts_with("ZRANK") { "(reply counts from 0)" } else { "" };
    let text = Text::name(&sum).ink(Token::Blue).then(Text::soft(remark).optional());
    sketch.label(text, Place::inside(row));
}
