//! Draws the rule W + R > N. A row of N small replicas has a bar of length W above it, from the
//! left, and a bar of length R below it, from the right. Replicas under both bars are green. Beside
//! them is the sum. The user can drag the bars to change W and R.

use super::shown::Shown;
use crate::model::level::Level;
use crate::observer::event_texts::kind_text;
use crate::promise::{Overlap, Pool};
use crate::settings::MAX_QUORUM;
use crate::subjects::SETS;
use crate::subjects::SubjectKind;
use crate::types::OpKind;
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text};

const MAX_REPLICA_WIDTH: Em = Em(2.4);
const SUM_WIDTH: Em = Em(9.2);
/// In a narrower room, the sum is one small line under the bars.
const SIDE_BY_SIDE_FROM: Em = Em(13.0);
const BAR: Em = Em(0.45);
/// From the top of the bars to the middle of their caption.
const CAPTION_RISE: Em = Em(0.75);

/// Where the bars and the sum are drawn.
pub struct Rule {
    bars: Area,
    sum: Area,
    overlap: Overlap,
    /// The longest that a bar can be dragged.
    largest_quorum: usize,
}

impl Rule {
    pub fn new(sketch: &Sketch, shown: &Shown, area: Area) -> Rule {
        let em = sketch.em;
        let overlap = shown.overlap();
        let largest_quorum = shown.world.replicas(shown.key).len().min(MAX_QUORUM);
        let (bars, sum) = if overlap.refused.is_some() || shown.is_sparse() {
            (Area::default(), area)
        } else if area.w < SIDE_BY_SIDE_FROM * em {
            let (bars, sum) = area.split_bottom(em);
            (bars.padded(BAR * em, 0.0).moved(0.0, -sketch.space.medium), sum)
        } else {
            let (bars, rest) =
                area.split_left((MAX_REPLICA_WIDTH * em * f32::from(overlap.n)).min(area.w / 2.0));
            (bars, rest.left_part(rest.w.min(SUM_WIDTH * em)).moved(sketch.space.medium, 0.0))
        };
        Rule { bars, sum, overlap, largest_quorum }
    }

    /// The bar at `point`, if it can be dragged. It cannot if a consistency level sets its quorum.
    pub fn bar_at(&self, world: &World, point: Point) -> Option<OpKind> {
        let kind = if point.y < self.bars.middle().y { OpKind::Write } else { OpKind::Read };
        let is_near = !self.bars.is_empty() && self.bars.grown(self.bars.h / 3.0).contains(point);
        (is_near && is_by_number(world, kind)).then_some(kind)
    }

    /// The quorum whose bar ends nearest to `x`.
    pub fn quorum_at(&self, kind: OpKind, x: f32) -> usize {
        let length = if kind == OpKind::Write { x - self.bars.x } else { self.bars.right() - x };
        ((length / self.bars.w * f32::from(self.overlap.n) + 0.5) as usize)
            .min(self.largest_quorum)
            .max(1)
    }
}

/// Whether the quorum is set as a number, and not by a consistency level.
fn is_by_number(world: &World, kind: OpKind) -> bool {
    matches!(world.level(kind), Level::Count(_))
}

pub fn draw(sketch: &mut Sketch, shown: &Shown, area: Area) {
    if area.is_empty() {
        return;
    }
    let world = shown.world;
    let rule = Rule::new(sketch, shown, area);
    let overlap = rule.overlap;
    if let Some(kind) = overlap.refused {
        let text = Text::name(&format!("Too few replicas for a {}", kind_text(kind)))
            .or("Too few replicas");
        return sketch.label(text.ink(Token::Red).wrapping(), Place::left_in(area));
    }

    // While a bar is dragged, its length follows the pointer.
    let quorum = |kind: OpKind, now: u8| {
        let drag =
            shown.view.drag.filter(|drag| rule.bar_at(world, drag.from.into()) == Some(kind));
        drag.map_or(now.into(), |drag| rule.quorum_at(kind, drag.to.0))
    };
    let w = quorum(OpKind::Write, overlap.w);
    let r = quorum(OpKind::Read, overlap.r);
    let n = overlap.n.into();
    draw_sum(sketch, rule.sum, (w, r, n), overlap.pool);
    if rule.bars.is_empty() {
        return;
    }

    let thickness = BAR * sketch.em;
    let sets = worst_sets(shown, overlap.pool, (w, r, n));
    for nth in 0..n {
        let look = if sets.iter().all(|set| set.contains(&nth)) {
            Look::Solid(Token::Green)
        } else {
            Look::Plain
        };
        let cell = rule.bars.column(nth, n).padded(MEDIUM, thickness + sketch.space.small);
        sketch.database(cell.fitted(0.9), look, "");
    }

    let write = rule.bars.top_part(thickness);
    let read = rule.bars.bottom_part(thickness);
    // Each bar with the position of its knob: 1 is its right end, and 0 its left.
    let bars = [(OpKind::Write, write, 1.0), (OpKind::Read, read, 0.0)];
    for (set, (kind, row, end)) in bars.into_iter().enumerate() {
        let (name, colour) = SETS[set];
        for neighbours in sets[set].chunk_by(|left, right| left + 1 == *right) {
            let bar = neighbours
                .iter()
                .map(|nth| row.column(*nth, n))
                .reduce(Area::union)
                .unwrap_or_default();
            sketch.hit_area(
                bar.in_row(rule.bars.row(set, 2).padded(0.0, thickness / 2.0)).union(bar),
                SubjectKind::Set.subject(set as u32 + 1),
                name,
            );
            sketch.rect(bar, thickness, Style::filled(colour));
            if is_by_number(world, kind) {
                let knob = bar.padded(thickness / 2.0, 0.0).point(end, 0.5);
                sketch.circle(
                    knob,
                    0.9 * thickness,
                    Style::filled(Token::Card).outlined(colour, MEDIUM),
                );
            }
        }
    }
    // On a phone, the name of a data centre may need this room.
    sketch.label(
        Text::soft("worst case").optional(),
        Place::at(rule.bars.top_middle().up(CAPTION_RISE * sketch.em)),
    );
}

