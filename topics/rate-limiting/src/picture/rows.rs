//! The layout with a row for each of the algorithms that are compared (the *lanes*). On the left is
//! a small drawing of the algorithm (its *mechanism*). On the right is its *track*: a timeline of
//! passed and refused requests.

use super::counter::CounterView;
use super::{Lane, history, mechanism, notes};
use crate::settings::LimiterKind;
use crate::trail;
use draw::scene::Token;
use explainer::settings::Choice;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track};

/// A track gains nothing from being higher.
pub const MAX_TRACK_HEIGHT: Em = Em(9.0);
const MIN_PLOT_HEIGHT: Em = Em(2.0);
/// Beside the title of a narrower track, the totals have no words.
const MIN_WIDTH_WITH_WORDS: Em = Em(21.5);
/// In a narrower track, the totals are under the title.
const MIN_WIDTH_WITH_ONE_LINE: Em = Em(12.5);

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
    let second = line.optional().only_if(area.w < MIN_WIDTH_WITH_ONE_LINE * em);
    let plot = Track::rest().at_least((MIN_PLOT_HEIGHT * em).min(area.h / 2.0));
    let [mut first, second, plot] = area.rows(0.0, [line, second, plot]);

    if !track.is_empty() {
        let words =
            |words| Text::soft(if area.w >= MIN_WIDTH_WITH_WORDS * em { words } else { "" });
        let keys = vec![
            Key::dot(
                history::total(&track.passed, Token::Green).then(words("passed")),
                Style::filled(Token::Green),
            ),
            Key::cross(history::total(&track.refused, Token::Red).then(words("refused"))),
        ];
        let row = if second.is_empty() { first } else { second };
        let totals = row.right_part(sketch.width_of_legend(&keys));
        sketch.legend(totals, keys);
        if second.is_empty() {
            (first, _) = first.split_right(totals.w);
        }
    }
    sketch.label(title, Place::left_in(first));
    history::draw_track(sketch, plot, lane, track, tallest);
    plot
}

pub fn draw_lanes(sketch: &mut Sketch, area: Area, lanes: &[Lane], users: usize) {
    let Some(first) = lanes.first() else { return };
    let space = sketch.space;
    // With two lanes, the note is about the lower one, so it goes below.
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
    let (without_margin, _) = body.split_right(space.medium);
    let [mechanisms, tracks] = without_margin.columns(space.large, [mechanisms, Track::rest()]);
    let all: Vec<_> = lanes.iter().map(|lane| &lane.topic.trail.everyone).collect();
    let tallest = history::tallest(sketch, history::scale(first, tracks), &all);
    let (note, noted_lane) = notes::about_lanes(lanes);

    sketch.hit_area(mechanisms.row(0, lanes.len()), flow::Place::Gate(0).subject(), "Limiter");
    let mut target = area.middle();
    let rows = body.grid(1, lanes.len(), space.medium);
    for (index, (lane, row)) in lanes.iter().zip(rows.cells()).enumerate() {
        let limiter = lane.topic.settings.limiter;
        let title = Text::name(limiter.label()).or(short_name(limiter)).small();
        let track = tracks.in_row(row).flattened_to(MAX_TRACK_HEIGHT * sketch.em);
        draw_titled_track(sketch, track, lane, &lane.topic.trail.everyone, title, tallest);
        let joints = mechanism::draw(sketch, mechanisms.in_row(row), &CounterView::first(lane));
        if index == noted_lane {
            target = if is_pair {
                joints.outlet
            } else {
                track.top_left().moved(-space.medium, sketch.em / 2.0)
            };
        }
    }
    history::draw_axis(sketch, first, tracks);

    // If there are several counters, say which one the mechanisms show.
    let settings = &first.topic.settings;
    let whose = if settings.gateways > 1 && !settings.shares_counters() {
        Text::soft("User 1 at gateway 1").or("User 1 at G1")
    } else if users > 1 {
        Text::soft("counters of User 1")
    } else {
        Text::soft("")
    };
    sketch.label(whose, Place::inside(mechanisms.in_row(foot)));
    sketch.note(if is_pair { below } else { above }, note, target);
}
