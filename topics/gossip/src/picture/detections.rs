//! A picture that compares how the last two faults (a pause or a crash) were detected.
//!
//! Each fault has two lanes on a shared time axis that starts at the fault. The upper lane shows
//! what the node really does, and the lower one what the failure detector thinks of it.

use super::beliefs::{entry_style, word};
use crate::World;
use crate::trace::Belief;
use crate::trace::detection::Detection;
use draw::scene::Token;
use explainer::View;
use sim::{Micros, SECOND, decimal};
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Sketch, Style, Text, TimeScale, Track, WIRE, tint};

/// The axis has room for a failed probe before the suspicion, and for the outcome after it.
const AROUND_SUSPICION: Micros = 3 * SECOND;
const AFTER_PAUSE: Micros = 3 * SECOND / 2;
const MAX_LANE_HEIGHT: Em = Em(4.5);

pub fn is_shown(world: &World, view: &View) -> bool {
    view.parts.has(super::Extra::Detections) && Detection::latest(world).is_some()
}

pub fn draw(sketch: &mut Sketch, world: &World) {
    let detections: Vec<_> =
        world.record.trace.previous.into_iter().chain(Detection::latest(world)).collect();
    let [body, _axis, caption] =
        sketch.stage().rows(0.0, [Track::rest(), sketch.lines(1), sketch.lines(1)]);
    let names = sketch.column_for(&[Text::soft("seen as")]);
    let [_names, plot, _] =
        body.columns(sketch.space.medium, [names, Track::rest(), Track::fixed(sketch.em)]);

    let longest_pause =
        detections.iter().filter_map(|detection| detection.pause).max().unwrap_or(0);
    let to = (world.settings.suspicion_time.micros() + AROUND_SUSPICION)
        .max(longest_pause + AFTER_PAUSE);
    let scale = TimeScale { plot, from: 0, to };
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.time_axis(scale);
    sketch.label(Text::soft("time since the node fell silent"), Place::inside(caption));

    for (index, detection) in detections.iter().enumerate() {
        let panel = plot.row(index, 2).padded(0.0, sketch.space.medium);
        draw_detection(
            sketch,
            &world.name(detection.node),
            detection,
            TimeScale { plot: panel, ..scale },
        );
    }
}

fn draw_detection(sketch: &mut Sketch, name: &str, detection: &Detection, scale: TimeScale) {
    let lane = Track::rest().at_most(MAX_LANE_HEIGHT * sketch.em);
    let [title, truth, seen] =
        scale.plot.rows(sketch.space.small, [sketch.note_row(1), lane, lane]);
    sketch.hit_area(truth, cluster::node(detection.node), name);
    sketch.label(outcome(name, detection), Place::left_in(title));
    sketch.label(Text::name(&format!("{name} is")), Place::left_of(truth));
    sketch.label(Text::soft("seen as"), Place::left_of(seen));

    let end = detection.observed.min(scale.to);
    // Paints a labelled span of a lane. Without `from`, the span has not begun. Without `to`, it
    // still lasts.
    let mut paint = |lane: Area,
                     from: Option<Micros>,
                     to: Option<Micros>,
                     (style, ink): (Style, Token),
                     words: &str| {
        let Some(from) = from.filter(|from| *from < end) else { return };
        let area = scale.during(from, to.unwrap_or(end).min(end), lane);
        sketch.rect(area, CELL_CORNER * sketch.em, style);
        sketch.label(Text::new(words).ink(ink).optional(), Place::inside(area));
    };

    let Detection { pause, suspected, refuted, declared, .. } = *detection;
    let fault = if pause.is_some() { "paused" } else { "down" };
    paint(truth, Some(0), pause, (Style::filled(tint(Token::Red)), Token::Red), fault);
    paint(truth, pause, None, (Style::filled(Token::Wash), Token::Soft), "awake");

    // A suspicion is settled by a verdict or by a refutation.
    let settled = declared.or(refuted);
    let last = if declared.is_some() { Belief::Dead } else { Belief::Alive(0) };
    for (from, to, belief) in [
        (Some(0), suspected.or(settled), Belief::Alive(0)),
        (suspected, settled, Belief::Suspect(0)),
        (settled, None, last),
    ] {
        paint(seen, from, to, entry_style(belief), word(belief));
    }
}

/// The sentence above a fault's lanes.
fn outcome(name: &str, detection: &Detection) -> Text {
    match (detection.pause, detection.declared) {
        (Some(_), Some(_)) => {
            Text::note(&format!("False positive: {name} is declared dead.")).ink(Token::Red)
        }
        (None, Some(after)) => {
            let seconds = decimal::fixed(after as f64 / SECOND as f64, 1);
            Text::note(&format!("{name} is declared dead after {seconds} s."))
        }
        _ if detection.refuted.is_some() => {
            Text::note(&format!("{name} refutes the suspicion in time."))
        }
        (Some(_), None) => Text::note(&format!("{name} has only paused.")),
        (None, None) => Text::note(&format!("{name} has crashed.")),
    }
}
