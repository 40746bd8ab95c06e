//! Draws the analysis of an imported trace, from top to bottom: miss-ratio curves, key popularity
//! with a Zipf fit, and two small tables. Lengths are in pixels, and each function that draws a
//! block returns the y below it.

use crate::import::answer::{Answer, WANTED, entries, lru};
use crate::model::curves::{OPTIMAL, line_name};
use crate::readouts::miss_ratios;
use crate::subjects::SubjectKind;
use draw::chart::{Axis, curves};
use draw::scene::{Scene, Token};
use explainer::words::{bytes, percent_number, shortened};
use explainer::{View, grouped};
use sim::decimal::fixed;
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Area, Path, Place, Point, Sketch, Style, Text};
use std::rc::Rc;

/// The sheet is this high until its content is known.
const ENDLESS: f32 = 10_000.0;
/// The margin of the picture.
const EDGE: f32 = 12.0;
/// The height of a table's row.
const ROW: f32 = 19.0;
/// The minimum picture width for showing the two tables side by side instead of stacked.
const WIDE: f32 = 620.0;
/// The width of a wide letter, for estimating how many fit into a line.
const WIDE_LETTER: f32 = 10.0;
const NARROW_TABLE: f32 = 440.0;
/// Where the columns of the best policy, LRU and the optimum end, as shares of the table's width.
const COLUMN_ENDS: [f32; 3] = [0.58, 0.79, 1.0];
/// The bottom of the popularity chart, a little below one request.
const LOWEST_COUNT: f64 = 0.7;
/// The popularity chart has about this many dots at most.
const MAX_DOTS: usize = 160;

pub fn scene(answer: &Answer, width: f32) -> Scene {
    let width = width.clamp(280.0, 900.0);
    let mut sketch = Sketch::new(&View::sized(width, ENDLESS));
    let mut charts = Scene::default();

    let mut y = draw_heading(&mut sketch, EDGE, EDGE, "Misses by cache size");
    let (x_axis, y_axis) = miss_ratios::axes(u64::from(answer.trace.keys));
    let height = if width < WIDE { 380.0 } else { 320.0 };
    let rect = (EDGE, y, width - EDGE, y + height);
    curves::draw(
        Rc::make_mut(&mut charts.base),
        rect,
        &x_axis,
        &y_axis,
        answer.size_with_widest_gap(),
        &miss_ratios::lines(&answer.curves, None),
    );
    let replayed = if answer.has_writes() {
        " Only reads count as misses. Writes put their keys in the cache, and deletions and \
         expiry remove keys."
    } else {
        ""
    };
    let text = format!(
        "Each eviction policy handles the whole trace, beginning with an empty cache, with \
         entries of equal size.{replayed} Bélády’s optimum knows the future. The list shows the \
         misses at the size where LRU is farthest from the optimum."
    );
    y = paragraph(&mut sketch, &text, (EDGE, y + height + 4.0), width - 2.0 * EDGE);

    y = draw_heading(&mut sketch, EDGE, y + 14.0, "How popular the keys are");
    let height = if width < WIDE { 210.0 } else { 240.0 };
    draw_popularity(&mut sketch, &mut charts, answer, (EDGE, y, width - EDGE, y + height));
    let how = match answer.zipf {
        Some(_) => " The exponent is the maximum-likelihood estimate for the counted ranks.",
        None => "",
    };
    let text = format!("{}.{}{how}", answer.popular(), answer.zipf_sentence());
    y = paragraph(&mut sketch, &text, (EDGE, y + height + 4.0), width - 2.0 * EDGE) + 14.0;

    let half = if width < WIDE { width - 2.0 * EDGE } else { (width - 2.0 * EDGE) * 0.6 - 14.0 };
    let first_bottom = draw_needed_sizes(&mut sketch, answer, (EDGE, y), half);
    let (left, top) =
        if width < WIDE { (EDGE, first_bottom + 14.0) } else { (EDGE + half + 28.0, y) };
    let second_bottom = draw_working_sets(&mut sketch, answer, (left, top), width - EDGE - left);
    Scene {
        width,
        height: libm::ceilf(first_bottom.max(second_bottom) + EDGE),
        base: charts.base,
        ..sketch.finish()
    }
}

