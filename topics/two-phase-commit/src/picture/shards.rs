//! A sketch of each database as a group of replicas, as in Spanner. The groups are not simulated.

use super::{Stage, parts};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Look, Place, Sketch, Style, Text, Track, WIRE};
use std::cmp::Ordering;

const COPIES: usize = 3;

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    if stage.layout.shards.is_empty() {
        return;
    }
    let Sketch { em, space, .. } = *sketch;
    let [title, groups] = stage.layout.shards.rows(space.tiny, [sketch.lines(1), Track::rest()]);
    sketch.label(
        Text::name("In Spanner, each is a group of replicas").or("In Spanner").small(),
        Place::left_in(title),
    );
    let groups = groups.grid(stage.setup.participants.into(), 1, stage.layout.padding);
    for (id, group) in stage.setup.participants().zip(groups.cells()) {
        sketch.rect(group, CARD_CORNER * em, Style::line(WIRE, THIN));
        let [copies, caption] =
            group.inset(space.small).rows(0.0, [Track::rest(), sketch.lines(1)]);
        let name = |copy: usize| format!("{}{}", stage.world.name(id), copy + 1);

        // While the database is down, its first copy is drawn as crashed and the second leads.
        let (leader, does) = if stage.world.is_up(id) { (0, "leads") } else { (1, "carries on") };
        for (copy, cell) in copies.grid(COPIES, 1, space.tiny).cells().enumerate() {
            let sign = cell.fitted(1.0);
            let look = match copy.cmp(&leader) {
                Ordering::Less => parts::CRASHED,
                Ordering::Equal => Look::Solid(Token::Blue),
                Ordering::Greater => Look::Tinted(Token::Blue),
            };
            sketch.database(sign, look, "");
            if copy < leader {
                parts::draw_crash_badge(sketch, sign);
            } else {
                let text = Text::name(&name(copy)).small().ink(look.text()).optional();
                sketch.label(text, Place::inside(sign.split_top(sign.h / 4.0).1));
            }
        }

        sketch.label(
            Text::new(&format!("{} {does}", name(leader))).small().optional(),
            Place::inside(caption),
        );
    }
}
