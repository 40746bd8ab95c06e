//! An experiment beside the run, as three bar charts. Each request goes to the emptiest of one, two
//! or three random servers, and never finishes. The fullest server is red.

use crate::readouts::loads_after_random_choices;
use draw::scene::Token;
use sketch::{Area, Path, Place, Sketch, Style, Text, Track, faded};

const SERVERS: usize = 30;
const SEED: u64 = 1;
/// A bar's share of its column.
const BAR_WIDTH: f32 = 0.75;

pub fn draw(sketch: &mut Sketch, area: Area) {
    let trials = [(1, "1 choice"), (2, "2 choices"), (3, "3 choices")]
        .map(|(choices, name)| (name, loads_after_random_choices(choices, SERVERS, SEED)));
    let top = trials.iter().flat_map(|(_, loads)| loads).copied().fold(1, u64::max);
    for ((name, loads), panel) in
        trials.iter().zip(area.grid(trials.len(), 1, sketch.space.huge).cells())
    {
        let [plot, title, result] =
            panel.rows(0.0, [Track::rest(), sketch.lines(1), sketch.lines(1)]);
        let Some((fullest, most)) = loads.iter().enumerate().max_by_key(|(_, load)| **load) else {
            continue;
        };

        // Each bar is a thick line, so that all bars together are one shape.
        let add_bar = |path: Path, server: usize| {
            let bar = plot
                .column(server, SERVERS)
                .bottom_part(plot.h * loads[server] as f32 / top as f32);
            path.jump_to(bar.bottom_middle()).line_to(bar.top_middle())
        };
        let width = BAR_WIDTH * plot.w / SERVERS as f32;
        sketch.path(
            &(0..SERVERS).fold(Path::default(), add_bar),
            Style::line(faded(Token::Soft), width),
        );
        sketch.path(&add_bar(Path::default(), fullest), Style::line(Token::Red, width));

        sketch.label(Text::name(name).small(), Place::inside(title));
        let words = Text::new(&format!("fullest server: {most}")).or(&format!("fullest: {most}"));
        sketch.label(words.small().ink(Token::Red), Place::inside(result));
    }
}