/// Draws a heading and returns the y coordinate below it.
fn draw_heading(sketch: &mut Sketch, x: f32, y: f32, text: &str) -> f32 {
    sketch.label(Text::name(text), Place::starting_at(Point::new(x, y + ROW / 2.0)));
    y + 26.0
}

/// Draws the number of requests by rank, with logarithmic axes, and Zipf's law as a line.
fn draw_popularity(
    sketch: &mut Sketch,
    charts: &mut Scene,
    answer: &Answer,
    rect: (f32, f32, f32, f32),
) {
    let popularity = &answer.popularity;
    let corners = popularity.rank_frequency_points();
    let most = corners.first().map_or(1, |(_, count)| *count);
    let ranks = popularity.keys.max(2) as f64;
    // Keys with equally many requests form a step of the curve. Only the first and the last key of
    // each visible step get a dot, so that the dots can be told apart.
    let mut dots: Vec<(f64, f64)> = Vec::new();
    let least = libm::log(ranks) / MAX_DOTS as f64;
    let far = |from: f64, to: f64| libm::log(to / from) >= least;
    for (i, (rank, count)) in corners.iter().enumerate() {
        let x = *rank as f64;
        let y = f64::from(*count);
        let before_gap = corners.get(i + 1).is_none_or(|next| far(x, next.0 as f64));
        if before_gap || dots.last().is_none_or(|last| far(last.0, x)) {
            dots.push((x, y));
        }
    }

    let zipf_count = |rank: f64| answer.zipf.map(|zipf| zipf.expected(rank, popularity));
    let top = zipf_count(1.0).unwrap_or(1.0).max(f64::from(most));
    let x = Axis {
        label: "rank of the key".into(),
        log: true,
        min: 1.0,
        max: ranks,
        ticks: Vec::new(),
    };
    let y = Axis {
        label: "requests for the key".into(),
        log: true,
        min: LOWEST_COUNT,
        max: top * 1.3,
        ticks: Vec::new(),
    };
    let Some(plot) = curves::axes(Rc::make_mut(&mut charts.base), rect, &x, &y, 0.0) else {
        return;
    };

    let place = |rank, count| Point::from(plot.place(rank, count));
    if let Some(zipf) = answer.zipf {
        let ranks = (0..=60).map(|step| libm::exp(libm::log(ranks) * f64::from(step) / 60.0));
        let points = ranks.filter_map(|rank| {
            let count = zipf_count(rank)?;
            (count >= LOWEST_COUNT).then(|| place(rank, count))
        });
        let line = Path::through(points);
        sketch.path(&line, Style::line(Token::Orange, MEDIUM).dashed());
        let label = Text::name(&format!("Zipf, exponent {}", fixed(zipf.exponent, 2)))
            .small()
            .ink(Token::Orange);
        let beside = line.point_at(0.4).moved(EDGE, -EDGE);
        sketch.label(
            label,
            Place::starting_at(Point { y: beside.y.max(rect.1 + 2.0 * ROW), ..beside }),
        );
    }
    sketch.path(
        &Path::through(dots.iter().map(|&(rank, count)| place(rank, count))),
        Style::line(Token::Blue, THIN),
    );
    for (rank, count) in dots {
        let label = format!("rank {}: {} requests", grouped(rank as i64), grouped(count as i64));
        sketch.hit_area(place(rank, count).into(), SubjectKind::Rank.subject(rank as u32), &label);
        sketch.circle(place(rank, count), THICK, Style::filled(Token::Blue));
    }
}

/// Writes a table's row: its name, and cells that end at shares of its width. Returns the y below
/// it.
fn row(
    sketch: &mut Sketch,
    (x, y): (f32, f32),
    w: f32,
    name: Text,
    cells: Vec<(f32, Text)>,
) -> f32 {
    let area = Area { x, y, w, h: ROW };
    sketch.label(name.small(), Place::left_in(area));
    // Where a narrow table has no room for a cell, the whole row of cells goes under its name.
    let area = if w < NARROW_TABLE && cells.len() > 1 { area.moved(0.0, ROW) } else { area };
    for (end, text) in cells {
        let end = area.point(end, 0.5);
        sketch.label(text.small(), Place::ending_at(end).or(Place::ending_at(end.up(ROW))));
    }
    area.bottom()
}

