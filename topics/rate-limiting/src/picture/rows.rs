//! The layout with a row for each algorithm: a small mechanism, and beside it its requests over
//! time.

use super::counter::CounterView;
use super::{Lane, history, mechanism, notes};
use crate::settings::LimiterKind;
use crate::trail;
use draw::scene::Token;
use explainer::settings::Choice;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track};

/// A track gains nothing from being higher.
pub const HIGHEST_TRACK: Em = Em(9.0);
const LOWEST_PLOT: Em = Em(2.0);
/// Beside the title of a narrower track, the totals have no words.
const NARROWEST_WITH_WORDS: Em = Em(21.5);
/// In a narrower track, the totals stand under the title.
const NARROWEST_WITH_ONE_LINE: Em = Em(12.5);

fn short_name(limiter: LimiterKind) -> &'static str {
    match limiter {
        LimiterKind::TokenBucket => "Token bucket",
        LimiterKind::LeakyQueue => "Leaky bucket",
        LimiterKind::Gcra => "GCRA",
        LimiterKind::FixedWindow => "Fixed window",
        LimiterKind::SlidingLog => "Sliding log",
        LimiterKind::SlidingCounter => "Sliding counter",
        LimiterKind::WindowFromFirst => "From first request",
        LimiterKind::Concurrency => "Concurrency",
    }
}

/// A track under its title and its totals. Returns the track's plot.
pub fn draw_titled_track(
    sketch: &mut Sketch,
    area: Area,
    lane: &Lane,
    track: &trail::Track,
    title: Text,
    tallest: u32,
) -> Area {
    let em = sketch.em;
    let line = Track::share(0.3).at_least(em).at_most(LINE_HEIGHT * em + sketch.space.small);
    let second = line.optional().only_if(area.w < NARROWEST_WITH_ONE_LINE * em);
    let plot = Track::rest().at_least((LOWEST_PLOT * em).min(area.h / 2.0));
    let [mut first, second, plot] = area.rows(0.0, [line, second, plot]);
    if !track.is_empty() {
        let words =
            |words| Text::soft(if area.w >= NARROWEST_WITH_WORDS * em { words } else { "" });
        let keys = vec![
            Key::dot(
                history::total(&track.passed, Token::Green).then(words("passed")),
                Style::filled(Token::Green),
            ),
            Key::cross(history::total(&track.refused, Token::Red).then(words("refused"))),
        ];
        let totals = if second.is_empty() { first } else { second }
            .right_part(sketch.width_of_legend(&keys));
        sketch.legend(totals, keys);
        if second.is_empty() {
            first = first.split_right(totals.w).0;
        }
    }
    sketch.label(title, Place::left_in(first));
    history::draw_track(sketch, plot, lane, track, tallest);
    plot
}

pub fn draw_lanes(sketch: &mut Sketch, area: Area, lanes: &[Lane], users: usize) {
    let Some(first) = lanes.first() else { return };
    let space = sketch.space;
    // With two lanes, the note is about the lower one, so it stands below.
    let is_pair = lanes.len() == 2;
    let [above, body, below] = area.rows(
        space.medium,
        [
            sketch.note_row(1).only_if(!is_pair),
            Track::rest(),
            notes::row(sketch, area).only_if(is_pair),
        ],
    );
    let (body, foot) = body.split_bottom(LINE_HEIGHT * sketch.em);
    let mechanisms = Track::share(if is_pair { 1.3 } else { 0.6 });
    let [mechanisms, tracks] =
        body.split_right(space.medium).0.columns(space.large, [mechanisms, Track::rest()]);
    let all: Vec<_> = lanes.iter().map(|lane| &lane.topic.trail.everyone).collect();
    let tallest = history::tallest(sketch, history::scale(first, tracks), &all);
    let (note, subject) = notes::about_lanes(lanes);

    sketch.hit_area(mechanisms.row(0, lanes.len()), flow::Place::Gate(0).subject(), "Limiter");
    let mut target = area.middle();
    for (index, (lane, row)) in
        lanes.iter().zip(body.grid(1, lanes.len(), space.medium).cells()).enumerate()
    {
        let limiter = lane.topic.settings.limiter;
        let title = Text::name(limiter.label()).or(short_name(limiter)).small();
        let track = tracks.in_row(row).flattened_to(HIGHEST_TRACK * sketch.em);
        draw_titled_track(sketch, track, lane, &lane.topic.trail.everyone, title, tallest);
        let joints = mechanism::draw(sketch, mechanisms.in_row(row), &CounterView::first(lane));
        if index == subject {
            target = if is_pair {
                joints.outlet
            } else {
                track.top_left().moved(-space.medium, sketch.em / 2.0)
            };
        }
    }
    history::draw_axis(sketch, first, tracks);
    let settings = &first.topic.settings;
    let whose = match (users > 1, settings.gateways > 1 && !settings.shares_counters()) {
        (_, true) => Text::soft("User 1 at gateway 1").or("User 1 at G1"),
        (true, false) => Text::soft("counters of User 1"),
        (false, false) => Text::soft(""),
    };
    sketch.label(whose, Place::inside(mechanisms.in_row(foot)));
    sketch.note(if is_pair { below } else { above }, note, target);
}
