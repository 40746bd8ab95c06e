//! The optional charts at the bottom of the picture: the backlog and the workers over time, and the
//! funnel, whose bars show how many messages were queued, sent, delivered and opened.

use super::count_label;
use super::layout::Layout;
use crate::readouts::funnel;
use crate::world::{Lane, Sample, World};
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::CELL_CORNER;
use sketch::{Area, Band, Em, Place, Series, Size, Sketch, Style, Text, TimeChart, Track};

/// The time axis grows in steps of this length.
const SPAN_STEP: Micros = 300 * SECOND;
const MOST_POINTS: usize = 300;

/// One value of a lane over time, thinned out to about `MOST_POINTS` and ending with the present.
fn history(
    world: &World,
    lane: &Lane,
    at: Micros,
    value_of: fn(Sample) -> u32,
) -> Vec<(Micros, f64)> {
    let step = world.samples.len().div_ceil(MOST_POINTS).max(1);
    let thinned = world.samples.iter().step_by(step);
    let past = thinned.map(|(time, samples)| (*time, samples[lane.channel as usize]));
    let present = (at, Sample::of(lane));
    past.chain([present]).map(|(time, sample)| (time, f64::from(value_of(sample)))).collect()
}

fn draw_chart(
    sketch: &mut Sketch,
    area: Area,
    at: Micros,
    title: &str,
    series: &[Series],
    bands: &[Band],
) {
    let to = at.max(1).next_multiple_of(SPAN_STEP);
    sketch.time_chart(
        area,
        &TimeChart { title, from: 0, to, series, least_top: 10.0, limit: None, bands },
    );
}

/// Draws the chart of the backlog. With an autoscaler, a chart of the workers is drawn beside it,
/// or instead of it in a narrow picture.
pub fn draw_over_time(sketch: &mut Sketch, world: &World, at: Micros, layout: &Layout) {
    let area = layout.backlog;
    if world.settings.scale == 0 {
        draw_backlog(sketch, world, at, area);
    } else if sketch.size == Size::Phone {
        draw_workers(sketch, world, at, area);
    } else {
        draw_backlog(sketch, world, at, area.column(0, 2));
        draw_workers(sketch, world, at, area.column(1, 2));
    }
}

fn draw_backlog(sketch: &mut Sketch, world: &World, at: Micros, area: Area) {
    let lines: Vec<_> = world
        .lanes()
        .map(|lane| (lane.channel, history(world, lane, at, |sample| sample.backlog)))
        .collect();
    let series: Vec<_> = lines
        .iter()
        .zip([Token::Blue, Token::Green, Token::Gold])
        .map(|((channel, values), colour)| Series {
            label: channel.noun(),
            colour,
            is_filled: lines.len() == 1,
            values,
        })
        .collect();

    let bands: Vec<_> = world
        .outages
        .iter()
        .map(|&(from, until)| Band { from, until: at.min(until), label: "down" })
        .collect();
    draw_chart(sketch, area, at, "batches that wait", &series, &bands);
}

fn draw_workers(sketch: &mut Sketch, world: &World, at: Micros, area: Area) {
    let Some(lane) = world.lanes().find(|lane| world.settings.audience(lane.channel) > 0) else {
        return;
    };
    let all = history(world, lane, at, |sample| sample.workers);
    let busy = history(world, lane, at, |sample| sample.busy);
    let series = [
        Series { label: "all", colour: Token::Ink, is_filled: false, values: &all },
        Series { label: "busy", colour: Token::Blue, is_filled: true, values: &busy },
    ];
    draw_chart(sketch, area, at, &format!("{} workers", lane.channel.noun()), &series, &[]);
}

pub fn draw_funnel(sketch: &mut Sketch, world: &World, area: Area) {
    // The columns do not depend on the figures, so that the bars do not move.
    const NAMES_WIDTH: Em = Em(5.2);
    const FIGURES_WIDTH: Em = Em(6.0);
    let funnel = funnel(world);
    // The name, the number of messages, and the opacity of the bar.
    let stages = [
        ("queued", funnel.queued, 70),
        ("sent", funnel.sent, 120),
        ("delivered", funnel.delivered, 180),
        ("opened", funnel.opened, 255),
    ];

    let tracks = [
        Track::fixed(NAMES_WIDTH * sketch.em),
        Track::rest(),
        Track::fixed(FIGURES_WIDTH * sketch.em),
    ];
    let [names, bars, figures] = area.columns(sketch.space.small, tracks);
    for (index, (name, messages, alpha)) in stages.into_iter().enumerate() {
        let row = area.row(index, stages.len());
        sketch.label(Text::name(name).small(), Place::left_in(names.in_row(row)));
        sketch.label(count_label(messages, ""), Place::right_in(figures.in_row(row)));
        let bar =
            bars.in_row(row).narrowed_to(bars.w * messages as f32 / funnel.queued.max(1) as f32);
        let style = Style::filled(Ink::with_alpha(Token::Blue, alpha));
        sketch.rect(bar.padded(0.0, sketch.space.tiny), CELL_CORNER * sketch.em, style);
    }
}
