//! A hundred representative requests as columns, the fastest at the left. A column's height is the
//! request's time. The median and p99 are labelled, and the budget is a dashed line. Orange columns
//! miss the cache or, if there is none, the budget.

use super::Frame;
use crate::model::show::{exact_time, part};
use crate::request_times::{median, p99};
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, THIN};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, faded, tint};

/// The indices of the median and p99 among the sorted requests.
const MEDIAN: usize = 49;
const P99: usize = 98;
/// The columns are cut at this multiple of p99, so that the slowest does not flatten the others.
const MAX_MULTIPLE_OF_P99: f64 = 1.6;
/// How far the median's name reaches over the higher columns at its right.
const MEDIAN_OVERHANG: Em = Em(3.2);

pub fn draw(sketch: &mut Sketch, area: Area, frame: Frame) {
    let setup = &frame.world.setup;
    let requests = setup.hundred();
    let outcome = setup.outcome();
    let [_, plot, foot] =
        area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest(), sketch.lines(1)]);

    let slowest =
        requests.last().copied().unwrap_or(0.0).min(MAX_MULTIPLE_OF_P99 * outcome.p99).max(1.0);
    let budget = super::waterfall::budget_near(setup, slowest);
    let top = slowest.max(budget.unwrap_or(0.0));
    let height = |ns: f64| (plot.h * (ns / top).min(1.0) as f32).max(THIN);
    let column = |index: usize, ns: f64| {
        plot.column(index, requests.len())
            .bottom_part(height(ns))
            .narrowed_to(0.72 * plot.w / requests.len() as f32)
    };

    // The columns grow while the request is played. `now` is the time that they have reached.
    let in_time = outcome
        .within
        .map_or(requests.len(), |within| (within * requests.len() as f64 + 1e-9) as usize);
    let now = frame.progress().map_or(f64::MAX, |share| top * f64::from(share));
    let misses = setup.misses();
    for (index, ns) in requests.iter().enumerate() {
        let is_marked = match &misses {
            Some(misses) => misses.get(index) == Some(&true),
            None => index >= in_time && budget.is_some_and(|budget| *ns > budget),
        };
        let colour = if is_marked { Token::Orange } else { Token::Blue };
        if now < *ns {
            sketch.rect(column(index, *ns), 1.0, Style::filled(tint(colour)));
        }
        let ink = if [MEDIAN, P99].contains(&index) { colour.into() } else { faded(colour) };
        sketch.rect(column(index, ns.min(now)), 1.0, Style::filled(ink));
    }

    if let Some(budget) = budget {
        let level = plot.bottom_part(height(budget));
        sketch.line_behind_labels(
            level.top_left(),
            level.top_right(),
            Style::line(Token::Ink, THIN).dashed(),
        );
        let words = Text::soft(&format!("budget {}", exact_time(budget))).on_patch();
        sketch.label(words, Place::starting_at(level.top_left().up(sketch.em)));
    }

    for (index, ns, name, time_text) in [
        (MEDIAN, outcome.median, "median ", median(frame.world)),
        (P99, outcome.p99, "p99 ", p99(frame.world)),
    ] {
        let tip = column(index, ns).top_middle();
        sketch.circle(tip, DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
        let overhang = if index == P99 { 0.0 } else { MEDIAN_OVERHANG * sketch.em };
        let place = Place::left_of(tip.up(sketch.em).right(overhang));
        sketch.label(
            Text::name(&format!("{name}{time_text}")).on_patch(),
            place.or(Place::above(tip.up(sketch.em))),
        );
    }

    if let Some(within) = outcome.within.map(part) {
        let words = Text::name(&format!("{within}% within the budget")).or(&(within + "% in time"));
        let colour = if misses.is_some() { Token::Soft } else { Token::Blue };
        sketch.label(words.small().ink(colour), Place::right_in(foot.column(1, 2)));
    }
    let key = match misses {
        Some(_) => Text::soft("100 requests, fastest first; orange: a miss").or("orange: a miss"),
        None => Text::soft("100 requests, fastest first").or("100 requests"),
    };
    sketch.label(key, Place::left_in(foot.column(0, 2)));
}