/// The positions in the row of `n` replicas that a write and a read take when they overlap least.
/// The replicas are in the order of their data centres, and a local level stays within its own. But
/// bars that can be dragged keep to the ends.
fn worst_sets(shown: &Shown, pool: Pool, (w, r, n): (usize, usize, usize)) -> [Vec<usize>; 2] {
    let world = shown.world;
    let can_drag = is_by_number(world, OpKind::Write) || is_by_number(world, OpKind::Read);
    let replicas_per_dc = world.replicas_per_dc(shown.key).map(usize::from);

    // Picks `size` positions, avoiding those that are `taken` as far as possible.
    let choose = |kind: OpKind, op, size: usize, taken: &[usize]| {
        let mut places: Vec<_> = (0..n).collect();
        if world.is_local(kind) && pool == Pool::Replicas && !can_drag {
            let dc = shown.dc_at_desk(kind, op);
            places = (replicas_per_dc.iter().take(dc).sum()
                ..replicas_per_dc.iter().take(dc + 1).sum())
                .collect();
        }
        if kind == OpKind::Read {
            places.reverse();
        }
        let (shared, free): (Vec<usize>, Vec<usize>) =
            places.into_iter().partition(|place| taken.contains(place));
        let chosen: Vec<_> = free.into_iter().chain(shared).take(size).collect();
        (0..n).filter(|place| chosen.contains(place)).collect::<Vec<_>>()
    };

    // A local read has less choice, so it picks first.
    if world.is_local(OpKind::Read) {
        let read = choose(OpKind::Read, shown.read, r, &[]);
        [choose(OpKind::Write, shown.write, w, &read), read]
    } else {
        let write = choose(OpKind::Write, shown.write, w, &[]);
        let read = choose(OpKind::Read, shown.read, r, &write);
        [write, read]
    }
}

fn draw_sum(sketch: &mut Sketch, area: Area, (w, r, n): (usize, usize, usize), pool: Pool) {
    let (sign, verdict) = match (w + r).cmp(&n) {
        std::cmp::Ordering::Greater => (">", Token::Ink),
        std::cmp::Ordering::Equal => ("=", Token::Red),
        std::cmp::Ordering::Less => ("<", Token::Red),
    };
    let pool_name = match pool {
        Pool::Replicas => "N".into(),
        Pool::DataCentre(dc) => format!("centre {}", dc + 1),
        Pool::WithStandIns => "nodes".into(),
    };

    let terms = [
        (w.to_string(), "W", Token::Orange),
        ("+".into(), "", Token::Soft),
        (r.to_string(), "R", Token::Blue),
        (sign.into(), "", verdict),
        (n.to_string(), &*pool_name, Token::Ink),
    ];

    // Each term has its name below it, if there is room for two lines.
    let line = LINE_HEIGHT * sketch.em;
    for (nth, (term, name, colour)) in terms.iter().enumerate() {
        let column = area.column(nth, terms.len());
        if area.h < 2.0 * line {
            sketch.label(Text::name(term).ink(*colour), Place::inside(column));
            continue;
        }
        let (above, below) = column.split_bottom(line);
        let text = if name.is_empty() {
            Text::new(term).scaled(1.2)
        } else {
            Text::name(term).scaled(2.0)
        };
        sketch.label(text.ink(*colour).shrinking(), Place::inside(above));
        sketch.label(Text::new(name).ink(*colour), Place::inside(below.padded(-column.w, 0.0)));
    }
}
