//! Draws a bar chart of the responses so far, with misses stacked on hits. Each bar is a group of
//! files by their rank in popularity: 1, 2–3, 4–7 and so on.

use crate::world::World;
use draw::scene::Token;
use sketch::sizes::THIN;
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track, tint};

const MAX_BAR_WIDTH: Em = Em(6.0);
/// The scale reaches at least this many answers, so that the first ones look few.
const LEAST_TOP: u32 = 10;

pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let [legend, plot, axis] = area.rows(0.0, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    let hit = Style::filled(Token::Green);
    let miss = Style::filled(tint(Token::Gold)).outlined(Token::Gold, THIN);
    let title = Key::words(Text::soft("Responses by the file’s rank").or("By the file’s rank"));
    sketch.legend(
        legend,
        vec![title, Key::square(Text::soft("hit"), hit), Key::square(Text::soft("miss"), miss)],
    );

    let files = world.settings.files;
    let groups = files.max(1).ilog2() as usize + 1;
    let most = world.totals.by_rank.iter().map(|tally| tally.answers).fold(LEAST_TOP, u32::max);
    for (group, tally) in world.totals.by_rank.iter().take(groups).enumerate() {
        let column = plot
            .column(group, groups)
            .padded(sketch.space.medium, 0.0)
            .narrowed_to(MAX_BAR_WIDTH * sketch.em);
        let height = |answers: u32| column.h * answers as f32 / most as f32;
        let (misses, hits) =
            column.bottom_part(height(tally.answers)).split_bottom(height(tally.hits));
        sketch.rect(hits, 0.0, hit);
        sketch.rect(misses, 0.0, miss);

        let first = 1u32 << group;
        let last = (2 * first - 1).min(files);
        let ranks = if first == last { first.to_string() } else { format!("{first}–{last}") };
        let tick = axis.column(group, groups).padded(sketch.space.tiny, 0.0);
        sketch.label(Text::soft(&ranks).or(&format!("{first}…")).optional(), Place::inside(tick));
    }
}