/// Draws a table that says how many entries a cache needs for a hit ratio: with the best policy,
/// with LRU, and with the optimum.
fn draw_needed_sizes(
    sketch: &mut Sketch,
    answer: &Answer,
    (left, top): (f32, f32),
    width: f32,
) -> f32 {
    let mut y = draw_heading(sketch, left, top, "Entries needed for a hit ratio");
    let cells = |texts: [Text; 3]| COLUMN_ENDS.into_iter().zip(texts).collect::<Vec<_>>();
    y = row(
        sketch,
        (left, y),
        width,
        Text::soft("hits"),
        cells(["best policy", "LRU", line_name(OPTIMAL)].map(Text::soft)),
    );

    // A row for each target that can be reached, and one for the highest possible hit ratio.
    let figure = |n: Option<f64>| n.map_or("–".to_string(), entries);
    let most = answer.max_hit_ratio();
    let reached = WANTED.into_iter().filter(|hits| *hits < most).chain([most]);
    for hits in reached {
        let share = if hits == most {
            format!("max. {}%", percent_number(hits))
        } else {
            format!("{}%", fixed(hits * 100.0, 0))
        };
        let named = |(line, n): (usize, f64)| {
            let all = n >= f64::from(answer.trace.keys);
            format!("{} {}", if all { "any policy" } else { line_name(line) }, entries(n))
        };
        let text = answer.best(hits).map_or("–".into(), named);
        let [lru, optimum] = [lru(), OPTIMAL]
            .map(|line| Text::new(&figure(answer.entries_for_hit_ratio(line, hits))));
        y = row(
            sketch,
            (left, y),
            width,
            Text::name(&share),
            cells([Text::name(&text), lru, optimum]),
        );
    }

    let mut note = format!(
        "Sizes between the computed ones are interpolated. A higher hit ratio is impossible: {}.",
        answer.compulsory()
    );
    if let Some(size) = answer.trace.size {
        note += &format!(
            " With an average of {} per value, 1,000 entries take {}.",
            bytes(size.round() as u64),
            bytes((size * 1e3) as u64)
        );
    }
    paragraph(sketch, &note, (left, y + 2.0), width)
}

/// Draws the working-set table: the number of distinct keys per window of consecutive requests.
fn draw_working_sets(
    sketch: &mut Sketch,
    answer: &Answer,
    (left, top): (f32, f32),
    width: f32,
) -> f32 {
    let mut y = draw_heading(sketch, left, top, "Keys in use at a time");
    let mean = Text::soft("different keys, mean").or("keys, mean");
    y = row(sketch, (left, y), width, Text::soft("requests in a row"), vec![(1.0, mean)]);
    let all_requests = answer.popularity.requests;
    let whole_trace = (all_requests, answer.popularity.keys as f64);
    let means = answer.curves.working().means();
    let shorter = means.into_iter().filter(|(window, _)| *window < all_requests);
    for (window, mean) in shorter.chain([whole_trace]) {
        let length = grouped(window as i64);
        let name = if window == all_requests { format!("all {length}") } else { length };
        let keys = Text::name(&draw::chart::figure(mean));
        y = row(sketch, (left, y), width, Text::new(&name), vec![(1.0, keys)]);
    }
    match answer.trace.seconds {
        Some(seconds) => {
            let rate = answer.popularity.requests as f64 / seconds;
            let text = format!("{} requests per second on average.", draw::chart::figure(rate));
            paragraph(sketch, &text, (left, y + 2.0), width)
        }
        None => y,
    }
}

/// Writes a text in lines of at most `width` pixels. Returns the y below the last line.
fn paragraph(sketch: &mut Sketch, text: &str, (x, top): (f32, f32), width: f32) -> f32 {
    // A reader's key can be one word that is wider than a line.
    let letters = (width / WIDE_LETTER) as usize;
    let words: Vec<_> = text.split(' ').map(|word| shortened(word, letters)).collect();
    let text = Text::soft(&words.join(" ")).wrapping();
    let area = Area { x, y: top, w: width, h: sketch.height_of(&text, width) + sketch.space.small };
    sketch.label(text, Place::left_in(area));
    area.bottom()
}
