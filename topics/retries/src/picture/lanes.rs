//! Draws several variants of the system, one above the other and on the same scales. Each variant
//! is a *lane*, with a heading that names its defences.

use super::{Extra, Lane, Spots, breaker, load, stage, timeline, tree};
use crate::calls::BREAKER;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};

/// The charts are left out if a lane with one server would be lower than this.
const MIN_HEIGHT_WITH_CHART: Em = Em(7.0);
const MAX_BREAKER_WIDTH: Em = Em(10.0);

/// Draws all lanes. Returns the area for the note, which is about the first lane.
pub fn draw(sketch: &mut Sketch, first: Lane, spots: &mut Spots) -> Area {
    let count = first.all.len();
    let more_servers = LINE_HEIGHT * sketch.em * (first.system.stations.len() - 1) as f32;
    let is_high =
        sketch.stage().h / count as f32 >= MIN_HEIGHT_WITH_CHART * sketch.em + more_servers;
    let has_chart = first.shows(Extra::Load) && is_high && !first.shows(Extra::Tree);
    let axis = sketch.lines(1).only_if(has_chart || first.shows(Extra::Timeline));
    let [note, lanes, axis] =
        sketch.stage().rows(sketch.space.small, [sketch.note_row(1), Track::rest(), axis]);

    let rows = lanes.grid(1, count, sketch.space.medium);
    for (index, (lane, row)) in first.each().zip(rows.cells()).enumerate() {
        let is_last = index + 1 == count;
        let lane_spots = draw_lane(sketch, row, lane, has_chart, is_last.then_some(axis));
        if index == 0 {
            *spots = lane_spots;
        } else {
            let above = row.grown(sketch.space.tiny);
            sketch.line(above.top_left(), above.top_right(), Style::line(Token::Line, HAIRLINE));
        }
    }
    note
}

/// Draws one lane, and returns where a note can point. The last lane draws the time axis for all,
/// in the row `axis`.
fn draw_lane(
    sketch: &mut Sketch,
    area: Area,
    lane: Lane,
    has_chart: bool,
    axis: Option<Area>,
) -> Spots {
    let chart = Track::share(1.0).only_if(has_chart && !lane.shows(Extra::Timeline));
    let tracks = [sketch.lines(1), Track::share(1.9), chart, load::scores_row(sketch, lane)];
    let [heading, body, chart, scores] = area.rows(sketch.space.tiny, tracks);
    let beside_name = draw_name(sketch, heading, lane);
    load::draw_scores(sketch, scores, lane);

    let mut spots = Spots::default();
    if lane.shows(Extra::Tree) {
        spots.tree = tree::draw(sketch, body, lane);
    } else if lane.shows(Extra::Timeline) {
        sketch.label(timeline::summary(lane).small(), Place::left_in(beside_name));
        let breaker = Track::share(1.0)
            .at_most(MAX_BREAKER_WIDTH * sketch.em)
            .only_if(!lane.compares_breakers());
        let [breaker, attempts] = body.columns(sketch.space.medium, [breaker, Track::share(4.0)]);
        if breaker.is_empty() {
            sketch.hit_area(heading, BREAKER.subject(), "Breaker");
        } else {
            spots.breaker =
                breaker::draw(sketch, breaker, stage::wire_height(sketch, breaker), lane);
        }
        spots.timeline = timeline::draw(sketch, attempts, lane, axis);
    } else {
        stage::draw(sketch, body, Some(beside_name), lane, &mut spots);
        if has_chart {
            load::draw_in_lane(sketch, chart, lane, axis);
        }
    }
    spots
}

/// Names a lane by its defences. Returns the rest of the heading.
fn draw_name(sketch: &mut Sketch, heading: Area, lane: Lane) -> Area {
    let defences = lane.calls.settings.defences();
    let name = Text::name(&defences).or(&draw::pen::truncate(defences, heading.w / 2.0, sketch.em));
    let tracks = [sketch.column_for(std::slice::from_ref(&name)), Track::rest()];
    let [column, rest] = heading.columns(sketch.space.large, tracks);
    sketch.label(name, Place::left_in(column));
    rest
}
