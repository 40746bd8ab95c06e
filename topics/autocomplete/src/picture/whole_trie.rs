//! A large trie from afar: a fan under its root, in which each branch is as wide as its share of
//! the queries.

use super::trie::{Visits, draw_list};
use super::{Note, SEARCHED, SUGGESTED, WALKED, short_quote};
use crate::model::ROOT;
use crate::service::Service;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, tint};
use steps::Moment;

/// The paths of about this many queries are drawn, up to this many letters.
const PATHS: u32 = 40;
const LETTERS: usize = 8;
/// The distance of the first letters from the root, as a share of the fan's radius.
const FIRST_RING: f32 = 0.36;
/// The fan's opening angle, as a share of a full turn.
const OPENING_TURNS: f32 = 0.42;
const NODE_RADIUS: Em = Em(0.95);
const DOT_RADIUS: Em = Em(0.16);

pub(super) fn draw(sketch: &mut Sketch, area: Area, moment: &Moment<Service>) -> Note {
    let service = moment.after;
    let trie = &moment.after.trie;
    let visits = Visits::of(moment);
    let radius = NODE_RADIUS * sketch.em;
    let (_, fan) = area.split_top(2.0 * radius);
    let all = trie.queries().len().max(1) as u32;

    // A query's index in the sorted list gives the angle. `reach` is 0 at the root, 1 at the rim.
    let point = |query: f32, reach: f32| {
        let unit =
            Point::new(0.0, 0.0).on_circle(reach, 0.5 + OPENING_TURNS * (0.5 - query / all as f32));
        fan.point(0.5 + unit.x / 2.0, unit.y)
    };
    let depth = |node: u32| trie.prefix(node).chars().count().min(LETTERS);
    let ring = |index: usize| FIRST_RING + (1.0 - FIRST_RING) * index as f32 / LETTERS as f32;
    // A node is drawn in the middle of its queries, on the ring for its depth.
    let at = |node: u32| {
        let queries = trie.node(node).queries;
        point(
            (queries.start + queries.end) as f32 / 2.0,
            depth(node).checked_sub(1).map_or(0.0, ring),
        )
    };

    // Tint the wedge of the subtree that the walk has reached. Its rim is drawn in eight segments.
    let reached = visits.walked.last().copied();
    let below = trie.node(reached.unwrap_or(ROOT)).queries;
    let rim =
        |eighth: u8| point(below.start as f32 + below.len() as f32 * f32::from(eighth) / 8.0, 1.0);
    if let Some(node) = reached {
        let [first, last] =
            [below.start, below.end].map(|query| point(query as f32, ring(depth(node))));
        let wedge = (0..=8)
            .fold(Path::through([last, at(node), first]), |path, eighth| path.line_to(rim(eighth)));
        sketch.path(
            &wedge.close(),
            Style::filled(tint(if visits.searched.is_empty() { WALKED } else { SEARCHED })),
        );
    }

    draw_branches(sketch, service, &visits, &at);
    sketch.circle(at(ROOT), radius / 2.0, Style::filled(Token::Soft));
    sketch.label(
        Text::name(&format!("a trie of {}", count(trie.nodes().len().saturating_sub(1), "node"))),
        Place::above(at(ROOT).up(radius / 2.0)),
    );

    // Highlight the node that the walk has reached.
    let Some(node) = reached else {
        return Note::plain(Text::note("Every lookup starts at the root."));
    };
    let disc = Area::of_disc(at(node), radius);
    let look = Look::Solid(WALKED);
    sketch.line(at(ROOT), at(node), Style::line(WALKED, THICK));
    sketch.rect(disc, radius, look.style());
    sketch.label(Text::name(trie.label(node)).ink(look.text()), Place::at(at(node)));
    let prefix = short_quote(trie.prefix(node));
    if !trie.design.has_lists {
        let nodes = count(visits.searched.len(), "node");
        return Note::pointing_at(
            rim(4),
            Text::note(&format!("It searches {nodes} below {prefix}.")),
        );
    }

    let card = Area::around(at(node).moved(2.5 * radius, radius), 2.6 * radius, 3.4 * radius);
    sketch.rect(
        card,
        CELL_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(SUGGESTED, THICK),
    );
    draw_list(sketch, card.inset(radius / 2.0), trie.list(node).len(), SUGGESTED);
    sketch.label(
        Text::tag(&format!("top {}", trie.list(node).len()), Look::Solid(SUGGESTED)),
        Place::right_of(card),
    );
    Note::pointing_at(
        rim(4),
        Text::note(&format!("{prefix} has its list, so none of this is read.")),
    )
}

/// Draws the paths of an evenly spaced sample of the queries. `at` gives a node's position.
fn draw_branches(
    sketch: &mut Sketch,
    service: &Service,
    visits: &Visits,
    at: &dyn Fn(u32) -> Point,
) {
    let trie = &service.trie;
    let stride = (trie.queries().len() as u32 / PATHS).max(1);
    let mut open = vec![ROOT];
    while let Some(parent) = open.pop() {
        for child in trie.children(parent) {
            let queries = trie.node(child).queries;
            let has_sampled_query = queries.start.next_multiple_of(stride) < queries.end;
            if has_sampled_query && trie.prefix(parent).chars().count() < LETTERS {
                let (ink, width) =
                    visits.colour(child).map_or((Token::Line, THIN), |colour| (colour, MEDIUM));
                sketch.line(at(parent), at(child), Style::line(ink, width));
                sketch.circle(at(child), DOT_RADIUS * sketch.em, Style::filled(ink));
                open.push(child);
            }
        }
    }
}
